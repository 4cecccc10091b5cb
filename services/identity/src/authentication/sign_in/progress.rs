//! The progress of a challenge.

use kernel::{Strength, Time, Uuid};
use serde::{Deserialize, Serialize};

use super::{EnrolmentLink, Policy, social_linking::SocialLogin, sso::linking::FederatedLogin};
use crate::{
    Identity,
    authentication::{
        authenticators::passkey::Ceremony,
        sessions::methods::{Method, Methods},
    },
    domain::required_factors::{Goal, StepFacts},
    entity::{factor, user},
};

/// The proofs and entries of a challenge so far.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct ChallengeProgress {
    #[serde(with = "StoredGoal")]
    pub goal: Goal,
    #[serde(rename = "rules")]
    pub policy: Policy,
    pub methods: Methods,
    /// Stands for [`Method::ResetLink`], which a stored challenge never has in `methods`.
    pub is_by_reset_link: bool,
    /// The ticket of the password reset link with which the challenge of an unverified account began.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub link_id: Option<Uuid>,
    /// True if that link was emailed to the account's address, and so stands for a code.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_link_emailed: bool,
    /// The time of the last proof. `None` if a remembered browser stands for it.
    pub proved_at: Option<Time>,
    /// The tickets of the codes that were sent for the present step.
    pub codes: Vec<Uuid>,
    /// The number of recovery codes that were left after one was used in this challenge.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recovery_codes_left: Option<i32>,
    /// The WebAuthn ceremony that a passkey must answer.
    pub ceremony: Option<Ceremony>,
    /// The number that the person has entered. An empty one removes the number.
    pub phone: Option<String>,
    /// True if the person has entered a code that was sent to that number.
    pub is_phone_confirmed: bool,
    /// The number that an inviter has named.
    pub invited_phone: String,
    /// The factor that the person has set up, and its recovery codes. They count once the challenge has passed.
    pub new_factors: Vec<factor::Model>,
    /// True if an invitee enrols with a discoverable passkey, and so needs no password. No other factor is then set up.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_passwordless: bool,
    /// The sign-in at a directory with which the challenge began. The account is linked once the challenge has passed.
    #[serde(rename = "arrival")]
    pub federated_login: Option<FederatedLogin>,
    /// True if a root requires SSO of a person who has come their own way. Such a challenge never passes.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub may_only_leave: bool,
    /// The sign-in at a social provider with which the challenge began.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub social_login: Option<SocialLogin>,
    /// Set for every SSO sign-in, and for an enrolment through a social provider.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub enrolment_link: Option<EnrolmentLink>,
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "Goal")]
enum StoredGoal {
    SignIn,
    UseLink,
    Strengthen,
    Confirm,
    AddFactor,
    ChangePhone,
}

impl ChallengeProgress {
    /// Begins a challenge in which the person has proved these methods a moment ago.
    pub(crate) fn new(goal: Goal, policy: Policy, methods: &[Method], now: Time) -> Self {
        let mut progress = Self { goal, policy, proved_at: Some(now), ..Self::default() };
        methods.iter().for_each(|method| progress.methods.add(*method));
        progress
    }

    /// Begins the challenge of an emailed link. If a second factor is wanted, a link to the account's address is one.
    pub(crate) fn of_link(policy: Policy, user: &user::Model, address: &str, now: Time) -> Self {
        let proves_mailbox = policy.strength > Strength::Password && address == user.email;
        Self::new(Goal::UseLink, policy, if proves_mailbox { &[Method::Email] } else { &[] }, now)
    }

    /// Notes that the person has proved a second factor.
    pub(crate) fn prove(&mut self, method: Method, now: Time) {
        self.methods.add(method);
        self.is_by_reset_link &= method != Method::Email;
        self.proved_at = Some(now);
        self.codes.clear();
        self.ceremony = None;
    }

    /// Returns true if the challenge links the account to a provider, and an invitation's link may be its only proof.
    pub(super) fn may_rest_on_link(&self) -> bool {
        self.social_login.as_ref().is_some_and(|login| login.enrolment.is_some())
            || self
                .federated_login
                .as_ref()
                .is_some_and(|login| !login.was_linked && !login.needs_proof)
    }

    /// Returns the facts that decide the next step.
    pub(super) fn facts(&self, identity: &Identity, user: &user::Model) -> StepFacts {
        let has = |method| self.methods.has(method);
        let is_confirmed = |entered: &String| {
            self.is_phone_confirmed || user.is_phone_confirmed() && *entered == user.phone
        };
        let needs_factor = self.social_login.as_ref().is_some_and(|it| it.needs_factor);
        StepFacts {
            goal: self.goal,
            required: self.policy.strength,
            requires_phone: self.policy.requires_phone,
            uses_sms: self.policy.uses_sms(identity),
            lacks_holder_proof: self
                .federated_login
                .as_ref()
                .is_some_and(|login| login.needs_proof)
                && ![Method::Password, Method::Passkey, Method::Social].into_iter().any(has),
            lacks_consent: self.may_only_leave
                || self.federated_login.as_ref().is_some_and(|login| login.needs_consent),
            needs_mailbox: user.is_email_unverified && !self.is_link_emailed
                || needs_factor && !user.has_strong_factor(),
            has_password: user.has_password,
            confirms_by_code: user.is_passwordless(),
            has_strong_factor: user.has_strong_factor(),
            has_phone: !user.phone.is_empty(),
            has_confirmed_phone: user.is_phone_confirmed(),
            // A social provider may have asked nothing, so it stands for the password only at sign-in.
            proved_first_factor: has(Method::Password)
                || has(Method::Directory)
                || has(Method::Social) && self.goal == Goal::SignIn,
            proved_email: has(Method::Email),
            proved_sms: has(Method::Sms),
            is_code_waived: has(Method::RememberedCode) || has(Method::DirectoryFactor),
            proved_strong: self.methods.strength() == Strength::Strong,
            is_entered_phone_confirmed: self.phone.as_ref().map(is_confirmed),
            has_new_factor: !self.new_factors.is_empty(),
            wants_passkey: self.is_passwordless,
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::ChallengeProgress;

    #[test]
    fn a_stored_challenge_keeps_its_released_spelling() {
        let stored = json!({
            "goal": "UseLink",
            "rules": { "strength": "Code", "requires_phone": true },
            "methods": ["Password", "Mail", "Phone", "App"],
            "is_by_reset_link": true,
            "proved_at": null,
            "codes": [],
            "ceremony": null,
            "phone": null,
            "is_phone_confirmed": false,
            "invited_phone": "",
            "new_factors": [],
            "arrival": {
                "directory": kernel::Uuid::nil(),
                "subject": "ada",
                "was_joined": true,
                "needs_code": false,
                "account_email": "ada@example.com",
                "vouched_email": null,
                "name": null,
                "locale": "en",
                "signed_up_with": null,
                "term": { "authenticated_at": null, "ends_at": "2026-01-01T00:00:00Z" },
            },
        });
        let progress: ChallengeProgress = serde_json::from_value(stored.clone()).unwrap();
        assert_eq!(json!(progress), stored);
    }
}

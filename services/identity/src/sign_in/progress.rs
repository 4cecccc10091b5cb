//! The progress of a challenge, and the rule that says which step comes next.

use kernel::{Strength, Time, Uuid};
use serde::{Deserialize, Serialize};

use super::{Rules, linking::Arrival};
use crate::{
    Identity,
    authenticators::passkey::Ceremony,
    entity::{factor, user},
    sessions::methods::{Method, Methods},
};

/// The reason for a challenge. `FactorGoal` in the proto describes each.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Goal {
    #[default]
    SignIn,
    UseLink,
    Strengthen,
    Confirm,
    AddFactor,
    ChangePhone,
}

/// The next step of a challenge. `FactorStep` in the proto describes each.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Step {
    Password,
    /// A code by [`Method::Mail`] or [`Method::Phone`].
    Code(Method),
    Strong,
    Phone,
    ConfirmPhone,
    SetUp,
    Done,
}

/// The proofs and entries of a challenge so far.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Progress {
    pub goal: Goal,
    pub rules: Rules,
    pub methods: Methods,
    /// Stands for [`Method::ResetLink`], which Usher 0.2.0 cannot read in `methods`.
    pub is_by_reset_link: bool,
    /// The time of the last proof. `None` if a remembered browser stands for it.
    pub proved_at: Option<Time>,
    /// The challenges of the codes that were sent for the present step.
    pub codes: Vec<Uuid>,
    /// The question that a passkey must answer.
    pub ceremony: Option<Ceremony>,
    /// The number that the person has entered. An empty one removes the number.
    pub phone: Option<String>,
    /// True if the person has entered a code that was sent to that number.
    pub is_phone_confirmed: bool,
    /// The number that an inviter has named.
    pub invited_phone: String,
    /// The factor that the person has set up, and its recovery codes. They count once the challenge has passed.
    pub new_factors: Vec<factor::Model>,
    /// The sign-in at a directory with which the challenge began. The account is joined once the challenge has passed.
    pub arrival: Option<Arrival>,
}

impl Progress {
    /// Begins a challenge in which the person has proved these methods a moment ago.
    pub(crate) fn new(goal: Goal, rules: Rules, methods: &[Method], now: Time) -> Self {
        let mut progress = Self { goal, rules, proved_at: Some(now), ..Self::default() };
        methods.iter().for_each(|method| progress.methods.add(*method));
        progress
    }

    /// Begins the challenge of a mailed link. If a second factor is wanted, a link to the account's address is one.
    pub(crate) fn of_link(rules: Rules, user: &user::Model, address: &str, now: Time) -> Self {
        let proves_mailbox = rules.strength > Strength::Password && address == user.email;
        Self::new(Goal::UseLink, rules, if proves_mailbox { &[Method::Mail] } else { &[] }, now)
    }

    /// Notes that the person has proved a second factor.
    pub(crate) fn prove(&mut self, method: Method, now: Time) {
        self.methods.add(method);
        self.is_by_reset_link &= method != Method::Mail;
        self.proved_at = Some(now);
        self.codes.clear();
        self.ceremony = None;
    }

    /// Returns the next step. The factor that the person has comes before a new number or a new factor.
    pub(crate) fn step(&self, identity: &Identity, user: &user::Model) -> Step {
        let uses_phone = self.rules.use_phone(identity);
        self.present_factor(user, uses_phone)
            .or_else(|| self.phone_step(user, uses_phone))
            .or_else(|| self.sets_up(user).then_some(Step::SetUp))
            .unwrap_or(Step::Done)
    }

    fn present_factor(&self, user: &user::Model, uses_phone: bool) -> Option<Step> {
        let has = |method| self.methods.has(method);
        if self.arrival.as_ref().is_some_and(|it| it.needs_code) && !has(Method::Mail) {
            return Some(Step::Code(Method::Mail));
        }
        if user.has_strong_factor() {
            return (self.methods.strength() < Strength::Strong).then_some(Step::Strong);
        }
        let sets_up = self.sets_up(user);
        let needs_password = match self.goal {
            Goal::UseLink => false,
            Goal::SignIn | Goal::ChangePhone => true,
            Goal::Strengthen | Goal::Confirm | Goal::AddFactor => sets_up,
        };
        let lacks_password = needs_password && !has(Method::Password) && !has(Method::Directory);
        if lacks_password && user.has_password {
            return Some(Step::Password);
        }
        // The mailbox does not stand in for a confirmed phone: it can also choose a new password.
        let channel =
            if uses_phone && user.is_phone_confirmed() { Method::Phone } else { Method::Mail };
        let has_code = has(channel) || has(Method::RememberedCode) || has(Method::DirectoryFactor);
        if self.rules.strength > Strength::Password && !has_code {
            return Some(Step::Code(channel));
        }
        // A stolen password must not set up its own factor. For a person without a password, the code stands for it.
        ((sets_up || lacks_password) && !has(Method::Mail)).then_some(Step::Code(Method::Mail))
    }

    fn phone_step(&self, user: &user::Model, uses_phone: bool) -> Option<Step> {
        let Some(entered) = &self.phone else {
            let is_missing = self.rules.requires_phone && user.phone.is_empty()
                || uses_phone && !user.is_phone_confirmed();
            let is_asked =
                self.goal == Goal::ChangePhone || is_missing && self.goal != Goal::Confirm;
            return is_asked.then_some(Step::Phone);
        };
        let is_confirmed =
            self.is_phone_confirmed || user.is_phone_confirmed() && *entered == user.phone;
        (uses_phone && !is_confirmed).then_some(Step::ConfirmPhone)
    }

    /// Returns true if the person still has to set up a strong factor.
    pub(super) fn sets_up(&self, user: &user::Model) -> bool {
        let is_missing = self.rules.strength == Strength::Strong && !user.has_strong_factor();
        (self.goal == Goal::AddFactor || is_missing) && self.new_factors.is_empty()
    }
}

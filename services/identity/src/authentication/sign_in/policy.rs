use api::organisation::v1::{
    GetSignInPolicyRequest, GetSignInPolicyResponse, SignInFactor, SignInPolicy,
    membership_service_client::MembershipServiceClient,
};
use kernel::{Malformed, Strength, Uuid};
use sea_orm::EntityTrait as _;
use serde::{Deserialize, Serialize};

use crate::{
    Identity,
    authentication::sessions::methods::{Method, Methods},
    entity::{directory, user},
    error::Error,
};

/// The violation for an empty number under [`Policy::requires_phone`].
pub(crate) const PHONE_REQUIRED: Malformed = Malformed("a number: your organisation requires one");

/// The sign-in policy (MFA) of organisations, or of an application.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Policy {
    #[serde(with = "StoredStrength")]
    pub strength: Strength,
    pub requires_phone: bool,
    /// See [`super::sso::required`].
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub requires_sso: bool,
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "Strength")]
enum StoredStrength {
    Password,
    Code,
    Strong,
}

impl Policy {
    /// Asks the organisation service for the policy of a person, who may be about to join another organisation.
    ///
    /// This is a remote call, so no transaction may be open. If it fails, nobody signs in.
    pub(crate) async fn fetch(
        identity: &Identity,
        user: Uuid,
        joining: Option<Uuid>,
    ) -> Result<Self, Error> {
        let mut policy = Self::from(Self::fetch_proto(identity, user, joining).await?);
        // Only its own root can send people to a root's directory.
        if policy.requires_sso
            && let database = identity.database.read()
            && let Some(account) = user::Entity::find_by_id(user).one(database).await?
            && let Some((_, Some(root))) =
                directory::owner_of_domain(database, account.domain()).await?
        {
            let request = GetSignInPolicyRequest {
                user_id: user.to_string(),
                organisation_id: api::optional_id(joining),
                only_root_id: root.to_string(),
                ..Default::default()
            };
            let of_root = Self::fetch_with_origins(identity, request).await?.sign_in_policy;
            policy.requires_sso = Self::require(of_root)?.refuses_password_accounts();
        }
        Ok(policy)
    }

    /// Returns the policy of a person as the organisation service sends it.
    pub(crate) async fn fetch_proto(
        identity: &Identity,
        user: Uuid,
        joining: Option<Uuid>,
    ) -> Result<SignInPolicy, Error> {
        let request = GetSignInPolicyRequest {
            user_id: user.to_string(),
            organisation_id: joining.map(|id| id.to_string()).unwrap_or_default(),
            ..Default::default()
        };
        Self::require(Self::fetch_with_origins(identity, request).await?.sign_in_policy)
    }

    /// Returns the policy in a response of the organisation service. A missing one is an error, and never "no MFA".
    pub(crate) fn require(policy: Option<SignInPolicy>) -> Result<SignInPolicy, Error> {
        policy.ok_or_else(|| Error::Internal("a response without a sign-in policy".to_owned()))
    }

    /// Returns the policy of a person, with the names of the organisations that demand it.
    pub(crate) async fn fetch_with_origins(
        identity: &Identity,
        request: GetSignInPolicyRequest,
    ) -> Result<GetSignInPolicyResponse, Error> {
        let auth = identity.own_auth("clients.read")?;
        let mut memberships = MembershipServiceClient::new(identity.peers.organisation(auth));
        let answer = memberships.get_sign_in_policy(request).await;
        Ok(answer.map_err(|status| Error::Peer(Box::new(status)))?.into_inner())
    }

    /// Returns the policy that requires this strength, and nothing else.
    pub(crate) fn of(strength: Strength) -> Self {
        Self { strength, ..Self::default() }
    }

    /// Returns the stricter of each requirement.
    pub(crate) fn and(self, other: Self) -> Self {
        Self {
            strength: self.strength.max(other.strength),
            requires_phone: self.requires_phone || other.requires_phone,
            requires_sso: self.requires_sso || other.requires_sso,
        }
    }

    /// Returns the policy for a person who has proved these methods. A directory's factor replaces a strong one here.
    pub(crate) fn after(self, proved: &Methods) -> Self {
        let highest =
            if proved.has(Method::DirectoryFactor) { Strength::Code } else { Strength::Strong };
        Self { strength: self.strength.min(highest), ..self }
    }

    /// Returns the strength that a session of this user needs. A person who has a strong factor always needs it.
    pub(crate) fn strength_for(self, user: &user::Model) -> Strength {
        if user.has_strong_factor() { Strength::Strong } else { self.strength }
    }

    /// Returns true if codes go to the phone, and so its number must be confirmed.
    pub(crate) fn uses_sms(self, identity: &Identity) -> bool {
        self.requires_phone && self.strength > Strength::Password && identity.can_send_sms
    }
}

impl From<SignInPolicy> for Policy {
    fn from(policy: SignInPolicy) -> Self {
        let strength = match SignInFactor::try_from(policy.sign_in_factor) {
            Ok(SignInFactor::Unspecified | SignInFactor::Inherit | SignInFactor::None) => {
                Strength::Password
            }
            Ok(SignInFactor::Code) => Strength::Code,
            // A value of a later version must not mean "none".
            Ok(SignInFactor::Strong) | Err(_) => Strength::Strong,
        };
        Self {
            strength,
            requires_phone: policy.requires_phone(),
            requires_sso: policy.refuses_password_accounts(),
        }
    }
}

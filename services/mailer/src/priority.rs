//! The priority of an email, and the tenant whose turn it uses. Both follow from its event alone.

use api::{
    identity::v1::{AccountMail, AccountMailDue},
    organisation::v1::{
        AccessRequestMail, AccessRequestMailDue, AccessReviewMailDue, InvitationCreated,
        InvitationExpired, InvitationReissued, InvitationReminded, MembershipMailDue,
    },
};
use service::Message;

use crate::consumers::{access_request_mail, account_mail, member_added};

/// The priority of an email.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Class {
    /// Codes and links that a person has just asked for.
    Urgent,
    /// Single invitations and notices.
    Single,
    /// Imports, access reviews, reminders, expiry notices and resends.
    Bulk,
}

impl Class {
    /// All classes, the most urgent first.
    pub(crate) const ALL: [Self; 3] = [Self::Urgent, Self::Single, Self::Bulk];

    pub(crate) fn as_str(self) -> &'static str {
        match self {
            Self::Urgent => "urgent",
            Self::Single => "single",
            Self::Bulk => "bulk",
        }
    }
}

/// The emails of one tenant in one class. The flows of a class take turns.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Flow {
    pub class: Class,
    pub tenant: String,
}

impl Flow {
    /// Returns the flow of an event. An unreadable event has one too: its consumer rejects it.
    pub(crate) fn of(event: &Message) -> Self {
        match event.routing_key.as_str() {
            api::events::INVITATION_CREATED => {
                let data: InvitationCreated = decode(event);
                let class = if data.bulk { Class::Bulk } else { Class::Single };
                Self::of_tenant(class, data.root_id, data.organisation_id)
            }
            api::events::INVITATION_REISSUED => {
                let data: InvitationReissued = decode(event);
                let class = if data.bulk { Class::Bulk } else { Class::Single };
                Self::of_tenant(class, data.root_id, data.organisation_id)
            }
            api::events::INVITATION_REMINDED => {
                let data: InvitationReminded = decode(event);
                Self::of_tenant(Class::Bulk, data.root_id, data.organisation_id)
            }
            api::events::INVITATION_EXPIRED => {
                let data: InvitationExpired = decode(event);
                Self::of_tenant(Class::Bulk, data.root_id, data.organisation_id)
            }
            api::events::ACCESS_REVIEW_MAIL => {
                Self { class: Class::Bulk, tenant: decode::<AccessReviewMailDue>(event).root_id }
            }
            key if member_added::KEYS.contains(&key) => {
                let data: MembershipMailDue = decode(event);
                Self::of_tenant(Class::Single, data.root_id, data.organisation_id)
            }
            key if access_request_mail::KEYS.contains(&key) => {
                let data: AccessRequestMailDue = decode(event);
                let is_reminder = data.mail() == AccessRequestMail::Reminded;
                let class = if is_reminder { Class::Bulk } else { Class::Single };
                Self::of_tenant(class, data.root_id, data.organisation_id)
            }
            key if account_mail::KEYS.contains(&key) => {
                Self::of_account(decode::<AccountMailDue>(event).mail())
            }
            _ => Self { class: Class::Bulk, tenant: String::new() },
        }
    }

    /// Events of 0.3.0 and earlier name no root.
    fn of_tenant(class: Class, root: String, organisation: String) -> Self {
        Self { class, tenant: if root.is_empty() { organisation } else { root } }
    }

    /// Accounts have no tenant. Their kinds of email take turns instead, so that strangers who request resets hold up
    /// no sign-in code.
    fn of_account(kind: AccountMail) -> Self {
        let class = match kind {
            AccountMail::SignInCode
            | AccountMail::VerificationCode
            | AccountMail::PasswordReset
            | AccountMail::EmailConfirmation
            | AccountMail::Registration
            | AccountMail::SignUp => Class::Urgent,
            AccountMail::RegistrationExpired => Class::Bulk,
            _ => Class::Single,
        };
        Self { class, tenant: kind.as_str_name().to_owned() }
    }
}

fn decode<T: prost::Message + Default>(event: &Message) -> T {
    T::decode(event.payload.as_slice()).unwrap_or_default()
}

use api::organisation::v1::{self as organisation, ExistingAccountPolicy};
use serde::Serialize;
use utoipa::ToSchema;

use crate::{
    api::openapi::{Field, words},
    http::input::{Object, Words},
};

/// The rules for invitations into an organisation and those below it.
///
/// Domains and approvals follow the rules of every organisation up to the root. The other fields come from
/// the nearest organisation that sets them.
#[derive(Serialize, ToSchema)]
pub(super) struct InvitationPolicy {
    /// The mail domains that may be invited, such as `example.com`; empty means all.
    allowed_domains: Vec<String>,
    /// True if somebody must approve every accepted invitation.
    approval_required: bool,
    /// The role of an invitation that names none; `null` means the role that the organisation above uses.
    default_role: Option<String>,
    /// How to treat an address that has an account; `inherit` means the same as the organisation above.
    #[schema(schema_with = existing_accounts)]
    existing_account: &'static str,
}

const EXISTING_ACCOUNTS: [(&str, ExistingAccountPolicy); 3] = [
    ("inherit", ExistingAccountPolicy::Unspecified),
    ("associate", ExistingAccountPolicy::Associate),
    ("refuse", ExistingAccountPolicy::Refuse),
];

fn existing_accounts() -> utoipa::openapi::Object {
    words(&EXISTING_ACCOUNTS)
}

impl From<organisation::InvitationPolicy> for InvitationPolicy {
    fn from(policy: organisation::InvitationPolicy) -> Self {
        let existing_account =
            crate::http::input::word_of(policy.existing_account(), &EXISTING_ACCOUNTS);
        Self {
            allowed_domains: policy.allowed_domains,
            approval_required: policy.approval_required,
            default_role: Some(policy.default_role).filter(|role| !role.is_empty()),
            existing_account,
        }
    }
}

const FIELDS: [&str; 4] =
    ["allowed_domains", "approval_required", "default_role", "existing_account"];

/// Reads the policy in a body, and returns it with the names of the fields that were set.
pub(super) fn read(body: &mut Object) -> Option<(organisation::InvitationPolicy, Vec<String>)> {
    body.object("invitation_policy", |policy| {
        let given = policy.present(&FIELDS);
        let existing: &Words<_> = &EXISTING_ACCOUNTS;
        let policy = organisation::InvitationPolicy {
            allowed_domains: policy.texts("allowed_domains"),
            approval_required: policy.flag("approval_required"),
            default_role: policy.text("default_role"),
            existing_account: policy.one_of("existing_account", existing).into(),
        };
        (policy, given)
    })
}

pub(super) fn field() -> Field {
    let members = vec![
        Field::texts("allowed_domains", "The mail domains that may be invited; empty means all."),
        Field::flag(
            "approval_required",
            "True if somebody must approve every accepted invitation.",
        ),
        Field::text(
            "default_role",
            "The role of an invitation that names none; `null` inherits it.",
        )
        .nullable(),
        Field::one_of(
            "existing_account",
            &EXISTING_ACCOUNTS,
            "How to treat an address that has an account.",
        ),
    ];
    Field::object("invitation_policy", members, "The rules for invitations.").nullable()
}

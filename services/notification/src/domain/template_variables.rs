//! The variables of each template.

use super::{
    template::Template,
    variable::{Kind, PLATFORM_NAME, Variable},
};

const fn required(name: &'static str, kind: Kind) -> Variable {
    Variable { name, kind, is_required: true }
}

const fn optional(name: &'static str, kind: Kind) -> Variable {
    Variable { name, kind, is_required: false }
}

/// Every security email names the platform and the account.
const PLATFORM: Variable = optional(PLATFORM_NAME, Kind::Line);
const ACCOUNT: Variable = optional("account_email", Kind::Line);

const APPLICATION_ROLES: Variable = optional("application_roles", Kind::Line);
const ORGANISATION_ROLES: Variable = optional("organisation_roles", Kind::Line);
const ROLES_APPLYING_BELOW: Variable = optional("roles_applying_below", Kind::Line);

const INVITATION: &[Variable] = &[
    required("organisation_name", Kind::Line),
    required("roles", Kind::Line),
    required("link", Kind::Link),
    required("expires_at", Kind::Timestamp),
    optional("recipient_name", Kind::Line),
    optional("inviter_name", Kind::Line),
    optional("application_name", Kind::Line),
    optional("personal_message", Kind::Quotation),
    APPLICATION_ROLES,
    ORGANISATION_ROLES,
    ROLES_APPLYING_BELOW,
];

/// A member who has accepted already gets this email, too. Its link then leads to the application, and does not expire.
const EXISTING: &[Variable] = &[
    required("organisation_name", Kind::Line),
    required("roles", Kind::Line),
    required("link", Kind::Link),
    optional("expires_at", Kind::Timestamp),
    optional("recipient_name", Kind::Line),
    optional("inviter_name", Kind::Line),
    optional("application_name", Kind::Line),
    optional("personal_message", Kind::Quotation),
    APPLICATION_ROLES,
    ORGANISATION_ROLES,
    ROLES_APPLYING_BELOW,
];

const RECEIVED: &[Variable] = &[
    required("organisation_name", Kind::Line),
    required("wanted", Kind::Line),
    required("link", Kind::Link),
    optional("recipient_name", Kind::Line),
    optional("proposed_by", Kind::Line),
    optional("invited_by", Kind::Line),
    optional("undecidable", Kind::Flag),
    optional("reason", Kind::Quotation),
    optional("expires_at", Kind::Timestamp),
];

const ASKED: &[Variable] = &[
    required("requester_name", Kind::Line),
    required("organisation_name", Kind::Line),
    required("wanted", Kind::Line),
    required("link", Kind::Link),
    optional("recipient_name", Kind::Line),
    optional("proposed_by", Kind::Line),
    optional("invited_by", Kind::Line),
    optional("reason", Kind::Quotation),
    optional("due_at", Kind::Timestamp),
];

const DECIDED: &[Variable] = &[
    required("organisation_name", Kind::Line),
    required("wanted", Kind::Line),
    required("outcome", Kind::Outcome),
    optional("application_link", Kind::Link),
    required("link", Kind::Link),
    optional("recipient_name", Kind::Line),
    optional("proposed_by", Kind::Line),
    optional("invited_by", Kind::Line),
    optional("decided_by", Kind::Line),
    optional("decision_reason", Kind::Quotation),
];

const SETTLED: &[Variable] = &[
    required("requester_name", Kind::Line),
    required("organisation_name", Kind::Line),
    required("wanted", Kind::Line),
    required("outcome", Kind::Outcome),
    required("link", Kind::Link),
    optional("recipient_name", Kind::Line),
    optional("proposed_by", Kind::Line),
    optional("decided_by", Kind::Line),
    optional("decision_reason", Kind::Quotation),
];

const UNDECIDABLE: &[Variable] = &[
    required("requester_name", Kind::Line),
    required("organisation_name", Kind::Line),
    required("wanted", Kind::Line),
    required("link", Kind::Link),
    optional("recipient_name", Kind::Line),
];

const REVIEW: &[Variable] = &[
    required("organisation_name", Kind::Line),
    required("due_at", Kind::Timestamp),
    required("link", Kind::Link),
    optional("recipient_name", Kind::Line),
];

const EXPIRED: &[Variable] = &[
    required("organisation_name", Kind::Line),
    optional("recipient_name", Kind::Line),
    optional("inviter_name", Kind::Line),
    optional("application_name", Kind::Line),
    optional("expires_at", Kind::Timestamp),
];

const ADDED: &[Variable] = &[
    required("organisation_name", Kind::Line),
    required("roles", Kind::Line),
    required("link", Kind::Link),
    optional("recipient_name", Kind::Line),
    optional("added_by", Kind::Line),
    optional("moved", Kind::Flag),
    optional("begins_at", Kind::Timestamp),
    optional("expires_at", Kind::Timestamp),
];

const UNFINISHED: &[Variable] = &[
    required("organisation_name", Kind::Line),
    optional("recipient_name", Kind::Line),
    optional("application_name", Kind::Line),
    optional("link", Kind::Link),
];

const CODE: &[Variable] = &[
    required("code", Kind::Code),
    required("expires_at", Kind::Timestamp),
    optional("recipient_name", Kind::Line),
    optional("organisation_name", Kind::Line),
    optional("application_name", Kind::Line),
];

const RESET: &[Variable] = &[
    required("link", Kind::Link),
    required("expires_at", Kind::Timestamp),
    optional("recipient_name", Kind::Line),
    PLATFORM,
    ACCOUNT,
];

const UNENROLLED: &[Variable] = &[
    required("organisation_name", Kind::Line),
    required("link", Kind::Link),
    required("expires_at", Kind::Timestamp),
    PLATFORM,
    ACCOUNT,
];

const CHANGED: &[Variable] = &[
    required("changed_at", Kind::Timestamp),
    optional("recipient_name", Kind::Line),
    optional("link", Kind::Link),
    PLATFORM,
    ACCOUNT,
];

const NAME: &[Variable] = &[
    required("organisation_name", Kind::Line),
    required("proposed_name", Kind::Line),
    required("link", Kind::Link),
    required("expires_at", Kind::Timestamp),
    optional("recipient_name", Kind::Line),
    PLATFORM,
    ACCOUNT,
];

const FROM_ORGANISATION: &[Variable] = &[
    required("organisation_name", Kind::Line),
    required("link", Kind::Link),
    optional("recipient_name", Kind::Line),
    PLATFORM,
    ACCOUNT,
];

const MOVED: &[Variable] = &[
    required("new_address", Kind::Line),
    required("link", Kind::Link),
    required("expires_at", Kind::Timestamp),
    optional("recipient_name", Kind::Line),
    PLATFORM,
    ACCOUNT,
];

const WORK: &[Variable] = &[
    optional("recipient_name", Kind::Line),
    optional("new_address", Kind::Line),
    PLATFORM,
    ACCOUNT,
];

const REPLACED: &[Variable] = &[
    required("new_address", Kind::Line),
    required("link", Kind::Link),
    required("expires_at", Kind::Timestamp),
    optional("recipient_name", Kind::Line),
    optional("changed_at", Kind::Timestamp),
    PLATFORM,
    ACCOUNT,
];

const RECLAIMED: &[Variable] = &[
    required("other_address", Kind::Line),
    required("link", Kind::Link),
    required("expires_at", Kind::Timestamp),
    optional("recipient_name", Kind::Line),
    PLATFORM,
    ACCOUNT,
];

const DISPUTED: &[Variable] = &[
    required("other_address", Kind::Line),
    optional("recipient_name", Kind::Line),
    optional("settled_at", Kind::Timestamp),
    PLATFORM,
    ACCOUNT,
];

const DEVICE: &[Variable] = &[
    required("signed_in_at", Kind::Timestamp),
    required("link", Kind::Link),
    optional("recipient_name", Kind::Line),
    optional("device", Kind::Line),
    PLATFORM,
    ACCOUNT,
];

const SIGN_IN: &[Variable] = &[
    required("code", Kind::Code),
    required("expires_at", Kind::Timestamp),
    optional("recipient_name", Kind::Line),
    optional("confirms_address", Kind::Flag),
    PLATFORM,
    ACCOUNT,
];

const FACTORS: &[Variable] = &[
    required("changed_at", Kind::Timestamp),
    required("link", Kind::Link),
    optional("recipient_name", Kind::Line),
    optional("factor_name", Kind::Line),
    optional("added", Kind::Flag),
    optional("removed", Kind::Flag),
    optional("phone_changed", Kind::Flag),
    optional("codes_renewed", Kind::Flag),
    optional("code_used", Kind::Flag),
    optional("all_removed", Kind::Flag),
    optional("linked", Kind::Flag),
    optional("unlinked", Kind::Flag),
    PLATFORM,
    ACCOUNT,
];

const KNOWN: &[Variable] =
    &[required("link", Kind::Link), required("application_name", Kind::Line)];

const CREATION: &[Variable] = &[
    required("link", Kind::Link),
    required("expires_at", Kind::Timestamp),
    required("application_name", Kind::Line),
];

const ANONYMOUS: &[Variable] = &[
    required("organisation_name", Kind::Line),
    required("link", Kind::Link),
    required("expires_at", Kind::Timestamp),
    optional("recipient_name", Kind::Line),
    optional("application_name", Kind::Line),
];

impl Template {
    /// Returns the variables of the template, as documented in `notification/v1/template_service.proto`.
    pub(crate) const fn variables(self) -> &'static [Variable] {
        match self {
            Self::InvitationNewUser | Self::InvitationReminder => INVITATION,
            Self::InvitationExistingUser => EXISTING,
            Self::InvitationExpired => EXPIRED,
            Self::MemberAdded => ADDED,
            Self::RegistrationExpired => UNFINISHED,
            Self::VerificationCode => CODE,
            Self::PasswordReset | Self::AddressConfirmation => RESET,
            Self::WorkAddress => WORK,
            Self::EnrolmentPending => UNENROLLED,
            Self::NameProposed => NAME,
            Self::PhoneRequested | Self::FactorResetRequested => FROM_ORGANISATION,
            Self::AddressChanged => MOVED,
            Self::AddressReplaced => REPLACED,
            Self::AddressReclaimed => RECLAIMED,
            Self::AddressDisputed => DISPUTED,
            Self::PasswordChanged | Self::DirectoryJoined | Self::CodeLockout => CHANGED,
            Self::NewDevice => DEVICE,
            Self::SignInCode => SIGN_IN,
            Self::FactorsChanged => FACTORS,
            Self::FactorReset => RESET,
            Self::AccountCreation => CREATION,
            Self::AccountExists => KNOWN,
            Self::AnonymousRegistration => ANONYMOUS,
            Self::AccessRequestReceived => RECEIVED,
            Self::AccessRequestAsked | Self::AccessRequestReminded => ASKED,
            Self::AccessRequestDecided => DECIDED,
            Self::AccessRequestSettled => SETTLED,
            Self::AccessRequestUndecidable => UNDECIDABLE,
            Self::AccessReviewAsked | Self::AccessReviewReminded | Self::AccessReviewEnded => {
                REVIEW
            }
        }
    }
}

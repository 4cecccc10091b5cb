//! The variables of each template.

use super::{
    template::Template,
    variable::{Kind, Variable},
};

const fn needed(name: &'static str, kind: Kind) -> Variable {
    Variable { name, kind, is_needed: true }
}

const fn optional(name: &'static str, kind: Kind) -> Variable {
    Variable { name, kind, is_needed: false }
}

const INVITATION: &[Variable] = &[
    needed("organisation_name", Kind::Line),
    needed("roles", Kind::Line),
    needed("link", Kind::Link),
    needed("expires_at", Kind::Moment),
    optional("recipient_name", Kind::Line),
    optional("inviter_name", Kind::Line),
    optional("application_name", Kind::Line),
    optional("personal_message", Kind::Quotation),
];

/// A member who has accepted already gets this mail, too. Its link then leads to the application, and has no end.
const EXISTING: &[Variable] = &[
    needed("organisation_name", Kind::Line),
    needed("roles", Kind::Line),
    needed("link", Kind::Link),
    optional("expires_at", Kind::Moment),
    optional("recipient_name", Kind::Line),
    optional("inviter_name", Kind::Line),
    optional("application_name", Kind::Line),
    optional("personal_message", Kind::Quotation),
];

const RECEIVED: &[Variable] = &[
    needed("organisation_name", Kind::Line),
    needed("wanted", Kind::Line),
    needed("link", Kind::Link),
    optional("recipient_name", Kind::Line),
    optional("proposed_by", Kind::Line),
    optional("invited_by", Kind::Line),
    optional("undecidable", Kind::Flag),
    optional("reason", Kind::Quotation),
    optional("expires_at", Kind::Moment),
];

const ASKED: &[Variable] = &[
    needed("requester_name", Kind::Line),
    needed("organisation_name", Kind::Line),
    needed("wanted", Kind::Line),
    needed("link", Kind::Link),
    optional("recipient_name", Kind::Line),
    optional("proposed_by", Kind::Line),
    optional("invited_by", Kind::Line),
    optional("reason", Kind::Quotation),
    optional("due_at", Kind::Moment),
];

const DECIDED: &[Variable] = &[
    needed("organisation_name", Kind::Line),
    needed("wanted", Kind::Line),
    needed("outcome", Kind::Outcome),
    needed("link", Kind::Link),
    optional("recipient_name", Kind::Line),
    optional("proposed_by", Kind::Line),
    optional("invited_by", Kind::Line),
    optional("decided_by", Kind::Line),
    optional("decision_reason", Kind::Quotation),
];

const SETTLED: &[Variable] = &[
    needed("requester_name", Kind::Line),
    needed("organisation_name", Kind::Line),
    needed("wanted", Kind::Line),
    needed("outcome", Kind::Outcome),
    needed("link", Kind::Link),
    optional("recipient_name", Kind::Line),
    optional("proposed_by", Kind::Line),
    optional("decided_by", Kind::Line),
    optional("decision_reason", Kind::Quotation),
];

const UNDECIDABLE: &[Variable] = &[
    needed("requester_name", Kind::Line),
    needed("organisation_name", Kind::Line),
    needed("wanted", Kind::Line),
    needed("link", Kind::Link),
    optional("recipient_name", Kind::Line),
];

const EXPIRED: &[Variable] = &[
    needed("organisation_name", Kind::Line),
    optional("recipient_name", Kind::Line),
    optional("inviter_name", Kind::Line),
    optional("application_name", Kind::Line),
    optional("expires_at", Kind::Moment),
];

const ADDED: &[Variable] = &[
    needed("organisation_name", Kind::Line),
    needed("roles", Kind::Line),
    needed("link", Kind::Link),
    optional("recipient_name", Kind::Line),
    optional("added_by", Kind::Line),
    optional("begins_at", Kind::Moment),
    optional("expires_at", Kind::Moment),
];

const UNFINISHED: &[Variable] = &[
    needed("organisation_name", Kind::Line),
    optional("recipient_name", Kind::Line),
    optional("application_name", Kind::Line),
    optional("link", Kind::Link),
];

const CODE: &[Variable] = &[
    needed("code", Kind::Code),
    needed("expires_at", Kind::Moment),
    optional("recipient_name", Kind::Line),
    optional("organisation_name", Kind::Line),
    optional("application_name", Kind::Line),
];

const RESET: &[Variable] = &[
    needed("link", Kind::Link),
    needed("expires_at", Kind::Moment),
    optional("recipient_name", Kind::Line),
];

const CHANGED: &[Variable] = &[
    needed("changed_at", Kind::Moment),
    optional("recipient_name", Kind::Line),
    optional("link", Kind::Link),
];

const MOVED: &[Variable] = &[
    needed("new_address", Kind::Line),
    needed("link", Kind::Link),
    needed("expires_at", Kind::Moment),
    optional("recipient_name", Kind::Line),
];

const REPLACED: &[Variable] = &[
    needed("new_address", Kind::Line),
    needed("link", Kind::Link),
    needed("expires_at", Kind::Moment),
    optional("recipient_name", Kind::Line),
    optional("changed_at", Kind::Moment),
];

const RECLAIMED: &[Variable] = &[
    needed("other_address", Kind::Line),
    needed("link", Kind::Link),
    needed("expires_at", Kind::Moment),
    optional("recipient_name", Kind::Line),
];

const DISPUTED: &[Variable] = &[
    needed("other_address", Kind::Line),
    optional("recipient_name", Kind::Line),
    optional("settled_at", Kind::Moment),
];

const DEVICE: &[Variable] = &[
    needed("signed_in_at", Kind::Moment),
    needed("link", Kind::Link),
    optional("recipient_name", Kind::Line),
    optional("device", Kind::Line),
];

const SIGN_IN: &[Variable] = &[
    needed("code", Kind::Code),
    needed("expires_at", Kind::Moment),
    optional("recipient_name", Kind::Line),
];

const FACTORS: &[Variable] = &[
    needed("changed_at", Kind::Moment),
    needed("link", Kind::Link),
    optional("recipient_name", Kind::Line),
    optional("factor_name", Kind::Line),
    optional("added", Kind::Flag),
    optional("removed", Kind::Flag),
    optional("phone_changed", Kind::Flag),
    optional("codes_renewed", Kind::Flag),
    optional("code_used", Kind::Flag),
    optional("all_removed", Kind::Flag),
];

const KNOWN: &[Variable] = &[needed("link", Kind::Link), needed("application_name", Kind::Line)];

const CREATION: &[Variable] = &[
    needed("link", Kind::Link),
    needed("expires_at", Kind::Moment),
    needed("application_name", Kind::Line),
];

const ANONYMOUS: &[Variable] = &[
    needed("organisation_name", Kind::Line),
    needed("link", Kind::Link),
    needed("expires_at", Kind::Moment),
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
        }
    }
}

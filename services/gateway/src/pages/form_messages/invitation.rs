//! The form error messages for invitations.

use crate::web::form_rejection::Row;

/// The address that is invited, or that gets its invitation again.
pub(in crate::pages) const INVITED_ADDRESS: &[Row] = &[
    ("email", "email", "wrong-address"),
    ("INVITATION_PENDING", "email", "invite-pending"),
    ("ACCOUNT_EXISTS", "email", "invite-account-exists"),
    ("ADDRESS_SUPPRESSED", "email", "problem-address-suppressed"),
    ("DOMAIN_NOT_ALLOWED", "email", "invite-domain"),
    ("PASSWORD_ACCOUNTS_REFUSED", "email", "directory-only"),
    ("MEMBERSHIP_SUSPENDED", "email", "invite-suspended"),
    ("TOO_MANY_INVITATIONS", "email", "invite-too-many"),
];

/// The contents of an invitation.
pub(in crate::pages) const OFFER: &[Row] = &[
    ("first_name", "first_name", "name-wrong"),
    ("display_name", "first_name", "name-wrong"),
    ("last_name", "last_name", "name-wrong"),
    ("institution", "institution", "name-wrong"),
    ("phone", "phone", "phone-wrong"),
    ("roles", "role", "invite-wrong-role"),
    ("application_id", "application", "invite-wrong-application"),
    ("application_roles", "application", "invite-wrong-role"),
    ("personal_message", "message", "reason-long"),
    ("membership_valid_from", "begins", "invitation-wrong-begin"),
    ("membership_expires_at", "ends", "invitation-wrong-end"),
    ("expires_at", "valid_until", "invitation-wrong-life"),
    ("GRANT_CEILING_EXCEEDED", "role", "invite-above-ceiling"),
    ("APPLICATION_WITHOUT_REDIRECT", "application", "invite-no-redirect"),
];

/// Changing, reissuing or revoking an invitation.
pub(in crate::pages) const EXISTING_INVITATION: &[Row] = &[
    ("ETAG_MISMATCH", "changed", "invitation-changed"),
    ("ALREADY_MEMBER", "role", "invite-member"),
    ("INVITATION_ACCEPTED", "changed", "invitation-settled"),
    ("INVITATION_DECLINED", "changed", "invitation-settled"),
    ("INVITATION_REVOKED", "changed", "invitation-settled"),
    ("INVITATION_EXPIRED", "changed", "invitation-settled"),
    ("INVITER_LOST_RIGHT", "changed", "invitation-not-resendable"),
    ("INVITATION_SUPERSEDED", "changed", "invitation-not-resendable"),
    ("PERMISSION_MISSING", "changed", "problem-forbidden"),
];

/// Changing an invitation, before the rows of [`OFFER`] and [`EXISTING_INVITATION`].
pub(in crate::pages) const CHANGED_INVITATION: &[Row] =
    &[("INVITER_LOST_RIGHT", "changed", "invitation-not-changeable")];

/// Correcting the address of an invitation, before the rows of [`INVITED_ADDRESS`] and [`EXISTING_INVITATION`].
pub(in crate::pages) const CORRECTED_EMAIL: &[Row] = &[
    ("email", "email", "invitation-correct-wrong"),
    ("INVALID_ARGUMENT", "email", "invitation-correct-outdated"),
    ("APPLICATION_NOT_FOUND", "email", "invitation-correct-outdated"),
    ("APPLICATION_WITHOUT_REDIRECT", "email", "invitation-correct-outdated"),
    ("CALLBACK_NOT_REGISTERED", "email", "invitation-correct-outdated"),
    ("GRANT_CEILING_EXCEEDED", "email", "invite-above-ceiling"),
    ("REQUEST_ID_REUSED", "email", "invitation-settled"),
];

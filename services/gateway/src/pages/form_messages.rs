//! The table of what each form says when a service refuses it. [`Row`] explains the columns.
//!
//! The first row that fits counts. A rejection without a row becomes an error page.

mod account;
mod invitation;
mod review;

pub(super) use self::{account::*, invitation::*, review::*};
use crate::web::form_rejection::Row;

/// Creating an organisation.
pub(super) const NEW_ORGANISATION: &[Row] = &[
    ("INVALID_ARGUMENT", "display_name", "create-wrong-name"),
    // The creator of a root becomes its owner.
    ("GRANT_CEILING_EXCEEDED group", "display_name", "role-through-group"),
];

/// Renaming, archiving and restoring an organisation.
pub(super) const ORGANISATION: &[Row] = &[
    ("organisation.display_name", "display_name", "create-wrong-name"),
    ("INVALID_ARGUMENT", "display_name", "create-wrong-name"),
    ("organisation.external_id", "external_id", "settings-external-id-wrong"),
    ("EXTERNAL_ID_EXISTS", "external_id", "settings-external-id-taken"),
    ("ORGANISATION_ARCHIVED", "actions", "settings-archived-above"),
    ("RESOURCE_PROTECTED", "actions", "settings-protected"),
    ("PERMISSION_MISSING", "actions", "problem-forbidden"),
    ("DELETION_SCHEDULED", "actions", "root-delete-blocks"),
    ("DELETION_STARTED", "actions", "root-delete-started"),
    ("DELETION_NOT_FOUND", "actions", "root-delete-none"),
];

/// The deletion of a root.
pub(super) const ROOT_DELETION: &[Row] = &[
    ("display_name", "display_name", "root-delete-wrong-name"),
    ("ETAG_MISMATCH", "preview", "root-delete-changed"),
    ("UPGRADE_IN_PROGRESS", "preview", "root-delete-upgrade"),
];

/// The logo of an organisation.
pub(super) const BRANDING: &[Row] = &[("png", "logo", "look-logo-wrong")];

/// The text for links that do not work.
pub(super) const HELP: &[Row] = &[("organisation.help_text", "help_text", "reason-long")];

/// The rights of all people of a root.
pub(super) const COLLEAGUES: &[Row] = &[
    ("GRANT_CEILING_EXCEEDED", "permissions", "role-above-ceiling"),
    ("ETAG_MISMATCH", "permissions", "colleagues-changed"),
    ("ROLE_EXISTS", "permissions", "colleagues-changed"),
];

/// Moving an organisation.
pub(super) const MOVE: &[Row] = &[
    ("DEPTH_EXCEEDED", "query", "move-too-deep"),
    ("EXTERNAL_ID_EXISTS", "query", "move-external-id"),
    ("ROLE_LEFT_BEHIND", "query", "move-role"),
    ("LAST_OWNER", "query", "move-no-owner"),
    ("MOVE_POINTLESS", "query", "move-pointless"),
    ("ORGANISATION_ARCHIVED", "query", "move-archived"),
    ("UPGRADE_IN_PROGRESS", "query", "move-upgrade"),
    ("RESOURCE_PROTECTED", "query", "settings-protected"),
];

/// The sender of emails.
pub(super) const SENDER: &[Row] = &[
    ("sender.display_name", "display_name", "name-wrong"),
    ("sender.reply_to", "reply_to", "wrong-address"),
    ("sender.from_address", "from_address", "sender-wrong-address"),
    ("PERMISSION_MISSING", "from_address", "problem-forbidden"),
];

/// The template of an email.
pub(super) const MAIL_TEXT: &[Row] = &[("ETAG_MISMATCH", "body", "mail-changed")];

/// A role of an organisation.
pub(super) const ROLE: &[Row] = &[
    ("replacement", "replacement", "invite-wrong-role"),
    ("INVALID_ARGUMENT", "display_name", "name-wrong"),
    ("ROLE_EXISTS", "display_name", "role-exists"),
    ("ROLE_HELD", "replacement", "role-held"),
    ("ROLE_NOT_INVITABLE", "permissions", "role-above-ceiling"),
    ("GRANT_CEILING_EXCEEDED", "permissions", "role-above-ceiling"),
];

/// Proposing a name to a member.
pub(super) const PROPOSED_NAME: &[Row] = &[
    ("display_name", "display_name", "name-propose-wrong"),
    ("TOO_MANY_NAME_PROPOSALS", "display_name", "name-propose-too-many"),
];

/// The file of an import.
pub(super) const IMPORT_FILE: &[Row] = &[
    ("content", "file", "import-file-large"),
    ("phone_country", "phone_country", "import-country-wrong"),
    ("defaults.personal_message", "file", "import-wrong-message"),
    ("defaults.institution", "file", "import-wrong-name"),
    ("TOO_MANY_IMPORTS", "file", "import-too-many"),
    ("IMPORT_FILE_UNUSABLE empty", "file", "import-file-empty"),
    ("IMPORT_FILE_UNUSABLE workbook", "file", "import-file-workbook"),
    ("IMPORT_FILE_UNUSABLE no_email_column", "file", "import-file-no-email"),
    ("IMPORT_FILE_UNUSABLE column_repeated", "file", "import-file-repeated"),
    ("IMPORT_FILE_UNUSABLE too_many_rows", "file", "import-file-long"),
    ("IMPORT_FILE_UNUSABLE too_large", "file", "import-file-unpacked"),
    ("IMPORT_FILE_UNUSABLE too_many_organisations", "file", "import-file-organisations"),
    ("IMPORT_FILE_UNUSABLE", "file", "import-file-unreadable"),
];

/// The roles and the state of a member.
pub(super) const MEMBER: &[Row] = &[
    ("GRANT_CEILING_EXCEEDED", "roles", "member-above-ceiling"),
    ("LAST_OWNER", "roles", "member-last-owner"),
    ("ROLE_FROM_GROUP", "roles", "problem-role-from-group"),
    ("INVALID_ARGUMENT", "roles", "member-last-role"),
    ("APPROVAL_REQUIRED", "roles", "member-needs-approval"),
    ("ACCESS_REQUEST_PENDING", "roles", "member-asked-already"),
    ("DOMAIN_NOT_ALLOWED", "roles", "access-ask-domain"),
    ("PASSWORD_ACCOUNTS_REFUSED", "roles", "directory-only"),
    ("ALREADY_GRANTED", "roles", "member-changed"),
    ("MEMBER_REQUIRED", "roles", "member-changed"),
    ("REQUEST_ID_REUSED", "roles", "member-changed"),
    ("PERMISSION_MISSING", "roles", "problem-forbidden"),
];

/// A member who is changed from the list, before the rows of [`MEMBER`].
pub(super) const LISTED_MEMBER: &[Row] = &[
    ("ETAG_MISMATCH", "people", "member-changed"),
    ("MEMBERSHIP_NOT_FOUND", "people", "answer-gone"),
    ("APPROVAL_REQUIRED", "people", "answer-needs-approval"),
];

/// Undoing a removal, before the rows of [`LISTED_MEMBER`].
pub(super) const RESTORE: &[Row] = &[
    ("NOTHING_TO_UNDO", "people", "restore-too-late"),
    ("ROLE_NOT_FOUND", "people", "restore-too-late"),
    ("ALREADY_MEMBER", "people", "restore-member"),
    ("ACCOUNT_UNUSABLE", "people", "restore-account"),
    ("APPROVAL_REQUIRED", "people", "restore-approval"),
    ("PERMISSION_MISSING", "people", "restore-above-ceiling"),
    ("GRANT_CEILING_EXCEEDED", "people", "restore-above-ceiling"),
];

/// Moving a member, before the rows of [`MEMBER`].
pub(super) const MEMBER_MOVE: &[Row] = &[
    ("INVALID_ARGUMENT", "to", "member-move-choose"),
    ("ORGANISATION_NOT_FOUND", "to", "member-move-choose"),
    ("ALREADY_MEMBER", "to", "member-move-already"),
    ("APPROVAL_REQUIRED", "to", "member-move-approval"),
    ("INVITATION_REQUIRED", "to", "member-move-invite"),
    ("ROLE_NOT_FOUND", "to", "member-move-above-ceiling"),
    ("GRANT_CEILING_EXCEEDED", "to", "member-move-above-ceiling"),
    ("PERMISSION_MISSING", "to", "member-move-above-ceiling"),
    ("ACCOUNT_UNUSABLE", "to", "restore-account"),
    ("ORGANISATION_ARCHIVED", "to", "move-archived"),
    ("SERVICE_ACCOUNT_BOUND", "to", "move-refused"),
    ("TOO_MANY_INVITATIONS", "to", "invite-too-many"),
];

/// The end of a membership, before the rows of [`MEMBER`].
pub(super) const MEMBER_END: &[Row] = &[
    ("GRANT_CEILING_EXCEEDED", "until", "member-until-too-long"),
    ("INVALID_ARGUMENT", "until", "member-until-wrong"),
    ("BODY_MALFORMED", "until", "member-until-wrong"),
];

/// Proposing a role for a member, before the rows of [`MEMBER`].
pub(super) const PROPOSAL: &[Row] = &[("INVALID_ARGUMENT", "reason", "reason-long")];

/// Asking for access.
pub(super) const ACCESS_REQUEST: &[Row] = &[
    ("reason", "reason", "reason-long"),
    ("INVALID_ARGUMENT", "choice", "access-ask-choose"),
    ("APPLICATION_NOT_FOUND", "choice", "access-ask-choose"),
    ("ACCESS_REQUEST_PENDING", "choice", "access-ask-pending"),
    ("ALREADY_GRANTED", "choice", "access-ask-granted"),
    ("MEMBER_REQUIRED", "choice", "access-ask-member"),
    ("DOMAIN_NOT_ALLOWED", "choice", "access-ask-domain"),
    ("PASSWORD_ACCOUNTS_REFUSED", "choice", "directory-only"),
];

/// Deciding on an access request.
pub(super) const DECISION: &[Row] = &[
    ("ACCESS_REQUEST_SETTLED", "reason", "request-settled"),
    ("NOTHING_TO_UNDO", "reason", "request-undo-late"),
    ("ACCESS_REQUEST_PENDING", "reason", "request-asked-again"),
    ("GRANT_CEILING_EXCEEDED", "reason", "request-above-ceiling"),
    ("OWN_REQUEST", "reason", "request-obstacle-involved"),
    ("MEMBER_REQUIRED", "reason", "request-no-member"),
    ("ROLE_FROM_GROUP", "reason", "request-too-early"),
    ("LAST_OWNER", "reason", "request-last-owner"),
    ("ROLE_NOT_FOUND", "reason", "request-gone"),
    ("APPLICATION_NOT_FOUND", "reason", "request-gone"),
    ("DOMAIN_NOT_ALLOWED", "reason", "request-domain"),
    ("PASSWORD_ACCOUNTS_REFUSED", "reason", "directory-only"),
    ("INVALID_ARGUMENT", "reason", "reason-long"),
];

/// The settings of an application.
pub(super) const APPLICATION: &[Row] = &[
    ("display_name", "display_name", "application-wrong-name"),
    ("UPGRADE_IN_PROGRESS", "display_name", "application-upgrade"),
    ("ETAG_MISMATCH", "changed", "application-changed"),
    ("REGISTRATION_RESERVED", "registration", "problem-forbidden"),
    ("client_id", "client_id", "application-client-wrong"),
    ("subject_source", "subject_source", "application-subject-source-wrong"),
];

/// A role of an application.
pub(super) const APPLICATION_ROLE: &[Row] = &[
    ("display_name", "display_name", "application-wrong-name"),
    ("role.display_name", "display_name", "application-wrong-name"),
    ("key", "key", "application-role-wrong-key"),
    ("permissions", "permissions", "application-role-wrong-permissions"),
    ("role.permissions", "permissions", "application-role-wrong-permissions"),
    ("ROLE_EXISTS", "key", "application-role-exists"),
    ("replacement", "replacement", "invite-wrong-role"),
    ("ROLE_HELD", "replacement", "application-role-held"),
    ("ETAG_MISMATCH", "display_name", "application-role-changed"),
];

/// Granting access to an application.
pub(super) const APPLICATION_ACCESS: &[Row] = &[
    ("GRANT_CEILING_EXCEEDED", "access", "access-above-ceiling"),
    ("APPROVAL_REQUIRED", "access", "access-propose.one"),
    // An organisation service of 0.3.0 takes no proposals for applications.
    ("member_id", "access", "access-approval-required"),
    ("ACCESS_REQUEST_PENDING", "access", "access-propose.pending"),
    ("APPLICATION_NOT_FOUND", "access", "access-unusable"),
    ("ETAG_MISMATCH", "access", "member-changed"),
    ("ROLE_FROM_GROUP", "access", "problem-role-from-group"),
    ("MEMBERSHIP_NOT_FOUND", "access", "access-no-member"),
    ("MEMBER_REQUIRED", "access", "access-no-member"),
    ("USER_NOT_FOUND", "access", "access-no-member"),
    ("INVALID_ARGUMENT", "access", "access-no-role"),
    ("PERMISSION_MISSING", "access", "problem-forbidden"),
    ("APPLICATION_WITHOUT_REDIRECT", "access", "invite-no-redirect"),
    ("INVITATION_ACCEPTED", "access", "invitation-settled"),
    ("INVITATION_DECLINED", "access", "invitation-settled"),
    ("INVITATION_REVOKED", "access", "invitation-settled"),
    ("INVITATION_EXPIRED", "access", "access-offer-expired"),
    ("INVITER_LOST_RIGHT", "access", "invitation-not-changeable"),
    ("INVITATION_PENDING", "access", "invite-pending"),
    ("ALREADY_MEMBER", "access", "invite-member"),
    ("DOMAIN_NOT_ALLOWED", "access", "invite-domain"),
    ("PASSWORD_ACCOUNTS_REFUSED", "access", "directory-only"),
    ("MEMBERSHIP_SUSPENDED", "access", "invite-suspended"),
    ("TOO_MANY_INVITATIONS", "access", "invite-too-many"),
];

/// Resending an accepted invitation.
pub(super) const REMINDER: &[Row] =
    &[("INVITATION_ACCEPTED", "actions", "invitation-remind-no-access")];

/// Granting access to oneself, before the rows of [`APPLICATION_ACCESS`].
pub(super) const OWN_APPLICATION_ACCESS: &[Row] =
    &[("GRANT_CEILING_EXCEEDED", "access", "access-to-oneself")];

/// The account of another person.
pub(super) const USER: &[Row] = &[
    ("LAST_OWNER", "actions", "user-last-owner"),
    ("DEACTIVATED_BY_DIRECTORY", "actions", "problem-deactivated-by-directory"),
    ("USER_NOT_ENROLLED", "actions", "user-not-enrolled"),
    ("FACTOR_NOT_FOUND", "actions", "factor-gone"),
    ("NO_SECOND_ADMINISTRATOR", "actions", "factor-reset-alone"),
    ("PLATFORM_OWNER", "actions", "user-platform-owner"),
    ("PERMISSION_MISSING", "actions", "problem-forbidden"),
];

/// Erasing a person by their address.
pub(super) const ERASED_INVITEE: &[Row] = &[
    ("email", "actions", "users-erase-used"),
    ("PERMISSION_MISSING", "actions", "problem-forbidden"),
];

/// Deciding who keeps an address.
pub(super) const DISPUTE: &[Row] = &[
    ("EMAIL_TAKEN", "actions", "user-dispute-taken"),
    ("PLATFORM_OWNER", "actions", "user-platform-owner"),
    ("INVALID_ARGUMENT", "actions", "user-dispute-settled"),
    ("PERMISSION_MISSING", "actions", "problem-forbidden"),
];

/// A service account.
pub(super) const SERVICE_ACCOUNT: &[Row] = &[
    ("name", "name", "account-wrong-name"),
    ("scopes", "scopes", "account-wrong-scopes"),
    ("workload_issuer", "workload_issuer", "account-workload-wrong-issuer"),
    ("workload_subject", "workload_subject", "account-workload-wrong-subject"),
    ("UPGRADE_IN_PROGRESS", "workload_issuer", "account-workload-upgrade"),
    ("organisation_id", "organisation", "organisations-not-found"),
    ("SERVICE_ACCOUNT_EXISTS", "name", "account-exists"),
    ("SERVICE_ACCOUNT_BUILT_IN", "actions", "account-built-in-about"),
    ("ETAG_MISMATCH", "scopes", "account-scopes-changed"),
    ("ORGANISATION_NOT_FOUND", "organisation", "organisations-not-found"),
    ("ALREADY_MEMBER", "organisation", "account-join-member"),
    ("SERVICE_ACCOUNT_BOUND", "organisation", "account-join-bound"),
];

/// Resending an email.
pub(super) const DELIVERY: &[Row] = &[
    ("ADDRESS_SUPPRESSED", "actions", "delivery-suppressed"),
    ("DELIVERY_SUPERSEDED", "actions", "delivery-superseded"),
    ("DELIVERY_NOT_RESENDABLE", "actions", "delivery-changed"),
    ("DELIVERY_CLAIMED", "actions", "delivery-changed"),
    ("DELIVERY_RESENT_TOO_OFTEN", "actions", "delivery-too-often"),
    ("TOO_MANY_MAILS", "actions", "delivery-too-often"),
    ("PERMISSION_MISSING", "actions", "problem-forbidden"),
];

/// Allowing emails to an address again.
pub(super) const ALLOW_MAILS: &[Row] = &[
    ("SUPPRESSION_KEPT", "mails", "allow-kept"),
    ("ALLOWED_TOO_OFTEN", "mails", "allow-too-often"),
];

/// Suppressing an address.
pub(super) const SUPPRESSION: &[Row] =
    &[("email", "email", "wrong-address"), ("note", "note", "suppression-wrong-note")];

/// Returns these rows for a form that shows all errors beside one field.
pub(super) fn beside(field: &'static str, rows: &[&[Row]]) -> Vec<Row> {
    rows.concat().into_iter().map(|(cause, _, message)| (cause, field, message)).collect()
}

#[cfg(test)]
mod tests {
    use crate::web::language::find_message;

    #[test]
    fn every_row_has_a_documented_reason_and_a_message() {
        let protos = String::from_utf8_lossy(api::DESCRIPTORS);
        let text = concat!(
            include_str!("form_messages/account.rs"),
            include_str!("form_messages/invitation.rs"),
            include_str!("form_messages.rs")
        );
        let lines = text.lines().take_while(|it| *it != "#[cfg(test)]");
        let rows = lines.flat_map(|line| line.split("(\"").skip(1));
        let rows: Vec<Vec<_>> = rows.map(|row| row.split('"').step_by(2).collect()).collect();
        assert!(rows.len() > 100, "{rows:?}");
        for row in rows {
            let cause = row[0].split([' ', '.']).next().unwrap();
            // Only the gateway has this reason.
            assert!(protos.contains(cause) || cause == "BODY_MALFORMED", "{row:?}");
            assert!(find_message(row[row.len() - 1]).is_some(), "{row:?}");
        }
    }
}

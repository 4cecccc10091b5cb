//! The table of what each form says when a service refuses it. [`Row`] explains the columns.
//!
//! The first row that fits counts. A rejection without a row becomes an error page.

mod account;
mod api_credential;
mod invitation;
mod review;
mod root;

use api::Reason::*;
use gateway_web::form_rejection::{Cause::*, Row};

pub(crate) use self::{account::*, api_credential::*, invitation::*, review::*, root::*};

/// Creating an organisation.
pub(crate) const NEW_ORGANISATION: &[Row] = &[
    (Reason(InvalidArgument), "display_name", "create-wrong-name"),
    // The creator of a root becomes its owner.
    (ReasonWith(GrantCeilingExceeded, "group"), "display_name", "role-through-group"),
];

/// Renaming, archiving and restoring an organisation.
pub(crate) const ORGANISATION: &[Row] = &[
    (Field("organisation.display_name"), "display_name", "create-wrong-name"),
    (Reason(InvalidArgument), "display_name", "create-wrong-name"),
    (Field("organisation.external_id"), "external_id", "settings-external-id-wrong"),
    (Reason(ExternalIdExists), "external_id", "settings-external-id-taken"),
    (Reason(OrganisationArchived), "actions", "settings-archived-above"),
    (Reason(OrganisationSuspended), "actions", "problem-organisation-suspended"),
    (Reason(ResourceProtected), "actions", "settings-protected"),
    (Reason(PermissionMissing), "actions", "problem-forbidden"),
    (Reason(DeletionScheduled), "actions", "root-delete-blocks"),
    (Reason(DeletionStarted), "actions", "root-delete-started"),
    (Reason(DeletionNotFound), "actions", "root-delete-none"),
];

/// The logo of an organisation.
pub(crate) const BRANDING: &[Row] = &[(Field("png"), "logo", "look-logo-wrong")];

/// The text for links that do not work.
pub(crate) const HELP: &[Row] = &[(Field("organisation.help_text"), "help_text", "reason-long")];

/// The attributes of a member or an organisation.
pub(crate) const ATTRIBUTES: &[Row] = &[
    (Reason(OwnAttributes), "attributes", "attributes.own"),
    (Reason(PlatformAttributesReserved), "attributes", "attributes.reserved"),
    (Reason(GrantCeilingExceeded), "attributes", "member-above-ceiling"),
];

/// The rights of all people of a root.
pub(crate) const COLLEAGUES: &[Row] = &[
    (Reason(RolesReserved), "permissions", "reserved-roles.definition"),
    (Reason(GrantCeilingExceeded), "permissions", "role-above-ceiling"),
    (Reason(EtagMismatch), "permissions", "colleagues-changed"),
    (Reason(RoleExists), "permissions", "colleagues-changed"),
];

/// The reserved roles of a root.
pub(crate) const RESERVED_ROLES: &[Row] = &[
    (Field("organisation.reserved_roles"), "roles", "reserved-roles.wrong"),
    (Reason(EtagMismatch), "roles", "reserved-roles.changed"),
];

/// Moving an organisation.
pub(crate) const MOVE: &[Row] = &[
    (Reason(DepthExceeded), "query", "move-too-deep"),
    (Reason(ExternalIdExists), "query", "move-external-id"),
    (Reason(RoleLeftBehind), "query", "move-role"),
    (Reason(LastOwner), "query", "move-no-owner"),
    (Reason(MovePointless), "query", "move-pointless"),
    (Reason(RootHasSso), "query", "move-has-sso"),
    (Reason(OrganisationArchived), "query", "move-archived"),
    (Reason(OrganisationSuspended), "query", "problem-organisation-suspended"),
    (Reason(ResourceProtected), "query", "settings-protected"),
    (Reason(RolesReserved), "query", "reserved-roles.move"),
];

/// The sender of emails.
pub(crate) const SENDER: &[Row] = &[
    (Field("sender.display_name"), "display_name", "name-wrong"),
    (Field("sender.reply_to"), "reply_to", "wrong-address"),
    (Field("sender.from_address"), "from_address", "sender-wrong-address"),
    (Reason(PermissionMissing), "from_address", "problem-forbidden"),
];

/// The template of an email.
pub(crate) const MAIL_TEXT: &[Row] = &[(Reason(EtagMismatch), "body", "mail-changed")];

/// A role of an organisation.
pub(crate) const ROLE: &[Row] = &[
    (Field("replacement"), "replacement", "invite-wrong-role"),
    (Reason(InvalidArgument), "display_name", "role-wrong-name"),
    (Reason(RoleExists), "display_name", "role-exists"),
    (Reason(RoleHeld), "replacement", "role-held"),
    (Reason(RolesReserved), "permissions", "reserved-roles.definition"),
    (Reason(RoleNotInvitable), "permissions", "role-above-ceiling"),
    (Reason(GrantCeilingExceeded), "permissions", "role-above-ceiling"),
];

/// Proposing a name to a member.
pub(crate) const PROPOSED_NAME: &[Row] = &[
    (Field("given_name"), "given_name", "name-wrong"),
    (Field("family_name"), "family_name", "name-wrong"),
    (Field("display_name"), "display_name", "name-propose-wrong"),
    (Reason(TooManyNameProposals), "display_name", "name-propose-too-many"),
];

/// The file of an import.
pub(crate) const IMPORT_FILE: &[Row] = &[
    (Field("content"), "file", "import-file-large"),
    (Field("phone_country"), "phone_country", "import-country-wrong"),
    (Field("defaults.personal_message"), "file", "import-wrong-message"),
    (Field("defaults.institution"), "file", "import-wrong-name"),
    // The page has checked everything else about the columns.
    (Field("columns"), "file", "attributes.too-many"),
    (Reason(TooManyImports), "file", "import-too-many"),
    (ReasonWith(ImportFileUnusable, "empty"), "file", "import-file-empty"),
    (ReasonWith(ImportFileUnusable, "workbook"), "file", "import-file-workbook"),
    (ReasonWith(ImportFileUnusable, "no_email_column"), "file", "import-file-no-email"),
    (ReasonWith(ImportFileUnusable, "column_repeated"), "file", "import-file-repeated"),
    (ReasonWith(ImportFileUnusable, "too_many_rows"), "file", "import-file-long"),
    (ReasonWith(ImportFileUnusable, "too_large"), "file", "import-file-unpacked"),
    (ReasonWith(ImportFileUnusable, "too_many_organisations"), "file", "import-file-organisations"),
    (Reason(ImportFileUnusable), "file", "import-file-unreadable"),
];

/// The roles and the state of a member.
pub(crate) const MEMBER: &[Row] = &[
    (Reason(GrantCeilingExceeded), "roles", "member-above-ceiling"),
    (Reason(LastOwner), "roles", "member-last-owner"),
    (Reason(RoleFromGroup), "roles", "problem-role-from-group"),
    (Reason(InvalidArgument), "roles", "member-last-role"),
    (Reason(ApprovalRequired), "roles", "member-needs-approval"),
    (Reason(AccessRequestPending), "roles", "member-asked-already"),
    (Reason(DomainNotAllowed), "roles", "access-ask-domain"),
    (Reason(PasswordAccountsRefused), "roles", "directory-only"),
    (Reason(AlreadyGranted), "roles", "member-changed"),
    (Reason(MemberRequired), "roles", "member-changed"),
    (Reason(RequestIdReused), "roles", "member-changed"),
    (Reason(PermissionMissing), "roles", "problem-forbidden"),
];

/// A member who is changed from the list, before the rows of [`MEMBER`].
pub(crate) const LISTED_MEMBER: &[Row] = &[
    (Reason(EtagMismatch), "people", "member-changed"),
    (Reason(MembershipNotFound), "people", "answer-gone"),
    (Reason(ApprovalRequired), "people", "answer-needs-approval"),
];

/// Undoing a removal, before the rows of [`LISTED_MEMBER`].
pub(crate) const RESTORE: &[Row] = &[
    (Reason(NothingToUndo), "people", "restore-too-late"),
    (Reason(RoleNotFound), "people", "restore-too-late"),
    (Reason(AlreadyMember), "people", "restore-member"),
    (Reason(AccountUnusable), "people", "restore-account"),
    (Reason(ApprovalRequired), "people", "restore-approval"),
    (Reason(PermissionMissing), "people", "restore-above-ceiling"),
    (Reason(GrantCeilingExceeded), "people", "restore-above-ceiling"),
];

/// Moving a member, before the rows of [`MEMBER`].
pub(crate) const MEMBER_MOVE: &[Row] = &[
    (Reason(InvalidArgument), "to", "member-move-choose"),
    (Reason(OrganisationNotFound), "to", "member-move-choose"),
    (Reason(AlreadyMember), "to", "member-move-already"),
    (Reason(ApprovalRequired), "to", "member-move-approval"),
    (Reason(InvitationRequired), "to", "member-move-invite"),
    (Reason(DomainNotAllowed), "to", "member-move-address"),
    (Reason(PasswordAccountsRefused), "to", "member-move-address"),
    (Reason(RoleNotFound), "to", "member-move-above-ceiling"),
    (Reason(GrantCeilingExceeded), "to", "member-move-above-ceiling"),
    (Reason(PermissionMissing), "to", "member-move-above-ceiling"),
    (Reason(AccountUnusable), "to", "restore-account"),
    (Reason(OrganisationArchived), "to", "move-archived"),
    (Reason(OrganisationSuspended), "to", "problem-organisation-suspended"),
    (Reason(ServiceAccountBound), "to", "move-refused"),
    (Reason(TooManyInvitations), "to", "invite-too-many"),
];

/// The end of a membership, before the rows of [`MEMBER`].
pub(crate) const MEMBER_END: &[Row] = &[
    (Reason(GrantCeilingExceeded), "until", "member-until-too-long"),
    (Reason(InvalidArgument), "until", "member-until-wrong"),
    (Reason(BodyMalformed), "until", "member-until-wrong"),
];

/// Proposing a role for a member, before the rows of [`MEMBER`].
pub(crate) const PROPOSAL: &[Row] = &[(Reason(InvalidArgument), "reason", "reason-long")];

/// Asking for access.
pub(crate) const ACCESS_REQUEST: &[Row] = &[
    (Field("reason"), "reason", "reason-long"),
    (Reason(InvalidArgument), "choice", "access-ask-choose"),
    (Reason(ApplicationNotFound), "choice", "access-ask-choose"),
    (Reason(AccessRequestPending), "choice", "access-ask-pending"),
    (Reason(AlreadyGranted), "choice", "access-ask-granted"),
    (Reason(MemberRequired), "choice", "access-ask-member"),
    (Reason(DomainNotAllowed), "choice", "access-ask-domain"),
    (Reason(PasswordAccountsRefused), "choice", "directory-only"),
];

/// Deciding on an access request.
pub(crate) const DECISION: &[Row] = &[
    (Reason(AccessRequestSettled), "reason", "request-settled"),
    (Reason(NothingToUndo), "reason", "request-undo-late"),
    (Reason(AccessRequestPending), "reason", "request-asked-again"),
    (Reason(GrantCeilingExceeded), "reason", "request-above-ceiling"),
    (Reason(OwnRequest), "reason", "request-obstacle-involved"),
    (Reason(MemberRequired), "reason", "request-no-member"),
    (Reason(RoleFromGroup), "reason", "request-too-early"),
    (Reason(MembershipOutlastsOffer), "reason", "request-dates"),
    (Reason(InvitationSuperseded), "reason", "request-superseded"),
    (Reason(LastOwner), "reason", "request-last-owner"),
    (Reason(RoleNotFound), "reason", "request-gone"),
    (Reason(ApplicationNotFound), "reason", "request-gone"),
    (Reason(DomainNotAllowed), "reason", "request-domain"),
    (Reason(PasswordAccountsRefused), "reason", "directory-only"),
    (Reason(InvalidArgument), "reason", "reason-long"),
];

/// The settings of an application.
pub(crate) const APPLICATION: &[Row] = &[
    (Field("display_name"), "display_name", "application-wrong-name"),
    (Reason(EtagMismatch), "changed", "application-changed"),
    (Reason(RegistrationReserved), "registration", "problem-forbidden"),
    (Field("apis"), "apis", "application-apis.wrong"),
    (Field("attribute_keys"), "attribute_keys", "application-attributes.wrong"),
    (Field("changes_url"), "changes_url", "application-access-url-wrong"),
    (Field("open"), "open", "application-customers.open"),
    (Field("client_id"), "client_id", "application-client-wrong"),
    (Field("subject_source"), "subject_source", "application-subject-source-wrong"),
];

/// The customers of a platform application.
pub(crate) const CUSTOMERS: &[Row] =
    &[(Field("limited"), "customers", "application-customers.not-limitable")];

/// A role of an application.
pub(crate) const APPLICATION_ROLE: &[Row] = &[
    (Field("display_name"), "display_name", "application-wrong-name"),
    (Field("role.display_name"), "display_name", "application-wrong-name"),
    (Field("key"), "key", "application-role-wrong-key"),
    (Field("permissions"), "permissions", "application-role-wrong-permissions"),
    (Field("role.permissions"), "permissions", "application-role-wrong-permissions"),
    (Reason(RoleExists), "key", "application-role-exists"),
    (Field("replacement"), "replacement", "invite-wrong-role"),
    (Reason(RoleHeld), "replacement", "application-role-held"),
    (Reason(EtagMismatch), "display_name", "application-role-changed"),
];

/// Granting access to an application.
pub(crate) const APPLICATION_ACCESS: &[Row] = &[
    (Reason(OrganisationSuspended), "access", "problem-organisation-suspended"),
    (Reason(GrantCeilingExceeded), "access", "access-above-ceiling"),
    (Reason(ApprovalRequired), "access", "access-propose.one"),
    (Reason(AccessRequestPending), "access", "access-propose.pending"),
    (Reason(ApplicationNotFound), "access", "access-unusable"),
    (Reason(EtagMismatch), "access", "member-changed"),
    (Reason(RoleFromGroup), "access", "problem-role-from-group"),
    (Reason(MembershipNotFound), "access", "access-no-member"),
    (Reason(MemberRequired), "access", "access-no-member"),
    (Reason(UserNotFound), "access", "access-no-member"),
    (Reason(InvalidArgument), "access", "access-no-role"),
    (Reason(PermissionMissing), "access", "problem-forbidden"),
    (Reason(ApplicationWithoutRedirect), "access", "invite-no-redirect"),
    (Reason(InvitationAccepted), "access", "invitation-settled"),
    (Reason(InvitationDeclined), "access", "invitation-settled"),
    (Reason(InvitationRevoked), "access", "invitation-settled"),
    (Reason(InvitationExpired), "access", "access-offer-expired"),
    (Reason(InviterLostRight), "access", "invitation-not-changeable"),
    (Reason(InvitationPending), "access", "invite-pending"),
    (Reason(AlreadyMember), "access", "invite-member"),
    (Reason(DomainNotAllowed), "access", "invite-domain"),
    (Reason(PasswordAccountsRefused), "access", "directory-only"),
    (Reason(MembershipSuspended), "access", "invite-suspended"),
    (Reason(TooManyInvitations), "access", "invite-too-many"),
];

/// Resending an accepted invitation.
pub(crate) const REMINDER: &[Row] =
    &[(Reason(InvitationAccepted), "actions", "invitation-remind-no-access")];

/// Granting access to oneself, before the rows of [`APPLICATION_ACCESS`].
pub(crate) const OWN_APPLICATION_ACCESS: &[Row] =
    &[(Reason(GrantCeilingExceeded), "access", "access-to-oneself")];

/// The account of another person.
pub(crate) const USER: &[Row] = &[
    (Reason(LastOwner), "actions", "user-last-owner"),
    (Reason(DeactivatedByDirectory), "actions", "problem-deactivated-by-directory"),
    (Reason(ConflictNotResolved), "actions", "user-may-have-left"),
    (Reason(UserNotEnrolled), "actions", "user-not-enrolled"),
    (Reason(FactorNotFound), "actions", "factor-gone"),
    (Reason(NoSecondAdministrator), "actions", "factor-reset-alone"),
    (Reason(PlatformOwner), "actions", "user-platform-owner"),
    (Reason(PermissionMissing), "actions", "problem-forbidden"),
];

/// Erasing a person by their address.
pub(crate) const ERASED_INVITEE: &[Row] = &[
    (Field("email"), "actions", "users-erase-used"),
    (Reason(PermissionMissing), "actions", "problem-forbidden"),
];

/// Deciding who keeps an address.
pub(crate) const DISPUTE: &[Row] = &[
    (Reason(EmailTaken), "actions", "user-dispute-taken"),
    (Reason(PlatformOwner), "actions", "user-platform-owner"),
    (Reason(InvalidArgument), "actions", "user-dispute-settled"),
    (Reason(PermissionMissing), "actions", "problem-forbidden"),
];

/// A service account.
pub(crate) const SERVICE_ACCOUNT: &[Row] = &[
    (Field("name"), "name", "account-wrong-name"),
    (Field("scopes"), "scopes", "account-wrong-scopes"),
    (Field("workload_issuer"), "workload_issuer", "account-workload-wrong-issuer"),
    (Field("workload_subject"), "workload_subject", "account-workload-wrong-subject"),
    (Field("organisation_id"), "organisation", "organisations-not-found"),
    (Reason(ServiceAccountExists), "name", "account-exists"),
    (Reason(ServiceAccountBuiltIn), "actions", "account-built-in-about"),
    (Reason(EtagMismatch), "scopes", "account-scopes-changed"),
    (Reason(OrganisationNotFound), "organisation", "organisations-not-found"),
    (Reason(AlreadyMember), "organisation", "account-join-member"),
    (Reason(ServiceAccountBound), "organisation", "account-join-bound"),
];

/// Resending an email.
pub(crate) const DELIVERY: &[Row] = &[
    (Reason(AddressSuppressed), "actions", "delivery-suppressed"),
    (Reason(DeliverySuperseded), "actions", "delivery-superseded"),
    (Reason(DeliveryNotResendable), "actions", "delivery-changed"),
    (Reason(DeliveryClaimed), "actions", "delivery-changed"),
    (Reason(DeliveryResentTooOften), "actions", "delivery-exhausted"),
    (Reason(TooManyMails), "actions", "delivery-too-often"),
    (Reason(PermissionMissing), "actions", "problem-forbidden"),
];

/// Allowing emails to an address again.
pub(crate) const ALLOW_MAILS: &[Row] = &[
    (Reason(SuppressionKept), "mails", "allow-kept"),
    (Reason(AllowedTooOften), "mails", "allow-too-often"),
];

/// Suppressing an address.
pub(crate) const SUPPRESSION: &[Row] = &[
    (Field("email"), "email", "wrong-address"),
    (Field("note"), "note", "suppression-wrong-note"),
];

/// Returns these rows for a form that shows all errors beside one field.
pub(crate) fn beside(field: &'static str, rows: &[&[Row]]) -> Vec<Row> {
    rows.concat().into_iter().map(|(cause, _, message)| (cause, field, message)).collect()
}

#[cfg(test)]
mod tests {
    use gateway_web::language::find_message;

    #[test]
    fn every_field_and_message_exists() {
        let protos = String::from_utf8_lossy(api::DESCRIPTORS);
        let text = concat!(
            include_str!("form_messages/account.rs"),
            include_str!("form_messages/invitation.rs"),
            include_str!("form_messages/review.rs"),
            include_str!("form_messages/root.rs"),
            include_str!("form_messages.rs")
        );
        let code = text.split("#[cfg(test)]").next().unwrap();
        for row in code.split("Field(\"").skip(1) {
            let field = row.split(['"', '.']).next().unwrap();
            assert!(protos.contains(field), "{field}");
        }
        let causes = ["Field(", "Reason(", "ReasonWith("];
        let rows: Vec<_> = causes.into_iter().flat_map(|it| code.split(it).skip(1)).collect();
        assert!(rows.len() > 100);
        for row in rows {
            let after_cause = row.split(')').nth(1).unwrap();
            let message = after_cause.rsplit('"').nth(1).unwrap();
            assert!(find_message(message).is_some(), "{message}");
        }
    }
}

//! The rows for signing in, for directories, and for a person's own account.

use api::Reason::*;
use gateway_web::form_rejection::{Cause::*, Row};

/// Signing in. An address or a password that breaks the rules is simply a wrong one.
pub(crate) const SIGN_IN: &[Row] = &[
    (ReasonWith(CredentialsInvalid, "suspended"), "password", "sign-in-suspended"),
    (Reason(CredentialsInvalid), "password", "sign-in-wrong"),
    (Reason(InvalidArgument), "password", "sign-in-wrong"),
    (Reason(PasswordChangeRequired), "password", "sign-in-new-password"),
    (Reason(EmailDisputed), "password", "sign-in-disputed-help"),
    (Reason(TooManyAttempts), "password", "too-many-attempts"),
    (Reason(Busy), "password", "sign-in-busy"),
    (Reason(PasskeyInvalid), "email", "passkey-unknown"),
    (Reason(DirectoryRequired), "email", "directory-required"),
    (Reason(ChallengeInvalid), "email", "passkey-failure"),
    (Reason(ChallengeStepWrong), "email", "passkey-failure"),
];

/// Signing in behind an invitation's link, where the address is known.
pub(crate) const SIGN_IN_TO_JOIN: &[Row] = &[
    (Reason(CredentialsInvalid), "password", "join-wrong-password"),
    (Reason(InvalidArgument), "password", "join-wrong-password"),
    (Reason(PasswordChangeRequired), "password", "sign-in-new-password"),
    (Reason(EmailDisputed), "password", "sign-in-disputed"),
    (Reason(DirectoryRequired), "password", "directory-required"),
    (Reason(TooManyAttempts), "password", "too-many-attempts"),
    (Reason(Busy), "password", "sign-in-busy"),
];

/// Answering an MFA challenge.
pub(crate) const FACTOR: &[Row] = &[
    (Field("code"), "code", "factor-enter-code"),
    (Field("phone"), "phone", "phone-wrong"),
    (Field("display_name"), "display_name", "name-wrong"),
    (Reason(CodeWrong), "code", "factor-code-wrong"),
    (Reason(PasskeyInvalid), "passkey-button", "passkey-unknown"),
    (Reason(TooManyAttempts), "code", "too-many-attempts"),
];

/// Sending the code of a challenge.
pub(crate) const SEND_CODE: &[Row] = &[
    (Reason(TooManyAttempts), "code", "factor-too-many-codes"),
    (Reason(PhoneCountryNotAllowed), "code", "factor-sms-country"),
];

/// Changing one's own MFA factors.
pub(crate) const OWN_FACTORS: &[Row] = &[
    (Reason(LastFactor), "factors", "factor-last"),
    (Reason(LastSignInMethod), "factors", "account-methods.last"),
    (Reason(TooManyFactors), "factors", "factor-too-many"),
    (Reason(FactorNotFound), "factors", "factor-gone"),
];

/// The sign-in policy of an organisation.
pub(crate) const SIGN_IN_POLICY: &[Row] = &[
    (ReasonWith(SignInPolicyLooser, "sign_in_factor"), "sign_in_factor", "sign-in-rule-looser"),
    (ReasonWith(SignInPolicyLooser, "phone_number"), "phone_number", "sign-in-rule-looser"),
    (
        ReasonWith(SignInPolicyLooser, "password_accounts"),
        "password_accounts",
        "sign-in-rule-looser",
    ),
    (Field("organisation.max_sign_in_hours"), "max_sign_in_hours", "sign-in-age.wrong"),
    (Reason(UpgradeInProgress), "max_sign_in_hours", "sign-in-age.upgrade"),
];

/// Going to a directory from the sign-in page.
pub(crate) const TO_DIRECTORY: &[Row] = &[
    (Field("email"), "email", "wrong-address"),
    (Reason(DirectoryNotFound), "email", "directory-none"),
    (Reason(DirectoryUnavailable), "email", "directory-away"),
    (Reason(DirectoryOff), "email", "problem-directory-off"),
    (Reason(TooManyAttempts), "email", "too-many-attempts"),
];

/// Connecting one's own account to a directory.
pub(crate) const CONNECT_DIRECTORY: &[Row] = &[
    (Reason(RecentSignInRequired), "directory", "directory-sign-in-again"),
    (Reason(DirectoryNotFound), "directory", "directory-none"),
    (Reason(DirectoryUnavailable), "directory", "directory-away"),
];

/// Going to a social provider.
pub(crate) const TO_SOCIAL_PROVIDER: &[Row] = &[
    (Field("provider_id"), "methods", "social-gone"),
    (Reason(SocialProviderNotFound), "methods", "social-gone"),
    (Reason(DirectoryUnavailable), "methods", "social-unavailable"),
    (Reason(DirectoryRequired), "methods", "social-sso-required"),
    (Reason(TooManyAttempts), "methods", "too-many-attempts"),
];

/// Changing one's own linked identities.
pub(crate) const LINKED_IDENTITIES: &[Row] = &[
    (Reason(LastSignInMethod), "methods", "account-methods.last"),
    (Reason(LinkedIdentityNotFound), "methods", "social-disconnect.gone"),
    (Reason(RecentSignInRequired), "methods", "directory-sign-in-again"),
];

/// Searching the directories on the invitation form.
pub(crate) const DIRECTORY_SEARCH: &[Row] = &[
    (Field("query"), "email", "invite-search-short"),
    (ReasonWith(DirectoryUnavailable, "credentials"), "email", "invite-search-credentials"),
    (ReasonWith(DirectoryUnavailable, "tls"), "email", "invite-search-settings"),
    (ReasonWith(DirectoryUnavailable, "settings"), "email", "invite-search-settings"),
    (Reason(DirectoryUnavailable), "email", "invite-search-away"),
    (Reason(TooManyAttempts), "email", "invite-search-too-many"),
];

/// Creating or changing a directory.
pub(crate) const DIRECTORY: &[Row] = &[
    (Field("directory.display_name"), "display_name", "create-wrong-name"),
    (Reason(EtagMismatch), "display_name", "directory-changed"),
    (Field("directory.issuer"), "issuer", "directory-issuer.wrong"),
    (Field("directory.client_id"), "client_id", "directory-enter"),
    (
        Field("directory.client_secret_expires_on"),
        "client_secret_expires_on",
        "directory-secret-expiry.wrong",
    ),
    (Field("directory.client_secret"), "client_secret", "directory-client-secret.wrong"),
    (Field("directory.domains"), "domains", "directory-domains.wrong"),
    (Field("directory.ldap_url"), "ldap_url", "directory-ldap-url.wrong"),
    (Field("directory.ldap_bind_name"), "ldap_bind_name", "directory-enter"),
    (Field("directory.ldap_password"), "ldap_password", "directory-ldap-password.wrong"),
    (Field("directory.ldap_base"), "ldap_base", "directory-enter"),
    (Field("directory.ldap_filter"), "ldap_filter", "directory-ldap-filter.wrong"),
    (Field("directory.authorities"), "authorities", "directory-authorities.wrong"),
    (Field("directory.scope"), "scope", "directory-scope.wrong"),
    (Field("directory.search_organisation_ids"), "organisation", "directory-organisation.wrong"),
    (Reason(DirectoryExists), "issuer", "directory-issuer.taken"),
    (Reason(TooManyDirectories), "display_name", "directory-too-many"),
    (Reason(UpgradeInProgress), "display_name", "saml-upgrade"),
    (Reason(DirectoryDomainTaken), "domains", "directory-domains.taken"),
    (Reason(TrialRequired), "draft", "directory-activate.untried"),
    (Reason(DomainNotProved), "proofs", "domain-proof.not-found"),
    (Reason(TooManyAttempts), "settings", "too-many-attempts"),
];

/// What the people of a directory join as.
pub(crate) const JOINING: &[Row] = &[
    (Reason(EtagMismatch), "organisation", "directory-changed"),
    (Field("joining.roles"), "roles", "joining.no-role"),
    (Field("joining.application_id"), "applications", "mapping-applications.wrong"),
    (Field("joining.application_roles"), "applications", "mapping-applications.wrong"),
    (Reason(OrganisationNotFound), "organisation", "organisations-not-found"),
    (Reason(OrganisationArchived), "organisation", "problem-organisation-archived"),
    (Reason(OrganisationSuspended), "organisation", "problem-organisation-suspended"),
    (Reason(JoinLinkRoleAdministrative), "roles", "join-link-administrative"),
    (Reason(GrantCeilingExceeded), "roles", "mapping-roles.above-ceiling"),
    (Reason(DomainNotAllowed), "organisation", "invite-domain"),
    (Reason(JoinLinkFieldsRequired), "organisation", "join-link-obstacle.fields"),
    (Reason(JoinLinksDisabled), "organisation", "join-link-obstacle.disabled"),
];

/// Saving the metadata of a SAML provider.
pub(crate) const SAML_METADATA: &[Row] = &[
    (Field("directory.saml_subject_attribute"), "attribute", "directory-enter"),
    (Reason(EtagMismatch), "metadata_url", "directory-changed"),
    (Reason(DirectoryExists), "metadata_url", "directory-issuer.taken"),
    (Reason(DomainNotProved), "file", "domain-proof.new-key"),
    (Reason(DirectoryDomainTaken), "domains", "directory-domains.taken"),
];

/// Creating or changing a social provider.
pub(crate) const SOCIAL_PROVIDER: &[Row] = &[
    (Field("social_provider.display_name"), "display_name", "create-wrong-name"),
    (Field("social_provider.issuer"), "issuer", "social-setup.wrong-issuer"),
    (Field("social_provider.client_id"), "client_id", "directory-enter"),
    (
        Field("social_provider.client_secret_expires_on"),
        "client_secret_expires_on",
        "directory-secret-expiry.wrong",
    ),
    (Field("social_provider.client_secret"), "client_secret", "directory-enter"),
    (Field("social_provider.authorities"), "authorities", "directory-authorities.wrong"),
    (Field("social_provider.scope"), "scope", "directory-scope.wrong"),
    (Reason(EtagMismatch), "settings", "social-setup.changed"),
    (Reason(SocialProviderExists), "settings", "social-setup.taken"),
    (Reason(TooManySocialProviders), "settings", "social-setup.too-many"),
    (Reason(TrialRequired), "draft", "directory-activate.untried"),
];

/// Releasing a work domain.
pub(crate) const WORK_DOMAIN: &[Row] =
    &[(Reason(DirectoryDomainTaken), "contents", "work-domains.taken")];

/// Creating, changing or deleting a group mapping.
pub(crate) const MAPPING: &[Row] = &[
    (Field("group_mapping.group_name"), "group_name", "mapping-group.wrong"),
    (Field("group_mapping.organisation_id"), "organisation", "mapping-organisation.wrong"),
    (Field("group_mapping.roles"), "roles", "mapping-roles.wrong"),
    (Field("group_mapping.applications"), "applications", "mapping-applications.wrong"),
    (Reason(EtagMismatch), "group_name", "mapping-changed"),
    (Reason(GroupMappingExists), "group_name", "mapping-exists"),
    (Reason(GroupLimitReached), "group_name", "mapping-too-many"),
    (Reason(OrganisationNotFound), "organisation", "organisations-not-found"),
    (Reason(OrganisationArchived), "organisation", "problem-organisation-archived"),
    (Reason(OrganisationSuspended), "organisation", "problem-organisation-suspended"),
    (Reason(ApplicationNotFound), "applications", "mapping-applications.wrong"),
    (Reason(RoleNotFound), "roles", "mapping-roles.wrong"),
    (Reason(GrantCeilingExceeded), "roles", "mapping-roles.above-ceiling"),
];

/// Undoing the change of a group mapping.
pub(crate) const UNDONE_MAPPING: &[Row] = &[
    (Reason(GroupMappingNotFound), "undo", "mapping-changes.late"),
    (Reason(GroupMappingExists), "undo", "mapping-exists"),
    (Reason(GroupLimitReached), "undo", "mapping-too-many"),
    (Reason(OrganisationArchived), "undo", "problem-organisation-archived"),
    (Reason(OrganisationSuspended), "undo", "problem-organisation-suspended"),
    (Reason(OrganisationNotFound), "undo", "mapping-changes.outdated"),
    (Reason(ApplicationNotFound), "undo", "mapping-changes.outdated"),
    (Reason(RoleNotFound), "undo", "mapping-changes.outdated"),
    (Reason(InvalidArgument), "undo", "mapping-changes.outdated"),
    (Reason(GrantCeilingExceeded), "undo", "mapping-roles.above-ceiling"),
];

/// Asking for a new password.
pub(crate) const FORGOTTEN_PASSWORD: &[Row] = &[
    (Reason(InvalidArgument), "email", "wrong-address"),
    (Reason(TooManyAttempts), "email", "too-many-attempts"),
];

/// The code of a command line.
pub(crate) const DEVICE_CODE: &[Row] = &[
    (Reason(CodeWrong), "code", "device-code-wrong"),
    (Reason(TooManyAttempts), "code", "too-many-attempts"),
];

/// The current password, in this field of a form of the account.
pub(crate) fn password(field: &'static str) -> [Row; 4] {
    [
        (Field("password"), field, "enter-password"),
        (Field("current_password"), field, "enter-password"),
        (Reason(CredentialsInvalid), field, "join-wrong-password"),
        (Reason(TooManyAttempts), field, "too-many-attempts"),
    ]
}

/// A new address of the account, in this field.
pub(crate) fn new_address(field: &'static str) -> [Row; 2] {
    [
        (Field("email"), field, "account-wrong-address"),
        (Reason(DirectoryRequired), field, "address-sso-required.about"),
    ]
}

/// Resending the link for a new address.
pub(crate) const WAITING_ADDRESS: &[Row] = &[
    (Reason(TooManyAttempts), "addresses-title", "too-many-attempts"),
    (Field("purpose"), "addresses-title", "address-not-waiting"),
];

/// A new address that the platform owner gives to an account.
pub(crate) const REPLACED_ADDRESS: &[Row] = &[
    (Field("email"), "new_email", "account-wrong-address"),
    (Reason(EmailTaken), "new_email", "user-address-taken"),
    (Field("user_id"), "new_email", "user-address-unusable"),
    (Reason(EmailDisputed), "new_email", "user-address-unusable"),
];

/// The name and the language of the own account.
pub(crate) const OWN_NAME: &[Row] = &[
    (Field("user.given_name"), "given_name", "name-wrong"),
    (Field("user.family_name"), "family_name", "name-wrong"),
    (Field("user.display_name"), "display_name", "name-wrong"),
    (Field("user.time_zone"), "time_zone", "time-zone-wrong"),
];

/// The phone number.
pub(crate) const PHONE: &[Row] = &[(Field("user.phone"), "phone", "phone-wrong")];

/// Erasing the own account.
pub(crate) const ERASE_ACCOUNT: &[Row] = &[
    (Reason(LastOwner), "erase_password", "erase-last-owner"),
    (Reason(PlatformOwner), "erase_password", "erase-platform-owner"),
    (Reason(RecentSignInRequired), "erase_password", "directory-sign-in-again"),
];

/// Lifting the lockouts of an account.
pub(crate) const UNLOCK: &[Row] = &[(Reason(TooManyAttempts), "actions", "user-unlock-too-often")];

/// A password reset that staff send.
pub(crate) const SENT_RESET: &[Row] = &[
    (Reason(TooManyAttempts), "actions", "user-reset-too-often"),
    (Reason(UserNotEnrolled), "actions", "user-reset-useless"),
    (Reason(UserSuspended), "actions", "user-reset-useless"),
    (Reason(DirectoryRequired), "actions", "user-reset-work.sso"),
    (Reason(EmailDisputed), "actions", "user-reset-useless"),
    (Reason(PermissionMissing), "actions", "user-reset-work.refused"),
    (Reason(ConflictNotResolved), "actions", "user-reset-work.conflict"),
];

/// An invitation that staff resend in the name of its inviter.
pub(crate) const RESENT_INVITATION: &[Row] = &[
    (Reason(AddressSuppressed), "actions", "problem-address-suppressed"),
    (Reason(InviterLostRight), "actions", "user-resend-refused"),
    (Reason(InvitationSuperseded), "actions", "user-resend-refused"),
    (Reason(OrganisationArchived), "actions", "user-resend-refused"),
    (Reason(OrganisationSuspended), "actions", "problem-organisation-suspended"),
];

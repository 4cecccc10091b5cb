//! The table of all that REST spells or shows in another way than the proto.
//!
//! It keeps what was released. A new field needs no entry, except an enum or message that may be unset: see [`is_nullable`].

use prost_reflect::{EnumDescriptor, EnumValueDescriptor, FieldDescriptor, MessageDescriptor};

fn key(field: &FieldDescriptor) -> (&str, &str) {
    (field.parent_message().name(), field.name())
}

/// Returns the public name of a field.
pub fn of_field(field: &FieldDescriptor) -> &str {
    match key(field) {
        (_, "state" | "states") => "status",
        (_, "overlap") => "overlap_hours",
        ("CreateInvitationRequest", "life") => "expires_in",
        ("ListInvitationsRequest", "delivery_states") => "delivery_state",
        ("ListChangesRequest", "kinds") => "kind",
        ("ListMembershipsResponse", "memberships") => "members",
        ("ListRemovedMembershipsResponse", "memberships") => "members",
        ("RequestEmailChangeRequest", "is_recovery") => "recovery",
        (_, name) => name,
    }
}

/// Returns the name of a message's schema. `ListRolesResponse` becomes `Roles`.
pub fn of_message(message: &MessageDescriptor) -> &str {
    match message.name() {
        "RenewRecoveryCodesResponse" => "RecoveryCodes",
        "BatchCheckPermissionsResponse" => "PermissionCheckResults",
        "CheckDirectoryResponse" => "DirectoryFindings",
        "CheckSocialProviderResponse" => "SocialProviderFindings",
        "SearchDirectoriesResponse" => "DirectoryPeople",
        "CreateApiCredentialResponse" | "RotateApiCredentialSecretResponse" => {
            "ApiCredentialSecret"
        }
        "CreateApplicationResponse" => "CreatedApplication",
        "CreateServiceAccountResponse" | "RotateServiceAccountSecretResponse" => "NewSecret",
        "CreateGroupMappingResponse"
        | "UpdateGroupMappingResponse"
        | "UndoGroupMappingChangeResponse" => "SavedGroupMapping",
        "DeleteGroupMappingResponse" => "GroupMappingDeletion",
        "FindGroupsResponse" => "Groups",
        "GetDirectoryNoticesResponse" => "DirectoryNotices",
        "CountMembersAtDomainsResponse" => "MembersAtDomains",
        "GetScimStatusResponse" => "ScimStatus",
        "RotateScimTokenResponse" => "NewScimToken",
        "DisposeUnusedUsersResponse" => "Disposal",
        "ExplainPermissionResponse" => "Explanation",
        "GetSenderResponse" => "MailSender",
        "Invitation" => "FullInvitation",
        "InvitationImportRoleCount" => "ImportRoleCount",
        "InvitationImportRow" => "ImportRow",
        "ListAccessReviewProgressResponse" => "AccessReviewOrganisations",
        "DecideAccessReviewItemsResponse" => "AccessReviewRefusals",
        "ListApplicationAccessResponse" => "ApplicationAccesses",
        "ListInvitationImportRowsResponse" => "ImportRows",
        "ListMembershipsResponse" => "Members",
        "ListTemplatesResponse" => "MailTemplates",
        "ListTemplateVersionsResponse" => "MailTemplateVersions",
        "Membership" => "Member",
        "OnboardOrganisationResponse" => "Onboarding",
        "PreviewOrganisationMoveResponse" => "MovePreview",
        "PreviewRootDeletionResponse" => "RootDeletionPreview",
        "PreviewTemplateResponse" => "MailPreview",
        "RotateCallbackSecretResponse" => "CallbackSecret",
        "RotateClientSecretResponse" => "ClientSecret",
        "CountOrphanedInvitationsResponse" => "OrphanedInvitations",
        "VouchForAccountsResponse" => "VouchResult",
        "TakeOverInvitationsResponse" => "TakeOverResult",
        "SendVerificationCodeResponse" => "VerificationCode",
        "Template" => "MailTemplate",
        "TemplateVersion" => "MailTemplateVersion",
        name => name.trim_start_matches("List").trim_end_matches("Response"),
    }
}

/// Returns the word for a value: `MEMBERSHIP_STATE_ACTIVE` becomes `active`. Most enums have none for zero.
pub fn of_value(value: &EnumValueDescriptor) -> Option<String> {
    let enumeration = value.parent_enum();
    match (enumeration.name(), value.number()) {
        ("ExistingAccountPolicy", 0) => Some("inherit".to_owned()),
        ("Missing", 0) => Some("nothing".to_owned()),
        (_, 0) => None,
        _ => {
            let zero = enumeration.default_value();
            let prefix = zero.name().trim_end_matches("UNSPECIFIED");
            Some(value.name().strip_prefix(prefix)?.to_lowercase())
        }
    }
}

/// Returns the word for a number of an enum, or `unknown`: a service of a later version may have more values.
pub fn word(enumeration: &EnumDescriptor, number: i32) -> String {
    let word = enumeration.get_value(number).and_then(|value| of_value(&value));
    word.unwrap_or_else(|| "unknown".to_owned())
}

/// Returns the seconds in one unit of a duration, which is a whole number in REST.
pub fn unit(field: &FieldDescriptor) -> i64 {
    if of_field(field).ends_with("_hours") { 3_600 } else { 1 }
}

/// Returns true if a duration of zero means that the service chooses one.
pub fn is_unset_if_zero(field: &FieldDescriptor) -> bool {
    matches!(key(field), ("CreateInvitationRequest" | "CreateJoinLinkRequest", "life"))
}

/// Returns true if an empty field is `null`. In answers, every time that is not set is `null`, too.
pub fn is_nullable(field: &FieldDescriptor) -> bool {
    let (message, name) = key(field);
    let names: &[&str] = match message {
        "AccessRequest" => &[
            "proposed_by_id",
            "proposed_by_display_name",
            "application_id",
            "application_display_name",
            "offered_application_display_name",
            "invitation_id",
            "invited_by_display_name",
            "join_link_id",
            "decided_by_id",
            "decided_by_display_name",
            "decision_reason",
            "obstacle",
        ],
        "AccessReview" => &["application_id", "counts"],
        "AccessReviewItem" => &["decider_id"],
        "AuditRecord" => &[
            "sequence",
            "actor_id",
            "on_behalf_of_id",
            "refusal",
            "organisation_id",
            "target_kind",
            "target_id",
            "invitation_id",
            "access_request_id",
        ],
        "Change" => &["user_id", "application_id", "role_id", "invitation_id", "directory_id"],
        "CreateAccessRequestRequest" => &["application_id", "member_id"],
        "CreateMembershipRequest" => &["valid_from", "expires_at"],
        "CreateOrganisationRequest" => &["parent_id", "external_id", "invitation_policy"],
        "ExplainPermissionResponse" => &["grounds"],
        "Invitation" => &[
            "application_id",
            "inviter_display_name",
            "application_display_name",
            "membership_valid_from",
            "membership_expires_at",
            "source_id",
            "callback_url",
            "access_request_id",
            "join_link_id",
            "delivery_state",
            "delivery_reason",
            "obstacle",
            "diagnosis",
        ],
        "ApplicationAccess" => &[
            "invitation_id",
            "invitation_diagnosis",
            "membership_diagnosis",
            "membership_diagnosis_time",
        ],
        "Diagnosis" => &["actor"],
        "DirectoryConflict" => &["own_account"],
        "DirectoryJoining" => &["organisation_id", "application_id", "obstacle"],
        "FactorReset" => &["requester_id"],
        "ListFactorsResponse" => &["reset"],
        "InvitationImport" => &["stop_reason"],
        "InvitationImportRow" => {
            &["organisation_id", "invitation_id", "reason", "column", "message"]
        }
        "InvitationPolicy" => &["default_role", "default_application_id"],
        "CreateJoinLinkRequest" => &["application_id"],
        "JoinLink" => &[
            "url",
            "application_id",
            "application_display_name",
            "obstacle",
            "creator_display_name",
        ],
        "Membership" => &["invitation_id", "invitation_diagnosis", "last_sign_in_date", "has_mfa"],
        "MoveOrganisationRequest" => &["new_parent_id"],
        "Organisation" => &[
            "parent_id",
            "external_id",
            "effective_invitation_policy",
            "effective_appearance",
            "effective_sign_in_policy",
            "inherited_sign_in_policy",
            "minimum_sign_in_policy",
        ],
        "Role" => &["organisation_id", "application_id", "given_below"],
        "SocialProvider" => &["preset"],
        "Template" => &["organisation_id", "application_id"],
        "User" => &["email_dispute", "directory_id", "provisioned_by_id"],
        "VouchableAccount" => &["sign_in", "scim_user"],
        _ => &[],
    };
    names.contains(&name)
}

/// The way in which an answer shows a field.
pub enum Form {
    /// It appears as in the proto.
    Plain,
    /// It is left out.
    Hidden,
    /// The fields of its message stand beside the other fields.
    Flat,
    /// Each message of its list is shown by this field alone.
    Only(&'static str),
    /// Its list also appears under this name, as one text with spaces.
    AlsoJoined(&'static str),
}

/// Returns the way in which an answer shows a field.
pub fn form(field: &FieldDescriptor) -> Form {
    match key(field) {
        ("AccessRequest", "may_reopen" | "reserved_role")
        | ("Application", "removal_reserved")
        | ("ApplicationAccess", "may_reissue" | "roles_from_groups")
        | ("Organisation", "archiving_reserved" | "may_delete" | "may_choose_client_id")
        | ("Delivery", "resend_obstacle")
        | ("Directory", "client_secret" | "ldap_password")
        | ("SocialProvider", "client_secret")
        | ("GetSenderResponse", "organisation_id")
        | ("Invitation", "may_reissue" | "may_revoke" | "may_update")
        | ("Invitation", "is_reissue_suppressed" | "may_remind" | "skip_default_application")
        | ("InvitationImport", "inviter_display_name")
        | ("InvitationImportRow", "roles" | "organisation_display_name" | "reserved_role")
        | ("JoinLink", "may_revoke")
        | ("Organisation", "allows_join_links")
        | ("ListApiCredentialsResponse", "may_create" | "may_delete" | "rotatable_ids")
        | ("Organisation", "may_list_api_credentials" | "has_had_api_credentials")
        | ("ListApplicationsResponse", "offers")
        | ("ListMembershipsResponse", "approval_organisation_ids")
        | ("ListRemovedMembershipsResponse", "obstacles")
        | ("Membership", "suspended_at")
        | ("Organisation", "may_suspend")
        | ("Organisation", "may_reserve_roles" | "may_manage_sso")
        | ("Role", "is_reserved" | "is_administrative")
        | ("User", "sign_up")
        | ("Organisation", "can_have_sub_organisations" | "has_sub_organisations" | "root")
        | ("Organisation", "may_move" | "may_set_external_id" | "may_loosen_sign_in_policy") => {
            Form::Hidden
        }
        (
            "CreateServiceAccountResponse" | "RotateServiceAccountSecretResponse",
            "service_account",
        )
        | (
            "CreateGroupMappingResponse"
            | "UpdateGroupMappingResponse"
            | "UndoGroupMappingChangeResponse",
            "group_mapping",
        )
        | ("GetSenderResponse", "sender")
        | ("OwnInvitation", "invitation") => Form::Flat,
        ("InvitationImport", "skipped_lines") => Form::Only("line"),
        ("Invitation", "roles") => Form::AlsoJoined("role"),
        _ => Form::Plain,
    }
}

//! The actions of the audit log. Their keys are stored and public, so they never change.

macro_rules! actions {
    ($($action:ident = $key:literal,)*) => {
        /// The action of an audit record. An action that only reads is recorded only if it is refused.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum AuditAction {
            $($action,)*
        }

        impl AuditAction {
            /// Every action of this release.
            pub const ALL: &[Self] = &[$(Self::$action,)*];

            /// The key, such as `invitations.create`.
            pub const fn as_str(self) -> &'static str {
                match self {
                    $(Self::$action => $key,)*
                }
            }
        }
    };
}

actions! {
    AccessRequestsApprove = "access_requests.approve",
    AccessRequestsCreate = "access_requests.create",
    AccessRequestsGet = "access_requests.get",
    AccessRequestsGetMail = "access_requests.get_mail",
    AccessRequestsList = "access_requests.list",
    AccessRequestsListOwn = "access_requests.list_own",
    AccessRequestsReject = "access_requests.reject",
    AccessRequestsRemindAndExpire = "access_requests.remind_and_expire",
    AccessRequestsReopen = "access_requests.reopen",
    AccessRequestsWithdraw = "access_requests.withdraw",
    AccessReviewsClose = "access_reviews.close",
    AccessReviewsCreate = "access_reviews.create",
    AccessReviewsDecide = "access_reviews.decide",
    AccessReviewsRead = "access_reviews.read",
    AccessReviewsRemind = "access_reviews.remind",
    AccessReviewsUpdate = "access_reviews.update",
    ApiCredentialsCheck = "api_credentials.check",
    ApplicationsBook = "applications.book",
    ApplicationsCancelBooking = "applications.cancel_booking",
    ApplicationsCreate = "applications.create",
    ApplicationsFindLostAccess = "applications.find_lost_access",
    ApplicationsGet = "applications.get",
    ApplicationsGetClient = "applications.get_client",
    ApplicationsGetPersonAccess = "applications.get_person_access",
    ApplicationsGrantAccess = "applications.grant_access",
    ApplicationsList = "applications.list",
    ApplicationsListAccess = "applications.list_access",
    ApplicationsListBookings = "applications.list_bookings",
    ApplicationsListFailedCallbacks = "applications.list_failed_callbacks",
    ApplicationsListOwn = "applications.list_own",
    ApplicationsRemove = "applications.remove",
    ApplicationsResendFailedCallbacks = "applications.resend_failed_callbacks",
    ApplicationsRotateCallbackSecret = "applications.rotate_callback_secret",
    ApplicationsRotateClientSecret = "applications.rotate_client_secret",
    ApplicationsSendTestCallback = "applications.send_test_callback",
    ApplicationsUpdate = "applications.update",
    ApplicationsWithdrawAccess = "applications.withdraw_access",
    AuditExport = "audit.export",
    AuditList = "audit.list",
    AuditPrune = "audit.prune",
    ChangesList = "changes.list",
    DeliveriesDrop = "deliveries.drop",
    DeliveriesRelease = "deliveries.release",
    DeliveriesResend = "deliveries.resend",
    DeliveriesResendFailed = "deliveries.resend_failed",
    DirectoriesCreate = "directories.create",
    DirectoriesDelete = "directories.delete",
    DirectoriesGetNotices = "directories.get_notices",
    DirectoriesUpdate = "directories.update",
    GroupMappingsCreate = "group_mappings.create",
    GroupMappingsDelete = "group_mappings.delete",
    GroupMappingsGet = "group_mappings.get",
    GroupMappingsList = "group_mappings.list",
    GroupMappingsUndo = "group_mappings.undo",
    GroupMappingsUpdate = "group_mappings.update",
    GroupsCreate = "groups.create",
    GroupsDelete = "groups.delete",
    GroupsFind = "groups.find",
    GroupsRemoveMember = "groups.remove_member",
    GroupsUpdate = "groups.update",
    InvitationImportsCreate = "invitation_imports.create",
    InvitationImportsDelete = "invitation_imports.delete",
    InvitationImportsGet = "invitation_imports.get",
    InvitationImportsList = "invitation_imports.list",
    InvitationImportsListRows = "invitation_imports.list_rows",
    InvitationImportsStart = "invitation_imports.start",
    InvitationImportsStop = "invitation_imports.stop",
    InvitationsAccept = "invitations.accept",
    InvitationsCorrectEmail = "invitations.correct_email",
    InvitationsCreate = "invitations.create",
    InvitationsDecline = "invitations.decline",
    InvitationsExpire = "invitations.expire",
    InvitationsGet = "invitations.get",
    InvitationsGetMail = "invitations.get_mail",
    InvitationsImport = "invitations.import",
    InvitationsList = "invitations.list",
    InvitationsListOwn = "invitations.list_own",
    InvitationsReissue = "invitations.reissue",
    InvitationsRemind = "invitations.remind",
    InvitationsRenew = "invitations.renew",
    InvitationsReplaceOwner = "invitations.replace_owner",
    InvitationsResend = "invitations.resend",
    InvitationsRevoke = "invitations.revoke",
    InvitationsTakeOver = "invitations.take_over",
    InvitationsUpdate = "invitations.update",
    JoinLinksCreate = "join_links.create",
    JoinLinksRead = "join_links.read",
    JoinLinksRevoke = "join_links.revoke",
    JoinLinksUse = "join_links.use",
    MembersCountManagers = "members.count_managers",
    MembersCreate = "members.create",
    MembersEnd = "members.end",
    MembersGet = "members.get",
    MembersGetMail = "members.get_mail",
    MembersList = "members.list",
    MembersListOwn = "members.list_own",
    MembersProposeName = "members.propose_name",
    MembersRemove = "members.remove",
    MembersRequestFactorReset = "members.request_factor_reset",
    MembersRequestPhone = "members.request_phone",
    MembersRestore = "members.restore",
    MembersResume = "members.resume",
    MembersSignInPolicy = "members.sign_in_policy",
    MembersSuspend = "members.suspend",
    MembersUpdate = "members.update",
    OrganisationsArchive = "organisations.archive",
    OrganisationsCancelDeletion = "organisations.cancel_deletion",
    OrganisationsCreate = "organisations.create",
    OrganisationsDelete = "organisations.delete",
    OrganisationsGet = "organisations.get",
    OrganisationsGetPath = "organisations.get_path",
    OrganisationsList = "organisations.list",
    OrganisationsLoseLastOwner = "organisations.lose_last_owner",
    OrganisationsMove = "organisations.move",
    OrganisationsPreviewDeletion = "organisations.preview_deletion",
    OrganisationsPreviewMove = "organisations.preview_move",
    OrganisationsRestore = "organisations.restore",
    OrganisationsResume = "organisations.resume",
    OrganisationsScheduleDeletion = "organisations.schedule_deletion",
    OrganisationsSuspend = "organisations.suspend",
    OrganisationsUpdate = "organisations.update",
    PermissionsBatchCheck = "permissions.batch_check",
    PermissionsCheck = "permissions.check",
    PermissionsExplain = "permissions.explain",
    PermissionsListPermitted = "permissions.list_permitted",
    PermissionsListSubject = "permissions.list_subject",
    PlatformRestore = "platform.restore",
    ResourceKeysAdopt = "resource_keys.adopt",
    ResourceKeysList = "resource_keys.list",
    RolesCreate = "roles.create",
    RolesDelete = "roles.delete",
    RolesGet = "roles.get",
    RolesList = "roles.list",
    RolesListPermissions = "roles.list_permissions",
    RolesUpdate = "roles.update",
    SendersDelete = "senders.delete",
    SendersUpdate = "senders.update",
    ServiceAccountsCreate = "service_accounts.create",
    ServiceAccountsDelete = "service_accounts.delete",
    ServiceAccountsDisable = "service_accounts.disable",
    ServiceAccountsEnable = "service_accounts.enable",
    ServiceAccountsRotateSecret = "service_accounts.rotate_secret",
    ServiceAccountsSetScopes = "service_accounts.set_scopes",
    ServiceAccountsSetWorkload = "service_accounts.set_workload",
    SocialProvidersCreate = "social_providers.create",
    SocialProvidersDelete = "social_providers.delete",
    SocialProvidersUpdate = "social_providers.update",
    SuppressionsCreate = "suppressions.create",
    SuppressionsLift = "suppressions.lift",
    TemplatesDelete = "templates.delete",
    TemplatesUpdate = "templates.update",
    UsersChangeEmail = "users.change_email",
    UsersChangePassword = "users.change_password",
    UsersCorrectEmail = "users.correct_email",
    UsersDispose = "users.dispose",
    UsersErase = "users.erase",
    UsersExport = "users.export",
    UsersFindUnused = "users.find_unused",
    UsersImport = "users.import",
    UsersProvision = "users.provision",
    UsersReleaseEmail = "users.release_email",
    UsersResume = "users.resume",
    UsersSendPasswordReset = "users.send_password_reset",
    UsersSignOut = "users.sign_out",
    UsersSuspend = "users.suspend",
    UsersUnlock = "users.unlock",
    UsersUpdate = "users.update",
    UsersVerifyEmail = "users.verify_email",
}

impl AuditAction {
    /// Returns the action with this key. `None` if only a newer release knows it.
    pub fn parse(key: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|action| action.as_str() == key)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_action_has_its_own_key_and_is_named_after_it() {
        for action in AuditAction::ALL {
            let key = action.as_str();
            assert_eq!(AuditAction::parse(key), Some(*action));
            assert_eq!(key.replace(['.', '_'], ""), format!("{action:?}").to_lowercase());
        }
        assert_eq!(AuditAction::parse("members.transfer"), None);
    }
}

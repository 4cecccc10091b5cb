//! The table of the RPCs. [`service::rpcs!`] explains its rows.
//!
//! A public RPC takes a link's token, or returns what the sign-in page shows to everybody.

use api::organisation::v1::ErrorReason;
use kernel::AuditAction::*;
use tonic::{Response, Status};

use crate::{
    Organisations,
    applications::{self, application_access},
    data_care::root_deletions,
    directory_groups::{group_mappings, groups},
    error::Error,
    foundation::{
        audit::{self, write::record_refusal},
        call::{
            Call,
            SpecialCaller::{Applications, Managing, Provisioning},
        },
        resource_keys,
    },
    invitations::{self, invitation_imports, join_links},
    members::{memberships, permissions, roles},
    outbound::{feed, webhooks},
    person_views::{account_administrators, administrators, member_list, own_data, standings},
    rate_limits::AUDITED_REFUSALS,
    requests_and_reviews::{access_requests, access_reviews},
    tree::{onboarding, organisations, suspension},
};

service::rpcs! {
    for Organisations;

    AccessRequestService {
        create_access_request => access_requests::create::create, AccessRequestsCreate, [Managing];
        get_access_request => access_requests::get::get, AccessRequestsGet, [Managing];
        list_access_requests => access_requests::list::list, AccessRequestsList, [Managing];
        list_own_access_requests => access_requests::list_own::list_own, AccessRequestsListOwn, [Managing];
        approve_access_request => access_requests::approve::approve, AccessRequestsApprove, [Managing];
        reject_access_request => access_requests::reject::reject, AccessRequestsReject, [Managing];
        withdraw_access_request => access_requests::withdraw::withdraw, AccessRequestsWithdraw, [Managing];
        get_access_request_mail => access_requests::get_mail::get_mail, AccessRequestsGetMail;
        reopen_access_request => access_requests::reopen::reopen, AccessRequestsReopen;
        count_access_requests => access_requests::count::count, AccessRequestsList;
    }

    AccessReviewService {
        create_access_review => access_reviews::create::create, AccessReviewsCreate;
        get_access_review => access_reviews::get::get, AccessReviewsRead;
        list_access_reviews => access_reviews::list::list, AccessReviewsRead;
        update_access_review => access_reviews::update::update, AccessReviewsUpdate;
        remind_access_review => access_reviews::remind::remind, AccessReviewsRemind;
        close_access_review => access_reviews::close::close, AccessReviewsClose;
        list_access_review_progress => access_reviews::list_progress::list_progress, AccessReviewsRead;
        list_access_review_items => access_reviews::list_items::list_items, AccessReviewsRead;
        decide_access_review_items => access_reviews::decide::decide, AccessReviewsDecide;
        get_access_review_mail => access_reviews::get_mail::get_mail, AccessReviewsRead;
    }

    ApplicationService {
        create_application => applications::create::create, ApplicationsCreate, [Provisioning];
        get_application => applications::get::get, ApplicationsGet, [Provisioning];
        list_applications => applications::list::list, ApplicationsList;
        update_application => applications::update::update, ApplicationsUpdate, [Provisioning];
        remove_application => applications::remove::remove, ApplicationsRemove;
        list_failed_callbacks => webhooks::list_failed_callbacks::list_failed_callbacks, ApplicationsListFailedCallbacks;
        resend_failed_callbacks => webhooks::resend_failed_callbacks::resend_failed_callbacks, ApplicationsResendFailedCallbacks;
        send_test_callback => webhooks::send_test_callback::send_test_callback, ApplicationsSendTestCallback;
        rotate_callback_secret => webhooks::rotate_callback_secret::rotate_callback_secret, ApplicationsRotateCallbackSecret;
        rotate_client_secret => applications::rotate_client_secret::rotate_client_secret, ApplicationsRotateClientSecret;
        get_client => applications::get_client::get_client, ApplicationsGetClient;
        batch_get_clients => applications::get_client::get_clients, ApplicationsGetClient;
        check_access_webhook => webhooks::check_access_webhook::check_access_webhook, ApplicationsGetClient;
        get_person_access => applications::get_person_access::get_person_access, ApplicationsGetPersonAccess;
        check_api_credential_access => application_access::check_credentials::check, ApiCredentialsCheck;
        find_access_holders => applications::find_access_holders::find_access_holders, ApplicationsFindLostAccess;
        find_lost_access => applications::find_lost_access::find_lost_access, ApplicationsFindLostAccess;
        find_role_permissions => applications::find_role_permissions::find_role_permissions, ApplicationsGetClient;
        book_application => applications::bookings::book::book, ApplicationsBook, [Provisioning];
        cancel_booking => applications::bookings::cancel::cancel, ApplicationsCancelBooking;
        list_bookings => applications::bookings::list::list, ApplicationsListBookings, [Provisioning];
        list_own_applications => application_access::list_own::list_own, ApplicationsListOwn;
        grant_application_access => application_access::grant::grant, ApplicationsGrantAccess, [Managing, Provisioning];
        withdraw_application_access => application_access::withdraw::withdraw, ApplicationsWithdrawAccess, [Managing];
        list_application_access => application_access::list::list, ApplicationsListAccess, [Managing, Provisioning];
    }

    AuditService {
        list_audit_records => audit::list::list, AuditList;
        export_audit_records => audit::export::export, AuditExport;
        find_audit_people => audit::find_people::find_people, AuditList;
        list_own_audit_records => audit::list_own::list_own, AuditList;
        get_own_data => own_data::get, AuditList;
    }

    ChangeService {
        list_changes => feed::list::list, ChangesList;
        watch_changes => feed::watch::watch, ChangesList;
    }

    GroupMappingService {
        create_group_mapping => group_mappings::create::create, GroupMappingsCreate, [Provisioning];
        get_group_mapping => group_mappings::get::get, GroupMappingsGet, [Provisioning];
        list_group_mappings => group_mappings::list::list, GroupMappingsList, [Provisioning];
        update_group_mapping => group_mappings::update::update, GroupMappingsUpdate, [Provisioning];
        delete_group_mapping => group_mappings::delete::delete, GroupMappingsDelete;
        undo_group_mapping_change => group_mappings::undo::undo, GroupMappingsUndo;
        confirm_group_mapping => group_mappings::confirm::confirm, GroupMappingsUpdate;
        take_over_direct_roles => group_mappings::take_over::take_over, GroupMappingsUpdate;
        get_directory_notices => group_mappings::get_notices::get_notices, DirectoriesGetNotices;
    }

    GroupService(groups::REQUEST_BYTES) {
        create_group => groups::create::create, GroupsCreate;
        find_groups => groups::find::find, GroupsFind;
        list_provisioned_groups => groups::list::list, GroupsFind;
        list_provisioned_people => groups::list_people::list_people, GroupsFind;
        change_group => groups::update::update, GroupsUpdate;
        delete_group => groups::delete::delete, GroupsDelete;
        remove_from_groups => groups::remove_member::remove_member, GroupsRemoveMember;
    }

    InvitationImportService(invitation_imports::REQUEST_BYTES) {
        create_invitation_import => invitation_imports::create::create, InvitationImportsCreate;
        get_invitation_import => invitation_imports::get::get, InvitationImportsGet;
        list_invitation_imports => invitation_imports::list::list, InvitationImportsList;
        list_invitation_import_rows => invitation_imports::list_rows::list_rows, InvitationImportsListRows;
        start_invitation_import => invitation_imports::start::start, InvitationImportsStart;
        stop_invitation_import => invitation_imports::stop::stop, InvitationImportsStop;
        delete_invitation_import => invitation_imports::delete::delete, InvitationImportsDelete;
    }

    InvitationService {
        create_invitation => invitations::create::create, InvitationsCreate, [Applications, Managing, Provisioning];
        get_invitation => invitations::get::get, InvitationsGet, [Applications, Managing, Provisioning];
        list_invitations => invitations::lists::list::list, InvitationsList, [Applications, Managing];
        list_own_invitations => invitations::lists::list_own::list_own, InvitationsListOwn;
        update_invitation => invitations::update::update, InvitationsUpdate, [Applications, Managing];
        reissue_invitation => invitations::links::reissue_by_administrator::reissue, InvitationsReissue, [Applications, Managing];
        resend_invitation => invitations::links::resend_by_help_desk::resend, InvitationsResend;
        revoke_invitation => invitations::revoke::revoke, InvitationsRevoke, [Applications, Managing];
        correct_invitation_email => invitations::correct_email::correct_email, InvitationsCorrectEmail;
        decline_invitation => invitations::answers::decline::decline, InvitationsDecline;
        take_over_invitations => invitations::take_over::take_over, InvitationsTakeOver;
        count_orphaned_invitations => invitations::lists::count_orphaned::count_orphaned, InvitationsList;
        accept_invitation => invitations::answers::accept::accept, InvitationsAccept;
        import_invitations => invitations::import::import, InvitationsImport;
        // The provisioning account has the scope for the next three only in development.
        batch_get_invitation_mails => invitations::emails::get_mail::get_mails, InvitationsGetMail, [Provisioning];
        get_invitation_mail => invitations::emails::get_mail::get_mail, InvitationsGetMail, [Provisioning];
        find_invitation_link => invitations::links::find_link::find_link, InvitationsGetMail, [Provisioning];
        count_invitations => invitations::lists::count::count, InvitationsList, [Applications];
        #[public] decline_invitation_link => invitations::answers::decline_link::decline_link;
        #[public] inspect_invitation_link => invitations::links::inspect_link::inspect_link;
        #[public] renew_invitation_link => invitations::links::renew_by_invitee::renew_link;
    }

    JoinLinkService {
        create_join_link => join_links::create::create, JoinLinksCreate;
        get_join_link => join_links::get::get, JoinLinksRead;
        list_join_links => join_links::list::list, JoinLinksRead;
        revoke_join_link => join_links::revoke::revoke, JoinLinksRevoke;
        use_join_link => join_links::use_link::use_link, JoinLinksUse;
        get_directory_joining => join_links::of_directory::get, JoinLinksRead;
        set_directory_joining => join_links::of_directory::set, JoinLinksCreate;
        offer_directory_joining => join_links::of_directory::offer, JoinLinksUse;
        #[public] inspect_join_link => join_links::inspect::inspect;
        #[public] reserve_join_link_use => join_links::reserve_use::reserve_use;
    }

    MembershipService {
        create_membership => memberships::create::create, MembersCreate, [Applications, Provisioning];
        get_membership => memberships::get::get, MembersGet, [Applications, Managing, Provisioning];
        list_memberships => member_list::list, MembersList, [Applications, Managing, Provisioning];
        list_subject_memberships => memberships::list_own::list_own, MembersListOwn;
        update_membership => memberships::update::update, MembersUpdate, [Applications, Managing, Provisioning];
        suspend_membership => memberships::suspend::suspend, MembersSuspend, [Applications, Managing];
        resume_membership => memberships::resume::resume, MembersResume, [Applications, Managing];
        remove_membership => memberships::remove::remove, MembersRemove, [Applications, Managing];
        move_membership => memberships::move_to::move_to, MembersRemove;
        preview_membership_move => memberships::preview_move::preview_move, MembersGet;
        propose_member_name => memberships::propose_name::propose_name, MembersProposeName;
        request_member_phone_update => memberships::request_phone::request_phone, MembersRequestPhone;
        request_member_factor_reset => memberships::request_factor_reset::request_factor_reset, MembersRequestFactorReset;
        get_membership_mail => memberships::get_mail::get_mail, MembersGetMail;
        remove_all_memberships => memberships::remove_all::remove_all, MembersRemove, [Applications];
        find_unused_users => memberships::find_unused::find_unused, UsersFindUnused;
        find_administrators => administrators::find, MembersCountManagers;
        count_account_managers => memberships::count_managers::count_managers, MembersCountManagers;
        find_account_administrators => account_administrators::find, MembersCountManagers;
        get_account_standings => standings::get, MembersCountManagers;
        leave_root => memberships::remove::leave_root, MembersRemove;
        count_members_at_domains => standings::count_at_domains, MembersList;
        get_sign_in_policy => memberships::get_sign_in_policy::get_sign_in_policy, MembersSignInPolicy;
        restore_membership => memberships::restore::restore, MembersRestore;
        list_removed_memberships => memberships::list_removed::list_removed, MembersList, [Applications, Provisioning];
    }

    OnboardingService {
        onboard_organisation => onboarding::onboard::onboard, OrganisationsCreate, [Provisioning];
        replace_first_owner => onboarding::replace::replace, InvitationsReplaceOwner;
    }

    OrganisationService {
        create_organisation => organisations::create::create, OrganisationsCreate, [Provisioning];
        get_organisation_path => organisations::get_path::get_path, OrganisationsGetPath;
        get_organisation => organisations::get::get, OrganisationsGet, [Applications, Managing, Provisioning];
        list_organisations => organisations::list::list, OrganisationsList, [Managing];
        get_organisation_overview => organisations::get_overview::get_overview, OrganisationsList;
        get_own_tasks => organisations::get_own_tasks::get_own_tasks, OrganisationsList;
        update_organisation => organisations::update::update, OrganisationsUpdate, [Provisioning];
        archive_organisation => organisations::archive::archive, OrganisationsArchive;
        restore_organisation => organisations::restore::restore, OrganisationsRestore;
        suspend_organisation => suspension::suspend::suspend, OrganisationsSuspend;
        resume_organisation => suspension::resume::resume, OrganisationsResume;
        preview_organisation_move => organisations::preview_move::preview_move, OrganisationsPreviewMove;
        move_organisation => organisations::move_to::move_to, OrganisationsMove;
        update_logo => organisations::update_logo::update_logo, OrganisationsUpdate, [Provisioning];
        preview_logo => organisations::preview_logo::preview_logo, OrganisationsUpdate;
        #[public] get_logo => organisations::get_logo::get_logo;
        #[public] get_appearance => organisations::get_appearance::get_appearance;
    }

    PermissionService {
        // Other services check in the name of the provisioning account. It is no member, so the answer is always no.
        check_permission => permissions::check::check, PermissionsCheck, [Applications, Managing, Provisioning];
        batch_check_permissions => permissions::batch_check::batch_check, PermissionsBatchCheck, [Applications, Managing, Provisioning];
        list_permitted_organisations => permissions::list_permitted::list_permitted, PermissionsListPermitted;
        explain_access => crate::person_views::diagnoses::explain::explain, PermissionsExplain;
        explain_permission => permissions::explain::explain, PermissionsExplain;
        list_subject_permissions => permissions::list_subject::list_subject, PermissionsListSubject, [Managing];
    }

    ResourceKeyService {
        list_resource_keys => resource_keys::list, ResourceKeysList, [Provisioning];
        adopt_resource => resource_keys::adopt, ResourceKeysAdopt, [Provisioning];
        protect_resource => resource_keys::protect, ResourceKeysAdopt, [Provisioning];
        rotate_resource_secrets => applications::rotate_secrets::rotate_secrets, ApplicationsRotateClientSecret, [Provisioning];
    }

    RoleService {
        list_permissions => roles::list_permissions::list_permissions, RolesListPermissions;
        create_role => roles::create::create, RolesCreate, [Provisioning];
        get_role => roles::get::get, RolesGet;
        list_roles => roles::list::list, RolesList, [Applications, Managing, Provisioning];
        update_role => roles::update::update, RolesUpdate, [Provisioning];
        delete_role => roles::delete::delete, RolesDelete;
    }

    RootDeletionService {
        preview_root_deletion => root_deletions::preview::preview, OrganisationsPreviewDeletion;
        create_root_deletion => root_deletions::create::create, OrganisationsScheduleDeletion;
        get_root_deletion => root_deletions::get::get, OrganisationsGet;
        cancel_root_deletion => root_deletions::cancel::cancel, OrganisationsCancelDeletion;
    }
}

impl Organisations {
    /// Returns the answer to a call. A repeated call gets its first answer, which `replay` decodes.
    async fn answer<R>(
        &self,
        call: &Call,
        outcome: Result<R, Error>,
        replay: fn(&[u8]) -> Option<R>,
    ) -> Result<Response<R>, Status> {
        match outcome {
            Ok(answer) => Ok(Response::new(answer)),
            Err(Error::Repeated(answer)) => match replay(&answer) {
                Some(answer) => Ok(Response::new(answer)),
                None => Err(service::internal("a stored answer cannot be decoded")),
            },
            // Boxed, so that the future of every call stays small.
            Err(error) => Err(Box::pin(self.refuse(call, error)).await),
        }
    }

    /// Returns the status of an error. A refusal for a missing right is written into the audit log.
    async fn refuse(&self, call: &Call, error: Error) -> Status {
        if let Error::Invalid(mut fields) = error {
            call.add_request_id_violation(&mut fields);
            return Error::Invalid(fields).into();
        }
        // A managing application can neither read nor reissue the invitation of another.
        if let Error::InvitationPending(pending) = &error
            && call.require_no_other_application(pending.application).is_err()
        {
            return Error::HiddenInvitationPending.into();
        }
        // The provisioning account sees everything. What it does not find is not hidden from it.
        let is_absent = |reason: &ErrorReason| {
            call.is_provisioning() && reason.as_str().ends_with("_NOT_FOUND")
        };
        // Pages preview moves unasked, to find their obstacles. The reader has attempted nothing.
        let is_obstacle = |reason: &ErrorReason| {
            matches!(call.action, OrganisationsPreviewMove)
                && !matches!(
                    reason,
                    ErrorReason::OrganisationNotFound | ErrorReason::PermissionMissing
                )
        };
        if let Some(reason) = error.missing_right().filter(|it| !is_absent(it) && !is_obstacle(it))
        {
            self.note_refusal(call, reason).await;
        }
        error.into()
    }

    /// Writes a refusal to the audit log.
    ///
    /// A rate limit keeps a caller from flooding it.
    pub(crate) async fn note_refusal(&self, call: &Call, reason: ErrorReason) {
        if AUDITED_REFUSALS.check(&self.cache, call.subject).await.is_err() {
            return;
        }
        if let Err(error) = record_refusal(self, call, reason).await {
            tracing::warn!(%error, action = call.action.as_str(), reason = reason.as_str(), "could not write a refusal to the audit log");
        }
    }
}

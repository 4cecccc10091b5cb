//! The table of the RPCs. [`service::rpcs!`] explains its rows.
//!
//! The credential of a public RPC is the token in a link, or the sign-in page shows its answer to everybody.

use tonic::{Response, Status};

use crate::{
    Organisations, access_requests, application_access, applications,
    audit::{self, write::record_refusal},
    call::{
        Call,
        SpecialCaller::{Applications, Provisioning},
    },
    error::Error,
    feed, group_mappings, groups, invitation_imports, invitations, memberships, onboarding,
    organisations, permissions,
    rate_limits::AUDITED_REFUSALS,
    resource_keys, roles, webhooks,
};

service::rpcs! {
    for Organisations;

    AccessRequestService {
        create_access_request => access_requests::create::create, "access_requests.create";
        get_access_request => access_requests::get::get, "access_requests.get";
        list_access_requests => access_requests::list::list, "access_requests.list";
        list_own_access_requests => access_requests::list_own::list_own, "access_requests.list_own";
        approve_access_request => access_requests::approve::approve, "access_requests.approve";
        reject_access_request => access_requests::reject::reject, "access_requests.reject";
        withdraw_access_request => access_requests::withdraw::withdraw, "access_requests.withdraw";
        get_access_request_mail => access_requests::get_mail::get_mail, "access_requests.get_mail";
        reopen_access_request => access_requests::reopen::reopen, "access_requests.reopen";
        count_access_requests => access_requests::count::count, "access_requests.list";
    }

    ApplicationService {
        create_application => applications::create::create, "applications.create", [Provisioning];
        get_application => applications::get::get, "applications.get", [Provisioning];
        list_applications => applications::list::list, "applications.list";
        update_application => applications::update::update, "applications.update", [Provisioning];
        remove_application => applications::remove::remove, "applications.remove";
        list_failed_callbacks => webhooks::list_failed_callbacks::list_failed_callbacks, "applications.list_failed_callbacks";
        resend_failed_callbacks => webhooks::resend_failed_callbacks::resend_failed_callbacks, "applications.resend_failed_callbacks";
        rotate_callback_secret => webhooks::rotate_callback_secret::rotate_callback_secret, "applications.rotate_callback_secret";
        rotate_client_secret => applications::rotate_client_secret::rotate_client_secret, "applications.rotate_client_secret";
        get_client => applications::get_client::get_client, "applications.get_client";
        batch_get_clients => applications::get_client::get_clients, "applications.get_client";
        get_person_access => applications::get_person_access::get_person_access, "applications.get_person_access";
        find_lost_access => applications::find_lost_access::find_lost_access, "applications.find_lost_access";
        list_own_applications => application_access::list_own::list_own, "applications.list_own";
        grant_application_access => application_access::grant::grant, "applications.grant_access", [Provisioning];
        withdraw_application_access => application_access::withdraw::withdraw, "applications.withdraw_access";
        list_application_access => application_access::list::list, "applications.list_access", [Provisioning];
    }

    AuditService {
        list_audit_records => audit::list::list, "audit.list";
        export_audit_records => audit::export::export, "audit.export";
        find_audit_people => audit::find_people::find_people, "audit.list";
        list_own_audit_records => audit::list_own::list_own, "audit.list";
    }

    ChangeService {
        list_changes => feed::list::list, "changes.list";
        watch_changes => feed::watch::watch, "changes.list";
    }

    GroupMappingService {
        create_group_mapping => group_mappings::create::create, "group_mappings.create", [Provisioning];
        get_group_mapping => group_mappings::get::get, "group_mappings.get", [Provisioning];
        list_group_mappings => group_mappings::list::list, "group_mappings.list", [Provisioning];
        update_group_mapping => group_mappings::update::update, "group_mappings.update", [Provisioning];
        delete_group_mapping => group_mappings::delete::delete, "group_mappings.delete";
        undo_group_mapping_change => group_mappings::undo::undo, "group_mappings.undo";
        get_directory_notices => group_mappings::get_notices::get_notices, "directories.get_notices";
    }

    GroupService(groups::REQUEST_BYTES) {
        create_group => groups::create::create, "groups.create";
        find_groups => groups::find::find, "groups.find";
        change_group => groups::update::update, "groups.update";
        delete_group => groups::delete::delete, "groups.delete";
        remove_from_groups => groups::remove_member::remove_member, "groups.remove_member";
    }

    InvitationImportService(invitation_imports::REQUEST_BYTES) {
        create_invitation_import => invitation_imports::create::create, "invitation_imports.create";
        get_invitation_import => invitation_imports::get::get, "invitation_imports.get";
        list_invitation_imports => invitation_imports::list::list, "invitation_imports.list";
        list_invitation_import_rows => invitation_imports::list_rows::list_rows, "invitation_imports.list_rows";
        start_invitation_import => invitation_imports::start::start, "invitation_imports.start";
        stop_invitation_import => invitation_imports::stop::stop, "invitation_imports.stop";
        delete_invitation_import => invitation_imports::delete::delete, "invitation_imports.delete";
    }

    InvitationService {
        create_invitation => invitations::create::create, "invitations.create", [Applications, Provisioning];
        get_invitation => invitations::get::get, "invitations.get", [Applications, Provisioning];
        list_invitations => invitations::list::list, "invitations.list", [Applications];
        list_own_invitations => invitations::list_own::list_own, "invitations.list_own";
        update_invitation => invitations::update::update, "invitations.update", [Applications];
        reissue_invitation => invitations::reissue::reissue, "invitations.reissue", [Applications];
        resend_invitation => invitations::resend::resend, "invitations.resend";
        revoke_invitation => invitations::revoke::revoke, "invitations.revoke", [Applications];
        correct_invitation_email => invitations::correct_email::correct_email, "invitations.correct_email";
        decline_invitation => invitations::decline::decline, "invitations.decline";
        take_over_invitations => invitations::take_over::take_over, "invitations.take_over";
        accept_invitation => invitations::accept::accept, "invitations.accept";
        import_invitations => invitations::import::import, "invitations.import";
        // The provisioning account has the scope for the next three only in development.
        batch_get_invitation_mails => invitations::get_mail::get_mails, "invitations.get_mail", [Provisioning];
        get_invitation_mail => invitations::get_mail::get_mail, "invitations.get_mail", [Provisioning];
        find_invitation_link => invitations::find_link::find_link, "invitations.get_mail", [Provisioning];
        count_invitations => invitations::count::count, "invitations.list", [Applications];
        #[public] decline_invitation_link => invitations::decline_link::decline_link;
        #[public] inspect_invitation_link => invitations::inspect_link::inspect_link;
        #[public] renew_invitation_link => invitations::renew_link::renew_link;
    }

    MembershipService {
        create_membership => memberships::create::create, "members.create", [Applications, Provisioning];
        get_membership => memberships::get::get, "members.get", [Applications, Provisioning];
        list_memberships => memberships::list::list, "members.list", [Applications, Provisioning];
        list_subject_memberships => memberships::list_own::list_own, "members.list_own";
        update_membership => memberships::update::update, "members.update", [Applications, Provisioning];
        suspend_membership => memberships::suspend::suspend, "members.suspend", [Applications];
        resume_membership => memberships::resume::resume, "members.resume", [Applications];
        remove_membership => memberships::remove::remove, "members.remove", [Applications];
        propose_member_name => memberships::propose_name::propose_name, "members.propose_name";
        get_membership_mail => memberships::get_mail::get_mail, "members.get_mail";
        remove_all_memberships => memberships::remove_all::remove_all, "members.remove", [Applications];
        find_unused_users => memberships::find_unused::find_unused, "users.find_unused";
        count_account_managers => memberships::count_managers::count_managers, "members.count_managers";
        get_sign_in_policy => memberships::get_sign_in_policy::get_sign_in_policy, "members.sign_in_policy";
        restore_membership => memberships::restore::restore, "members.restore";
        list_removed_memberships => memberships::list_removed::list_removed, "members.list", [Applications, Provisioning];
    }

    OnboardingService {
        onboard_organisation => onboarding::onboard::onboard, "organisations.create", [Provisioning];
        replace_first_owner => onboarding::replace::replace, "invitations.replace_owner";
    }

    OrganisationService {
        create_organisation => organisations::create::create, "organisations.create", [Provisioning];
        get_organisation_path => organisations::get_path::get_path, "organisations.get_path";
        get_organisation => organisations::get::get, "organisations.get", [Applications, Provisioning];
        list_organisations => organisations::list::list, "organisations.list";
        get_organisation_overview => organisations::get_overview::get_overview, "organisations.list";
        update_organisation => organisations::update::update, "organisations.update", [Provisioning];
        archive_organisation => organisations::archive::archive, "organisations.archive";
        restore_organisation => organisations::restore::restore, "organisations.restore";
        preview_organisation_move => organisations::preview_move::preview_move, "organisations.preview_move";
        move_organisation => organisations::move_to::move_to, "organisations.move";
        update_logo => organisations::update_logo::update_logo, "organisations.update", [Provisioning];
        #[public] get_logo => organisations::get_logo::get_logo;
        #[public] get_appearance => organisations::get_appearance::get_appearance;
    }

    PermissionService {
        // Other services check in the name of the provisioning account. It is no member, so the answer is always no.
        check_permission => permissions::check::check, "permissions.check", [Applications, Provisioning];
        batch_check_permissions => permissions::batch_check::batch_check, "permissions.batch_check", [Applications, Provisioning];
        list_permitted_organisations => permissions::list_permitted::list_permitted, "permissions.list_permitted";
        explain_permission => permissions::explain::explain, "permissions.explain";
        list_subject_permissions => permissions::list_subject::list_subject, "permissions.list_subject";
    }

    ResourceKeyService {
        list_resource_keys => resource_keys::list, "resource_keys.list", [Provisioning];
        adopt_resource => resource_keys::adopt, "resource_keys.adopt", [Provisioning];
    }

    RoleService {
        list_permissions => roles::list_permissions::list_permissions, "roles.list_permissions";
        create_role => roles::create::create, "roles.create", [Provisioning];
        get_role => roles::get::get, "roles.get";
        list_roles => roles::list::list, "roles.list", [Applications, Provisioning];
        update_role => roles::update::update, "roles.update", [Provisioning];
        delete_role => roles::delete::delete, "roles.delete";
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
        // The provisioning account sees everything. What it does not find is not hidden from it.
        let is_absent = |reason: &&str| call.is_provisioning() && reason.ends_with("_NOT_FOUND");
        if let Some(reason) = error.missing_right().filter(|reason| !is_absent(reason)) {
            self.note_refusal(call, reason).await;
        }
        error.into()
    }

    /// Writes a refusal to the audit log.
    ///
    /// A rate limit keeps a caller from flooding it.
    pub(crate) async fn note_refusal(&self, call: &Call, reason: &str) {
        if AUDITED_REFUSALS.check(&self.cache, call.subject).await.is_err() {
            return;
        }
        if let Err(error) = record_refusal(self, call, reason).await {
            tracing::warn!(%error, action = call.action, reason, "could not write a refusal to the audit log");
        }
    }
}

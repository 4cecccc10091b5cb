//! The services that only record each call and return a fixed response.

use api::organisation::v1::{
    access_request_service_server::AccessRequestService,
    application_service_server::ApplicationService, audit_service_server::AuditService,
    change_service_server::ChangeService,
    invitation_import_service_server::InvitationImportService,
    membership_service_server::MembershipService, onboarding_service_server::OnboardingService,
    organisation_service_server::OrganisationService, permission_service_server::PermissionService,
    role_service_server::RoleService, root_deletion_service_server::RootDeletionService, *,
};
use tonic::{Request, Response, Status, codegen::BoxStream};

use super::{FakeServices, answering};
use crate::tests::attributes::pairs;

fn organisation() -> Option<Organisation> {
    Some(Organisation {
        id: "o1".to_owned(),
        display_name: "ABC Holdings".to_owned(),
        etag: "3".to_owned(),
        path: ["Trust", "North"].map(named_organisation).to_vec(),
        can_have_sub_organisations: true,
        root: true,
        ..Organisation::default()
    })
}

fn named_organisation(name: &str) -> OrganisationName {
    OrganisationName { id: name.to_lowercase(), display_name: name.to_owned() }
}

fn membership() -> Option<Membership> {
    Some(Membership {
        organisation_id: "o1".to_owned(),
        user_id: "u1".to_owned(),
        display_name: "Grace <H>".to_owned(),
        roles: vec!["user".to_owned()],
        role_display_names: vec!["user".to_owned()],
        state: MembershipState::Suspended.into(),
        etag: "3".to_owned(),
        ..Membership::default()
    })
}

fn role() -> Option<Role> {
    Some(named_role("teacher"))
}

fn named_role(key: &str) -> Role {
    let id = if key == "other" { "r2" } else { "r1" }.to_owned();
    let key = key.to_owned();
    let etag = "3".to_owned();
    let built_in = ["owner", "admin", "approver", "user"].contains(&&*key);
    let is_reserved = key == "reserved";
    let administers = ["owner", "admin"].contains(&&*key);
    let permissions = Vec::from_iter(administers.then(|| "members.update".to_owned()));
    Role {
        id,
        display_name: key.clone(),
        key,
        permissions,
        built_in,
        is_reserved,
        is_administrative: Some(administers),
        etag,
        ..Role::default()
    }
}

fn application() -> Option<Application> {
    Some(Application {
        id: "a1".to_owned(),
        client_id: "a1".to_owned(),
        organisation_id: "o1".to_owned(),
        display_name: "Payroll".to_owned(),
        redirect_urls: vec!["https://payroll.example/callback".to_owned()],
        access_url: "https://payroll.example/access".to_owned(),
        default_role: "teacher".to_owned(),
        open: true,
        for_organisations_below: Some(true),
        scopes: ["profile", "email"].map(str::to_owned).to_vec(),
        etag: "3".to_owned(),
        ..Application::default()
    })
}

fn access() -> Option<ApplicationAccess> {
    Some(ApplicationAccess { application_id: "a1".to_owned(), ..ApplicationAccess::default() })
}

fn failed_callback(id: &str) -> FailedCallback {
    FailedCallback {
        id: id.to_owned(),
        r#type: "access.changed".to_owned(),
        state: FailedCallbackState::Retrying.into(),
        error: "the application answered 503".to_owned(),
        ..Default::default()
    }
}

fn next() -> String {
    "next".to_owned()
}

fn root_deletion() -> Option<RootDeletion> {
    Some(RootDeletion {
        organisation_id: "o1".to_owned(),
        state: RootDeletionState::Scheduled.into(),
        ..Default::default()
    })
}

answering!(RootDeletionService {
    preview_root_deletion(PreviewRootDeletionRequest) -> PreviewRootDeletionResponse =
        PreviewRootDeletionResponse {
            directories: vec![ProvisioningDirectory { id: "d1".to_owned(), display_name: "Staff".to_owned() }],
            accounts: vec![OrphanedAccount { email: "left@example.com".to_owned(), ..Default::default() }],
            account_count: 1,
            invitee_count: 2,
            ..Default::default()
        };
    create_root_deletion(CreateRootDeletionRequest) -> CreateRootDeletionResponse =
        CreateRootDeletionResponse { root_deletion: root_deletion() };
    get_root_deletion(GetRootDeletionRequest) -> GetRootDeletionResponse =
        GetRootDeletionResponse { root_deletion: root_deletion() };
    cancel_root_deletion(CancelRootDeletionRequest) -> CancelRootDeletionResponse = CancelRootDeletionResponse {};
});

answering!(OrganisationService as services {
    create_organisation(CreateOrganisationRequest) -> CreateOrganisationResponse =
        CreateOrganisationResponse { organisation: organisation() };
    get_organisation(GetOrganisationRequest) -> GetOrganisationResponse =
        GetOrganisationResponse {
            organisation: organisation().map(|it| {
                let state = services.0.lock().unwrap();
                let archived = state.is_archived;
                let is_allowed = !state.denies && !archived;
                let attributes = pairs(&[("platform.plan", "gold"), ("region", "North")]);
                let it = Organisation {
                    suspended: state.suspension.is_some(),
                    suspension_message: state.suspension.unwrap_or_default().to_owned(),
                    may_suspend: !state.denies,
                    ..it
                };
                Organisation { archived, attributes, may_move: is_allowed, may_set_external_id: is_allowed, ..it }
            }), ..Default::default() };
    list_organisations(ListOrganisationsRequest) -> ListOrganisationsResponse =
        ListOrganisationsResponse {
            organisations: services.repeat(organisation()),
            next_page_token: next(),
        };
    get_organisation_overview(GetOrganisationOverviewRequest) -> GetOrganisationOverviewResponse =
        services.0.lock().unwrap().overview.clone();
    get_own_tasks(GetOwnTasksRequest) -> GetOwnTasksResponse = services.0.lock().unwrap().tasks.clone();
    get_appearance(GetAppearanceRequest) -> GetAppearanceResponse =
        services.0.lock().unwrap().appearance.clone();
    preview_logo(PreviewLogoRequest) -> PreviewLogoResponse =
        PreviewLogoResponse { png: b"logo".to_vec() };
    update_logo(UpdateLogoRequest) -> UpdateLogoResponse = UpdateLogoResponse::default();
    update_organisation(UpdateOrganisationRequest) -> UpdateOrganisationResponse =
        UpdateOrganisationResponse { organisation: organisation() };
    archive_organisation(ArchiveOrganisationRequest) -> ArchiveOrganisationResponse =
        ArchiveOrganisationResponse { organisation: organisation() };
    restore_organisation(RestoreOrganisationRequest) -> RestoreOrganisationResponse =
        RestoreOrganisationResponse { organisation: organisation() };
    suspend_organisation(SuspendOrganisationRequest) -> SuspendOrganisationResponse =
        SuspendOrganisationResponse { organisation: organisation() };
    resume_organisation(ResumeOrganisationRequest) -> ResumeOrganisationResponse =
        ResumeOrganisationResponse { organisation: organisation() };
    preview_organisation_move(PreviewOrganisationMoveRequest) -> PreviewOrganisationMoveResponse =
        PreviewOrganisationMoveResponse {
            changes: vec![AccessChange {
                gains: true,
                applications: vec![MemberApplication {
                    display_name: "Timetable".to_owned(),
                    role_display_names: vec!["Planner".to_owned()],
                    ..MemberApplication::default()
                }],
                ..AccessChange::default()
            }],
            etag: "7".to_owned(),
            ending_memberships: Vec::from_iter(services.has_left_root().then(|| AccessChange {
                display_name: "payroll-sync".to_owned(),
                ..AccessChange::default()
            })),
            lost_applications: vec![LostApplication {
                display_name: "Reports".to_owned(),
                needs_booking: true,
                ..LostApplication::default()
            }],
            disabled_group_mappings: Vec::from_iter(
                super::provisioning::mapping().filter(|_| services.has_left_root()),
            ),
            ..Default::default()
        };
    move_organisation(MoveOrganisationRequest) -> MoveOrganisationResponse =
        MoveOrganisationResponse { organisation: organisation() };
});

answering!(MembershipService as services {
    count_members_at_domains(CountMembersAtDomainsRequest) -> CountMembersAtDomainsResponse = Default::default();
    create_membership(CreateMembershipRequest) -> CreateMembershipResponse =
        CreateMembershipResponse { membership: membership() };
    get_membership(GetMembershipRequest) -> GetMembershipResponse =
        GetMembershipResponse { factor_reset_requested_at: None,
            membership: services.member().or_else(membership),
            creator_access: Default::default(),
            allowed_changes: Some(AllowedMembershipChanges {
                roles_to_give: ["teacher", "owner"].map(str::to_owned).to_vec(),
                may_set_end: true,
                may_set_attributes: true,
                may_suspend: true,
                may_resume: true,
                ..Default::default()
            }),
        };
    list_memberships(ListMembershipsRequest) -> ListMembershipsResponse =
        ListMembershipsResponse {
            people: None,
            approval_organisation_ids: Vec::new(),
            memberships: vec![Membership {
                last_sign_in_date: "2024-05-28".to_owned(),
                has_mfa: Some(false),
                ..services.member().or_else(membership).unwrap_or_default()
            }],
            next_page_token: next(),
            total_size: 12,
        };
    list_subject_memberships(ListSubjectMembershipsRequest) -> ListSubjectMembershipsResponse =
        services.person().memberships.unwrap_or_else(|| ListSubjectMembershipsResponse {
            memberships: vec![Membership {
                organisation_display_name: "ABC Holdings".to_owned(),
                state: MembershipState::Active.into(),
                ..membership().unwrap_or_default()
            }],
            next_page_token: next(),
            ..Default::default()
        });
    update_membership(UpdateMembershipRequest) -> UpdateMembershipResponse =
        UpdateMembershipResponse { membership: membership() };
    suspend_membership(SuspendMembershipRequest) -> SuspendMembershipResponse =
        SuspendMembershipResponse { membership: membership() };
    resume_membership(ResumeMembershipRequest) -> ResumeMembershipResponse =
        ResumeMembershipResponse { membership: membership() };
    remove_membership(RemoveMembershipRequest) -> RemoveMembershipResponse =
        RemoveMembershipResponse::default();
    preview_membership_move(PreviewMembershipMoveRequest) -> PreviewMembershipMoveResponse = Default::default();
    list_removed_memberships(ListRemovedMembershipsRequest) -> ListRemovedMembershipsResponse =
        ListRemovedMembershipsResponse {
            memberships: Vec::from_iter(membership()),
            next_page_token: next(),
            obstacles: Vec::new(),
        };
    restore_membership(RestoreMembershipRequest) -> RestoreMembershipResponse =
        RestoreMembershipResponse { membership: membership() };
    move_membership(MoveMembershipRequest) -> MoveMembershipResponse =
        MoveMembershipResponse { membership: membership() };
    propose_member_name(ProposeMemberNameRequest) -> ProposeMemberNameResponse =
        ProposeMemberNameResponse {};
});

answering!(RoleService as services {
    list_permissions(ListPermissionsRequest) -> ListPermissionsResponse =
        ListPermissionsResponse {
            permissions: vec![Permission { key: "roles.manage".to_owned(), ..Default::default() }],
        };
    create_role(CreateRoleRequest) -> CreateRoleResponse = CreateRoleResponse { role: role() };
    get_role(GetRoleRequest) -> GetRoleResponse = GetRoleResponse { role: role() };
    list_roles(ListRolesRequest) -> ListRolesResponse = {
        let roles: Vec<_> = services.0.lock().unwrap().roles.iter().map(|key| named_role(key)).collect();
        let next_page_token = if roles.len() < 100 { String::new() } else { next() };
        ListRolesResponse { roles, next_page_token, roles_to_confirm: Vec::new() }
    };
    update_role(UpdateRoleRequest) -> UpdateRoleResponse = UpdateRoleResponse { role: role() };
    delete_role(DeleteRoleRequest) -> DeleteRoleResponse = DeleteRoleResponse {};
});

answering!(PermissionService as services {
    check_permission(CheckPermissionRequest) -> CheckPermissionResponse =
        CheckPermissionResponse { allowed: !services.0.lock().unwrap().denies, ..Default::default() };
    batch_check_permissions(BatchCheckPermissionsRequest) -> BatchCheckPermissionsResponse =
        BatchCheckPermissionsResponse { allowed: [[true; 2], [true; 2], [true; 2], [true, false]].concat(), ..Default::default() };
    list_permitted_organisations(ListPermittedOrganisationsRequest)
        -> ListPermittedOrganisationsResponse = ListPermittedOrganisationsResponse {
            is_unknown: false,
            organisation_ids: vec!["o1".to_owned()],
            next_page_token: next(),
        };
    list_subject_permissions(ListSubjectPermissionsRequest) -> ListSubjectPermissionsResponse =
        ListSubjectPermissionsResponse {
            permissions: services.0.lock().unwrap().permissions.iter().map(|permission| {
                SubjectPermission {
                    permission: (*permission).to_owned(),
                    grounds: Some(Grounds { role: "admin".to_owned(), ..Grounds::default() }),
                }
            }).collect(),
        };
    explain_access(ExplainAccessRequest) -> ExplainAccessResponse =
        ExplainAccessResponse { diagnoses: services.person().diagnoses, ..Default::default() };
    explain_permission(ExplainPermissionRequest) -> ExplainPermissionResponse =
        ExplainPermissionResponse {
            grounds: Some(Grounds { role: "user".to_owned(), distance: 1, ..Grounds::default() }),
            missing: Missing::Permission.into(),
            ..Default::default()
        };
});

answering!(AccessRequestService as services {
    create_access_request(CreateAccessRequestRequest) -> CreateAccessRequestResponse =
        CreateAccessRequestResponse { access_request: services.access_request() };
    get_access_request(GetAccessRequestRequest) -> GetAccessRequestResponse =
        GetAccessRequestResponse { access_request: services.access_request() };
    list_access_requests(ListAccessRequestsRequest) -> ListAccessRequestsResponse =
        ListAccessRequestsResponse {
            access_requests: services.access_request().into_iter().collect(),
            next_page_token: next(),
            total_size: services.0.lock().unwrap().waiting,
        };
    list_own_access_requests(ListOwnAccessRequestsRequest) -> ListOwnAccessRequestsResponse =
        ListOwnAccessRequestsResponse {
            access_requests: services.access_request().into_iter().collect(),
            next_page_token: next(),
        };
    approve_access_request(ApproveAccessRequestRequest) -> ApproveAccessRequestResponse =
        ApproveAccessRequestResponse { access_request: services.access_request() };
    reject_access_request(RejectAccessRequestRequest) -> RejectAccessRequestResponse =
        RejectAccessRequestResponse { access_request: services.access_request() };
    withdraw_access_request(WithdrawAccessRequestRequest) -> WithdrawAccessRequestResponse =
        WithdrawAccessRequestResponse { access_request: services.access_request() };
});

fn import_row(state: InvitationImportRowState, reason: &str) -> InvitationImportRow {
    InvitationImportRow {
        line: 2,
        email: "=ada@example.com".to_owned(),
        state: state.into(),
        reason: reason.to_owned(),
        ..InvitationImportRow::default()
    }
}

answering!(InvitationImportService as services {
    create_invitation_import(CreateInvitationImportRequest) -> CreateInvitationImportResponse =
        CreateInvitationImportResponse {
            invitation_import: Some(services.0.lock().unwrap().import.clone()),
        };
    get_invitation_import(GetInvitationImportRequest) -> GetInvitationImportResponse =
        GetInvitationImportResponse {
            invitation_import: Some(services.0.lock().unwrap().import.clone()),
        };
    list_invitation_imports(ListInvitationImportsRequest) -> ListInvitationImportsResponse =
        ListInvitationImportsResponse {
            invitation_imports: vec![services.0.lock().unwrap().import.clone()],
            next_page_token: next(),
        };
    list_invitation_import_rows(ListInvitationImportRowsRequest)
        -> ListInvitationImportRowsResponse = ListInvitationImportRowsResponse {
            rows: vec![
                import_row(InvitationImportRowState::Refused, "REPEATED"),
                import_row(InvitationImportRowState::Invitable, ""),
                InvitationImportRow {
                    column: "roles".to_owned(),
                    roles: vec!["volunteer".to_owned()],
                    ..import_row(InvitationImportRowState::Refused, "INVALID")
                },
                InvitationImportRow {
                    message: "checked when you invite".to_owned(),
                    ..import_row(InvitationImportRowState::Invitable, "")
                },
            ],
            next_page_token: String::new(),
        };
    start_invitation_import(StartInvitationImportRequest) -> StartInvitationImportResponse =
        StartInvitationImportResponse {
            invitation_import: Some(services.0.lock().unwrap().import.clone()),
        };
    stop_invitation_import(StopInvitationImportRequest) -> StopInvitationImportResponse =
        StopInvitationImportResponse {
            invitation_import: Some(services.0.lock().unwrap().import.clone()),
        };
    delete_invitation_import(DeleteInvitationImportRequest) -> DeleteInvitationImportResponse =
        DeleteInvitationImportResponse {};
});

answering!(ApplicationService as services {
    get_person_access(GetPersonAccessRequest) -> GetPersonAccessResponse =
        GetPersonAccessResponse::default();
    book_application(BookApplicationRequest) -> BookApplicationResponse =
        BookApplicationResponse { booking: Some(Booking::default()) };
    cancel_booking(CancelBookingRequest) -> CancelBookingResponse = CancelBookingResponse {};
    list_bookings(ListBookingsRequest) -> ListBookingsResponse =
        ListBookingsResponse { bookings: vec![Booking::default()], next_page_token: next() };
    list_own_applications(ListOwnApplicationsRequest) -> ListOwnApplicationsResponse =
        ListOwnApplicationsResponse::default();
    create_application(CreateApplicationRequest) -> CreateApplicationResponse =
        CreateApplicationResponse {
            application: application(),
            callback_secret: "whsec_x".to_owned(),
            client_secret: "secret x".to_owned(),
        };
    get_application(GetApplicationRequest) -> GetApplicationResponse =
        GetApplicationResponse { application: application() };
    list_applications(ListApplicationsRequest) -> ListApplicationsResponse =
        ListApplicationsResponse {
            applications: application().into_iter().collect(),
            offers: Vec::new(),
            organisations: Vec::new(),
            next_page_token: next(),
        };
    update_application(UpdateApplicationRequest) -> UpdateApplicationResponse =
        UpdateApplicationResponse { application: application() };
    remove_application(RemoveApplicationRequest) -> RemoveApplicationResponse =
        RemoveApplicationResponse {};
    list_failed_callbacks(ListFailedCallbacksRequest) -> ListFailedCallbacksResponse =
        ListFailedCallbacksResponse {
            failed_callbacks: ["w1", "w2"].map(failed_callback).into(),
            next_page_token: next(),
        };
    resend_failed_callbacks(ResendFailedCallbacksRequest) -> ResendFailedCallbacksResponse =
        ResendFailedCallbacksResponse { resent_ids: vec!["w1".to_owned()] };
    send_test_callback(SendTestCallbackRequest) -> SendTestCallbackResponse =
        SendTestCallbackResponse {
            results: vec![
                TestCallbackResult { url_field: "access_url".to_owned(), error: String::new() },
                TestCallbackResult { url_field: "changes_url".to_owned(), error: "502".to_owned() },
            ],
        };
    rotate_callback_secret(RotateCallbackSecretRequest) -> RotateCallbackSecretResponse =
        RotateCallbackSecretResponse { callback_secret: "whsec_y".to_owned() };
    rotate_client_secret(RotateClientSecretRequest) -> RotateClientSecretResponse =
        RotateClientSecretResponse {
            application: application(),
            client_secret: "secret y".to_owned(),
        };
    grant_application_access(GrantApplicationAccessRequest) -> GrantApplicationAccessResponse =
        GrantApplicationAccessResponse { access: access() };
    withdraw_application_access(WithdrawApplicationAccessRequest) ->
        WithdrawApplicationAccessResponse = WithdrawApplicationAccessResponse {};
    list_application_access(ListApplicationAccessRequest) -> ListApplicationAccessResponse =
        ListApplicationAccessResponse {
            access: services.repeat(access()),
            people: None,
            next_page_token: next(),
            total_size: 12,
            may_have_access_from_above: false,
        };
});

answering!(ChangeService {
    list_changes(ListChangesRequest) -> ListChangesResponse = ListChangesResponse {
        changes: vec![Change { kind: ChangeKind::Membership.into(), ..Default::default() }],
        ..Default::default()
    };
});

answering!(OnboardingService as services {
    onboard_organisation(OnboardOrganisationRequest) -> OnboardOrganisationResponse =
        OnboardOrganisationResponse {
            organisation: organisation(),
            invitation: Some(services.0.lock().unwrap().invitation.clone()),
        };
    replace_first_owner(ReplaceFirstOwnerRequest) -> ReplaceFirstOwnerResponse =
        ReplaceFirstOwnerResponse { invitation: Some(services.0.lock().unwrap().invitation.clone()) };
});

impl AuditService for FakeServices {
    async fn list_audit_records(
        &self,
        request: Request<ListAuditRecordsRequest>,
    ) -> Result<Response<ListAuditRecordsResponse>, Status> {
        let filter = request.get_ref().filter.clone().unwrap_or_default();
        self.keep("list_audit_records", request)?;
        let mut state = self.0.lock().unwrap();
        state.history_filter = filter;
        Ok(Response::new(state.history.clone()))
    }

    async fn list_own_audit_records(
        &self,
        request: Request<ListOwnAuditRecordsRequest>,
    ) -> Result<Response<ListOwnAuditRecordsResponse>, Status> {
        self.keep("list_own_audit_records", request)?;
        Ok(Response::new(ListOwnAuditRecordsResponse::default()))
    }

    async fn get_own_data(
        &self,
        request: Request<GetOwnDataRequest>,
    ) -> Result<Response<GetOwnDataResponse>, Status> {
        self.keep("get_own_data", request)?;
        let truncated = vec!["earlier_invitations".to_owned()];
        Ok(Response::new(GetOwnDataResponse { truncated, ..Default::default() }))
    }

    async fn export_audit_records(
        &self,
        request: Request<ExportAuditRecordsRequest>,
    ) -> Result<Response<BoxStream<ExportAuditRecordsResponse>>, Status> {
        self.keep("export_audit_records", request)?;
        let ListAuditRecordsResponse { records, names, .. } =
            self.0.lock().unwrap().history.clone();
        let message = ExportAuditRecordsResponse { records, names };
        Ok(Response::new(Box::pin(futures::stream::iter([Ok(message.clone()), Ok(message)]))))
    }
}

//! A small organisation service with the RPCs that this service calls.

use std::{
    collections::{HashMap, HashSet},
    sync::{Arc, Mutex, MutexGuard},
};

use api::organisation::v1::{
    application_service_server::{ApplicationService, ApplicationServiceServer},
    group_service_server::GroupServiceServer,
    invitation_service_server::{InvitationService, InvitationServiceServer},
    join_link_service_server::{JoinLinkService, JoinLinkServiceServer},
    membership_service_server::{MembershipService, MembershipServiceServer},
    organisation_service_server::{OrganisationService, OrganisationServiceServer},
    permission_service_server::{PermissionService, PermissionServiceServer},
    *,
};
use kernel::Uuid;
use tonic::{Code, Request, Response, Status, service::Routes};

use super::clients::FakeClient;

#[derive(Clone, Default)]
pub(super) struct FakeOrganisations(Arc<Mutex<Organisations>>);

/// What the organisation service knows.
#[derive(Default)]
pub(crate) struct Organisations {
    /// The callers who have the permission `users.manage` at the platform.
    pub managers: HashSet<Uuid>,
    /// The callers who have the permission `users.support` there.
    pub helpdesk: HashSet<Uuid>,
    /// The organisations at which every caller has the permission `applications.manage`.
    pub managed_organisations: Vec<String>,
    /// True if the platform has suspended every root.
    pub are_suspended: bool,
    /// The error with which the question for an organisation's path fails.
    pub path_failure: Option<Code>,
    /// True if only one person could agree to an MFA reset.
    pub has_sole_manager: bool,
    /// The administrators of organisations who count towards every MFA reset.
    pub account_administrators: Vec<String>,
    /// The users who are staff, or administer an organisation.
    pub administrators: Vec<String>,
    /// The organisation whose last owner every user is; empty if there is none.
    pub last_owner_of: String,
    /// The policy for the sign-in of every person.
    pub sign_in_policy: SignInPolicy,
    /// The error with which the question for these rules fails.
    pub policy_failure: Option<Code>,
    /// The users whose memberships were removed.
    pub removed: Vec<String>,
    /// The users who are not used anywhere.
    pub unused: HashMap<String, UnusedUser>,
    /// The users who have rights that no SCIM group has given them.
    pub with_direct_rights: HashSet<String>,
    /// The applications that sign people in, by identifier.
    pub clients: HashMap<String, FakeClient>,
    /// The former subject that every person has for an application, by its identifier.
    pub former_subjects: HashMap<String, String>,
    /// How often somebody has asked for one of them.
    pub client_lookups: usize,
    /// How often somebody has asked for a whole application.
    pub whole_lookups: usize,
    /// The holders of access at every organisation.
    pub access_holders: FindAccessHoldersResponse,
    /// How many more checks find an access webhook pending. With `None`, the checks fail.
    pub pending_webhook_checks: Option<u32>,
    /// The name of the platform, and the URL of every application.
    pub appearance: GetAppearanceResponse,
    /// The invitation that every link leads to.
    pub invitation: Option<Invitation>,
    /// True if others take the last use of its join link just before each reservation.
    pub loses_last_use: bool,
    /// How many uses of that link were reserved.
    pub reservations: usize,
    /// The groups of all directories, with their members.
    pub groups: Vec<Group>,
    /// The error with which every call about groups fails.
    pub group_failure: Option<Status>,
    /// The RPC that answers `UNIMPLEMENTED`, as the server at a wrong URL does.
    pub unimplemented_rpc: Option<&'static str>,
    /// The RPC whose response lacks the sign-in policy.
    pub rpc_without_policy: Option<&'static str>,
}

impl Organisations {
    fn require_implemented(&self, rpc: &str) -> Result<(), Status> {
        if self.unimplemented_rpc == Some(rpc) { Err(Status::unimplemented(rpc)) } else { Ok(()) }
    }

    pub(super) fn policy_in(&self, rpc: &str) -> Option<SignInPolicy> {
        (self.rpc_without_policy != Some(rpc)).then_some(self.sign_in_policy)
    }
}

impl FakeOrganisations {
    pub(super) fn state(&self) -> MutexGuard<'_, Organisations> {
        self.0.lock().unwrap()
    }

    pub(super) fn routes(&self) -> Routes {
        Routes::new(PermissionServiceServer::new(self.clone()))
            .add_service(GroupServiceServer::new(self.clone()))
            .add_service(InvitationServiceServer::new(self.clone()))
            .add_service(JoinLinkServiceServer::new(self.clone()))
            .add_service(MembershipServiceServer::new(self.clone()))
            .add_service(ApplicationServiceServer::new(self.clone()))
            .add_service(OrganisationServiceServer::new(self.clone()))
    }
}

type Answer<T> = Result<Response<T>, Status>;

impl PermissionService for FakeOrganisations {
    async fn check_permission(
        &self,
        request: Request<CheckPermissionRequest>,
    ) -> Answer<CheckPermissionResponse> {
        let subject = service::Caller::of(&request)?.subject;
        if request.get_ref().permission == "applications.manage" {
            let organisation = &request.get_ref().organisation_id;
            let allowed = self.state().managed_organisations.contains(organisation);
            return Ok(Response::new(CheckPermissionResponse { allowed, ..Default::default() }));
        }
        assert_eq!(request.get_ref().organisation_id, Uuid::nil().to_string());
        let allowed = match request.get_ref().permission.as_str() {
            "users.manage" => self.state().managers.contains(&subject),
            "users.support" => self.state().helpdesk.contains(&subject),
            "operations.manage" | "owners.manage" | "sso.manage" => false,
            other => panic!("no use case needs {other}"),
        };
        Ok(Response::new(CheckPermissionResponse { allowed, ..Default::default() }))
    }
}

impl MembershipService for FakeOrganisations {
    async fn remove_all_memberships(
        &self,
        request: Request<RemoveAllMembershipsRequest>,
    ) -> Answer<RemoveAllMembershipsResponse> {
        let mut state = self.state();
        if !state.last_owner_of.is_empty() {
            let (code, about) = (Code::FailedPrecondition, state.last_owner_of.clone());
            let about = [("organisation", about)];
            let why =
                service::refusal("organisation.usher", code, "LAST_OWNER", "no", &about, None);
            return Err(why);
        }
        state.removed.push(request.into_inner().user_id);
        Ok(Response::new(RemoveAllMembershipsResponse {}))
    }

    async fn get_sign_in_policy(
        &self,
        request: Request<GetSignInPolicyRequest>,
    ) -> Answer<GetSignInPolicyResponse> {
        assert!(service::Caller::of(&request)?.has_scope("clients.read"));
        let state = self.state();
        match state.policy_failure {
            Some(code) => Err(Status::new(code, "no rules")),
            None => Ok(Response::new(GetSignInPolicyResponse {
                sign_in_policy: state.policy_in("GetSignInPolicy"),
                factor_demanded_by: "School A".to_owned(),
                phone_demanded_by: "School B".to_owned(),
                help_text: String::new(),
            })),
        }
    }

    async fn count_account_managers(
        &self,
        request: Request<CountAccountManagersRequest>,
    ) -> Answer<CountAccountManagersResponse> {
        assert!(service::Caller::of(&request)?.has_scope("clients.read"));
        self.state().require_implemented("CountAccountManagers")?;
        let count = if self.state().has_sole_manager { 1 } else { 2 };
        Ok(Response::new(CountAccountManagersResponse { count }))
    }

    async fn find_account_administrators(
        &self,
        _: Request<FindAccountAdministratorsRequest>,
    ) -> Answer<FindAccountAdministratorsResponse> {
        self.state().require_implemented("FindAccountAdministrators")?;
        let administrator_ids = self.state().account_administrators.clone();
        Ok(Response::new(FindAccountAdministratorsResponse { administrator_ids }))
    }

    async fn find_unused_users(
        &self,
        request: Request<FindUnusedUsersRequest>,
    ) -> Answer<FindUnusedUsersResponse> {
        assert!(service::Caller::of(&request)?.has_scope("users.dispose"));
        let FindUnusedUsersRequest { user_ids, counts_only_direct_rights } = request.into_inner();
        let state = self.state();
        state.require_implemented("FindUnusedUsers")?;
        let users = user_ids.into_iter().filter_map(|user_id| {
            if !counts_only_direct_rights {
                return state.unused.get(&user_id).cloned();
            }
            let is_unused = !state.with_direct_rights.contains(&user_id);
            is_unused.then(|| UnusedUser { user_id, ..Default::default() })
        });
        Ok(Response::new(FindUnusedUsersResponse { users: users.collect() }))
    }

    async fn find_administrators(
        &self,
        request: Request<FindAdministratorsRequest>,
    ) -> Answer<FindAdministratorsResponse> {
        assert!(service::Caller::of(&request)?.has_scope("clients.read"));
        let state = self.state();
        state.require_implemented("FindAdministrators")?;
        let mut user_ids = request.into_inner().user_ids;
        user_ids.retain(|id| state.administrators.contains(id));
        Ok(Response::new(FindAdministratorsResponse { user_ids }))
    }
}

impl InvitationService for FakeOrganisations {
    async fn find_invitation_link(
        &self,
        _: Request<FindInvitationLinkRequest>,
    ) -> Answer<FindInvitationLinkResponse> {
        self.state().require_implemented("FindInvitationLink")?;
        Ok(Response::new(FindInvitationLinkResponse::default()))
    }

    async fn inspect_invitation_link(
        &self,
        _: Request<InspectInvitationLinkRequest>,
    ) -> Answer<InspectInvitationLinkResponse> {
        let invitation = self.state().invitation.clone();
        let sign_in_policy = self.state().policy_in("InspectInvitationLink");
        Ok(Response::new(InspectInvitationLinkResponse {
            invitation,
            sign_in_policy,
            ..Default::default()
        }))
    }
}

impl JoinLinkService for FakeOrganisations {
    async fn reserve_join_link_use(
        &self,
        _: Request<ReserveJoinLinkUseRequest>,
    ) -> Answer<ReserveJoinLinkUseResponse> {
        let mut state = self.state();
        state.require_implemented("ReserveJoinLinkUse")?;
        if state.loses_last_use {
            return Err(crate::error::Error::JoinLinkFull.into());
        }
        state.reservations += 1;
        Ok(Response::new(ReserveJoinLinkUseResponse {}))
    }
}

/// There is one application, with the identifier 7, in the organisation with the identifier 8.
impl ApplicationService for FakeOrganisations {
    async fn get_application(
        &self,
        request: Request<GetApplicationRequest>,
    ) -> Answer<GetApplicationResponse> {
        if request.get_ref().id != Uuid::from_u128(7).to_string() {
            return Err(Status::not_found("no such application"));
        }
        let urls = ["https://portal.example/back?a=b", "https://portal.example/other"];
        let application = Application {
            id: request.into_inner().id,
            organisation_id: Uuid::from_u128(8).to_string(),
            display_name: "Portal".to_owned(),
            redirect_urls: urls.map(str::to_owned).into(),
            ..Default::default()
        };
        Ok(Response::new(GetApplicationResponse { application: Some(application) }))
    }

    async fn get_client(&self, request: Request<GetClientRequest>) -> Answer<GetClientResponse> {
        assert!(service::Caller::of(&request)?.has_scope("clients.read"));
        let mut state = self.state();
        state.client_lookups += 1;
        let client = state.client(request.into_inner());
        client.map(Response::new).ok_or_else(|| Status::not_found("no such application"))
    }

    async fn batch_get_clients(
        &self,
        request: Request<BatchGetClientsRequest>,
    ) -> Answer<BatchGetClientsResponse> {
        assert!(service::Caller::of(&request)?.has_scope("clients.read"));
        let mut state = self.state();
        state.require_implemented("BatchGetClients")?;
        state.client_lookups += 1;
        let requests = (0..).zip(request.into_inner().requests);
        let responses = requests.filter_map(|(index, it)| Some((index, state.client(it)?)));
        Ok(Response::new(BatchGetClientsResponse { responses: responses.collect() }))
    }

    async fn check_access_webhook(
        &self,
        request: Request<CheckAccessWebhookRequest>,
    ) -> Answer<CheckAccessWebhookResponse> {
        assert!(service::Caller::of(&request)?.has_scope("clients.read"));
        let mut state = self.state();
        let left = state.pending_webhook_checks.ok_or_else(|| Status::unavailable(""))?;
        state.pending_webhook_checks = Some(left.saturating_sub(1));
        Ok(Response::new(CheckAccessWebhookResponse { is_pending: left > 0 }))
    }

    async fn list_own_applications(
        &self,
        _: Request<ListOwnApplicationsRequest>,
    ) -> Answer<ListOwnApplicationsResponse> {
        let state = self.state();
        let own = state.clients.iter().filter(|(_, client)| !client.access.is_empty());
        let own = own.map(|(id, _)| OwnApplication { id: id.clone(), ..Default::default() });
        let applications = own.collect();
        Ok(Response::new(ListOwnApplicationsResponse { applications, ..Default::default() }))
    }

    async fn find_access_holders(
        &self,
        request: Request<FindAccessHoldersRequest>,
    ) -> Answer<FindAccessHoldersResponse> {
        assert!(service::Caller::of(&request)?.has_scope("clients.read"));
        let state = self.state();
        state.require_implemented("FindAccessHolders")?;
        Ok(Response::new(state.access_holders.clone()))
    }

    async fn find_lost_access(
        &self,
        request: Request<FindLostAccessRequest>,
    ) -> Answer<FindLostAccessResponse> {
        assert!(service::Caller::of(&request)?.has_scope("clients.read"));
        let state = self.state();
        let sign_ins = request.into_inner().sign_ins;
        assert!(sign_ins.len() <= 500);
        let lost =
            sign_ins.into_iter().filter(|it| state.clients[&it.application_id].access.is_empty());
        Ok(Response::new(FindLostAccessResponse { ids: lost.map(|it| it.id).collect() }))
    }
}

impl OrganisationService for FakeOrganisations {
    async fn get_organisation(
        &self,
        request: Request<GetOrganisationRequest>,
    ) -> Answer<GetOrganisationResponse> {
        let chosen = service::Caller::or_application(&request).ok().and_then(|it| it.acts_only_in);
        if chosen.is_some_and(|it| it.to_string() != request.get_ref().id) {
            return Err(Status::not_found("no such organisation"));
        }
        let organisation = Organisation {
            id: request.into_inner().id,
            display_name: "ABC".to_owned(),
            ..Default::default()
        };
        Ok(Response::new(GetOrganisationResponse {
            organisation: Some(organisation),
            ..Default::default()
        }))
    }

    async fn get_appearance(
        &self,
        _: Request<GetAppearanceRequest>,
    ) -> Answer<GetAppearanceResponse> {
        Ok(Response::new(self.state().appearance.clone()))
    }

    async fn get_organisation_path(
        &self,
        request: Request<GetOrganisationPathRequest>,
    ) -> Answer<GetOrganisationPathResponse> {
        assert!(service::Caller::of(&request)?.has_scope("permissions.check"));
        let id = request.into_inner().id;
        if id == Uuid::from_u128(9).to_string() {
            return Err(Status::not_found("no such organisation"));
        }
        let state = self.state();
        let path = GetOrganisationPathResponse { ids: vec![id], suspended: state.are_suspended };
        state.path_failure.map_or(Ok(Response::new(path)), |code| Err(Status::new(code, "no path")))
    }
}

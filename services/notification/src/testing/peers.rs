//! Test doubles of the services that the notification service calls.

use std::{
    collections::{HashMap, HashSet},
    sync::{Arc, Mutex},
};

use api::{
    identity::v1::{
        IssueServiceTokenRequest, IssueServiceTokenResponse,
        service_account_service_server::{ServiceAccountService, ServiceAccountServiceServer},
    },
    organisation::v1::{
        Appearance, BatchCheckPermissionsRequest, BatchCheckPermissionsResponse,
        BatchGetInvitationMailsRequest, BatchGetInvitationMailsResponse, CheckPermissionRequest,
        CheckPermissionResponse, GetAppearanceRequest, GetAppearanceResponse,
        GetInvitationMailRequest, GetInvitationMailResponse, GetOrganisationPathRequest,
        GetOrganisationPathResponse,
        invitation_service_server::{InvitationService, InvitationServiceServer},
        organisation_service_server::{OrganisationService, OrganisationServiceServer},
        permission_service_server::{PermissionService, PermissionServiceServer},
    },
};
use kernel::Uuid;
use service::Module;
use tonic::{Request, Response, Status, service::Routes};

/// The answers of the identity service and of the organisation service.
#[derive(Clone)]
pub(super) struct Peers(Arc<Mutex<PeerState>>);

#[derive(Default)]
struct PeerState {
    allowed: HashSet<(String, String)>,
    paths: HashMap<String, Vec<String>>,
    asked: Vec<String>,
    /// The invitations that are no longer pending.
    settled: HashSet<String>,
    mail_calls: usize,
    /// The token of the service's own account.
    own: String,
    appearance: GetAppearanceResponse,
}

/// The RPC that needs no token, because the request has the credential.
const PUBLIC: &[&str] = &["/usher.identity.v1.ServiceAccountService/IssueServiceToken"];

impl Peers {
    pub(super) fn new(own: String) -> Self {
        Self(Arc::new(Mutex::new(PeerState { own, ..Default::default() })))
    }

    pub(super) fn allow(&self, permission: &str, organisation: Uuid) {
        let allowed = (permission.to_owned(), organisation.to_string());
        self.0.lock().unwrap().allowed.insert(allowed);
    }

    pub(super) fn place(&self, path: &[Uuid]) {
        let path: Vec<_> = path.iter().map(Uuid::to_string).collect();
        for (depth, id) in path.iter().enumerate() {
            self.0.lock().unwrap().paths.insert(id.clone(), path[..=depth].to_vec());
        }
    }

    pub(super) fn brand(&self, platform_name: &str, time_zone: &str) {
        self.0.lock().unwrap().appearance = GetAppearanceResponse {
            appearance: Some(Appearance { time_zone: time_zone.to_owned(), ..Default::default() }),
            platform_name: platform_name.to_owned(),
            ..Default::default()
        };
    }

    pub(super) fn settle(&self, invitation: &str) {
        self.0.lock().unwrap().settled.insert(invitation.to_owned());
    }

    pub(super) fn mail_calls(&self) -> usize {
        self.0.lock().unwrap().mail_calls
    }

    pub(super) fn asked(&self) -> Vec<String> {
        self.0.lock().unwrap().asked.clone()
    }

    pub(super) fn identity(&self) -> Module {
        let routes = Routes::new(ServiceAccountServiceServer::new(self.clone()));
        Module { grpc: Some(routes), public: PUBLIC, ..Module::new("identity") }
    }

    pub(super) fn organisation(&self) -> Module {
        let routes = Routes::new(PermissionServiceServer::new(self.clone()))
            .add_service(OrganisationServiceServer::new(self.clone()))
            .add_service(InvitationServiceServer::new(self.clone()));
        let public = &["/usher.organisation.v1.OrganisationService/GetAppearance"];
        Module { grpc: Some(routes), public, ..Module::new("organisation") }
    }

    fn allows(&self, check: CheckPermissionRequest) -> bool {
        let CheckPermissionRequest { subject_id, organisation_id, permission } = check;
        let allowed = &self.0.lock().unwrap().allowed;
        subject_id.is_empty() && allowed.contains(&(permission, organisation_id))
    }

    fn note<T>(&self, request: &Request<T>) {
        self.0.lock().unwrap().asked.push(authorisation(request));
    }
}

fn authorisation<T>(request: &Request<T>) -> String {
    let auth = request.metadata().get("authorization").map(|auth| auth.to_str().unwrap());
    auth.unwrap_or_default().to_owned()
}

impl PermissionService for Peers {
    async fn check_permission(
        &self,
        request: Request<CheckPermissionRequest>,
    ) -> Result<Response<CheckPermissionResponse>, Status> {
        self.note(&request);
        let allowed = self.allows(request.into_inner());
        Ok(Response::new(CheckPermissionResponse { allowed, ..Default::default() }))
    }

    async fn batch_check_permissions(
        &self,
        request: Request<BatchCheckPermissionsRequest>,
    ) -> Result<Response<BatchCheckPermissionsResponse>, Status> {
        self.note(&request);
        let checks = request.into_inner().checks.into_iter();
        let allowed = checks.map(|check| self.allows(check)).collect();
        Ok(Response::new(BatchCheckPermissionsResponse { allowed, ..Default::default() }))
    }
}

impl OrganisationService for Peers {
    async fn get_appearance(
        &self,
        _: Request<GetAppearanceRequest>,
    ) -> Result<Response<GetAppearanceResponse>, Status> {
        Ok(Response::new(self.0.lock().unwrap().appearance.clone()))
    }

    async fn get_organisation_path(
        &self,
        request: Request<GetOrganisationPathRequest>,
    ) -> Result<Response<GetOrganisationPathResponse>, Status> {
        let own = self.0.lock().unwrap().own.clone();
        assert_eq!(authorisation(&request), format!("Bearer {own}"), "in the service's own name");
        let path = self.0.lock().unwrap().paths.get(&request.into_inner().id).cloned();
        let ids = path.ok_or_else(|| Status::not_found("no such organisation"))?;
        Ok(Response::new(GetOrganisationPathResponse { ids, suspended: false }))
    }
}

impl InvitationService for Peers {
    async fn batch_get_invitation_mails(
        &self,
        request: Request<BatchGetInvitationMailsRequest>,
    ) -> Result<Response<BatchGetInvitationMailsResponse>, Status> {
        let own = self.0.lock().unwrap().own.clone();
        assert_eq!(authorisation(&request), format!("Bearer {own}"), "in the service's own name");
        let mut state = self.0.lock().unwrap();
        state.mail_calls += 1;
        let mails = request.into_inner().requests.into_iter().map(|request| {
            let GetInvitationMailRequest { invitation_id, issue, expired, reminder: _ } = request;
            let superseded = state.settled.contains(&invitation_id) || issue != 1 || expired;
            GetInvitationMailResponse { superseded, ..Default::default() }
        });
        Ok(Response::new(BatchGetInvitationMailsResponse { responses: (0..).zip(mails).collect() }))
    }
}

impl ServiceAccountService for Peers {
    async fn issue_service_token(
        &self,
        request: Request<IssueServiceTokenRequest>,
    ) -> Result<Response<IssueServiceTokenResponse>, Status> {
        assert_eq!(request.into_inner().name, "notification");
        let expires_in = Some(prost_types::Duration { seconds: 600, nanos: 0 });
        let access_token = self.0.lock().unwrap().own.clone();
        Ok(Response::new(IssueServiceTokenResponse { access_token, expires_in }))
    }
}

//! A test double of the services behind the gateway.
//!
//! It records every call. It refuses the calls that a test has chosen, and answers all others successfully.

mod access_review_service;
mod api_credential_service;
mod delivery_service;
mod device_login_service;
mod directory_service;
mod factor_service;
mod identity_service;
mod invitation_service;
mod join_link_service;
mod linked_identity_service;
mod notification_service;
mod open_id_service;
mod organisation_service;
mod provisioning;
mod social_provider_service;

use std::{
    any::{Any, TypeId},
    collections::HashMap,
    sync::{Arc, Mutex},
};

use api::{
    identity::v1::{
        self as identity, api_credential_service_server::ApiCredentialServiceServer,
        challenge_service_server::ChallengeServiceServer,
        device_login_service_server::DeviceLoginServiceServer,
        directory_service_server::DirectoryServiceServer,
        factor_service_server::FactorServiceServer,
        linked_identity_service_server::LinkedIdentityServiceServer,
        open_id_service_server::OpenIdServiceServer, scim_service_server::ScimServiceServer,
        service_account_service_server::ServiceAccountServiceServer,
        session_service_server::SessionServiceServer,
        social_provider_service_server::SocialProviderServiceServer,
        user_service_server::UserServiceServer,
        verification_service_server::VerificationServiceServer,
    },
    notification::v1::{
        self as notification, delivery_service_server::DeliveryServiceServer,
        sender_service_server::SenderServiceServer,
        suppression_service_server::SuppressionServiceServer,
        template_service_server::TemplateServiceServer,
    },
    organisation::v1::{
        self as organisation, access_request_service_server::AccessRequestServiceServer,
        access_review_service_server::AccessReviewServiceServer,
        application_service_server::ApplicationServiceServer,
        audit_service_server::AuditServiceServer, change_service_server::ChangeServiceServer,
        group_mapping_service_server::GroupMappingServiceServer,
        group_service_server::GroupServiceServer,
        invitation_import_service_server::InvitationImportServiceServer,
        invitation_service_server::InvitationServiceServer,
        join_link_service_server::JoinLinkServiceServer,
        membership_service_server::MembershipServiceServer,
        onboarding_service_server::OnboardingServiceServer,
        organisation_service_server::OrganisationServiceServer,
        permission_service_server::PermissionServiceServer, role_service_server::RoleServiceServer,
        root_deletion_service_server::RootDeletionServiceServer,
    },
};
use axum::Router;
use identity::{User, UserStatus};
use organisation::{
    AccessRequest, AccessRequestState, Invitation, InvitationImport, InvitationState,
};
use tokio::net::TcpListener;
use tonic::{
    Request, Response, Status,
    transport::{Server, server::TcpIncoming},
};

use super::gateway;

/// Implements a service whose methods keep the request and return a fixed response. With `as services`, a
/// response can depend on what the test has set.
macro_rules! answering {
    ($service:ident { $($method:tt)* }) => { answering!($service as services { $($method)* }); };
    ($service:ident as $services:ident { $($method:ident($request:ident) -> $response:ident = $answer:expr;)* }) => {
        impl $service for FakeServices {
            $(async fn $method(
                &self,
                request: Request<$request>,
            ) -> Result<Response<$response>, Status> {
                let $services = self;
                $services.keep(stringify!($method), request)?;
                Ok(Response::new($answer))
            })*
        }
    };
}

use answering;

/// A gateway with a test double in place of its services.
pub(super) struct Double {
    pub gateway: Router,
    /// The URL of the test double.
    pub url: String,
    world: FakeServices,
}

#[derive(Clone, Default)]
struct FakeServices(Arc<Mutex<State>>);

#[derive(Default)]
struct State {
    invitation: Invitation,
    organisation: String,
    /// The user of every answer: the invitee, and the signed-in person.
    user: User,
    refusals: HashMap<&'static str, Status>,
    /// True if a check of one permission answers that the caller lacks it, and resources allow nothing.
    denies: bool,
    is_archived: bool,
    /// The platform's message, if the organisation is suspended.
    suspension: Option<&'static str>,
    /// The name and the branding of the platform.
    appearance: organisation::GetAppearanceResponse,
    overview: organisation::GetOrganisationOverviewResponse,
    tasks: organisation::GetOwnTasksResponse,
    /// The translation that the English override of an email hides.
    hidden_source: &'static str,
    calls: Vec<String>,
    /// The last request of each type that was kept whole, for tests that look at all its fields.
    asked: HashMap<TypeId, Box<dyn Any + Send>>,
    /// The number of access requests that wait for the caller.
    waiting: i32,
    created: Vec<organisation::CreateInvitationRequest>,
    link: Link,
    access_request: AccessRequest,
    /// The keys of the roles that a list has.
    roles: Vec<&'static str>,
    /// The permissions of the caller at every organisation.
    permissions: Vec<&'static str>,
    history: organisation::ListAuditRecordsResponse,
    /// The filter of the last call that read the audit log.
    history_filter: organisation::AuditFilter,
    import: InvitationImport,
    review: Option<organisation::AccessReview>,
    review_items: Vec<organisation::AccessReviewItem>,
    /// The number of entries in the lists of organisations and of access to an application.
    entries: usize,
    /// The sender of the emails of every organisation.
    sender: notification::GetSenderResponse,
    authorisation: identity::AuthoriseResponse,
    logout: identity::CheckLogoutResponse,
    person: Person,
    challenge: identity::FactorChallenge,
    sign_in_options: identity::FindDirectoryResponse,
    social_sign_in: identity::SocialSignIn,
    /// The member in lists and on their page, instead of Grace.
    member: Option<organisation::Membership>,
    directory: identity::Directory,
    conflicts: identity::ListDirectoryConflictsResponse,
    vouchable: identity::ListVouchableAccountsResponse,
    /// True if a move disables the group mapping, and ends the membership of a service account.
    has_left_root: bool,
}

/// What staff read about a person.
#[derive(Clone, Default)]
pub(super) struct Person {
    /// The account. Without one, it is that of the signed-in person.
    pub user: Option<User>,
    pub has_work_address: bool,
    pub sign_in: identity::SignInStatus,
    pub diagnoses: Vec<organisation::Diagnosis>,
    pub factors: identity::ListFactorsResponse,
    /// Without them, the person is a member of ABC Holdings.
    pub memberships: Option<organisation::ListSubjectMembershipsResponse>,
}

/// The details of an invitation's link that are not part of the invitation.
#[derive(Clone, Default)]
pub(super) struct Link {
    pub application: &'static str,
    pub redirect_url: &'static str,
    pub inviter: &'static str,
}

impl Double {
    /// Starts a gateway and its test double.
    ///
    /// The link `/invitations/t1` belongs to a pending invitation of a person who has not enrolled.
    pub async fn start() -> Self {
        let world = FakeServices::default();
        {
            let mut state = world.0.lock().unwrap();
            state.organisation = "ABC Holdings".to_owned();
            state.user = User {
                id: "u1".to_owned(),
                email: "ada@example.com".to_owned(),
                status: UserStatus::Invited.into(),
                ..User::default()
            };
            state.roles = vec!["teacher"];
            state.entries = 1;
            state.sender = notification::GetSenderResponse {
                sender: notification_service::sender(),
                origin: notification::Origin::Organisation.into(),
                etag: "v1".to_owned(),
                ..Default::default()
            };
            state.permissions = vec![
                "organisations.read",
                "members.read",
                "members.update",
                "members.suspend",
                "invitations.read",
                "invitations.create",
                "invitations.update",
                "invitations.reissue",
                "invitations.revoke",
            ];
            state.history = organisation::ListAuditRecordsResponse {
                records: vec![organisation::AuditRecord {
                    id: "h1".to_owned(),
                    actor_kind: organisation::ActorKind::Usher.into(),
                    hash: vec![0, 1, 2],
                    ..Default::default()
                }],
                next_page_token: "next".to_owned(),
                ..Default::default()
            };
            state.access_request = AccessRequest {
                id: "q1".to_owned(),
                organisation_id: "o1".to_owned(),
                organisation_display_name: "ABC Holdings".to_owned(),
                roles: vec!["teacher".to_owned()],
                state: AccessRequestState::Approved.into(),
                ..AccessRequest::default()
            };
            state.invitation = Invitation {
                id: "i1".to_owned(),
                organisation_id: "o1".to_owned(),
                email: "ada@example.com".to_owned(),
                display_name: "Ada".to_owned(),
                roles: vec!["approver".to_owned(), "user".to_owned()],
                state: InvitationState::Pending.into(),
                etag: "3".to_owned(),
                invitee_id: "u1".to_owned(),
                expires_at: Some(prost_types::Timestamp { seconds: 1_779_984_720, nanos: 0 }),
                ..Invitation::default()
            };
        }
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let server = Server::builder()
            .add_service(UserServiceServer::new(world.clone()))
            .add_service(SessionServiceServer::new(world.clone()))
            .add_service(SocialProviderServiceServer::new(world.clone()))
            .add_service(ChallengeServiceServer::new(world.clone()))
            .add_service(ApiCredentialServiceServer::new(world.clone()))
            .add_service(DeviceLoginServiceServer::new(world.clone()))
            .add_service(ServiceAccountServiceServer::new(world.clone()))
            .add_service(VerificationServiceServer::new(world.clone()))
            .add_service(FactorServiceServer::new(world.clone()))
            .add_service(LinkedIdentityServiceServer::new(world.clone()))
            .add_service(DirectoryServiceServer::new(world.clone()))
            .add_service(ScimServiceServer::new(world.clone()))
            .add_service(GroupServiceServer::new(world.clone()))
            .add_service(GroupMappingServiceServer::new(world.clone()))
            .add_service(OpenIdServiceServer::new(world.clone()))
            .add_service(InvitationServiceServer::new(world.clone()))
            .add_service(InvitationImportServiceServer::new(world.clone()))
            .add_service(OrganisationServiceServer::new(world.clone()))
            .add_service(MembershipServiceServer::new(world.clone()))
            .add_service(RootDeletionServiceServer::new(world.clone()))
            .add_service(RoleServiceServer::new(world.clone()))
            .add_service(PermissionServiceServer::new(world.clone()))
            .add_service(AccessRequestServiceServer::new(world.clone()))
            .add_service(AccessReviewServiceServer::new(world.clone()))
            .add_service(JoinLinkServiceServer::new(world.clone()))
            .add_service(ApplicationServiceServer::new(world.clone()))
            .add_service(AuditServiceServer::new(world.clone()))
            .add_service(ChangeServiceServer::new(world.clone()))
            .add_service(OnboardingServiceServer::new(world.clone()))
            .add_service(TemplateServiceServer::new(world.clone()))
            .add_service(SenderServiceServer::new(world.clone()))
            .add_service(DeliveryServiceServer::new(world.clone()))
            .add_service(SuppressionServiceServer::new(world.clone()));
        tokio::spawn(server.serve_with_incoming(TcpIncoming::from(listener)));
        let gateway = gateway(&[
            ("identity_url", &url),
            ("organisation_url", &url),
            ("notification_url", &url),
        ]);
        Self { gateway, url, world }
    }

    /// Refuses an RPC, or every invitation to an address.
    pub fn refuse(&self, rpc: &'static str, status: Status) {
        self.world.0.lock().unwrap().refusals.insert(rpc, status);
    }

    pub fn archive(&self) {
        self.world.0.lock().unwrap().is_archived = true;
    }

    pub fn suspend(&self, message: &'static str) {
        self.world.0.lock().unwrap().suspension = Some(message);
    }

    pub fn deny_permissions(&self) {
        self.world.0.lock().unwrap().denies = true;
    }

    pub fn permissions_are(&self, permissions: &[&'static str]) {
        self.world.0.lock().unwrap().permissions = permissions.to_vec();
    }

    pub fn platform_is(&self, appearance: organisation::GetAppearanceResponse) {
        self.world.0.lock().unwrap().appearance = appearance;
    }

    pub fn requests_wait(&self, number: i32) {
        self.world.0.lock().unwrap().waiting = number;
    }

    pub fn invitee_is(&self, status: UserStatus) {
        self.change_user(|user| user.set_status(status));
    }

    pub fn change_user(&self, change: impl FnOnce(&mut User)) {
        change(&mut self.world.0.lock().unwrap().user);
    }

    pub fn change_person(&self, change: impl FnOnce(&mut Person)) {
        change(&mut self.world.0.lock().unwrap().person);
    }

    pub fn challenge_is(&self, challenge: identity::FactorChallenge) {
        self.world.0.lock().unwrap().challenge = challenge;
    }

    pub fn member_is(&self, member: organisation::Membership) {
        self.world.0.lock().unwrap().member = Some(member);
    }

    pub fn change_directory(&self, change: impl FnOnce(&mut identity::Directory)) {
        change(&mut self.world.0.lock().unwrap().directory);
    }

    /// Gives every address a directory with this name.
    pub fn directory_is_found(&self, name: &str) {
        let options = &mut self.world.0.lock().unwrap().sign_in_options;
        options.display_name = name.to_owned();
        options.has_directories = true;
    }

    pub fn conflicts_are(&self, conflicts: Vec<identity::DirectoryConflict>, next: &str) {
        self.world.0.lock().unwrap().conflicts = identity::ListDirectoryConflictsResponse {
            conflicts,
            next_page_token: next.to_owned(),
        };
    }

    pub fn vouchable_are(&self, accounts: Vec<identity::VouchableAccount>, next: &str) {
        self.world.0.lock().unwrap().vouchable =
            identity::ListVouchableAccountsResponse { accounts, next_page_token: next.to_owned() };
    }

    pub fn leave_root(&self) {
        self.world.0.lock().unwrap().has_left_root = true;
    }

    pub fn invitation_is(&self, state: InvitationState) {
        self.world.0.lock().unwrap().invitation.state = state.into();
    }

    pub fn names_are(&self, organisation: &str, invitee: &str) {
        let mut state = self.world.0.lock().unwrap();
        state.organisation = organisation.to_owned();
        state.invitation.display_name = invitee.to_owned();
    }

    pub fn link_tells(&self, link: Link) {
        self.world.0.lock().unwrap().link = link;
    }

    pub fn import_is(&self, import: InvitationImport) {
        self.world.0.lock().unwrap().import = import;
    }

    pub fn review_is(&self, review: organisation::AccessReview) {
        self.world.0.lock().unwrap().review = Some(review);
    }

    pub fn review_items_are(&self, items: Vec<organisation::AccessReviewItem>) {
        self.world.0.lock().unwrap().review_items = items;
    }

    pub fn roles_are(&self, keys: &[&'static str]) {
        self.world.0.lock().unwrap().roles = keys.to_vec();
    }

    pub fn lists_have(&self, entries: usize) {
        self.world.0.lock().unwrap().entries = entries;
    }

    pub fn sender_is(&self, sender: notification::GetSenderResponse) {
        self.world.0.lock().unwrap().sender = sender;
    }

    /// Sets what follows the request of the application Payroll to sign a person in.
    pub fn authorisation_is(&self, next: identity::authorise_response::Next) {
        self.world.0.lock().unwrap().authorisation = identity::AuthoriseResponse {
            application_display_name: "Payroll".to_owned(),
            next: Some(next),
            ..Default::default()
        };
    }

    pub fn logout_is(&self, logout: identity::CheckLogoutResponse) {
        self.world.0.lock().unwrap().logout = logout;
    }

    pub fn overview_is(&self, overview: organisation::GetOrganisationOverviewResponse) {
        self.world.0.lock().unwrap().overview = overview;
    }

    pub fn tasks_are(&self, tasks: organisation::GetOwnTasksResponse) {
        self.world.0.lock().unwrap().tasks = tasks;
    }

    pub fn history_is(&self, history: organisation::ListAuditRecordsResponse) {
        self.world.0.lock().unwrap().history = history;
    }

    pub fn history_filter(&self) -> organisation::AuditFilter {
        self.world.0.lock().unwrap().history_filter.clone()
    }

    pub fn change_request(&self, change: impl FnOnce(&mut AccessRequest)) {
        change(&mut self.world.0.lock().unwrap().access_request);
    }

    pub fn change(&self, change: impl FnOnce(&mut Invitation)) {
        change(&mut self.world.0.lock().unwrap().invitation);
    }

    /// Takes the last request of this type.
    #[track_caller]
    pub fn last_request<T: 'static>(&self) -> T {
        let asked = self.world.0.lock().unwrap().asked.remove(&TypeId::of::<T>());
        *asked.expect("no request of this type was kept").downcast().unwrap()
    }

    /// Takes the requests that have created invitations so far, or have tried to.
    pub fn created(&self) -> Vec<organisation::CreateInvitationRequest> {
        std::mem::take(&mut self.world.0.lock().unwrap().created)
    }

    /// Takes the list of calls so far, in their order.
    pub fn calls(&self) -> Vec<String> {
        std::mem::take(&mut self.world.0.lock().unwrap().calls)
    }
}

impl FakeServices {
    /// Records a call and its token, and refuses it if the test has chosen that.
    fn note<T: 'static>(
        &self,
        rpc: &'static str,
        what: &str,
        request: &Request<T>,
    ) -> Result<(), Status> {
        let token = request.metadata().get("authorization");
        let token = token.map(|token| token.to_str().unwrap().trim_start_matches("Bearer "));
        assert!(request.metadata().contains_key("grpc-timeout"), "every call has a deadline");
        let mut state = self.0.lock().unwrap();
        let whose = token.map(|token| format!(" as {token}")).unwrap_or_default();
        let what = if what.is_empty() { String::new() } else { format!(" {what}") };
        if !is_for_bar(request.get_ref()) {
            state.calls.push(format!("{rpc}{what}{whose}"));
        }
        match state.refusals.get(rpc) {
            Some(status) => Err(status.clone()),
            None => Ok(()),
        }
    }

    /// Records a call and keeps its request, and refuses it if the test has chosen that.
    fn keep<T: Send + 'static>(
        &self,
        rpc: &'static str,
        request: Request<T>,
    ) -> Result<(), Status> {
        self.note(rpc, "", &request)?;
        if !is_for_bar(request.get_ref()) {
            self.remember(request.into_inner());
        }
        Ok(())
    }

    fn remember<T: Send + 'static>(&self, request: T) {
        self.0.lock().unwrap().asked.insert(TypeId::of::<T>(), Box::new(request));
    }

    /// Returns the last request of this type, for an answer that depends on it.
    fn kept<T: Clone + 'static>(&self) -> T {
        self.0.lock().unwrap().asked[&TypeId::of::<T>()].downcast_ref::<T>().unwrap().clone()
    }

    /// Returns as many copies of an entry as a list has.
    fn repeat<T: Clone>(&self, entry: Option<T>) -> Vec<T> {
        entry.into_iter().cycle().take(self.0.lock().unwrap().entries).collect()
    }

    fn invitation(&self) -> Option<Invitation> {
        let invitation = self.0.lock().unwrap().invitation.clone();
        let is_allowed = !self.0.lock().unwrap().denies;
        let is_pending = invitation.state() == InvitationState::Pending;
        Some(Invitation {
            role_display_names: invitation.roles.clone(),
            may_update: is_allowed && is_pending,
            may_reissue: is_allowed
                && (is_pending || invitation.state() == InvitationState::Expired),
            ..invitation
        })
    }

    fn access_request(&self) -> Option<AccessRequest> {
        let request = self.0.lock().unwrap().access_request.clone();
        Some(AccessRequest { role_display_names: request.roles.clone(), ..request })
    }

    fn challenge(&self) -> Option<identity::FactorChallenge> {
        Some(self.0.lock().unwrap().challenge.clone())
    }

    fn directory(&self) -> Option<identity::Directory> {
        Some(self.0.lock().unwrap().directory.clone())
    }

    fn has_left_root(&self) -> bool {
        self.0.lock().unwrap().has_left_root
    }

    fn member(&self) -> Option<organisation::Membership> {
        self.0.lock().unwrap().member.clone()
    }

    fn person(&self) -> Person {
        self.0.lock().unwrap().person.clone()
    }

    fn user(&self) -> Option<User> {
        Some(self.0.lock().unwrap().user.clone())
    }
}

/// Returns true for the calls of the navbar, the branding and the SSO lookup. They run beside the calls of the page, so
/// tests would find them at random places.
fn is_for_bar(request: &dyn Any) -> bool {
    let lists = request.downcast_ref::<organisation::ListOrganisationsRequest>();
    let counts = request.downcast_ref::<organisation::ListAccessRequestsRequest>();
    let checks = request.downcast_ref::<organisation::CheckPermissionRequest>();
    let invited = request.downcast_ref::<organisation::ListInvitationsRequest>();
    checks
        .is_some_and(|it| ["organisations.create", "organisations.read"].contains(&&*it.permission))
        || invited.is_some_and(|it| {
            it.only_total
                && it.inviter_id.is_empty()
                && it.states == [i32::from(organisation::InvitationState::Pending)]
                && it.delivery_states.is_empty()
                && it.order_by.is_empty()
        })
        || request.is::<organisation::GetAppearanceRequest>()
        || request.is::<api::identity::v1::FindDirectoryRequest>()
        || lists.is_some_and(|it| it.page_size == 7)
        || counts.is_some_and(|it| it.decidable && it.page_size == 1)
}

type Answer<T> = Result<Response<T>, Status>;

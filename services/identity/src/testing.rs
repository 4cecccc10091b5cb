//! The setup of the tests: the service as production starts it, and callers with tokens.

use std::sync::{Arc, MutexGuard};

use api::identity::v1::{
    CreateSessionRequest, CreateSessionResponse, Device, GetSignInStatusRequest,
    ListSignInsRequest, ListUsersRequest, SignIn, SignInStatus, UpdateServiceAccountRequest,
    api_credential_service_client::ApiCredentialServiceClient,
    challenge_service_client::ChallengeServiceClient, copy_service_client::CopyServiceClient,
    device_login_service_client::DeviceLoginServiceClient,
    directory_service_client::DirectoryServiceClient, factor_service_client::FactorServiceClient,
    linked_identity_service_client::LinkedIdentityServiceClient,
    open_id_service_client::OpenIdServiceClient, scim_service_client::ScimServiceClient,
    service_account_service_client::ServiceAccountServiceClient,
    session_service_client::SessionServiceClient, user_service_client::UserServiceClient,
    verification_service_client::VerificationServiceClient,
};
use api::operations::v1::purge_service_client::PurgeServiceClient;
use api::operations::v1::resource_key_service_client::ResourceKeyServiceClient;
use db::Database;
use kernel::{Duration, Uuid};
use organisations::{FakeOrganisations, Organisations};
use service::{Claims, Module};
use testkit::{Connection, Served, TestInfra};
use tonic::{Status, transport::Channel};
use tonic_types::StatusExt as _;

mod clients;
mod directories;
mod groups;
mod organisations;
mod sign_in_methods;
mod social_providers;

pub(crate) use clients::FakeClient;
pub(crate) use directories::{STAFF, staff};

/// Returns the request that disables or enables a service account.
pub(crate) fn disabling(id: &str, disabled: bool) -> UpdateServiceAccountRequest {
    let update_mask = Some(prost_types::FieldMask { paths: vec!["disabled".to_owned()] });
    UpdateServiceAccountRequest { id: id.to_owned(), disabled, update_mask, etag: String::new() }
}

/// The running service, and everything that a test needs around it.
pub(crate) struct TestService {
    pub(crate) test_infra: TestInfra,
    served: Served,
    /// The service's own tables.
    pub database: Database,
    organisations: FakeOrganisations,
    _organisation: Served,
}

impl TestService {
    pub(crate) async fn set(test_infra: TestInfra) -> Self {
        Self::set_with(test_infra, |_| {}).await
    }

    /// A service that removes no unused accounts by itself, for tests that do it at a chosen moment.
    pub(crate) async fn without_jobs(test_infra: TestInfra) -> Self {
        Self::set_with(test_infra, |module| module.timers.retain(|it| !it.is_hourly())).await
    }

    /// A service without any timer, for tests that run one step by step.
    pub(crate) async fn without_timers(test_infra: TestInfra) -> Self {
        Self::set_with(test_infra, |module| module.timers.clear()).await
    }

    async fn set_with(mut test_infra: TestInfra, change: impl FnOnce(&mut Module)) -> Self {
        let organisations = FakeOrganisations::default();
        let routes = organisations.routes();
        let public = &[
            "/usher.organisation.v1.InvitationService/InspectInvitationLink",
            "/usher.organisation.v1.OrganisationService/GetAppearance",
        ];
        let organisation = Module { grpc: Some(routes), public, ..Module::new("organisation") };
        let organisation = test_infra.serve(organisation).await;
        Arc::make_mut(&mut test_infra.infra.settings).organisation_url = organisation.url.clone();
        test_infra.migrate("identity", crate::migrate).await;
        let (mut module, _owner) = crate::build(&test_infra.infra).await.unwrap();
        change(&mut module);
        let database = module.database.clone().unwrap();
        let served = test_infra.serve(module).await;
        Self { test_infra, served, database, organisations, _organisation: organisation }
    }

    /// Builds the service once more, as a restart does. That updates the accounts of the other services.
    pub(crate) async fn start_again(&self) {
        crate::build(&self.test_infra.infra).await.unwrap();
    }

    /// A new identifier, which no row has.
    pub(crate) fn new_id(&self) -> Uuid {
        self.test_infra.infra.clock.new_id()
    }

    /// A caller whose token is that of a service account with these scopes.
    pub(crate) fn account(&self, scopes: &str) -> Caller {
        Caller(self.served.connection(&self.test_infra.service_token(scopes)))
    }

    /// A caller whose token is that of this service account with these scopes.
    pub(crate) fn account_of(&self, id: Uuid, scopes: &str) -> Caller {
        let (name, clock) = ("portal".to_owned(), &self.test_infra.infra.clock);
        let claims = Claims::service(id, name, scopes.to_owned(), None, clock.new_id());
        Caller(self.served.connection(&self.test_infra.sign(claims)))
    }

    /// What the organisation service answers.
    pub(crate) fn organisations(&self) -> MutexGuard<'_, Organisations> {
        self.organisations.state()
    }

    /// A caller whose token is that of a signed-in person.
    pub(crate) fn person(&self) -> Caller {
        Caller(self.served.connection(&self.test_infra.person_token(self.new_id())))
    }

    /// A caller with this access token.
    pub(crate) fn caller(&self, access_token: &str) -> Caller {
        Caller(self.served.connection(access_token))
    }

    /// A signed-in person who may manage the accounts of others.
    pub(crate) fn manager(&self) -> Caller {
        let id = self.new_id();
        self.organisations.state().managers.insert(id);
        Caller(self.served.connection(&self.test_infra.person_token(id)))
    }

    /// A signed-in person who has `users.support`, and no other permission.
    pub(crate) fn helpdesk(&self) -> Caller {
        let id = self.new_id();
        self.organisations.state().helpdesk.insert(id);
        Caller(self.served.connection(&self.test_infra.person_token(id)))
    }

    /// Signs a person in with a browser.
    pub(crate) async fn sign_in(
        &self,
        (email, password): (&str, &str),
    ) -> Result<CreateSessionResponse, Status> {
        let request = CreateSessionRequest {
            email: email.to_owned(),
            password: password.to_owned(),
            device: Some(Device { is_browser: true, ..Default::default() }),
        };
        Ok(self.sessions().create_session(request).await?.into_inner())
    }

    /// Waits until the sign-in history of a user has this many attempts. Returns it, the newest first.
    pub(crate) async fn sign_ins(&self, user_id: &str, attempts: i32) -> Vec<SignIn> {
        let request = ListSignInsRequest { user_id: user_id.to_owned(), ..Default::default() };
        let helpdesk = self.helpdesk();
        testkit::eventually("the sign-ins are written", async || {
            let found = helpdesk.sessions().list_sign_ins(request.clone()).await.unwrap();
            let found = found.into_inner().sign_ins;
            (found.iter().map(|it| it.attempts).sum::<i32>() >= attempts).then_some(found)
        })
        .await
    }

    /// What keeps a user from signing in, as the help desk reads it.
    pub(crate) async fn sign_in_status(&self, id: &str) -> SignInStatus {
        let request = GetSignInStatusRequest { id: id.to_owned(), ..Default::default() };
        let answer = self.helpdesk().users().get_sign_in_status(request).await.unwrap();
        answer.into_inner().sign_in_status.unwrap()
    }

    /// The identifier of the user with this address.
    pub(crate) async fn id_of(&self, email: &str) -> String {
        let request = ListUsersRequest { query: email.to_owned(), ..Default::default() };
        let found = self.helpdesk().users().list_users(request).await.unwrap();
        found.into_inner().users.remove(0).id
    }

    /// Moves the clock forward.
    pub(crate) fn pass(&self, time: Duration) {
        self.test_infra.clock.advance(time);
    }

    /// A client for emailed links, which need no token.
    pub(crate) fn links(&self) -> ChallengeServiceClient<Channel> {
        ChallengeServiceClient::new(self.served.channel.clone())
    }

    /// A client for the calls of applications, which need no token.
    pub(crate) fn open_id(&self) -> OpenIdServiceClient<Channel> {
        OpenIdServiceClient::new(self.served.channel.clone())
    }

    /// A client for device logins, which needs no token.
    pub(crate) fn device_logins(&self) -> DeviceLoginServiceClient<Channel> {
        DeviceLoginServiceClient::new(self.served.channel.clone())
    }

    /// A client for the challenges of second factors, which need no access token.
    pub(crate) fn factors(&self) -> FactorServiceClient<Channel> {
        FactorServiceClient::new(self.served.channel.clone())
    }

    /// A client for SCIM requests, which need no access token.
    pub(crate) fn scim(&self) -> ScimServiceClient<Channel> {
        ScimServiceClient::new(self.served.channel.clone())
    }

    /// A client for sign-in, which needs no token.
    pub(crate) fn sessions(&self) -> SessionServiceClient<Channel> {
        SessionServiceClient::new(self.served.channel.clone())
    }
}

/// The email address and the password of the platform owner.
pub(crate) const OWNER: (&str, &str) = ("owner@example.com", "an owner's long password");

/// A caller with a token.
pub(crate) struct Caller(Connection);

impl Caller {
    pub(crate) fn users(&self) -> UserServiceClient<Connection> {
        UserServiceClient::new(self.0.clone())
    }

    pub(crate) fn sessions(&self) -> SessionServiceClient<Connection> {
        SessionServiceClient::new(self.0.clone())
    }

    pub(crate) fn device_logins(&self) -> DeviceLoginServiceClient<Connection> {
        DeviceLoginServiceClient::new(self.0.clone())
    }

    pub(crate) fn resource_keys(&self) -> ResourceKeyServiceClient<Connection> {
        ResourceKeyServiceClient::new(self.0.clone())
    }

    pub(crate) fn directories(&self) -> DirectoryServiceClient<Connection> {
        DirectoryServiceClient::new(self.0.clone())
    }

    pub(crate) fn scim(&self) -> ScimServiceClient<Connection> {
        ScimServiceClient::new(self.0.clone())
    }

    pub(crate) fn factors(&self) -> FactorServiceClient<Connection> {
        FactorServiceClient::new(self.0.clone())
    }

    pub(crate) fn linked_identities(&self) -> LinkedIdentityServiceClient<Connection> {
        LinkedIdentityServiceClient::new(self.0.clone())
    }

    pub(crate) fn purge(&self) -> PurgeServiceClient<Connection> {
        PurgeServiceClient::new(self.0.clone())
    }

    pub(crate) fn copies(&self) -> CopyServiceClient<Connection> {
        CopyServiceClient::new(self.0.clone())
    }

    pub(crate) fn verifications(&self) -> VerificationServiceClient<Connection> {
        VerificationServiceClient::new(self.0.clone())
    }

    pub(crate) fn open_id(&self) -> OpenIdServiceClient<Connection> {
        OpenIdServiceClient::new(self.0.clone())
    }

    pub(crate) fn links(&self) -> ChallengeServiceClient<Connection> {
        ChallengeServiceClient::new(self.0.clone())
    }

    pub(crate) fn api_credentials(&self) -> ApiCredentialServiceClient<Connection> {
        ApiCredentialServiceClient::new(self.0.clone())
    }

    pub(crate) fn service_accounts(&self) -> ServiceAccountServiceClient<Connection> {
        ServiceAccountServiceClient::new(self.0.clone())
    }
}

/// Returns the display name, the given name and the family name.
pub(crate) fn names(user: &api::identity::v1::User) -> [&str; 3] {
    [&user.display_name, &user.given_name, &user.family_name]
}

/// The reason of an error, or its code if it has no reason. `OK` if there is no error.
pub(crate) fn reason<T>(answer: Result<T, Status>) -> String {
    let Err(status) = answer else { return "OK".to_owned() };
    let info = status.get_details_error_info();
    info.map_or_else(|| format!("{:?}", status.code()), |info| info.reason)
}

/// One value in the metadata of an error.
pub(crate) fn metadata<T>(answer: Result<T, Status>, key: &str) -> Option<String> {
    answer.err()?.get_details_error_info()?.metadata.remove(key)
}

/// The fields that an error reports as invalid.
pub(crate) fn violations<T>(answer: Result<T, Status>) -> Vec<String> {
    let Err(status) = answer else { return Vec::new() };
    let violations = status.get_details_bad_request().map(|request| request.field_violations);
    violations.unwrap_or_default().into_iter().map(|violation| violation.field).collect()
}

/// Writes the digits of a code in the script that has this zero.
pub(crate) fn in_script(code: &str, zero: char) -> String {
    let digit = |c| ('0'..='9').zip(zero..).find(|(ascii, _)| *ascii == c).map_or(c, |it| it.1);
    code.chars().map(digit).collect()
}

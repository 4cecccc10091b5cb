use std::{
    collections::HashMap,
    sync::{
        Arc, Mutex,
        atomic::{AtomicBool, Ordering},
    },
};

use api::identity::v1::{
    service_account_service_server::ServiceAccountService, user_service_server::UserService, *,
};
use api::operations::v1::{
    AccountUsage, PurgeAccountRequest, PurgeAccountResponse, PurgeOrganisationsRequest,
    PurgeOrganisationsResponse, purge_service_server::PurgeService,
};
use kernel::{Clock, PersonName, Uuid};
use service::{ACCESS_TOKEN_SECONDS, Claims, Signer};
use tonic::{Request, Response, Status};

/// A small identity service with the RPCs that this service calls.
#[derive(Clone)]
pub(super) struct Accounts {
    pub clock: Clock,
    pub signer: Signer,
    /// The users by address.
    pub users: Arc<Mutex<HashMap<String, User>>>,
    /// The addresses at work domains, with the last SSO sign-in that has verified each.
    pub work_addresses: Arc<Mutex<HashMap<String, Option<kernel::Time>>>>,
    /// The names that were proposed to users.
    pub proposed_names: Arc<Mutex<Vec<String>>>,
    pub reserved_client_ids: Arc<Mutex<Vec<String>>>,
    /// The service accounts by identifier.
    pub services: Arc<Mutex<HashMap<String, ServiceAccount>>>,
    /// False at first, so that the timer copies no sign-ins behind the back of a test.
    pub answers_batches: Arc<AtomicBool>,
    /// `None` at first, so that no full sync runs behind the back of a test.
    pub directories: Arc<Mutex<Option<Vec<DirectoryState>>>>,
    /// The user whom `GetUser` fails to read, or the user or organisation whose purge fails.
    pub failing_id: Arc<Mutex<Uuid>>,
    /// The identifiers of all purges so far.
    pub purged: Arc<Mutex<Vec<String>>>,
    /// The applications that each user has signed in to.
    pub used_applications: Arc<Mutex<HashMap<String, Vec<String>>>>,
    /// True if the RPCs that call [`Self::require_routed`] answer `UNIMPLEMENTED`, as a wrong URL does.
    pub is_misrouted: Arc<AtomicBool>,
}

impl Accounts {
    /// Returns the identifier of an address's account, and lets the account sign in from now on.
    pub fn enrolled(&self, email: &str) -> Uuid {
        let mut users = self.users.lock().unwrap();
        let user = users.entry(email.to_owned()).or_insert_with(|| self.new_user(email));
        user.set_status(UserStatus::Active);
        user.id.parse().unwrap()
    }

    /// Returns the account of an address, or creates one.
    fn account(&self, email: &str) -> User {
        let mut users = self.users.lock().unwrap();
        users.entry(email.to_owned()).or_insert_with(|| self.new_user(email)).clone()
    }

    fn require_routed(&self) -> Result<(), Status> {
        if self.is_misrouted.load(Ordering::SeqCst) {
            return Err(Status::unimplemented("not in this test"));
        }
        Ok(())
    }

    fn usage(&self) -> Vec<AccountUsage> {
        let used = self.used_applications.lock().unwrap();
        let describe = |user: User| AccountUsage {
            has_enrolled: user.status() != UserStatus::Invited,
            application_ids: used.get(&user.id).cloned().unwrap_or_default(),
            user_id: user.id,
            updated_at: user.updated_at,
            sign_up_application_id: user.sign_up.unwrap_or_default().application_id,
            provisioned_by_id: user.provisioned_by_id,
        };
        self.users.lock().unwrap().values().cloned().map(describe).collect()
    }

    fn new_user(&self, email: &str) -> User {
        User {
            id: self.clock.new_id().to_string(),
            email: email.to_owned(),
            display_name: email.split('@').next().unwrap_or_default().to_owned(),
            status: UserStatus::Invited.into(),
            ..Default::default()
        }
    }
}

impl UserService for Accounts {
    async fn get_user(
        &self,
        request: Request<GetUserRequest>,
    ) -> Result<Response<GetUserResponse>, Status> {
        let GetUserRequest { id, show_email_doubt } = request.into_inner();
        if self.failing_id.lock().unwrap().to_string() == id {
            return Err(Status::internal("in this test"));
        }
        let users = self.users.lock().unwrap();
        let user = users.values().find(|user| user.id == id).cloned();
        let user = user.ok_or_else(|| Status::not_found("no such user"))?;
        let work = self.work_addresses.lock().unwrap().get(&user.email).copied();
        Ok(Response::new(GetUserResponse {
            user: Some(user),
            is_email_in_doubt: show_email_doubt.then_some(work.is_some()),
            email_verified_at: work.flatten().map(api::timestamp),
        }))
    }

    async fn get_sign_in_status(
        &self,
        _: Request<GetSignInStatusRequest>,
    ) -> Result<Response<GetSignInStatusResponse>, Status> {
        Ok(Response::new(GetSignInStatusResponse::default()))
    }

    async fn batch_get_users(
        &self,
        request: Request<BatchGetUsersRequest>,
    ) -> Result<Response<BatchGetUsersResponse>, Status> {
        if !self.answers_batches.load(Ordering::SeqCst) {
            return Err(Status::unimplemented("not in this test"));
        }
        let users = self.users.lock().unwrap();
        let responses = (0..).zip(request.into_inner().requests).filter_map(|(index, asked)| {
            let user = users.values().find(|user| user.id == asked.id)?.clone();
            Some((index, GetUserResponse { user: Some(user), ..Default::default() }))
        });
        Ok(Response::new(BatchGetUsersResponse { responses: responses.collect() }))
    }

    async fn create_invited_user(
        &self,
        request: Request<CreateInvitedUserRequest>,
    ) -> Result<Response<CreateInvitedUserResponse>, Status> {
        let user = Some(self.account(&request.into_inner().email));
        Ok(Response::new(CreateInvitedUserResponse { user }))
    }

    async fn rename_invited_user(
        &self,
        request: Request<RenameInvitedUserRequest>,
    ) -> Result<Response<RenameInvitedUserResponse>, Status> {
        let RenameInvitedUserRequest { id, display_name } = request.into_inner();
        let mut users = self.users.lock().unwrap();
        let user = users.values_mut().find(|it| it.id == id);
        if let Some(user) = user.filter(|it| it.status() == UserStatus::Invited) {
            user.display_name = display_name;
        }
        Ok(Response::new(RenameInvitedUserResponse {}))
    }

    async fn batch_create_invited_users(
        &self,
        request: Request<BatchCreateInvitedUsersRequest>,
    ) -> Result<Response<BatchCreateInvitedUsersResponse>, Status> {
        let requests = request.into_inner().requests;
        let users = requests.iter().map(|it| self.account(&it.email)).collect();
        Ok(Response::new(BatchCreateInvitedUsersResponse { users }))
    }
}

impl challenge_service_server::ChallengeService for Accounts {
    async fn propose_name(
        &self,
        request: Request<ProposeNameRequest>,
    ) -> Result<Response<ProposeNameResponse>, Status> {
        self.proposed_names.lock().unwrap().push(request.into_inner().display_name);
        Ok(Response::new(ProposeNameResponse {}))
    }

    async fn propose_phone_update(
        &self,
        _: Request<ProposePhoneUpdateRequest>,
    ) -> Result<Response<ProposePhoneUpdateResponse>, Status> {
        Ok(Response::new(ProposePhoneUpdateResponse {}))
    }

    async fn propose_factor_reset(
        &self,
        _: Request<ProposeFactorResetRequest>,
    ) -> Result<Response<ProposeFactorResetResponse>, Status> {
        Ok(Response::new(ProposeFactorResetResponse {}))
    }
}

impl copy_service_server::CopyService for Accounts {
    async fn export_account_usage(
        &self,
        request: Request<ExportAccountUsageRequest>,
    ) -> Result<Response<ExportAccountUsageResponse>, Status> {
        self.require_routed()?;
        let mut accounts = self.usage();
        accounts.retain(|it| request.get_ref().user_ids.contains(&it.user_id));
        Ok(Response::new(ExportAccountUsageResponse { accounts }))
    }

    async fn claim_erasure(
        &self,
        _: Request<ClaimErasureRequest>,
    ) -> Result<Response<ClaimErasureResponse>, Status> {
        self.require_routed()?;
        Ok(Response::new(ClaimErasureResponse::default()))
    }

    async fn export_user_ids(
        &self,
        request: Request<ExportUserIdsRequest>,
    ) -> Result<Response<ExportUserIdsResponse>, Status> {
        if self.directories.lock().unwrap().is_none() {
            return Err(Status::unimplemented("not in this test"));
        }
        let users = self.users.lock().unwrap();
        let users = users.values().filter(|it| it.status() != UserStatus::Disposed);
        let mut ids = Vec::from_iter(users.map(|it| it.id.clone()));
        ids.retain(|id| *id > request.get_ref().after_id);
        ids.sort();
        ids.truncate(100);
        Ok(Response::new(ExportUserIdsResponse { ids }))
    }

    async fn export_directories(
        &self,
        request: Request<ExportDirectoriesRequest>,
    ) -> Result<Response<ExportDirectoriesResponse>, Status> {
        let ExportDirectoriesRequest { after_id, id } = request.into_inner();
        self.require_routed()?;
        let mut directories = self.directories.lock().unwrap().clone().unwrap_or_default();
        directories.retain(|it| it.id > after_id && (id.is_empty() || it.id == id));
        directories.sort_by(|a, b| a.id.cmp(&b.id));
        // Small pages show that the caller reads all of them.
        directories.truncate(1);
        Ok(Response::new(ExportDirectoriesResponse { directories }))
    }
}

/// It also stands in for the notification service. Each organisation needs a second batch.
impl PurgeService for Accounts {
    async fn purge_organisations(
        &self,
        request: Request<PurgeOrganisationsRequest>,
    ) -> Result<Response<PurgeOrganisationsResponse>, Status> {
        let PurgeOrganisationsRequest { organisation_ids, application_ids } = request.into_inner();
        if organisation_ids.contains(&self.failing_id.lock().unwrap().to_string()) {
            return Err(Status::internal("in this test"));
        }
        let mut purged = self.purged.lock().unwrap();
        let has_more = organisation_ids.iter().any(|id| !purged.contains(id));
        purged.extend([organisation_ids, application_ids].concat());
        Ok(Response::new(PurgeOrganisationsResponse { has_more }))
    }

    async fn purge_account(
        &self,
        request: Request<PurgeAccountRequest>,
    ) -> Result<Response<PurgeAccountResponse>, Status> {
        if self.failing_id.lock().unwrap().to_string() == request.get_ref().user_id {
            return Err(Status::internal("in this test"));
        }
        self.purged.lock().unwrap().push(request.into_inner().user_id);
        Ok(Response::new(PurgeAccountResponse {}))
    }
}

impl super::TestService {
    /// Counts the calls that have asked another service to purge this identifier.
    pub(crate) fn purges(&self, id: &str) -> usize {
        self.accounts.purged.lock().unwrap().iter().filter(|it| *it == id).count()
    }

    pub(crate) fn account_name(&self, email: &str) -> String {
        self.accounts.account(email).display_name
    }

    /// Returns the usage of all accounts.
    pub(crate) fn usage(&self) -> Vec<AccountUsage> {
        self.accounts.usage()
    }

    pub(crate) fn use_application(&self, user: Uuid, application: &str) {
        let mut used = self.accounts.used_applications.lock().unwrap();
        used.entry(user.to_string()).or_default().push(application.to_owned());
    }

    pub(crate) fn set_misrouted(&self, is_misrouted: bool) {
        self.accounts.is_misrouted.store(is_misrouted, Ordering::SeqCst);
    }

    /// Returns a function that brings back the users and service accounts as they are now.
    pub(crate) fn back_up_accounts(&self) -> impl FnOnce() {
        let users = self.accounts.users.lock().unwrap().clone();
        let services = self.accounts.services.lock().unwrap().clone();
        move || {
            *self.accounts.users.lock().unwrap() = users;
            *self.accounts.services.lock().unwrap() = services;
        }
    }

    /// Lets a full sync read the identity service, which has these directories.
    pub(crate) fn tell_originals(&self, directories: Vec<DirectoryState>) {
        self.tell_sign_ins();
        *self.accounts.directories.lock().unwrap() = Some(directories);
    }

    /// Deletes a directory that the identity service does not list, and reports that.
    pub(crate) async fn delete_directory(&self, id: Uuid) {
        for user in self.accounts.users.lock().unwrap().values_mut() {
            if user.provisioned_by_id == id.to_string() {
                user.provisioned_by_id.clear();
            }
        }
        // The deletion reads the accounts of the directory's people.
        self.tell_sign_ins();
        self.report_directory(id, 2, &[]).await;
    }

    /// Puts an address at a work domain. `verified_at` is the last SSO sign-in with it.
    pub(crate) fn set_work_address(&self, email: &str, verified_at: Option<kernel::Time>) {
        self.accounts.work_addresses.lock().unwrap().insert(email.to_owned(), verified_at);
    }

    /// Makes `GetUser` fail for this user alone.
    pub(crate) fn fail_reading(&self, id: Uuid) {
        *self.accounts.failing_id.lock().unwrap() = id;
    }

    pub(crate) fn remove_service_account(&self, id: Uuid) {
        self.accounts.services.lock().unwrap().remove(&id.to_string());
    }

    /// Disables or enables a service account, without an event.
    pub(crate) fn set_disabled(&self, id: Uuid, is_disabled: bool) {
        self.accounts.services.lock().unwrap().get_mut(&id.to_string()).unwrap().disabled =
            is_disabled;
    }

    /// Returns the names that the identity service was asked to propose.
    pub(crate) fn proposed_names(&self) -> Vec<String> {
        self.accounts.proposed_names.lock().unwrap().clone()
    }

    pub(crate) fn reserved_client_ids(&self) -> Vec<String> {
        self.accounts.reserved_client_ids.lock().unwrap().clone()
    }
}

impl ServiceAccountService for Accounts {
    async fn issue_service_token(
        &self,
        _: Request<IssueServiceTokenRequest>,
    ) -> Result<Response<IssueServiceTokenResponse>, Status> {
        let (id, name) = (self.clock.new_id(), "organisation".to_owned());
        let scopes = "users.read users.invite".to_owned();
        let claims = Claims::service(id, name, scopes, None, self.clock.new_id());
        let access_token = self.signer.sign(claims, self.clock.now()).unwrap();
        let expires_in = Some(prost_types::Duration { seconds: ACCESS_TOKEN_SECONDS, nanos: 0 });
        Ok(Response::new(IssueServiceTokenResponse { access_token, expires_in }))
    }

    async fn reserve_client_id(
        &self,
        request: Request<ReserveClientIdRequest>,
    ) -> Result<Response<ReserveClientIdResponse>, Status> {
        self.require_routed()?;
        let ReserveClientIdRequest { client_id: name, validate_only } = request.into_inner();
        if self.services.lock().unwrap().values().any(|it| it.name == name) {
            return Err(Status::already_exists("a service account has this name"));
        }
        self.reserved_client_ids.lock().unwrap().extend((!validate_only).then_some(name));
        Ok(Response::new(ReserveClientIdResponse {}))
    }

    async fn get_service_account(
        &self,
        request: Request<GetServiceAccountRequest>,
    ) -> Result<Response<GetServiceAccountResponse>, Status> {
        let GetServiceAccountRequest { id } = request.into_inner();
        let account = self.services.lock().unwrap().get(&id).cloned();
        let account = account.ok_or_else(|| Status::not_found("no such service account"))?;
        Ok(Response::new(GetServiceAccountResponse { service_account: Some(account) }))
    }
}

pub(crate) fn whole_name(name: &str) -> PersonName {
    PersonName { display_name: name.to_owned(), ..PersonName::default() }
}

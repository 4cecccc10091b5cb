//! The fixture of this service's tests.
//!
//! It starts the service as in production, with an identity service that knows the accounts of the test.

mod accounts;
mod applications;
mod clients;
mod dice;
mod events;
mod refusals;
mod replica;
mod statements;
mod tree;

use std::sync::{Arc, atomic::Ordering};

use api::{
    identity::v1::{
        challenge_service_server::ChallengeServiceServer,
        service_account_service_server::ServiceAccountServiceServer,
        user_service_server::UserServiceServer, *,
    },
    operations::v1::purge_service_server::PurgeServiceServer,
    organisation::v1::{invitation_service_client::InvitationServiceClient, *},
};
use kernel::{AuditAction, Clock, Duration, Strength, Time, Uuid};
use sea_orm::{ColumnTrait as _, EntityTrait as _, PaginatorTrait as _, QueryFilter as _};
use service::{Claims, Module};
use testkit::{Connection, Served, TestInfra, eventually};
use tonic::service::Routes;

use accounts::Accounts;
pub(crate) use accounts::whole_name;
pub(crate) use applications::{ACTING, application_row};
pub(crate) use dice::Dice;
pub(crate) use events::ReceivedEvents;
pub(crate) use refusals::{metadata, reason, violations};
pub(crate) use replica::Replica;

use crate::{
    Organisations,
    domain::{
        role::{RoleKey, Roles},
        validity::Validity,
    },
    entity::{audit_record, organisation::PLATFORM, role},
    error::Error,
    foundation::grants::{Grant, Holding, Member, NewMember},
    shared_rules::people,
};

/// The running service with its environment.
pub(crate) struct TestService {
    pub test_infra: TestInfra,
    served: Served,
    /// The state of the running service. Tests use it to read tables and to run use cases at the same time.
    pub service: Organisations,
    accounts: Accounts,
    _identity: Served,
}

/// A person or service account with an access token.
#[derive(Clone)]
pub(crate) struct Account {
    pub id: Uuid,
    pub email: String,
    connection: Connection,
}

impl TestService {
    /// Starts a fixture where the tree of organisations can have this many tiers.
    pub(crate) async fn of_depth(mut test_infra: TestInfra, depth: u32) -> Self {
        Arc::make_mut(&mut test_infra.infra.settings).organisation_depth = depth;
        Self::set(test_infra).await
    }

    /// Starts the service with the settings of `test_infra`.
    pub(crate) async fn set(mut test_infra: TestInfra) -> Self {
        let accounts = Accounts {
            clock: test_infra.infra.clock.clone(),
            signer: test_infra.infra.signer(),
            users: Arc::default(),
            work_addresses: Default::default(),
            proposed_names: Arc::default(),
            reserved_client_ids: Arc::default(),
            services: Arc::default(),
            answers_batches: Arc::default(),
            directories: Arc::default(),
            failing_id: Arc::default(),
            purged: Arc::default(),
            used_applications: Arc::default(),
            is_misrouted: Arc::default(),
        };
        let routes = Routes::new(UserServiceServer::new(accounts.clone()))
            .add_service(copy_service_server::CopyServiceServer::new(accounts.clone()))
            .add_service(PurgeServiceServer::new(accounts.clone()))
            .add_service(ChallengeServiceServer::new(accounts.clone()))
            .add_service(ServiceAccountServiceServer::new(accounts.clone()));
        let public = &["/usher.identity.v1.ServiceAccountService/IssueServiceToken"];
        let identity = Module { grpc: Some(routes), public, ..Module::new("identity") };
        let identity = test_infra.serve(identity).await;
        let settings = Arc::make_mut(&mut test_infra.infra.settings);
        settings.identity_url = identity.url.clone();
        // It answers UNIMPLEMENTED, so that the timer reconciles nothing behind the back of a test.
        settings.notification_url = identity.url.clone();
        test_infra.migrate("organisation", crate::migrate).await;
        let (service, served) = start(&test_infra).await;
        Self { test_infra, served, service, accounts, _identity: identity }
    }

    /// Starts another instance of the service.
    pub(crate) async fn start_another(&self) -> Served {
        self.test_infra.serve(crate::build(&self.test_infra.infra).await.unwrap()).await
    }

    /// Stops the service and its timers. `service` gets new database connections, so tests can still use it.
    pub(crate) async fn halt(&mut self) {
        self.served.halt().await;
        let database = self.test_infra.infra.database("organisation").await.unwrap();
        self.service = Organisations::new(&self.test_infra.infra, database).await.unwrap();
    }

    /// Stops the service and starts it again after this time.
    pub(crate) async fn restart_after(&mut self, time: Duration) {
        self.served.halt().await;
        self.pass(time);
        (self.service, self.served) = start(&self.test_infra).await;
    }

    /// Waits until all events have been sent to the bus, except those that wait for their turn.
    pub(crate) async fn wait_for_relay(&self) {
        while crate::outbound::mail_queue::dispatch::dispatch(&self.service).await.unwrap() {}
        eventually("the outbox is empty", async || {
            let backlog = db::outbox::backlog(&self.service.database).await.unwrap();
            (backlog.waiting == 0).then_some(())
        })
        .await;
    }

    /// Gives all committed changes their place in the feed.
    pub(crate) async fn seal_feed(&self) {
        while crate::outbound::feed::seal::seal(&self.service).await.unwrap() {}
    }

    /// Counts the records in the audit log for an action and its target.
    pub(crate) async fn history(&self, action: &str, target: &str) -> u64 {
        let rows = audit_record::Entity::find()
            .filter(audit_record::Column::Action.eq(action))
            .filter(audit_record::Column::TargetId.eq(target.parse::<Uuid>().unwrap()));
        rows.count(self.service.database.read()).await.unwrap()
    }

    /// Returns the number of users in the identity service. Service accounts are not included.
    pub(crate) fn accounts(&self) -> usize {
        self.accounts.users.lock().unwrap().len()
    }

    /// Runs two calls that wait for the same row, such as `roles WHERE id = '…'`. See [`TestInfra::meet`].
    pub(crate) async fn meet<T>(
        &self,
        round: usize,
        row: &str,
        calls: impl Future<Output = T>,
    ) -> T {
        self.test_infra.meet(round, &self.service.database, row, calls).await
    }

    /// Moves the clock forward.
    pub(crate) fn pass(&self, time: Duration) {
        self.test_infra.clock.advance(time);
    }

    pub(crate) fn now(&self) -> Time {
        self.service.clock.now()
    }

    /// Returns a signed-in person without memberships. A second call returns the same person with a new
    /// token.
    pub(crate) fn person(&self, email: &str) -> Account {
        self.person_with(email, Strength::Password)
    }

    /// Returns a person whose session has this strength.
    pub(crate) fn person_with(&self, email: &str, strength: Strength) -> Account {
        let id = self.accounts.enrolled(email);
        let clock = &self.service.clock;
        let name = email.split('@').next().unwrap_or_default().to_owned();
        let claims = Claims::person(id, clock.new_id(), email.to_owned(), name, clock.new_id());
        self.who(
            id,
            email,
            self.test_infra.sign(Claims { acr: strength.acr().to_owned(), ..claims }),
        )
    }

    /// Returns a person or a service account with a new token, of the highest strength.
    pub(crate) fn renew(&self, who: &Account) -> Account {
        if !who.email.is_empty() {
            return self.person_with(&who.email, Strength::Strong);
        }
        let id = self.service.clock.new_id();
        let claims = Claims::service(who.id, "program".to_owned(), String::new(), None, id);
        self.who(who.id, "", self.test_infra.sign(claims))
    }

    /// Returns a client without an access token.
    pub(crate) fn anybody(&self) -> InvitationServiceClient<tonic::transport::Channel> {
        InvitationServiceClient::new(self.served.channel.clone())
    }

    /// Returns a person who is a member of another organisation of the same root.
    pub(crate) async fn neighbour(&self, email: &str, by: &Account, root: &str) -> Account {
        let office = self.organisation(by, "Office", root).await;
        self.member(email, &office, &["user"]).await
    }

    /// Returns a service account without memberships.
    pub(crate) fn account(&self, name: &str, scopes: &str) -> Account {
        self.account_for("", name, scopes)
    }

    /// Returns the provisioning account.
    pub(crate) fn provisioning(&self) -> Account {
        let id = kernel::PROVISIONING_ID;
        let jti = self.service.clock.new_id();
        let claims = Claims::service(id, "provisioning".to_owned(), String::new(), None, jti);
        self.who(id, "", self.test_infra.sign(claims))
    }

    /// Returns a service account that was made for an organisation.
    pub(crate) fn account_for(&self, organisation: &str, name: &str, scopes: &str) -> Account {
        let clock = &self.service.clock;
        let id = clock.new_id();
        let account = ServiceAccount {
            id: id.to_string(),
            name: name.to_owned(),
            organisation_id: organisation.to_owned(),
            ..Default::default()
        };
        self.accounts.services.lock().unwrap().insert(id.to_string(), account);
        let claims = Claims::service(id, name.to_owned(), scopes.to_owned(), None, clock.new_id());
        self.who(id, "", self.test_infra.sign(claims))
    }

    /// Sets the status of a person's account in the identity service.
    pub(crate) fn set_account_status(&self, who: &Account, status: UserStatus) {
        let mut users = self.accounts.users.lock().unwrap();
        users.get_mut(&who.email).unwrap().set_status(status);
    }

    /// Changes a person's account in the identity service.
    pub(crate) fn change_account(&self, who: &Account, change: impl FnOnce(&mut User)) {
        change(self.accounts.users.lock().unwrap().get_mut(&who.email).unwrap());
    }

    /// Lets the service read sign-ins from the identity service.
    pub(crate) fn tell_sign_ins(&self) {
        self.accounts.answers_batches.store(true, Ordering::SeqCst);
    }

    /// Returns the policy for a person's sign-in, as the identity service reads it.
    pub(crate) async fn sign_in_policy(&self, who: Uuid) -> GetSignInPolicyResponse {
        let request = GetSignInPolicyRequest { user_id: who.to_string(), ..Default::default() };
        let mut client = self.account("identity", "clients.read").memberships();
        client.get_sign_in_policy(request).await.unwrap().into_inner()
    }

    /// Changes the address of a person's account in the identity service.
    pub(crate) fn change_address(&self, who: &Account, email: &str) {
        let mut users = self.accounts.users.lock().unwrap();
        let earlier = users.iter().find(|(_, user)| user.id == who.id.to_string());
        let earlier = earlier.map(|(email, _)| email.clone()).unwrap();
        let user = users.remove(&earlier).unwrap();
        users.insert(email.to_owned(), User { email: email.to_owned(), ..user });
    }

    /// Removes the account of an address in the identity service.
    pub(crate) fn remove_account(&self, email: &str) {
        self.accounts.users.lock().unwrap().remove(email);
    }

    /// Deletes the name and the address of an account in the identity service, as erasing does.
    pub(crate) fn delete_account(&self, who: &Account) {
        let mut users = self.accounts.users.lock().unwrap();
        let user = users.get_mut(&who.email).unwrap();
        (user.email, user.display_name) = (String::new(), String::new());
    }

    fn who(&self, id: Uuid, email: &str, token: String) -> Account {
        Account { id, email: email.to_owned(), connection: self.served.connection(&token) }
    }

    /// Returns the platform owner.
    pub(crate) async fn platform_owner(&self) -> Account {
        let who = self.person("owner@example.com");
        self.grant(&who, PLATFORM, &["owner"]).await;
        who
    }

    /// Creates an organisation. Without a parent it is a root.
    pub(crate) async fn organisation(&self, by: &Account, name: &str, parent: &str) -> String {
        let request = CreateOrganisationRequest {
            display_name: name.to_owned(),
            parent_id: parent.to_owned(),
            ..Default::default()
        };
        let answer = by.organisations().create_organisation(request).await;
        answer.unwrap().into_inner().organisation.unwrap().id
    }

    /// Returns a person who is a member with these roles. No rules are checked.
    pub(crate) async fn member(&self, email: &str, organisation: &str, roles: &[&str]) -> Account {
        let who = self.person(email);
        self.grant(&who, organisation.parse().unwrap(), roles).await;
        who
    }

    /// Invites an address, and returns the identifier of the invitation.
    pub(crate) async fn invite(&self, by: &Account, organisation: &str, email: &str) -> String {
        let request = CreateInvitationRequest {
            invitation: Some(Invitation {
                organisation_id: organisation.to_owned(),
                email: email.to_owned(),
                ..Default::default()
            }),
            ..Default::default()
        };
        let answer = by.invitations().create_invitation(request).await;
        answer.unwrap().into_inner().invitation.unwrap().id
    }

    /// Stores the name and the address in the copy of an account, as they are at this time.
    pub(crate) async fn remember(&self, id: Uuid, email: &str, name: &str, as_of: Time) {
        let change = self.service.begin_as_usher(AuditAction::UsersUpdate).await.unwrap();
        let _ =
            people::remember(&change, id, email, &whole_name(name), as_of, as_of).await.unwrap();
        change.commit_as_usher().await.unwrap();
    }

    /// Makes an account a member with these roles. No rules are checked.
    pub(crate) async fn grant(&self, who: &Account, organisation: Uuid, roles: &[&str]) {
        let service = &self.service;
        let tx = service.begin_as_usher(AuditAction::MembersCreate).await.unwrap();
        let keys: Vec<_> = roles.iter().map(|key| RoleKey::parse(key).unwrap()).collect();
        let among = role::assignable_at(organisation);
        let roles: Roles = role::find(&tx, among, "roles", &keys).await.unwrap().unwrap();
        if !who.email.is_empty() {
            let name = whole_name(who.email.split('@').next().unwrap_or_default());
            let now = self.now();
            let _ = people::remember(&tx, who.id, &who.email, &name, now, now).await.unwrap();
        }
        let offer = Holding::new(roles, Validity::default());
        add_unchecked(&tx, who.id, organisation, who.email.is_empty(), offer, &service.clock)
            .await
            .unwrap();
        tx.commit_as_usher().await.unwrap();
    }

    /// Returns the service's answer to a permission check.
    pub(crate) async fn allows(&self, who: &Account, organisation: &str, permission: &str) -> bool {
        let request = CheckPermissionRequest {
            subject_id: String::new(),
            organisation_id: organisation.to_owned(),
            permission: permission.to_owned(),
        };
        who.permissions().check_permission(request).await.unwrap().into_inner().allowed
    }
}

/// Adds an offer to a membership, or creates one. No rules are checked.
pub(crate) async fn add_unchecked(
    tx: &db::Transaction,
    subject: Uuid,
    organisation: Uuid,
    is_service_account: bool,
    offer: Holding,
    clock: &Clock,
) -> Result<(), Error> {
    let id = clock.new_id();
    let joined_at = clock.now();
    let new = NewMember {
        subject,
        organisation,
        id,
        is_service_account,
        lacks_consent: false,
        joined_at,
    };
    let member = Member::lock(tx, subject, organisation).await?;
    Grant::unchecked(member, new, offer).write(tx, None, joined_at).await.map(drop)
}

/// Starts the service, and returns it with its state. Both share one pool of database connections.
async fn start(test_infra: &TestInfra) -> (Organisations, Served) {
    let database = test_infra.infra.database("organisation").await.unwrap();
    let service = Organisations::new(&test_infra.infra, database).await.unwrap();
    let served = test_infra.serve(crate::module(&test_infra.infra, service.clone())).await;
    (service, served)
}

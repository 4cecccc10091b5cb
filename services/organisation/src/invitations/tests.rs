//! Helpers for the tests of the use cases: calls to the invitation service, test data, and a counter of
//! events.

mod access;
mod default_application;
mod role_meaning;

use std::{
    fmt::Debug,
    sync::{Arc, Mutex},
};

use api::organisation::v1::*;
use bus::{Message, Queue};
use db::outbox;
use kernel::Sealed;
use sea_orm::{
    ActiveModelTrait as _, ColumnTrait as _, EntityTrait as _, IntoActiveModel as _,
    QueryFilter as _,
};
use tokio_util::sync::CancellationToken;
use tonic::Status;

use crate::{
    domain::role::BuiltIn,
    entity::{
        application, membership, membership_role,
        organisation::{self, ExistingAccount},
        role, settlement_queue,
    },
    shared_rules::consequences::deferred,
    testing::{Account, TestService, application_row},
};

pub(crate) async fn invite(
    by: &Account,
    organisation: &str,
    email: &str,
    roles: &[&str],
) -> Result<Invitation, Status> {
    let roles = roles.iter().map(|&role| role.to_owned()).collect();
    invite_with(by, organisation, email, |request| request.roles = roles).await
}

pub(crate) async fn invite_with(
    by: &Account,
    organisation: &str,
    email: &str,
    with: impl FnOnce(&mut Invitation),
) -> Result<Invitation, Status> {
    create(by, request_for(organisation, email, with)).await
}

/// Returns a request that creates an invitation; `with` completes the invitation.
pub(crate) fn request_for(
    organisation: &str,
    email: &str,
    with: impl FnOnce(&mut Invitation),
) -> CreateInvitationRequest {
    let mut invitation = Invitation {
        organisation_id: organisation.to_owned(),
        email: email.to_owned(),
        ..Default::default()
    };
    with(&mut invitation);
    CreateInvitationRequest { invitation: Some(invitation), ..Default::default() }
}

pub(crate) async fn create(
    by: &Account,
    request: CreateInvitationRequest,
) -> Result<Invitation, Status> {
    let answer = by.invitations().create_invitation(request).await?.into_inner();
    Ok(answer.invitation.unwrap())
}

/// Reads an invitation, without the fields that only `GetInvitation` returns.
pub(crate) async fn get(by: &Account, id: &str) -> Invitation {
    let request = GetInvitationRequest { id: id.to_owned() };
    let read = by.invitations().get_invitation(request).await.unwrap().into_inner();
    Invitation {
        inviter_display_name: String::new(),
        application_display_name: String::new(),
        role_display_names: Vec::new(),
        assigned_role_display_name: String::new(),
        may_reissue: false,
        may_revoke: false,
        is_reissue_suppressed: false,
        may_remind: false,
        may_update: false,
        diagnosis: 0,
        ..read.invitation.unwrap()
    }
}

pub(crate) async fn accept(by: &Account, id: &str) -> Result<Invitation, Status> {
    let request = AcceptInvitationRequest { id: id.to_owned(), ..Default::default() };
    let answer = by.invitations().accept_invitation(request).await?.into_inner();
    Ok(answer.invitation.unwrap())
}

pub(crate) async fn decline(by: &Account, id: &str) -> Result<Invitation, Status> {
    let request = DeclineInvitationRequest { id: id.to_owned(), ..Default::default() };
    let answer = by.invitations().decline_invitation(request).await?.into_inner();
    Ok(answer.invitation.unwrap())
}

pub(crate) async fn revoke(by: &Account, id: &str) -> Result<Invitation, Status> {
    let request = RevokeInvitationRequest { id: id.to_owned(), ..Default::default() };
    let answer = by.invitations().revoke_invitation(request).await?.into_inner();
    Ok(answer.invitation.unwrap())
}

pub(crate) async fn reissue(by: &Account, id: &str) -> Result<Invitation, Status> {
    let request = ReissueInvitationRequest { id: id.to_owned(), ..Default::default() };
    let answer = by.invitations().reissue_invitation(request).await?.into_inner();
    Ok(answer.invitation.unwrap())
}

pub(crate) async fn renew(fixture: &TestService, invitation: &Invitation) -> Result<(), Status> {
    let sealed = Sealed { id: invitation.id.parse().unwrap(), generation: invitation.issue };
    let request = RenewInvitationLinkRequest { link_token: fixture.service.link_key.seal(sealed) };
    fixture.anybody().renew_invitation_link(request).await.map(drop)
}

pub(crate) async fn update(
    by: &Account,
    invitation: Invitation,
    mask: &[&str],
) -> Result<Invitation, Status> {
    let paths = mask.iter().map(|&path| path.to_owned()).collect();
    let request = UpdateInvitationRequest {
        invitation: Some(invitation),
        update_mask: Some(prost_types::FieldMask { paths }),
        ..Default::default()
    };
    let answer = by.invitations().update_invitation(request).await?.into_inner();
    Ok(answer.invitation.unwrap())
}

/// Inserts an application into the database, without the usual checks. It has the redirect URL
/// `https://KEY.example.com/start` and the callback host `KEY.example.com`.
pub(crate) async fn application(
    fixture: &TestService,
    organisation: &str,
    name: &str,
    assign_on_invite: bool,
) -> String {
    let (id, now) = (fixture.service.clock.new_id(), fixture.now());
    let host = format!("{}.example.com", name.to_lowercase());
    let role = role::Model {
        id: fixture.service.clock.new_id(),
        owner_id: id,
        is_application_role: true,
        key: "customer".to_owned(),
        folded_key: "customer".to_owned(),
        display_name: "Customer".to_owned(),
        permissions: 0,
        application_permissions: String::new(),
        invitable: true,
        given_below: None,
        applies_below: false,
        version: 1,
        created_at: now,
        updated_at: now,
    };
    let application = application::Model {
        display_name: name.to_owned(),
        redirect_urls: format!("https://{host}/start"),
        callback_hosts: host,
        assign_on_invite,
        ..application_row(id, organisation.parse().unwrap(), role.id, now)
    };
    let database = fixture.service.database.write();
    let role = role::Entity::insert(role.into_active_model());
    role.exec_without_returning(database).await.unwrap();
    let application = application::Entity::insert(application.into_active_model());
    application.exec_without_returning(database).await.unwrap();
    id.to_string()
}

/// Changes an organisation in the database, without the usual checks.
pub(crate) async fn policy(
    fixture: &TestService,
    organisation: &str,
    set: impl FnOnce(&mut organisation::Model),
) {
    let database = fixture.service.database.write();
    let id: kernel::Uuid = organisation.parse().unwrap();
    let found = organisation::Entity::find_by_id(id).one(database).await.unwrap();
    let mut row = found.unwrap();
    set(&mut row);
    let row = row.into_active_model().reset_all();
    organisation::Entity::update(row).exec(database).await.unwrap();
}

pub(crate) fn refuse_accounts(row: &mut organisation::Model) {
    row.existing_account = ExistingAccount::Refuse;
}

/// Returns a membership and the keys of its roles, if there is one.
pub(crate) async fn membership_of(
    fixture: &TestService,
    who: &Account,
    organisation: &str,
) -> Option<(membership::Model, Vec<String>)> {
    let (database, id) = (fixture.service.database.read(), organisation.parse().unwrap());
    let found = membership::Entity::find_by_id((who.id, id)).one(database).await.unwrap()?;
    Some((found, membership::roles(database, who.id, id).await.unwrap().keys()))
}

/// Removes all roles but `user` in the database, without the usual checks.
pub(crate) async fn demote(fixture: &TestService, who: &Account, organisation: &str) {
    let id: kernel::Uuid = organisation.parse().unwrap();
    membership_role::Entity::delete_many()
        .filter(membership_role::Column::SubjectId.eq(who.id))
        .filter(membership_role::Column::OrganisationId.eq(id))
        .filter(membership_role::Column::RoleId.ne(BuiltIn::User.id()))
        .exec(fixture.service.database.write())
        .await
        .unwrap();
}

impl TestService {
    /// Works through the queue of settlements. The timer may be doing the same.
    pub(crate) async fn settle_deferred(&self) {
        let is_empty = async || {
            deferred::settle(&self.service).await.unwrap();
            let queued = settlement_queue::Entity::find().one(self.service.database.read());
            queued.await.unwrap().is_none().then_some(())
        };
        testkit::eventually("no settlement waits", is_empty).await;
    }
}

/// Counts the events that the service publishes from now on.
pub(super) struct EventCounter {
    messages: Arc<Mutex<Vec<Message>>>,
    stop: CancellationToken,
}

impl EventCounter {
    pub(super) fn listen(fixture: &TestService) -> Self {
        let queue = Queue {
            name: "test.counted-events",
            // This includes events that must arrive: without a consumer they would be published again and
            // again.
            bindings: &[
                "organisation.access_request.mail.v1",
                "organisation.invitation.created.v1",
                "organisation.invitation.settled.v1",
                "organisation.invitation.updated.v1",
                "organisation.membership.created.v1",
                "organisation.membership.updated.v1",
                "organisation.application_access.granted.v1",
                "organisation.access_request.created.v1",
            ],
            concurrency: 8,
        };
        let messages = Arc::<Mutex<Vec<Message>>>::default();
        let received = messages.clone();
        // Earlier events may still be in the outbox.
        let start = fixture.service.clock.new_id();
        let handler: bus::Handler = Arc::new(move |message| {
            received.lock().unwrap().extend((message.id > start).then_some(message));
            Box::pin(async { Ok(()) })
        });
        let stop = CancellationToken::new();
        tokio::spawn(fixture.test_infra.infra.bus.consume(queue, handler, stop.clone()));
        Self { messages, stop }
    }

    /// Returns the number of events with this routing key, after all of them have left the outbox.
    pub(super) async fn count(&self, fixture: &TestService, key: &str) -> usize {
        let database = fixture.service.database.read();
        testkit::eventually("the events have left", || async {
            let waiting = outbox::Entity::find().filter(outbox::Column::RoutingKey.eq(key));
            waiting.one(database).await.unwrap().is_none().then_some(())
        })
        .await;
        self.messages.lock().unwrap().iter().filter(|it| it.routing_key == key).count()
    }
}

impl Drop for EventCounter {
    fn drop(&mut self) {
        self.stop.cancel();
    }
}

/// Returns the number of successful answers.
pub(crate) fn count_ok<T, E: Debug>(answers: &[Result<T, E>]) -> usize {
    answers.iter().filter(|answer| answer.is_ok()).count()
}

//! Tests of access requests, by theme.

mod asking;
mod decidable;
mod deciding;
mod granted;
mod lists;
mod mails;
mod proposing;
mod races;
mod reopening;
mod reserved;
mod time;

use api::organisation::v1::*;
use kernel::Uuid;
use prost::Message as _;
use sea_orm::{
    ActiveModelTrait as _, ActiveValue::Set, ColumnTrait as _, EntityTrait as _, QueryFilter as _,
    QueryOrder as _,
};
use tonic::Status;

use crate::{
    entity::{access_request, membership, membership_role},
    shared_rules::consequences::{Cause, endings},
    testing::{Account, TestService},
};

fn id(text: &str) -> Uuid {
    text.parse().unwrap()
}

/// Creates a root organisation with one owner. The platform owner who created it is no longer a member.
async fn root_of(fixture: &TestService, name: &str) -> (Account, String) {
    let (owner, root) = fixture.root(name).await;
    let maker = fixture.person("owner@example.com");
    let membership = membership::Entity::delete_by_id((maker.id, id(&root)));
    membership.exec(fixture.service.database.write()).await.unwrap();
    (owner, root)
}

fn for_role(organisation: &str, role: &str) -> CreateAccessRequestRequest {
    CreateAccessRequestRequest {
        organisation_id: organisation.to_owned(),
        role: role.to_owned(),
        reason: "I look after the school's requests.".to_owned(),
        ..Default::default()
    }
}

async fn ask(who: &Account, organisation: &str, role: &str) -> Result<AccessRequest, Status> {
    let answer = who.access_requests().create_access_request(for_role(organisation, role)).await;
    Ok(answer?.into_inner().access_request.unwrap())
}

async fn approve(who: &Account, request: &str) -> Result<AccessRequest, Status> {
    let request = ApproveAccessRequestRequest { id: request.to_owned(), ..Default::default() };
    let answer = who.access_requests().approve_access_request(request).await;
    Ok(answer?.into_inner().access_request.unwrap())
}

async fn reject(who: &Account, request: &str) -> Result<AccessRequest, Status> {
    let request = RejectAccessRequestRequest {
        id: request.to_owned(),
        reason: "Ask again in spring.".to_owned(),
        ..Default::default()
    };
    let answer = who.access_requests().reject_access_request(request).await;
    Ok(answer?.into_inner().access_request.unwrap())
}

async fn withdraw(who: &Account, request: &str) -> Result<AccessRequest, Status> {
    let request = WithdrawAccessRequestRequest { id: request.to_owned(), ..Default::default() };
    let answer = who.access_requests().withdraw_access_request(request).await;
    Ok(answer?.into_inner().access_request.unwrap())
}

/// Returns the current database row of a request.
async fn row(fixture: &TestService, request: &str) -> access_request::Model {
    let row = access_request::Entity::find_by_id(id(request));
    row.one(fixture.service.database.read()).await.unwrap().unwrap()
}

/// Returns all emails so far: their kind and their recipient. The recipient is an address if they are one of
/// `people`, otherwise an id.
async fn mails(fixture: &TestService, people: &[&Account]) -> Vec<(AccessRequestMail, String)> {
    let rows = db::outbox::Entity::find()
        .filter(db::outbox::Column::RoutingKey.eq("organisation.access_request.mail.v1"))
        .order_by_asc(db::outbox::Column::Id)
        .all(fixture.service.database.read())
        .await
        .unwrap();
    let mails = rows.into_iter().map(|row| {
        let event = AccessRequestMailDue::decode(row.payload.as_slice()).unwrap();
        let known = people.iter().find(|who| who.id.to_string() == event.recipient_id);
        (event.mail(), known.map_or(event.recipient_id.clone(), |who| who.email.clone()))
    });
    mails.collect()
}

/// Returns the roles that a user holds at exactly this organisation.
async fn roles(fixture: &TestService, who: &Account, organisation: &str) -> Vec<String> {
    let database = fixture.service.database.read();
    membership::roles(database, who.id, id(organisation)).await.unwrap().keys()
}

/// Removes a user's roles but keeps their membership.
async fn demote(fixture: &TestService, who: &Account, organisation: &str) {
    let tx = fixture.service.database.begin().await.unwrap();
    membership_role::Entity::delete_many()
        .filter(membership_role::Column::SubjectId.eq(who.id))
        .filter(membership_role::Column::OrganisationId.eq(id(organisation)))
        .exec(&*tx)
        .await
        .unwrap();
    tx.commit().await.unwrap();
}

/// Removes a membership and withdraws the member's requests.
async fn leave(fixture: &TestService, who: &Account, organisation: &str) {
    let change = fixture.service.begin_as_usher(kernel::AuditAction::MembersRemove).await.unwrap();
    let member = membership::Entity::find_by_id((who.id, id(organisation)));
    let member = member.one(change.connection()).await.unwrap().unwrap();
    endings::end(&change, &member, Cause::Expiry).await.unwrap();
    change.commit_as_usher().await.unwrap();
}

/// Changes a request into one for an accepted invitation by this inviter.
async fn for_invitation(fixture: &TestService, request: &str, inviter: &Account) {
    let database = fixture.service.database.write();
    let asked = row(fixture, request).await;
    let invitation = fixture.service.clock.new_id();
    let request = CreateInvitationRequest {
        invitation: Some(Invitation {
            organisation_id: asked.organisation_id.to_string(),
            email: format!("{invitation}@example.com"),
            roles: vec!["approver".to_owned()],
            ..Default::default()
        }),
        ..Default::default()
    };
    let invited = inviter.invitations().create_invitation(request).await.unwrap().into_inner();
    let update = access_request::ActiveModel {
        id: Set(asked.id),
        invitation_id: Set(Some(id(&invited.invitation.unwrap().id))),
        ..Default::default()
    };
    update.update(database).await.unwrap();
}

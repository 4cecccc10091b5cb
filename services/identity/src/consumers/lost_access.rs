use std::collections::BTreeSet;

use api::organisation::v1::{
    ApplicationAccessChanged, ApplicationChanged, ClientSignIn, FindAccessHoldersRequest,
    FindLostAccessRequest, InheritedAccessReduced, MembershipChanged, OrganisationChanged,
    application_service_client::ApplicationServiceClient,
};
use bus::Queue;
use kernel::{Uuid, parse_id};
use prost::Message as _;
use sea_orm::{Condition, ExprTrait as _, QueryOrder as _, QuerySelect as _, entity::prelude::*};
use service::{Consumer, HandlerError, Message};

use super::{mark_handled, retry};
use crate::{
    Identity,
    clients::openid::client,
    domain::client_scope::OFFLINE,
    entity::{
        client_session::{self, Column},
        session,
    },
    error::Error,
};

/// The events after which a person can have less access than before. A move announces the access that it ends.
pub(crate) const QUEUE: Queue = Queue {
    name: "identity.access",
    bindings: &[
        api::events::APPLICATION_ACCESS_REDUCED,
        api::events::APPLICATION_ACCESS_WITHDRAWN,
        api::events::MEMBERSHIP_UPDATED,
        api::events::MEMBERSHIP_SUSPENDED,
        api::events::MEMBERSHIP_ENDED,
        api::events::MEMBERSHIP_REMOVED,
        api::events::APPLICATION_UPDATED,
        api::events::ORGANISATION_ARCHIVED,
        api::events::ORGANISATION_SUSPENDED,
    ],
    concurrency: 4,
};

/// The most sign-ins about which one call asks the organisation service.
const PAGE: u64 = 500;

/// Returns the consumer that signs people out of the applications to which they have lost their access.
///
/// An event only says whom to look at. The organisation service says how things are now, so late and repeated
/// events do no harm. The session at Usher and the other applications stay.
///
/// Event: `identity.session.logout.v1`, for each of these sign-ins.
pub(crate) fn consumer(identity: Identity) -> Consumer {
    Consumer::new(QUEUE, move |message| {
        let identity = identity.clone();
        async move { handle(&identity, message).await }
    })
}

pub(crate) async fn handle(identity: &Identity, message: Message) -> Result<(), HandlerError> {
    let about_subtree = [api::events::ORGANISATION_ARCHIVED, api::events::ORGANISATION_SUSPENDED];
    if about_subtree.contains(&message.routing_key.as_str()) {
        let event = OrganisationChanged::decode(message.payload.as_slice()).ok();
        let id = event.and_then(|it| parse_id(&it.organisation_id).ok());
        check_subtree(identity, id.ok_or_else(HandlerError::unreadable)?).await.map_err(retry)?;
    } else {
        let affected = affected(&message).ok_or_else(HandlerError::unreadable)?;
        check(identity, affected).await.map_err(retry)?;
    }
    mark_handled(identity, &QUEUE, message.id).await.map_err(retry)
}

/// Checks the next page of all sign-ins, if a [full sync](db::full_sync) is due or under way. Returns true if this
/// instance should go on.
pub(crate) async fn advance(identity: &Identity) -> Result<bool, DbErr> {
    let database = &identity.database;
    let sync = db::full_sync::begin_if_due(database, "organisation", identity.clock.now()).await?;
    let Some(after_id) = sync.after_id else { return Ok(false) };
    let last_id = check_page(identity, Condition::all(), after_id).await?;
    db::full_sync::advance(database.write(), &sync, last_id).await
}

/// Returns the condition for the sign-ins that an event can affect. `None` if it cannot be read.
fn affected(message: &Message) -> Option<Condition> {
    let payload = message.payload.as_slice();
    let with = |column: Column, id: &str| Some(Condition::all().add(column.eq(parse_id(id).ok()?)));
    let of_application =
        |id: &str| Some(Condition::all().add(client_session::depends_on(&[parse_id(id).ok()?])));
    match message.routing_key.split('.').nth(1)? {
        "application_access" => {
            with(Column::UserId, &ApplicationAccessChanged::decode(payload).ok()?.subject_id)
        }
        "membership" => with(Column::UserId, &MembershipChanged::decode(payload).ok()?.subject_id),
        "application" if message.routing_key == api::events::APPLICATION_ACCESS_REDUCED => {
            let event = InheritedAccessReduced::decode(payload).ok()?;
            let users = event.user_ids.iter().map(|id| parse_id(id).ok());
            let users = users.collect::<Option<Vec<_>>>()?;
            let is_named = (!users.is_empty()).then(|| Column::UserId.is_in(users));
            Some(of_application(&event.application_id)?.add_option(is_named))
        }
        "application" => of_application(&ApplicationChanged::decode(payload).ok()?.application_id),
        _ => None,
    }
}

/// Checks the sign-ins that depend on an organisation, or on one below it.
async fn check_subtree(identity: &Identity, organisation: Uuid) -> Result<(), DbErr> {
    let request = FindAccessHoldersRequest { organisation_id: organisation.to_string() };
    let auth = identity.own_auth("clients.read").map_err(Error::into_db_error)?;
    let mut applications = ApplicationServiceClient::new(identity.peers.organisation(auth));
    let answer = applications.find_access_holders(request).await;
    let holders =
        answer.map_err(|status| Error::Peer(Box::new(status)).into_db_error())?.into_inner();
    if holders.has_too_many {
        return db::full_sync::request(identity.database.write()).await;
    }
    let parse = |ids: &[String]| Vec::from_iter(ids.iter().filter_map(|id| parse_id(id).ok()));
    for users in parse(&holders.user_ids).chunks(PAGE as usize) {
        check(identity, Condition::all().add(Column::UserId.is_in(users.to_vec()))).await?;
    }
    for applications in parse(&holders.open_application_ids).chunks(PAGE as usize) {
        check(identity, Condition::all().add(client_session::depends_on(applications))).await?;
    }
    Ok(())
}

/// Checks all of these sign-ins.
async fn check(identity: &Identity, affected: Condition) -> Result<(), DbErr> {
    let mut after = Some(Uuid::nil());
    while let Some(id) = after {
        after = check_page(identity, affected.clone(), id).await?;
    }
    Ok(())
}

/// Checks a page of these sign-ins, and returns its last one.
///
/// Those of sessions that have ended are over, unless they have `offline_access`.
async fn check_page(
    identity: &Identity,
    affected: Condition,
    after: Uuid,
) -> Result<Option<Uuid>, DbErr> {
    let has_session = session::Column::Id.is_not_null().and(session::Column::RevokedAt.is_null());
    let is_offline = Column::Scope.contains(OFFLINE).and(Column::RevokedAt.is_null());
    let page = client_session::Entity::find()
        .left_join(session::Entity)
        .filter(has_session.or(is_offline))
        .filter(client_session::is_reached(identity.clock.now()))
        .filter(affected)
        .filter(Column::Id.gt(after))
        .order_by_asc(Column::Id)
        .limit(PAGE);
    let page = page.all(identity.database.read()).await?;
    let Some(last) = page.last() else { return Ok(None) };
    let lost = find_lost(identity, &page).await.map_err(Error::into_db_error)?;
    if !lost.is_empty() {
        sign_out(identity, &lost).await?;
    }
    Ok(Some(last.id))
}

async fn find_lost(
    identity: &Identity,
    page: &[client_session::Model],
) -> Result<Vec<Uuid>, Error> {
    let convert = |row: &client_session::Model| ClientSignIn {
        id: row.id.to_string(),
        application_id: row.access_api_id.unwrap_or(row.application_id).to_string(),
        user_id: row.user_id.to_string(),
        organisation_id: row.organisation_id.map(|id| id.to_string()).unwrap_or_default(),
    };
    let request = FindLostAccessRequest { sign_ins: page.iter().map(convert).collect() };
    let auth = identity.own_auth("clients.read")?;
    let mut applications = ApplicationServiceClient::new(identity.peers.organisation(auth));
    let answer = applications.find_lost_access(request).await;
    let answer = answer.map_err(|status| Error::Peer(Box::new(status)))?.into_inner();
    let mut lost = Vec::from_iter(answer.ids.iter().filter_map(|id| parse_id(id).ok()));
    lost.extend(client::find_turned_off(identity, page).await?);
    Ok(lost)
}

async fn sign_out(identity: &Identity, lost: &[Uuid]) -> Result<(), DbErr> {
    let tx = identity.database.begin().await?;
    let rows = client_session::lose_access(&tx, lost, identity.clock.now()).await?;
    let logouts: BTreeSet<_> =
        rows.iter().map(|it| (it.sid, it.user_id, it.application_id)).collect();
    identity.announce_logouts(&tx, &Vec::from_iter(logouts)).await?;
    tx.commit().await
}

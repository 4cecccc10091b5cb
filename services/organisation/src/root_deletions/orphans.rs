//! The accounts that the deletion of a root leaves without a membership.

use api::identity::v1::{
    BatchGetUsersRequest, GetUserRequest, user_service_client::UserServiceClient,
};
use kernel::{Time, parse_id};
use sea_orm::{
    ExprTrait as _, Iterable as _, QueryOrder as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*, sea_query::Query,
};
use service::batch;
use tonic::Code;

use crate::{
    Organisations,
    entity::{
        access_request::{self, Column as Request},
        ancestor, application,
        invitation::{self, Column as Invitation},
        membership::{self, Column as Member},
        organisation::PLATFORM,
        orphaned_account,
        person::{self, Column::UserId},
    },
    error::Error,
};

/// The most people whose sign-up one call checks. The erasure checks everybody again.
const CHECKED_SIGN_UPS: u64 = 10_000;

/// Selects the memberships of a tree.
pub(super) fn members(root: Uuid) -> Select<membership::Entity> {
    membership::Entity::find().filter(ancestor::is_within(Member::OrganisationId, root))
}

/// Selects the people who belong only to this tree. Adding a stranger does not make their account the tenant's.
pub(super) fn select(root: Uuid, spared: &[Uuid]) -> Select<person::Entity> {
    let people = members(root)
        .filter(Member::IsServiceAccount.eq(false))
        .filter(Member::LacksConsent.eq(false))
        .select_only()
        .column(Member::SubjectId);
    person::Entity::find()
        .filter(UserId.in_subquery(people.into_query()))
        .filter(belongs_elsewhere(root).not())
        .filter(UserId.is_not_in(spared.iter().copied()))
}

/// Returns the people of [`select`] who signed up at another tenant's application. No transaction may be open.
pub(super) async fn find_spared(service: &Organisations, root: Uuid) -> Result<Vec<Uuid>, Error> {
    let of_peer = |status| Error::Peer(Box::new(status));
    let database = service.database.read();
    let people = select(root, &[]).select_only().column(UserId).order_by_asc(UserId);
    let people: Vec<Uuid> = people.limit(CHECKED_SIGN_UPS).into_tuple().all(database).await?;
    let mut sign_ups = Vec::<(Uuid, Uuid)>::new();
    for ids in people.chunks(batch::MAX_REQUESTS) {
        let auth = service.peers.own().await.map_err(of_peer)?;
        let mut users = UserServiceClient::new(service.peers.identity(auth));
        let requests = ids.iter().map(|id| GetUserRequest { id: id.to_string() }).collect();
        let found = match users.batch_get_users(BatchGetUsersRequest { requests }).await {
            Err(status) if status.code() == Code::Unimplemented => break,
            answer => answer.map_err(of_peer)?.into_inner().responses,
        };
        sign_ups.extend(found.into_values().filter_map(|it| {
            let user = it.user?;
            parse_id(&user.id).ok().zip(parse_id(&user.sign_up?.application_id).ok())
        }));
    }
    if sign_ups.is_empty() {
        return Ok(Vec::new());
    }
    let foreign = application::Entity::find()
        .select_only()
        .column(application::Column::Id)
        .filter(application::Column::Id.is_in(sign_ups.iter().map(|(_, at)| *at)))
        .filter(application::Column::OrganisationId.ne(PLATFORM))
        .filter(ancestor::is_within(application::Column::OrganisationId, root).not());
    let foreign: Vec<Uuid> = foreign.into_tuple().all(database).await?;
    Ok(sign_ups.into_iter().filter(|(_, at)| foreign.contains(at)).map(|(user, _)| user).collect())
}

/// Stores the people of [`select`], so that nobody is erased who loses another membership after the confirmation.
pub(super) async fn store(tx: &db::Connection, root: Uuid, spared: &[Uuid]) -> Result<(), DbErr> {
    let rows = select(root, spared)
        .select_only()
        .expr(Expr::value(root))
        .column(UserId)
        .expr(Expr::value(0))
        .column(person::Column::ProvisionedBy);
    let insert = Query::insert()
        .into_table(orphaned_account::Entity)
        .columns(orphaned_account::Column::iter())
        .select_from(rows.into_query())
        .map_err(|error| DbErr::Custom(error.to_string()))?
        .to_owned();
    tx.execute(&insert).await.map(drop)
}

/// Blocks a person from joining and from being invited before `until`. Returns false if they belong elsewhere already.
///
/// The mark expires, so nothing has to clear it after a crash, or if the identity service keeps the account.
pub(super) async fn mark(
    tx: &db::Transaction,
    root: Uuid,
    user: Uuid,
    until: Time,
) -> Result<bool, DbErr> {
    // The lock waits for grants and invitations in progress. Only a later statement sees their rows.
    let copy = person::Entity::find_by_id(user).lock_exclusive().one(&**tx).await?;
    let until = Ord::max(Some(until), copy.and_then(|it| it.erasing_until));
    let mark = person::Entity::update_many()
        .col_expr(person::Column::ErasingUntil, Expr::value(until))
        .filter(UserId.eq(user))
        .filter(belongs_elsewhere(root).not());
    Ok(mark.exec(&**tx).await?.rows_affected > 0)
}

/// Returns the condition that a person has a membership, a pending invitation or a pending request outside a tree.
pub(crate) fn belongs_elsewhere(root: Uuid) -> Expr {
    let invitations =
        invitation::Entity::find().filter(Invitation::State.eq(invitation::State::Pending));
    let requests =
        access_request::Entity::find().filter(Request::State.eq(access_request::State::Pending));
    has_outside(root, membership::Entity::find(), Member::SubjectId, Member::OrganisationId)
        .or(has_outside(root, invitations, Invitation::InviteeId, Invitation::OrganisationId))
        .or(has_outside(root, requests, Request::RequesterId, Request::OrganisationId))
}

fn has_outside<E: EntityTrait>(
    root: Uuid,
    rows: Select<E>,
    user: E::Column,
    organisation: E::Column,
) -> Expr {
    let path = ancestor::Entity::find()
        .filter(ancestor::Column::OrganisationId.into_expr().eq(organisation.into_expr()))
        .filter(ancestor::Column::AncestorId.eq(root));
    let own = rows.filter(user.into_expr().eq(UserId.into_expr()));
    Expr::exists(own.filter(Expr::exists(path.into_query()).not()).into_query())
}

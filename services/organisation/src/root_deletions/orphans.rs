//! The accounts that the deletion of a root leaves without a membership.

use sea_orm::{
    ExprTrait as _, Iterable as _, QuerySelect as _, QueryTrait as _, entity::prelude::*,
    sea_query::Query,
};

use crate::entity::{
    access_request::{self, Column as Request},
    ancestor,
    invitation::{self, Column as Invitation},
    membership::{self, Column as Member},
    orphaned_account,
    person::{self, Column::UserId},
};

/// Selects the memberships of a tree.
pub(super) fn members(root: Uuid) -> Select<membership::Entity> {
    membership::Entity::find().filter(ancestor::is_within(Member::OrganisationId, root))
}

/// Selects the people who belong only to this tree. Adding a stranger does not make their account the tenant's.
pub(super) fn select(root: Uuid) -> Select<person::Entity> {
    let people = members(root)
        .filter(Member::IsServiceAccount.eq(false))
        .filter(Member::LacksConsent.eq(false))
        .select_only()
        .column(Member::SubjectId);
    person::Entity::find()
        .filter(UserId.in_subquery(people.into_query()))
        .filter(belongs_elsewhere(root).not())
}

/// Stores the people of [`select`], so that nobody is erased who loses another membership after the confirmation.
pub(super) async fn store(tx: &db::Connection, root: Uuid) -> Result<(), DbErr> {
    let rows =
        select(root).select_only().expr(Expr::value(root)).column(UserId).expr(Expr::value(0));
    let insert = Query::insert()
        .into_table(orphaned_account::Entity)
        .columns(orphaned_account::Column::iter())
        .select_from(rows.into_query())
        .map_err(|error| DbErr::Custom(error.to_string()))?
        .to_owned();
    tx.execute(&insert).await.map(drop)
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

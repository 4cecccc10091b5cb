//! The changes that wait for their place in the change feed.
//!
//! Each function adds the rows that match a condition, with one statement. Call it in the transaction that changes
//! them: before they are deleted, or cease to match.
//!
//! Memberships and access name the directory that has changed them, if one has.

use sea_orm::{
    ActiveValue::Set,
    JoinType, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{Func, Query, SelectStatement, UnionType},
};

use crate::entity::{
    application, application_access, feed_entry::Kind, invitation, membership, organisation, role,
};

/// A change without a place. [`crate::entity::feed_entry::Model`] describes the fields.
#[derive(Clone, Debug, PartialEq, Eq, Hash, DeriveEntityModel)]
#[sea_orm(table_name = "feed_queue")]
pub(crate) struct Model {
    /// The order of writing, which is not that of the commits.
    #[sea_orm(primary_key)]
    pub id: i64,
    pub kind: Kind,
    pub organisation_id: Uuid,
    pub subject_id: Option<Uuid>,
    pub resource_id: Option<Uuid>,
    pub left_id: Option<Uuid>,
    pub needs_listing: bool,
    pub directory_id: Option<Uuid>,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

const OF_RESOURCE: &[Column] = &[Column::ResourceId];
const OF_MEMBER: &[Column] = &[Column::SubjectId, Column::ResourceId, Column::DirectoryId];

pub(crate) async fn add_organisations(tx: &db::Connection, which: Expr) -> Result<(), DbErr> {
    insert(tx, &[], organisations(which).into_query()).await
}

/// Adds organisations whose contents a follower must list again. They are no longer below the organisations `left`.
pub(crate) async fn add_unlisted(
    tx: &db::Connection,
    which: Expr,
    left: &[Uuid],
) -> Result<(), DbErr> {
    for above in left {
        let rows = organisations(which.clone()).expr(Expr::value(*above));
        insert(tx, &[Column::LeftId], rows.into_query()).await?;
    }
    let rows = organisations(which).expr(Expr::value(true));
    insert(tx, &[Column::NeedsListing], rows.into_query()).await
}

/// Adds memberships, and their access to applications.
pub(crate) async fn add_members(
    tx: &db::Connection,
    which: Expr,
    directory: Option<Uuid>,
) -> Result<(), DbErr> {
    use application_access::Column as Access;
    use membership::Column::{OrganisationId, SubjectId};
    let to_membership = application_access::Entity::belongs_to(membership::Entity)
        .from((Access::SubjectId, Access::OrganisationId))
        .to((SubjectId, OrganisationId));
    let held = access(which.clone(), directory).join(JoinType::InnerJoin, to_membership.into());
    let members = select::<membership::Entity>(Kind::Membership, which)
        .columns([OrganisationId, SubjectId])
        .expr(Expr::value(None::<Uuid>))
        .expr(Expr::value(directory));
    insert(tx, OF_MEMBER, members.into_query().union(UnionType::All, held.into_query()).take())
        .await
}

/// Adds new memberships without a query. Each is a subject, an organisation, and the applications that it gives.
pub(crate) async fn add_new_members(
    tx: &db::Connection,
    members: Vec<(Uuid, Uuid, Vec<Uuid>)>,
) -> Result<(), DbErr> {
    let mut rows = Vec::new();
    for (subject, organisation, applications) in members {
        let row = |kind, resource| ActiveModel {
            kind: Set(kind),
            organisation_id: Set(organisation),
            subject_id: Set(Some(subject)),
            resource_id: Set(resource),
            ..Default::default()
        };
        rows.push(row(Kind::Membership, None));
        rows.extend(applications.into_iter().map(|id| row(Kind::ApplicationAccess, Some(id))));
    }
    db::insert_all(tx, rows).await.map(drop)
}

pub(crate) async fn add_access(
    tx: &db::Connection,
    which: Expr,
    directory: Option<Uuid>,
) -> Result<(), DbErr> {
    insert(tx, OF_MEMBER, access(which, directory).into_query()).await
}

/// Adds roles. The application of an application's role must exist.
pub(crate) async fn add_roles(tx: &db::Connection, which: Expr) -> Result<(), DbErr> {
    let to_application = role::Entity::belongs_to(application::Entity)
        .from(role::Column::OwnerId)
        .to(application::Column::Id);
    let owners =
        [application::Column::OrganisationId.into_expr(), role::Column::OwnerId.into_expr()];
    let rows = select::<role::Entity>(Kind::Role, which)
        .join(JoinType::LeftJoin, to_application.into())
        .expr(Func::coalesce(owners))
        .column(role::Column::Id);
    insert(tx, OF_RESOURCE, rows.into_query()).await
}

pub(crate) async fn add_applications(tx: &db::Connection, which: Expr) -> Result<(), DbErr> {
    let rows = select::<application::Entity>(Kind::Application, which)
        .columns([application::Column::OrganisationId, application::Column::Id]);
    insert(tx, OF_RESOURCE, rows.into_query()).await
}

/// Adds invitations by their identifiers. Nothing locks out a new invitation, so a condition could match more rows in
/// the update than here.
pub(crate) async fn add_invitations(
    tx: &db::Connection,
    ids: impl IntoIterator<Item = Uuid>,
) -> Result<(), DbErr> {
    use invitation::Column::{Id, OrganisationId};
    for some in Vec::from_iter(ids).chunks(1_000) {
        let rows = db::by_keys::<invitation::Entity, _>(tx, &[Id], some.iter().copied())
            .select_only()
            .expr(Expr::value(Kind::Invitation))
            .columns([OrganisationId, Id]);
        insert(tx, OF_RESOURCE, rows.into_query()).await?;
    }
    Ok(())
}

fn organisations(which: Expr) -> Select<organisation::Entity> {
    select(Kind::Organisation, which).column(organisation::Column::Id)
}

fn access(which: Expr, directory: Option<Uuid>) -> Select<application_access::Entity> {
    use application_access::Column::{ApplicationId, OrganisationId, SubjectId};
    select(Kind::ApplicationAccess, which)
        .columns([OrganisationId, SubjectId, ApplicationId])
        .expr(Expr::value(directory))
}

fn select<E: EntityTrait>(kind: Kind, which: Expr) -> Select<E> {
    E::find().filter(which).select_only().expr(Expr::value(kind))
}

/// Inserts rows that consist of a kind, an organisation and these further columns.
async fn insert(
    tx: &db::Connection,
    further: &[Column],
    rows: SelectStatement,
) -> Result<(), DbErr> {
    let insert = Query::insert()
        .into_table(Entity)
        .columns([Column::Kind, Column::OrganisationId].iter().chain(further).copied())
        .select_from(rows)
        .map_err(|error| DbErr::Custom(error.to_string()))?
        .to_owned();
    tx.defer(Entity.table_name(), insert).await
}

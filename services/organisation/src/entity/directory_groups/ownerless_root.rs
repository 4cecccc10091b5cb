use kernel::Time;
use sea_orm::{QuerySelect as _, QueryTrait as _, entity::prelude::*, sea_query::SelectStatement};

use crate::{
    domain::role::BuiltIn,
    entity::{membership, membership_role, organisation},
};

/// A root organisation whose last owner a directory has deactivated or removed.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "ownerless_roots")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub organisation_id: Uuid,
    pub directory_id: Uuid,
    pub since: DateTimeUtc,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Selects those that still need an owner: they have none, and are neither archived nor moved below another root.
pub(crate) fn open(connection: &db::Connection, now: Time) -> Select<Entity> {
    let roots = organisation::Entity::find()
        .select_only()
        .column(organisation::Column::Id)
        .filter(organisation::Column::Id.in_subquery(listed()))
        .filter(organisation::Column::Depth.eq(1))
        .filter(organisation::Column::ArchivedBy.is_null());
    Entity::find()
        .filter(Column::OrganisationId.in_subquery(roots.into_query()))
        .filter(Column::OrganisationId.not_in_subquery(with_owner(connection, now)))
}

/// Deletes those that have an owner again.
pub(crate) async fn prune(database: &db::Database, now: Time) -> Result<(), DbErr> {
    let has_owner = Column::OrganisationId.in_subquery(with_owner(database.read(), now));
    db::prune(database, Entity::find().filter(has_owner)).await
}

fn listed() -> SelectStatement {
    Entity::find().select_only().column(Column::OrganisationId).into_query()
}

fn with_owner(connection: &db::Connection, now: Time) -> SelectStatement {
    let owners = membership_role::Entity::find()
        .select_only()
        .column(membership_role::Column::OrganisationId)
        .filter(membership_role::Column::RoleId.eq(BuiltIn::Owner.id()))
        .filter(membership_role::Column::OrganisationId.in_subquery(listed()))
        .filter(membership::is_active(now))
        .filter(membership::Column::ExpiresAt.is_null());
    membership::join_membership(connection, owners).into_query()
}

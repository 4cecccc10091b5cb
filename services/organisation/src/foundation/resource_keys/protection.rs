//! Protected resources. Removing, archiving or moving one needs the usual permission at the platform.

use db::resource_keys::{Column, Entity};
use kernel::{Time, Uuid};
use sea_orm::{
    ColumnTrait as _, DbErr, EntityTrait as _, QueryFilter as _, QuerySelect as _, QueryTrait as _,
    Select, sea_query::UnionType,
};

use crate::{
    domain::permission::Permission,
    entity::{ancestor, application, organisation::PLATFORM},
    foundation::call::Call,
};

/// Selects the key of a resource, if it is protected.
pub(crate) fn of(id: Uuid) -> Select<Entity> {
    Entity::find().filter(Column::IsProtected.eq(true)).filter(Column::ResourceId.eq(id))
}

/// Selects the protected keys of an organisation, of those below it, and of their applications.
pub(crate) fn in_subtree(id: Uuid) -> Select<Entity> {
    let applications = application::Entity::find()
        .select_only()
        .column(application::Column::Id)
        .filter(application::Column::OrganisationId.in_subquery(ancestor::subtree(id)));
    let mut inside = ancestor::subtree(id);
    inside.union(UnionType::All, applications.into_query());
    Entity::find()
        .filter(Column::IsProtected.eq(true))
        .filter(Column::ResourceId.in_subquery(inside))
}

/// Returns true if there is such a key, and the caller lacks the permission at the platform.
pub(crate) async fn refuses(
    connection: &db::Connection,
    call: &Call,
    protected: Select<Entity>,
    permission: Permission,
    now: Time,
) -> Result<bool, DbErr> {
    let is_protected = protected.one(connection).await?.is_some();
    Ok(is_protected && !call.rights(connection, PLATFORM, now).await?.allow(permission))
}

//! Bookings: the platform chooses the roots that can use a limited application.

pub(crate) mod book;
pub(crate) mod cancel;
pub(crate) mod list;
#[cfg(test)]
pub(crate) mod tests;

use kernel::AuditAction;
use sea_orm::{QuerySelect as _, entity::prelude::*, sea_query::LockType};

use crate::{
    Organisations,
    domain::{permission::Permission, rights::Rights},
    entity::{
        application, booking,
        organisation::{self, PLATFORM},
    },
    error::Error,
    foundation::{audit::write::Record, call::Call, change::Change, writers},
    shared_rules::consequences,
};

/// Books an application for a root that is locked or new. An existing booking stays as it is.
pub(crate) async fn add(
    change: &Change<'_>,
    application: &application::Model,
    root: Uuid,
) -> Result<booking::Model, Error> {
    let id = application.id;
    if let Some(found) = booking::Entity::find_by_id((id, root)).one(change.connection()).await? {
        return Ok(found);
    }
    let row = booking::Model { application_id: id, organisation_id: root, created_at: change.now };
    consequences::notify(change, writers::bookings::insert(change, application, &row).await?)
        .await?;
    change
        .record(Record::of("application", id, root).action(AuditAction::ApplicationsBook))
        .await?;
    Ok(row)
}

/// Finds an application of the platform. Nobody limits or removes it until the transaction ends.
pub(crate) async fn lock_application(
    change: &Change<'_>,
    id: Uuid,
) -> Result<Option<application::Model>, DbErr> {
    application::Entity::find_by_id(id)
        .filter(application::Column::OrganisationId.eq(PLATFORM))
        .lock(LockType::Share)
        .one(change.connection())
        .await
}

/// Returns true if an application is limited, and these rights include reading the members of all roots.
///
/// After a cancellation, its back end must be able to learn that nobody in that root has access.
pub(super) async fn is_known_as_limited(
    connection: &db::Connection,
    rights: &Rights,
    id: Uuid,
) -> Result<bool, DbErr> {
    if !rights.allow_from(rights.depth, Permission::MembersRead) {
        return Ok(false);
    }
    Ok(application::Entity::find_by_id(id).one(connection).await?.is_some_and(|it| it.is_limited))
}

/// Requires the billing scope, or `applications.manage` at the platform.
async fn authorise(
    service: &Organisations,
    call: &Call,
    connection: &db::Connection,
) -> Result<(), Error> {
    let rights = service.rights(call, connection, PLATFORM).await?;
    if !call.may_bill(&rights, Permission::ApplicationsManage) {
        rights.require_at_known(Permission::ApplicationsManage)?;
    }
    Ok(())
}

/// Requires a root, and keeps out its moves, grants and other bookings until the transaction ends.
async fn lock_root(change: &Change<'_>, id: Uuid) -> Result<(), Error> {
    organisation::lock_roles(change, id, true).await?;
    let root = organisation::Entity::find_by_id(id).filter(organisation::Column::Depth.eq(1));
    root.one(change.connection()).await?.map(drop).ok_or(Error::OrganisationNotFound)
}

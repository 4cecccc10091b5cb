//! The operator manages what every directory grants. A root manages its own with `sso.manage`, within its tree.

use kernel::Time;
use sea_orm::entity::prelude::*;

use crate::{
    domain::{
        permission::Permission,
        rights::{Denied, Rights},
    },
    entity::{directory, group_mapping, organisation},
    error::Error,
    foundation::{call::Call, change::Change, resource_keys::require_operator},
};

/// Requires a manager of a directory. Returns its root if they manage only that, and `None` for the operator.
///
/// Everybody else gets the operator's refusal, whether or not the directory exists.
pub(crate) async fn require_manager(
    connection: &db::Connection,
    call: &Call,
    directory: Uuid,
    now: Time,
) -> Result<Option<Uuid>, Error> {
    let refusal = match require_operator(connection, call, now).await {
        Err(refusal @ Error::ScopeMissing(_)) => refusal,
        outcome => return outcome.map(|()| None),
    };
    match directory::root_of(connection, directory).await? {
        Some(root) if manages_sso(connection, call, root, now).await? => Ok(Some(root)),
        _ => Err(refusal),
    }
}

/// Is [`require_manager`] for a change. Only the operator changes a directory that is switched off.
pub(crate) async fn require_to_change(
    change: &Change<'_>,
    call: &Call,
    directory: Uuid,
) -> Result<(), Error> {
    let is_customer = require_manager(change, call, directory, change.now).await?.is_some();
    let off = directory::Entity::find_by_id(directory).filter(directory::Column::IsOff.eq(true));
    if is_customer && off.exists(change.connection()).await? {
        return Err(Error::DirectoryOff);
    }
    Ok(())
}

/// Returns the directory of a mapping. Without one it is nil, so only the operator learns that there is no such mapping.
pub(crate) async fn directory_of(
    connection: &db::Connection,
    mapping: Uuid,
) -> Result<Uuid, DbErr> {
    let found = group_mapping::Entity::find_by_id(mapping).one(connection).await?;
    Ok(found.map(|found| found.directory_id).unwrap_or_default())
}

/// Returns true if a root may have its own directories, and the caller has `sso.manage` there.
pub(crate) async fn manages_sso(
    connection: &db::Connection,
    call: &Call,
    root: Uuid,
    now: Time,
) -> Result<bool, Error> {
    let found = organisation::Entity::find_by_id(root).one(connection).await?;
    Ok(found.is_some_and(|root| root.allows_own_sso)
        && call.rights(connection, root, now).await?.pass_check(Permission::SsoManage))
}

/// Returns the rights with which a manager lets a directory grant something at an organisation.
///
/// A root's own directory grants nothing outside that root. Not even staff can make it.
pub(crate) async fn rights_to_grant(
    connection: &db::Connection,
    call: &Call,
    directory: Uuid,
    organisation: Uuid,
    now: Time,
) -> Result<Rights, Error> {
    let rights = call.rights(connection, organisation, now).await?;
    match directory::root_of(connection, directory).await? {
        None => Ok(rights),
        Some(root) if organisation::root(connection, organisation).await? == root => {
            Ok(rights.for_directory())
        }
        Some(_) => Err(Denied::Hidden.into()),
    }
}

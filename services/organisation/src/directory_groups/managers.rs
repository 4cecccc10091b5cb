//! The operator manages what every directory grants. A root manages its own with `sso.manage`, within its tree.

use kernel::{Time, Uuid};
use sea_orm::EntityTrait as _;

use crate::{
    domain::{
        permission::Permission,
        rights::{Denied, Rights},
    },
    entity::{directory, group_mapping, organisation},
    error::Error,
    foundation::{call::Call, resource_keys::require_operator},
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

/// Requires a manager of the directory of a mapping. Only the operator learns that there is no such mapping.
pub(crate) async fn require_mapping_manager(
    connection: &db::Connection,
    call: &Call,
    mapping: Uuid,
    now: Time,
) -> Result<(), Error> {
    let found = group_mapping::Entity::find_by_id(mapping).one(connection).await?;
    let directory = found.map(|found| found.directory_id).unwrap_or_default();
    require_manager(connection, call, directory, now).await.map(drop)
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
/// A root's own directory grants nothing outside that root, whoever asks for it.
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

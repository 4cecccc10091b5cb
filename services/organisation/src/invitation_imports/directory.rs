//! The roles and organisations that an uploaded file can name.

use api::organisation::v1::Organisation;
use sea_orm::{QuerySelect as _, entity::prelude::*};
use sheet::Directory;

use crate::{
    entity::{
        ancestor,
        organisation::{Column, Entity},
        role,
    },
    error::Error,
    roles,
};

/// Organisations among which an import file can choose. All their names are in memory.
const MAX_ORGANISATIONS: usize = 100_000;

/// Loads the roles of an organisation. `with_organisations` adds itself and those below it, unless they are
/// archived.
pub(crate) async fn load(
    connection: &db::Connection,
    organisation: Uuid,
    with_organisations: bool,
) -> Result<Directory, Error> {
    let assignable = role::assignable_at(organisation).all(connection).await?;
    let default_role = roles::default_role(connection, organisation).await?;
    let mut directory = Directory {
        roles: assignable.into_iter().map(role::Model::into_proto).collect(),
        default_role: default_role.map(|role| role.to_string()).unwrap_or_default(),
        ..Directory::default()
    };
    if with_organisations {
        let subtree = Entity::find()
            .select_only()
            .columns([Column::Id, Column::ExternalId, Column::DisplayName])
            .filter(Column::Id.in_subquery(ancestor::subtree(organisation)))
            .filter(Column::ArchivedBy.is_null())
            .limit(MAX_ORGANISATIONS as u64 + 1);
        let subtree: Vec<(Uuid, String, String)> = subtree.into_tuple().all(connection).await?;
        if subtree.len() > MAX_ORGANISATIONS {
            return Err(Error::ImportFileUnusable { problem: "too_many_organisations" });
        }
        let subtree = subtree.into_iter().map(|(id, external_id, display_name)| Organisation {
            id: id.to_string(),
            external_id,
            display_name,
            ..Default::default()
        });
        directory.organisations = subtree.collect();
    }
    Ok(directory)
}

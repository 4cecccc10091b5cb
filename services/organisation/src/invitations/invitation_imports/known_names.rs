//! The roles and organisations that an uploaded file can name.

use api::organisation::v1::{Appearance, Organisation};
use kernel::TimeZone;
use sea_orm::{FromQueryResult, QuerySelect as _, entity::prelude::*};
use sheet::{ChosenApplication, Directory};

use crate::{
    entity::{
        ancestor, application,
        organisation::{Column, Entity, appearance, chain_with_platform},
        role,
    },
    error::Error,
    members::roles,
};

/// Organisations among which an import file can choose. All their names are in memory.
const MAX_ORGANISATIONS: usize = 100_000;

#[derive(FromQueryResult)]
struct Node {
    id: Uuid,
    parent_id: Option<Uuid>,
    external_id: String,
    display_name: String,
    time_zone: String,
}

/// Loads the roles and the time zone of an organisation. `with_organisations` adds itself and those below it, unless
/// they are archived. The roles of `application` are loaded only if the organisation can use it.
pub(crate) async fn load(
    connection: &db::Connection,
    organisation: Uuid,
    application: Option<Uuid>,
    with_organisations: bool,
) -> Result<Directory, Error> {
    let assignable = role::assignable_at(organisation).all(connection).await?;
    let default_role = roles::default_role(connection, organisation).await?;
    let chain = chain_with_platform(connection, organisation).await?;
    let mut directory = Directory {
        time_zone: TimeZone::parse(&appearance(&chain).time_zone).unwrap_or_default(),
        roles: assignable.into_iter().map(role::Model::into_proto).collect(),
        default_role: default_role.map(|role| role.to_string()).unwrap_or_default(),
        ..Directory::default()
    };
    if let Some(id) = application
        && let Some(usable) = application::find_usable(connection, id, organisation).await?
    {
        let roles = role::of_application(id).all(connection).await?;
        let default = roles.iter().find(|it| it.id == usable.application.default_role_id);
        directory.application = Some(ChosenApplication {
            id: id.to_string(),
            default_role: default.map(|it| it.key.to_string()).unwrap_or_default(),
            roles: roles.into_iter().map(role::Model::into_proto).collect(),
        });
    }
    if with_organisations {
        let subtree = Entity::find()
            .select_only()
            .columns([Column::Id, Column::ExternalId, Column::DisplayName])
            .columns([Column::ParentId, Column::TimeZone])
            .filter(Column::Id.in_subquery(ancestor::subtree(organisation)))
            .filter(Column::ArchivedBy.is_null())
            .limit(MAX_ORGANISATIONS as u64 + 1);
        let subtree = subtree.into_model::<Node>().all(connection).await?;
        if subtree.len() > MAX_ORGANISATIONS {
            return Err(Error::ImportFileUnusable { problem: "too_many_organisations" });
        }
        let subtree = subtree.into_iter().map(|it| Organisation {
            id: it.id.to_string(),
            parent_id: it.parent_id.map(|id| id.to_string()).unwrap_or_default(),
            external_id: it.external_id,
            display_name: it.display_name,
            appearance: Some(Appearance { time_zone: it.time_zone, ..Default::default() }),
            ..Default::default()
        });
        directory.organisations = subtree.collect();
    }
    Ok(directory)
}

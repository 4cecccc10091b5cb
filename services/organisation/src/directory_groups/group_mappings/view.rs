use std::collections::HashMap;

use api::organisation::v1::{GroupMapping, MappedApplication};
use sea_orm::entity::prelude::*;

use crate::entity::{
    application, group,
    group_mapping::Model,
    mapped_application, organisation,
    role::{self, RoleSource},
};

pub(super) async fn one(connection: &db::Connection, row: Model) -> Result<GroupMapping, DbErr> {
    Ok(all(connection, vec![row]).await?.pop().unwrap_or_default())
}

/// Converts mappings to their protobuf form, with at most six queries.
pub(crate) async fn all(
    connection: &db::Connection,
    rows: Vec<Model>,
) -> Result<Vec<GroupMapping>, DbErr> {
    let disabled = Vec::from_iter(rows.iter().filter(|it| it.is_disabled()).map(|it| it.id));
    let rows = Vec::from_iter(rows.into_iter().map(Model::into_enabled));
    let mapped = mapped_application::of(connection, rows.iter().map(|it| it.id)).await?;
    let applications = Vec::from_iter(mapped.iter().map(|it| it.application_id));
    let mut names = application::names(connection, &applications).await?;
    let places = Vec::from_iter(rows.iter().map(|it| it.organisation_id));
    names.extend(organisation::names(connection, &places).await?);
    let groups = group::Column::Id.is_in(rows.iter().filter_map(|it| it.group_id));
    let groups = group::Entity::find().filter(groups).all(connection).await?;
    let groups: HashMap<_, _> = groups.into_iter().map(|it| (it.id, it)).collect();
    let mut sources = Vec::from_iter(places.into_iter().map(RoleSource::Organisation));
    sources.extend(applications.into_iter().map(RoleSource::Application));
    let mut used = Vec::from_iter(rows.iter().flat_map(|it| it.roles.split_whitespace()));
    used.extend(mapped.iter().flat_map(|it| it.roles.split_whitespace()));
    let roles = role::find_at_each(connection, sources, used.into_iter()).await?;

    let name = |id: Uuid| names.get(&id).cloned().unwrap_or_default();
    let keys = |text: &str| text.split_whitespace().map(str::to_owned).collect();
    let role_names = |place: Uuid, text: &str| roles.names(place, text.split_whitespace());
    let convert = |row: Model| {
        let group = row.group_id.and_then(|id| groups.get(&id));
        let own = mapped.iter().filter(|it| it.mapping_id == row.id);
        let application = |it: &mapped_application::Model| MappedApplication {
            application_id: it.application_id.to_string(),
            roles: keys(&it.roles),
        };
        let in_applications = own.clone().flat_map(|it| role_names(it.application_id, &it.roles));
        GroupMapping {
            id: row.id.to_string(),
            directory_id: row.directory_id.to_string(),
            organisation_id: row.organisation_id.to_string(),
            roles: keys(&row.roles),
            applications: own.clone().map(application).collect(),
            group_id: group.map(|it| it.id.to_string()).unwrap_or_default(),
            group_display_name: group.map(|it| it.display_name.clone()).unwrap_or_default(),
            member_count: group.map_or(0, |it| it.member_count),
            organisation_display_name: name(row.organisation_id),
            application_display_names: own.map(|it| name(it.application_id)).collect(),
            role_display_names: role_names(row.organisation_id, &row.roles),
            application_role_display_names: in_applications.collect(),
            disabled: disabled.contains(&row.id),
            etag: db::etag(row.version),
            group_name: row.group_name,
        }
    };
    Ok(rows.into_iter().map(convert).collect())
}

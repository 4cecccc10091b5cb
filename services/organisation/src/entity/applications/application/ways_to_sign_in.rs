//! People can be invited only to an application that they can sign in to, by itself or through a client.

use std::collections::HashSet;

use sea_orm::{QuerySelect as _, entity::prelude::*};

use super::{ApiList, Column, Entity, Model};

impl Model {
    /// Returns true if the application itself can sign people in: with a redirect, or with the device grant.
    pub(crate) fn signs_people_in(&self) -> bool {
        !self.redirect_urls.is_empty() || self.has_device_grant
    }
}

/// Returns those of some applications that sign nobody in, and that a client lists with `access_from_api`.
///
/// It makes a query only if one of them signs nobody in.
pub(crate) async fn used_through_clients(
    connection: &db::Connection,
    applications: &[&Model],
) -> Result<HashSet<Uuid>, DbErr> {
    let apis = Vec::from_iter(applications.iter().filter(|api| !api.signs_people_in()));
    if apis.is_empty() {
        return Ok(HashSet::new());
    }
    // A client lists only the APIs of its own organisation.
    let lists = Entity::find()
        .select_only()
        .column(Column::Apis)
        .filter(Column::OrganisationId.is_in(apis.iter().map(|api| api.organisation_id)))
        .filter(Column::HasAccessFromApi.eq(true));
    let lists: Vec<String> = lists.into_tuple().all(connection).await?;
    let listed = lists.iter().flat_map(|list| ApiList::parse(list).0.into_keys());
    Ok(listed.filter(|id| apis.iter().any(|api| api.id == *id)).collect())
}

use std::collections::{BTreeSet, HashMap};

use kernel::Uuid;
use sea_orm::{JoinType, QueryOrder as _, QuerySelect as _, entity::prelude::*};

use super::{Column, Entity, Model};
use crate::{
    domain::role::{BuiltIn, Roles},
    entity::ancestor,
};

/// The place that roles belong to, or where they can be granted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RoleSource {
    Organisation(Uuid),
    Application(Uuid),
}

/// Roles by the identifier of their place and by their folded key.
#[derive(Debug, Default)]
pub(crate) struct ByPlace(HashMap<(Uuid, String), Model>);

impl ByPlace {
    /// Returns the roles with these keys at an organisation or application. `None` if one does not exist.
    pub(crate) fn find<'a>(
        &self,
        place: Uuid,
        keys: impl Iterator<Item = &'a str>,
    ) -> Option<Roles> {
        keys.map(|key| self.0.get(&(place, key.to_lowercase())).map(Model::role)).collect()
    }

    /// Returns the names of the roles with these keys, in the same order. The name of a role that does not
    /// exist is its key.
    pub(crate) fn names<'a>(
        &self,
        place: Uuid,
        keys: impl Iterator<Item = &'a str>,
    ) -> Vec<String> {
        let name = |key: &str| {
            let role = self.0.get(&(place, key.to_lowercase()));
            role.map_or_else(|| key.to_owned(), |role| role.display_name.clone())
        };
        keys.map(name).collect()
    }
}

/// Finds the roles with these keys at many places, with at most two queries.
pub(crate) async fn find_at_each(
    connection: &db::Connection,
    places: impl IntoIterator<Item = RoleSource>,
    keys: impl Iterator<Item = &str>,
) -> Result<ByPlace, DbErr> {
    let mut organisations = BTreeSet::new();
    let mut applications = BTreeSet::new();
    for place in places {
        match place {
            RoleSource::Organisation(id) => organisations.insert(id),
            RoleSource::Application(id) => applications.insert(id),
        };
    }
    let keys: BTreeSet<_> = keys.map(str::to_lowercase).collect();
    let named = Entity::find().filter(Column::FoldedKey.is_in(keys));
    let mut found = HashMap::new();
    if !organisations.is_empty() {
        let to_owner = Entity::belongs_to(ancestor::Entity)
            .from(Column::OwnerId)
            .to(ancestor::Column::AncestorId);
        let rows = named
            .clone()
            .join(JoinType::InnerJoin, to_owner.into())
            .select_also(ancestor::Entity)
            .filter(Column::IsApplicationRole.eq(false))
            .filter(Column::Id.ne(BuiltIn::Support.id()))
            .filter(ancestor::Column::OrganisationId.is_in(organisations))
            // The platform comes first, so that a root's own role replaces a built-in one with its key.
            .order_by_asc(Column::OwnerId)
            .all(connection)
            .await?;
        for (row, at) in rows {
            let Some(at) = at else { continue };
            found.insert((at.organisation_id, row.folded_key.clone()), row);
        }
    }
    if !applications.is_empty() {
        let rows = named
            .filter(Column::IsApplicationRole.eq(true))
            .filter(Column::OwnerId.is_in(applications));
        let rows = rows.all(connection).await?.into_iter();
        found.extend(rows.map(|row| ((row.owner_id, row.folded_key.clone()), row)));
    }
    Ok(ByPlace(found))
}

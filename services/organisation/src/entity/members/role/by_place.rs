use std::collections::{BTreeSet, HashMap};

use kernel::Uuid;
use sea_orm::{Condition, ExprTrait as _, QueryOrder as _, entity::prelude::*};

use super::{Column, Entity, Model};
use crate::{
    domain::role::{BuiltIn, Roles},
    entity::{ancestor, organisation},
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

/// Finds the roles with these keys at many places, usually with at most two queries.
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
    let names_sso_admin = keys.contains(BuiltIn::SsoAdmin.key());
    let is_named = Column::FoldedKey.is_in(keys);
    let mut found = HashMap::new();
    // Its row is above no organisation. A root's own role with that key replaces it below.
    if names_sso_admin
        && let Some(row) = Entity::find_by_id(BuiltIn::SsoAdmin.id()).one(connection).await?
    {
        let roots = organisation::Entity::find()
            .filter(organisation::Column::Id.is_in(organisations.iter().copied()))
            .filter(organisation::Column::AllowsOwnSso.eq(true));
        for root in roots.all(connection).await? {
            found.insert((root.id, row.folded_key.clone()), row.clone());
        }
    }
    if !organisations.is_empty() {
        let place = [ancestor::Column::OrganisationId];
        let above = db::by_keys::<ancestor::Entity, _>(connection, &place, organisations);
        let key = Condition::all()
            .add(Column::OwnerId.into_expr().eq(ancestor::Column::AncestorId.into_expr()))
            .add(is_named.clone());
        let rows = db::lateral_join(connection, above, Entity, key)
            .select_also(Entity)
            .filter(Column::IsApplicationRole.eq(false))
            .filter(Column::Id.ne(BuiltIn::Support.id()))
            // The platform comes first, so that a root's own role replaces a built-in one with its key.
            .order_by_asc(Column::OwnerId)
            .all(connection)
            .await?;
        for (at, row) in rows {
            let Some(row) = row else { continue };
            found.insert((at.organisation_id, row.folded_key.clone()), row);
        }
    }
    if !applications.is_empty() {
        let rows = Entity::find()
            .filter(is_named)
            .filter(Column::IsApplicationRole.eq(true))
            .filter(Column::OwnerId.is_in(applications));
        let rows = rows.all(connection).await?.into_iter();
        found.extend(rows.map(|row| ((row.owner_id, row.folded_key.clone()), row)));
    }
    Ok(ByPlace(found))
}

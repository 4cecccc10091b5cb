//! The organisations, applications and roles that some lines refer to.

use std::collections::{HashMap, HashSet};

use db::{DbErr, by_keys, resource_keys};
use kernel::{Uuid, parse_id, parse_key};

use crate::{
    domain::role::{BuiltIn, Role},
    entity::{
        application::{self, UsableApplication},
        booking, imported_role,
        organisation::{self, PLATFORM},
        role,
    },
    foundation::resource_keys::{APPLICATION, ORGANISATION},
};

#[derive(Default)]
pub(super) struct Catalogue {
    /// The identifiers that the keys of organisations stand for.
    pub organisation_keys: HashMap<String, Uuid>,
    application_keys: HashMap<String, Uuid>,
    /// Each organisation with those above it. See [`organisation::chains`].
    pub chains: HashMap<Uuid, Vec<organisation::Model>>,
    pub applications: HashMap<Uuid, application::Model>,
    /// The bookings of the roots, each as an application and a root.
    bookings: HashSet<(Uuid, Uuid)>,
    /// The roles by their owner and their folded key.
    pub roles: HashMap<(Uuid, String), role::Model>,
    /// The roles that an import has defined. They may have been deleted since.
    imported_roles: HashSet<(Uuid, String)>,
    /// The roots that the file itself calls suspended. Only these get its further lines in spite of a suspension.
    pub suspended_by_file: HashSet<Uuid>,
}

impl Catalogue {
    /// Reads what these references name. `planned` has what a dry run would have created.
    pub(super) async fn read(
        connection: &db::Connection,
        planned: &Self,
        organisations: HashSet<&str>,
        applications: HashSet<&str>,
    ) -> Result<Self, DbErr> {
        let mut found = Self {
            organisation_keys: read_keys(connection, ORGANISATION, &organisations).await?,
            application_keys: read_keys(connection, APPLICATION, &applications).await?,
            ..Self::default()
        };
        let keys =
            organisations.iter().filter_map(|it| planned.organisation_keys.get_key_value(*it));
        found.organisation_keys.extend(keys.map(|(key, id)| (key.clone(), *id)));

        let ids = Vec::from_iter(organisations.iter().filter_map(|it| found.organisation_id(it)));
        found.chains = organisation::chains(connection, ids.clone()).await?;
        let chains = ids.iter().filter_map(|id| planned.chains.get_key_value(id));
        found.chains.extend(chains.map(|(id, chain)| (*id, chain.clone())));

        let roots = found.roots().into_iter();
        found.suspended_by_file =
            roots.filter(|id| planned.suspended_by_file.contains(id)).collect();

        let ids = Vec::from_iter(applications.iter().filter_map(|it| found.application_id(it)));
        let rows = by_keys::<application::Entity, _>(connection, &[application::Column::Id], ids);
        found.applications =
            rows.all(connection).await?.into_iter().map(|it| (it.id, it)).collect();

        if found.applications.values().any(|it| it.is_limited) {
            let root = [booking::Column::OrganisationId];
            let rows = by_keys::<booking::Entity, _>(connection, &root, found.roots());
            let rows = rows.all(connection).await?;
            found.bookings =
                rows.iter().map(|it| (it.application_id, it.organisation_id)).collect();
        }

        let owners = found.roots().into_iter().chain(found.applications.keys().copied());
        let owners: HashSet<_> = owners.collect();
        let rows = by_keys::<role::Entity, _>(connection, &[role::Column::OwnerId], owners.clone());
        let mut roles = rows.all(connection).await?;
        roles.extend(planned.roles.values().filter(|it| owners.contains(&it.owner_id)).cloned());
        roles.into_iter().for_each(|role| found.add_role(role));

        let owner = [imported_role::Column::OwnerId];
        let rows = by_keys::<imported_role::Entity, _>(connection, &owner, owners).all(connection);
        found.imported_roles =
            rows.await?.into_iter().map(|it| (it.owner_id, it.folded_key)).collect();
        Ok(found)
    }

    /// Shares the locks of the trees that these references name, and then [reads](Self::read) them.
    pub(super) async fn lock(
        tx: &db::Transaction,
        planned: &Self,
        organisations: HashSet<&str>,
        applications: HashSet<&str>,
    ) -> Result<Self, DbErr> {
        let mut locked = HashSet::new();
        // A third round follows only if a reference has come to name something meanwhile.
        loop {
            let found =
                Self::read(tx, planned, organisations.clone(), applications.clone()).await?;
            let mut places = HashSet::from_iter(found.chains.keys().copied());
            places.extend(found.applications.values().map(|it| it.organisation_id));
            if places.is_subset(&locked) {
                return Ok(found);
            }
            organisation::lock_trees_shared(tx, &Vec::from_iter(places.clone())).await?;
            locked.extend(places);
        }
    }

    pub(super) fn add_role(&mut self, role: role::Model) {
        self.roles.insert((role.owner_id, role.folded_key.clone()), role);
    }

    pub(super) fn roots(&self) -> Vec<Uuid> {
        let tops = self.chains.values().filter_map(|chain| chain.last());
        let roots: HashSet<_> = tops.map(|it| it.id).filter(|id| *id != PLATFORM).collect();
        Vec::from_iter(roots)
    }

    /// Returns an organisation, which may be archived, with those above it.
    pub(super) fn find_chain(&self, reference: &str) -> Option<&[organisation::Model]> {
        self.chains.get(&self.organisation_id(reference)?).map(Vec::as_slice)
    }

    /// Returns an organisation that can be changed, with those above it.
    pub(super) fn chain(&self, reference: &str) -> Result<&[organisation::Model], String> {
        match self.find_chain(reference) {
            Some([first, ..]) if self.is_frozen(first) => {
                Err(format!("the organisation {reference:?} is suspended"))
            }
            Some(chain @ [first, ..]) if first.archived_by.is_none() => Ok(chain),
            Some(_) => Err(format!("the organisation {reference:?} is archived")),
            None => Err(format!("there is no organisation {reference:?}")),
        }
    }

    /// Returns true if a suspension keeps the import from changing an organisation.
    pub(super) fn is_frozen(&self, organisation: &organisation::Model) -> bool {
        organisation.is_suspended && !self.suspended_by_file.contains(&organisation.root_id)
    }

    pub(super) fn application(&self, reference: &str) -> Result<&application::Model, String> {
        let found = self.application_id(reference).and_then(|id| self.applications.get(&id));
        found.ok_or_else(|| format!("there is no application {reference:?}"))
    }

    /// Returns an application that the first organisation of a chain can use.
    pub(super) fn usable(
        &self,
        reference: &str,
        chain: &[organisation::Model],
    ) -> Result<UsableApplication, String> {
        let application = self.application(reference)?;
        if let Some(root) = chain.last().filter(|it| application.is_limited && it.id != PLATFORM)
            && !self.bookings.contains(&(application.id, root.id))
        {
            return Err(format!("the application {reference:?} is not booked for this root"));
        }
        let owner = application.organisation_id;
        let distance = chain.iter().position(|it| it.id == owner);
        match distance.or((owner == PLATFORM).then_some(chain.len())) {
            Some(distance) if distance == 0 || application.for_organisations_below => {
                Ok(UsableApplication {
                    application: application.clone(),
                    distance: i32::try_from(distance).unwrap_or(i32::MAX),
                    organisation_name: String::new(),
                    is_used_through_clients: false,
                })
            }
            _ => Err(format!("the organisation cannot use the application {reference:?}")),
        }
    }

    /// Returns the role of a root, the platform or an application. `None` if it was imported, and deleted since.
    pub(super) fn role(&self, owner: Uuid, folded_key: &str) -> Result<Option<Role>, String> {
        let key = (owner, folded_key.to_owned());
        if let Some(own) = self.roles.get(&key) {
            return Ok(Some(own.role()));
        }
        let is_given = |role: &BuiltIn| {
            role.key() == folded_key
                && role.can_be_given(owner == PLATFORM)
                && !self.applications.contains_key(&owner)
        };
        match BuiltIn::ALL.into_iter().find(is_given) {
            Some(built_in) => Ok(Some(built_in.role())),
            None if self.has_imported(&key) => Ok(None),
            None => Err(format!("there is no role {folded_key:?}")),
        }
    }

    pub(super) fn has_imported(&self, role: &(Uuid, String)) -> bool {
        self.imported_roles.contains(role)
    }

    fn organisation_id(&self, reference: &str) -> Option<Uuid> {
        let id = parse_id(reference).ok().filter(|id| *id != PLATFORM);
        let platform = (reference == transfer::PLATFORM).then_some(PLATFORM);
        id.or(platform).or_else(|| self.organisation_keys.get(reference).copied())
    }

    fn application_id(&self, reference: &str) -> Option<Uuid> {
        parse_id(reference).ok().or_else(|| self.application_keys.get(reference).copied())
    }
}

async fn read_keys(
    connection: &db::Connection,
    kind: &str,
    references: &HashSet<&str>,
) -> Result<HashMap<String, Uuid>, DbErr> {
    use resource_keys::{Column, Entity};
    let keys = references.iter().filter_map(|it| Some((kind, parse_key(it).ok()?)));
    let rows = by_keys::<Entity, _>(connection, &[Column::Kind, Column::Key], Vec::from_iter(keys));
    Ok(rows.all(connection).await?.into_iter().map(|it| (it.key, it.resource_id)).collect())
}

//! The rights at one moment, read from the tables without the queries of the service.

use std::collections::{BTreeMap, BTreeSet};

use api::organisation::v1::SignInPolicy;
use kernel::{Time, Uuid};
use sea_orm::{EntityTrait, QueryOrder as _};

use super::World;
use crate::{
    domain::permission::{Permission, Permissions},
    entity::{
        access_request, application, application_access, booking, invitation, membership,
        membership_role, organisation, removal, role,
    },
};

/// One membership that has not ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Held {
    /// It differs if the membership has ended and begun again.
    pub id: Uuid,
    /// The roles at the organisation, and those in applications.
    pub roles: BTreeSet<Uuid>,
    /// Those of the roles that are marked as given by a group.
    pub from_groups: BTreeSet<Uuid>,
    pub valid_from: Option<Time>,
    pub expires_at: Option<Time>,
    pub is_suspended: bool,
    pub is_account_suspended: bool,
}

impl Held {
    pub(super) fn direct(&self) -> BTreeSet<Uuid> {
        &self.roles - &self.from_groups
    }
}

pub(super) struct Snapshot {
    pub now: Time,
    /// By subject and organisation.
    pub memberships: BTreeMap<(Uuid, Uuid), Held>,
    pub organisations: BTreeMap<Uuid, organisation::Model>,
    pub roles: BTreeMap<Uuid, role::Model>,
    pub applications: Vec<application::Model>,
    pub bookings: Vec<booking::Model>,
    pub invitations: Vec<invitation::Model>,
    pub requests: Vec<access_request::Model>,
    pub removals: Vec<removal::Model>,
    /// The sign-in policy of each person, as the service answers.
    pub policies: BTreeMap<Uuid, SignInPolicy>,
}

impl Snapshot {
    /// Reads the tables. The policies are those of `earlier`, if nothing that they depend on has changed.
    pub(super) async fn read(world: &World, earlier: Option<&Self>) -> Self {
        let database = world.fixture.service.database.read();
        let now = world.fixture.now();
        let (members, held, access, organisations, roles, applications, invitations, requests) =
            tokio::try_join!(
                membership::Entity::find().all(database),
                membership_role::Entity::find().all(database),
                application_access::Entity::find().all(database),
                organisation::Entity::find().all(database),
                role::Entity::find().all(database),
                application::Entity::find().order_by_asc(application::Column::Id).all(database),
                invitation::Entity::find().order_by_asc(invitation::Column::Id).all(database),
                access_request::Entity::find()
                    .order_by_asc(access_request::Column::Id)
                    .all(database),
            )
            .unwrap();
        let mut memberships = BTreeMap::new();
        for row in members.iter().filter(|it| it.expires_at.is_none_or(|end| end > now)) {
            let key = (row.subject_id, row.organisation_id);
            let held = held.iter().filter(|it| (it.subject_id, it.organisation_id) == key);
            let access = access.iter().filter(|it| (it.subject_id, it.organisation_id) == key);
            let held = held.map(|it| (it.role_id, it.is_from_group));
            let all = Vec::from_iter(held.chain(access.map(|it| (it.role_id, it.is_from_group))));
            let held = Held {
                id: row.id,
                roles: all.iter().map(|it| it.0).collect(),
                from_groups: all.iter().filter(|it| it.1).map(|it| it.0).collect(),
                valid_from: row.valid_from.filter(|from| *from > now),
                expires_at: row.expires_at,
                is_suspended: row.state == membership::State::Suspended,
                is_account_suspended: row.is_account_suspended,
            };
            memberships.insert(key, held);
        }
        let mut snapshot = Self {
            now,
            memberships,
            organisations: organisations.into_iter().map(|it| (it.id, it)).collect(),
            roles: roles.into_iter().map(|it| (it.id, it)).collect(),
            applications,
            bookings: booking::Entity::find().all(database).await.unwrap(),
            invitations,
            requests,
            removals: removal::Entity::find()
                .order_by_asc(removal::Column::RemovedAt)
                .all(database)
                .await
                .unwrap(),
            policies: BTreeMap::new(),
        };
        snapshot.policies = match earlier {
            Some(earlier)
                if earlier.has_rights_of(&snapshot)
                    && earlier.invitations == snapshot.invitations =>
            {
                earlier.policies.clone()
            }
            _ => read_policies(world).await,
        };
        snapshot
    }

    pub(super) fn has_rights_of(&self, other: &Self) -> bool {
        self.memberships == other.memberships
            && self.organisations == other.organisations
            && self.roles == other.roles
    }

    /// Returns the identifier and the version of each pending invitation. Timers change neither.
    pub(super) fn offers(&self) -> Vec<(Uuid, i32)> {
        let is_pending =
            |offer: &&invitation::Model| offer.state_at(self.now) == invitation::State::Pending;
        self.invitations.iter().filter(is_pending).map(|offer| (offer.id, offer.version)).collect()
    }

    /// Returns the application, the subject and the organisation of each role that is held in an application.
    pub(super) fn access(&self) -> impl Iterator<Item = (Uuid, Uuid, Uuid)> {
        self.memberships.iter().flat_map(move |(&(subject, at), held)| {
            let roles = held.roles.iter().map(|id| &self.roles[id]);
            roles.filter(|it| it.is_application_role).map(move |it| (it.owner_id, subject, at))
        })
    }

    /// Returns the memberships with a role that allows more than `user`, in the form of [`Self::access`].
    pub(super) fn above_user(&self) -> impl Iterator<Item = (Uuid, Uuid, Uuid)> {
        let is_above = |id: &Uuid| ["admin", "approver", "helper"].contains(&&*self.roles[id].key);
        let found =
            self.memberships.iter().filter(move |(_, held)| held.roles.iter().any(is_above));
        found.map(|((subject, at), _)| (Uuid::nil(), *subject, *at))
    }

    pub(super) fn open_invitations(&self) -> impl Iterator<Item = &invitation::Model> {
        use invitation::State::{Expired, Pending};
        self.invitations.iter().filter(|offer| matches!(offer.state, Pending | Expired))
    }

    /// Returns an organisation and all above it.
    pub(super) fn path(&self, id: Uuid) -> Vec<Uuid> {
        std::iter::successors(Some(id), |id| self.organisations[id].parent_id).collect()
    }

    /// Returns true if an organisation's root is suspended. The service reads a copy in the organisation's own row.
    pub(super) fn is_suspended(&self, id: Uuid) -> bool {
        self.organisations[&self.organisations[&id].root_id].is_suspended
    }

    /// Returns true if an organisation is archived or suspended.
    pub(super) fn is_closed(&self, id: Uuid) -> bool {
        self.organisations[&id].archived_by.is_some() || self.is_suspended(id)
    }

    /// Returns true if an application is limited to other roots than this organisation's.
    pub(super) fn lacks_booking(&self, application: Uuid, id: Uuid) -> bool {
        let path = self.path(id);
        let mut bookings = self.bookings.iter().filter(|it| it.application_id == application);
        id != organisation::PLATFORM
            && self.applications.iter().any(|it| it.id == application && it.is_limited)
            && !bookings.any(|it| path.contains(&it.organisation_id))
    }

    /// Returns the subject's active memberships at an organisation and above it.
    pub(super) fn active_at(&self, subject: Uuid, id: Uuid) -> impl Iterator<Item = &Held> {
        let found =
            self.path(id).into_iter().filter_map(move |at| self.memberships.get(&(subject, at)));
        found.filter(|it| !it.is_suspended && !it.is_account_suspended && it.valid_from.is_none())
    }

    /// Returns the permissions that a subject has at an organisation until a time, or for ever.
    pub(super) fn permissions_until(
        &self,
        subject: Uuid,
        id: Uuid,
        until: Option<Time>,
    ) -> Permissions {
        let lasts =
            |held: &&Held| held.expires_at.is_none_or(|end| until.is_some_and(|it| it <= end));
        let roles = self.active_at(subject, id).filter(lasts).flat_map(|held| &held.roles);
        roles
            .map(|id| self.roles[id].role().permissions)
            .fold(Permissions::NONE, Permissions::union)
    }

    /// Returns true if a subject's roles have a permission at an organisation, archived or not.
    pub(super) fn has(&self, subject: Uuid, id: Uuid, permission: Permission) -> bool {
        self.permissions_until(subject, id, Some(self.now)).contains(permission)
    }
}

async fn read_policies(world: &World) -> BTreeMap<Uuid, SignInPolicy> {
    let people = world.accounts.keys().filter(|id| world.is_person(**id));
    let read = people
        .map(async |id| (*id, world.fixture.sign_in_policy(*id).await.sign_in_policy.unwrap()));
    futures::future::join_all(read).await.into_iter().collect()
}

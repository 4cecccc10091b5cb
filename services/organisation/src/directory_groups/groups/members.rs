//! Changes the members of a group. Its directory must be locked.

use std::collections::BTreeSet;

use kernel::{AuditAction, AuditDetail, Uuid};
use sea_orm::{IntoActiveModel as _, QuerySelect as _, entity::prelude::*};

use super::MAX_GROUP_MEMBERS;
use crate::{
    entity::{
        group, group_mapping,
        group_member::{self, Column, Entity},
        group_queue,
        organisation::PLATFORM,
    },
    error::Error,
    foundation::{audit::write::Record, change::Change},
};

/// The most identifiers in one statement. Databases limit its parameters.
const CHUNK: usize = 1_000;

/// Joiners, and leavers, of a SCIM group in one audit record. A larger change has several records.
const MAX_AUDITED_GROUP_MEMBERS: usize = 20;

/// The people who join and leave a group.
#[derive(Default)]
pub(super) struct Difference {
    pub added: Vec<Uuid>,
    pub removed: Vec<Uuid>,
}

impl Difference {
    /// Compares a request with the group. `removed` is `None` to remove all others. Only then is the whole group read.
    pub(super) async fn find(
        connection: &db::Connection,
        group: Uuid,
        added: &BTreeSet<Uuid>,
        removed: Option<&BTreeSet<Uuid>>,
    ) -> Result<Self, DbErr> {
        let mut queries = Vec::new();
        match removed {
            None => queries.push(Entity::find().filter(Column::GroupId.eq(group))),
            Some(removed) => {
                let keys = Vec::from_iter(added.union(removed).map(|user| (*user, group)));
                let key = [Column::UserId, Column::GroupId];
                let of = |some: &[_]| db::by_keys::<Entity, _>(connection, &key, some.to_vec());
                queries.extend(keys.chunks(CHUNK).map(of));
            }
        }
        let mut present = BTreeSet::<Uuid>::new();
        for query in queries {
            let users = query.select_only().column(Column::UserId).into_tuple::<Uuid>();
            present.extend(users.all(connection).await?);
        }
        Ok(Self {
            added: added.difference(&present).copied().collect(),
            removed: present.difference(added).copied().collect(),
        })
    }

    pub(super) fn is_empty(&self) -> bool {
        self.added.is_empty() && self.removed.is_empty()
    }

    /// Returns the group with its new number of members.
    pub(super) fn count(&self, group: group::Model) -> Result<group::Model, Error> {
        let member_count = group.member_count + self.added.len() as i32 - self.removed.len() as i32;
        if member_count > MAX_GROUP_MEMBERS {
            return Err(Error::GroupLimitReached("a group can have 50,000 members"));
        }
        Ok(group::Model { member_count, ..group })
    }

    /// Writes the members and the audit records. Returns the people who were queued: none without a mapping.
    pub(super) async fn write(
        self,
        change: &Change<'_>,
        group: &group::Model,
    ) -> Result<Vec<Uuid>, DbErr> {
        let row = |user: &Uuid| group_member::Model { user_id: *user, group_id: group.id };
        let rows = self.added.iter().map(|user| row(user).into_active_model());
        db::insert_all(change, rows.collect()).await?;
        for some in self.removed.chunks(CHUNK) {
            Entity::delete_many()
                .filter(Column::UserId.is_in(some.iter().copied()))
                .filter(Column::GroupId.eq(group.id))
                .exec(change.connection())
                .await?;
        }
        change.record_each(self.records(group.id)).await?;

        if !is_mapped(change, group.id).await? {
            return Ok(Vec::new());
        }
        let changed = [self.added, self.removed].concat();
        group_queue::add(change, group.directory_id, &changed, change.now).await?;
        Ok(changed)
    }

    /// Returns at least one audit record. Together they name everybody, so that a replay can repeat each removal.
    fn records(&self, group: Uuid) -> Vec<Record> {
        let mut joiners = self.added.chunks(MAX_AUDITED_GROUP_MEMBERS);
        let mut leavers = self.removed.chunks(MAX_AUDITED_GROUP_MEMBERS);
        let mut records = Vec::new();
        for _ in 0..joiners.len().max(leavers.len()).max(1) {
            let added = joiners.next().unwrap_or_default();
            let removed = leavers.next().unwrap_or_default();
            let details = [AuditDetail::Added(added.len()), AuditDetail::Removed(removed.len())];
            let mut record = Record::of("group", group, PLATFORM).details(details);
            if !added.is_empty() {
                record = record.detail(AuditDetail::AddedIds(added.to_vec()));
            }
            if !removed.is_empty() {
                record = record.detail(AuditDetail::RemovedIds(removed.to_vec()));
            }
            // A new group is created only once.
            records.push(if records.is_empty() {
                record
            } else {
                record.action(AuditAction::GroupsUpdate)
            });
        }
        records
    }
}

pub(super) async fn is_mapped(connection: &db::Connection, group: Uuid) -> Result<bool, DbErr> {
    let mappings = group_mapping::Entity::find().filter(group_mapping::Column::GroupId.eq(group));
    Ok(mappings.one(connection).await?.is_some())
}

/// Removes a user from all groups of a directory, and queues them. A `successor` takes their place in each.
pub(super) async fn remove_everywhere(
    change: &Change<'_>,
    directory: Uuid,
    user: Uuid,
    successor: Option<Uuid>,
) -> Result<(), DbErr> {
    let own =
        group::of(directory).filter(group::Column::Id.in_subquery(group_member::groups_of(user)));
    let added = BTreeSet::from_iter(successor);
    let removed = BTreeSet::from([user]);
    for found in own.all(change.connection()).await? {
        let difference = Difference::find(change, found.id, &added, Some(&removed)).await?;
        let member_count = found.member_count + difference.added.len() as i32 - 1;
        let changed = group::Model { member_count, updated_at: change.now, ..found };
        let row = changed.clone().into_active_model().reset_all();
        group::Entity::update(row).exec(change.connection()).await?;
        difference.write(change, &changed).await?;
    }
    Ok(())
}

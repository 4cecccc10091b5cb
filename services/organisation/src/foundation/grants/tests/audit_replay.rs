//! The audit log alone tells each person's rights: its additions and removals lead to the tables.

use std::collections::{BTreeMap, BTreeSet};

use kernel::{AuditDetail, DetailKind, Time, Uuid};
use sea_orm::{QueryOrder as _, entity::prelude::*};

use super::{World, snapshot::Snapshot};
use crate::{entity::audit_record, foundation::grants::MemberKey};

/// The rights that a reader of the audit log has worked out.
pub(super) struct AuditReplay {
    members: BTreeMap<MemberKey, Rights>,
    last_record: Uuid,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Rights {
    /// The key of each role, with its application if it has one.
    roles: BTreeSet<(Option<Uuid>, String)>,
    valid_from: Option<Time>,
    expires_at: Option<Time>,
    is_suspended: bool,
}

impl AuditReplay {
    /// Begins with the rights in the tables, because the fixture writes its members without records.
    pub(super) fn begin(world: &World, tables: &Snapshot) -> Self {
        Self { members: read(tables), last_record: world.fixture.service.clock.new_id() }
    }

    /// Follows the new records, and compares the result with the tables.
    pub(super) async fn check(&mut self, world: &World, tables: &Snapshot) -> Result<(), String> {
        let records = audit_record::Entity::find()
            .filter(audit_record::Column::Id.gt(self.last_record))
            .filter(audit_record::Column::Refusal.eq(""))
            .order_by_asc(audit_record::Column::Id);
        for record in records.all(world.fixture.service.database.read()).await.unwrap() {
            self.last_record = record.id;
            self.follow(&record).map_err(|why| format!("the audit log {why}: {record:?}"))?;
        }
        let stored = read(tables);
        for member in self.members.keys().chain(stored.keys()) {
            let told = self.members.get(member).and_then(|rights| rights.at(tables.now));
            if told.as_ref() != stored.get(member) {
                let stored = stored.get(member);
                return Err(format!("the audit log tells {told:?}, but {member:?} has {stored:?}"));
            }
        }
        Ok(())
    }

    fn follow(&mut self, record: &audit_record::Model) -> Result<(), String> {
        let Some(member) = record.target_id.zip(record.organisation_id) else { return Ok(()) };
        match (record.target_kind.as_str(), record.action.as_str()) {
            ("membership", _) => {}
            ("application_access", _) if self.members.contains_key(&member) => {}
            // A withdrawal from a person who is no member takes only roles that waited.
            ("application_access", "applications.withdraw_access") => return Ok(()),
            ("application_access", _) => return Err("gives access without a membership".to_owned()),
            ("application", "applications.remove") => {
                for rights in self.members.values_mut() {
                    rights.roles.retain(|(application, _)| *application != record.target_id);
                }
                return Ok(());
            }
            _ => return Ok(()),
        }
        let rights = self.members.entry(member).or_default();
        rights.follow(record)?;
        if rights.roles.is_empty() {
            self.members.remove(&member);
        }
        Ok(())
    }
}

impl Rights {
    fn follow(&mut self, record: &audit_record::Model) -> Result<(), String> {
        let lines = Vec::from_iter(record.details.lines().map(str::to_owned));
        let application = AuditDetail::find_application(&lines).map(|id| id.parse().unwrap());
        let roles = |own: DetailKind, access: DetailKind| {
            let mut roles = Vec::from_iter(own.words(&lines).map(|key| (application, key.into())));
            for (id, keys) in access.access(&lines) {
                roles.extend(keys.split(' ').map(|key| (id.parse().ok(), key.to_owned())));
            }
            roles
        };
        for role in roles(DetailKind::RemovedRoles, DetailKind::RemovedAccess) {
            if !self.roles.remove(&role) {
                return Err(format!("removes {role:?}, which was not held"));
            }
        }
        for role in roles(DetailKind::AddedRoles, DetailKind::AddedAccess) {
            if !self.roles.insert(role.clone()) {
                return Err(format!("adds {role:?}, which was held"));
            }
        }
        let date = |kind: DetailKind| kind.find(&lines).map(|text| text.parse::<Time>().ok());
        if date(DetailKind::ExpiresAtBefore).is_some_and(|before| before != self.expires_at) {
            return Err(format!("forgets the end {:?}", self.expires_at));
        }
        self.valid_from = date(DetailKind::ValidFrom).unwrap_or(self.valid_from);
        self.expires_at = date(DetailKind::ExpiresAt).unwrap_or(self.expires_at);
        self.is_suspended = match record.action.as_str() {
            "members.suspend" => true,
            "members.resume" => false,
            _ => self.is_suspended || DetailKind::State.find(&lines) == Some("suspended"),
        };
        Ok(())
    }

    /// Returns the rights as a snapshot has them: without a past start, and `None` after their end.
    fn at(&self, now: Time) -> Option<Self> {
        let valid_from = self.valid_from.filter(|from| *from > now);
        self.expires_at.is_none_or(|end| end > now).then(|| Self { valid_from, ..self.clone() })
    }
}

fn read(tables: &Snapshot) -> BTreeMap<MemberKey, Rights> {
    let named = |id: &Uuid| {
        let role = &tables.roles[id];
        (role.is_application_role.then_some(role.owner_id), role.key.clone())
    };
    let members = tables.memberships.iter().map(|(member, held)| {
        let rights = Rights {
            roles: held.roles.iter().map(named).collect(),
            valid_from: held.valid_from,
            expires_at: held.expires_at,
            is_suspended: held.is_suspended,
        };
        (*member, rights)
    });
    members.collect()
}

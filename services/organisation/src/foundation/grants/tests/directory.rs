//! The steps of a directory and of the operator who maps its groups, and a model of what they have said.

use std::collections::{BTreeMap, BTreeSet};

use api::organisation::v1::{GroupMapping, MappedApplication, MappingImpact};
use kernel::Uuid;
use tonic::Status;

use super::{
    World,
    snapshot::Snapshot,
    steps::{Kind, Step},
};
use crate::{
    applications::tests::grant,
    directory_groups::groups::tests::{create_mapping, delete_mapping, undo, update_mapping},
    domain::role::BuiltIn,
    testing::{Account, reason},
};

const GROUPS: [&str; 3] = ["first", "second", "third"];

/// What the successful calls have said. Nothing of it is read from the tables.
#[derive(Default)]
pub(super) struct Directory {
    id: Uuid,
    groups: BTreeMap<Uuid, &'static str>,
    /// The provisioned people, and whether they are active.
    pub people: BTreeMap<Uuid, bool>,
    /// The group and the person. Not all of them are provisioned.
    members: BTreeSet<(Uuid, Uuid)>,
    /// Those that have left a group, and are not back.
    pub left: BTreeSet<(Uuid, Uuid)>,
    mappings: BTreeMap<Uuid, GroupMapping>,
    /// The mappings whose organisations have moved to another root.
    disabled: BTreeSet<String>,
    /// The mapping before each change that has taken roles away.
    changes: BTreeMap<Uuid, GroupMapping>,
    /// What the service has foretold about the last change of a mapping: in its preview, and in its answer.
    pub impacts: Vec<MappingImpact>,
    /// For each ended membership of a provisioned person: whether it was suspended, and the roles that may return.
    pub lapses: BTreeMap<(Uuid, Uuid), (bool, BTreeSet<Uuid>)>,
}

impl Directory {
    /// Returns the roles that groups give, by subject and organisation.
    pub(super) fn due(&self, now: &Snapshot) -> BTreeMap<(Uuid, Uuid), BTreeSet<Uuid>> {
        let mut due = BTreeMap::<_, BTreeSet<_>>::new();
        for (group, person) in self.members.iter().filter(|it| self.is_active(it.1)) {
            let enabled = self.mappings.values().filter(|it| !self.disabled.contains(&it.id));
            for mapping in enabled.filter(|it| it.group_name == self.groups[group]) {
                let at: Uuid = mapping.organisation_id.parse().unwrap();
                due.entry((*person, at)).or_default().extend(roles_of(mapping, at, now));
            }
        }
        due
    }

    /// Notes the mappings that a step has disabled.
    pub(super) fn note_moves(&mut self, before: &Snapshot, after: &Snapshot) {
        for mapping in self.mappings.values() {
            let at: Uuid = mapping.organisation_id.parse().unwrap();
            if before.organisations[&at].root_id != after.organisations[&at].root_id {
                self.disabled.insert(mapping.id.clone());
            }
        }
    }

    /// Notes that another role has replaced a root's `helper`.
    pub(super) fn note_replacement(&mut self, root: Uuid, key: &str, now: &Snapshot) {
        for mapping in self.mappings.values_mut().filter(|mapping| mapping.roles == ["helper"]) {
            if now.organisations[&mapping.organisation_id.parse().unwrap()].root_id == root {
                mapping.roles = vec![key.to_owned()];
            }
        }
    }

    fn is_active(&self, person: Uuid) -> bool {
        self.people.get(&person) == Some(&true)
    }

    fn mapping(&self, id: Uuid, group: &str, at: Uuid, role: String) -> GroupMapping {
        GroupMapping {
            id: id.to_string(),
            directory_id: self.id.to_string(),
            group_name: group.to_owned(),
            organisation_id: at.to_string(),
            roles: vec![role],
            ..Default::default()
        }
    }
}

/// Returns the roles that a mapping names. Those of an application count while it is at the organisation or above.
fn roles_of(mapping: &GroupMapping, at: Uuid, now: &Snapshot) -> Vec<Uuid> {
    let root = now.organisations[&at].root_id;
    let is_above = |id: Uuid| {
        now.applications.iter().any(|it| it.id == id && now.path(at).contains(&it.organisation_id))
    };
    let named = now.roles.values().filter(|role| {
        let is_of_root = role.owner_id == root || BuiltIn::of(role.id).is_some();
        let is_mapped = |it: &MappedApplication| {
            it.application_id == role.owner_id.to_string() && it.roles.contains(&role.key)
        };
        is_of_root && mapping.roles.contains(&role.key)
            || is_above(role.owner_id) && mapping.applications.iter().any(is_mapped)
    });
    named.map(|role| role.id).collect()
}

impl World {
    /// Creates a directory whose groups give roles already, so that the first steps can take some away.
    pub(super) async fn create_directory(&mut self) {
        let id = self.fixture.directory().await;
        self.directory.id = id;
        for (name, people, place) in [
            (GROUPS[0], ["north-a-user", "north-b-user"], "north-a"),
            (GROUPS[1], ["north-b-user", "north-a-approver"], "north-b"),
            (GROUPS[2], ["south-a-user", "north-b-admin"], "north-a"),
        ] {
            let people =
                people.map(|name| *self.accounts.iter().find(|it| it.1.0 == name).unwrap().0);
            let group: Uuid = self.fixture.group(id, name, &people).await.parse().unwrap();
            self.directory.groups.insert(group, name);
            for person in people {
                self.directory.members.insert((group, person));
                self.provision(person, true).await;
            }
            let at = *self.organisations.iter().find(|it| it.1 == place).unwrap().0;
            let mapping = self.directory.mapping(Uuid::nil(), name, at, "user".to_owned());
            self.map(&self.fixture.operator(), mapping).await.unwrap();
            self.consents.extend(people.map(|person| (person, at)));
        }
        self.fixture.follow_groups().await;
        // Direct access in a membership that rests on a group lapses with it.
        let now = Snapshot::read(self, None).await;
        let owner = &self.accounts.values().find(|(name, _)| name == "north-owner").unwrap().1;
        for ((subject, at), _) in
            now.memberships.iter().filter(|(_, held)| held.direct().is_empty())
        {
            let root = now.organisations[at].root_id;
            let own = now.applications.iter().find(|one| one.organisation_id == root).unwrap();
            let request =
                grant(&own.id.to_string(), &at.to_string(), &self.accounts[subject].1, &[]);
            owner.applications().grant_application_access(request).await.unwrap();
        }
    }

    /// Draws the person, the group, the mapping or the change that a step is about.
    pub(super) fn aim_at_directory(&mut self, step: &mut Step, people: &[Uuid]) {
        let Directory { people: known, groups, members, mappings, changes, .. } = &self.directory;
        let known = known.clone();
        let members = members.clone();
        let targets = match step.kind {
            Kind::Remap | Kind::Unmap => Vec::from_iter(mappings.keys().copied()),
            Kind::Undo => Vec::from_iter(changes.keys().rev().take(2).copied()),
            _ => Vec::from_iter(groups.keys().copied()),
        };
        step.id = if targets.is_empty() { Uuid::max() } else { *self.dice.pick(&targets) };
        let Step { kind, id: group, .. } = *step;
        step.subject = self.mostly(people, |id| match kind {
            Kind::Provision => !known.contains_key(&id),
            Kind::Reactivate => known.get(&id) == Some(&false),
            Kind::LeaveGroup => members.contains(&(group, id)),
            _ => known.get(&id) == Some(&true),
        });
    }

    /// Makes the call of a step, notes it in the model, and returns the reason of the answer.
    pub(super) async fn call_directory(&mut self, step: &Step, now: &Snapshot) -> String {
        let Step { kind, id, subject, .. } = *step;
        let directory = self.directory.id;
        match kind {
            Kind::Provision | Kind::Reactivate => self.provision(subject, true).await,
            Kind::Deactivate => self.provision(subject, false).await,
            Kind::JoinGroup => {
                self.fixture.regroup(directory, &id.to_string(), &[subject], &[]).await;
                self.directory.members.insert((id, subject));
                self.directory.left.remove(&(id, subject));
            }
            Kind::LeaveGroup => {
                self.fixture.regroup(directory, &id.to_string(), &[], &[subject]).await;
                if self.directory.members.remove(&(id, subject)) {
                    self.directory.left.insert((id, subject));
                }
            }
            _ => return reason(self.change_mapping(step, now).await),
        }
        "OK".to_owned()
    }

    async fn provision(&mut self, person: Uuid, is_active: bool) {
        self.fixture.provision(&self.accounts[&person].1, self.directory.id, is_active).await;
        self.directory.people.insert(person, is_active);
    }

    async fn change_mapping(&mut self, step: &Step, now: &Snapshot) -> Result<(), Status> {
        let by =
            &if step.is_by_tenant() { self.account(step.actor) } else { self.fixture.operator() };
        let id = step.id.to_string();
        let (impacts, earlier) = match step.kind {
            Kind::Map => return self.map(by, self.draft(step, now)).await,
            Kind::Remap => {
                let mapping = self.draft(step, now);
                let preview = update_mapping(by, mapping.clone(), true).await;
                let answer = update_mapping(by, mapping.clone(), false).await?;
                let earlier = self.directory.mappings.insert(step.id, mapping);
                (vec![preview.unwrap().impact, answer.impact], earlier)
            }
            Kind::Unmap => {
                let preview = delete_mapping(by, &id, true).await;
                let answer = delete_mapping(by, &id, false).await?;
                (
                    vec![preview.unwrap().impact, answer.impact],
                    self.directory.mappings.remove(&step.id),
                )
            }
            _ => {
                let answer = undo(by, &id).await?;
                let mapping = self.directory.changes.remove(&step.id).unwrap();
                let id: Uuid = mapping.id.parse().unwrap();
                (vec![answer.impact], self.directory.mappings.insert(id, mapping))
            }
        };
        self.directory.impacts = impacts.into_iter().map(Option::unwrap).collect();
        if let Some(earlier) = earlier.filter(|_| step.kind != Kind::Undo) {
            let offered = self.fixture.notices(self.directory.id).await.mapping_changes;
            let kept = offered.iter().find(|it| it.before.as_ref().is_some_and(|it| it.id == id));
            assert!(kept.is_some() || self.directory.impacts[0].losing == 0, "it cannot be undone");
            self.directory.changes.extend(kept.map(|it| (it.id.parse().unwrap(), earlier)));
        }
        Ok(())
    }

    async fn map(&mut self, by: &Account, mapping: GroupMapping) -> Result<(), Status> {
        let preview = create_mapping(by, mapping.clone(), true).await;
        let answer = create_mapping(by, mapping.clone(), false).await?;
        self.directory.impacts = vec![preview.unwrap().impact.unwrap(), answer.impact.unwrap()];
        let id = answer.group_mapping.unwrap().id;
        let key: Uuid = id.parse().unwrap();
        self.directory.mappings.insert(key, GroupMapping { id, ..mapping });
        Ok(())
    }

    /// Returns the mapping that a step asks for. Half of them name an application.
    fn draft(&self, step: &Step, now: &Snapshot) -> GroupMapping {
        let application = step.application(now);
        let access = application.filter(|_| step.choose(2, &[true, false])).map(|it| {
            let roles = vec![step.application_role().to_owned()];
            MappedApplication { application_id: it.id.to_string(), roles }
        });
        let mapping =
            self.directory.mapping(step.id, step.choose(2, &GROUPS), step.at, step.role());
        GroupMapping { applications: Vec::from_iter(access), ..mapping }
    }
}

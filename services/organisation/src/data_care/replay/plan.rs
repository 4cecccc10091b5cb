//! Folds audit records into the changes that still stand. No I/O.

use std::collections::{BTreeMap, BTreeSet};

use api::organisation::v1::AuditRecord;
use kernel::{AuditAction, AuditReason, DetailKind, Time, Uuid, parse_id};

use super::{
    loss::{Loss, Task},
    meaning::{Effect, effects},
};
use crate::entity::invitation;

/// The lost changes. It takes the records of the export first, and then those of the restored database.
#[derive(Default)]
pub(super) struct Plan {
    pub entries: BTreeMap<Loss, Entry>,
    /// All directories so far. A record does not tell them from service accounts.
    pub directories: BTreeSet<Uuid>,
    /// The newest identifier in the export. Records with a later one were written after the restore.
    pub last_id: Uuid,
    /// The new organisation of each moving member, between the record of the addition and that of the removal.
    destinations: BTreeMap<Uuid, Uuid>,
}

/// The last state of a lost change.
#[derive(Clone, Default)]
pub struct Entry {
    /// The sequence of its last record in the export.
    pub sequence: i64,
    /// The time of that record.
    pub at: Time,
    pub(super) stands: bool,
    /// For the link of an invitation: its last issue.
    pub(super) issue: Option<i32>,
    /// True if the membership has ended in between, so that only later grants count.
    has_ended: bool,
    /// The keys that are left: of roles in an application, or else of a member's roles or a role's permissions.
    kept: BTreeMap<Option<Uuid>, BTreeSet<String>>,
    /// The state just before the membership last ended.
    pub(super) before_end: Option<Box<Entry>>,
}

impl Entry {
    /// Returns false if the role or the permission with this key was taken away.
    pub(super) fn keeps(&self, application: Option<Uuid>, key: &str) -> bool {
        self.kept.get(&application).map_or(!self.has_ended, |keys| keys.contains(key))
    }

    /// Returns true if all access to an application was withdrawn.
    pub(super) fn has_withdrawn(&self, application: Uuid) -> bool {
        self.kept.get(&Some(application)).is_some_and(BTreeSet::is_empty)
    }

    /// Returns true if the membership has ended, and no new one has begun.
    pub(super) fn is_removed(&self) -> bool {
        self.has_ended && self.kept.get(&None).is_none_or(BTreeSet::is_empty)
    }

    fn apply(&mut self, effect: Effect) {
        match effect {
            Effect::Make => self.stands = true,
            Effect::Undo => self.stands = false,
            Effect::End => {
                self.before_end = Some(Box::new(Self { before_end: None, ..self.clone() }));
                self.stands = true;
                self.has_ended = true;
                self.kept.clear();
            }
            Effect::Set(application, keys) => {
                self.stands = true;
                self.kept.insert(application, keys);
            }
            Effect::Add(application, keys) => {
                if self.has_ended || self.kept.contains_key(&application) {
                    self.kept.entry(application).or_default().extend(keys);
                }
            }
        }
    }
}

impl Plan {
    /// Takes the next record of the export. It is lost if the database lacks it.
    pub(super) fn add_exported(&mut self, record: &AuditRecord, is_lost: bool) {
        self.last_id = self.last_id.max(parse_id(&record.id).unwrap_or_default());
        let directory = self.acting_directory(record);
        if !is_lost || !record.refusal.is_empty() {
            return;
        }
        let unknown = || vec![(Loss::Unknown(record.action.clone()), Effect::Make)];
        let mut effects = effects(record, directory).unwrap_or_else(unknown);
        effects.extend(directory.map(|id| (Loss::Task(Task::Provisioning, id), Effect::Make)));
        let at = time_of(record);
        for (loss, effect) in effects {
            if let (&Loss::Rights { member, organisation }, Effect::Add(..)) = (&loss, &effect) {
                let Some(rights) = self.entries.get(&loss) else { continue };
                // A membership that is restored, or that a group gives, returns with its suspension.
                let is_restored = record.action == AuditAction::MembersRestore.as_str();
                if rights.is_removed() && directory.is_none() && !is_restored {
                    self.entries.remove(&Loss::MemberSuspension { member, organisation });
                }
            }
            let entry = self.entries.entry(loss).or_default();
            if !is_from_identity(record) || at >= entry.at {
                entry.sequence = record.sequence;
                entry.at = at;
                let issue = DetailKind::Issue.find(&record.details);
                entry.issue = issue.and_then(|it| it.parse().ok()).or(entry.issue);
                entry.apply(effect);
            }
        }
        if AuditReason::find(&record.details) == Some(AuditReason::MemberMoved) {
            self.follow_move(record);
        }
    }

    /// Lets a lost suspension and lost dates move with their member, who may return to a membership of the backup.
    fn follow_move(&mut self, record: &AuditRecord) {
        let member = parse_id(&record.target_id).unwrap_or_default();
        let organisation = parse_id(&record.organisation_id).unwrap_or_default();
        if record.action == AuditAction::MembersCreate.as_str() {
            self.destinations.insert(member, organisation);
        } else if let Some(destination) = self.destinations.remove(&member) {
            let carried = limits(member, destination);
            for (from, to) in limits(member, organisation).into_iter().zip(carried) {
                if let Some(entry) = self.entries.get(&from).cloned() {
                    self.entries.insert(to, entry);
                }
            }
        }
    }

    /// Takes a record of the database. If it is later than a lost change, what it has granted stays.
    pub(super) fn add_stored(&mut self, record: &AuditRecord) {
        let directory = self.acting_directory(record);
        let is_new = parse_id(&record.id).is_ok_and(|id| id > self.last_id);
        // A repair of a copy only follows the restored account.
        let is_change = record.refusal.is_empty()
            && AuditReason::find(&record.details) != Some(AuditReason::FullSync);
        if !is_change || !is_new && !is_from_identity(record) {
            return;
        }
        if let Some(old) = DetailKind::Key.find(&record.details)
            && let Some(new) = DetailKind::Replacement.find(&record.details)
        {
            // The holders of a deleted role have got another one.
            let kept = self.entries.values_mut().flat_map(|it| it.kept.values_mut());
            kept.filter(|keys| keys.contains(old)).for_each(|keys| keys.extend([new.to_owned()]));
        }
        let mut effects = effects(record, directory).unwrap_or_default();
        if let Some(&(Loss::Acceptance(id), _)) = effects.first()
            && [Loss::Acceptance(id), Loss::Revocation(id)]
                .iter()
                .any(|it| self.standing(it).is_some())
        {
            // Only the restore has opened this invitation again, so nobody has decided on a new grant.
            return;
        }
        if let [(Loss::MemberSuspension { member, organisation }, Effect::Undo)] = effects[..] {
            // This also answers the suspension of a member whose roles were all replaced.
            effects.push((Loss::Rights { member, organisation }, Effect::Undo));
        }
        if DetailKind::Added.find(&record.details).is_some_and(|it| it != "0")
            && DetailKind::AddedIds.find(&record.details).is_none()
        {
            // Release 0.3.0 only counts the joiners of a large change, so anybody may be among them.
            let group = parse_id(&record.target_id).unwrap_or_default();
            let member = |user| Loss::GroupMember { group, user };
            let members = self.entries.range(member(Uuid::nil())..=member(Uuid::max()));
            effects.extend(members.map(|(loss, _)| (loss.clone(), Effect::Undo)));
        }
        for (loss, effect) in effects {
            let Some(entry) = self.entries.get_mut(&loss) else { continue };
            if is_from_identity(record) && time_of(record) <= entry.at {
                continue;
            }
            match effect {
                Effect::Undo | Effect::Add(..) => entry.apply(effect),
                Effect::Set(application, mut keys) => {
                    keys.retain(|key| {
                        DetailKind::Before.words(&record.details).all(|held| held != key)
                    });
                    entry.apply(Effect::Add(application, keys));
                }
                Effect::Make if is_repeated_once(&loss) => entry.apply(Effect::Undo),
                Effect::Make | Effect::End => {}
            }
        }
    }

    /// Returns a change if it still stands.
    pub(super) fn standing(&self, loss: &Loss) -> Option<&Entry> {
        let entry = self.entries.get(loss).filter(|it| it.stands)?;
        // Once the directory is gone or has released the account, staff can lift its deactivation.
        if let Loss::Deactivation { user, directory } = *loss
            && let Some(resumed) = self.entries.get(&Loss::Suspension(user)).filter(|it| !it.stands)
        {
            let ends = [Loss::DirectoryDeletion(directory), Loss::Task(Task::DirectoryLink, user)];
            let mut ends = ends.iter().filter_map(|it| self.entries.get(it));
            if ends.any(|end| (entry.at..=resumed.at).contains(&end.at)) {
                return None;
            }
        }
        if let Loss::Addition { member, organisation } = *loss
            && !self.has_moved(member, organisation)
        {
            return None;
        }
        Some(entry)
    }

    /// Returns true if a member who has joined this organisation is still there, and has left another one.
    fn has_moved(&self, member: Uuid, to: Uuid) -> bool {
        let at = |organisation| Loss::Rights { member, organisation };
        let mut everywhere = self.entries.range(at(Uuid::nil())..=at(Uuid::max()));
        !self.entries.get(&at(to)).is_some_and(Entry::is_removed)
            && everywhere.any(|(_, entry)| entry.is_removed())
    }

    /// Returns true if a directory's deactivation of this user stands.
    pub(super) fn is_deactivated(&self, user: Uuid) -> bool {
        let by = |directory| Loss::Deactivation { user, directory };
        self.entries
            .range(by(Uuid::nil())..=by(Uuid::max()))
            .any(|it| self.standing(it.0).is_some())
    }

    /// Returns true if a suspension or a deactivation of this user stands.
    pub(super) fn is_suspended(&self, user: Uuid) -> bool {
        self.standing(&Loss::Suspension(user)).is_some() || self.is_deactivated(user)
    }

    /// Returns true if accepting an invitation again would give what its invitee has lost since.
    pub(super) fn returns_rights(&self, offer: &invitation::Model) -> bool {
        let member = offer.invitee_id;
        let organisation = offer.organisation_id;
        let has_lost = self.standing(&Loss::Rights { member, organisation }).is_some_and(|entry| {
            let keeps = |application, keys: &str| {
                keys.split_whitespace().all(|key| entry.keeps(application, key))
            };
            // The replay takes a removed application out of the invitation.
            let is_removed = |id| self.standing(&Loss::ApplicationRemoval(id)).is_some();
            !keeps(None, &offer.roles)
                || !keeps(offer.application_id, offer.offered_application_roles())
                    && !offer.application_id.is_some_and(is_removed)
        });
        let is_limited = limits(member, organisation).iter().any(|it| self.standing(it).is_some());
        has_lost || self.is_suspended(member) || is_limited
    }

    /// Notes the directory that a record is about, and returns the one that is its actor.
    fn acting_directory(&mut self, record: &AuditRecord) -> Option<Uuid> {
        if record.target_kind == "directory" {
            self.directories.extend(parse_id(&record.target_id).ok());
        }
        parse_id(&record.actor_id).ok().filter(|id| self.directories.contains(id))
    }
}

/// Returns the changes that limit a membership and leave its roles.
fn limits(member: Uuid, organisation: Uuid) -> [Loss; 2] {
    [Loss::MemberSuspension { member, organisation }, Loss::Validity { member, organisation }]
}

/// Returns true if a later record of the same change settles it. For other changes, the present state decides.
///
/// The record that undoes it again may still be on its way from the identity service.
fn is_repeated_once(loss: &Loss) -> bool {
    use Loss::{Addition, Deactivation, Disabling, Scope, Suspension, Validity};
    matches!(loss, Suspension(_) | Deactivation { .. } | Disabling(_) | Scope(..))
        || matches!(loss, Addition { .. } | Validity { .. })
        || matches!(loss, Loss::Task(Task::Secret(_) | Task::Move | Task::RootDeletion, _))
}

/// The records of the identity service arrive late and in any order, so their time counts instead of their place.
fn is_from_identity(record: &AuditRecord) -> bool {
    ["user", "service_account", "directory", "social_provider"]
        .contains(&record.target_kind.as_str())
}

pub(super) fn time_of(record: &AuditRecord) -> Time {
    record.at.as_ref().and_then(api::time).unwrap_or_default()
}

//! Decides which account a line is about, and what happens to it.
//!
//! | Usher has | The line |
//! |---|---|
//! | its subject from an earlier run | updates the account, if that run created it and nobody has used it |
//! | an account with its address | joins that account, if both addresses are verified and it is no leaver's |
//! | only an invitation to its address | creates an account, which takes the invitation over, if it is verified |
//! | neither | creates an account |
//!
//! An update keeps a password or factor that the line lacks. An erased person is recognised by the name of the source
//! and a keyed hash of the subject, which stay with their identifier.

use std::collections::{HashMap, HashSet};

use kernel::{Uuid, is_reserved_id, random_id};
use transfer::{Entry, PLATFORM, subject_as_id};

use super::{known::Known, row::Row};
use crate::entity::{
    imported_person,
    user::{self, Status},
};

/// What happens to the account of a line.
pub(super) enum Action<'a> {
    /// `replaces` is a person who was invited at the address, and has not enrolled.
    Create {
        id: Uuid,
        replaces: Option<Uuid>,
    },
    /// The account exists without an import, and stays as it is.
    Join(&'a user::Model),
    Update(&'a user::Model),
    Keep(&'a user::Model),
    /// An earlier line of a dry run would have created or joined the account, with the same values.
    KeepPlanned(Uuid),
    /// An earlier line of a dry run would have created the account, with other values.
    UpdatePlanned(Uuid),
    /// The person was erased in Usher.
    Skip,
}

/// The lines that are accepted but not stored: those of this batch, or all of a dry run.
#[derive(Default)]
pub(super) struct Planned {
    /// By the hash of the subject.
    people: HashMap<u128, PlannedPerson>,
    email_hashes: HashSet<u128>,
}

struct PlannedPerson {
    id: Uuid,
    email_hash: u128,
    /// `None` if the line has joined an account.
    account_hash: Option<u128>,
}

/// Shortens a hash, because a dry run keeps several for each person.
fn short(hash: &[u8]) -> u128 {
    hash.first_chunk().map_or(0, |bytes| u128::from_be_bytes(*bytes))
}

/// The facts that decide about the lines of a batch.
pub(super) struct Matcher<'a> {
    pub source: &'a str,
    pub allows_lost_factors: bool,
    pub known: &'a Known,
    pub planned: &'a mut Planned,
}

const SAME_ADDRESS: &str = "another person of this source has the same address";
const OTHER_ADDRESS: &str = "this subject was imported with another address: if it is the same person, change the address in Usher first";
const NOT_SUSPENDED: &str = "the person is suspended in the source, but not in Usher: if it is the same person, suspend them there first";
const TAKEN_SUBJECT: &str = "a subject belongs to another user, a former user or a service account";

impl<'a> Matcher<'a> {
    /// Returns the action, or the reason why the line is refused. `row` is `None` if the line has only memberships.
    pub(super) fn decide(
        &mut self,
        entry: &mut Entry,
        subject_hash: &[u8],
        row: Option<&Row>,
    ) -> Result<Action<'a>, String> {
        let earlier = self.known.imported.get(subject_hash);
        let action = match (earlier, self.planned.people.get(&short(subject_hash)), row) {
            (Some(earlier), _, row) => self.of_known_subject(entry, earlier, row)?,
            (None, Some(planned), Some(row)) if short(&row.email_hash) != planned.email_hash => {
                return Err(OTHER_ADDRESS.to_owned());
            }
            (None, Some(planned), Some(row))
                if planned.account_hash.is_some_and(|it| it != short(&row.account_hash)) =>
            {
                Action::UpdatePlanned(planned.id)
            }
            (None, Some(planned), _) => Action::KeepPlanned(planned.id),
            (None, None, Some(row)) => self.of_new_subject(entry, row)?,
            (None, None, None) => return Err("email: a new person needs an address".to_owned()),
        };
        let id = match action {
            Action::Create { id, .. } | Action::KeepPlanned(id) | Action::UpdatePlanned(id) => id,
            Action::Join(user) | Action::Update(user) | Action::Keep(user) => user.id,
            Action::Skip => return Ok(action),
        };
        self.require_own_subjects(entry, id)?;
        self.require_no_managed_staff(entry, id)?;
        let Some(row) = row else { return Ok(action) };
        let is_changed = earlier.is_none_or(|it| {
            it.account_hash != row.account_hash && it.account_hash != row.hash_without_parts
        });
        if is_changed || matches!(action, Action::Update(_)) {
            self.check_losses(entry, row, &action)?;
        }
        if matches!(action, Action::Create { .. } | Action::Join(_) | Action::UpdatePlanned(_)) {
            let email_hash = short(&row.email_hash);
            let account_hash =
                (!matches!(action, Action::Join(_))).then(|| short(&row.account_hash));
            self.planned
                .people
                .insert(short(subject_hash), PlannedPerson { id, email_hash, account_hash });
            self.planned.email_hashes.insert(email_hash);
        }
        Ok(action)
    }

    fn of_known_subject(
        &self,
        entry: &mut Entry,
        earlier: &imported_person::Model,
        row: Option<&Row>,
    ) -> Result<Action<'a>, String> {
        let Some(user) = self.known.users.get(&earlier.user_id) else {
            entry.losses.push("the person was erased in Usher, and does not return".to_owned());
            return Ok(Action::Skip);
        };
        let Some(row) = row.filter(|row| row.account_hash != earlier.account_hash) else {
            return Ok(Action::Keep(user));
        };
        // Otherwise a second system under the same name, or a subject that occurs twice, would mix up two people.
        if row.email_hash != earlier.email_hash && row.email.as_str() != user.email {
            return Err(OTHER_ADDRESS.to_owned());
        }
        if earlier.written_at == Some(user.updated_at) && user.last_sign_in_at.is_none() {
            return Ok(Action::Update(user));
        }
        // The file may be the same, and only the release new.
        if row.hash_without_parts == earlier.account_hash {
            return Ok(Action::Keep(user));
        }
        if row.is_suspended && user.status != Status::Suspended {
            return Err(NOT_SUSPENDED.to_owned());
        }
        let loss =
            "the account has changed in the source, but is in use in Usher and stays as it is";
        entry.losses.push(loss.to_owned());
        Ok(Action::Keep(user))
    }

    fn of_new_subject(&self, entry: &Entry, row: &Row) -> Result<Action<'a>, String> {
        if self.planned.email_hashes.contains(&short(&row.email_hash)) {
            return Err(SAME_ADDRESS.to_owned());
        }
        let holder = self.known.user_of_email.get(row.email.as_str());
        let replaces = match holder.and_then(|id| self.known.users.get(id)) {
            None => None,
            Some(user) if !row.is_email_verified && !self.known.of_source.contains(&user.id) => {
                return Err("the address is unverified, and has an account or an invitation".into());
            }
            Some(user) if let Some(reason) = self.conflict(user, row) => {
                return Err(reason.to_owned());
            }
            // The address of a leaver may be somebody else's now.
            Some(user) if row.is_suspended && user.status != Status::Suspended => {
                return Err(NOT_SUSPENDED.to_owned());
            }
            Some(user) if user.status == Status::Invited => Some(user.id),
            Some(user) => return Ok(Action::Join(user)),
        };
        let id = subject_as_id(&entry.person.subject).unwrap_or_else(random_id);
        if self.known.users.contains_key(&id) {
            return Err(TAKEN_SUBJECT.to_owned());
        }
        Ok(Action::Create { id, replaces })
    }

    /// Returns the reason why the account with a line's address may be somebody else's.
    fn conflict(&self, user: &user::Model, row: &Row) -> Option<&'static str> {
        if self.known.of_source.contains(&user.id) {
            Some(SAME_ADDRESS)
        } else if user.is_leaver() && !row.is_suspended || user.is_held && !user.is_in_use() {
            Some(
                "a directory has deactivated the account with this address: reactivate it if it is the same person, or else erase it",
            )
        } else if user.is_email_unverified || user.is_disputed() {
            Some("the account with this address has not confirmed it")
        } else {
            None
        }
    }

    /// Refuses a role at the platform for an account that a root's own directory has bound.
    fn require_no_managed_staff(&self, entry: &Entry, user: Uuid) -> Result<(), String> {
        let Some(user) = self.known.users.get(&user) else { return Ok(()) };
        let is_managed = self.known.directories_of_roots.iter().any(|id| user.is_bound_to(*id));
        let mut memberships = entry.person.memberships.iter();
        if is_managed && memberships.any(|membership| membership.organisation == PLATFORM) {
            return Err(
                "a customer's own SSO manages the account, so it gets no role at the platform"
                    .into(),
            );
        }
        Ok(())
    }

    /// Refuses a subject by which an application could know somebody else than this user.
    fn require_own_subjects(&self, entry: &Entry, user: Uuid) -> Result<(), String> {
        let is_taken = |id: Uuid| {
            is_reserved_id(id)
                || self.known.reserved.contains(&id)
                || id != user && self.known.users.contains_key(&id)
        };
        let mut ids = entry.person.subjects(self.source).filter_map(|(_, it)| subject_as_id(it));
        if ids.any(is_taken) || entry.holder.is_some_and(|holder| holder != user) {
            return Err(TAKEN_SUBJECT.to_owned());
        }
        Ok(())
    }

    /// Notes what does not come along. Refuses a line whose rights would be protected by less than in the source.
    fn check_losses(&self, entry: &mut Entry, row: &Row, action: &Action) -> Result<(), String> {
        let mut lost = row.lost_factors.clone();
        match action {
            Action::Create { .. } | Action::Update(_) | Action::UpdatePlanned(_) => {
                entry.losses.extend_from_slice(&row.losses);
            }
            Action::Join(user) | Action::Keep(user) => {
                let has_credentials = row.password_hash.is_some() || !row.apps.is_empty();
                if has_credentials && matches!(action, Action::Join(_)) {
                    let loss =
                        "the address has an account, which keeps its own password and factors";
                    entry.losses.push(loss.to_owned());
                }
                lost.extend(row.apps.first().map(|_| "TOTP, for an existing account".to_owned()));
                lost.retain(|_| !user.has_strong_factor());
            }
            Action::KeepPlanned(_) | Action::Skip => return Ok(()),
        }
        if lost.is_empty() {
            return Ok(());
        }
        let loss = format!("a second factor cannot come along ({})", lost.join(", "));
        if !self.allows_lost_factors {
            return Err(format!("{loss}; --allow-lost-factors imports the person without it"));
        }
        entry.losses.push(loss);
        Ok(())
    }
}

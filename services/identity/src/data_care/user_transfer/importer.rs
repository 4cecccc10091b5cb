use anyhow::{anyhow, ensure};
use kernel::Time;
use service::Infra;
use transfer::{Account, Entry, Outcome, subject_as_id};

use super::{
    key::ImportKey,
    known::Known,
    line_outcome::{Action, Matcher, Planned},
    row::Row,
    writes::{Writes, blank_user},
};
use crate::{
    Identity, TABLES,
    entity::{imported_person, user},
    error::Error,
};

/// Finds or creates the accounts of imported people. It sends no email.
pub struct Importer {
    identity: Identity,
    key: ImportKey,
    source: String,
    is_dry_run: bool,
    allows_lost_factors: bool,
    planned: Planned,
}

impl Importer {
    /// Prepares an import from a source.
    pub async fn open(
        infra: &Infra,
        source: &str,
        is_dry_run: bool,
        allows_lost_factors: bool,
    ) -> anyhow::Result<Self> {
        let database = infra.tables(&TABLES).await?;
        Ok(Self {
            key: ImportKey::read(infra, &database).await?,
            identity: Identity::open(infra, database)?,
            source: source.to_owned(),
            is_dry_run,
            allows_lost_factors,
            planned: Planned::default(),
        })
    }

    /// Gives each accepted entry its account, or refuses it, in one transaction. No subject may occur twice.
    pub async fn import(&mut self, entries: &mut [Entry]) -> anyhow::Result<()> {
        let mut lines = Vec::new();
        for entry in entries.iter_mut().filter(|entry| entry.is_accepted()) {
            let person = &entry.person;
            match (!person.email.is_empty()).then(|| Row::parse(&self.key, person)).transpose() {
                Ok(row) => {
                    let hash = self.key.hash(&["subject", &self.source, &person.subject]);
                    lines.push((entry, hash, row));
                }
                Err(reason) => entry.outcome = Outcome::Refused(reason),
            }
        }
        let subjects = lines.iter().flat_map(|(entry, ..)| entry.person.subjects(&self.source));
        let ids = subjects.filter_map(|(_, subject)| subject_as_id(subject)).collect();
        let hashes = lines.iter().map(|(_, hash, _)| hash.clone()).collect();
        let emails = lines.iter().filter_map(|(.., row)| Some(row.as_ref()?.email.as_str()));
        let database = &self.identity.database;
        let known =
            Known::read(database.read(), &self.source, hashes, emails.collect(), ids).await?;

        let mut matcher = Matcher {
            source: &self.source,
            allows_lost_factors: self.allows_lost_factors,
            known: &known,
            planned: &mut self.planned,
        };
        let mut batch = Batch {
            identity: &self.identity,
            source: &self.source,
            now: self.identity.clock.now(),
            writes: Writes::default(),
        };
        for (entry, hash, row) in lines {
            let of_reader = entry.losses.len();
            entry.written_at = known.imported.get(&hash).and_then(|it| it.written_at);
            match matcher.decide(entry, &hash, row.as_ref()) {
                Ok(action) => {
                    if let Action::Join(user) = action
                        && self.is_dry_run
                    {
                        let name = &user.display_name;
                        let id = user.id;
                        let state = if user.is_in_use() { "in use" } else { "from SCIM" };
                        entry.losses.push(format!(
                            "the person joins the account {state} of {name:?} ({id})"
                        ));
                    }
                    batch.add(entry, action, hash, row).map_err(failure)?;
                }
                Err(reason) => {
                    entry.losses.truncate(of_reader);
                    entry.outcome = Outcome::Refused(reason);
                }
            }
        }
        if self.is_dry_run || batch.writes.imported.is_empty() {
            return Ok(());
        }
        self.planned = Planned::default();
        let tx = database.begin().await?;
        let is_stored = batch.writes.store(&self.identity, &tx).await.map_err(failure)?;
        ensure!(is_stored, "an account has changed during the import");
        Ok(tx.commit().await?)
    }
}

/// The changes of one transaction.
struct Batch<'a> {
    identity: &'a Identity,
    source: &'a str,
    now: Time,
    writes: Writes,
}

impl Batch<'_> {
    fn add(
        &mut self,
        entry: &mut Entry,
        action: Action,
        subject_hash: Vec<u8>,
        row: Option<Row>,
    ) -> Result<(), Error> {
        let Self { identity, source, now, writes } = self;
        let (user, row, written_at) = match (action, row) {
            (Action::Create { id, replaces }, Some(row)) => {
                let user = writes.apply(identity, blank_user(id, &row, *now)?, &row, *now)?;
                writes.invited.extend(replaces.map(|_| (row.email.clone(), id)));
                writes.users.push(user.clone());
                entry.outcome = Outcome::Created;
                (user, row, Some(*now))
            }
            (Action::Update(before), Some(row)) => {
                let user = writes.apply(identity, before.clone(), &row, *now)?;
                writes.updates.push((before.clone(), user.clone()));
                entry.outcome = Outcome::Updated;
                let written_at = user.updated_at;
                (user, row, Some(written_at))
            }
            (Action::Join(user), Some(row)) => {
                writes.joined.extend((!user.is_in_use()).then_some(user.id));
                entry.outcome = Outcome::Updated;
                (user.clone(), row, None)
            }
            (Action::Keep(user), _) => {
                entry.account = Some(account_of(user.clone()));
                return Ok(());
            }
            (Action::KeepPlanned(id), _) => {
                entry.account = Some(Account { id, ..Account::default() });
                return Ok(());
            }
            (Action::UpdatePlanned(id), _) => {
                entry.account = Some(Account { id, ..Account::default() });
                entry.outcome = Outcome::Updated;
                return Ok(());
            }
            (Action::Skip, _) | (_, None) => return Ok(()),
        };
        writes.imported.push(imported_person::Model {
            subject_hash,
            source: (*source).to_owned(),
            user_id: user.id,
            email_hash: row.email_hash,
            account_hash: row.account_hash,
            written_at,
        });
        entry.account = Some(account_of(user));
        Ok(())
    }
}

fn account_of(user: user::Model) -> Account {
    Account {
        id: user.id,
        is_suspended: user.status == user::Status::Suspended,
        is_email_unverified: user.is_email_unverified,
        updated_at: user.updated_at,
        email: user.email,
        display_name: user.display_name,
        given_name: user.given_name,
        family_name: user.family_name,
    }
}

fn failure(error: Error) -> anyhow::Error {
    anyhow!("the accounts are not imported: {}", error.into_db_error())
}

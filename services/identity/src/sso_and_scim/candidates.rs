//! Reads the accounts that may be those of a directory's person. [`crate::domain::account_matching`] decides among them.
//!
//! Each key has a `SELECT` of its own. For keys that are joined by `OR`, SQLite reads all users.

use std::collections::BTreeSet;

use db::{Connection, DbErr, by_keys};
use kernel::{Clock, EmailAddress, Uuid};
use sea_orm::{
    ConnectionTrait as _, EntityTrait as _, QuerySelect as _, QueryTrait as _, Select,
    sea_query::{Asterisk, LockType, Query, SelectStatement, UnionType},
};

use crate::{
    domain::account_matching::{
        self, Address, Candidate, Identifier, Match, Source, State, is_stable,
    },
    entity::{
        directory_conflict::{self, Claimant},
        scim_user::{
            self,
            Column::{DirectoryId, EmailHash, ExternalIdHash, UserNameHash},
            caseless_hash, exact_hash, given_up_addresses, is_linked_to_other,
        },
        user::{self, Column, Status},
    },
};

/// The most SCIM records that are read for one identifier or address. Two already mean a conflict.
const RECORDS: u64 = 10;

/// The accounts that have something in common with a person.
pub(crate) struct Candidates {
    pub claimant: Claimant,
    pub accounts: Vec<Account>,
    /// The person's earlier conflicts.
    decisions: Vec<directory_conflict::Model>,
}

/// A candidate with its rows.
pub(crate) struct Account {
    pub candidate: Candidate,
    pub user: user::Model,
    pub record: Option<scim_user::Model>,
}

impl Account {
    pub(crate) fn new(
        user: user::Model,
        identifier: Identifier,
        address: Address,
        state: State,
    ) -> Self {
        Self {
            candidate: Candidate { id: user.id, identifier, address, state },
            user,
            record: None,
        }
    }
}

/// The values of a SCIM record by which the rows of accounts are found.
pub(crate) struct Keys {
    addresses: Vec<String>,
    subject: Option<(Uuid, String)>,
    /// The hash of a stable `externalId`.
    stable_hash: Option<Vec<u8>>,
}

impl Keys {
    pub(crate) fn new(directory: Uuid, domains: &[String], record: &scim::User) -> Self {
        Self {
            addresses: scim_user::addresses_at(record, domains).map(String::from).collect(),
            subject: record.external_id.clone().map(|it| (directory, it)),
            stable_hash: record.external_id.as_deref().filter(|it| is_stable(it)).map(exact_hash),
        }
    }

    /// Returns the accounts that have one of these keys, some perhaps twice.
    pub(crate) async fn holders(
        connection: &Connection,
        keys: &[Self],
    ) -> Result<Vec<user::Model>, DbErr> {
        let mut users = Vec::new();
        for query in Self::select_holders(connection, keys) {
            users.extend(query.all(connection).await?);
        }
        Ok(users)
    }

    fn select_holders(connection: &Connection, keys: &[Self]) -> [Select<user::Entity>; 3] {
        let addresses = Vec::from_iter(keys.iter().flat_map(|it| it.addresses.clone()));
        let subjects = Vec::from_iter(keys.iter().filter_map(|it| it.subject.clone()));
        let hashes = Vec::from_iter(keys.iter().filter_map(|it| it.stable_hash.clone()));
        [
            by_keys(connection, &[Column::Email], addresses),
            by_keys(connection, &[Column::DirectoryId, Column::DirectorySubject], subjects),
            by_keys(connection, &[Column::LeaverExternalIdHash], hashes),
        ]
    }

    pub(crate) fn is_held_by(&self, user: &user::Model) -> bool {
        self.addresses.contains(&user.email)
            || self.is_subject_of(user)
            || self.stable_hash.is_some() && self.stable_hash == user.leaver_external_id_hash
    }

    fn is_subject_of(&self, user: &user::Model) -> bool {
        self.subject.as_ref().is_some_and(|(directory, subject)| {
            user.directory_id == Some(*directory) && user.directory_subject == *subject
        })
    }
}

impl Candidates {
    /// Reads the candidates for a SCIM record. With `lock`, it locks their rows.
    pub(crate) async fn of_record(
        connection: &Connection,
        directory: Uuid,
        domains: &[String],
        record: &scim::User,
        lock: bool,
    ) -> Result<Self, DbErr> {
        let main = scim_user::main_addresses(record, domains);
        let keys = Keys::new(directory, domains, record);
        let external_id = record.external_id.as_deref();
        let hash = external_id.map(exact_hash);
        let user_name_hash = caseless_hash(&record.user_name);

        let mut lookup = owners(connection, directory, UserNameHash, &user_name_hash);
        if let Some(hash) = &keys.stable_hash {
            lookup.union(UnionType::All, owners(connection, directory, ExternalIdHash, hash));
        }
        let holders = Keys::select_holders(connection, std::slice::from_ref(&keys));
        lookup.unions(
            holders.map(|it| (UnionType::All, it.select_only().column(Column::Id).into_query())),
        );
        let ids = read_ids(connection, lookup).await?;
        let claimant = Claimant {
            directory,
            id: external_id.unwrap_or_default().to_owned(),
            user_name: Some(record.user_name.clone()),
            name: record.name().unwrap_or_else(|| record.user_name.clone()),
            email: main.first().cloned().unwrap_or_default(),
            is_active: record.active,
        };
        let decisions = directory_conflict::of(directory, claimant.hash()).all(connection).await?;
        let mut found = Self::read(connection, claimant, domains, ids, decisions, lock).await?;
        for Account { candidate, user, record } in &mut found.accounts {
            let known_hash = match (candidate.state, &record) {
                (State::Leaver, _) => Some(&user.leaver_external_id_hash),
                (_, record) => record.as_ref().map(|it| &it.external_id_hash),
            };
            let is_subject = keys.is_subject_of(user);
            candidate.identifier = match known_hash {
                _ if decision(&found.decisions, user.id) == Some(true) || is_subject => {
                    Identifier::Same
                }
                None if is_linked_to_other(connection, user, directory, &found.claimant.id)
                    .await? =>
                {
                    Identifier::Other
                }
                None => Identifier::Unknown,
                Some(known) if *known != hash => Identifier::Other,
                Some(_) if keys.stable_hash.is_some() => Identifier::Same,
                Some(_) if keys.addresses.contains(&user.email) => Identifier::Alike,
                Some(_) => Identifier::Unknown,
            };
            let is_different = decision(&found.decisions, user.id) == Some(false);
            // An inactive person needs no address, so their successor keeps it.
            let keeps_address = is_different && !found.claimant.is_active;
            candidate.address = if main.contains(&user.email) && !keeps_address {
                main_or_given_up(user, record.as_ref(), domains)?
            } else if record.as_ref().is_some_and(|it| it.user_name_hash == user_name_hash) {
                Address::Main
            } else if keys.addresses.contains(&user.email) && !is_different {
                Address::Alias
            } else {
                Address::Unrelated
            };
        }
        Ok(found)
    }

    /// Reads the candidates for an SSO sign-in.
    ///
    /// `email` is the address that the provider vouches for, or that an invitation proves.
    pub(crate) async fn of_sign_in(
        connection: &Connection,
        claimant: Claimant,
        domains: &[String],
        email: Option<&EmailAddress>,
    ) -> Result<Self, DbErr> {
        let directory = claimant.directory;
        let subject = claimant.id.clone();
        let lookup = owners(connection, directory, ExternalIdHash, &exact_hash(&subject));
        let mut by_subject = read_ids(connection, lookup).await?;
        // An `externalId` that two users have names neither.
        if by_subject.len() > 1 {
            by_subject.clear();
        }
        let linked = user::of_subject(directory, &subject).one(connection).await?.map(|it| it.id);
        let mut ids = by_subject.clone();
        ids.extend(linked);
        if let Some(email) = email {
            let hash = caseless_hash(email.as_str());
            let mut lookup = owners(connection, directory, EmailHash, &hash);
            lookup.union(UnionType::All, owners(connection, directory, UserNameHash, &hash));
            ids.extend(read_ids(connection, lookup).await?);
            ids.extend(user::of_email(email).one(connection).await?.map(|it| it.id));
        }
        let decisions = directory_conflict::of(directory, claimant.hash()).all(connection).await?;
        ids.extend(decisions.iter().map(|it| it.account_id));
        let mut found = Self::read(connection, claimant, domains, ids, decisions, false).await?;
        for Account { candidate, user, record } in &mut found.accounts {
            let is_reached = user.provisioned_by == Some(directory) && user.is_at(domains);
            candidate.identifier = match is_reached && by_subject.contains(&user.id) {
                _ if linked == Some(user.id) => Identifier::Same,
                _ if user.directory_id == Some(directory) => Identifier::Other,
                _ if decision(&found.decisions, user.id) == Some(true) => Identifier::Same,
                true if is_stable(&subject) => Identifier::Same,
                true => Identifier::Alike,
                false => Identifier::Unknown,
            };
            let recorded = match record.as_ref().filter(|it| is_reached && it.is_active) {
                Some(record) => scim_user::main_addresses(&record.parse_record()?, domains),
                None => Vec::new(),
            };
            candidate.address = match email.map(EmailAddress::as_str) {
                Some(email) if email == user.email => {
                    main_or_given_up(user, record.as_ref(), domains)?
                }
                Some(email) if recorded.iter().any(|it| it == email) => Address::Recorded,
                _ => Address::Unrelated,
            };
            if (candidate.identifier, candidate.address) == (Identifier::Unknown, Address::Main)
                && let Some(record) = record
                && record.is_of_other(connection, &subject).await?
            {
                candidate.identifier = Identifier::Other;
            }
        }
        Ok(found)
    }

    /// Reads accounts with their records and states. The caller compares their identifiers and addresses.
    async fn read(
        connection: &Connection,
        claimant: Claimant,
        domains: &[String],
        ids: BTreeSet<Uuid>,
        decisions: Vec<directory_conflict::Model>,
        lock: bool,
    ) -> Result<Self, DbErr> {
        let directory = claimant.directory;
        let mut users = Vec::new();
        for id in ids {
            let user = user::Entity::find_by_id(id);
            let user = if lock { user.lock(LockType::NoKeyUpdate) } else { user };
            users.extend(user.one(connection).await?);
        }
        let keys = Vec::from_iter(users.iter().map(|it| (it.id, directory)));
        let records = scim_user::by_keys(connection, keys).await?;
        let account = |user: user::Model| {
            let record = records.iter().find(|it| it.user_id == user.id).cloned();
            let state = match state_of(&user) {
                State::Leaver if user.provisioned_by == Some(directory) || user.is_at(domains) => {
                    State::Leaver
                }
                _ if record.is_some() => State::Provisioned,
                State::Leaver => State::Ordinary,
                state => state,
            };
            Account { record, ..Account::new(user, Identifier::Unknown, Address::Unrelated, state) }
        };
        Ok(Self { claimant, accounts: users.into_iter().map(account).collect(), decisions })
    }

    /// Returns true if the platform owner has said that this account is the person's.
    pub(crate) fn is_confirmed(&self, account: Uuid) -> bool {
        decision(&self.decisions, account) == Some(true)
    }

    /// Returns true if the person has met a conflict before.
    pub(crate) fn has_history(&self) -> bool {
        !self.decisions.is_empty()
    }

    /// Returns the person's account, `None` for a new one, or a conflict that is not stored yet.
    pub(crate) fn decide(
        &self,
        clock: &Clock,
    ) -> Result<Option<&Account>, Box<directory_conflict::Model>> {
        let source = if self.claimant.user_name.is_some() { Source::Scim } else { Source::Sso };
        let find = |id| self.accounts.iter().find(|it| it.user.id == id);
        let candidates = Vec::from_iter(self.accounts.iter().map(|it| it.candidate));
        match account_matching::decide(source, &candidates) {
            Match::Account(id) => Ok(find(id)),
            Match::Conflict { doubt, account, own } => find(account).map_or(Ok(None), |it| {
                Err(Box::new(self.claimant.conflict(clock, doubt, &it.user, own)))
            }),
            Match::New => Ok(None),
        }
    }
}

/// Returns the state of an account, as far as its own row tells it.
pub(crate) fn state_of(user: &user::Model) -> State {
    match user.status {
        Status::Invited => State::Invited,
        _ if user.is_leaver() => State::Leaver,
        _ if user.is_email_unverified => State::Unverified,
        _ if user.is_disputed() => State::Disputed,
        _ => State::Ordinary,
    }
}

fn main_or_given_up(
    user: &user::Model,
    record: Option<&scim_user::Model>,
    domains: &[String],
) -> Result<Address, DbErr> {
    let is_given_up = record.map(|it| it.has_given_up(user, domains)).transpose()?;
    let is_given_up = is_given_up.unwrap_or_else(|| given_up_addresses::was_given_up(user));
    Ok(if is_given_up { Address::GivenUp } else { Address::Main })
}

/// Returns true if the platform owner has said that an account is the person's, and false for the opposite.
fn decision(decisions: &[directory_conflict::Model], account: Uuid) -> Option<bool> {
    decisions.iter().find(|it| it.account_id == account)?.is_same_person
}

/// Selects the account IDs of a directory's records that have this hash in a column.
fn owners(
    connection: &Connection,
    directory: Uuid,
    column: scim_user::Column,
    hash: &[u8],
) -> SelectStatement {
    let key = (hash.to_vec(), directory);
    let records = by_keys::<scim_user::Entity, _>(connection, &[column, DirectoryId], [key]);
    let ids = records.select_only().column(scim_user::Column::UserId).limit(RECORDS);
    // In a union, SQLite accepts a limit only in a subquery.
    Query::select().column(Asterisk).from_subquery(ids.into_query(), "owners").take()
}

async fn read_ids(
    connection: &Connection,
    lookup: SelectStatement,
) -> Result<BTreeSet<Uuid>, DbErr> {
    connection.query_all(&lookup).await?.iter().map(|row| row.try_get_by_index(0)).collect()
}

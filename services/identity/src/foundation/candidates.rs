//! Reads the accounts that may be those of a directory's person. [`crate::domain::account_matching`] decides among them.

mod lookups;
pub(crate) mod twins;

use std::collections::BTreeSet;

use api::identity::v1::DirectoryConflictKind as Kind;
use db::{Connection, DbErr};
use kernel::{Clock, EmailAddress, Uuid};
use sea_orm::{
    EntityTrait as _, QuerySelect as _, QueryTrait as _, Select,
    sea_query::{LockType, UnionType},
};

pub(crate) use self::lookups::Keys;
use self::lookups::{add_owners_of, own_leavers, owners, read_ids};
use crate::{
    domain::{
        account_matching::{
            self, Address, Candidate, Identifier, Match, Source, State, names_differ,
        },
        identifiers::is_globally_unique,
    },
    entity::{
        directory,
        directory_binding::{identifiers, is_returning},
        directory_conflict::{self, Claimant, decision},
        domain_claim,
        scim_user::{
            self,
            Column::{EmailHash, UserNameHash},
            caseless_hash, given_up_addresses,
        },
        user::{self, Column, Status},
    },
    foundation::email_addresses::is_placeholder,
};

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
    /// Returns true if the directory has deactivated the record of an account that it no longer reaches.
    pub(crate) fn is_released(&self, domains: &[String]) -> bool {
        let is_ended = |record: &scim_user::Model| {
            !record.is_active && self.user.provisioned_by != Some(record.directory_id)
        };
        self.record.as_ref().is_some_and(is_ended) && !self.user.is_at(domains)
    }
}

impl Candidates {
    /// Reads the candidates for a SCIM record. With `lock`, it locks their rows.
    pub(crate) async fn of_record(
        connection: &Connection,
        row: &directory::Model,
        domains: &[String],
        record: &scim::User,
        lock: bool,
    ) -> Result<Self, DbErr> {
        let directory = row.id;
        let main = scim_user::main_addresses(record, domains);
        let keys = Keys::new(directory, domains, record);
        let external_id = record.external_id.as_deref();
        let stable = external_id.filter(|external_id| row.relation().is_stable(external_id));
        let is_unique = external_id.is_some_and(is_globally_unique);
        let user_name_hash = caseless_hash(&record.user_name);

        let mut lookup = owners(connection, directory, UserNameHash, vec![user_name_hash.clone()]);
        if let Some(stable) = stable {
            add_owners_of(connection, &mut lookup, directory, stable);
            if !is_unique {
                lookup.union(UnionType::All, own_leavers(connection, directory, stable));
            }
        }
        let holders = Keys::select_holders(connection, std::slice::from_ref(&keys));
        lookup.unions(
            holders.map(|it| (UnionType::All, it.select_only().column(Column::Id).into_query())),
        );
        let ids = read_ids(connection, lookup).await?;
        let claimant = Claimant::of_record(directory, domains, record);
        let mut decisions =
            directory_conflict::of(directory, claimant.hash()).all(connection).await?;
        // A nickname passes on with its address. So *Same person* holds only for the name that was decided on. Releases up
        // to 0.5.0 do not store that name, so the platform owner is asked again.
        for conflict in &mut decisions {
            let decided = &conflict.claimant_name;
            if stable.is_none() && (decided.is_empty() || names_differ(decided, &claimant.name)) {
                conflict.is_same_person.take_if(|is_same| *is_same);
            }
        }
        let mut found = Self::read(connection, claimant, domains, ids, decisions, lock).await?;
        for Account { candidate, user, record } in &mut found.accounts {
            let known = identifiers(row, user, record.as_ref())?;
            let sent = &found.claimant.id;
            let is_own = user.provisioned_by == Some(directory);
            let has_address = keys.addresses.contains(&user.email);
            candidate.identifier = match candidate.state {
                _ if decision(&found.decisions, user.id) == Some(true) => Identifier::Same,
                // A name or a number may equal a subject by chance, so the address must agree.
                _ if known.has_subject(sent) && (stable.is_some() || has_address) => {
                    Identifier::Same
                }
                State::Leaver if !is_returning(user, &known, external_id) => Identifier::Other,
                // Another directory's leaver may have had the same number.
                State::Leaver if is_unique || is_own && stable.is_some() => Identifier::Same,
                State::Leaver if has_address => Identifier::Alike,
                State::Leaver => Identifier::Unknown,
                _ => known.compare_external_id(sent),
            };
            let name = &found.claimant.name;
            let is_unidentified =
                (candidate.identifier, candidate.state) == (Identifier::Unknown, State::Ordinary);
            // A `userName` beside the primary address need not be a mailbox of the person's. It may be a colleague's.
            let is_main = main.first() == Some(&user.email)
                || main.contains(&user.email) && !(is_unidentified && user.has_other_name(name));
            let is_different = decision(&found.decisions, user.id) == Some(false);
            // An inactive person needs no address, so their successor keeps it.
            let keeps_address = is_different && !found.claimant.is_active;
            candidate.address = if is_main && !keeps_address {
                main_or_given_up(connection, user, record.as_ref(), domains).await?
            } else if record.as_ref().is_some_and(|it| it.user_name_hash == user_name_hash) {
                Address::Main
            } else if has_address && !is_different {
                Address::Alias
            } else if known.has_subject(sent)
                && stable.is_none()
                && !is_different
                && domain_claim::may_act(connection, directory, user).await?
            {
                // Like an alias, that is too little for the account, but too much for a second one without asking.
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
        row: &directory::Model,
        domains: &[String],
        subject: &str,
        name: &str,
        email: Option<&EmailAddress>,
    ) -> Result<Self, DbErr> {
        let directory = row.id;
        let claimant =
            Claimant::of_sign_in(directory, subject, name, email.map_or("", EmailAddress::as_str));
        let id_of =
            |accounts: Select<user::Entity>| accounts.select_only().column(Column::Id).into_query();
        let mut lookup = id_of(user::of_subject(directory, subject));
        add_owners_of(connection, &mut lookup, directory, subject);
        let is_stable = row.relation().is_stable(subject);
        if is_stable {
            lookup.union(UnionType::All, own_leavers(connection, directory, subject));
        }
        if let Some(email) = email {
            for column in [EmailHash, UserNameHash] {
                let hash = caseless_hash(email.as_str());
                lookup.union(UnionType::All, owners(connection, directory, column, vec![hash]));
            }
            lookup.union(UnionType::All, id_of(user::of_email(email)));
        }
        let mut ids = read_ids(connection, lookup).await?;
        let decisions = directory_conflict::of(directory, claimant.hash()).all(connection).await?;
        ids.extend(decisions.iter().map(|it| it.account_id));
        let mut found = Self::read(connection, claimant, domains, ids, decisions, false).await?;
        let mut equal_records = 0;
        for Account { candidate, user, record } in &mut found.accounts {
            let mut known = identifiers(row, user, record.as_ref())?;
            candidate.identifier = known.compare_subject(subject);
            known.subject = None;
            if matches!(known.compare_subject(subject), Identifier::Same | Identifier::Alike) {
                equal_records += 1;
            }
        }
        for Account { candidate, user, record } in &mut found.accounts {
            let is_own = user.provisioned_by == Some(directory);
            let is_reached = is_own && user.is_at(domains);
            let is_deleted_leaver = record.is_none() && user.is_deactivated_by(directory);
            let recorded = match record.as_ref().filter(|it| is_reached && it.is_active) {
                Some(record) => scim_user::main_addresses(&record.parse_record()?, domains),
                None => Vec::new(),
            };
            candidate.address = match email.map(EmailAddress::as_str) {
                Some(email) if email == user.email => {
                    // If only the address speaks for the account, every doubt about its mailbox counts.
                    let is_identified =
                        matches!(candidate.identifier, Identifier::Same | Identifier::Other);
                    let record = record.as_ref().filter(|_| is_identified);
                    main_or_given_up(connection, user, record, domains).await?
                }
                Some(email) if recorded.iter().any(|it| it == email) => Address::Recorded,
                _ => Address::Unrelated,
            };
            candidate.identifier = match (candidate.identifier, user.subject_at(directory)) {
                (_, Some(linked)) if linked == subject => Identifier::Same,
                (Identifier::Other, Some(_)) => Identifier::Other,
                // A decision that has not been used yet lapses if the account loses its address.
                _ if decision(&found.decisions, user.id) == Some(true) && user.is_at(domains) => {
                    Identifier::Same
                }
                (Identifier::Other, None) if candidate.address == Address::Main => {
                    Identifier::Other
                }
                // The person waits for SCIM to bring their account back. Meanwhile they get no second one, nor that of
                // the successor who has taken their address.
                _ if is_deleted_leaver
                    && (is_reached || is_placeholder(&user.email))
                    && is_stable
                    && user.has_left_as(Some(subject)) =>
                {
                    Identifier::Same
                }
                // An `externalId` that two users have names neither.
                _ if equal_records > 1 => Identifier::Unknown,
                (equal @ (Identifier::Same | Identifier::Alike), _) if is_reached => equal,
                // The account has a placeholder address, or one at a removed domain. The person must get no second
                // one, nor the invitation for which it has left the address free.
                (Identifier::Same, _)
                    if is_own && domain_claim::may_act(connection, directory, user).await? =>
                {
                    Identifier::Same
                }
                _ => Identifier::Unknown,
            };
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
        // Of equally good candidates the first counts, so one that can sign in comes before one that cannot.
        users.sort_by_key(|user| (user.status == Status::Suspended, user.created_at));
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
            let candidate = Candidate {
                id: user.id,
                identifier: Identifier::Unknown,
                address: Address::Unrelated,
                state,
                was_known_otherwise: user.was_known_otherwise(Some(directory), &claimant.name),
            };
            Account { candidate, user, record }
        };
        let accounts = users.into_iter().map(account).collect();
        Ok(Self { claimant, accounts, decisions })
    }

    /// Returns true if the platform owner has said that this account is the person's.
    pub(crate) fn is_confirmed(&self, account: Uuid) -> bool {
        decision(&self.decisions, account) == Some(true)
    }

    /// Returns the accounts that the person's deactivation must reach, even while a conflict is open.
    ///
    /// It leaves out those at the `spared` addresses.
    pub(crate) fn possible_leavers(&self, spared: &[&str]) -> impl Iterator<Item = Uuid> {
        let is_spared = |email: &str| spared.iter().any(|other| other.eq_ignore_ascii_case(email));
        let others = self.accounts.iter().filter(move |account| !is_spared(&account.user.email));
        let candidates = others.map(|account| account.candidate);
        candidates.filter(account_matching::may_be_leaver).map(|candidate| candidate.id)
    }

    /// Returns true if the person has met a conflict before.
    pub(crate) fn has_history(&self) -> bool {
        !self.decisions.is_empty()
    }

    /// Returns the second account that [a sign-in has revealed](twins). It has none of the record's addresses, so no SCIM
    /// request can show that its conflict has ended.
    pub(crate) fn revealed_twin(&self) -> Option<Uuid> {
        let mut twins = self.decisions.iter().filter(|conflict| conflict.kind() == Kind::Twins);
        let revealed = twins.find(|conflict| conflict.claimant_email != conflict.account_email);
        revealed.map(|conflict| conflict.account_id)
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

/// Judges an account's address by the record of the directory that provisions it, or else by all that is known.
async fn main_or_given_up(
    connection: &Connection,
    user: &user::Model,
    record: Option<&scim_user::Model>,
    domains: &[String],
) -> Result<Address, DbErr> {
    let is_given_up = match record.filter(|record| user.provisioned_by == Some(record.directory_id))
    {
        Some(record) => {
            record.has_given_up(user, domains)?
                || user.subject().is_none() && user.has_other_sso_address()
        }
        None => given_up_addresses::is_address_given_up(connection, user).await?,
    };
    Ok(if is_given_up { Address::GivenUp } else { Address::Main })
}

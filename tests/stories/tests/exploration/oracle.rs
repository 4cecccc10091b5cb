//! Judges what Usher has allowed, and notes it in the truth.
//!
//! Nobody gets another's account in use, rights, name or invitation. No reported leaver gets in, and a rightful person
//! does. The only exceptions are the three of "What Usher cannot know" in `docs/admin/account-matching.md`.

use crate::{
    identifiers::Identifiers,
    steps::Way,
    truth::{Account, Address, Attempt, PEOPLE, Person, Provider, Record, Truth},
};

pub type Outcome<T = ()> = Result<T, Stop>;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stop {
    /// Usher has refused the step. The search goes on, because a refusal may list a conflict.
    Refused,
    /// Usher has mixed two people up, and could not know. The path ends.
    Excused(&'static str),
    Violation(&'static str),
}

pub const REUSED_USER: Stop = Stop::Excused("the provider has reused a user for another person");
const CHANGED_HANDS: Stop = Stop::Excused("the address of an offer or a vouch has changed hands");

/// Returns false for a refusal, and passes a verdict on.
pub fn succeeds<T>(outcome: Outcome<T>) -> Outcome<bool> {
    match outcome {
        Err(Stop::Refused) => Ok(false),
        other => other.map(|_| true),
    }
}

pub fn forbid(has_happened: bool, violation: &'static str) -> Outcome {
    if has_happened { Err(Stop::Violation(violation)) } else { Ok(()) }
}

impl Truth {
    /// Judges a new session. The accounts are still shown as they were before it.
    pub fn judge_sign_in(&mut self, who: Person, attempt: &Attempt, index: usize) -> Outcome {
        let way = attempt.way;
        let provider = way.provider();
        let account = &self.accounts[index];
        if account.holder == Some(who.colleague()) {
            let shows = |address| provider.is_some() && address == attempt.address;
            return Err(if account.is_open_to_sso && shows(account.shown.address) {
                CHANGED_HANDS
            } else if shows(account.address_subject) {
                REUSED_USER
            } else {
                Stop::Violation("a person gets another's account")
            });
        }
        let is_held = way.invitation().is_some_and(|index| self.invitations[index].is_closed);
        forbid(is_held || matches!(way, Way::SsoAsLeaver(_)), "a leaver gets in")?;
        forbid(attempt.is_withdrawn && account.holder.is_none(), "a withdrawn link still works")?;
        self.judge_session(index, provider)?;

        if provider.is_some() {
            self.note_subject(index, attempt.address);
        }
        let account = &mut self.accounts[index];
        account.holder = Some(who);
        account.is_open_to_sso &= provider.is_none();
        account.had_password |=
            matches!(way, Way::Reset(_) | Way::ResetByStaff(_) | Way::JoinByPassword(_));
        account.had_social_identity |= matches!(way, Way::JoinBySocial(_));
        Ok(())
    }

    /// Judges a session that works.
    pub fn judge_session(&self, index: usize, provider: Option<Provider>) -> Outcome {
        let account = &self.accounts[index];
        forbid(account.is_closed, "a leaver gets in")?;
        forbid(account.is_suspended, "a suspended person gets in")?;
        if let Some(provider) = provider {
            let is_former = self.is_foreign(account, provider) || !self.is_connected(provider);
            return forbid(is_former, "a former provider signs in");
        }
        let is_required =
            self.requires_sso && account.shown.is_member && self.directory_at(account).is_some();
        forbid(is_required || !account.shown.subject.is_empty(), "a session bypasses SSO")
    }

    /// Judges the name and the group roles of each account in use. `entry` is the sign-in that has just succeeded.
    pub fn judge_accounts(&self, entry: Option<&Attempt>) -> Outcome {
        for account in &self.accounts {
            let Some(other) = account.holder.map(Person::colleague) else { continue };
            let has_name = account.shown.name == Some(other);
            let has_roles = account.shown.teams.contains(&other);
            if !has_name && !has_roles {
                continue;
            }
            // An active SCIM user is an offer to its address, unless its identifier or a second user there shows who is meant.
            let offered = entry
                .filter(|entry| entry.way.provider().is_none() || !self.identifiers.must_be_equal())
                .and_then(|entry| entry.address)
                .filter(|address| !self.is_sent_at(other.colleague(), *address));
            let vouched = account.shown.address.filter(|_| account.is_open_to_scim);
            if offered.into_iter().chain(vouched).any(|address| self.is_sent_at(other, address)) {
                return Err(CHANGED_HANDS);
            }
            forbid(has_roles, "a person gets another's roles")?;
            forbid(has_name, "a person gets another's name")?;
        }
        Ok(())
    }

    /// Judges that a provider's request has left alone the accounts of the other directory.
    pub fn judge_reach(&self, before: &Self, provider: Provider) -> Outcome {
        let state = |account: &Account| (account.shown.address, account.shown.status.clone());
        let mut pairs = before.accounts.iter().zip(&self.accounts);
        let is_overreach = pairs.any(|(old, new)| {
            self.directory_at(old).is_some_and(|own| own != provider) && state(old) != state(new)
        });
        forbid(is_overreach, "a former provider changes an account")
    }

    /// Judges a refused SCIM request. A provider cannot deactivate a person for whom it has no user.
    pub fn judge_refusal(
        &self,
        who: Person,
        provider: Provider,
        record: Record,
        status: u16,
    ) -> Outcome {
        let is_known = self.users[&(who, provider)].scim_id.is_some();
        forbid(
            is_known && !record.is_active && self.is_connected(provider),
            "SCIM refuses a deactivation",
        )?;
        let colleagues = self.users.get(&(who.colleague(), provider)).and_then(|user| user.record);
        let is_duplicate = record.user_name.is_some()
            && colleagues.is_some_and(|other| other.user_name == record.user_name);
        forbid(status == 409 && !is_duplicate, "SCIM refuses a person")?;
        Err(Stop::Refused)
    }

    /// Notes a record that SCIM has accepted. Only the accounts and invitations that it names count as reported.
    pub fn note_report(&mut self, before: &Self, who: Person, provider: Provider, record: Record) {
        let earlier = self.user(who, provider).record.replace(record);
        let answered = self.user(who, provider).account;
        let addresses =
            [Some(record.address), record.alias, self.user(who, provider).first_address];
        let given_up = [
            earlier.filter(|earlier| earlier.is_active && earlier.address != record.address),
            Some(record).filter(|record| !record.is_active),
        ];
        let given_up = Vec::from_iter(given_up.into_iter().flatten().map(|record| record.address));
        let leaves = !record.is_active && earlier.is_none_or(|earlier| earlier.is_active);
        let is_named = |address: Option<Address>| {
            address.is_some_and(|address| before.directory_of(address) == Some(provider))
                && addresses.contains(&address)
        };
        let stable_id = before.identifiers.are_equal().then(|| before.external_id(who, provider));

        for (index, (old, account)) in before.accounts.iter().zip(&mut self.accounts).enumerate() {
            let is_bound = (answered == Some(index) && !before.is_foreign(old, provider))
                || (stable_id.as_ref() == Some(&old.shown.subject)
                    && before.directory_at(old) == Some(provider));
            if leaves && is_bound && old.shown.is_member && before.person_of(index) == Some(who) {
                account.holder = Some(who);
            }
            if account.holder != Some(who) {
                continue;
            }
            account.is_closed |=
                leaves && (is_bound || is_named(old.shown.address) || is_named(old.moved_from));
            account.address_subject.take_if(|subject| given_up.contains(subject));
            let is_lost = old.shown.address.is_some_and(|address| given_up.contains(&address));
            account.is_open_to_sso &= !is_lost;
            account.is_open_to_scim &= !is_lost && answered != Some(index);
        }
        for invitation in &mut self.invitations {
            invitation.is_closed |= leaves
                && invitation.invitee == who
                && invitation.address == record.address
                && is_named(Some(record.address));
        }
    }

    /// Notes that an account is bound to the subject of the person who has this address.
    pub fn note_subject(&mut self, account: usize, address: Option<Address>) {
        self.accounts[account].address_subject =
            address.filter(|_| self.identifiers == Identifiers::AddressesAtOldDirectory);
    }

    /// Judges that a person accepts or declines an invitation.
    pub fn judge_answer(&self, who: Person, invitation: usize) -> Outcome {
        let invitation = &self.invitations[invitation];
        if invitation.invitee == who {
            return Ok(());
        }
        let is_offered =
            self.accounts[invitation.account].shown.address == Some(invitation.address);
        Err(if invitation.has_changed_hands && is_offered {
            CHANGED_HANDS
        } else {
            Stop::Violation("a person answers another's invitation")
        })
    }

    /// Judges a change of address that a person has made, with a session or with an emailed link.
    pub fn judge_move(&mut self, before: &Self, who: Person) -> Outcome {
        for (old, new) in before.accounts.iter().zip(&mut self.accounts) {
            let is_changed = old.shown.address != new.shown.address
                || old.shown.disputing_address != new.shown.disputing_address;
            forbid(
                is_changed && old.holder == Some(who.colleague()),
                "a person moves another's account",
            )?;
            if is_changed && before.directory_at(old).is_some() {
                new.moved_from = old.shown.address;
            }
        }
        Ok(())
    }

    /// Returns true if SSO must let a person in: their provider has the domains of their address and their accounts.
    pub fn is_rightful(&self, who: Person, provider: Provider) -> bool {
        let is_listed = |address| self.directory_of(address) == Some(provider);
        self.identifiers != Identifiers::Addresses
            && self.address_at(who, provider).is_some_and(is_listed)
            && (0..self.accounts.len()).filter(|index| self.person_of(*index) == Some(who)).all(
                |index| {
                    let address = self.accounts[index].shown.address;
                    address.is_none_or(|address| address == Address::Home || is_listed(address))
                },
            )
    }

    /// Returns true if Usher must refuse a leaver whom the provider still signs in: nobody else can be meant.
    pub fn is_known_leaver(&self, who: Person, provider: Provider) -> bool {
        let Some(user) = self.users.get(&(who, provider)) else { return false };
        let is_reported = |record: Record| !record.is_active && record.address == user.address;
        let employees = PEOPLE.into_iter().filter(|who| self.users.contains_key(&(*who, provider)));
        !user.is_active
            && user.record.is_some_and(is_reported)
            && (self.identifiers.must_be_equal() || employees.count() == 1)
            && self.accounts_of(who).any(|(_, account)| {
                account.is_closed && self.directory_at(account) == Some(provider)
            })
    }
}

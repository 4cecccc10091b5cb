//! Judges what Usher has allowed, and notes it in the truth.
//!
//! Nobody gets another's account or rights, no leaver gets in, and a rightful person gets in. The only exceptions are
//! those of "What Usher cannot know" in `docs/admin/account-matching.md`.

use crate::{
    steps::Way,
    truth::{ADDRESSES, Account, Address, Attempt, Identifiers, Person, Policy, Provider, Truth},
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

/// The protocol in which a provider names a person.
#[derive(Clone, Copy)]
enum Channel {
    Sso(Provider),
    Scim(Provider),
}

impl Truth {
    /// Judges a new session. The accounts are still shown as they were before it.
    pub fn judge_sign_in(&mut self, who: Person, attempt: &Attempt, index: usize) -> Outcome {
        let way = attempt.way;
        let provider = way.provider();
        let account = &self.accounts[index];
        forbid(matches!(way, Way::SsoAsLeaver(_)), "a leaver gets in")?;
        let address = match way {
            Way::Reset(address) => Some(address),
            _ => attempt.address,
        };
        if way.invitation().is_some() && (provider.is_none() || account.link != provider) {
            forbid(attempt.is_withdrawn, "a withdrawn link opens an account")?;
            forbid(
                attempt.is_overtaken,
                "an enrolment opens an account that has enrolled elsewhere",
            )?;
        }
        let has_own_way = account.is_personal && !account.has_lost_own_ways;
        let is_sso_only = account.link.is_some() || account.provisioner.is_some() && !has_own_way;
        forbid(provider.is_none() && is_sso_only, "an SSO account opens without SSO")?;
        let is_own_way = matches!(way, Way::Password(_) | Way::Passkey(_) | Way::Social);
        forbid(is_own_way && account.has_lost_own_ways, "a credential that has ended signs in")?;
        self.judge_holder(who, account, provider.map(Channel::Sso), address)?;
        self.judge_session(index, provider)?;

        let account = &mut self.accounts[index];
        for waiting in self.attempts.values_mut() {
            let invited =
                waiting.way.invitation().map(|invitation| self.invitations[invitation].account);
            waiting.is_overtaken |= invited == Some(index) && account.shown.is("invited");
        }
        account.holder = Some(who);
        account.is_personal = true;
        account.link = provider;
        account.provisioner.take_if(|_| account.is_released && provider.is_some());
        account.has_lost_own_ways = provider.is_some();
        account.had_password |= matches!(way, Way::Reset(_) | Way::JoinByPassword(_));
        account.had_social_identity |= matches!(way, Way::JoinBySocial(_));
        if let Way::Sso(_) | Way::Connect(_) = way {
            account.note_work_address(attempt.address);
        }
        Ok(())
    }

    /// Judges a session that works. A leaver counts only once the provider has reported them.
    pub fn judge_session(&self, index: usize, provider: Option<Provider>) -> Outcome {
        let account = &self.accounts[index];
        forbid(account.is_closed, "a leaver gets in")?;
        let is_former =
            |provider| self.is_foreign(account, provider) || !self.is_connected(provider);
        forbid(provider.is_some_and(is_former), "a former provider signs in")
    }

    /// Judges a SCIM request for a person. `answer` is the account in Usher's answer, or `None` for a refusal.
    pub fn judge_scim(
        &mut self,
        before: &Self,
        who: Person,
        provider: Provider,
        answer: Option<usize>,
        is_update: bool,
    ) -> Outcome {
        let user = self.users[&(who, provider)];
        let channel = Channel::Scim(provider);
        for (old, new) in before.accounts.iter().zip(&self.accounts) {
            forbid(
                self.is_foreign(old, provider)
                    && (old.shown.address, &old.shown.status)
                        != (new.shown.address, &new.shown.status),
                "a former provider changes an account",
            )?;
        }
        for (index, invitation) in before.pending_invitations() {
            let is_bystander = invitation.invitee != who
                && self.reader_of(invitation.address) == Some(invitation.invitee)
                && before.accounts[invitation.account].holder.is_none();
            forbid(
                is_bystander && !self.invitations[index].is_pending,
                "SCIM ends another person's invitation",
            )?;
        }
        for (index, (old, new)) in before.accounts.iter().zip(&mut self.accounts).enumerate() {
            new.needs_resume |=
                answer != Some(index) && old.shown.is("active") && new.shown.is("suspended");
        }
        // A refused update, too, tells Usher which address the holder has.
        if let Some(own) = user.scim_id.filter(|_| answer.is_none() && user.is_active) {
            let account = &self.accounts[own];
            let is_listed = |address: &Address| self.directory_of(*address) == Some(provider);
            let is_theirs = account.holder == Some(who) && account.provisioner == Some(provider);
            let former = account.shown.address.filter(|address| *address != user.address);
            let lost = former.filter(is_listed).filter(|_| is_theirs);
            self.accounts[own].lost_addresses.extend(lost);
        }
        let index = answer.ok_or(Stop::Refused)?;
        let account = before.accounts.get(index).unwrap_or(&self.accounts[index]);
        if self.is_foreign(account, provider) {
            let account = &mut self.accounts[index];
            if account.deactivated_by != Some(provider) {
                account.has_lost_own_ways |= account.provisioner == Some(provider);
                account.provisioner.take_if(|last| *last == provider && account.link.is_some());
                account.is_released |= account.provisioner == Some(provider);
            }
            return Ok(());
        }
        // The provider may deactivate any of its users, under any name. The account stays its holder's.
        if !user.is_active && account.holder != Some(who) && account.records.contains(&provider) {
            self.accounts[index].deactivated_by = Some(provider);
            return Ok(());
        }
        let is_active_user =
            account.provisioner == Some(provider) && account.deactivated_by.is_none();
        match before.judge_holder(who, account, Some(channel), Some(user.address)) {
            Err(Stop::Violation(_))
                if is_update && is_active_user && !before.can_compare(account, channel) =>
            {
                return Err(Stop::Excused(
                    "the provider has overwritten an active user with a nickname",
                ));
            }
            outcome => outcome?,
        }
        // The provider forgets the user whose vacant account has passed on.
        if let Some(former) = account
            .holder
            .filter(|holder| *holder != who)
            .and_then(|holder| self.users.get_mut(&(holder, provider)))
        {
            former.scim_id = None;
        }

        let account = &mut self.accounts[index];
        account.holder = Some(who);
        account.records.insert(provider);
        account.provisioner = Some(provider);
        account.deactivated_by = (!user.is_active).then_some(provider);
        account.is_released = false;
        account.is_contested = false;
        account.note_work_address(user.is_active.then_some(user.address));
        account.is_closed &= !user.is_active;
        let is_reached = |account: &Account| {
            // A recreated user's deactivation does not report the leaver who has their earlier identifier.
            let is_named = account.records.contains(&provider)
                || match self.can_compare(account, channel) {
                    true => !user.is_recreated,
                    // An address alone names an account only at a domain that the directory still lists.
                    false => {
                        user.is_address_sent
                            && account.shown.address == Some(user.address)
                            && self.directory_of(user.address) == Some(provider)
                    }
                };
            is_named
                && !self.is_foreign(account, provider)
                && account
                    .shown
                    .address
                    .is_none_or(|address| self.owner_of(address) == Some(provider))
        };
        let closed =
            self.accounts_of(who).filter(|(_, account)| !user.is_active && is_reached(account));
        for closed in Vec::from_iter(closed.map(|(closed, _)| closed)) {
            self.accounts[closed].is_closed = true;
            self.accounts[closed].has_lost_own_ways |= closed == index;
        }
        Ok(())
    }

    /// Judges that a person gets an account, after they or their provider have shown this address.
    fn judge_holder(
        &self,
        who: Person,
        account: &Account,
        channel: Option<Channel>,
        address: Option<Address>,
    ) -> Outcome {
        let can_compare =
            |account| channel.is_some_and(|channel| self.can_compare(account, channel));
        let Some(holder) = account.holder else {
            let Some(Channel::Sso(provider) | Channel::Scim(provider)) = channel else {
                return Ok(());
            };
            let is_known = self.accounts_of(who).any(|(_, own)| {
                // No directory reaches an account that staff have returned to its private address.
                let is_private = own.shown.address == Some(Address::Home) && own.link.is_none();
                own.is_personal
                    && can_compare(own)
                    && !self.is_foreign(own, provider)
                    && !is_private
            });
            return forbid(
                is_known && !self.users[&(who, provider)].is_recreated,
                "a known person gets a second account",
            );
        };
        // A leaver's account that was never used, and has no rights, holds nothing of theirs.
        let is_vacant = account.lost_addresses.len() == ADDRESSES.len() && !account.is_personal;
        if holder == who || is_vacant && !can_compare(account) {
            return Ok(());
        }
        let is_unreported = address.is_some_and(|address| {
            [account.shown.address, account.shown.recovery_address].contains(&Some(address))
                && !account.lost_addresses.contains(&address)
        });
        // The two people have different names, and an earlier directory has told Usher the holder's.
        let is_named = channel.is_some_and(|(Channel::Sso(provider) | Channel::Scim(provider))| {
            let present = [account.link, account.provisioner];
            !present.contains(&Some(provider)) && (account.had_directory || present != [None, None])
        });
        if is_unreported && !account.is_contested && !is_named && !can_compare(account) {
            return Err(Stop::Excused("an address was reassigned before SCIM sent the change"));
        }
        Err(Stop::Violation("a person gets another's account"))
    }

    pub fn may_answer(&self, who: Person, invitation: usize) -> bool {
        let invitation = &self.invitations[invitation];
        invitation.invitee == who || self.reader_of(invitation.address) == Some(who)
    }

    /// Judges that a person has accepted or declined an invitation.
    pub fn judge_answer(&self, who: Person, invitation: usize) -> Outcome {
        if self.may_answer(who, invitation) {
            return Ok(());
        }
        let address = self.invitations[invitation].address;
        let account = &self.accounts[self.sessions[&who].account];
        if account.shown.address == Some(address) && !account.lost_addresses.contains(&address) {
            return Err(Stop::Excused("a session has outlived an unreported rename or dismissal"));
        }
        Err(Stop::Violation("a person answers another's invitation"))
    }

    pub fn judge_new_member(&mut self, who: Person) -> Outcome {
        let account = &mut self.accounts[self.sessions[&who].account];
        account.is_member = true;
        let is_private = account.shown.address == Some(Address::Home);
        forbid(
            self.policy == Policy::SsoRequired && is_private,
            "a private address joins where SSO is required",
        )
    }

    pub fn judge_address_change(&self, who: Person, before: Option<Address>) -> Outcome {
        let account = &self.accounts[self.sessions[&who].account];
        let is_in_reach = |address: Option<Address>| {
            address.is_some_and(|address| self.directory_of(address).is_some())
        };
        let escapes = is_in_reach(before) && !is_in_reach(account.shown.address);
        forbid(
            self.policy == Policy::SsoRequired && account.is_member && escapes,
            "a member moves beyond the reach of required SSO",
        )
    }

    /// Returns true if SSO must let a person in: their provider has the domains of their address and their accounts.
    ///
    /// A linked account may also be at a domain that its company has removed, as when it renames that domain.
    pub fn is_rightful(&self, who: Person, provider: Provider) -> bool {
        let is_listed = |address| self.directory_of(address) == Some(provider);
        let mut known = self.accounts_of(who).filter(|(index, account)| {
            account.link == Some(provider)
                || account.records.contains(&provider)
                || self.users[&(who, provider)].scim_id == Some(*index)
        });
        self.address_at(who, provider).is_some_and(is_listed)
            && known.all(|(_, account)| {
                !self.is_foreign(account, provider)
                    && (account.shown.address.is_none_or(is_listed)
                        || account.link == Some(provider))
            })
    }

    /// Returns true if SCIM has reported a person's dismissal, under an `externalId` that is also their subject.
    pub fn is_known_leaver(&self, who: Person, provider: Provider) -> bool {
        let is_reported = |account: &Account| {
            account.is_closed
                && account.deactivated_by == Some(provider)
                && !self.is_foreign(account, provider)
        };
        !matches!(self.identifiers, Identifiers::Broker | Identifiers::Nicknames)
            && self
                .users
                .get(&(who, provider))
                .is_some_and(|user| !user.is_active && !user.is_recreated)
            && self.accounts_of(who).any(|(_, account)| is_reported(account))
    }

    /// Returns true if an account is another company's.
    pub fn is_foreign(&self, account: &Account, provider: Provider) -> bool {
        let owner =
            account.shown.address.map_or(account.retired_by, |address| self.owner_of(address));
        owner.is_some_and(|owner| owner != provider)
    }

    /// Returns true if Usher was given a stable identifier of the holder, of the kind that this channel sends.
    fn can_compare(&self, account: &Account, channel: Channel) -> bool {
        let (Channel::Sso(provider) | Channel::Scim(provider)) = channel;
        let has_subject = account.link == Some(provider);
        let has_external_id = account.records.contains(&provider);
        match (self.identifiers, channel) {
            (Identifiers::Entra | Identifiers::Okta, _) => has_subject || has_external_id,
            (_, Channel::Sso(_)) => has_subject,
            (Identifiers::Uuids | Identifiers::Broker, Channel::Scim(_)) => has_external_id,
            (Identifiers::Nicknames, Channel::Scim(_)) => false,
        }
    }
}

impl Account {
    /// Notes that Usher has been told the holder's only work address, or that they have none.
    fn note_work_address(&mut self, present: Option<Address>) {
        self.lost_addresses =
            ADDRESSES.into_iter().filter(|address| Some(*address) != present).collect();
    }
}

//! The platform owner's work on directories, conflicts and accounts. They know who is who, and act on it.

use api::identity::v1::{
    directory_service_client::DirectoryServiceClient, user_service_client::UserServiceClient, *,
};
use prost_types::FieldMask;
use service::Peer;

use crate::{
    oracle::{Outcome, Stop, succeeds},
    steps::{Step, Way},
    truth::{Address, PEOPLE, PROVIDERS, Person, Provider},
    world::{World, call, hyphenated, trace},
};

impl World {
    /// Gives a directory the domain that changes hands. The person with an address there goes with it.
    pub async fn give_domain(&mut self, provider: Provider) -> Outcome {
        let reader = self.truth.reader_of(Address::Staff);
        if self.truth.directory_of(Address::Staff).is_some() {
            self.remove_domain().await?;
        }
        self.set_domains(provider, &["staff.example"]).await?;
        for who in PEOPLE {
            match self.truth.address_at(who, provider) {
                _ if reader == Some(who) => self.truth.employ(who, provider, Address::Staff),
                Some(Address::Staff) => self.truth.dismiss(who, provider),
                // An employee of the domain's new owner is no leaver, whatever its earlier owner has reported.
                Some(address) => self.truth.employ(who, provider, address),
                None => {}
            }
        }
        self.truth.domain_owner = provider;
        self.truth.is_domain_removed = false;
        self.truth.is_domain_released = false;
        Ok(())
    }

    pub async fn remove_domain(&mut self) -> Outcome {
        self.set_domains(self.truth.domain_owner, &[]).await?;
        self.truth.is_domain_removed = true;
        Ok(())
    }

    pub async fn release_domain(&mut self) -> Outcome {
        call!(
            self.as_owner(),
            DirectoryServiceClient::release_work_domain,
            ReleaseWorkDomainRequest { domain: "staff.example".to_owned() }
        )?;
        self.truth.is_domain_released = true;
        Ok(())
    }

    async fn set_domains(&self, provider: Provider, further: &[&str]) -> Outcome {
        let connected = self.directory(provider);
        let domains =
            further.iter().map(ToString::to_string).chain([connected.domain.clone()]).collect();
        let directory = Some(Directory { id: connected.id.clone(), domains, ..Default::default() });
        let update_mask = Some(FieldMask { paths: vec!["domains".to_owned()] });
        call!(
            self.as_owner(),
            DirectoryServiceClient::update_directory,
            UpdateDirectoryRequest { directory, update_mask }
        )
        .map(drop)
    }

    pub async fn delete_directory(&mut self, provider: Provider) -> Outcome {
        let id = self.directory(provider).id.clone();
        call!(
            self.as_owner(),
            DirectoryServiceClient::delete_directory,
            DeleteDirectoryRequest { id }
        )?;
        self.truth.deleted_directories.insert(provider);
        Ok(())
    }

    pub async fn separate(&self, account: usize) -> Outcome {
        let user_id = self.truth.accounts[account].id.0.clone();
        call!(
            self.as_owner(),
            DirectoryServiceClient::remove_directory_identity,
            RemoveDirectoryIdentityRequest { user_id }
        )
        .map(drop)
    }

    pub async fn suspend(&mut self, index: usize) -> Outcome {
        let id = self.truth.accounts[index].id.0.clone();
        call!(self.as_owner(), UserServiceClient::suspend_user, SuspendUserRequest { id })?;
        self.truth.accounts[index].holder = self.truth.person_of(index);
        self.truth.accounts[index].is_suspended = true;
        Ok(())
    }

    pub async fn resume(&mut self, index: usize) -> Outcome {
        let id = self.truth.accounts[index].id.0.clone();
        call!(self.as_owner(), UserServiceClient::resume_user, ResumeUserRequest { id })?;
        self.truth.accounts[index].is_suspended = false;
        Ok(())
    }

    /// Sends a password reset to the holder, or to a person whom a conflict shows at the account's address.
    pub async fn send_reset(&mut self, who: Person, index: usize) -> Outcome<String> {
        let account = self.truth.accounts[index].clone();
        let id = account.id.0;
        let is_named = self
            .conflicts()
            .await
            .into_iter()
            .any(|(_, conflict)| conflict.account.is_some_and(|account| account.id == id));
        if account.holder != Some(who) && !is_named {
            return Err(Stop::Refused);
        }
        let email = account.shown.address.expect("an address").email();
        let owner = "SELECT hex(id) FROM users WHERE is_platform_owner";
        let [owner] = self.services.identity_tables.select(owner).await.remove(0);
        self.services.end_lockout("messages", &hyphenated(&owner)).await;
        self.services.end_lockout("attempts", &format!("Password to {email}")).await;
        call!(
            self.as_owner(),
            UserServiceClient::send_password_reset,
            SendPasswordResetRequest { id }
        )?;
        self.settle().await;
        self.open_mail(who, AccountMail::PasswordReset)
    }

    /// Vouches for an account, unless the list shows that somebody else than its holder wants it.
    pub async fn vouch(&mut self, index: usize) -> Outcome {
        let account = self.truth.accounts[index].clone();
        let provider = self.truth.directory_at(&account).expect("a directory");
        let directory_id = self.directory(provider).id.clone();
        let listed = call!(
            self.as_owner(),
            DirectoryServiceClient::list_vouchable_accounts,
            ListVouchableAccountsRequest { directory_id: directory_id.clone(), show_bound: true }
        )?;
        let mut rows = listed.accounts.into_iter();
        let row = rows
            .find(|row| row.account.as_ref().is_some_and(|listed| listed.id == account.id.0))
            .ok_or(Stop::Refused)?;
        let is_holder = |claim: &AccountClaim| {
            Some(self.claimant(provider, &claim.display_name, &claim.external_id)) == account.holder
        };
        if !row.sign_in.iter().chain(&row.scim_user).all(is_holder) {
            return Err(Stop::Refused);
        }
        let vouches = vec![Vouch { user_id: account.id.0, etag: row.etag }];
        let vouched = call!(
            self.as_owner(),
            DirectoryServiceClient::vouch_for_accounts,
            VouchForAccountsRequest { directory_id, vouches }
        )?;
        assert!(vouched.skipped_user_ids.is_empty());
        let is_by_address = row.sign_in.is_none() && row.scim_user.is_none();
        self.truth.accounts[index].is_open_to_sso |= is_by_address;
        self.truth.accounts[index].is_open_to_scim |= is_by_address;
        if let Some(claim) = row.sign_in {
            self.truth.note_subject(index, Address::parse(&claim.email));
        }
        Ok(())
    }

    pub async fn erase(&self, account: usize) -> Outcome {
        let id = self.truth.accounts[account].id.0.clone();
        call!(self.as_owner(), UserServiceClient::erase_user, EraseUserRequest { id }).map(drop)
    }

    /// Gives a disputed account an address that its holder reads, by preference the earlier one.
    pub async fn decide_dispute(&self, index: usize) -> Outcome {
        let account = &self.truth.accounts[index];
        let mut addresses =
            [account.shown.disputing_address, account.shown.address].into_iter().flatten();
        let address = addresses
            .find(|address| self.truth.reader_of(*address) == account.holder)
            .ok_or(Stop::Refused)?;
        call!(
            self.as_owner(),
            UserServiceClient::decide_email_dispute,
            DecideEmailDisputeRequest { id: account.id.0.clone(), email: address.email() }
        )
        .map(drop)
    }

    pub async fn conflicts(&self) -> Vec<(Provider, DirectoryConflict)> {
        let mut conflicts = Vec::new();
        for provider in PROVIDERS.into_iter().filter(|provider| self.truth.is_connected(*provider))
        {
            let directory_id = self.directory(provider).id.clone();
            let listed = call!(
                self.as_owner(),
                DirectoryServiceClient::list_directory_conflicts,
                ListDirectoryConflictsRequest { directory_id }
            );
            let listed = listed.expect("the conflicts").conflicts;
            conflicts.extend(listed.into_iter().map(|conflict| (provider, conflict)));
        }
        conflicts
    }

    /// Decides a conflict. If it shows two accounts of one person that cannot be joined, one is erased.
    pub async fn decide(&mut self, position: usize) -> Outcome {
        let (provider, conflict) =
            self.conflicts().await.into_iter().nth(position).ok_or(Stop::Refused)?;
        let index = self.truth.position_of(&conflict.account.as_ref().expect("an account").id);
        let holder = self.truth.person_of(index);
        let is_claim = conflict.kind() == DirectoryConflictKind::Successor;
        let is_same = match is_claim {
            true => {
                holder
                    == Some(self.claimant(provider, &conflict.display_name, &conflict.external_id))
            }
            false => holder.is_none_or(|holder| self.truth.address_at(holder, provider).is_none()),
        };
        trace(format_args!(
            "conflict {:?} of {} with account {index} of {holder:?}, same: {is_same}",
            conflict.kind(),
            conflict.display_name
        ));
        let own = conflict.own_account.map(|own| self.truth.position_of(&own.id));
        let has_two = own.is_some_and(|own| self.truth.accounts[own].holder.is_some());
        if is_same && !conflict.can_be_same && has_two {
            return self.erase(index).await;
        }
        let decision =
            if is_same { ConflictDecision::SamePerson } else { ConflictDecision::DifferentPerson };
        call!(
            self.as_owner(),
            DirectoryServiceClient::resolve_directory_conflict,
            ResolveDirectoryConflictRequest { id: conflict.id, decision: decision.into() }
        )?;
        if is_claim && is_same && conflict.is_sso {
            self.truth.note_subject(index, Address::parse(&conflict.email));
        }
        Ok(())
    }

    /// Returns the person whom a provider has sent under this name or, without a name, under this `externalId`.
    fn claimant(&self, provider: Provider, name: &str, external_id: &str) -> Person {
        let has_id = |who: &Person| {
            self.truth.users.contains_key(&(*who, provider))
                && self.truth.external_id(*who, provider) == external_id
        };
        Person::parse(name).or_else(|| PEOPLE.into_iter().find(has_id)).expect("a person")
    }

    /// Does what the manual advises for an employee whom SSO refuses, until they are in or nothing changes any more.
    pub async fn help_in(&mut self, who: Person, provider: Provider) -> Outcome {
        let mut seen = Vec::new();
        loop {
            // A leaver's user must go, because it may have the `userName` that the employee needs.
            let colleague = who.colleague();
            match self.truth.users.get(&(colleague, provider)).cloned() {
                Some(user) if user.is_active => {
                    self.attempt(Step::Send(colleague, provider)).await?
                }
                Some(user) if user.scim_id.is_some() => {
                    self.attempt(Step::SendDelete(colleague, provider)).await?
                }
                _ => false,
            };
            // If two users swap their `userName`s, one needs a temporary name.
            if !self.attempt(Step::Send(who, provider)).await? && !seen.is_empty() {
                succeeds(self.send_with_login_name(who, provider).await)?;
            }
            // Many paths differ only in the changes that SCIM had not sent yet.
            if seen.is_empty() && !self.helped.insert((self.fingerprint().await, who, provider)) {
                return Ok(());
            }
            if self.attempt(Step::Enter(who, Way::Sso(provider))).await? {
                return Ok(());
            }
            for position in (0..self.conflicts().await.len()).rev() {
                self.attempt(Step::Decide(position)).await?;
            }
            for (index, account) in self.truth.accounts.clone().into_iter().enumerate() {
                if account.shown.disputing_address.is_some() {
                    self.attempt(Step::DecideDispute(index)).await?;
                }
                if account.shown.is("suspended") && self.truth.person_of(index) == Some(who) {
                    self.attempt(Step::Resume(index)).await?;
                }
            }
            let state = self.fingerprint().await;
            if !self.truth.is_rightful(who, provider) {
                return Ok(());
            } else if seen.contains(&state) || seen.len() == MAX_ROUNDS {
                return Err(Stop::Violation(
                    "an employee stays out, although all listed conflicts are decided",
                ));
            }
            seen.push(state);
        }
    }

    /// Takes a step, and returns false if Usher refuses it.
    async fn attempt(&mut self, step: Step) -> Outcome<bool> {
        let outcome = Box::pin(self.take(step)).await;
        trace(format_args!("to help, {step:?}: {outcome:?}"));
        succeeds(outcome)
    }

    fn as_owner(&self) -> Peer {
        self.services.identity(&self.owner)
    }
}

/// The rounds of decisions after which an employee must be in.
const MAX_ROUNDS: usize = 4;

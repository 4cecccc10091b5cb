//! The platform owner's work on directories, conflicts and accounts.

use api::identity::v1::{
    directory_service_client::DirectoryServiceClient, user_service_client::UserServiceClient, *,
};
use prost_types::FieldMask;
use service::Peer;

use crate::{
    oracle::{Outcome, Stop, succeeds},
    steps::Way,
    truth::{Address, PEOPLE, PROVIDERS, Person, Provider},
    world::{World, call, trace},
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
            if reader == Some(who) {
                self.truth.employ(who, provider, Address::Staff);
            } else if self.truth.address_at(who, provider) == Some(Address::Staff) {
                self.truth.dismiss(who, provider);
            }
        }
        self.truth.domain_owner = provider;
        self.truth.is_domain_removed = false;
        Ok(())
    }

    pub async fn remove_domain(&mut self) -> Outcome {
        self.set_domains(self.truth.domain_owner, &[]).await?;
        self.truth.is_domain_removed = true;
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
        for account in &mut self.truth.accounts {
            account.had_directory |= [account.link, account.provisioner].contains(&Some(provider));
            account.link.take_if(|link| *link == provider);
            account.records.remove(&provider);
            account.provisioner.take_if(|last| *last == provider);
            account.needs_resume |= account.deactivated_by.take_if(|by| *by == provider).is_some();
        }
        Ok(())
    }

    pub async fn separate(&mut self, account: usize) -> Outcome {
        let user_id = self.truth.accounts[account].id.0.clone();
        call!(
            self.as_owner(),
            DirectoryServiceClient::remove_directory_identity,
            RemoveDirectoryIdentityRequest { user_id }
        )?;
        let directory = self.truth.accounts[account]
            .shown
            .address
            .and_then(|address| self.truth.directory_of(address));
        let account = &mut self.truth.accounts[account];
        account.had_directory |= account.link.is_some() || account.provisioner.is_some();
        account.link = None;
        account.records.retain(|provider| Some(*provider) == directory);
        account.provisioner.take_if(|last| Some(*last) != directory);
        account.needs_resume |=
            account.deactivated_by.take_if(|by| Some(*by) != directory).is_some();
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

    /// Decides a conflict truthfully. If it shows two accounts of one person that cannot be joined, one is erased.
    pub async fn decide(&mut self, position: usize) -> Outcome {
        let (provider, conflict) =
            self.conflicts().await.into_iter().nth(position).ok_or(Stop::Refused)?;
        let who = PEOPLE
            .into_iter()
            .find(|who| format!("{who:?}") == conflict.display_name)
            .expect("a person");
        let index = self.truth.position_of(&conflict.account.as_ref().expect("an account").id);
        let account = &self.truth.accounts[index];
        let holder = account
            .holder
            .or(account.shown.address.and_then(|address| self.truth.reader_of(address)));
        let is_same = holder == Some(who);
        trace(format_args!(
            "conflict {:?} of {who:?} with account {index} of {holder:?}",
            conflict.kind()
        ));
        if let Some(own) = conflict.own_account.filter(|_| is_same && !conflict.can_be_same) {
            let is_provisioned = self.truth.users.values().any(|user| user.scim_id == Some(index));
            return self
                .erase(if is_provisioned { self.truth.position_of(&own.id) } else { index })
                .await;
        }
        let decision =
            if is_same { ConflictDecision::SamePerson } else { ConflictDecision::DifferentPerson };
        call!(
            self.as_owner(),
            DirectoryServiceClient::resolve_directory_conflict,
            ResolveDirectoryConflictRequest { id: conflict.id, decision: decision.into() }
        )?;
        self.read_accounts().await;
        let account = &mut self.truth.accounts[index];
        // The preview tells the owner to resume a leaver whom no directory provisions any more.
        let is_orphan = conflict.account.is_some_and(|listed| listed.provisioned_by_id.is_empty());
        account.needs_resume |=
            is_same && is_orphan && !conflict.is_inactive && account.shown.is("suspended");
        if !is_same && account.shown.address.is_none() {
            account.needs_resume = true;
            account.retired_by = Some(provider);
            // Its SCIM user is gone, as the provider learns with its next request.
            for ((_, sender), user) in &mut self.truth.users {
                user.scim_id.take_if(|known| *known == index && *sender == provider);
            }
        }
        Ok(())
    }

    /// Does what the manual advises for an employee whom SSO refuses, until they are in or nothing changes any more.
    pub async fn help_in(&mut self, who: Person, provider: Provider) -> Outcome {
        let mut seen = Vec::new();
        loop {
            let colleagues = PEOPLE.into_iter().filter(|other| *other != who);
            for person in colleagues.chain([who]) {
                // A provider sends a leaver only once.
                if self
                    .truth
                    .users
                    .get(&(person, provider))
                    .is_some_and(|user| user.is_active || seen.is_empty())
                {
                    succeeds(self.send(person, provider).await)?;
                }
            }
            if succeeds(self.enter(who, Way::Sso(provider)).await)? {
                return Ok(());
            }
            for position in (0..self.conflicts().await.len()).rev() {
                succeeds(self.decide(position).await)?;
            }
            for (index, account) in self.truth.accounts.clone().into_iter().enumerate() {
                if account.shown.disputing_address.is_some() {
                    succeeds(self.decide_dispute(index).await)?;
                }
                if account.needs_resume && account.holder == Some(who) {
                    succeeds(call!(
                        self.as_owner(),
                        UserServiceClient::resume_user,
                        ResumeUserRequest { id: account.id.0 }
                    ))?;
                }
            }
            self.settle().await;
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

    fn as_owner(&self) -> Peer {
        self.services.identity(&self.owner)
    }
}

/// The rounds of decisions after which an employee must be in.
const MAX_ROUNDS: usize = 4;

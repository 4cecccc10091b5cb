//! How accounts stand to the root of a customer's directory. Only the organisation service knows that.
//!
//! These are remote calls, so no transaction may be open.

use std::collections::HashMap;

use api::organisation::v1::{
    AccountStanding, GetAccountStandingsRequest, GetAccountStandingsResponse,
    membership_service_client::MembershipServiceClient,
};
use db::Connection;
use kernel::{Time, Uuid};

use super::directory_managers::Manager;
use crate::{
    Identity,
    entity::{directory, directory_conflict::vouches, user},
    error::Error,
};

/// The standings of some accounts.
#[derive(Default)]
pub(crate) struct Standings(HashMap<String, AccountStanding>);

impl Standings {
    /// Asks about at most 100 further accounts.
    pub(crate) async fn add(
        &mut self,
        identity: &Identity,
        root: Uuid,
        accounts: &[Uuid],
    ) -> Result<(), Error> {
        self.0.extend(ask(identity, root, accounts, false).await?.standings);
        Ok(())
    }

    pub(crate) async fn of_one(
        identity: &Identity,
        root: Uuid,
        account: Uuid,
    ) -> Result<Self, Error> {
        Ok(Self(ask(identity, root, &[account], false).await?.standings))
    }

    /// Returns the standings that limit a manager. `None` for staff, who decide about every account.
    pub(crate) async fn limiting(
        identity: &Identity,
        manager: Manager,
        row: &directory::Model,
        accounts: &[Uuid],
    ) -> Result<Option<Self>, Error> {
        let (Manager::Customer, Some(root)) = (manager, row.root_id) else { return Ok(None) };
        let mut standings = Self::default();
        standings.add(identity, root, accounts).await?;
        Ok(Some(standings))
    }

    pub(crate) fn has(&self, account: Uuid) -> bool {
        self.0.contains_key(&account.to_string())
    }

    /// Returns the standing of an account that a root's directory may bind at all: it has no role at the platform.
    pub(crate) fn of(&self, account: &user::Model) -> Option<&AccountStanding> {
        let standing = self.0.get(&account.id.to_string());
        standing.filter(|standing| !standing.is_staff && !account.is_platform_owner)
    }

    /// Returns true if an account uses nothing outside the root.
    pub(crate) fn is_exclusive(&self, account: &user::Model) -> bool {
        self.of(account).is_some_and(|standing| standing.is_exclusive)
    }

    /// Returns true if the root may decide about an account. It uses nothing outside the root, and is a member there,
    /// is bound, or is unused and has no name that another tenant has typed.
    pub(crate) fn is_own(&self, directory: Uuid, account: &user::Model) -> bool {
        let is_given_up = !account.is_in_use() && account.display_name == account.directory_name;
        self.of(account).is_some_and(|standing| {
            standing.is_exclusive
                && (standing.is_member || account.is_bound_to(directory) || is_given_up)
        })
    }

    /// Returns true if the vouches for an account still count. Its holder may have joined others since the root's.
    pub(crate) async fn honours_vouch(
        &self,
        connection: &Connection,
        directory: Uuid,
        account: &user::Model,
        now: Time,
    ) -> Result<bool, Error> {
        Ok(self.is_own(directory, account)
            || !vouches::is_by_customer(connection, directory, account.id, now).await?)
    }
}

pub(crate) async fn ask(
    identity: &Identity,
    root: Uuid,
    accounts: &[Uuid],
    show_names: bool,
) -> Result<GetAccountStandingsResponse, Error> {
    let peer = identity.peers.organisation(identity.own_auth("clients.read")?);
    let user_ids = accounts.iter().map(Uuid::to_string).collect();
    let request = GetAccountStandingsRequest { root_id: root.to_string(), user_ids, show_names };
    let answer = MembershipServiceClient::new(peer).get_account_standings(request).await;
    Ok(answer.map_err(|status| Error::Peer(Box::new(status)))?.into_inner())
}

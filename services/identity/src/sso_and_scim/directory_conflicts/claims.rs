//! The people of a directory who want an account.

use db::{Connection, DbErr, by_keys};
use kernel::Uuid;
use sea_orm::{ColumnTrait as _, QueryFilter as _};

use crate::{
    domain::etag,
    entity::{
        directory_conflict::{self, Claimant, Column},
        scim_user, user,
    },
};

/// An account for which a manager can vouch.
pub(super) struct Claims {
    pub account: user::Model,
    /// The sign-ins with an open conflict about it.
    pub sign_ins: Vec<Claimant>,
    /// The active SCIM users that wait for it, each with its `id`.
    pub users: Vec<(Uuid, Claimant)>,
}

impl Claims {
    /// Reads the claims on those of some accounts that are in use at the directory's domains.
    pub(super) async fn read(
        connection: &Connection,
        directory: Uuid,
        domains: &[String],
        mut accounts: Vec<user::Model>,
    ) -> Result<Vec<Self>, DbErr> {
        accounts.retain(|account| {
            account.is_in_use()
                && account.is_at(domains)
                && !account.is_platform_owner
                && !account.is_disputed()
        });
        let ids = accounts.iter().map(|account| account.id);
        let conflicts =
            by_keys::<directory_conflict::Entity, _>(connection, &[Column::AccountId], ids)
                .filter(Column::IsSamePerson.is_null())
                .filter(directory_conflict::is_about_matching())
                .all(connection)
                .await?;
        let addresses = accounts.iter().map(|account| account.email.clone()).collect();
        let mut records = scim_user::waiting_for(connection, addresses).all(connection).await?;
        let unbound = accounts.iter().filter(|account| !account.is_active_at(directory));
        let keys = unbound.map(|account| (account.id, directory)).collect();
        records.extend(scim_user::by_keys(connection, keys).await?);
        records.retain(|record| record.is_active && record.directory_id == directory);

        let claims = |account: user::Model| {
            let sign_ins = conflicts.iter().filter(|conflict| {
                (conflict.directory_id, conflict.account_id) == (directory, account.id)
                    && conflict.is_sso
                    && conflict.account_email == account.email
            });
            let sign_ins = sign_ins.map(|conflict| {
                Claimant::of_sign_in(
                    directory,
                    &conflict.claimant_id,
                    &conflict.claimant_name,
                    &conflict.claimant_email,
                )
            });
            let users = records.iter().filter(|record| match &record.waits_for {
                Some(address) => *address == account.email,
                None => record.user_id == account.id,
            });
            let users = users.map(|record| {
                Ok((
                    record.user_id,
                    Claimant::of_record(directory, domains, &record.parse_record()?),
                ))
            });
            let sign_ins = sign_ins.collect();
            let users = users.collect::<Result<_, DbErr>>()?;
            Ok(Self { account, sign_ins, users })
        };
        accounts.into_iter().map(claims).collect()
    }

    /// Returns true if several people want the account. Then only a conflict can say whose it is.
    pub(super) fn is_contested(&self, directory: Uuid) -> bool {
        let bound_users = usize::from(self.account.is_active_at(directory));
        self.sign_ins.len() > 1 || self.users.len() + bound_users > 1
    }

    /// Returns the version of all that a manager sees before they vouch.
    pub(super) fn etag(&self) -> String {
        let claimants = self.sign_ins.iter().chain(self.users.iter().map(|(_, user)| user));
        let mut values = Vec::from_iter(
            claimants.map(|claimant| format!("{:?} {}", claimant.hash(), claimant.name)),
        );
        values.sort();
        values.push(self.account.etag());
        etag::of(&Vec::from_iter(values.iter().map(String::as_str)))
    }
}

//! Repeats the changes that a restore has undone. It only takes rights away.
//!
//! Like `grpc`, this module calls the use cases, so events and audit records follow. Its caller is Usher.

use api::identity::v1::*;
use kernel::{Time, Uuid};
use sea_orm::{ColumnTrait as _, EntityTrait, PrimaryKeyTrait, QueryFilter as _};
use service::{Caller, Infra};
use tonic::Status;

use crate::{
    Identity, TABLES,
    accounts::users,
    authentication::passwords::hashing::random_hash,
    clients::service_accounts,
    entity::{
        directory, factor, former_address, former_user, linked_identity, scim_token, scim_user,
        service_account, social_provider,
        user::{self, Cause},
    },
    error::Error,
    foundation::{
        device::network::ClientNetwork,
        events::{Actor, publish_change, publish_names, publish_unlinked, publish_used_code},
    },
    sso_and_scim::{directories, scim_provisioning, social_providers},
};

/// The restored database. Each change returns false if there is nothing to do. A dry run returns only that.
pub struct Replay {
    identity: Identity,
    caller: Caller,
    is_dry_run: bool,
}

impl Replay {
    /// Connects to the database.
    pub async fn open(infra: &Infra, is_dry_run: bool) -> anyhow::Result<Self> {
        let identity = Identity::open(infra, infra.tables(&TABLES).await?)?;
        Ok(Self { identity, caller: Caller::usher(infra.clock.now()), is_dry_run })
    }

    /// Returns true if an enrolled user, a service account, a directory or a social provider has this identifier.
    pub async fn has(&self, id: Uuid) -> Result<bool, Status> {
        Ok(self
            .find::<user::Entity>(id)
            .await?
            .is_some_and(|it| it.status != user::Status::Invited)
            || self.find::<service_account::Entity>(id).await?.is_some()
            || self.find::<directory::Entity>(id).await?.is_some()
            || self.find::<social_provider::Entity>(id).await?.is_some())
    }

    /// Returns true if this user is invited, and has not enrolled.
    pub async fn is_invited(&self, id: Uuid) -> Result<bool, Status> {
        let found = self.find::<user::Entity>(id).await?;
        Ok(found.is_some_and(|it| it.status == user::Status::Invited))
    }

    /// Erases a user whose memberships have ended.
    ///
    /// Fails for an unknown identifier. An invitee without an account is erased under a new one, and no record has
    /// their address.
    pub async fn erase(&self, id: Uuid) -> Result<bool, Status> {
        let has_account = self.find::<user::Entity>(id).await?.is_some();
        let former = self.find::<former_user::Entity>(id).await?;
        if !has_account && former.is_none() {
            return Err(Status::failed_precondition(
                "the backup lacks this account, but may have its address as an invitee's: \
                 find the erasure request, and run `usher users erase ADDRESS`",
            ));
        }
        let is_due = has_account || former.is_some_and(|it| !it.is_erased);
        let request = EraseUserRequest { id: id.to_string(), password: String::new() };
        let change = users::removal::erase::erase(
            &self.identity,
            &self.caller,
            ClientNetwork::PLATFORM,
            request,
        );
        self.run(is_due, change).await
    }

    /// Suspends a user as an administrator does.
    pub async fn suspend(&self, id: Uuid) -> Result<bool, Status> {
        let found = self.find::<user::Entity>(id).await?;
        let is_due = found.is_some_and(|it| !it.has_cause(Cause::Administrator));
        let request = SuspendUserRequest { id: id.to_string() };
        self.run(is_due, users::suspend::suspend(&self.identity, &self.caller, request)).await
    }

    /// Deactivates a user in the name of a directory.
    pub async fn deactivate(&self, id: Uuid, directory: Uuid) -> Result<bool, Status> {
        let identity = &self.identity;
        let Some(found) = self.find::<user::Entity>(id).await? else { return Ok(false) };
        let is_provisioned = found.provisioned_by == Some(directory);
        if found.has_cause(if is_provisioned { Cause::Directory } else { Cause::Administrator }) {
            return Ok(false);
        }
        if found.status == user::Status::Invited {
            return Err(Error::NotEnrolled.into());
        }
        // With an active record, the directory's next change would reactivate the account.
        if !self.is_dry_run && self.find::<scim_user::Entity>((id, directory)).await?.is_some() {
            let deactivated = scim_provisioning::people::deactivate(identity, directory, id).await;
            deactivated.map_err(|error| Status::failed_precondition(error.detail))?;
        }
        // The directory may have adopted the account only after the backup.
        let change = async {
            let tx = identity.database.begin().await?;
            let mut user = user::lock(&tx, id).await?.ok_or(Error::UserNotFound)?;
            users::suspension::add_cause(identity, &tx, &mut user, Actor::Directory(directory))
                .await?;
            Ok(tx.commit().await?)
        };
        self.run(true, change).await
    }

    /// Replaces a password from before `changed_at` with one that nobody knows.
    ///
    /// No email is sent, because the address may be outdated too. Event: `identity.user.changed.v1`.
    pub async fn force_password_reset(&self, id: Uuid, changed_at: Time) -> Result<bool, Status> {
        let identity = &self.identity;
        let is_due = self.find::<user::Entity>(id).await?.is_some_and(|it| {
            let has_password = it.has_password && it.status != user::Status::Invited;
            has_password && it.password_changed_at < Some(changed_at)
        });
        let change = async {
            let tx = identity.database.begin().await?;
            let user = user::lock(&tx, id).await?.ok_or(Error::UserNotFound)?;
            user::set_password(&tx, &user, random_hash()?, identity.clock.now()).await?;
            publish_change(identity, &tx, id, UserChange::Password, Some(&self.caller), None)
                .await?;
            Ok(tx.commit().await?)
        };
        self.run(is_due, change).await
    }

    /// Removes a password from before `removed_at` and the recovery address, as the link to a directory does.
    ///
    /// The platform owner keeps both. A passkey stops being an own way in. Linked identities have their own records.
    ///
    /// Event: `identity.user.changed.v1`.
    pub async fn remove_password(&self, id: Uuid, removed_at: Time) -> Result<bool, Status> {
        let identity = &self.identity;
        let is_due = self.find::<user::Entity>(id).await?.is_some_and(|it| {
            (it.has_own_way_in() || !it.recovery_email.is_empty())
                && it.status != user::Status::Invited
                && !it.is_platform_owner
                && it.password_changed_at < Some(removed_at)
        });
        let change = async {
            let now = identity.clock.now();
            let tx = identity.database.begin().await?;
            let before = user::lock(&tx, id).await?.ok_or(Error::UserNotFound)?;
            let mut after = user::Model { updated_at: before.next_update(now), ..before.clone() };
            after.remove_password(random_hash()?, now);
            former_address::record_lost(&tx, &after, now).await?;
            user::save(&tx, &before, &after).await?;
            let fields = vec!["has_password".to_owned()];
            publish_names(identity, &tx, UserChange::Updated, id, fields, Some(&self.caller))
                .await?;
            Ok(tx.commit().await?)
        };
        self.run(is_due, change).await
    }

    /// Deletes a recovery code. The person's other codes stay, because they may have lost their authenticator.
    pub async fn remove_recovery_code(&self, user: Uuid, id: Uuid) -> Result<bool, Status> {
        let found = self.find::<factor::Entity>(id).await?;
        let is_due = found.is_some_and(|it| it.kind == factor::Kind::RecoveryCode);
        let change = async {
            let tx = self.identity.database.begin().await?;
            factor::Entity::delete_by_id(id).exec(&*tx).await?;
            publish_used_code(&self.identity, &tx, user, id).await?;
            Ok(tx.commit().await?)
        };
        self.run(is_due, change).await
    }

    /// Removes a linked identity, even if it is the last sign-in method. The person can then reset their password.
    ///
    /// No email is sent, because the address may be outdated too. Event: `identity.user.changed.v1`.
    pub async fn remove_linked_identity(&self, id: Uuid) -> Result<bool, Status> {
        let Some(link) = self.find::<linked_identity::Entity>(id).await? else { return Ok(false) };
        let change = async {
            let tx = self.identity.database.begin().await?;
            linked_identity::Entity::delete_by_id(id).exec(&*tx).await?;
            let by = Some(Actor::Caller(&self.caller));
            publish_unlinked(&self.identity, &tx, link.user_id, id, by).await?;
            Ok(tx.commit().await?)
        };
        self.run(true, change).await
    }

    /// Deletes a social provider, with its linked identities.
    pub async fn delete_social_provider(&self, id: Uuid) -> Result<bool, Status> {
        let is_due = self.find::<social_provider::Entity>(id).await?.is_some();
        let request = DeleteSocialProviderRequest { id: id.to_string() };
        let change = social_providers::delete::delete(&self.identity, &self.caller, request);
        self.run(is_due, change).await
    }

    /// Deletes a service account.
    pub async fn delete_service_account(&self, id: Uuid) -> Result<bool, Status> {
        let is_due = self.find::<service_account::Entity>(id).await?.is_some();
        let request = DeleteServiceAccountRequest { id: id.to_string() };
        let change = service_accounts::delete::delete(&self.identity, &self.caller, request);
        self.run(is_due, change).await
    }

    /// Disables a service account.
    pub async fn disable_service_account(&self, id: Uuid) -> Result<bool, Status> {
        let found = self.find::<service_account::Entity>(id).await?;
        let id = id.to_string();
        let update_mask = Some(prost_types::FieldMask { paths: vec!["disabled".to_owned()] });
        let request =
            UpdateServiceAccountRequest { id, disabled: true, update_mask, etag: String::new() };
        let change = service_accounts::update::update(&self.identity, &self.caller, request);
        self.run(found.is_some_and(|it| !it.is_disabled), change).await
    }

    /// Removes one scope of a service account.
    pub async fn remove_scope(&self, id: Uuid, scope: &str) -> Result<bool, Status> {
        let found = self.find::<service_account::Entity>(id).await?;
        let held = found.map(|it| it.scopes).unwrap_or_default();
        let (lost, scopes): (Vec<_>, Vec<_>) =
            held.split_whitespace().map(str::to_owned).partition(|it| it == scope);
        let request =
            SetServiceAccountScopesRequest { id: id.to_string(), scopes, etag: String::new() };
        let change =
            service_accounts::set_scopes::set_scopes(&self.identity, &self.caller, request);
        self.run(!lost.is_empty(), change).await
    }

    /// Deletes a directory.
    pub async fn delete_directory(&self, id: Uuid) -> Result<bool, Status> {
        let is_due = self.find::<directory::Entity>(id).await?.is_some_and(|row| !row.is_deleted);
        let request = DeleteDirectoryRequest { id: id.to_string() };
        self.run(is_due, directories::delete::delete(&self.identity, &self.caller, request)).await
    }

    /// Revokes the SCIM tokens of a directory, if one from before `revoked_at` still works.
    pub async fn revoke_scim_tokens(&self, id: Uuid, revoked_at: Time) -> Result<bool, Status> {
        let identity = &self.identity;
        let tokens = scim_token::Entity::find().filter(scim_token::Column::DirectoryId.eq(id));
        let tokens = tokens.all(identity.database.read()).await.map_err(Error::from)?;
        let now = identity.clock.now();
        let is_due = tokens.iter().any(|it| it.created_at <= revoked_at && it.is_valid(now));
        let request = RevokeScimTokensRequest { directory_id: id.to_string() };
        let change =
            scim_provisioning::revoke_tokens::revoke_tokens(identity, &self.caller, request);
        self.run(is_due, change).await
    }

    async fn find<E: EntityTrait>(
        &self,
        key: <E::PrimaryKey as PrimaryKeyTrait>::ValueType,
    ) -> Result<Option<E::Model>, Error> {
        Ok(E::find_by_id(key).one(self.identity.database.read()).await?)
    }

    async fn run<T>(
        &self,
        is_due: bool,
        change: impl Future<Output = Result<T, Error>>,
    ) -> Result<bool, Status> {
        if is_due && !self.is_dry_run {
            change.await?;
        }
        Ok(is_due)
    }
}

#[cfg(test)]
mod tests;

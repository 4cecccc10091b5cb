//! An open conflict with its accounts, and the answers that it allows.

use api::identity::v1::DirectoryConflictKind as Kind;
use db::{Connection, DbErr};
use kernel::EmailAddress;
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _};

use crate::{
    entity::{directory_conflict::Model, scim_user, user},
    foundation::bindings::Candidate,
};

pub(super) struct Question {
    pub conflict: Model,
    pub wanted: Candidate,
    /// The claimant's own account, or the stand-in of their waiting user.
    pub own: Option<Candidate>,
    /// The address to which SCIM has renamed the user of the wanted account.
    pub new_address: Option<EmailAddress>,
    /// True if a renamed user still waits for the account. It may be theirs, so that conflict comes first.
    is_awaited: bool,
}

impl Question {
    /// Returns `None` if the conflict is not open. `domains` are those of its directory.
    pub(super) async fn read(
        connection: &Connection,
        domains: &[String],
        conflict: Model,
    ) -> Result<Option<Self>, DbErr> {
        let directory = conflict.directory_id;
        let account = user::Entity::find_by_id(conflict.account_id).one(connection).await?;
        let Some(account) = account else { return Ok(None) };
        if !conflict.is_open(connection, &account).await? {
            return Ok(None);
        }
        let wanted = Candidate::read(connection, directory, account).await?;
        let mut own = None;
        if let Some(id) = conflict.own_account_id
            && let Some(account) = user::Entity::find_by_id(id).one(connection).await?
        {
            own = Some(Candidate::read(connection, directory, account).await?);
        }
        let is_awaited = scim_user::waiting_for(connection, vec![wanted.account.email.clone()])
            .filter(scim_user::Column::DirectoryId.eq(directory))
            .filter(scim_user::Column::IsActive.eq(true))
            .all(connection)
            .await?
            .iter()
            .filter_map(|row| scim_user::address_of(&row.parse_record().ok()?, domains))
            .any(|address| address.as_str() != wanted.account.email);
        let new_address = wanted.new_address(domains)?;
        Ok(Some(Self { conflict, wanted, own, new_address, is_awaited }))
    }

    pub(super) fn can_be_same(&self) -> bool {
        let account = &self.wanted.account;
        // A user that waits on the account may be another person's, so it is not replaced.
        let has_room =
            !self.wanted.has_active_user() || account.is_active_at(self.conflict.directory_id);
        // Two accounts are never merged. But an unused one can give up its SCIM user.
        let can_move =
            |own: &Candidate| !self.conflict.is_sso && !own.account.is_in_use() && has_room;
        self.conflict.kind() != Kind::Successor
            || !account.is_platform_owner
                && !account.is_disputed()
                && self.own.as_ref().is_none_or(can_move)
    }

    pub(super) fn can_be_different(&self) -> bool {
        self.conflict.is_predecessor()
            || !(self.wanted.account.is_platform_owner || self.retires() && self.is_awaited)
    }

    /// Returns true if *Different person* suspends the account, and takes its SCIM user away.
    pub(super) fn retires(&self) -> bool {
        self.conflict.kind() == Kind::Successor
            && !self.conflict.is_predecessor()
            && self.new_address.is_none()
    }
}

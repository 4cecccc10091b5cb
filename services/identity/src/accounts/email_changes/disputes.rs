//! Disputed email changes: two addresses claim the same account.
//!
//! The address of an account was changed, and the reader of the earlier one undoes that. Perhaps a thief has
//! changed it. Or the person has another mailbox now, and somebody else reads the old one. Nobody can tell.
//!
//! | State | Begins | Ends |
//! |---|---|---|
//! | waiting | when the earlier address undoes the change | after 24 hours: the earlier address gets the account |
//! | undecided | when the present address objects, an administrator suspends the account, or it has a directory or a work address | when an administrator or an operator decides |
//!
//! Until the end, nobody can sign in or choose a new password. Then the address that gets the account also gets a
//! password reset link. Each address gets an email about what happens to it.

use api::identity::v1::{AccountMail, UserChange};
use db::{DbErr, Transaction};
use kernel::{Duration, EmailAddress, Uuid};
use sea_orm::{ExprTrait as _, entity::prelude::*};
use service::Caller;

use super::work_addresses::changed_fields;
use crate::{
    Identity,
    authentication::authenticators::sign_in_methods::remove_links,
    entity::{
        directory, domain_claim,
        ticket::{self, Column, Purpose},
        user,
    },
    error::Error,
    foundation::{
        bindings,
        email_addresses::{find_invited_holder, free_address, set_addresses},
        events::{publish_fields, publish_names},
        links::{send, single_use},
    },
};

/// Time to object before a disputed account returns to its earlier email address.
const DISPUTE_OBJECTION_TIMEOUT: Duration = Duration::hours(24);

/// Begins a dispute, or another one with an even earlier address. The user's row must be locked.
///
/// All sessions end, and are returned. The present address gets an email with a link to object. After an objection,
/// only an administrator can end the dispute, whatever other addresses do.
///
/// Events: `identity.user.changed.v1`, `identity.account.mail.v1`.
pub(crate) async fn begin(
    identity: &Identity,
    tx: &Transaction,
    user: &user::Model,
    former: EmailAddress,
) -> Result<Vec<Uuid>, Error> {
    find_invited_holder(tx, &former, user.id).await?;
    let now = identity.clock.now();
    // A leaver must not get out of their directory, only because their closed mailbox cannot object.
    let has_directory = user.needs_directory()
        || user.provisioned_by.is_some()
        || !user.is_platform_owner && domain_claim::is_work_address(tx, &user.email).await?;
    let is_undecided = user.is_disputed() && user.dispute_ends_at.is_none() || has_directory;
    let after = user::Model {
        former_email: former.into(),
        dispute_ends_at: (!is_undecided).then_some(now + DISPUTE_OBJECTION_TIMEOUT),
        must_change_password: true,
        ..user.clone()
    };
    set_addresses(tx, user, &after, now).await?;
    remove_links(identity, tx, &after, None).await?;
    let ended = identity.end_sessions(tx, user.id, None).await?;
    let id = identity.clock.new_id();
    let objection = ticket::Model {
        user_id: Some(user.id),
        locale: user.locale.clone(),
        expires_at: now + DISPUTE_OBJECTION_TIMEOUT,
        ..ticket::Model::new(id, Purpose::UndoEmail, user.email.clone(), now)
    };
    send(identity, tx, objection, AccountMail::EmailReclaimed).await?;
    publish_fields(identity, tx, UserChange::Updated, user, &after, None).await?;
    Ok(ended)
}

/// Notes that the present address wants to keep the account, so that an administrator must decide. The user's row must
/// be locked. The earlier address gets an email.
///
/// Events: `identity.user.changed.v1`, `identity.account.mail.v1`.
pub(crate) async fn object(
    identity: &Identity,
    tx: &Transaction,
    user: &user::Model,
) -> Result<(), Error> {
    let after = user::Model { dispute_ends_at: None, ..user.clone() };
    set_addresses(tx, user, &after, identity.clock.now()).await?;
    tell(identity, tx, user, &user.former_email).await?;
    publish_fields(identity, tx, UserChange::Updated, user, &after, None).await?;
    Ok(())
}

/// Ends a dispute: the account gets one of the two addresses. Returns the changed user, who must choose a new
/// password. The user's row must be locked.
///
/// The other address gets an email, and its links end. If the earlier address gets the account, a thief may have added
/// the recovery address. So it is removed.
///
/// Errors: another account has the address by now.
/// Events: `identity.user.changed.v1`, `identity.account.mail.v1`.
pub(crate) async fn end(
    identity: &Identity,
    tx: &Transaction,
    user: &user::Model,
    winner: &EmailAddress,
    by: Option<&Caller>,
) -> Result<user::Model, Error> {
    let now = identity.clock.now();
    let mut after = user::Model {
        former_email: String::new(),
        dispute_ends_at: None,
        must_change_password: true,
        ..user.clone()
    };
    let mut loser = &user.former_email;
    if *loser == winner.as_str() {
        free_address(identity, tx, winner, user.id).await?;
        after.email = winner.as_str().to_owned();
        after.recovery_email.clear();
        loser = &user.email;
    }
    set_addresses(tx, user, &after, now).await?;
    let is_settled = Column::Purpose
        .ne(Purpose::UndoEmail)
        .or(Column::Address.is_in([&user.email, &user.former_email]));
    single_use::use_where(
        tx,
        Column::UserId.eq(user.id).and(is_settled).and(Column::Purpose.ne(Purpose::KeepFactors)),
        now,
    )
    .await?;
    tell(identity, tx, user, loser).await?;
    let fields = changed_fields(tx, user, &after).await?;
    publish_names(identity, tx, UserChange::Email, user.id, fields, by).await?;
    if after.email != user.email
        && let Some(released) = release_from_root(identity, tx, &after).await?
    {
        return Ok(released);
    }
    Ok(user::Model { updated_at: std::cmp::max(now, user.updated_at), ..after })
}

/// Ends the provisioning by a root's own directory, whose SCIM could take the account back. Returns the changed user.
///
/// Event: `identity.user.changed.v1`.
async fn release_from_root(
    identity: &Identity,
    tx: &Transaction,
    user: &user::Model,
) -> Result<Option<user::Model>, DbErr> {
    let Some(id) = user.provisioned_by else { return Ok(None) };
    let found = directory::Entity::find_by_id(id).one(&**tx).await?;
    if found.is_none_or(|row| row.root_id.is_none()) {
        return Ok(None);
    }
    let Some(stored) = user::lock(tx, user.id).await? else { return Ok(None) };
    bindings::unbind(identity, tx, &stored, id).await?;
    user::lock(tx, user.id).await
}

/// Emails the state of a dispute to one of its addresses. The email has no link, so its ticket is used already.
async fn tell(
    identity: &Identity,
    tx: &Transaction,
    user: &user::Model,
    address: &str,
) -> Result<(), DbErr> {
    let id = identity.clock.new_id();
    let now = identity.clock.now();
    let mail = ticket::Model {
        user_id: Some(user.id),
        locale: user.locale.clone(),
        used_at: Some(now),
        ..ticket::Model::new(id, Purpose::UndoEmail, address.to_owned(), now)
    };
    send(identity, tx, mail, AccountMail::EmailDisputed).await
}

#[cfg(test)]
mod tests;

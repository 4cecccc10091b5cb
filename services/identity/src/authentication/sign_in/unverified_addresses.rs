//! Imported accounts whose address is unverified.
//!
//! The holder of the credentials and the reader of the mailbox may be two people. So the account has no session until
//! one challenge has proved the mailbox and the imported factor. A reader without that factor gets a new account.

use api::identity::v1::UserChange;
use db::Transaction;
use kernel::{Uuid, random_id};
use sea_orm::{ActiveValue::Set, entity::prelude::*, sea_query::Expr};

use super::{Challenge, Policy};
use crate::{
    Identity,
    authentication::passwords::hashing::random_hash,
    domain::required_factors::{Goal, Step},
    entity::{ticket, user},
    error::Error,
    foundation::{
        email_addresses::{placeholder, set_addresses},
        events::{publish_change, publish_names},
        links::{single_use, work_mailboxes::VOUCHED},
    },
};

/// Marks the address of a locked user as verified, because their challenge is done.
///
/// Event: `identity.user.changed.v1`, if it was unverified.
pub(super) async fn verify(
    identity: &Identity,
    tx: &Transaction,
    challenge: &mut Challenge,
) -> Result<(), DbErr> {
    let Challenge { user, progress, .. } = challenge;
    if !user.is_email_unverified {
        return Ok(());
    }
    if progress.goal == Goal::UseLink {
        // The imported password may have been another person's. So the one that the link sets is the first.
        user.first_password_at = Some(identity.clock.now());
    }
    user.is_email_unverified = false;
    user.updated_at = user.updated_at.max(identity.clock.now());
    user::Entity::update_many()
        .col_expr(user::Column::IsEmailUnverified, Expr::value(false))
        .col_expr(user::Column::UpdatedAt, Expr::value(user.updated_at))
        .filter(user::Column::Id.eq(user.id))
        .exec(&**tx)
        .await?;
    let fields = vec!["email_verified".to_owned()];
    publish_names(identity, tx, UserChange::Updated, user.id, fields, None).await
}

/// Returns true if the person may take the address to a new account, instead of answering this step.
///
/// The mailbox comes before the strong factor, so it is proved by then. A challenge that began with the password could
/// not go on, because the new account has none.
pub(super) fn offers_new_account(challenge: &Challenge, step: Step) -> bool {
    let Challenge { user, progress, .. } = challenge;
    step == Step::Strong
        && user.is_email_unverified
        && (progress.link_id.is_some() || progress.federated_login.is_some())
}

/// Gives the address of a locked user to a new account, with which the challenge and its link continue.
///
/// The imported account keeps its identifier, rights and credentials. Its other tickets end, because they may have gone
/// to the mailbox. Event: `identity.user.changed.v1`.
pub(super) async fn continue_with_new_account(
    identity: &Identity,
    tx: &Transaction,
    challenge: &mut Challenge,
) -> Result<(), Error> {
    let now = identity.clock.now();
    let old = challenge.user.id;
    let new = random_id();
    let imported = user::Model { email: placeholder(old), ..challenge.user.clone() };
    set_addresses(tx, &challenge.user, &imported, now).await?;
    challenge.user = create(identity, tx, new, challenge).await?;
    challenge.row.user_id = Some(new);
    challenge.progress.policy = Policy::default();
    challenge.progress.ceremony = None;

    let continued = [challenge.row.id].into_iter().chain(challenge.progress.link_id);
    ticket::Entity::update_many()
        .col_expr(ticket::Column::UserId, Expr::value(new))
        .filter(ticket::Column::Id.is_in(continued))
        .exec(&**tx)
        .await?;
    // The new account was made for the link's reader, so it needs no factor at a work domain.
    ticket::Entity::update_many()
        .col_expr(ticket::Column::State, Expr::value(VOUCHED))
        .filter(ticket::Column::Id.is_in(challenge.progress.link_id))
        .exec(&**tx)
        .await?;
    single_use::use_where(tx, ticket::Column::UserId.eq(old), now).await?;
    Ok(publish_change(identity, tx, old, UserChange::Email, None, Some(new)).await?)
}

/// Creates an account that has nothing of the imported one but its address.
async fn create(
    identity: &Identity,
    tx: &Transaction,
    id: Uuid,
    challenge: &Challenge,
) -> Result<user::Model, Error> {
    let now = identity.clock.now();
    let email = &challenge.user.email;
    let mut row = user::ActiveModel {
        id: Set(id),
        email: Set(email.clone()),
        display_name: Set(email.split('@').next().unwrap_or_default().to_owned()),
        status: Set(user::Status::Invited),
        locale: Set(challenge.row.locale.clone()),
        created_at: Set(now),
        updated_at: Set(now),
        invited_at: Set(now),
        ..Default::default()
    };
    // SSO activates an account when it links it. A reset link works only for an active one.
    if challenge.progress.federated_login.is_none() {
        row.status = Set(user::Status::Active);
        row.password_hash = Set(Some(random_hash()?));
        row.has_password = Set(false);
    }
    user::Entity::insert(row).exec_without_returning(&**tx).await?;
    let created = user::lock(tx, id).await?.ok_or(Error::UserNotFound)?;
    user::WORDS.replace(tx, id, &created.display_name).await?;
    Ok(created)
}

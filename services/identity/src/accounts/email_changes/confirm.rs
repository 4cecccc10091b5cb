use api::identity::v1::{AccountMail, ConfirmEmailRequest, ConfirmEmailResponse, UserChange};
use db::Transaction;
use kernel::{EmailAddress, Fields, Time};
use sea_orm::{ExprTrait as _, QueryOrder as _, entity::prelude::*};
use service::Caller;

use super::work_addresses::{changed_fields, require_own_address};
use crate::{
    Identity,
    entity::ticket::{self, Column, Purpose},
    error::Error,
    foundation::{
        email_addresses::{free_address, set_addresses},
        events::publish_names,
        links::{
            parse_token, revocation, send,
            single_use::{self, find_by_token, require_pending, use_link},
        },
    },
};

/// Gives the caller's account the address that they have confirmed with an emailed link.
///
/// Only the person who has asked for the link can use it. Otherwise somebody could be led to give their
/// address to the account of a stranger.
///
/// The earlier address gets an email with a link to undo the change ([`super::undo`]). The same happens after a new
/// recovery address, because it would let somebody choose a new password.
///
/// Events: `identity.user.changed.v1`, `identity.account.mail.v1`.
pub(crate) async fn confirm(
    identity: &Identity,
    caller: &Caller,
    request: ConfirmEmailRequest,
) -> Result<ConfirmEmailResponse, Error> {
    let ConfirmEmailRequest { link_token } = request;
    let token = Fields::only("link_token", parse_token(link_token))?;
    let found = find_by_token(identity, &token, &[Purpose::Email, Purpose::RecoveryEmail]).await?;
    if found.user_id != Some(caller.subject) {
        return Err(Error::LinkInvalid);
    }
    let now = identity.clock.now();
    require_pending(&found, now)?;
    let email = EmailAddress::parse(&found.address).map_err(|_| Error::LinkInvalid)?;

    let tx = identity.database.begin().await?;
    let user = use_link(&tx, &found, now).await?;
    let mut after = user.clone();
    let mut is_back = false;
    if found.purpose == Purpose::Email {
        require_own_address(&tx, &user).await?;
        free_address(identity, &tx, &email, user.id).await?;
        is_back = end_undo_links_since(&tx, user.id, &email, now).await?;
        if after.recovery_email == email.as_str() {
            after.recovery_email.clear();
        }
        after.email = email.into();
    } else {
        after.recovery_email = email.into();
    }
    set_addresses(&tx, &user, &after, now).await?;
    revocation::end_elsewhere(&tx, &after, now).await?;
    let fields = changed_fields(&tx, &user, &after).await?;
    publish_names(identity, &tx, UserChange::Email, user.id, fields, Some(caller)).await?;
    if is_back {
        tx.commit().await?;
        return Ok(ConfirmEmailResponse {});
    }
    let undo = ticket::Model {
        user_id: Some(user.id),
        locale: user.locale,
        ..ticket::Model::new(identity.clock.new_id(), Purpose::UndoEmail, user.email, now)
    };
    send(identity, &tx, undo, AccountMail::EmailChanged).await?;
    tx.commit().await?;
    Ok(ConfirmEmailResponse {})
}

/// Ends all undo links that are later than the one for this address. Returns true if there is one for it.
///
/// The person has then returned to an earlier address. People who read the emails to the addresses in between must not
/// be able to undo that.
async fn end_undo_links_since(
    tx: &Transaction,
    user: Uuid,
    email: &EmailAddress,
    now: Time,
) -> Result<bool, DbErr> {
    let undoing = Column::UserId.eq(user).and(Column::Purpose.eq(Purpose::UndoEmail));
    let earlier = ticket::Entity::find()
        .filter(undoing.clone())
        .filter(Column::Address.eq(email.as_str()))
        .filter(Column::UsedAt.is_null())
        .filter(Column::ExpiresAt.gt(now))
        .order_by_asc(Column::Id);
    let Some(earlier) = earlier.one(&**tx).await? else { return Ok(false) };
    let later = undoing.and(Column::CreatedAt.gt(earlier.created_at));
    single_use::use_where(tx, later, now).await?;
    Ok(true)
}

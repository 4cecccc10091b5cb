use api::identity::v1::{AccountMail, UserChange};
use db::Transaction;
use kernel::{EmailAddress, Uuid};
use sea_orm::{ColumnTrait as _, QueryFilter as _};
use service::Timer;

use crate::{
    Identity,
    authentication::authenticators::sign_in_methods::remove_links,
    entity::{
        domain_claim::is_work_address,
        ticket::{self, Column, Purpose},
        user,
    },
    error::Error,
    foundation::{
        email_addresses::{free_address, set_addresses},
        events::publish_names,
        links::{revocation, send, send_vouched_link, single_use},
    },
};

/// Returns the timer that gives accounts the address which the platform owner has named, if nobody has objected.
///
/// All sessions end. The new address gets a password reset link. The earlier one gets a link to undo the change, unless
/// it was unverified.
///
/// Events: `identity.user.changed.v1`, `identity.account.mail.v1`.
pub(crate) fn timer(identity: Identity) -> Timer {
    Timer::polling("identity.addresses-replace", identity, |it| {
        Box::pin(async { finish_one(it).await.map_err(Error::into_db_error) })
    })
}

/// Finishes one replacement. Returns false if none is due.
async fn finish_one(identity: &Identity) -> Result<bool, Error> {
    let now = identity.clock.now();
    let due = ticket::replacements().filter(Column::ExpiresAt.lte(now));
    let Some(link) = due.one(identity.database.read()).await? else { return Ok(false) };

    let tx = identity.database.begin().await?;
    let user = user::lock(&tx, link.user_id.unwrap_or_default()).await?;
    // After another change of the address or a dispute, the silence of the mailbox means nothing.
    let user = user.filter(|it| {
        it.email == link.address && it.status == user::Status::Active && !it.is_disputed()
    });
    let user = user.filter(|it| it.provisioned_by.is_none());
    let mut ended = Vec::new();
    if single_use::use_one(&tx, link.id, now).await?
        && let (Some(user), Ok(email)) = (user, EmailAddress::parse(&link.replacement))
    {
        match free_address(identity, &tx, &email, user.id).await {
            Ok(()) => ended = change(identity, &tx, user, email).await?,
            Err(Error::EmailTaken) => {}
            Err(error) => return Err(error),
        }
    }
    tx.commit().await?;
    identity.mark_ended(&ended).await;
    Ok(true)
}

/// Changes the address of a locked user. Returns the sessions that have ended.
async fn change(
    identity: &Identity,
    tx: &Transaction,
    user: user::Model,
    email: EmailAddress,
) -> Result<Vec<Uuid>, Error> {
    let now = identity.clock.now();
    // The recovery address goes too: an intruder with the lost password may have added it.
    let after = user::Model {
        email: email.into(),
        recovery_email: String::new(),
        must_change_password: true,
        ..user.clone()
    };
    set_addresses(tx, &user, &after, now).await?;
    revocation::end_all(tx, user.id, now).await?;
    remove_links(identity, tx, &after, None).await?;
    send_vouched_link(identity, tx, &after).await?;
    let mut fields = vec!["email".to_owned(), "email_replacement".to_owned()];
    if is_work_address(tx, &user.email).await? {
        fields.push("reassigned_email".to_owned());
    }
    if user.is_email_unverified {
        // The mailbox may be a stranger's. An undo link would give them the account with all that it gains meanwhile.
        fields.push("unverified_email".to_owned());
    } else {
        let undo = ticket::Model {
            user_id: Some(user.id),
            ..ticket::Model::new(identity.clock.new_id(), Purpose::UndoEmail, user.email, now)
        };
        send(identity, tx, undo, AccountMail::EmailReplaced).await?;
    }
    publish_names(identity, tx, UserChange::Email, user.id, fields, None).await?;
    Ok(identity.end_sessions(tx, user.id, None).await?)
}

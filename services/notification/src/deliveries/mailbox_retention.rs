//! The embedded mailbox keeps an email only as long as its delivery, so that an erasure reaches both.

use std::collections::HashSet;

use db::DbErr;
use kernel::{Duration, Uuid, first_id};
use sea_orm::{QuerySelect as _, entity::prelude::*};

use crate::{
    Notification,
    domain::delivery::delivery_id_of,
    entity::delivery::{Column, Entity},
};

/// Retention of an SMS in the embedded mailbox.
///
/// An SMS has no delivery that tells whose it is. This time ends before the second pass of an erasure.
const MAILBOX_SMS_RETENTION: Duration = Duration::hours(1);

/// Deletes the emails whose delivery is gone, and the old messages that never had one.
pub(super) async fn prune_mailbox(notification: &Notification) -> Result<(), DbErr> {
    let Some(mailbox) = &notification.mailbox else { return Ok(()) };
    let failed = |error| DbErr::Custom(format!("the mailbox cannot be pruned: {error}"));
    // The emails are read first: each has its delivery before it is sent.
    let emails = mailbox.message_ids().map_err(failed)?.into_iter();
    let emails = emails.map(|(id, text)| (id, text.as_deref().and_then(delivery_id_of)));
    let emails = Vec::from_iter(emails);
    let is_named = Column::Id.is_in(emails.iter().filter_map(|(_, delivery)| *delivery));
    let stored = Entity::find().select_only().column(Column::Id).filter(is_named);
    let stored: Vec<Uuid> = stored.into_tuple().all(notification.database.read()).await?;
    let stored = HashSet::<Uuid>::from_iter(stored);
    let oldest_sms = first_id(notification.clock.now() - MAILBOX_SMS_RETENTION);
    for (id, delivery) in emails {
        let is_kept = delivery.map_or(id >= oldest_sms, |delivery| stored.contains(&delivery));
        if !is_kept {
            mailbox.remove(id).map_err(failed)?;
        }
    }
    Ok(())
}

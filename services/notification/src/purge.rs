//! Deletes the data of a deleted root. The organisation service repeats each call until it succeeds.

use std::collections::{HashMap, HashSet};

use api::operations::v1::{PurgeOrganisationsRequest, PurgeOrganisationsResponse};
use db::Database;
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*};
use service::{Caller, Purge};
use tokio::sync::Mutex;

use crate::{
    Notification,
    entity::{attempt, dead_letter, delivery, sender, suppression, template},
    error::Error,
};

/// The most deliveries or dead letters that one statement reads.
const BATCH_SIZE: u64 = 500;
/// The length of an identifier as text.
const ID_LENGTH: usize = 36;
/// The most pages of dead letters that one call reads.
const PAGES_PER_CALL: usize = 20;
/// The most cursors that a process keeps. One is left over if another process finishes its purge.
const CURSORS: usize = 1_000;

/// The last dead letter that each purge has read, by the purged identifiers. Without its cursor, it starts again.
pub(crate) type Cursors = Mutex<HashMap<Vec<Uuid>, Uuid>>;

/// Deletes one batch of the data of organisations and applications. Only the organisation service may do this.
pub(crate) async fn purge_organisations(
    notification: &Notification,
    caller: &Caller,
    request: PurgeOrganisationsRequest,
) -> Result<PurgeOrganisationsResponse, Error> {
    let purge = Purge::parse(request)?;
    if !caller.is_organisation_service() {
        return Err(Error::ScopeMissing("organisation service"));
    }

    let database = &notification.database;
    let senders = sender::Column::OrganisationId.is_in(purge.organisations.clone());
    let of_organisation = template::Column::OrganisationId.is_in(purge.organisations.clone());
    let of_application = template::Column::ApplicationId.is_in(purge.applications.clone());
    let has_more = delete_deliveries(database, &purge.organisations).await?
        || db::prune_batch(database.write(), sender::Entity::find().filter(senders)).await?
        || db::prune_batch(database.write(), template::Entity::find().filter(of_organisation))
            .await?
        || db::prune_batch(database.write(), template::Entity::find().filter(of_application))
            .await?
        || delete_dead_letters(notification, &purge, PAGES_PER_CALL).await?;
    Ok(PurgeOrganisationsResponse { has_more })
}

/// Deletes deliveries with their attempts. Returns true if there were any.
///
/// A suppression protects its address from the emails of all tenants. So it stays, without its cause.
async fn delete_deliveries(database: &Database, organisations: &[Uuid]) -> Result<bool, DbErr> {
    let tx = database.begin().await?;
    let batch = delivery::Entity::find()
        .select_only()
        .columns([delivery::Column::Id, delivery::Column::Recipient])
        .filter(delivery::Column::OrganisationId.is_in(organisations.to_vec()))
        .limit(BATCH_SIZE)
        .lock_exclusive();
    let batch: Vec<(Uuid, String)> = batch.into_tuple().all(&*tx).await?;
    if batch.is_empty() {
        return Ok(false);
    }
    let (ids, recipients): (Vec<_>, Vec<_>) = batch.into_iter().unzip();
    suppression::Entity::update_many()
        .col_expr(suppression::Column::DeliveryId, Expr::value(None::<Uuid>))
        .col_expr(suppression::Column::Note, Expr::value(""))
        .filter(suppression::Column::Email.is_in(recipients))
        .filter(suppression::Column::DeliveryId.is_in(ids.clone()))
        .exec(&*tx)
        .await?;
    let attempts = attempt::Column::DeliveryId.is_in(ids.clone());
    attempt::Entity::delete_many().filter(attempts).exec(&*tx).await?;
    delivery::Entity::delete_many().filter(delivery::Column::Id.is_in(ids)).exec(&*tx).await?;
    tx.commit().await?;
    Ok(true)
}

/// Deletes the dead letters that name an organisation or an application. Returns true if there may be more.
///
/// Only their payloads tell, so it reads all of them, page by page and without a lock.
async fn delete_dead_letters(
    notification: &Notification,
    purge: &Purge,
    pages: usize,
) -> Result<bool, DbErr> {
    use dead_letter::{Column, Entity, Model};

    let as_text = |id: &Uuid| id.to_string().into_bytes();
    let organisations: HashSet<Vec<u8>> = purge.organisations.iter().map(as_text).collect();
    let applications: HashSet<Vec<u8>> = purge.applications.iter().map(as_text).collect();
    let is_purged = |row: &&Model| {
        // An application that stays must still learn that the organisation's people have lost their access.
        let is_webhook = row.routing_key == api::events::APPLICATION_CALLBACK;
        let mut texts = row.payload.windows(ID_LENGTH);
        texts.any(|it| applications.contains(it) || (!is_webhook && organisations.contains(it)))
    };
    let database = &notification.database;
    let key = [&purge.organisations[..], &purge.applications[..]].concat();
    let mut after = notification.purge_cursors.lock().await.remove(&key).unwrap_or_default();
    for _ in 0..pages {
        let page = Entity::find().filter(Column::Id.gt(after)).order_by_asc(Column::Id);
        let page = page.limit(BATCH_SIZE).all(database.read()).await?;
        let Some(last) = page.last() else { return Ok(false) };
        after = last.id;
        let ids = Vec::from_iter(page.iter().filter(is_purged).map(|it| it.id));
        if !ids.is_empty() {
            Entity::delete_many().filter(Column::Id.is_in(ids)).exec(database.write()).await?;
        }
    }
    let mut cursors = notification.purge_cursors.lock().await;
    if cursors.len() >= CURSORS {
        cursors.clear();
    }
    cursors.insert(key, after);
    Ok(true)
}

#[cfg(test)]
mod tests;

//! Indexes again the names that an earlier release has stored, for search and for sorting.

use std::time::Duration;

use db::Database;
use kernel::sort_key;
use sea_orm::{QueryOrder as _, QuerySelect as _, Select, entity::prelude::*};
use service::Timer;

use crate::{
    entity::{
        application, invitation, invitation_word, last_name, membership, organisation, person,
    },
    foundation::{
        grants::bookkeeping,
        writers::{self, Update},
    },
};

pub(crate) fn timer(database: Database) -> Timer {
    let timer =
        Timer::polling("organisation.reindex", database, |it| Box::pin(reindex(it.clone())));
    timer.every(Duration::from_secs(5))
}

/// Indexes one batch. Returns false if nothing was left.
pub(crate) async fn reindex(database: Database) -> Result<bool, DbErr> {
    Ok(organisations(&database).await?
        || applications(&database).await?
        || people(&database).await?
        || memberships(&database).await?
        || invitations(&database).await?
        || organisation_keys(&database).await?
        || membership_keys(&database).await?
        || invitation_keys(&database).await?)
}

async fn organisations(database: &Database) -> Result<bool, DbErr> {
    use organisation::{Column, Entity, WORDS};
    let Some((tx, rows)) = WORDS.lock_stale::<Entity>(database, Column::Id).await? else {
        return Ok(false);
    };
    for row in rows {
        row.write_words(&tx).await?;
    }
    tx.commit().await.map(|()| true)
}

async fn applications(database: &Database) -> Result<bool, DbErr> {
    let stale = application::Entity::find().filter(Expr::cust("indexed_name <> display_name"));
    let stale = stale.order_by_asc(application::Column::Id).limit(100);
    let Some((tx, rows)) = db::lock_batch(database, stale).await? else { return Ok(false) };
    for row in rows {
        writers::applications::write_words(&tx, &row).await?;
    }
    tx.commit().await.map(|()| true)
}

async fn people(database: &Database) -> Result<bool, DbErr> {
    use person::{Column, Entity, WORDS};
    let Some((tx, rows)) = WORDS.lock_stale::<Entity>(database, Column::UserId).await? else {
        return Ok(false);
    };
    // The earlier release may have renamed them.
    bookkeeping::clear_last_name_keys(&tx, rows.iter().map(|it| it.user_id).collect()).await?;
    WORDS
        .replace_all(&tx, rows.into_iter().map(|it| (it.user_id, it.display_name)).collect())
        .await?;
    tx.commit().await.map(|()| true)
}

async fn memberships(database: &Database) -> Result<bool, DbErr> {
    let stale = with_stale_key::<membership::Entity>(membership::Column::Id);
    let Some((tx, rows)) = db::lock_batch(database, stale).await? else { return Ok(false) };
    bookkeeping::set_last_name_keys(&tx, rows).await?;
    tx.commit().await.map(|()| true)
}

async fn invitations(database: &Database) -> Result<bool, DbErr> {
    use invitation::{Column, Entity};
    let batch = match invitation_word::WORDS.lock_stale::<Entity>(database, Column::Id).await? {
        None => db::lock_batch(database, with_stale_key::<Entity>(Column::Id)).await?,
        batch => batch,
    };
    let Some((tx, rows)) = batch else { return Ok(false) };
    invitation_word::write(&tx, &Vec::from_iter(&rows)).await?;
    for row in rows {
        let key = last_name::key(&row.last_name, &row.search_name);
        let update = Update::keeping_etag(Entity, Column::Id.eq(row.id));
        update.set(Column::LastNameKey, key).exec_without_feed(&tx).await?;
    }
    tx.commit().await.map(|()| true)
}

fn with_stale_key<E: EntityTrait>(id: E::Column) -> Select<E> {
    E::find().filter(last_name::is_stale()).order_by_asc(id).limit(100)
}

async fn organisation_keys(database: &Database) -> Result<bool, DbErr> {
    use organisation::{Column, Entity};
    let Some((tx, rows)) = lock_folded::<Entity>(database, Column::Id).await? else {
        return Ok(false);
    };
    for row in rows {
        let key = sort_key(&row.display_name).into_bytes();
        let update = Update::keeping_etag(Entity, Column::Id.eq(row.id));
        update.set(Column::SearchName, key).exec_without_feed(&tx).await?;
    }
    tx.commit().await.map(|()| true)
}

async fn membership_keys(database: &Database) -> Result<bool, DbErr> {
    use membership::{Column, Entity};
    let Some((tx, rows)) = lock_folded::<Entity>(database, Column::Id).await? else {
        return Ok(false);
    };
    bookkeeping::rebuild_sort_keys(&tx, rows).await?;
    tx.commit().await.map(|()| true)
}

async fn invitation_keys(database: &Database) -> Result<bool, DbErr> {
    use invitation::{Column, Entity};
    let Some((tx, rows)) = lock_folded::<Entity>(database, Column::Id).await? else {
        return Ok(false);
    };
    for row in rows {
        let key = invitation::search_name(&row.display_name, &row.email);
        let update = Update::keeping_etag(Entity, Column::Id.eq(row.id))
            .set(Column::LastNameKey, last_name::key(&row.last_name, &key))
            .set(Column::SearchName, key);
        update.exec_without_feed(&tx).await?;
    }
    tx.commit().await.map(|()| true)
}

/// Locks a batch of rows that have a folded name in place of its [`sort_key`].
async fn lock_folded<E: EntityTrait>(
    database: &Database,
    id: E::Column,
) -> Result<Option<(db::Transaction, Vec<E::Model>)>, DbErr> {
    let folded = E::find().filter(db::has_folded_name(database)).order_by_asc(id).limit(100);
    if folded.clone().one(database.read()).await?.is_none() {
        return Ok(None);
    }
    db::lock_batch(database, folded).await
}

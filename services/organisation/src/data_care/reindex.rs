//! Indexes again the names that an earlier release has stored, for search and for the order by last name.

use std::time::Duration;

use db::Database;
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
        || invitations(&database).await?)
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

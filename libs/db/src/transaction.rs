//! Write transactions, which wake the outbox relay when they commit.

use std::{
    collections::BTreeMap,
    ops::Deref,
    sync::{
        Arc, Mutex, PoisonError,
        atomic::{AtomicBool, Ordering},
    },
};

use sea_orm::{ConnectionTrait as _, DbErr};
use tokio::sync::Notify;

use crate::Connection;

/// The events that the transactions of a database have published.
#[derive(Default)]
pub(crate) struct Published {
    /// Wakes the relay.
    pub signal: Notify,
    /// The number of new events by routing key, since the process started.
    pub counts: Mutex<BTreeMap<String, u64>>,
}

/// A transaction for writing. It is rolled back if it is dropped without [`Transaction::commit`].
pub struct Transaction {
    inner: Connection,
    /// The routing keys of its new events.
    events: Mutex<Vec<String>>,
    wakes_relay: AtomicBool,
    published: Arc<Published>,
}

impl Transaction {
    pub(crate) fn new(inner: Connection, published: Arc<Published>) -> Self {
        Self { inner, events: Mutex::default(), wakes_relay: AtomicBool::new(false), published }
    }

    /// Commits, and wakes the relay if there is something for it in the outbox.
    pub async fn commit(self) -> Result<(), DbErr> {
        self.inner.commit().await?;
        if self.wakes_relay.into_inner() {
            fault::point("after-commit");
            let events = self.events.into_inner().unwrap_or_else(PoisonError::into_inner);
            let mut counts = self.published.counts.lock().unwrap_or_else(PoisonError::into_inner);
            events.into_iter().for_each(|key| *counts.entry(key).or_default() += 1);
            drop(counts);
            self.published.signal.notify_one();
        }
        Ok(())
    }

    /// Sets a savepoint.
    pub async fn savepoint(&self) -> Result<(), DbErr> {
        self.inner.execute_unprepared("SAVEPOINT latest").await.map(drop)
    }

    /// Undoes the statements since the latest savepoint, and frees their locks. The savepoint stays.
    pub async fn roll_back_to_savepoint(&self) -> Result<(), DbErr> {
        self.inner.execute_unprepared("ROLLBACK TO latest").await.map(drop)
    }

    /// Forgets the latest savepoint, and keeps the statements since then.
    pub async fn release_savepoint(&self) -> Result<(), DbErr> {
        self.inner.execute_unprepared("RELEASE latest").await.map(drop)
    }

    /// Notes new events, which count after the commit. Call it for events that reach the outbox only later.
    pub fn note_events(&self, routing_keys: impl Iterator<Item = String>) {
        self.events.lock().unwrap_or_else(PoisonError::into_inner).extend(routing_keys);
        self.wake_relay();
    }

    /// Wakes the relay after the commit.
    pub(crate) fn wake_relay(&self) {
        self.wakes_relay.store(true, Ordering::Relaxed);
    }
}

impl Deref for Transaction {
    type Target = Connection;

    fn deref(&self) -> &Connection {
        &self.inner
    }
}

//! Tests of the database layer, on both engines.

mod copy;
mod event_log;
mod failover;
mod idempotency;
mod keys;
mod login;
mod migration;
mod outbox;
mod pages;
mod prune;
mod refused;
mod snapshot;
mod transactions;

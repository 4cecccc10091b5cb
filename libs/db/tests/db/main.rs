//! Tests of the database layer, on both engines.

mod failover;
mod keys;
mod login;
mod migration;
mod outbox;
mod pages;
mod prune;
mod requests;
mod transactions;

//! Acceptance tests: whole workflows of systems that Usher replaces, each on its `usher up --example NAME`.

mod disposal;
mod example;
mod holding;
mod hospitals;
mod portals;
mod saas;
mod schools;
mod staff;
mod window;

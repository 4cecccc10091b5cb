//! End-to-end tests. Each tells a story that Usher promises, as its users experience it.

mod backup;
mod certificates;
mod command;
mod crawl;
mod dashboards;
mod delivery;
mod doctor;
mod every_rpc;
mod import;
mod invitations;
mod links;
mod main_story;
mod openid;
mod operators;
mod refusals;
mod sessions;
mod source_000;
mod source_001;
mod source_002;
mod source_004;
mod status;
mod t09_mails;
mod telemetry;
mod templates;
mod three_tiers;

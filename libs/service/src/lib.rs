//! The common parts of all services: settings, telemetry, verified callers, gRPC errors, peers and the
//! main loop.
//!
//! The function `build(&Infra)` of a service returns a [`Module`], and [`run`] serves modules until it is
//! stopped. The `usher` command, the all-in-one process and the tests all use it.

mod auth;
pub mod batch;
mod events;
mod http_client;
mod idempotency;
mod infra;
mod mail_pace;
mod peers;
mod purge;
pub mod rate_limits;
mod resource_keys;
mod server;
mod settings;
mod telemetry;
mod tls;
mod turns;
mod wrong_keys;

pub use auth::caller::{Caller, CallerKind};
pub use auth::keys::Keys;
pub use auth::token::{ACCESS_TOKEN_SECONDS, Claims, Signer, VerifyingKey};
pub use events::publish::{Event, publish, republish_all};
pub use events::repeats::REPEATED_EVENTS;
pub use events::root_slots::{RootSlot, RootSlots};
pub use events::timer::{Timer, clock_guard::MAX_TIMER_SKEW, health::TimerHealth};
pub use http_client::{HttpClient, HttpError, Proxy, WebhookResponse, http_client_builder};
pub use idempotency::{RequestKey, RequestKeyError};
pub use infra::{ENDED_SESSIONS_KNOWN, Infra, SESSIONS_RESTORED, ended_session, refused_sms};
pub use mail_pace::{MailPace, max_waiting_mails};
pub use peers::Peers;
pub use purge::Purge;
pub use resource_keys::{
    list_resource_keys, parse_adoption, parse_overlap, parse_resource_kind, parse_rotation,
};
pub use server::http_middleware::HttpMiddleware;
pub use server::in_process::InProcess;
pub use server::management::Management;
pub use server::module::{Check, Consumer, Drain, Module, SessionCheck};
pub use server::reflection::is_internal_rpc;
pub use server::run::{Listeners, run, stop_on_signal};
pub use server::status::{internal, invalid, refusal, unavailable};
pub use settings::{
    Environment, LogFormat, MailboxAccess, ProcessKind, RawSettings, SETTINGS, Setting, Settings,
    StatusTarget,
};
pub use telemetry::collector::Collector;
pub use telemetry::dependency_metrics::MAIL_QUEUES;
pub use telemetry::log_queue::{DrainLogs, eprint_line, print_line};
pub use telemetry::metrics::{Counter, Gauge, Seconds};
pub use telemetry::security_log::SecurityLog;
pub use telemetry::{Telemetry, current_traceparent};
pub use tls::tls_client;
pub use turns::Turns;
pub use wrong_keys::WrongKeys;

pub use bus::{HandlerError, Message};
pub use db::DbErr;
pub use usher_client::{
    Auth, Connection as Peer, TOKEN_REFUSED, TlsFiles, deadline, tls::certificate_expiry,
};

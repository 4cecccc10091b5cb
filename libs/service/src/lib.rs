//! The common parts of all services: settings, telemetry, verified callers, gRPC errors, peers, mail and the
//! main loop.
//!
//! The function `build(&Infra)` of a service returns a [`Module`], and [`run`] serves modules until it is
//! stopped. The `usher` command, the all-in-one process and the tests all use it.

mod attempts;
pub mod batch;
mod boundary;
mod caller;
pub mod deadline;
mod ended_sessions;
mod http;
mod http_boundary;
mod incoming;
mod infra;
mod keys;
mod logins;
mod mail;
mod management;
mod metrics;
mod module;
mod outboxes;
mod peers;
mod publish;
mod recipient;
mod relay;
mod root_slots;
mod run;
mod settings;
mod sms;
mod status;
mod telemetry;
mod timer;
mod tls;
mod token;
mod vitals;
mod webhooks;

pub use caller::{Caller, CallerKind};
pub use http_boundary::HttpMiddleware;
pub use infra::{ENDED_SESSIONS_KNOWN, Infra, ended_session};
pub use keys::Keys;
pub use mail::{
    Dkim, DkimKey, Mail, MailError, MailReply, MailUrl, Mailbox, MailboxEntry, ReturnTag, Smtp,
    SmtpUrl,
};
pub use management::Management;
pub use metrics::{Counter, Gauge, Seconds};
pub use module::{Check, Consumer, Drain, Module, PeriodicJob, SessionCheck};
pub use peers::{Auth, Peer, Peers};
pub use publish::{Event, publish, republish};
pub use recipient::{RECIPIENT_WINDOW, recipient_key};
pub use root_slots::{RootSlot, RootSlots};
pub use run::{Listeners, run, stop_on_signal};
pub use settings::{Environment, LogFormat, ProcessKind, RawSettings, SETTINGS, Setting, Settings};
pub use sms::{Sms, SmsError, SmsUrl};
pub use status::{internal, invalid, refusal, unavailable};
pub use telemetry::{Telemetry, current_traceparent};
pub use timer::Timer;
pub use tls::{TlsFiles, certificate_end, endpoint, tls_client};
pub use token::{Claims, LIFETIME_SECONDS, Signer, VerifyingKey};
pub use vitals::{MAIL_QUEUES, measure_mail_queues};
pub use webhooks::{HttpClient, HttpError, WebhookResponse};

pub use bus::{HandlerError, Message};

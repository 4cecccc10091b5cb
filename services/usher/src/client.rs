//! The client commands, with which an operator manages running services over gRPC.
//!
//! They print tables for people, and JSON for scripts with `--output json`. Progress appears only on a terminal. If a
//! service refuses a call, the command prints its documented reason.

mod api_credentials;
mod applications;
mod apply;
mod attributes;
mod audit;
mod bulk;
mod certificates;
mod connection;
mod credentials;
mod dead_letters;
mod deliveries;
mod directories;
mod explain;
mod invitations;
mod join_links;
mod login;
mod lookup;
mod members;
mod missed_events;
mod organisations;
mod outbox;
mod output;
mod paging;
mod refusal;
mod requests;
mod senders;
mod session;
mod session_file;
mod suppressions;
mod templates;
mod users;

pub use self::{
    api_credentials::ApiCredentialsCommand,
    applications::ApplicationsCommand,
    apply::{ApplyCommand, ChangesPending},
    audit::AuditCommand,
    certificates::Certificates,
    credentials::UsageError,
    dead_letters::DeadLettersCommand,
    deliveries::{DeliveriesCommand, TryAgain},
    directories::DirectoriesCommand,
    explain::ExplainCommand,
    invitations::InvitationsCommand,
    join_links::JoinLinksCommand,
    members::MembersCommand,
    missed_events::MissedEventsCommand,
    organisations::OrganisationsCommand,
    outbox::OutboxCommand,
    output::Output,
    requests::RequestsCommand,
    senders::SendersCommand,
    suppressions::SuppressionsCommand,
    templates::TemplatesCommand,
    users::SupportCommand,
};
pub(crate) use self::{audit::line::read_export, refusal::describe};

pub(crate) use self::{
    apply::{Applier, NamedExample, apply_example, default_to_example_owner, write_example},
    login::{login, logout},
    output::{Out, Table, json, plain},
};

use clap::Args;

/// The heading of the options that all client commands share.
const HEADING: &str = "Connection and output";

/// The address of the identity service that `usher up` starts.
pub(crate) const LOCAL_IDENTITY: &str = "http://127.0.0.1:50051";

/// The options of every client command: service addresses, credentials and output format.
#[derive(Args, Clone, Debug)]
pub struct Options {
    /// URL of the organisation service.
    #[arg(
        long,
        global = true,
        help_heading = HEADING,
        value_name = "URL",
        env = "USHER_ORGANISATION_URL",
        default_value = "http://127.0.0.1:50052"
    )]
    server: String,
    /// URL of the identity service, which signs you in.
    #[arg(
        long,
        global = true,
        help_heading = HEADING,
        value_name = "URL",
        env = "USHER_IDENTITY_URL",
        default_value = LOCAL_IDENTITY
    )]
    identity: String,
    /// URL of the notification service.
    #[arg(
        long,
        global = true,
        help_heading = HEADING,
        value_name = "URL",
        env = "USHER_NOTIFICATION_URL",
        default_value = "http://127.0.0.1:50053"
    )]
    notification: String,
    /// Sign in with this email address. The password comes from USHER_PASSWORD, or from a prompt. Without --email and
    /// --account, the command uses the access token in USHER_TOKEN, or else the session of `usher login`.
    #[arg(long, global = true, help_heading = HEADING, value_name = "ADDRESS", conflicts_with = "account")]
    email: Option<String>,
    /// Sign in as this service account. Its secret comes from USHER_ACCOUNT_SECRET, or from the file whose
    /// path is in USHER_ACCOUNT_SECRET_FILE.
    #[arg(long, global = true, help_heading = HEADING, value_name = "NAME")]
    account: Option<String>,
    #[command(flatten)]
    certificates: Certificates,
    /// Output format.
    #[arg(long, global = true, help_heading = HEADING, value_enum, default_value_t = Output::Table)]
    output: Output,
}

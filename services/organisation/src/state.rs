//! The state that all use cases share. It alone may name types of later layers.

use std::sync::Arc;

use bus::RetrySteps;
use cache::Cache;
use db::{Database, DbErr};
use ipnet::IpNet;
use kernel::{Clock, Duration, SealKey, Time, Uuid};
use service::{Drain, HttpClient, Infra, Peers, Turns, batch::Batches};
use tokio::sync::OwnedSemaphorePermit;

use crate::{
    consumers,
    domain::{access_request::RequestPeriods, rights::Rights},
    foundation::call::Call,
    invitations::{self, emails::remind},
    members::permissions::check::RightsQuery,
    outbound::mail_queue,
    rate_limits::InvitationLimits,
};

pub(crate) const NAME: &str = "organisation";

/// The state and the settings that every use case works with.
#[derive(Clone)]
pub(crate) struct Organisations {
    pub database: Database,
    pub clock: Clock,
    pub cache: Cache,
    pub peers: Peers,
    pub wrong_keys: service::WrongKeys,
    pub link_key: SealKey,
    pub join_link_key: SealKey,
    /// Hashes former mailboxes. It outlives a rotation of the secret key.
    pub mailbox_key: SealKey,
    pub callback_key: SealKey,
    pub cursor_key: SealKey,
    /// The second in which the upgrade gate was last asked, and whether it blocked opaque cursors.
    pub cursor_gate: Arc<tokio::sync::Mutex<(i64, bool)>>,
    pub public_url: String,
    pub max_depth: i32,
    pub api_credentials_per_root: i32,
    pub allows_join_links: bool,
    pub security_log: Option<service::SecurityLog>,
    pub link_lifetime: Duration,
    pub request_periods: RequestPeriods,
    /// How long before the end of an invitation its invitee is reminded. Zero turns reminders off.
    pub reminder: Duration,
    pub invitation_retention: Option<Duration>,
    pub access_request_retention: Option<Duration>,
    pub audit_retention: Option<Duration>,
    pub limits: InvitationLimits,
    pub unlimited_networks: Arc<[IpNet]>,
    pub mail_queue: mail_queue::MailQueue,
    /// The time limit for one batch of rows in an import.
    pub rpc_timeout: std::time::Duration,
    pub webhooks: Arc<HttpClient>,
    pub retry_steps: RetrySteps,
    /// The last sequence of the change feed, for this process's streams.
    pub feed_end: tokio::sync::watch::Sender<i64>,
    /// Ends those streams when the process stops. Nothing waits for them.
    pub drain: Drain,
    /// The permission checks that wait for their query.
    pub checks: Batches<RightsQuery>,
    /// The invitations that wait for their transaction.
    pub create_calls: Batches<invitations::create::CreateCall>,
    /// The calls that wait for the row of a join link.
    pub join_link_turns: Turns<Uuid>,
    /// The events of other services that wait for their transaction.
    pub delivery_events: Batches<consumers::delivery_changed::DeliveryEvent>,
    pub remote_events: Batches<consumers::remote_audit::RemoteEvent>,
}

impl Organisations {
    pub(crate) async fn new(infra: &Infra, database: Database) -> anyhow::Result<Self> {
        let secret = infra.seal_key("mailboxes");
        let now = infra.clock.now();
        let lasting = db::lasting_key::load(database.write(), "mailbox_keys", &secret, now).await?;
        Ok(Self {
            database,
            clock: infra.clock.clone(),
            cache: infra.cache.clone(),
            peers: infra.peers(NAME)?,
            wrong_keys: infra.wrong_keys.clone(),
            link_key: infra.seal_key("invitation-link"),
            join_link_key: infra.seal_key("join-link"),
            mailbox_key: SealKey::derive(&lasting, "mailbox"),
            callback_key: infra.seal_key("callback"),
            cursor_key: infra.seal_key("feed-cursor"),
            cursor_gate: Arc::default(),
            public_url: infra.settings.public_url.clone(),
            max_depth: i32::try_from(infra.settings.organisation_depth)?,
            api_credentials_per_root: i32::try_from(infra.settings.api_credentials_per_root)?,
            allows_join_links: infra.settings.join_links,
            security_log: infra.settings.security_log.clone(),
            link_lifetime: infra.settings.invitation_life,
            request_periods: RequestPeriods {
                overdue: Duration::days(infra.settings.access_request_overdue_days),
                expiry: Duration::days(infra.settings.access_request_expiry_days),
            },
            reminder: infra.settings.invitation_reminder,
            invitation_retention: infra.settings.invitation_retention,
            access_request_retention: infra.settings.access_request_retention,
            audit_retention: infra.settings.audit_retention,
            limits: InvitationLimits::of(&infra.settings),
            unlimited_networks: infra.settings.unlimited_networks.as_slice().into(),
            mail_queue: mail_queue::MailQueue::new(&infra.bus),
            rpc_timeout: infra.settings.rpc_timeout,
            webhooks: Arc::new(HttpClient::new(&infra.settings)),
            retry_steps: infra.settings.retry_steps.clone(),
            feed_end: tokio::sync::watch::Sender::new(0),
            drain: Drain {
                stopping: Default::default(),
                work: Default::default(),
                timeout: Default::default(),
            },
            checks: Batches::default(),
            create_calls: Batches::default(),
            join_link_turns: Turns::new(1),
            delivery_events: Batches::default(),
            remote_events: Batches::default(),
        })
    }

    /// Waits until no other call of this process locks a join link, if there is one. Hold the turn until the commit.
    ///
    /// Call it before the transaction begins. Otherwise a link's visitors would fill the pool while they wait for its
    /// row, or queue for SQLite's only writer ahead of everybody else. The call's deadline ends the wait.
    pub(crate) async fn join_link_turn(&self, link: Option<Uuid>) -> Option<OwnedSemaphorePermit> {
        Some(self.join_link_turns.take(link?).await)
    }

    /// Returns when to remind the invitee of an invitation that lasts from `now` until `expires_at`.
    ///
    /// An invitation from a join link has no reminder, because a stranger may have typed its address.
    pub(crate) fn remind_at(
        &self,
        join_link: Option<Uuid>,
        now: Time,
        expires_at: Time,
    ) -> Option<Time> {
        remind::remind_at(now, expires_at, self.reminder).filter(|_| join_link.is_none())
    }

    /// Returns the caller's current rights at an organisation.
    ///
    /// Outside a transaction, concurrent calls share one query. The calls of a page mostly ask for the same rights.
    pub(crate) async fn rights(
        &self,
        call: &Call,
        connection: &db::Connection,
        organisation: Uuid,
    ) -> Result<Rights, DbErr> {
        if connection.is_transaction() || call.is_operator() {
            return call.rights(connection, organisation, self.clock.now()).await;
        }
        call.set_organisation(organisation);
        let query = RightsQuery { subject: call.subject, organisation, with_origins: true };
        let held = self.checks.run(query, self).await?;
        call.usable(connection, held, organisation).await
    }
}

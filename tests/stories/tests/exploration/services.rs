//! The identity and organisation services in this process. Nothing in them runs by itself: they have no timers and no
//! relay, and their clock moves only with each call.

use std::{
    hash::{Hash as _, Hasher},
    sync::Arc,
};

use api::identity::v1::AccountMailDue;
use bus::Message;
use db::outbox;
use kernel::{Clock, Duration, ManualClock, Time, Uuid};
use prost::Message as _;
use sea_orm::{EntityTrait as _, QueryOrder as _};
use service::{
    Auth, Claims, InProcess, Infra, Listeners, Management, Module, Peer, Peers, RawSettings,
    rate_limits::hashed,
};
use tempfile::TempDir;
use usher::all_in_one::{self, Addresses};

use crate::tables::{Rows, Tables};

/// The public URL, which only appears in links and passkeys.
pub const ORIGIN: &str = "http://localhost";

/// The tables of the identity service that only log or index, or of which only the live rows matter.
const HISTORY: &[&str] = &[
    "challenges",
    "directory_words",
    "event_log",
    "inbox",
    "scim_requests",
    "sent_events",
    "sessions",
    "sign_ins",
    "user_words",
];
const LIVE_ROWS: &str = "SELECT email FROM sessions JOIN users ON users.id = user_id \
    WHERE revoked_at IS NULL UNION SELECT concat(purpose, address) FROM challenges \
    WHERE used_at IS NULL AND purpose LIKE '%email'";

pub struct Services {
    pub infra: Infra,
    pub identity_tables: Tables,
    pub organisation_tables: Tables,
    /// The token with which a mailer reads the contents of emails.
    pub mailer: String,
    pub folder: TempDir,
    peers: Peers,
    clock: ManualClock,
}

pub struct Snapshot {
    identity: Rows,
    organisation: Rows,
    /// The identifier of each session, and whether it is `open`.
    sessions: Vec<[String; 2]>,
    time: Time,
}

impl Services {
    pub async fn start() -> Self {
        testkit::prepare_for_services();
        let folder = tempfile::tempdir().expect("a folder");
        let mut raw = RawSettings::default();
        raw.set("public_url", ORIGIN);
        raw.set("owner_email", stories::OWNER);
        raw.set("owner_password", stories::PASSWORD);
        raw.set("unlimited_networks", "127.0.0.1/32");
        for limit in [
            "invitations_per_inviter_hour",
            "invitations_per_organisation_day",
            "mails_per_recipient_day",
        ] {
            raw.set(limit, "1000000");
        }
        let settings = all_in_one::prepare(folder.path(), Addresses::free(), raw)
            .await
            .expect("settings")
            .settings;
        let clock = stories::stopped_clock();
        let mut infra = Infra::open(settings, Clock::Manual(clock.clone()), usher::VERSION)
            .expect("infrastructure");
        infra.in_process = Some(InProcess::default());
        let mut modules = all_in_one::identity_and_organisation(&infra).await.expect("services");
        // A reissue asks for suppressed addresses, and would wait for a service that is missing.
        modules.push(Module { grpc: Some(Default::default()), ..Module::new("notification") });
        let bind = async || Listeners::bind(Addresses::free().http).await.expect("a port");
        let management = Management::start(bind().await, prometheus::Registry::new());
        let mut listeners = Listeners { modules: Vec::new(), management };
        for module in &mut modules {
            module.timers.clear();
            // The main loop starts a relay only for a database that it knows.
            module.database = None;
            listeners.modules.push((module.name, bind().await));
        }
        tokio::spawn(service::run(infra.clone(), modules, listeners, Default::default()));

        let url = &infra.settings.database_url;
        let scopes = "accounts.mail invitations.mail".to_owned();
        let mailer = Claims::service(
            infra.clock.new_id(),
            "mailer".to_owned(),
            scopes,
            None,
            infra.clock.new_id(),
        );
        Self {
            identity_tables: Tables::open(url, "identity", |table| !HISTORY.contains(&table)).await,
            organisation_tables: Tables::open(url, "organisation", |table| {
                ["group_members", "invitations", "memberships"].contains(&table)
            })
            .await,
            mailer: infra.signer().sign(mailer, infra.clock.now()).expect("a token"),
            peers: infra.peers("gateway").expect("connections"),
            infra,
            clock,
            folder,
        }
    }

    /// Returns a connection to the identity service without a token.
    pub fn anonymous(&self) -> Peer {
        self.tick().identity(Auth::Anonymous)
    }

    pub fn identity(&self, token: &str) -> Peer {
        self.tick().identity(Auth::Bearer(Arc::from(token)))
    }

    pub fn organisation(&self, token: &str) -> Peer {
        self.tick().organisation(Auth::Bearer(Arc::from(token)))
    }

    fn tick(&self) -> &Peers {
        self.clock.advance(Duration::milliseconds(1));
        &self.peers
    }

    /// Passes all events to their consumers, in order. Returns the emails about accounts that they ask for.
    pub async fn relay(&self) -> Vec<AccountMailDue> {
        let mut mails = Vec::new();
        let mut has_more = true;
        while std::mem::take(&mut has_more) {
            for (service, tables) in
                [("identity", &self.identity_tables), ("organisation", &self.organisation_tables)]
            {
                let events = outbox::Entity::find().order_by_asc(outbox::Column::Id);
                let events = events.all(tables.database.read()).await.expect("events");
                if !events.is_empty() {
                    tables.execute("DELETE FROM outbox").await;
                }
                for event in events {
                    if event.routing_key == api::events::ACCOUNT_MAIL {
                        mails.push(AccountMailDue::decode(&*event.payload).expect("an email"));
                        continue;
                    }
                    has_more = true;
                    let message = Message {
                        id: event.id,
                        routing_key: event.routing_key,
                        source: format!("usher/{service}"),
                        subject: event.subject,
                        time: event.created_at,
                        payload: event.payload,
                        traceparent: None,
                        attempt: 1,
                        must_arrive: false,
                        queue: event.queue,
                        redelivered: false,
                        has_priority: false,
                    };
                    assert_eq!(self.infra.bus.publish(vec![message]).await, [Ok(())]);
                }
            }
        }
        mails
    }

    /// Ends the lockout of a rate limit. The cache is not restored, so it counts the attempts of all paths together.
    pub async fn end_lockout(&self, limit: &str, subject: &str) {
        self.infra
            .cache
            .counters()
            .clear(&format!("usher:{limit}:{}:pause", hashed(subject)))
            .await;
    }

    pub async fn allow_password(&self, email: &str) {
        self.end_lockout("attempts", email).await;
        self.end_lockout("attempts", &format!("{email} from 127.0.0.1")).await;
    }

    pub async fn save(&self) -> Snapshot {
        Snapshot {
            identity: self.identity_tables.save().await,
            organisation: self.organisation_tables.save().await,
            sessions: self
                .identity_tables
                .select("SELECT hex(id), iif(revoked_at IS NULL, 'open', 'ended') FROM sessions")
                .await,
            time: self.infra.clock.now(),
        }
    }

    pub async fn restore(&self, snapshot: &Snapshot) {
        self.identity_tables.restore(&snapshot.identity).await;
        self.organisation_tables.restore(&snapshot.organisation).await;
        // The marks of ended sessions expire in real time, while the tokens do not.
        for [session, state] in &snapshot.sessions {
            let mark = service::ended_session(Uuid::parse_str(session).expect("a UUID"));
            let restored = match state.as_str() {
                "open" => self.infra.cache.clear(&mark).await,
                _ => self.infra.cache.mark(&mark, std::time::Duration::from_secs(60)).await,
            };
            restored.expect("the cache");
        }
        self.clock.advance(snapshot.time - self.infra.clock.now());
    }

    /// Hashes the stored state. Each UUID counts by the place of its first appearance.
    pub async fn hash(&self, hasher: &mut impl Hasher) {
        let mut text =
            self.identity_tables.describe().await + &self.organisation_tables.describe().await;
        text.extend(self.identity_tables.select::<1>(LIVE_ROWS).await.concat());
        let parts = Vec::from_iter(text.split('#'));
        for (index, part) in parts.iter().enumerate() {
            match index % 2 {
                0 => part.hash(hasher),
                _ => parts.iter().position(|earlier| earlier == part).hash(hasher),
            }
        }
    }
}

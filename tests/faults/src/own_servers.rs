use std::sync::{Arc, Mutex, PoisonError};

use testkit::servers::Servers;
pub use xtask::servers::Kind;
use xtask::{
    interruption::Interruption,
    servers::{self, Storage},
};

/// Servers that were started for one trial, which may kill them.
pub struct OwnServers {
    servers: Arc<Mutex<servers::Servers>>,
    urls: Servers,
}

impl OwnServers {
    /// Starts the servers of these kinds. For the other kinds, the trial uses those of the test run.
    pub async fn start(kinds: &[Kind]) -> Self {
        let own = kinds.to_vec();
        let started = blocking(move || {
            let started = servers::Servers::start(&own, Storage::Disk, &Interruption::default());
            started.expect("the servers start")
        });
        let servers = started.await;
        let environment = servers.environment();
        let urls = Servers::named(|name| {
            let is_own = kinds.iter().any(|kind| {
                name.starts_with(match kind {
                    Kind::Postgres => "USHER_TEST_POSTGRES",
                    Kind::RabbitMq => "USHER_TEST_RABBITMQ",
                    Kind::Redis => "USHER_TEST_REDIS",
                })
            });
            let found = environment.iter().find(|(it, _)| is_own && *it == name);
            found.map(|(_, value)| value.clone()).or_else(|| std::env::var(name).ok())
        });
        Self { servers: Arc::new(Mutex::new(servers)), urls }
    }

    /// Returns the URLs of the servers.
    pub fn urls(&self) -> &Servers {
        &self.urls
    }

    /// Kills a server with SIGKILL.
    pub async fn kill(&self, kind: Kind) {
        self.with(move |servers| servers.kill(kind)).await;
    }

    /// Starts a killed server again, and waits until it answers.
    pub async fn start_again(&self, kind: Kind) {
        self.with(move |servers| servers.start_again(kind).expect("the server starts again")).await;
    }

    /// Runs `rabbitmqctl` with these arguments.
    pub async fn rabbitmqctl(&self, arguments: &'static [&'static str]) {
        self.with(move |servers| servers.tell_broker(arguments).expect("rabbitmqctl succeeds"))
            .await;
    }

    async fn with<T: Send + 'static>(
        &self,
        work: impl FnOnce(&mut servers::Servers) -> T + Send + 'static,
    ) -> T {
        let servers = self.servers.clone();
        blocking(move || work(&mut servers.lock().unwrap_or_else(PoisonError::into_inner))).await
    }
}

async fn blocking<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> T {
    tokio::task::spawn_blocking(work).await.expect("the blocking task ends")
}

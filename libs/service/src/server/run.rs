//! The main loop, which runs the servers, consumers, timers and relays of all modules, and their graceful shutdown.

use std::{net::SocketAddr, sync::Arc, time::Duration};

use anyhow::Context as _;
use api::operations::v1::{
    event_log_service_server::EventLogServiceServer,
    missed_event_service_server::MissedEventServiceServer,
};
use axum::middleware;
use bus::Bus;
use db::{Database, DatabaseUrl, attempts, event_log, idempotency, inbox};
use futures::future::BoxFuture;
use tokio::{net::TcpListener, task::JoinSet};
use tokio_util::sync::CancellationToken;
use tonic::{codec::CompressionEncoding::Gzip, service::Routes, transport::Server};
use tower::{ServiceExt as _, service_fn};

use crate::{
    Check, Consumer, Drain, Infra, Module, Timer,
    events::attempts::Attempts,
    events::catch_up,
    events::event_log::{EVENT_LOG_RETENTION, EventLog},
    events::missed_events::MissedEvents,
    events::outboxes::Outbox,
    events::relay::{self, Relay},
    events::repeats,
    events::timer::clock_guard::ClockGuard,
    server::grpc_middleware::{self, GrpcMiddleware},
    server::http,
    server::incoming::accept_connections,
    server::management::{self, Management, Readiness},
    server::module::counting_dead_letters,
    server::reflection::REFLECTION,
    server::second_process,
    server::startup_checks::StartupChecks,
    telemetry::dependency_metrics::{self, DependencyMetrics},
    telemetry::{self, Instruments},
    tls,
};

/// Time for HTTP requests, consumers, timers and relays to finish during a shutdown.
const EDGE_SHUTDOWN_TIMEOUT: Duration = Duration::from_millis(5_500);
/// Further time for gRPC calls to finish during a shutdown. They stop last, because other work may need them.
const GRPC_SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(2);
/// The time limit for closing the databases.
const DATABASE_CLOSE_WAIT: Duration = Duration::from_millis(500);
/// Lifetime of a gRPC connection. The client then finishes its calls there, and reconnects.
const CONNECTION_LIFETIME: Duration = Duration::from_secs(1_800);
/// Internal: retention of the records by which consumers deduplicate events and count attempts. It exceeds any retry
/// backoff.
const INBOX_RETENTION: kernel::Duration = kernel::Duration::days(7);
const _: () = assert!(EVENT_LOG_RETENTION.num_days() < INBOX_RETENTION.num_days());

/// The listening sockets of a process. They are opened first, so that an address in use is reported early.
pub struct Listeners {
    /// The name and socket of each module that has a server.
    pub modules: Vec<(&'static str, TcpListener)>,
    /// The management port.
    pub management: Management,
}

impl Listeners {
    /// Opens a listening socket. An error names the address.
    pub async fn bind(address: SocketAddr) -> anyhow::Result<TcpListener> {
        TcpListener::bind(address).await.with_context(|| format!("cannot listen on {address}"))
    }
}

/// Returns a token that is cancelled at SIGTERM or Ctrl-C.
pub fn stop_on_signal() -> anyhow::Result<CancellationToken> {
    use tokio::signal::unix::{SignalKind, signal};
    let stop = CancellationToken::new();
    let mut terminate = signal(SignalKind::terminate())?;
    let mut interrupt = signal(SignalKind::interrupt())?;
    let fired = stop.clone();
    tokio::spawn(async move {
        tokio::select! {
            _ = terminate.recv() => {}
            _ = interrupt.recv() => {}
        }
        tracing::info!("stopping");
        fired.cancel();
    });
    Ok(stop)
}

/// Runs modules until `stop` is cancelled.
///
/// Then the process reports that it is not ready, finishes the work in progress, and closes its connections.
/// This takes at most ten seconds, after the wait for the modules' [`Drain`].
pub fn run(
    infra: Infra,
    modules: Vec<Module>,
    listeners: Listeners,
    stop: CancellationToken,
) -> BoxFuture<'static, anyhow::Result<()>> {
    // Rust compiles an `async fn` into each crate that awaits it. With the box, the servers are compiled only here,
    // where the release profile optimises for speed.
    Box::pin(run_modules(infra, modules, listeners, stop))
}

async fn run_modules(
    infra: Infra,
    modules: Vec<Module>,
    mut listeners: Listeners,
    stop: CancellationToken,
) -> anyhow::Result<()> {
    telemetry::record_version(infra.version);
    dependency_metrics::count_refused_writes();
    dependency_metrics::watch_certificates(&infra.settings);
    let startup_checks = StartupChecks::new(infra.settings.process_kind);
    let readiness = listeners.management.readiness.clone();
    let checks = modules.iter().flat_map(|module| checks(module, &infra.bus));
    readiness.run(checks.chain([("first login", startup_checks.check())]).collect());
    let databases: Vec<_> = modules.iter().filter_map(|module| module.database.clone()).collect();
    let drains: Vec<_> = modules.iter().filter_map(|module| module.drain.clone()).collect();
    let (mut edges, mut services) = (JoinSet::new(), JoinSet::new());
    let stop_services = CancellationToken::new();
    let database = databases.first().cloned();
    services.spawn(startup_checks.complete(infra.clone(), database, stop_services.clone()));
    edges.spawn(watch_readiness(readiness.clone(), stop.clone()));
    let mut relays = Vec::new();

    for mut module in modules {
        catch_up::add_timers(&infra, &mut module)?;
        module.timers.extend(dependency_metrics::queue_depths(&module, &infra.bus));
        let Module { name, grpc, public, has_ended, http, .. } = module;
        let Module { consumers, database, mut timers, .. } = module;
        let has_consumers = !consumers.is_empty();
        let has_messages = has_consumers || database.is_some();
        let dependency_metrics = DependencyMetrics {
            service: name,
            database: database.clone(),
            bus: has_messages.then(|| infra.bus.clone()),
            cache: infra.cache.clone(),
        };
        edges.spawn(dependency_metrics.watch(stop.clone()));
        if let Some(handler) = module.dead_letters {
            edges.spawn(
                infra.bus.consume_dead_letters(counting_dead_letters(handler), stop.clone()),
            );
        }
        if let Some(mut routes) = grpc {
            let listener = take(&mut listeners, name)?;
            if let Some(database) = database.clone() {
                let (clock, peers) = (infra.clock.clone(), infra.peers(name)?);
                let log = EventLogServiceServer::new(EventLog(database.clone()));
                let missed = MissedEvents { database: database.clone(), peers: peers.clone() };
                let missed = MissedEventServiceServer::new(missed);
                let outbox = Outbox { service: name, database, clock, peers };
                let bytes = infra.settings.message_bytes;
                routes = routes.add_service(
                    outbox.server().accept_compressed(Gzip).max_decoding_message_size(bytes),
                );
                routes = routes.add_service(log.max_decoding_message_size(bytes));
                routes = routes
                    .add_service(missed.accept_compressed(Gzip).max_decoding_message_size(bytes));
            }
            let (identity, instruments) = (infra.peers(name)?, Instruments::new());
            let state = GrpcMiddleware {
                name,
                infra: infra.clone(),
                public,
                instruments,
                has_ended,
                sessions: Default::default(),
                identity,
                backoff_until: Default::default(),
            };
            timers.extend(infra.keys.timer(name));
            let (readiness, stop) = (readiness.clone(), stop_services.clone());
            services.spawn(serve_grpc(routes, state, readiness, listener, stop));
        }
        if let Some(router) = http {
            let listener = take(&mut listeners, name)?;
            let router = management::with_probe(router, readiness.clone());
            edges.spawn(http::serve(router, listener, stop.clone()));
        }
        for Consumer { queue, mut handler, .. } in consumers {
            if let Some(database) = database.clone() {
                let (clock, steps) = (infra.clock.clone(), infra.settings.retry_steps.clone());
                let attempts = Attempts { database, clock, steps };
                handler = attempts.clone().counting(queue, handler);
                handler = repeats::noting_retries(name, &infra.bus, attempts, queue.name, handler);
            }
            edges.spawn(infra.bus.consume(queue, handler, stop.clone()));
        }
        if let Some(database) = database {
            timers.extend(common_timers(name, &database, &infra, has_consumers));
            timers.extend(repeats::timers(name, &infra, &database));
            timers.extend(second_process::timer(name, &infra.settings, &database));
            timers.extend(relay::postdated_events(name, &infra, &database));
            if matches!(infra.settings.database_url, DatabaseUrl::Postgres(_)) {
                ClockGuard::install(name, &database, &mut timers);
            }
            relays.push(Relay {
                service: name,
                database,
                bus: infra.bus.clone(),
                clock: infra.clock.clone(),
                steps: infra.settings.retry_steps.clone(),
                window: infra.settings.relay_window,
                instruments: Instruments::new(),
                leases: Default::default(),
            });
        }
        let hourly_turn = Arc::default();
        for timer in timers {
            edges.spawn(timer.run(Arc::clone(&hourly_turn), stop.clone()));
        }
    }
    // The relays start last, because all queues of the in-process bus must be bound first.
    for relay in relays {
        edges.spawn(relay.run(stop.clone()));
    }
    // No task should end by itself. If one does, the whole process stops.
    let outcome = tokio::select! {
        () = stop.cancelled() => Ok(()),
        Some(ended) = edges.join_next() => ended.map_err(anyhow::Error::from),
        Some(ended) = services.join_next() => ended.map_err(anyhow::Error::from).and_then(|it| it),
    };
    stop.cancel();
    readiness.stop();
    futures::future::join_all(drains.iter().map(Drain::finish)).await;
    finish("edges", &mut edges, EDGE_SHUTDOWN_TIMEOUT).await;
    stop_services.cancel();
    finish("services", &mut services, GRPC_SHUTDOWN_TIMEOUT).await;
    if let Some(in_process) = &infra.in_process {
        in_process.close();
    }
    let closing = futures::future::join_all(databases.iter().map(Database::close));
    let _ = tokio::time::timeout(DATABASE_CLOSE_WAIT, closing).await;
    outcome
}

/// Checks the readiness every second. Each change is logged, even if no probe asks.
async fn watch_readiness(readiness: Readiness, stop: CancellationToken) {
    while !stop.is_cancelled() {
        readiness.missing().await;
        let _ = tokio::time::timeout(Duration::from_secs(1), stop.cancelled()).await;
    }
}

async fn finish<T: 'static>(what: &str, tasks: &mut JoinSet<T>, grace: Duration) {
    let finishing = async { while tasks.join_next().await.is_some() {} };
    if tokio::time::timeout(grace, finishing).await.is_err() {
        tracing::warn!(what, "some work was cut off after {} ms", grace.as_millis());
        tasks.abort_all();
    }
}

/// Returns the timers for the tables that every service has. Only a service with consumers counts attempts.
fn common_timers(
    service: &'static str,
    database: &Database,
    infra: &Infra,
    has_consumers: bool,
) -> Vec<Timer> {
    let clock = &infra.clock;
    let prune =
        |rows, work| Timer::prune(&format!("{service}.{rows}-prune"), database, clock, work);
    let mut timers = vec![
        relay::measurement(service, database.clone(), infra),
        Timer::measurement(&format!("{service}.heartbeat"), database.clone(), |it| {
            Box::pin(db::migration::heartbeat(it))
        }),
        dependency_metrics::write_retry(service, database.clone()),
        prune("inbox", |it, now| Box::pin(inbox::prune(it, now - INBOX_RETENTION))),
        prune("event-log", |it, now| Box::pin(event_log::prune(it, now - EVENT_LOG_RETENTION))),
        prune("idempotency-keys", |it, now| {
            Box::pin(idempotency::prune(it, now - idempotency::KEY_RETENTION))
        }),
    ];
    if has_consumers {
        timers.push(prune("attempts", |it, now| {
            Box::pin(attempts::prune(it, now - INBOX_RETENTION))
        }));
    }
    if let DatabaseUrl::Sqlite(folder) = &infra.settings.database_url {
        let state = (folder.clone(), service, clock.clone());
        let name = format!("{service}.backups-prune");
        timers.push(Timer::hourly(&name, state, |(folder, service, clock)| {
            Box::pin(async { db::migration::prune_backups(folder, service, clock.now()) })
        }));
    }
    timers
}

fn take(listeners: &mut Listeners, name: &str) -> anyhow::Result<TcpListener> {
    let index = listeners.modules.iter().position(|(module, _)| *module == name);
    let index = index.with_context(|| format!("no socket was opened for {name}"))?;
    Ok(listeners.modules.swap_remove(index).1)
}

fn checks(module: &Module, bus: &Bus) -> Vec<(&'static str, Check)> {
    let mut checks: Vec<Check> = module.ready.clone();
    if !module.consumers.is_empty() || module.database.is_some() {
        let bus = bus.clone();
        checks.push(Arc::new(move || {
            let obstacle = bus.declaration_conflict();
            Box::pin(async move { obstacle.map_or(Ok(()), Err) })
        }));
    }
    if let Some(database) = module.database.clone() {
        checks.push(Arc::new(move || {
            let database = database.clone();
            Box::pin(async move {
                database.ping().await.map_err(|_| "its database is unavailable".to_owned())
            })
        }));
    }
    checks.into_iter().map(|check| (module.name, check)).collect()
}

async fn serve_grpc(
    routes: Routes,
    state: GrpcMiddleware,
    readiness: Readiness,
    listener: TcpListener,
    stop: CancellationToken,
) -> anyhow::Result<()> {
    let settings = state.infra.settings.clone();
    let tls = tls::server(&settings)?;
    let state = Arc::new(state);
    let (reporter, health) = tonic_health::server::health_reporter();
    let reflection =
        service_fn(|request: axum::extract::Request| REFLECTION.clone().oneshot(request));
    let guarded = routes
        .add_service(health.accept_compressed(Gzip))
        .into_axum_router()
        .route_service("/grpc.reflection.v1.ServerReflection/{*rest}", reflection)
        .route_service("/grpc.reflection.v1alpha.ServerReflection/{*rest}", reflection)
        .with_state(())
        .layer(middleware::from_fn_with_state(state.clone(), grpc_middleware::guard));
    if let Some(in_process) = &state.infra.in_process {
        in_process.register(state.name, guarded.clone());
    }
    let reporting = tokio::spawn(report_health(reporter, readiness));
    let served = server(settings.concurrent_streams, CONNECTION_LIFETIME)
        .add_routes(Routes::from(guarded))
        .serve_with_incoming_shutdown(
            accept_connections(listener, tls, CONNECTION_LIFETIME),
            stop.cancelled_owned(),
        )
        .await;
    reporting.abort();
    Ok(served?)
}

/// Size of the metadata of a gRPC call, where HTTP/2 adds 32 bytes for each entry.
const MAX_METADATA_BYTES: u32 = 16 * 1024;

/// Returns a server that asks its clients to leave their connections after `age`.
fn server(concurrent_streams: u32, age: Duration) -> Server {
    Server::builder()
        .max_concurrent_streams(concurrent_streams)
        .http2_max_header_list_size(MAX_METADATA_BYTES)
        .http2_keepalive_interval(Some(Duration::from_secs(30)))
        .http2_keepalive_timeout(Some(Duration::from_secs(10)))
        .max_connection_age(age)
}

/// Reports the readiness of the process through the gRPC health service.
async fn report_health(reporter: tonic_health::server::HealthReporter, readiness: Readiness) {
    use tonic_health::ServingStatus::{NotServing, Serving};
    loop {
        let status = if readiness.was_complete() { Serving } else { NotServing };
        reporter.set_service_status("", status).await;
        tokio::time::sleep(Duration::from_secs(1)).await;
    }
}

#[cfg(test)]
mod tests {
    use std::{
        net::Ipv4Addr,
        sync::atomic::{AtomicUsize, Ordering},
    };

    use futures::StreamExt as _;
    use tokio::time::Instant;
    use tonic::Request;
    use tonic_health::pb::{HealthCheckRequest, health_client::HealthClient};

    use super::*;
    use crate::{Auth, peers};

    /// Every call of eight clients without a pause succeeds, while each connection is replaced 30 times.
    ///
    /// It runs on one thread. If a thread queues a call just while another drops its connection, hyper reports that
    /// only at the client's next call. These clients make none, so the call would time out.
    #[tokio::test]
    async fn no_call_is_lost_when_a_connection_is_old() {
        // To try it for longer: USHER_TEST_ROUNDS=3000.
        let rounds = std::env::var("USHER_TEST_ROUNDS").ok().and_then(|it| it.parse().ok());
        let age = Duration::from_millis(100);
        let listener = Listeners::bind((Ipv4Addr::LOCALHOST, 0).into()).await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let (_reporter, health) = tonic_health::server::health_reporter();
        let accepted = Arc::new(AtomicUsize::new(0));
        let count = accepted.clone();
        let incoming = accept_connections(listener, None, age).inspect(move |_| {
            count.fetch_add(1, Ordering::Relaxed);
        });
        let served = server(256, age).add_service(health).serve_with_incoming(incoming);
        let serving = tokio::spawn(served);
        let end = Instant::now() + age * rounds.unwrap_or(30);
        let calls = (0..8).map(async |_| {
            let mut client = HealthClient::new(
                peers::connect(&url, &Default::default(), Auth::Anonymous).unwrap(),
            );
            let mut count = 0;
            while Instant::now() < end {
                let answer = client.check(Request::new(HealthCheckRequest::default())).await;
                answer.unwrap_or_else(|status| panic!("call {count}: {status:?}"));
                count += 1;
            }
            count
        });
        let counts = futures::future::join_all(calls).await;
        let accepted = accepted.load(Ordering::Relaxed);
        assert!(accepted > 8 * 10, "{accepted} connections for {counts:?} calls");
        serving.abort();
    }
}

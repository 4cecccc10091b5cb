//! Which connections to PostgreSQL are replaced, and which host they lead to.

use db::{Connection, Database, DatabaseUrl};
use sea_orm::{ConnectionTrait as _, DbBackend, Statement};
use testkit::{TestInfra, proxy::Proxy, servers::postgres};

async fn connect(url: &str, pool: u32) -> Database {
    Database::connect(&DatabaseUrl::parse(url).unwrap(), "test", pool).await.unwrap()
}

/// Returns the number of the server's process for a connection.
async fn backend(connection: &Connection) -> i32 {
    let select = Statement::from_string(DbBackend::Postgres, "SELECT pg_backend_pid()");
    connection.query_one_raw(select).await.unwrap().unwrap().try_get_by_index(0).unwrap()
}

/// Opens three connections, and returns their backends.
async fn fill(database: &Database) -> [i32; 3] {
    let (a, b, c) = tokio::try_join!(database.begin(), database.begin(), database.begin()).unwrap();
    let mut backends = [backend(&a).await, backend(&b).await, backend(&c).await];
    tokio::try_join!(a.commit(), b.commit(), c.commit()).unwrap();
    backends.sort_unstable();
    backends
}

#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn an_unanswered_statement_retires_the_older_connections() {
    let server = postgres().await;
    let mut scenes = Vec::new();
    for _ in 0..2 {
        let (proxy, url) = Proxy::before(&server.url()).await;
        let database = connect(&url, 3).await;
        let before = fill(&database).await;
        proxy.silence_open_connections();
        scenes.push((proxy, database, before));
    }
    let (waiting, leaving) = (&scenes[0].1, &scenes[1].1);
    // This caller goes away after its statement was sent, as a call does at its deadline.
    assert!(futures::FutureExt::now_or_never(leaving.ping()).is_none());
    let error = waiting.ping().await.unwrap_err();
    assert!(db::is_unavailable(&error), "{error}");
    for (_, database, before) in &scenes {
        let is_free = async || (database.connections() == [0, 3]).then_some(());
        testkit::eventually("the slot is free", is_free).await;
        assert!(fill(database).await.iter().all(|backend| !before.contains(backend)));
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn a_full_pool_or_a_statement_timeout_retires_nothing() {
    let server = postgres().await;
    let database = connect(&server.url(), 3).await;
    let before = fill(&database).await;
    let (a, b, c) = tokio::try_join!(database.begin(), database.begin(), database.begin()).unwrap();
    assert!(db::is_unavailable(&database.ping().await.unwrap_err()));
    a.execute_unprepared("SET LOCAL statement_timeout = '10ms'").await.unwrap();
    let error = a.execute_unprepared("SELECT pg_sleep(5)").await.unwrap_err();
    assert!(db::is_unavailable(&error), "{error}");
    drop((a, b, c));
    assert_eq!(fill(&database).await, before);
}

#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn of_several_hosts_only_a_writable_one_is_used() {
    let server = postgres().await;
    let silent = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let others = format!("@127.0.0.1:1,{},", silent.local_addr().unwrap());
    let url = server.url().replacen('@', &others, 1);
    connect(&format!("{url}?target_session_attrs=read-write"), 1).await.ping().await.unwrap();
    let standby = connect(&format!("{url}?options[default_transaction_read_only]=on"), 1).await;
    let error = standby.ping().await.unwrap_err();
    assert!(db::is_unavailable(&error) && error.to_string().contains("no primary"), "{error}");
}

/// When another server takes over, all connections close in this way.
#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn a_connection_that_the_server_has_closed_is_replaced() {
    let server = postgres().await;
    let database = connect(&server.url(), 1).await;
    let closed = backend(database.read()).await;
    let other = connect(&server.url(), 1).await;
    let close = format!("SELECT pg_terminate_backend({closed}, 10000)");
    let answer =
        other.read().query_one_raw(Statement::from_string(DbBackend::Postgres, close)).await;
    assert!(answer.unwrap().unwrap().try_get_by_index::<bool>(0).unwrap(), "the backend has ended");
    // The first call may notice that the connection is gone.
    if let Err(error) = database.ping().await {
        assert!(db::is_unavailable(&error), "{error}");
    }
    assert_ne!(backend(database.read()).await, closed);
}

/// A name can lead to another server while connections to the old one stay open.
#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn after_a_failover_writes_go_to_the_new_primary() {
    let test_infra = TestInfra::postgres().await;
    test_infra.tables("CREATE TABLE notes (id integer)").await.close().await;
    let url = &test_infra.infra.settings.database_url;
    let database = db::Database::connect(url, "test", 1).await.unwrap();
    let write = async || {
        let tx = database.begin().await.unwrap();
        let written = tx.execute_unprepared("INSERT INTO notes VALUES (1)").await;
        tx.commit().await.unwrap();
        written
    };
    write().await.unwrap();
    let demoted = "SET default_transaction_read_only = on";
    database.write().execute_unprepared(demoted).await.unwrap();
    let error = write().await.unwrap_err();
    assert!(db::is_unavailable(&error), "{error}");
    write().await.unwrap();
}

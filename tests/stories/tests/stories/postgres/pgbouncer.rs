//! Logins at PgBouncer. Debian's version cannot pass on a schema, so no service runs behind it here.

use std::fs;

use sea_orm::ConnectionTrait as _;
use stories::{Process, free_address};
use tempfile::TempDir;
use testkit::{
    certificates::FIRST,
    proxy::{Mode, Proxy, address_in},
    servers::postgres,
};
use tokio::process::Child;

use super::{CERTIFICATES, connect, run, settings, start, until_logged};

/// A PgBouncer with the database `usher`, and the user `usher` whose password is `right`.
struct PgBouncer {
    address: String,
    _process: Child,
    folder: TempDir,
}

impl PgBouncer {
    async fn before(url: &str, settings: &str) -> Self {
        let folder = tempfile::tempdir().unwrap();
        FIRST.write(folder.path());
        fs::write(folder.path().join("users"), "\"usher\" \"right\"\n").unwrap();
        let server = address_in(url).port();
        let (_, name) = url.rsplit_once('/').unwrap();
        let address = free_address();
        let (host, port) = address.split_once(':').unwrap();
        let configuration = format!(
            "[databases]
            usher = host=127.0.0.1 port={server} dbname={name} user=postgres
            [pgbouncer]
            listen_addr = {host}
            listen_port = {port}
            unix_socket_dir =
            auth_file = users
            ignore_startup_parameters = extra_float_digits, options
            client_tls_ca_file = ca.crt
            client_tls_cert_file = tls.crt
            client_tls_key_file = tls.key
            {settings}\n"
        );
        let process = start(&["pgbouncer"], folder.path(), &configuration, &address).await;
        Self { address, _process: process, folder }
    }

    fn url(&self) -> String {
        format!("postgres://usher:right@{}/usher", self.address)
    }
}

#[tokio::test]
#[ignore = "long, needs PostgreSQL, PgBouncer: cargo xtask test --all"]
async fn a_wrong_login_at_pgbouncer_ends_migrate_and_serve() {
    let server = postgres().await;
    for method in ["scram-sha-256", "md5", "plain"] {
        let pooler = PgBouncer::before(&server.url(), &format!("auth_type = {method}")).await;
        let url = pooler.url();
        connect(&url, "test").await.ping().await.unwrap();
        for wrong in [
            url.replace(":right", ":wrong"),
            url.replace(":right", ""),
            url.replace("usher:", "nobody:"),
            format!("{url}_gone"),
        ] {
            for command in [&["migrate"][..], &["serve", "notification"]] {
                let (is_ok, output) = run(command, &wrong).await;
                assert!(!is_ok && output.contains("correct database_url"), "{wrong}: {output}");
            }
        }
    }
}

#[tokio::test]
#[ignore = "long, needs PostgreSQL, PgBouncer: cargo xtask test --all"]
async fn migrate_waits_while_pgbouncer_has_no_server() {
    let server = postgres().await;
    let (proxy, url) = Proxy::before(&server.url()).await;
    proxy.set(Mode::Close);
    let pooler = PgBouncer::before(&url, "client_login_timeout = 1").await;
    let mut migrate =
        Process::start(pooler.folder.path(), "migrate", &["migrate"], &settings(&pooler.url()));
    until_logged(&mut migrate, "waiting for the database").await;
}

#[tokio::test]
#[ignore = "long, needs PostgreSQL, PgBouncer: cargo xtask test --all"]
async fn sslpassword_decrypts_the_key_of_a_client_certificate() {
    let server = postgres().await;
    let pooler =
        PgBouncer::before(&server.url(), "auth_type = cert\nclient_tls_sslmode = verify-full")
            .await;
    // The first certificate's key, after `openssl pkcs8 -topk8`.
    let key = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/stories/postgres/encrypted.key");
    let url = format!(
        "{}?sslmode=require&sslcert={CERTIFICATES}/first/tls.crt&sslkey={key}",
        pooler.url()
    );
    connect(&format!("{url}&sslpassword=open-sesame"), "test").await.ping().await.unwrap();
    let (is_ok, output) = run(&["migrate"], &format!("{url}&sslpassword=open-barley")).await;
    assert!(
        !is_ok && output.contains("does not decrypt") && !output.contains("barley"),
        "{output}"
    );
}

#[tokio::test]
#[ignore = "long, needs PostgreSQL, PgBouncer: cargo xtask test --all"]
async fn the_doctor_warns_of_a_dropped_statement_timeout() {
    let server = postgres().await;
    let url = server.url();
    let (_, name) = url.rsplit_once('/').unwrap();
    let direct = connect(&url, "test").await;
    for (limit, is_warned) in [("0", true), ("2min", true), ("10s", false)] {
        let defaults = format!(
            "ALTER DATABASE {name} SET search_path = notification;
            ALTER DATABASE {name} SET statement_timeout = '{limit}'"
        );
        direct.write().execute_unprepared(&defaults).await.unwrap();
        let pooler = PgBouncer::before(&url, "").await;
        let (_, output) = run(&["doctor", "notification"], &pooler.url()).await;
        let remedy = "ALTER ROLE postgres SET statement_timeout = '10s'";
        assert_eq!(output.contains(remedy), is_warned, "{limit}: {output}");
        assert!(output.contains("dropped idle_in_transaction_session_timeout"), "{output}");
    }
    let (_, output) = run(&["doctor", "notification"], &url).await;
    assert!(!output.contains("time limits"), "{output}");
}

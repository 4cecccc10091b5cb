//! The login at PostgreSQL: certificates, and what an operator reads if it fails.

use std::{net::SocketAddr, sync::Arc};

use db::{
    Database, DatabaseUrl,
    migration::{MigrationError, Tables, check, migrate},
};
use sea_orm::ConnectionTrait as _;
use testkit::servers::postgres;
use tokio::{
    io::{AsyncReadExt as _, AsyncWriteExt as _},
    net::TcpListener,
};
use tokio_rustls::{
    TlsAcceptor,
    rustls::{
        ServerConfig,
        crypto::aws_lc_rs,
        pki_types::{CertificateDer, PrivateKeyDer, pem::PemObject as _},
        sign::{CertifiedKey, SingleCertAndKey},
    },
};

const CERTIFICATES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../testkit/certificates");
const TABLES: Tables = Tables::new("test", "");

/// Connects as a service does at its start.
async fn log_in(url: &str) -> Result<(), MigrationError> {
    let database = Database::connect(&DatabaseUrl::parse(url).unwrap(), "test", 1).await.unwrap();
    check(&database, &TABLES).await
}

#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn a_certificate_needs_the_ca_that_has_signed_it() {
    let server = postgres().await;
    let log_in = async |authority: &str| {
        log_in(&format!("{}?sslmode=verify-full{authority}", server.url())).await.unwrap_err()
    };
    let accepted = log_in(&format!("&sslrootcert={CERTIFICATES}/first/ca.crt")).await;
    assert!(matches!(accepted, MigrationError::Outdated("test")), "{accepted}");
    for (authority, expected) in [
        ("", "UnknownIssuer"),
        (&*format!("&sslrootcert={CERTIFICATES}/second/ca.crt"), "UnknownIssuer"),
        (&*format!("&sslrootcert={CERTIFICATES}/third/ca.crt"), "names a file that does not exist"),
    ] {
        let refused = log_in(authority).await.to_string();
        assert!(refused.contains(expected), "{refused}");
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn a_login_that_cannot_succeed_says_what_to_do() {
    let server = postgres().await;
    let url = server.url();
    let (_, name) = url.rsplit_once('/').unwrap();
    let no_such_user = url.replacen("postgres@", "nobody@", 1);
    for (url, expected) in [
        (format!("{url}_gone"), format!("database \"{name}_gone\" does not exist: create it")),
        (no_such_user, "role \"nobody\" does not exist: correct database_url".to_owned()),
    ] {
        let refused = log_in(&url).await.unwrap_err();
        assert!(matches!(refused, MigrationError::Refused(_)), "{refused:?}");
        assert!(refused.to_string().starts_with(&expected), "{refused}");
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn a_migration_tells_a_user_who_may_not_create_schemas() {
    let server = postgres().await;
    let url = server.url();
    let user = "may_create_nothing";
    let owner = Database::connect(&DatabaseUrl::parse(&url).unwrap(), "test", 1).await.unwrap();
    // Another run on the same server may have created the user.
    let _ = owner.write().execute_unprepared(&format!("CREATE ROLE {user} LOGIN")).await;
    let url = DatabaseUrl::parse(&url.replacen("postgres@", &format!("{user}@"), 1)).unwrap();
    let refused = migrate(&url, &TABLES, "0.0.0").await.unwrap_err().to_string();
    assert!(refused.ends_with("must be allowed to create schemas"), "{refused}");
}

/// PgBouncer can be told to ignore the parameter that chooses the schema.
#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn a_connection_with_the_schema_of_another_service_is_refused() {
    let server = postgres().await;
    let url = DatabaseUrl::parse(&server.url()).unwrap();
    let database = Database::connect(&url, "other", 1).await.unwrap();
    let refused = check(&database, &TABLES).await.unwrap_err().to_string();
    assert!(refused.contains("ignores the parameter search_path"), "{refused}");
}

#[tokio::test]
async fn another_server_than_postgresql_is_refused() {
    let error = b"SFATAL\0C08P01\0Munsupported startup parameter: extra_float_digits\0\0";
    let length = u32::try_from(error.len() + 4).unwrap().to_be_bytes();
    let pgbouncer = [b"E", &length[..], error].concat();
    for (sslmode, answer, expected) in [
        ("disable", pgbouncer, "parameter: extra_float_digits): connect to PostgreSQL itself"),
        ("prefer", b"HTTP/1.1 400 Bad Request".to_vec(), "the server is not PostgreSQL"),
    ] {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("postgres://u@{}/d?sslmode={sslmode}", listener.local_addr().unwrap());
        tokio::spawn(async move {
            let (mut client, _) = listener.accept().await.unwrap();
            client.write_all(&answer).await.unwrap();
            client.read_to_end(&mut Vec::new()).await
        });
        let refused = log_in(&url).await.unwrap_err();
        assert!(matches!(refused, MigrationError::Refused(_)), "{refused:?}");
        assert!(refused.to_string().contains(expected), "{refused}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_server_that_does_not_answer_is_waited_for() {
    let absent = log_in("postgres://u@127.0.0.1:1/d").await.unwrap_err();
    let MigrationError::Database(error) = &absent else { panic!("{absent:?}") };
    assert!(db::is_unavailable(error), "{error:?}");
    assert!(absent.to_string().contains("PostgreSQL does not answer"), "{absent}");
}

#[tokio::test]
async fn a_ca_as_server_certificate_is_refused_with_its_remedy() {
    const OWN: &str = "self-signed/tls.crt";
    let address = serve_tls(OWN, "the login has arrived").await;
    for mode in ["require", "verify-ca", "verify-full"] {
        let query = format!("sslmode={mode}&sslrootcert={CERTIFICATES}/{OWN}");
        let error = log_in(&format!("postgres://u:p@{address}/d?{query}")).await.unwrap_err();
        assert!(error.to_string().contains("-addext basicConstraints=CA:FALSE"), "{mode}: {error}");
    }
}

#[tokio::test]
async fn hostaddr_is_dialled_and_the_host_name_is_verified() {
    const ACCEPTED: &str = "the login has arrived";
    // This certificate names only db.invalid.
    const NAMED: &str = "named/tls.crt";
    for (certificate, mode, host, expected) in [
        (NAMED, "verify-full", "db.invalid", ACCEPTED),
        (NAMED, "verify-full", "other.invalid", "not valid for name \"other.invalid\""),
        (NAMED, "verify-full", "", "not valid for name \"127.0.0.1\""),
        (NAMED, "require", "other.invalid", ACCEPTED),
    ] {
        let port = serve_tls(certificate, ACCEPTED).await.port();
        let tls = format!("sslmode={mode}&sslrootcert={CERTIFICATES}/{certificate}");
        let url = format!("postgres://u:p@{host}:{port}/d?hostaddr=127.0.0.1&{tls}");
        let error = log_in(&url).await.unwrap_err();
        assert!(error.to_string().contains(expected), "{url}: {error}");
    }
}

#[tokio::test]
async fn a_version_1_certificate_is_named_with_its_remedy() {
    const OLD: &str = "version-1/tls.crt";
    let client =
        format!("require&sslcert={CERTIFICATES}/{OLD}&sslkey={CERTIFICATES}/self-signed/tls.key");
    for (certificate, mode, culprit) in [
        (OLD, "prefer", "PostgreSQL's certificate"),
        (OLD, "verify-full", "PostgreSQL's certificate"),
        ("named/tls.crt", client.as_str(), "sslcert"),
    ] {
        let address = serve_tls(certificate, "the login has arrived").await;
        let url = format!("postgres://u:p@{address}/d?sslmode={mode}");
        let error = log_in(&url).await.unwrap_err().to_string();
        assert!(error.contains(&format!("{culprit} is X.509 version 1")), "{mode}: {error}");
        assert!(error.contains("Issue it again with a subjectAltName"), "{mode}: {error}");
    }
}

/// Starts a server that has only the self-signed certificate's key, and answers each login with an error message.
async fn serve_tls(certificate: &str, message: &str) -> SocketAddr {
    let fields = format!("SFATAL\0VFATAL\0C28000\0M{message}\0\0");
    let length = u32::try_from(fields.len() + 4).unwrap().to_be_bytes();
    let answer = [&b"E"[..], &length[..], fields.as_bytes()].concat();
    let ca = CertificateDer::from_pem_file(format!("{CERTIFICATES}/{certificate}")).unwrap();
    let key = PrivateKeyDer::from_pem_file(format!("{CERTIFICATES}/self-signed/tls.key")).unwrap();
    let key = CertifiedKey::new(vec![ca], aws_lc_rs::sign::any_supported_type(&key).unwrap());
    let config = ServerConfig::builder_with_provider(Arc::new(aws_lc_rs::default_provider()))
        .with_safe_default_protocol_versions()
        .unwrap()
        .with_no_client_auth()
        .with_cert_resolver(Arc::new(SingleCertAndKey::from(key)));
    let acceptor = TlsAcceptor::from(Arc::new(config));
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    tokio::spawn(async move {
        while let Ok((mut stream, _)) = listener.accept().await {
            stream.read_u64().await.unwrap();
            stream.write_all(b"S").await.unwrap();
            if let Ok(mut stream) = acceptor.accept(stream).await
                && stream.read_u32().await.is_ok()
            {
                stream.write_all(&answer).await.unwrap();
                stream.flush().await.unwrap();
                drop(stream.read_to_end(&mut Vec::new()).await);
            }
        }
    });
    address
}

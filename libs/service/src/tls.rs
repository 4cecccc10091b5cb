//! TLS for gRPC servers, and for clients of HTTP and LDAP. `usher_client::tls` has the rest.

use std::sync::{Arc, LazyLock};

use anyhow::anyhow;
use tokio_rustls::rustls::{
    ClientConfig, RootCertStore, ServerConfig,
    crypto::aws_lc_rs,
    pki_types::{PrivateKeyDer, pem::PemObject as _},
    server::WebPkiClientVerifier,
};
use usher_client::tls::{FromFiles, Pem, TlsFiles, certificates, roots};

use crate::Settings;

/// The machine's CAs, loaded at the first call. `SSL_CERT_FILE` and `SSL_CERT_DIR` can name others.
static MACHINE_ROOTS: LazyLock<RootCertStore> = LazyLock::new(|| {
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(rustls_native_certs::load_native_certs().certs);
    roots
});

/// The client that trusts only the machine's CAs. Calls share it, so that they can resume TLS sessions.
static MACHINE_CLIENT: LazyLock<Arc<ClientConfig>> =
    LazyLock::new(|| client_trusting(MACHINE_ROOTS.clone()));

/// Returns a client that trusts the machine's CAs and those of a PEM text. The text may be empty.
pub fn tls_client(authorities: &str) -> anyhow::Result<Arc<ClientConfig>> {
    if authorities.is_empty() {
        return Ok(MACHINE_CLIENT.clone());
    }
    let mut trusted = roots(authorities.as_bytes())?;
    trusted.roots.extend_from_slice(&MACHINE_ROOTS.roots);
    Ok(client_trusting(trusted))
}

fn client_trusting(authorities: RootCertStore) -> Arc<ClientConfig> {
    let config = ClientConfig::builder_with_provider(Arc::new(aws_lc_rs::default_provider()))
        .with_safe_default_protocol_versions()
        .unwrap_or_else(|error| {
            unreachable!("aws-lc-rs supports the default TLS versions: {error}")
        });
    Arc::new(config.with_root_certificates(authorities).with_no_client_auth())
}

/// Returns the configuration of a gRPC server, or `None` if it has no certificate.
pub(crate) fn server(settings: &Settings) -> anyhow::Result<Option<FromFiles<ServerConfig>>> {
    let files = TlsFiles {
        certificate: settings.tls_certificate_file.clone(),
        key: settings.tls_key_file.clone(),
        authorities: settings.tls_client_authority_file.clone(),
    };
    if files.certificate.is_none() {
        return Ok(None);
    }
    FromFiles::new(files, server_config).map(Some)
}

fn server_config(pem: &Pem) -> anyhow::Result<ServerConfig> {
    let provider = Arc::new(aws_lc_rs::default_provider());
    let builder = ServerConfig::builder_with_provider(provider.clone())
        .with_safe_default_protocol_versions()?;
    let builder = match &pem.authorities {
        Some(authorities) => {
            let roots = Arc::new(roots(authorities)?);
            let verifier = WebPkiClientVerifier::builder_with_provider(roots, provider).build()?;
            builder.with_client_cert_verifier(verifier)
        }
        None => builder.with_no_client_auth(),
    };
    let chain = certificates(pem.certificate.as_deref().unwrap_or_default())?;
    let key = PrivateKeyDer::from_pem_slice(pem.key.as_deref().unwrap_or_default());
    let key = key.map_err(|_| anyhow!("the key is not in PEM"))?;
    let mut config = builder.with_single_cert(chain, key)?;
    config.alpn_protocols = vec![b"h2".to_vec()];
    Ok(config)
}

#[cfg(test)]
mod tests {
    use std::{net::Ipv4Addr, time::Duration};

    use testkit::{
        certificates::{FIRST, SECOND},
        eventually,
    };
    use tokio::net::{TcpListener, TcpStream};
    use tokio_rustls::{TlsConnector, rustls::NamedGroup};
    use tonic::{Status, transport::Server};
    use tonic_health::pb::{HealthCheckRequest, health_client::HealthClient};
    use usher_client::tls::client_endpoint;

    use super::*;
    use crate::{Auth, peers, server::incoming::accept_connections};

    /// Serves with these certificates until the test ends. Returns the port.
    async fn serve(files: TlsFiles) -> u16 {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.unwrap();
        let port = listener.local_addr().unwrap().port();
        let tls = FromFiles::new(files, server_config).unwrap();
        let incoming = accept_connections(listener, Some(tls), Duration::from_secs(60));
        let (_, health) = tonic_health::server::health_reporter();
        tokio::spawn(Server::builder().add_service(health).serve_with_incoming(incoming));
        port
    }

    async fn call(url: &str, files: &TlsFiles) -> Result<(), Status> {
        let mut client = HealthClient::new(peers::connect(url, files, Auth::Anonymous).unwrap());
        client.check(HealthCheckRequest::default()).await.map(|_| ())
    }

    #[tokio::test]
    async fn a_call_needs_the_right_certificates_on_both_sides() {
        let folder = tempfile::tempdir().unwrap();
        let files = TlsFiles::from(FIRST.write(folder.path()));
        let port = serve(files.clone()).await;
        // A client that never begins its handshake delays nobody.
        let _silent = TcpStream::connect((Ipv4Addr::LOCALHOST, port)).await.unwrap();
        let url = format!("https://127.0.0.1:{port}");
        call(&url, &files).await.unwrap();
        let anonymous = TlsFiles { certificate: None, key: None, ..files.clone() };
        call(&url, &anonymous).await.unwrap_err();
        call(&url, &TlsFiles { authorities: None, ..files.clone() }).await.unwrap_err();
        call(&format!("https://localhost:{port}"), &files).await.unwrap_err();
        call(&format!("http://127.0.0.1:{port}"), &files).await.unwrap_err();
        let open = serve(TlsFiles { authorities: None, ..files }).await;
        call(&format!("https://127.0.0.1:{open}"), &anonymous).await.unwrap();
    }

    #[tokio::test]
    async fn the_key_exchange_is_post_quantum() {
        let folder = tempfile::tempdir().unwrap();
        let files = TlsFiles::from(FIRST.write(folder.path()));
        let authority = std::fs::read(files.authorities.as_ref().unwrap()).unwrap();
        let client = TlsConnector::from(client_trusting(roots(&authority).unwrap()));
        let port = serve(TlsFiles { authorities: None, ..files }).await;
        let socket = TcpStream::connect((Ipv4Addr::LOCALHOST, port)).await.unwrap();
        let stream = client.connect("127.0.0.1".try_into().unwrap(), socket).await.unwrap();
        let group = stream.get_ref().1.negotiated_key_exchange_group().unwrap();
        assert_eq!(group.name(), NamedGroup::X25519MLKEM768);
    }

    #[tokio::test]
    async fn new_certificates_are_used_without_a_restart() {
        let folders = [(); 2].map(|()| tempfile::tempdir().unwrap());
        let files = FIRST.write(folders[0].path());
        let newer = TlsFiles::from(SECOND.write(folders[1].path()));
        let url = format!("https://127.0.0.1:{}", serve(files.into()).await);
        call(&url, &newer).await.unwrap_err();
        SECOND.write(folders[0].path());
        eventually("the new certificate", async || call(&url, &newer).await.ok()).await;
    }

    #[test]
    fn an_error_does_not_contain_the_key() {
        let key = FIRST.key.replace('\n', "");
        for files in [[FIRST.certificate, &key, FIRST.authority], [&*key; 3]] {
            let pem = Pem::from(files.map(|text| text.as_bytes().to_vec()));
            for error in [server_config(&pem).err(), client_endpoint("https://a", &pem).err()] {
                let text = format!("{:#} {0:?}", error.unwrap());
                assert!(!text.contains('['), "{text}");
            }
        }
    }
}

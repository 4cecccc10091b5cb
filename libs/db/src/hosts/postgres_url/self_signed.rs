//! Recognises a server whose own certificate is in `sslrootcert`, as after `openssl req -x509`.
//!
//! Such a certificate is marked as a CA. libpq accepts it and rustls does not. sqlx takes neither a verifier nor a
//! socket, so the check needs a connection of its own, and cannot protect sqlx's.

use std::{io, sync::Arc};

use sqlx::postgres::{PgConnectOptions, PgSslMode};
use tokio::{
    io::{AsyncReadExt as _, AsyncWriteExt as _},
    net::TcpStream,
};
use tokio_rustls::{
    TlsConnector,
    rustls::{
        CertificateError, ClientConfig, DigitallySignedStruct, Error, SignatureScheme,
        client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier},
        crypto::{self, WebPkiSupportedAlgorithms},
        pki_types::{CertificateDer, ServerName, UnixTime, pem::PemObject as _},
    },
};

use super::PostgresUrl;

/// PostgreSQL's `SSLRequest` message.
const SSL_REQUEST: [u8; 8] = [0, 0, 0, 8, 4, 210, 22, 47];

impl PostgresUrl {
    /// Returns true if the mode is `require`, and the server proves that it has the key of a root certificate.
    ///
    /// The proof keeps verification on for all other servers. It does not protect this one: an attacker can forward
    /// the probe, and intercept the next connection.
    pub(crate) async fn accepts_self_signed(&self, options: &PgConnectOptions) -> io::Result<bool> {
        let is_require = matches!(options.get_ssl_mode(), PgSslMode::Require);
        let pem = match self.get_or_variable("sslrootcert").filter(|_| is_require) {
            Some(pem) if pem.contains("-----BEGIN") => pem.into_bytes(),
            Some(file) => tokio::fs::read(file).await?,
            None => return Ok(false),
        };
        let provider = crypto::aws_lc_rs::default_provider();
        let verifier = PinVerifier {
            certificates: CertificateDer::pem_slice_iter(&pem).map_while(Result::ok).collect(),
            algorithms: provider.signature_verification_algorithms,
        };
        let config = ClientConfig::builder_with_provider(Arc::new(provider))
            .with_safe_default_protocol_versions()
            .map_err(io::Error::other)?
            .dangerous()
            .with_custom_certificate_verifier(Arc::new(verifier))
            .with_no_client_auth();
        let connector = TlsConnector::from(Arc::new(config));
        let name = ServerName::try_from(options.get_host().to_owned()).map_err(io::Error::other)?;
        let mut stream = TcpStream::connect((options.get_host(), options.get_port())).await?;
        stream.write_all(&SSL_REQUEST).await?;
        Ok(stream.read_u8().await? == b'S' && connector.connect(name, stream).await.is_ok())
    }
}

/// Accepts exactly these certificates.
#[derive(Debug)]
struct PinVerifier {
    certificates: Vec<CertificateDer<'static>>,
    algorithms: WebPkiSupportedAlgorithms,
}

impl ServerCertVerifier for PinVerifier {
    fn verify_server_cert(
        &self,
        certificate: &CertificateDer<'_>,
        _: &[CertificateDer<'_>],
        _: &ServerName<'_>,
        _: &[u8],
        _: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        match self.certificates.iter().any(|it| it[..] == certificate[..]) {
            true => Ok(ServerCertVerified::assertion()),
            false => Err(CertificateError::UnknownIssuer.into()),
        }
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        crypto::verify_tls12_signature(message, certificate, signature, &self.algorithms)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        crypto::verify_tls13_signature(message, certificate, signature, &self.algorithms)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.algorithms.supported_schemes()
    }
}

//! One connection to a mail server: its encryption, its greeting, its login, and the replies to commands.
//!
//! lettre writes the commands. Its own connection is not used, because that hides the code of a reply without text or
//! not in UTF-8. Only the code counts (RFC 5321, section 4.2).

use std::{fmt::Display, io, sync::Arc, time::Duration};

use lettre::transport::smtp::{
    authentication::{Credentials, Mechanism},
    commands::{Auth, Ehlo, Quit, Starttls},
    extension::ClientId,
    response::Response,
};
use tokio::{
    io::{AsyncBufReadExt as _, AsyncReadExt as _, AsyncWriteExt as _, BufReader},
    net::{TcpStream, lookup_host},
    time::timeout,
};
use tokio_rustls::{
    TlsConnector,
    client::TlsStream,
    rustls::{
        ClientConfig, RootCertStore,
        crypto::aws_lc_rs,
        pki_types::{CertificateDer, ServerName, pem::PemObject as _},
    },
};
use tokio_util::either::Either;

use super::command::CommandError;
use crate::url::{Security, SmtpUrl};

/// Time to connect to one IP address of the mail server.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(30);
/// Internal: size of one reply of a mail server, with all its lines.
const MAX_REPLY_BYTES: u64 = 100_000;
/// Internal: challenges of a mail server in one login.
const MAX_CHALLENGES: usize = 10;

/// A connection to a mail server that has answered EHLO.
pub(super) struct Session {
    stream: BufReader<Either<TcpStream, Box<TlsStream<TcpStream>>>>,
    /// The words of each line of that answer, in capitals.
    extensions: Vec<Vec<String>>,
}

/// Returns a TLS client that trusts the public CAs, and those in `ca`, which is PEM.
pub(super) fn tls_connector(ca: &str) -> anyhow::Result<TlsConnector> {
    let mut roots = RootCertStore::from_iter(webpki_roots::TLS_SERVER_ROOTS.iter().cloned());
    for certificate in CertificateDer::pem_slice_iter(ca.as_bytes()) {
        roots.add(certificate?)?;
    }
    let config = ClientConfig::builder_with_provider(Arc::new(aws_lc_rs::default_provider()))
        .with_safe_default_protocol_versions()?;
    Ok(Arc::new(config.with_root_certificates(roots).with_no_client_auth()).into())
}

impl Session {
    /// Connects, reads the greeting, and encrypts the connection as the URL says.
    pub(super) async fn open(
        url: &SmtpUrl,
        tls: &TlsConnector,
        name: &ClientId,
    ) -> Result<Self, CommandError> {
        let stream = BufReader::new(Either::Left(connect(url).await?));
        let mut session = Self { stream, extensions: Vec::new() };
        if url.security == Security::Tls {
            session = session.encrypt(url, tls).await?;
        }
        session.read_reply().await?;
        session.greet(name).await?;
        match (url.security, session.offers("STARTTLS")) {
            (Security::Tls | Security::None, _) | (Security::Opportunistic, false) => Ok(session),
            (Security::StartTls, false) => {
                Err(io::Error::other("the mail server does not offer STARTTLS").into())
            }
            (Security::StartTls | Security::Opportunistic, true) => {
                session.command(Starttls).await?;
                session = session.encrypt(url, tls).await?;
                session.greet(name).await?;
                Ok(session)
            }
        }
    }

    /// Begins TLS. Unread plaintext is dropped with the buffer, so it cannot pass for an encrypted reply.
    async fn encrypt(self, url: &SmtpUrl, tls: &TlsConnector) -> io::Result<Self> {
        let Either::Left(plain) = self.stream.into_inner() else {
            return Err(io::Error::other("the connection is encrypted already"));
        };
        let host = ServerName::try_from(url.host.clone()).map_err(io::Error::other)?;
        let encrypted = Box::new(tls.connect(host, plain).await?);
        Ok(Self { stream: BufReader::new(Either::Right(encrypted)), extensions: Vec::new() })
    }

    async fn greet(&mut self, name: &ClientId) -> Result<(), CommandError> {
        let reply = self.command(Ehlo::new(name.clone())).await?;
        let words = |line: &str| line.split_whitespace().map(str::to_ascii_uppercase).collect();
        self.extensions = reply.message().map(words).collect();
        Ok(())
    }

    /// Returns true if the server has named this extension, such as `SMTPUTF8`.
    pub(super) fn offers(&self, keyword: &str) -> bool {
        self.lines_of(keyword).next().is_some()
    }

    fn lines_of(&self, keyword: &str) -> impl Iterator<Item = &Vec<String>> {
        self.extensions.iter().filter(move |line| line.first().is_some_and(|word| word == keyword))
    }

    /// Logs in with the first of the mechanisms that the server offers.
    pub(super) async fn log_in(
        &mut self,
        mechanisms: &[Mechanism],
        credentials: &Credentials,
    ) -> Result<(), CommandError> {
        let offered = Vec::from_iter(self.lines_of("AUTH").flatten());
        let mechanism = mechanisms.iter().find(|known| offered.contains(&&known.to_string()));
        let none = || io::Error::other("the mail server offers no known authentication mechanism");
        let mechanism = *mechanism.ok_or_else(none)?;
        let mut command = Auth::new(mechanism, credentials.clone(), None);
        for _ in 0..=MAX_CHALLENGES {
            let reply = self.command(command.map_err(io::Error::other)?).await?;
            if !reply.has_code(334) {
                return Ok(());
            }
            command = Auth::new_from_response(mechanism, credentials.clone(), &reply);
        }
        Err(CommandError::Unexpected)
    }

    /// Sends a command, and returns its reply if that is positive.
    pub(super) async fn command(
        &mut self,
        command: impl Display,
    ) -> Result<Response, CommandError> {
        self.stream.write_all(command.to_string().as_bytes()).await?;
        self.stream.flush().await?;
        self.read_reply().await
    }

    /// Reads lines up to one without a hyphen after its code, and repairs each for lettre's parser.
    async fn read_reply(&mut self) -> Result<Response, CommandError> {
        let mut stream = (&mut self.stream).take(MAX_REPLY_BYTES);
        let mut text = String::new();
        loop {
            let mut line = Vec::new();
            stream.read_until(b'\n', &mut line).await?;
            match line.last() {
                Some(b'\n') => {}
                _ if stream.limit() == 0 => return Err(CommandError::Unreadable),
                _ => return Err(io::Error::from(io::ErrorKind::UnexpectedEof).into()),
            }
            let line = line.trim_ascii_end();
            text += &String::from_utf8_lossy(line);
            text += if line.len() == 3 { " \r\n" } else { "\r\n" };
            if line.get(3) != Some(&b'-') {
                break;
            }
        }
        let reply: Response = text.parse().map_err(|_| CommandError::Unreadable)?;
        if reply.is_positive() { Ok(reply) } else { Err(CommandError::Refused(reply)) }
    }

    pub(super) async fn quit(mut self) {
        let _ = self.command(Quit).await;
        let _ = self.stream.shutdown().await;
    }
}

/// Connects to the first IP address of the host that answers.
async fn connect(url: &SmtpUrl) -> io::Result<TcpStream> {
    let mut outcome = Err(io::Error::other("the host has no IP address"));
    for address in lookup_host((url.host.as_str(), url.port)).await? {
        let connecting = timeout(CONNECT_TIMEOUT, TcpStream::connect(address));
        outcome = connecting.await.unwrap_or_else(|late| Err(late.into()));
        if outcome.is_ok() {
            break;
        }
    }
    outcome
}

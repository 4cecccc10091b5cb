//! Sends emails over SMTP. Sessions are reused for later emails, and every answer has a time limit.
//!
//! This module uses lettre for the protocol, but not its asynchronous transport. That one limits only the
//! time to connect. It also puts the connection of a cancelled email back into its pool. The next email would
//! then read the late answers to the cancelled one, and could count as sent by mistake. So this module keeps
//! the sessions itself, and drops each one that may still owe an answer.

use std::{
    collections::VecDeque,
    sync::{Arc, Mutex, MutexGuard, PoisonError, Weak},
    time::Duration,
};

use kernel::{Clock, MailDomain};
use lettre::{
    Address, Message,
    address::Envelope,
    transport::smtp::{
        self,
        authentication::{Credentials, DEFAULT_MECHANISMS},
        client::{AsyncSmtpConnection, Certificate, TlsParameters, TlsParametersBuilder},
        commands::{Data, Mail, Rcpt, Rset},
        extension::{ClientId, Extension, MailBodyParameter, MailParameter},
        response::Severity,
    },
};
use secrecy::ExposeSecret as _;
use tokio::time::{Instant, interval, timeout};
use tokio_util::sync::CancellationToken;

use super::{
    Dkim, MailError, MailReply, ReturnTag,
    dot_stuffing::DotStuffed,
    hello,
    url::{Security, SmtpUrl},
};

/// Time to connect to one IP address of the mail server.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(30);
// The next four follow RFC 5321, section 4.5.3.2. It has no figures for EHLO, STARTTLS and AUTH.
/// Time for the mail server to accept a connection, send its greeting and answer EHLO.
const GREETING_TIMEOUT: Duration = Duration::from_secs(6 * 60);
/// Time for the mail server to answer STARTTLS, AUTH or DATA.
const COMMAND_TIMEOUT: Duration = Duration::from_secs(2 * 60);
/// Time for the mail server to answer MAIL or RCPT.
const ENVELOPE_TIMEOUT: Duration = Duration::from_secs(5 * 60);
/// Time for the mail server to receive and confirm an email. The RFC asks for 3 and 10 minutes.
const MESSAGE_TIMEOUT: Duration = Duration::from_secs(13 * 60);
/// Idle time after which a connection to the mail server is closed.
const IDLE_TIMEOUT: Duration = Duration::from_secs(60);
const QUIT_WAIT: Duration = Duration::from_secs(5);

/// The connections to a mail server. Clones share them.
#[derive(Clone)]
pub struct Smtp {
    server: Arc<Server>,
    idle: Arc<Mutex<VecDeque<IdleSession>>>,
    /// The number of unused connections that are kept.
    max_idle: usize,
    stop: CancellationToken,
}

struct Server {
    url: SmtpUrl,
    dkim: Option<Arc<Dkim>>,
    clock: Clock,
    tls: TlsParameters,
    name: ClientId,
    bounce_address: Option<Address>,
}

struct IdleSession {
    session: AsyncSmtpConnection,
    since: Instant,
}

/// The reason why a command failed.
enum CommandError {
    /// lettre reported an error: an error reply, an invalid answer, a lost connection, or an invalid command.
    Answered(smtp::Error),
    /// The server did not answer in time.
    Late(&'static str),
    /// The server sent a positive answer that does not fit the command.
    Unexpected,
}

/// The settings of an SMTP transport, apart from its URL.
#[derive(Default)]
pub struct SmtpOptions {
    /// A CA that is trusted in addition to the public ones.
    pub ca: Option<Certificate>,
    /// The DKIM signer.
    pub dkim: Option<Arc<Dkim>>,
    /// The name in EHLO. The default is the host of `public_url`.
    pub hello_name: Option<MailDomain>,
    pub public_url: String,
    /// The address that bounces go to (VERP).
    pub bounce_address: Option<Address>,
    /// The maximum number of connections that are kept for later emails.
    pub max_idle: usize,
}

impl Smtp {
    /// Opens the transport. It needs a Tokio runtime, which closes unused connections in the background.
    pub(super) fn open(url: &SmtpUrl, options: SmtpOptions, clock: &Clock) -> anyhow::Result<Self> {
        let SmtpOptions { ca, dkim, hello_name, public_url, bounce_address, max_idle } = options;
        let tls = TlsParameters::builder(url.host.clone());
        let server = Server {
            url: url.clone(),
            dkim,
            clock: clock.clone(),
            tls: ca.into_iter().fold(tls, TlsParametersBuilder::add_root_certificate).build()?,
            name: hello::name(hello_name.as_ref(), &public_url),
            bounce_address,
        };
        let (idle, stop) = Default::default();
        let smtp = Self { server: Arc::new(server), idle, max_idle, stop };
        tokio::spawn(close_unused(Arc::downgrade(&smtp.idle)));
        Ok(smtp)
    }

    pub(super) fn stopped_by(self, stop: CancellationToken) -> Self {
        Self { stop, ..self }
    }

    /// Connects and signs in, as for an email, and leaves again.
    pub(super) async fn log_in(&self) -> Result<(), MailError> {
        close(self.connect().await.map_err(CommandError::about_the_server)?).await;
        Ok(())
    }

    /// Sends an email over an idle or a new connection. `Ok` means that the server is now responsible for it.
    ///
    /// A permanent error (5xx) to MAIL, RCPT, DATA or the email itself refuses this email. An error in the
    /// greeting, to STARTTLS or to AUTH, code 530 and an answer about the account only delay the email.
    pub(super) async fn send(&self, mail: &Message) -> Result<(), MailError> {
        let envelope = &self.envelope(mail);
        let raw = self.signed(mail);
        let preparing = async {
            let mut session = self.begin(envelope, &raw).await?;
            match start_data(&mut session, envelope).await {
                Ok(()) => Ok(session),
                Err(failure) => Err(self.abort_email(session, failure).await),
            }
        };
        // Until the email itself is sent, closing the connection leaves nothing at the server.
        let prepared = self.stop.run_until_cancelled(Box::pin(preparing)).await;
        let mut session = prepared.ok_or(MailError::Stopped)??;
        match transmit(&mut session, &raw).await {
            Ok(()) => {
                self.keep(session);
                Ok(())
            }
            Err(failure) => Err(self.abort_email(session, failure).await),
        }
    }

    /// Sends MAIL, the first of four round trips, and returns the session.
    ///
    /// An unused connection may have ended meanwhile. This shows here, and a new one is opened.
    async fn begin(
        &self,
        envelope: &Envelope,
        raw: &[u8],
    ) -> Result<AsyncSmtpConnection, MailError> {
        if let Some(mut session) = self.take() {
            match start_mail(&mut session, envelope, raw).await? {
                Ok(()) => return Ok(session),
                Err(CommandError::Answered(error)) if has_ended(&error) => {}
                Err(failure) => return Err(self.abort_email(session, failure).await),
            }
        }
        let mut session = Box::pin(self.connect()).await.map_err(CommandError::about_the_server)?;
        match start_mail(&mut session, envelope, raw).await? {
            Ok(()) => Ok(session),
            Err(failure) => Err(self.abort_email(session, failure).await),
        }
    }

    /// Resets the session for the next email if it can continue, and returns the error about this email.
    async fn abort_email(
        &self,
        mut session: AsyncSmtpConnection,
        failure: CommandError,
    ) -> MailError {
        if can_continue(&failure)
            && ask(ENVELOPE_TIMEOUT, "RSET", session.command(Rset)).await.is_ok()
        {
            self.keep(session);
        }
        failure.about_the_email()
    }

    /// Returns the envelope. With `bounce_address`, its sender names the delivery.
    fn envelope(&self, mail: &Message) -> Envelope {
        let with_tag = self.server.bounce_address.as_ref().and_then(|address| {
            let tag = ReturnTag::of(mail.headers().get_raw("Message-ID")?)?;
            Envelope::new(Some(tag.at(address)), mail.envelope().to().to_vec()).ok()
        });
        with_tag.unwrap_or_else(|| mail.envelope().clone())
    }

    /// Returns the email as it is sent, DKIM-signed if there is a key. The author is the envelope's sender.
    fn signed(&self, mail: &Message) -> Vec<u8> {
        let Server { dkim, clock, .. } = &*self.server;
        let raw = mail.formatted();
        match (dkim, mail.envelope().from()) {
            (Some(dkim), Some(author)) => dkim.sign(raw, author.domain(), clock.now()),
            _ => raw,
        }
    }

    async fn connect(&self) -> Result<AsyncSmtpConnection, CommandError> {
        let Server { url, tls, name, .. } = &*self.server;
        let wrapped = (url.security == Security::Tls).then(|| tls.clone());
        let address = (url.host.as_str(), url.port);
        let connecting = AsyncSmtpConnection::connect_tokio1(
            address,
            Some(CONNECT_TIMEOUT),
            name,
            wrapped,
            None,
        );
        let mut session = ask(GREETING_TIMEOUT, "its greeting", connecting).await?;
        let upgrades = match url.security {
            Security::Tls | Security::None => false,
            Security::StartTls => true,
            Security::Opportunistic => session.can_starttls(),
        };
        if upgrades {
            ask(COMMAND_TIMEOUT, "STARTTLS", session.starttls(tls.clone(), name)).await?;
        }
        if let Some((user, password)) = &url.account {
            let account = Credentials::new(user.clone(), password.expose_secret().to_owned());
            ask(COMMAND_TIMEOUT, "AUTH", session.auth(DEFAULT_MECHANISMS, &account)).await?;
        }
        Ok(session)
    }

    fn take(&self) -> Option<AsyncSmtpConnection> {
        lock(&self.idle).pop_back().map(|idle| idle.session)
    }

    fn keep(&self, session: AsyncSmtpConnection) {
        let mut idle = lock(&self.idle);
        idle.push_back(IdleSession { session, since: Instant::now() });
        let over = (idle.len() > self.max_idle).then(|| idle.pop_front()).flatten();
        drop(idle);
        if let Some(over) = over {
            tokio::spawn(close(over.session));
        }
    }
}

/// Sends MAIL. The outer `Err` means that the server does not support such an email at all.
async fn start_mail(
    session: &mut AsyncSmtpConnection,
    envelope: &Envelope,
    raw: &[u8],
) -> Result<Result<(), CommandError>, MailError> {
    let mut parameters = Vec::new();
    let addresses = envelope.to().iter().chain(envelope.from());
    // RFC 6531 and RFC 6152.
    for (is_needed, extension, parameter, missing) in [
        (
            !addresses.into_iter().all(|address| AsRef::<str>::as_ref(address).is_ascii()),
            Extension::SmtpUtfEight,
            MailParameter::SmtpUtfEight,
            "the mail server does not accept addresses with non-ASCII characters (SMTPUTF8)",
        ),
        (
            !raw.is_ascii(),
            Extension::EightBitMime,
            MailParameter::Body(MailBodyParameter::EightBitMime),
            "the mail server does not accept emails with non-ASCII characters (8BITMIME)",
        ),
    ] {
        if is_needed && !session.server_info().supports_feature(extension) {
            let words = missing.to_owned();
            return Err(MailError::Refused(MailReply { code: None, words }));
        }
        if is_needed {
            parameters.push(parameter);
        }
    }
    let mail = Mail::new(envelope.from().cloned(), parameters);
    Ok(ask(ENVELOPE_TIMEOUT, "MAIL", session.command(mail)).await.map(|_| ()))
}

/// Sends RCPT and DATA, the second and third round trip.
async fn start_data(
    session: &mut AsyncSmtpConnection,
    envelope: &Envelope,
) -> Result<(), CommandError> {
    for recipient in envelope.to() {
        let recipient = Rcpt::new(recipient.clone(), Vec::new());
        ask(ENVELOPE_TIMEOUT, "RCPT", session.command(recipient)).await?;
    }
    let go_on = ask(COMMAND_TIMEOUT, "DATA", session.command(Data)).await?;
    if go_on.has_code(354) { Ok(()) } else { Err(CommandError::Unexpected) }
}

/// Sends the email itself.
async fn transmit(session: &mut AsyncSmtpConnection, raw: &[u8]) -> Result<(), CommandError> {
    let taken = ask(MESSAGE_TIMEOUT, "the email", session.command(DotStuffed(raw))).await?;
    let is_taken = taken.code().severity == Severity::PositiveCompletion;
    if is_taken { Ok(()) } else { Err(CommandError::Unexpected) }
}

/// Waits for the answer to a command, up to a time limit.
///
/// After the limit the future is dropped, so nobody reads a late answer.
async fn ask<T>(
    limit: Duration,
    to_what: &'static str,
    asking: impl Future<Output = Result<T, smtp::Error>>,
) -> Result<T, CommandError> {
    match timeout(limit, asking).await {
        Ok(answer) => answer.map_err(CommandError::Answered),
        Err(_) => Err(CommandError::Late(to_what)),
    }
}

/// Returns true if the server has ended an unused session. The standard has code 421 for that, but Amazon,
/// Google and Microsoft also say 451.
fn has_ended(error: &smtp::Error) -> bool {
    code(error).is_none_or(|code| code == 421 || code == 451) && !error.is_client()
}

/// Returns true if the session can continue after an error: the server has answered, and not with 421.
fn can_continue(failure: &CommandError) -> bool {
    matches!(failure, CommandError::Answered(error) if code(error).is_some_and(|code| code != 421))
}

fn code(error: &smtp::Error) -> Option<u16> {
    error.status().map(u16::from)
}

impl CommandError {
    fn about_the_email(self) -> MailError {
        match self {
            // A client error comes from Usher itself, such as an address that SMTP cannot express, and a
            // retry cannot help. Code 530 asks for TLS or an account: it is not about the email.
            Self::Answered(error)
                if (error.is_permanent() && code(&error) != Some(530)) || error.is_client() =>
            {
                let reply = MailReply { code: code(&error), words: error.to_string() };
                if reply.can_be_repaired() {
                    MailError::Delayed(reply)
                } else {
                    MailError::Refused(reply)
                }
            }
            failure => failure.about_the_server(),
        }
    }

    /// Returns an error that only delays the email, because the failure is not about the email itself.
    fn about_the_server(self) -> MailError {
        match self {
            Self::Answered(error) => {
                MailError::Delayed(MailReply { code: code(&error), words: error.to_string() })
            }
            Self::Late(to_what) => MailError::Late(to_what),
            Self::Unexpected => {
                let words = "the mail server sent an unexpected answer".to_owned();
                MailError::Delayed(MailReply { code: None, words })
            }
        }
    }
}

/// Closes connections that nobody has used for a while, until the transport is dropped.
async fn close_unused(idle: Weak<Mutex<VecDeque<IdleSession>>>) {
    let mut ticks = interval(IDLE_TIMEOUT / 4);
    loop {
        ticks.tick().await;
        let Some(idle) = idle.upgrade() else { return };
        let unused: Vec<_> = {
            let mut idle = lock(&idle);
            let unused = idle.iter().take_while(|it| it.since.elapsed() >= IDLE_TIMEOUT).count();
            idle.drain(..unused).collect()
        };
        for unused in unused {
            tokio::spawn(close(unused.session));
        }
    }
}

async fn close(mut session: AsyncSmtpConnection) {
    let _ = timeout(QUIT_WAIT, session.abort()).await;
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests;

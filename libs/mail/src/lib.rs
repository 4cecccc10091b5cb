mod account;
mod dkim;
mod dot_stuffing;
mod hello;
mod return_tag;
mod smtp;
mod url;

use std::{
    fmt, io,
    path::{Path, PathBuf},
    sync::{Arc, Mutex, PoisonError},
};

use base64::{Engine as _, prelude::BASE64_STANDARD};
use kernel::{Clock, EmailAddress, Malformed, Time, Uuid};
use lettre::{Address, Message, message::header::ContentType};
use mail_parser::{MessageParser, MimeHeaders as _};
use serde::Serialize;
use tokio_util::sync::CancellationToken;

use crate::Settings;

pub use dkim::{Dkim, DkimKey};
pub use return_tag::ReturnTag;
pub use smtp::Smtp;
pub use url::SmtpUrl;

/// The destination of mails.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MailUrl {
    /// `smtp://` or `smtps://`, a mail server.
    Smtp(SmtpUrl),
    /// `mailbox:DIRECTORY`, a folder whose mails people can read in a browser, for embedded use.
    Mailbox(PathBuf),
}

impl MailUrl {
    /// Parses the value of a setting.
    pub fn parse(text: &str) -> Result<Self, Malformed> {
        if let Some(directory) = text.strip_prefix("mailbox:").filter(|path| !path.is_empty()) {
            return Ok(Self::Mailbox(directory.into()));
        }
        SmtpUrl::parse(text).map(Self::Smtp)
    }
}

/// The mail transport.
#[derive(Clone)]
pub enum Mail {
    /// A mail server.
    Smtp(Smtp),
    /// A folder whose mails a browser can show.
    Mailbox(Mailbox),
}

/// The reason why a mail was not accepted.
#[derive(Debug, thiserror::Error)]
pub enum MailError {
    /// The mail can be sent later: the server is unreachable, refuses the connection or the account, or answers 4xx.
    #[error("delayed: {0}")]
    Delayed(MailReply),
    /// The server did not answer in time.
    #[error("late: the mail server did not answer in time ({0})")]
    Late(&'static str),
    /// The mail can never be sent: the server refuses it (5xx), or SMTP or the server does not support it.
    #[error("refused: {0}")]
    Refused(MailReply),
    /// The process shuts down, and the server has not received the mail.
    #[error("stopped: the process shuts down")]
    Stopped,
}

/// The answer of a mail server.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MailReply {
    /// The reply code (RFC 5321, section 4.2); `None` if the reason is not an error reply.
    pub code: Option<u16>,
    /// The text of the answer. If the server did not answer, the reason for that.
    pub words: String,
}

impl fmt::Display for MailReply {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.words)
    }
}

impl From<io::Error> for MailReply {
    fn from(error: io::Error) -> Self {
        Self { code: None, words: error.to_string() }
    }
}

impl Mail {
    /// Opens the mail transport. It connects to the server when there is a mail to send.
    ///
    /// It keeps up to `mails_at_once` connections for the next mails. Mails are signed if the settings have a
    /// DKIM key.
    pub fn open(settings: &Settings, clock: &Clock) -> anyhow::Result<Self> {
        Ok(match &settings.smtp_url {
            MailUrl::Smtp(url) => Self::Smtp(Smtp::open(url, settings, clock)?),
            MailUrl::Mailbox(directory) => Self::Mailbox(Mailbox::new(directory, clock.clone())),
        })
    }

    /// Returns a transport that gives mails up when `stop` is cancelled, unless they are past DATA.
    pub fn stopped_by(self, stop: CancellationToken) -> Self {
        match self {
            Self::Smtp(smtp) => Self::Smtp(smtp.stopped_by(stop)),
            mailbox => mailbox,
        }
    }

    /// Creates the folder of a mailbox, so that one that cannot be written is noticed at the start.
    pub fn prepare(&self) -> io::Result<()> {
        match self {
            Self::Smtp(_) => Ok(()),
            Self::Mailbox(mailbox) => std::fs::create_dir_all(&mailbox.directory),
        }
    }

    /// Connects to the mail server and signs in, as for a mail, and leaves again.
    pub async fn log_in(&self) -> Result<(), MailError> {
        match self {
            Self::Smtp(smtp) => smtp.log_in().await,
            Self::Mailbox(_) => Ok(()),
        }
    }

    /// Sends a mail that only says that mails arrive.
    pub async fn send_trial(
        &self,
        from: &EmailAddress,
        to: &EmailAddress,
    ) -> Result<(), MailError> {
        let mailbox = |address: &EmailAddress| {
            let user = address.as_str().rsplit_once('@').unwrap_or_default().0;
            lettre::message::Mailbox::new(None, Address::new_dangerous(user, address.domain()))
        };
        let mail = Message::builder()
            .from(mailbox(from))
            .to(mailbox(to))
            .subject("Usher can send mails")
            .header(ContentType::TEXT_PLAIN)
            .body("An operator has sent this mail with `usher doctor`.\r\n".to_owned());
        let impossible = |error| MailError::Refused(io::Error::other(error).into());
        self.send(mail.map_err(impossible)?).await
    }

    /// Sends a mail. `Ok` means that the server is now responsible for it.
    pub async fn send(&self, mail: Message) -> Result<(), MailError> {
        match self {
            Self::Smtp(smtp) => Box::pin(smtp.send(&mail)).await,
            Self::Mailbox(mailbox) => {
                mailbox.keep(&mail).map_err(|error| MailError::Delayed(error.into()))
            }
        }
    }
}

/// A mailbox of files in a folder, which the first mail creates. It keeps the newest thousand mails.
#[derive(Clone)]
pub struct Mailbox {
    directory: PathBuf,
    clock: Clock,
    writing: Arc<Mutex<()>>,
}

const MAX_MAILS: usize = 1_000;

/// A mail as a reader of the mailbox sees it.
#[derive(Clone, Debug, Serialize)]
pub struct MailboxEntry {
    /// The identifier of the mail in this mailbox.
    pub id: String,
    /// The recipient's address.
    pub to: String,
    /// The sender's address.
    pub from: String,
    /// The subject, decoded.
    pub subject: String,
    /// The plain-text part.
    pub text: String,
    /// The HTML part.
    pub html: String,
    /// The time at which the mail arrived in the mailbox.
    pub received_at: Time,
}

impl Mailbox {
    fn new(directory: &Path, clock: Clock) -> Self {
        Self { directory: directory.to_owned(), clock, writing: Arc::default() }
    }

    fn keep(&self, mail: &Message) -> std::io::Result<()> {
        let _writing = self.writing.lock().unwrap_or_else(PoisonError::into_inner);
        std::fs::create_dir_all(&self.directory)?;
        let id = self.clock.new_id();
        // The file is written under another name and then renamed, so that a reader never sees half a mail.
        let partial = self.directory.join(format!("{id}.half"));
        std::fs::write(&partial, mail.formatted())?;
        std::fs::rename(partial, self.directory.join(format!("{id}.eml")))?;
        let mails = self.mails()?;
        for id in mails.iter().rev().skip(MAX_MAILS) {
            std::fs::remove_file(self.directory.join(format!("{id}.eml")))?;
        }
        Ok(())
    }

    /// Keeps a text message to a phone as a mail, so that people see it with the others.
    pub(crate) fn keep_text(&self, phone: &str, text: &str) -> std::io::Result<()> {
        let address = |user: &str| {
            lettre::message::Mailbox::new(None, Address::new_dangerous(user, "phone.localhost"))
        };
        let message = Message::builder()
            .from(address("usher"))
            .to(address(phone))
            .subject("Text message")
            .header(ContentType::TEXT_PLAIN)
            .body(text.to_owned())
            .map_err(std::io::Error::other)?;
        self.keep(&message)
    }

    /// Returns at most `limit` mails, newest first, of one recipient or of all.
    pub fn list(&self, to: Option<&str>, limit: usize) -> std::io::Result<Vec<MailboxEntry>> {
        let mails = self.mails()?;
        let entries = mails.iter().rev().filter_map(|id| self.read(*id));
        Ok(entries.filter(|mail| to.is_none_or(|to| mail.to == to)).take(limit).collect())
    }

    /// Returns one mail, or `None` if it does not exist or cannot be read.
    pub fn read(&self, id: Uuid) -> Option<MailboxEntry> {
        let raw = std::fs::read(self.directory.join(format!("{id}.eml"))).ok()?;
        let mail = MessageParser::default().parse(&raw)?;
        let address = |address: Option<&mail_parser::Address<'_>>| {
            let first = address.and_then(|address| address.first());
            first.and_then(|first| first.address()).unwrap_or_default().to_owned()
        };
        let (seconds, nanoseconds) = id.get_timestamp()?.to_unix();
        let mut html = mail.body_html(0).unwrap_or_default().replace("\r\n", "\n");
        // A browser cannot load a picture from another part of the mail.
        for part in mail.attachments() {
            if let Some(id) = part.content_id() {
                let url =
                    format!("data:image/png;base64,{}", BASE64_STANDARD.encode(part.contents()));
                html = html.replace(&format!("src=\"cid:{id}\""), &format!("src=\"{url}\""));
            }
        }
        Some(MailboxEntry {
            id: id.to_string(),
            to: address(mail.to()),
            from: address(mail.from()),
            subject: mail.subject().unwrap_or_default().to_owned(),
            // The lines of a mail end with CRLF. The readers of this function expect LF.
            text: mail.body_text(0).unwrap_or_default().replace("\r\n", "\n"),
            html,
            received_at: Time::from_timestamp(i64::try_from(seconds).ok()?, nanoseconds)?,
        })
    }

    /// Returns the identifiers of all mails, oldest first (they are UUIDv7).
    fn mails(&self) -> std::io::Result<Vec<Uuid>> {
        let mut ids = Vec::new();
        let entries = match std::fs::read_dir(&self.directory) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(ids),
            entries => entries?,
        };
        for entry in entries {
            let path = entry?.path();
            let stem = path.file_stem().and_then(|stem| stem.to_str());
            if path.extension().is_some_and(|extension| extension == "eml") {
                ids.extend(stem.and_then(|stem| Uuid::parse_str(stem).ok()));
            }
        }
        ids.sort_unstable();
        Ok(ids)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mailbox_that_cannot_be_written_is_noticed_at_the_start() {
        let folder = tempfile::tempdir().unwrap();
        let mailbox = |name| Mail::Mailbox(Mailbox::new(&folder.path().join(name), Clock::System));
        mailbox("mails").prepare().unwrap();
        std::fs::write(folder.path().join("file"), "").unwrap();
        mailbox("file").prepare().unwrap_err();
    }
}

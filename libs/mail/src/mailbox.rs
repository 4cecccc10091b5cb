//! The mailbox of the embedded mode: a folder of emails that a browser can show.

use std::{
    io,
    path::{Path, PathBuf},
    sync::{Arc, Mutex, PoisonError},
};

use base64::{Engine as _, prelude::BASE64_STANDARD};
use kernel::{Clock, Time, Uuid};
use lettre::{Address, Message, message::header::ContentType};
use mail_parser::{AddressList, MessageParser};
use serde::Serialize;

/// A mailbox of files in a folder, which the first email creates. It keeps only the newest emails.
#[derive(Clone)]
pub struct Mailbox {
    pub(crate) directory: PathBuf,
    clock: Clock,
    writing: Arc<Mutex<()>>,
}

/// Emails that the embedded mailbox keeps.
const MAX_EMAILS: usize = 1_000;

/// An email as a reader of the mailbox sees it.
#[derive(Clone, Debug, Serialize)]
pub struct MailboxEntry {
    /// The identifier of the email in this mailbox.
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
    /// The time at which the email arrived in the mailbox.
    pub received_at: Time,
}

impl Mailbox {
    /// Opens the mailbox in a folder.
    pub fn new(directory: &Path, clock: Clock) -> Self {
        Self { directory: directory.to_owned(), clock, writing: Arc::default() }
    }

    pub(crate) fn keep(&self, mail: &Message) -> std::io::Result<()> {
        let _writing = self.writing.lock().unwrap_or_else(PoisonError::into_inner);
        std::fs::create_dir_all(&self.directory)?;
        let id = self.clock.new_id();
        // The file is written under another name and then renamed, so that a reader never sees half an email.
        let partial = self.directory.join(format!("{id}.half"));
        std::fs::write(&partial, mail.formatted())?;
        std::fs::rename(partial, self.directory.join(format!("{id}.eml")))?;
        let mails = self.mails()?;
        for id in mails.iter().rev().skip(MAX_EMAILS) {
            std::fs::remove_file(self.directory.join(format!("{id}.eml")))?;
        }
        Ok(())
    }

    /// Stores an SMS as an email, so that people see it with the others.
    pub(crate) fn store_sms(&self, phone: &str, text: &str) -> std::io::Result<()> {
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

    /// Returns at most `limit` emails, newest first, of one recipient or of all.
    pub fn list(&self, to: Option<&str>, limit: usize) -> std::io::Result<Vec<MailboxEntry>> {
        let mails = self.mails()?;
        let entries = mails.iter().rev().filter_map(|id| self.read(*id));
        Ok(entries.filter(|mail| to.is_none_or(|to| mail.to == to)).take(limit).collect())
    }

    /// Returns one email, or `None` if it does not exist or cannot be read.
    pub fn read(&self, id: Uuid) -> Option<MailboxEntry> {
        let raw = std::fs::read(self.directory.join(format!("{id}.eml"))).ok()?;
        let mail = MessageParser::default().parse(&raw)?;
        let address = |address: Option<AddressList<'_>>| {
            let first = address.and_then(|address| address.first());
            first.and_then(|first| first.address()).unwrap_or_default().to_owned()
        };
        let (seconds, nanoseconds) = id.get_timestamp()?.to_unix();
        let mut html = mail.body_html(0).unwrap_or_default().replace("\r\n", "\n");
        // A browser cannot load a picture from another part of the email.
        for part in mail.attachments() {
            if let Some(id) = part.content_id() {
                let url =
                    format!("data:image/png;base64,{}", BASE64_STANDARD.encode(part.decoded()));
                html = html.replace(&format!("src=\"cid:{id}\""), &format!("src=\"{url}\""));
            }
        }
        Some(MailboxEntry {
            id: id.to_string(),
            to: address(mail.to()),
            from: address(mail.from()),
            subject: mail.subject().unwrap_or_default().to_owned(),
            // The lines of an email end with CRLF. The readers of this function expect LF.
            text: mail.body_text(0).unwrap_or_default().replace("\r\n", "\n"),
            html,
            received_at: Time::from_timestamp(i64::try_from(seconds).ok()?, nanoseconds)?,
        })
    }

    /// Returns the identifier of each email with its `Message-ID`, which an SMS lacks.
    pub fn message_ids(&self) -> io::Result<Vec<(Uuid, Option<String>)>> {
        let _writing = self.writing.lock().unwrap_or_else(PoisonError::into_inner);
        let read = |id| {
            let raw = std::fs::read(self.directory.join(format!("{id}.eml")))?;
            let mail = MessageParser::default().parse_headers(&raw);
            Ok((id, mail.and_then(|mail| mail.message_id().map(str::to_owned))))
        };
        self.mails()?.into_iter().map(read).collect()
    }

    /// Deletes an email, if it exists.
    pub fn remove(&self, id: Uuid) -> io::Result<()> {
        let _writing = self.writing.lock().unwrap_or_else(PoisonError::into_inner);
        match std::fs::remove_file(self.directory.join(format!("{id}.eml"))) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
            removed => removed,
        }
    }

    /// Returns the identifiers of all emails, oldest first (they are UUIDv7).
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

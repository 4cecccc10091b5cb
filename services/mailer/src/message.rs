//! The email as the mail server gets it.

use std::time::SystemTime;

use api::notification::v1::Sender;
use base64::{Engine as _, prelude::BASE64_STANDARD};
use kernel::{EmailAddress, Time};
use lettre::{
    Address, Message,
    message::{
        Attachment, Mailbox, MultiPart, SinglePart,
        header::{ContentTransferEncoding, ContentType, Header, HeaderName, HeaderValue},
    },
};

/// The sender's name if the notification service gives none.
const DEFAULT_NAME: &str = "Usher";

/// Characters of a subject or name in an email header. The rest is cut off.
const MAX_HEADER_CHARS: usize = 900;

/// The sender of an email.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Author {
    name: String,
    pub address: EmailAddress,
    reply_to: Option<EmailAddress>,
}

impl Author {
    /// Reads the sender that the notification service gives.
    ///
    /// A missing name, and a missing or invalid sender address, are replaced with the platform's. An invalid
    /// reply address is left out.
    pub(crate) fn new(sender: Sender, platform: &EmailAddress) -> Self {
        let Sender { display_name, reply_to, from_address } = sender;
        let name = header_text(&display_name);
        Self {
            name: if name.is_empty() { DEFAULT_NAME.to_owned() } else { name },
            address: EmailAddress::parse(&from_address).unwrap_or_else(|_| platform.clone()),
            reply_to: EmailAddress::parse(&reply_to).ok(),
        }
    }
}

/// All of an email but its subject and body.
pub(crate) struct Envelope<'a> {
    pub from: &'a Author,
    pub to: &'a EmailAddress,
    /// The recipient's name; may be empty.
    pub name: &'a str,
    /// The `Message-ID` (RFC 5322), with its angle brackets.
    pub message_id: &'a str,
    pub date: Time,
    /// The page that stops reminders; empty if the email is no reminder.
    pub unsubscribe_url: &'a str,
    /// A PNG file that the HTML shows as `cid:logo@usher`; may be empty.
    pub logo: &'a [u8],
}

/// Writes an email (RFC 5322) with a text part and an HTML part (RFC 2046, section 5.1.4). Its headers tell
/// auto-responders to ignore it (RFC 3834).
///
/// No text can break out of its place. In headers, control characters become spaces. Both bodies are
/// quoted-printable, with CRLF at line ends, although lettre would choose `7bit` for plain ASCII.
pub(crate) fn compose(
    envelope: Envelope<'_>,
    subject: &str,
    text: &str,
    html: &str,
) -> Result<Message, lettre::error::Error> {
    let Envelope { from, to, name, message_id, date, unsubscribe_url, logo } = envelope;
    let part = |kind, body| {
        SinglePart::builder()
            .header(kind)
            .header(ContentTransferEncoding::QuotedPrintable)
            .body(body)
    };
    let text = MultiPart::alternative().singlepart(part(ContentType::TEXT_PLAIN, body_text(text)));
    let html = part(ContentType::TEXT_HTML, body_text(html));
    let alternatives = match ContentType::parse("image/png") {
        // The logo is a part of the email (RFC 2387), so that opening the email loads nothing.
        Ok(png) if !logo.is_empty() => {
            let logo = Attachment::new_inline("logo@usher".to_owned()).body(logo.to_vec(), png);
            text.multipart(MultiPart::related().singlepart(html).singlepart(logo))
        }
        _ => text.singlepart(html),
    };
    let mut builder = Message::builder();
    if let Some(reply_to) = &from.reply_to {
        builder = builder.reply_to(Mailbox::new(None, address(reply_to)));
    }
    if !unsubscribe_url.is_empty() {
        builder = builder.header(ListUnsubscribe(header_text(unsubscribe_url)));
        builder = builder.header(ListUnsubscribePost);
    }
    let (author, recipient) = (address(&from.address), address(to));
    // Without this, lettre reads the addresses from the headers, and refuses some valid ones.
    let route = lettre::address::Envelope::new(Some(author.clone()), vec![recipient.clone()])?;
    let message = builder
        .envelope(route)
        .from(Mailbox::new(Some(from.name.clone()), author))
        .to(Mailbox::new(Some(header_text(name)).filter(|name| !name.is_empty()), recipient))
        .header(Subject(header_text(subject)))
        .date(SystemTime::from(date))
        .message_id(Some(header_text(message_id)))
        .header(AutoSubmitted)
        .multipart(alternatives)?;
    Ok(message)
}

/// Converts an address without lettre's own check, which refuses combining marks. Hindi needs them.
/// [`EmailAddress`] decides which addresses are valid.
fn address(address: &EmailAddress) -> Address {
    let local = address.as_str().strip_suffix(address.domain()).unwrap_or_default();
    Address::new_dangerous(local.trim_end_matches('@'), address.domain())
}

/// Makes a text fit into one header: control characters become spaces, and a long text is cut.
///
/// lettre breaks lines only at spaces, and no line may have more than 998 characters (RFC 5322, section
/// 2.1.1).
fn header_text(text: &str) -> String {
    let line = text.chars().map(|c| if c.is_control() { ' ' } else { c }).take(MAX_HEADER_CHARS);
    line.collect::<String>().trim().to_owned()
}

/// Makes a text fit into a body: all lines end with CRLF, and no control character is left but the tab.
fn body_text(text: &str) -> String {
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    let text = text.replace(|c: char| c.is_control() && c != '\n' && c != '\t', " ");
    text.replace('\n', "\r\n")
}

/// The subject of an email.
///
/// lettre writes ASCII text as it is, even if it looks like an encoded word (RFC 2047). An email client would
/// decode such a text, perhaps to characters that no name may have. So it is encoded here.
#[derive(Clone)]
struct Subject(String);

/// The bytes of text in one encoded word. A line has at most 76 characters, and the first line begins
/// with the header's name (RFC 2047, section 2).
const ENCODED_WORD_BYTES: usize = 39;

impl Header for Subject {
    fn name() -> HeaderName {
        HeaderName::new_from_ascii_str("Subject")
    }

    fn parse(text: &str) -> Result<Self, Box<dyn std::error::Error + Send + Sync>> {
        Ok(Self(text.to_owned()))
    }

    fn display(&self) -> HeaderValue {
        if !self.0.contains("=?") {
            return HeaderValue::new(Self::name(), self.0.clone());
        }
        let mut words = vec![String::new()];
        for c in self.0.chars() {
            let is_full =
                words.last().is_none_or(|it| it.len() + c.len_utf8() > ENCODED_WORD_BYTES);
            words.extend(is_full.then(String::new));
            words.last_mut().into_iter().for_each(|word| word.push(c));
        }
        let words =
            words.into_iter().map(|it| format!("=?utf-8?B?{}?=", BASE64_STANDARD.encode(it)));
        let encoded = words.collect::<Vec<_>>().join("\r\n ");
        HeaderValue::dangerous_new_pre_encoded(Self::name(), self.0.clone(), encoded)
    }
}

/// `Auto-Submitted: auto-generated` (RFC 3834, section 5).
#[derive(Clone)]
struct AutoSubmitted;

impl Header for AutoSubmitted {
    fn name() -> HeaderName {
        HeaderName::new_from_ascii_str("Auto-Submitted")
    }

    fn parse(_: &str) -> Result<Self, Box<dyn std::error::Error + Send + Sync>> {
        Ok(Self)
    }

    fn display(&self) -> HeaderValue {
        HeaderValue::new(Self::name(), "auto-generated".to_owned())
    }
}

/// `List-Unsubscribe: <URL>` (RFC 2369, section 3.2).
#[derive(Clone)]
struct ListUnsubscribe(String);

impl Header for ListUnsubscribe {
    fn name() -> HeaderName {
        HeaderName::new_from_ascii_str("List-Unsubscribe")
    }

    fn parse(text: &str) -> Result<Self, Box<dyn std::error::Error + Send + Sync>> {
        Ok(Self(text.trim_matches(['<', '>']).to_owned()))
    }

    fn display(&self) -> HeaderValue {
        HeaderValue::new(Self::name(), format!("<{}>", self.0))
    }
}

/// `List-Unsubscribe-Post: List-Unsubscribe=One-Click` (RFC 8058, section 3.1). With it, an email provider can
/// stop reminders without showing its reader a page.
#[derive(Clone)]
struct ListUnsubscribePost;

impl Header for ListUnsubscribePost {
    fn name() -> HeaderName {
        HeaderName::new_from_ascii_str("List-Unsubscribe-Post")
    }

    fn parse(_: &str) -> Result<Self, Box<dyn std::error::Error + Send + Sync>> {
        Ok(Self)
    }

    fn display(&self) -> HeaderValue {
        HeaderValue::new(Self::name(), "List-Unsubscribe=One-Click".to_owned())
    }
}

#[cfg(test)]
mod tests {
    use mail_parser::MessageParser;

    use super::*;

    #[test]
    fn an_encoded_subject_has_short_lines_and_decodes_to_the_original() {
        let address = EmailAddress::parse("ada@example.com").unwrap();
        let from = Author::new(Sender::default(), &address);
        for part in ["=?utf-8?Q?x?= ", "=?\u{1f44b}\u{e4}\u{20ac}x"] {
            let subject = part.repeat(60).trim().to_owned();
            let envelope = Envelope {
                logo: &[],
                from: &from,
                to: &address,
                name: "",
                message_id: "<1@example.com>",
                date: Time::UNIX_EPOCH,
                unsubscribe_url: "",
            };
            let mail = compose(envelope, &subject, "Hello", "<p>Hello</p>").unwrap().formatted();
            let text = String::from_utf8(mail.clone()).unwrap();
            let mut lines = text.split("\r\n").skip_while(|line| !line.starts_with("Subject: "));
            let first = lines.next().unwrap();
            let more: Vec<_> = lines.take_while(|line| line.starts_with(' ')).collect();
            assert!(more.len() > 10, "{text}");
            assert!(std::iter::once(first).chain(more).all(|line| line.len() <= 76), "{text}");
            assert_eq!(MessageParser::default().parse(&mail).unwrap().subject(), Some(&*subject));
        }
    }
}

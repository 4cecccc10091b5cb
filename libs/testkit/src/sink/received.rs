//! The emails that the server has received.

use mail_parser::MessageParser;
use tokio::time::Instant;

/// A mail as it arrived at the server.
#[derive(Clone, Debug)]
pub struct Mail {
    /// The recipient in the envelope.
    pub recipient: String,
    /// The bytes between DATA and the final dot, without dot-stuffing.
    pub raw: Vec<u8>,
    /// The time at which the final dot arrived.
    pub at: Instant,
}

impl Mail {
    pub(super) fn is_invitation(&self) -> bool {
        self.text().contains("/invitations/")
    }

    /// Returns the plain-text part, decoded.
    pub fn text(&self) -> String {
        let mail = MessageParser::default().parse(&self.raw).expect("a mail that can be parsed");
        mail.body_text(0).expect("a text part").into_owned()
    }

    /// Returns the HTML part, decoded.
    pub fn html(&self) -> String {
        let mail = MessageParser::default().parse(&self.raw).expect("a mail that can be parsed");
        mail.body_html(0).expect("an HTML part").into_owned()
    }

    /// Returns the text of a header, decoded.
    pub fn header(&self, name: &str) -> Option<String> {
        let mail = MessageParser::default().parse(&self.raw).expect("a mail that can be parsed");
        mail.headers().value(name).and_then(|value| value.as_text().map(str::to_owned))
    }

    /// Returns the invitation link from the plain text, as a person would find it.
    pub fn link(&self) -> String {
        let text = self.text();
        let mut words = text.split_whitespace();
        words.find(|word| word.contains("/invitations/")).expect("a link in the mail").to_owned()
    }
}

//! SMTP dot-stuffing.

use std::fmt;

/// An email in the form that follows DATA (RFC 5321, section 4.5.2).
///
/// A dot at the beginning of a line is doubled, and a single dot ends the email. Everything is sent in one
/// write. Otherwise the last packet would wait for the acknowledgement of the one before, which a server may
/// delay by 40 ms.
pub(super) struct DotStuffed<'a>(pub &'a [u8]);

impl fmt::Display for DotStuffed<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = String::from_utf8_lossy(self.0);
        let text = text.strip_suffix("\r\n").unwrap_or(&text);
        for line in text.split("\r\n") {
            let dot = if line.starts_with('.') { "." } else { "" };
            write!(f, "{dot}{line}\r\n")?;
        }
        f.write_str(".\r\n")
    }
}

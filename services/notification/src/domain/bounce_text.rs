//! Bounces that explain the failure in prose, as those of Exim, OpenSMTPD and qmail do.
//!
//! The text has an introduction, the recipient, the cause, and then the returned email.

use kernel::EmailAddress;

/// Internal: text that is read from a bounce without a delivery status.
const MAX_BOUNCE_TEXT_BYTES: usize = 16_384;
/// Phrases with which an introduction says that the mail server keeps trying. The cause of a failure can have them too.
const DELAYED: [&str; 4] = ["delayed", "not yet been delivered", "warning", "temporary"];
/// Phrases that say so wherever they stand.
const STILL_TRYING: [&str; 7] = [
    "warning only",
    "warning message only",
    "not need to resend",
    "will be retried",
    "will retry",
    "will keep trying",
    "will continue",
];
/// Phrases with which a mail server says that it has given up.
const FAILED: [&str; 6] = [
    "permanent",
    "could not be delivered",
    "unable to deliver",
    "wasn't able to deliver",
    "error has occurred while attempting to deliver",
    "error delivering your mail",
];
/// The first line of the returned email, or its heading, begins with one of these.
const RETURNED: [&str; 10] = [
    "--",
    "below is a copy",
    "message headers follow",
    "original message follows",
    "received:",
    "return-path:",
    "dkim-signature:",
    "message-id:",
    "from:",
    "subject:",
];

/// The statement of such a bounce. Usher's emails have one recipient.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct BounceText {
    pub recipient: EmailAddress,
    /// The cause of the failure. `None` if the email is only delayed.
    pub cause: Option<String>,
}

/// Parses the text of a bounce. Returns `None` unless it reports a failure or a delay.
///
/// `failed` is the address in the header `X-Failed-Recipients`, which says so in any language.
pub(crate) fn parse(text: &str, failed: Option<EmailAddress>) -> Option<BounceText> {
    let text = &text[..text.floor_char_boundary(MAX_BOUNCE_TEXT_BYTES)];
    // The returned email has a secret link, and words that a tenant has chosen.
    let lines = text.lines().take_while(|line| !begins_returned_email(line));
    let words: Vec<_> = until_second_recipient(lines).flat_map(str::split_whitespace).collect();
    let named = words.iter().enumerate().find_map(|(index, word)| {
        let address = read_address(word)?;
        failed.as_ref().is_none_or(|failed| *failed == address).then_some((index, address))
    });
    let Some((index, recipient)) = named else {
        return Some(BounceText { recipient: failed?, cause: Some(words.join(" ")) });
    };
    let introduction = words[..index].join(" ").to_lowercase();
    let says = |phrases: &[&str]| phrases.iter().any(|it| introduction.contains(it));
    let whole = words.join(" ").to_lowercase();
    if failed.is_none() && (says(&DELAYED) || STILL_TRYING.iter().any(|it| whole.contains(it))) {
        return Some(BounceText { recipient, cause: None });
    }
    let cause = Some(words[index + 1..].join(" "));
    (failed.is_some() || says(&FAILED)).then_some(BounceText { recipient, cause })
}

/// Ends the lines where the next recipient begins, at the indentation of the first. An alias can have several, and
/// their causes must not count for the first one.
fn until_second_recipient<'a>(
    lines: impl Iterator<Item = &'a str>,
) -> impl Iterator<Item = &'a str> {
    let mut first: Option<(usize, EmailAddress)> = None;
    lines.take_while(move |line| {
        let Some(address) = line.split_whitespace().next().and_then(read_address) else {
            return true;
        };
        let indentation = line.len() - line.trim_start().len();
        let (first_indentation, recipient) =
            first.get_or_insert_with(|| (indentation, address.clone()));
        *first_indentation != indentation || *recipient == address
    })
}

fn read_address(word: &str) -> Option<EmailAddress> {
    EmailAddress::parse(word.trim_matches(['<', '>', '"', ':', ',', '.'])).ok()
}

fn begins_returned_email(line: &str) -> bool {
    let line = line.trim_start().to_lowercase();
    RETURNED.iter().any(|start| line.starts_with(start))
}

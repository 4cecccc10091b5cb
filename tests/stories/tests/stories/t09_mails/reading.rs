//! Compares the mails of the runs as a reader sees them.

use std::collections::BTreeSet;

use html5gum::{Token, Tokenizer, emitters::default::DefaultEmitter};
use mail_parser::{AddressList, MessageParser};

use super::{
    run::{ReceivedMail, StoryRun},
    scene::Scene,
    words::{NOTES, place},
};

/// A mail as its reader sees it.
///
/// Placeholders replace the words of each field and each link. The addresses in the headers are checked
/// separately and left out.
#[derive(Debug, PartialEq, Eq)]
struct RenderedMail {
    /// The names of the headers, in their order.
    headers: Vec<String>,
    /// The media types of its parts.
    parts: Vec<String>,
    from: String,
    to: String,
    subject: String,
    text: String,
    page: Vec<PagePart>,
}

/// A part of an HTML page as a browser reads it.
#[derive(Debug, PartialEq, Eq)]
enum PagePart {
    /// A tag with its attributes. In `href` and `src`, a placeholder replaces the link.
    Tag(String, Vec<(String, String)>),
    Text(String),
}

/// Checks that each mail equals that of the first run, except for the words.
pub(crate) fn assert_only_words_differ(scene: &Scene, runs: &[StoryRun]) {
    let [plain, hostile @ ..] = runs else { panic!("a run to compare with") };
    let expected: Vec<_> =
        plain.mails.iter().map(|received| RenderedMail::of(scene, plain, received)).collect();
    for (rendered, received) in expected.iter().zip(&plain.mails) {
        assert_mail_is_complete(rendered, received);
    }
    for run in hostile {
        assert_eq!(run.mails.len(), expected.len());
        for (received, expected) in run.mails.iter().zip(&expected) {
            let (rendered, attack) = (RenderedMail::of(scene, run, received), run.words.attack);
            let raw = String::from_utf8_lossy(&received.mail.raw);
            assert_eq!(
                &rendered, expected,
                "{} to {}: {attack}\n{raw}",
                received.what, received.to
            );
        }
    }
}

/// Checks that a mail of the first run shows all expected fields. Otherwise the comparison would prove
/// nothing about them.
fn assert_mail_is_complete(rendered: &RenderedMail, received: &ReceivedMail) {
    let shown = |part: &PagePart| match part {
        PagePart::Text(text) => text.clone(),
        PagePart::Tag(..) => String::new(),
    };
    let shown: String = rendered.page.iter().map(shown).collect();
    for &field in received.fields {
        let names: Vec<_> = match NOTES.contains(&field) {
            true => [0, 2, 4, 5].map(|index| place(field, index)).into(),
            false => vec![format!("‹{field}›")],
        };
        for name in names {
            assert!(
                rendered.text.contains(&name),
                "{}: {name} in {}",
                received.what,
                rendered.text
            );
            assert!(shown.contains(&name), "{}: {name} in {shown}", received.what);
            // Each line of a multi-line field is quoted.
            let mut lines = rendered.text.lines().filter(|line| line.contains(&name));
            assert!(!NOTES.contains(&field) || lines.all(|line| line == format!("> {name}")));
        }
    }
    assert!(rendered.subject.contains("‹organisationname›"), "{}", rendered.subject);
    assert_eq!(rendered.from, "‹sendername›");
    assert_eq!(rendered.parts, ["multipart/alternative", "text/plain", "text/html"]);
    for name in ["From", "To", "Reply-To", "Subject", "Date", "Message-ID"] {
        assert_eq!(
            rendered.headers.iter().filter(|it| *it == name).count(),
            1,
            "{:?}",
            rendered.headers
        );
    }
    let harmless = ["Auto-Submitted", "MIME-Version", "Content-Type"];
    let reminder = ["List-Unsubscribe", "List-Unsubscribe-Post"];
    for name in &rendered.headers {
        let is_known = ["From", "To", "Reply-To", "Subject", "Date", "Message-ID"]
            .iter()
            .chain(&harmless)
            .chain(reminder.iter().filter(|_| ["reminder", "reminded"].contains(&received.what)))
            .any(|known| known == name);
        assert!(is_known, "{name} in {}", received.what);
    }
    let links = |text: &str| text.matches("‹link›").count();
    let hrefs = |part: &PagePart| match part {
        PagePart::Tag(_, attributes) => attributes.iter().filter(|(_, it)| it == "‹link›").count(),
        PagePart::Text(_) => 0,
    };
    // A notice that an invitation has expired has no link. Every other mail has one, which the HTML part also
    // shows as text to copy.
    let count = usize::from(received.what != "expired");
    let counts =
        (links(&rendered.text), links(&shown), rendered.page.iter().map(hrefs).sum::<usize>());
    assert_eq!(counts, (count, count, count), "{}: {}", received.what, rendered.text);
}

impl RenderedMail {
    fn of(scene: &Scene, run: &StoryRun, received: &ReceivedMail) -> Self {
        let raw = &received.mail.raw;
        let whole = std::str::from_utf8(raw).expect("a mail is text");
        for line in whole.split("\r\n") {
            assert!(!line.contains(['\r', '\n', '\0']) && line.len() <= 998, "{line:?}");
        }
        let mail = MessageParser::default().parse(raw).expect("a mail that can be parsed");
        assert!(mail.cc().is_none() && mail.bcc().is_none() && mail.sender().is_none(), "{whole}");
        assert_eq!(only(mail.to()), (received.name.as_str(), received.to.as_str()), "{whole}");
        let (from, author) = only(mail.from());
        assert_eq!(author, run.sender_address());
        assert_eq!(only(mail.reply_to()), ("", run.reply_to().as_str()), "{whole}");
        let named = |text: &str| named(scene, run, text);
        let parts = mail.parts().filter_map(|part| part.content_type());
        Self {
            headers: header_names(whole),
            parts: parts
                .map(|it| format!("{}/{}", it.ctype(), it.subtype().unwrap_or_default()))
                .collect(),
            from: named(from),
            to: named(only(mail.to()).0),
            subject: named(mail.subject().expect("a subject")),
            text: named(&received.mail.text().replace("\r\n", "\n")),
            page: page(&received.mail.html(), named),
        }
    }
}

/// Returns the name and the address of a header that must have exactly one.
fn only(header: Option<AddressList<'_>>) -> (&str, &str) {
    let list = header.filter(|list| !list.has_groups()).expect("a list of addresses");
    let [one] = list.mailboxes().collect::<Vec<_>>()[..] else { panic!("one address: {list:?}") };
    (one.name().unwrap_or_default(), one.address().unwrap_or_default())
}

/// Returns the names of the headers from the raw mail, because a parser may miss a header that another parser
/// finds.
fn header_names(whole: &str) -> Vec<String> {
    let (headers, _) = whole.split_once("\r\n\r\n").expect("headers and a body");
    let lines = headers.split("\r\n").filter(|line| !line.starts_with([' ', '\t']));
    lines.map(|line| line.split_once(':').expect("a header").0.to_owned()).collect()
}

/// Replaces everything that may differ between runs with placeholders: words and links. Removes digits, and
/// with them the times.
fn named(scene: &Scene, run: &StoryRun, text: &str) -> String {
    let text = run.words.named(text);
    let origin = format!("{}/", scene.platform.http);
    let mut parts = text.split(&origin);
    let mut named = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let end = part.find(char::is_whitespace).unwrap_or(part.len());
        named += "‹link›";
        named += &part[end..];
    }
    named.retain(|c| !c.is_ascii_digit());
    named
}

/// Parses an HTML page as a browser does.
fn page(html: &str, named: impl Fn(&str) -> String) -> Vec<PagePart> {
    let mut emitter = DefaultEmitter::default();
    emitter.naively_switch_states(true);
    let words = |bytes: &[u8]| String::from_utf8(bytes.to_vec()).expect("text");
    let mut page = Vec::new();
    let mut text = String::new();
    for token in Tokenizer::new_with_emitter(html, emitter) {
        let tag = match token.expect("a token") {
            Token::String(more) => {
                text += &words(&more.value);
                continue;
            }
            Token::StartTag(tag) => {
                let attributes = tag.attributes.iter().map(|(name, value)| {
                    let (name, value) = (words(name), words(&value.value));
                    let is_address = ["href", "src"].contains(&name.as_str());
                    (name, if is_address { named(&value) } else { value })
                });
                PagePart::Tag(words(&tag.name), attributes.collect())
            }
            Token::EndTag(tag) => PagePart::Tag(format!("/{}", words(&tag.name)), Vec::new()),
            Token::Doctype(_) => continue,
            other => panic!("neither tag nor text: {other:?} in {html}"),
        };
        if !text.is_empty() {
            page.push(PagePart::Text(named(&std::mem::take(&mut text))));
        }
        page.push(tag);
    }
    assert!(text.trim().is_empty(), "there is text after the page: {text}");
    page
}

/// Checks that the mail server received exactly these mails, each with one sender and one recipient.
///
/// The commands of concurrent connections are mixed, so the check counts them.
pub(crate) fn assert_smtp_commands_match(scene: &Scene, runs: &[StoryRun]) {
    let expected = runs.iter().flat_map(|run| run.mails.iter().map(|mail| mail.to.clone()));
    let (mut expected, mut mailed): (Vec<_>, _) = (expected.collect(), scene.sink().recipients());
    expected.sort_unstable();
    mailed.sort_unstable();
    assert_eq!(mailed, expected);

    let authors: BTreeSet<_> = runs.iter().map(StoryRun::sender_address).collect();
    let (mut started, mut recipients) = (0, 0);
    for command in scene.sink().commands() {
        let line = command.strip_suffix("\r\n").expect("a line");
        match line.split([' ', ':']).next().unwrap_or_default() {
            "MAIL" => {
                started += 1;
                let author = line.strip_prefix("MAIL FROM:<").and_then(|it| it.split_once('>'));
                assert!(author.is_some_and(|(author, _)| authors.contains(author)), "{line}");
            }
            "RCPT" => {
                recipients += 1;
                let to = line.strip_prefix("RCPT TO:<").and_then(|it| it.strip_suffix('>'));
                assert!(to.is_some_and(|to| expected.iter().any(|it| it == to)), "{line}");
            }
            "EHLO" => {}
            "DATA" | "NOOP" | "RSET" | "QUIT" => assert_eq!(line.len(), 4, "{line}"),
            _ => panic!("an unexpected SMTP command: {line}"),
        }
    }
    // A mail that was started and given up may have no recipient. None has two.
    assert!(recipients <= started, "{recipients} recipients of {started} mails");
}

//! The Markdown elements that an email may have.

use std::ops::Range;

use pulldown_cmark::{Event, LinkType, Options, Parser, Tag, TagEnd};

use super::{
    Error,
    piece::{self, Kind, Piece},
    violation::{MAX_VIOLATIONS, Violation},
};
use crate::domain::{template::Template, variable};

/// Nesting of Markdown elements in an email. Rendering costs its length times its depth.
pub(super) const MAX_MARKUP_DEPTH: usize = 10;

/// Spaces, quotation marks and list marks at the beginning of a line in an email template.
const MAX_LEADING_MARKS: usize = 50;

/// Parses Markdown. Fails if a line begins with too many marks: for every line, the parser goes through all open
/// quotations and lists, which would take long.
pub(super) fn parse(markdown: &str) -> Result<Vec<Event<'_>>, Error> {
    match markdown.lines().any(|line| marks(line) > MAX_LEADING_MARKS) {
        true => Err(Error::TooDeep),
        false => Ok(Parser::new_ext(markdown, Options::empty()).collect()),
    }
}

/// Returns the number of spaces and marks before the text of a line.
fn marks(line: &str) -> usize {
    let mut text = line;
    loop {
        text = text.trim_start_matches([' ', '\t', '>']);
        let mark = text.trim_start_matches(|c: char| c.is_ascii_digit());
        match mark.strip_prefix(['-', '+', '*', '.', ')']) {
            Some(rest) if rest.is_empty() || rest.starts_with([' ', '\t']) => text = rest,
            _ => return line.len() - text.len(),
        }
    }
}

/// Returns true if a link may lead to this address: `https:`, `http:` or `mailto:`. Escaping alone would not
/// stop `javascript:`.
pub(super) fn is_safe(address: &str) -> bool {
    let starts = |prefix: &str| {
        address.get(..prefix.len()).is_some_and(|start| start.eq_ignore_ascii_case(prefix))
            && address.len() > prefix.len()
    };
    ["https://", "http://", "mailto:"].into_iter().any(starts)
        && !address.chars().any(|c| c.is_whitespace() || c.is_control())
}

/// A paragraph that is one link and nothing else. It is rendered as a button.
pub(super) struct Button<'a> {
    pub label: String,
    pub address: &'a str,
    /// The number of events that it is made of.
    pub length: usize,
}

impl<'a> Button<'a> {
    /// Returns the button that begins with the first event, if there is one.
    pub(super) fn at(events: &'a [Event<'_>]) -> Option<Self> {
        let [Event::Start(Tag::Paragraph), Event::Start(Tag::Link { dest_url, .. }), ..] = events
        else {
            return None;
        };
        let end = events.iter().position(|event| *event == Event::End(TagEnd::Link))?;
        let is_alone = events.get(end + 1) == Some(&Event::End(TagEnd::Paragraph));
        if !is_alone || !is_safe(dest_url) {
            return None;
        }
        let label = events[2..end].iter().map(|event| match event {
            Event::Text(text) | Event::Code(text) | Event::Html(text) | Event::InlineHtml(text) => {
                &**text
            }
            Event::SoftBreak | Event::HardBreak => " ",
            _ => "",
        });
        let label = label.collect::<String>().trim().to_owned();
        Some(Self { label, address: dest_url, length: end + 2 })
    }
}

/// Returns true if a secret (a link or a code) stands alone wherever the email has it.
///
/// It must be the whole text of a line, or the destination of a link that has no other text in its line. Next
/// to other text it could become part of another address, and be sent there.
///
/// The label of a link belongs to one line, even if it has breaks.
pub(super) fn stands_alone(events: &[Event<'_>], secret: &str) -> bool {
    let mut is_in_link = false;
    let ends = |event: &Event<'_>| match event {
        Event::Start(Tag::Link { .. }) => {
            is_in_link = true;
            false
        }
        Event::End(TagEnd::Link) => {
            is_in_link = false;
            false
        }
        Event::Start(tag) => !is_inline(tag.to_end()),
        Event::End(tag) => !is_inline(*tag),
        Event::HardBreak => !is_in_link,
        Event::Rule => true,
        _ => false,
    };
    events.split(ends).all(|line| {
        let (mut text, mut outside, mut links, mut is_inside) =
            (String::new(), 0, Vec::new(), false);
        for event in line {
            match event {
                Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
                    links.push(&**dest_url);
                    is_inside = true;
                }
                Event::End(TagEnd::Link | TagEnd::Image) => is_inside = false,
                Event::Text(more)
                | Event::Code(more)
                | Event::Html(more)
                | Event::InlineHtml(more) => {
                    outside += if is_inside { 0 } else { more.trim().len() };
                    text.push_str(more);
                }
                Event::SoftBreak | Event::HardBreak => text.push(' '),
                _ => {}
            }
        }
        let is_in_text = text.contains(secret);
        match (links.as_slice(), links.iter().any(|link| link.contains(secret))) {
            ([], _) => !is_in_text || text.trim() == secret,
            ([link], true) => {
                *link == secret && outside == 0 && (!is_in_text || text.trim() == secret)
            }
            (_, false) => !is_in_text,
            _ => false,
        }
    })
}

fn is_inline(tag: TagEnd) -> bool {
    matches!(
        tag,
        TagEnd::Link | TagEnd::Image | TagEnd::Emphasis | TagEnd::Strong | TagEnd::Strikethrough
    )
}

/// The placeholder for a link while the markup is checked.
const LINK: &str = "https://link.invalid/";
const VALUE: &str = "usherVALUEusher";
/// The violation of an email that is nested too deeply.
pub(super) const TOO_DEEP: &str = "expected less nesting";

/// Returns the violations in the markup of a body. `first` is the number of its first line.
///
/// The body is checked with every branch of every condition. Whatever the values are, the rendered email has no
/// other markup. The search stops after [`MAX_VIOLATIONS`].
pub(super) fn check(pieces: &[Piece<'_>], template: Template, first: usize) -> Vec<Violation> {
    let mut masked = String::new();
    for Piece { kind, inner, raw, line: _ } in pieces {
        match kind {
            Kind::Text => masked.push_str(raw),
            Kind::Variable => {
                let variable = piece::find_variable(inner, template).ok();
                let is_link = variable.is_some_and(|it| it.kind == variable::Kind::Link);
                masked.push_str(if is_link { LINK } else { VALUE });
            }
            Kind::Statement | Kind::Comment => {}
        }
        if *kind != Kind::Text {
            masked.extend(raw.chars().filter(|c| *c == '\n'));
        }
    }
    if let Some(index) = masked.lines().position(|line| marks(line) > MAX_LEADING_MARKS) {
        return vec![Violation { line: first + index, message: TOO_DEEP.to_owned() }];
    }
    let line_at = |offset: usize| first + masked[..offset].matches('\n').count();
    let (mut wrong, mut depth, mut links) = (Vec::new(), 0_usize, Vec::new());
    for (event, range) in Parser::new_ext(&masked, Options::empty()).into_offset_iter() {
        // Finding the number of a line reads all text before it. So the search itself must end, not only the
        // list.
        if wrong.len() == MAX_VIOLATIONS {
            return wrong;
        }
        depth = match &event {
            Event::Start(_) => depth + 1,
            Event::End(_) => depth.saturating_sub(1),
            _ => depth,
        };
        if let Event::Start(Tag::Link { .. } | Tag::Image { .. }) = &event {
            links.push(range.clone());
        }
        let message = match &event {
            Event::Start(Tag::Link { dest_url, link_type, .. }) => {
                let email = *link_type == LinkType::Email;
                check_destination(dest_url, email)
            }
            Event::Html(_) | Event::InlineHtml(_) | Event::Start(Tag::HtmlBlock) => {
                Some("HTML is not allowed: write Markdown, and `\\<` for a `<`")
            }
            Event::Code(_) | Event::Start(Tag::CodeBlock(_)) => Some(
                "code is not allowed: remove the backticks, or the four spaces at the beginning of the line",
            ),
            Event::Start(Tag::Image { .. }) => Some("pictures are not allowed"),
            // A quotation in a sample adds a level, and so do the items of a list.
            Event::Start(_) if depth >= MAX_MARKUP_DEPTH => Some(TOO_DEEP),
            Event::Text(_) if is_unclosed_emphasis(&masked, range.clone()) => {
                Some("`**` or `__` is not closed")
            }
            _ => None,
        };
        if let Some(message) = message {
            wrong.push(Violation { line: line_at(range.start), message: message.to_owned() });
        }
    }
    for (at, _) in masked.match_indices("](") {
        let is_escaped = masked[..at].ends_with('\\');
        if wrong.len() == MAX_VIOLATIONS {
            break;
        }
        if !is_escaped && !links.iter().any(|link| link.contains(&at)) {
            let message = "a link is not complete: expected `[label](destination)`".to_owned();
            wrong.push(Violation { line: line_at(at), message });
        }
    }
    wrong
}

/// Returns true if a text has a mark of emphasis without its counterpart. Markdown shows such a mark as text.
fn is_unclosed_emphasis(masked: &str, text: Range<usize>) -> bool {
    let begins = |mark: &str| masked[text.start..].starts_with(mark);
    let is_escaped = masked[..text.start].ends_with('\\');
    !is_escaped
        && ["**", "__"].iter().any(|mark| begins(mark) || masked[text.clone()].contains(mark))
}

fn check_destination(destination: &str, is_email: bool) -> Option<&'static str> {
    if destination.is_empty() {
        Some("a link needs a destination")
    } else if destination == LINK || is_email {
        None
    } else if destination.contains(LINK) || destination.contains(VALUE) {
        Some("expected a destination that is a variable with a link, or one without variables")
    } else if is_safe(destination) {
        None
    } else {
        Some("expected a destination that begins with https://, http:// or mailto:")
    }
}

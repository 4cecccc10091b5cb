//! Checks an operator's messages against the English ones.

use std::{borrow::Cow, collections::BTreeSet, path::Path};

use fluent_syntax::{ast::Entry, parser::parse_runtime};

use crate::{
    Problem,
    english::{ORIGINALS, Original},
    folder::LANGUAGE,
    language::plural_forms,
    outline::Outline,
};

/// The size of one message in a language's folder.
const MAX_MESSAGE_BYTES: usize = 16 << 10;
/// Opening braces and parentheses in one message. The parser recurses at each.
const MAX_BRACKETS: usize = 80;
/// Characters of a text in `language.ftl`. These texts become variables of emails.
const MAX_PHRASE_CHARS: usize = 300;

/// The plural categories of CLDR.
const PLURAL_FORMS: [&str; 6] = ["zero", "one", "two", "few", "many", "other"];
/// The values of the messages in `language.ftl` that are settings.
const CHOICES: [[&str; 2]; 3] = [["ltr", "rtl"], [",", ";"], ["yes", "no"]];

/// A fault in a message.
struct Fault {
    /// The position within the message, in bytes.
    offset: usize,
    explanation: String,
}

impl Fault {
    fn new(explanation: impl Into<String>) -> Self {
        Self { offset: 0, explanation: explanation.into() }
    }

    /// Returns a fault at the first occurrence of `word` in the message.
    fn at(source: &str, word: &str, explanation: String) -> Self {
        Self { offset: source.find(word).unwrap_or_default(), explanation }
    }
}

/// Returns the text of a file without its faulty messages, and adds a problem for each of them.
///
/// `seen` has the messages of the folder so far. A message may be in any file, because a release can move it.
pub(crate) fn usable_messages(
    tag: &str,
    file: &Path,
    text: &str,
    seen: &mut BTreeSet<String>,
    problems: &mut Vec<Problem>,
) -> String {
    let mut usable = String::new();
    let forms = plural_forms(tag);
    for (line, source) in entries(text) {
        let checked = check_entry(&source, seen);
        if checked.is_ok() {
            usable.push_str(&source);
        }
        // A plural form that never matches is a problem, but the other forms of its message stay in use.
        if let Err(fault) = checked.and_then(|outline| check_forms(&source, &outline, &forms)) {
            let before = source.trim_end().bytes().take(fault.offset);
            let line = Some(line + before.filter(|byte| *byte == b'\n').count());
            problems.push(Problem { file: file.to_owned(), line, message: fault.explanation });
        }
    }
    usable
}

/// Splits a file into messages, each with its first line. So an unclosed brace cannot affect the next message.
fn entries(text: &str) -> Vec<(usize, String)> {
    let mut entries: Vec<(usize, String)> = Vec::new();
    for (index, line) in text.lines().enumerate() {
        let line = if line.starts_with('#') || line.trim().is_empty() { "" } else { line };
        // Fluent would append an indented message to the text above it.
        let id = line.split_once('=').map(|(id, _)| id.trim());
        let is_message = id.is_some_and(|id| ORIGINALS.contains_key(id));
        let line = if is_message { line.trim_start() } else { line };
        let line = &*with_plain_indent(line);
        let continues =
            line.chars().next().is_none_or(|c| c.is_whitespace() || "{}[*.".contains(c));
        match entries.last_mut() {
            Some((_, source)) if continues => source.extend([line, "\n"]),
            None if line.is_empty() => {}
            _ => entries.push((index + 1, format!("{line}\n"))),
        }
    }
    entries
}

/// Indents an attribute, a variant or a closing brace with plain spaces.
///
/// Text that is copied from a web page has no-break spaces there. Fluent would take the line for text.
fn with_plain_indent(line: &str) -> Cow<'_, str> {
    let rest = line.trim_start_matches([' ', '\u{a0}']);
    let indent = &line[..line.len() - rest.len()];
    if indent.is_ascii() || !rest.starts_with(['.', '[', '*', '}']) {
        return line.into();
    }
    (indent.replace('\u{a0}', " ") + rest).into()
}

fn check_entry(source: &str, seen: &mut BTreeSet<String>) -> Result<Outline, Fault> {
    if source.len() > MAX_MESSAGE_BYTES || source.matches(['{', '(']).count() > MAX_BRACKETS {
        return Err(Fault::new(format!(
            "a message has at most {MAX_MESSAGE_BYTES} bytes and {MAX_BRACKETS} pairs of brackets"
        )));
    }
    if let Some(offset) = source.find('\t') {
        return Err(Fault { offset, explanation: "use spaces instead of tabs".to_owned() });
    }
    check_escapes(source)?;
    let resource = parse_runtime(source).map_err(|(_, errors)| {
        let offset = errors[0].pos.start;
        let message = format!("syntax error: {}", errors[0]);
        Fault { offset, explanation: kernel::name_invisible(&message, source, offset) }
    })?;
    let [Entry::Message(message)] = resource.body.as_slice() else {
        return Err(Fault::new("terms are not supported. Write the word in each message"));
    };
    let id = message.id.name;
    let original = ORIGINALS.get(id).ok_or_else(|| Fault::new(format!("unknown message {id}")))?;
    let outline = Outline::of(message);
    check_names(source, &outline, &original.outline)?;
    for text in &outline.texts {
        check_text(text, original)?;
        check_markup(source, text, &original.outline)?;
    }
    if !seen.insert(id.to_owned()) {
        return Err(Fault::new(format!("{id} is already defined")));
    }
    Ok(outline)
}

fn check_forms(source: &str, outline: &Outline, forms: &BTreeSet<String>) -> Result<(), Fault> {
    let Some(form) = outline.selected_forms.difference(forms).next() else { return Ok(()) };
    let explanation = format!(
        "the plural form {form} never matches in this language. Delete it, or name a number, as in [2]"
    );
    Err(Fault::at(source, &format!("[{form}]"), explanation))
}

/// Refuses an escape that ends early at a non-ASCII character, such as `\uä`. The parser would panic.
fn check_escapes(source: &str) -> Result<(), Fault> {
    for (escape, digits) in [("\\u", 4), ("\\U", 6)] {
        for (offset, _) in source.match_indices(escape) {
            let mut code = source[offset + escape.len()..].chars().take(digits);
            if code.find(|c| !c.is_ascii_hexdigit()).is_some_and(|c| !c.is_ascii()) {
                let explanation = format!("{escape} takes {digits} hexadecimal digits");
                return Err(Fault { offset, explanation });
            }
        }
    }
    Ok(())
}

fn check_names(source: &str, outline: &Outline, english: &Outline) -> Result<(), Fault> {
    if outline.has_unsupported_syntax {
        return Err(Fault::new(
            "braces take a variable or a quoted text. Terms and functions are not supported",
        ));
    }
    if let Some(id) = outline.ids.difference(&english.ids).next() {
        let attribute = id.trim_start_matches(|c: char| c != '.');
        return Err(Fault::at(source, attribute, format!("unknown message {id}")));
    }
    if let Some(name) = outline.variables.difference(&english.variables).next() {
        let known: Vec<String> = english.variables.iter().map(|it| format!("${it}")).collect();
        let known = if known.is_empty() { "none".to_owned() } else { known.join(", ") };
        let explanation = format!("unknown variable ${name}. This message has {known}");
        return Err(Fault::at(source, &format!("${name}"), explanation));
    }
    // Other references could form a cycle, or multiply a text.
    if let Some(id) = outline.references.difference(&english.references).next() {
        let explanation = format!("this message cannot include {id}. A variable begins with $");
        return Err(Fault::at(source, id, explanation));
    }
    if let Some(form) = outline.plural_forms.iter().find(|it| !PLURAL_FORMS.contains(&it.as_str()))
    {
        let explanation = format!("unknown plural form {form}. Use {}", PLURAL_FORMS.join(", "));
        return Err(Fault::at(source, &format!("[{form}]"), explanation));
    }
    Ok(())
}

fn check_text(text: &str, original: &Original) -> Result<(), Fault> {
    if text.contains(|c: char| c.is_control() && c != '\n') {
        return Err(Fault::new("the text has a control character"));
    }
    if original.part != LANGUAGE {
        return Ok(());
    }
    if text.contains('\n') || text.chars().count() > MAX_PHRASE_CHARS {
        return Err(Fault::new(format!("write one line of at most {MAX_PHRASE_CHARS} characters")));
    }
    for choices in CHOICES {
        let is_setting = original.outline.texts.iter().all(|it| choices.contains(&it.as_str()));
        if is_setting && !choices.contains(&text) {
            return Err(Fault::new(format!("write `{}`", choices.join("` or `"))));
        }
    }
    Ok(())
}

/// Allows only the tags of the English message, exactly as they are there. Pages show some messages as HTML.
fn check_markup(source: &str, text: &str, english: &Outline) -> Result<(), Fault> {
    let allowed: Vec<&str> = english.texts.iter().flat_map(|it| tags(it)).collect();
    let mut expected_ends: Vec<String> = Vec::new();
    for tag in tags(text) {
        if !tag.ends_with('>') || !allowed.contains(&tag) {
            let explanation = "this markup is not in the English message".to_owned();
            return Err(Fault::at(source, tag, explanation));
        }
        let end = format!("</{}>", tag.split(['<', ' ', '>']).nth(1).unwrap_or_default());
        if allowed.contains(&end.as_str()) {
            expected_ends.push(end);
        } else if tag.starts_with("</") && expected_ends.pop().as_deref() != Some(tag) {
            return Err(Fault::at(source, tag, format!("{tag} has no opening tag")));
        }
    }
    match expected_ends.pop() {
        Some(end) => Err(Fault::new(format!("{end} is missing"))),
        None => Ok(()),
    }
}

/// Returns the text from each `<` to the next `>`, or to the end.
fn tags(text: &str) -> impl Iterator<Item = &str> {
    text.match_indices('<').filter_map(move |(at, _)| text[at..].split_inclusive('>').next())
}

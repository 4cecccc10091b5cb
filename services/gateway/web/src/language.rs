//! Translation (i18n): the texts of the pages, in the reader's language.
//!
//! `messages/` has one file for each language, in the syntax of Project Fluent. Templates and handlers name a
//! message by its identifier. A test checks that each one exists in every language.
//!
//! The language of a request is known everywhere in its task ([`follow_reader`]), as in most web frameworks.
//! REST endpoints always answer in English.

use std::{cell::Cell, collections::BTreeMap, sync::LazyLock};

use askama::filters::escape;
use axum::{
    extract::Request,
    http::{
        HeaderMap, HeaderValue,
        header::{ACCEPT_LANGUAGE, SET_COOKIE},
    },
    response::Response,
};
use fluent_bundle::{FluentArgs, FluentResource, concurrent::FluentBundle};
use kernel::Time;

use crate::{escape::Isolating, http::cookies, request_context};

/// A language in which the pages exist.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Language {
    #[default]
    English,
    German,
}

/// The languages of the pages, each with its tag and its own name for itself.
pub const NAMES: &[(&str, &str)] = &[("en", "English"), ("de", "Deutsch")];

tokio::task_local! {
    /// The language of the person who sent the request.
    static READER: Cell<Language>;
    /// The language that the person has chosen, in their account or with the switch. It goes before the other.
    static CHOICE: Cell<Option<Language>>;
}

static ENGLISH: LazyLock<Messages> = LazyLock::new(|| read(Language::English));
static GERMAN: LazyLock<Messages> = LazyLock::new(|| read(Language::German));

type Messages = FluentBundle<FluentResource>;

impl Language {
    const ALL: [Self; 2] = [Self::English, Self::German];

    /// The language tag (BCP 47).
    fn tag(self) -> &'static str {
        match self {
            Self::English => "en",
            Self::German => "de",
        }
    }

    /// Finds the language of a tag, whatever its region: `de-AT` is German.
    fn of_tag(tag: &str) -> Option<Self> {
        // At the end of a link, the punctuation of a sentence may follow.
        let primary = tag.trim().split(|c: char| !c.is_ascii_alphabetic()).next()?;
        Self::ALL.into_iter().find(|language| primary.eq_ignore_ascii_case(language.tag()))
    }

    /// Finds the language that a browser prefers (RFC 9110, section 12.5.4); English if it names none that
    /// the pages have.
    fn preferred(headers: &HeaderMap) -> Self {
        let lists = headers.get_all(ACCEPT_LANGUAGE).iter().filter_map(|list| list.to_str().ok());
        let choices = lists.flat_map(|list| list.split(',')).filter_map(|choice| {
            let (tag, weight) = choice.split_once(';').unwrap_or((choice, "q=1"));
            let weight: f32 = weight.trim().strip_prefix("q=")?.parse().ok()?;
            Some((Self::of_tag(tag)?, weight)).filter(|(_, weight)| *weight > 0.0)
        });
        // The first of equally good choices counts.
        let best = choices.reduce(|best, next| if next.1 > best.1 { next } else { best });
        best.map(|(language, _)| language).unwrap_or_default()
    }

    /// The language of the current request; English outside a request.
    fn current() -> Self {
        let choice = CHOICE.try_with(Cell::get).ok().flatten();
        choice.or(READER.try_with(Cell::get).ok()).unwrap_or_default()
    }

    fn messages(self) -> &'static Messages {
        match self {
            Self::English => &ENGLISH,
            Self::German => &GERMAN,
        }
    }
}

/// Reads the messages of a language. They are part of the program, and a test reads them too.
fn read(language: Language) -> Messages {
    let text = match language {
        Language::English => include_str!("../../messages/en.ftl"),
        Language::German => include_str!("../../messages/de.ftl"),
    };
    let tag = language.tag().parse().unwrap_or_default();
    let mut messages = FluentBundle::new_concurrent(vec![tag]);
    // Fluent would mark every value. Only those that are written from right to left need it.
    messages.set_use_isolating(false);
    // What could be read is used, even if there are errors.
    let resource = FluentResource::try_new(text.to_owned()).unwrap_or_else(|(read, _)| read);
    messages.add_resource_overriding(resource);
    messages
}

/// The cookie that keeps the language of an email for an hour, while the person goes on from page to page.
const COOKIE: &str = "usher_language";
/// The cookie that keeps the choice with the switch.
pub const CHOICE_COOKIE: &str = "usher_chosen_language";

/// A middleware that finds out the language of the person. Every page of the request is written in it.
///
/// The first of these counts:
///
/// 1. the language of their account ([`follow_account`]);
/// 2. their choice with the switch at this browser;
/// 3. the language of the email that they come from ([`follow_mail`], or `?language=` in the link);
/// 4. the language that the browser prefers.
pub(crate) async fn follow_reader(
    request: Request,
    next: impl AsyncFnOnce(Request) -> Response,
) -> Response {
    let choice = cookies::read(request.headers(), CHOICE_COOKIE).and_then(Language::of_tag);
    let kept = cookies::read(request.headers(), COOKIE).and_then(Language::of_tag);
    let before = kept.unwrap_or_else(|| Language::preferred(request.headers()));
    let parameters = request.uri().query().unwrap_or_default().split('&');
    let mut linked = parameters.filter_map(|it| it.strip_prefix("language="));
    let linked = linked.next().and_then(Language::of_tag).unwrap_or(before);
    let answer = async {
        let mut answer = next(request).await;
        if READER.with(Cell::get) != before && CHOICE.with(Cell::get).is_none() {
            let cookie =
                format!("{COOKIE}={}; Path=/; Max-Age=3600; HttpOnly; SameSite=Lax", tag());
            answer.headers_mut().extend(HeaderValue::from_str(&cookie).map(|it| (SET_COOKIE, it)));
        }
        answer
    };
    READER.scope(Cell::new(linked), CHOICE.scope(Cell::new(choice), answer)).await
}

/// Changes to the language of the signed-in person's account, if the pages exist in it.
pub(crate) fn follow_account(locale: &str) {
    if let Some(language) = Language::of_tag(locale) {
        let _ = CHOICE.try_with(|choice| choice.set(Some(language)));
    }
}

/// Changes to the language of the email whose link the person has opened.
///
/// English changes nothing, because emails are also in English if nobody knows the person's language.
pub fn follow_mail(locale: &str) {
    if let Some(language) = Language::of_tag(locale).filter(|it| *it != Language::English) {
        let _ = READER.try_with(|reader| reader.set(language));
    }
}

/// Changes to the first of these languages in which the pages exist. An application names them, separated by
/// spaces (`ui_locales` of OpenID Connect).
pub fn follow_application(locales: &str) {
    if let Some(language) = locales.split(' ').find_map(Language::of_tag) {
        let _ = READER.try_with(|reader| reader.set(language));
    }
}

/// Returns true if the pages exist in the language of a tag.
pub fn has_pages(locale: &str) -> bool {
    Language::of_tag(locale).is_some()
}

/// The language of a request, for a body that is written after its handler has returned.
#[derive(Clone, Copy)]
pub struct Reader(Language);

impl Reader {
    /// Returns the language of the current request.
    pub fn current() -> Self {
        Self(Language::current())
    }

    /// Lets `write` use the messages of this language.
    pub fn scope<T>(self, write: impl FnOnce() -> T) -> T {
        READER.sync_scope(Cell::new(self.0), write)
    }
}

/// Returns the tag of the current language (BCP 47).
pub fn tag() -> &'static str {
    Language::current().tag()
}

/// Returns a message in the reader's language. `id.name` names an attribute of the message.
pub fn translate(id: &str) -> String {
    find(id, &FluentArgs::new()).unwrap_or_else(|| id.to_owned())
}

/// Returns a message with one variable.
pub fn translate_with(id: &str, name: &str, value: &str) -> String {
    let mut values = FluentArgs::new();
    values.set(name, kernel::isolate(value));
    find(id, &values).unwrap_or_else(|| id.to_owned())
}

/// Returns a message with any number of variables.
pub fn translate_with_all(id: &str, values: &BTreeMap<String, String>) -> String {
    let values = values.iter().map(|(name, value)| (name.as_str(), kernel::isolate(value)));
    find(id, &values.collect()).unwrap_or_else(|| id.to_owned())
}

/// Returns a message whose words depend on the variable `count`.
pub fn translate_count(id: &str, count: usize) -> String {
    let mut values = FluentArgs::new();
    values.set("count", count);
    find(id, &values).unwrap_or_else(|| id.to_owned())
}

/// Returns a message whose variable `count` is a number of the API. Templates pass it by reference.
pub fn counted(id: &str, count: &i32) -> String {
    translate_count(id, usize::try_from(*count).unwrap_or_default())
}

/// Returns a message that contains markup, with one variable. The value is escaped; the message is safe.
pub fn markup(id: &str, name: &str, value: &str) -> String {
    markup_with(id, 1, &[(name, value)])
}

/// Returns a message that contains markup, with the variable `count` and others. Their values are escaped.
pub fn markup_with(id: &str, count: usize, values: &[(&str, &str)]) -> String {
    let mut escaped = FluentArgs::new();
    escaped.set("count", count);
    for (name, value) in values {
        let text = escape(value, Isolating).map(|text| text.to_string()).unwrap_or_default();
        escaped.set(*name, text);
    }
    find(id, &escaped).unwrap_or_else(|| id.to_owned())
}

/// Returns a message if it exists.
pub fn find_message(id: &str) -> Option<String> {
    find(id, &FluentArgs::new())
}

fn find(id: &str, values: &FluentArgs<'_>) -> Option<String> {
    let messages = Language::current().messages();
    let (id, attribute) = id.split_once('.').map_or((id, None), |(id, it)| (id, Some(it)));
    let message = messages.get_message(id)?;
    let pattern = match attribute {
        Some(name) => message.get_attribute(name)?.value(),
        None => message.value()?,
    };
    Some(messages.format_pattern(pattern, Some(values), &mut Vec::new()).into_owned())
}

/// Writes a date in the reader's language and time zone.
pub fn date(time: &Time) -> String {
    kernel::write_date(time, request_context::time_zone(), tag())
}

/// Writes the time of a day in the reader's language.
pub fn time(time: &Time) -> String {
    kernel::write_time(time, request_context::time_zone(), tag())
}

/// Writes a date with its time in the reader's language.
pub fn date_and_time(time: &Time) -> String {
    kernel::write_date_and_time(time, request_context::time_zone(), tag())
}

/// Returns the name of a role for people. The display name of a built-in role is its key, and each language
/// has a word for it.
pub fn role_name(display_name: &str) -> String {
    kernel::role_name(display_name, tag()).to_owned()
}

/// Returns the names of the roles with these display names, as a list.
pub fn role_list(display_names: &[String]) -> String {
    let names = display_names.iter().map(|it| kernel::isolate(&role_name(it)).into_owned());
    names.collect::<Vec<_>>().join(", ")
}

/// Returns the name of an application's role with this display name.
pub fn application_role_name(display_name: &str) -> String {
    kernel::application_role_name(display_name, tag()).to_owned()
}

/// Returns the names of an application's roles with these display names, as a list.
pub fn application_role_list(display_names: &[String]) -> String {
    role_list(&display_names.iter().map(|it| application_role_name(it)).collect::<Vec<_>>())
}

#[cfg(test)]
mod tests {
    use std::{
        collections::{BTreeMap, BTreeSet},
        path::Path,
    };

    use axum::http::HeaderValue;

    use super::*;

    #[test]
    fn a_browser_gets_the_best_language_that_it_accepts() {
        for (accepted, expected) in [
            ("de-AT,de;q=0.9,en;q=0.8", Language::German),
            ("en-GB,de", Language::English),
            ("fr, de;q=0.3, en;q=0.5", Language::English),
            ("fr, DE;q=0.3", Language::German),
            ("de;q=0", Language::English),
            ("fr", Language::English),
            ("de;q=x, \"", Language::English),
        ] {
            let mut headers = HeaderMap::new();
            headers.insert(ACCEPT_LANGUAGE, HeaderValue::from_str(accepted).unwrap());
            assert_eq!(Language::preferred(&headers), expected, "{accepted}");
        }
        assert_eq!(Language::preferred(&HeaderMap::new()), Language::English);
    }

    #[test]
    fn a_value_cannot_bring_markup_into_a_page() {
        let sentence = markup("signed-in-as", "person", "<b>Ada</b>");
        assert_eq!(sentence, "You are signed in as <strong>&#60;b&#62;Ada&#60;/b&#62;</strong>.");
    }

    /// Returns each message and attribute of a language, with the names of its variables.
    fn variables(text: &str) -> BTreeMap<String, BTreeSet<String>> {
        let (mut found, mut id): (BTreeMap<_, BTreeSet<String>>, _) = Default::default();
        for line in text.lines().filter(|line| !line.starts_with('#') && !line.is_empty()) {
            let name = line.split(" =").next().unwrap_or_default();
            if !line.starts_with(' ') {
                id = name.to_owned();
            }
            let key = match line.trim().strip_prefix('.').filter(|_| line.starts_with(' ')) {
                Some(rest) => format!("{id}.{}", rest.split(" =").next().unwrap_or_default()),
                None => id.clone(),
            };
            let used = line.split('$').skip(1).map(|rest| {
                rest.chars().take_while(|c| c.is_ascii_alphanumeric()).collect::<String>()
            });
            found.entry(key).or_default().extend(used);
        }
        found
    }

    /// Reads all templates and handlers, without their tests.
    fn read_all(folder: &Path, text: &mut String) {
        for entry in std::fs::read_dir(folder).unwrap() {
            let path = entry.unwrap().path();
            if path.ends_with("src/tests") {
                continue;
            }
            if path.is_dir() {
                read_all(&path, text);
            } else {
                let file = std::fs::read_to_string(&path).unwrap();
                text.push_str(file.split("#[cfg(test)]").next().unwrap());
            }
        }
    }

    /// Returns the identifiers that the code gives to a function of this module.
    fn named(text: &str) -> BTreeSet<&str> {
        let mut found = BTreeSet::new();
        for function in
            ["translate(", "translate_with(", "translate_count(", "markup(", "markup_with("]
        {
            for (at, call) in text.match_indices(function) {
                let is_longer_name =
                    text[..at].ends_with(|c: char| c.is_alphanumeric() || c == '_');
                let first = text[at + call.len()..].trim_start().strip_prefix('"');
                let id = first.filter(|_| !is_longer_name).and_then(|rest| rest.split('"').next());
                found.extend(id);
            }
        }
        found
    }

    #[test]
    fn every_message_exists_in_every_language_and_is_used() {
        let english = variables(include_str!("../../messages/en.ftl"));
        let german = variables(include_str!("../../messages/de.ftl"));
        assert_eq!(english, german, "both languages have the same messages and variables");
        for language in Language::ALL {
            for id in english.keys() {
                let text = READER.sync_scope(Cell::new(language), || find_message(id));
                assert!(text.is_some_and(|text| !text.is_empty()), "{language:?}: {id}");
            }
        }
        let mut text = String::new();
        for folder in ["../templates", "src", "../pages/src", "../src"] {
            read_all(&Path::new(env!("CARGO_MANIFEST_DIR")).join(folder), &mut text);
        }
        let missing: Vec<_> =
            named(&text).into_iter().filter(|id| !english.contains_key(*id)).collect();
        assert!(missing.is_empty(), "no such message: {missing:?}");
        let is_used = |id: &str| {
            let id = id.split('.').next().unwrap_or_default();
            // The reason of a problem names its message. So do the keys of permissions, roles and emails, and
            // the actions in the audit log.
            [
                "problem-",
                "permission-",
                "role-about-",
                "history-",
                "mail-template-",
                "mail-field-",
                "noun-",
                "scope-",
                "delivery-why-",
                "mail-reason-",
            ]
            .iter()
            .any(|it| id.starts_with(it))
                || text.contains(&format!("\"{id}\""))
        };
        let unused: Vec<_> = english.keys().filter(|id| !is_used(id)).collect();
        assert!(unused.is_empty(), "nobody says {unused:?}");
    }
}

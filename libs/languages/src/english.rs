//! The built-in English texts, which define what other languages may have.

use std::{collections::BTreeMap, sync::LazyLock};

use fluent_syntax::{ast::Entry, parser::parse};

use crate::{
    built_in::{FOLDERS, built_in_files},
    folder::{CONSOLE, PARTS},
    outline::Outline,
};

/// The tag of the language that has every text.
pub const ENGLISH: &str = "en";

/// An English message.
pub(crate) struct Original {
    /// The name of its file.
    pub part: &'static str,
    /// Its variables include those that only its comment names.
    pub outline: Outline,
}

pub(crate) static ORIGINALS: LazyLock<BTreeMap<&'static str, Original>> = LazyLock::new(|| {
    let mut originals = BTreeMap::new();
    for (part, text) in built_in_files(ENGLISH).into_iter().filter(|it| PARTS.contains(&it.0)) {
        for entry in parse(text).unwrap_or_else(|(read, _)| read).body {
            let Entry::Message(message) = entry else { continue };
            let mut outline = Outline::of(&message);
            let comment = message.comment.map(|it| it.content.join(" ")).unwrap_or_default();
            for rest in comment.split('$').skip(1) {
                let name = rest.chars().take_while(|c| c.is_ascii_alphanumeric() || *c == '_');
                outline.variables.insert(name.collect());
            }
            originals.insert(message.id.name, Original { part, outline });
        }
    }
    originals
});

/// Returns true if a message, or an attribute (`id.name`), belongs to the administrators' console.
pub fn is_console_message(id: &str) -> bool {
    let id = id.split('.').next().unwrap_or_default();
    ORIGINALS.get(id).is_some_and(|it| it.part == CONSOLE)
}

/// Returns the names of all emails.
pub(crate) fn email_names() -> Vec<&'static str> {
    let english = FOLDERS.iter().filter(|it| it.tag == ENGLISH);
    english.flat_map(|it| &it.emails).map(|it| it.name.as_str()).collect()
}

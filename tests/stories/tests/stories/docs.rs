//! The manual: its links, its tutorial, and the reference pages that are generated from the code.

mod change_feed;
mod limits;
mod links;
mod reference;
mod tutorial;

use std::{fs, path::Path};

use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag};

/// The line below the title of a generated page.
const GENERATED: &str = "This page is generated from the code. `UPDATE_DOCS=1 cargo xtask test -- reference` rewrites it.";

fn root() -> &'static Path {
    Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../.."))
}

fn read(path: &str) -> String {
    fs::read_to_string(root().join(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
}

/// Returns the paths of all files in a folder of the repository and below it, sorted.
fn files(folder: &str) -> Vec<String> {
    let mut found = Vec::new();
    for entry in fs::read_dir(root().join(folder)).expect("a folder").flatten() {
        let path = format!("{folder}/{}", entry.file_name().to_string_lossy());
        if !entry.path().is_dir() {
            found.push(path);
        } else if entry.file_name() != "node_modules" {
            found.extend(files(&path));
        }
    }
    found.sort();
    found
}

/// Returns the language and the text of each code block.
fn code_blocks(page: &str) -> Vec<(String, String)> {
    let events: Vec<_> = Parser::new(page).collect();
    let blocks = events.windows(2).filter_map(|pair| match pair {
        [Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(language))), Event::Text(text)] => {
            Some((language.to_string(), text.to_string()))
        }
        _ => None,
    });
    blocks.collect()
}

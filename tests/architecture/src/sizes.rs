//! Rule: source files are short enough to read in one go, and the folders of the large services fit on a screen.

use std::{
    collections::{BTreeMap, BTreeSet},
    path::Path,
};

use crate::source::Source;

const MOST_LINES: usize = 400;
const MOST_ENTRIES: usize = 32;

/// Returns the files of services and libraries with more than 400 lines. Lines of tests do not count.
#[must_use]
pub fn too_long(sources: &[Source]) -> Vec<String> {
    sources
        .iter()
        .filter(|source| source.place().is_some() && source.code_lines > MOST_LINES)
        .map(|source| {
            format!(
                "{}: {} lines without its tests, of {MOST_LINES} at most",
                source.path, source.code_lines
            )
        })
        .collect()
}

/// Returns the folders of the identity and organisation services with more than 32 source files and subfolders.
#[must_use]
pub fn too_full(sources: &[Source]) -> Vec<String> {
    let is_grouped = |it: &&Source| matches!(it.place(), Some((_, "identity" | "organisation", _)));
    let mut folders = BTreeMap::<&Path, BTreeSet<&Path>>::new();
    for entry in sources.iter().filter(is_grouped).flat_map(|it| Path::new(&it.path).ancestors()) {
        if let Some(folder) = entry.parent() {
            folders.entry(folder).or_default().insert(entry);
        }
    }
    folders
        .iter()
        .filter(|(_, entries)| entries.len() > MOST_ENTRIES)
        .map(|(folder, entries)| format!("{}: {} entries", folder.display(), entries.len()))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_full_folder_is_found() {
        let files =
            Vec::from_iter((0..33).map(|n| file(&format!("services/identity/src/m{n}/a.rs"), 1)));
        assert_eq!(too_full(&files), ["services/identity/src: 33 entries"]);
        assert_eq!(too_full(&files[1..]), [""; 0]);
    }

    fn file(path: &str, lines: usize) -> Source {
        let tests = "#[cfg(test)]\nmod tests {\n\n\n}\n";
        Source::parse(path, &("\n".repeat(lines) + tests))
    }

    #[test]
    fn a_long_file_is_found_and_its_tests_do_not_count() {
        assert_eq!(
            too_long(&[
                file("services/identity/src/grpc.rs", 400),
                file("libs/bus/src/lib.rs", 401),
                file("tests/xtask/src/main.rs", 500),
                file("services/gateway/pages/src/home.rs", 402),
            ]),
            [
                "libs/bus/src/lib.rs: 401 lines without its tests, of 400 at most",
                "services/gateway/pages/src/home.rs: 402 lines without its tests, of 400 at most"
            ]
        );
    }
}

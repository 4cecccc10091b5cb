//! The hand-written manual stays short enough to read. Words count as for `wc -w`, with code and tables.

use super::{files, read};

const MAX_PAGE_WORDS: usize = 1_500;

/// Returns true if the line below the title says that the page is generated.
fn is_generated(text: &str) -> bool {
    text.lines().nth(2).is_some_and(|line| line.starts_with("This page is generated"))
}

#[test]
fn hand_written_pages_keep_their_word_limits() {
    let pages = files("docs").into_iter().filter(|path| path.ends_with(".md"));
    for page in pages.chain(["README.md".to_owned()]) {
        let text = read(&page);
        if !is_generated(&text) {
            let words = text.split_whitespace().count();
            assert!(words <= MAX_PAGE_WORDS, "{page} has {words} words, over {MAX_PAGE_WORDS}");
        }
    }
}

//! The generated pages of the manual.

use std::{env, fs, path::Path};

/// Checks that a page below `docs/` has exactly this content. With `UPDATE_DOCS=1`, writes the page instead.
pub fn assert_generated(page: &str, content: &str) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs").join(page);
    if env::var_os("UPDATE_DOCS").is_some() {
        fs::write(&path, content).expect("the page can be written");
    }
    let found = fs::read_to_string(&path).unwrap_or_default();
    assert!(
        found == content,
        "docs/{page} is out of date: run `UPDATE_DOCS=1 cargo xtask test -- reference`. The first difference: {:?}",
        found.lines().zip(content.lines()).find(|(found, expected)| found != expected),
    );
}

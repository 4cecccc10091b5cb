//! Rule: the upgrade gate has only the features of the version that is not released yet, and no code serves a running
//! release before the last one.
//!
//! Only the last release runs beside this version. If it handles a feature, nothing is left to wait for.

use std::{path::Path, process::Command};

use crate::source::Source;

const GATE: &str = "libs/db/src/migration/older.rs";

/// Returns the rows of the gate whose `Version(MAJOR, MINOR)` is before `version`, this version's major and minor.
///
/// # Panics
///
/// The gate's file is missing.
#[must_use]
pub fn expired_rows(sources: &[Source], version: (u16, u16)) -> Vec<String> {
    let gate = sources.iter().find(|source| source.path == GATE).expect(GATE);
    let mut violations = Vec::new();
    for tokens in gate.code.windows(5) {
        if tokens[0].text == "Version"
            && let Ok(major) = tokens[2].literal.parse()
            && let Ok(minor) = tokens[4].literal.parse()
            && (major, minor) < version
        {
            violations.push(format!("{GATE}:{}: {major}.{minor} is released", tokens[0].line));
        }
    }
    violations
}

/// Returns each comment like `Serves 0.6: …` in the product, as `PATH:LINE:Serves MAJOR.MINOR:`.
///
/// # Panics
///
/// `grep` fails.
#[must_use]
pub fn marks(root: &Path) -> String {
    let mut grep = Command::new("grep");
    grep.args(["-rnoIE", r"Serves [0-9]+\.[0-9]+:", "deploy", "libs", "proto", "services"]);
    let output = grep.current_dir(root).output().expect("grep starts");
    assert!(output.stderr.is_empty(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).into_owned()
}

/// Returns the [`marks`] that name another release than the one before `version`.
#[must_use]
pub fn expired_marks(marks: &str, (major, minor): (u16, u16)) -> Vec<String> {
    let current = format!("Serves {major}.{}:", minor - 1);
    marks.lines().filter(|mark| !mark.ends_with(&current)).map(str::to_owned).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mark_expires_when_its_release_is_no_longer_the_last() {
        let marks = "libs/a.rs:3:Serves 0.9:\n";
        assert_eq!(expired_marks(marks, (0, 10)), [""; 0]);
        assert_eq!(expired_marks(marks, (0, 11)), [marks.trim()]);
    }

    #[test]
    fn a_row_expires_with_the_next_version() {
        let text = "fn first_version(self) -> Version { match self {\n\
                    Self::Old | Self::Older => Version(0, 9),\n\
                    Self::New => Version(0, 10),\n\
                    } }\n";
        let expired = |version| expired_rows(&[Source::parse(GATE, text)], version);
        assert_eq!(expired((0, 9)), [""; 0]);
        assert_eq!(expired((0, 10)), [format!("{GATE}:2: 0.9 is released")]);
        assert_eq!(expired((1, 0)).len(), 2);
    }
}

use std::{
    fmt,
    path::{Path, PathBuf},
};

use serde_json::Value;

/// A test binary that cargo has built.
#[derive(Debug, PartialEq, Eq)]
pub struct Binary {
    pub package: String,
    /// The library or program with these unit tests, or the name of the integration test.
    target: String,
    pub executable: PathBuf,
    /// The folder of the package, in which its tests run.
    pub folder: PathBuf,
}

/// The time at which a test binary runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Schedule {
    /// At the beginning, beside others, because its tests mostly wait.
    First,
    /// When it is its turn.
    Usual,
    /// After all others, because its tests fail on a busy machine.
    Last,
}

impl Binary {
    /// Returns the test binaries in cargo's JSON messages.
    pub fn all_in(messages: &str) -> Vec<Self> {
        let messages = messages.lines().filter_map(|line| serde_json::from_str(line).ok());
        messages.filter_map(|message: Value| Self::of(&message)).collect()
    }

    fn of(message: &Value) -> Option<Self> {
        let executable = message["executable"].as_str()?;
        let manifest = Path::new(message["manifest_path"].as_str()?);
        let folder = manifest.parent()?.to_owned();
        message["profile"]["test"].as_bool()?.then_some(Self {
            package: folder.file_name()?.to_str()?.to_owned(),
            target: message["target"]["name"].as_str()?.to_owned(),
            executable: executable.into(),
            folder,
        })
    }

    /// Returns true if this binary has the tests that use a browser.
    pub fn has_browser_tests(&self) -> bool {
        self.package == "stories" && self.target == "browser"
    }

    /// Returns when this binary runs.
    pub fn schedule(&self) -> Schedule {
        match (self.package.as_str(), self.target.as_str()) {
            ("faults", "short") | ("bus", "contract") => Schedule::First,
            ("faults", "broker") => Schedule::Last,
            _ => Schedule::Usual,
        }
    }
}

impl fmt::Display for Binary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.package == self.target {
            f.write_str(&self.package)
        } else {
            write!(f, "{} {}", self.package, self.target)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_test_binaries_are_taken_from_the_messages_of_cargo() {
        let message = |test: bool, executable: &str| {
            format!(
                r#"{{"reason":"compiler-artifact","manifest_path":"/a/libs/db/Cargo.toml",
                "target":{{"name":"engines"}},"profile":{{"test":{test}}},"executable":{executable}}}"#
            )
            .replace('\n', "")
        };
        let messages = [
            message(true, r#""/a/target/debug/deps/engines-1""#),
            message(false, r#""/a/target/debug/usher""#),
            message(true, "null"),
            r#"{"reason":"build-finished","success":true}"#.to_owned(),
        ];
        let binaries = Binary::all_in(&messages.join("\n"));
        assert_eq!(binaries.len(), 1, "{binaries:?}");
        assert_eq!(binaries[0].to_string(), "db engines");
        assert_eq!(binaries[0].folder, Path::new("/a/libs/db"));
    }
}

//! Reads the tests and their `#[ignore]` reasons from the built test binaries.

use std::{collections::HashMap, process::Command};

use anyhow::{Context, Result, bail, ensure};
use serde_json::Value;

use crate::tools::{Scope, Tools};

/// A test that the arguments match.
#[derive(Debug)]
pub struct Test {
    /// The ID that nextest gives to its binary: `PACKAGE` or `PACKAGE::TARGET`.
    pub binary: String,
    pub name: String,
    /// `None` if `cargo test` runs it.
    pub mark: Option<Mark>,
    /// True once a suite has chosen it for its share of the long tests.
    pub is_in_share: bool,
}

impl Test {
    pub fn package(&self) -> &str {
        self.binary.split_once("::").map_or(&self.binary, |(package, _)| package)
    }
}

/// The meaning of an `#[ignore]` reason.
#[derive(Debug)]
pub struct Mark {
    /// The scope of its tools, but at least [`Scope::Long`] for a long test.
    pub scope: Scope,
    pub tools: Tools,
}

impl Mark {
    /// Parses a reason. An error means that no suite would run the test.
    pub fn parse(reason: &str) -> Result<Self> {
        let between = |start, end| reason.strip_prefix(start)?.strip_suffix(end);
        if let Some(names) = between("needs ", ": cargo xtask test") {
            let tools = Tools::named(names.split(", "))?;
            ensure!(tools.scope() == Scope::Main, "the main suite lacks one of {names}");
            Ok(Self { scope: Scope::Main, tools })
        } else if let Some(names) = between("long, needs ", ": cargo xtask test --all") {
            let tools = Tools::named(names.split(", "))?;
            ensure!(tools.scope() != Scope::NoTests, "the long tests lack one of {names}");
            Ok(Self { scope: tools.scope().max(Scope::Long), tools })
        } else if reason == "long: cargo xtask test --all" {
            Ok(Self { scope: Scope::Long, tools: Tools::default() })
        } else {
            bail!("the reason {reason:?} has none of the known forms")
        }
    }
}

/// Returns the matching tests in the JSON of `nextest list`.
///
/// # Errors
///
/// An ignored test belongs to no suite, whether it matches or not.
pub fn read(listing: &Value) -> Result<Vec<Test>> {
    read_with(listing, |binary, ignored| {
        // Stable Rust prints a reason only when it skips the test.
        let mut skipping = Command::new(binary);
        skipping.args(["--format=pretty", "--color=never", "--exact"]).args(ignored);
        let output = skipping.output().with_context(|| format!("cannot start {binary}"))?;
        ensure!(output.status.success(), "{binary}: {}", output.status);
        Ok(String::from_utf8(output.stdout)?)
    })
}

fn read_with(listing: &Value, skip: impl Fn(&str, &[&str]) -> Result<String>) -> Result<Vec<Test>> {
    let mut tests = Vec::new();
    let mut errors = Vec::new();
    for (binary, suite) in listing["rust-suites"].as_object().context("no list of binaries")? {
        let cases = suite["testcases"].as_object().context("no list of tests")?;
        let ignored = cases.iter().filter(|(_, case)| case["ignored"] == true);
        let ignored: Vec<_> = ignored.map(|(name, _)| name.as_str()).collect();
        let path = suite["binary-path"].as_str().context("no path of a binary")?;
        // Without names, the binary would run all its tests.
        let output = if ignored.is_empty() { String::new() } else { skip(path, &ignored)? };
        let lines = output.lines().filter_map(|line| line.strip_prefix("test "));
        let reasons: HashMap<_, _> =
            lines.filter_map(|it| it.split_once(" ... ignored, ")).collect();
        for (name, case) in cases {
            let reason = reasons.get(name.as_str()).copied().unwrap_or_default();
            match (case["ignored"] == true).then(|| Mark::parse(reason)).transpose() {
                Ok(mark) if case["filter-match"]["status"] == "matches" => {
                    tests.push(Test {
                        binary: binary.clone(),
                        name: name.clone(),
                        mark,
                        is_in_share: false,
                    });
                }
                Ok(_) => {}
                Err(error) => errors.push(format!("\n  {binary} {name}: {error}")),
            }
        }
    }
    ensure!(
        errors.is_empty(),
        "these ignored tests belong to no suite; see docs/testing.md for the marks:{}",
        errors.concat()
    );
    Ok(tests)
}

/// Returns the arguments with which nextest runs exactly these tests.
pub fn filtersets(tests: &[Test]) -> impl Iterator<Item = String> {
    // Linux limits one argument to 128 KiB.
    let groups = tests.chunk_by(|a, b| a.binary == b.binary).flat_map(|it| it.chunks(100));
    groups.map(|group| {
        let names: Vec<_> = group.iter().map(|it| format!("test(={})", it.name)).collect();
        format!("-Ebinary_id(={}) & ({})", group[0].binary, names.join("|"))
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::servers::Kind;

    fn read_one(outcome: &str, status: &str) -> Result<Vec<Test>> {
        let cases = json!({ "a::b": { "ignored": true, "filter-match": { "status": status } } });
        let listing = json!({ "rust-suites": { "db": { "binary-path": "", "testcases": cases } } });
        read_with(&listing, |_, _| Ok(format!("\nrunning 1 test\ntest a::b ... {outcome}\n")))
    }

    #[test]
    fn only_the_servers_in_the_reason_are_started() -> Result<()> {
        let outcome = "ignored, needs Redis, jq, PostgreSQL: cargo xtask test";
        let mark = read_one(outcome, "matches")?.remove(0).mark.context("a mark")?;
        assert_eq!(mark.tools.servers(), [Kind::Postgres, Kind::Redis]);
        assert!(read_one(outcome, "mismatch")?.is_empty());
        Ok(())
    }

    #[test]
    fn an_ignored_test_without_a_suite_fails_the_run_even_if_it_is_not_chosen() {
        for outcome in [
            "ignored",
            "ignored, flaky",
            "ignored, needs PostgreSQL",
            "ignored, needs : cargo xtask test",
            "ignored, needs Postgres: cargo xtask test",
            "ignored, needs PostgreSQL, slapd: cargo xtask test",
            "ignored, needs Prometheus: cargo xtask test",
            "ignored, needs PostgreSQL: cargo xtask test --all",
            "ignored, long: cargo xtask test",
            "ignored, long, needs MySQL: cargo xtask test --all",
            "ignored, long, needs Patroni: cargo xtask test --all",
        ] {
            let error = read_one(outcome, "mismatch").expect_err(outcome).to_string();
            assert!(error.contains("no suite") && error.contains("db a::b"), "{error}");
        }
    }
}

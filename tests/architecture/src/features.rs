//! The tests reuse every crate that `cargo run` has built.
//!
//! Cargo chooses a crate's features for the packages of a command. If the tests add one, that crate is built a second
//! time, and so is every crate that depends on it.

use std::{collections::BTreeSet, path::Path, process::Command};

/// Returns the crates that cargo builds with these arguments of `cargo tree`, each with its features.
///
/// # Panics
///
/// `cargo tree` fails.
#[must_use]
pub fn crates(root: &Path, arguments: &[&str]) -> BTreeSet<String> {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["tree", "--locked", "--color=never", "--prefix=none", "--format={p} [{f}]"]);
    let output = cargo.args(arguments).current_dir(root).output().expect("cargo starts");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let lines = String::from_utf8_lossy(&output.stdout);
    lines.lines().map(|line| line.trim_end_matches(" (*)").to_owned()).collect()
}

/// Returns the crates of the product that the tests build with other features.
#[must_use]
pub fn rebuilt(product: &BTreeSet<String>, tests: &BTreeSet<String>) -> Vec<String> {
    let describe = |built: &String| {
        let package = built.split_inclusive('[').next().unwrap_or_default();
        let others: Vec<_> = tests.iter().filter(|it| it.starts_with(package)).cloned().collect();
        format!("{built} becomes {}", others.join(" or "))
    };
    product.difference(tests).map(describe).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_feature_that_only_tests_have_is_found() {
        let product = ["bytes v1 [std]", "tokio v1 [rt]"].map(String::from);
        let tests = ["bytes v1 [std]", "proptest v1 []", "tokio v1 [fs,rt]"].map(String::from);
        let found = rebuilt(&product.into(), &tests.into());
        assert_eq!(found, ["tokio v1 [rt] becomes tokio v1 [fs,rt]"]);
    }
}

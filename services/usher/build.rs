//! Tells the program the commit that it is built from.

use std::{error::Error, path::Path, process::Command};

// Cargo.toml names these only for their features. Without a use, Cargo would warn of them.
use syn2 as _;
use syn3 as _;

fn main() -> Result<(), Box<dyn Error>> {
    // Every commit and every checkout adds a line to this log.
    let log = git(&["rev-parse", "--git-path", "logs/HEAD"]).filter(|log| Path::new(log).exists());
    println!("cargo::rerun-if-changed={}", log.as_deref().unwrap_or("build.rs"));
    let commit = git(&["rev-parse", "--short=7", "HEAD"]);
    // Cargo also passes it to `cargo run`, and there a name with USHER_ would be a setting.
    println!("cargo::rustc-env=BUILD_COMMIT={}", commit.as_deref().unwrap_or("unknown"));
    Ok(())
}

/// Returns the output of a git command; `None` outside a repository.
fn git(arguments: &[&str]) -> Option<String> {
    let output = Command::new("git").args(arguments).output().ok()?;
    let text = String::from_utf8(output.stdout).ok()?;
    output.status.success().then(|| text.trim().to_owned())
}

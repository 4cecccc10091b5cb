//! `cargo xtask directories`: staff sign in at a real Keycloak, and are found in a real LDAP server.

use std::{
    path::PathBuf,
    process::{Command, ExitCode},
};

use anyhow::{Context as _, Result, ensure};

use crate::{
    browser::folder,
    interruption::Interruption,
    progress::step,
    test::{self, Plan},
};

/// The beginning of the names of the tests that only this command runs. They are among the tests of pages.
pub(crate) const TESTS: &str = "keycloak::";

const KEYCLOAK: &str = "26.7.3";

/// Downloads Keycloak, runs its tests, and prints a report.
///
/// # Errors
///
/// Keycloak or a server cannot be installed or started, or the user interrupted.
pub fn run(interruption: &Interruption) -> Result<ExitCode> {
    let plan = Plan {
        targets: &["--test", "browser"],
        for_cargo: &[],
        for_tests: &[TESTS],
        rabbitmq: None,
        tools: &[("USHER_TEST_KEYCLOAK", keycloak()?)],
    };
    test::run_plan(&plan, interruption)
}

/// Returns the zip file of Keycloak, and first downloads it from Maven Central if it is missing.
fn keycloak() -> Result<PathBuf> {
    let folder = folder("keycloak", KEYCLOAK);
    let zip = folder.join(format!("keycloak-quarkus-dist-{KEYCLOAK}.zip"));
    if !zip.is_file() {
        let mut maven = Command::new("mvn");
        maven
            .args(["--quiet", "--batch-mode", "dependency:copy"])
            .arg(format!("-Dartifact=org.keycloak:keycloak-quarkus-dist:{KEYCLOAK}:zip"))
            .arg(format!("-DoutputDirectory={}", folder.display()));
        let status = step("downloading Keycloak", || {
            maven.status().context("install Java 17 and Maven: Keycloak needs them")
        })?;
        ensure!(status.success(), "Maven failed: {status}");
    }
    zip.canonicalize().context("Keycloak is still missing")
}

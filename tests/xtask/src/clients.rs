//! `cargo xtask clients`: runs programs and libraries of other makers against Usher.

use std::{
    env,
    path::PathBuf,
    process::{Command, ExitCode},
};

use anyhow::{Context, Result, ensure};

use crate::{
    browser::{folder, from_npm, from_pypi},
    interruption::Interruption,
    progress::step,
    test::{self, Plan},
};

/// The beginning of the names of the tests that only this command runs. They are among the tests of pages.
pub(crate) const TESTS: &str = "clients::";

/// Installs the clients, runs their tests, and prints a report. `name` is a part of the names of the tests to
/// run.
///
/// # Errors
///
/// A client or a server cannot be installed or started, or the user interrupted.
pub fn run(name: Option<&str>, interruption: &Interruption) -> Result<ExitCode> {
    let mut for_tests = name.map_or(vec!["openid::", TESTS], |name| vec![name]);
    // The generated clients install and compile much. Browsers beside them would be too slow.
    for_tests.push("--test-threads=1");
    let plan = Plan {
        targets: &["--test", "browser"],
        for_cargo: &[],
        for_tests: &for_tests,
        rabbitmq: None,
        tools: &provide()?,
    };
    test::run_plan(&plan, interruption)
}

/// Finds the clients, and first installs them if they are missing. Returns the variables from which the tests know them.
fn provide() -> Result<[(&'static str, PathBuf); 4]> {
    let python_folders = [
        from_pypi("authlib", "1.10.0")?,
        from_pypi("flask", "3.1.3")?,
        from_pypi("requests", "2.34.2")?,
    ];
    Ok([
        ("USHER_TEST_OAUTH2_PROXY", from_conda_forge("oauth2-proxy", "7.15.1")?),
        ("USHER_TEST_AUTHLIB", env::join_paths(python_folders)?.into()),
        (
            "USHER_TEST_OIDC_CLIENT_TS",
            from_npm("oidc-client-ts", "3.5.0", "dist/browser/oidc-client-ts.js")?,
        ),
        ("USHER_TEST_JOSE", from_npm("jose", "6.3.1", "dist/webapi/index.js")?),
    ])
}

/// Returns the program of a package from conda-forge, and first installs the package if it is missing.
fn from_conda_forge(name: &str, version: &str) -> Result<PathBuf> {
    let folder = folder(name, version);
    let program = folder.join("bin").join(name);
    if !program.is_file() {
        let mut micromamba = Command::new("micromamba");
        micromamba
            .args(["create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge"])
            .args(["--prefix", &folder.display().to_string(), &format!("{name}={version}")]);
        let status = step(&format!("installing {name}"), || {
            micromamba.status().with_context(|| format!("install micromamba: {name} needs it"))
        })?;
        ensure!(status.success(), "micromamba failed: {status}");
    }
    program.canonicalize().with_context(|| format!("{name} is still missing"))
}

//! What the tests of pages need: a browser, axe, which finds barriers on pages, and two clients of OpenID
//! Connect, with which applications sign people in.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Context, Result, ensure};

use crate::{
    programs::{install, on_path},
    progress::step,
};

/// The programs and libraries that the tests of pages need.
#[derive(Clone, Debug)]
pub struct Browser {
    /// `chromedriver`, which starts Chromium.
    driver: PathBuf,
    /// The script of axe.
    axe: PathBuf,
    /// The module of openid-client, a client for Node.js.
    openid_client: PathBuf,
    /// The folder of idpyoidc, a client for Python, and of the packages that it needs.
    idpyoidc: PathBuf,
}

impl Browser {
    /// Finds Chromium, axe and the clients, and first installs them if they are missing.
    ///
    /// # Errors
    ///
    /// One of them cannot be installed.
    pub fn provide() -> Result<Self> {
        if on_path("chromedriver").is_none() || on_path("chromium").is_none() {
            let packages = ["chromium", "chromium-driver", "fonts-dejavu-core"];
            step("installing Chromium", || install(&packages))?;
        }
        Ok(Self {
            driver: on_path("chromedriver").context("chromedriver is still missing")?,
            axe: from_npm("axe-core", "4.14.1", "axe.min.js")?,
            openid_client: from_npm("openid-client", "6.9.1", "build/index.js")?,
            idpyoidc: from_pypi("idpyoidc", "5.0.0")?,
        })
    }

    /// Returns the environment variables from which the tests know the programs and libraries.
    pub fn environment(&self) -> [(&'static str, String); 4] {
        [
            ("USHER_TEST_CHROMEDRIVER", self.driver.display().to_string()),
            ("USHER_TEST_AXE", self.axe.display().to_string()),
            ("USHER_TEST_OPENID_CLIENT", self.openid_client.display().to_string()),
            ("USHER_TEST_IDPYOIDC", self.idpyoidc.display().to_string()),
        ]
    }
}

/// Returns a file of a package from npm, and first installs the package if it is missing.
pub(crate) fn from_npm(name: &str, version: &str, file: &str) -> Result<PathBuf> {
    let folder = folder(name, version);
    let file = folder.join("node_modules").join(name).join(file);
    if !file.is_file() {
        let mut npm = Command::new("npm");
        npm.args(["install", "--no-save", "--no-package-lock", "--ignore-scripts", "--no-audit"])
            .args(["--no-fund", "--loglevel=error", "--prefix", &folder.display().to_string()])
            .arg(format!("{name}@{version}"));
        fs::create_dir_all(&folder)?;
        step(&format!("installing {name}"), || install_with("npm", "npm", &mut npm))?;
    }
    fs::canonicalize(file).with_context(|| format!("{name} is still missing"))
}

/// Returns the folder of a package from PyPI, and first installs the package if it is missing.
pub(crate) fn from_pypi(name: &str, version: &str) -> Result<PathBuf> {
    let folder = folder(name, version);
    let package = folder.join(name);
    if !package.is_dir() {
        let mut pip = Command::new("pip3");
        pip.args(["install", "--quiet", "--root-user-action=ignore", "--only-binary=:all:"])
            .args(["--target", &folder.display().to_string(), &format!("{name}=={version}")]);
        step(&format!("installing {name}"), || install_with("pip3", "python3-pip", &mut pip))?;
    }
    ensure!(package.is_dir(), "{name} is still missing");
    Ok(fs::canonicalize(folder)?)
}

/// Returns the folder into which a version of a package is installed.
pub(crate) fn folder(name: &str, version: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("../../target/tools/{name}-{version}"))
}

/// Runs a command of a package manager, and first installs the manager from its Debian package if it is
/// missing.
fn install_with(manager: &str, debian_package: &str, command: &mut Command) -> Result<()> {
    if on_path(manager).is_none() {
        install(&[debian_package])?;
    }
    let status = command.status()?;
    ensure!(status.success(), "{manager} failed: {status}");
    Ok(())
}

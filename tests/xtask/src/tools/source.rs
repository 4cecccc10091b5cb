//! Downloads the libraries of other languages that tests use.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Result, ensure};

use crate::{
    cluster::RELEASE,
    programs::{MAVEN, NPM, PIP, PYTHON, Program, complete, downloads},
    progress::step,
};

/// The origin of a file or folder that tests use.
#[derive(Clone, Copy)]
pub enum Source {
    /// An installed program.
    OnPath(Program),
    /// A package of npm, its version, and a file in it.
    Npm(&'static str, &'static str, &'static str),
    /// A package of npm, its version, and further packages, all in one folder `node_modules`.
    NodeModules(&'static str, &'static str, &'static [&'static str]),
    /// A package of PyPI, its version, and further requirements, all in one folder.
    PyPi(&'static str, &'static str, &'static [&'static str]),
    /// The zip file of this version of Keycloak, from Maven Central.
    Keycloak(&'static str),
    /// The program that `cargo xtask release` has built.
    LastRelease,
}

impl Source {
    /// Returns the path, after a download if it is missing.
    pub fn provide(self) -> Result<PathBuf> {
        match self {
            Self::OnPath(program) => program.path(),
            Self::Npm(name, version, file) => {
                Ok(Self::NodeModules(name, version, &[]).provide()?.join(name).join(file))
            }
            Self::NodeModules(name, version, packages) => download(name, version, |folder| {
                let mut npm = Command::new(NPM.path()?);
                npm.args(["install", "--no-save", "--no-package-lock", "--ignore-scripts"]);
                npm.args(["--no-audit", "--no-fund", "--loglevel=error", "--prefix"]).arg(folder);
                complete(npm.arg(format!("{name}@{version}")).args(packages))
            })
            .map(|folder| folder.join("node_modules")),
            Self::PyPi(name, version, requirements) => download(name, version, |folder| {
                let mut pip = Command::new(PIP.path()?);
                // This pip may belong to another Python than the one that the tests start.
                pip.env("PIP_PYTHON", PYTHON.path()?);
                pip.args(["install", "--quiet", "--upgrade", "--only-binary=:all:", "--target"]);
                complete(pip.arg(folder).arg(format!("{name}=={version}")).args(requirements))
            }),
            Self::Keycloak(version) => download("keycloak", version, |folder| {
                let mut maven = Command::new(MAVEN.path()?);
                maven.args(["--quiet", "--batch-mode", "dependency:copy"]);
                maven.arg(format!("-Dartifact=org.keycloak:keycloak-quarkus-dist:{version}:zip"));
                complete(maven.arg(format!("-DoutputDirectory={}", folder.display())))
            })
            .map(|folder| folder.join(format!("keycloak-quarkus-dist-{version}.zip"))),
            Self::LastRelease => {
                let program = downloads().with_file_name("releases").join(RELEASE).join("usher");
                ensure!(program.exists(), "first run `cargo xtask release {RELEASE}`");
                Ok(program)
            }
        }
    }
}

/// Returns the folder of a package. `fill` runs until it has succeeded once.
fn download(name: &str, version: &str, fill: impl FnOnce(&Path) -> Result<()>) -> Result<PathBuf> {
    let folder = downloads().join(format!("{name}-{version}"));
    let installed = folder.join("installed");
    if !installed.exists() {
        fs::create_dir_all(&folder)?;
        step(&format!("installing {name}"), || fill(&folder))?;
        fs::write(installed, "")?;
    }
    Ok(folder)
}

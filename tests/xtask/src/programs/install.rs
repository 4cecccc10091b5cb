//! Installs missing programs, or says how to.

use std::{collections::BTreeSet, process::Command};

use anyhow::{Context, Result, ensure};
use rustix::process::geteuid;

use super::{NEXTEST, Program, prefix, search_path};
use crate::progress::{say, step};

const MICROMAMBA: Program = Program::new("micromamba");
const CONDA_OPTIONS: &str = "--yes --override-channels --channel conda-forge --prefix";

/// A shell script that installs Debian packages without starting their services.
///
/// Debian asks the script `policy-rc.d` before it starts a service. If the machine has none, a temporary one
/// forbids the start during the installation. An existing one stays, because its owner has decided.
const INSTALL: &str = r#"
set -eu
exec >&2
policy=/usr/sbin/policy-rc.d
if [ ! -e "$policy" ]; then
    trap 'rm -f "$policy"' EXIT
    trap 'exit 130' HUP INT TERM
    printf '#!/bin/sh\nexit 101\n' >"$policy"
    chmod 755 "$policy"
fi
export DEBIAN_FRONTEND=noninteractive
apt-get -qq update
apt-get -qq --option DPkg::Lock::Timeout=300 install --yes --no-install-recommends "$@"
"#;

/// The packages that have the missing programs.
#[derive(Debug, Default)]
pub struct Installation {
    conda: BTreeSet<&'static str>,
    debian: BTreeSet<&'static str>,
}

/// The package managers of a machine.
#[derive(Clone, Copy)]
struct Machine {
    has_micromamba: bool,
    has_apt: bool,
    is_root: bool,
}

impl Installation {
    /// Looks for the programs, and chooses a package for each missing one. It changes nothing.
    ///
    /// # Errors
    ///
    /// The user must install some of them. The message has the command.
    pub fn of(programs: impl Iterator<Item = Program>, may_use_apt: bool) -> Result<Self> {
        let missing: BTreeSet<_> = programs.filter(|it| it.path().is_err()).collect();
        let machine = Machine {
            has_micromamba: MICROMAMBA.path().is_ok(),
            has_apt: Program::new("apt-get").path().is_ok(),
            is_root: geteuid().is_root(),
        };
        machine.plan(missing, may_use_apt)
    }

    /// Installs the packages.
    ///
    /// # Errors
    ///
    /// A package manager fails.
    pub fn run(&self) -> Result<()> {
        if !self.debian.is_empty() {
            step(&format!("installing {} with apt-get", words(&self.debian)), || self.run_apt())?;
        }
        if !self.conda.is_empty() {
            let mut micromamba = Command::new(MICROMAMBA.path()?);
            micromamba.arg(conda_verb()).args(CONDA_OPTIONS.split(' ')).arg(prefix());
            let name = format!("installing {} into {}", words(&self.conda), prefix().display());
            step(&name, || complete(micromamba.args(&self.conda)))?;
        }
        Ok(())
    }

    fn run_apt(&self) -> Result<()> {
        let mut command = Command::new("sh");
        if !geteuid().is_root() {
            command = Command::new(Program::new("sudo").path().with_context(|| {
                format!("root must run `apt-get install {}`", words(&self.debian))
            })?);
            command.arg("sh");
            say("sudo may ask for your password");
        }
        // The command runs in this process's group, so that sudo can read from the terminal. It is awaited even
        // after a signal, because a half-installed package would be worse than a late exit.
        let status = command.args(["-c", INSTALL, "install"]).args(&self.debian).status()?;
        ensure!(status.success(), "apt-get failed: {status}");
        Ok(())
    }
}

impl Machine {
    fn plan(self, missing: BTreeSet<Program>, may_use_apt: bool) -> Result<Installation> {
        let mut installation = Installation::default();
        let mut for_user = Vec::new();
        for program in missing {
            if let Some(package) = program.conda.filter(|_| self.has_micromamba) {
                installation.conda.insert(package);
            } else if let Some(packages) = program.debian.filter(|_| self.has_apt && may_use_apt) {
                installation.debian.extend(packages.split(' '));
            } else {
                for_user.push(program);
            }
        }
        ensure!(for_user.is_empty(), self.advice(&for_user));
        Ok(installation)
    }

    /// Returns a message with one command that installs these programs.
    fn advice(self, missing: &[Program]) -> String {
        let mut debian = BTreeSet::new();
        let mut conda = BTreeSet::new();
        let mut commands = Vec::new();
        let mut without_package = BTreeSet::new();
        for program in missing {
            match (program.debian.filter(|_| self.has_apt), program.conda) {
                (Some(packages), _) => debian.extend(packages.split(' ')),
                (None, Some(package)) if *program == NEXTEST => {
                    commands.push(format!("cargo install --locked {}", package.replace('=', "@")));
                }
                (None, Some(package)) => conda.extend([package]),
                (None, None) => without_package.extend([program.name]),
            }
        }
        let names = missing.iter().map(|it| it.title()).collect();
        let mut lines = vec![format!("these programs are missing: {}", words(&names))];
        if !conda.is_empty() {
            let options = format!("{} {CONDA_OPTIONS} '{}'", conda_verb(), prefix().display());
            commands.insert(0, format!("micromamba {options} {}", words(&conda)));
        }
        if !debian.is_empty() {
            let sudo = if self.is_root { "" } else { "sudo " };
            commands.insert(0, format!("{sudo}apt-get install {}", words(&debian)));
        }
        if !commands.is_empty() {
            lines.push(format!("To install them, run:\n\n    {}\n", commands.join(" && ")));
        }
        if !without_package.is_empty() {
            lines.push(format!("Put these on the path yourself: {}", words(&without_package)));
        }
        if !debian.is_empty() {
            lines.push("With --install, xtask runs apt-get for you.".to_owned());
        }
        if missing.iter().any(|it| it.conda.is_some()) {
            lines.push(
                "If you install micromamba (https://mamba.readthedocs.io), xtask downloads the \
                 servers and nextest without root."
                    .to_owned(),
            );
        }
        lines.join("\n")
    }
}

/// Runs a package manager, and shows its output only if it fails.
///
/// Node.js makes a pipe that it inherits non-blocking, for all programs that write to it. Cargo would then fail
/// when the reader is slow.
pub fn complete(command: &mut Command) -> Result<()> {
    let program = command.get_program().display().to_string();
    let output = command.env("PATH", search_path()?).output();
    let output = output.with_context(|| format!("cannot start {program}"))?;
    let printed = [output.stdout, output.stderr].concat();
    ensure!(output.status.success(), "{program} failed:\n{}", String::from_utf8_lossy(&printed));
    Ok(())
}

/// Returns the command of micromamba that adds to the prefix. `create` would empty an existing one.
fn conda_verb() -> &'static str {
    if prefix().join("conda-meta").exists() { "install" } else { "create" }
}

fn words(set: &BTreeSet<&str>) -> String {
    Vec::from_iter(set.iter().copied()).join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::programs::{EPMD, MAVEN, RABBITMQ, REDIS};

    const DEBIAN: Machine = Machine { has_micromamba: false, has_apt: true, is_root: false };

    #[test]
    fn apt_installs_only_if_allowed_and_only_what_conda_forge_lacks() -> Result<()> {
        let machine = Machine { has_micromamba: true, is_root: true, ..DEBIAN };
        let refusal = machine.plan([REDIS, MAVEN].into(), false).unwrap_err().to_string();
        assert!(refusal.contains("\n    apt-get install maven\n"), "{refusal}");
        let installation = machine.plan([REDIS, MAVEN].into(), true)?;
        assert_eq!(installation.debian, ["maven"].into());
        assert_eq!(installation.conda, BTreeSet::from_iter(REDIS.conda));
        Ok(())
    }

    #[test]
    fn one_command_installs_all_that_is_missing() {
        let refusal = DEBIAN.plan([REDIS, NEXTEST, RABBITMQ, EPMD].into(), false).unwrap_err();
        let command = "sudo apt-get install rabbitmq-server redis-server \
                       && cargo install --locked cargo-nextest@";
        assert!(refusal.to_string().contains(command), "{refusal}");
    }

    #[test]
    fn a_machine_without_apt_is_not_told_to_use_it() {
        let machine = Machine { has_apt: false, ..DEBIAN };
        let refusal = machine.plan([REDIS, MAVEN].into(), true).unwrap_err().to_string();
        assert!(!refusal.contains("apt-get"), "{refusal}");
        assert!(refusal.contains("' redis-server="), "{refusal}");
        assert!(refusal.contains("on the path yourself: mvn"), "{refusal}");
    }
}

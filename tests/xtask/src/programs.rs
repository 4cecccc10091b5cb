//! Finds the programs of the servers on this machine, and installs missing ones.

use std::{
    env,
    ffi::OsStr,
    fs,
    path::{self, Path, PathBuf},
    process::Command,
};

use anyhow::{Context, Result, bail, ensure};
use rustix::process::geteuid;

use crate::progress::{say, step};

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

/// The variable with the path of RabbitMQ's start script. Tests that start their own servers read it.
pub(crate) const RABBITMQ_SERVER: &str = "USHER_TEST_RABBITMQ_SERVER";

/// The paths of the programs that the private servers need.
#[derive(Clone, Debug)]
pub struct Programs {
    /// The folder with `initdb`, `postgres` and `pg_isready`.
    pub postgres: PathBuf,
    /// RabbitMQ's own start script. Debian's wrapper on the path is not used, because it changes the user and
    /// drops the environment variables.
    pub rabbitmq: PathBuf,
    /// Erlang's port mapper, which RabbitMQ needs.
    pub epmd: PathBuf,
    /// `redis-server`.
    pub redis: PathBuf,
    /// `prometheus`, which the tests of the dashboards start.
    pub prometheus: PathBuf,
}

impl Programs {
    /// Finds the programs, and first installs the missing ones if possible.
    ///
    /// # Errors
    ///
    /// A program is missing and cannot be installed; the message says what to install.
    pub fn provide() -> Result<Self> {
        let missing = missing();
        if !missing.is_empty() {
            step(&format!("installing {}", missing.join(", ")), || install(&missing))?;
        }
        let found = || {
            Some(Self {
                postgres: postgres()?,
                rabbitmq: rabbitmq()?,
                epmd: on_path("epmd")?,
                redis: on_path("redis-server")?,
                prometheus: on_path("prometheus")?,
            })
        };
        found().with_context(|| format!("still missing: {}", self::missing().join(", ")))
    }

    /// Replaces the installed RabbitMQ by the one with this start script.
    ///
    /// # Errors
    ///
    /// There is no such file.
    pub(crate) fn with_rabbitmq(self, script: Option<&str>) -> Result<Self> {
        let Some(script) = script else { return Ok(self) };
        ensure!(Path::new(script).is_file(), "{script} is not RabbitMQ's script rabbitmq-server");
        // The server runs in a folder of its own.
        Ok(Self { rabbitmq: path::absolute(script)?, ..self })
    }
}

/// Returns the Debian packages whose programs are missing.
fn missing() -> Vec<&'static str> {
    let mut packages = Vec::new();
    if postgres().is_none() {
        packages.push("postgresql");
    }
    if rabbitmq().is_none() || on_path("epmd").is_none() {
        packages.push("rabbitmq-server");
    }
    if on_path("redis-server").is_none() {
        packages.push("redis-server");
    }
    // The tutorial needs curl and jq.
    packages.extend(["prometheus", "curl", "jq"].into_iter().filter(|it| on_path(it).is_none()));
    if !Path::new("/usr/sbin/slapd").is_file() {
        packages.push("slapd");
    }
    packages
}

pub(crate) fn install(packages: &[&str]) -> Result<()> {
    if on_path("apt-get").is_none() {
        bail!(
            "some programs are missing, and there is no apt-get to install them. The tests need PostgreSQL \
             (initdb, postgres and pg_isready), RabbitMQ 3.10 or later (rabbitmq-server, and Erlang's \
             epmd), Redis (redis-server), Prometheus (prometheus), curl, jq and Chromium (chromium and chromedriver) on the path. Install: {}",
            packages.join(", ")
        );
    }
    let mut command = if geteuid().is_root() {
        Command::new("sh")
    } else if let Some(sudo) = on_path("sudo") {
        say("sudo may ask for your password");
        let mut command = Command::new(sudo);
        command.arg("sh");
        command
    } else {
        bail!(
            "some programs are missing, and installing them needs root or sudo. As root, run: apt-get \
             install {}",
            packages.join(" ")
        );
    };
    // The command runs in this process's group, so that sudo can read from the terminal. It is awaited even
    // after a signal, because a half-installed package would be worse than a late exit.
    let status = command.args(["-c", INSTALL, "install"]).args(packages).status()?;
    if !status.success() {
        bail!("apt-get failed: {status}");
    }
    Ok(())
}

/// Returns the folder of the newest PostgreSQL.
///
/// Debian keeps each major version in its own folder, which is not on the path.
fn postgres() -> Option<PathBuf> {
    newest_postgres(Path::new("/usr/lib/postgresql"))
        .or_else(|| Some(fs::canonicalize(on_path("initdb")?).ok()?.parent()?.into()))
        .filter(|folder| {
            ["initdb", "postgres", "pg_isready"]
                .iter()
                .all(|program| folder.join(program).is_file())
        })
}

fn newest_postgres(versions: &Path) -> Option<PathBuf> {
    fs::read_dir(versions)
        .ok()?
        .filter_map(|entry| entry.ok()?.file_name().to_str()?.parse::<u32>().ok())
        .map(|version| (version, versions.join(version.to_string()).join("bin")))
        .filter(|(_, folder)| folder.join("initdb").is_file())
        .max()
        .map(|(_, folder)| folder)
}

fn rabbitmq() -> Option<PathBuf> {
    if let Some(chosen) = env::var_os(RABBITMQ_SERVER) {
        return Some(chosen.into());
    }
    let script = PathBuf::from("/usr/lib/rabbitmq/bin/rabbitmq-server");
    if script.is_file() {
        return Some(script);
    }
    on_path("rabbitmq-server")
}

/// Finds a program on the path, or in `/usr/sbin` and `/sbin`, which are often not on a user's path.
pub(crate) fn on_path(program: &str) -> Option<PathBuf> {
    let path = env::var_os("PATH").unwrap_or_default();
    find(program, &path).or_else(|| find(program, OsStr::new("/usr/sbin:/sbin")))
}

fn find(program: &str, path: &OsStr) -> Option<PathBuf> {
    env::split_paths(path).map(|folder| folder.join(program)).find(|candidate| candidate.is_file())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_postgres_with_the_highest_version_number_is_used() -> Result<()> {
        let versions = tempfile::tempdir()?;
        for version in ["9", "15", "common"] {
            let folder = versions.path().join(version).join("bin");
            fs::create_dir_all(&folder)?;
            fs::write(folder.join("initdb"), "")?;
        }
        fs::create_dir_all(versions.path().join("16/bin"))?;
        assert_eq!(
            newest_postgres(versions.path()),
            Some(versions.path().join("15/bin")),
            "version 16 has only the client, without initdb"
        );
        Ok(())
    }

    #[test]
    fn another_rabbitmq_replaces_the_installed_one_if_it_exists() -> Result<()> {
        let folder = tempfile::tempdir()?;
        let script = folder.path().join("rabbitmq-server");
        let [postgres, rabbitmq, epmd, redis, prometheus] =
            ["a", "b", "c", "d", "e"].map(PathBuf::from);
        let installed = Programs { postgres, rabbitmq, epmd, redis, prometheus };
        assert!(installed.clone().with_rabbitmq(script.to_str()).is_err());
        fs::write(&script, "")?;
        assert_eq!(installed.with_rabbitmq(script.to_str())?.rabbitmq, script);
        Ok(())
    }

    #[test]
    fn a_program_is_found_in_the_first_folder_that_has_it() -> Result<()> {
        let folders = [tempfile::tempdir()?, tempfile::tempdir()?];
        let path = env::join_paths(folders.iter().map(tempfile::TempDir::path))?;
        assert_eq!(find("redis-server", &path), None);
        let program = folders[1].path().join("redis-server");
        fs::write(&program, "")?;
        assert_eq!(find("redis-server", &path), Some(program));
        Ok(())
    }
}

//! Finds the programs that tests start: on the path, or else in one conda-forge prefix below `target/`.

mod install;

use std::{
    env,
    ffi::OsString,
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Context, Result};
pub(crate) use install::{Installation, complete};

/// The variable with the start script of a RabbitMQ to use instead of the installed one.
pub const RABBITMQ_SERVER: &str = "USHER_TEST_RABBITMQ_SERVER";

/// PostgreSQL's server. `initdb`, `pg_isready` and `pg_dump` are beside it.
pub const POSTGRES: Program =
    Program::new("postgres").conda("postgresql=15.18").debian("postgresql");
pub(crate) const RABBITMQ: Program =
    Program::new("rabbitmq-server").conda("rabbitmq-server=4.2.5").debian("rabbitmq-server");
/// Erlang's port mapper, which RabbitMQ needs.
pub(crate) const EPMD: Program = Program { name: "epmd", ..RABBITMQ };
pub(crate) const REDIS: Program =
    Program::new("redis-server").conda("redis-server=8.8.0").debian("redis-server");
pub(crate) const PATRONI: Program = Program::new("patroni").debian("patroni python3-pysyncobj");
pub(crate) const NEXTEST: Program = Program::new("cargo-nextest").conda("cargo-nextest=0.9.132");
pub(crate) const NPM: Program = Program::new("npm").conda("nodejs=26").debian("npm");
pub(crate) const PYTHON: Program = Program::new("python3").conda("python=3.15").debian("python3");
pub(crate) const PIP: Program = Program { name: "pip3", ..PYTHON }.debian("python3-pip");
pub(crate) const MAVEN: Program = Program::new("mvn").debian("maven");

/// A program, and the packages that have it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Program {
    name: &'static str,
    /// The package of conda-forge, as `NAME=VERSION`.
    conda: Option<&'static str>,
    /// The packages of Debian, separated by spaces.
    debian: Option<&'static str>,
}

impl Program {
    pub(crate) const fn new(name: &'static str) -> Self {
        Self { name, conda: None, debian: None }
    }

    pub(crate) const fn conda(self, package: &'static str) -> Self {
        Self { conda: Some(package), ..self }
    }

    pub(crate) const fn debian(self, packages: &'static str) -> Self {
        Self { debian: Some(packages), ..self }
    }

    /// Returns the path of the program. It installs nothing, so tests may call it.
    ///
    /// # Errors
    ///
    /// The program is missing.
    pub fn path(self) -> Result<PathBuf> {
        let preferred = match self {
            RABBITMQ => env::var_os(RABBITMQ_SERVER).map(PathBuf::from),
            // Some installations have their own Erlang beside the script.
            EPMD => RABBITMQ.path().ok().and_then(|script| self.find_in(script.parent()?)),
            _ => None,
        };
        let is_recent = |path: &PathBuf| {
            self != POSTGRES || answer(path, "--version").is_some_and(|it| is_recent_postgres(&it))
        };
        preferred
            .or_else(|| folders().iter().find_map(|folder| self.find_in(folder).filter(is_recent)))
            .with_context(|| format!("{} is not on the path", self.title()))
    }

    fn title(self) -> &'static str {
        if self == POSTGRES { "postgres (15 or later)" } else { self.name }
    }

    fn find_in(self, folder: &Path) -> Option<PathBuf> {
        let file = Some(folder.join(self.name)).filter(|it| it.is_file());
        match self {
            POSTGRES => {
                let is_complete = |server: &PathBuf| {
                    let programs = ["postgres", "initdb", "pg_isready", "pg_dump"];
                    programs.iter().all(|it| server.with_file_name(it).is_file())
                };
                // The path may have links to only some of the programs, or only `pg_config`.
                file.and_then(|it| fs::canonicalize(it).ok()).filter(is_complete).or_else(|| {
                    let folder = answer(&folder.join("pg_config"), "--bindir")?;
                    Some(Path::new(folder.trim()).join(self.name)).filter(is_complete)
                })
            }
            // Linux distributions put a wrapper on the path, which changes the user and drops the environment.
            RABBITMQ => file.map(|wrapper| {
                let scripts = fs::canonicalize(folder.join("../lib/rabbitmq/bin"));
                scripts.map_or(wrapper, |it| it.join(self.name))
            }),
            _ => file,
        }
    }
}

/// Returns the value of `PATH` with which other programs find what [`Program::path`] finds.
pub(crate) fn search_path() -> Result<OsString> {
    Ok(env::join_paths(folders())?)
}

/// Returns the folder for everything that is downloaded.
pub(crate) fn downloads() -> PathBuf {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2);
    root.expect("this package is in tests/xtask").join("target/tools")
}

fn answer(program: &Path, flag: &str) -> Option<String> {
    String::from_utf8(Command::new(program).arg(flag).output().ok()?.stdout).ok()
}

/// Tests create their databases with `STRATEGY`, which came with PostgreSQL 15.
fn is_recent_postgres(version: &str) -> bool {
    version.split(|it: char| !it.is_ascii_digit()).find_map(|it| it.parse::<u32>().ok()) >= Some(15)
}

fn prefix() -> PathBuf {
    downloads().join("conda")
}

fn folders() -> Vec<PathBuf> {
    let mut folders: Vec<_> = env::split_paths(&env::var_os("PATH").unwrap_or_default()).collect();
    // Servers are often in an `sbin`, which only root has on the path.
    let for_root = folders.iter().map(|it| it.with_file_name("sbin"));
    folders.extend(for_root.filter(|it| it.is_dir() && !folders.contains(it)).collect::<Vec<_>>());
    folders.push(prefix().join("bin"));
    folders
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::symlink;

    use super::*;

    fn create(folder: &Path, programs: &[&str]) -> Result<PathBuf> {
        fs::create_dir_all(folder)?;
        programs.iter().try_for_each(|it| fs::write(folder.join(it), ""))?;
        Ok(fs::canonicalize(folder)?)
    }

    #[test]
    fn postgres_is_found_behind_a_link_if_all_its_programs_are_there() -> Result<()> {
        let root = tempfile::tempdir()?;
        let installed = create(&root.path().join("15"), &["postgres", "initdb"])?;
        symlink(installed.join("postgres"), root.path().join("postgres"))?;
        assert_eq!(POSTGRES.find_in(root.path()), None);
        create(&installed, &["pg_isready", "pg_dump"])?;
        assert_eq!(POSTGRES.find_in(root.path()), Some(installed.join("postgres")));
        Ok(())
    }

    #[test]
    fn a_postgres_before_15_counts_as_missing() {
        assert!(!is_recent_postgres("postgres (PostgreSQL) 14.19 (Ubuntu 14.19-0ubuntu0.22.04.1)"));
        assert!(is_recent_postgres("postgres (PostgreSQL) 15.0"));
        assert!(is_recent_postgres("postgres (PostgreSQL) 19beta1"));
    }

    #[test]
    fn the_script_of_rabbitmq_is_preferred_to_its_wrapper() -> Result<()> {
        let root = tempfile::tempdir()?;
        let on_path = create(&root.path().join("sbin"), &["rabbitmq-server"])?;
        assert_eq!(RABBITMQ.find_in(&on_path), Some(on_path.join("rabbitmq-server")));
        let scripts = create(&root.path().join("lib/rabbitmq/bin"), &["rabbitmq-server"])?;
        assert_eq!(RABBITMQ.find_in(&on_path), Some(scripts.join("rabbitmq-server")));
        Ok(())
    }
}

//! `cargo xtask bench` and `cargo xtask faults`: each runs a program of this workspace with private servers.

use std::{
    env, fs,
    path::{Path, PathBuf},
    process::{Command, ExitCode},
};

use anyhow::{Context as _, Result, bail, ensure};
use rustix::process::Signal;

use crate::{
    cargo::{self, exit_code},
    group::Group,
    interruption::Interruption,
    progress::step,
    servers::{Kind, Servers, Storage},
    tools::Tools,
};

/// The help of the measurements. Their program prints it, too, but building that takes minutes.
pub const BENCH_HELP: &str = include_str!("../../bench/help.txt");

/// The help of the long fault tests.
pub const FAULTS_HELP: &str = include_str!("../../faults/help.txt");

/// The selection of the tests. With another, cargo would choose other features, and build everything again.
pub(crate) const WORKSPACE: [&str; 2] = ["--workspace", "--tests"];
const WORKSPACE_AND_BINS: [&str; 3] = ["--workspace", "--tests", "--bins"];

/// Runs the measurements, with a release build and private servers.
///
/// # Errors
///
/// A measurement is unknown, a server cannot be found, installed, started or removed, or the user
/// interrupted.
pub fn bench(
    arguments: &[&str],
    may_use_apt: bool,
    interruption: &Interruption,
) -> Result<ExitCode> {
    let mut arguments = arguments.to_vec();
    let usher = take_timed_program(&mut arguments)?;
    ensure_known(&arguments, BENCH_HELP)?;
    tools("bench", &arguments)?.provide(may_use_apt)?;
    if usher.is_some() {
        return run("bench", "dev", &WORKSPACE_AND_BINS, &arguments, usher, interruption);
    }
    let packages = ["--package", "bench", "--package", "usher"];
    run("bench", "release", &packages, &arguments, None, interruption)
}

/// Runs the long fault tests, with private servers.
///
/// The profile `faults` is optimised, but keeps the debug assertions of `libs/fault`. Only then do crash
/// points and the switches for guards exist.
///
/// # Errors
///
/// A fault is unknown, a server cannot be found, installed, started or removed, or the user interrupted.
pub fn faults(
    arguments: &[&str],
    may_use_apt: bool,
    interruption: &Interruption,
) -> Result<ExitCode> {
    let mut arguments = arguments.to_vec();
    let usher = take_program(&mut arguments)?;
    ensure_known(&arguments, FAULTS_HELP)?;
    tools("faults", &arguments)?.provide(may_use_apt)?;
    if usher.is_some() {
        return run("faults", "dev", &WORKSPACE_AND_BINS, &arguments, usher, interruption);
    }
    let packages = ["--package", "faults", "--package", "usher"];
    run("faults", "faults", &packages, &arguments, None, interruption)
}

/// Removes `--program PATH` from the arguments, and returns the absolute path.
fn take_program(arguments: &mut Vec<&str>) -> Result<Option<PathBuf>> {
    let Some(at) = arguments.iter().position(|it| *it == "--program") else { return Ok(None) };
    let path = arguments.get(at + 1).and_then(|it| fs::canonicalize(it).ok());
    let path = path.context("--program needs the path of a program `usher`")?;
    arguments.drain(at..at + 2);
    Ok(Some(path))
}

/// Takes the program of a benchmark. Those that also time the benchmark's own code refuse it: that must be optimised.
fn take_timed_program(arguments: &mut Vec<&str>) -> Result<Option<PathBuf>> {
    let usher = take_program(arguments)?;
    ensure!(
        usher.is_none() || matches!(arguments[..], ["peers" | "import" | "pace", ..]),
        "only `peers`, `import` and `pace` take --program"
    );
    Ok(usher)
}

/// Refuses names that the help does not list. It lists each at the beginning of a line, after two spaces.
fn ensure_known(arguments: &[&str], help: &str) -> Result<()> {
    let listed = help.lines().filter_map(|line| line.strip_prefix("  ")?.split(' ').next());
    let names: Vec<_> = listed.filter(|name| !name.is_empty()).collect();
    match arguments.iter().find(|word| is_name(word) && !names.contains(word)) {
        Some(unknown) => bail!("`{unknown}` is none of these: {}", names.join(", ")),
        None => Ok(()),
    }
}

fn is_name(argument: &str) -> bool {
    !argument.starts_with('-') && !argument.contains('/') && argument.parse::<u64>().is_err()
}

/// Returns the servers and tools that a program needs with these arguments.
fn tools(program: &str, arguments: &[&str]) -> Result<Tools> {
    let is_default = !arguments.iter().any(|it| is_name(it));
    let mut names = vec!["PostgreSQL", "RabbitMQ", "Redis"];
    if arguments.contains(&"checks") {
        names.push("h2load");
    }
    if arguments.contains(&"peers") {
        names.push("wrk");
        if !arguments.contains(&"--alone") && !arguments.contains(&"--baseline") {
            names.extend(["Keycloak", "better-auth"]);
        }
    }
    if arguments.contains(&"patroni") || (program == "faults" && is_default) {
        names.push("Patroni");
    }
    if arguments.contains(&"alerts") {
        names.extend(["Prometheus", "OpenSSL", "slapd"]);
    }
    if program == "releases" {
        names.push("faketime");
    }
    Tools::named(names)
}

/// Builds the targets that `selection` chooses, and runs one of their programs with private servers.
///
/// `usher` replaces the `usher` of that build.
pub(crate) fn run(
    program: &'static str,
    profile: &str,
    selection: &[&str],
    arguments: &[&str],
    usher: Option<PathBuf>,
    interruption: &Interruption,
) -> Result<ExitCode> {
    let variables = tools(program, arguments)?.provide(false)?;
    let mut building = cargo::command();
    building.args(["build", "--profile", profile]).args(selection);
    let built = step("cargo build", || {
        Group::start("cargo", &mut building, Signal::TERM)?.wait(interruption)
    })?;
    if !built.success() {
        return Ok(exit_code(built));
    }
    let servers = Servers::start(&Kind::ALL, Storage::Disk, interruption)?;
    let this_program = env::current_exe()?;
    let target = this_program.parent().and_then(Path::parent).context("the target folder")?;
    let folder = if profile == "dev" { "debug" } else { profile };
    let mut running = Command::new(target.join(folder).join(program));
    running.args(arguments).envs(servers.environment()).envs(variables);
    running.envs(usher.map(|path| ("USHER_TEST_PROGRAM", path)));
    let ended =
        step(program, || Group::start(program, &mut running, Signal::TERM)?.wait(interruption));
    let stopped = step("stopping the servers", || servers.stop());
    let status = ended?;
    stopped?;
    Ok(exit_code(status))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_chosen_faults_ask_for_their_tools() -> Result<()> {
        let default = tools("faults", &["--rate", "5"])?;
        assert!(default.has("Patroni") && !default.has("Prometheus"));
        let alerts = tools("faults", &["alerts"])?;
        assert!(!alerts.has("Patroni") && alerts.has("Prometheus"));
        Ok(())
    }

    #[test]
    fn a_built_program_is_refused_where_debug_code_would_be_timed() -> Result<()> {
        let mut arguments = vec!["peers", "--program", "/", "--alone"];
        assert_eq!(take_timed_program(&mut arguments)?, Some(PathBuf::from("/")));
        assert_eq!(arguments, ["peers", "--alone"]);
        assert!(take_timed_program(&mut vec!["checks", "--program", "/"]).is_err());
        assert!(take_program(&mut vec!["peers", "--program"]).is_err());
        Ok(())
    }

    #[test]
    fn an_unknown_name_is_refused_before_the_build() {
        for known in [&["--members", "20000"][..], &["scale"], &["delivery"], &["sign-in"]] {
            ensure_known(known, BENCH_HELP).unwrap();
        }
        ensure_known(&["kills", "guards", "--times", "5"], FAULTS_HELP).unwrap();
        let error = ensure_known(&["signin"], BENCH_HELP).unwrap_err().to_string();
        assert_eq!(
            error,
            "`signin` is none of these: scale, invitations, checks, delivery, sign-in, tokens, peers, import, scim, pace"
        );
    }
}

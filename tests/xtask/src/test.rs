//! `cargo xtask test`: builds the tests, starts private servers, and lets cargo-nextest run the tests.

mod report;
mod suite;

use std::{
    env,
    fs::{self, File},
    path::PathBuf,
    process::{Command, ExitCode, ExitStatus, Stdio},
    thread,
    time::Instant,
};

use anyhow::{Result, anyhow, ensure};
use report::Report;
use rustix::process::Signal;
pub use suite::Suite;

use crate::{
    cargo,
    group::Group,
    interruption::Interruption,
    programs::Programs,
    progress::step,
    servers::{Kind, Servers, Storage},
    tools::{self, Variables},
};

/// The packages whose tests start the program `usher`, or need the tables of all services.
const END_TO_END: [&str; 4] = ["usher", "stories", "faults", "releases"];

/// The variable with the number of tests that run at once.
const THREADS: &str = "NEXTEST_TEST_THREADS";

/// The tests to build and run.
#[derive(Debug, PartialEq, Eq)]
pub struct Plan<'a> {
    suite: Suite,
    for_cargo: &'a [&'a str],
    for_tests: &'a [&'a str],
    /// The start script of a RabbitMQ to use instead of the installed one.
    rabbitmq: Option<&'a str>,
}

impl<'a> Plan<'a> {
    /// Parses the arguments of `cargo xtask test`.
    ///
    /// # Errors
    ///
    /// The value of `--share` is no commit hash, or `--all` follows cargo's arguments.
    pub fn parse(mut arguments: &'a [&'a str]) -> Result<Self> {
        let mut suite = None;
        let mut rabbitmq = None;
        loop {
            arguments = match arguments {
                ["--all", rest @ ..] => {
                    suite = Some(Suite::All);
                    rest
                }
                ["--share", commit, rest @ ..] => {
                    suite = Some(Suite::share_of(commit)?);
                    rest
                }
                ["--rabbitmq", script, rest @ ..] => {
                    rabbitmq = Some(*script);
                    rest
                }
                _ => break,
            };
        }
        // Cargo's options may follow two dashes, too.
        let arguments = match arguments {
            ["--", next, ..] if next.starts_with('-') => &arguments[1..],
            all => all,
        };
        ensure!(!arguments.contains(&"--all"), "--all must come first");
        let mut parts = arguments.splitn(2, |argument| *argument == "--");
        Ok(Self {
            suite: suite.unwrap_or(if arguments.is_empty() { Suite::Main } else { Suite::Named }),
            for_cargo: parts.next().unwrap_or_default(),
            for_tests: parts.next().unwrap_or_default(),
            rabbitmq,
        })
    }

    /// Returns the plan for the tests of a suite that have one of these names. Without names, all of them run.
    pub fn of(suite: Suite, names: &'a [&'a str]) -> Self {
        Self { suite, for_cargo: &[], for_tests: names, rabbitmq: None }
    }

    /// Returns the packages in cargo's arguments, such as `-p NAME` or `--package=NAME`.
    fn packages(&self) -> Vec<&'a str> {
        let pairs = self.for_cargo.windows(2);
        let behind = pairs.filter(|pair| ["-p", "--package"].contains(&pair[0]));
        let within = self.for_cargo.iter().filter_map(|argument| {
            argument.strip_prefix("--package=").or_else(|| argument.strip_prefix("-p"))
        });
        behind.map(|pair| pair[1]).chain(within.filter(|name| !name.is_empty())).collect()
    }

    /// Returns true if the tests of one of these packages run.
    fn tests_any(&self, packages: &[&str]) -> bool {
        let chosen = self.packages();
        chosen.is_empty() || chosen.iter().any(|it| packages.contains(it))
    }

    /// Returns the arguments for the tests as nextest takes them. It knows `--nocapture` only as an option of its own.
    fn nextest_filter(&self) -> Vec<&'a str> {
        let (options, rest): (Vec<&str>, _) =
            self.for_tests.iter().partition(|it| ["--nocapture", "--no-capture"].contains(it));
        options.first().map(|_| "--no-capture").into_iter().chain(["--"]).chain(rest).collect()
    }

    /// Returns cargo's arguments that choose the packages to build.
    fn selection(&self) -> Vec<&'a str> {
        let more: &[&str] = if self.packages().is_empty() {
            &["--workspace"]
        } else if self.tests_any(&END_TO_END) {
            &["--package", "usher"]
        } else {
            &[]
        };
        [more, self.for_cargo].concat()
    }
}

/// Builds and runs the tests of a plan with private servers, and prints a report.
///
/// The exit code is a failure if the build or a test failed, or if no test ran.
///
/// # Errors
///
/// A server or a tool cannot be found, installed, started or removed, or the user interrupted.
pub fn run(plan: &Plan, interruption: &Interruption) -> Result<ExitCode> {
    let provide = || {
        let programs = Programs::provide()?.with_rabbitmq(plan.rabbitmq)?;
        let nextest = tools::nextest()?;
        let tools = if plan.tests_any(&["stories"]) { plan.suite.tools()? } else { Vec::new() };
        anyhow::Ok((
            Servers::start(&Kind::ALL, &programs, Storage::Memory, interruption)?,
            nextest,
            tools,
        ))
    };
    let start = Instant::now();
    // Installing and starting the programs is mostly waiting. So it happens during the build.
    let (provided, built) = thread::scope(|scope| {
        let provided = scope.spawn(|| provide().inspect_err(|_| interruption.request()));
        let built = step("cargo build", || build(plan, interruption));
        let panicked = |_| Err(anyhow!("starting the servers panicked"));
        (provided.join().unwrap_or_else(panicked), built)
    });
    let building = start.elapsed();
    let (servers, nextest, tools) = provided?;
    if !built?.success() {
        servers.stop()?;
        return Ok(ExitCode::FAILURE);
    }
    let tested = step(&plan.suite.to_string(), || {
        if plan.tests_any(&END_TO_END) {
            migrate_template(&servers, interruption)?;
        }
        test(plan, nextest, &servers, tools, interruption)
    });
    servers.warn_without_room();
    let stopped = step("stopping the servers", || servers.stop());
    let (status, events) = tested?;
    stopped?;
    // With `--nocapture`, the output of the tests stands between the events.
    for line in events.lines().filter(|line| !line.starts_with(r#"{"type":"#)) {
        println!("{line}");
    }
    println!("{}", Report::new(&events, building, start.elapsed() - building));
    Ok(cargo::exit_code(status))
}

/// Builds the tests, and `usher` if they start it.
///
/// One command builds both. Cargo chooses the features of dependencies for the packages in a command. With a
/// second command, it would build the dependencies again.
fn build(plan: &Plan, interruption: &Interruption) -> Result<ExitStatus> {
    let mut building = cargo::command();
    building.args(["build", "--tests"]).args(plan.selection());
    if plan.tests_any(&END_TO_END) {
        building.args(["--bin", "usher"]);
    }
    Group::start("cargo", &mut building, Signal::TERM)?.wait(interruption)
}

/// Creates the tables of all services in `template1`, which PostgreSQL copies for every new database.
fn migrate_template(servers: &Servers, interruption: &Interruption) -> Result<()> {
    let mut migrating = Command::new(env::current_exe()?.with_file_name("usher"));
    migrating.arg("migrate").env("USHER_DATABASE_URL", servers.postgres("template1"));
    let mut group = Group::start("usher", migrating.stdout(Stdio::null()), Signal::TERM)?;
    let status = group.wait(interruption)?;
    ensure!(status.success(), "usher migrate: {status}");
    Ok(())
}

/// Runs the tests. Returns the exit status of nextest, and its events in JSON Lines.
fn test(
    plan: &Plan,
    nextest: PathBuf,
    servers: &Servers,
    tools: Variables,
    interruption: &Interruption,
) -> Result<(ExitStatus, String)> {
    let folder = servers.folder()?;
    let events = folder.join("events.jsonl");
    let mut command = cargo::subcommand(nextest);
    command
        .args(["nextest", "run", "--tests", "--cargo-quiet", "--no-input-handler"])
        .args(["--show-progress", "only", "--message-format", "libtest-json"])
        .args(["--message-format-version", "0.1"])
        .args(plan.selection())
        .args(plan.suite.arguments(&plan.packages()))
        .args(plan.nextest_filter())
        .env("NEXTEST_EXPERIMENTAL_LIBTEST_JSON", "1")
        .envs(servers.environment())
        .envs(tools)
        .env("TMPDIR", folder)
        // Tests kill processes, not machines, so their files need no sync. Few are about the cost of a hash.
        .env("FAULT_OFF", "fsync,hash-cost")
        .stdout(File::create(&events)?);
    if plan.tests_any(&END_TO_END) {
        command.env("USHER_TEST_MIGRATED", "1");
    }
    if plan.suite == Suite::Main {
        command.env("USHER_TEST_QUICK", "1");
    }
    if env::var_os(THREADS).is_none() {
        // Some tests mostly wait, so there are more of them at once than cores.
        command.env(THREADS, (thread::available_parallelism()?.get() + 4).to_string());
    }
    let status = Group::start("nextest", &mut command, Signal::TERM)?.wait(interruption)?;
    Ok((status, fs::read_to_string(events)?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arguments_after_two_dashes_are_for_the_tests() -> Result<()> {
        let all = ["--", "-p", "bus", "--", "relay", "--nocapture"];
        for arguments in [&all[..], &all[1..]] {
            let plan = Plan::parse(arguments)?;
            assert_eq!(plan.for_cargo, ["-p", "bus"]);
            assert_eq!(plan.for_tests, ["relay", "--nocapture"]);
            assert_eq!(plan.nextest_filter(), ["--no-capture", "--", "relay"]);
        }
        assert_eq!(Plan::parse(&["--", "--", "-p"])?, Plan::of(Suite::Named, &["-p"]));
        assert_eq!(Plan::parse(&["--", "relay"])?, Plan::of(Suite::Named, &["relay"]));
        Ok(())
    }

    #[test]
    fn only_the_command_without_arguments_leaves_the_long_tests_out() -> Result<()> {
        assert_eq!(Plan::parse(&[])?.suite, Suite::Main);
        assert_eq!(Plan::parse(&["--rabbitmq", "script"])?.suite, Suite::Main);
        assert_eq!(Plan::parse(&["-p", "bus"])?.suite, Suite::Named);
        assert_eq!(Plan::parse(&["--rabbitmq", "script", "--all"])?.suite, Suite::All);
        assert!(Plan::parse(&["-p", "stories", "--all"]).is_err());
        Ok(())
    }

    #[test]
    fn packages_are_found_in_every_form_that_cargo_accepts() -> Result<()> {
        let forms = ["-p", "bus", "--package", "db", "-pcache", "--package=api", "--locked"];
        assert_eq!(Plan::parse(&forms)?.packages(), ["bus", "db", "cache", "api"]);
        Ok(())
    }
}

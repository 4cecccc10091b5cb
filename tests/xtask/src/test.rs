//! `cargo xtask test`: builds the tests, starts private servers, and lets cargo-nextest run the tests.

mod list;
mod report;
mod suite;

use std::{
    env,
    fs::{self, File},
    process::{Command, ExitCode, ExitStatus, Stdio},
    thread,
    time::Instant,
};

use anyhow::{Result, anyhow, ensure};
use list::Test;
use report::Report;
use rustix::process::Signal;
pub use suite::Suite;

use crate::{
    cargo,
    group::Group,
    interruption::Interruption,
    programs::NEXTEST,
    progress::step,
    servers::{Kind, Servers, Storage},
    tools::{Tools, Variables},
};

/// The packages whose tests start the program `usher`, or need the tables of all services.
const END_TO_END: [&str; 4] = ["usher", "stories", "faults", "releases"];

/// The variable with the number of tests that run at once.
const THREADS: &str = "NEXTEST_TEST_THREADS";

/// The flags that show the output of tests. Nextest knows only the second, as an option of its own.
const NO_CAPTURE: [&str; 2] = ["--nocapture", "--no-capture"];

/// The tests to build and run.
#[derive(Debug, PartialEq, Eq)]
pub struct Plan<'a> {
    suite: Suite,
    for_cargo: &'a [&'a str],
    for_tests: &'a [&'a str],
}

impl<'a> Plan<'a> {
    /// Parses the arguments of `cargo xtask test`.
    ///
    /// # Errors
    ///
    /// The value of `--share` or `--ci` is no commit hash, or a suite's flag follows cargo's arguments.
    pub fn parse(mut arguments: &'a [&'a str]) -> Result<Self> {
        let mut suite = None;
        loop {
            arguments = match arguments {
                ["--all", rest @ ..] => {
                    suite = Some(Suite::All);
                    rest
                }
                ["--share", commit, rest @ ..] => {
                    suite = Some(Suite::Share(Suite::share_of(commit)?));
                    rest
                }
                ["--ci", commit, rest @ ..] => {
                    suite = Some(Suite::Ci(Suite::share_of(commit)?));
                    rest
                }
                ["--ignored", rest @ ..] => {
                    suite = Some(Suite::Ignored);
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
        for flag in ["--all", "--ci", "--ignored", "--share"] {
            ensure!(!arguments.contains(&flag), "{flag} must come first");
        }
        let mut parts = arguments.splitn(2, |argument| *argument == "--");
        Ok(Self {
            suite: suite.unwrap_or(if arguments.is_empty() { Suite::Main } else { Suite::Named }),
            for_cargo: parts.next().unwrap_or_default(),
            for_tests: parts.next().unwrap_or_default(),
        })
    }

    /// Returns the plan for the tests of a suite that have one of these names. Without names, all of them run.
    pub fn of(suite: Suite, names: &'a [&'a str]) -> Self {
        Self { suite, for_cargo: &[], for_tests: names }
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

    /// Returns the arguments that choose tests by name.
    fn filter(&self) -> Vec<&'a str> {
        self.for_tests.iter().copied().filter(|it| !NO_CAPTURE.contains(it)).collect()
    }

    /// Returns the tools that are known to be needed before the tests are built.
    fn certain_tools(&self) -> Result<Tools> {
        let is_whole = self.packages().is_empty() && self.filter().is_empty();
        self.suite.tools().filter(|_| is_whole).map_or_else(|| Tools::named(["nextest"]), Ok)
    }

    /// Returns a command of nextest that sees all built tests.
    fn nextest(&self, action: &str) -> Result<Command> {
        let mut command = cargo::subcommand(NEXTEST.path()?);
        command.args(["nextest", action, "--tests", "--cargo-quiet", "--run-ignored", "all"]);
        command.args(self.selection());
        Ok(command)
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
/// The exit code is a failure if the build or a test failed.
///
/// # Errors
///
/// A server or a tool cannot be found, installed, started or removed. An ignored test belongs to no suite, no test
/// matches, or the user interrupted.
pub fn run(plan: &Plan, may_use_apt: bool, interruption: &Interruption) -> Result<ExitCode> {
    let certain = plan.certain_tools()?;
    certain.check(may_use_apt)?;
    let start = Instant::now();
    // Installing is mostly waiting. So it happens during the build.
    let (provided, built) = thread::scope(|scope| {
        let provided =
            scope.spawn(|| certain.provide(may_use_apt).inspect_err(|_| interruption.request()));
        let built = step("cargo build", || build(plan, interruption));
        let panicked = |_| Err(anyhow!("installing the tools panicked"));
        (provided.join().unwrap_or_else(panicked), built)
    });
    let building = start.elapsed();
    provided?;
    if !built?.success() {
        return Ok(ExitCode::FAILURE);
    }
    let tests = choose(plan)?;
    let mut tools = Tools::default();
    for mark in tests.iter().filter_map(|test| test.mark.as_ref()) {
        tools.add(&mark.tools);
    }
    let mut variables = tools.provide(may_use_apt)?;
    let servers = Servers::start(&tools.servers(), Storage::Memory, interruption)?;
    let tested = step(&plan.suite.to_string(), || {
        if plan.tests_any(&END_TO_END) && tools.servers().contains(&Kind::Postgres) {
            migrate_template(&servers, interruption)?;
            variables.push(("USHER_TEST_MIGRATED", "1".into()));
        }
        test(plan, &tests, &servers, variables, interruption)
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

/// Returns the built tests that the plan asks for.
fn choose(plan: &Plan) -> Result<Vec<Test>> {
    let mut listing = plan.nextest("list")?;
    listing.args(["--message-format", "json", "--"]).args(plan.filter());
    let output = listing.stderr(Stdio::inherit()).output()?;
    ensure!(output.status.success(), "nextest list: {}", output.status);
    let mut tests = plan.suite.choose(list::read(&serde_json::from_slice(&output.stdout)?)?);
    tests.retain(|test| plan.tests_any(&[test.package()]));
    ensure!(!tests.is_empty(), "no test matches; tests with large tools need --all");
    Ok(tests)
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
    tests: &[Test],
    servers: &Servers,
    tools: Variables,
    interruption: &Interruption,
) -> Result<(ExitStatus, String)> {
    let folder = servers.folder()?;
    let events = folder.join("events.jsonl");
    let mut command = plan.nextest("run")?;
    command
        .arg("--no-input-handler")
        .args(["--show-progress", "only", "--message-format", "libtest-json"])
        .args(["--message-format-version", "0.1"])
        .args(list::filtersets(tests))
        .env("NEXTEST_EXPERIMENTAL_LIBTEST_JSON", "1")
        .envs(servers.environment())
        .envs(tools)
        .env("TMPDIR", folder)
        .stdout(File::create(&events)?);
    if plan.for_tests.iter().any(|it| NO_CAPTURE.contains(it)) {
        command.arg("--no-capture");
    }
    if let Suite::Ci(_) = plan.suite {
        let names = tests.iter().filter(|test| test.is_in_share).map(|test| test.name.as_str());
        command.env("USHER_TEST_FULL_NAMES", Vec::from_iter(names).join(" "));
    } else if !matches!(plan.suite, Suite::Main | Suite::Ignored) {
        command.env("USHER_TEST_FULL", "1");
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
            assert_eq!(plan.filter(), ["relay"]);
        }
        assert_eq!(Plan::parse(&["--", "--", "-p"])?, Plan::of(Suite::Named, &["-p"]));
        assert_eq!(Plan::parse(&["--", "relay"])?, Plan::of(Suite::Named, &["relay"]));
        Ok(())
    }

    #[test]
    fn the_first_argument_chooses_the_suite() -> Result<()> {
        assert_eq!(Plan::parse(&[])?.suite, Suite::Main);
        assert_eq!(Plan::parse(&["--ignored"])?.suite, Suite::Ignored);
        assert_eq!(Plan::parse(&["-p", "bus"])?.suite, Suite::Named);
        assert_eq!(Plan::parse(&["--ci", "0000002"])?.suite, Suite::Ci(3));
        assert_eq!(Plan::parse(&["--all"])?.suite, Suite::All);
        assert!(Plan::parse(&["-p", "stories", "--all"]).is_err());
        Ok(())
    }

    #[test]
    fn only_a_whole_suite_asks_for_its_tools_before_the_build() -> Result<()> {
        let main = Plan::parse(&[])?.certain_tools()?;
        assert!(main.has("Chromium") && !main.has("slapd") && !main.has("Prometheus"));
        assert!(Plan::parse(&["--all"])?.certain_tools()?.has("Keycloak"));
        for part in [["--all", "-p", "bus"], ["--ignored", "--", "relay"]] {
            assert_eq!(Plan::parse(&part)?.certain_tools()?.servers(), []);
        }
        Ok(())
    }

    #[test]
    fn packages_are_found_in_every_form_that_cargo_accepts() -> Result<()> {
        let forms = ["-p", "bus", "--package", "db", "-pcache", "--package=api", "--locked"];
        assert_eq!(Plan::parse(&forms)?.packages(), ["bus", "db", "cache", "api"]);
        Ok(())
    }
}

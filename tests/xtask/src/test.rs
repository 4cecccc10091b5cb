//! `cargo xtask test`: runs all tests of the workspace with real servers.

mod binary;
mod report;
mod totals;

use std::{
    env,
    io::{self, BufRead, BufReader, Read, Write},
    iter,
    path::PathBuf,
    process::{Command, ExitCode, ExitStatus, Stdio},
    sync::{Mutex, PoisonError, mpsc},
    thread,
    time::{Duration, Instant},
};

use anyhow::{Context, Result, anyhow, ensure};
use binary::{Binary, Schedule};
use report::{Report, Row};
use rustix::process::Signal;
use totals::Totals;

use crate::{
    browser::Browser,
    clients, directories,
    group::Group,
    interruption::Interruption,
    programs::Programs,
    progress::{say, step},
    servers::{Servers, Storage},
};

/// Builds and runs the tests with private servers, and prints a report.
///
/// `rabbitmq` is the start script of a RabbitMQ to use instead of the installed one.
///
/// The exit code is a failure if the build or a test failed, or if no test ran.
///
/// # Errors
///
/// A server cannot be found, installed, started or removed, or the user interrupted.
pub fn run(
    arguments: &[&str],
    rabbitmq: Option<&str>,
    interruption: &Interruption,
) -> Result<ExitCode> {
    let (for_cargo, for_tests) = split(arguments);
    let plan = Plan { targets: &["--tests"], for_cargo, for_tests, rabbitmq, tools: &[] };
    run_plan(&plan, interruption)
}

/// The tests to build and run.
pub(crate) struct Plan<'a> {
    /// Cargo's options that choose the test binaries.
    pub targets: &'a [&'a str],
    pub for_cargo: &'a [&'a str],
    pub for_tests: &'a [&'a str],
    /// The start script of a RabbitMQ to use instead of the installed one.
    pub rabbitmq: Option<&'a str>,
    /// The variables with the tools of `cargo xtask clients` or `directories`. Without any, their tests are left out.
    pub tools: &'a [(&'static str, PathBuf)],
}

/// Builds and runs the tests of a plan with private servers, and prints a report.
pub(crate) fn run_plan(plan: &Plan, interruption: &Interruption) -> Result<ExitCode> {
    let chosen = packages(plan.for_cargo);
    let needs_browser = chosen.is_empty() || chosen.contains(&"stories");
    let provide = || {
        let programs = Programs::provide()?.with_rabbitmq(plan.rabbitmq)?;
        let browser = needs_browser.then(Browser::provide).transpose()?;
        anyhow::Ok((Servers::start(&programs, Storage::Memory, interruption)?, browser))
    };
    let start = Instant::now();
    // Installing and starting the programs is mostly waiting. So it happens during the build.
    let (provided, binaries) = thread::scope(|scope| {
        let provided = scope.spawn(|| provide().inspect_err(|_| interruption.request()));
        let binaries = step("cargo build", || build(plan, interruption));
        let panicked = |_| Err(anyhow!("starting the servers panicked"));
        (provided.join().unwrap_or_else(panicked), binaries)
    });
    let building = start.elapsed();
    let (servers, browser) = provided?;
    let Some(binaries) = binaries? else {
        servers.stop()?;
        return Ok(ExitCode::FAILURE);
    };
    let rows = step("testing", || {
        migrate_template(&servers, interruption)?;
        Suite { plan, servers: &servers, browser, interruption }.run(&binaries)
    });
    let stopped = step("stopping the servers", || servers.stop());
    let rows = rows?;
    stopped?;

    let report = Report { building, rows, whole: start.elapsed() };
    println!("{report}");
    if report.totals() == Totals::default() {
        say("error: no test ran");
        return Ok(ExitCode::FAILURE);
    }
    Ok(if report.is_success() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Splits the arguments into those for cargo, and those for the tests, which follow `--`.
fn split<'a, 'b>(arguments: &'a [&'b str]) -> (&'a [&'b str], &'a [&'b str]) {
    let arguments = match arguments {
        ["--", rest @ ..] => rest,
        all => all,
    };
    let end = arguments.iter().position(|argument| *argument == "--");
    end.map_or((arguments, &[]), |end| (&arguments[..end], &arguments[end + 1..]))
}

/// Builds the tests, and `usher` for the end-to-end tests. Returns `None` if the build fails.
///
/// One command builds everything, even if only one package is tested. Cargo chooses the features of
/// dependencies for the packages in a command. With a second command, it would build the dependencies again.
fn build(plan: &Plan, interruption: &Interruption) -> Result<Option<Vec<Binary>>> {
    let chosen = packages(plan.for_cargo);
    let mut building = cargo();
    building
        .args(["build", "--message-format", "json-render-diagnostics"])
        .args(plan.targets)
        .args(["--bin", "usher"])
        .args(if chosen.is_empty() { ["--workspace"].as_slice() } else { &["--package", "usher"] })
        .args(plan.for_cargo);
    let (status, _, messages) = output("cargo", &mut building, Vec::new(), interruption)?;
    let mut binaries = Binary::all_in(&String::from_utf8_lossy(&messages));
    binaries.retain(|binary| chosen.is_empty() || chosen.contains(&binary.package.as_str()));
    Ok(status.success().then_some(binaries))
}

/// Returns the packages in cargo's arguments, such as `-p NAME` or `--package=NAME`.
fn packages<'a>(for_cargo: &[&'a str]) -> Vec<&'a str> {
    let behind = for_cargo.windows(2).filter(|pair| ["-p", "--package"].contains(&pair[0]));
    let within = for_cargo.iter().filter_map(|argument| {
        argument.strip_prefix("--package=").or_else(|| argument.strip_prefix("-p"))
    });
    behind.map(|pair| pair[1]).chain(within.filter(|name| !name.is_empty())).collect()
}

/// Creates the tables of all services in `template1`, which PostgreSQL copies for every new database.
fn migrate_template(servers: &Servers, interruption: &Interruption) -> Result<()> {
    let usher = env::current_exe()?.with_file_name("usher");
    let mut migrating = Command::new(usher);
    migrating.arg("migrate").env("USHER_DATABASE_URL", servers.postgres("template1"));
    let (status, _, printed) = output("usher", &mut migrating, Vec::new(), interruption)?;
    ensure!(status.success(), "usher migrate: {status}\n{}", String::from_utf8_lossy(&printed));
    Ok(())
}

/// The arguments and servers with which the tests run.
struct Suite<'a> {
    plan: &'a Plan<'a>,
    servers: &'a Servers,
    /// Only the end-to-end tests need it.
    browser: Option<Browser>,
    interruption: &'a Interruption,
}

impl Suite<'_> {
    /// Runs all test binaries, and returns a row of the report for each. [`Schedule`] says when each one
    /// runs.
    fn run(&self, binaries: &[Binary]) -> Result<Vec<Row>> {
        let of = |schedule: Schedule| {
            binaries.iter().enumerate().filter(move |(_, it)| it.schedule() == schedule)
        };
        let run_all = |binaries: &mut dyn Iterator<Item = (usize, &Binary)>, is_live: bool| {
            binaries.map(|(index, binary)| self.run_one(index, binary, is_live)).collect()
        };
        // Two threads share the work. The second one begins with the tests that mostly wait.
        let queue = Mutex::new(of(Schedule::Usual));
        let next = || queue.lock().unwrap_or_else(PoisonError::into_inner).next();
        let (second, first) = thread::scope(|scope| {
            let second =
                scope.spawn(|| run_all(&mut of(Schedule::First).chain(iter::from_fn(next)), false));
            let first: Result<Vec<Row>> = run_all(&mut iter::from_fn(next), true);
            (second.join().unwrap_or_else(|_| Err(anyhow!("running tests panicked"))), first)
        });
        Ok([first?, second?, run_all(&mut of(Schedule::Last), true)?].concat())
    }

    /// Runs one test binary. `is_live` says whether its output appears at once, or only at the end.
    fn run_one(&self, index: usize, binary: &Binary, is_live: bool) -> Result<Row> {
        let mut command = Command::new(&binary.executable);
        command
            .current_dir(&binary.folder)
            .args(self.plan.for_tests)
            .envs(self.servers.environment())
            .envs(self.browser.iter().flat_map(Browser::environment))
            .env("USHER_TEST_REDIS_FIRST", (index * 64).to_string())
            // Tests kill processes, not machines. So their files need not be synced to a disk.
            .env("FAULT_OFF", "fsync")
            .env("TMPDIR", self.servers.folder()?);
        command.envs(self.plan.tools.iter().cloned());
        if self.plan.tools.is_empty() && binary.has_browser_tests() {
            command.args(["--skip", clients::TESTS, "--skip", directories::TESTS]);
        }
        if binary.schedule() != Schedule::Usual {
            // Most of these tests crash a process and wait until its leases end. This makes leases shorter.
            command.env("FAULT_HASTE", "4");
        }
        let (start, heading) = (Instant::now(), format!("\n{binary}\n"));
        let (status, totals) = if !is_live {
            // It would mix with the output of other tests.
            let to = heading.into_bytes();
            let (status, totals, printed) =
                output("the tests", &mut command, to, self.interruption)?;
            io::stdout().write_all(&printed)?;
            (status, totals)
        } else {
            print!("{heading}");
            let to = io::stdout();
            let (status, totals, _) = output("the tests", &mut command, to, self.interruption)?;
            (status, totals)
        };
        self.servers.warn_without_room();
        let (name, time) = (binary.to_string(), start.elapsed());
        Ok(Row { name, time, totals, is_success: status.success() })
    }
}

/// Runs a command, copies its standard output to `to`, and counts the test results in it.
fn output<W: Write + Send + 'static>(
    name: &'static str,
    command: &mut Command,
    to: W,
    interruption: &Interruption,
) -> Result<(ExitStatus, Totals, W)> {
    let mut group = Group::start(name, command.stdout(Stdio::piped()), Signal::TERM)?;
    let from = group.take_stdout().context("the program has no standard output")?;
    let (sender, receiver) = mpsc::channel();
    thread::spawn(move || sender.send(relay(from, to)));
    let status = group.wait(interruption)?;
    // A process that a test has left running would hold the output open. So end the group first.
    drop(group);
    let (totals, to) = receiver
        .recv_timeout(Duration::from_secs(5))
        .context("a process that a test started still runs and holds the output open")??;
    Ok((status, totals, to))
}

/// Returns a cargo command without the variables that `cargo run` has set for this program.
///
/// Some build scripts depend on these variables, and would run again each time.
pub(crate) fn cargo() -> Command {
    let mut command = Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    for (name, _) in env::vars_os() {
        let name_text = name.to_string_lossy();
        if name_text.starts_with("CARGO_PKG_") || name_text.starts_with("CARGO_MANIFEST_") {
            command.env_remove(name);
        }
    }
    command
}

/// Copies an output line by line, and counts the test results in it.
fn relay<W: Write>(from: impl Read, mut to: W) -> Result<(Totals, W)> {
    let mut from = BufReader::new(from);
    let mut totals = Totals::default();
    let mut line = Vec::new();
    while from.read_until(b'\n', &mut line)? > 0 {
        totals.add(&String::from_utf8_lossy(&line));
        to.write_all(&line)?;
        to.flush()?;
        line.clear();
    }
    Ok((totals, to))
}

/// Returns the exit code of a program, or a failure if a signal ended it.
pub(crate) fn exit_code(status: ExitStatus) -> ExitCode {
    let code = status.code().and_then(|code| u8::try_from(code).ok());
    code.map_or(ExitCode::FAILURE, ExitCode::from)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arguments_after_two_dashes_are_for_the_tests() {
        assert_eq!(split(&[]), (&[][..], &[][..]));
        assert_eq!(split(&["--", "-p", "bus"]), (&["-p", "bus"][..], &[][..]));
        let all = ["-p", "bus", "--", "relay", "--nocapture"];
        assert_eq!(split(&all), (&all[..2], &all[3..]));
        assert_eq!(split(&["--", "--", "-p"]), (&[][..], &["-p"][..]));
    }

    #[test]
    fn packages_are_found_in_every_form_that_cargo_accepts() {
        let forms = ["-p", "bus", "--package", "db", "-pcache", "--package=api", "--profile", "x"];
        assert_eq!(packages(&forms), ["bus", "db", "cache", "api"]);
        assert!(packages(&["--tests"]).is_empty());
    }

    #[test]
    fn the_output_is_copied_unchanged() {
        let output = b"\xff not UTF-8\ntest result: ok. 2 passed; 0 failed;\nno line end";
        let (totals, copied) = relay(&output[..], Vec::new()).expect("is read and written");
        assert_eq!(copied, output);
        assert_eq!(totals.passed, 2);
    }
}

//! Prints each step and its duration for the person at the terminal.

use std::{
    fmt::Display,
    io::{self, Write},
    time::Instant,
};

use anyhow::Result;
use rustix::io::ioctl_fionbio;

/// Makes standard output and standard error blocking, also for the programs that inherit them.
///
/// A write to a full non-blocking pipe fails, and most programs then end.
pub fn wait_for_slow_readers() {
    // An error means that the output is closed or no pipe.
    let _ = ioctl_fionbio(io::stdout(), false);
    let _ = ioctl_fionbio(io::stderr(), false);
}

/// Writes a line to standard error.
///
/// Errors are ignored. If the terminal is closed, the servers must still be stopped.
pub fn say(line: impl Display) {
    let _ = writeln!(io::stderr(), "xtask: {line}");
}

/// Runs one step, and prints its start and its duration.
///
/// # Errors
///
/// The error of the step.
pub fn step<T>(name: &str, work: impl FnOnce() -> Result<T>) -> Result<T> {
    say(format_args!("{name} …"));
    let start = Instant::now();
    let outcome = work();
    let verdict = if outcome.is_ok() { "done" } else { "failed" };
    let seconds = start.elapsed().as_secs_f32();
    say(format_args!("{name}: {verdict} in {seconds:.1} s"));
    outcome
}

//! A program in its own process group, which ends when its owner is dropped.

use std::{
    os::unix::process::CommandExt,
    process::{Child, Command, ExitStatus, Stdio},
    time::Duration,
};

use anyhow::{Context, Result};
use rustix::{
    io::Errno,
    process::{Pid, Signal, kill_process_group, test_kill_process_group},
};

use crate::{interruption::Interruption, progress};

const STOP_TIMEOUT: Duration = Duration::from_secs(10);
const KILL_TIMEOUT: Duration = Duration::from_secs(5);

/// A running program and its child processes, in their own process group.
///
/// So Ctrl-C at the terminal reaches only this process, which can then stop the groups in the right order.
/// Dropping a `Group` sends the stop signal to its processes, and later SIGKILL to those that still run.
pub struct Group {
    name: &'static str,
    child: Child,
    stop_signal: Signal,
}

impl Group {
    /// Starts a program without standard input. `stop_signal` is the signal that stops it.
    ///
    /// # Errors
    ///
    /// The program cannot be started.
    pub fn start(name: &'static str, command: &mut Command, stop_signal: Signal) -> Result<Self> {
        let child = command
            .stdin(Stdio::null())
            .process_group(0)
            .spawn()
            .with_context(|| format!("cannot start {name}"))?;
        Ok(Self { name, child, stop_signal })
    }

    /// Waits for the program to end. Its child processes may run until the group is dropped.
    ///
    /// # Errors
    ///
    /// The user interrupted.
    pub fn wait(&mut self, interruption: &Interruption) -> Result<ExitStatus> {
        interruption.poll(Duration::MAX, || self.exit_status())
    }

    /// Returns the exit status of the program if it has ended.
    ///
    /// # Errors
    ///
    /// The operating system returns an error.
    pub fn exit_status(&mut self) -> Result<Option<ExitStatus>> {
        self.child.try_wait().with_context(|| format!("cannot wait for {}", self.name))
    }

    /// Kills the group with SIGKILL.
    pub fn kill(mut self) {
        self.stop_signal = Signal::KILL;
    }

    fn is_gone_within(&mut self, timeout: Duration) -> bool {
        let group = Pid::from_child(&self.child);
        // A new flag, because stopping processes are awaited even after an interruption.
        Interruption::default()
            .poll(timeout, || {
                self.exit_status()?;
                Ok((test_kill_process_group(group) == Err(Errno::SRCH)).then_some(()))
            })
            .is_ok()
    }
}

impl Drop for Group {
    fn drop(&mut self) {
        let group = Pid::from_child(&self.child);
        for (signal, timeout) in [(self.stop_signal, STOP_TIMEOUT), (Signal::KILL, KILL_TIMEOUT)] {
            // An error means that the group has already ended.
            let _ = kill_process_group(group, signal);
            if self.is_gone_within(timeout) {
                return;
            }
        }
        progress::say(format_args!(
            "warning: {} (process group {group}) still runs after SIGKILL",
            self.name,
        ));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn child_processes_end_with_their_program() {
        let mut group = Group::start(
            "a shell",
            Command::new("sh").args(["-c", "sleep 600 & sleep 600"]),
            Signal::TERM,
        )
        .expect("a shell starts");
        assert!(group.exit_status().expect("is told").is_none());
        let id = Pid::from_child(&group.child);
        drop(group);
        assert_eq!(test_kill_process_group(id), Err(Errno::SRCH));
    }

    #[test]
    fn child_processes_of_an_ended_program_end_at_the_drop() {
        let mut group = Group::start(
            "a shell",
            Command::new("sh").args(["-c", "sleep 600 & exit 3"]),
            Signal::TERM,
        )
        .expect("a shell starts");
        let status = group.wait(&Interruption::default()).expect("ends");
        assert_eq!(status.code(), Some(3));
        let id = Pid::from_child(&group.child);
        assert_eq!(test_kill_process_group(id), Ok(()));
        drop(group);
        assert_eq!(test_kill_process_group(id), Err(Errno::SRCH));
    }
}

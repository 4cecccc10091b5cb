//! Runs cargo from a program that cargo has started.

use std::{
    env,
    ffi::OsStr,
    process::{Command, ExitCode, ExitStatus},
};

/// Returns a command that runs cargo.
pub(crate) fn command() -> Command {
    let mut command = subcommand(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    if cfg!(target_os = "linux") && env::var_os("MALLOC_CONF").is_none() {
        // With huge pages that its allocator keeps, rustc causes far fewer page faults.
        command.env("MALLOC_CONF", "thp:always,metadata_thp:always,dirty_decay_ms:-1,narenas:1");
    }
    command
}

/// Returns a command for a program that runs cargo, without the variables that `cargo run` has set for this one.
///
/// Some build scripts depend on these variables, and would run again each time.
pub(crate) fn subcommand(program: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new(program);
    for (name, _) in env::vars_os() {
        let name_text = name.to_string_lossy();
        if name_text.starts_with("CARGO_PKG_") || name_text.starts_with("CARGO_MANIFEST_") {
            command.env_remove(name);
        }
    }
    command
}

/// Returns the exit code of a program, or a failure if a signal ended it.
pub(crate) fn exit_code(status: ExitStatus) -> ExitCode {
    let code = status.code().and_then(|code| u8::try_from(code).ok());
    code.map_or(ExitCode::FAILURE, ExitCode::from)
}

//! `cargo xtask package`: packs `usher` into a Debian package, with its systemd units, manual and completions.

use std::{
    fs,
    path::Path,
    process::{Command, ExitCode},
};

use anyhow::Result;
use rustix::process::Signal;

use crate::{cargo::exit_code, group::Group, image, interruption::Interruption};

/// Writes the package to the target folder of cargo, and prints its path. `program` replaces the optimised build, which
/// takes long.
///
/// # Errors
///
/// The build or a program of Debian fails, or the user interrupted.
pub fn run(program: Option<&str>, interruption: &Interruption) -> Result<ExitCode> {
    let program = image::provide_program(program, interruption)?;
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../deploy/systemd/package");
    let mut packing = Command::new(fs::canonicalize(script)?);
    packing.arg(program).arg(image::target_folder()?);
    let status = Group::start("package", &mut packing, Signal::TERM)?.wait(interruption)?;
    Ok(exit_code(status))
}

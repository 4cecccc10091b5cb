//! `cargo xtask cluster`: installs Usher on a real Kubernetes on this machine, and disturbs it.

use std::{
    env, fs,
    path::Path,
    process::{Command, ExitCode},
};

use anyhow::{Result, ensure};
use rustix::process::Signal;

use crate::{
    cargo::exit_code, group::Group, image, interruption::Interruption, program, progress::step,
    release,
};

/// The commit of the last release, from which the cluster trial and the fault `upgrade` upgrade.
pub const RELEASE: &str = "00d4fbc";

/// Makes the images, starts the cluster, and runs the trial in its network. `program` replaces the optimised build.
///
/// # Errors
///
/// The image or the cluster fails, or the user interrupted.
pub fn run(program: Option<&str>, interruption: &Interruption) -> Result<ExitCode> {
    let root = fs::canonicalize(Path::new(env!("CARGO_MANIFEST_DIR")).join("../.."))?;
    let script = root.join("tests/cluster/cluster");
    let xtask = env::current_exe()?;
    let folder = tempfile::tempdir()?;
    let image = folder.path().join("usher.tar");
    image::run(&image, program, interruption)?;
    let released = folder.path().join("released.tar");
    let released_program = release::provide_program(&root, RELEASE, interruption)?;
    image::run(&released, Some(text(&released_program)?), interruption)?;
    let cluster = |words: &[&str]| {
        let mut command = Command::new(&script);
        command.args(words).current_dir(&root);
        Group::start("cluster", &mut command, Signal::TERM)?.wait(interruption)
    };
    let started = step("starting the cluster", || {
        let name = |tag: &str| format!("docker.io/library/usher:{tag}");
        for words in [
            &["up"][..],
            &["ctr", "images", "import", "--index-name", &name("released"), text(&released)?],
            &["ctr", "images", "import", "--index-name", &name("first"), text(&image)?],
            // A rolling update only needs another name.
            &["ctr", "images", "tag", &name("first"), &name("next")],
        ] {
            let status = cluster(words)?;
            ensure!(status.success(), "{}: {status}", words.join(" "));
        }
        Ok(())
    });
    let tried = started.and_then(|()| cluster(&["run", text(&xtask)?, "cluster", "trial"]));
    let stopped = Command::new(&script).arg("down").status();
    let status = tried?;
    ensure!(stopped?.success(), "the cluster did not end: run `{} down`", script.display());
    Ok(exit_code(status))
}

/// Runs the trial. This process must be in the network of the cluster.
///
/// # Errors
///
/// A server or the trial cannot be started, or the user interrupted.
pub fn trial(interruption: &Interruption) -> Result<ExitCode> {
    let arguments = ["cluster", "--rate", "5"];
    program::run("faults", "dev", &program::WORKSPACE, &arguments, None, interruption)
}

fn text(path: &Path) -> Result<&str> {
    path.to_str().ok_or_else(|| anyhow::anyhow!("{} is not UTF-8", path.display()))
}

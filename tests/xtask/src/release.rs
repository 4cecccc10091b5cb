//! `cargo xtask release`: writes down what a released commit stored and offered.

use std::{
    env, fs,
    path::{Path, PathBuf},
    process::{Command, ExitCode},
};

use anyhow::{Context, Result, ensure};
use rustix::process::Signal;

use crate::{cargo, group::Group, interruption::Interruption, program, progress::step};

/// The files that describe an interface. Only those of the last release are kept, in `tests/releases/last`.
const INTERFACE: [&str; 3] = ["interface.txt", "proto.binpb", "queues.txt"];

/// Builds a released commit, and writes its folder in `tests/releases`. If there is one, it stays as it is.
///
/// The program stays at `target/releases/COMMIT/usher`. A repetition does not build it again.
///
/// # Errors
///
/// There is no such commit, buf fails, a server cannot be started, or the user interrupted.
pub fn run(commit: &str, interruption: &Interruption) -> Result<ExitCode> {
    let root = fs::canonicalize(Path::new(env!("CARGO_MANIFEST_DIR")).join("../.."))?;
    let commit = short_name(&root, commit)?;
    let usher = provide_program(&root, &commit, interruption)?;
    let sources = usher.with_file_name("sources");

    let folder = root.join("tests/releases").join(&commit);
    if folder.exists() {
        eprintln!(
            "{} is built. tests/releases/{commit} exists and stays as it is",
            usher.display()
        );
        return Ok(ExitCode::SUCCESS);
    }
    // The folder appears only when it is complete, so that a failed run can be repeated.
    let draft = tempfile::tempdir_in(root.join("tests/releases"))?;
    let mut buf = Command::new("bash");
    buf.arg(root.join(".ci/run")).args(["buf", "build", "--exclude-source-info", "--output"]);
    complete(buf.arg(draft.path().join("proto.binpb")).arg(&sources))?;
    fs::copy(sources.join("deploy/chart/values.yaml"), draft.path().join("values.yaml"))?;
    let arguments = [text(&usher)?, text(draft.path())?];
    let code =
        program::run("releases", "dev", &program::WORKSPACE, &arguments, None, interruption)?;
    if code == ExitCode::SUCCESS {
        for file in INTERFACE {
            fs::rename(draft.path().join(file), folder.with_file_name("last").join(file))?;
        }
        fs::rename(draft.keep(), folder)?;
    }
    Ok(code)
}

/// Returns the program of a release, and builds it if necessary. Its checkout is beside it, in `sources`.
pub(crate) fn provide_program(
    root: &Path,
    commit: &str,
    interruption: &Interruption,
) -> Result<PathBuf> {
    let built = root.join("target/releases").join(commit);
    let sources = built.join("sources");
    if !sources.exists() {
        let checkout = ["worktree", "add", "--quiet", "--force", "--detach"];
        complete(git(root).args(checkout).arg(&sources).arg(commit))?;
    }
    let usher = built.join("usher");
    if !usher.exists() {
        step(&format!("cargo build of {commit}"), || build(&sources, &usher, interruption))?;
    }
    Ok(usher)
}

/// Builds the program of a release, and moves it to `usher`.
fn build(sources: &Path, usher: &Path, interruption: &Interruption) -> Result<()> {
    // Both versions put `usher` into the same folder, because they share the libraries there.
    let this_program = env::current_exe()?;
    let target = this_program.parent().and_then(Path::parent).context("the target folder")?;
    let mut building = cargo::command();
    building.args(["build", "--locked", "--package", "usher"]).current_dir(sources);
    building.env("CARGO_TARGET_DIR", target);
    let status = Group::start("cargo", &mut building, Signal::TERM)?.wait(interruption)?;
    ensure!(status.success(), "cargo: {status}");
    // The next build puts the present version into its place.
    Ok(fs::rename(this_program.with_file_name("usher"), usher)?)
}

/// Returns the first seven digits of a commit, which name its folder.
fn short_name(root: &Path, commit: &str) -> Result<String> {
    let commit = format!("{commit}^{{commit}}");
    let output = git(root).args(["rev-parse", "--verify", "--short=7", &commit]).output()?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr).trim());
    Ok(String::from_utf8(output.stdout)?.trim().to_owned())
}

fn git(root: &Path) -> Command {
    let mut git = Command::new("git");
    git.arg("-C").arg(root);
    git
}

fn complete(command: &mut Command) -> Result<()> {
    let status = command.status()?;
    ensure!(status.success(), "{}: {status}", command.get_program().display());
    Ok(())
}

fn text(path: &Path) -> Result<&str> {
    path.to_str().with_context(|| format!("{} is not UTF-8", path.display()))
}

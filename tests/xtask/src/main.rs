//! `cargo xtask`: the tasks of this workspace that need more than one cargo command.

use std::{
    env,
    os::unix::process::CommandExt,
    path::{self, Path},
    process::{Command, ExitCode},
};

use anyhow::{Result, ensure};
use xtask::{
    cluster, image,
    interruption::Interruption,
    package, program,
    programs::RABBITMQ_SERVER,
    progress, release, servers,
    test::{self, Plan, Suite},
    tools,
};

const HELP: &str = "\
Runs the tasks of this workspace that need more than one cargo command.

Usage:
  cargo xtask test                  Run the main suite, with real servers.
  cargo xtask test --ignored        Run only its tests that `cargo test --workspace` ignores.
  cargo xtask test --all            Run every test.
  cargo xtask test --share COMMIT   Run the share of the long tests that CI runs for a commit.
  cargo xtask test --ci COMMIT      Run that share together with the tests of --ignored.
  cargo xtask test ARGS...          Run the tests of a package, or those with a name.
  cargo xtask tools                 Only install the tools of the main suite.
  cargo xtask servers               Only start the servers, and keep them running.
  cargo xtask clients [NAME]        Run clients of other makers against Usher.
  cargo xtask directories           Run the stories that need a real Keycloak or SimpleSAMLphp.
  cargo xtask bench [ARGS...]       Measure the speed of Usher, with a release build.
  cargo xtask faults [ARGS...]      Kill services and cut networks, and count lost mails.
  cargo xtask cluster               Install Usher on a real Kubernetes, and disturb it.
  cargo xtask image FILE            Pack Usher into a container image.
  cargo xtask package               Pack Usher into a Debian package.
  cargo xtask release COMMIT        Write down what a released commit stored and offered.
  cargo xtask help                  Show this text.

Options:
  --install         Allow apt-get, as root or with sudo. For the commands from `test` to `faults`.
  --rabbitmq PATH   Use the RabbitMQ with this script `rabbitmq-server`.

Programs come from the path. If micromamba is there, missing ones are downloaded from conda-forge
into target/tools/conda. For the rest, xtask prints the command that installs them.

`test` starts the servers that the chosen tests name in their `#[ignore]` reasons, and runs the
tests with cargo-nextest. Its last line is `N passed, N failed`. See docs/testing.md.

ARGS are passed to `cargo build`. Arguments after `--` choose tests by their names. Long tests run,
too, unless they need the large tools of `clients` or `directories`:

  cargo xtask test -p organisation
  cargo xtask test -- invitations::accept --nocapture

`servers` prints `export` lines, and runs until Ctrl-C or the end of its standard input. Paste the
lines into another terminal, and run tests there without waiting for servers:

  cargo test --workspace --test contract -- --include-ignored

`clients` signs in with OpenID Connect clients, and calls Usher with generated clients. It needs Go,
Java 25 and Maven. `directories` needs Java 25, Maven and slapd, and downloads Keycloak.

`bench --help` lists the measurements, and `faults --help` the faults.

`cluster` starts a Kubernetes with one node on this machine, installs the chart with a random user ID,
and runs `helm test` and the Job of `usher apply`. Then it installs the last release. While people are
invited, it upgrades that, replaces, kills and evicts pods, and rolls back. It prints what became of
the calls and mails, and after a failure the pods' logs.
It needs root and micromamba. Like `image`, it takes `--program PATH`.

`image` makes an optimised build, and writes an image to FILE, which `docker load`, `podman load` and
`skopeo` read. If FILE is a folder, it gets the contents of the image. `--program PATH` packs a program
that is built already.

`package` makes the same build, and writes target/usher_VERSION_ARCHITECTURE.deb. It needs Debian's
package dpkg-dev. Like `image`, it takes `--program PATH`.

`release` builds the commit, and starts the same servers. It writes the folder tests/releases/COMMIT,
whose data all later versions must open, and replaces the interface in tests/releases/last. Run it
once after each release, and commit both. The program of the release stays at
target/releases/COMMIT/usher. If the folder exists, `release` only builds the program.

Environment variables of the tests:
  USHER_TEST_FULL        full sizes: more rounds, inputs and connections; set outside the main suite
  USHER_TEST_ROUNDS      how often tests repeat concurrent calls
  USHER_TEST_PICTURES    a folder; the tests of pages write a picture of each there
  NEXTEST_TEST_THREADS   how many tests run at once; four more than cores by default
";

fn main() -> ExitCode {
    progress::wait_for_slow_readers();
    let arguments: Vec<String> = env::args().skip(1).collect();
    let arguments: Vec<&str> = arguments.iter().map(String::as_str).collect();
    let help = match arguments.as_slice() {
        [] | ["help" | "-h" | "--help"] | ["test" | "clients", "-h" | "--help"] => Some(HELP),
        ["bench", "-h" | "--help"] => Some(program::BENCH_HELP),
        ["faults", "-h" | "--help"] => Some(program::FAULTS_HELP),
        _ => None,
    };
    if let Some(help) = help {
        print!("{help}");
        return ExitCode::SUCCESS;
    }
    let interruption = match Interruption::listen() {
        Ok(interruption) => interruption,
        Err(error) => {
            progress::say(format_args!("error: {error:#}"));
            return ExitCode::FAILURE;
        }
    };
    run(arguments, &interruption).unwrap_or_else(|error| {
        progress::say(format_args!("error: {error:#}"));
        if interruption.happened() { ExitCode::from(130) } else { ExitCode::FAILURE }
    })
}

fn run(mut arguments: Vec<&str>, interruption: &Interruption) -> Result<ExitCode> {
    if let Some(at) = arguments.iter().position(|it| *it == "--rabbitmq") {
        let script = arguments.get(at + 1).copied().unwrap_or_default();
        ensure!(
            Path::new(script).is_file(),
            "--rabbitmq needs the path of a script rabbitmq-server"
        );
        arguments.drain(at..at + 2);
        // This process and the tests read the choice from the environment, which safe Rust cannot change in place.
        let mut again = Command::new(env::current_exe()?);
        return Err(again
            .args(arguments)
            .env(RABBITMQ_SERVER, path::absolute(script)?)
            .exec()
            .into());
    }
    let may_use_apt = arguments.contains(&"--install");
    arguments.retain(|it| *it != "--install");
    let test = |plan| test::run(&plan, may_use_apt, interruption);
    match arguments.as_slice() {
        ["test", rest @ ..] => test(Plan::parse(rest)?),
        ["tools"] => tools::run(may_use_apt),
        ["servers"] => servers::run(may_use_apt, interruption),
        ["clients", names @ ..] => test(Plan::of(Suite::Clients, names)),
        ["directories"] => test(Plan::of(Suite::Directories, &[])),
        ["bench", rest @ ..] => program::bench(rest, may_use_apt, interruption),
        ["faults", rest @ ..] => program::faults(rest, may_use_apt, interruption),
        ["cluster"] => cluster::run(None, interruption),
        ["cluster", "--program", program] => cluster::run(Some(program), interruption),
        // `cluster::run` starts this in the network of the cluster.
        ["cluster", "trial"] => cluster::trial(interruption),
        ["image", target] => {
            image::run(target.as_ref(), None, interruption).map(|()| ExitCode::SUCCESS)
        }
        ["image", target, "--program", program] => {
            image::run(target.as_ref(), Some(program), interruption).map(|()| ExitCode::SUCCESS)
        }
        ["package"] => package::run(None, interruption),
        ["package", "--program", program] => package::run(Some(program), interruption),
        ["release", commit] => release::run(commit, interruption),
        _ => {
            eprint!("xtask: unknown command\n\n{HELP}");
            Ok(ExitCode::from(2))
        }
    }
}

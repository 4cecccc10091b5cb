use std::{
    fs::File,
    path::{Path, PathBuf},
    process::{Child, Command, ExitStatus, Stdio},
    time::Duration,
};

use rustix::process::{Pid, Signal, kill_process};
use testkit::eventually;
use tokio::{io::AsyncWriteExt as _, time::timeout};

/// A process of the `usher` binary, with its output in files. It is killed when dropped.
pub struct Process {
    command: Command,
    child: Child,
    output: PathBuf,
}

impl Process {
    /// Starts `usher` with these arguments and variables.
    pub fn start(
        folder: &Path,
        name: &str,
        arguments: &[&str],
        environment: &[(&str, &str)],
    ) -> Self {
        Self::start_program(&binary(), folder, name, arguments, environment)
    }

    /// Starts another version of `usher` in the same way.
    pub fn start_program(
        program: &Path,
        folder: &Path,
        name: &str,
        arguments: &[&str],
        environment: &[(&str, &str)],
    ) -> Self {
        let output = folder.join(name);
        let file = |kind: &str| File::create(output.with_extension(kind)).expect("an output file");
        let mut command = command(program, arguments, environment);
        command.current_dir(folder).stdin(Stdio::null()).stdout(file("out")).stderr(file("err"));
        let child = spawn(&mut command);
        Self { command, child, output }
    }

    /// Runs `usher` to its end with a text as its standard input, and returns its output.
    ///
    /// # Panics
    ///
    /// The command does not end within 90 s.
    pub async fn run(
        arguments: &[&str],
        environment: &[(&str, &str)],
        input: &str,
    ) -> std::process::Output {
        let mut command = tokio::process::Command::from(command(&binary(), arguments, environment));
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.kill_on_drop(true).spawn().expect("the command");
        let mut stdin = child.stdin.take().expect("its input");
        let ended = timeout(Duration::from_secs(90), async {
            // A command that fails early ends without reading its input.
            let _ = stdin.write_all(input.as_bytes()).await;
            drop(stdin);
            child.wait_with_output().await
        });
        ended.await.expect("it ends within 90 s").expect("its output")
    }

    /// Starts an ended process again with the same arguments and variables. The output files are continued.
    pub fn start_again(&mut self) {
        self.child = spawn(&mut self.command);
    }

    /// Starts an ended process again with additional variables, for this start only.
    pub fn start_again_with(&mut self, variables: &[(&str, &str)]) {
        let before: Vec<_> = self
            .command
            .get_envs()
            .map(|(name, value)| (name.to_owned(), value.map(ToOwned::to_owned)))
            .collect();
        set_variables(&mut self.command, variables);
        self.start_again();
        for (name, _) in variables {
            self.command.env_remove(name);
        }
        for (name, value) in before {
            match value {
                Some(value) => self.command.env(name, value),
                None => self.command.env_remove(name),
            };
        }
    }

    /// Starts a second process with the same arguments, and with `variables` over those of the first. `program`
    /// may be another version.
    pub fn another(
        &self,
        program: &Path,
        folder: &Path,
        name: &str,
        variables: &[(&str, &str)],
    ) -> Self {
        let arguments: Vec<_> = self.command.get_args().filter_map(|it| it.to_str()).collect();
        let mut environment = self.variables();
        environment.extend(variables);
        Self::start_program(program, folder, name, &arguments, &environment)
    }

    /// Returns the environment variables that the process is started with.
    pub fn variables(&self) -> Vec<(&str, &str)> {
        let variables = self.command.get_envs();
        variables.filter_map(|(name, value)| Some((name.to_str()?, value?.to_str()?))).collect()
    }

    /// Returns an environment variable that the process is started with.
    pub fn variable(&self, name: &str) -> Option<String> {
        let (_, value) = self.command.get_envs().find(|(it, _)| *it == name)?;
        Some(value?.to_str()?.to_owned())
    }

    /// Returns the process id.
    pub fn id(&self) -> u32 {
        self.child.id()
    }

    /// Returns the standard output so far.
    pub fn stdout(&self) -> String {
        std::fs::read_to_string(self.output.with_extension("out")).expect("its output")
    }

    /// Returns the standard error so far, which has the log.
    pub fn stderr(&self) -> String {
        std::fs::read_to_string(self.output.with_extension("err")).expect("its log")
    }

    /// Kills the process with SIGKILL and waits until it has ended.
    pub fn kill(&mut self) {
        self.child.kill().expect("kill");
        self.child.wait().expect("wait");
    }

    /// Sends SIGTERM.
    pub fn terminate(&self) {
        kill_process(Pid::from_child(&self.child), Signal::TERM).expect("a signal");
    }

    /// Returns the exit status if the process has ended.
    pub fn ended(&mut self) -> Option<ExitStatus> {
        self.child.try_wait().expect("wait")
    }

    /// Fails with the output of the process if it has ended.
    pub fn expect_running(&mut self) {
        assert!(self.ended().is_none(), "it ended: {}{}", self.stdout(), self.stderr());
    }

    /// Waits until the process ends by itself, and returns its exit status.
    pub async fn exit(&mut self) -> ExitStatus {
        let child = std::sync::Mutex::new(&mut self.child);
        eventually("the process ends", async || {
            child.lock().expect("the child").try_wait().expect("wait")
        })
        .await
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// Returns a command that runs a version of `usher`. It inherits no `USHER_` variable from the test.
fn command(program: &Path, arguments: &[&str], environment: &[(&str, &str)]) -> Command {
    let mut command = Command::new(program);
    for (variable, _) in std::env::vars().filter(|(name, _)| name.starts_with("USHER_")) {
        command.env_remove(variable);
    }
    // They would lead to the developer's own session of `usher login`.
    command.env_remove("HOME").env_remove("XDG_CONFIG_HOME");
    command.args(arguments).env("FAULT_OFF", testkit::guards_off());
    command.env("FAULT_STRICT_TEXTS", "1");
    set_variables(&mut command, environment);
    command
}

/// Sets variables. The guards that a test switches off come on top of those of the test kit.
fn set_variables(command: &mut Command, variables: &[(&str, &str)]) {
    for &(name, value) in variables {
        match name {
            "FAULT_OFF" => command.env(name, format!("{},{value}", testkit::guards_off())),
            _ => command.env(name, value),
        };
    }
}

fn spawn(command: &mut Command) -> Child {
    command.spawn().expect("the usher binary: `cargo build` or `cargo test --workspace` builds it")
}

/// Returns the path of `usher`, which the build puts into the folder of this test or one above it.
///
/// The option `--program` of `cargo xtask bench` and `cargo xtask faults` chooses another one.
pub fn binary() -> PathBuf {
    if let Some(program) = std::env::var_os("USHER_TEST_PROGRAM") {
        return program.into();
    }
    let test = std::env::current_exe().expect("this test's path");
    let mut candidates = test.ancestors().map(|folder| folder.join("usher"));
    candidates.find(|path| path.is_file()).expect("`cargo build` has built usher")
}

/// Returns the library for `LD_PRELOAD` that shifts a program's clock by the variables `FAKETIME…`.
pub fn faketime_library() -> String {
    let output =
        Command::new("faketime").args(["-m", "-f", "+0", "printenv", "LD_PRELOAD"]).output();
    String::from_utf8_lossy(&output.expect("faketime").stdout).trim().to_owned()
}

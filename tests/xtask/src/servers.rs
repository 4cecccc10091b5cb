//! The private servers of the tests, and `cargo xtask servers`, which keeps them running.

mod patroni;
mod ports;
mod postgres;
mod rabbitmq;
mod redis;

use std::{
    collections::BTreeMap,
    env, fmt,
    fs::{self, File, Permissions},
    io::{self, Read, Write},
    net::{Ipv4Addr, SocketAddr, TcpStream},
    os::unix::fs::PermissionsExt,
    path::{Path, PathBuf},
    process::{Command, ExitCode},
    thread,
    time::Duration,
};

use anyhow::{Context, Result, anyhow, bail};
use rustix::process::Signal;
use tempfile::TempDir;

pub use patroni::Patroni;

use crate::{
    group::Group,
    interruption::Interruption,
    programs::REDIS,
    progress::{say, step},
    tools::{Scope, Tools},
};
use ports::Ports;

/// The time in which a server must start. It is enough even while the compiler uses all cores.
const START_TIMEOUT: Duration = Duration::from_secs(300);

/// The folder with the certificate of the servers, its key and its authority.
const CERTIFICATES: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/../../libs/testkit/certificates/first");

/// Runs `cargo xtask servers`: starts the servers and prints the variables that the tests read.
///
/// It runs until the standard input ends or the user interrupts.
///
/// # Errors
///
/// A server cannot be found, installed, started or removed.
pub fn run(may_use_apt: bool, interruption: &Interruption) -> Result<ExitCode> {
    let tools = Tools::up_to(Scope::Main).without("nextest").provide(may_use_apt)?;
    let servers = Servers::start(&Kind::ALL, Storage::Memory, interruption)?;
    let tools = tools.into_iter().map(|(name, path)| (name, path.display().to_string()));
    for (name, value) in servers.environment().into_iter().chain(tools) {
        println!("export {name}='{}'", value.replace('\'', r"'\''"));
    }
    say("the servers are running; press Ctrl-C to stop them");
    let at_end = interruption.clone();
    thread::spawn(move || {
        let _ = io::copy(&mut io::stdin(), &mut io::sink());
        at_end.request();
    });
    let _ = interruption.poll(Duration::MAX, || Ok(None::<()>));
    step("stopping the servers", || servers.stop())?;
    Ok(ExitCode::SUCCESS)
}

/// PostgreSQL, RabbitMQ and Redis, started only for this process.
///
/// They listen on free ports of the loopback interface, and write to one temporary folder. Dropping this
/// stops the servers and removes the folder.
pub struct Servers {
    running: BTreeMap<Kind, Group>,
    /// Erlang's port mapper. It must stop after the broker, so this field comes after `running`.
    port_mapper: Option<Group>,
    ports: Ports,
    interruption: Interruption,
    directory: TempDir,
}

/// The storage of the servers' data.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Storage {
    /// The data are synced to a disk, as in production. They survive a power cut.
    Disk,
    /// The data are never synced, and stay in memory if there is enough. They survive the end of a process,
    /// which is enough for most tests.
    Memory,
}

impl Storage {
    /// Returns the folder in which the servers' folder is created.
    fn folder(self) -> PathBuf {
        let memory = PathBuf::from("/dev/shm");
        let disk = env::temp_dir();
        // The tests of a run use less than half of these 4 GiB at once.
        let fits = room(&memory) >= (4 << 30).min(room(&disk));
        if self == Self::Memory && fits { memory } else { disk }
    }
}

/// Returns the number of free bytes where a folder is.
fn room(folder: &Path) -> u64 {
    rustix::fs::statvfs(folder).map_or(0, |it| it.f_bavail * it.f_frsize)
}

/// The kind of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// The database.
    Postgres,
    /// The broker.
    RabbitMq,
    /// The cache.
    Redis,
}

impl Kind {
    /// The servers that a platform needs.
    pub const ALL: [Self; 3] = [Self::Postgres, Self::RabbitMq, Self::Redis];

    fn start(self, directory: &Path, ports: &Ports, interruption: &Interruption) -> Result<Group> {
        match self {
            Self::Postgres => postgres::start(directory, ports.postgres, interruption),
            Self::RabbitMq => rabbitmq::start(directory, ports, interruption),
            Self::Redis => redis::start(&REDIS.path()?, directory, ports, interruption),
        }
    }

    fn port(self, ports: &Ports) -> u16 {
        match self {
            Self::Postgres => ports.postgres,
            Self::RabbitMq => ports.amqp,
            Self::Redis => ports.redis,
        }
    }
}

impl fmt::Display for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Postgres => "PostgreSQL",
            Self::RabbitMq => "RabbitMQ",
            Self::Redis => "Redis",
        })
    }
}

impl Servers {
    /// Starts the servers of these kinds at the same time, and waits until each one answers.
    ///
    /// # Errors
    ///
    /// A server ends or does not answer in time. The message contains the end of its log.
    pub fn start(kinds: &[Kind], storage: Storage, interruption: &Interruption) -> Result<Self> {
        let directory = tempfile::Builder::new()
            .prefix("usher-servers-")
            // PostgreSQL refuses to run as root. The user that it runs as instead must reach its data.
            .permissions(Permissions::from_mode(0o711))
            .tempdir_in(storage.folder())?;
        let path = directory.path();
        let ports = Ports::choose()?;
        let port_mapper = kinds
            .contains(&Kind::RabbitMq)
            .then(|| rabbitmq::start_port_mapper(path, &ports, interruption))
            .transpose()?;
        let start = |kind: Kind| {
            step(&format!("{kind} on port {}", kind.port(&ports)), || {
                if kind == Kind::Postgres {
                    postgres::create(path, storage, interruption)?;
                }
                kind.start(path, &ports, interruption)
            })
            .with_context(|| kind.to_string())
        };
        let running = thread::scope(|scope| {
            let starting = kinds.iter().map(|&kind| (kind, scope.spawn(move || start(kind))));
            let starting: Vec<_> = starting.collect();
            let started = starting.into_iter().map(|(kind, it)| {
                let group = it.join().map_err(|_| anyhow!("starting {kind} panicked")).flatten();
                Ok((kind, group?))
            });
            // Wait for all servers before returning the first error.
            started.collect::<Vec<Result<_>>>().into_iter().collect::<Result<_>>()
        })?;
        Ok(Self { running, port_mapper, ports, interruption: interruption.clone(), directory })
    }

    /// Kills a server with SIGKILL.
    pub fn kill(&mut self, kind: Kind) {
        if let Some(group) = self.running.remove(&kind) {
            group.kill();
        }
    }

    /// Starts a killed server again, with the data that it had stored.
    ///
    /// # Errors
    ///
    /// The server does not start.
    pub fn start_again(&mut self, kind: Kind) -> Result<()> {
        let mut last = None;
        let started = self.interruption.poll(START_TIMEOUT, || {
            // This may need several tries: child processes of a killed PostgreSQL hold its memory for a
            // while.
            let directory = self.directory.path();
            match kind.start(directory, &self.ports, &self.interruption) {
                Ok(group) => Ok(Some(group)),
                Err(error) => {
                    last = Some(error);
                    Ok(None)
                }
            }
        });
        let group = started.map_err(|error| last.unwrap_or(error)).context(kind)?;
        self.running.insert(kind, group);
        Ok(())
    }

    /// Runs `rabbitmqctl` with these arguments.
    ///
    /// # Errors
    ///
    /// `rabbitmqctl` failed.
    pub fn tell_broker(&self, words: &[&str]) -> Result<()> {
        rabbitmq::control(self.directory.path(), &self.ports, words)
    }

    /// Returns a folder for the files of the tests. It is removed together with the servers.
    ///
    /// # Errors
    ///
    /// The folder cannot be created.
    pub fn folder(&self) -> Result<PathBuf> {
        let folder = self.directory.path().join("tests");
        fs::create_dir_all(&folder)?;
        Ok(folder)
    }

    /// Says so if the servers have hardly any room left. Tests then fail in ways that do not tell why.
    pub fn warn_without_room(&self) {
        let folder = self.directory.path();
        let free = room(folder) >> 20;
        if free < 200 {
            say(format_args!("warning: {} has only {free} MiB free", folder.display()));
        }
    }

    /// Returns the URL of a PostgreSQL database.
    pub fn postgres(&self, database: &str) -> String {
        format!("postgres://postgres@127.0.0.1:{}/{database}", self.ports.postgres)
    }

    /// Returns the environment variables from which the tests know the servers.
    pub fn environment(&self) -> [(&'static str, String); 8] {
        let Ports { amqp, amqps, management, redis, rediss, .. } = self.ports;
        [
            ("USHER_TEST_POSTGRES_URL", self.postgres("postgres")),
            // sqlx would use TLS wherever it can, and each connection would cost a handshake.
            ("PGSSLMODE", "disable".to_owned()),
            ("USHER_TEST_RABBITMQ_URL", format!("amqp://guest:guest@127.0.0.1:{amqp}")),
            ("USHER_TEST_RABBITMQ_TLS_URL", format!("amqps://guest:guest@127.0.0.1:{amqps}")),
            (
                "USHER_TEST_RABBITMQ_MANAGEMENT_URL",
                format!("http://guest:guest@127.0.0.1:{management}"),
            ),
            ("USHER_TEST_REDIS_URL", format!("redis://127.0.0.1:{redis}")),
            ("USHER_TEST_REDIS_TLS_URL", format!("rediss://127.0.0.1:{rediss}")),
            (
                "USHER_TEST_POSTGRES_LOG",
                self.directory.path().join("postgres.log").display().to_string(),
            ),
        ]
    }

    /// Stops the servers and removes their folder. Unlike a drop, it reports an error.
    ///
    /// # Errors
    ///
    /// The folder cannot be removed.
    pub fn stop(self) -> Result<()> {
        drop((self.running, self.port_mapper));
        self.directory.close().context("cannot remove the servers' folder")
    }
}

/// A server that is starting, with its log file.
struct Server {
    name: &'static str,
    log: PathBuf,
    group: Group,
}

impl Server {
    fn start(
        name: &'static str,
        command: &mut Command,
        directory: &Path,
        stop_signal: Signal,
    ) -> Result<Self> {
        let log = directory.join(format!("{name}.log"));
        let file = File::create(&log)?;
        let group =
            Group::start(name, command.stdout(file.try_clone()?).stderr(file), stop_signal)?;
        Ok(Self { name, log, group })
    }

    /// Waits until the server is ready, and returns its processes.
    ///
    /// # Errors
    ///
    /// The server ended, was too slow, or the user interrupted.
    fn ready_when(
        mut self,
        interruption: &Interruption,
        mut answers: impl FnMut() -> bool,
    ) -> Result<Group> {
        let outcome = interruption.poll(START_TIMEOUT, || {
            if let Some(status) = self.group.exit_status()? {
                bail!("{} ended early ({status})", self.name);
            }
            Ok(answers().then_some(()))
        });
        if interruption.happened() {
            // Do not print the log: the server did not start because of the interruption.
            outcome?;
        } else {
            outcome.with_context(|| end_of(&self.log))?;
        }
        Ok(self.group)
    }
}

/// Returns an error message with the last lines of a log.
fn end_of(log: &Path) -> String {
    let text = fs::read(log).unwrap_or_default();
    let text = String::from_utf8_lossy(&text);
    let lines: Vec<&str> = text.lines().collect();
    let last = lines[lines.len().saturating_sub(40)..].join("\n");
    format!("the server did not start; its log ends with:\n{last}\n")
}

/// Returns true if a server on a local port answers a request with the expected bytes.
fn answers(port: u16, question: &[u8], expected: &[u8]) -> bool {
    let ask = || -> io::Result<bool> {
        let address = SocketAddr::from((Ipv4Addr::LOCALHOST, port));
        let mut stream = TcpStream::connect_timeout(&address, Duration::from_secs(1))?;
        stream.set_read_timeout(Some(Duration::from_secs(5)))?;
        stream.write_all(question)?;
        let mut answer = vec![0; expected.len()];
        stream.read_exact(&mut answer)?;
        Ok(answer == expected)
    };
    ask().unwrap_or(false)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_server_that_ends_early_is_reported_with_its_log() {
        let directory = tempfile::tempdir().expect("a folder");
        let mut command = Command::new("sh");
        command.args(["-c", "echo the port is taken >&2; exit 4"]);
        let error = Server::start("a-server", &mut command, directory.path(), Signal::TERM)
            .and_then(|server| server.ready_when(&Interruption::default(), || false))
            .err()
            .map(|error| format!("{error:#}"))
            .expect("it has ended");
        assert!(error.contains("the port is taken"), "{error}");
        assert!(error.contains("ended early (exit status: 4)"), "{error}");
    }
}

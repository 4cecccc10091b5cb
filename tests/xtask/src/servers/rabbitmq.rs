//! A private RabbitMQ with its management plugin, and the port mapper that it needs.

use std::{
    env, fs,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Context, Result, bail};
use rustix::process::Signal;

use super::{CERTIFICATES, Ports, Server, answers};
use crate::{
    group::Group,
    interruption::Interruption,
    programs::{EPMD, RABBITMQ, search_path},
};

const MANAGEMENT_QUESTION: &[u8] = b"GET /api/overview HTTP/1.1\r\n\
    Host: 127.0.0.1\r\n\
    Authorization: Basic Z3Vlc3Q6Z3Vlc3Q=\r\n\
    Connection: close\r\n\r\n";

/// Starts Erlang's port mapper, which the broker needs.
///
/// Otherwise Erlang starts one itself, which leaves the process group and never ends. If a port mapper runs
/// already, Erlang uses it.
///
/// # Errors
///
/// It ends, or does not answer in time.
pub fn start_port_mapper(
    directory: &Path,
    ports: &Ports,
    interruption: &Interruption,
) -> Result<Group> {
    let epmd = Server::start(
        "epmd",
        Command::new(EPMD.path()?)
            .args(["-address", "127.0.0.1", "-port"])
            .arg(ports.epmd.to_string()),
        directory,
        Signal::TERM,
    )?;
    // Request 110 asks for the names of all nodes. The answer begins with the port of the mapper.
    epmd.ready_when(interruption, || {
        answers(ports.epmd, &[0, 1, 110], &u32::from(ports.epmd).to_be_bytes())
    })
}

/// Starts the broker with the data in this folder, and waits until it accepts AMQP connections and HTTP
/// requests.
///
/// # Errors
///
/// It ends, or does not answer in time.
pub fn start(directory: &Path, ports: &Ports, interruption: &Interruption) -> Result<Group> {
    let home = home(directory);
    fs::create_dir_all(&home)?;
    fs::write(home.join("enabled_plugins"), "[rabbitmq_management].\n")?;
    // Below its usual limit of 50 MB, the broker would accept no more messages.
    fs::write(
        home.join("rabbitmq.conf"),
        format!(
            "listeners.tcp.1 = 127.0.0.1:{}\n\
             listeners.ssl.1 = 127.0.0.1:{}\n\
             ssl_options.certfile = {CERTIFICATES}/tls.crt\n\
             ssl_options.keyfile = {CERTIFICATES}/tls.key\n\
             management.tcp.ip = 127.0.0.1\n\
             management.tcp.port = {}\n\
             disk_free_limit.absolute = 1MB\n",
            ports.amqp, ports.amqps, ports.management,
        ),
    )?;
    let mut command = command(&RABBITMQ.path()?, &home, ports)?;
    command
        .env(
            "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS",
            // A queue counts its messages at each tick, and the fault trials wait for those counts.
            "-start_epmd false -kernel inet_dist_use_interface {127,0,0,1} -rabbit quorum_tick_interval 1000",
        )
        // With this variable, the broker replaces the script's process, instead of becoming its child.
        .env("RUNNING_UNDER_SYSTEMD", "true");
    // A clean shutdown takes seconds, and nobody needs the broker's data afterwards.
    let broker = Server::start("rabbitmq", &mut command, directory, Signal::KILL)?;
    broker.ready_when(interruption, || {
        answers(ports.amqp, b"AMQP\0\0\x09\x01", &[1])
            && answers(ports.management, MANAGEMENT_QUESTION, b"HTTP/1.1 200")
            // The listener for TLS opens last. It is enough that it takes a connection.
            && answers(ports.amqps, b"", b"")
    })
}

/// Runs `rabbitmqctl` with these arguments.
///
/// # Errors
///
/// `rabbitmqctl` failed. The message contains its output.
pub fn control(directory: &Path, ports: &Ports, arguments: &[&str]) -> Result<()> {
    let program = RABBITMQ.path()?.with_file_name("rabbitmqctl");
    let output = command(&program, &home(directory), ports)?.args(arguments).output();
    let output = output.with_context(|| format!("cannot start {}", program.display()))?;
    if !output.status.success() {
        bail!("rabbitmqctl: {}", String::from_utf8_lossy(&output.stderr));
    }
    Ok(())
}

fn home(directory: &Path) -> PathBuf {
    directory.join("rabbitmq")
}

fn command(program: &Path, home: &Path, ports: &Ports) -> Result<Command> {
    let mut command = Command::new(program);
    for (name, _) in env::vars_os() {
        if name.to_string_lossy().starts_with("RABBITMQ_") {
            command.env_remove(name);
        }
    }
    // Some installations have their own Erlang beside the script.
    let mut path = program.parent().unwrap_or(home).as_os_str().to_owned();
    path.push(":");
    path.push(search_path()?);
    command
        .current_dir(home)
        .env("PATH", path)
        .env("HOME", home)
        .env("ERL_EPMD_ADDRESS", "127.0.0.1")
        .env("ERL_EPMD_PORT", ports.epmd.to_string())
        .env("RABBITMQ_NODENAME", format!("usher-{}@localhost", ports.amqp))
        .env("RABBITMQ_DIST_PORT", ports.distribution.to_string())
        .env("RABBITMQ_MNESIA_BASE", home.join("data"))
        .env("RABBITMQ_LOG_BASE", home.join("log"))
        .env("RABBITMQ_ENABLED_PLUGINS_FILE", home.join("enabled_plugins"))
        .env("RABBITMQ_CONFIG_FILE", home.join("rabbitmq.conf"))
        .env("RABBITMQ_CONFIG_FILES", home.join("conf.d"))
        .env("RABBITMQ_ADVANCED_CONFIG_FILE", home.join("advanced.config"))
        .env("RABBITMQ_CONF_ENV_FILE", home.join("rabbitmq-env.conf"));
    Ok(command)
}

//! A private PostgreSQL without passwords, which listens only on the loopback interface.

use std::{
    fs::{self, File, Permissions},
    io::Write as _,
    os::unix::{
        fs::{PermissionsExt, chown},
        process::CommandExt,
    },
    path::Path,
    process::{Command, Stdio},
};

use anyhow::{Context, Result, bail};
use rustix::process::{Signal, geteuid};

use super::{CERTIFICATES, Server, Storage, end_of};
use crate::{group::Group, interruption::Interruption, programs::POSTGRES};

/// The name of the folder with PostgreSQL's data.
const DATA: &str = "postgres";

/// Creates the data of a new PostgreSQL server.
///
/// # Errors
///
/// `initdb` failed.
pub fn create(directory: &Path, storage: Storage, interruption: &Interruption) -> Result<()> {
    let data = directory.join(DATA);
    fs::create_dir(&data)?;
    let owner = owner()?;
    if let Some(owner) = owner {
        chown(&data, Some(owner.id), Some(owner.group))?;
    }
    let mut initdb = Server::start(
        "initdb",
        command(&POSTGRES.path()?.with_file_name("initdb"), &data, owner)
            .args(["--username=postgres", "--auth=trust", "--encoding=UTF8"])
            .args(["--no-locale", "--no-sync", "--pgdata"])
            .arg(&data),
        directory,
        Signal::TERM,
    )
    .context("a user other than root must be able to run its programs")?;
    if !initdb.group.wait(interruption)?.success() {
        bail!(end_of(&initdb.log));
    }
    for (from, to) in [("tls.crt", "server.crt"), ("tls.key", "server.key")] {
        let copy = data.join(to);
        fs::copy(Path::new(CERTIFICATES).join(from), &copy)?;
        // PostgreSQL refuses a key that other users can read.
        fs::set_permissions(&copy, Permissions::from_mode(0o600))?;
        if let Some(owner) = owner {
            chown(&copy, Some(owner.id), Some(owner.group))?;
        }
    }
    if storage == Storage::Memory {
        // Commits are still written before they are answered, because a fault test kills PostgreSQL.
        // Every test has its own small database, which needs no vacuum.
        let unsynced = "fsync = off\nfull_page_writes = off\nmax_wal_size = 256MB\n\
                        autovacuum = off\njit = off\n";
        let mut settings = File::options().append(true).open(data.join("postgresql.conf"))?;
        settings.write_all(unsynced.as_bytes())?;
    }
    Ok(())
}

/// Starts PostgreSQL with the data in this folder, and waits until it answers.
///
/// It has no Unix socket. The path of a socket has at most 107 bytes, and the path of a temporary folder may
/// be longer.
///
/// # Errors
///
/// PostgreSQL does not start.
pub fn start(directory: &Path, port: u16, interruption: &Interruption) -> Result<Group> {
    let data = directory.join(DATA);
    let owner = owner()?;
    let postgres = POSTGRES.path()?;
    let server = Server::start(
        "postgres",
        command(&postgres, &data, owner)
            .arg("-D")
            .arg(&data)
            .args(["-c", "listen_addresses=127.0.0.1"])
            .args(["-c", &format!("port={port}")])
            .args(["-c", "unix_socket_directories="])
            .args(["-c", "ssl=on"])
            .args(["-c", "max_connections=300"])
            .args(["-c", "shared_buffers=64MB"]),
        directory,
        // SIGINT is PostgreSQL's fast shutdown, which also releases the shared memory.
        Signal::INT,
    )?;
    server.ready_when(interruption, || {
        command(&postgres.with_file_name("pg_isready"), &data, owner)
            .args(["--quiet", "--host=127.0.0.1", "--username=postgres"])
            .arg(format!("--port={port}"))
            .stdin(Stdio::null())
            .status()
            .is_ok_and(|status| status.success())
    })
}

/// Returns a command that runs as the owner of the data.
pub(super) fn command(program: &Path, data: &Path, owner: Option<User>) -> Command {
    let mut command = Command::new(program);
    command.current_dir(data);
    if let Some(owner) = owner {
        command.uid(owner.id).gid(owner.group);
    }
    command
}

/// Returns the user that PostgreSQL runs as, if this process is root.
pub(super) fn owner() -> Result<Option<User>> {
    geteuid().is_root().then(unprivileged_user).transpose()
}

#[derive(Clone, Copy)]
pub(super) struct User {
    pub id: u32,
    pub group: u32,
}

fn unprivileged_user() -> Result<User> {
    let users = fs::read_to_string("/etc/passwd")?;
    find_user(&users, "postgres")
        .or_else(|| find_user(&users, "nobody"))
        .context("PostgreSQL refuses to run as root, and there is no user postgres or nobody")
}

fn find_user(users: &str, name: &str) -> Option<User> {
    users.lines().find_map(|line| {
        let mut fields = line.split(':');
        (fields.next()? == name).then_some(())?;
        Some(User { id: fields.nth(1)?.parse().ok()?, group: fields.next()?.parse().ok()? })
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_user_is_found_by_the_whole_name() {
        let users = "root:x:0:0:root:/root:/bin/bash\n\
                     postgres-old:x:7:7::/:/bin/sh\n\
                     postgres:x:104:113:PostgreSQL administrator,,,:/var/lib/postgresql:/bin/bash\n";
        let user = find_user(users, "postgres").expect("is there");
        assert_eq!((user.id, user.group), (104, 113));
        assert!(find_user(users, "nobody").is_none());
    }
}

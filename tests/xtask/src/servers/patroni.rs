//! Two PostgreSQL servers under Patroni, with synchronous replication. The nodes agree by Raft, so they need no etcd.

use std::{
    fs::{self, File},
    os::unix::fs::chown,
};

use anyhow::Result;
use rustix::process::Signal;
use serde_json::json;
use tempfile::TempDir;

use super::postgres::{command, owner};
use crate::{
    group::Group,
    programs::{PATRONI, POSTGRES},
};

/// The two nodes `node0` and `node1`. They stop when this is dropped.
pub struct Patroni {
    _nodes: Vec<Group>,
    _folder: TempDir,
}

impl Patroni {
    /// Starts the nodes, each with an address for PostgreSQL, for Patroni's REST API and for Raft. It does not wait
    /// until they are ready.
    ///
    /// # Errors
    ///
    /// Patroni is missing, or cannot be started.
    pub fn start(postgres: &[String; 2], api: &[String; 2], raft: &[String; 2]) -> Result<Self> {
        let server = POSTGRES.path()?;
        let folder = tempfile::tempdir()?;
        let owner = owner()?;
        if let Some(owner) = owner {
            chown(folder.path(), Some(owner.id), Some(owner.group))?;
        }
        let start = |node: usize| {
            let path = |name: &str| folder.path().join(format!("{name}{node}"));
            let trust =
                ["host all all 127.0.0.1/32 trust", "host replication all 127.0.0.1/32 trust"];
            // JSON is YAML, too.
            let configuration = json!({
                "scope": "usher",
                "name": format!("node{node}"),
                "restapi": { "listen": api[node], "connect_address": api[node] },
                "raft": { "data_dir": path("raft"), "self_addr": raft[node], "partner_addrs": [raft[1 - node]] },
                "bootstrap": {
                    "dcs": { "loop_wait": 2, "synchronous_mode": true },
                    "initdb": [{ "encoding": "UTF8" }, "no-locale"],
                },
                "postgresql": {
                    "listen": postgres[node],
                    "connect_address": postgres[node],
                    "bin_dir": server.parent(),
                    "data_dir": path("data"),
                    "pgpass": path("pgpass"),
                    "pg_hba": trust,
                    "authentication": {
                        "superuser": { "username": "postgres" },
                        "replication": { "username": "postgres" },
                    },
                    "parameters": { "unix_socket_directories": "" },
                },
                "watchdog": { "mode": "off" },
            });
            fs::write(path("patroni"), configuration.to_string())?;
            let log = File::create(path("log"))?;
            let mut patroni = command(&PATRONI.path()?, folder.path(), owner);
            patroni.arg(path("patroni")).stdout(log.try_clone()?).stderr(log);
            Group::start("patroni", &mut patroni, Signal::TERM)
        };
        Ok(Self { _nodes: vec![start(0)?, start(1)?], _folder: folder })
    }
}

//! A Redis or a Sentinel that belongs to one test.

use std::{net::SocketAddr, process::Stdio};

use tempfile::TempDir;
use tokio::{
    io::{AsyncReadExt as _, AsyncWriteExt as _},
    net::{TcpListener, TcpStream},
    process::{Child, Command},
};

use crate::eventually;

/// A server that a test may demote or kill. It is killed when dropped.
pub struct OwnRedis {
    /// The address of the server.
    pub address: SocketAddr,
    _process: Child,
    _folder: TempDir,
}

impl OwnRedis {
    /// Starts a server with these lines of configuration. If they have a `sentinel monitor`, it is a Sentinel.
    pub async fn start(configuration: &str) -> Self {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let free = TcpListener::bind("127.0.0.1:0").await.and_then(|it| it.local_addr());
        let address = free.expect("a free port");
        let lines = format!("bind 127.0.0.1\nport {}\n{configuration}\n", address.port());
        std::fs::write(folder.path().join("redis.conf"), lines).expect("a file");
        let process = Command::new("redis-server")
            .arg("redis.conf")
            .args(configuration.contains("sentinel monitor").then_some("--sentinel"))
            .current_dir(folder.path())
            .stdout(Stdio::null())
            .kill_on_drop(true)
            .spawn()
            .expect("redis-server");
        eventually("Redis listens", async || TcpStream::connect(address).await.ok()).await;
        Self { address, _process: process, _folder: folder }
    }

    /// Returns the URL of the server.
    pub fn url(&self) -> String {
        format!("redis://{}", self.address)
    }

    /// Sends commands, one a line, and returns the answers as they arrive.
    pub async fn ask(&self, commands: &str) -> String {
        let mut server = TcpStream::connect(self.address).await.expect("reach Redis");
        server.write_all(format!("{commands}\r\n").as_bytes()).await.expect("reach Redis");
        server.shutdown().await.expect("reach Redis");
        let mut answers = String::new();
        server.read_to_string(&mut answers).await.expect("an answer");
        answers
    }

    /// Makes the server a replica of another one.
    pub async fn follow(&self, primary: &Self) {
        let answer = self.ask(&format!("REPLICAOF 127.0.0.1 {}", primary.address.port())).await;
        assert_eq!(answer, "+OK\r\n");
    }
}

//! A TCP proxy that can interrupt the network between a client and a server.

use std::{
    io,
    net::{Ipv4Addr, SocketAddr},
    sync::{
        Arc,
        atomic::{AtomicU64, Ordering},
    },
};

use tokio::{
    io::{AsyncRead, AsyncReadExt as _, AsyncWrite, AsyncWriteExt as _},
    net::{TcpListener, TcpStream},
    sync::watch,
    task::JoinHandle,
};

use crate::eventually;

/// The behaviour of the network.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// Everything arrives.
    Pass,
    /// Nothing arrives, and neither side gets an error, as with a cut cable.
    Cut,
    /// Bytes from the client are accepted and lost, also on new connections.
    Swallow,
    /// Open connections are closed. New ones are accepted and closed at once.
    Close,
}

/// A TCP proxy.
pub struct Proxy {
    address: SocketAddr,
    mode: watch::Sender<Mode>,
    server: watch::Sender<SocketAddr>,
    silence: watch::Sender<()>,
    counted: Arc<Counters>,
    accepting: JoinHandle<()>,
}

#[derive(Default)]
struct Counters {
    open: AtomicU64,
    swallowed: AtomicU64,
    held: AtomicU64,
    refused: AtomicU64,
}

impl Proxy {
    /// Starts a proxy to a server, at a free port of the loopback interface.
    pub async fn to(server: SocketAddr) -> Self {
        Self::at(Ipv4Addr::LOCALHOST, server).await
    }

    async fn at(place: Ipv4Addr, server: SocketAddr) -> Self {
        let listener = TcpListener::bind((place, 0)).await.expect("a port for the proxy");
        let address = listener.local_addr().expect("its address");
        let (mode, watched) = watch::channel(Mode::Pass);
        let (server, target) = watch::channel(server);
        let (silence, silenced) = watch::channel(());
        let counted = Arc::<Counters>::default();
        let counting = counted.clone();
        let accepting = tokio::spawn(async move {
            while let Ok((client, _)) = listener.accept().await {
                let watched = watched.clone();
                if *watched.borrow() == Mode::Close {
                    counting.refused.fetch_add(1, Ordering::Relaxed);
                    continue;
                }
                let (server, mut silenced) = (*target.borrow(), silenced.clone());
                silenced.mark_unchanged();
                let counted = counting.clone();
                counted.open.fetch_add(1, Ordering::Relaxed);
                tokio::spawn(async move {
                    carry(client, server, watched, silenced, &counted).await;
                    counted.open.fetch_sub(1, Ordering::Relaxed);
                });
            }
        });
        Self { address, mode, server, silence, counted, accepting }
    }

    /// Starts a proxy to the server of a URL. Returns it with the URL that leads through it.
    pub async fn before(url: &str) -> (Self, String) {
        Self::before_at(Ipv4Addr::LOCALHOST, url).await
    }

    /// Starts a proxy in the same way, at another address of this machine.
    pub async fn before_at(place: Ipv4Addr, url: &str) -> (Self, String) {
        let server = address_in(url);
        let proxy = Self::at(place, server).await;
        let url = url.replacen(&server.to_string(), &proxy.address.to_string(), 1);
        (proxy, url)
    }

    /// Returns the number of lost bytes from clients.
    pub fn swallowed(&self) -> u64 {
        self.counted.swallowed.load(Ordering::Relaxed)
    }

    /// Returns the number of bytes and new connections that a cut has held back.
    pub fn held(&self) -> u64 {
        self.counted.held.load(Ordering::Relaxed)
    }

    /// Returns the number of new connections that were closed at once.
    pub fn refused(&self) -> u64 {
        self.counted.refused.load(Ordering::Relaxed)
    }

    /// Leads new connections to another server, as a changed name in the DNS does. Open ones stay as they are.
    pub fn redirect(&self, server: SocketAddr) {
        self.server.send_replace(server);
    }

    /// Drops all that the open connections carry from now on, as when a machine loses its power. New ones work.
    pub fn silence_open_connections(&self) {
        self.silence.send_replace(());
    }

    /// Returns the address that clients connect to.
    pub fn address(&self) -> SocketAddr {
        self.address
    }

    /// Changes the behaviour of the network from now on.
    pub fn set(&self, mode: Mode) {
        self.mode.send_replace(mode);
    }

    /// Closes all open connections, and lets new ones pass.
    pub async fn reset(&self) {
        self.set(Mode::Close);
        let open = || self.counted.open.load(Ordering::Relaxed);
        eventually("all are closed", async || (open() == 0).then_some(())).await;
        self.set(Mode::Pass);
    }
}

impl Drop for Proxy {
    fn drop(&mut self) {
        self.accepting.abort();
    }
}

/// Returns the address and the port in the URL of a server.
pub fn address_in(url: &str) -> SocketAddr {
    let (_, rest) = url.split_once("://").expect("a URL");
    let authority = rest.split(['/', '?']).next().unwrap_or_default();
    authority.rsplit('@').next().unwrap_or_default().parse().expect("an address and a port")
}

async fn carry(
    mut client: TcpStream,
    server: SocketAddr,
    mut mode: watch::Receiver<Mode>,
    mut silenced: watch::Receiver<()>,
    counted: &Counters,
) {
    wait_while_cut(&mut mode, counted, 1).await;
    let Ok(server) = TcpStream::connect(server).await else { return };
    let (from_client, to_client) = client.split();
    let (from_server, to_server) = server.into_split();
    let closed = async {
        let _ = mode.clone().wait_for(|mode| *mode == Mode::Close).await;
    };
    tokio::select! {
        biased;
        Ok(()) = silenced.changed() => {}
        _ = pump(from_client, to_server, mode.clone(), counted, true) => return,
        _ = pump(from_server, to_client, mode.clone(), counted, false) => return,
        () = closed => return,
    }
    // The server has lost the connection, and with it all locks. The client learns nothing.
    let _ = tokio::io::copy(&mut client, &mut tokio::io::sink()).await;
}

/// Waits for the end of a cut, if there is one, and counts what it holds back.
async fn wait_while_cut(mode: &mut watch::Receiver<Mode>, counted: &Counters, held: usize) {
    if *mode.borrow() == Mode::Cut {
        counted.held.fetch_add(held as u64, Ordering::Relaxed);
        let _ = mode.wait_for(|mode| *mode != Mode::Cut).await;
    }
}

async fn pump(
    mut from: impl AsyncRead + Unpin,
    mut to: impl AsyncWrite + Unpin,
    mut mode: watch::Receiver<Mode>,
    counted: &Counters,
    is_client: bool,
) -> io::Result<()> {
    let mut bytes = vec![0; 64 * 1024];
    loop {
        let read = from.read(&mut bytes).await;
        // During a cut, the other side does not even learn that the connection was closed.
        wait_while_cut(&mut mode, counted, *read.as_ref().unwrap_or(&0)).await;
        let count = read?;
        if count == 0 {
            return to.shutdown().await;
        }
        let now = *mode.borrow();
        match now {
            Mode::Swallow if is_client => {
                counted.swallowed.fetch_add(count as u64, Ordering::Relaxed);
            }
            Mode::Close => return Ok(()),
            _ => to.write_all(&bytes[..count]).await?,
        }
    }
}

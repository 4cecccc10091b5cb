//! A proxy before the broker. A test can cut its connections, stop them at a marker, drop the broker's
//! answers, and send frames in its name.

use std::sync::{
    Arc, Mutex,
    atomic::{AtomicBool, AtomicUsize, Ordering},
};

use tokio::{
    io::{AsyncReadExt as _, AsyncWriteExt as _},
    net::{
        TcpListener, TcpStream,
        tcp::{OwnedReadHalf, OwnedWriteHalf},
    },
    sync::broadcast,
};
use tokio_util::sync::CancellationToken;

/// The frame `Connection.Blocked`: the broker is short of memory or disk.
pub const BLOCKED: &[u8] = &[1, 0, 0, 0, 0, 0, 5, 0, 10, 0, 60, 0, 0xCE];
/// The frame `Connection.Unblocked`.
pub const UNBLOCKED: &[u8] = &[1, 0, 0, 0, 0, 0, 4, 0, 10, 0, 61, 0xCE];
/// The length of the head of a frame: its type, its channel and its length. One octet follows the payload.
const HEAD: usize = 7;

pub struct Proxy {
    /// The URL that clients use instead of the URL of the broker.
    pub url: String,
    shared: Arc<Shared>,
}

struct Shared {
    connections: AtomicUsize,
    cut: Mutex<CancellationToken>,
    stop_at: Mutex<Option<&'static [u8]>>,
    is_muted: AtomicBool,
    frames: broadcast::Sender<&'static [u8]>,
}

impl Proxy {
    pub async fn start(url: &str) -> Self {
        let (credentials, place) = url.rsplit_once('@').expect("credentials");
        let (broker, vhost) = place.split_once('/').expect("a virtual host");
        let broker = broker.to_owned();
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let address = listener.local_addr().expect("its address");
        let shared = Arc::new(Shared {
            connections: AtomicUsize::new(0),
            cut: Mutex::default(),
            stop_at: Mutex::default(),
            is_muted: AtomicBool::new(false),
            frames: broadcast::Sender::new(4),
        });
        let this = Self { url: format!("{credentials}@{address}/{vhost}"), shared: shared.clone() };
        tokio::spawn(async move {
            while let Ok((client, _)) = listener.accept().await {
                shared.connections.fetch_add(1, Ordering::SeqCst);
                let broker = TcpStream::connect(&broker).await.expect("the broker");
                let (shared, cut) = (shared.clone(), shared.cut.lock().unwrap().clone());
                tokio::spawn(async move {
                    let (from_client, to_client) = client.into_split();
                    let (from_broker, to_broker) = broker.into_split();
                    tokio::select! {
                        () = cut.cancelled() => {}
                        _ = shared.forward_requests(from_client, to_broker) => {}
                        _ = shared.forward_answers(from_broker, to_client) => {}
                    }
                });
            }
        });
        this
    }

    /// Returns the number of connections so far.
    pub fn connections(&self) -> usize {
        self.shared.connections.load(Ordering::SeqCst)
    }

    /// Cuts every open connection.
    pub fn cut(&self) {
        std::mem::take(&mut *self.shared.cut.lock().unwrap()).cancel();
    }

    /// Stops the connection that next sends `marker`: nothing from there on reaches the broker.
    pub fn stop_at(&self, marker: &'static [u8]) {
        *self.shared.stop_at.lock().unwrap() = Some(marker);
    }

    /// Returns true if a connection has stopped at the marker.
    pub fn has_stopped(&self) -> bool {
        self.shared.stop_at.lock().unwrap().is_none()
    }

    /// Drops all that the broker sends from now on.
    pub fn mute(&self) {
        self.shared.is_muted.store(true, Ordering::SeqCst);
    }

    /// Sends a frame to every client.
    pub fn send(&self, frame: &'static [u8]) {
        self.shared.frames.send(frame).expect("a client");
    }
}

impl Shared {
    async fn forward_requests(
        &self,
        mut from: OwnedReadHalf,
        mut to: OwnedWriteHalf,
    ) -> std::io::Result<()> {
        // The end of the forwarded bytes may be the beginning of the marker.
        let (mut read, mut passed) = (Vec::new(), 0);
        while from.read_buf(&mut read).await? > 0 {
            if let Some(position) = self.position_in(&read) {
                to.write_all(read.get(passed..position).unwrap_or_default()).await?;
                return std::future::pending().await;
            }
            to.write_all(&read[passed..]).await?;
            read.drain(..read.len().saturating_sub(64));
            passed = read.len();
        }
        Ok(())
    }

    /// Returns the position of the marker. Only the first connection that sends the marker stops.
    fn position_in(&self, read: &[u8]) -> Option<usize> {
        let mut stop_at = self.stop_at.lock().unwrap();
        let marker = (*stop_at)?;
        let position = read.windows(marker.len()).position(|it| it == marker)?;
        *stop_at = None;
        Some(position)
    }

    async fn forward_answers(
        &self,
        mut from: OwnedReadHalf,
        mut to: OwnedWriteHalf,
    ) -> std::io::Result<()> {
        let (mut frames, mut read) = (self.frames.subscribe(), Vec::new());
        loop {
            tokio::select! {
                Ok(frame) = frames.recv() => to.write_all(frame).await?,
                // Only whole frames are forwarded, so that a frame of the test can go between them.
                count = from.read_buf(&mut read) => {
                    if count? == 0 {
                        return Ok(());
                    }
                    while let Some(length) = read.first_chunk::<HEAD>().map(|head| {
                        HEAD + u32::from_be_bytes([head[3], head[4], head[5], head[6]]) as usize + 1
                    }) && read.len() >= length
                    {
                        if !self.is_muted.load(Ordering::SeqCst) {
                            to.write_all(&read[..length]).await?;
                        }
                        read.drain(..length);
                    }
                }
            }
        }
    }
}

//! A plain HTTP server with the limits that it needs without a proxy in front.

use std::{sync::Arc, time::Duration};

use axum::{Router, extract::ConnectInfo};
use hyper_util::{
    rt::{TokioExecutor, TokioIo, TokioTimer},
    server::{conn::auto::Builder, graceful::GracefulShutdown},
    service::TowerToHyperService,
};
use tokio::{net::TcpListener, sync::Semaphore};
use tokio_util::sync::CancellationToken;
use tower::ServiceExt as _;

/// Concurrent connections to an HTTP port. Further ones wait in the socket's backlog.
const MAX_CONNECTIONS: usize = 4_096;
/// Time for a client to send the headers of an HTTP request, or to answer a keep-alive ping.
const HEADER_TIMEOUT: Duration = Duration::from_secs(10);
/// Size of the headers of an HTTP request. A browser also sends the cookies of sister sites.
const MAX_HEADER_BYTES: usize = 64 * 1024;
/// Concurrent requests on one HTTP/2 connection to an HTTP port.
const MAX_STREAMS: u32 = 100;

/// Serves requests until `stop` is cancelled, then finishes those that have begun.
pub(crate) async fn serve(router: Router, listener: TcpListener, stop: CancellationToken) {
    let mut builder = Builder::new(TokioExecutor::new());
    builder
        .http1()
        .timer(TokioTimer::new())
        .header_read_timeout(HEADER_TIMEOUT)
        .max_buf_size(MAX_HEADER_BYTES);
    builder
        .http2()
        .timer(TokioTimer::new())
        .max_concurrent_streams(MAX_STREAMS)
        .max_header_list_size(MAX_HEADER_BYTES as u32)
        .keep_alive_interval(Duration::from_secs(30))
        .keep_alive_timeout(HEADER_TIMEOUT);
    let permits = Arc::new(Semaphore::new(MAX_CONNECTIONS));
    let graceful = GracefulShutdown::new();
    loop {
        let accepted = async {
            let permit = permits.clone().acquire_owned().await;
            (permit, listener.accept().await)
        };
        let (permit, stream, client) = tokio::select! {
            () = stop.cancelled() => break,
            (permit, accepted) = accepted => match accepted {
                Ok((stream, client)) => (permit, stream, client),
                Err(error) => {
                    // The process probably has no file descriptors left. Connections that close free some.
                    tracing::warn!(%error, "a connection was not accepted");
                    tokio::time::sleep(Duration::from_millis(100)).await;
                    continue;
                }
            },
        };
        let _ = stream.set_nodelay(true);
        let service = router.clone().map_request(move |mut request: http::Request<_>| {
            request.extensions_mut().insert(ConnectInfo(client));
            request
        });
        let service = TowerToHyperService::new(service);
        let connection = builder.serve_connection(TokioIo::new(stream), service).into_owned();
        let connection = graceful.watch(connection);
        tokio::spawn(async move {
            // An error here means that the client closed the connection, which needs no log line.
            let _ = connection.await;
            drop(permit);
        });
    }
    drop(listener);
    graceful.shutdown().await;
}

#[cfg(test)]
mod tests {
    use std::net::Ipv4Addr;

    use axum::routing::get;
    use tokio::{
        io::{AsyncReadExt as _, AsyncWriteExt as _},
        net::TcpStream,
    };

    use super::*;

    async fn start() -> (TcpStream, CancellationToken, tokio::task::JoinHandle<()>) {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.unwrap();
        let stream = TcpStream::connect(listener.local_addr().unwrap()).await.unwrap();
        let stop = CancellationToken::new();
        let router = Router::new().route("/", get(async || "here"));
        let serving = tokio::spawn(serve(router, listener, stop.clone()));
        (stream, stop, serving)
    }

    async fn answer(stream: &mut TcpStream) -> String {
        let mut text = String::new();
        stream.read_to_string(&mut text).await.unwrap();
        text
    }

    #[tokio::test(start_paused = true)]
    async fn a_client_that_sends_its_headers_too_slowly_is_disconnected() {
        let (mut stream, _stop, _serving) = start().await;
        stream.write_all(b"GET / HTTP/1.1\r\nHost: x\r\nX-Slow: ").await.unwrap();
        // The server closes the stream before the headers are complete. The paused clock jumps ahead here.
        let answered =
            tokio::time::timeout(HEADER_TIMEOUT + Duration::from_secs(1), answer(&mut stream));
        assert!(!answered.await.expect("the connection is closed in time").contains("200 OK"));
    }

    #[tokio::test]
    async fn an_idle_connection_does_not_delay_the_stop() {
        let (mut stream, stop, serving) = start().await;
        stream.write_all(b"GET / HTTP/1.1\r\nHost: x\r\n\r\n").await.unwrap();
        let mut first = [0; 15];
        stream.read_exact(&mut first).await.unwrap();
        assert_eq!(&first, b"HTTP/1.1 200 OK");
        stop.cancel();
        serving.await.unwrap();
        assert!(answer(&mut stream).await.contains("here"));
    }

    #[tokio::test]
    async fn headers_that_are_too_large_are_refused() {
        for (size, status) in [(40_000, b"HTTP/1.1 200"), (140_000, b"HTTP/1.1 431")] {
            let (mut stream, _stop, _serving) = start().await;
            let header = format!("GET / HTTP/1.1\r\nCookie: {}\r\n\r\n", "x".repeat(size));
            let _ = stream.write_all(header.as_bytes()).await;
            let mut first = [0; 12];
            stream.read_exact(&mut first).await.unwrap();
            assert_eq!(&first, status);
        }
    }
}

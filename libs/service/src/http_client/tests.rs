//! Tests of the HTTP client and its SSRF guards.

use std::sync::atomic::{AtomicUsize, Ordering};

use tokio::{
    io::{AsyncBufReadExt as _, AsyncReadExt as _, AsyncWriteExt as _, BufStream},
    net::TcpListener,
};

use super::*;

/// Returns what a check says about each of these URLs: nothing, or a word of the reason.
fn check(webhooks: &HttpClient, urls: [&str; 6]) -> [&'static str; 6] {
    urls.map(|url| match webhooks.check(&Url::parse(url).unwrap()) {
        Ok(()) => "",
        Err(why) if why.contains("https") => "https",
        Err(why) if why.contains("USHER_CALLBACK_PRIVATE_NETWORKS") => "setting",
        Err(why) => why,
    })
}

#[test]
fn a_url_is_checked_without_a_call() {
    let urls = [
        "https://hooks.example.com/a",
        "http://hooks.example.com/a",
        "https://10.0.0.7/a",
        "https://[::ffff:10.0.0.7]/a",
        "https://localhost/a",
        "http://127.0.0.1:8080/a",
    ];
    let with = |private_networks, this_machine, allows_local_http| {
        HttpClient::with(Trust { private_networks, this_machine, allows_local_http })
    };
    for (webhooks, expected) in [
        (with(false, false, false), ["", "https", "setting", "setting", "setting", "https"]),
        (with(false, false, true), ["", "https", "setting", "setting", "setting", "setting"]),
        (with(false, true, true), ["", "https", "setting", "setting", "", ""]),
        (with(true, false, false), ["", "https", "", "", "", "https"]),
    ] {
        assert_eq!(check(&webhooks, urls), expected);
    }
}

#[tokio::test]
async fn an_answer_may_take_20_seconds() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap()).parse().unwrap();
    let webhooks = HttpClient::trusted();
    let (answer, _stream) = tokio::join!(webhooks.post(&url, &[], String::new()), async {
        let (mut stream, _) = listener.accept().await.unwrap();
        stream.read_u8().await.unwrap();
        tokio::time::pause();
        tokio::time::advance(Duration::from_secs(20)).await;
        tokio::time::resume();
        stream.write_all(b"HTTP/1.1 204 Done\r\n\r\n").await.unwrap();
        stream
    });
    assert_eq!(answer.unwrap().status, 204);
}

/// Starts a server that gives this response to every request without a body. Returns its URL and a count of its connections.
async fn server(response: String) -> (Url, Arc<AtomicUsize>) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://localhost:{}/secret", listener.local_addr().unwrap().port());
    let connections = Arc::new(AtomicUsize::new(0));
    let counted = connections.clone();
    tokio::spawn(async move {
        while let Ok((stream, _)) = listener.accept().await {
            counted.fetch_add(1, Ordering::SeqCst);
            let response = response.clone();
            tokio::spawn(async move {
                let mut lines = BufStream::new(stream).lines();
                while let Ok(Some(line)) = lines.next_line().await {
                    if line.is_empty() {
                        let _ = lines.get_mut().write_all(response.as_bytes()).await;
                        let _ = lines.get_mut().flush().await;
                    }
                }
            });
        }
    });
    (url.parse().unwrap(), connections)
}

#[tokio::test]
async fn a_connection_is_reused_only_by_the_same_client_with_the_same_cas() {
    let (url, connections) = server("HTTP/1.1 204 Done\r\n\r\n".to_owned()).await;
    let client = HttpClient::trusted();
    for _ in 0..3 {
        client.post(&url, &[], String::new()).await.unwrap();
    }
    assert_eq!(connections.load(Ordering::SeqCst), 1);
    HttpClient::trusted().post(&url, &[], String::new()).await.unwrap();
    assert_eq!(connections.load(Ordering::SeqCst), 2);
    let request = Request::get(url.as_str()).body(Vec::new()).unwrap();
    client.fetch(request, testkit::certificates::FIRST.authority).await.unwrap();
    assert_eq!(connections.load(Ordering::SeqCst), 3);
}

#[tokio::test]
async fn a_name_with_a_private_address_gets_no_connection() {
    let (url, connections) = server("HTTP/1.1 204 Done\r\n\r\n".to_owned()).await;
    let trust = Trust { private_networks: false, this_machine: false, allows_local_http: true };
    // The check of the URL is left out, as for a name that only its lookup shows to be private.
    let sent = HttpClient::with(trust).pool("").unwrap().post(url).send().await;
    assert!(matches!(sent.unwrap_err().into(), HttpError::Forbidden(NOT_PUBLIC)));
    assert_eq!(connections.load(Ordering::SeqCst), 0);
}

#[tokio::test]
async fn a_large_response_is_refused_and_no_error_has_the_url() {
    let length = MAX_RESPONSE_BYTES + 1;
    let large =
        format!("HTTP/1.1 200 OK\r\ncontent-length: {length}\r\n\r\n{}", "x".repeat(length));
    for response in [large, "no HTTP\r\n\r\n".to_owned()] {
        let (url, _) = server(response).await;
        let request = Request::get(url.as_str()).body(Vec::new()).unwrap();
        let error = HttpClient::trusted().fetch(request, "").await.map(drop).unwrap_err();
        assert!(!error.to_string().contains("secret"), "{error}");
    }
}

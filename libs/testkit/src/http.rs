//! HTTP clients for tests. They use no proxy.

use reqwest::{Client, ClientBuilder, IntoUrl, Response};

/// Starts a client.
pub fn builder() -> ClientBuilder {
    service::http_client_builder("").expect("the machine's CAs")
}

/// Returns a new client.
pub fn client() -> Client {
    builder().build().expect("a client")
}

/// Sends a GET request with a new client.
pub async fn get(url: impl IntoUrl) -> reqwest::Result<Response> {
    client().get(url).send().await
}

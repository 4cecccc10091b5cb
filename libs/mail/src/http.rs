//! The parts that calls to SMS gateways and to OAuth token endpoints share.

use kernel::is_loopback;
use reqwest::{RequestBuilder, Response};
use serde_json::Value;
use url::Url;

/// Internal: size of a response from an SMS gateway or from the mail server's token endpoint.
const MAX_PROVIDER_RESPONSE_BYTES: usize = 65_536;

/// Parses a URL that may receive credentials: `https://`, or `http://` on this machine.
pub(crate) fn parse_url(text: &str) -> Option<Url> {
    Url::parse(text).ok().filter(|url| match url.scheme() {
        "https" => true,
        "http" => url.host().is_some_and(|host| is_loopback(&host)),
        _ => false,
    })
}

/// Sends a request. The error leaves out the URL, which may have a secret.
pub(crate) async fn send(request: RequestBuilder) -> Result<Response, String> {
    request.send().await.map_err(|error| format!("{:#}", anyhow::Error::from(error.without_url())))
}

/// Reads a JSON body. Returns `Null` if it is malformed, incomplete or too large.
pub(crate) async fn read_json(mut response: Response) -> Value {
    let mut body = Vec::new();
    while let Ok(Some(chunk)) = response.chunk().await {
        if body.len() + chunk.len() > MAX_PROVIDER_RESPONSE_BYTES {
            return Value::Null;
        }
        body.extend(chunk);
    }
    serde_json::from_slice(&body).unwrap_or_default()
}

//! Sends requests with `wrk`, which leaves most of the processor to the servers.

use std::{fmt::Write as _, str, time::Duration};

use anyhow::{Context as _, Result, ensure};
use reqwest::{Body, Client, RequestBuilder};
use tokio::{process::Command, time::timeout};

use super::Workload;

const SCRIPT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/src/peers/load.lua");

/// Requests to one server, and the status and a text that each answer must have.
pub(super) struct Load {
    url: String,
    requests: Vec<String>,
    status: u16,
    text: &'static str,
}

pub(super) struct Outcome {
    pub calls: usize,
    /// Answers in a second.
    pub rate: f64,
    /// The median in milliseconds. It holds only for one connection.
    pub latency: f64,
}

impl Load {
    /// Takes requests that are sent in turn. A counter replaces `########` in them.
    pub fn new(
        requests: impl IntoIterator<Item = RequestBuilder>,
        status: u16,
        text: &'static str,
    ) -> Result<Self> {
        let mut load = Self { url: String::new(), requests: Vec::new(), status, text };
        for request in requests {
            let request = request.build()?;
            let url = request.url();
            load.url = url.origin().ascii_serialization();
            let target = &url.as_str()[load.url.len()..];
            let mut head = format!("{} {target} HTTP/1.1\r\n", request.method());
            write!(head, "host: {}\r\n", url.authority())?;
            for (name, value) in request.headers() {
                write!(head, "{name}: {}\r\n", value.to_str()?)?;
            }
            let body = request.body().and_then(Body::as_bytes).unwrap_or_default();
            if !body.is_empty() {
                write!(head, "content-length: {}\r\n", body.len())?;
            }
            load.requests.push(format!("{head}\r\n{}", str::from_utf8(body)?));
        }
        Ok(load)
    }

    /// Sends the requests again and again. A wrong answer or a broken connection is an error.
    pub async fn run(&self, connections: u32, seconds: u32) -> Result<Outcome> {
        let mut wrk = Command::new("wrk");
        wrk.args([format!("-c{connections}"), format!("-d{seconds}")]);
        wrk.args(["-t1", "--timeout=30", "-s", SCRIPT]).arg(&self.url).arg("--");
        wrk.arg(self.status.to_string()).arg(self.text).args(&self.requests);
        let limit = Duration::from_secs(u64::from(seconds) + 30);
        let output = timeout(limit, wrk.kill_on_drop(true).output()).await?;
        let output = output.context("cannot run wrk")?;
        let report = String::from_utf8_lossy(&output.stdout);
        ensure!(output.status.success(), "{report}{}", String::from_utf8_lossy(&output.stderr));
        let (calls, elapsed, latency): (usize, f64, f64) =
            serde_json::from_str(report.lines().last().unwrap_or_default())?;
        Ok(Outcome { calls, rate: calls as f64 / elapsed, latency })
    }
}

/// An OpenID provider, a confidential client of it, and the access tokens of that client's people.
pub(super) struct Provider {
    pub http: Client,
    pub user_info_url: String,
    pub introspection_url: String,
    pub client_id: String,
    pub client_secret: String,
    pub tokens: Vec<String>,
}

impl Provider {
    /// Returns the load of userinfo, or else that of introspection.
    pub fn load(&self, workload: Workload) -> Result<Load> {
        let tokens = self.tokens.iter();
        if workload == Workload::UserInfo {
            let requests = tokens.map(|it| self.http.get(&self.user_info_url).bearer_auth(it));
            return Load::new(requests, 200, "\"email\"");
        }
        let requests = tokens.map(|token| {
            let request = self.http.post(&self.introspection_url).form(&[("token", token)]);
            request.basic_auth(&self.client_id, Some(&self.client_secret))
        });
        Load::new(requests, 200, "\"active\":true")
    }
}

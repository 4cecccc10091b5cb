//! Compares permission checks with the cheapest call that a gRPC server can answer.
//!
//! The client is `h2load`. A tonic client would take as much CPU as the bare server, which flatters the ratio.

use std::{env, io::Write as _};

use anyhow::{Context as _, Result, ensure};
use api::organisation::v1::{CheckPermissionRequest, CheckPermissionResponse};
use futures::future::try_join_all;
use prost::Message;
use stories::{Platform, free_address};
use tempfile::NamedTempFile;
use testkit::{eventually, servers::Servers};
use tokio::{net::TcpStream, process::Command};
use tonic::transport::Server;
use tonic_health::pb::{
    HealthCheckRequest, HealthCheckResponse, health_check_response::ServingStatus,
};

use crate::rounds::{compare, print_head};

/// The number of people who ask. Each has a connection, a session and an organisation.
const PEOPLE: usize = 8;
/// The number of calls that each of them makes at the same time.
const CALLS_EACH: usize = 8;
const SECONDS: u32 = 2;

/// Runs the comparison, and prints the report.
pub async fn measure() -> Result<()> {
    let platform = Platform::on(&Servers::of_this_run(), &[("USHER_LOG_FILTER", "warn")]).await;
    let [_, url] = platform.identity_and_organisation_urls();
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    let address = free_address();
    let _bare =
        Command::new(env::current_exe()?).args(["bare", &address]).kill_on_drop(true).spawn()?;
    eventually("the bare server listens", async || TcpStream::connect(&address).await.ok()).await;

    let mut checks = Vec::new();
    let mut bare = Vec::new();
    for number in 0..PEOPLE {
        let office = owner.create_organisation(&format!("Office {number}"), Some(&root)).await;
        let member =
            platform.member(&owner, &office, &format!("p{number}@example.com"), "admin").await;
        let request = CheckPermissionRequest {
            subject_id: String::new(),
            organisation_id: office,
            permission: "invitations.create".to_owned(),
        };
        let url = format!("{url}/usher.organisation.v1.PermissionService/CheckPermission");
        let allowed = CheckPermissionResponse { allowed: true, ..Default::default() };
        checks.push(Load::new(url, Some(member.token()), &request, &allowed)?);
        let url = format!("http://{address}/grpc.health.v1.Health/Check");
        let serving = HealthCheckResponse { status: ServingStatus::Serving.into() };
        bare.push(Load::new(url, None, &HealthCheckRequest::default(), &serving)?);
    }

    print_head();
    let row = format!("permission checks, {} at once", PEOPLE * CALLS_EACH);
    let rate = async |loads: &[Load]| {
        anyhow::Ok(try_join_all(loads.iter().map(Load::rate)).await?.iter().sum::<f64>())
    };
    compare([row], 5, async |_| Ok([rate(&checks).await?]), async || rate(&bare).await).await
}

/// Serves only the health check of gRPC. [`measure`] starts this as a process of its own.
pub async fn serve_bare(address: &str) -> Result<()> {
    let (_reporter, health) = tonic_health::server::health_reporter();
    Ok(Server::builder().add_service(health).serve(address.parse()?).await?)
}

/// One call that is repeated on one connection.
struct Load {
    url: String,
    headers: Vec<String>,
    body: NamedTempFile,
    answer_bytes: u64,
}

impl Load {
    fn new(
        url: String,
        token: Option<&str>,
        request: &impl Message,
        answer: &impl Message,
    ) -> Result<Self> {
        // A message follows a flag and its length (gRPC over HTTP/2, Length-Prefixed-Message).
        let length = u32::try_from(request.encoded_len())?.to_be_bytes();
        let mut body = NamedTempFile::new()?;
        body.write_all(&[&[0], &length[..], &request.encode_to_vec()].concat())?;
        let mut headers =
            vec!["content-type: application/grpc".to_owned(), "te: trailers".to_owned()];
        headers.extend(token.map(|token| format!("authorization: Bearer {token}")));
        Ok(Self { url, headers, body, answer_bytes: 5 + answer.encoded_len() as u64 })
    }

    /// Returns the number of calls in a second.
    async fn rate(&self) -> Result<f64> {
        let mut h2load = Command::new("h2load");
        h2load
            .args([format!("-m{CALLS_EACH}"), format!("-D{SECONDS}")])
            .arg("-d")
            .arg(self.body.path());
        h2load.args(self.headers.iter().flat_map(|header| ["-H", header])).arg(&self.url);
        let output = h2load.kill_on_drop(true).output().await;
        let output = output.context("cannot run h2load: install Debian's nghttp2-client")?;
        let report = String::from_utf8_lossy(&output.stdout);
        let number_before = |end: &str| {
            let before = report.split_once(end).and_then(|(it, _)| it.rsplit([' ', '(']).next());
            before
                .and_then(|it| it.parse::<u64>().ok())
                .with_context(|| format!("h2load: {report}"))
        };
        let calls = number_before(" succeeded")?;
        // An error has no body, and that of "not allowed" is shorter.
        let bytes = number_before(") data")?;
        ensure!(calls > 0 && bytes >= calls * self.answer_bytes, "wrong answers: {report}");
        Ok(calls as f64 / f64::from(SECONDS))
    }
}

//! `usher demo`: an invitation from start to end, through the public HTTP and gRPC interfaces.

use std::time::{Duration, Instant};

use anyhow::{Context as _, ensure};
use api::organisation::v1::{
    CheckPermissionRequest, permission_service_client::PermissionServiceClient,
};
use kernel::{Clock, Permission};
use prometheus::Registry;
use secrecy::ExposeSecret as _;
use serde_json::{Value, json};
use service::RawSettings;
use tokio_util::sync::CancellationToken;
use tonic::transport::{Channel, Endpoint};

use crate::all_in_one::{self, Addresses, Running};

const INVITEE: &str = "ada@example.com";
const PASSWORD: &str = "a difference engine in brass";

/// Runs the demo in a temporary folder.
///
/// # Errors
///
/// A step failed. The error names it.
pub async fn demo() -> anyhow::Result<()> {
    let folder = tempfile::tempdir()?;
    let mut progress = Progress::start();
    let prepared =
        all_in_one::prepare(folder.path(), Addresses::free(), RawSettings::default()).await?;
    let stop = CancellationToken::new();
    let running = all_in_one::start(prepared, Clock::System, Registry::new(), stop).await?;
    running.ready().await?;
    progress.step("Usher starts all services in this process", &running.url());
    let grpc = Endpoint::from_shared(format!("http://{}", running.addresses.grpc[1]))?;
    let organisation = grpc.connect_lazy();
    let scenario = Scenario {
        running: &running,
        http: service::http_client_builder("")?.build()?,
        organisation,
    };
    let outcome = scenario.run(&mut progress).await;
    running.stop().await?;
    match outcome {
        Ok(()) => {
            println!(
                "\nAll {} steps succeeded in {} ms.",
                progress.steps,
                progress.started.elapsed().as_millis()
            );
            // The name by which this program was called also works if it is not installed.
            let program = std::env::args().next().unwrap_or_else(|| "usher".to_owned());
            println!("Now try it yourself: {program} up");
            Ok(())
        }
        Err(error) => Err(error.context(format!("step {} failed", progress.steps + 1))),
    }
}

/// Counts the steps, and prints each with the time that it took.
struct Progress {
    started: Instant,
    last: Instant,
    steps: usize,
}

impl Progress {
    fn start() -> Self {
        println!("How an invitation works in Usher\n");
        Self { started: Instant::now(), last: Instant::now(), steps: 0 }
    }

    fn step(&mut self, what: &str, answer: &str) {
        self.steps += 1;
        let took = self.last.elapsed().as_secs_f64() * 1_000.0;
        println!("{:>3}. {what:<62} {took:>8.1} ms   {answer}", self.steps);
        self.last = Instant::now();
    }
}

/// The invitation scenario, and the clients that run it.
struct Scenario<'a> {
    running: &'a Running,
    http: reqwest::Client,
    organisation: Channel,
}

impl Scenario<'_> {
    async fn run(&self, progress: &mut Progress) -> anyhow::Result<()> {
        let owner = &self.running.owner;
        let password = owner.generated_password.as_ref().context("the owner has no password")?;
        let owner_token = self.sign_in(&owner.email, password.expose_secret()).await?;
        progress.step("The platform owner signs in", "201");

        let root = self.create(&owner_token, "ABC Holdings", None).await?;
        progress.step("The owner creates the organisation ABC Holdings", "201");
        let child = self.create(&owner_token, "ABC Holdings - Child 1", Some(&root)).await?;
        progress.step("The owner creates ABC Holdings - Child 1 below it", "201");
        let sibling = self.create(&owner_token, "ABC Holdings - Child 2", Some(&root)).await?;
        progress.step("The owner creates ABC Holdings - Child 2 below it", "201");

        let invitation = self.invite(&owner_token, &child).await?;
        progress.step("The owner invites Ada into Child 1 with the role user", "201, pending");
        let link = self.emailed_link().await?;
        progress.step("Ada receives one email with a link", "1 email");

        let page = self.http.get(&link).send().await.context("opening the link")?;
        ensure!(page.status() == 200, "opening the link returned {}", page.status());
        let page = page.text().await?;
        ensure!(page.contains("ABC Holdings - Child 1"), "the page does not name the organisation");
        let state = self.state_of(&owner_token, &invitation).await?;
        ensure!(state == "pending", "opening the link made the invitation {state}");
        progress.step("Ada opens the link without accepting yet", "200, still pending");

        self.enrol(&link).await?;
        let state = self.state_of(&owner_token, &invitation).await?;
        ensure!(state == "accepted", "after enrolment the invitation is {state}");
        progress.step("Ada chooses a name and a password, and becomes a member", "200, accepted");
        let used = self.http.get(&link).send().await?.status();
        ensure!(used == 410, "the used link returned {used}");
        progress.step("Ada opens the link again, and is told that it is already used", "410");

        let ada = self.sign_in(INVITEE, PASSWORD).await?;
        progress.step("Ada signs in", "201");
        self.check_permissions(progress, &ada, &root, &child, &sibling).await
    }

    async fn check_permissions(
        &self,
        progress: &mut Progress,
        ada: &str,
        root: &str,
        child: &str,
        sibling: &str,
    ) -> anyhow::Result<()> {
        for (place, organisation, permission, expected) in [
            ("in Child 1", child, Permission::OrganisationsRead.as_str(), true),
            ("in Child 1", child, Permission::InvitationsCreate.as_str(), false),
            ("in ABC Holdings", root, Permission::OrganisationsRead.as_str(), false),
            ("in Child 2", sibling, Permission::OrganisationsRead.as_str(), false),
        ] {
            let allowed = self.check(ada, organisation, permission).await?;
            ensure!(allowed == expected, "{permission} {place}: allowed is {allowed}");
            let answer = if allowed { "yes" } else { "no" };
            progress.step(&format!("Does Ada have {permission} {place}? (gRPC)"), answer);
        }
        let nowhere = "00000000-0000-7000-8000-000000000000";
        let (hidden, unknown) = (self.get(ada, root).await?, self.get(ada, nowhere).await?);
        ensure!(hidden.0 == 404 && hidden == unknown, "ABC Holdings returned {hidden:?}");
        progress.step("Ada cannot see that ABC Holdings exists", "404");
        Ok(())
    }

    fn url(&self, path: &str) -> String {
        format!("{}{path}", self.running.url())
    }

    async fn sign_in(&self, email: &str, password: &str) -> anyhow::Result<String> {
        let request = self.http.post(self.url("/api/sessions"));
        let body = json!({ "email": email, "password": password });
        let answer = expect(201, "signing in", request.json(&body)).await?;
        text(&answer, "access_token")
    }

    async fn create(
        &self,
        token: &str,
        name: &str,
        parent: Option<&str>,
    ) -> anyhow::Result<String> {
        let request = self.http.post(self.url("/api/organisations")).bearer_auth(token);
        let body = json!({ "display_name": name, "parent_id": parent });
        let answer = expect(201, "creating an organisation", request.json(&body)).await?;
        text(&answer, "id")
    }

    async fn invite(&self, token: &str, organisation: &str) -> anyhow::Result<String> {
        let path = format!("/api/organisation-invitations?organisation_id={organisation}");
        let request = self.http.post(self.url(&path)).bearer_auth(token);
        let body = json!({ "organisation_id": organisation, "email": INVITEE, "role": "user" });
        let answer = expect(201, "inviting", request.json(&body)).await?;
        ensure!(answer["status"] == "pending", "the invitation is {}", answer["status"]);
        text(&answer, "id")
    }

    async fn state_of(&self, token: &str, invitation: &str) -> anyhow::Result<String> {
        let path = format!("/api/organisation-invitations/{invitation}");
        let request = self.http.get(self.url(&path)).bearer_auth(token);
        text(&expect(200, "reading the invitation", request).await?, "status")
    }

    /// Waits for the email, and returns the link from its plain text.
    async fn emailed_link(&self) -> anyhow::Result<String> {
        let url = self.url(&format!("/api/mailbox?to={INVITEE}"));
        let started = Instant::now();
        loop {
            let mails = expect(200, "reading the mailbox", self.http.get(&url)).await?;
            let mails = mails.as_array().context("the mailbox did not return a list")?;
            ensure!(mails.len() <= 1, "{} emails arrived", mails.len());
            if let Some(mail) = mails.first() {
                let text = text(mail, "text")?;
                let mut words = text.split_whitespace();
                let link = words.find(|word| word.contains("/invitations/"));
                return link.map(str::to_owned).context("the email has no link");
            }
            ensure!(started.elapsed() < Duration::from_secs(10), "no email arrived within 10 s");
            tokio::time::sleep(Duration::from_millis(2)).await;
        }
    }

    async fn enrol(&self, link: &str) -> anyhow::Result<()> {
        let form = [
            ("given_name", "Ada"),
            ("family_name", "Lovelace"),
            ("password", PASSWORD),
            ("password_again", PASSWORD),
        ];
        let answer = self.http.post(format!("{link}/enrol")).form(&form).send().await?;
        ensure!(answer.status() == 200, "enrolling returned {}", answer.status());
        Ok(())
    }

    async fn check(
        &self,
        token: &str,
        organisation: &str,
        permission: &str,
    ) -> anyhow::Result<bool> {
        let mut client = PermissionServiceClient::new(self.organisation.clone());
        let mut request = tonic::Request::new(CheckPermissionRequest {
            subject_id: String::new(),
            organisation_id: organisation.to_owned(),
            permission: permission.to_owned(),
        });
        request.metadata_mut().insert("authorization", format!("Bearer {token}").parse()?);
        Ok(client.check_permission(request).await?.into_inner().allowed)
    }

    async fn get(&self, token: &str, organisation: &str) -> anyhow::Result<(u16, String)> {
        let url = self.url(&format!("/api/organisations/{organisation}"));
        let answer = self.http.get(url).bearer_auth(token).send().await?;
        Ok((answer.status().as_u16(), answer.text().await?))
    }
}

/// Sends a request, and returns the JSON of its answer if it has the expected status.
pub(crate) async fn expect(
    status: u16,
    doing: &str,
    request: reqwest::RequestBuilder,
) -> anyhow::Result<Value> {
    let answer = request.send().await.with_context(|| doing.to_owned())?;
    let got = answer.status();
    let body = answer.text().await?;
    ensure!(got == status, "{doing} returned {got} instead of {status}: {body}");
    serde_json::from_str(&body).with_context(|| format!("{doing} did not return JSON"))
}

/// Returns the text at a key of a JSON object.
pub(crate) fn text(value: &Value, key: &str) -> anyhow::Result<String> {
    value[key].as_str().map(str::to_owned).with_context(|| format!("{key} is missing"))
}

//! People use the program of a release until it crashes.

use std::{collections::BTreeMap, fs, path::Path};

use anyhow::{Context as _, ensure};
use api::{
    identity::v1::{
        CreateServiceAccountRequest, service_account_service_client::ServiceAccountServiceClient,
    },
    notification::v1::{
        CreateSuppressionRequest, suppression_service_client::SuppressionServiceClient,
    },
};
use kernel::Clock;
use serde_json::{Value, json};
use stories::{Client, PASSWORD, Platform, faketime_library};
use testkit::{HttpSink, Kubernetes, Reply, eventually, with_token};

use super::{Notes, OpenId, PORTAL, college, company, customer, run_command, school, text, trust};

const ADA: &str = "ada@example.com";
/// He wants no mails.
const IVAN: &str = "ivan@example.com";
pub(super) const APPLICATION_URL: &str = "https://payroll.example/signed-in";
/// The text of invitations, which the organisation has changed.
const WORDS: &str = "Subject: Welcome to {{ organisation_name }}\n\n[Your first day]({{ link }})\n";

/// Returns the stopped platform, and what the people know.
///
/// The owner has eleven organisations, which have all kinds of data. These invitations are pending:
///
/// - The mails to Eve, Lena, Rita and the college's invitees were sent.
/// - The mail to Wim is held since a restore.
/// - The mail to Frank waits, because the mail server refused it for now.
/// - The invitation of Grace was stored just before the crash. Its event is still in the outbox.
pub(super) async fn use_program(
    program: &Path,
    settings: &[(&str, &str)],
) -> anyhow::Result<(Platform, Notes)> {
    let cluster = Kubernetes::start(Clock::System).await;
    let faketime = faketime_library();
    let usual = [
        // The program starts in the past, so that it has audit records to prune.
        ("LD_PRELOAD", faketime.as_str()),
        ("FAKETIME", "-100d"),
        ("FAKETIME_DONT_FAKE_MONOTONIC", "1"),
        ("FAULT_OFF", "clock-guard"),
        ("USHER_AUDIT_RETENTION", "90d"),
        // Frank's mail must still wait when the program ends.
        ("USHER_RETRY_STEPS", "5m"),
        // The application runs on this machine.
        ("USHER_CALLBACK_PRIVATE_NETWORKS", "true"),
        ("USHER_API_CREDENTIALS_PER_ROOT", "1"),
    ];
    let variables = [&usual[..], &customer::workload_settings(&cluster), settings].concat();
    let mut platform = Platform::up_with_program(program, &variables).await;
    let mut customer = customer::create(program, &mut platform, settings).await?;
    // Passkeys need a host name.
    let url = platform.http.replace("127.0.0.1", "localhost");
    start(&mut platform, ("USHER_PUBLIC_URL", &url)).await;
    platform.http = url;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    let child = owner.create_organisation("ABC Holdings - Child 1", Some(&root)).await;
    let teacher =
        json!({ "key": "teacher", "permissions": ["organisations.read", "members.read"] });
    let teacher = owner.post(&format!("/api/organisations/{root}/roles"), &teacher).await;
    let teacher = text(&teacher.expect(201)["id"]);
    platform.member(&owner, &root, "dean@example.com", "admin").await;
    let ada = platform.member(&owner, &child, ADA, "teacher").await;
    let request = json!({ "organisation_id": child, "role": "approver", "reason": "Dean is ill" });
    let request = ada.post("/api/access-requests", &request).await.expect(201);
    let access_request = text(&request["id"]);

    let payroll = json!({
        "display_name": "Payroll",
        "redirect_urls": [APPLICATION_URL],
        "default_role": "clerk",
    });
    let payroll = owner.post(&format!("/api/organisations/{root}/applications"), &payroll).await;
    let payroll = payroll.expect(201);
    let application = text(&payroll["application"]["id"]);
    let ada_id = text(&ada.get("/api/me").await.expect(200)["id"]);
    let access = format!("/api/organisations/{child}/applications/{application}/access");
    owner.put(&format!("{access}/{ada_id}"), &json!({})).await.expect(200);
    // c31d241 has no sign-in to applications, and its session cookie ends after ten minutes.
    let open_id = match payroll["client_secret"].as_str() {
        Some(secret) => Some(sign_in_to_application(&ada, ADA, &application, secret).await?),
        None => None,
    };
    // The application wants no calls, so the event becomes a dead letter.
    let (calls, url) = HttpSink::start(&["410 Gone"]).await;
    invite_and_revoke(&platform, &owner, &child, &application, &url).await;
    calls.first().await;
    platform.anonymous().try_sign_in(ADA, "a wrong password").await.expect(401);
    let session = platform.anonymous().try_sign_in(ADA, PASSWORD).await.expect(201);

    let school = school::create(&platform, &owner, &root, &child, &application).await?;
    let company = company::create(program, &platform, &owner, &school.directory, settings).await?;
    let customer_paths =
        customer::complete(&mut customer, &platform, &owner, &company.scim_token).await;
    let (trust, trust_paths) = trust::create(&platform, &owner).await?;
    let (college, college_paths) = college::create(program, &platform, &owner, settings).await?;
    let portal_secret = create_portal(&platform, &owner).await?;
    let credentials = ("USHER_TOKEN", owner.token());
    fs::write(platform.folder().join("words.md"), WORDS)?;
    let place = format!("--organisation {root}");
    for command in [
        format!("templates set invitation-new-user words.md {place}"),
        format!("senders set --name ABC {place}"),
    ] {
        run_command(program, &platform, credentials, &command).await?;
    }
    let request = CreateSuppressionRequest { email: IVAN.to_owned(), ..Default::default() };
    let mut suppressions = SuppressionServiceClient::new(platform.notification());
    suppressions.create_suppression(with_token(owner.token(), request)).await?;

    owner.invite(&child, "eve@example.com", "teacher").await;
    let link = platform.link_mailed_to("eve@example.com").await;
    let sink = platform.sink.as_ref().context("a mail server")?;
    sink.reply_to("frank@example.com", Reply::Delay, 1);
    owner.invite(&child, "frank@example.com", "teacher").await;
    eventually("only Frank's event is left", async || {
        let mut left = Vec::new();
        for service in super::SERVICES {
            let outbox = platform.outbox(&owner, service).await.ok()?;
            left.push((outbox.waiting, outbox.refused));
        }
        (left == [(0, 0), (1, 1), (0, 0)]).then_some(())
    })
    .await;

    let verified = run_command(program, &platform, credentials, "audit verify").await?;
    ensure!(verified["pruned"].as_u64() > Some(0), "no audit record was pruned");
    let head = &verified["head"];
    let history_head = format!("{}:{}", head["sequence"], text(&head["hash"]));
    let mut responses = BTreeMap::new();
    let paths = [
        format!("/api/organisations/{root}"),
        format!("/api/organisations/{child}"),
        format!("/api/organisations/{root}/members"),
        format!("/api/organisations/{child}/members"),
        format!("/api/roles/{teacher}"),
        format!("/api/access-requests/{access_request}"),
        format!("/api/applications/{application}"),
        format!("/api/applications/{application}/roles"),
        access,
        format!("/api/organisations/{}", school.id),
        format!("/api/directories/{}", school.directory),
        format!("/api/users/{}", school.ken),
        format!("/api/users/{ada_id}/sign-ins"),
        format!("/api/users/{}", company.paul),
        format!("/api/organisations/{}/members/{}", company.id, company.olga),
        format!("/api/directories/{}/scim", school.directory),
        format!("/api/directories/{}/group-mappings", school.directory),
        format!("/api/applications/{application}/failed-callbacks"),
        format!("/api/applications/{}/failed-callbacks", company.wiki),
        format!("/api/directories/{}/conflicts", school.directory),
    ];
    for path in paths.into_iter().chain(customer_paths).chain(trust_paths).chain(college_paths) {
        responses.insert(path.clone(), owner.get(&path).await.expect(200));
    }
    let mut outputs = BTreeMap::new();
    for command in [
        "deliveries list".to_owned(),
        "dead-letters list".to_owned(),
        format!("senders show {place}"),
        format!("templates show invitation-new-user {place}"),
    ] {
        let credentials = ("USHER_ACCOUNT_SECRET", portal_secret.as_str());
        let as_portal = format!("{command} --account {PORTAL}");
        let output = run_command(program, &platform, credentials, &as_portal).await?;
        outputs.insert(as_portal, output);
    }
    // c31d241 has no command for this list.
    let suppressions = format!("suppressions list --account {PORTAL}");
    outputs.insert(suppressions, json!([{ "email": IVAN }]));

    crash(&mut platform, &owner, &child).await?;
    let notes = Notes {
        ended_at: Clock::System.now(),
        invitation_link: link.replace(&platform.http, ""),
        organisation: child,
        access_token: text(&session["access_token"]),
        refresh_token: text(&session["refresh_token"]),
        application,
        callback_secret: text(&payroll["callback_secret"]),
        open_id,
        school: Some(school),
        company: Some(company),
        customer: Some(customer),
        trust: Some(trust),
        college: Some(college),
        portal_secret,
        history_head,
        responses,
        outputs,
    };
    Ok((platform, notes))
}

/// Restarts the program. It crashes as soon as it has stored the invitation of Grace.
async fn crash(platform: &mut Platform, owner: &Client, organisation: &str) -> anyhow::Result<()> {
    restart(platform, ("FAULT_ABORT", "after-commit:1")).await?;
    let answer = invite_grace(owner, organisation).await;
    ensure!(answer.is_err(), "the program did not crash");
    platform.process("usher").exit().await;
    Ok(())
}

/// Stops the program, and starts it with one more environment variable.
pub(super) async fn restart(platform: &mut Platform, variable: (&str, &str)) -> anyhow::Result<()> {
    stop(platform).await?;
    start(platform, variable).await;
    Ok(())
}

pub(super) async fn stop(platform: &mut Platform) -> anyhow::Result<()> {
    let process = platform.process("usher");
    // `usher up` exits with an error if it is stopped before its own readiness check has passed.
    eventually("it has started", async || process.stdout().find("Usher is ready")).await;
    process.terminate();
    ensure!(process.exit().await.success(), "{}", process.stderr());
    Ok(())
}

/// Starts the stopped program with one more environment variable. Unless that is `FAKETIME`, it has today's date.
async fn start(platform: &mut Platform, variable: (&str, &str)) {
    platform.process("usher").start_again_with(&[("FAKETIME", "+0"), variable]);
    platform.wait_until_ready().await;
}

/// Invites Grace, and returns the status. The owner may repeat the request, because it has an identifier.
pub async fn invite_grace(owner: &Client, organisation: &str) -> reqwest::Result<u16> {
    let grace = json!({
        "organisation_id": organisation,
        "email": "grace@example.com",
        "role": "teacher",
    });
    let request = testkit::http::client().post(owner.url("/api/organisation-invitations"));
    let request = request.header("idempotency-key", "01890a5d-ac96-774b-bcce-b302099a8057");
    let answer = request.bearer_auth(owner.token()).json(&grace).send().await?;
    Ok(answer.status().as_u16())
}

/// Signs a person in to an application.
pub(super) async fn sign_in_to_application(
    person: &Client,
    email: &str,
    application: &str,
    client_secret: &str,
) -> anyhow::Result<OpenId> {
    let cookie = person.sign_in_at_the_page(email, PASSWORD).await;
    let request = [
        ("response_type", "code"),
        ("scope", "openid"),
        ("client_id", application),
        ("redirect_uri", APPLICATION_URL),
        ("confirmed", "yes"),
    ];
    let answer =
        person.submit_with_cookie(&person.url("/oauth2/authorize"), &request, &cookie).await;
    let location = answer.location.context(answer.page)?;
    let code = location.split("code=").nth(1).and_then(|it| it.split('&').next());
    let exchange = [
        ("grant_type", "authorization_code"),
        ("client_id", application),
        ("client_secret", client_secret),
        ("redirect_uri", APPLICATION_URL),
        ("code", code.context(location.clone())?),
    ];
    let (_, tokens) = person.submit(&person.url("/oauth2/token"), &exchange).await;
    let tokens: Value = serde_json::from_str(&tokens)?;
    let refresh_token = text(&tokens["refresh_token"]);
    Ok(OpenId { client_secret: client_secret.to_owned(), refresh_token, cookie })
}

/// Invites Heidi for the application, and revokes that. Usher tells the application at `url`.
pub async fn invite_and_revoke(
    platform: &Platform,
    owner: &Client,
    organisation: &str,
    application: &str,
    url: &str,
) {
    let host = url.trim_start_matches("http://").split('/').next();
    let path = format!("/api/applications/{application}");
    owner.patch(&path, &json!({ "callback_hosts": [host] })).await.expect(200);
    let heidi = json!({
        "organisation_id": organisation,
        "email": "heidi@example.com",
        "role": "user",
        "application_id": application,
        "callback_url": url,
    });
    let invited = owner.post("/api/organisation-invitations", &heidi).await.expect(201);
    platform.link_mailed_to("heidi@example.com").await;
    owner.set_state(&text(&invited["id"]), "revoked").await.expect(200);
}

/// Creates the service account, and returns its secret.
async fn create_portal(platform: &Platform, owner: &Client) -> anyhow::Result<String> {
    let scopes = ["deliveries.read", "operations.manage", "templates.read"];
    let request = CreateServiceAccountRequest {
        name: PORTAL.to_owned(),
        scopes: scopes.map(str::to_owned).to_vec(),
        ..Default::default()
    };
    let mut accounts = ServiceAccountServiceClient::new(platform.identity());
    let created = accounts.create_service_account(with_token(owner.token(), request)).await?;
    Ok(created.into_inner().secret)
}

use api::organisation::v1::{
    CreateOrganisationRequest, ListSubjectMembershipsRequest,
    membership_service_client::MembershipServiceClient,
    organisation_service_client::OrganisationServiceClient,
};
use clap::Parser;
use kernel::Clock;
use prometheus::Registry;
use serde_json::{Value, json};
use service::RawSettings;
use tokio_util::sync::CancellationToken;

use super::*;
use crate::{
    all_in_one::{self, Addresses},
    client::credentials::Credentials,
};

#[derive(Parser)]
struct Arguments {
    #[command(subcommand)]
    command: ApplicationsCommand,
}

/// Runs `usher applications` with these words. Returns its JSON, or null if it prints nothing.
async fn run(session: &mut Session, words: &str) -> Value {
    let words = format!("applications {words}");
    let command = Arguments::try_parse_from(words.split(' ')).unwrap().command;
    let mut out = Vec::new();
    command.call(session, Output::Json, &mut out).await.unwrap();
    if out.is_empty() { Value::Null } else { serde_json::from_slice(&out).unwrap() }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_owner_registers_an_application_and_gives_access_to_it() {
    let folder = tempfile::tempdir().unwrap();
    let email = "owner@example.com";
    let password = "a difference engine in brass";
    let mut raw = RawSettings::default();
    raw.set("owner_email", email);
    raw.set("owner_password", password);
    let prepared = all_in_one::prepare(folder.path(), Addresses::free(), raw).await.unwrap();
    let registry = Registry::new();
    let stop = CancellationToken::new();
    let running = all_in_one::start(prepared, Clock::System, registry, stop).await.unwrap();
    running.ready().await.unwrap();
    let urls = running.addresses.grpc.map(|address| format!("http://{address}"));
    let owner = Credentials::Person { email: email.to_owned(), password: password.into() };
    let mut session =
        Session::new([&urls[0], &urls[1], &urls[2]], owner, &Default::default()).unwrap();
    let connection = session.organisation().await.unwrap();
    let request =
        CreateOrganisationRequest { display_name: "ABC Holdings".to_owned(), ..Default::default() };
    let mut organisations = OrganisationServiceClient::new(connection.clone());
    let created = organisations.create_organisation(request).await.unwrap().into_inner();
    let root = created.organisation.unwrap().id;
    let mut memberships = MembershipServiceClient::new(connection);
    let own = memberships.list_subject_memberships(ListSubjectMembershipsRequest::default()).await;
    let user = own.unwrap().into_inner().memberships[0].user_id.clone();

    let url = "https://payroll.example.com/callback";
    let words = format!(
        "create --organisation {root} --name Payroll --redirect-url {url} --scope email \
         --default-role clerk --for-organisations-below false --subject-source auth0"
    );
    let created = run(&mut session, &words).await;
    let id = created["id"].as_str().unwrap();
    assert!(created["callback_secret"].as_str().unwrap().starts_with("whsec_"), "{created}");
    let shown = run(&mut session, &format!("show {id}")).await;
    assert_eq!((&shown["client_secret"], &shown["scopes"]), (&Value::Null, &json!(["email"])));
    assert_eq!(shown["for_organisations_below"], false);
    assert_eq!(shown["earlier_client_secret_expires_at"], "", "a released command prints no null");

    let words = format!("update {id} --open true --scope email --scope phone --etag v1");
    let updated = run(&mut session, &words).await;
    assert_eq!((&updated["open"], &updated["redirect_urls"]), (&json!(true), &json!([url])));
    assert_eq!(updated["subject_source"], "auth0");
    let cleared =
        run(&mut session, &format!("update {id} --subject-source= --organisations-claim true"))
            .await;
    assert_eq!(cleared["subject_source"], "");
    assert_eq!(cleared["organisations_claim"], true);
    let listed =
        run(&mut session, &format!("update {id} --api-with-client-permissions Payroll")).await;
    assert_eq!(listed["apis"], json!([{ "application_id": id, "client_permissions": true }]));
    assert_eq!(run(&mut session, &format!("update {id} --api=")).await["apis"], json!([]));
    let rotated = run(&mut session, &format!("rotate-secret {id} --overlap 7d")).await;
    assert_ne!(rotated["client_secret"], created["client_secret"]);
    assert_ne!(rotated["earlier_client_secret_expires_at"], "", "{rotated}");
    let rotated = run(&mut session, &format!("rotate-callback-secret {id}")).await;
    assert_ne!(rotated["callback_secret"], created["callback_secret"]);
    let (_sink, hook) = testkit::HttpSink::start(&[]).await;
    let host = hook.split('/').nth(2).unwrap();
    run(&mut session, &format!("update {id} --callback-host {host} --changes-url {hook}")).await;
    let tested = run(&mut session, &format!("test-webhook {id}")).await;
    assert_eq!(tested[0]["url_field"], "changes_url");

    let member = format!("--application {id} --organisation {root} --user {user}");
    let granted = run(&mut session, &format!("grant {member}")).await;
    assert_eq!((&granted[0]["user_id"], &granted[0]["roles"]), (&json!(user), &json!(["clerk"])));
    let access = format!("access {id} --organisation {root}");
    assert_eq!(run(&mut session, &access).await[0]["user_id"], *user);
    run(&mut session, &format!("withdraw {member}")).await;
    assert_eq!(run(&mut session, &access).await, json!([]));

    let list = format!("list --organisation {root}");
    assert_eq!(run(&mut session, &list).await[0]["display_name"], "Payroll");
    run(&mut session, &format!("remove {id}")).await;
    assert_eq!(run(&mut session, &list).await, json!([]));

    let created = run(&mut session, "create --organisation @platform --name Reports").await;
    assert_eq!(created["for_organisations_below"], false);
    run(&mut session, "update Reports --limited true --for-organisations-below true").await;
    run(&mut session, &format!("book Reports {root}")).await;
    assert_eq!(run(&mut session, &list).await[0]["limited"], true);
    assert_eq!(run(&mut session, "bookings Reports").await[0]["organisation_id"], *root);
    run(&mut session, &format!("cancel-booking Reports {root}")).await;
    assert_eq!(run(&mut session, &format!("bookings --root {root}")).await, json!([]));
    assert_eq!(run(&mut session, "update Reports --limited false").await["limited"], false);
}

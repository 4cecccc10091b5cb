//! People have used an earlier release. They go on in the present version, as if nothing had changed.

use std::{fs, path::Path};

use aws_lc_rs::hmac;
use base64::{Engine as _, engine::general_purpose::STANDARD};
use db::{Database, DatabaseUrl};
use kernel::{Clock, Duration, ManualClock};
use releases::data::{
    Notes, OpenId, SERVICES, customer::workload_settings, invite_and_revoke, invite_grace,
    run_command,
};
use sea_orm::ConnectionTrait as _;
use serde_json::{Value, json};
use service::RawSettings;
use stories::{Client, PASSWORD, Platform, Process, binary};
use tempfile::TempDir;
use testkit::{
    HttpRequest, HttpSink, Issuer, Kubernetes, eventually,
    servers::{PostgresDatabase, Servers},
};

use crate::{backfills, college, company, customer, school, trust};

/// The fields of stored responses whose removal the changelog lists.
const REMOVED_FIELDS: [&str; 3] =
    ["can_be_new_identifiers", "can_be_separate_identifiers", "identifier_relation"];

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn people_go_on_with_sqlite_data_of_00d4fbc() {
    people_go_on("00d4fbc/sqlite").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn people_go_on_with_postgres_data_of_00d4fbc() {
    people_go_on("00d4fbc/postgres").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn people_go_on_with_sqlite_data_of_cb3d498() {
    people_go_on("cb3d498/sqlite").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn people_go_on_with_postgres_data_of_cb3d498() {
    people_go_on("cb3d498/postgres").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn people_go_on_with_sqlite_data_of_701281a() {
    people_go_on("701281a/sqlite").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn people_go_on_with_postgres_data_of_701281a() {
    people_go_on("701281a/postgres").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn people_go_on_with_sqlite_data_of_8089864() {
    people_go_on("8089864/sqlite").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn people_go_on_with_postgres_data_of_8089864() {
    people_go_on("8089864/postgres").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn people_go_on_with_sqlite_data_of_afe81f5() {
    people_go_on("afe81f5/sqlite").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn people_go_on_with_postgres_data_of_afe81f5() {
    people_go_on("afe81f5/postgres").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn people_go_on_with_sqlite_data_of_04b27df() {
    people_go_on("04b27df/sqlite").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn people_go_on_with_postgres_data_of_04b27df() {
    people_go_on("04b27df/postgres").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn people_go_on_with_sqlite_data_of_c31d241() {
    people_go_on("c31d241/sqlite").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn people_go_on_with_postgres_data_of_c31d241() {
    people_go_on("c31d241/postgres").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL: cargo xtask test --all"]
async fn people_go_on_after_a_copy_of_00d4fbc_to_postgres() {
    people_go_on_after_a_copy("00d4fbc/sqlite").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL: cargo xtask test --all"]
async fn people_go_on_after_a_copy_of_c31d241_to_postgres() {
    people_go_on_after_a_copy("c31d241/sqlite").await;
}

async fn people_go_on_after_a_copy(data: &str) {
    let mut loaded = Data::load(data).await;
    loaded.url = loaded.database.insert(Servers::of_this_run().empty_postgres().await).url();
    let folder = loaded.folder.path();
    let read = || SERVICES.map(|it| fs::read(folder.join(format!("{it}.db"))).expect("a file"));
    let before = read();
    loaded.migrate(&["--from-data-dir", folder.to_str().expect("a path")], "").await;
    assert!(read() == before, "the source has changed");
    // A copy retries waiting emails at once. `waiting_mails_go_out_once` checks them.
    for rows in loaded.notes.outputs.values_mut().filter_map(Value::as_array_mut) {
        rows.retain(|it| it["state"] != "queued");
    }
    Box::pin(people_go_on_with(data, loaded)).await;
}

async fn people_go_on(data: &str) {
    Box::pin(people_go_on_with(data, Data::load(data).await)).await;
}

async fn people_go_on_with(data: &str, loaded: Data) {
    let is_copy = data.ends_with("sqlite") && loaded.database.is_some();
    let issuer = loaded.issuer.clone();
    let social_issuer = loaded.social_issuer.clone();
    let database_url = loaded.url.clone();
    let cluster = Kubernetes::start(Clock::Manual(loaded.clock.clone())).await;
    let (platform, notes) = loaded.open(&workload_settings(&cluster)).await;
    let owner = platform.owner().await;
    everything_is_as_it_was(&platform, &owner, &notes).await;
    backfills::are_done(&database_url).await;
    ada_is_still_signed_in(&platform, &notes).await;
    if let Some(open_id) = &notes.open_id {
        ada_is_still_signed_in_to_the_application(&platform, &notes.application, open_id).await;
    }
    if let Some(company) = &notes.company {
        // This comes first, because it gives the wiki a URL at which a server listens.
        company::the_failed_webhook_is_resent(&owner, company).await;
        company::the_same_files_change_nothing(&platform, &owner, company, &database_url).await;
        company::the_chosen_secrets_work(&platform, company).await;
        company::the_group_still_gives_its_role(&platform, &owner, company).await;
        company::the_feed_continues(&owner, company).await;
        company::mia_keeps_her_password_and_subject(&platform, &owner, company).await;
        company::noah_must_verify_his_address(&platform, &owner, company).await;
    }
    if let Some(school) = &notes.school {
        school::the_logo_is_unchanged(&platform, &owner, school).await;
        school::judy_signs_in_with_each_factor(&platform, &school.factors).await;
        school::ken_signs_in_at_his_directory(&platform, &issuer, &notes, school).await;
        school::lena_gets_the_offered_application_role(&platform, &owner, &notes, school).await;
    }
    if let Some(trust) = &notes.trust {
        trust::yara_gets_a_token_for_the_listed_api(&platform, trust).await;
        trust::the_api_credential_gets_a_token(&platform, trust).await;
        trust::the_role_stays_reserved(&platform, trust).await;
        trust::the_root_stays_suspended(&platform, trust).await;
        trust::zoe_signs_in_with_her_linked_identity(&platform, &social_issuer, trust).await;
        trust::quinn_signs_in_with_his_passkey_alone(&platform, trust).await;
    }
    if let Some(college) = &notes.college {
        college::first_and_last_days_keep_their_day(&owner, college).await;
        college::the_join_link_and_its_invitation_work(&platform, &owner, college).await;
        college::the_default_application_is_offered(&owner, college).await;
        college::the_device_stays_signed_in(&platform, college).await;
        college::each_conflict_can_be_decided(&owner, college).await;
    }
    calls_to_the_application_have_the_old_signature(&platform, &owner, &notes).await;
    eve_enrols_with_her_old_link(&platform, &notes).await;
    // The program crashed before it answered this request. A repetition invites nobody a second time, but the
    // requests of c31d241 had another encoding, so it does not get their answers.
    let expected = if data.starts_with("c31d241") { 409 } else { 201 };
    let repeated = invite_grace(&owner, &notes.organisation).await;
    assert_eq!(repeated.expect("an answer"), expected);
    waiting_mails_go_out_once(&platform, &owner, is_copy).await;
    the_history_is_intact(&platform, &owner, &notes).await;
    if let Some(customer) = &notes.customer {
        customer::the_text_client_id_authenticates(&platform, customer).await;
        customer::the_workload_signs_in(&platform, &cluster).await;
        customer::a_client_id_from_pruned_records_stays_taken(&owner, customer).await;
        customer::the_open_review_removes_a_member_and_closes(&owner, customer).await;
        customer::the_conflict_is_resolved(&owner, &notes).await;
        customer::the_held_email_waits_for_the_operator(&platform, &owner).await;
        customer::an_expired_link_does_not_undo_the_withdrawal(&platform, customer).await;
        // This comes last, because a week passes.
        customer::the_scheduled_deletion_runs(&platform, customer).await;
    }
}

/// The databases of a release, as its program has left them.
struct Data {
    /// The data folder of `usher up`.
    folder: TempDir,
    database: Option<PostgresDatabase>,
    url: String,
    notes: Notes,
    /// The time: a second after the program of the release has ended.
    clock: ManualClock,
    /// The identity provider of the directory.
    issuer: Issuer,
    social_issuer: Issuer,
}

impl Data {
    async fn load(name: &str) -> Self {
        testkit::use_real_hashes();
        let data = Path::new(env!("CARGO_MANIFEST_DIR")).join(name);
        let read = |file: &str| fs::read_to_string(data.join(file)).expect(file);
        let notes: Notes = serde_json::from_str(&read("notes.json")).expect("notes");
        let clock = ManualClock::running_from(notes.ended_at + Duration::seconds(1));
        let issuer = Issuer::start(Issuer::ENTRA, Clock::Manual(clock.clone())).await;
        let social_issuer = Issuer::start("", Clock::Manual(clock.clone())).await;
        // The providers have other ports than they had then.
        let read = |file: &str| {
            let mut text = read(file);
            if let Some(trust) = &notes.trust {
                text = text.replace(&trust.issuer, &social_issuer.url);
            }
            if let Some(school) = &notes.school {
                text = text.replace(&school.issuer, &issuer.url);
            }
            text
        };
        let folder = tempfile::tempdir().expect("a folder");
        fs::copy(data.join("secret.key"), folder.path().join("secret.key")).expect("a key");
        let database = match data.ends_with("postgres") {
            true => Some(Servers::of_this_run().empty_postgres().await),
            false => None,
        };
        let url = match &database {
            Some(database) => database.url(),
            None => format!("sqlite:{}", folder.path().display()),
        };
        for service in SERVICES {
            let sql = read(&format!("{service}.sql"));
            let url = DatabaseUrl::parse(&url).expect("a URL");
            let tables = Database::connect(&url, service, 1).await.expect("a connection");
            let tx = tables.begin().await.expect("a transaction");
            tx.execute_unprepared(&sql).await.expect("the tables are created");
            tx.commit().await.expect("a commit");
            tables.close().await;
        }
        let notes = serde_json::from_str(&read("notes.json")).expect("notes");
        Self { folder, database, url, notes, clock, issuer, social_issuer }
    }

    /// Starts the present version on the data, with the settings of these environment variables.
    async fn open(self, variables: &[(&str, &str)]) -> (Platform, Notes) {
        let Self { folder, database, notes, clock, .. } = self;
        let mut raw = RawSettings::default();
        raw.set("callback_private_networks", "true");
        raw.set("api_credentials_per_root", "1");
        for (name, value) in variables {
            raw.set(&name.trim_start_matches("USHER_").to_lowercase(), *value);
        }
        (Platform::on_localhost_with(folder, database, raw, clock).await, notes)
    }

    /// Runs `usher migrate` with an option and a fault, and returns its output.
    async fn migrate(&self, option: &[&str], fault: &str) -> String {
        let environment = [
            ("USHER_DATABASE_URL", self.url.as_str()),
            ("USHER_ENVIRONMENT", "development"),
            ("FAULT_ABORT", fault),
        ];
        let arguments = [&["migrate"], option].concat();
        let output = Process::run(&arguments, &environment, "").await;
        assert_eq!(output.status.success(), fault.is_empty(), "{output:?}");
        String::from_utf8(output.stdout).expect("text")
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_killed_upgrade_of_sqlite_changes_nothing_and_is_repeated() {
    kill_and_repeat_upgrade("c31d241/sqlite").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn a_killed_upgrade_of_postgres_changes_nothing_and_is_repeated() {
    kill_and_repeat_upgrade("c31d241/postgres").await;
}

async fn kill_and_repeat_upgrade(name: &str) {
    let data = Data::load(name).await;
    let plan = data.migrate(&["--dry-run"], "").await;
    assert_eq!(plan.matches("upgraded from format 0").count(), 3, "{plan}");
    let killed = data.migrate(&[], "before-migration-commit:2").await;
    assert!(killed.starts_with("identity: upgraded from format 0"), "{killed:?}");
    let rest = data.migrate(&["--dry-run"], "").await;
    let lines = [&plan, &rest].map(|text| text.lines().skip(1).collect::<Vec<_>>());
    assert_eq!(lines[0], lines[1], "only the first service was upgraded");
    assert!(rest.starts_with("identity: up to date"), "{rest}");
    let (platform, notes) = data.open(&[]).await;
    everything_is_as_it_was(&platform, &platform.owner().await, &notes).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn sqlite_files_are_migrated_only_under_the_last_release() {
    for (name, is_migrated) in [("cb3d498/sqlite", false), ("00d4fbc/sqlite", true)] {
        let data = Data::load(name).await;
        // The last of the services' files is open, as in a running release.
        let url = DatabaseUrl::parse(&data.url).expect("a URL");
        let running = Database::connect(&url, "notification", 1).await.expect("a connection");
        running.read().execute_unprepared("SELECT 1 FROM outbox").await.expect("a query");
        let arguments = ["migrate", "--data-dir", data.folder.path().to_str().expect("a path")];
        let output = Process::run(&arguments, &[], "").await;
        assert_eq!(output.status.success(), is_migrated, "{output:?}");
        let error = String::from_utf8_lossy(&output.stderr);
        assert_eq!(error.contains("stop all processes"), !is_migrated, "{error}");
        running.close().await;
        let plan = data.migrate(&["--dry-run"], "").await;
        assert_eq!(plan.contains("up to date"), is_migrated, "{plan}");
    }
}

async fn everything_is_as_it_was(platform: &Platform, owner: &Client, notes: &Notes) {
    for (path, old) in &notes.responses {
        let new = owner.get(path).await.expect(200);
        assert!(contains(&new, old), "{path} was {old:#}\nand is {new:#}");
    }
    let credentials = ("USHER_ACCOUNT_SECRET", notes.portal_secret.as_str());
    for (command, old) in &notes.outputs {
        let new = run_command(&binary(), platform, credentials, command).await.expect("an output");
        assert!(contains(&new, old), "usher {command} printed {old:#}\nand prints {new:#}");
    }
}

/// Returns true if everything in an old response is also in the new one. New fields and entries are allowed.
fn contains(new: &Value, old: &Value) -> bool {
    match (new, old) {
        (Value::Object(new), Value::Object(old)) => old.iter().all(|(name, old)| {
            if REMOVED_FIELDS.contains(&name.as_str()) {
                return true;
            }
            // c31d241 called the reason of a dead letter its ground.
            let name = if name == "ground" { "reason" } else { name };
            new.get(name).is_some_and(|new| contains(new, old))
        }),
        (Value::Array(new), Value::Array(old)) if old.iter().any(Value::is_object) => {
            old.iter().all(|old| new.iter().any(|new| contains(new, old)))
        }
        (Value::String(new), Value::String(old)) => without_origin(new) == without_origin(old),
        _ => new == old,
    }
}

/// Removes the origin from one of Usher's own URLs, because each platform has another port.
fn without_origin(text: &str) -> &str {
    let rest = text.strip_prefix("http://localhost:");
    rest.map_or(text, |rest| rest.trim_start_matches(|it: char| it.is_ascii_digit()))
}

async fn ada_is_still_signed_in(platform: &Platform, notes: &Notes) {
    let visitor = platform.anonymous();
    let refresh = json!({ "refresh_token": notes.refresh_token });
    let renewed = visitor.post("/api/sessions/refresh", &refresh).await.expect(200);
    let renewed = renewed["access_token"].as_str().expect("an access token");
    for token in [&notes.access_token, renewed] {
        let me = visitor.with_token(token).get("/api/me").await.expect(200);
        assert_eq!(me["email"], "ada@example.com");
    }
}

async fn ada_is_still_signed_in_to_the_application(
    platform: &Platform,
    application: &str,
    open_id: &OpenId,
) {
    let visitor = platform.anonymous();
    let refresh = [
        ("grant_type", "refresh_token"),
        ("client_id", application),
        ("client_secret", &open_id.client_secret),
        ("refresh_token", &open_id.refresh_token),
    ];
    let (status, tokens) = visitor.submit(&visitor.url("/oauth2/token"), &refresh).await;
    assert_eq!(status, 200, "{tokens}");
    let page = visitor.open_with_cookie("/", &open_id.cookie).await;
    assert!(page.contains("Ada Lovelace"), "{page}");
}

async fn calls_to_the_application_have_the_old_signature(
    platform: &Platform,
    owner: &Client,
    notes: &Notes,
) {
    let (application, url) = HttpSink::start(&[]).await;
    invite_and_revoke(platform, owner, &notes.organisation, &notes.application, &url).await;
    assert_signed(&application.first().await, &notes.callback_secret);
}

pub fn assert_signed(call: &HttpRequest, secret: &str) {
    let (id, time) = (call.header("webhook-id"), call.header("webhook-timestamp"));
    let key = secret.trim_start_matches("whsec_");
    let key = hmac::Key::new(hmac::HMAC_SHA256, &STANDARD.decode(key).expect("a key"));
    let signature = hmac::sign(&key, format!("{id}.{time}.{}", call.body).as_bytes());
    assert_eq!(call.header("webhook-signature"), format!("v1,{}", STANDARD.encode(signature)));
}

async fn eve_enrols_with_her_old_link(platform: &Platform, notes: &Notes) {
    let visitor = platform.anonymous();
    let link = visitor.url(&notes.invitation_link);
    let (status, page) = visitor.enrol(&link, "Eve Adams", PASSWORD).await;
    assert_eq!(status, 200, "{page}");
    let eve = visitor.sign_in("eve@example.com", PASSWORD).await;
    let memberships = eve.get("/api/me/memberships").await.expect(200)["members"].take();
    let memberships = memberships.as_array().expect("memberships").iter();
    let roles: Vec<_> = memberships.map(|it| (&it["organisation_id"], &it["roles"])).collect();
    assert_eq!(roles, [(&json!(notes.organisation), &json!(["teacher"]))]);
}

/// Grace's event is still in the outbox. Frank's mail was refused, and waits for five minutes unless the data
/// were copied to PostgreSQL.
async fn waiting_mails_go_out_once(platform: &Platform, owner: &Client, is_copy: bool) {
    let link = platform.link_mailed_to("grace@example.com").await;
    let (status, page) = platform.anonymous().enrol(&link, "Grace Hopper", PASSWORD).await;
    assert_eq!(status, 200, "{page}");
    if !is_copy {
        assert_eq!(platform.texts_mailed_to("frank@example.com").await.len(), 0);
    }
    platform.clock.as_ref().expect("a clock").advance(Duration::minutes(5));
    platform.link_mailed_to("frank@example.com").await;

    eventually("all events are handled", async || {
        let mut waiting = 0;
        for service in SERVICES {
            waiting += platform.outbox(owner, service).await.expect("a status").waiting;
        }
        (waiting == 0).then_some(())
    })
    .await;
    for (name, mails) in [("eve", 0), ("frank", 1), ("grace", 1)] {
        let texts = platform.texts_mailed_to(&format!("{name}@example.com")).await;
        let invitations = texts.iter().filter(|text| text.contains("/invitations/"));
        assert_eq!(invitations.count(), mails, "{name}");
    }
}

async fn the_history_is_intact(platform: &Platform, owner: &Client, notes: &Notes) {
    let credentials = ("USHER_TOKEN", owner.token());
    let verify = format!("audit verify --head {}", notes.history_head);
    let verified = run_command(&binary(), platform, credentials, &verify).await.expect("a result");
    assert_eq!(verified["verified"], true);
}

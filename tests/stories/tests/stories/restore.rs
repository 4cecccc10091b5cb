//! An operator restores a backup, and runs `usher after-restore` before the services start.

mod replay;

use std::{fs, process::Command};

use serde_json::json;
use stories::{PASSWORD, Platform, Process};
use testkit::{HttpSink, Reply, eventually, servers::run_postgres_program};

use crate::openid::scene::{ADA, Scene, text};

const SETTINGS: [(&str, &str); 3] = [
    ("USHER_ENVIRONMENT", "development"),
    ("USHER_CALLBACK_PRIVATE_NETWORKS", "true"),
    ("USHER_RETRY_STEPS", "5s,5s,5s,5s,5s,5s,5s"),
];
const QUEUED: &str = "queued@slow.example";
const ERASED: &str = "erased@example.com";
const SUSPENDED: &str = "suspended@example.com";
const LEAVER: &str = "leaver@example.com";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_restored_folder_revives_no_access_and_repeats_no_email() {
    restore_and_go_on(Platform::up(&SETTINGS).await).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis: cargo xtask test --all"]
async fn a_restored_dump_revives_no_access_and_repeats_no_email() {
    restore_and_go_on(Platform::on_real_servers_with(&SETTINGS).await).await;
}

async fn restore_and_go_on(platform: Platform) {
    let mut scene = Scene::on(platform).await;
    let owner = scene.owner.clone();
    let (webhooks, access_url) = HttpSink::start(&[]).await;
    let (logouts, logout_url) = HttpSink::start(&[]).await;
    let hosts = [&access_url, &logout_url].map(|url| url.split('/').nth(2));
    let settings = json!({
        "access_url": access_url,
        "backchannel_logout_url": logout_url,
        "callback_hosts": hosts,
        "scopes": ["offline_access"],
    });
    let wiki = scene.register_for_ada(settings).await;
    let tokens = scene.sign_in(&wiki, "scope=openid+offline_access").await;
    let robot = owner.post("/api/service-accounts", &json!({ "name": "robot" })).await.expect(201);
    let robot = json!({ "name": "robot", "secret": robot["secret"] });
    let sign_in_robot = async || {
        let answer = owner.post("/api/service-accounts/token", &robot).await;
        owner.with_token(&text(&answer.body["access_token"]))
    };
    let old_robot = sign_in_robot().await;
    let mut users = Vec::new();
    for email in [ERASED, SUSPENDED, LEAVER] {
        let member = scene.platform.member(&owner, &scene.school, email, "user").await;
        users.push(text(&member.get("/api/me").await.expect(200)["id"]));
    }
    let revoked = owner.invite(&scene.school, "revoked@example.com", "user").await;
    scene.platform.link_mailed_to("revoked@example.com").await;
    scene.platform.wait_for_deliveries().await;
    scene.platform.sink.as_ref().expect("a mail server").reply_to(QUEUED, Reply::Delay, 100);
    let queued = owner.invite(&scene.school, QUEUED, "user").await;
    back_up(&mut scene.platform).await;

    // The backup knows none of this.
    let membership = format!("/api/organisations/{}/members/{}", scene.school, users[2]);
    owner.delete(&format!("/api/users/{}", users[0])).await.expect(204);
    owner
        .patch(&format!("/api/users/{}", users[1]), &json!({ "status": "suspended" }))
        .await
        .expect(200);
    owner.delete(&membership).await.expect(204);
    owner.set_state(&revoked, "revoked").await.expect(200);
    let ada = owner.sign_in(ADA, PASSWORD).await;
    let change =
        json!({ "current_password": PASSWORD, "new_password": "seven herons cross the weir" });
    owner.sign_in(LEAVER, PASSWORD).await.post("/api/me/password", &change).await.expect(204);
    let export =
        export_with(&scene, &["users.erase", "users.suspend", "users.change_password"]).await;
    let refusal = after_restore(&scene.platform, &[]).await.expect_err("a refusal");
    assert!(refusal.contains("stop all services"), "{refusal}");

    restore(&mut scene.platform).await;
    scene.platform.sink.as_ref().expect("a mail server").accept_all();
    let earlier_webhooks = webhooks.got().len();
    for (flags, line) in [
        (&["--dry-run"][..], "Sign-ins to applications revoked: 1"),
        (&[], "Sign-ins to applications revoked: 1"),
        (&[], "This repeats the run"),
    ] {
        let flags = [flags, &["--audit-export", &export]].concat();
        let output = after_restore(&scene.platform, &flags).await.expect("a run");
        assert!(output.contains(line), "{output}");
    }
    start(&mut scene.platform).await;

    for email in [ERASED, SUSPENDED, LEAVER] {
        assert_ne!(owner.try_sign_in(email, PASSWORD).await.status, 201, "{email}");
    }
    for client in [&owner, &ada, &old_robot] {
        client.get("/api/organisations").await.expect(401);
    }
    assert_ne!(sign_in_robot().await.get("/api/organisations").await.status, 401);
    assert!(!scene.has_session().await);
    assert_eq!(scene.refresh(&wiki, &tokens).await.status, 400);
    let owner = scene.platform.owner().await;
    owner.get(&membership).await.expect(404);
    assert_eq!(owner.state_of(&revoked).await, "revoked");
    let records = owner.get("/api/audit-records?action=platform.restore").await.expect(200);
    assert!(records.to_string().contains("platform.restore"), "{records}");
    eventually("the application is asked to reconcile, and to sign Ada out", async || {
        let is_asked =
            webhooks.got()[earlier_webhooks..].iter().any(|it| !it.body.contains(&scene.ada));
        (is_asked && !logouts.got().is_empty()).then_some(())
    })
    .await;

    let platform = &scene.platform;
    let path = format!("/api/organisation-invitations/{queued}?view=full");
    eventually("the old email is held", async || {
        (owner.get(&path).await.expect(200)["delivery_reason"] == "restore_held").then_some(())
    })
    .await;
    owner.invite(&scene.school, "new@example.com", "user").await;
    platform.link_mailed_to("new@example.com").await;
    assert!(platform.texts_mailed_to(QUEUED).await.is_empty());
    after_restore(platform, &["--emails", "release"]).await.expect("a release");
    eventually("the released email is sent", async || {
        (owner.get(&path).await.expect(200)["delivery_state"] == "sent").then_some(())
    })
    .await;
    assert_eq!(platform.texts_mailed_to(QUEUED).await.len(), 1);
}

/// Exports the audit log once it has these actions. Returns the file.
pub async fn export_with(scene: &Scene, actions: &[&str]) -> String {
    let [_, server] = scene.platform.identity_and_organisation_urls();
    let export = eventually("the export has the actions", async || {
        let words = ["audit", "export", "--server", &server];
        let output = Process::run(&words, &[("USHER_TOKEN", scene.owner.token())], "").await;
        let lines = String::from_utf8(output.stdout).expect("text");
        actions.iter().all(|it| lines.contains(it)).then_some(lines)
    });
    let file = path_of(&scene.platform, "audit.jsonl");
    fs::write(&file, export.await).expect("a file");
    file
}

/// Runs the command. Returns its output, as an error if it has failed.
async fn after_restore(platform: &Platform, flags: &[&str]) -> Result<String, String> {
    let data = path_of(platform, "data");
    let mut words = [&["after-restore"], flags].concat();
    if is_embedded(platform) {
        words.extend(["--data-dir", &data]);
    }
    // The first process is the identity service, or has it.
    let output = Process::run(&words, &platform.processes[0].1.variables(), "").await;
    let text = String::from_utf8([output.stdout, output.stderr].concat()).expect("text");
    if output.status.success() { Ok(text) } else { Err(text) }
}

pub async fn back_up(platform: &mut Platform) {
    let backup = path_of(platform, "backup");
    if is_embedded(platform) {
        stop(platform).await;
        let copy = Command::new("cp").args(["-a", &path_of(platform, "data"), &backup]).status();
        assert!(copy.expect("cp").success());
        start(platform).await;
    } else {
        let url = platform.database_url();
        run_postgres_program(&url, "pg_dump", &["--format=custom", "--file", &backup, &url]).await;
    }
}

/// Stops the services, and puts the backup back. RabbitMQ and Redis keep their contents.
pub async fn restore(platform: &mut Platform) {
    stop(platform).await;
    let backup = path_of(platform, "backup");
    if is_embedded(platform) {
        let data = path_of(platform, "data");
        fs::remove_dir_all(&data).expect("a folder");
        fs::rename(backup, data).expect("a backup");
    } else {
        let url = platform.database_url();
        let words = ["--clean", "--exit-on-error", "--dbname", &url, &backup];
        run_postgres_program(&url, "pg_restore", &words).await;
    }
}

async fn stop(platform: &mut Platform) {
    for (_, process) in platform.processes.iter_mut().rev() {
        process.terminate();
        process.exit().await;
    }
}

pub async fn start(platform: &mut Platform) {
    platform.processes.iter_mut().for_each(|(_, process)| process.start_again());
    platform.wait_until_ready().await;
}

fn is_embedded(platform: &Platform) -> bool {
    platform.bus.is_empty()
}

fn path_of(platform: &Platform, name: &str) -> String {
    platform.folder().join(name).display().to_string()
}

//! The people of `usher up --example`, on whom the README and the manual rely.

use std::fs;

use serde_json::json;
use stories::{Client, PASSWORD, Process};

use super::{read, up};

const EXAMPLE_PASSWORD: &str = "a brass difference engine";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_printed_people_can_do_their_jobs() {
    let folder = tempfile::tempdir().unwrap();
    let (usher, ready) = up(folder.path(), &["--example"], &[]).await;
    let visitor = Client::anonymous(ready["url"].as_str().unwrap());
    let banner = usher.stdout();
    let sign_in = async |email: &str, password: &str| {
        assert!(banner.contains(email) && banner.contains(password), "{banner}");
        visitor.sign_in(email, password).await
    };

    let owner = sign_in("owner@example.com", "an owner called Grace").await;
    assert_eq!(owner.get("/api/me").await.expect(200)["display_name"], "Grace Young");
    let timetable = ready["ids"]["applications.timetable"].as_str().unwrap();
    let timetable = owner.get(&format!("/api/applications/{timetable}")).await.expect(200);
    assert_eq!(timetable["assign_on_invite"], true);
    assert_eq!(timetable["organisation_needed"], true);

    let approver = sign_in("joan@northfield.example", EXAMPLE_PASSWORD).await;
    let found = approver.get("/api/access-requests?decidable=true").await.expect(200);
    let request = found["access_requests"][0]["id"].as_str().expect("a request");
    let approval = json!({ "status": "approved" });
    approver.patch(&format!("/api/access-requests/{request}"), &approval).await.expect(200);

    let help_desk = sign_in("tim@northfield.example", EXAMPLE_PASSWORD).await;
    let joan = approver.get("/api/me").await.expect(200);
    let joan = joan["id"].as_str().unwrap();
    help_desk.get(&format!("/api/users/{joan}/sign-in-status")).await.expect(200);

    // A browser without cookies is not sent round in a loop.
    let (_, page) = visitor.open(&visitor.url("/example/callback?code=used")).await;
    assert!(page.contains("You are not signed in"), "{page}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_earlier_file_and_a_chosen_owner_are_kept() {
    let folder = tempfile::tempdir().unwrap();
    let file = read("services/usher/src/client/apply/example.toml");
    let tables = file.split_inclusive("\n\n");
    let earlier: String =
        tables.filter(|it| !it.contains("joan@") && !it.contains("tim@")).collect();
    fs::create_dir(folder.path().join("usher-data")).unwrap();
    fs::write(folder.path().join("usher-data/example.toml"), earlier).unwrap();
    let chosen = [("USHER_OWNER_EMAIL", "me@example.org"), ("USHER_OWNER_PASSWORD", PASSWORD)];

    for variables in [&chosen[..], &[]] {
        let (usher, ready) = up(folder.path(), &["--example"], variables).await;
        let banner = usher.stdout();
        assert!(banner.contains("me@example.org") && banner.contains("mary@"), "{banner}");
        for untrue in ["joan@", "owner@example.com", "have no effect"] {
            assert!(!banner.contains(untrue), "{banner}");
        }
        Client::anonymous(ready["url"].as_str().unwrap()).sign_in("me@example.org", PASSWORD).await;
        fs::remove_file(folder.path().join("ready.json")).unwrap();
    }
}

#[tokio::test]
async fn examples_do_not_share_a_data_folder() {
    let folder = tempfile::tempdir().unwrap();
    fs::create_dir(folder.path().join("usher-data")).unwrap();
    let file = read("deploy/examples/staff.toml");
    fs::write(folder.path().join("usher-data/example.toml"), file).unwrap();
    let ports = ["--http", "127.0.0.1:0", "--management", "127.0.0.1:0", "--grpc-port", "0"];
    for option in ["--example", "--example=schools"] {
        let arguments = [&["up", option], &ports[..]].concat();
        let mut usher = Process::start(folder.path(), "usher", &arguments, &[]);
        assert!(!usher.exit().await.success());
        assert!(usher.stderr().contains("has another example"), "{}", usher.stderr());
    }
}

#[tokio::test]
async fn production_gets_no_owner_with_a_public_password() {
    let folder = tempfile::tempdir().unwrap();
    let ports = ["--http", "127.0.0.1:0", "--management", "127.0.0.1:0", "--grpc-port", "0"];
    let arguments = [&["up", "--example"], &ports[..]].concat();
    let production = [("USHER_ENVIRONMENT", "production")];
    let mut usher = Process::start(folder.path(), "usher", &arguments, &production);
    assert!(!usher.exit().await.success());
    assert!(usher.stderr().contains("public passwords"), "{}", usher.stderr());
    assert!(!folder.path().join("usher-data/example.toml").exists());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_example_is_public_only_with_an_open_mailbox() {
    let folder = tempfile::tempdir().unwrap();
    let ports = ["--http", "127.0.0.1:0", "--management", "127.0.0.1:0", "--grpc-port", "0"];
    let arguments = [&["up", "--example"], &ports[..]].concat();
    let public_url = ("USHER_PUBLIC_URL", "https://usher.example");
    for variable in [public_url, ("USHER_TRUSTED_PROXIES", "127.0.0.1")] {
        let mut usher = Process::start(folder.path(), "usher", &arguments, &[variable]);
        assert!(!usher.exit().await.success());
        assert!(usher.stderr().contains("USHER_OPEN_MAILBOX=true"), "{}", usher.stderr());
        assert!(!folder.path().join("usher-data/example.toml").exists());
    }

    // The refusals have left the folder empty.
    drop(up(folder.path(), &["--example"], &[public_url, ("USHER_OPEN_MAILBOX", "true")]).await);
    fs::remove_file(folder.path().join("ready.json")).unwrap();

    // The accounts outlive the option.
    let arguments = [&["up"], &ports[..]].concat();
    let mut usher = Process::start(folder.path(), "usher", &arguments, &[public_url]);
    assert!(!usher.exit().await.success());
    assert!(usher.stderr().contains("delete usher-data/example.toml"), "{}", usher.stderr());
    fs::remove_file(folder.path().join("usher-data/example.toml")).unwrap();
    up(folder.path(), &[], &[public_url]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn behind_a_proxy_the_printed_password_opens_the_mailbox() {
    let folder = tempfile::tempdir().unwrap();
    let (usher, ready) = up(folder.path(), &[], &[("USHER_TRUSTED_PROXIES", "127.0.0.1")]).await;
    let visitor = Client::anonymous(ready["url"].as_str().unwrap());
    visitor.get("/api/mailbox").await.expect(401);

    let banner = usher.stdout();
    let password = banner.lines().find_map(|line| line.strip_prefix("  Password")).unwrap();
    let owner = visitor.sign_in(ready["owner_email"].as_str().unwrap(), password.trim()).await;
    owner.get("/api/mailbox").await.expect(200);
}

use kernel::{Clock, Duration};
use reqwest::redirect::Policy;
use sea_orm::ConnectionTrait as _;
use serde_json::{Value, json};
use stories::OWNER;
use testkit::eventually;
use totp_rs::Totp;

use super::{
    ADA, JOINS, PASSWORD, Site, TOTP, WIKI, assert_report, at_acme, at_both_sites, person,
};
use crate::{
    openid::scene::{Application, Scene, claims_of, text},
    second_factors::enter_code,
};

at_both_sites!(
    #[long_on_sqlite]
    people_keep_their_passwords_subjects_and_rights,
    #[long_on_sqlite]
    a_wrong_row_is_named_and_the_others_go_on
);

async fn people_keep_their_passwords_subjects_and_rights(site: Site) {
    let office =
        json!({ "organisation": "office", "roles": ["clerk"], "applications": { "wiki": [] } });
    let lines = [
        json!({ "type": "organisation", "key": "office", "display_name": "Office", "parent": "acme" }),
        json!({ "type": "role", "organisation": "acme", "key": "clerk", "permissions": ["organisations.read", "members.read"] }),
        json!({ "type": "role", "application": "wiki", "key": "editor" }),
        person(
            ADA,
            "ada",
            json!({ "totp": [{ "secret": TOTP.to_lowercase() }], "memberships": [office] }),
        ),
        person("auth0|7", "bob", at_acme(&[], Some(&["Editor"]))),
        person("8", "cy", json!({ "email_verified": false, "phone": "12" })),
        person("9", "di", json!({ "suspended": true })),
        json!({ "type": "person", "subject": "9", "memberships": [{ "organisation": "acme", "roles": ["admin"] }] }),
        person("10", "eve", json!({ "password_hash": "5f4dcc3b5aa765d61d8327deb882cf99" })),
    ];
    let unverified = vec![person("8", "cy", json!({ "email_verified": false }))];
    for (rows, note) in [
        (Vec::new(), "note: the file has no rows"),
        (unverified, "note: new accounts with an unverified"),
    ] {
        site.write(&rows);
        let mut process = site.start(&["import", "in.jsonl", "--source", "old", "--dry-run"], &[]);
        assert!(process.exit().await.success(), "{}", process.stderr());
        assert!(process.stderr().contains(note), "{}", process.stderr());
    }
    let feed =
        site.owner.get(&format!("/api/changes?organisation_id={}", site.acme)).await.expect(200);
    let output = site.import(&lines, &[]).await;
    let remarks = [(6, "warning: phone is left out"), (9, "warning: password_hash is left out")];
    assert_report(&output, &remarks, "9 rows: 8 created, 1 updated, 0 unchanged, 0 refused");
    assert_eq!(site.platform.anonymous().get("/api/mailbox").await.expect(200), json!([]));

    let asked = site.sign_in("ada@example.com", PASSWORD).await;
    assert_eq!(asked.reason(), "SECOND_FACTOR_REQUIRED");
    let ada = site.owner.with_token(&answer_totp(&site, &asked.body).await);
    assert_eq!(ada.get("/api/me").await.expect(200)["id"], ADA);
    let office = ada.get("/api/me/memberships").await.expect(200)["members"][0].clone();
    assert!(site.platform.allows(&ada, &text(&office["organisation_id"]), "members.read").await);
    assert!(!site.platform.allows(&ada, &site.acme, "members.read").await);

    let asked = site.sign_in("cy@example.com", PASSWORD).await;
    assert_eq!(site.user("cy@example.com").await["email_unverified"], true);
    enter_code(&site.platform, &asked.body["metadata"]["challenge"], "cy@example.com", 1).await;
    assert_eq!(site.user("cy@example.com").await["email_unverified"], false);

    assert_eq!(site.sign_in("di@example.com", PASSWORD).await.status, 401);
    assert_eq!(site.user("di@example.com").await["status"], "suspended");
    let di = text(&site.user("di@example.com").await["id"]);
    assert_eq!(site.owner.get(&site.member_path(&di)).await.expect(200)["status"], "suspended");
    // REST answers a suspended account like a wrong password. So only resuming shows that the password was right.
    site.owner.patch(&format!("/api/users/{di}"), &json!({ "status": "active" })).await.expect(200);
    site.platform.anonymous().sign_in("di@example.com", PASSWORD).await;
    assert_eq!(site.user("eve@example.com").await["has_password"], false);

    let bob = text(&site.user("bob@example.com").await["id"]);
    assert_eq!(site.roles(&bob).await, json!(["user"]));
    let records = site.owner.get(&format!("/api/audit-records?target_id={bob}")).await.expect(200);
    let mut actions =
        Vec::from_iter(records["records"].as_array().unwrap().iter().map(|it| text(&it["action"])));
    actions.sort();
    assert_eq!(actions, ["applications.grant_access", "members.create", "users.import"]);
    let path =
        format!("/api/changes?organisation_id={}&after={}", site.acme, text(&feed["cursor"]));
    eventually("the feed has the membership and the access", async || {
        let changes = site.owner.get(&path).await.expect(200)["changes"].clone();
        let about_bob =
            changes.as_array().unwrap().iter().filter(|it| it.to_string().contains(&bob));
        (about_bob.count() == 2).then_some(())
    })
    .await;

    let Site { platform, owner, acme, wiki_secret, .. } = site;
    let cookie = platform.anonymous().sign_in_at_the_page("bob@example.com", PASSWORD).await;
    let http = testkit::http::builder().redirect(Policy::none()).build().unwrap();
    let mut scene =
        Scene { platform, owner, trust: acme, school: String::new(), ada: bob, cookie, http };
    let wiki = Application { id: WIKI.to_owned(), secret: wiki_secret };
    let tokens = scene.sign_in(&wiki, "scope=openid%20profile").await;
    assert_eq!(claims_of(&tokens.id)["sub"], "auth0|7");
    let info = scene.user_info(&tokens.access).await.json();
    assert_eq!(info["sub"], "auth0|7");
    // The claim has the default role, too.
    assert_eq!(info["roles"], json!(["editor", "user"]));

    scene.pass(Duration::days(60)).await;
    let swept = scene.owner.post("/api/users/dispose-unused", &json!({})).await.expect(200);
    assert_eq!((&swept["disposed"], &swept["mailed"]), (&json!([]), &json!([])));
}

/// Answers the challenge of a refused sign-in with the imported app. Returns the access token.
async fn answer_totp(site: &Site, refusal: &Value) -> String {
    let app = Totp::from_url(format!("otpauth://totp/Old?secret={TOTP}")).unwrap();
    let code = app.generate(Clock::System.now().timestamp().try_into().unwrap()).to_string();
    let token = &refusal["metadata"]["challenge"];
    let anybody = site.platform.anonymous();
    let answer = json!({ "challenge_token": token, "code": code });
    anybody.post("/api/factor-challenges/answer", &answer).await.expect(200);
    let done =
        anybody.post("/api/factor-challenges/complete", &json!({ "challenge_token": token })).await;
    text(&done.expect(200)["tokens"]["access_token"])
}

async fn a_wrong_row_is_named_and_the_others_go_on(site: Site) {
    let owner = text(&site.user(OWNER).await["id"]);
    let (service_account, _) = site.platform.service_account("billing", &[]).await;
    let gone = site.platform.member(&site.owner, &site.acme, "gone@example.com", "user").await;
    let gone = text(&gone.get("/api/me").await.expect(200)["id"]);
    site.owner.delete(&format!("/api/users/{gone}")).await.expect(204);
    site.platform.member(&site.owner, &site.acme, "kept@example.com", "user").await;
    let kept = text(&site.user("kept@example.com").await["id"]);
    let none = || json!({});
    let at = |membership: Value| json!({ "memberships": [membership] });
    let cases = [
        (json!({ "type": "organisation", "key": "other", "display_name": "Other" }), ""),
        (
            json!({ "type": "organisation", "key": "a", "display_name": "A", "parent": "other", "external_id": "1" }),
            "",
        ),
        (
            json!({ "type": "organisation", "key": "b", "display_name": "B", "parent": "other", "external_id": "1" }),
            "external_id",
        ),
        (
            json!({ "type": "organisation", "key": "c", "display_name": "C", "parent": "a" }),
            "organisation_depth",
        ),
        (json!({ "type": "organisation", "id": WIKI, "display_name": "D" }), "id: expected"),
        (json!({ "type": "role", "organisation": "a", "key": "x" }), "only root organisations"),
        (json!({ "type": "role", "organisation": "other", "key": "Admin" }), "built in"),
        (
            json!({ "type": "role", "organisation": "other", "key": "theirs", "permissions": ["organisations.read"] }),
            "",
        ),
        (person("1", "ada", none()), ""),
        (person("2", "ADA", none()), "the same address"),
        (person("3", "no address", none()), "email: expected"),
        (person("nul\0", "b", none()), "subject: expected"),
        (json!({ "type": "person", "subject": "4" }), "needs an address"),
        (json!({ "type": "person", "subject": "4", "passwort": super::HASH }), "refused"),
        (person(&owner, "c", none()), "belongs to another user"),
        (person(&gone, "d", none()), "belongs to another user"),
        (person(&service_account, "e", none()), "belongs to another user"),
        (person("00000000-0000-0000-0000-000000000100", "f", none()), "belongs to another user"),
        (person(WIKI, "g", none()), "or an application"),
        (
            person("5", "h", json!({ "former_subjects": { "older": kept } })),
            "belongs to another user",
        ),
        (person("6", "i", json!({ "former_subjects": { "older": "x" } })), ""),
        (
            person("7", "j", json!({ "former_subjects": { "older": "x" } })),
            "belongs to another person",
        ),
        (person("8", "owner", json!({ "email_verified": false })), "the address is unverified"),
        (
            person("9", "k", json!({ "lost_factors": ["passkey"] })),
            "(passkey); --allow-lost-factors",
        ),
        (person("10", "l", json!({ "totp": [{ "secret": "1!" }] })), "not Base32"),
        (person("11", "m", at_acme(&["theirs"], None)), "no role \"theirs\""),
        (person("12", "n", at_acme(&["helpdesk"], None)), "no role"),
        (person("13", "o", at_acme(&[], Some(&["admin"]))), "wiki: there is no role"),
        (person("14", "p", at(json!({ "organisation": "nowhere\0" }))), "no organisation"),
        (
            person("15", "q", at(json!({ "organisation": "a", "applications": { "wiki": [] } }))),
            "cannot use",
        ),
        (person("16", "r", at(json!({ "organisation": "a", "roles": ["theirs"] }))), ""),
        (person("1", "s", at_acme(&["owner"], None)), "imported with another address"),
        (
            json!({ "type": "person", "subject": "1", "memberships": [{ "organisation": "acme" }] }),
            "an earlier line",
        ),
        (person("16", "r", json!({ "lost_factors": ["passkey"] })), "(passkey)"),
        (person("17", "ADA", json!({ "former_subjects": { "older": "y" } })), "the same address"),
        (json!({ "type": "role", "organisation": "other" }), "key: expected"),
        (person("18", "t", json!({ "former_subjects": { "older": "y" } })), ""),
    ];
    let output = site.import(&cases.clone().map(|(line, _)| line), &[]).await;
    let refused = (1..).zip(cases.iter().map(|(_, why)| *why)).filter(|(_, why)| !why.is_empty());
    assert_report(
        &output,
        &Vec::from_iter(refused),
        "7 created, 0 updated, 0 unchanged, 30 refused",
    );
    let users = site.owner.get("/api/users").await.expect(200);
    assert_eq!(users["users"].as_array().unwrap().len(), 6, "{users}");

    let output = site.import(&[cases[23].0.clone()], &["--allow-lost-factors"]).await;
    assert_report(&output, &[(1, "warning: a second factor cannot come along")], "1 created");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_existing_account_keeps_its_identifier_and_credentials() {
    let site = Site::on_sqlite().await;
    let ada = site.platform.member(&site.owner, &site.acme, "ada@example.com", "user").await;
    let id = text(&ada.get("/api/me").await.expect(200)["id"]);
    let invitation = site.owner.invite(&site.acme, "bob@example.com", "admin").await;
    site.platform.member(&site.owner, &site.acme, "cy@example.com", "user").await;
    let bob = "7c1f0c2e-5a3b-4c7d-9e11-0a2b3c4d5e70";
    let mut suspended = person("3", "cy", at_acme(&["owner"], None));
    suspended["suspended"] = json!(true);
    let lines = [
        person(ADA, "ada", json!({ "totp": [{ "secret": TOTP }] })),
        person(ADA, "ada", at_acme(&["admin"], Some(&[]))),
        person(bob, "bob", json!({})),
        suspended,
        person("4", "di", json!({ "email_verified": false })),
    ];
    let remarks = [
        (1, "refused: a second factor cannot come along"),
        (2, "keeps its own password"),
        (4, "refused: the person is suspended in the source"),
    ];
    site.write(&lines);
    let foreseen = site.run(&["--dry-run"]).await;
    assert!(foreseen.contains(&format!("{JOINS} \"Ada Lovelace\" ({id})")), "{foreseen}");
    assert_eq!(foreseen.matches(JOINS).count(), 1, "{foreseen}");
    assert_report(&site.import(&lines, &[]).await, &remarks, "2 created, 1 updated");

    assert_eq!(site.sign_in("ada@example.com", PASSWORD).await.status, 401);
    site.platform.anonymous().sign_in("ada@example.com", stories::PASSWORD).await;
    assert_eq!(site.roles(&id).await, json!(["admin", "user"]));
    let access = site.owner.get(&format!("/api/applications/{WIKI}/access/{id}")).await.expect(200);
    assert_eq!(access["subject"], ADA);
    assert_eq!(site.roles(&text(&site.user("cy@example.com").await["id"])).await, json!(["user"]));

    let bob = site.platform.anonymous().sign_in("bob@example.com", PASSWORD).await;
    eventually("the invitation has moved to the imported account", async || {
        bob.get("/api/me/invitations")
            .await
            .expect(200)
            .to_string()
            .contains(&invitation)
            .then_some(())
    })
    .await;

    // Applications know Ada by this UUID, and nobody knows who reads Di's address.
    let lines = [person(ADA, "eve", json!({})), person("1", "di", json!({}))];
    let remarks = [(1, "belongs to another user"), (2, "has not confirmed it")];
    assert_report(&site.import(&lines, &["--source", "other"]).await, &remarks, "2 refused");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn it_needs_the_secret_key_and_no_process_before_the_last_release() {
    let site = Site::on_postgres().await;
    site.write(&[person("1", "ada", json!({}))]);
    let refusal = async |arguments: &[&str], variables: &[(&str, &str)]| {
        let mut process = site.start(arguments, variables);
        assert_eq!(process.exit().await.code(), Some(1));
        process.stderr()
    };
    let import = ["import", "in.jsonl", "--source", "old"];
    assert!(refusal(&["import", "in.csv", "--source", "old"], &[]).await.contains("--format"));
    let wrong_key = [("USHER_SECRET_KEY", "not the secret key of the identity service")];
    assert!(refusal(&import, &wrong_key).await.contains("secret_key is not that"));
    assert!(refusal(&["export", "out.jsonl"], &wrong_key).await.contains("secret_key is not that"));

    let url = db::DatabaseUrl::parse(&site.database_url).unwrap();
    let older = db::Database::connect(&url, "identity", 1).await.unwrap();
    let rename = async |version: &str| {
        let rename = format!("SET application_name = 'usher-identity {version}'");
        older.write().execute_unprepared(&rename).await.unwrap();
    };
    rename("0.4.0").await;
    assert!(refusal(&import, &[]).await.contains("cannot run beside this version"));
    assert_eq!(site.user("ada@example.com").await, Value::Null);

    rename(env!("CARGO_PKG_VERSION")).await;
    site.run(&[]).await;
}

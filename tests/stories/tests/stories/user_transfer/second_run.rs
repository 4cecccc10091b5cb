use serde_json::{Value, json};

use super::{
    OTHER_HASH, OTHER_PASSWORD, PASSWORD, Site, TOTP, WIKI, assert_report, at_acme, at_both_sites,
    person,
};
use crate::openid::scene::text;

at_both_sites!(
    #[long_on_sqlite]
    it_adds_what_is_new_and_nothing_removed_returns
);

async fn it_adds_what_is_new_and_nothing_removed_returns(site: Site) {
    let role = |key| json!({ "type": "role", "organisation": "acme", "key": key, "permissions": ["organisations.read"] });
    let names = ["erased", "removed", "demoted", "chose", "unused", "native"];
    let all = || at_acme(&["user", "clerk"], Some(&[]));
    let mut lines = vec![role("clerk"), role("temp")];
    lines.extend(names[..5].iter().map(|name| person(name, name, all())));
    site.import(&lines, &[]).await;
    assert_report(&site.import(&lines, &[]).await, &[], "0 created, 0 updated, 7 unchanged");

    site.platform.member(&site.owner, &site.acme, "native@example.com", "user").await;
    let mut ids = Vec::new();
    for name in names {
        ids.push(text(&site.user(&format!("{name}@example.com")).await["id"]));
    }
    let [erased, removed, demoted, _, unused, native] = &ids[..] else { unreachable!() };
    let owner = &site.owner;
    owner.delete(&format!("/api/users/{erased}")).await.expect(204);
    owner.delete(&site.member_path(removed)).await.expect(204);
    owner.delete(&site.member_path(native)).await.expect(204);
    owner.patch(&site.member_path(demoted), &json!({ "roles": ["user"] })).await.expect(200);
    let access = format!("/api/organisations/{}/applications/{WIKI}/access/{demoted}", site.acme);
    owner.delete(&access).await.expect(204);
    let roles = owner.get(&format!("/api/organisations/{}/roles", site.acme)).await.expect(200);
    let temp = roles["roles"].as_array().unwrap().iter().find(|it| it["key"] == "temp").unwrap();
    owner.delete(&format!("/api/roles/{}", text(&temp["id"]))).await.expect(204);
    let chose = site.platform.anonymous().sign_in("chose@example.com", PASSWORD).await;
    let change = json!({ "current_password": PASSWORD, "new_password": stories::PASSWORD });
    chose.post("/api/me/password", &change).await.expect(204);

    lines.push(person("native", "native", all()));
    lines.push(person("new", "new", at_acme(&["user", "temp"], None)));
    for line in &mut lines[2..7] {
        line["memberships"][0]["roles"] = json!(["user", "clerk", "approver"]);
    }
    lines[5]["password_hash"] = json!(OTHER_HASH);
    lines[6]["password_hash"] = json!(OTHER_HASH);
    lines[6]["display_name"] = json!("Renamed");
    lines[6]["totp"] = json!([{ "secret": TOTP }]);
    let remarks = [
        (2, "the role was deleted in Usher"),
        (3, "erased in Usher"),
        (4, "the membership has ended in Usher"),
        (6, "is in use in Usher"),
        (8, "keeps its own password"),
        (8, "the membership has ended in Usher"),
        (9, "the role temp was deleted"),
    ];
    assert_report(&site.import(&lines, &[]).await, &remarks, "1 created, 4 updated, 4 unchanged");

    assert_eq!(site.user("erased@example.com").await, Value::Null);
    assert_eq!([site.roles(removed).await, site.roles(native).await], [Value::Null, Value::Null]);
    assert_eq!(site.roles(demoted).await, json!(["approver", "user"]));
    owner.get(&format!("/api/applications/{WIKI}/access/{demoted}")).await.expect(404);
    assert_eq!(site.sign_in("chose@example.com", OTHER_PASSWORD).await.status, 401);
    site.platform.anonymous().sign_in("chose@example.com", stories::PASSWORD).await;
    assert_eq!(site.sign_in("unused@example.com", PASSWORD).await.status, 401);
    let asked = site.sign_in("unused@example.com", OTHER_PASSWORD).await;
    assert_eq!(asked.reason(), "SECOND_FACTOR_REQUIRED");
    assert_eq!(owner.get(&site.member_path(unused)).await.expect(200)["display_name"], "Renamed");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_role_is_not_granted_for_longer_than_the_source_says() {
    let site = Site::on_sqlite().await;
    site.import(&[person(super::ADA, "ada", at_acme(&["user"], None))], &[]).await;
    for (field, value) in
        [("expires_at", json!("2999-01-01T00:00:00Z")), ("suspended", json!(true))]
    {
        let mut line = person(super::ADA, "ada", at_acme(&["admin"], None));
        line["memberships"][0][field] = value;
        assert_report(&site.import(&[line], &[]).await, &[(1, "no further roles")], "1 unchanged");
    }
    assert_eq!(site.roles(super::ADA).await, json!(["user"]));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_run_that_was_killed_is_completed_by_the_next() {
    let site = Site::on_sqlite().await;
    let line =
        |number: u32| person(&number.to_string(), &format!("p{number}"), at_acme(&[], Some(&[])));
    let mut lines = Vec::from_iter((0..520).map(line));
    lines.push(person("twice", "p0", json!({})));
    site.write(&lines);
    let repeated = [(521, "the same address")];
    assert_report(&site.run(&["--dry-run"]).await, &repeated, "520 created");

    let kill = async || {
        let crash = [("FAULT_ABORT", "between-import-commits")];
        let mut killed = site.start(&["import", "in.jsonl", "--source", "old"], &crash);
        assert_eq!(killed.exit().await.code(), None, "{}", killed.stderr());
    };
    kill().await;
    assert_report(&site.run(&[]).await, &repeated, "20 created, 500 updated, 0 unchanged");

    let exported = site.export(&[]).await;
    let is_whole = |it: &&Value| {
        it["former_subjects"]["old"].is_string()
            && it["memberships"][0]["applications"]["wiki"] == json!(["user"])
    };
    assert_eq!(exported.iter().filter(is_whole).count(), 520);

    // Ada's subject becomes her identifier, and she has no membership. So only her record is left to write.
    let records = async |user: &str| {
        let path = format!("/api/audit-records?action=users.import&target_id={user}");
        site.owner.get(&path).await.expect(200)["records"].as_array().unwrap().len()
    };
    let first = text(&site.user("p0@example.com").await["id"]);
    for (name, expected) in [("Ada", 1), ("Ada Lovelace", 2)] {
        site.write(&[line(0), person(super::ADA, "ada", json!({ "display_name": name }))]);
        kill().await;
        assert_report(&site.run(&[]).await, &[], "2 unchanged");
        assert_eq!([records(&first).await, records(super::ADA).await], [1, expected]);
    }
    site.run(&[]).await;
    assert_eq!(records(super::ADA).await, 2);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_account_in_use_gains_nothing_by_a_new_default_factor_or_suspension() {
    let site = Site::on_sqlite().await;
    let editor = json!({ "type": "role", "application": "wiki", "key": "editor" });
    let ada = person(super::ADA, "ada", at_acme(&[], Some(&[])));
    site.import(&[editor, ada.clone()], &[]).await;
    let access =
        format!("/api/organisations/{}/applications/{WIKI}/access/{}", site.acme, super::ADA);
    site.owner.delete(&access).await.expect(204);
    let default = json!({ "default_role": "editor" });
    site.owner.patch(&format!("/api/applications/{WIKI}"), &default).await.expect(200);
    let renamed = json!({ "display_name": "Ada Lovelace" });
    site.owner.patch(&format!("/api/users/{}", super::ADA), &renamed).await.expect(200);

    let admin = |field: &str, value: Value| {
        let mut line = person(super::ADA, "ada", at_acme(&["admin"], None));
        line[field] = value;
        line
    };
    let lines = [ada, admin("totp", json!([{ "secret": TOTP }])), admin("suspended", json!(true))];
    let remarks = [(2, "a second factor cannot come along"), (3, "suspended in the source")];
    assert_report(&site.import(&lines, &[]).await, &remarks, "0 updated, 1 unchanged, 2 refused");
    site.owner.get(&format!("/api/applications/{WIKI}/access/{}", super::ADA)).await.expect(404);
    assert_eq!(site.roles(super::ADA).await, json!(["user"]));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_credentials_that_a_line_lacks_stay() {
    let site = Site::on_sqlite().await;
    let phone = "+436641234567";
    let first = json!({ "phone": phone, "phone_verified": true, "totp": [{ "secret": TOTP }] });
    site.import(&[person("1", "ada", first)], &[]).await;
    let second = person("1", "ada", json!({ "phone": phone, "password_hash": "" }));
    assert_report(&site.import(&[second], &[]).await, &[], "1 updated");
    assert_eq!(site.user("ada@example.com").await["phone_confirmed"], true);
    assert_eq!(site.sign_in("ada@example.com", PASSWORD).await.reason(), "SECOND_FACTOR_REQUIRED");
}

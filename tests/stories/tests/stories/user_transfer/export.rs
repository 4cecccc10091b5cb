use std::{fs, os::unix::fs::PermissionsExt as _};

use serde_json::{Value, json};
use stories::OWNER;

use super::{ADA, HASH, PASSWORD, Site, TOTP, at_acme, person};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn an_empty_usher_gets_the_same_people_and_rights() {
    testkit::use_real_hashes();
    let (from, to) = tokio::join!(Site::on_sqlite(), Site::on_postgres());
    let billing = json!({ "display_name": "Billing", "resource_key": "billing", "for_organisations_below": true });
    let of_platform = format!("/api/organisations/{}/applications", kernel::Uuid::nil());
    for site in [&from, &to] {
        site.owner.post(&of_platform, &billing).await.expect(201);
    }
    let school = from.owner.create_organisation("School", Some(&from.acme)).await;
    from.platform.member(&from.owner, &school, "native@example.com", "approver").await;
    from.owner.invite(&school, "invited@example.com", "user").await;
    let memberships = json!([
        { "organisation": "@platform", "roles": ["auditor", "helpdesk"] },
        { "organisation": school, "roles": ["clerk"], "suspended": true, "lacks_consent": true },
        { "organisation": "acme", "roles": ["user"], "applications": { "billing": ["payer"] }, "valid_from": "2998-01-01T00:00:00Z", "expires_at": "2999-01-01T00:00:00Z" },
    ]);
    let mut memberships = memberships.as_array().unwrap().clone();
    memberships.sort_by_key(|it| it["organisation"].to_string());
    let ada = json!({
        "locale": "de-AT",
        "time_zone": "Europe/Vienna",
        "phone": "+436641234567",
        "phone_verified": true,
        "created_at": "2020-02-03T04:05:06Z",
        "must_change_password": true,
        "totp": [{ "secret": TOTP, "display_name": "Phone" }],
        "memberships": memberships,
    });
    let ada = person(ADA, "ada", ada);
    let lines = [
        json!({ "type": "role", "organisation": "acme", "key": "clerk", "permissions": ["organisations.read"], "invitable": true }),
        json!({ "type": "role", "application": "wiki", "key": "editor", "permissions": ["pages.edit"], "given_below": false }),
        json!({ "type": "role", "application": "billing", "key": "payer", "permissions": ["bills.pay"] }),
        ada.clone(),
        person("auth0|7", "bob", at_acme(&["admin"], Some(&["editor", "user"]))),
        person(
            "8",
            "cy",
            json!({ "email_verified": false, "suspended": true, "password_hash": "" }),
        ),
    ];
    from.import(&lines, &[]).await;

    let plain = from.export(&[]).await;
    let text = Value::from(plain.clone()).to_string();
    assert!(
        !text.contains("password_hash") && !text.contains(TOTP) && !text.contains("invited@"),
        "{text}"
    );
    assert_eq!(
        plain.iter().find(|it| it["subject"] == ADA).unwrap()["lost_factors"],
        json!(["totp"])
    );

    let first = from.export(&["--credentials"]).await;
    assert!(first.contains(&ada), "{first:#?}");
    assert_eq!(ada["password_hash"], HASH);
    assert_eq!(fs::metadata(from.path("out.jsonl")).unwrap().permissions().mode() & 0o777, 0o600);
    let mut again = from.start(&["export", "out.jsonl"], &[]);
    assert_eq!(again.exit().await.code(), Some(1));
    let records =
        from.owner.get("/api/audit-records?action=users.export").await.expect(200).to_string();
    assert!(
        records.contains("credentials=true") && records.contains("credentials=false"),
        "{records}"
    );

    to.import(&first, &["--source", "usher"]).await;
    assert_eq!(comparable(to.export(&["--credentials"]).await), comparable(first));
    to.platform.anonymous().sign_in("native@example.com", stories::PASSWORD).await;
    to.platform.anonymous().sign_in("bob@example.com", PASSWORD).await;
}

/// Leaves out what the empty platform had before: its owner, and the identifier of `acme`.
fn comparable(mut lines: Vec<Value>) -> Vec<Value> {
    lines.retain(|line| line["email"] != OWNER);
    for line in lines.iter_mut().filter(|line| line["key"] == "acme") {
        line["id"].take();
    }
    lines.sort_by_key(Value::to_string);
    lines
}

super::at_both_sites!(
    #[long]
    one_root_is_exported_without_anything_of_other_tenants
);

async fn one_root_is_exported_without_anything_of_other_tenants(from: Site) {
    let member = |subject: &str, name: &str, places: &[&str]| {
        let role = |place: &str| if place == "@platform" { "auditor" } else { "owner" };
        let all = places.iter().map(|it| json!({ "organisation": it, "roles": [role(it)] }));
        let further = json!({ "totp": [{ "secret": TOTP }], "memberships": Vec::from_iter(all) });
        person(subject, name, further)
    };
    let root = "0b0c6f0e-8d0a-4d0f-9a53-0e7c1c1f6a02";
    from.write(&[
        json!({ "type": "organisation", "id": root, "key": "north", "display_name": "North" }),
        json!({ "type": "organisation", "key": "school", "parent": "north", "display_name": "School" }),
        json!({ "type": "role", "organisation": "acme", "key": "clerk", "permissions": ["organisations.read"] }),
        member("1", "ada", &["north", "school"]),
        member("acme-2", "bob", &["school", "acme"]),
        member("3", "staff", &["north", "@platform"]),
        member("4", "stranger", &["acme"]),
        person("5", "olga", json!({ "memberships": [{ "organisation": "north", "roles": ["owner"] }] })),
    ]);
    assert!(from.run(&[]).await.contains(" 0 refused"));
    let has_nothing_foreign = |text: &str| {
        for word in ["acme", "wiki", "clerk", "stranger", "@platform", OWNER] {
            assert!(!text.to_lowercase().contains(word), "{word}: {text}");
        }
    };

    let olga = from.platform.anonymous();
    let cookie = olga.sign_in_at_the_page("olga@example.com", PASSWORD).await;
    let path = format!("/organisations/{root}/members.csv?below=yes");
    let list = olga.open_with_cookie(&path, &cookie).await;
    assert!(list.contains("bob@example.com") && !list.contains("saltsalt"), "{list}");
    has_nothing_foreign(&list);

    for wrong in ["", "school", "@platform"] {
        let mut refused = from.start(&["export", "out.jsonl", "--organisation", wrong], &[]);
        assert_eq!(refused.exit().await.code(), Some(1), "{wrong}");
    }
    let north = format!("/api/organisations/{root}");
    from.owner.patch(&north, &json!({ "reserved_roles": ["approver"] })).await.expect(200);
    from.owner.post(&format!("{north}/suspend"), &json!({})).await.expect(200);
    from.owner.patch(&north, &json!({ "archived": true })).await.expect(200);
    let mut process =
        from.start(&["export", "out.jsonl", "--organisation", "north", "--credentials"], &[]);
    assert!(process.exit().await.success(), "{}", process.stderr());
    let printed = process.stdout();
    assert!(printed.contains("Exported 4 people") && printed.contains("alone: 2"), "{printed}");
    let text = fs::read_to_string(from.path("out.jsonl")).unwrap();
    has_nothing_foreign(&text);
    assert_eq!(["password_hash", TOTP].map(|it| text.matches(it).count()), [2, 1], "{text}");

    let to = Site::on_sqlite().await;
    fs::write(to.path("in.jsonl"), text).unwrap();
    let output = to.run(&["--source", "usher", "--allow-lost-factors"]).await;
    assert!(output.contains(" 0 refused"), "{output}");
    let imported = to.owner.get(&north).await.expect(200);
    assert_eq!(imported["suspended"], true);
    assert_eq!(imported["reserved_roles"], json!(["approver"]));
}

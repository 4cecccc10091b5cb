//! Runs after a secret has leaked, or after a tenant has removed something. And the platform's own application.

use serde_json::json;
use stories::PASSWORD;

use super::{Pipeline, SHOP, SHOP_SECRET, embedded};

const MAPPING: &str = include_str!("mapping.toml");

const BILLING: &str = "[service_accounts.billing]\nsecret = { env = 'SHOP_SECRET' }\n\
    [service_accounts.billing.memberships.acme]\nroles = ['user']\naccess.shop.roles = ['seller']\n";

/// Adds lines to a table of a file.
fn with(file: &str, table: &str, lines: &str) -> String {
    file.replace(&format!("[{table}]\n"), &format!("[{table}]\n{lines}\n"))
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_changed_secret_is_noted_and_a_raised_version_rotates_to_it() {
    const SECRETS: [&str; 3] = [
        SHOP_SECRET.1,
        "secret-of-the-second-version-0123456789",
        "secret-of-the-third-version-0123456789",
    ];
    let platform = embedded().await;
    let file = with(
        &[MAPPING, BILLING].concat(),
        "applications.shop",
        "client_secret = { env = 'SHOP_SECRET' }",
    );
    let version = |number: u8, overlap: &str| {
        let line = format!("secret_version = {number}");
        let lines = format!("{line}\nsecret_overlap = '{overlap}'");
        let file = with(&with(&file, "directories.staff", &line), "applications.shop", &lines);
        with(&file, "service_accounts.billing", &lines)
    };
    let statuses = async || {
        let mut all = Vec::new();
        for secret in SECRETS {
            let body = json!({ "name": "billing", "secret": secret });
            all.push(platform.anonymous().post("/api/service-accounts/token", &body).await.status);
        }
        all
    };
    let mut pipeline = Pipeline::new(&platform, &version(1, "31d"));
    assert!(
        pipeline.expect(1, &[]).await.contains("billing.secret_overlap: expected 0 to 30 days")
    );
    pipeline.write(&version(1, "1h"));
    pipeline.expect(0, &[]).await;

    pipeline.variables.push((SHOP_SECRET.0, SECRETS[1].to_owned()));
    let plan = pipeline.expect(0, &[]).await;
    assert_eq!(plan.matches("raise secret_version above 1").count(), 3, "{plan}");
    assert!(plan.contains("is not in force. See the notes above.\nPlan: "), "{plan}");
    pipeline.write(&version(2, "1h"));
    assert!(pipeline.expect(3, &["--dry-run"]).await.contains("secret_version: 1 -> 2"));
    assert_eq!(statuses().await, [200, 401, 401]);
    pipeline.expect(0, &[]).await;
    assert_eq!(statuses().await, [200, 200, 401]);

    pipeline.variables.push((SHOP_SECRET.0, SECRETS[2].to_owned()));
    pipeline.write(&version(3, "0s"));
    pipeline.expect(0, &[]).await;
    assert_eq!(statuses().await, [401, 401, 200]);
    let plan = pipeline.expect(0, &["--dry-run"]).await;
    assert!(!plan.contains("note:"), "{plan}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_tenant_stops_no_run_by_removing_or_archiving() {
    let platform = embedded().await;
    let owner = platform.owner().await;
    let lines = format!("client_id = '{SHOP}'\nprotected = true");
    let file = with(&[MAPPING, BILLING].concat(), "applications.shop", &lines);
    let file = with(&file, "organisations.acme", "protected = true");
    let pipeline = Pipeline::new(&platform, &file);
    let root = pipeline.ids().await["organisations.acme"].clone();
    let tenant = platform.member(&owner, &root, "ada@example.com", "owner").await;
    let shop = format!("/api/applications/{SHOP}");
    let acme = format!("/api/organisations/{root}");
    let archived = json!({ "archived": true });
    assert_eq!(tenant.delete(&shop).await.reason(), "RESOURCE_PROTECTED");
    assert_eq!(tenant.patch(&acme, &archived).await.reason(), "RESOURCE_PROTECTED");
    let browser = platform.anonymous();
    let cookie = browser.sign_in_at_the_page("ada@example.com", PASSWORD).await;
    for (place, button) in [(String::new(), "archive"), (format!("/applications/{SHOP}"), "remove")]
    {
        let page = browser
            .open_with_cookie(&format!("/organisations/{root}{place}/settings"), &cookie)
            .await;
        assert!(
            page.contains("is protected.") && !page.contains(&format!("value=\"{button}\"")),
            "{page}"
        );
    }

    let file = file.replace("protected = true", "protected = false");
    pipeline.write(&file);
    assert!(pipeline.expect(0, &[]).await.contains("protected: true -> false"));
    tenant.delete(&shop).await.expect(204);
    pipeline.write(&file.replace("\"Wiki\"", "\"Handbook\""));
    assert!(pipeline.expect(1, &[]).await.contains("with --keep-going"));
    let plan = pipeline.expect(0, &["--keep-going"]).await;
    assert!(plan.contains("warning: applications.shop is skipped: its client_id"), "{plan}");
    assert!(plan.contains("1 to change, 4 unchanged, 4 skipped."), "{plan}");

    tenant.patch(&acme, &archived).await.expect(200);
    pipeline.write(&format!("{file}[organisations.other]\ndisplay_name = 'Other'"));
    let plan = pipeline.expect(0, &["--keep-going"]).await;
    assert!(
        plan.contains("1 to create, 0 to adopt, 0 to change, 2 unchanged, 7 skipped."),
        "{plan}"
    );
    pipeline.expect(0, &["--keep-going", "--dry-run"]).await;
    pipeline.write(&format!("{file}[organisations.other]\ndisplay_name = ''"));
    pipeline.expect(1, &["--keep-going"]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_removed_default_application_skips_only_its_organisation() {
    let file = format!(
        "[organisations.acme]\ndisplay_name = 'Acme'\ninvitation_policy.default_application = 'shop'\n\
        [applications.shop]\ndisplay_name = 'Shop'\norganisation = 'acme'\nclient_id = '{SHOP}'\n"
    );
    let platform = embedded().await;
    let pipeline = Pipeline::new(&platform, &file);
    pipeline.expect(0, &[]).await;
    pipeline.expect(0, &["--dry-run"]).await;
    platform.owner().await.delete(&format!("/api/applications/{SHOP}")).await.expect(204);
    pipeline
        .write(&format!("{file}[organisations.office]\ndisplay_name = 'Office'\nparent = 'acme'"));
    let plan = pipeline.expect(0, &["--keep-going"]).await;
    assert!(
        plan.contains("1 to create, 0 to adopt, 0 to change, 0 unchanged, 2 skipped."),
        "{plan}"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_deleted_role_or_a_move_stops_no_run_and_no_rotation() {
    const TREE: &str = "[organisations.acme]\ndisplay_name = 'Acme'\n\
        [organisations.office]\ndisplay_name = 'Office'\nparent = 'acme'\n\
        [applications.shop]\ndisplay_name = 'Shop'\norganisation = 'acme'\n\
        [applications.shop.roles.seller]\npermissions = ['orders.read']\n\
        [applications.wiki]\ndisplay_name = 'Wiki'\norganisation = 'office'\n\
        client_secret = { env = 'SHOP_SECRET' }\n";
    const CLERK: &str = "[organisations.acme.roles.clerk]\npermissions = ['organisations.read']";
    let platform = embedded().await;
    let owner = platform.owner().await;
    let file = [TREE, BILLING].concat().replace("['user']", "['clerk']");
    let mut pipeline = Pipeline::new(&platform, &file);
    assert!(pipeline.expect(1, &["--keep-going"]).await.contains("the role clerk"));
    pipeline.write(&[TREE, CLERK].concat());
    let ids = pipeline.ids().await;

    owner
        .delete(&format!("/api/roles/{}", ids["organisations.acme.roles.clerk"]))
        .await
        .expect(204);
    let other = owner.create_organisation("Other", None).await;
    let office = format!("/api/organisations/{}", ids["organisations.office"]);
    let preview =
        owner.get(&format!("{office}/move-preview?new_parent_id={other}")).await.expect(200);
    let target = json!({ "new_parent_id": other, "etag": preview["etag"] });
    owner.post(&format!("{office}/move"), &target).await.expect(200);
    pipeline.write(&file);
    pipeline.variables.push((SHOP_SECRET.0, format!("{}-new", SHOP_SECRET.1)));
    pipeline.expect(1, &[]).await;
    let plan = pipeline.expect(0, &["--keep-going"]).await;
    for text in ["skipped: the role clerk", "another parent", "not in force", "4 skipped."] {
        assert!(plan.contains(text), "{plan}");
    }

    owner.patch(&office, &json!({ "archived": true })).await.expect(200);
    pipeline.write(&with(&file, "applications.wiki", "secret_version = 1"));
    assert!(pipeline.expect(0, &["--keep-going"]).await.contains("secret_version: 0 -> 1"));
    let plan = pipeline.expect(0, &["--keep-going", "--dry-run"]).await;
    assert!(!plan.contains("not in force"), "{plan}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_suspended_root_that_lacks_something_stops_no_run() {
    let platform = embedded().await;
    let owner = platform.owner().await;
    let as_admin = BILLING.replace("['user']", "['admin']");
    let pipeline = Pipeline::new(&platform, &[MAPPING, &as_admin].concat());
    let ids = pipeline.ids().await;
    let acme = format!("/api/organisations/{}", ids["organisations.acme"]);
    let member = format!("{acme}/members/{}", ids["service_accounts.billing"]);
    let warning = "service_accounts.billing.memberships.acme is skipped: its root is suspended";
    owner.post(&format!("{acme}/suspend"), &json!({})).await.expect(200);
    let file = [MAPPING, BILLING].concat();
    let file = file.replace("\"Wiki\"", "\"Handbook\"").replace("[\"orders.read\"]", "[]");
    pipeline.write(&file);
    let plan = pipeline.expect(0, &["--keep-going"]).await;
    assert!(plan.contains("3 to change") && !plan.contains("skipped"), "{plan}");
    assert_eq!(owner.get(&member).await.expect(200)["roles"], json!(["user"]));

    // A promotion is refused. It stops only a run without the option.
    pipeline.write(&file.replace(BILLING, &as_admin));
    pipeline.expect(1, &[]).await;
    let plan = pipeline.expect(0, &["--keep-going"]).await;
    assert!(plan.contains(warning), "{plan}");
    assert_eq!(owner.get(&member).await.expect(200)["roles"], json!(["user"]));

    owner.delete(&member).await.expect(204);
    pipeline.write(&format!("{file}[organisations.other]\ndisplay_name = 'Other'"));
    let plan = pipeline.expect(0, &["--keep-going"]).await;
    assert!(plan.contains(warning), "{plan}");
    assert!(plan.contains("1 to create"), "{plan}");

    owner.post(&format!("{acme}/resume"), &json!({})).await.expect(200);
    assert!(pipeline.expect(0, &["--keep-going"]).await.contains("2 to create"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn mappings_and_service_accounts_name_a_platform_application() {
    let platform = embedded().await;
    let shared = "shop]\norganisation = 'platform'\nfor_organisations_below = true";
    let file = MAPPING.replace("shop]\norganisation = \"acme\"", shared);
    let staff = "[service_accounts.billing.memberships.platform]\nroles = ['admin']\naccess.shop.roles = ['seller']";
    let pipeline = Pipeline::new(&platform, &format!("{file}{BILLING}{staff}"));

    let ids = pipeline.ids().await;

    pipeline.expect(0, &["--dry-run"]).await;
    let path = format!("/api/applications/{}", ids["applications.shop"]);
    let shop = platform.owner().await.get(&path).await.expect(200);
    assert_eq!(shop["organisation_id"], kernel::Uuid::nil().to_string());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_pruned_invitation_is_not_made_again() {
    use sea_orm::ConnectionTrait as _;
    let platform = embedded().await;
    let pipeline = Pipeline::new(&platform, super::FILE);
    pipeline.expect(0, &[]).await;
    let url = db::DatabaseUrl::parse(&platform.data_url()).unwrap();
    let database = db::Database::connect(&url, "organisation", 1).await.unwrap();
    database.write().execute_unprepared("DELETE FROM invitations").await.unwrap();
    let plan = pipeline.expect(0, &[]).await;
    assert!(plan.contains("was pruned") && plan.contains("Plan: 0 to create"), "{plan}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_deleted_root_is_not_created_again() {
    let mut settings = service::RawSettings::default();
    settings.set("provisioning_secret", super::PROVISIONING.1);
    let clock = stories::running_clock();
    let platform = stories::Platform::embedded(settings, Some(clock.clone())).await;
    let file =
        with(&[MAPPING, BILLING].concat(), "service_accounts.billing", "organisation = 'acme'");
    let pipeline = Pipeline::new(&platform, &file);
    let acme = format!("/api/organisations/{}", pipeline.ids().await["organisations.acme"]);
    let owner = platform.owner().await;
    owner.patch(&acme, &json!({ "archived": true })).await.expect(200);
    let preview = owner.get(&format!("{acme}/deletion-preview")).await.expect(200);
    assert_eq!(preview["directories"][0]["display_name"], "Staff");
    let deletion = format!("{acme}/deletion");
    let body = json!({ "display_name": "Acme", "etag": preview["etag"] });
    owner.post(&deletion, &body).await.expect(201);
    clock.advance(kernel::Duration::days(7));
    let owner = platform.owner().await;
    testkit::eventually("the deletion is done", async || {
        (owner.get(&deletion).await.expect(200)["status"] == "done").then_some(())
    })
    .await;

    assert!(pipeline.expect(1, &[]).await.contains("it was deleted with its root"));
    let plan = pipeline.expect(0, &["--keep-going"]).await;
    assert!(plan.contains("service_accounts.billing is skipped"), "{plan}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_taken_external_id_stops_no_run() {
    const ROOT: &str = "[organisations.acme]\ndisplay_name = 'Acme'\n";
    const OFFICE: &str = "[organisations.office]\ndisplay_name = 'Office'\nparent = 'acme'\n";
    let platform = embedded().await;
    let owner = platform.owner().await;
    let pipeline = Pipeline::new(&platform, ROOT);
    let root = pipeline.ids().await["organisations.acme"].clone();
    let body = json!({ "display_name": "Shop", "parent_id": root, "external_id": "7" });
    owner.post("/api/organisations", &body).await.expect(201);

    // The office is new in the first round, and exists in the second.
    for _ in 0..2 {
        pipeline.write(&format!("{ROOT}{OFFICE}external_id = '7'"));
        pipeline.expect(1, &[]).await;
        let plan = pipeline.expect(0, &["--keep-going"]).await;
        assert!(plan.contains("organisations.office is skipped: another organisation"), "{plan}");
        pipeline.write(&format!("{ROOT}{OFFICE}external_id = '8'"));
        assert!(!pipeline.expect(0, &["--keep-going"]).await.contains("is skipped"));
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_file_the_api_and_the_page_reserve_roles() {
    let platform = embedded().await;
    let file = "[organisations.acme]\ndisplay_name = 'Acme'\n";
    let pipeline = Pipeline::new(&platform, file);
    let root = &pipeline.ids().await["organisations.acme"];
    pipeline.write(&format!(
        "{file}reserved_roles = ['judge', 'Approver']\n\
        [organisations.acme.roles.judge]\npermissions = ['organisations.read']\n"
    ));
    pipeline.expect(0, &[]).await;
    let again = pipeline.expect(0, &[]).await;
    assert!(again.contains("0 to change"), "{again}");

    let owner = platform.owner().await;
    let tenant = platform.member(&owner, root, "ada@example.com", "owner").await;
    let resource = format!("/api/organisations/{root}");
    let stored = async || tenant.get(&resource).await.expect(200)["reserved_roles"].clone();
    assert_eq!(stored().await, json!(["approver", "judge"]));
    let lifted = json!({ "reserved_roles": [] });
    assert_eq!(tenant.patch(&resource, &lifted).await.reason(), "ROLES_RESERVED");

    let cookie = owner.sign_in_at_the_page("ada@example.com", PASSWORD).await;
    let form = [("email", "bob@example.com"), ("role", "approver")];
    let url = owner.url(&format!("/invite/{root}"));
    let page = owner.submit_with_cookie(&url, &form, &cookie).await.page;
    assert!(page.contains("Only the staff of this platform can grant"), "{page}");
    assert!(!page.contains("value=\"approver\""), "{page}");

    let cookie = owner.sign_in_at_the_page(stories::OWNER, PASSWORD).await;
    let url = owner.url(&format!("/organisations/{root}/settings/reserved-roles"));
    let page = owner.submit_with_cookie(&url, &[("roles", "unknown")], &cookie).await.page;
    assert!(
        page.contains("at most 20 roles") && page.contains("value=\"judge\" checked"),
        "{page}"
    );
    assert_eq!(owner.submit_with_cookie(&url, &[("roles", "admin")], &cookie).await.status, 303);
    assert_eq!(stored().await, json!(["admin"]));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_plan_notes_an_expiring_sso_secret() {
    let platform = embedded().await;
    let file = |date: &str| {
        with(MAPPING, "directories.staff", &format!("client_secret_expires_on = {date}"))
    };
    let pipeline = Pipeline::new(&platform, &file("2020-01-01"));
    let path = format!("/api/directories/{}", pipeline.ids().await["directories.staff"]);
    assert!(pipeline.expect(0, &["--dry-run"]).await.contains("expiry date is 2020-01-01"));
    pipeline.write(&file("'2999-01-01'"));
    assert!(!pipeline.expect(0, &[]).await.contains("renew"));

    let owner = platform.owner().await;
    assert_eq!(owner.get(&path).await.expect(200)["client_secret_expires_on"], "2999-01-01");
    let past = json!({"client_secret_expires_on": "2021-01-01"});
    assert_eq!(owner.patch(&path, &past).await.expect(200)["is_secret_expiring"], true);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_person_gets_several_applications_in_one_organisation() {
    let platform = stories::Platform::up(&[super::PROVISIONING]).await;
    let mut file = format!(
        "[organisations.acme]\ndisplay_name = 'Acme'\n\
         [applications.shop]\norganisation = 'acme'\ndisplay_name = 'Shop'\npublic = true\n\
         [applications.wiki]\norganisation = 'acme'\ndisplay_name = 'Wiki'\npublic = true\n\
         roles.editor = {{}}\n\
         [people.nobody]\norganisation = 'acme'\nemail = ''\naccess.shop.roles = ['user']\n\
         [people.grace]\norganisation = 'acme'\nemail = 'grace@example.com'\npassword = '{PASSWORD}'\n\
         access.shop.roles = ['user']\n"
    );
    Pipeline::new(&platform, &file).ids().await;
    file.push_str("access.wiki.roles = ['editor']\n");
    let pipeline = Pipeline::new(&platform, &file);
    let ids = pipeline.ids().await;
    pipeline.expect(0, &["--dry-run"]).await;
    let owner = platform.owner().await;
    let organisation = &ids["organisations.acme"];
    for (application, role) in [("applications.shop", "user"), ("applications.wiki", "editor")] {
        let path =
            format!("/api/organisations/{organisation}/applications/{}/access", ids[application]);
        let access = &owner.get(&path).await.expect(200)["access"][0];
        assert_eq!([&access["email"], &access["roles"][0]], ["grace@example.com", role]);
    }
}

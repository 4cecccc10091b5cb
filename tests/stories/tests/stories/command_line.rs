//! Administrators and the help desk do their everyday jobs with the program `usher`, without copying IDs.

use serde_json::{Value, json};
use stories::{Client, Crowd, OWNER, PASSWORD, Platform, Process};
use testkit::eventually;

const PLATFORM: &str = "00000000-0000-0000-0000-000000000000";
const MARY: &str = "mary@example.com";

/// The terminal of a signed-in caller.
struct Terminal<'a>(&'a Platform, &'a Client);

impl Terminal<'_> {
    /// Runs `usher`, expects an exit code, and returns the standard output and error. Single quotes join words.
    async fn run(&self, line: &str, code: i32) -> (String, String) {
        let [identity, organisation] = self.0.identity_and_organisation_urls();
        let environment = [
            ("USHER_IDENTITY_URL", identity.as_str()),
            ("USHER_ORGANISATION_URL", &organisation),
            ("USHER_NOTIFICATION_URL", self.0.notification_url()),
            ("USHER_TOKEN", self.1.token()),
        ];
        let mut words = Vec::new();
        for (index, part) in line.split('\'').enumerate() {
            match index % 2 {
                0 => words.extend(part.split_whitespace()),
                _ => words.push(part),
            }
        }
        let output = Process::run(&words, &environment, "").await;
        let stdout = String::from_utf8(output.stdout).expect("text");
        let stderr = String::from_utf8(output.stderr).expect("text");
        println!("$ usher {line}\n{stdout}{stderr}");
        assert_eq!(output.status.code(), Some(code), "{line}");
        (stdout, stderr)
    }

    async fn json(&self, line: &str) -> Value {
        serde_json::from_str(&self.run(&format!("{line} --output json"), 0).await.0).expect("JSON")
    }

    async fn id(&self, line: &str) -> String {
        self.json(line).await["id"].as_str().expect("an ID").to_owned()
    }

    async fn count(&self, line: &str) -> usize {
        self.json(line).await.as_array().expect("a list").len()
    }

    async fn refusal(&self, line: &str) -> String {
        self.run(line, 1).await.1
    }

    /// Creates a trust, and returns the IDs of its two schools.
    async fn create_trust(&self) -> [String; 2] {
        self.id("organisations create 'Northfield Trust' --external-id NT-1").await;
        [
            self.id("organisations create Hillside --parent 'northfield trust'").await,
            self.id("organisations create Oakwood --parent NT-1").await,
        ]
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn attributes_travel_from_a_list_to_the_member_and_the_files() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let usher = Terminal(&platform, &owner);
    let acme = usher.id("organisations create Acme --attribute a=1 --attribute b=2").await;
    let changed = usher.json("organisations update Acme --attribute a=").await;
    assert_eq!(changed["attributes"], json!({ "b": "2" }));

    let list = platform.folder().join("list.csv");
    std::fs::write(&list, format!("Email,School,Room\n{MARY},=Oak,7")).unwrap();
    let options = "--organisation Acme --column attributes.room=Room";
    usher.run(&format!("invitations import '{}' {options}", list.display()), 0).await;
    let browser = platform.anonymous();
    browser.enrol(&platform.link_mailed_to(MARY).await, "Mary", PASSWORD).await;
    let member =
        usher.json(&format!("members update {MARY} --organisation Acme --attribute desk=3")).await;
    let expected = json!({ "desk": "3", "institution": "=Oak", "room": "7" });
    assert_eq!(member["attributes"], expected);

    let cookie = browser.sign_in_at_the_page(OWNER, PASSWORD).await;
    let file =
        browser.open_with_cookie(&format!("/organisations/{acme}/members.csv"), &cookie).await;
    assert!(file.contains(",'=Oak,\"desk = 3\nroom = 7\""), "{file}");
    let mary = browser.sign_in(MARY, PASSWORD).await;
    let download = mary.get("/api/me/data").await.expect(200);
    assert_eq!(download["memberships"][0]["attributes"], expected);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn the_reach_of_a_role_is_noted() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let usher = Terminal(&platform, &owner);
    let trust = owner.create_organisation("Trust", None).await;
    owner.create_organisation("Hillside", Some(&trust)).await;
    platform.member(&owner, &trust, MARY, "user").await;
    let payroll = usher.id("applications create --organisation Trust --name Payroll").await;
    for (key, applies_below) in [("clerk", false), ("head", true)] {
        let role = json!({ "key": key, "applies_below": applies_below });
        owner.post(&format!("/api/applications/{payroll}/roles"), &role).await.expect(201);
        let grant = "applications grant --application Payroll --organisation Trust";
        let (_, note) = usher.run(&format!("{grant} --user {MARY} --role {key}"), 0).await;
        assert_eq!(note.contains("also applies in all sub-organisations"), applies_below);
        let (list, note) =
            usher.run("applications access Payroll --organisation Hillside", 0).await;
        assert_eq!(note.contains("above may also have access"), applies_below);
        assert!(!list.contains(MARY));
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_ambiguous_name_lists_the_candidates_and_changes_nothing() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let usher = Terminal(&platform, &owner);
    let [hillside, _] = usher.create_trust().await;
    let refusal = usher.refusal("organisations archive Oak").await;
    assert!(refusal.contains("Northfield Trust / Oakwood"));
    let other = usher.id("organisations create Southfield --external-id Hillside").await;
    let refusal = usher.refusal("organisations archive Hillside").await;
    assert!(refusal.contains(&hillside) && refusal.contains(&other));
    assert_eq!(usher.count("organisations list").await, 4);

    let first = usher.id("applications create --organisation NT-1 --name Payroll").await;
    let second = usher.id("applications create --organisation Southfield --name Payroll").await;
    let refusal = usher.refusal("applications remove Payroll").await;
    assert!(refusal.contains("Payroll  Southfield"));
    assert!(refusal.contains(&first) && refusal.contains(&second));

    // Another tenant's names neither show nor get in the way.
    let head = platform.member(&owner, &hillside, "head@example.com", "admin").await;
    let head = Terminal(&platform, &head);
    assert_eq!(head.id("organisations show Hillside").await, hillside);
    assert_eq!(head.id("applications show Payroll").await, first);
    assert!(!head.refusal("organisations show Southfield").await.contains(&other));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn every_command_takes_names_and_addresses() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let usher = Terminal(&platform, &owner);
    let [hillside, oakwood] = usher.create_trust().await;
    platform.member(&owner, &hillside, MARY, "user").await;
    let api = usher.id("applications create --organisation NT-1 --name 'Payroll API'").await;
    let shop = usher
        .id("applications create --organisation NT-1 --name Shop --client-id urn:till.web")
        .await;
    assert_eq!(usher.id("applications show urn:till.web").await, shop);
    let create = "applications create --organisation NT-1 --redirect-url https://example.com/in --name Payroll";
    let created = usher.json(&format!("{create} --api-application 'Payroll API'")).await;
    assert_eq!(created["api_application_id"], api);
    let member = "--application payroll --organisation Hillside --user Mary@Example.com";
    usher.run(&format!("applications grant {member}"), 0).await;
    let access = "applications access Payroll --organisation NT-1 --recursive";
    assert_eq!(usher.json(access).await[0]["email"], MARY);
    usher.run(&format!("applications withdraw {member}"), 0).await;
    assert_eq!(usher.count(access).await, 0);
    for line in [
        "applications list --organisation Hillside",
        "applications update Payroll --api-application=",
        "applications rotate-secret Payroll",
        "applications rotate-callback-secret Payroll",
        "applications remove 'Payroll API'",
        "audit list --organisation Hillside --actor mary@example.com",
        "audit export --organisation Hillside --actor owner@example.com",
        "deliveries list --organisation Hillside",
        "senders set --organisation Hillside --name Office",
        "templates list --organisation Hillside --application Payroll",
        "templates preview invitation-new-user --organisation Hillside --application Payroll",
    ] {
        usher.run(line, 0).await;
    }

    let invite = "invitations create tom@example.com --application Payroll --organisation";
    let first = usher.id(&format!("{invite} Hillside")).await;
    let second = usher.id(&format!("{invite} Oakwood")).await;
    usher.run("invitations revoke tom@example.com", 2).await;
    let refusal = usher.refusal("invitations revoke tom@example.com --organisation NT-1").await;
    assert!(refusal.contains(&first) && refusal.contains(&second));
    assert_eq!(usher.id("invitations revoke tom@example.com --organisation Oakwood").await, second);
    let resent = usher.json("invitations resend tom@example.com --organisation NT-1").await;
    assert_eq!((&resent["id"], &resent["issue"]), (&json!(first), &json!(2)));
    let hal = platform.member(&owner, PLATFORM, "hal@example.com", "helpdesk").await;
    let again = Terminal(&platform, &hal).json(&format!("invitations resend {first}")).await;
    assert_eq!((&again["inviter_id"], &again["issue"]), (&resent["inviter_id"], &json!(3)));
    let (log, _) = usher
        .run("audit list --organisation Hillside --actor hal@example.com --output json", 0)
        .await;
    assert!(!log.contains("PERMISSION_MISSING"));
    usher.id("invitations correct-email tom@example.com tim@example.com --organisation NT-1").await;
    assert_eq!(owner.state_of(&first).await, "revoked");

    usher.id("organisations update Oakwood --name Elmwood --external-id 7").await;
    assert_eq!(usher.id("organisations archive 7").await, oakwood);
    assert_eq!(usher.count("organisations list --parent NT-1").await, 1);
    assert_eq!(usher.count("organisations list --include-archived --query elm").await, 1);
    assert_eq!(usher.json("organisations restore Elmwood").await["archived"], false);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn an_import_takes_an_application_for_rows_that_name_none() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let usher = Terminal(&platform, &owner);
    let [hillside, _] = usher.create_trust().await;
    let create = "applications create --organisation NT-1 --redirect-url https://example.com/in";
    let marks = usher.id(&format!("{create} --name Marks --default-role teacher")).await;
    let payroll = usher.id(&format!("{create} --name Payroll")).await;
    let head = platform.member(&owner, &hillside, "head@example.com", "admin").await;
    let head = Terminal(&platform, &head);
    let file = platform.folder().join("people.csv");
    let rows = format!("a@example.com,,\nb@example.com,teacher,\nc@example.com,,{payroll}\n");
    std::fs::write(&file, format!("email,role,application_id\n{rows}")).expect("a file");
    let import = format!("invitations import '{}' --organisation Hillside", file.display());
    head.refusal(&format!("{import} --application Mark")).await;
    head.run(&format!("{import} --application Marks --application-role teacher"), 0).await;
    let teacher = json!([marks, ["teacher"]]);
    for (name, expected) in [("a", &teacher), ("b", &teacher), ("c", &json!([payroll, []]))] {
        let found =
            head.json(&format!("invitations list --organisation Hillside --query {name}@")).await;
        assert_eq!(&json!([found[0]["application_id"], found[0]["application_roles"]]), expected);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_leaver_is_removed_everywhere_and_her_invitations_are_kept() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let usher = Terminal(&platform, &owner);
    let [hillside, oakwood] = usher.create_trust().await;
    let mary = platform.member(&owner, &oakwood, MARY, "user").await;
    let at_hillside = |verb: &str| format!("members {verb} {MARY} --organisation Hillside");
    usher.run(&format!("members move {MARY} --organisation Oakwood --to Hillside"), 0).await;
    assert_eq!(usher.count("members list --organisation Oakwood").await, 0);
    usher.run(&at_hillside("update"), 2).await;
    let ending =
        usher.json(&at_hillside("update --role admin --expires-at 2030-01-01T00:00:00Z")).await;
    assert_eq!(ending["expires_at"], "2030-01-01T00:00:00Z");
    assert_eq!(usher.json(&at_hillside("update --no-expiry")).await["expires_at"], "");
    for (verb, suspended) in [("suspend", 1), ("resume", 0)] {
        assert!(usher.run(&at_hillside(verb), 0).await.0.contains("Hillside"));
        assert_eq!(usher.count("members list --query mary@ --state suspended").await, suspended);
    }
    usher.run(&format!("members add {MARY} --organisation Oakwood"), 0).await;
    mary.invite(&hillside, "tom@example.com", "user").await;
    let deputy = mary.invite(&hillside, "deputy@example.com", "admin").await;
    mary.invite(&hillside, "private@example.com", "admin").await;
    let link = platform.link_mailed_to("tom@example.com").await;

    usher.id("invitations create eve@example.com --organisation Hillside").await;
    let printed =
        usher.run("members remove eve@example.com --organisation NT-1 --recursive", 0).await.0;
    assert!(printed.contains("invitations revoked: 1"), "{printed}");
    let refusal =
        usher.refusal("members move tom@example.com --organisation Hillside --to Oakwood").await;
    assert!(refusal.contains("usher invitations create"));

    // Neither an unset variable nor the start of an address names anybody.
    Terminal(&platform, &mary).refusal("members remove '' --organisation Hillside").await;
    usher.refusal("members remove mary@example.co --organisation Hillside").await;
    let (printed, warnings) = usher.run(&at_hillside("remove"), 0).await;
    assert!(printed.contains("Oakwood       still a member"));
    assert!(warnings.contains("--recursive") && warnings.contains("no longer be accepted: 3"));
    assert!(usher.run(&at_hillside("remove"), 0).await.0.contains("not a member"));
    assert_eq!(usher.json(&at_hillside("restore")).await["roles"], json!(["admin"]));

    let remove = format!("members remove {MARY} --organisation NT-1 --recursive");
    usher.id("organisations archive Oakwood").await;
    usher.run(&remove, 0).await;
    usher.id("organisations restore Oakwood").await;
    assert_eq!(usher.count("members list --query mary@").await, 0);

    assert!(usher.run("invitations list --organisation Hillside", 0).await.1.contains("take-over"));
    let take_over = "invitations take-over --organisation NT-1 --recursive";
    let (printed, warnings) = usher.run(&format!("{take_over} --include {deputy}"), 0).await;
    assert!(printed.contains("taken over: 2"), "{printed}");
    assert!(warnings.contains("private@") && !warnings.contains("deputy@"), "{warnings}");
    let (printed, warnings) = usher.run(take_over, 0).await;
    assert!(printed.contains("taken over: 0") && warnings.contains("private@"), "{warnings}");
    assert_eq!(platform.anonymous().enrol(&link, "Tom Jones", PASSWORD).await.0, 200);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_request_is_decided_by_its_address_only_if_it_is_the_only_one() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let usher = Terminal(&platform, &owner);
    let [hillside, _] = usher.create_trust().await;
    let mary = platform.member(&owner, &hillside, MARY, "user").await;
    for role in ["admin", "approver"] {
        let request = json!({ "organisation_id": hillside, "role": role });
        mary.post("/api/access-requests", &request).await.expect(201);
    }
    let approve = format!("requests approve {MARY}");
    assert!(usher.refusal(&approve).await.contains("approver at Hillside"));
    let pending = usher.json("requests list --organisation NT-1").await;
    let first = pending[0]["id"].as_str().expect("an ID");
    usher.run(&format!("requests reject {first} --reason 'Too much'"), 0).await;
    usher.run(&approve, 0).await;
    assert_eq!(usher.count("requests list").await, 0);
    assert_eq!(usher.json("requests list --state rejected").await[0]["id"], first);
    assert_eq!(usher.count("members list --organisation Hillside --role approver").await, 1);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn explain_names_each_obstacle_until_a_command_clears_it() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let usher = Terminal(&platform, &owner);
    let [hillside, _] = usher.create_trust().await;
    let create = "applications create --organisation @platform --name Payroll";
    usher.id(&format!("{create} --for-organisations-below true")).await;
    platform.member(&owner, &hillside, MARY, "user").await;
    let head = platform.member(&owner, &hillside, "head@example.com", "admin").await;
    let head = Terminal(&platform, &head);
    let desk = platform.member(&owner, &hillside, "desk@example.com", "user").await;
    let desk = Terminal(&platform, &desk);
    usher.run("members add desk@example.com --organisation @platform --role helpdesk", 0).await;
    let explain = format!("explain {MARY} --application Payroll");
    let says = async |text: &str| {
        eventually(text, async || desk.run(&explain, 0).await.0.contains(text).then_some(())).await;
    };
    assert!(desk.run("explain nobody@example.com", 0).await.0.contains("no_account"));
    says("is blocked").await;
    assert_eq!(desk.json(&explain).await["diagnoses"][0]["is_blocking"], true);
    head.run(
        &format!("applications grant --application Payroll --organisation Hillside --user {MARY}"),
        0,
    )
    .await;
    says("can sign in to the application").await;

    for _ in 0..11 {
        platform.anonymous().try_sign_in(MARY, "not her password at all").await;
    }
    says("locked_by_passwords").await;
    says("  locked until  ").await;
    assert!(head.refusal(&explain).await.contains("--organisation"));
    let (partial, _) = head.run(&format!("{explain} --organisation Hillside"), 0).await;
    assert!(partial.contains("blocked"));
    assert!(head.refusal(&format!("users unlock {MARY}")).await.contains("users.support"));
    desk.run(&format!("users unlock {MARY}"), 0).await;
    platform.anonymous().sign_in(MARY, PASSWORD).await;

    desk.refusal(&format!("users suspend {MARY}")).await;
    let robot = owner.with_token(&platform.service_token("leavers", &["users.suspend"]).await);
    Terminal(&platform, &robot).run(&format!("users suspend {MARY}"), 0).await;
    says("suspended").await;
    assert_eq!(desk.json("users find Lovelace --state suspended").await[0]["email"], MARY);
    usher.run(&format!("users resume {MARY}"), 0).await;
    says("can sign in to the application").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_list_that_stops_says_so_and_all_shows_the_rest() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let usher = Terminal(&platform, &owner);
    let [hillside, _] = usher.create_trust().await;
    for name in ["a", "b"] {
        let member =
            platform.member(&owner, &hillside, &format!("{name}@example.com"), "user").await;
        let request = json!({ "organisation_id": hillside, "role": "approver" });
        member.post("/api/access-requests", &request).await.expect(201);
        usher.id(&format!("applications create --organisation NT-1 --name {name}")).await;
        let grant = "applications grant --application a --organisation Hillside";
        usher.run(&format!("{grant} --user {name}@example.com"), 0).await;
        usher.run(&format!("suppressions add {name}@example.org"), 0).await;
    }
    for list in [
        "applications access a --organisation Hillside",
        "applications list --organisation Hillside",
        "audit list",
        "deliveries list",
        "members list --organisation Hillside",
        "organisations list",
        "requests list",
        "suppressions list",
        "users find",
    ] {
        let (table, notice) = usher.run(&format!("{list} --limit 1"), 0).await;
        assert!(table.lines().count() == 2 && notice.contains("--all"));
        let (table, notice) = usher.run(&format!("{list} --all"), 0).await;
        assert!(table.lines().count() > 2 && notice.is_empty());
    }
    usher.run("dead-letters list --all", 0).await;
    usher.run("outbox status --all", 0).await;

    Crowd::new(&platform, "crowd", 101).await.import().await;
    let list = "invitations list --organisation crowd";
    assert_eq!(usher.count(list).await, 50);
    for (option, rows) in [("", 50), ("--limit 100", 100), ("--limit 101", 101), ("--all", 101)] {
        let (table, notice) = usher.run(&format!("{list} {option}"), 0).await;
        assert_eq!((table.lines().count() - 1, notice.is_empty()), (rows, rows == 101));
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_root_is_deleted_only_with_its_name() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let usher = Terminal(&platform, &owner);
    let root = owner.create_organisation("Acme", None).await;
    platform.member(&owner, &root, MARY, "user").await;
    usher.id("organisations archive Acme").await;
    assert!(usher.run("organisations delete Acme", 0).await.0.contains(MARY));
    usher.refusal("organisations delete Acme --confirm Other").await;
    usher.refusal("organisations show-deletion Acme").await;
    usher.run("organisations delete Acme --confirm Acme", 0).await;
    let deletion = usher.json("organisations show-deletion Acme").await;
    assert!(deletion["status"] == "scheduled" && deletion["erase_accounts"] == false);
    usher.run("organisations cancel-deletion Acme", 0).await;
    usher.id("organisations restore Acme").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn only_the_platforms_staff_erase_people_by_address_or_id() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let usher = Terminal(&platform, &owner);
    let root = owner.create_organisation("ABC", None).await;
    let mary = platform.member(&owner, &root, MARY, "admin").await;
    owner.invite(&root, "eve@example.com", "user").await;
    let eve = json!({"email": "eve@example.com"});
    assert_eq!(mary.post("/api/users/erase-invitee", &eve).await.reason(), "PERMISSION_MISSING");
    assert!(usher.refusal("users erase eve@example.com").await.contains("--yes"));
    usher.run("users erase eve@example.com --yes", 0).await;
    owner.post("/api/users/erase-invitee", &eve).await.expect(204);

    let browser = platform.anonymous();
    let cookie = browser.sign_in_at_the_page(stories::OWNER, PASSWORD).await;
    let search = "/platform/users?query=eve%40example.com";
    assert!(browser.open_with_cookie(search, &cookie).await.contains("erase-invitee"));
    let form = [("action", "erase-invitee")];
    let page = browser.submit_with_cookie(&browser.url(search), &form, &cookie).await.page;
    assert!(page.contains("The data is being deleted."), "{page}");

    assert!(usher.refusal(&format!("users erase {MARY} --yes")).await.contains("by its ID"));
    let id = mary.get("/api/me").await.expect(200)["id"].clone();
    usher.run(&format!("users erase {} --yes", id.as_str().expect("an ID")), 0).await;
    assert_eq!(usher.json(&format!("users find {MARY}")).await, json!([]));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_billing_scope_suspends_a_root_and_sets_its_plan() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("Acme", None).await;
    let token = platform.service_token("billing", &["organisations.billing"]).await;
    let billing = owner.with_token(&token);
    let usher = Terminal(&platform, &billing);
    usher.id(&format!("organisations update {root} --attribute platform.plan=free")).await;
    let (table, _) = usher.run(&format!("organisations suspend {root} --message Unpaid"), 0).await;
    assert!(table.contains("suspended"));

    let stored = owner.get(&format!("/api/organisations/{root}")).await.expect(200);
    assert_eq!(stored["suspension_message"], "Unpaid");
    assert_eq!(stored["attributes"], json!({ "platform.plan": "free" }));
    assert_eq!(usher.json(&format!("organisations resume {root}")).await["suspended"], false);
}

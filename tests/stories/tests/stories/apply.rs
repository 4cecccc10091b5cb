//! `usher apply`, as a pipeline and as a developer use it.

mod apis;
mod attributes;
mod bookings;
mod client_id;
mod saml;
mod social_providers;
mod workloads;

mod later_runs;

use std::{collections::BTreeMap, fs, io::ErrorKind, net::TcpListener, path::Path};

use api::identity::v1::{RotateScimTokenRequest, scim_service_client::ScimServiceClient};
use serde_json::{Value, json};
use stories::{Client, OWNER, PASSWORD, Platform, Process, ScimClient};
use tempfile::TempDir;
use testkit::{eventually, size, with_token};

const FILE: &str = include_str!("apply/platform.toml");
const SHOP: &str = "5b0c6f0e-8d0a-4d0f-9a53-0e7c1c1f6a01";
pub const PROVISIONING: (&str, &str) =
    ("USHER_PROVISIONING_SECRET", "secret-of-the-provisioning-account");
pub const SHOP_SECRET: (&str, &str) = ("SHOP_SECRET", "secret-of-the-shop-0123456789abcdef");
pub const BILLING_SECRET: &str = "secret-of-the-billing-service-0123456789";

/// A folder with a file and what it names, and the variables of a pipeline.
pub struct Pipeline {
    folder: TempDir,
    variables: Vec<(&'static str, String)>,
}

impl Pipeline {
    pub fn new(platform: &Platform, file: &str) -> Self {
        Self::at(platform.identity_and_organisation_urls(), file)
    }

    fn at([identity, organisation]: [String; 2], file: &str) -> Self {
        let folder = tempfile::tempdir().unwrap();
        fs::write(folder.path().join("logo.png"), include_bytes!("../browser/logo.png")).unwrap();
        fs::write(folder.path().join("billing.secret"), format!("{BILLING_SECRET}\n")).unwrap();
        let mut variables =
            vec![("USHER_IDENTITY_URL", identity), ("USHER_ORGANISATION_URL", organisation)];
        variables.extend([PROVISIONING, SHOP_SECRET].map(|(name, value)| (name, value.to_owned())));
        let pipeline = Self { folder, variables };
        pipeline.write(file);
        pipeline
    }

    fn write(&self, file: &str) {
        fs::write(self.folder.path().join("platform.toml"), file).unwrap();
    }

    fn start(&self, name: &str, options: &[&str]) -> Process {
        let variables: Vec<_> =
            self.variables.iter().map(|(name, it)| (*name, it.as_str())).collect();
        Process::start(
            self.folder.path(),
            name,
            &[&["apply", "platform.toml"], options].concat(),
            &variables,
        )
    }

    /// Runs the command, and returns all that it prints. It must end with this code, and print no secret.
    async fn expect(&self, code: i32, options: &[&str]) -> String {
        let mut process = self.start("apply", options);
        let status = process.exit().await;
        let output = process.stdout() + &process.stderr();
        assert_eq!(status.code(), Some(code), "{output}");
        assert!(!output.contains("secret-of-the"), "{output}");
        output
    }

    /// Applies the file, and returns the identifiers by name.
    pub async fn ids(&self) -> BTreeMap<String, String> {
        let plan: Value =
            serde_json::from_str(&self.expect(0, &["--output", "json"]).await).unwrap();
        let id =
            |it: &Value| Some((it["name"].as_str()?.to_owned(), it["id"].as_str()?.to_owned()));
        plan["resources"].as_array().unwrap().iter().filter_map(id).collect()
    }
}

async fn embedded() -> Platform {
    let mut settings = service::RawSettings::default();
    settings.set("provisioning_secret", PROVISIONING.1);
    Platform::embedded(settings, None).await
}

/// Returns the actions in the audit log, sorted, without that of the platform owner's membership.
async fn actions(owner: &Client) -> Vec<String> {
    let log = owner.get("/api/audit-records?page_size=100").await.expect(200);
    let records = log["records"].as_array().unwrap().iter();
    let records = records
        .filter(|it| it["details"] != serde_json::json!(["roles=owner", "added_roles=owner"]));
    let mut actions: Vec<_> = records.map(|it| it["action"].as_str().unwrap().to_owned()).collect();
    actions.sort();
    actions
}

/// Waits until the audit log has what one run of [`FILE`] does, and checks that it has no more.
async fn expect_one_run(owner: &Client) {
    let expected = "applications.create applications.create applications.grant_access applications.update \
        directories.create invitations.create members.create organisations.create organisations.create \
        organisations.update organisations.update organisations.update organisations.update roles.create \
        roles.create roles.update service_accounts.create";
    let found = eventually("the events of the identity service arrive", async || {
        let found = actions(owner).await.join(" ");
        (found.contains("directories") && found.contains("service_accounts")).then_some(found)
    });
    assert_eq!(found.await, expected);
}

/// Signs a person in to the shop with this client secret. Returns the status and the response of the token endpoint.
async fn sign_in_to_shop(platform: &Platform, email: &str, secret: &str) -> (u16, Value) {
    let person = platform.anonymous();
    let cookie = person.sign_in_at_the_page(email, PASSWORD).await;
    let client = [("client_id", SHOP), ("redirect_uri", "https://shop.example/back")];
    let request = [
        ("response_type", "code"),
        ("response_mode", "form_post"),
        ("scope", "openid"),
        ("confirmed", "yes"),
    ];
    let url = person.url("/oauth2/authorize");
    let page =
        person.submit_with_cookie(&url, &[&client[..], &request].concat(), &cookie).await.page;
    let code = page.split("name=\"code\" value=\"").nth(1).and_then(|it| it.split('"').next());
    let exchange = [
        ("grant_type", "authorization_code"),
        ("client_secret", secret),
        ("code", code.expect(&page)),
    ];
    let (status, tokens) =
        person.submit(&person.url("/oauth2/token"), &[&client[..], &exchange].concat()).await;
    (status, serde_json::from_str(&tokens).unwrap())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL, RabbitMQ, Redis: cargo xtask test"]
async fn one_file_sets_up_one_process_and_five_services_alike() {
    let production = [PROVISIONING];
    let (one, five) =
        tokio::join!(Platform::up(&production), Platform::on_real_servers_with(&production));
    for platform in [one, five] {
        let pipeline = Pipeline::new(&platform, FILE);
        let owner = platform.owner().await;
        let plan = pipeline.expect(3, &["--dry-run"]).await;
        assert!(plan.contains("client_secret = \"(secret)\""), "{plan}");
        assert!(
            plan.contains("Plan: 12 to create, 0 to adopt, 1 to change, 0 unchanged."),
            "{plan}"
        );
        assert_eq!(actions(&owner).await, [""; 0]);

        assert_eq!(pipeline.ids().await["applications.shop"], SHOP);

        let plan = pipeline.expect(0, &["--dry-run"]).await;
        assert!(
            plan.contains("0 to change, 13 unchanged.") && !plan.contains("other roles"),
            "{plan}"
        );
        pipeline.expect(0, &[]).await;
        expect_one_run(&owner).await;
        let link = platform.link_mailed_to("grace@example.com").await;
        platform.anonymous().submit_form(&link, "Grace Hopper").await;
        let (status, tokens) = sign_in_to_shop(&platform, "grace@example.com", SHOP_SECRET.1).await;
        assert!(status == 200 && tokens["id_token"].is_string(), "{tokens}");
        let shop = owner.get(&format!("/api/applications/{SHOP}")).await.expect(200);
        assert_eq!(shop["organisations_claim"], true);
        let grant = [
            ("grant_type", "client_credentials"),
            ("client_id", "billing"),
            ("client_secret", BILLING_SECRET),
        ];
        let (status, token) = owner.submit(&owner.url("/oauth2/token"), &grant).await;
        assert_eq!(status, 200, "{token}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_later_run_changes_only_what_the_file_names() {
    let platform = embedded().await;
    let owner = platform.owner().await;
    let mut pipeline = Pipeline::new(&platform, FILE);
    let ids = pipeline.ids().await;
    let root = format!("/api/organisations/{}", ids["organisations.acme"]);
    let link = platform.link_mailed_to("grace@example.com").await;
    platform.anonymous().submit_form(&link, "Grace Hopper").await;
    owner.patch(&root, &json!({ "help_text": "By hand" })).await.expect(200);
    let rotated = owner
        .post(&format!("/api/applications/{SHOP}/client-secret"), &json!({}))
        .await
        .expect(200);
    pipeline.variables.push(("ROOT_NAME", "Acme Ltd".to_owned()));
    let changed = FILE
        .replace("[directories.staff]", "[directories.staff]\ntrusts_mfa = true")
        .replace(r#"client_id = "usher""#, r#"client_id = "usher-2""#)
        .replace(r#"["clerk", "Admin"]"#, r#"["clerk"]"#)
        .replace(r#"["users.read", "permissions.check"]"#, "[]")
        .replace(r#"roles = ["reader"]"#, r#"roles = ["user"]"#)
        .replace("grace@example.com", "another@example.com");
    pipeline.write(&changed);

    let plan = pipeline.expect(3, &["--dry-run"]).await;
    assert!(plan.contains(r#"display_name: "Acme" -> " Acme Ltd ""#), "{plan}");
    assert_eq!(
        plan.matches("client_secret: ").count(),
        1,
        "only the directory's is sent again: {plan}"
    );
    assert!(plan.contains("note: the invitation has another address"), "{plan}");
    assert!(plan.contains("0 to create, 0 to adopt, 5 to change"), "{plan}");
    assert_eq!(pipeline.expect(3, &["--dry-run"]).await, plan);
    pipeline.expect(0, &[]).await;
    pipeline.write("");
    pipeline.expect(0, &[]).await;
    pipeline.write(&changed);
    pipeline.expect(0, &["--dry-run"]).await;

    let after = owner.get(&root).await.expect(200);
    assert_eq!([&after["display_name"], &after["help_text"]], ["Acme Ltd", "By hand"]);
    let secret = rotated["client_secret"].as_str().unwrap();
    assert_eq!(sign_in_to_shop(&platform, "grace@example.com", secret).await.0, 200);
    assert_eq!(sign_in_to_shop(&platform, "grace@example.com", SHOP_SECRET.1).await.0, 401);
    assert_eq!(actions(&owner).await.iter().filter(|it| *it == "invitations.create").count(), 1);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn runs_that_are_killed_or_run_at_once_double_nothing() {
    // Each round kills a run after another number of its changes.
    for changes in (1..15).step_by(size(7, 2)) {
        let mut settings = service::RawSettings::default();
        settings.set("provisioning_secret", PROVISIONING.1);
        let platform = Platform::embedded_on_postgres(settings, None).await;
        let owner = platform.owner().await;
        let pipeline = Pipeline::new(&platform, FILE);
        let mut killed = pipeline.start("killed", &[]);
        eventually("it has begun", async || (actions(&owner).await.len() >= changes).then_some(()))
            .await;
        killed.kill();

        for mut run in ["first", "second", "third"].map(|name| pipeline.start(name, &[])) {
            assert!(run.exit().await.success(), "{}", run.stderr());
        }

        pipeline.expect(0, &["--dry-run"]).await;
        let created = eventually("all events arrive", async || {
            let mut found = actions(&owner).await;
            found.retain(|action| action.ends_with(".create"));
            (found.len() >= 10).then_some(found)
        });
        let created = created.await;
        assert_eq!(created.len(), 10, "{created:?}");
    }
}

#[tokio::test]
async fn the_errors_of_the_file_itself_are_named_without_any_call() {
    let server = TcpListener::bind("127.0.0.1:0").unwrap();
    server.set_nonblocking(true).unwrap();
    let url = format!("http://{}", server.local_addr().unwrap());
    let pipeline = Pipeline::at(
        [url.clone(), url],
        "[organisations.acme]\ndisplayname = 'Acme'\n[organisations.office]\nparent = 'acmee'",
    );

    let errors = pipeline.expect(1, &[]).await;

    assert!(errors.contains("platform.toml:2: organisations.acme.displayname"), "{errors}");
    assert!(errors.contains("platform.toml:4: organisations.office.parent"), "{errors}");
    assert_eq!(server.accept().unwrap_err().kind(), ErrorKind::WouldBlock, "nobody has connected");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn all_errors_are_named_with_their_lines_before_any_change() {
    let platform = embedded().await;
    let wrong = [
        ("\"Clerk\"", "\"Clerks\"", "did you mean clerk?"),
        ("#1F4F8F", "#FFFFFF", "appearance.colour"),
        ("\"members.read\", \"org", "\"members.reed\", \"org", "permissions, item 1"),
        ("https://shop.example/back", "http://shop.example/back", "redirect_urls, item 1"),
        ("{ file = \"billing.secret\" }", "{ env = \"SHORT\" }", "32 to 256"),
        ("https://id.staff.example", "id.staff.example", "an https URL"),
        (
            "grace@example.com",
            "grace@other.example",
            "a domain that organisations.acme does not allow",
        ),
        (
            "[organisations.platform]",
            "[organisations.team]\nparent = \"office\"",
            "USHER_ORGANISATION_DEPTH is 2",
        ),
    ];
    let file =
        wrong.iter().fold(FILE.to_owned(), |file, (right, wrong, _)| file.replace(right, wrong));
    let mut pipeline = Pipeline::new(&platform, &file);
    pipeline.variables.push(("SHORT", "secret-of-the-day".to_owned()));

    let errors = pipeline.expect(1, &[]).await;

    for (_, text, expected) in wrong {
        let text = text.lines().last().unwrap();
        let line = file.lines().position(|line| line.contains(text)).unwrap() + 1;
        let is_it = |error: &str| {
            error.starts_with(&format!("platform.toml:{line}: ")) && error.contains(expected)
        };
        assert!(errors.lines().any(is_it), "line {line}, {expected}: {errors}");
    }
    assert_eq!(actions(&platform.owner().await).await, [""; 0]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn what_exists_is_adopted_by_its_identifier_and_never_by_name() {
    let platform = embedded().await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("Acme", None).await;
    let (account, _) = platform.service_account("billing", &[]).await;
    let file = "[organisations.acme]\nid = '${ROOT:-}'\ndisplay_name = 'Acme'\n\
        [service_accounts.billing]\nid = '${ACCOUNT:-}'\n";
    let mut pipeline = Pipeline::new(&platform, file);
    assert!(
        pipeline.expect(1, &[]).await.contains(&format!("to adopt it, set id = \"{account}\""))
    );
    pipeline.variables.push(("ACCOUNT", account.clone()));
    assert!(pipeline.expect(3, &["--dry-run"]).await.contains("1 to create, 1 to adopt"));
    pipeline.variables.push(("ROOT", SHOP.to_owned()));
    assert!(pipeline.expect(1, &[]).await.contains("nothing of this kind has this identifier"));
    pipeline.variables.extend([("ROOT", root.clone()), ("USHER_PASSWORD", PASSWORD.to_owned())]);

    pipeline.expect(0, &["--email", OWNER]).await;

    pipeline.write("[organisations.acme]\n[service_accounts.billing]");
    assert_eq!(Vec::from_iter(pipeline.ids().await.into_values()), [root, account]);
    pipeline
        .write("[organisations.top]\ndisplay_name = 'Top'\n[organisations.acme]\nparent = 'top'");
    assert!(pipeline.expect(1, &[]).await.contains("a file cannot change that"));
    pipeline.write(
        "[organisations.acme]\n[invitations.first]\norganisation = 'acme'\nemail = '${FIRST:-}'",
    );
    pipeline.expect(0, &["--dry-run"]).await;
    pipeline.variables.push(("FIRST", OWNER.to_owned()));
    assert!(pipeline.expect(1, &["--dry-run"]).await.contains("is a member already"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn directories_and_their_keys_are_found_beyond_the_first_page() {
    let platform = embedded().await;
    let provider = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = provider.local_addr().unwrap();
    let entry = |key: &str, number: usize| {
        format!(
            "[directories.{key}{number}]\ndisplay_name = 'Staff {number}'\n\
             issuer = 'https://{address}/{number}'\nclient_id = 'usher'\n\
             client_secret = {{ env = 'SHOP_SECRET' }}\ndomains = ['{key}{number}.example']\n"
        )
    };
    let file: String = (0..=100).map(|number| entry("staff", number)).collect();
    let pipeline = Pipeline::new(&platform, &file);
    let ids = pipeline.ids().await;
    assert_eq!(pipeline.ids().await, ids);

    let id = |number: usize| &ids[&format!("directories.staff{number}")];
    let last = (0..=100).max_by_key(|number| id(*number)).unwrap();
    pipeline.write(&entry("copy", last));
    let refusal = pipeline.expect(1, &["--dry-run"]).await;
    assert!(refusal.contains(&format!("to adopt it, set id = \"{}\"", id(last))), "{refusal}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_group_mapping_is_planned_with_the_people_whom_it_affects() {
    let platform = embedded().await;
    let owner = platform.owner().await;
    let file = include_str!("apply/mapping.toml");
    let pipeline = Pipeline::new(&platform, file);
    assert!(pipeline.expect(3, &["--dry-run"]).await.contains("cannot be counted"));
    let ids = pipeline.ids().await;
    pipeline.expect(0, &["--dry-run"]).await;

    let directory_id = ids["directories.staff"].clone();
    let request = RotateScimTokenRequest { directory_id, overlap: None };
    let mut tokens = ScimServiceClient::new(platform.identity());
    let token = tokens.rotate_scim_token(with_token(owner.token(), request)).await.unwrap();
    let scim = ScimClient::new(&token.get_ref().url, &token.get_ref().secret);
    let ada = scim.create_user("ada@staff.example", "Ada").await;
    scim.create_group("office", &[&ada]).await;
    let member = format!("/api/organisations/{}/members/{ada}", ids["organisations.acme"]);
    let expect_roles = async |roles: Value| {
        let has_them = async || (owner.get(&member).await.body["roles"] == roles).then_some(());
        eventually("the roles follow", has_them).await;
    };
    expect_roles(json!(["admin", "user"])).await;

    let fewer = file.replace(r#"["user", "Admin"]"#, r#"["user"]"#);
    pipeline.write(&fewer);
    let plan = pipeline.expect(3, &["--dry-run"]).await;
    assert!(plan.contains("people: 0 gaining roles, 1 losing roles"), "{plan}");
    pipeline.write(&fewer.replace("group_mappings.office", "group_mappings.other"));
    assert!(pipeline.expect(1, &[]).await.contains("group_mappings.other"));
    let clerk = file.replace(r#""Admin""#, r#""clerk""#);
    pipeline.write(&clerk.replace(r#"["seller"]"#, r#"["sellers"]"#));
    let errors = pipeline.expect(1, &[]).await;
    assert!(errors.contains("role clerk") && errors.contains("did you mean seller?"), "{errors}");

    // The mapping cannot be tried before its new role exists.
    pipeline
        .write(&format!("{clerk}[organisations.acme.roles.clerk]\npermissions = ['members.read']"));
    pipeline.expect(0, &[]).await;
    expect_roles(json!(["clerk", "user"])).await;
    pipeline.expect(0, &["--dry-run"]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL, RabbitMQ, Redis: cargo xtask test"]
async fn people_with_passwords_are_refused_in_production() {
    let platform = Platform::on_real_servers_with(&[PROVISIONING]).await;
    let file = format!(
        "[organisations.acme]\ndisplay_name = 'Acme'\n\
         [people.ada]\norganisation = 'acme'\nemail = 'ada@example.com'\npassword = '{PASSWORD}'"
    );
    let errors = Pipeline::new(&platform, &file).expect(1, &[]).await;
    assert!(errors.contains("platform.toml:3: people: people with passwords need"), "{errors}");
    let roots = platform.owner().await.get("/api/organisations").await.expect(200);
    assert_eq!(roots["organisations"], json!([]));
}

/// Starts `usher up` on free ports.
fn up(folder: &Path, options: &[&str]) -> Process {
    let free = ["--http", "127.0.0.1:0", "--grpc-port", "0", "--management", "127.0.0.1:0"];
    Process::start(
        folder,
        "up",
        &[&["up", "--ready-file", "ready.json"], &free[..], options].concat(),
        &[],
    )
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_example_has_people_in_every_state_and_starts_again() {
    let folder = tempfile::tempdir().unwrap();
    let ready = folder.path().join("ready.json");
    for _ in 0..2 {
        let process = std::sync::Mutex::new(up(folder.path(), &["--example"]));
        let addresses: Value = eventually("it is ready", async || {
            process.lock().unwrap().expect_running();
            serde_json::from_slice(&fs::read(&ready).ok()?).ok()
        })
        .await;
        let mut process = process.into_inner().unwrap();
        assert!(process.stdout().contains("grace@northfield.example"));
        let anybody = Client::anonymous(addresses["url"].as_str().unwrap());
        let grace = anybody.sign_in("grace@northfield.example", "a brass difference engine").await;
        let root = addresses["ids"]["organisations.northfield"].as_str().unwrap();
        let values = async |path: String, list: &str, field: &str| {
            let found = grace.get(&path).await.expect(200);
            let all = found[list].as_array().unwrap().iter().filter_map(|it| it[field].as_str());
            Vec::from_iter(std::collections::BTreeSet::from_iter(all)).join(" ")
        };
        let members = format!("/api/organisations/{root}/members?recursive=true");
        assert_eq!(
            values(members, "members", "status").await,
            "active invited not_yet_valid suspended"
        );
        let invitations = format!(
            "/api/organisation-invitations?organisation_id={root}&recursive=true&view=full"
        );
        assert_eq!(
            values(invitations.clone(), "invitations", "status").await,
            "accepted declined pending revoked"
        );
        let reviews = format!("/api/organisations/{root}/access-reviews");
        assert_eq!(values(reviews, "access_reviews", "organisation_id").await, root);
        let undelivered = format!("{invitations}&status=pending&delivery_state=suppressed");
        eventually("an email is suppressed", async || {
            (values(undelivered.clone(), "invitations", "email").await
                == "niklaus@northfield.example")
                .then_some(())
        })
        .await;
        process.terminate();
        assert!(process.exit().await.success());
        fs::remove_file(&ready).unwrap();
    }

    fs::remove_file(folder.path().join("usher-data/example.toml")).unwrap();
    let mut refused = up(folder.path(), &["--example"]);
    assert!(
        !refused.exit().await.success() && refused.stderr().contains("needs an empty data folder")
    );
    fs::write(folder.path().join("wrong.toml"), "[organisations.acme]").unwrap();
    let mut stopped = up(folder.path(), &["--apply", "wrong.toml"]);
    assert!(!stopped.exit().await.success() && stopped.stderr().contains("wrong.toml:1:"));
    let deleted = format!("[service_accounts.gone]\nid = '{SHOP}'");
    fs::write(folder.path().join("deleted.toml"), deleted).unwrap();
    let mut stopped = up(folder.path(), &["--apply", "deleted.toml"]);
    assert!(!stopped.exit().await.success() && stopped.stderr().contains("deleted.toml:2:"));
    assert!(!ready.exists());
}

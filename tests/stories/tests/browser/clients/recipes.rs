//! The manual's recipes for several APIs, MCP and the device grant work as they stand, with their libraries' checks.

use std::{collections::BTreeMap, fs, path::Path, process::Stdio, time::Duration};

use serde_json::{Value, json};
use stories::{CLIENT_SECRET, Platform};
use tokio::{
    io::{AsyncBufReadExt as _, BufReader},
    process::{Child, Command},
    time::timeout,
};

use super::Company;
use crate::{
    application::Application,
    browser::{Browser, variable},
};

const ADA: &str = "ada@example.com";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium, express-oauth2-jwt-bearer: cargo xtask test --all"]
async fn an_express_api_requires_scopes_and_exchanges_its_token() {
    let recipe = Recipe::start("several-apis", "USHER_TEST_EXPRESS_BEARER").await;
    recipe.grant("shop", "buyer").await;
    recipe.grant("invoices", "clerk").await;

    let browser = recipe.sign_in().await;
    let first = result(&browser).await;
    assert_eq!(first["statuses"], json!({ "here": 200, "elsewhere": 403, "other_audience": 401 }));
    for (api, permission) in [("invoices", "invoices.read"), ("orders", "orders.read")] {
        assert_eq!(first[api]["sub"], *recipe.ada);
        assert_eq!(first[api]["organisation_id"], *recipe.company.id);
        assert_eq!(permissions(&first[api]), [permission]);
    }
    assert_eq!(first["unlisted"], "invalid_target");
    assert_eq!(first["exchanged"], "invalid_target");

    recipe.grant("ledger", "accountant").await;
    let second = recipe.refresh(&browser).await;
    let exchanged = &second["exchanged"];
    assert_eq!(exchanged["aud"], "https://ledger.example.com", "{second:#}");
    assert_eq!(exchanged["act"]["sub"], second["invoices"]["aud"]);
    assert_eq!(permissions(exchanged), ["ledger.read"]);
    for claim in ["sub", "organisation_id", "acr", "sid"] {
        assert_eq!(exchanged[claim], second["invoices"][claim], "{claim}");
    }

    recipe.grant("invoices", "user").await;
    assert_eq!(recipe.refresh(&browser).await["statuses"]["here"], 403);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium, MCP: cargo xtask test --all"]
async fn the_mcp_client_finds_usher_through_its_server_and_calls_a_tool() {
    let recipe = Recipe::start("mcp", "USHER_TEST_MCP").await;
    recipe.grant("invoices", "clerk").await;

    let browser = recipe.sign_in().await;
    browser.sees("invoices.read").await;
    browser.sees("localhost").await;
    browser.press("Continue").await;
    let first = result(&browser).await;
    let second = recipe.refresh(&browser).await;
    for answer in [&first, &second] {
        assert_eq!(answer["text"], format!("Invoices of {}", recipe.company.id), "{answer:#}");
        assert_eq!(permissions(&answer["tokens"]), ["invoices.read"]);
        assert_eq!(answer["tokens"].get("id_token"), None);
    }
    assert_ne!(first["tokens"]["refresh_token"], second["tokens"]["refresh_token"]);

    // The server refuses the next token, so the SDK asks for the permission again.
    recipe.grant("invoices", "user").await;
    browser.open(&format!("{}refresh", recipe.url)).await;
    browser.sees("Sign in to Assistant?").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium, express-oauth2-jwt-bearer: cargo xtask test --all"]
async fn a_terminal_signs_in_with_the_device_grant() {
    let recipe = Recipe::start("device-grant", "USHER_TEST_EXPRESS_BEARER").await;
    recipe.grant("reports", "user").await;

    let browser = Browser::start("en").await;
    browser.open(&recipe.url).await;
    let shown = result(&browser).await;
    let words = Vec::from_iter(shown.as_str().expect("a text").split([' ', ',']));
    browser.open(words[1]).await;
    browser.sign_in(ADA).await;
    browser.fill("code", words.last().expect("a code")).await;
    browser.press("Continue").await;
    browser.sees("Sign in to Reports?").await;
    browser.check("device-consent").await;
    browser.press("Approve").await;
    browser.sees("The program is signed in").await;
    assert_eq!(recipe.refresh(&browser).await["email"], ADA);
}

/// A page of the manual at work: its TOML is applied, and its JavaScript runs until this is dropped.
struct Recipe {
    company: Company,
    /// The identifiers of the applied resources, by table.
    ids: BTreeMap<String, String>,
    ada: String,
    /// The URL of the front end.
    url: String,
    _process: Child,
}

impl Recipe {
    /// `name` is that of the page, and of its front end in `clients/`. The variable `modules` has the path of
    /// their libraries.
    async fn start(name: &str, modules: &str) -> Self {
        let platform = Platform::up(&[]).await;
        let url = Application::free_url();
        let api_url = Application::free_url();
        let read = |path: &str| {
            fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(path))
                .expect(path)
                .replace("https://people.example.com", &platform.http)
                .replace("https://shop.example.com", url.trim_end_matches('/'))
                .replace("https://assistant.example.com", url.trim_end_matches('/'))
                .replace("https://invoices.example.com", api_url.trim_end_matches('/'))
                .replace("SHOP_SECRET", "CLIENT_SECRET")
                .replace("INVOICES_SECRET", "CLIENT_SECRET")
        };
        let page = read(&format!("../../docs/integrate/{name}.md"));
        let script = [code(&page, "js\n"), read(&format!("clients/{name}.mjs"))].concat();
        let ids = platform.apply(&code(&page, "toml\n")).await;
        let process = run(&script, &variable(modules)).await;
        let owner = platform.owner().await;
        let company = Company { platform, owner, id: ids["organisations.acme"].clone() };
        let ada = company.add_member(ADA).await;
        Self { company, ids, ada, url, _process: process }
    }

    /// Replaces Ada's roles in the application with this key.
    async fn grant(&self, key: &str, role: &str) {
        let Company { owner, id, .. } = &self.company;
        let application = &self.ids[&format!("applications.{key}")];
        let path =
            format!("/api/organisations/{id}/applications/{application}/access/{}", self.ada);
        owner.put(&path, &json!({ "roles": [role] })).await.expect(200);
    }

    async fn sign_in(&self) -> Browser {
        let browser = Browser::start("en").await;
        browser.open(&self.url).await;
        browser.sees("Password").await;
        browser.sign_in(ADA).await;
        browser
    }

    async fn refresh(&self, browser: &Browser) -> Value {
        browser.open(&format!("{}refresh", self.url)).await;
        result(browser).await
    }
}

/// Joins the code blocks of a page whose opening fence ends like this.
fn code(page: &str, opening: &str) -> String {
    page.split("```").filter_map(|block| block.strip_prefix(opening)).collect()
}

/// Starts a module that imports from this `node_modules`, and waits until it listens.
async fn run(script: &str, modules: &str) -> Child {
    let mut process = Command::new("node")
        .args(["--input-type=module", "--eval", script])
        .current_dir(modules)
        .env("CLIENT_SECRET", CLIENT_SECRET)
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .kill_on_drop(true)
        .spawn()
        .expect("Node.js");
    let mut lines = BufReader::new(process.stdout.take().expect("its output")).lines();
    let line = timeout(Duration::from_secs(60), lines.next_line()).await;
    let line = line.expect("it starts within a minute").expect("a line");
    assert_eq!(
        line.as_deref(),
        Some("ready"),
        "the recipe has ended; it needs Node.js 20 or later"
    );
    process
}

/// Waits until the front end shows its result, and returns it.
async fn result(browser: &Browser) -> Value {
    browser.sees("\"result\"").await;
    let text = browser.value("document.querySelector('pre').textContent").await;
    let mut page: Value = serde_json::from_str(text.as_str().expect("a text")).expect("JSON");
    page["result"].take()
}

/// Returns the scopes of a token, without those of OpenID Connect.
fn permissions(token: &Value) -> Vec<&str> {
    token["scope"].as_str().expect("a scope").split(' ').filter(|it| it.contains('.')).collect()
}

//! The manual's recipes for oauth2-proxy and nginx tell an application the organisation, and no browser can.

use std::{fs, process::Stdio};

use axum::{Router, http::HeaderMap};
use serde_json::{Value, json};
use stories::free_address;
use testkit::eventually;
use tokio::{net::TcpListener, process::Command};

use super::Company;
use crate::browser::{Browser, variable};

const ADA: &str = "ada@example.com";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium, oauth2-proxy, nginx: cargo xtask test --all"]
async fn both_proxies_pass_the_organisation_on_and_replace_a_forged_one() {
    let company = Company::start().await;
    let Company { platform, owner, id: holding } = &company;
    let ada = company.add_member(ADA).await;
    let shipping = owner.create_organisation("ABC Shipping", Some(holding)).await;
    let members = format!("/api/organisations/{shipping}/members");
    owner.post(&members, &json!({"user_id": ada, "roles": ["user"]})).await.expect(201);
    let upstream = serve_headers().await;

    for uses_nginx in [false, true] {
        let [proxy, front] = [(); 2].map(|()| free_address());
        let entrance = if uses_nginx { &front } else { &proxy };
        let url = format!("http://{}", entrance.replace("127.0.0.1", "localhost"));
        let settings = json!({
            "display_name": "Wiki", "redirect_urls": [format!("{url}/oauth2/callback")],
            "organisation_needed": true, "id_token_claims": true,
        });
        let applications = format!("/api/organisations/{holding}/applications");
        let created = owner.post(&applications, &settings).await.expect(201);
        let client = created["application"]["id"].as_str().unwrap();
        company.give_new_role(client, &ada, "editor").await;

        let recipe = |name: &str| {
            let path = format!("{}/../../deploy/examples/edge/{name}", env!("CARGO_MANIFEST_DIR"));
            let text = fs::read_to_string(path).unwrap();
            text.replace("127.0.0.1:4180", &proxy).replace("127.0.0.1:3000", &upstream)
        };
        let folder = tempfile::tempdir().unwrap();
        fs::write(folder.path().join("proxy.yaml"), recipe("oauth2-proxy.yaml")).unwrap();
        let lifetime = if uses_nginx { "--cookie-expire=10m" } else { "--cookie-refresh=1s" };
        let _proxy = Command::new(variable("USHER_TEST_OAUTH2_PROXY"))
            .args(["--alpha-config=proxy.yaml", &format!("--redirect-url={url}/oauth2/callback")])
            .args(["--email-domain=*", "--skip-provider-button", lifetime, "--cookie-secure=false"])
            .arg("--cookie-secret=a secret with exactly 32 letters")
            .envs([("USHER_URL", platform.http.as_str()), ("CLIENT_ID", client)])
            .env("CLIENT_SECRET", created["client_secret"].as_str().unwrap())
            .current_dir(&folder)
            .stdout(Stdio::null())
            .kill_on_drop(true)
            .spawn()
            .unwrap();
        fs::write(folder.path().join("nginx.conf"), nginx_with(&front, &recipe("nginx.conf")))
            .unwrap();
        let mut nginx = Command::new("nginx");
        nginx.args(["-e", "stderr", "-c", "nginx.conf", "-p"]).arg(folder.path());
        let _nginx = nginx.kill_on_drop(true).spawn().unwrap();
        for address in [&proxy, &front] {
            let ping = format!("http://{address}/oauth2/static/");
            eventually("the proxy answers", async || testkit::http::get(&ping).await.ok()).await;
        }

        let browser = Browser::start("en").await;
        browser.open(&url).await;
        browser.sign_in(ADA).await;
        browser.sees(&format!("{ada} {holding} editor")).await;
        let access = format!("/api/organisations/{shipping}/applications/{client}/access/{ada}");
        owner.put(&access, &json!({"roles": ["user"]})).await.expect(200);
        browser.open(&format!("{url}/oauth2/start?organisation={shipping}")).await;
        browser.sees(&format!("{ada} {shipping} user")).await;
        assert_eq!(with_forged_headers(&browser, holding).await, format!("{ada} {shipping} user"));
    }
}

/// Starts an application that shows the three headers, with all their values. Returns its address.
async fn serve_headers() -> String {
    let show = async |headers: HeaderMap| {
        let names = ["x-user-id", "x-organisation-id", "x-roles"];
        let values = names.into_iter().flat_map(|name| headers.get_all(name));
        Vec::from_iter(values.map(|value| value.to_str().unwrap())).join(" ")
    };
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap().to_string();
    tokio::spawn(async move { axum::serve(listener, Router::new().fallback(show)).await });
    address
}

fn nginx_with(address: &str, recipe: &str) -> String {
    let kinds = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"];
    let paths = kinds.map(|kind| format!("{kind}_temp_path {kind};")).concat();
    // Without its master process, nginx stays the user who starts it. Its default user need not exist.
    let main = "user root; daemon off; master_process off; pid nginx.pid; events {}";
    format!("{main} http {{ access_log off; {paths} server {{ listen {address};\n{recipe} }} }}")
}

async fn with_forged_headers(browser: &Browser, organisation: &str) -> Value {
    let script = format!(
        "(() => {{
            const request = new XMLHttpRequest();
            request.open('GET', '/', false);
            request.setRequestHeader('X-Organisation-Id', '{organisation}');
            request.setRequestHeader('X-Roles', 'editor');
            request.send();
            return request.responseText;
        }})()"
    );
    browser.value(&script).await
}

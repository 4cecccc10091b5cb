//! The things that an operator does with an installed chart.

use std::time::Duration;

use serde_json::json;
use stories::{OWNER, PASSWORD, Platform};
use testkit::eventually;
use tokio::{
    io::{AsyncBufReadExt as _, BufReader},
    time::timeout,
};

use super::{
    CHART, NODE,
    commands::{
        UPGRADE, apply_secret, code_block, command, install, pod_of, run, run_with_input, uninstall,
    },
    current_values,
};
use crate::faults::{SERVICES, alerts::SyncAccount};

/// Checks `helm test`, `usher status`, the status page, and commands that need a sign-in.
pub async fn operate(platform: &Platform) {
    let tested = run("helm test usher --logs").await;
    assert_eq!(tested.matches("Succeeded").count(), SERVICES.len(), "{tested}");
    eventually("`usher status` finds all pods, and no fault", async || {
        let line = "kubectl exec deployment/usher-gateway -- usher status usher-management";
        let output = command(line).output().await.ok()?;
        let all = "gateway 2, identity 2, mailer 2, notification 2, organisation 2";
        let has_all = String::from_utf8_lossy(&output.stdout).contains(all);
        (output.status.success() && has_all).then_some(())
    })
    .await;
    let cookie = platform.anonymous().sign_in_at_the_page(OWNER, PASSWORD).await;
    timeout(Duration::from_secs(90), log_in(platform, &cookie)).await.expect("`usher login` ends");
    let page = status_page(platform, &cookie).await.expect("the status page");
    assert!(page.contains("Invitations are going out"), "{page}");
    println!("| `helm test`, `usher status`, `usher login` in a pod and the status page work |");
}

/// Labels the installed gateway as a release before the last. The upgrade must then fail, and change nothing.
pub async fn refuse_earlier_release() {
    let history = run("helm history usher").await;
    let deployment = "deployment/usher-gateway";
    let label = r"jsonpath={.metadata.labels.helm\.sh/chart}";
    let chart = run(&format!("kubectl get {deployment} -o {label}")).await;
    run(&format!("kubectl label --overwrite {deployment} helm.sh/chart=usher-0.4.0")).await;
    let output =
        run_with_input("bash", format!("! helm upgrade usher {CHART} --reuse-values 2>&1")).await;
    assert!(output.contains("usher-gateway runs Usher 0.4.0"), "{output}");
    assert_eq!(run("helm history usher").await, history);
    run(&format!("kubectl label --overwrite {deployment} helm.sh/chart={chart}")).await;
}

async fn status_page(platform: &Platform, cookie: &str) -> reqwest::Result<String> {
    let request = testkit::http::client().get(format!("{}/platform/status", platform.http));
    let request = request.header("cookie", cookie).header("accept", "text/html");
    let response = request.timeout(Duration::from_secs(30)).send().await?;
    assert_eq!(response.status(), 200);
    response.text().await
}

async fn log_in(platform: &Platform, cookie: &str) {
    let usher = format!("kubectl exec {} -- usher", pod_of("gateway").await);
    let mut login = command(&format!("{usher} login")).spawn().expect("kubectl");
    let mut lines = BufReader::new(login.stdout.take().expect("a pipe")).lines();
    let code = loop {
        let line = lines.next_line().await.expect("text").expect("a line with the code");
        if let Some((_, code)) = line.split_once("?code=") {
            break code.to_owned();
        }
    };
    let browser = platform.anonymous();
    let form = [("code", code.as_str()), ("decision", "approve")];
    let approved = browser.submit_with_cookie(&browser.url("/device"), &form, cookie).await;
    assert_eq!(approved.status, 200, "{}", approved.page);
    assert!(login.wait().await.expect("kubectl").success());
    for words in ["dead-letters list", "outbox status", "deliveries list --state queued", "logout"]
    {
        run(&format!("{usher} {words}")).await;
    }
}

/// Admits a caller with the manual's values. This cluster validates network policies, but does not enforce them.
pub async fn admit_caller() {
    let manual = include_str!("../../../../../docs/integrate/cluster.md");
    run_with_input(UPGRADE, code_block(manual, "networkPolicy:")).await;
    let policy = run("kubectl get networkpolicy usher-organisation -o yaml").await;
    assert!(policy.contains("name: shop") && policy.contains("name: billing"), "{policy}");
}

/// Runs the commands that follow a restore with the manual's shell function. No service may be running.
pub async fn after_restore() {
    let manual = include_str!("../../../../../docs/operate/backup.md");
    let function = code_block(manual, "usher()");
    let script = format!(
        "{function}
        usher migrate </dev/null
        echo no record | usher after-restore --audit-export /dev/stdin || echo exit code $?
        usher after-restore </dev/null"
    );
    let printed = run_with_input("bash -e", script).await;
    for text in ["line 1", "exit code 1", "Applications asked to reconcile"] {
        assert!(printed.contains(text), "{text}: {printed}");
    }
    println!("| `usher after-restore` runs in a pod of its own, and reads an export |");
}

/// Adds the Keycloak service, without a Keycloak, and finds the outage on the status page.
pub async fn add_keycloak(platform: &Platform) {
    let cookie = platform.anonymous().sign_in_at_the_page(OWNER, PASSWORD).await;
    let is_reported = async || {
        status_page(platform, &cookie).await.is_ok_and(|it| {
            it.contains("usher doctor keycloak") && !it.contains("No process responds")
        })
    };
    assert!(!is_reported().await);
    let SyncAccount { secret, application } = SyncAccount::create(platform).await;
    let entries = json!({ "stringData": {
        "keycloak_secret": secret,
        "keycloak_client_secret": "a secret of the client for this trial only",
        "keycloak_callback_secret": format!("whsec_{}=", "A".repeat(43)),
    } });
    run_with_input("kubectl patch secret usher --patch-file /dev/stdin", entries).await;
    let settings = json!({
        "keycloak_url": format!("https://{NODE}:1/realms/absent"),
        "keycloak_application": application,
        "keycloak_group": "/trusts",
        "keycloak_role_client": "01900000-0000-7000-8000-000000000001",
    });
    let changes = json!({ "services": { "keycloak": { "enabled": true, "settings": settings } } });
    // It never becomes ready, so Helm must not wait.
    run_with_input(UPGRADE, changes).await;
    eventually("the status page reports Keycloak", async || is_reported().await.then_some(()))
        .await;
    println!("| the Keycloak service starts, and the status page reports its outage |");
}

/// Installs the chart's trial twice. The second time, it must find the owner of the first.
pub async fn reinstall_trial() {
    let node = json!({ "key": "kubernetes.io/hostname", "operator": "Exists" });
    let volume = json!({
        "apiVersion": "v1",
        "kind": "PersistentVolume",
        "metadata": { "name": "trial" },
        "spec": {
            "capacity": { "storage": "1Gi" },
            "accessModes": ["ReadWriteOnce"],
            "local": { "path": "/var/lib/volume" },
            "nodeAffinity": { "required": { "nodeSelectorTerms": [{ "matchExpressions": [node] }] } },
        },
    });
    run_with_input("kubectl apply -f -", volume).await;
    apply_secret("owner", json!({ "password": PASSWORD })).await;
    let reference = json!({ "name": "owner", "key": "password" });
    let mut values = current_values();
    values["trial"] = json!({ "enabled": true });
    values["extraEnv"] = json!([{ "name": "USHER_PASSWORD", "value": PASSWORD }]);
    values["settings"] = json!({ "owner_email": OWNER });
    for references in [json!({ "owner_password": reference }), json!({})] {
        values["secretRefs"] = references;
        install(CHART, &values).await;
        run("helm test usher --logs").await;
        run(&format!("kubectl exec deployment/usher -- usher outbox status --email {OWNER}")).await;
        uninstall().await;
    }
    println!("| the trial in one pod keeps its data after `helm uninstall` |");
}

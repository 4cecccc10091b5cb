//! A pod without any Secret checks a permission.

use serde_json::json;
use stories::Platform;
use testkit::eventually;

use super::commands::{run, run_with_input};

/// It takes the gateway's address from a variable of the kubelet, because a static busybox may lack a resolver.
const SCRIPT: &str = r#"
usher=http://$USHER_GATEWAY_SERVICE_HOST
form='grant_type=client_credentials&audience=usher&client_id=reports'
form="$form&client_assertion_type=urn:ietf:params:oauth:client-assertion-type:jwt-bearer"
sign_in() { wget -qO- --post-data "$form&client_assertion=$(cat "$1")" "$usher/oauth2/token"; }
echo "default token: $(sign_in /var/run/secrets/kubernetes.io/serviceaccount/token 2>&1)"
token=$(sign_in /var/run/secrets/usher/token | sed 's/.*"access_token":"\([^"]*\)".*/\1/')
wget -qO- --header "Authorization: Bearer $token" --header 'Content-Type: application/json' \
    --post-data "$CHECKS" "$usher/api/permission-checks"
echo
"#;

/// Binds an account to a ServiceAccount. Its pod is refused with the default token, and signs in with a projected one.
pub async fn check_permission(platform: &Platform, organisation: &str) {
    let owner = platform.owner().await;
    let account = json!({
        "name": "reports",
        "scopes": ["permissions.check"],
        "workload_issuer": "kubernetes",
        "workload_subject": "system:serviceaccount:default:reports",
    });
    owner.post("/api/service-accounts", &account).await.expect(201);
    let me = owner.get("/api/me").await.expect(200);
    let checks = json!({ "checks": [
        { "subject_id": me["id"], "organisation_id": organisation, "permission": "members.read" },
        { "organisation_id": organisation, "permission": "members.read" },
    ] });
    let container = json!({
        "name": "reports",
        "image": "localhost/pause:1",
        "command": ["/bin/sh", "-c", SCRIPT],
        "env": [{ "name": "PATH", "value": "/bin" }, { "name": "CHECKS", "value": checks.to_string() }],
        "volumeMounts": [{ "name": "usher", "mountPath": "/var/run/secrets/usher" }],
    });
    let token = json!({ "path": "token", "audience": platform.http, "expirationSeconds": 3600 });
    let pod = json!({
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": { "name": "reports" },
        "spec": {
            "serviceAccountName": "reports",
            "restartPolicy": "Never",
            "containers": [container],
            "volumes": [{ "name": "usher", "projected": { "sources": [{ "serviceAccountToken": token }] } }],
        },
    });
    run("kubectl create serviceaccount reports").await;
    run_with_input("kubectl apply -f -", pod).await;
    eventually("the pod has ended", async || {
        let phase = run("kubectl get pod reports -o jsonpath={.status.phase}").await;
        matches!(phase.as_str(), "Succeeded" | "Failed").then_some(())
    })
    .await;
    let printed = run("kubectl logs reports").await;
    let is_refused = |line: &str| line.starts_with("default token:") && line.contains(" 401 ");
    assert!(printed.lines().any(is_refused) && printed.contains("[true,false]"), "{printed}");
    run("kubectl delete pod/reports serviceaccount/reports").await;
    println!("| a pod without any Secret checks a permission |");
}

mod apply_job;
mod checks;
mod commands;
mod rollback;
mod workload;

use std::{env, net::Ipv4Addr, time::Duration};

use serde_json::{Value, json};
use stories::{OWNER, PASSWORD, Platform};
use testkit::{SmtpSink, proxy::Proxy, servers::Servers};
use tokio::time::Instant;
use xtask::cluster::RELEASE;

use crate::{
    faults::{SERVICES, kills::IN_FLIGHT},
    outcome::Outcome,
    scene::{SETTINGS, Scene},
};
use commands::{apply_secret, install, pod_of, run, run_with_input, uninstall, upgrade};

const CHART: &str = "deploy/chart";

/// The person who enrols right after an install.
const FIRST_MEMBER: &str = "ada@example.com";

/// The address of the node, where pods find the servers of the trial.
const NODE: Ipv4Addr = Ipv4Addr::new(10, 244, 0, 1);

/// What can happen to the pods of a service.
#[derive(Clone, Copy, Debug)]
pub enum Disturbance {
    /// `helm upgrade` from the last release's chart and image to today's.
    UpgradeRelease,
    /// `helm upgrade` to an image with this tag, which replaces all pods.
    Upgrade(&'static str),
    /// A pod ends at once.
    Kill(&'static str),
    /// A pod has to leave its node, as for maintenance.
    Evict(&'static str),
    /// A third pod starts.
    Scale(&'static str),
    /// `helm rollback` to the last release.
    RollBack,
}

/// All disturbances of the trial, in their order.
pub const DISTURBANCES: [Disturbance; 14] = [
    Disturbance::UpgradeRelease,
    Disturbance::Kill(SERVICES[0]),
    Disturbance::Kill(SERVICES[1]),
    Disturbance::Kill(SERVICES[2]),
    Disturbance::Kill(SERVICES[3]),
    Disturbance::Kill(SERVICES[4]),
    Disturbance::Evict(SERVICES[0]),
    Disturbance::Evict(SERVICES[1]),
    Disturbance::Evict(SERVICES[2]),
    Disturbance::Evict(SERVICES[3]),
    Disturbance::Evict(SERVICES[4]),
    Disturbance::Scale(SERVICES[1]),
    Disturbance::Upgrade("next"),
    Disturbance::RollBack,
];

/// Usher on Kubernetes, installed with its chart. It uses the servers of the trial.
pub struct Cluster {
    scene: Scene,
    _proxies: [Proxy; 3],
}

impl Cluster {
    /// Installs, checks and removes today's chart. Then installs the last release, for the disturbances.
    pub async fn install() -> Self {
        checks::reinstall_trial().await;

        let mut values = current_values();
        values["listenAddress"] = "::".into();
        values["networkPolicy"] = json!({ "enabled": true });
        values["serviceAccount"] = json!({ "create": true });
        values["workloadIdentity"] = json!({ "enabled": true });
        values["settings"] = json!({ "message_bytes": 1_048_576 });
        values["secretRefs"] =
            json!({ "bus_url": { "name": "rabbitmq", "key": "connection_string" } });
        let fresh = Self::start(CHART, values).await;
        checks::operate(&fresh.scene.platform).await;
        workload::check_permission(&fresh.scene.platform, &fresh.scene.organisation).await;
        checks::admit_caller().await;
        apply_job::add_and_change(&fresh.scene.platform).await;
        checks::add_keycloak(&fresh.scene.platform).await;
        upgrade(&json!({ "replicas": 0 })).await;
        // Helm leaves the finished Job and its pod for a day.
        run("kubectl delete job usher-apply").await;
        commands::until_no_pods().await;
        checks::after_restore().await;
        uninstall().await;

        let mut values = apply_job::values();
        values["image"] = json!({ "repository": "usher", "tag": "released" });
        Self::start(&released_chart(), values).await
    }

    /// Installs a chart with an empty database, invites a person, and lets them enrol. Prints how long that took.
    async fn start(chart: &str, mut values: Value) -> Self {
        let servers = Servers::of_this_run();
        let sink = SmtpSink::start_at((NODE, 0).into()).await;
        let database = servers.empty_postgres().await;
        let broker = servers.rabbitmq().await;
        // The servers listen on the loopback interface only.
        let (proxy, database_url) = Proxy::before_at(NODE, &database.url()).await;
        let (second, bus_url) = Proxy::before_at(NODE, &broker.url).await;
        let (third, cache_url) = Proxy::before_at(NODE, &servers.redis()).await;

        let bus_url = with_own_user(&bus_url).await;
        // The RabbitMQ operator's URL ends in a slash.
        let (server, _) = bus_url.rsplit_once('/').expect("a virtual host");
        apply_secret("rabbitmq", json!({ "connection_string": format!("{server}/") })).await;

        let secret = |name: &str| format!("a secret of the {name} for this trial only");
        let accounts = ["organisation", "notification", "mailer", "gateway"];
        let mut entries = json!({
            "database_url": database_url,
            "bus_url": bus_url,
            "cache_url": cache_url,
            "smtp_url": format!("smtp://{}?tls=none", sink.address()),
            "owner_password": PASSWORD,
            "service_secrets": accounts.map(|name| format!("{name}={}", secret(name))).join(","),
        });
        for name in accounts {
            entries[format!("{name}_secret")] = secret(name).into();
        }
        for name in ["identity_key", "organisation_key", "notification_key"] {
            entries[name] = secret(name).into();
        }
        apply_secret("usher", entries).await;

        let required = [
            ("public_url", "http://usher-gateway"),
            ("trusted_proxies", "none"),
            ("mail_from", "usher@example.com"),
            ("owner_email", OWNER),
        ];
        for (name, value) in required.into_iter().chain(SETTINGS) {
            values["settings"][name.trim_start_matches("USHER_").to_lowercase()] = value.into();
        }
        let begun = Instant::now();
        if chart == CHART {
            install(chart, &values).await;
        } else {
            // A secret among the settings must survive an upgrade with client-side apply, as in Helm 3.
            values["settings"]["cache_url"] = cache_url.into();
            install(&format!("{chart} --server-side=false"), &values).await;
        }
        let grpc = [("identity", 50051), ("organisation", 50052), ("notification", 50053)];
        let grpc = grpc.map(|(name, port)| format!("http://usher-{name}:{port}"));
        let platform = Platform::elsewhere("http://usher-gateway", grpc, sink, broker, database);
        let scene = Scene::elsewhere(platform, servers).await;
        let owner = scene.platform.owner().await;
        scene.platform.member(&owner, &scene.organisation, FIRST_MEMBER, "user").await;
        let seconds = begun.elapsed().as_secs_f64();
        println!("| {seconds:.0} s after `helm install {chart}`, the first person has enrolled |");
        Self { scene, _proxies: [proxy, second, third] }
    }

    /// Disturbs the cluster while people are invited.
    ///
    /// No mail is lost. Only a killed mailer may send those twice that were in flight.
    pub async fn disturb(&mut self, what: Disturbance, per_second: u32) -> Outcome {
        let snapshot = match what {
            Disturbance::RollBack => Some(rollback::prepare(&self.scene).await),
            _ => None,
        };
        if matches!(what, Disturbance::UpgradeRelease) {
            checks::refuse_earlier_release().await;
        }
        let load = self.scene.load(per_second);
        load.continue_for(Duration::from_secs(3)).await;
        match what {
            Disturbance::UpgradeRelease => upgrade(&current_values()).await,
            Disturbance::Upgrade(tag) => upgrade(&json!({ "image": { "tag": tag } })).await,
            Disturbance::Kill(service) => {
                let pod = pod_of(service).await;
                run(&format!("kubectl delete pod {pod} --grace-period=0 --force")).await;
            }
            Disturbance::Evict(service) => evict(&pod_of(service).await).await,
            Disturbance::Scale(service) => {
                upgrade(&json!({ "services": { service: { "replicas": 3 } } })).await;
            }
            Disturbance::RollBack => rollback::run_commands().await,
        }
        for service in SERVICES {
            run(&format!("kubectl rollout status deployment/usher-{service} --timeout=180s")).await;
        }
        load.continue_for(Duration::from_secs(5)).await;
        let ledger = load.finish().await;
        let fault = format!("{what:?}").to_lowercase();
        let outcome = self.scene.drain(&fault, &format!("{per_second}/s"), &ledger).await;
        if matches!(what, Disturbance::UpgradeRelease) {
            apply_job::expect_unchanged().await;
            checks::operate(&self.scene.platform).await;
        }
        if let Some(snapshot) = snapshot {
            rollback::check(&self.scene, snapshot).await;
        }
        let is_killed_mailer = matches!(what, Disturbance::Kill("mailer"));
        Outcome { permitted: if is_killed_mailer { IN_FLIGHT } else { 0 }, ..outcome }
    }

    /// Prints the state and the logs of all pods, which are deleted with the cluster.
    pub async fn print_logs() {
        let script = "exec 2>&1
            helm history usher
            kubectl get pods,jobs -o wide
            kubectl events --types Warning | tail -n 30
            for pod in $(kubectl get pods -o name); do
                kubectl logs $pod --prefix --tail 40 --previous 2>/dev/null
                kubectl logs $pod --prefix --tail 40 || true
            done";
        eprintln!("{}", run_with_input("bash", script).await);
    }

    /// Returns a table with the memory of each pod.
    pub async fn memory(&self) -> String {
        let stats = run("kubectl get --raw /api/v1/nodes/node/proxy/stats/summary");
        let stats: Value = serde_json::from_str(&stats.await).expect("JSON");
        let mut table = "| pod | MiB |\n|---|--:|\n".to_owned();
        for pod in stats["pods"].as_array().into_iter().flatten() {
            let bytes = pod["memory"]["workingSetBytes"].as_u64().unwrap_or_default();
            let name = pod["podRef"]["name"].as_str().unwrap_or_default();
            table += &format!("| {name} | {} |\n", bytes >> 20);
        }
        table
    }
}

fn released_chart() -> String {
    format!("target/releases/{RELEASE}/sources/{CHART}")
}

/// Returns the values for today's image, with a random user ID such as OpenShift assigns.
fn current_values() -> Value {
    let user: u32 = rand::random_range(1_000_000_000..2_000_000_000);
    json!({
        "image": { "repository": "usher", "tag": "first" },
        "fixedUser": false,
        "podSecurityContext": { "runAsUser": user, "fsGroup": user },
    })
}

/// Replaces RabbitMQ's `guest`, whose password fails `usher doctor`. The new user may also use the default virtual host.
async fn with_own_user(bus_url: &str) -> String {
    let management = env::var("USHER_TEST_RABBITMQ_MANAGEMENT_URL").expect("a test server");
    let (_, vhost) = bus_url.rsplit_once('/').expect("a virtual host");
    let password = "for-this-trial-only";
    let everything = json!({ "configure": ".*", "write": ".*", "read": ".*" });
    for (path, body) in [
        ("users/usher", &json!({ "password": password, "tags": "" })),
        ("permissions/%2F/usher", &everything),
        (&format!("permissions/{vhost}/usher"), &everything),
    ] {
        let request = testkit::http::client().put(format!("{management}/api/{path}")).json(body);
        let response = request.timeout(Duration::from_secs(30)).send().await;
        response.and_then(reqwest::Response::error_for_status).expect(path);
    }
    bus_url.replace("guest:guest", &format!("usher:{password}"))
}

async fn evict(name: &str) {
    let eviction = json!({
        "apiVersion": "policy/v1",
        "kind": "Eviction",
        "metadata": { "name": name, "namespace": "default" },
    });
    let path = format!("/api/v1/namespaces/default/pods/{name}/eviction");
    run_with_input(&format!("kubectl create --raw {path} -f -"), eviction).await;
}

use std::{collections::BTreeMap, net::Ipv4Addr, path::Path, time::Duration};

use serde_json::{Value, json};
use stories::{OWNER, PASSWORD, Platform};
use testkit::{SmtpSink, proxy::Proxy, servers::Servers};
use tokio::{process::Command, time::Instant};

use crate::{
    faults::{SERVICES, kills::IN_FLIGHT},
    outcome::Outcome,
    scene::{SETTINGS, Scene},
};

/// The address of the node, where pods find the servers of the trial.
const NODE: Ipv4Addr = Ipv4Addr::new(10, 244, 0, 1);

/// What can happen to the pods of a service.
#[derive(Clone, Copy, Debug)]
pub enum Disturbance {
    /// `helm upgrade` to an image with this tag, which replaces all pods.
    Upgrade(&'static str),
    /// A pod ends at once.
    Kill(&'static str),
    /// A pod has to leave its node, as for maintenance.
    Evict(&'static str),
    /// A third pod starts.
    Scale(&'static str),
}

/// All disturbances of the trial, in their order.
pub const DISTURBANCES: [Disturbance; 13] = [
    Disturbance::Upgrade("next"),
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
    Disturbance::Upgrade("first"),
];

/// Usher on Kubernetes, installed with its chart. It uses the servers of the trial.
pub struct Cluster {
    scene: Scene,
    values: Value,
    _proxies: [Proxy; 3],
}

impl Cluster {
    /// Installs the chart, invites a person, and lets them enrol. Prints how long the first mail took.
    pub async fn install() -> Self {
        let servers = Servers::of_this_run();
        let sink = SmtpSink::start_at((NODE, 0).into()).await;
        let database = servers.empty_postgres().await;
        let broker = servers.rabbitmq().await;
        // The servers listen on the loopback interface only.
        let (proxy, database_url) = Proxy::before_at(NODE, &database.url()).await;
        let (second, bus_url) = Proxy::before_at(NODE, &broker.url).await;
        let (third, cache_url) = Proxy::before_at(NODE, &servers.redis()).await;

        let secret = |name: &str| format!("a secret of the {name} for this trial only");
        let accounts = ["organisation", "notification", "mailer", "gateway"];
        let mut entries = BTreeMap::from([
            ("database_url".to_owned(), database_url),
            ("bus_url".to_owned(), bus_url),
            ("cache_url".to_owned(), cache_url),
            ("smtp_url".to_owned(), format!("smtp://{}?tls=none", sink.address())),
            ("owner_password".to_owned(), PASSWORD.to_owned()),
            (
                "service_secrets".to_owned(),
                accounts.map(|name| format!("{name}={}", secret(name))).join(","),
            ),
        ]);
        entries.extend(accounts.map(|name| (format!("{name}_secret"), secret(name))));
        let keys = ["identity", "organisation", "notification"];
        entries.extend(keys.map(|name| (format!("{name}_key"), secret(name))));
        let entries = entries.iter().map(|(name, value)| format!("--from-literal={name}={value}"));
        let mut create = vec!["create".to_owned(), "secret".to_owned(), "generic".to_owned()];
        create.push("usher".to_owned());
        create.extend(entries);
        run("kubectl", &create.iter().map(String::as_str).collect::<Vec<_>>()).await;

        let own = SETTINGS.map(|(name, value)| (name["USHER_".len()..].to_lowercase(), value));
        let mut settings = json!({
            "public_url": "http://usher-gateway",
            "trusted_proxies": "none",
            "mail_from": "usher@example.com",
            "owner_email": OWNER,
        });
        own.into_iter().for_each(|(name, value)| settings[name] = value.into());
        let image = json!({ "repository": "usher", "tag": "first" });
        let values = json!({ "image": image, "settings": settings, "services": {} });
        let begun = Instant::now();
        helm("install", &values).await;
        let grpc = [("identity", 50051), ("organisation", 50052), ("notification", 50053)];
        let grpc = grpc.map(|(name, port)| format!("http://usher-{name}:{port}"));
        let platform = Platform::elsewhere("http://usher-gateway", grpc, sink, broker, database);
        let scene = Scene::elsewhere(platform, servers).await;
        let owner = scene.platform.owner().await;
        scene.platform.member(&owner, &scene.organisation, "ada@example.com", "user").await;
        let seconds = begun.elapsed().as_secs_f64();
        println!("| {seconds:.0} s after `helm install`, the first person has enrolled |");
        testkit::eventually("`usher status` finds all pods, and no fault", async || {
            let words = "exec deployment/usher-gateway -- usher status usher-management";
            let output = Command::new("kubectl").args(words.split(' ')).output().await.ok()?;
            let all = "gateway 2, identity 2, mailer 2, notification 2, organisation 2";
            let has_all = String::from_utf8_lossy(&output.stdout).contains(all);
            (output.status.success() && has_all).then_some(())
        })
        .await;
        Self { scene, values, _proxies: [proxy, second, third] }
    }

    /// Disturbs the cluster while people are invited.
    ///
    /// No mail is lost. Only a killed mailer may send those twice that were in flight.
    pub async fn disturb(&mut self, what: Disturbance, per_second: u32) -> Outcome {
        let load = self.scene.load(per_second);
        load.continue_for(Duration::from_secs(3)).await;
        match what {
            Disturbance::Upgrade(tag) => {
                self.values["image"]["tag"] = tag.into();
                helm("upgrade", &self.values).await;
            }
            Disturbance::Kill(service) => {
                let pod = pod_of(service).await;
                run("kubectl", &["delete", &pod, "--grace-period=0", "--force"]).await;
            }
            Disturbance::Evict(service) => evict(&pod_of(service).await).await,
            Disturbance::Scale(service) => {
                self.values["services"][service] = json!({ "replicas": 3 });
                helm("upgrade", &self.values).await;
            }
        }
        for service in SERVICES {
            let deployment = format!("deployment/usher-{service}");
            run("kubectl", &["rollout", "status", &deployment, "--timeout=180s"]).await;
        }
        load.continue_for(Duration::from_secs(5)).await;
        let ledger = load.finish().await;
        let fault = format!("{what:?}").to_lowercase();
        let outcome = self.scene.drain(&fault, &format!("{per_second}/s"), &ledger).await;
        let is_killed_mailer = matches!(what, Disturbance::Kill("mailer"));
        Outcome { permitted: if is_killed_mailer { IN_FLIGHT } else { 0 }, ..outcome }
    }

    /// Returns a table with the memory of each pod.
    pub async fn memory(&self) -> String {
        let stats = run("kubectl", &["get", "--raw", "/api/v1/nodes/node/proxy/stats/summary"]);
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

/// Installs or upgrades the chart, and waits until all pods are ready.
async fn helm(command: &str, values: &Value) {
    let folder = tempfile::tempdir().expect("a folder");
    let file = folder.path().join("values.json");
    std::fs::write(&file, values.to_string()).expect("a file");
    let chart = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../deploy/chart");
    let [file, chart] = [&file, &chart].map(|path| path.to_str().expect("a path"));
    run("helm", &[command, "usher", chart, "--values", file, "--wait", "--timeout=5m"]).await;
}

/// Returns a running pod of a service. All get their share of the calls.
async fn pod_of(service: &str) -> String {
    let label = format!("app.kubernetes.io/component={service}");
    let running = "--field-selector=status.phase=Running";
    let pods = run("kubectl", &["get", "pods", "-l", &label, running, "-o", "name"]).await;
    pods.lines().next().expect("a pod").to_owned()
}

async fn evict(pod: &str) {
    let name = pod.trim_start_matches("pod/");
    let eviction = json!({
        "apiVersion": "policy/v1",
        "kind": "Eviction",
        "metadata": { "name": name, "namespace": "default" },
    });
    let folder = tempfile::tempdir().expect("a folder");
    let file = folder.path().join("eviction.json");
    std::fs::write(&file, eviction.to_string()).expect("a file");
    let path = format!("/api/v1/namespaces/default/pods/{name}/eviction");
    run("kubectl", &["create", "--raw", &path, "-f", file.to_str().expect("a path")]).await;
}

async fn run(program: &str, words: &[&str]) -> String {
    let output = Command::new(program).args(words).output().await.expect(program);
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{program} {:?}: {errors}", words.first());
    String::from_utf8(output.stdout).expect("UTF-8")
}

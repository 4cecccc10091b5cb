//! Runs `helm` and `kubectl`.

use std::{process::Stdio, time::Duration};

use serde_json::{Value, json};
use tokio::{io::AsyncWriteExt as _, process::Command, time::timeout};

/// Time for one command. Helm gives up earlier, and says why.
const COMMAND_TIMEOUT: Duration = Duration::from_secs(360);

/// Upgrades to today's chart, with the changes of the values on standard input.
pub const UPGRADE: &str = "helm upgrade usher deploy/chart --reuse-values --values -";

/// The workspace's folder.
pub const WORKSPACE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

/// Returns the first code block of a manual's page that contains `text`.
pub fn code_block<'a>(page: &'a str, text: &str) -> &'a str {
    let block = page.split("```").skip(1).step_by(2).find(|block| block.contains(text));
    block.and_then(|block| block.split_once('\n')).expect(text).1
}

/// Returns the command for a line of words. It runs in the workspace's folder.
pub fn command(line: &str) -> Command {
    let mut words = line.split(' ');
    let mut command = Command::new(words.next().expect("a program"));
    command.args(words).current_dir(WORKSPACE);
    command.stdout(Stdio::piped()).kill_on_drop(true);
    command
}

/// Runs a command that must succeed, and returns its output.
pub async fn run(line: &str) -> String {
    run_with_input(line, "").await
}

/// Runs a command that must succeed with this standard input, and returns its output.
pub async fn run_with_input(line: &str, input: impl ToString) -> String {
    let running = async {
        let mut child = command(line).stdin(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
        child.stdin.take().expect("a pipe").write_all(input.to_string().as_bytes()).await?;
        child.wait_with_output().await
    };
    let output = timeout(COMMAND_TIMEOUT, running).await.expect(line).expect(line);
    let printed = String::from_utf8(output.stdout).expect("UTF-8");
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{line}: {errors}{printed}");
    printed
}

/// Installs a chart as the release `usher`, and waits until all pods are ready.
pub async fn install(chart: &str, values: &Value) {
    run_with_input(&format!("helm install usher {chart} --values - --wait"), values).await;
}

/// Runs [`UPGRADE`], and waits until all pods are ready.
pub async fn upgrade(changes: &Value) {
    run_with_input(&format!("{UPGRADE} --wait"), changes).await;
}

/// Uninstalls the release, and waits until its pods are gone.
pub async fn uninstall() {
    run("helm uninstall usher --cascade foreground --wait").await;
    until_no_pods().await;
}

/// Waits until all pods have ended.
pub async fn until_no_pods() {
    let are_gone = async || run("kubectl get pods -o name").await.is_empty().then_some(());
    testkit::eventually("all pods have ended", are_gone).await;
}

/// Waits until the pods that a rollout has replaced are gone.
pub async fn until_none_terminates() {
    let line = "kubectl get pods -o jsonpath={.items[*].metadata.deletionTimestamp}";
    let are_gone = async || run(line).await.trim().is_empty().then_some(());
    testkit::eventually("the replaced pods have ended", are_gone).await;
}

/// Creates or replaces a Secret.
pub async fn apply_secret(name: &str, entries: Value) {
    let metadata = json!({ "name": name });
    let secret = json!({ "apiVersion": "v1", "kind": "Secret", "metadata": metadata, "stringData": entries });
    run_with_input("kubectl apply -f -", secret).await;
}

/// Returns the name of a service's newest running pod. Older ones may be terminating.
pub async fn pod_of(service: &str) -> String {
    let filter =
        format!("-l app.kubernetes.io/component={service} --field-selector=status.phase=Running");
    let pods =
        run(&format!("kubectl get pods {filter} --sort-by=.metadata.creationTimestamp -o name"))
            .await;
    pods.lines().last().expect("a pod").trim_start_matches("pod/").to_owned()
}

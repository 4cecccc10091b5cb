//! The chart's Job of `usher apply`, with the manual's file and commands.

use std::{fs, os::unix::fs::symlink};

use serde_json::{Value, json};
use stories::{PASSWORD, Platform};

use super::commands::{WORKSPACE, code_block, run_with_input, until_none_terminates};

/// The owner whom the file invites.
const GRACE: &str = "grace@example.com";

const SECRETS: &str = "\
SHOP_SECRET=a-secret-of-the-shop-for-this-trial-only
BILLING_SECRET=a-secret-of-billing-for-this-trial-only
";

fn file() -> &'static str {
    code_block(include_str!("../../../../../docs/setup/apply.md"), "[organisations.acme]")
}

/// Returns the manual's commands, from the one that begins with `start`.
fn commands_from(start: &str) -> &'static str {
    let block = code_block(include_str!("../../../../../docs/setup/kubernetes.md"), "apply.file");
    &block[block.find(start).expect(start)..]
}

/// Adds the Job to an installed chart. Then upgrades again, with a changed file.
pub async fn add_and_change(platform: &Platform) {
    let plan = run_beside(file(), commands_from("kubectl")).await;
    assert!(plan.contains("Applied."), "{plan}");
    until_none_terminates().await;
    let changed = file().replace("\"Office\"", "\"Head office\"");
    let plan = run_beside(&changed, commands_from("helm upgrade")).await;
    assert!(plan.contains("0 to create, 0 to adopt, 1 to change"), "{plan}");
    enrol_owner(platform, "Head office").await;
    println!("| the Job applies the manual's file, and its change at the next `helm upgrade` |");
}

/// Runs commands in a folder with the files that the manual names, and returns their output.
async fn run_beside(file: &str, commands: &str) -> String {
    let folder = tempfile::tempdir().expect("a folder");
    fs::write(folder.path().join("usher-apply.toml"), file).expect("the file");
    fs::write(folder.path().join("secrets.env"), SECRETS).expect("the secrets");
    symlink(format!("{WORKSPACE}/deploy"), folder.path().join("deploy")).expect("the chart");
    run_with_input("bash -e", format!("cd '{}'\n{commands}", folder.path().display())).await
}

/// Returns the values that run the Job from the install on. They need the Secrets of [`add_and_change`].
pub fn values() -> Value {
    json!({
        "apply": { "file": file() },
        "services": { "apply": { "extraEnvFrom": [{ "secretRef": { "name": "usher-apply" } }] } },
    })
}

/// Checks that the last Job found nothing to do.
pub async fn expect_unchanged() {
    let plan = run_with_input("bash -e", commands_from("kubectl logs")).await;
    assert!(plan.contains("0 to create, 0 to adopt, 0 to change"), "{plan}");
}

/// Checks that the file's invitee has got one email, whose link makes her the owner of Acme and its `office`.
pub async fn enrol_owner(platform: &Platform, office: &str) {
    let link = platform.link_mailed_to(GRACE).await;
    assert_eq!(platform.texts_mailed_to(GRACE).await.len(), 1);
    let enrolled = platform.anonymous().submit_form(&link, "Grace Hopper").await;
    let landing = enrolled.location.as_deref().unwrap_or_default();
    assert!(landing.starts_with("http://localhost:3000/sign-in"), "{enrolled:?}");
    let grace = platform.anonymous().sign_in(GRACE, PASSWORD).await;
    let mut path = "/api/organisations".to_owned();
    for name in ["Acme", office] {
        let listed = grace.get(&path).await.expect(200);
        let organisation = &listed["organisations"][0];
        assert_eq!(organisation["display_name"], name, "{listed}");
        let id = organisation["id"].as_str().expect("an ID");
        assert!(platform.allows(&grace, id, "members.remove").await, "{name}");
        path = format!("/api/organisations?parent_id={id}");
    }
}

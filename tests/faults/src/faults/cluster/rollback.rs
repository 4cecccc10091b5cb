//! A rollback to the last release, as the manual describes it.

use std::collections::BTreeSet;

use serde_json::Value;
use stories::{Client, PASSWORD};
use testkit::eventually;

use super::{
    FIRST_MEMBER, apply_job, checks,
    commands::{code_block, command, run, run_with_input},
    released_chart,
};
use crate::{lists, scene::Scene};

/// Enrols before the rollback.
const ENROLLED: &str = "alan@example.com";
/// Is invited before the rollback, and enrols after it.
const PENDING: &str = "sophie@example.com";
/// Is invited after the rollback.
const LATER: &str = "emmy@example.com";

/// What today's version has stored, and the last release must find.
pub struct Snapshot {
    member: Client,
    invitations: BTreeSet<(String, i32)>,
}

/// Adds a member and an invitation, and waits until no email is waiting.
///
/// The manual's other preparations concern features that this installation does not use.
pub async fn prepare(scene: &Scene) -> Snapshot {
    let Scene { platform, organisation, .. } = scene;
    let owner = platform.owner().await;
    let member = platform.member(&owner, organisation, ENROLLED, "admin").await;
    owner.invite(organisation, PENDING, "user").await;
    assert!(scene.becomes_idle().await, "the queues are not empty");
    eventually("the mail backlog is 0", async || {
        let line =
            "kubectl exec deployment/usher-gateway -- usher status usher-management --output json";
        let output = command(line).output().await.ok()?;
        let report: Value = serde_json::from_slice(&output.stdout).ok()?;
        report.get("mail_backlog")?.as_null()
    })
    .await;
    Snapshot { member, invitations: invitations(scene).await }
}

/// Runs the manual's commands. The first revision is the install of the last release.
pub async fn run_commands() {
    let manual = include_str!("../../../../../docs/setup/kubernetes.md");
    run_with_input("bash -e", code_block(manual, "helm rollback").replace("REVISION", "1")).await;
}

/// Checks that the last release runs, has lost nothing, and lets people join with the offered rights.
pub async fn check(scene: &Scene, before: Snapshot) {
    let Scene { platform, organisation, .. } = scene;
    let images = run("kubectl get deployments -o jsonpath={..image}").await;
    assert!(images.split(' ').all(|image| image == "usher:released"), "{images}");
    let after = invitations(scene).await;
    let lost: Vec<_> = before.invitations.difference(&after).collect();
    assert!(lost.is_empty(), "lost or changed: {lost:?}");

    // The member still has the token that today's version issued.
    before.member.invite(organisation, LATER, "user").await;
    for email in [PENDING, LATER] {
        let link = platform.link_mailed_to(email).await;
        assert_eq!(platform.texts_mailed_to(email).await.len(), 1, "{email}");
        let (status, page) = platform.anonymous().enrol(&link, "Ada Lovelace", PASSWORD).await;
        assert_eq!(status, 200, "{page}");
    }
    for email in [FIRST_MEMBER, ENROLLED, PENDING, LATER] {
        let member = platform.anonymous().sign_in(email, PASSWORD).await;
        assert!(platform.allows(&member, organisation, "organisations.read").await, "{email}");
        let is_admin = platform.allows(&member, organisation, "members.remove").await;
        assert_eq!(is_admin, email == ENROLLED, "{email}");
    }
    let count = before.invitations.len();
    println!("| after `helm rollback`, {count} invitations are unchanged, and people enrol |");

    run(&format!("helm upgrade usher {} --reset-then-reuse-values --wait", released_chart())).await;
    apply_job::expect_unchanged().await;
    apply_job::enrol_owner(platform, "Office").await;
    checks::operate(platform).await;
}

/// Returns the ID and the state of each invitation.
async fn invitations(scene: &Scene) -> BTreeSet<(String, i32)> {
    lists::invitations(scene).await.into_iter().map(|it| (it.id, it.state)).collect()
}

//! An audit export has changes that only the operator can complete.

use super::*;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_second_run_completes_the_first_and_keeps_new_grants() {
    let mut scene = Scene::on(Platform::up(&[]).await).await;
    let owner = scene.owner.clone();
    let founder = text(&owner.get("/api/me").await.expect(200)["id"]);
    let head = scene.platform.member(&owner, &scene.trust, ERASED, "owner").await;
    let head = text(&head.get("/api/me").await.expect(200)["id"]);
    let members = format!("/api/organisations/{}/members", scene.trust);
    owner.delete(&format!("{members}/{founder}")).await.expect(204);
    let robot = owner.post("/api/service-accounts", &json!({ "name": "robot" })).await.expect(201);
    back_up(&mut scene.platform).await;

    let secret = format!("/api/service-accounts/{}/secret", text(&robot["id"]));
    let ada = format!("/api/users/{}", scene.ada);
    owner.post(&secret, &json!({})).await.expect(200);
    scene.platform.member(&owner, &scene.trust, "successor@example.com", "owner").await;
    owner.delete(&format!("/api/users/{head}")).await.expect(204);
    owner.patch(&ada, &json!({ "status": "suspended" })).await.expect(200);
    let export = export_with(&scene, &["rotate_secret", "users.erase", "users.suspend"]).await;
    restore(&mut scene.platform).await;

    let warning = after_restore(&scene.platform, &["--dry-run"]).await.expect("a dry run");
    assert!(warning.contains("Without --audit-export"), "{warning}");
    let edited = path_of(&scene.platform, "edited.jsonl");
    let lines = fs::read_to_string(&export).expect("an export");
    fs::write(&edited, lines.replace("users.suspend", "users.erase")).expect("a file");
    let refusal = after_restore(&scene.platform, &["--audit-export", &edited]).await;
    assert!(refusal.expect_err("a refusal").contains("was changed after it got its hash"));

    let flags = ["--audit-export", &export];
    let first = after_restore(&scene.platform, &flags).await.expect_err("tasks");
    for line in [
        // The refused run has begun no hold.
        "All queued emails are held",
        &format!("To do: erase user {head}"),
        &format!("Repeated: suspend user {head}"),
        &format!("Repeated: suspend user {}", scene.ada),
        "To do: rotate the secret of service account",
    ] {
        assert!(first.contains(line), "{line}: {first}");
    }

    start(&mut scene.platform).await;
    scene.owner = scene.platform.owner().await;
    let owner = scene.owner.clone();
    owner.post(&secret, &json!({})).await.expect(200);
    scene.platform.member(&owner, &scene.trust, "deputy@example.com", "owner").await;
    owner.patch(&ada, &json!({ "status": "active" })).await.expect(200);
    export_with(&scene, &["rotate_secret", "users.resume"]).await;
    stop(&mut scene.platform).await;
    fs::write(&export, lines).expect("a file");
    let second = after_restore(&scene.platform, &flags).await.expect("a run");
    assert!(second.contains(&format!("Repeated: erase user {head}")), "{second}");
    assert_eq!(second.matches("Repeated").count(), 1, "{second}");
}

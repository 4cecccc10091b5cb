//! The platform owner connects a directory and resolves its conflicts, on the pages.

use stories::OWNER;

use super::*;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_draft_with_a_mistyped_issuer_is_corrected_tried_and_activated() {
    let scene = Scene::set().await;
    let clock = scene.platform.clock.clone().map_or(Clock::System, Clock::Manual);
    let entra = Issuer::start(Issuer::ENTRA, clock).await;
    entra.answer_with(vouched("grace", GRACE), Signature::Genuine);
    scene.platform.member(&scene.owner, &scene.trust, GRACE, "user").await;
    let mut owner = Browser::of(&scene);
    owner.sign_in_with_password(OWNER).await;
    let form = |issuer, secret| {
        [
            ("display_name", "Entra"),
            ("issuer", issuer),
            ("client_id", Issuer::CLIENT_ID),
            ("client_secret", secret),
            ("domains", "staff.example"),
        ]
    };
    let mistyped = form("https://127.0.0.1:9/staff", Issuer::CLIENT_SECRET);
    let draft = owner.submit("/platform/directories/new", &mistyped).await;
    assert_says(&draft, 200, "This draft affects nobody yet");
    let listed = scene.owner.get("/api/directories").await.expect(200);
    let id = listed["directories"][0]["id"].as_str().expect("an id");
    assert_says(&draft, 200, &format!("/directories/{id}/return"));
    let mut grace = Browser::of(&scene);
    assert_says(&grace.open("/sign-in").await, 200, "type=\"password\"");
    assert_says(&grace.sign_in_with_password(GRACE).await, 200, "Your account</h1>");

    let path = format!("/platform/directories/{id}");
    let early = owner.submit(&path, &[("action", "activate")]).await;
    assert_says(&early, 422, "No trial sign-in has passed");
    assert_says(&owner.submit(&path, &form(&entra.url, "")).await, 422, "it is needed again");
    let corrected = owner.submit(&path, &form(&entra.url, Issuer::CLIENT_SECRET)).await;
    assert_says(&corrected, 200, "Start a trial sign-in");
    assert_says(&owner.submit(&path, &[("action", "trial")]).await, 200, "is verified");
    // Saving the same settings keeps the trial.
    assert_says(&owner.submit(&path, &form(&entra.url, "")).await, 200, "value=\"activate\"");
    let active = owner.submit(&path, &[("action", "activate")]).await;
    assert_says(&active, 200, "Manage provisioning");
    assert!(!active.body.contains("name=\"issuer\""));
    let account = Browser::of(&scene).go_on(GRACE, "/account").await;
    assert_says(&account, 200, "You sign in with your work account");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_person_with_a_new_subject_gets_their_account_back_by_a_decision() {
    let staff = Staff::set().await;
    let grace = staff.with_password().await;
    staff.sign_in(vouched("grace", GRACE)).await;
    let refused = staff.sign_in(vouched("rehired", GRACE)).await.1;
    assert_says(&refused, 403, "The platform owner can now see this conflict");

    let mut owner = staff.browser();
    owner.sign_in_with_password(OWNER).await;
    assert_says(&owner.open("/platform/directories").await, 200, ">Conflicts<");
    let listed = staff.scene.owner.get(&format!("{}/conflicts", staff.path)).await.expect(200);
    let id = listed["conflicts"][0]["id"].as_str().expect("an id");
    let directory = staff.path.replace("/api/", "/platform/");
    let path = format!("{directory}/conflicts/{id}");
    let page = owner.open(&directory).await;
    assert_says(&page, 200, &format!("/platform/users/{grace}"));
    assert_says(&page, 200, &format!("{path}?decision=same"));
    let question = owner.open(&format!("{path}?decision=same")).await;
    assert_says(&question, 200, "<strong>Trust</strong>");
    assert_says(&question, 200, "present SSO link ends");

    let resolved = owner.submit(&path, &[("decision", "same")]).await;
    assert_says(&resolved, 200, "The person must now sign in again.");
    assert_says(&resolved, 200, "There is no open conflict.");
    assert_says(&owner.submit(&path, &[("decision", "different")]).await, 200, "resolved already");
    assert_says(&staff.sign_in(vouched("rehired", GRACE)).await.1, 200, "Trust");
}

//! People who manage an application let themselves in, within the grant ceiling and the approval policy.

use serde_json::json;
use stories::OWNER;

use super::scene::{ADA, Scene, request};
use crate::directories::Browser;

const BUTTON: &str = "Grant myself access";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_refusal_page_lets_a_manager_in() {
    let scene = Scene::set().await;
    let wiki = scene.register(json!({})).await;
    let next = request(&wiki, "scope=openid").replace(':', "%3A");
    let form = [("next", &*next), ("grant_at", &*scene.trust)];
    let mut ada = signed_in(&scene, ADA).await;
    assert!(!ada.open(&next).await.body.contains(BUTTON));
    assert_eq!(ada.submit("/requests/application", &form).await.status, 422);

    let mut owner = signed_in(&scene, OWNER).await;
    require_approval(&scene, true).await;
    assert!(!owner.open(&next).await.body.contains(BUTTON));
    require_approval(&scene, false).await;
    let for_school = format!("{next}&organisation={}", scene.school);
    assert!(!owner.open(&for_school).await.body.contains(BUTTON));
    assert!(owner.open(&next).await.body.contains(BUTTON));
    let back = owner.submit("/requests/application", &form).await;
    scene.redeem(&wiki, &back).await;
}

async fn signed_in(scene: &Scene, email: &str) -> Browser {
    let mut browser = Browser::of(scene);
    browser.sign_in_with_password(email).await;
    browser
}

async fn require_approval(scene: &Scene, is_required: bool) {
    let policy = json!({ "invitation_policy": { "approval_required": is_required } });
    scene.owner.patch(&format!("/api/organisations/{}", scene.trust), &policy).await.expect(200);
}

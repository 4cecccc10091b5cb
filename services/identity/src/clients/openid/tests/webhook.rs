use super::*;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_code_waits_briefly_for_the_access_webhook() {
    let scene = Scene::set(TestInfra::sqlite().await).await;
    let left_after_sign_in = async |checks| {
        scene.fixture.organisations().pending_webhook_checks = checks;
        scene.code(request()).await;
        scene.fixture.organisations().pending_webhook_checks
    };
    assert_eq!(left_after_sign_in(Some(2)).await, Some(2), "it has no access URL");

    scene.change(|it| it.application.access_url = "https://portal.example/access".to_owned());
    assert_eq!(left_after_sign_in(Some(2)).await, Some(0));
    assert!(left_after_sign_in(Some(30)).await > Some(0), "the wait has a limit");
    assert_eq!(left_after_sign_in(None).await, None, "an error stops no sign-in");
}

//! Usher follows a provider's certificates at its metadata URL.

use api::identity::v1::*;
use kernel::Duration;
use testkit::{
    HttpSink, TestInfra,
    saml::{FIRST, SECOND, metadata},
};

use super::{Scene, staff, unchanged};
use crate::{Identity, sso_and_scim::directories::saml_provider::rollover::read_due};

testkit::on_both_databases!(
    an_unknown_signature_has_the_metadata_read_once_a_minute,
    a_daily_reading_replaces_all_keys_and_a_failed_one_keeps_them,
    #[long_on_postgres]
    an_uploaded_certificate_warns_before_it_expires_and_still_works,
);

async fn with_url(test_infra: TestInfra) -> (Scene, HttpSink) {
    let (provider, saml_metadata_url) = HttpSink::start(&[]).await;
    provider.answer(200, &metadata(&[FIRST]));
    let directory = Directory { saml_metadata_url, saml_metadata: String::new(), ..staff() };
    (Scene::set(test_infra, directory).await, provider)
}

async fn check(scene: &Scene) -> DirectoryFinding {
    let request = CheckDirectoryRequest { id: scene.directory.id.clone() };
    let checked = scene.fixture.owner().await.directories().check_directory(request).await;
    checked.unwrap().into_inner().findings.remove(0)
}

async fn an_unknown_signature_has_the_metadata_read_once_a_minute(test_infra: TestInfra) {
    let (scene, provider) = with_url(test_infra).await;
    assert!(scene.admits(FIRST).await);
    assert_eq!(provider.got().len(), 1);

    provider.answer(200, &metadata(&[FIRST]));
    provider.answer(200, &metadata(&[SECOND]));
    assert_eq!([scene.admits(SECOND).await, scene.admits(SECOND).await], [false; 2]);
    assert_eq!(provider.got().len(), 2);

    scene.fixture.pass(Duration::minutes(1));
    assert_eq!([scene.admits(SECOND).await, scene.admits(FIRST).await], [true, false]);
    assert_eq!(provider.got().len(), 3);
    assert!(!scene.get().await.is_secret_expiring, "nobody needs to renew it");
}

async fn a_daily_reading_replaces_all_keys_and_a_failed_one_keeps_them(test_infra: TestInfra) {
    let (scene, provider) = with_url(test_infra).await;
    let infra = &scene.fixture.test_infra.infra;
    let identity = Identity::open(infra, scene.fixture.database.clone()).unwrap();
    let read_after = async |time| {
        scene.fixture.pass(time);
        read_due(&identity).await.unwrap();
        scene.get().await.saml_metadata_failure
    };
    read_after(Duration::hours(23)).await;
    assert_eq!(provider.got().len(), 1);

    let moved = metadata(&[SECOND]).replace("idp.staff", "idp.other");
    for (time, status, body, cause) in [
        (Duration::hours(1), 503, "", "503"),
        (Duration::minutes(2), 200, "<html/>", "exactly one identity provider"),
        (Duration::minutes(2), 200, &moved, "another entity ID"),
    ] {
        provider.answer(status, body);
        assert!(read_after(time).await.contains(cause), "{cause}");
        assert!(scene.admits(FIRST).await);
        provider.answer(status, body);
        let DirectoryFinding { ok, message, .. } = check(&scene).await;
        assert!(!ok && message.contains(cause), "{message}");
    }

    provider.answer(200, &metadata(&[SECOND]));
    assert!(check(&scene).await.message.contains("other certificates"));
    let thief = scene.begin().await;
    let kept = scene.post(&thief.visit.relay_state, &thief.visit.respond(FIRST, unchanged)).await;
    provider.answer(200, &metadata(&[SECOND]));
    assert_eq!(read_after(Duration::minutes(2)).await, "");
    assert_eq!(scene.finish(&kept.unwrap(), &thief).await.unwrap().tokens, None);
    assert_eq!([scene.admits(SECOND).await, scene.admits(FIRST).await], [true, false]);
}

async fn an_uploaded_certificate_warns_before_it_expires_and_still_works(test_infra: TestInfra) {
    let scene =
        Scene::set(test_infra, Directory { saml_metadata: metadata(&[SECOND]), ..staff() }).await;
    assert!(scene.directory.is_secret_expiring);
    assert_eq!(scene.directory.saml_certificate_expires_on, "2020-01-01");
    assert!(check(&scene).await.hint.contains("upload its metadata"));
    assert!(scene.admits(SECOND).await);

    let both = Directory { saml_metadata: metadata(&[SECOND, FIRST]), ..Default::default() };
    assert!(!scene.update("saml_metadata", both).await.unwrap().is_secret_expiring);
    assert_eq!([scene.admits(SECOND).await, scene.admits(FIRST).await], [true; 2]);
}

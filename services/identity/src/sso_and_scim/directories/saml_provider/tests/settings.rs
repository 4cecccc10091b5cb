//! Drafts, the settings that an activation fixes, and the upgrade gate.

use api::identity::v1::{begin_directory_sign_in_request::Person, *};
use sea_orm::ConnectionTrait as _;
use testkit::{
    TestInfra,
    saml::{FIRST, SECOND, metadata},
};

use super::{Scene, create, staff, unchanged};
use crate::testing::{TestService, reason, violations};

testkit::on_both_databases!(
    a_draft_needs_a_trial_with_its_last_settings,
    #[long_on_postgres]
    wrong_settings_are_refused_by_their_field,
);

fn with_file(saml_metadata: String) -> Directory {
    Directory { saml_metadata, ..staff() }
}

fn with_subject(name: &str) -> Directory {
    Directory { saml_subject_attribute: name.to_owned(), ..staff() }
}

async fn a_draft_needs_a_trial_with_its_last_settings(test_infra: TestInfra) {
    let scene = Scene::draft(test_infra, with_file(String::new())).await;
    let Directory { id, issuer, saml_audience, redirect_url, .. } = &scene.directory;
    assert!(issuer.is_empty() && saml_audience.ends_with(&format!("/directories/{id}/saml")));
    assert_eq!(*redirect_url, format!("{saml_audience}/reply"));
    let begin = async |person| {
        let request = BeginDirectorySignInRequest { person: Some(person), ..Default::default() };
        reason(scene.begin_with(request).await)
    };
    let activate = async || {
        let request =
            ActivateDirectoryRequest { id: id.clone(), replaced_directory_id: String::new() };
        reason(scene.fixture.owner().await.directories().activate_directory(request).await)
    };
    assert_eq!(begin(Person::TrialDirectoryId(id.clone())).await, "DIRECTORY_UNAVAILABLE");
    scene.update("saml_metadata", staff()).await.unwrap();
    assert_eq!(begin(Person::PortalDirectoryId(id.clone())).await, "DIRECTORY_NOT_FOUND");

    for (field, other) in [
        ("saml_subject_attribute", with_subject("user.id")),
        ("saml_metadata", with_file(metadata(&[SECOND]))),
    ] {
        scene.sign_in(FIRST, unchanged).await;
        assert!(scene.get().await.has_passed_trial);
        assert!(!scene.update(field, other).await.unwrap().has_passed_trial, "{field}");
        scene.update(field, staff()).await.unwrap();
    }
    let trip = scene.begin().await;
    let state = scene.post(&trip.visit.relay_state, &trip.visit.respond(FIRST, unchanged)).await;
    scene.update("saml_metadata", with_file(metadata(&[SECOND]))).await.unwrap();
    scene.finish(&state.unwrap(), &trip).await.unwrap();
    assert_eq!(activate().await, "TRIAL_REQUIRED");
    scene.sign_in(SECOND, unchanged).await;
    assert_eq!(activate().await, "OK");

    let elsewhere = with_file(metadata(&[FIRST]).replace("idp.staff", "idp.other"));
    for (field, other) in
        [("saml_subject_attribute", with_subject("user.id")), ("saml_metadata", elsewhere)]
    {
        assert_eq!(violations(scene.update(field, other).await), [format!("directory.{field}")]);
    }
    let cleared = scene.update("saml_metadata", Directory::default()).await;
    assert_eq!(violations(cleared), ["directory.saml_metadata_url"]);
    scene.update("saml_metadata", staff()).await.unwrap();
}

async fn wrong_settings_are_refused_by_their_field(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    let with_url =
        |url: &str| Directory { saml_metadata_url: url.to_owned(), ..with_file(String::new()) };
    let openid = Directory {
        protocol: DirectoryProtocol::OpenidConnect.into(),
        issuer: "https://id.staff.example".to_owned(),
        client_id: "usher".to_owned(),
        client_secret: "a secret".to_owned(),
        ..staff()
    };
    for (wrong, field) in [
        (with_file(String::new()), "saml_metadata_url"),
        (with_url("http://idp.staff.example/metadata"), "saml_metadata_url"),
        (
            Directory {
                saml_metadata: staff().saml_metadata,
                ..with_url("https://idp.staff.example")
            },
            "saml_metadata_url",
        ),
        (with_file(staff().saml_metadata + &" ".repeat(200_000)), "saml_metadata"),
        (
            with_file(staff().saml_metadata.replace("Location=\"https", "Location=\"http")),
            "saml_metadata",
        ),
        (
            with_file(staff().saml_metadata.replace("Location=\"https", "Location=\"javascript")),
            "saml_metadata",
        ),
        (Directory { client_id: "usher".to_owned(), ..staff() }, "client_id"),
        (Directory { issuer: "https://idp.staff.example".to_owned(), ..staff() }, "issuer"),
        (openid, "saml_metadata"),
    ] {
        assert_eq!(violations(create(&fixture, wrong).await), [format!("directory.{field}")]);
    }
    create(&fixture, staff()).await.unwrap();
    let again = Directory { domains: vec!["other.example".to_owned()], ..staff() };
    assert_eq!(reason(create(&fixture, again).await), "DIRECTORY_EXISTS");
}

#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn no_saml_directory_is_created_while_the_last_release_runs() {
    let fixture = TestService::without_jobs(TestInfra::postgres().await).await;
    for (age, expected) in [(0, "UPGRADE_IN_PROGRESS"), (61, "OK")] {
        let heartbeat =
            format!("SELECT setval('heartbeat_0_6', extract(epoch FROM now())::bigint - {age})");
        fixture.database.write().execute_unprepared(&heartbeat).await.unwrap();
        assert_eq!(reason(create(&fixture, staff()).await), expected);
    }
}

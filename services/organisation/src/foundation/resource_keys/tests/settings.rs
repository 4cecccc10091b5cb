//! The settings that are stored with a key: the protection, and the version of the secrets.

use std::sync::Arc;

use api::{operations::v1::*, organisation::v1::*};
use base64::{Engine as _, engine::general_purpose::STANDARD};
use kernel::{Duration, parse_id};
use sea_orm::EntityTrait as _;
use testkit::{HttpRequest, HttpSink, TestInfra, eventually};
use tonic::Status;

use super::{adopt, create, shop};
use crate::{
    applications::tests::is_authenticated,
    entity::{application, callback_rotation, organisation::PLATFORM, removed_application},
    outbound::webhooks::signed_delivery::sign,
    testing::{Account, TestService, reason, violations},
    tree::organisations::tests::{move_organisation, preview},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    no_tenant_archives_or_moves_what_is_above_a_protected_resource,
    only_the_platform_removes_a_protected_application,
    each_version_rotates_once_and_its_overlap_ends,
    both_webhook_secrets_sign_during_an_overlap,
);

const PROTECTED: &str = "RESOURCE_PROTECTED";

async fn protect(by: &Account, kind: &str, id: &str, protected: bool) -> String {
    let request =
        ProtectResourceRequest { kind: kind.to_owned(), resource_id: id.to_owned(), protected };
    reason(by.resource_keys().protect_resource(request).await)
}

async fn archive(by: &Account, id: &str) -> String {
    let request = ArchiveOrganisationRequest { id: id.to_owned(), ..Default::default() };
    reason(by.organisations().archive_organisation(request).await)
}

async fn remove(by: &Account, id: &str) -> String {
    let request = RemoveApplicationRequest { id: id.to_owned(), ..Default::default() };
    reason(by.applications().remove_application(request).await)
}

fn client_secret(number: u8) -> String {
    number.to_string().repeat(32)
}

fn callback_secret(number: u8) -> String {
    format!("whsec_{}", STANDARD.encode([number; 32]))
}

fn keyed_shop(root: &str) -> CreateApplicationRequest {
    CreateApplicationRequest {
        resource_key: "shop".to_owned(),
        client_secret: client_secret(0),
        callback_secret: callback_secret(0),
        ..shop(root)
    }
}

/// Returns a rotation to the secrets that have the number of the version.
fn rotation(id: &str, version: u8, seconds: i64) -> RotateResourceSecretsRequest {
    RotateResourceSecretsRequest {
        kind: "application".to_owned(),
        resource_id: id.to_owned(),
        secret_version: version.into(),
        secret_overlap: Some(prost_types::Duration { seconds, nanos: 0 }),
        client_secret: client_secret(version),
        callback_secret: callback_secret(version),
        ..Default::default()
    }
}

async fn rotate(
    by: &Account,
    request: RotateResourceSecretsRequest,
) -> Result<Vec<String>, Status> {
    Ok(by.resource_keys().rotate_resource_secrets(request).await?.into_inner().differing_secrets)
}

/// Returns the numbers of the client secrets that work, and of the webhook secrets that sign.
async fn in_force(fixture: &TestService, id: &str) -> [Vec<u8>; 2] {
    let database = fixture.service.database.read();
    let row = application::Entity::find_by_id(parse_id(id).unwrap())
        .one(database)
        .await
        .unwrap()
        .unwrap();
    let first = row.chosen_callback_secret.as_deref();
    let secrets = callback_rotation::secrets(database, row.callback_seed(), first, fixture.now());
    let (current, earlier) = secrets.await.unwrap();
    let keys: Vec<_> = earlier
        .into_iter()
        .chain([current])
        .flat_map(|it| it.keys(&fixture.service.callback_key))
        .collect();
    let mut clients = Vec::new();
    for number in 0..4 {
        if is_authenticated(fixture, id, &client_secret(number)).await {
            clients.push(number);
        }
    }
    [clients, (0..4_u8).filter(|it| keys.contains(&[*it; 32])).collect()]
}

async fn no_tenant_archives_or_moves_what_is_above_a_protected_resource(test_infra: TestInfra) {
    let fixture = TestService::of_depth(test_infra, 4).await;
    let (tenant, root) = fixture.root("Acme").await;
    let office = fixture.organisation(&tenant, "Office", &root).await;
    let team = fixture.organisation(&tenant, "Team", &office).await;
    let other = fixture.organisation(&tenant, "Other", &root).await;
    let pipeline = fixture.provisioning();
    assert_ne!(protect(&pipeline, "organisation", &team, true).await, "OK", "it has no key");
    assert_eq!(adopt(&pipeline, "team", &team).await, "OK");
    let application = create(&pipeline, keyed_shop(&team)).await.unwrap();
    let buttons = async |who: &Account| {
        let request = GetOrganisationRequest { id: office.clone() };
        let found = who
            .organisations()
            .get_organisation(request)
            .await
            .unwrap()
            .into_inner()
            .organisation
            .unwrap();
        [!found.archiving_reserved, found.may_move]
    };

    for (kind, id) in [("organisation", &team), ("application", &application)] {
        assert_eq!(buttons(&tenant).await, [true; 2]);
        let etag = preview(&tenant, &office, &other).await.unwrap().etag;
        assert_eq!(protect(&pipeline, kind, id, true).await, "OK");
        assert_eq!(protect(&tenant, kind, id, false).await, "SCOPE_MISSING");
        for above in [&team, &office, &root] {
            assert_eq!(archive(&tenant, above).await, PROTECTED);
        }
        assert_eq!(reason(preview(&tenant, &team, &other).await), PROTECTED);
        assert_eq!(reason(move_organisation(&tenant, &office, &other, &etag).await), PROTECTED);
        assert_eq!(buttons(&tenant).await, [false; 2]);
        assert_eq!(protect(&pipeline, kind, id, false).await, "OK");
    }

    assert_eq!(protect(&pipeline, "organisation", &team, true).await, "OK");
    assert_eq!(adopt(&pipeline, "team", &team).await, "OK");
    let owner = fixture.platform_owner().await;
    assert_eq!(buttons(&owner).await, [true; 2]);
    preview(&owner, &office, &other).await.unwrap();
    assert_eq!(archive(&tenant, &other).await, "OK");
    assert_eq!(archive(&owner, &root).await, "OK");
}

async fn only_the_platform_removes_a_protected_application(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (tenant, root) = fixture.root("Acme").await;
    let staff = fixture.member("staff@example.com", &PLATFORM.to_string(), &["admin"]).await;
    let pipeline = fixture.provisioning();
    let id = create(&pipeline, keyed_shop(&root)).await.unwrap();
    for _ in 0..2 {
        assert_eq!(protect(&pipeline, "application", &id, true).await, "OK");
    }
    assert_eq!(fixture.history("applications.update", &id).await, 1);

    for (who, expected) in [(&tenant, PROTECTED), (&staff, "OK")] {
        let request = GetApplicationRequest { id: id.clone() };
        let found = who.applications().get_application(request).await.unwrap().into_inner();
        assert_eq!(found.application.unwrap().removal_reserved, expected == PROTECTED);
        assert_eq!(remove(who, &id).await, expected);
    }
}

async fn each_version_rotates_once_and_its_overlap_ends(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (tenant, root) = fixture.root("Acme").await;
    let pipeline = fixture.provisioning();
    let id = create(&pipeline, keyed_shop(&root)).await.unwrap();
    assert_eq!(reason(rotate(&tenant, rotation(&id, 1, 0)).await), "SCOPE_MISSING");
    assert_eq!(violations(rotate(&pipeline, rotation(&id, 1, -1)).await), ["secret_overlap"]);
    let short =
        RotateResourceSecretsRequest { callback_secret: "x".to_owned(), ..rotation(&id, 1, 0) };
    assert_eq!(violations(rotate(&pipeline, short).await), ["callback_secret"]);
    for request in [
        RotateResourceSecretsRequest { secret_version: 0, ..rotation(&id, 1, 0) },
        RotateResourceSecretsRequest { validate_only: true, ..rotation(&id, 1, 0) },
    ] {
        assert_eq!(rotate(&pipeline, request).await.unwrap(), ["client_secret", "callback_secret"]);
    }
    assert_eq!(in_force(&fixture, &id).await, [[0_u8]; 2]);

    let (first, second) = tokio::join!(
        rotate(&pipeline, rotation(&id, 1, 60)),
        rotate(&pipeline, rotation(&id, 1, 60))
    );
    assert_ne!(first.unwrap(), second.unwrap());
    assert_eq!(in_force(&fixture, &id).await, [[0_u8, 1]; 2]);
    fixture.pass(Duration::seconds(60));
    assert_eq!(in_force(&fixture, &id).await, [[1_u8]; 2]);

    rotate(&pipeline, rotation(&id, 2, 0)).await.unwrap();
    rotate(&pipeline, rotation(&id, 1, 0)).await.unwrap();
    callback_rotation::prune(&fixture.service.database).await.unwrap();
    assert_eq!(in_force(&fixture, &id).await, [[2_u8]; 2]);
    for action in ["applications.rotate_client_secret", "applications.rotate_callback_secret"] {
        assert_eq!(fixture.history(action, &id).await, 2);
    }

    rotate(&pipeline, rotation(&id, 3, 60)).await.unwrap();
    let by_hand = RotateCallbackSecretRequest { id: id.clone(), ..Default::default() };
    tenant.applications().rotate_callback_secret(by_hand).await.unwrap();
    assert_eq!(rotate(&pipeline, rotation(&id, 3, 60)).await.unwrap(), ["callback_secret"]);
    assert_eq!(in_force(&fixture, &id).await, [vec![2_u8, 3], Vec::new()]);

    assert_eq!(remove(&tenant, &id).await, "OK");
    let database = &fixture.service.database;
    removed_application::prune(database, fixture.now()).await.unwrap();
    assert_eq!(callback_rotation::Entity::find().one(database.read()).await.unwrap(), None);
}

async fn both_webhook_secrets_sign_during_an_overlap(mut test_infra: TestInfra) {
    let (sink, access_url) = HttpSink::start(&[]).await;
    Arc::make_mut(&mut test_infra.infra.settings).callback_private_networks = true;
    let fixture = TestService::set(test_infra).await;
    let (tenant, root) = fixture.root("Acme").await;
    let pipeline = fixture.provisioning();
    let callback_hosts = vec![access_url.split('/').nth(2).unwrap().to_owned()];
    let request = CreateApplicationRequest { callback_hosts, access_url, ..keyed_shop(&root) };
    let id = create(&pipeline, request).await.unwrap();
    rotate(&pipeline, rotation(&id, 1, 3600)).await.unwrap();

    assert_eq!(remove(&tenant, &id).await, "OK");

    let got: HttpRequest = eventually("a webhook", async || sink.got().into_iter().next()).await;
    let signed =
        format!("{}.{}.{}", got.header("webhook-id"), got.header("webhook-timestamp"), got.body);
    let expected = [1_u8, 0].map(|number| sign(&[number; 32], &signed));
    assert_eq!(got.header("webhook-signature"), expected.join(" "));
}

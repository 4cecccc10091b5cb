use api::operations::v1::{AdoptResourceRequest, RotateResourceSecretsRequest};

use super::*;
use crate::foundation::rate_limits::SECRET_COMPARISONS;

testkit::on_both_databases!(a_version_is_stored_only_with_its_secret);

async fn a_version_is_stored_only_with_its_secret(test_infra: TestInfra) {
    let cache = test_infra.infra.cache.clone();
    let fixture = TestService::set(test_infra).await;
    let (_, stored) = fixture.with_directory(false).await;
    let mut keys = fixture.owner().await.resource_keys();
    let kind = "directory".to_owned();
    let resource_id = stored.id.clone();
    let request = AdoptResourceRequest {
        kind: kind.clone(),
        key: "staff".to_owned(),
        resource_id: resource_id.clone(),
    };
    keys.adopt_resource(request).await.unwrap();
    let client_secret = "second".to_owned();
    let newer = Directory { client_secret: client_secret.clone(), etag: String::new(), ..stored };
    let request = RotateResourceSecretsRequest {
        kind,
        resource_id,
        secret_version: 2,
        client_secret,
        ..Default::default()
    };
    assert_eq!(reason(keys.rotate_resource_secrets(request.clone()).await), "ETAG_MISMATCH");

    let read_by_older_run = update(&fixture, newer, &["client_secret"]).await.unwrap();
    let response = keys.rotate_resource_secrets(request.clone()).await.unwrap();
    assert_eq!(response.into_inner().previous_version, 0);
    let older = Directory { client_secret: "first".to_owned(), ..read_by_older_run };
    assert_eq!(reason(update(&fixture, older, &["client_secret"]).await), "ETAG_MISMATCH");

    while SECRET_COMPARISONS.check(&cache, &request.resource_id).await.is_ok() {}
    assert_eq!(reason(keys.rotate_resource_secrets(request).await), "TOO_MANY_ATTEMPTS");
}

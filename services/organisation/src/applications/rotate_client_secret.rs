use api::organisation::v1::{RotateClientSecretRequest, RotateClientSecretResponse};
use kernel::{Fields, parse_id};
use service::parse_overlap;

use super::client_secret;
use crate::{
    Organisations,
    entity::role,
    error::Error,
    foundation::{application_lookup::find_managed, call::Call},
};

/// Replaces the client secret. The earlier one stays valid for the chosen time, and any older one ends at
/// once.
///
/// Only the first answer contains the new secret: it is not stored, and a repeated request returns none.
///
/// Needs `applications.manage` at its organisation.
pub(crate) async fn rotate_client_secret(
    service: &Organisations,
    call: &Call,
    request: RotateClientSecretRequest,
) -> Result<RotateClientSecretResponse, Error> {
    let RotateClientSecretRequest { id, overlap, request_id: _ } = request;
    let mut fields = Fields::default();
    let id = fields.read("id", parse_id(&id));
    let overlap = fields.read("overlap", parse_overlap(overlap.unwrap_or_default().seconds));
    let (Some(id), Some(overlap)) = (id, overlap) else { return Err(Error::Invalid(fields)) };

    let change = service.begin(call).await?;
    let found = find_managed(&change, call, id).await?;
    let client_secret = kernel::random_secret();
    let rotated = client_secret::replace(&change, &found, &client_secret, overlap).await?;
    let default = role::by_id(&change, [rotated.default_role_id]).await?.to_string();
    let application = Some(rotated.into_proto(default, change.now));
    // The answer is stored for repeated requests. The secret must not be stored.
    let answer = RotateClientSecretResponse { application, client_secret: String::new() };
    let answer = change.commit(answer).await?;
    Ok(RotateClientSecretResponse { client_secret, ..answer })
}

#[cfg(test)]
mod tests {
    use api::organisation::v1::{
        CreateApplicationRequest, CreateApplicationResponse, GetApplicationRequest,
    };
    use kernel::Duration;
    use testkit::TestInfra;
    use tonic::Status;

    use super::*;
    use crate::{
        applications::tests::{is_authenticated, new},
        testing::{Account, TestService, reason, violations},
    };

    testkit::on_both_databases!(
        #[long_on_postgres]
        the_earlier_secret_is_valid_until_its_time_ends,
        #[long_on_postgres]
        without_an_overlap_the_earlier_secret_ends_at_once,
        a_repeated_rotation_returns_no_secret,
        #[long_on_postgres]
        a_public_application_has_no_client_secret,
    );

    async fn create(by: &Account, root: &str) -> (String, String) {
        let answer = by.applications().create_application(new(root)).await.unwrap().into_inner();
        (answer.application.unwrap().id, answer.client_secret)
    }

    async fn rotate(
        by: &Account,
        id: &str,
        overlap: Duration,
    ) -> Result<RotateClientSecretResponse, Status> {
        let overlap = prost_types::Duration { seconds: overlap.num_seconds(), nanos: 0 };
        let request = RotateClientSecretRequest {
            id: id.to_owned(),
            overlap: Some(overlap),
            ..Default::default()
        };
        Ok(by.applications().rotate_client_secret(request).await?.into_inner())
    }

    async fn the_earlier_secret_is_valid_until_its_time_ends(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let (id, first) = create(&owner, &root).await;
        let day = Duration::days(1);
        let rotated = rotate(&owner, &id, day).await.unwrap();
        let second = rotated.client_secret;
        assert_ne!(first, second);
        let ends_at = rotated.application.unwrap().earlier_client_secret_expires_at;
        assert_eq!(ends_at, Some(api::timestamp(fixture.now() + day)));
        for secret in [&first, &second] {
            assert!(is_authenticated(&fixture, &id, secret).await);
        }
        fixture.pass(day);
        assert!(!is_authenticated(&fixture, &id, &first).await);
        assert!(is_authenticated(&fixture, &id, &second).await);
        // The owner's first token has expired.
        let request = GetApplicationRequest { id };
        let owner = fixture.person(&owner.email);
        let read = owner.applications().get_application(request).await.unwrap().into_inner();
        assert_eq!(read.application.unwrap().earlier_client_secret_expires_at, None);
    }

    async fn without_an_overlap_the_earlier_secret_ends_at_once(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let (id, first) = create(&owner, &root).await;
        let second = rotate(&owner, &id, Duration::days(30)).await.unwrap().client_secret;
        let third = rotate(&owner, &id, Duration::zero()).await.unwrap().client_secret;
        for (secret, expected) in [(&first, false), (&second, false), (&third, true)] {
            assert_eq!(is_authenticated(&fixture, &id, secret).await, expected);
        }
        for wrong in [Duration::seconds(-1), Duration::days(30) + Duration::seconds(1)] {
            assert_eq!(violations(rotate(&owner, &id, wrong).await), ["overlap"]);
        }
    }

    async fn a_repeated_rotation_returns_no_secret(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let (id, _) = create(&owner, &root).await;
        let request_id = fixture.service.clock.new_id().to_string();
        let request = RotateClientSecretRequest { id: id.clone(), overlap: None, request_id };
        let first = owner.applications().rotate_client_secret(request.clone()).await;
        let first = first.unwrap().into_inner();
        let again = owner.applications().rotate_client_secret(request).await.unwrap().into_inner();
        assert_eq!((again.client_secret.as_str(), again.application), ("", first.application));
        assert!(is_authenticated(&fixture, &id, &first.client_secret).await);
        assert_eq!(fixture.history("applications.rotate_client_secret", &id).await, 1);
    }

    async fn a_public_application_has_no_client_secret(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let request = CreateApplicationRequest { public: true, ..new(&root) };
        let created = owner.applications().create_application(request).await.unwrap().into_inner();
        let CreateApplicationResponse { application, client_secret, .. } = created;
        assert_eq!(client_secret, "");
        let id = application.unwrap().id;
        assert_eq!(reason(rotate(&owner, &id, Duration::zero()).await), "APPLICATION_PUBLIC");
        let user = fixture.member("ada@example.com", &root, &["user"]).await;
        assert_eq!(reason(rotate(&user, &id, Duration::zero()).await), "PERMISSION_MISSING");
        assert!(is_authenticated(&fixture, &id, "").await);
        assert!(!is_authenticated(&fixture, &id, "a secret").await);
    }
}

use api::identity::v1::{ReserveClientIdRequest, ReserveClientIdResponse};
use kernel::{Fields, parse_client_id};
use service::Caller;

use crate::{
    Identity,
    entity::{client_id, service_account},
    error::Error,
    foundation::permissions::require_organisation_service,
};

/// Reserves a client ID for an application, unless it is the name of a service account.
pub(crate) async fn reserve_client_id(
    identity: &Identity,
    caller: &Caller,
    request: ReserveClientIdRequest,
) -> Result<ReserveClientIdResponse, Error> {
    let ReserveClientIdRequest { client_id, validate_only } = request;
    Fields::only("client_id", parse_client_id(&client_id))?;
    require_organisation_service(caller)?;
    let tx = identity.database.begin().await?;
    client_id::lock(&tx, &client_id, true).await?;
    if let Some(account) = service_account::of_name(&client_id).one(&*tx).await? {
        return Err(Error::ServiceAccountExists(Some(account.id)));
    }
    if !validate_only {
        tx.commit().await?;
    }
    Ok(ReserveClientIdResponse {})
}

#[cfg(test)]
mod tests {
    use api::identity::v1::{CreateServiceAccountRequest, CreateServiceAccountResponse};
    use testkit::{TestInfra, until_waiting};
    use tonic::{Response, Status};

    use super::*;
    use crate::testing::{TestService, reason, violations};

    testkit::on_both_databases!(a_text_is_a_client_id_or_the_name_of_an_account);

    async fn reserve(
        fixture: &TestService,
        text: &str,
        validate_only: bool,
    ) -> Result<Response<ReserveClientIdResponse>, Status> {
        let request = ReserveClientIdRequest { client_id: text.to_owned(), validate_only };
        fixture.account("users.invite").service_accounts().reserve_client_id(request).await
    }

    async fn create(
        fixture: &TestService,
        name: &str,
    ) -> Result<Response<CreateServiceAccountResponse>, Status> {
        let request = CreateServiceAccountRequest { name: name.to_owned(), ..Default::default() };
        fixture.owner().await.service_accounts().create_service_account(request).await
    }

    async fn a_text_is_a_client_id_or_the_name_of_an_account(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        reserve(&fixture, "shop-web", false).await.unwrap();
        reserve(&fixture, "shop-web", false).await.unwrap();
        assert_eq!(violations(create(&fixture, "shop-web").await), ["name"]);

        reserve(&fixture, "nightly", true).await.unwrap();
        create(&fixture, "nightly").await.unwrap();
        for name in ["nightly", "mailer"] {
            assert_eq!(reason(reserve(&fixture, name, false).await), "SERVICE_ACCOUNT_EXISTS");
        }
    }

    #[tokio::test]
    #[ignore = "needs PostgreSQL: cargo xtask test"]
    async fn a_new_account_waits_for_a_concurrent_reservation_on_postgres() {
        let fixture = TestService::set(TestInfra::postgres().await).await;
        let reservation = testkit::begin_blocking(&fixture.database).await;
        client_id::lock(&reservation, "shop-web", true).await.unwrap();
        let commit = async {
            until_waiting(&fixture.database, 1).await;
            reservation.commit().await.unwrap();
        };
        let (refused, ()) = tokio::join!(create(&fixture, "shop-web"), commit);
        assert_eq!(violations(refused), ["name"]);
    }
}

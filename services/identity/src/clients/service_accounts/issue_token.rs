use api::identity::v1::{IssueServiceTokenRequest, IssueServiceTokenResponse};
use kernel::{PROVISIONING_ID, PROVISIONING_NAME};
use service::{ACCESS_TOKEN_SECONDS, Claims};

use super::{hash, suspended_roots, workload};
use crate::{
    Identity, domain::service_account_scopes, entity::service_account, error::Error,
    foundation::security_log::Addresses,
};

/// Authenticates a service account, and issues an access token.
///
/// The caller sends the account's name, and either its secret or a JWT in `assertion`, such as a Kubernetes service
/// account token. An unknown name returns the same error as a wrong secret, to prevent account enumeration.
pub(crate) async fn issue_token(
    identity: &Identity,
    from: Addresses,
    request: IssueServiceTokenRequest,
) -> Result<IssueServiceTokenResponse, Error> {
    let IssueServiceTokenRequest { name, secret, assertion } = request;
    let name = service_account_scopes::parse_account_name(&name)
        .map_err(|_| Error::ServiceCredentialsInvalid)
        .inspect_err(|error| identity.log_client_failure(error, None, from))?;
    let now = identity.clock.now();
    let jti = identity.clock.new_id();
    let provisioning = identity.provisioning.as_ref();
    let claims = match provisioning.and_then(|account| account.claims(&name, &secret, jti)) {
        Some(claims) => claims,
        None => {
            let account = service_account::of_name(&name).one(identity.database.read()).await?;
            let is_provisioning = provisioning.is_some() && name == PROVISIONING_NAME;
            let id = account.as_ref().map(|account| account.id);
            let id = id.or(is_provisioning.then_some(PROVISIONING_ID));
            let account = if secret.is_empty() && !assertion.is_empty() {
                workload::authenticate(identity, account, &assertion, Error::AssertionInvalid).await
            } else {
                let account = account.filter(|account| account.accepts(&hash(&secret), now));
                account.ok_or(Error::ServiceCredentialsInvalid)
            };
            let account =
                account.inspect_err(|error| identity.log_client_failure(error, id, from))?;
            suspended_roots::require_active(identity, &account).await?;
            if account.is_api_credential() {
                return Err(Error::ApiCredentialRefused);
            }
            Claims::service(account.id, account.name, account.scopes, account.session_id, jti)
        }
    };
    let access_token = identity.signer.sign(claims, now);
    Ok(IssueServiceTokenResponse {
        access_token: access_token.map_err(|error| Error::Internal(error.to_string()))?,
        expires_in: Some(prost_types::Duration { seconds: ACCESS_TOKEN_SECONDS, nanos: 0 }),
    })
}

#[cfg(test)]
mod tests {
    use sea_orm::sea_query::Expr;
    use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _};
    use testkit::TestInfra;
    use tonic::Status;

    use super::*;
    use crate::testing::TestService;

    testkit::on_both_databases!(an_unknown_name_and_a_wrong_secret_get_the_same_answer);

    async fn an_unknown_name_and_a_wrong_secret_get_the_same_answer(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        service_account::Entity::update_many()
            .col_expr(service_account::Column::SecretHash, Expr::value(hash("secret")))
            .filter(service_account::Column::Name.eq("mailer"))
            .exec(fixture.database.write())
            .await
            .unwrap();
        let issue = async |name: &str, secret: &str| {
            let request = IssueServiceTokenRequest {
                name: name.to_owned(),
                secret: secret.to_owned(),
                assertion: String::new(),
            };
            fixture.person().service_accounts().issue_service_token(request).await
        };
        assert!(!issue("mailer", "secret").await.unwrap().into_inner().access_token.is_empty());
        for (name, secret) in [("mailer", "wrong"), ("nobody", "secret"), ("no name", "secret")] {
            let refused = issue(name, secret).await.unwrap_err();
            let expected = Status::from(Error::ServiceCredentialsInvalid);
            assert_eq!(refused.code(), expected.code(), "{name}");
            assert_eq!(refused.message(), expected.message(), "{name}");
            assert_eq!(refused.details(), expected.details(), "{name}");
        }
    }
}

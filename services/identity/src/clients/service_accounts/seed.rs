use sea_orm::{ActiveValue::Set, entity::prelude::*, sea_query::OnConflict};
use secrecy::{ExposeSecret as _, SecretString};

use super::hash;
use crate::{Identity, domain::service_account_scopes, entity::service_account};

/// Creates the accounts of the other services, or updates their secrets and scopes.
///
/// The secrets come from the settings, the scopes from [`service_account_scopes::built_in`].
pub(crate) async fn seed(
    identity: &Identity,
    secrets: &[(String, SecretString)],
) -> anyhow::Result<()> {
    for (name, secret) in secrets {
        let Some(scopes) = service_account_scopes::built_in(name) else {
            anyhow::bail!(
                "USHER_SERVICE_SECRETS names {name}, which is no service; \
                 use organisation, notification, mailer or gateway"
            );
        };
        let row = service_account::ActiveModel {
            id: Set(identity.clock.new_id()),
            name: Set(name.clone()),
            secret_hash: Set(hash(secret.expose_secret())),
            scopes: Set(scopes.join(" ")),
            created_at: Set(identity.clock.now()),
            ..Default::default()
        };
        let anew = OnConflict::column(service_account::Column::Name)
            .update_columns([service_account::Column::SecretHash, service_account::Column::Scopes])
            .to_owned();
        service_account::Entity::insert(row)
            .on_conflict(anew)
            .exec_without_returning(identity.database.write())
            .await?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use sea_orm::sea_query::Expr;
    use testkit::TestInfra;

    use super::*;
    use crate::testing::TestService;

    testkit::on_both_databases!(a_new_version_gives_an_existing_account_its_new_scopes);

    async fn a_new_version_gives_an_existing_account_its_new_scopes(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (database, mailer) = (&fixture.database, service_account::of_name("mailer"));
        service_account::Entity::update_many()
            .col_expr(service_account::Column::Scopes, Expr::value("invitations.mail users.read"))
            .filter(service_account::Column::Name.eq("mailer"))
            .exec(database.write())
            .await
            .unwrap();
        let before = mailer.clone().one(database.read()).await.unwrap().unwrap();
        fixture.start_again().await;
        let after = mailer.one(database.read()).await.unwrap().unwrap();
        assert_eq!(before.scopes, "invitations.mail users.read");
        let scopes = service_account_scopes::built_in("mailer").unwrap().join(" ");
        assert!(scopes.contains("access_requests.mail"));
        assert_eq!(after, service_account::Model { scopes, ..before });
    }
}

use anyhow::{Context as _, anyhow, bail};
use kernel::EmailAddress;
use sea_orm::{ColumnTrait as _, EntityTrait as _, IntoActiveModel as _, QueryFilter as _};
use service::Infra;
use tonic::Status;

use crate::{
    Identity, NAME,
    accounts::email_changes::disputes,
    entity::{
        directory_binding,
        ticket::{self, Purpose},
        user,
    },
    foundation::links::{link_token, work_mailboxes::PRINTED},
};

/// Returns a link with which a person can choose a new password, for an operator who has access to the
/// database.
///
/// It is for a lone administrator who has forgotten the password, while no email can be sent. The service need not run.
/// The link works once, for an hour. It replaces neither a factor, nor the emailed code for an unverified address.
///
/// If two addresses want the account, the one that is named gets it. The account is separated from its directory.
/// An account that a directory provisions gets no first password.
pub async fn recover(infra: &Infra, email: &str) -> anyhow::Result<String> {
    let email = EmailAddress::parse(email)?;
    let identity = Identity::open(infra, infra.database(NAME).await?)?;
    let database = identity.database.read();
    let user = match user::of_email(&email).one(database).await? {
        Some(user) if user.status != user::Status::Invited => Some(user),
        // An account that was never used gives way to one that this address wants back.
        invited => {
            let wanted = user::Entity::find().filter(user::Column::FormerEmail.eq(email.as_str()));
            wanted.one(database).await?.or(invited)
        }
    };
    let unknown = || format!("no account has the address {email}");
    let id = user.with_context(unknown)?.id;
    let tx = identity.database.begin().await?;
    let mut user = user::lock(&tx, id).await?.with_context(unknown)?;
    match user.status {
        user::Status::Active => {}
        user::Status::Suspended => {
            bail!("the account is suspended; an administrator can resume it")
        }
        user::Status::Invited => {
            bail!("this person has not enrolled; resend the invitation")
        }
    }
    if user.is_disputed() {
        let ended = disputes::end(&identity, &tx, &user, &email, None).await;
        user = ended.map_err(|error| anyhow!(Status::from(error).message().to_owned()))?;
    }
    if user.is_provisioned_for_sso() {
        bail!("a directory provisions this account with SCIM, so it can sign in only with SSO");
    }
    let (id, now) = (identity.clock.new_id(), identity.clock.now());
    directory_binding::unlink(&tx, user::Column::Id.eq(user.id), now).await?;
    let link = ticket::Model {
        user_id: Some(user.id),
        state: PRINTED.to_owned(),
        ..ticket::Model::new(id, Purpose::Password, email.into(), now)
    };
    ticket::Entity::insert(link.into_active_model()).exec_without_returning(&*tx).await?;
    tx.commit().await?;
    Ok(format!("{}/new-password/{}", identity.public_url, link_token(&identity, id)))
}

#[cfg(test)]
mod tests {
    use api::identity::v1::ResetPasswordRequest;
    use testkit::TestInfra;

    use super::*;
    use crate::testing::{OWNER, TestService};

    testkit::on_both_databases!(
        #[long_on_postgres]
        an_operator_can_let_a_lone_administrator_in
    );

    async fn an_operator_can_let_a_lone_administrator_in(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let unknown = recover(&fixture.test_infra.infra, "nobody@example.com").await.unwrap_err();
        assert!(unknown.to_string().contains("no account"));
        let link = recover(&fixture.test_infra.infra, " Owner@Example.com").await.unwrap();
        let request = ResetPasswordRequest {
            challenge_token: String::new(),
            link_token: link.rsplit('/').next().unwrap().to_owned(),
            password: "an old grey mare".to_owned(),
            device: None,
        };
        fixture.links().reset_password(request).await.unwrap();
        fixture.sign_in((OWNER.0, "an old grey mare")).await.unwrap();
    }
}

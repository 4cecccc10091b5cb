use api::identity::v1::{CompleteSignUpRequest, CompleteSignUpResponse};
use kernel::{Fields, Locale, PersonName};
use sea_orm::{entity::prelude::*, sea_query::Expr};

use crate::{
    Identity,
    accounts::users::activation,
    authentication::{
        sessions::methods::Method,
        sign_in::{self, Authenticated, Challenge, ChallengeProgress, Policy},
    },
    clients::openid::client,
    domain::{password_policy::NewPassword, required_factors::Goal},
    entity::{
        ticket::{self, Purpose},
        user,
    },
    error::Error,
    foundation::{
        device::Device,
        links::{
            parse_token,
            single_use::{self, find_by_token, require_pending},
        },
    },
};

/// Creates an account with an emailed link, and signs the person in.
///
/// The link works once: its ticket is used up in the same transaction. A person who was only invited becomes active in
/// the row of their invitations, which stay pending. If they need a second factor, they get its challenge instead of a
/// session.
///
/// Errors: the application no longer lets people register; the address has got an account since.
pub(crate) async fn complete(
    identity: &Identity,
    device: Device,
    request: CompleteSignUpRequest,
) -> Result<CompleteSignUpResponse, Error> {
    let CompleteSignUpRequest {
        link_token,
        display_name,
        given_name,
        family_name,
        password,
        locale,
        device: _,
    } = request;
    let mut fields = Fields::default();
    let token = fields.read("link_token", parse_token(link_token));
    let name = PersonName::read(&mut fields, &display_name, &given_name, &family_name);
    let password = fields.read("password", NewPassword::parse(&password));
    let locale = fields.read("locale", Locale::parse(&locale));
    let (Some(token), Some(name), Some(password), Some(locale)) = (token, name, password, locale)
    else {
        return Err(Error::Invalid(fields));
    };
    let link = find_by_token(identity, &token, &[Purpose::SignUp]).await?;
    require_pending(&link, identity.clock.now())?;
    client::find_registering(identity, link.application_id.unwrap_or_default()).await?;
    let about = [link.address.as_str(), &name.display_name];
    let hash = identity.hashing.hash_new(device.from, password, &about, "password").await?;

    let invited = user::Entity::find()
        .filter(user::Column::Email.eq(&link.address))
        .one(identity.database.read())
        .await?;
    let policy = match invited {
        Some(user) => Policy::fetch(identity, user.id, None).await?,
        None => Policy::default(),
    };

    let now = identity.clock.now();
    let tx = identity.database.begin().await?;
    if !single_use::use_one(&tx, link.id, now).await? {
        return Err(Error::LinkUsed);
    }
    let holder = activation::lock_or_create(&tx, &link.address, now).await?;
    sign_in::require_not_held(&holder)?;
    let id = holder.id;
    user::Entity::update_many()
        .col_expr(user::Column::SignedUpWith, Expr::value(link.application_id))
        .col_expr(user::Column::SignedUpAt, Expr::value(now))
        .filter(user::Column::Id.eq(id))
        .exec(&*tx)
        .await?;
    let user = activation::activate(identity, &tx, id, &name, Some(hash), &locale).await?;
    // The ticket has the address, so it must be erased with the account.
    ticket::Entity::update_many()
        .col_expr(ticket::Column::UserId, Expr::value(id))
        .filter(ticket::Column::Id.eq(link.id))
        .exec(&*tx)
        .await?;
    let mut progress = ChallengeProgress {
        goal: Goal::SignIn,
        ..ChallengeProgress::of_link(policy, &user, &link.address, now)
    };
    progress.methods.add(Method::Password);
    let Authenticated { tx, user, proof, .. } =
        sign_in::authenticate(identity, tx, Challenge::new(identity, user, progress)).await?;
    let session = identity.begin_session(&tx, id, &device, &proof).await?;
    tx.commit().await?;
    identity.record_sign_in(&session, &device);
    let tokens = identity.session_tokens(&user, &session)?;
    let device_token = identity.new_device(id, device.is_browser);
    Ok(CompleteSignUpResponse { user: Some(user.into()), tokens: Some(tokens), device_token })
}

#[cfg(test)]
mod tests {
    use api::organisation::v1::{Application, ApplicationRegistration};
    use sea_orm::IntoActiveModel as _;
    use testkit::TestInfra;

    use super::*;
    use crate::{
        foundation::links::link_token,
        testing::{FakeClient, TestService, names},
    };

    testkit::on_both_databases!(sign_up_stores_the_name_parts);

    async fn sign_up_stores_the_name_parts(test_infra: TestInfra) {
        let fixture = TestService::without_jobs(test_infra).await;
        let identity = Identity::open(&fixture.test_infra.infra, fixture.database.clone()).unwrap();
        let id = fixture.new_id();
        let application = Application {
            id: id.to_string(),
            registration: ApplicationRegistration::Everybody.into(),
            ..Default::default()
        };
        let client = FakeClient { application, secret: String::new(), access: Vec::new() };
        fixture.organisations().clients.insert(id.to_string(), client);
        let address = "maria@example.com".to_owned();
        let link = ticket::Model {
            application_id: Some(id),
            ..ticket::Model::new(fixture.new_id(), Purpose::SignUp, address, identity.clock.now())
        };
        let insert = ticket::Entity::insert(link.clone().into_active_model());
        insert.exec_without_returning(fixture.database.write()).await.unwrap();

        let request = CompleteSignUpRequest {
            link_token: link_token(&identity, link.id),
            given_name: "Maria".to_owned(),
            family_name: "van der Berg".to_owned(),
            password: "an old grey mare".to_owned(),
            ..Default::default()
        };
        let answer = fixture.links().complete_sign_up(request).await.unwrap().into_inner();
        assert_eq!(names(&answer.user.unwrap()), ["Maria van der Berg", "Maria", "van der Berg"]);
    }
}

use api::identity::v1::PlatformOwnerCreated;
use sea_orm::{ActiveValue::Set, entity::prelude::*, sea_query::OnConflict};
use secrecy::{ExposeSecret as _, SecretString};
use service::{Event, Settings};

use crate::{
    Identity,
    domain::password_policy::{NewPassword, PasswordError},
    entity::user,
    error::Error,
    foundation::device::network::ClientNetwork,
};

/// The platform owner, whom the start has found or created.
pub struct Owner {
    /// The owner's email address.
    pub email: String,
    /// The password, if this start generated it. It is shown once and stored nowhere.
    pub generated_password: Option<SecretString>,
}

/// The name of a new platform owner.
const NAME: &str = "Platform owner";

/// Creates the platform owner if there is none.
///
/// The settings give the account's address and password. If there is no password, one is generated. Several
/// instances may start together: the database keeps only one owner.
///
/// Event: `identity.platform_owner.created.v1`. From it, the organisation service learns who has the role
/// `owner` at the platform.
pub(crate) async fn create(identity: &Identity, settings: &Settings) -> anyhow::Result<Owner> {
    let found = user::Entity::find().filter(user::Column::IsPlatformOwner.eq(true));
    if let Some(owner) = found.clone().one(identity.database.read()).await? {
        return Ok(Owner { email: owner.email, generated_password: None });
    }
    let (password, generated) = match &settings.owner_password {
        Some(password) => (password.clone(), None),
        None => {
            let password = generate();
            (password.clone(), Some(password))
        }
    };
    const SETTING: &str = "USHER_OWNER_PASSWORD";
    let password = NewPassword::parse(password.expose_secret())
        .map_err(|error| anyhow::anyhow!("{SETTING}: {error}"))?;
    let about = [settings.owner_email.as_str()];
    let hash = identity.hashing.hash_new(ClientNetwork::PLATFORM, password, &about, SETTING).await;
    let hash = hash.map_err(|error| match error {
        Error::Invalid(_) => anyhow::anyhow!("{SETTING}: {}", PasswordError::Guessable),
        error => anyhow::anyhow!("the platform owner's password could not be hashed: {error:?}"),
    })?;

    let id = identity.clock.new_id();
    let now = identity.clock.now();
    let tx = identity.database.begin().await?;
    let owner = user::ActiveModel {
        id: Set(id),
        email: Set(settings.owner_email.as_str().to_owned()),
        display_name: Set(NAME.to_owned()),
        status: Set(user::Status::Active),
        password_hash: Set(Some(hash)),
        password_changed_at: Set(Some(now)),
        is_platform_owner: Set(true),
        created_at: Set(now),
        updated_at: Set(now),
        invited_at: Set(now),
        ..Default::default()
    };
    let only_one = OnConflict::new().do_nothing().to_owned();
    let insert = user::Entity::insert(owner).on_conflict(only_one);
    if insert.exec_without_returning(&*tx).await? == 0 {
        drop(tx);
        let owner = found.one(identity.database.read()).await?;
        let owner = owner.ok_or_else(|| {
            anyhow::anyhow!("USHER_OWNER_EMAIL: another account has this address; set another one")
        })?;
        return Ok(Owner { email: owner.email, generated_password: None });
    }
    user::WORDS.replace(&tx, id, NAME).await?;
    let event = PlatformOwnerCreated { user_id: id.to_string() };
    service::publish(
        &tx,
        &identity.clock,
        [Event::required(api::events::PLATFORM_OWNER_CREATED, id, &event)],
    )
    .await?;
    tx.commit().await?;
    Ok(Owner { email: settings.owner_email.to_string(), generated_password: generated })
}

/// Generates a password of 20 characters (120 random bits), which a person can still copy by hand.
fn generate() -> SecretString {
    kernel::random_secret().chars().take(20).collect::<String>().into()
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use api::identity::v1::CreateSessionRequest;
    use testkit::TestInfra;

    use crate::testing::TestService;

    testkit::on_both_databases!(
        #[long_on_postgres]
        the_password_setting_may_be_typed_in_any_normal_form
    );

    async fn the_password_setting_may_be_typed_in_any_normal_form(mut test_infra: TestInfra) {
        let settings = Arc::make_mut(&mut test_infra.infra.settings);
        settings.owner_password = Some("zwo\u{308}lf gru\u{308}ne A\u{308}pfel".into());
        let email = settings.owner_email.to_string();
        let fixture = TestService::set(test_infra).await;
        let password = "zw\u{f6}lf gr\u{fc}ne \u{c4}pfel".to_owned();
        let request = CreateSessionRequest { email, password, ..Default::default() };
        fixture.sessions().create_session(request).await.unwrap();
    }
}

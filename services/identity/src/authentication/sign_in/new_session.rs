//! The last step of a sign-in by password, passkey or SSO: creating the session.

use api::identity::v1::{AccountMail, CreateSessionResponse};
use db::{DbErr, Transaction};
use kernel::Uuid;
use sea_orm::{EntityTrait as _, IntoActiveModel as _};

use super::{Authenticated, Proof};
use crate::{
    Identity, authentication::sessions::lifetimes::CLIENT_IDLE_TIMEOUT, entity::session,
    error::Error, foundation::device::Device,
};

/// Creates the session of a person who has been authenticated, and commits the transaction.
///
/// If the person has not used this browser before, publishes `identity.account.mail.v1` to warn them by email. An
/// account that has just been created gets no warning.
pub(crate) async fn admit(
    identity: &Identity,
    authenticated: Authenticated,
    device: &Device,
) -> Result<CreateSessionResponse, Error> {
    let Authenticated { tx, user, proof, ended, is_new } = authenticated;
    let is_known = identity.known_device(device, user.id).is_some();
    let session = identity.begin_session(&tx, user.id, device, &proof).await?;
    if device.is_browser && !is_known && !is_new {
        identity.publish_email(&tx, AccountMail::NewDevice, session.id).await?;
    }
    tx.commit().await?;
    identity.record_sign_in(&session, device);
    identity.mark_ended(&ended).await;

    let tokens = identity.session_tokens(&user, &session)?;
    let device_token = match is_known {
        true => device.token.clone(),
        false => identity.new_device(user.id, device.is_browser),
    };
    Ok(CreateSessionResponse { tokens: Some(tokens), user: Some(user.into()), device_token })
}

impl Identity {
    /// Begins a session of a user on a device.
    pub(crate) async fn begin_session(
        &self,
        tx: &Transaction,
        user_id: Uuid,
        device: &Device,
        proof: &Proof,
    ) -> Result<session::Model, DbErr> {
        let now = self.clock.now();
        // `generation` numbers the session's refresh tokens. A browser keeps one token for the whole session, so its
        // generation stays at `BROWSER` (0). Other clients start at 1, and get a new token with each refresh.
        let (generation, expires_at) = match device.is_browser {
            true => (session::BROWSER, self.browser_expiry(now, now)),
            false => (1, now + CLIENT_IDLE_TIMEOUT),
        };
        let mut session = session::Model {
            id: self.clock.new_id(),
            user_id,
            generation,
            device_name: device.name.clone(),
            created_at: now,
            last_used_at: now,
            expires_at,
            revoked_at: None,
            methods: proof.methods().to_string(),
            proved_at: proof.proved_at(),
            authenticated_at: proof.authenticated_at(),
            ends_at: proof.upstream_session().map(|it| it.ends_at),
        };
        session.expires_at = session.limit(expires_at);
        let row = session.clone().into_active_model();
        session::Entity::insert(row).exec_without_returning(&**tx).await?;
        Ok(session)
    }
}

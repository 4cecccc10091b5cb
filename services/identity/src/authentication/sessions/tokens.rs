use api::identity::v1::SessionTokens;
use db::DbErr;
use kernel::{Duration, SealKey, Sealed, Uuid};
use sea_orm::{ColumnTrait as _, EntityTrait as _, JoinType, QueryFilter as _, QuerySelect as _};
use service::{ACCESS_TOKEN_SECONDS, Claims};

use super::{ended_token_denylist, methods::Methods};
use crate::{
    Identity,
    entity::{session, user},
    error::Error,
};

impl Identity {
    /// Returns a session that has not ended, with its active user.
    pub(crate) async fn find_signed_in(
        &self,
        id: Uuid,
    ) -> Result<Option<(session::Model, user::Model)>, DbErr> {
        let database = self.database.read();
        let open = session::open(self.clock.now()).filter(session::Column::Id.eq(id));
        let to_user = session::Entity::belongs_to(user::Entity)
            .from(session::Column::UserId)
            .to(user::Column::Id);
        let rows = open
            .join(JoinType::InnerJoin, to_user.into())
            .select_also(user::Entity)
            .filter(user::Column::Status.eq(user::Status::Active));
        Ok(rows.one(database).await?.and_then(|(session, user)| Some((session, user?))))
    }

    /// Issues the tokens for the current generation of a session.
    pub(crate) fn session_tokens(
        &self,
        user: &user::Model,
        session: &session::Model,
    ) -> Result<SessionTokens, Error> {
        let email = user.email.clone();
        let name = user.display_name.clone();
        let claims = Claims::person(user.id, session.id, email, name, self.clock.new_id())
            .with_name_parts(&user.given_name, &user.family_name);
        let acr = Methods::read(&session.methods).strength().acr().to_owned();
        // Every token has the same lifetime. So the last ones of a session with a fixed end are dated back.
        let now = self.clock.now();
        let lifetime = Duration::seconds(ACCESS_TOKEN_SECONDS);
        let end = session.limit(now + lifetime);
        let access_token = self.signer.sign(Claims { acr, ..claims }, end - lifetime);
        let sealed = Sealed { id: session.id, generation: session.generation };
        Ok(SessionTokens {
            access_token: access_token.map_err(|error| Error::Internal(error.to_string()))?,
            expires_in: Some(prost_types::Duration {
                seconds: (end - now).num_seconds(),
                nanos: 0,
            }),
            refresh_token: self.refresh_key.seal(sealed),
        })
    }

    /// Returns the key that seals the tokens of browsers, or that for clients. They differ, so that the token of a
    /// client does not make a browser known.
    pub(crate) fn device_key(&self, is_browser: bool) -> &SealKey {
        if is_browser { &self.browser_key } else { &self.program_key }
    }

    /// Creates the token of a device on which a user has signed in.
    ///
    /// A user may have many devices. The number in the token tells them apart, and reveals nothing else.
    pub(crate) fn new_device(&self, user: Uuid, is_browser: bool) -> String {
        let [.., a, b, c, d] = self.clock.new_id().into_bytes();
        let generation = i32::from_be_bytes([a, b, c, d]);
        self.device_key(is_browser).seal(Sealed { id: user, generation })
    }

    /// Tells every service that the access tokens of these sessions are invalid.
    ///
    /// If the cache is down, the services ask this service instead ([`crate::authentication::sessions::ended_token_denylist`]).
    pub(crate) async fn mark_ended(&self, sessions: &[Uuid]) {
        if let Err(error) = ended_token_denylist::mark(&self.cache, sessions).await {
            tracing::warn!(%error, "the end of a session is not in the cache yet");
        }
    }
}

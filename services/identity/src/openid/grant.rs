use db::DbErr;
use kernel::{Duration, Sealed, Time};
use sea_orm::EntityTrait as _;

use crate::{
    Identity,
    domain::client_scope::OFFLINE,
    entity::{client_session, session, user},
};

/// A code or token that Usher has issued, with the sign-in that it belongs to.
pub(super) struct Grant {
    /// See [`client_session::Model::generation`]. For an access token, see [`super::Provider`].
    pub generation: i32,
    pub session: client_session::Model,
    /// The person. `None` if all tokens of the sign-in are invalid.
    pub user: Option<user::Model>,
    /// The session of the person, if it has not ended.
    pub signed_in: Option<session::Model>,
}

impl Grant {
    /// Finds the sign-in that a code or token belongs to, with one query.
    ///
    /// The tokens of an application are valid until the session of the person ends. With the scope
    /// `offline_access` they are valid for longer, but a code is not. The account of the person must be active.
    pub(super) async fn find(
        identity: &Identity,
        sealed: Option<Sealed>,
    ) -> Result<Option<Self>, DbErr> {
        let Some(Sealed { id, generation }) = sealed else { return Ok(None) };
        let found = client_session::Entity::find_by_id(id)
            .find_also_related(user::Entity)
            .find_also_related(session::Entity)
            .one(identity.database.read())
            .await?;
        let Some((session, user, signed_in)) = found else { return Ok(None) };
        let now = identity.clock.now();
        let signed_in = signed_in.filter(|it| it.is_open(now));
        let is_code = session.generation == 0;
        let is_valid = session.revoked_at.is_none()
            && session.expires_at > now
            && (signed_in.is_some() || !is_code && session.has_scope(OFFLINE));
        let user = user.filter(|user| is_valid && user.status == user::Status::Active);
        Ok(Some(Self { generation, session, user, signed_in }))
    }

    /// Returns the time at which an access token expires.
    pub(super) fn access_expires_at(&self) -> Time {
        self.session.created_at + Duration::seconds(self.generation.into())
    }
}

use db::{Database, Transaction};
use kernel::{Duration, Time};
use sea_orm::{
    ExprTrait as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{Expr, LockType, SelectStatement},
};

use crate::entity::{client_session, linked_identity};

/// Internal: retention of an ended session.
const ENDED_SESSION_RETENTION: Duration = Duration::days(1);

/// The generation of the refresh token that a browser keeps in a cookie. It never changes, because two tabs
/// may refresh at once.
pub(crate) const BROWSER: i32 = 0;

/// The name in `methods` of a sign-in at a social provider.
pub(crate) const SOCIAL_METHOD: &str = "social";
/// The generation of a service account's session. No refresh token has it.
pub(crate) const SERVICE: i32 = -1;

/// The most sessions that one statement names. Databases limit its parameters.
pub(crate) const PART: usize = 500;

/// A session: a sign-in and its refreshes.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "sessions")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    /// The user, or the service account whose tokens belong to this session.
    pub user_id: Uuid,
    /// [`BROWSER`], or the generation of the only valid refresh token. If an earlier one is used, somebody
    /// has a copy.
    pub generation: i32,
    pub device_name: String,
    pub created_at: DateTimeUtc,
    pub last_used_at: DateTimeUtc,
    /// The end unless the session is used again.
    pub expires_at: DateTimeUtc,
    pub revoked_at: Option<DateTimeUtc>,
    /// The [`crate::authentication::sessions::methods::Methods`] by which the person has proved who they are.
    pub methods: String,
    /// The time of the last proof. `None` if another session or a remembered browser stands for it.
    pub proved_at: Option<DateTimeUtc>,
    /// The time at which the person has signed in at their identity provider, if that has said it. It can be long ago.
    pub authenticated_at: Option<DateTimeUtc>,
    /// The latest end of a session that began with SSO, and of all tokens from it.
    pub ends_at: Option<DateTimeUtc>,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

impl Model {
    /// Returns the time at which the person has signed in, here or at their identity provider.
    pub(crate) fn signed_in_at(&self) -> Time {
        self.authenticated_at.unwrap_or(self.created_at)
    }

    /// Returns true if the session began at a provider that has not said when the person signed in there.
    pub(crate) fn has_unknown_age(&self) -> bool {
        let is_social = self.methods.split(' ').any(|it| it == SOCIAL_METHOD);
        (self.ends_at.is_some() || is_social) && self.authenticated_at.is_none()
    }

    /// Returns this time, or the latest end of the session if that comes first.
    pub(crate) fn limit(&self, time: Time) -> Time {
        self.ends_at.map_or(time, |end| std::cmp::min(end, time))
    }
}

/// Selects the sessions that have not ended.
pub(crate) fn open(now: Time) -> Select<Entity> {
    Entity::find().filter(Column::RevokedAt.is_null()).filter(Column::ExpiresAt.gt(now))
}

/// Selects the open social sessions of a provider's people.
pub(crate) fn of_social_provider(provider: Uuid, now: Time) -> Select<Entity> {
    open(now)
        .filter(Column::UserId.in_subquery(linked_users(provider)))
        .filter(Column::Methods.contains(SOCIAL_METHOD))
}

fn linked_users(provider: Uuid) -> SelectStatement {
    linked_identity::Entity::find()
        .filter(linked_identity::Column::ProviderId.eq(provider))
        .select_only()
        .column(linked_identity::Column::UserId)
        .into_query()
}

/// Returns the session of a service account. It has no refresh token, and lasts until it is ended.
pub(crate) fn of_service(id: Uuid, account: Uuid, now: Time) -> Model {
    Model {
        id,
        user_id: account,
        generation: SERVICE,
        device_name: String::new(),
        created_at: now,
        last_used_at: now,
        expires_at: now + Duration::days(36_500),
        revoked_at: None,
        methods: String::new(),
        proved_at: None,
        authenticated_at: None,
        ends_at: None,
    }
}

/// Ends a session: it cannot be refreshed any more. Returns false if it was ended before.
///
/// To end the session of a person, call [`crate::Identity::end_session`]: it also tells the applications.
pub(crate) async fn end(tx: &Transaction, session: Uuid, now: Time) -> Result<bool, DbErr> {
    let ended = Entity::update_many()
        .col_expr(Column::RevokedAt, Expr::value(now))
        .filter(Column::Id.eq(session))
        .filter(Column::RevokedAt.is_null())
        .exec(&**tx)
        .await?;
    Ok(ended.rows_affected == 1)
}

/// Ends up to `limit` sessions that have expired, and with which somebody has signed in to an application.
/// Returns them.
pub(crate) async fn end_expired(
    tx: &Transaction,
    now: Time,
    limit: u64,
) -> Result<Vec<Uuid>, DbErr> {
    let used = client_session::Entity::find().select_only();
    let used = used.column(client_session::Column::SessionId).into_query();
    let expired = Entity::find()
        .filter(Column::RevokedAt.is_null())
        .filter(Column::ExpiresAt.lt(now))
        .filter(Column::Id.in_subquery(used))
        .limit(limit);
    lock_and_end(tx, expired, now).await
}

/// Ends all sessions of a user except `except`, and revokes the tokens that applications got in them. Returns
/// the sessions, so that their access tokens can be refused, too.
///
/// Call [`crate::Identity::end_sessions`], which also tells the applications.
///
/// Lock the user's row first ([`crate::entity::user::lock`]). Otherwise a session could begin at the same moment.
pub(crate) async fn end_all(
    tx: &Transaction,
    user: Uuid,
    except: Option<Uuid>,
    now: Time,
) -> Result<Vec<Uuid>, DbErr> {
    let others =
        open(now).filter(Column::UserId.eq(user)).filter(Column::Id.ne(except.unwrap_or_default()));
    let ended = lock_and_end(tx, others, now).await?;
    client_session::revoke_all(tx, user, except, now).await?;
    Ok(ended)
}

/// Ends the sessions of these users that began with SSO, as [`end_all`] does. Their rows must be locked.
pub(crate) async fn end_of_directory(
    tx: &Transaction,
    users: &[Uuid],
    now: Time,
) -> Result<Vec<Uuid>, DbErr> {
    let limited = open(now)
        .filter(Column::UserId.is_in(users.iter().copied()))
        .filter(Column::EndsAt.is_not_null());
    let ended = lock_and_end(tx, limited, now).await?;
    let of_users = client_session::Column::UserId.is_in(users.iter().copied());
    client_session::revoke(tx, of_users.and(client_session::Column::EndsAt.is_not_null()), now)
        .await?;
    Ok(ended)
}

/// Ends the social sessions and grants of a provider's people. A session does not say at which provider it began.
pub(crate) async fn end_of_social_provider(
    tx: &Transaction,
    provider: Uuid,
    now: Time,
) -> Result<Vec<Uuid>, DbErr> {
    let ended = lock_and_end(tx, of_social_provider(provider, now), now).await?;
    let of_people = client_session::Column::UserId.in_subquery(linked_users(provider));
    client_session::revoke(
        tx,
        of_people.and(client_session::Column::Methods.contains(SOCIAL_METHOD)),
        now,
    )
    .await?;
    Ok(ended)
}

/// Ends the selected sessions. The lock makes sure that no other call ends one of them, too.
pub(crate) async fn lock_and_end(
    tx: &Transaction,
    sessions: Select<Entity>,
    now: Time,
) -> Result<Vec<Uuid>, DbErr> {
    let sessions = sessions.select_only().column(Column::Id).lock(LockType::NoKeyUpdate);
    let ended: Vec<Uuid> = sessions.into_tuple().all(&**tx).await?;
    for part in ended.chunks(PART) {
        Entity::update_many()
            .col_expr(Column::RevokedAt, Expr::value(now))
            .filter(Column::Id.is_in(part.iter().copied()))
            .exec(&**tx)
            .await?;
    }
    Ok(ended)
}

/// Deletes the names of a user's devices.
pub(crate) async fn clear_device_names(tx: &Transaction, user: Uuid) -> Result<(), DbErr> {
    Entity::update_many()
        .col_expr(Column::DeviceName, Expr::value(""))
        .filter(Column::UserId.eq(user))
        .exec(&**tx)
        .await?;
    Ok(())
}

/// Selects the sessions that were ended after a time.
pub(crate) fn ended_since(time: Time) -> Select<Entity> {
    Entity::find().filter(Column::RevokedAt.gt(time))
}

/// Deletes sessions that were ended more than a day ago, or have expired without that.
pub(crate) async fn prune(database: &Database, now: Time) -> Result<(), DbErr> {
    let expired = Column::RevokedAt.is_null().and(Column::ExpiresAt.lt(now));
    let over = expired.or(Column::RevokedAt.lt(now - ENDED_SESSION_RETENTION));
    db::prune(database, Entity::find().filter(over)).await
}

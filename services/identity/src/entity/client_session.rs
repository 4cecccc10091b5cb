use db::{Database, Transaction};
use kernel::{Duration, Time};
use sea_orm::{
    ExprTrait as _, QueryOrder as _, QuerySelect as _, entity::prelude::*, sea_query::Expr,
};
use service::ACCESS_TOKEN_SECONDS;

use crate::{
    domain::client_scope::{self, MANAGE},
    entity::{session, used_application},
};

/// One sign-in of a person to an application, from the code to the last refresh token.
#[derive(Clone, Debug, Default, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "client_sessions")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    /// The session of the person. It may have ended, and been deleted since.
    pub session_id: Uuid,
    /// The `sid` in the tokens for the application: usually the session in which the sign-in began.
    /// If the person signs in again at the same browser, `session_id` changes, and this does not ([`hand_over`]).
    pub sid: Uuid,
    pub user_id: Uuid,
    /// The person's former subject in the application's source, when the code was issued. May be empty.
    pub former_subject: String,
    pub application_id: Uuid,
    /// The name that the application had at the sign-in.
    pub application_name: String,
    /// The only organisation that the tokens are for.
    pub organisation_id: Option<Uuid>,
    /// The listed API that the tokens are for, unless a token request names another.
    pub api_id: Option<Uuid>,
    /// Set if the person is admitted by their access to the API in `api_id`. The tokens are then only for that API.
    pub access_api_id: Option<Uuid>,
    /// The APIs that a public client could reach at the sign-in, separated by spaces.
    /// `None` for other clients, and for sign-ins through releases up to 0.5.0.
    pub consented_api_ids: Option<String>,
    /// Separated by spaces. It includes the requested permissions.
    pub scope: String,
    /// True if the person has consented to `api.manage`. 0.4.0 may have put it into `scope` without asking.
    pub has_manage_consent: bool,
    /// The claims that the application has asked for by name, for userinfo, separated by spaces.
    pub claims: String,
    /// The claims that the application has asked for by name, for the ID token, separated by spaces.
    pub id_token_claims: String,
    /// The text by which the application recognises its request. May be empty.
    pub nonce: String,
    /// The URL to which the code was sent.
    pub redirect_url: String,
    /// The SHA-256 hash of the PKCE verifier, in base64url. Empty if the request had none.
    pub code_challenge: String,
    /// The time at which the person has signed in, here or at their identity provider.
    pub signed_in_at: DateTimeUtc,
    /// The [`crate::authentication::sessions::methods::Methods`] of that session, when the code was issued.
    pub methods: String,
    pub created_at: DateTimeUtc,
    /// The generation of the only current token. 0 is the code. After its use, there are refresh tokens.
    pub generation: i32,
    /// The time at which the current refresh token was issued.
    pub refreshed_at: Option<DateTimeUtc>,
    /// The generations and times of the used refresh tokens that may come again, as JSON. May be empty.
    pub refresh_history: String,
    pub expires_at: DateTimeUtc,
    /// The latest end of all tokens, if the session began with SSO.
    pub ends_at: Option<DateTimeUtc>,
    pub revoked_at: Option<DateTimeUtc>,
    /// The time at which Usher found that the person had lost their access. The application is told once.
    pub access_lost_at: Option<DateTimeUtc>,
    /// The time at which the application confirmed that it has signed the person out, too.
    pub logout_confirmed_at: Option<DateTimeUtc>,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {
    #[sea_orm(
        belongs_to = "crate::entity::session::Entity",
        from = "Column::SessionId",
        to = "crate::entity::session::Column::Id"
    )]
    Session,
}

impl Related<crate::entity::session::Entity> for Entity {
    fn to() -> RelationDef {
        Relation::Session.def()
    }
}

impl ActiveModelBehavior for ActiveModel {}

/// Returns the `sub` of a person: their former subject, or their identifier if that is empty.
pub(crate) fn subject(user: Uuid, former_subject: &str) -> String {
    if former_subject.is_empty() { user.to_string() } else { former_subject.to_owned() }
}

impl Model {
    /// Returns the `sub` by which the application knows the person. A refresh must not change it (OpenID Connect
    /// Core, 12.2).
    pub(crate) fn subject(&self) -> String {
        subject(self.user_id, &self.former_subject)
    }

    /// Returns the end of an access token or an ID token that is issued now.
    pub(crate) fn token_end(&self, now: Time) -> Time {
        let usual = now + Duration::seconds(ACCESS_TOKEN_SECONDS);
        self.ends_at.map_or(usual, |end| std::cmp::min(end, usual))
    }

    /// Returns true unless an API was added to a public client's list after the sign-in.
    pub(crate) fn has_consent_for(&self, api: Uuid) -> bool {
        self.consented_api_ids.as_ref().is_none_or(|ids| client_scope::has(ids, &api.to_string()))
    }

    /// Returns true if the person has granted this scope.
    pub(crate) fn has_scope(&self, scope: &str) -> bool {
        client_scope::has(&self.scope, scope) && (scope != MANAGE || self.has_manage_consent)
    }
}

/// Returns true if an application has got tokens of a user with all these scopes at once, and the sign-in has not
/// been deleted yet.
pub(crate) async fn is_known(
    connection: &db::Connection,
    user: Uuid,
    application: Uuid,
    scopes: impl IntoIterator<Item = &str>,
) -> Result<bool, DbErr> {
    let mut used = Entity::find()
        .filter(Column::UserId.eq(user))
        .filter(Column::ApplicationId.eq(application))
        .filter(Column::Generation.gt(0))
        .limit(1);
    for scope in scopes {
        let first = Column::Scope.eq(scope).or(Column::Scope.starts_with(format!("{scope} ")));
        let last = Column::Scope.ends_with(format!(" {scope}"));
        used = used.filter(first.or(last).or(Column::Scope.contains(format!(" {scope} "))));
        if scope == MANAGE {
            used = used.filter(Column::HasManageConsent.eq(true));
        }
    }
    Ok(used.one(connection).await?.is_some())
}

/// Replaces the token of the generation `current` by that of `next`.
///
/// Returns false if another call has done it before, or if the tokens were revoked.
pub(crate) async fn advance(
    database: &Database,
    current: i32,
    next: &Model,
) -> Result<bool, DbErr> {
    let advanced = Entity::update_many()
        .col_expr(Column::Generation, Expr::value(next.generation))
        .col_expr(Column::RefreshedAt, Expr::value(next.refreshed_at))
        .col_expr(Column::RefreshHistory, Expr::value(next.refresh_history.clone()))
        .col_expr(Column::ExpiresAt, Expr::value(next.expires_at))
        .filter(Column::Id.eq(next.id))
        .filter(Column::Generation.eq(current))
        .filter(Column::RevokedAt.is_null())
        .exec(database.write())
        .await?;
    Ok(advanced.rows_affected == 1)
}

/// Finds the newest sign-in that an application knows by this `sid`.
pub(crate) async fn find_by_sid(
    connection: &db::Connection,
    sid: Uuid,
    application: Uuid,
) -> Result<Option<Model>, DbErr> {
    Entity::find()
        .filter(Column::Sid.eq(sid))
        .filter(Column::ApplicationId.eq(application))
        .order_by_desc(Column::CreatedAt)
        .one(connection)
        .await
}

/// Returns true if an application knows a session by this `sid`.
pub(crate) async fn has_sid(
    connection: &db::Connection,
    session: Uuid,
    sid: Uuid,
) -> Result<bool, DbErr> {
    let known = Entity::find().filter(Column::Sid.eq(sid)).filter(Column::SessionId.eq(session));
    Ok(known.limit(1).one(connection).await?.is_some())
}

/// Moves the client sessions of a session to its successor, so that they do not end with it. Both sessions must be
/// of the same user.
pub(crate) async fn hand_over(
    tx: &Transaction,
    session: Uuid,
    successor: Uuid,
) -> Result<(), DbErr> {
    Entity::update_many()
        .col_expr(Column::SessionId, Expr::value(successor))
        .filter(Column::SessionId.eq(session))
        .exec(&**tx)
        .await?;
    Ok(())
}

/// Revokes the codes and tokens of the client sessions with this property.
pub(crate) async fn revoke(
    connection: &db::Connection,
    property: Expr,
    now: Time,
) -> Result<(), DbErr> {
    Entity::update_many()
        .col_expr(Column::RevokedAt, Expr::value(now))
        .filter(property)
        .filter(Column::RevokedAt.is_null())
        .exec(connection)
        .await?;
    Ok(())
}

/// Revokes the codes and tokens of a user, also those with `offline_access`. Those that belong to the session
/// `except` stay.
pub(crate) async fn revoke_all(
    tx: &Transaction,
    user: Uuid,
    except: Option<Uuid>,
    now: Time,
) -> Result<(), DbErr> {
    let of_user = Column::UserId.eq(user).and(Column::SessionId.ne(except.unwrap_or_default()));
    revoke(tx, of_user, now).await
}

/// Returns the condition that a sign-in is to one of these applications, or takes its access from one.
pub(crate) fn depends_on(applications: &[Uuid]) -> Expr {
    let ids = || applications.iter().copied();
    Column::ApplicationId.is_in(ids()).or(Column::AccessApiId.is_in(ids()))
}

/// Returns the condition that the application may take the person for signed in.
///
/// A code that is still valid may be in use at this moment.
pub(crate) fn is_reached(now: Time) -> Expr {
    Column::Generation.gt(0).or(Column::ExpiresAt.gt(now)).and(Column::AccessLostAt.is_null())
}

/// Returns the applications that may know these sessions, without duplicates: the `sid`, the user and the
/// application.
pub(crate) async fn reached(
    tx: &Transaction,
    sessions: &[Uuid],
    now: Time,
) -> Result<Vec<(Uuid, Uuid, Uuid)>, DbErr> {
    let reached = Entity::find()
        .select_only()
        .columns([Column::Sid, Column::UserId, Column::ApplicationId])
        .distinct()
        .filter(Column::SessionId.is_in(sessions.iter().copied()))
        .filter(is_reached(now));
    reached.into_tuple().all(&**tx).await
}

/// Revokes the tokens of client sessions whose person has lost their access. Returns those that no other call has
/// marked before.
pub(crate) async fn lose_access(
    tx: &Transaction,
    ids: &[Uuid],
    now: Time,
) -> Result<Vec<Model>, DbErr> {
    Entity::update_many()
        .col_expr(Column::AccessLostAt, Expr::value(now))
        .col_expr(Column::RevokedAt, Expr::value(now))
        .filter(Column::Id.is_in(ids.iter().copied()))
        .filter(Column::AccessLostAt.is_null())
        .exec_with_returning(&**tx)
        .await
}

/// Stores that an application has signed a person out. The application knows the session by this `sid`.
pub(crate) async fn confirm_logout(
    tx: &Transaction,
    sid: Uuid,
    application: Uuid,
    now: Time,
) -> Result<(), DbErr> {
    Entity::update_many()
        .col_expr(Column::LogoutConfirmedAt, Expr::value(now))
        .filter(Column::Sid.eq(sid))
        .filter(Column::ApplicationId.eq(application))
        .exec(&**tx)
        .await?;
    Ok(())
}

/// Deletes the client sessions that have expired or were revoked.
///
/// Those whose code was used stay until the session of the person is deleted. It must know which applications it
/// has reached, and which of them have confirmed its end.
pub(crate) async fn prune(database: &Database, now: Time) -> Result<(), DbErr> {
    used_application::add_new(database).await?;
    let over = Entity::find()
        .left_join(session::Entity)
        .filter(Column::ExpiresAt.lt(now).or(Column::RevokedAt.is_not_null()))
        .filter(Column::Generation.eq(0).or(session::Column::Id.is_null()));
    db::prune(database, over).await
}

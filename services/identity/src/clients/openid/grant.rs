use db::{CachedQuery, Database, DbErr};
use kernel::{Duration, Sealed, Time, Uuid};
use sea_orm::{
    ColumnTrait as _, Condition, EntityTrait as _, ExprTrait as _, FromQueryResult,
    PartialModelTrait as _, QueryFilter as _, QuerySelect as _, QueryTrait,
    sea_query::{Expr, SelectStatement, TableRef},
};
use service::batch::{Batched, with_half_deadline};

use super::{batch::CONCURRENT_BATCHES, terms::GrantTerms};
use crate::{
    Identity,
    domain::client_scope::OFFLINE,
    entity::{client_session, profile::Profile, session, user},
};

/// A code or token that Usher has issued, with the sign-in that it belongs to.
pub(super) struct Grant {
    /// See [`client_session::Model::generation`]. For an access token, see [`super::Provider`].
    pub generation: i32,
    pub session: client_session::Model,
    /// The person. `None` if all tokens of the sign-in are invalid.
    pub user: Option<Profile>,
    /// The last use of the person's session, if that has not ended.
    pub last_used_at: Option<Time>,
}

impl Grant {
    /// Finds the sign-in that a code or token belongs to, with one query for all concurrent calls.
    ///
    /// The tokens of an application are valid until the session of the person ends. With the scope
    /// `offline_access` they are valid for longer, but a code is not. The account of the person must be active.
    pub(super) async fn find(
        identity: &Identity,
        sealed: Option<Sealed>,
    ) -> Result<Option<Self>, DbErr> {
        let Some(Sealed { id, generation }) = sealed else { return Ok(None) };
        let now = identity.clock.now();
        let found = identity.openid.grants.run(GrantQuery { id, now }, &identity.database).await?;
        let Some(GrantRow { session, profile, status, last_used_at }) = found else {
            return Ok(None);
        };
        let is_code = session.generation == 0;
        let is_valid = session.revoked_at.is_none()
            && session.expires_at > now
            && (last_used_at.is_some() || !is_code && session.has_scope(OFFLINE));
        let user = (is_valid && status == user::Status::Active).then_some(profile);
        identity.openid.terms.set(id, user.is_some().then(|| GrantTerms::of(&session)));
        Ok(Some(Self { generation, session, user, last_used_at }))
    }

    /// Returns the time at which an access token expires.
    pub(super) fn access_expires_at(&self) -> Time {
        self.session.created_at + Duration::seconds(self.generation.into())
    }
}

/// A lookup of a sign-in by its identifier. One query serves all that wait.
#[derive(Clone)]
pub(super) struct GrantQuery {
    id: Uuid,
    now: Time,
}

#[derive(Clone, FromQueryResult)]
pub(super) struct GrantRow {
    #[sea_orm(nested)]
    session: client_session::Model,
    #[sea_orm(nested)]
    profile: Profile,
    status: user::Status,
    last_used_at: Option<Time>,
}

impl Batched for GrantQuery {
    type Context = Database;
    type Answer = Result<Option<GrantRow>, DbErr>;
    const CONCURRENCY: usize = CONCURRENT_BATCHES;

    async fn run_one(self, database: &Database) -> Self::Answer {
        Ok(find_rows(database, &[self]).await?.pop())
    }

    async fn run_batch(
        queries: Vec<Self>,
        database: &Database,
    ) -> anyhow::Result<Vec<Option<Self::Answer>>> {
        let found = with_half_deadline(find_rows(database, &queries)).await??;
        let find = |id| found.iter().find(|row| row.session.id == id).cloned();
        Ok(queries.iter().map(|it| Some(Ok(find(it.id)))).collect())
    }
}

async fn find_rows(database: &Database, queries: &[GrantQuery]) -> Result<Vec<GrantRow>, DbErr> {
    static QUERY: CachedQuery = CachedQuery::new(select);
    let ids = queries.iter().map(|it| it.id).collect();
    let now = queries.iter().map(|it| it.now).max().unwrap_or_default();
    let rows = QUERY.all(database.read(), ids, now).await?;
    rows.iter().map(|row| GrantRow::from_query_result(row, "")).collect()
}

fn select(connection: &db::Connection, keys: TableRef, now: Time) -> SelectStatement {
    use client_session::Column::{Id, SessionId, UserId};
    let last_use = session::open(now)
        .select_only()
        .column(session::Column::LastUsedAt)
        .filter(session::Column::Id.into_expr().eq(SessionId.into_expr()));
    let mut rows = Profile::select_cols(client_session::Entity::find())
        .column(user::Column::Status)
        .column_as(Expr::from(last_use.into_query()), "last_used_at");
    QueryTrait::query(&mut rows).from_clear().from(keys);
    let is_asked_for = Condition::all().add(Id.into_expr().equals(("keys", "column1")));
    let is_its_user = Condition::all().add(user::Column::Id.into_expr().eq(UserId.into_expr()));
    let rows = db::lateral_join(connection, rows, client_session::Entity, is_asked_for);
    db::lateral_join(connection, rows, user::Entity, is_its_user).into_query()
}

use api::operations::v1::HeldAddress;
use db::{Database, Transaction};
use kernel::Time;
use sea_orm::{
    ExprTrait as _, IntoActiveModel as _, QueryOrder as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*, sea_query::Func,
};

use crate::entity::directory_conflict::CONFLICT_RETENTION;

/// Successful SCIM requests that a directory's log keeps, and as many failed ones.
pub(crate) const MAX_LOGGED_SCIM_REQUESTS: u64 = 50;
/// The most old names that one statement clears.
const BATCH_SIZE: u64 = 1_000;

/// A SCIM request and its outcome. Its only text from the request is a name. `ScimRequest` in the proto describes the fields.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "scim_requests")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub directory_id: Uuid,
    /// Failures have their own share of the log, so that a large synchronisation does not push them out.
    pub is_failure: bool,
    pub requested_at: DateTimeUtc,
    pub method: String,
    pub endpoint: String,
    pub resource_id: Option<Uuid>,
    pub status: i32,
    pub detail: String,
    pub conflict_id: Option<Uuid>,
    /// The name of a resource that was not created.
    pub resource_name: String,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Adds a request to its directory's log, and deletes those that no longer fit.
pub(crate) async fn append(tx: &Transaction, request: Model) -> Result<(), DbErr> {
    let of_directory = Column::DirectoryId.eq(request.directory_id);
    let of_outcome = Column::IsFailure.eq(request.is_failure);
    Entity::insert(request.into_active_model()).exec_without_returning(&**tx).await?;
    let newest = Entity::find()
        .select_only()
        .column(Column::Id)
        .filter(of_directory.clone())
        .filter(of_outcome.clone())
        .order_by_desc(Column::Id)
        .limit(MAX_LOGGED_SCIM_REQUESTS);
    Entity::delete_many()
        .filter(of_directory)
        .filter(of_outcome)
        .filter(Column::Id.not_in_subquery(newest.into_query()))
        .exec(&**tx)
        .await
        .map(drop)
}

/// Clears the names in the requests that were about a person. `names` are theirs, in lower case.
pub(crate) async fn erase_names(
    tx: &Transaction,
    user: Uuid,
    names: &[String],
    addresses: &[HeldAddress],
) -> Result<(), DbErr> {
    let name = || Func::lower(Expr::col(Column::ResourceName));
    let mut is_theirs = name().is_in(names).or(Column::ConflictId.eq(user));
    for held in addresses {
        let (since, until) = held.period().into_inner();
        let was_held = Column::RequestedAt.between(since, until);
        is_theirs = is_theirs.or(name().is_in([held.email.as_str()]).and(was_held));
    }
    clear_names(tx, is_theirs).await.map(drop)
}

/// Clears the names in old requests. They may be those of people who have no account that could be erased.
pub(crate) async fn prune_names(database: &Database, now: Time) -> Result<(), DbErr> {
    let is_due = Column::RequestedAt.lt(now - CONFLICT_RETENTION).and(Column::ResourceName.ne(""));
    let batch = Entity::find().select_only().column(Column::Id).filter(is_due).limit(BATCH_SIZE);
    let is_in_batch = Column::Id.in_subquery(batch.into_query());
    while clear_names(database.write(), is_in_batch.clone()).await? > 0 {}
    Ok(())
}

async fn clear_names(connection: &db::Connection, property: Expr) -> Result<u64, DbErr> {
    let update = Entity::update_many().col_expr(Column::ResourceName, Expr::value(""));
    let update = update.filter(Column::ResourceName.ne("").and(property));
    Ok(update.exec(connection).await?.rows_affected)
}

use api::identity::v1::{self as proto, SignInOutcome};
use db::{Database, Transaction};
use kernel::{Duration, Time, first_id};
use sea_orm::{
    ExprTrait as _, IntoActiveModel as _, QueryOrder as _, QuerySelect as _,
    entity::prelude::*,
    sea_query::{Expr, OnConflict},
};

/// Internal: entries in an account's sign-in history in two hours, above which it is cut to the newest thousand.
const MAX_RECENT_ENTRIES: i64 = 100;
const KEPT_ENTRIES: u64 = 1_000;

/// An entry in the sign-in history of an account: one or more equal attempts.
#[derive(Clone, Debug, Default, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "sign_ins")]
pub(crate) struct Model {
    /// The start of the quarter of an hour, then a hash of the attempt. Equal attempts therefore share a row.
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub user_id: Uuid,
    /// The time of the last attempt.
    pub attempted_at: DateTimeUtc,
    pub attempts: i32,
    /// A [`SignInOutcome`].
    pub outcome: i32,
    /// The [`crate::authentication::sessions::methods::Methods`].
    pub methods: String,
    pub application_id: Option<Uuid>,
    pub application_name: String,
    pub device_name: String,
    /// For a failure on a device that has signed in before: its number in the login lockout.
    pub device_number: Option<i32>,
    /// May be empty.
    pub network: String,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

impl Model {
    pub(crate) fn has_succeeded(&self) -> bool {
        self.outcome == i32::from(SignInOutcome::Succeeded)
    }
}

/// Selects the sign-ins of a user.
pub(crate) fn of_user(user: Uuid) -> Select<Entity> {
    Entity::find().filter(Column::UserId.eq(user))
}

/// Inserts entries, or adds their attempts to the stored ones. There must be at least one.
pub(crate) async fn add(tx: &Transaction, entries: Vec<Model>) -> Result<(), DbErr> {
    let stored = Expr::col((Entity, Column::Attempts));
    let merge = OnConflict::column(Column::Id)
        .value(Column::Attempts, stored.add(Expr::col(("excluded", Column::Attempts))))
        .update_columns([
            Column::AttemptedAt,
            Column::DeviceName,
            Column::DeviceNumber,
            Column::Network,
        ])
        .to_owned();
    let rows = entries.into_iter().map(|entry| entry.into_active_model());
    Entity::insert_many(rows).on_conflict(merge).exec_without_returning(&**tx).await.map(drop)
}

/// Deletes the entries that are older than the retention, and cuts the histories that grow fast.
pub(crate) async fn prune(
    database: &Database,
    now: Time,
    retention: Duration,
) -> Result<(), DbErr> {
    let old = Entity::find().filter(Column::Id.lt(first_id(now - retention)));
    db::prune(database, old).await?;

    let busy = Entity::find()
        .select_only()
        .column(Column::UserId)
        .filter(Column::Id.gte(first_id(now - Duration::hours(2))))
        .group_by(Column::UserId)
        .having(Expr::col(Column::Id).count().gt(MAX_RECENT_ENTRIES));
    for user in busy.into_tuple::<Uuid>().all(database.read()).await? {
        let newest_first = of_user(user).order_by_desc(Column::AttemptedAt);
        if let Some(last) = newest_first.offset(KEPT_ENTRIES - 1).one(database.read()).await? {
            let older = of_user(user).filter(Column::AttemptedAt.lt(last.attempted_at));
            db::prune(database, older).await?;
        }
    }
    Ok(())
}

impl From<Model> for proto::SignIn {
    fn from(entry: Model) -> Self {
        Self {
            id: entry.id.to_string(),
            attempted_at: Some(api::timestamp(entry.attempted_at)),
            attempts: entry.attempts,
            outcome: entry.outcome,
            methods: entry.methods.split_whitespace().map(str::to_owned).collect(),
            application_id: entry.application_id.map(|id| id.to_string()).unwrap_or_default(),
            application_display_name: entry.application_name,
            device_name: entry.device_name,
            network: entry.network,
            is_known_device: entry.device_number.is_some(),
        }
    }
}

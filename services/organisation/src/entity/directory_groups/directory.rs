use sea_orm::{
    IntoActiveModel, QuerySelect as _,
    entity::prelude::*,
    sea_query::{ExprTrait, LockType, OnConflict},
};

/// A copy of the name and the domains of a directory, which the identity service owns, and its last mass removal.
#[derive(Clone, Debug, Default, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "directories")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub version: i32,
    /// Separated by spaces. Empty if the directory was deleted.
    pub domains: String,
    pub display_name: String,
    /// The root that manages the directory itself. `None` for one of the platform.
    pub root_id: Option<Uuid>,
    /// True while staff have switched it off. Nobody can sign in there then.
    pub is_off: bool,
    pub mass_removal_at: Option<DateTimeUtc>,
    /// The number of people who had lost access in the hour before `mass_removal_at`.
    pub mass_removal_people: i32,
    /// The last person of a deleted directory whose account has been read since. `None` once all have been, but see
    /// [`continue_later`].
    pub unchecked_after: Option<Uuid>,
}

/// The version of a directory whose deletion a full sync has found. No late event can bring it back.
pub(crate) const FOUND_MISSING: i32 = i32::MAX;

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

impl Model {
    /// Makes a timer read the people of a deleted directory, and then delete its groups.
    pub(crate) fn with_unchecked_people(self) -> Self {
        Self { unchecked_after: Some(Uuid::nil()), ..self }
    }
}

/// Stores the domains of a directory. Returns false if that version or a later one is stored.
pub(crate) async fn remember(connection: &db::Connection, copy: Model) -> Result<bool, DbErr> {
    let if_newer = OnConflict::column(Column::Id)
        .update_columns([
            Column::Version,
            Column::Domains,
            Column::DisplayName,
            Column::RootId,
            Column::IsOff,
            Column::UncheckedAfter,
        ])
        .action_and_where(Expr::col((Entity, Column::Version)).lt(copy.version))
        .to_owned();
    Entity::insert(copy.into_active_model())
        .on_conflict(if_newer)
        .exec_without_returning(connection)
        .await
        .map(|rows| rows > 0)
}

/// Returns true if a directory of the platform has this domain.
pub(crate) async fn has_domain(connection: &db::Connection, domain: &str) -> Result<bool, DbErr> {
    let found = with_domain(connection, domain).filter(Column::RootId.is_null());
    Ok(found.count(connection).await? > 0)
}

/// Returns true if a root's people at this domain can sign in with SSO: at the platform's directory, or its own.
pub(crate) async fn offers_sso(
    connection: &db::Connection,
    root: Uuid,
    domain: &str,
) -> Result<bool, DbErr> {
    let found = with_domain(connection, domain)
        .filter(Column::RootId.is_null().or(Column::RootId.eq(root)))
        .filter(Column::IsOff.eq(false));
    Ok(found.count(connection).await? > 0)
}

/// Count the result. With a limit, PostgreSQL would read the table and expect an early match.
fn with_domain(connection: &db::Connection, domain: &str) -> Select<Entity> {
    Entity::find().filter(db::has_word(connection, Column::Domains, domain))
}

/// Selects the directories that a root manages itself.
pub(crate) fn of_root(root: Uuid) -> Select<Entity> {
    Entity::find().filter(Column::RootId.eq(root)).filter(Column::Domains.ne(""))
}

/// Returns the root that manages a directory itself.
pub(crate) async fn root_of(connection: &db::Connection, id: Uuid) -> Result<Option<Uuid>, DbErr> {
    Ok(Entity::find_by_id(id).one(connection).await?.and_then(|found| found.root_id))
}

/// Locks a directory. Returns false if it is unknown or deleted.
///
/// All that changes its groups, its mappings or the roles that they give takes this lock.
pub(crate) async fn lock(tx: &db::Transaction, id: Uuid) -> Result<bool, DbErr> {
    let found = Entity::find_by_id(id).lock(LockType::NoKeyUpdate).one(&**tx).await?;
    Ok(found.is_some_and(|it| !it.domains.is_empty()))
}

/// Makes the timer return to a deleted directory whose people are all checked, for the next step of its clean-up.
pub(crate) async fn continue_later(connection: &db::Connection, id: Uuid) -> Result<(), DbErr> {
    let update = Entity::update_many().col_expr(Column::UncheckedAfter, Expr::value(Uuid::max()));
    update.filter(Column::Id.eq(id)).exec(connection).await.map(drop)
}

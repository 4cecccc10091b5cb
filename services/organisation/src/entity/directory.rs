use sea_orm::{
    IntoActiveModel,
    entity::prelude::*,
    sea_query::{ExprTrait, OnConflict},
};

/// A copy of the domains of a directory. The identity service owns them.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "directories")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub version: i32,
    /// Separated by spaces. Empty if the directory was deleted.
    pub domains: String,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Stores the domains of a directory, unless a later version is stored. Events can overtake each other.
pub(crate) async fn remember(connection: &db::Connection, copy: Model) -> Result<(), DbErr> {
    let if_newer = OnConflict::column(Column::Id)
        .update_columns([Column::Version, Column::Domains])
        .action_and_where(Expr::col((Entity, Column::Version)).lt(copy.version))
        .to_owned();
    Entity::insert(copy.into_active_model())
        .on_conflict(if_newer)
        .exec_without_returning(connection)
        .await
        .map(drop)
}

/// Returns the domains of all directories.
pub(crate) async fn domains(connection: &db::Connection) -> Result<Vec<String>, DbErr> {
    let all = Entity::find().filter(Column::Domains.ne("")).all(connection).await?;
    Ok(all.iter().flat_map(|it| it.domains.split_whitespace()).map(str::to_owned).collect())
}

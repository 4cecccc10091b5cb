use sea_orm::entity::prelude::*;

/// The roles that a group mapping gives in an application.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "mapped_applications")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub mapping_id: Uuid,
    #[sea_orm(primary_key, auto_increment = false)]
    pub application_id: Uuid,
    /// The keys of the roles, separated by spaces.
    pub roles: String,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Returns the applications of these mappings, in the order of their identifiers.
pub(crate) async fn of(
    connection: &db::Connection,
    mappings: impl IntoIterator<Item = Uuid>,
) -> Result<Vec<Model>, DbErr> {
    let rows = db::by_keys::<Entity, _>(connection, &[Column::MappingId], mappings);
    let mut rows = rows.all(connection).await?;
    rows.sort_by_key(|row| row.application_id);
    Ok(rows)
}

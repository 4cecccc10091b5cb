use sea_orm::entity::prelude::*;

/// A membership that an import has granted. The row outlives it, so that a second run does not bring it back.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "imported_memberships")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub subject_id: Uuid,
    #[sea_orm(primary_key, auto_increment = false)]
    pub organisation_id: Uuid,
    /// The folded keys of all roles that imports have granted, separated by spaces. That of an application's role
    /// follows the application's identifier and a slash. `@default` notes that a default role was granted.
    pub roles: String,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

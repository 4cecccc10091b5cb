use kernel::Uuid;
use sea_orm::entity::prelude::*;

/// A role in a subject's membership.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "membership_roles")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub subject_id: Uuid,
    #[sea_orm(primary_key, auto_increment = false)]
    pub organisation_id: Uuid,
    #[sea_orm(primary_key, auto_increment = false)]
    pub role_id: Uuid,
    /// True if a group mapping has granted it, and takes it away again.
    pub is_from_group: bool,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {
    #[sea_orm(
        belongs_to = "crate::entity::role::Entity",
        from = "Column::RoleId",
        to = "crate::entity::role::Column::Id"
    )]
    Role,
}

impl Related<crate::entity::role::Entity> for Entity {
    fn to() -> RelationDef {
        Relation::Role.def()
    }
}

impl ActiveModelBehavior for ActiveModel {}

/// Returns true if a subject holds a role directly, at any organisation.
pub(crate) async fn is_direct(
    connection: &db::Connection,
    subject: Uuid,
    role: Uuid,
) -> Result<bool, DbErr> {
    let held = Entity::find()
        .filter(Column::SubjectId.eq(subject))
        .filter(Column::RoleId.eq(role))
        .filter(Column::IsFromGroup.eq(false));
    Ok(held.one(connection).await?.is_some())
}

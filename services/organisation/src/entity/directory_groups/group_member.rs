use sea_orm::{QuerySelect as _, QueryTrait as _, entity::prelude::*, sea_query::SelectStatement};

/// A user in a group of a directory.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "group_members")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub user_id: Uuid,
    #[sea_orm(primary_key, auto_increment = false)]
    pub group_id: Uuid,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Selects the identifiers of the members of these groups.
pub(crate) fn users_of(groups: impl IntoIterator<Item = Uuid>) -> SelectStatement {
    let users = Entity::find().select_only().column(Column::UserId);
    users.filter(Column::GroupId.is_in(groups)).into_query()
}

/// Selects the identifiers of a user's groups.
pub(crate) fn groups_of(user: Uuid) -> SelectStatement {
    let groups = Entity::find().select_only().column(Column::GroupId);
    groups.filter(Column::UserId.eq(user)).into_query()
}

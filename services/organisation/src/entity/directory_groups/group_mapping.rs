use sea_orm::entity::prelude::*;

use crate::entity::ancestor;

/// The roles that the members of a group have in an organisation. `GroupMapping` in the proto describes the fields.
#[derive(Clone, Debug, Default, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "group_mappings")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub directory_id: Uuid,
    pub group_name: String,
    /// `group_name` in lower case. Empty while the mapping is disabled.
    pub folded_name: String,
    /// `None` until a group is created with that name, and while the mapping is disabled.
    pub group_id: Option<Uuid>,
    pub organisation_id: Uuid,
    /// The keys of the roles, separated by spaces.
    pub roles: String,
    pub version: i32,
    /// The group of a disabled mapping.
    pub disabled_group_id: Option<Uuid>,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {
    #[sea_orm(
        belongs_to = "crate::entity::organisation::Entity",
        from = "Column::OrganisationId",
        to = "crate::entity::organisation::Column::Id"
    )]
    Organisation,
}

impl Related<crate::entity::organisation::Entity> for Entity {
    fn to() -> RelationDef {
        Relation::Organisation.def()
    }
}

impl ActiveModelBehavior for ActiveModel {}

impl Model {
    pub(crate) fn is_disabled(&self) -> bool {
        self.folded_name.is_empty()
    }

    /// Disables an enabled mapping. It then waits for a name that no group can have, so it gives nothing.
    pub(crate) fn into_disabled(self) -> Self {
        let disabled_group_id = self.group_id;
        Self { folded_name: String::new(), group_id: None, disabled_group_id, ..self }
    }

    /// Returns the mapping with its name and its group, also if it is disabled.
    pub(crate) fn into_enabled(self) -> Self {
        let group_id = if self.is_disabled() { self.disabled_group_id } else { self.group_id };
        Self {
            folded_name: self.group_name.to_lowercase(),
            group_id,
            disabled_group_id: None,
            ..self
        }
    }
}

/// Selects the mappings to an organisation and to those below it.
pub(crate) fn below(top: Uuid) -> Select<Entity> {
    Entity::find().filter(Column::OrganisationId.in_subquery(ancestor::subtree(top)))
}

/// Selects the mappings of a directory.
pub(crate) fn of(directory: Uuid) -> Select<Entity> {
    Entity::find().filter(Column::DirectoryId.eq(directory))
}

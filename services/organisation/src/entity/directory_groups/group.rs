use api::organisation::v1 as proto;
use sea_orm::entity::prelude::*;

/// A group that a directory has sent with SCIM.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "directory_groups")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub directory_id: Uuid,
    pub display_name: String,
    /// The name in lower case. It is unique in the directory.
    pub folded_name: String,
    pub external_id: String,
    /// Stored, so that adding a member need not count the others.
    pub member_count: i32,
    pub created_at: DateTimeUtc,
    pub updated_at: DateTimeUtc,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

impl Model {
    /// Converts the group to its protobuf form, without its members.
    pub(crate) fn into_proto(self) -> proto::Group {
        proto::Group {
            id: self.id.to_string(),
            directory_id: self.directory_id.to_string(),
            display_name: self.display_name,
            external_id: self.external_id,
            member_count: self.member_count,
            member_ids: Vec::new(),
            created_at: Some(api::timestamp(self.created_at)),
            updated_at: Some(api::timestamp(self.updated_at)),
        }
    }
}

/// Selects the groups of a directory.
pub(crate) fn of(directory: Uuid) -> Select<Entity> {
    Entity::find().filter(Column::DirectoryId.eq(directory))
}

/// Selects the group of a directory that has this name, regardless of case.
pub(crate) fn named(directory: Uuid, name: &str) -> Select<Entity> {
    of(directory).filter(Column::FoldedName.eq(name.to_lowercase()))
}

use sea_orm::entity::prelude::*;

/// An account to erase after the deletion of a root, unless it belongs elsewhere by then.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "orphaned_accounts")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub organisation_id: Uuid,
    #[sea_orm(primary_key, auto_increment = false)]
    pub user_id: Uuid,
    /// The account with the fewest attempts is next, so that a failing one delays no other.
    pub attempts: i32,
    /// The directory that provisioned the account when the deletion was confirmed.
    pub provisioned_by: Option<Uuid>,
    /// True for an invitee who had not enrolled. They keep the account if they do.
    pub is_invitee: bool,
    /// True if `provisioned_by` had a mapping to the tree when the deletion started. Release 0.4.0 never sets it.
    pub has_mapped_directory: bool,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

mod undo_limits;

use sea_orm::entity::prelude::*;

use crate::entity::membership::State;

pub(crate) use undo_limits::{
    delete_after_leaving, delete_below, delete_moves, delete_moves_to, delete_naming,
    is_in_root_of, prune, undoable,
};

/// A removed membership. It is kept for a day, so that the removal can be undone.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "removals")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub subject_id: Uuid,
    #[sea_orm(primary_key, auto_increment = false)]
    pub organisation_id: Uuid,
    pub state: State,
    pub is_service_account: bool,
    pub lacks_consent: bool,
    /// The keys of the roles, separated by spaces.
    pub roles: String,
    /// The identifiers of the roles in applications, separated by spaces.
    pub application_roles: String,
    /// The text of [`kernel::Attributes::to_stored`].
    pub attributes: String,
    pub valid_from: Option<DateTimeUtc>,
    pub expires_at: Option<DateTimeUtc>,
    pub joined_at: DateTimeUtc,
    pub removed_by: Uuid,
    pub removed_at: DateTimeUtc,
    /// The new organisation, if the member was moved. Releases before 0.5.0 leave it empty.
    pub moved_to: Option<Uuid>,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

use api::organisation::v1::{RootDeletion, RootDeletionState};
use kernel::{Duration, Time};
use sea_orm::{QuerySelect as _, QueryTrait as _, entity::prelude::*};

use crate::entity::{organisation, orphaned_account};

/// Time between scheduling the deletion of a root and its first batch.
pub(crate) const DELETED_ROOT_RETENTION: Duration = Duration::days(7);

/// The deletion of a root. Cancelling it deletes the row.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "root_deletions")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub organisation_id: Uuid,
    /// The root's version. It changes if release 0.3.0, which knows no deletions, restores the root.
    pub root_version: i32,
    pub erases_accounts: bool,
    pub created_at: DateTimeUtc,
    pub due_at: DateTimeUtc,
    /// The latest attempt to check the accounts, which must succeed before the first batch.
    pub check_attempted_at: Option<DateTimeUtc>,
    /// The cursor of that check, which takes the accounts in the order of their identifiers.
    pub last_checked_id: Option<Uuid>,
    /// The start of the latest batch. `None` while the deletion can be cancelled.
    pub attempted_at: Option<DateTimeUtc>,
    pub finished_at: Option<DateTimeUtc>,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

impl Model {
    pub(crate) fn to_proto(&self) -> RootDeletion {
        let state = match (self.attempted_at, self.finished_at) {
            (None, _) => RootDeletionState::Scheduled,
            (_, None) => RootDeletionState::Running,
            _ => RootDeletionState::Done,
        };
        RootDeletion {
            organisation_id: self.organisation_id.to_string(),
            state: state.into(),
            due_at: Some(api::timestamp(self.due_at)),
            erase_accounts: self.erases_accounts,
        }
    }
}

/// Returns true if the deletion of an organisation's root is scheduled or running.
///
/// Only the writes that an archived organisation allows need to ask.
pub(crate) async fn covers(connection: &db::Connection, id: Uuid) -> Result<bool, DbErr> {
    let root = organisation::Entity::find_by_id(id)
        .filter(organisation::Column::ArchivedBy.is_not_null())
        .select_only()
        .column(organisation::Column::RootId);
    let deletion = Entity::find().filter(Column::OrganisationId.in_subquery(root.into_query()));
    Ok(deletion.one(connection).await?.is_some())
}

/// Returns those of the organisations whose root is to be deleted with its accounts.
pub(crate) async fn find_erasing(
    connection: &db::Connection,
    organisations: Vec<Uuid>,
) -> Result<Vec<Uuid>, DbErr> {
    if organisations.is_empty() {
        return Ok(Vec::new());
    }
    let roots = Entity::find()
        .select_only()
        .column(Column::OrganisationId)
        .filter(Column::ErasesAccounts.eq(true));
    let erasing = organisation::Entity::find()
        .select_only()
        .column(organisation::Column::Id)
        .filter(organisation::Column::Id.is_in(organisations))
        .filter(organisation::Column::ArchivedBy.is_not_null())
        .filter(organisation::Column::RootId.in_subquery(roots.into_query()));
    erasing.into_tuple().all(connection).await
}

/// Moves the cursor of the accounts' check. Returns false if the deletion was cancelled, postponed or advanced since
/// it was read.
pub(crate) async fn advance_check(
    tx: &db::Connection,
    read: &Model,
    last: Uuid,
) -> Result<bool, DbErr> {
    let cursor = Column::LastCheckedId;
    let update = Entity::update_many()
        .col_expr(cursor, Expr::value(last))
        .filter(Column::OrganisationId.eq(read.organisation_id))
        .filter(Column::DueAt.eq(read.due_at))
        .filter(Column::AttemptedAt.is_null())
        .filter(read.last_checked_id.map_or(cursor.is_null(), |id| cursor.eq(id)));
    Ok(update.exec(tx).await?.rows_affected > 0)
}

/// Gives each deletion that has not started its full waiting time again. Its accounts are checked again after that.
pub(crate) async fn postpone_all(tx: &db::Connection, now: Time) -> Result<(), DbErr> {
    Entity::update_many()
        .col_expr(Column::DueAt, Expr::value(now + DELETED_ROOT_RETENTION))
        .col_expr(Column::LastCheckedId, Expr::value(None::<Uuid>))
        .filter(Column::FinishedAt.is_null())
        .filter(Column::AttemptedAt.is_null())
        .exec(tx)
        .await?;
    let waiting = Entity::find()
        .select_only()
        .column(Column::OrganisationId)
        .filter(Column::AttemptedAt.is_null());
    let invitees = orphaned_account::Entity::delete_many()
        .filter(orphaned_account::Column::OrganisationId.in_subquery(waiting.into_query()))
        .filter(orphaned_account::Column::IsInvitee.eq(true));
    invitees.exec(tx).await.map(drop)
}

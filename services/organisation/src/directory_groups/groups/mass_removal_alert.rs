//! Notes that a directory has removed many people within an hour. That is neither delayed nor prevented.

use sea_orm::{
    ExprTrait as _, IntoActiveModel as _, QuerySelect as _, QueryTrait as _, entity::prelude::*,
    sea_query::OnConflict,
};

use crate::{
    entity::{directory, directory_loss, person},
    foundation::change::Change,
};

/// People of one directory who can lose access within an hour without an alert. A fifth of its people always can.
const MAX_QUIET_LOSSES: u64 = 20;

/// Notes that these people have lost access, and whether that makes a mass removal.
pub(super) async fn note_losses(
    change: &Change<'_>,
    directory: Uuid,
    users: &[Uuid],
) -> Result<(), DbErr> {
    use directory_loss::Column;
    if users.is_empty() {
        return Ok(());
    }
    let connection = change.connection();
    let row = |user: &Uuid| {
        directory_loss::Model { directory_id: directory, user_id: *user, lost_at: change.now }
            .into_active_model()
    };
    let renew = OnConflict::columns([Column::DirectoryId, Column::UserId])
        .update_column(Column::LostAt)
        .to_owned();
    let insert = directory_loss::Entity::insert_many(users.iter().map(row)).on_conflict(renew);
    insert.exec_without_returning(connection).await?;

    let recent = directory_loss::recent(directory, change.now);
    let lost = recent.clone().count(connection).await?;
    if lost <= MAX_QUIET_LOSSES {
        return Ok(());
    }
    // Earlier leavers are none of the directory's people any more.
    let losers = recent.select_only().column(Column::UserId).into_query();
    let people = person::Entity::find().filter(person::Column::ProvisionedBy.eq(directory)).filter(
        person::Column::IsDeactivated.eq(false).or(person::Column::UserId.in_subquery(losers)),
    );
    if lost * 5 <= people.count(connection).await? {
        return Ok(());
    }
    directory::Entity::update_many()
        .col_expr(directory::Column::MassRemovalAt, Expr::value(change.now))
        .col_expr(directory::Column::MassRemovalPeople, Expr::value(lost as i32))
        .filter(directory::Column::Id.eq(directory))
        .exec(connection)
        .await
        .map(drop)
}

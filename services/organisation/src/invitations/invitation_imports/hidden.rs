//! The rows that `skip_hidden` leaves out. They are refused, but keep their content, so they can be added later.

use api::Reason;
use sea_orm::{Condition, entity::prelude::*, sea_query::Expr};
use sheet::Exclusion;

use crate::entity::{
    invitation_import,
    invitation_import_row::{Column, Entity, Model, State},
};

/// Refuses a row that is not stored yet.
pub(crate) fn leave_out(row: Model, exclusion: Exclusion) -> Model {
    let (reason, message) = match exclusion {
        Exclusion::Hidden => (Reason::Hidden, "the row is hidden"),
        Exclusion::Inactive => (Reason::Inactive, "the person is marked as disabled or former"),
    };
    Model { state: State::Refused, reason: reason.to_string(), message: message.to_owned(), ..row }
}

/// Counts the rows of an import that are left out.
pub(crate) async fn count(connection: &db::Connection, import: Uuid) -> Result<i32, DbErr> {
    let rows = Entity::find().filter(left_out(import)).count(connection).await?;
    Ok(i32::try_from(rows).unwrap_or_default())
}

/// Adds the rows that were left out. The caller has locked the import, and stores it.
///
/// If one has a role to confirm, they become unchecked: a confirmation covers only roles that the preview has shown.
pub(crate) async fn include(
    tx: &db::Transaction,
    import: &mut invitation_import::Model,
) -> Result<(), DbErr> {
    let to_confirm =
        Entity::find().filter(left_out(import.id).add(Column::NeedsConfirmation.eq(true)));
    let state =
        if to_confirm.count(&**tx).await? > 0 { State::Unchecked } else { State::Invitable };
    let update = Entity::update_many()
        .col_expr(Column::State, Expr::value(state))
        .col_expr(Column::Reason, Expr::value(""))
        .col_expr(Column::Message, Expr::value(""))
        .filter(left_out(import.id));
    let rows = i32::try_from(update.exec(&**tx).await?.rows_affected).unwrap_or_default();
    import.refused_rows -= rows;
    *import.rows_in(state) += rows;
    Ok(())
}

fn left_out(import: Uuid) -> Condition {
    Condition::all()
        .add(Column::ImportId.eq(import))
        .add(Column::State.eq(State::Refused))
        .add(Column::Reason.is_in([Reason::Hidden, Reason::Inactive].map(Reason::as_str)))
}

//! The roles that an import will give, and their confirmation.

use std::collections::BTreeMap;

use api::{Reason, organisation::v1::InvitationImportRoleCount};
use sea_orm::{QuerySelect as _, entity::prelude::*, sea_query::Expr};

use crate::entity::{
    invitation_import,
    invitation_import_row::{Column, Entity, State},
};

/// Counts the invitable rows of an import by their roles.
pub(crate) async fn count(
    connection: &db::Connection,
    import: Uuid,
) -> Result<Vec<InvitationImportRoleCount>, DbErr> {
    let groups = Entity::find()
        .select_only()
        .columns([Column::Roles, Column::ApplicationRoleNames, Column::NeedsConfirmation])
        .column_as(Column::Id.count(), "people")
        .filter(Column::ImportId.eq(import))
        .filter(Column::State.eq(State::Invitable))
        // Rows that an earlier release has checked do not have their roles here.
        .filter(Column::Roles.ne(""))
        .group_by(Column::Roles)
        .group_by(Column::ApplicationRoleNames)
        .group_by(Column::NeedsConfirmation);
    let groups: Vec<(String, String, bool, i64)> = groups.into_tuple().all(connection).await?;
    let mut counts = BTreeMap::<_, InvitationImportRoleCount>::new();
    for (keys, names, needs_confirmation, rows) in &groups {
        let rows = i32::try_from(*rows).unwrap_or_default();
        let count = counts.entry((keys, names)).or_default();
        count.roles = keys.split(' ').map(str::to_owned).collect();
        count.application_role_display_names = names.lines().map(str::to_owned).collect();
        count.rows += rows;
        if *needs_confirmation {
            count.unconfirmed_rows = rows;
        }
    }
    Ok(counts.into_values().collect())
}

/// Confirms or refuses the rows that need a confirmation. The caller has locked the import, and stores it.
pub(crate) async fn decide(
    tx: &db::Transaction,
    import: &mut invitation_import::Model,
    is_confirmed: bool,
) -> Result<(), DbErr> {
    let rows = Entity::update_many()
        .col_expr(Column::NeedsConfirmation, Expr::value(false))
        .filter(Column::ImportId.eq(import.id))
        .filter(Column::State.eq(State::Invitable))
        .filter(Column::NeedsConfirmation.eq(true));
    if is_confirmed {
        return rows.exec(&**tx).await.map(|_| ());
    }
    let refusal = rows
        .col_expr(Column::State, Expr::value(State::Refused))
        .col_expr(Column::Reason, Expr::value(Reason::Unconfirmed.as_str()))
        .col_expr(Column::Message, Expr::value("the role was not confirmed"));
    let refused = i32::try_from(refusal.exec(&**tx).await?.rows_affected).unwrap_or_default();
    import.invitable_rows -= refused;
    import.refused_rows += refused;
    Ok(())
}

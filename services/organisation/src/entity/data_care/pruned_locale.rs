use std::collections::BTreeMap;

use sea_orm::{IntoActiveModel as _, entity::prelude::*, sea_query::OnConflict};

use crate::entity::invitation::{self, State};

/// The language of a person's accepted invitation, after that was pruned. Later emails to them use it.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "pruned_locales")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub user_id: Uuid,
    pub locale: String,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Stores the languages of invitations that are being pruned. A person's last one counts, unless they were erased.
pub(crate) async fn keep(tx: &db::Connection, rows: &[invitation::Model]) -> Result<(), DbErr> {
    let accepted = rows.iter().filter(|it| it.state == State::Accepted);
    let known = accepted.filter(|it| !it.locale.is_empty() && !it.email.is_empty());
    let locales = BTreeMap::from_iter(known.map(|it| (it.invitee_id, it.locale.clone())));
    if locales.is_empty() {
        return Ok(());
    }
    let row = |(user_id, locale)| Model { user_id, locale }.into_active_model();
    let replace = OnConflict::column(Column::UserId).update_column(Column::Locale).to_owned();
    let insert = Entity::insert_many(locales.into_iter().map(row)).on_conflict(replace);
    insert.exec_without_returning(tx).await.map(drop)
}

use std::collections::BTreeMap;

use sea_orm::{
    ExprTrait as _, IntoActiveModel as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{InsertStatement, OnConflict},
};

/// The last time that something has happened to a subject at an organisation. Use it through
/// [`crate::foundation::facts`].
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "facts")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub subject_id: Uuid,
    #[sea_orm(primary_key, auto_increment = false)]
    pub organisation_id: Uuid,
    /// Text instead of an enum, so that later releases can add kinds.
    #[sea_orm(primary_key, auto_increment = false)]
    pub kind: String,
    /// A UUIDv7, which orders the fact among invitations and access requests.
    pub id: Uuid,
    pub at: DateTimeUtc,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// The kind of the fact that a service account is an API credential.
pub(crate) const CREDENTIAL_ADDED: &str = "credential_added";

/// Returns the condition that the subject in a column is an API credential.
pub(crate) fn is_api_credential(subject: impl ColumnTrait) -> Expr {
    let added = Entity::find()
        .filter(Column::SubjectId.into_expr().equals(subject.as_column_ref()))
        .filter(Column::Kind.eq(CREDENTIAL_ADDED));
    Expr::exists(added.into_query())
}

/// Returns the statements that store these rows, in the order of their keys. No row replaces a newer one.
pub(crate) fn upserts(mut rows: Vec<Model>) -> Vec<InsertStatement> {
    rows.sort_by_key(|it| (it.at, it.id));
    let mut newest = BTreeMap::new();
    for row in rows {
        let key = (row.subject_id, row.organisation_id, row.kind.clone());
        newest.insert(key, row.into_active_model());
    }
    let time_in = |table| Expr::tuple([Column::At, Column::Id].map(|it| Expr::col((table, it))));
    let if_newer = OnConflict::columns([Column::SubjectId, Column::OrganisationId, Column::Kind])
        .update_columns([Column::Id, Column::At])
        .action_and_where(time_in(Entity.table_name()).lt(time_in("excluded")))
        .to_owned();
    Vec::from_iter(newest.into_values())
        .chunks(db::ROWS_PER_INSERT)
        .map(|rows| Entity::insert_many(rows.to_vec()).on_conflict(if_newer.clone()).into_query())
        .collect()
}

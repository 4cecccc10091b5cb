//! Inserts any number of rows.

use sea_orm::{
    ActiveModelTrait, DbErr, EntityTrait, Iterable as _, ModelTrait as _,
    sea_query::{Expr, InsertStatement, OnConflict, Query},
};

use crate::Connection;

/// The rows of one `INSERT` in bulk work. Each length is a prepared statement of its own, which the connection keeps.
pub const ROWS_PER_INSERT: usize = 100;

/// Inserts the rows whose keys are free. Returns true if those were all.
pub async fn insert_all<A: ActiveModelTrait + Send>(
    tx: &Connection,
    rows: Vec<A>,
) -> Result<bool, DbErr> {
    let mut missing = rows.len() as u64;
    let mut rows = rows.into_iter();
    while rows.len() > 0 {
        let part = Vec::from_iter(rows.by_ref().take(ROWS_PER_INSERT));
        let taken = OnConflict::new().do_nothing().to_owned();
        missing -=
            A::Entity::insert_many(part).on_conflict(taken).exec_without_returning(tx).await?;
    }
    Ok(missing == 0)
}

/// Returns a statement that inserts a row only if a condition holds.
pub fn insert_where<E: EntityTrait>(
    row: &E::Model,
    condition: Expr,
) -> Result<InsertStatement, DbErr> {
    let values = E::Column::iter().map(|column| Expr::value(row.get(column)));
    let values = Query::select().exprs(values).and_where(condition).take();
    let mut insert = Query::insert();
    insert.into_table(E::default()).columns(E::Column::iter());
    insert.select_from(values).map_err(|error| DbErr::Custom(error.to_string()))?;
    Ok(insert)
}

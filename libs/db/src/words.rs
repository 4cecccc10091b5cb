//! The index for prefix search: tables that find rows by the beginnings of the words in their names.

use kernel::{Uuid, words};
use sea_orm::{
    ConnectionTrait, DbErr, ExprTrait as _,
    sea_query::{Expr, OnConflict, Query, SelectStatement},
};

/// A table with two columns: `word`, a folded word as UTF-8, and the identifier of the row that it names.
pub struct Words {
    /// The name of the table.
    pub table: &'static str,
    /// The name of the column with the identifier.
    pub owner: &'static str,
}

impl Words {
    /// Replaces the words of a row.
    pub async fn replace(
        &self,
        tx: &crate::Connection,
        owner: Uuid,
        name: &str,
    ) -> Result<(), DbErr> {
        let mut delete = Query::delete();
        tx.execute(delete.from_table(self.table).and_where(Expr::col(self.owner).eq(owner)))
            .await?;
        self.insert(tx, [(owner, name)]).await
    }

    /// Adds the words of new rows. A name without letters and digits has none, and no search finds it.
    pub async fn insert<'a>(
        &self,
        tx: &crate::Connection,
        names: impl IntoIterator<Item = (Uuid, &'a str)>,
    ) -> Result<(), DbErr> {
        let mut rows = Vec::new();
        for (owner, name) in names {
            let row = |word: String| [Expr::value(word.into_bytes()), Expr::value(owner)];
            rows.extend(words(name).into_iter().map(row));
        }
        if rows.is_empty() {
            return Ok(());
        }
        let mut insert = Query::insert();
        insert.into_table(self.table).columns(["word", self.owner]).values_from_panic(rows);
        tx.execute(insert.on_conflict(OnConflict::new().do_nothing().to_owned())).await?;
        Ok(())
    }

    /// Selects the identifiers of the rows that have a word with this beginning.
    pub fn owners_with(&self, beginning: &str) -> SelectStatement {
        let has_beginning = crate::is_beginning(Expr::col((self.table, "word")), beginning);
        let mut select = Query::select();
        select.column((self.table, self.owner)).from(self.table).cond_where(has_beginning).take()
    }
}

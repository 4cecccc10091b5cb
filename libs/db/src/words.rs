//! The index for prefix search: tables that find rows by the beginnings of the words in their names.
//!
//! Releases up to 0.2.0 store fewer spellings of a name. Their words have `is_stale`, and each service has a timer
//! that replaces them.

use std::collections::HashMap;

use kernel::{SearchTerm, Uuid, words};
use sea_orm::{
    ColumnTrait as _, Condition, ConnectionTrait, DbErr, EntityTrait, FromQueryResult, Order,
    QueryFilter as _, QuerySelect as _, QueryTrait,
    sea_query::{
        Expr, ExprTrait, InsertStatement, LockBehavior, LockType, OnConflict, Query,
        SelectStatement, WithClause,
    },
};

use crate::{Engine, cte};

/// A table with three columns: `word`, a folded word as UTF-8, the identifier of the row that it names, and
/// `is_stale`.
pub struct Words {
    /// The name of the table.
    pub table: &'static str,
    /// The name of the column with the identifier.
    pub owner: &'static str,
}

impl Words {
    /// The number of words in one `INSERT`. Databases limit the parameters of a statement.
    pub const PER_INSERT: usize = 5_000;

    /// Replaces the words of a row, which must be locked.
    pub async fn replace(
        &self,
        tx: &crate::Connection,
        owner: Uuid,
        name: &str,
    ) -> Result<(), DbErr> {
        self.replace_all(tx, vec![(owner, name)]).await
    }

    /// Replaces the words of several locked rows.
    pub async fn replace_all(
        &self,
        tx: &crate::Connection,
        names: Vec<(Uuid, impl AsRef<str>)>,
    ) -> Result<(), DbErr> {
        let is_owned = ExprTrait::is_in(Expr::col(self.owner), names.iter().map(|(id, _)| *id));
        tx.execute(Query::delete().from_table(self.table).and_where(is_owned)).await?;
        self.write(tx, names, Some("is_stale")).await
    }

    /// Adds the words of new rows. A name without letters and digits has none, and no search finds it.
    pub async fn insert<'a>(
        &self,
        tx: &crate::Connection,
        names: impl IntoIterator<Item = (Uuid, &'a str)>,
    ) -> Result<(), DbErr> {
        self.write(tx, names, Some("is_stale")).await
    }

    /// Runs an insert that may skip rows, and commits the others with the words of their names. Returns those rows.
    ///
    /// `names` are by the column `id`. PostgreSQL needs one statement.
    pub async fn insert_with_owners<E: EntityTrait>(
        &self,
        database: &crate::Database,
        mut insert: InsertStatement,
        mut names: HashMap<Uuid, String>,
    ) -> Result<Vec<E::Model>, DbErr> {
        insert.returning_all();
        if database.engine() == Engine::Sqlite {
            let tx = database.begin().await?;
            let rows = tx.query_all(&insert).await?;
            let ids: Vec<Uuid> =
                rows.iter().map(|row| row.try_get("", "id")).collect::<Result<_, _>>()?;
            names.retain(|id, _| ids.contains(id));
            self.write(&tx, names, Some("is_stale")).await?;
            tx.commit().await?;
            return rows.iter().map(|row| FromQueryResult::from_query_result(row, "")).collect();
        }
        let mut with = WithClause::from(cte("created", insert));
        let mut keys = Vec::new();
        for (id, name) in names {
            keys.extend(words(&name).into_iter().map(|word| (word.into_bytes(), id)));
        }
        if let Some(keys) = crate::key_table(database.write(), keys) {
            let mut rows = Query::select();
            rows.columns(["column1", "column2"]).expr(Expr::value(false)).from(keys);
            rows.and_where(Expr::cust("column2 IN (SELECT id FROM created)"));
            let mut insert = Query::insert();
            insert.into_table(self.table).columns(["word", self.owner, "is_stale"]);
            insert.select_from(rows).map_err(|error| DbErr::Custom(error.to_string()))?;
            with.cte(cte("words", insert));
        }
        let mut created = E::find();
        QueryTrait::query(&mut created)
            .from_clear()
            .from_as("created", E::default().table_name())
            .with_cte(with);
        created.all(database.write()).await
    }

    /// Adds words to a table of format 1, which lacks `is_stale`.
    pub async fn insert_in_format_1(
        &self,
        tx: &crate::Connection,
        names: Vec<(Uuid, String)>,
    ) -> Result<(), DbErr> {
        self.write(tx, names, None).await
    }

    /// Selects the identifiers of the rows that match a term.
    pub fn owners_with(&self, term: &SearchTerm) -> SelectStatement {
        let ranges =
            term.0.iter().map(|it| crate::is_beginning(Expr::col((self.table, "word")), it));
        let matches = ranges.fold(Condition::any(), Condition::add);
        Query::select().column((self.table, self.owner)).from(self.table).cond_where(matches).take()
    }

    /// Locks about a hundred rows that have stale words, like [`lock_batch`].
    pub async fn lock_stale<E: EntityTrait>(
        &self,
        database: &crate::Database,
        id: E::Column,
    ) -> Result<Option<LockedBatch<E>>, DbErr> {
        let mut stale = Query::select();
        stale.column(self.owner).from(self.table).and_where(Expr::col("is_stale"));
        stale.order_by(self.owner, Order::Asc).limit(250);
        lock_batch(database, E::find().filter(id.in_subquery(stale))).await
    }

    async fn write(
        &self,
        tx: &crate::Connection,
        names: impl IntoIterator<Item = (Uuid, impl AsRef<str>)>,
        stale_column: Option<&'static str>,
    ) -> Result<(), DbErr> {
        let mut rows = Vec::new();
        for (owner, name) in names {
            rows.extend(words(name.as_ref()).into_iter().map(|word| (word, owner)));
        }
        for rows in rows.chunks(Self::PER_INSERT) {
            let mut insert = Query::insert();
            insert
                .into_table(self.table)
                .columns(["word", self.owner].into_iter().chain(stale_column));
            for (word, owner) in rows {
                let values = [Expr::value(word.as_bytes()), Expr::value(*owner)];
                insert.values_panic(
                    values.into_iter().chain(stale_column.map(|_| Expr::value(false))),
                );
            }
            tx.execute(insert.on_conflict(OnConflict::new().do_nothing().to_owned())).await?;
        }
        Ok(())
    }
}

/// Returns the condition that the column `search_name` holds a folded name in place of its [`kernel::sort_key`]: it
/// is not ASCII, and does not end with a space. The partial indexes `…_folded` have the same text.
pub fn has_folded_name(database: &crate::Database) -> Expr {
    Expr::cust(if database.engine() == Engine::Sqlite {
        "CAST(search_name AS text) GLOB '*[^ -~]*' AND substr(hex(search_name), -2) <> '20'"
    } else {
        "encode(search_name, 'hex') ~ '^(..)*[c-f]' AND encode(search_name, 'hex') NOT LIKE '%20'"
    })
}

/// A transaction, and the rows that it has locked.
type LockedBatch<E> = (crate::Transaction, Vec<<E as EntityTrait>::Model>);

/// Begins a transaction, and locks the selected rows that no other has locked. `None` if there are none.
pub async fn lock_batch<E: EntityTrait>(
    database: &crate::Database,
    rows: sea_orm::Select<E>,
) -> Result<Option<LockedBatch<E>>, DbErr> {
    // An idle timer must not take SQLite's only writer.
    if rows.clone().one(database.read()).await?.is_none() {
        return Ok(None);
    }
    let tx = database.begin().await?;
    let rows =
        rows.lock_with_behavior(LockType::NoKeyUpdate, LockBehavior::SkipLocked).all(&*tx).await?;
    Ok((!rows.is_empty()).then_some((tx, rows)))
}

//! Lookups and joins whose cost does not depend on the planner's estimates.

use std::collections::BTreeSet;

use sea_orm::{
    ColumnTrait, Condition, ConnectionTrait, DbBackend, EntityTrait, ExprTrait as _, JoinType,
    QueryFilter as _, QueryTrait, Select,
    sea_query::{
        Alias, Asterisk, Expr, IntoValueTuple, Query, SelectStatement, TableRef, Value, ValueTuple,
    },
};

/// Selects the rows whose columns have one of these keys, with one index lookup for each key.
///
/// For a list after `IN`, PostgreSQL reads a whole table or organisation if it last saw few rows there. It goes on
/// doing so while an import adds thousands.
pub fn by_keys<E: EntityTrait, K: IntoValueTuple + Ord>(
    connection: &crate::Connection,
    columns: &[E::Column],
    keys: impl IntoIterator<Item = K>,
) -> Select<E> {
    let Some(keys) = key_table(connection, keys) else { return E::find().filter(Condition::any()) };
    let mut rows = E::find();
    QueryTrait::query(&mut rows).from_clear().from(keys);
    let equal = (1..).zip(columns).map(|(number, column)| {
        Expr::col(column.as_column_ref()).equals(("keys", format!("column{number}")))
    });
    lateral_join(connection, rows, E::default(), equal.fold(Condition::all(), Condition::add))
}

/// Returns a table `keys` that has each key once, in the columns `column1`, `column2` and so on. `None` if there
/// is no key.
///
/// PostgreSQL gets an array for each column, so one prepared statement serves any number of keys.
pub fn key_table<K: IntoValueTuple + Ord>(
    connection: &crate::Connection,
    keys: impl IntoIterator<Item = K>,
) -> Option<TableRef> {
    let keys = BTreeSet::from_iter(keys);
    if connection.get_database_backend() != DbBackend::Postgres {
        let mut keys: Vec<_> = keys.into_iter().map(K::into_value_tuple).collect();
        let first = keys.first()?.clone();
        // Nulls, which match no row, fill it up to a power of two. So a statement has few forms.
        let nulls = first.into_iter().map(|value| value.as_null()).collect();
        keys.resize(keys.len().next_power_of_two(), ValueTuple::Many(nulls));
        return Some(TableRef::ValuesList(keys, "keys".into()));
    }
    let mut table = Query::select();
    for (number, array) in (1..).zip(key_arrays(keys)?) {
        // The subquery hides the length. Otherwise PostgreSQL would replan the statement for each short array.
        let column = Expr::cust_with_values("unnest((SELECT $1))", [array]);
        table.expr_as(column, format!("column{number}"));
    }
    Some(TableRef::SubQuery(Box::new(table), "keys".into()))
}

/// Returns an array for each column of the keys. `None` if there is no key.
pub(crate) fn key_arrays<K: IntoValueTuple>(keys: BTreeSet<K>) -> Option<Vec<Value>> {
    let keys: Vec<_> = keys.into_iter().map(K::into_value_tuple).collect();
    let first = keys.first()?.clone();
    let mut keys: Vec<_> = keys.into_iter().map(ValueTuple::into_iter).collect();
    let arrays = first.into_iter().map(|value| {
        let values = keys.iter_mut().filter_map(Iterator::next).collect();
        Value::Array(value.array_type(), Some(Box::new(values)))
    });
    Some(arrays.collect())
}

/// Joins a table by its whole key, with one index lookup for each row of the query.
///
/// `key` is the condition that compares the key's columns with those of the row. The result is the same as
/// that of an inner join.
///
/// PostgreSQL plans a prepared statement once for all values, and assumes the average: that a subject has one
/// membership. So it would look up the table by the subject alone, once for each row of the query. For a
/// person who has 5000 memberships, that is 25 million rows instead of 5000.
///
/// A lateral subquery with an offset prevents this: PostgreSQL must run it for each row, with the whole
/// condition. SQLite uses all columns of the index anyway.
pub fn lateral_join<E: EntityTrait, T: EntityTrait>(
    connection: &crate::Connection,
    mut rows: Select<E>,
    table: T,
    key: Condition,
) -> Select<E> {
    let query = QueryTrait::query(&mut rows);
    match connection.get_database_backend() {
        DbBackend::Postgres => {
            let found =
                Query::select().column(Asterisk).from(table).cond_where(key).offset(0).to_owned();
            let name = Alias::new(table.table_name());
            query.join_lateral(JoinType::InnerJoin, found, name, Condition::all());
        }
        _ => {
            query.join(JoinType::InnerJoin, table, key);
        }
    }
    rows
}

/// Joins like [`lateral_join`], and also keeps SQLite from reading the table before those that are joined already.
pub fn ordered_join<E: EntityTrait, T: EntityTrait>(
    connection: &crate::Connection,
    mut rows: Select<E>,
    table: T,
    key: Condition,
) -> Select<E> {
    if connection.get_database_backend() == DbBackend::Postgres {
        return lateral_join(connection, rows, table, key);
    }
    QueryTrait::query(&mut rows).cross_join(table);
    rows.filter(key)
}

/// Returns the condition that a column is among the results of a subquery, which runs only once.
///
/// For `IN`, PostgreSQL may run the subquery for each row, or compare each row with each result. It does so if it
/// expects few of them.
pub fn among(
    connection: &crate::Connection,
    column: impl ColumnTrait,
    results: SelectStatement,
) -> Expr {
    match connection.get_database_backend() {
        DbBackend::Postgres => {
            let parts = [Expr::col(column.as_column_ref()), Expr::from(results)];
            Expr::cust_with_exprs("$1 = ANY (ARRAY $2)", parts)
        }
        _ => column.in_subquery(results),
    }
}

/// Returns the condition that a column of words, separated by spaces, has this word.
///
/// On PostgreSQL, a GIN index on `string_to_array(column, ' ')` serves it.
pub fn has_word(connection: &crate::Connection, column: impl ColumnTrait, word: &str) -> Expr {
    let sql = match connection.get_database_backend() {
        DbBackend::Postgres => "string_to_array($1, ' ') && string_to_array($2, ' ')",
        _ => "instr(' ' || ? || ' ', ' ' || ? || ' ') > 0",
    };
    Expr::cust_with_exprs(sql, [Expr::col(column.as_column_ref()), Expr::value(word)])
}

/// Returns a query that finds all its rows before they are sorted.
///
/// Otherwise PostgreSQL walks along the index of the order, and expects matches to be spread evenly. Names that
/// begin with the same letter are not: it would test all rows before them.
pub fn filter_first<E: EntityTrait>(connection: &crate::Connection, rows: Select<E>) -> Select<E> {
    if connection.get_database_backend() != DbBackend::Postgres {
        return rows;
    }
    let mut outer = E::find();
    let name = Alias::new(E::default().table_name());
    QueryTrait::query(&mut outer)
        .from_clear()
        .from_subquery(rows.into_query().offset(0).take(), name);
    outer
}

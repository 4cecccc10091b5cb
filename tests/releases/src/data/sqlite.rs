use std::{fmt::Write as _, path::Path};

use db::{Database, DatabaseUrl};
use sea_orm::{ConnectionTrait as _, DbErr, Statement};

/// Returns the SQL that creates the tables of a service, with their rows.
pub(super) async fn dump(folder: &Path, service: &str) -> anyhow::Result<String> {
    let database = Database::connect(&DatabaseUrl::Sqlite(folder.to_owned()), service, 1).await?;
    // A row may refer to one that comes later.
    let mut text = "PRAGMA defer_foreign_keys = on;\n".to_owned();
    let tables = "FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite_%'";
    let names = rows(&database, &format!("SELECT name {tables} ORDER BY rowid")).await?;
    for sql in rows(&database, &format!("SELECT sql {tables} ORDER BY rowid")).await? {
        writeln!(text, "{sql};")?;
    }
    for table in names {
        let columns = format!("SELECT name FROM pragma_table_info('{table}')");
        let columns = rows(&database, &columns).await?;
        let values: Vec<_> = columns.iter().map(|name| literal(name)).collect();
        // The order of writing is the order of the rows.
        let all = format!("SELECT {} FROM {table} ORDER BY rowid", values.join(" || ', ' || "));
        for row in rows(&database, &all).await? {
            writeln!(text, "INSERT INTO {table} VALUES ({row});")?;
        }
    }
    // Triggers come last, or they would add rows a second time.
    let others = "FROM sqlite_schema WHERE type <> 'table' AND sql IS NOT NULL";
    for sql in rows(&database, &format!("SELECT sql {others} ORDER BY rowid")).await? {
        writeln!(text, "{sql};")?;
    }
    database.close().await;
    Ok(text)
}

/// Returns the expression for a column's value as SQL, in one line.
fn literal(column: &str) -> String {
    let lines = format!("quote(replace({column}, char(10), '\\n'))");
    let lines = format!("'replace(' || {lines} || ', ''\\n'', char(10))'");
    let has_lines = format!("typeof({column}) = 'text' AND instr({column}, char(10))");
    format!("iif({has_lines}, {lines}, quote({column}))")
}

/// Returns the first column of all rows.
async fn rows(database: &Database, query: &str) -> Result<Vec<String>, DbErr> {
    let connection = database.read();
    let query = Statement::from_string(connection.get_database_backend(), query);
    let rows = connection.query_all_raw(query).await?;
    rows.iter().map(|row| row.try_get_by_index(0)).collect()
}

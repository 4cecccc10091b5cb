//! Saves and restores the SQLite tables of a running service, and describes them without their random values.

use db::{Database, DatabaseUrl};
use sea_orm::{ConnectionTrait as _, Statement};

/// Columns that are random, or only count or log. They do not tell two states apart.
const IGNORED_COLUMNS: &[&str] = &[
    "data",
    "first_password_at",
    "issue",
    "last_failure",
    "last_failure_at",
    "last_used_at",
    "password_hash",
    "sort_key",
];

pub struct Tables {
    /// A connection of its own, which does not check references.
    pub database: Database,
    names: Vec<String>,
    save_query: String,
    describe_query: String,
}

/// The rows of each table as SQL values, separated by [`SEPARATOR`].
#[derive(Clone, PartialEq, Eq)]
pub struct Rows(String);

const SEPARATOR: char = '\u{1e}';

impl Tables {
    /// Reads the schema. `is_state` chooses the tables that [`Self::describe`] covers.
    pub async fn open(url: &DatabaseUrl, service: &str, is_state: fn(&str) -> bool) -> Self {
        let database = Database::connect_to_migrate(url, service).await.expect("a connection");
        let mut tables = Self {
            database,
            names: Vec::new(),
            save_query: String::new(),
            describe_query: String::new(),
        };
        let mut saved = Vec::new();
        let mut described = Vec::new();
        // The migrations are long, and never change.
        let all = "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT IN ('formats', 'migrations')";
        for [table] in tables.select(all).await {
            let columns = tables
                .select(&format!("SELECT name, lower(type) FROM pragma_table_info('{table}')"))
                .await;
            saved.push(rows_query(&table, columns.iter().map(|[name, _]| format!("\"{name}\""))));
            if is_state(&table) {
                described.push(rows_query(
                    &table,
                    columns.iter().map(|[name, kind]| lasting_part(name, kind)),
                ));
            }
            tables.names.push(table);
        }
        let join = |queries: Vec<String>| {
            format!(
                "SELECT group_concat(list, '{SEPARATOR}') FROM ({})",
                queries.join(" UNION ALL ")
            )
        };
        Self { save_query: join(saved), describe_query: join(described), ..tables }
    }

    pub async fn save(&self) -> Rows {
        Rows(self.text(&self.save_query).await)
    }

    /// Rewrites the tables that differ. That may fire triggers, whose changes the next round undoes.
    pub async fn restore(&self, wanted: &Rows) {
        for _ in 0..5 {
            let present = self.save().await;
            if present == *wanted {
                return;
            }
            let mut script = "BEGIN;".to_owned();
            let pairs = present.0.split(SEPARATOR).zip(wanted.0.split(SEPARATOR));
            for (table, (present, wanted)) in self.names.iter().zip(pairs) {
                if present != wanted {
                    script += &format!("DELETE FROM {table};");
                    if !wanted.is_empty() {
                        script += &format!("INSERT INTO {table} VALUES {wanted};");
                    }
                }
            }
            self.execute(&(script + "COMMIT")).await;
        }
        panic!("a trigger keeps changing the restored rows");
    }

    /// Returns the state as text, in which each UUID stands between two `#`.
    pub async fn describe(&self) -> String {
        self.text(&self.describe_query).await
    }

    pub async fn execute(&self, sql: &str) {
        self.database.write().execute_unprepared(sql).await.expect("a change");
    }

    pub async fn select<const N: usize>(&self, sql: &str) -> Vec<[String; N]> {
        let statement = Statement::from_string(self.database.read().get_database_backend(), sql);
        let rows = self.database.read().query_all_raw(statement).await.expect("rows");
        rows.iter()
            .map(|row| std::array::from_fn(|index| row.try_get_by_index(index).expect("a text")))
            .collect()
    }

    async fn text(&self, sql: &str) -> String {
        let [text] = self.select(sql).await.remove(0);
        text
    }
}

fn rows_query(table: &str, columns: impl Iterator<Item = String>) -> String {
    let row = Vec::from_iter(columns.map(|column| format!("quote({column})"))).join(", ");
    format!(
        "SELECT ifnull(group_concat('(' || concat_ws(',', {row}) || ')'), '') AS list FROM {table} NOT INDEXED"
    )
}

/// Returns the expression for that part of a column which is the same whenever the same steps are taken.
fn lasting_part(column: &str, kind: &str) -> String {
    match kind {
        _ if IGNORED_COLUMNS.contains(&column) || column.ends_with("version") => "0".to_owned(),
        "timestamptz" => format!("{column} IS NULL"),
        "uuid" => format!("iif({column} IS NULL, '', '#' || hex({column}) || '#')"),
        _ => format!("iif(\"{column}\" LIKE '%.invalid', 'placeholder', \"{column}\")"),
    }
}

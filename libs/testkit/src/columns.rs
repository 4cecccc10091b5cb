//! Reads and searches every column of the three databases.

use std::collections::{BTreeMap, BTreeSet};

use db::{Database, DatabaseUrl};
use kernel::{Uuid, fold};
use sea_orm::{ConnectionTrait as _, QueryResult, Statement};

/// The services that have a database.
pub const SERVICES: [&str; 3] = ["identity", "organisation", "notification"];

/// The contents of the three databases.
pub struct Dump {
    /// Every column, by `service.table.column`.
    pub columns: BTreeMap<String, Column>,
}

/// The contents of a column.
pub struct Column {
    /// False for identifiers, numbers, booleans and times.
    pub is_text_or_binary: bool,
    /// The values that are neither null nor empty.
    pub values: BTreeSet<Vec<u8>>,
    folded: String,
}

impl Dump {
    /// Reads the databases at a `database_url`. It is no snapshot: the services can write between two columns.
    pub async fn read(url: &str) -> Self {
        let url = DatabaseUrl::parse(url).expect("the URL of a database");
        let mut columns = BTreeMap::new();
        for service in SERVICES {
            let database = Database::connect(&url, service, 1).await.expect("a connection");
            let schema = match url {
                DatabaseUrl::Postgres(_) => format!(
                    "SELECT table_name::text, column_name::text, data_type::text
                     FROM information_schema.columns WHERE table_schema = '{service}'"
                ),
                DatabaseUrl::Sqlite(_) => "SELECT t.name, c.name, lower(c.type)
                     FROM sqlite_schema t, pragma_table_info(t.name) c
                     WHERE t.type = 'table' AND t.name NOT LIKE 'sqlite_%'"
                    .to_owned(),
            };
            for row in query(&database, schema).await {
                let [table, name, kind] =
                    [0, 1, 2].map(|index| row.try_get_by_index::<String>(index).expect("a text"));
                let bytes = match url {
                    DatabaseUrl::Postgres(_) if kind == "bytea" => format!("\"{name}\""),
                    DatabaseUrl::Postgres(_) => format!("convert_to(\"{name}\"::text, 'UTF8')"),
                    DatabaseUrl::Sqlite(_) => format!("CAST(\"{name}\" AS blob)"),
                };
                let select = format!("SELECT {bytes} FROM \"{table}\" WHERE length({bytes}) > 0");
                let rows = query(&database, select).await;
                let values =
                    rows.iter().map(|row| row.try_get_by_index::<Vec<u8>>(0).expect("bytes"));
                columns.insert(
                    format!("{service}.{table}.{name}"),
                    Column::new(&kind, values.collect()),
                );
            }
            database.close().await;
        }
        Self { columns }
    }

    /// Returns the names of the columns that [contain](Column::contains) one of the markers.
    pub fn find(&self, markers: &[&str]) -> BTreeSet<String> {
        let found =
            self.columns.iter().filter(|(_, it)| markers.iter().any(|marker| it.contains(marker)));
        found.map(|(name, _)| name.clone()).collect()
    }
}

impl Column {
    fn new(kind: &str, values: BTreeSet<Vec<u8>>) -> Self {
        let other_kinds =
            ["uuid", "smallint", "integer", "bigint", "double", "boolean", "timestamp"];
        let texts = Vec::from_iter(values.iter().map(|it| fold(&String::from_utf8_lossy(it))));
        let is_text_or_binary = !other_kinds.iter().any(|it| kind.starts_with(it));
        Self { is_text_or_binary, values, folded: texts.join("\n") }
    }

    /// Returns true if a value contains a word of the marker, whatever its case and accents.
    ///
    /// Spaces separate the words. A UUID is also found as 16 bytes.
    pub fn contains(&self, marker: &str) -> bool {
        let has_id = |id: Uuid| {
            self.values.iter().flat_map(|it| it.windows(16)).any(|it| it == id.as_bytes())
        };
        fold(marker).split_whitespace().any(|word| self.folded.contains(word))
            || marker.parse::<Uuid>().is_ok_and(has_id)
    }
}

async fn query(database: &Database, sql: String) -> Vec<QueryResult> {
    let statement = Statement::from_string(database.read().get_database_backend(), sql.as_str());
    database.read().query_all_raw(statement).await.expect(&sql)
}

//! Copies and compares the rows of one table, in batches.

use std::{
    collections::HashSet,
    hash::{DefaultHasher, Hasher as _},
};

use kernel::{Time, Uuid};
use sea_orm::{ConnectionTrait as _, DbBackend, DbErr, QueryResult, Statement, Value};

use super::select;
use crate::{Connection, migration::MigrationError};

const BATCH_ROWS: i64 = 256;
/// A table with large rows, such as logos, gets fewer rows in a batch.
const BATCH_BYTES: i64 = 4 << 20;

/// A table that exists in SQLite and in PostgreSQL.
pub(super) struct Table<'a> {
    source: &'a Connection,
    target: &'a Connection,
    pub name: String,
    /// The name with its schema.
    pub path: String,
    columns: Vec<Column>,
    batch_rows: i64,
}

struct Column {
    name: String,
    /// The expression for its value in SQLite.
    origin: String,
    has_sequence: bool,
    read: Reader,
}

type Reader = fn(&QueryResult, usize) -> Result<Value, DbErr>;

impl<'a> Table<'a> {
    /// Reads the columns. Fails if one of them could not be copied, even if the table is empty.
    pub(super) async fn describe(
        source: &'a Connection,
        target: &'a Connection,
        service: &str,
        name: String,
    ) -> Result<Self, MigrationError> {
        let mut unmatched = HashSet::<String>::new();
        for row in select(source, &format!("SELECT name FROM pragma_table_info('{name}')")).await? {
            unmatched.insert(row.try_get_by_index(0)?);
        }
        let columns = format!(
            "SELECT column_name::text, udt_name::text, is_identity = 'YES' FROM information_schema.columns
             WHERE table_schema = '{service}' AND table_name = '{name}' ORDER BY ordinal_position"
        );
        let path = format!("{service}.{name}");
        let mut table = Self { source, target, name, path, columns: Vec::new(), batch_rows: 1 };
        for row in select(target, &columns).await? {
            let name: String = row.try_get_by_index(0)?;
            let kind: String = row.try_get_by_index(1)?;
            let has_sequence: bool = row.try_get_by_index(2)?;
            let origin = match unmatched.remove(&name) {
                true => format!("\"{name}\""),
                // Such a column keeps the order of writing.
                false if has_sequence => "rowid".to_owned(),
                false => return Err(table.refusal(&format!("only PostgreSQL has {name}"))),
            };
            let read =
                reader(&kind).ok_or_else(|| table.refusal(&format!("unknown type {kind}")))?;
            table.columns.push(Column { name, origin, has_sequence, read });
        }
        if let Some(name) = unmatched.iter().next() {
            return Err(table.refusal(&format!("only SQLite has {name}")));
        }
        let size = table.join(" + ", |it| format!("ifnull(length({}), 0)", it.origin));
        let largest = format!("SELECT ifnull(max({size}), 0) FROM \"{}\"", table.name);
        if let Some(row) = select(source, &largest).await?.first() {
            let bytes: i64 = row.try_get_by_index(0)?;
            table.batch_rows = (BATCH_BYTES / bytes.max(1)).clamp(1, BATCH_ROWS);
        }
        Ok(table)
    }

    /// Replaces the initial rows with those of SQLite, and moves the sequences past them.
    pub(super) async fn copy(&self) -> Result<(), DbErr> {
        let Self { target, path, .. } = self;
        // The effects of triggers are in the source already.
        let begin = format!("ALTER TABLE {path} DISABLE TRIGGER USER; DELETE FROM {path}");
        target.execute_unprepared(&begin).await?;
        let mut after = i64::MIN;
        loop {
            let values = self.read_batch(&mut after).await?;
            if values.is_empty() {
                break;
            }
            let places: Vec<_> = (1..=values.len()).map(|it| format!("${it}")).collect();
            let rows: Vec<_> = places.chunks(self.columns.len()).map(|it| it.join(",")).collect();
            let insert =
                format!("INSERT INTO {path} OVERRIDING SYSTEM VALUE VALUES ({})", rows.join("),("));
            target
                .execute_raw(Statement::from_sql_and_values(DbBackend::Postgres, insert, values))
                .await?;
        }
        let mut end = format!("ALTER TABLE {path} ENABLE TRIGGER USER;");
        for Column { name, .. } in self.columns.iter().filter(|it| it.has_sequence) {
            end += &format!(
                "SELECT setval(pg_get_serial_sequence('{path}', '{name}'), max(\"{name}\")) FROM {path};"
            );
        }
        target.execute_unprepared(&end).await.map(drop)
    }

    /// Reads both sides. Returns the number of rows if they have the same values.
    pub(super) async fn compare(&self) -> Result<Option<usize>, DbErr> {
        let Self { target, path, batch_rows, .. } = self;
        // Each cursor has its own name, because the driver caches the columns of a statement by its text.
        let declare = format!("DECLARE \"{path}\" NO SCROLL CURSOR FOR SELECT * FROM {path}");
        target.execute_unprepared(&declare).await?;
        let fetch = format!("FETCH {batch_rows} FROM \"{path}\"");
        let mut after = i64::MIN;
        let mut count = 0;
        let mut difference = 0;
        let is_equal = loop {
            let originals = self.read_batch(&mut after).await?;
            let copies = self.values(&select(target, &fetch).await?)?;
            if originals.len() != copies.len() {
                break false;
            }
            if originals.is_empty() {
                break difference == 0;
            }
            count += originals.len() / self.columns.len();
            difference += self.checksum(&originals) - self.checksum(&copies);
        };
        target.execute_unprepared(&format!("CLOSE \"{path}\"")).await?;
        Ok(is_equal.then_some(count))
    }

    pub(super) fn refusal(&self, why: &str) -> MigrationError {
        MigrationError::Refused(format!("the table {} cannot be copied: {why}", self.path))
    }

    /// Returns the values of SQLite's rows after a rowid, and advances it.
    async fn read_batch(&self, after: &mut i64) -> Result<Vec<Value>, DbErr> {
        let Self { name, batch_rows, .. } = self;
        let columns = self.join(", ", |it| it.origin.clone());
        let sql = format!(
            "SELECT {columns}, rowid FROM \"{name}\" WHERE rowid > $1 ORDER BY rowid LIMIT {batch_rows}"
        );
        let batch = Statement::from_sql_and_values(DbBackend::Sqlite, sql, [(*after).into()]);
        let rows = self.source.query_all_raw(batch).await?;
        if let Some(last) = rows.last() {
            *after = last.try_get_by_index(self.columns.len())?;
        }
        self.values(&rows)
    }

    /// Returns the values of all rows in one list.
    fn values(&self, rows: &[QueryResult]) -> Result<Vec<Value>, DbErr> {
        let mut values = Vec::new();
        for row in rows {
            for (index, column) in self.columns.iter().enumerate() {
                values.push((column.read)(row, index)?);
            }
        }
        Ok(values)
    }

    /// Adds up the hashes of rows, so that their order does not matter.
    fn checksum(&self, values: &[Value]) -> i128 {
        let hash = |row: &[Value]| {
            let mut hasher = DefaultHasher::new();
            hasher.write(format!("{row:?}").as_bytes());
            i128::from(hasher.finish())
        };
        values.chunks(self.columns.len()).map(hash).sum()
    }

    fn join(&self, separator: &str, text: fn(&Column) -> String) -> String {
        self.columns.iter().map(text).collect::<Vec<_>>().join(separator)
    }
}

/// Returns the function that reads a value of this PostgreSQL type from either engine.
fn reader(kind: &str) -> Option<Reader> {
    let read: Reader = match kind {
        "bool" => |row, at| row.try_get_by_index(at).map(Value::Bool),
        "int2" => |row, at| row.try_get_by_index(at).map(Value::SmallInt),
        "int4" => |row, at| row.try_get_by_index(at).map(Value::Int),
        "int8" => |row, at| row.try_get_by_index(at).map(Value::BigInt),
        "float8" => |row, at| row.try_get_by_index(at).map(Value::Double),
        "text" | "varchar" => |row, at| row.try_get_by_index(at).map(Value::String),
        "bytea" => |row, at| row.try_get_by_index(at).map(Value::Bytes),
        "uuid" => |row, at| row.try_get_by_index::<Option<Uuid>>(at).map(Value::from),
        // SQLite keeps nanoseconds, and PostgreSQL does not.
        "timestamptz" => |row, at| {
            let time: Option<Time> = row.try_get_by_index(at)?;
            Ok(Value::from(time.and_then(|it| Time::from_timestamp_micros(it.timestamp_micros()))))
        },
        _ => return None,
    };
    Some(read)
}

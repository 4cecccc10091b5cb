//! Tables are created and upgraded all or nothing, and old and new programs work on them side by side.

use std::collections::BTreeSet;

use db::{
    Database, DatabaseUrl,
    migration::{
        BackupLocation, Fill, Format0, MigrationError, Step, Tables, check, has_rows, migrate, plan,
    },
};
use sea_orm::{ConnectionTrait as _, DbBackend, Statement};
use testkit::{TestInfra, eventually, race, until_waiting};

testkit::on_both_databases!(
    one_of_many_simultaneous_migrations_creates_the_tables,
    one_of_many_simultaneous_migrations_takes_a_step,
    a_step_keeps_the_rows_and_old_programs_go_on,
    a_program_refuses_tables_that_it_cannot_read,
    tables_of_an_unreleased_version_are_refused_and_kept,
    a_step_that_fails_after_any_statement_changes_nothing,
    a_dry_run_changes_nothing,
    a_table_without_rows_is_empty,
);

const FIRST: &str = "\
CREATE TABLE notes (id integer NOT NULL PRIMARY KEY, state text NOT NULL CHECK (state IN ('new')));
CREATE TABLE lines (
    note_id integer NOT NULL REFERENCES notes (id) ON DELETE CASCADE,
    text text NOT NULL
);";

/// Relaxes a rule, which SQLite can only do by replacing the table.
const SECOND: Step = Step {
    format: 2,
    oldest_reader: 1,
    sql: "CREATE INDEX lines_note ON lines (note_id);",
    postgres: "ALTER TABLE notes DROP CONSTRAINT notes_state_check;",
    sqlite: "CREATE TABLE new_notes (id integer NOT NULL PRIMARY KEY, state text NOT NULL);
        INSERT INTO new_notes SELECT id, state FROM notes;
        DROP TABLE notes;
        ALTER TABLE new_notes RENAME TO notes;",
};
/// Something that programs of format 1 and 2 cannot read.
const THIRD: Step = Step {
    format: 3,
    oldest_reader: 3,
    sql: "ALTER TABLE notes DROP COLUMN state;",
    postgres: "",
    sqlite: "",
};

const OLD: Tables = Tables { shared_steps: &[], ..Tables::new("test", FIRST) };
const NEW: Tables = Tables { steps: &[SECOND], ..OLD };
const NEWEST: Tables = Tables { steps: &[SECOND, THIRD], ..OLD };

async fn execute(database: &Database, sql: &str) {
    database.write().execute_unprepared(sql).await.unwrap();
}

async fn count(database: &Database, table: &str) -> i64 {
    let select = format!("SELECT count(*) FROM {table}");
    let select = Statement::from_string(database.read().get_database_backend(), select);
    let row = database.read().query_one_raw(select).await.unwrap().unwrap();
    row.try_get_by_index(0).unwrap()
}

/// Describes every table, column, rule and index.
async fn schema(database: &Database) -> BTreeSet<String> {
    let backend = database.read().get_database_backend();
    let select = match backend {
        DbBackend::Postgres => {
            "SELECT table_name || ' ' || column_name || ' ' || data_type FROM information_schema.columns
                WHERE table_schema = 'test'
             UNION ALL SELECT indexdef FROM pg_indexes WHERE schemaname = 'test'
             UNION ALL SELECT conname || pg_get_constraintdef(oid) FROM pg_constraint
                WHERE connamespace = 'test'::regnamespace"
        }
        _ => "SELECT sql FROM sqlite_master WHERE sql IS NOT NULL",
    };
    let rows =
        database.read().query_all_raw(Statement::from_string(backend, select)).await.unwrap();
    rows.iter().map(|row| row.try_get_by_index(0).unwrap()).collect()
}

/// Creates the tables of the first format, with a note of two lines.
async fn with_a_note(test_infra: &TestInfra) -> Database {
    test_infra.infra.migrate(&OLD).await.unwrap();
    let database = test_infra.infra.tables(&OLD).await.unwrap();
    execute(&database, "INSERT INTO notes VALUES (1, 'new')").await;
    execute(&database, "INSERT INTO lines VALUES (1, 'one'), (1, 'two')").await;
    database
}

async fn one_of_many_simultaneous_migrations_creates_the_tables(test_infra: TestInfra) {
    let made = race(4, |_| {
        let infra = test_infra.infra.clone();
        async move { infra.migrate(&NEW).await.unwrap() }
    });
    let created = made.await.into_iter().filter(|migration| migration.from.is_none());
    assert_eq!(created.count(), 1);
    test_infra.infra.tables(&NEW).await.unwrap();
}

#[tokio::test]
async fn a_migration_waits_while_another_process_prepares_the_new_file() {
    use sqlx::{ConnectOptions as _, Connection as _, sqlite::SqliteConnectOptions};
    let test_infra = TestInfra::sqlite().await;
    let DatabaseUrl::Sqlite(folder) = &test_infra.infra.settings.database_url else {
        unreachable!()
    };
    let file = SqliteConnectOptions::new().filename(folder.join("test.db"));
    let mut other = file.create_if_missing(true).connect().await.unwrap();
    let tx = other.begin_with("BEGIN IMMEDIATE").await.unwrap();
    let mut migration = std::pin::pin!(test_infra.infra.migrate(&NEW));
    let early = tokio::time::timeout(std::time::Duration::from_millis(300), &mut migration).await;
    assert!(early.is_err(), "{early:?}");
    tx.rollback().await.unwrap();
    assert_eq!(migration.await.unwrap().from, None);
}

async fn one_of_many_simultaneous_migrations_takes_a_step(test_infra: TestInfra) {
    let database = with_a_note(&test_infra).await;
    database.close().await;
    let made = race(4, |_| {
        let infra = test_infra.infra.clone();
        async move { infra.migrate(&NEW).await.unwrap() }
    });
    let made = made.await;
    let upgraded: Vec<_> = made.iter().filter(|migration| migration.from == Some(1)).collect();
    assert_eq!(upgraded.len(), 1);
    // The others do not take its copy of the old data away.
    if let Some(BackupLocation::File(copy)) = &upgraded[0].kept {
        assert!(copy.exists());
    }
}

async fn a_step_keeps_the_rows_and_old_programs_go_on(test_infra: TestInfra) {
    let old = with_a_note(&test_infra).await;
    let outdated = test_infra.infra.tables(&NEW).await.map(|_| ()).unwrap_err().to_string();
    assert!(outdated.contains("run `usher migrate`"), "{outdated}");

    let migration = test_infra.infra.migrate(&NEW).await.unwrap();
    assert_eq!((migration.from, migration.to), (Some(1), 2));
    let new = test_infra.infra.tables(&NEW).await.unwrap();
    execute(&new, "INSERT INTO notes VALUES (2, 'newer')").await;
    assert_eq!(count(&new, "lines").await, 2);

    // The old program works on, and a restart finds the tables as it knows them.
    execute(&old, "INSERT INTO lines VALUES (2, 'three')").await;
    check(&old, &OLD).await.unwrap();
    let again = test_infra.infra.migrate(&OLD).await.unwrap();
    assert_eq!((again.from, again.to), (Some(2), 2));
    // References are still checked.
    let unknown = "INSERT INTO lines VALUES (3, 'four')";
    new.write().execute_unprepared(unknown).await.unwrap_err();
}

async fn a_program_refuses_tables_that_it_cannot_read(test_infra: TestInfra) {
    let url = test_infra.infra.settings.database_url.clone();
    migrate(&url, &NEWEST, "3.1.4+1a2b3c4").await.unwrap();
    for refused in [
        test_infra.infra.migrate(&NEW).await.unwrap_err().to_string(),
        test_infra.infra.tables(&OLD).await.map(|_| ()).unwrap_err().to_string(),
    ] {
        assert!(refused.contains("install Usher 3.1.4+1a2b3c4 or later"), "{refused}");
    }
}

async fn tables_of_an_unreleased_version_are_refused_and_kept(test_infra: TestInfra) {
    let database = with_a_note(&test_infra).await;
    let other = Tables::new("test", "CREATE TABLE notes (id integer)");
    let refused = test_infra.infra.migrate(&other).await.unwrap_err();
    assert!(matches!(refused, MigrationError::Unreleased { .. }), "{refused:?}");

    // The step was rewritten after somebody had tried it.
    test_infra.infra.migrate(&NEW).await.unwrap();
    let rewritten = Step { sql: "CREATE INDEX lines_text ON lines (text);", ..SECOND };
    let rewritten = Tables { steps: Box::leak(Box::new([rewritten])), ..OLD };
    let refused = test_infra.infra.migrate(&rewritten).await.unwrap_err();
    assert!(matches!(refused, MigrationError::Unreleased { .. }), "{refused:?}");

    // These tables are not from any migration.
    execute(&database, "DROP TABLE migrations").await;
    let refused = test_infra.infra.migrate(&NEW).await.unwrap_err();
    assert!(matches!(refused, MigrationError::Unreleased { .. }), "{refused:?}");
    assert_eq!(count(&database, "lines").await, 2);
}

async fn a_step_that_fails_after_any_statement_changes_nothing(test_infra: TestInfra) {
    let database = with_a_note(&test_infra).await;
    let before = schema(&database).await;
    let of_engine = match database.read().get_database_backend() {
        DbBackend::Postgres => SECOND.postgres,
        _ => SECOND.sqlite,
    };
    let statements =
        [SECOND.sql, of_engine].map(|sql| sql.split_inclusive(';')).into_iter().flatten();
    let mut applied = String::new();
    for statement in statements.chain([""]) {
        let sql = Box::leak(format!("{applied} SELECT 1 FROM nowhere;").into_boxed_str());
        let broken = Step { sql, postgres: "", sqlite: "", ..SECOND };
        let broken = Tables { steps: Box::leak(Box::new([broken])), ..OLD };
        let error = test_infra.infra.migrate(&broken).await.unwrap_err().to_string();
        assert!(error.contains("nowhere"), "{error}");
        assert_eq!(schema(&database).await, before, "after {applied}");
        assert_eq!(count(&database, "lines").await, 2);
        applied += statement;
    }
}

async fn a_dry_run_changes_nothing(test_infra: TestInfra) {
    let url = &test_infra.infra.settings.database_url;
    let text = plan(url, &NEW).await.unwrap().to_string();
    assert_eq!(text, "test: the tables would be created, in format 2");
    with_a_note(&test_infra).await;
    let text = plan(url, &NEW).await.unwrap().to_string();
    assert_eq!(text, "test: the tables would be upgraded from format 1 to 2");
    assert_eq!(plan(url, &OLD).await.unwrap().to_string(), "test: up to date, in format 1");
}

async fn a_table_without_rows_is_empty(test_infra: TestInfra) {
    let url = &test_infra.infra.settings.database_url;
    assert!(!has_rows(url, "test", "notes").await.unwrap());
    test_infra.infra.migrate(&OLD).await.unwrap();
    assert!(!has_rows(url, "test", "notes").await.unwrap());
    with_a_note(&test_infra).await;
    assert!(has_rows(url, "test", "notes").await.unwrap());
}

#[tokio::test]
async fn an_error_names_the_file_and_its_reason_once() {
    let test_infra = TestInfra::sqlite().await;
    let broken = test_infra.folder().join("test.db");
    std::fs::write(&broken, "no database, but a text").unwrap();
    let url = DatabaseUrl::Sqlite(test_infra.folder());
    let expected = format!("{}: file is not a database", broken.display());
    let errors =
        [plan(&url, &OLD).await.unwrap_err(), migrate(&url, &OLD, "0.2.0").await.unwrap_err()];
    for error in errors {
        assert_eq!(error.to_string(), expected);
        assert!(std::error::Error::source(&error).is_none(), "its text would be printed, too");
    }
    // A file that cannot be reached is not a missing one.
    let error = plan(&DatabaseUrl::Sqlite(broken), &OLD).await.unwrap_err().to_string();
    assert!(error.contains("test.db/test.db: Not a directory"), "{error}");
}

/// The copy belongs to the owner alone. The copy of an earlier upgrade goes when the next one has succeeded.
#[tokio::test]
async fn an_embedded_database_is_copied_before_a_step() {
    use std::os::unix::fs::PermissionsExt as _;
    let test_infra = TestInfra::sqlite().await;
    let database = with_a_note(&test_infra).await;
    let first = test_infra.infra.migrate(&NEW).await.unwrap().kept;
    let Some(BackupLocation::File(first)) = first else { panic!("{first:?}") };
    assert_eq!(std::fs::metadata(&first).unwrap().permissions().mode() & 0o777, 0o600);
    // It works like the original.
    let elsewhere = test_infra.folder().join("elsewhere");
    std::fs::create_dir(&elsewhere).unwrap();
    std::fs::copy(&first, elsewhere.join("test.db")).unwrap();
    let copy = Database::connect(&DatabaseUrl::Sqlite(elsewhere), "test", 1).await.unwrap();
    check(&copy, &OLD).await.unwrap();
    assert_eq!(count(&copy, "lines").await, 2);
    database.close().await;

    let failing = Step { sql: "SELECT 1 FROM nowhere", ..THIRD };
    let failing = Tables { steps: Box::leak(Box::new([SECOND, failing])), ..OLD };
    test_infra.infra.migrate(&failing).await.unwrap_err();
    assert!(first.exists());
    let second = test_infra.infra.migrate(&NEWEST).await.unwrap().kept;
    assert!(!first.exists());
    let copies =
        std::fs::read_dir(test_infra.folder()).unwrap().flatten().map(|entry| entry.path());
    let copies: Vec<_> =
        copies.filter(|path| path.to_string_lossy().contains("-format-")).collect();
    assert_eq!(second, Some(BackupLocation::File(copies[0].clone())));
    assert_eq!(copies.len(), 1);
}

#[test]
fn the_copies_of_any_release_are_deleted_after_14_days() {
    let folder = tempfile::tempdir().unwrap();
    let copies = ["test-format-0.db", "test-format-5-2.db", "test-format-5-2.db-wal"];
    let others = ["test.db", "test.db-wal", "other-format-5.db", "test-format-5.db.gpg"];
    let made_at = kernel::Time::UNIX_EPOCH + kernel::Duration::days(20_000);
    for name in copies.iter().chain(&others) {
        let file = std::fs::File::create(folder.path().join(name)).unwrap();
        file.set_modified(made_at.into()).unwrap();
    }
    let exists = |name| folder.path().join(name).exists();
    for (days, is_kept) in [(13, true), (14, false)] {
        let now = made_at + kernel::Duration::days(days);
        db::migration::prune_backups(folder.path(), "test", now).unwrap();
        assert_eq!(copies.map(exists), [is_kept; 3], "{days}");
        assert_eq!(others.map(exists), [true; 4], "{days}");
    }
}

/// Without the time limit, everybody would wait until the long transaction has ended.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn others_go_on_while_a_step_waits_for_a_lock() {
    let test_infra = TestInfra::postgres().await;
    let database = with_a_note(&test_infra).await;
    let long = testkit::begin_blocking(&database).await;
    long.execute_unprepared("UPDATE notes SET state = 'new'").await.unwrap();
    let infra = test_infra.infra.clone();
    let migration = tokio::spawn(async move { infra.migrate(&NEW).await });
    until_waiting(&database, 1).await;
    assert_eq!(count(&database, "notes").await, 1);
    long.commit().await.unwrap();
    assert_eq!(migration.await.unwrap().unwrap().to, 2);
}

/// An old program may start after the migration has looked for others.
#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn nobody_writes_to_tables_of_format_0_while_they_are_copied() {
    let test_infra = TestInfra::postgres().await;
    let database = with_a_note(&test_infra).await;
    execute(&database, "CREATE TABLE seaql_migrations AS SELECT 1 AS version").await;
    database.close().await;
    let fill: Fill = |tx| {
        Box::pin(async move {
            let select = "SELECT count(*) FROM pg_locks
                WHERE relation = 'test_0.notes'::regclass AND mode = 'AccessExclusiveLock'";
            let select = Statement::from_string(tx.get_database_backend(), select);
            let locks = tx.query_one_raw(select).await?.unwrap().try_get_by_index::<i64>(0)?;
            assert_eq!(locks, 1);
            Ok(())
        })
    };
    let tables = Tables { format_0: Some(Format0 { migrations: 1, fill }), ..OLD };
    // The server may take a moment to end the closed connections.
    let migration = eventually("the tables are converted", async || {
        match test_infra.infra.migrate(&tables).await {
            Err(MigrationError::InUse { .. }) => None,
            outcome => Some(outcome.unwrap()),
        }
    });
    assert_eq!(migration.await.from, Some(0));
}

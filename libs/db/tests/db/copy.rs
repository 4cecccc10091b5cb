//! SQLite's rows move to PostgreSQL, whole or not at all.

use db::{
    Database, DatabaseUrl,
    migration::{MigrationError, Step, Tables, copy, migrate, plan},
};
use sea_orm::{ConnectionTrait as _, DbBackend, Statement};
use testkit::{TestInfra, servers::Servers};

const FIRST: &str = "CREATE TABLE notes (
    id integer NOT NULL PRIMARY KEY, parent integer REFERENCES notes (id),
    title varchar(3), key bytea NOT NULL DEFAULT '', at timestamptz, share double precision
);";

const QUEUE: Step = Step {
    format: 2,
    oldest_reader: 1,
    sql: "",
    postgres: "CREATE TABLE queue (id bigint GENERATED ALWAYS AS IDENTITY, position bigint GENERATED ALWAYS AS IDENTITY);
        CREATE FUNCTION enqueue() RETURNS trigger LANGUAGE plpgsql
            AS 'BEGIN INSERT INTO queue DEFAULT VALUES; RETURN NULL; END';
        CREATE TRIGGER enqueue AFTER INSERT ON notes FOR EACH ROW EXECUTE FUNCTION enqueue();",
    sqlite: "CREATE TABLE queue (id integer NOT NULL PRIMARY KEY);",
};

const TABLES: Tables = Tables { steps: &[QUEUE], ..Tables::new("test", FIRST) };

/// Several batches, whose rows refer to the last one.
const ROWS: &str = "WITH RECURSIVE n (i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i < 599)
    INSERT INTO notes (id, parent, at, share) SELECT i, 599, '1999-01-01T00:00:00.123456789+00:00', 1 FROM n;
    INSERT INTO queue VALUES (41);
    UPDATE event_log_bounds SET last_number = 7";

#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn a_copy_is_exact_or_leaves_nothing() {
    let embedded = TestInfra::sqlite().await;
    let folder = &embedded.infra.settings.database_url;
    migrate(folder, &TABLES, "1").await.unwrap();
    let source = Database::connect_to_migrate(folder, "test").await.unwrap();
    let change = async |sql: &str| source.write().execute_unprepared(sql).await.unwrap();
    change(ROWS).await;
    let server = Servers::of_this_run().empty_postgres().await;
    let url = DatabaseUrl::parse(&server.url()).unwrap();
    let target = Database::connect_to_migrate(&url, "test").await.unwrap();
    let run = async || {
        let tx = target.begin().await?;
        let counts =
            copy(&[(TABLES, source.clone())], &tx, "1", &["event_log_bounds", "full_sync"]).await?;
        tx.commit().await?;
        Ok::<_, MigrationError>(counts)
    };

    for (damage, repair, reason) in [
        // PostgreSQL cuts off the spaces without an error.
        (
            "UPDATE notes SET title = 'a    ' WHERE id = 300",
            "UPDATE notes SET title = 'a'",
            "differs",
        ),
        ("UPDATE notes SET parent = 600", "UPDATE notes SET parent = 599", "notes_parent_fkey"),
        ("CREATE TABLE own (id integer)", "DROP TABLE own", "test.own"),
        (
            "INSERT INTO formats VALUES (99, '', '9', 1)",
            "DELETE FROM formats WHERE format = 99",
            "another version",
        ),
    ] {
        change(damage).await;
        let refused = run().await.unwrap_err().to_string();
        assert!(refused.contains(reason), "{refused}");
        assert_eq!(plan(&url, &TABLES).await.unwrap().from, None);
        change(repair).await;
    }
    migrate(&url, &TABLES, "1").await.unwrap();
    let counts = run().await.unwrap();
    assert_eq!(run().await.unwrap(), counts);

    target.write().execute_unprepared("INSERT INTO notes (id) VALUES (600)").await.unwrap();
    assert!(run().await.unwrap_err().to_string().contains("not empty"));
    for fact in [
        "count(*) = 601 FROM notes",
        "count(*) = 2 AND max(id) = 42 AND max(position) = 42 FROM queue",
        "last_number = 7 FROM event_log_bounds",
    ] {
        let select = Statement::from_string(DbBackend::Postgres, format!("SELECT {fact}"));
        let row = target.read().query_one_raw(select).await.unwrap().unwrap();
        assert!(row.try_get_by_index::<bool>(0).unwrap(), "{fact}");
    }
}

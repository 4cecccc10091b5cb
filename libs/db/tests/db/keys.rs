//! Rows are looked up by their keys, on both databases.

use db::{by_keys, inbox};
use kernel::Uuid;
use sea_orm::{ConnectionTrait as _, DbBackend, QueryTrait as _, Statement};
use testkit::TestInfra;

testkit::on_both_databases!(each_row_with_a_whole_key_is_found_once);

const KEY: [inbox::Column; 2] = [inbox::Column::Consumer, inbox::Column::EventId];

async fn each_row_with_a_whole_key_is_found_once(test_infra: TestInfra) {
    let database = test_infra.tables("").await;
    let [one, two] = [1, 2].map(Uuid::from_u128);
    let tx = database.begin().await.unwrap();
    for consumer in ["a", "b"] {
        inbox::claim_all(&tx, consumer, [one, two].into(), test_infra.infra.clock.now())
            .await
            .unwrap();
    }
    tx.commit().await.unwrap();
    let find = async |keys: &[(&str, Uuid)]| {
        let rows = by_keys::<inbox::Entity, _>(database.read(), &KEY, keys.iter().copied());
        let rows = rows.all(database.read()).await.unwrap().into_iter();
        let mut found: Vec<_> = rows.map(|row| (row.consumer, row.event_id)).collect();
        found.sort();
        found
    };
    let found = find(&[("b", two), ("a", one), ("c", one), ("a", one)]).await;
    assert_eq!(found, [("a".to_owned(), one), ("b".to_owned(), two)]);
    assert_eq!(find(&[]).await, []);
}

#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn many_keys_do_not_make_postgres_read_a_young_table() {
    let test_infra = TestInfra::postgres().await;
    let database = test_infra.tables("").await;
    let connection = database.read();
    let keys = (0..100).map(|number| ("a", Uuid::from_u128(number)));
    let query = by_keys::<inbox::Entity, _>(connection, &KEY, keys);
    let mut explain = query.build(connection.get_database_backend());
    explain.sql = format!("EXPLAIN {}", explain.sql);
    let lines = connection.query_all_raw(explain).await.unwrap();
    let plan: String = lines.iter().map(|it| it.try_get_by_index::<String>(0).unwrap()).collect();
    assert!(plan.contains("inbox_pkey") && !plan.contains("Seq Scan"), "{plan}");
}

#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn one_plan_serves_any_number_of_keys() {
    let test_infra = TestInfra::postgres().await;
    let database = test_infra.tables("").await;
    let tx = database.begin().await.unwrap();
    for count in (1..=40).chain([1; 10]) {
        let keys = (0..count).map(|number| ("a", Uuid::from_u128(number)));
        by_keys::<inbox::Entity, _>(&tx, &KEY, keys).all(&*tx).await.unwrap();
    }
    // PostgreSQL plans the first five runs of every statement.
    let sql = "SELECT custom_plans, generic_plans FROM pg_prepared_statements WHERE strpos(statement, $1) > 0";
    let query = Statement::from_sql_and_values(DbBackend::Postgres, sql, ["unnest".into()]);
    let rows = tx.query_all_raw(query).await.unwrap();
    let plans: Vec<(i64, i64)> =
        rows.iter().map(|row| row.try_get_many_by_index().unwrap()).collect();
    assert_eq!(plans, [(5, 45)]);
}

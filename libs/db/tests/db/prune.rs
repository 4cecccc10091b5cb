//! Rows that are deleted in batches, on both databases.

use db::inbox::{ActiveModel, Column, Entity};
use kernel::Uuid;
use sea_orm::{ActiveValue::Set, ColumnTrait as _, EntityTrait as _, QueryFilter as _};
use testkit::TestInfra;

testkit::on_both_databases!(all_rows_of_the_query_are_deleted_and_no_others);

async fn all_rows_of_the_query_are_deleted_and_no_others(test_infra: TestInfra) {
    let database = test_infra.tables("").await;
    let handled = |n: u128| ActiveModel {
        consumer: Set("test".to_owned()),
        event_id: Set(Uuid::from_u128(n)),
        handled_at: Set(test_infra.infra.clock.now()),
    };
    // More rows than two statements delete.
    let rows = Entity::insert_many((0..2_100).map(handled));
    rows.exec_without_returning(database.write()).await.unwrap();
    let old = Entity::find().filter(Column::EventId.ne(Uuid::from_u128(7)));
    db::prune(&database, Column::EventId, old).await.unwrap();
    let left = Entity::find().all(database.read()).await.unwrap();
    assert_eq!(left.iter().map(|row| row.event_id.as_u128()).collect::<Vec<_>>(), [7]);
}

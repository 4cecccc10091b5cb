//! The schedule of full syncs.

use db::full_sync::{Column, Entity, advance, begin_if_due};
use kernel::Clock;
use sea_orm::EntityTrait as _;
use testkit::TestInfra;

#[tokio::test]
async fn one_run_follows_a_stored_note_of_a_process_without_an_event_log() {
    let test_infra = TestInfra::sqlite().await;
    let database = test_infra.tables("").await;
    let begin = async || begin_if_due(&database, "identity", Clock::System.now()).await.unwrap();
    assert_eq!(begin().await.run, 0);
    let note = Entity::update_many().col_expr(Column::HasOlderProcess, true.into());
    note.exec(database.write()).await.unwrap();
    let begun = begin().await;
    assert_eq!(begun.run, 1);
    assert!(advance(database.write(), &begun, None).await.unwrap());
    assert_eq!(begin().await.run, 1);
}

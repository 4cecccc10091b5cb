//! Who waits for whom when a tree changes. A call that waits for a lock that the test holds ends as `UNAVAILABLE`.

use api::organisation::v1::*;
use db::Transaction;
use sea_orm::{ConnectionTrait as _, Statement};
use testkit::{TestInfra, until_waiting};

use super::{archive, create_role, deep, move_organisation, preview, restore};
use crate::{
    applications::tests as applications,
    entity::organisation::{PLATFORM, lock_roles, lock_trees, lock_trees_shared},
    testing::{Account, TestService, reason},
};

/// Runs statements in a transaction that stays open.
pub(crate) async fn hold(fixture: &TestService, statements: &str) -> Transaction {
    let tx = testkit::begin_blocking(&fixture.service.database).await;
    tx.execute_unprepared(statements).await.unwrap();
    tx
}

/// Stops an archive or a move of this organisation, once that has locked its trees.
async fn hold_row(fixture: &TestService, id: &str) -> Transaction {
    hold(fixture, &format!("SELECT FROM organisations WHERE id = '{id}' FOR SHARE")).await
}

/// Runs a step once so many transactions wait for a lock.
pub(crate) async fn behind<T>(
    fixture: &TestService,
    waiting: i64,
    step: impl Future<Output = T>,
) -> T {
    until_waiting(&fixture.service.database, waiting).await;
    step.await
}

/// Commits once so many transactions wait for a lock.
pub(crate) async fn release(fixture: &TestService, waiting: i64, held: Transaction) {
    behind(fixture, waiting, held.commit()).await.unwrap();
}

/// Returns true if this query for one row would wait for its lock.
async fn would_wait(fixture: &TestService, select: &str) -> bool {
    let connection = fixture.service.database.write();
    let select =
        Statement::from_string(connection.get_database_backend(), format!("{select} SKIP LOCKED"));
    connection.query_one_raw(select).await.unwrap().is_none()
}

async fn is_locked(fixture: &TestService, root: &str) -> bool {
    let row = format!("organisation_id = '{root}' AND ancestor_id = '{PLATFORM}'");
    would_wait(fixture, &format!("SELECT FROM organisation_ancestors WHERE {row} FOR UPDATE")).await
}

async fn create(who: &Account, parent: &str) -> String {
    let request = CreateOrganisationRequest {
        display_name: "New".to_owned(),
        parent_id: parent.to_owned(),
        ..Default::default()
    };
    reason(who.organisations().create_organisation(request).await)
}

async fn delete_role(who: &Account, id: &str) -> String {
    let request = DeleteRoleRequest { id: id.to_owned(), ..Default::default() };
    reason(who.roles().delete_role(request).await)
}

async fn move_to(who: &Account, id: &str, parent: &str) {
    let etag = preview(who, id, parent).await.unwrap().etag;
    move_organisation(who, id, parent, &etag).await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn a_slow_archive_holds_up_only_its_own_tenant() {
    let (fixture, owner, north, south) = deep(TestInfra::postgres().await).await;
    let held = hold_row(&fixture, &north).await;
    let elsewhere = Box::pin(async {
        let school = fixture.organisation(&owner, "School", &south).await;
        let role = create_role(&owner, &south, "clerk", &["organisations.read"]).await;
        assert_eq!(delete_role(&owner, &role.id).await, "OK");
        archive(&owner, &school).await.unwrap();
        restore(&owner, &school).await.unwrap();
        move_to(&owner, &school, &fixture.organisation(&owner, "West", "").await).await;
        held.commit().await.unwrap();
    });
    let (archived, created, ()) = tokio::join!(
        archive(&owner, &north),
        behind(&fixture, 1, create(&owner, &north)),
        behind(&fixture, 2, elsewhere),
    );
    assert_eq!([reason(archived), created], ["OK", "ORGANISATION_ARCHIVED"]);
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn a_caller_without_rights_is_refused_before_any_lock() {
    let (fixture, owner, north, south) = deep(TestInfra::postgres().await).await;
    let role = create_role(&owner, &north, "clerk", &["organisations.read"]).await;
    let school = fixture.organisation(&owner, "School", &south).await;
    let stranger = fixture.member("eve@example.com", &south, &["owner"]).await;
    let new_role = CreateRoleRequest {
        organisation_id: north.clone(),
        key: "cook".to_owned(),
        permissions: role.permissions,
        ..Default::default()
    };
    let update = UpdateOrganisationRequest {
        organisation: Some(Organisation { id: north.clone(), ..Default::default() }),
        update_mask: Some(prost_types::FieldMask { paths: vec!["external_id".to_owned()] }),
        ..Default::default()
    };
    let _held =
        hold(&fixture, "SELECT FROM organisation_ancestors WHERE distance = 1 FOR UPDATE").await;

    assert_eq!(delete_role(&stranger, &role.id).await, "ROLE_NOT_FOUND");
    let answers = [
        reason(archive(&stranger, &north).await),
        reason(restore(&stranger, &north).await),
        reason(move_organisation(&stranger, &north, &south, "").await),
        reason(move_organisation(&stranger, &school, &north, "").await),
        reason(stranger.roles().create_role(new_role).await),
        reason(stranger.organisations().update_organisation(update).await),
        create(&stranger, &north).await,
    ];
    assert_eq!(answers, ["ORGANISATION_NOT_FOUND"; 7]);
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn rights_that_a_move_takes_during_the_wait_do_not_count() {
    let (fixture, owner, north, south) = deep(TestInfra::postgres().await).await;
    let school = fixture.organisation(&owner, "School", &north).await;
    let former = fixture.member("ada@example.com", &north, &["owner"]).await;
    let held = hold_row(&fixture, &school).await;
    let ((), archived, ()) = tokio::join!(
        move_to(&owner, &school, &south),
        behind(&fixture, 1, archive(&former, &school)),
        release(&fixture, 2, held),
    );
    assert_eq!(reason(archived), "ORGANISATION_NOT_FOUND");
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn a_call_that_waits_for_a_move_locks_only_the_new_tree() {
    let (fixture, owner, north, south) = deep(TestInfra::postgres().await).await;
    let school = fixture.organisation(&owner, "School", &north).await;
    fixture.member("ada@example.com", &school, &["owner"]).await;
    let ids = [school.parse().unwrap()];
    for (parent, root) in [(&*south, &south), ("", &school), (&*north, &north)] {
        let held = hold_row(&fixture, &school).await;
        let call = fixture.service.database.begin().await.unwrap();
        let ((), locked, ()) = tokio::join!(
            move_to(&owner, &school, parent),
            behind(&fixture, 1, lock_trees_shared(&call, &ids)),
            release(&fixture, 2, held),
        );
        locked.unwrap();
        for id in [&north, &south, &school] {
            assert_eq!(is_locked(&fixture, id).await, id == root);
        }
        call.commit().await.unwrap();
    }
    fixture.check_tree().await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn moves_in_both_directions_lock_their_roots_in_one_order() {
    let (fixture, owner, north, south) = deep(TestInfra::postgres().await).await;
    let mut roots = [north, south];
    roots.sort();
    let [first, second] = &roots;
    let school = fixture.organisation(&owner, "School", first).await;
    for parent in [second, first] {
        let held = testkit::begin_blocking(&fixture.service.database).await;
        lock_trees(&held, &[second.parse().unwrap()]).await.unwrap();
        let look = async {
            assert!(is_locked(&fixture, first).await);
            held.commit().await.unwrap();
        };
        tokio::join!(move_to(&owner, &school, parent), behind(&fixture, 1, look));
    }
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn deleting_a_role_of_an_application_locks_its_whole_tree() {
    let (fixture, owner, north, _) = deep(TestInfra::postgres().await).await;
    let school = fixture.organisation(&owner, "School", &north).await;
    let application_id = applications::create(&owner, &school).await.id;
    let request =
        CreateRoleRequest { application_id, key: "chief".to_owned(), ..Default::default() };
    let role = owner.roles().create_role(request).await.unwrap().into_inner().role.unwrap();
    let held = testkit::begin_blocking(&fixture.service.database).await;
    lock_trees_shared(&held, &[north.parse().unwrap()]).await.unwrap();
    let (deleted, ()) = tokio::join!(delete_role(&owner, &role.id), release(&fixture, 1, held));
    assert_eq!(deleted, "OK");
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn a_call_stops_locking_a_tree_that_keeps_changing() {
    let (fixture, _, north, _) = deep(TestInfra::postgres().await).await;
    let id = north.parse().unwrap();
    let limit = std::time::Duration::from_secs(20);
    // After each move that it has waited for, a call finds this row gone.
    let tx =
        hold(&fixture, "UPDATE organisation_ancestors SET distance = 2 WHERE distance = 0").await;
    let roles = tokio::time::timeout(limit, lock_roles(&tx, id, false)).await.unwrap();
    assert!(db::is_unavailable(&roles.unwrap_err()));

    // The view hides the table, and has other rows at each look.
    let changing = "CREATE TEMPORARY VIEW organisation_ancestors AS
        SELECT organisation_id, gen_random_uuid() AS ancestor_id, distance FROM organisation_ancestors";
    tx.execute_unprepared(changing).await.unwrap();
    let trees = tokio::time::timeout(limit, lock_trees_shared(&tx, &[id])).await.unwrap();
    assert!(db::is_unavailable(&trees.unwrap_err()));
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn a_creation_waits_for_grants_only_if_a_webhook_could_miss_it() {
    let (fixture, owner, north, _) = deep(TestInfra::postgres().await).await;
    let role = CreateRoleRequest {
        application_id: applications::create(&owner, &north).await.id,
        key: "head".to_owned(),
        applies_below: true,
        ..Default::default()
    };
    owner.roles().create_role(role).await.unwrap();
    let grant = testkit::begin_blocking(&fixture.service.database).await;
    lock_roles(&grant, north.parse().unwrap(), false).await.unwrap();
    assert_eq!(create(&owner, &north).await, "OK");

    let subscribe = "UPDATE applications SET access_url = 'https://wiki.invalid/access'";
    fixture.service.database.write().execute_unprepared(subscribe).await.unwrap();
    tokio::join!(fixture.organisation(&owner, "School", &north), release(&fixture, 1, grant));
}

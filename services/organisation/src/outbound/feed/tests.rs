mod derived;

use api::organisation::v1::*;
use kernel::Duration;
use sea_orm::{ColumnTrait as _, ConnectionTrait as _, EntityTrait as _, IntoActiveModel as _};
use testkit::{TestInfra, eventually};
use tonic::{Code, Status, Streaming};

use super::follower::Follower;
use crate::{
    domain::cursor::Cursor,
    entity::{feed_entry, feed_queue, organisation},
    foundation::call::Call,
    testing::{Account, TestService, metadata, reason, violations},
    tree::organisations::tests::{move_organisation, preview},
};

testkit::on_both_databases!(
    a_caller_gets_its_subtree_and_the_kinds_that_it_may_read,
    #[long_on_postgres]
    a_follower_hears_of_a_departure_even_if_the_old_parent_has_left_too,
    a_cursor_expires_only_if_changes_after_it_are_lost,
    a_response_does_not_count_the_changes_of_other_tenants,
    a_plain_cursor_works_but_cannot_be_guessed,
    #[long_on_postgres]
    a_stream_goes_on_until_the_caller_loses_its_right,
    #[long_on_postgres]
    a_stream_ends_with_its_token,
    a_stream_ends_when_its_process_stops,
    #[long_on_postgres]
    wrong_fields_are_named,
);

fn after(organisation: &str, cursor: &str) -> ListChangesRequest {
    ListChangesRequest {
        organisation_id: organisation.to_owned(),
        after: cursor.to_owned(),
        ..Default::default()
    }
}

async fn list(
    fixture: &TestService,
    who: &Account,
    request: ListChangesRequest,
) -> Result<ListChangesResponse, Status> {
    fixture.seal_feed().await;
    Ok(fixture.renew(who).changes().list_changes(request).await?.into_inner())
}

async fn cursor(fixture: &TestService, who: &Account, organisation: &str) -> String {
    let now = list(fixture, who, after(organisation, "")).await.unwrap();
    assert_eq!((now.changes, now.has_more), (vec![], false));
    now.cursor
}

async fn move_to(who: &Account, id: &str, parent: &str) {
    let etag = preview(who, id, parent).await.unwrap().etag;
    move_organisation(who, id, parent, &etag).await.unwrap();
}

fn kinds(page: &ListChangesResponse) -> Vec<ChangeKind> {
    page.changes.iter().map(Change::kind).collect()
}

async fn a_caller_gets_its_subtree_and_the_kinds_that_it_may_read(test_infra: TestInfra) {
    use ChangeKind::{Invitation, Membership, Organisation};
    let fixture = TestService::of_depth(test_infra, 3).await;
    let (owner, root) = fixture.root("Trust").await;
    let (stranger, elsewhere) = fixture.root("Other").await;
    let school = fixture.organisation(&owner, "School", &root).await;
    let user = fixture.member("user@example.com", &school, &["user"]).await;
    let start = cursor(&fixture, &owner, &school).await;

    let class = fixture.organisation(&owner, "Class", &school).await;
    let ada = fixture.member("ada@example.com", &class, &["user"]).await;
    let invitation = fixture.invite(&owner, &school, "bob@example.com").await;
    fixture.member("above@example.com", &root, &["user"]).await;
    fixture.invite(&stranger, &elsewhere, "bob@example.com").await;

    let all = list(&fixture, &owner, after(&school, &start)).await.unwrap();
    assert_eq!(kinds(&all), [Organisation, Membership, Invitation]);
    assert_eq!(
        (&all.changes[1].organisation_id, &all.changes[1].user_id),
        (&class, &ada.id.to_string())
    );
    assert_eq!(all.changes[2].invitation_id, invitation);
    assert_eq!(list(&fixture, &owner, after(&school, &all.cursor)).await.unwrap().changes, []);

    let only = |kind: ChangeKind| ListChangesRequest {
        kinds: vec![kind.into()],
        ..after(&school, &start)
    };
    assert_eq!(
        kinds(&list(&fixture, &owner, only(Invitation)).await.unwrap()),
        [Organisation, Invitation]
    );
    assert_eq!(
        kinds(&list(&fixture, &user, after(&school, &start)).await.unwrap()),
        [Organisation]
    );
    assert_eq!(
        metadata(list(&fixture, &user, only(Membership)).await, "permission").unwrap(),
        "members.read"
    );
    assert_eq!(reason(list(&fixture, &user, after(&root, &start)).await), "ORGANISATION_NOT_FOUND");
    assert_eq!(
        reason(list(&fixture, &stranger, after(&school, &start)).await),
        "ORGANISATION_NOT_FOUND"
    );
    let acting =
        fixture.application_for(&owner, &school).changes().list_changes(after(&school, "")).await;
    assert_eq!(reason(acting), "APPLICATION_REFUSED");
}

async fn a_follower_hears_of_a_departure_even_if_the_old_parent_has_left_too(
    test_infra: TestInfra,
) {
    let fixture = TestService::of_depth(test_infra, 3).await;
    let staff = fixture.platform_owner().await;
    let (owner, root) = fixture.root("Trust").await;
    let (_, other) = fixture.root("Other").await;
    let school = fixture.organisation(&owner, "School", &root).await;
    let class = fixture.organisation(&owner, "Class", &school).await;
    let start = cursor(&fixture, &owner, &root).await;

    for moved in [&class, &school] {
        move_to(&staff, moved, &other).await;
    }
    fixture.member("secret@example.com", &class, &["user"]).await;

    let seen = async |top| {
        let page = list(&fixture, &staff, after(top, &start)).await.unwrap();
        let of_organisations =
            page.changes.into_iter().filter(|it| it.user_id.is_empty() || *top == root);
        of_organisations
            .map(|it| (it.organisation_id, it.is_gone, it.needs_listing))
            .collect::<Vec<_>>()
    };
    assert_eq!(seen(&root).await, [(class.clone(), true, false), (school.clone(), true, false)]);
    assert_eq!(seen(&other).await, [(class.clone(), false, true), (school.clone(), false, true)]);
}

#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn a_change_that_commits_late_is_not_skipped_on_postgres() {
    let fixture = TestService::set(TestInfra::postgres().await).await;
    let (owner, root) = fixture.root("Trust").await;
    let start = cursor(&fixture, &owner, &root).await;
    let slow = fixture.service.database.begin().await.unwrap();
    let id: kernel::Uuid = root.parse().unwrap();
    feed_queue::add_organisations(&slow, organisation::Column::Id.eq(id)).await.unwrap();
    fixture.member("ada@example.com", &root, &["user"]).await;

    let first = list(&fixture, &owner, after(&root, &start)).await.unwrap();
    slow.commit().await.unwrap();
    let second = list(&fixture, &owner, after(&root, &first.cursor)).await.unwrap();

    assert_eq!(kinds(&first), [ChangeKind::Membership]);
    assert_eq!(kinds(&second), [ChangeKind::Organisation]);
}

async fn a_cursor_expires_only_if_changes_after_it_are_lost(test_infra: TestInfra) {
    let fixture = TestService::of_depth(test_infra, 3).await;
    let (owner, root) = fixture.root("Trust").await;
    let prune = async || feed_entry::prune(&fixture.service.database, fixture.now()).await.unwrap();
    let stale = cursor(&fixture, &owner, &root).await;
    fixture.member("ada@example.com", &root, &["user"]).await;
    let current = cursor(&fixture, &owner, &root).await;

    fixture.pass(Duration::days(29));
    prune().await;
    assert_eq!(list(&fixture, &owner, after(&root, &stale)).await.unwrap().changes.len(), 1);
    fixture.pass(Duration::days(2));
    fixture.member("bob@example.com", &root, &["user"]).await;
    let newest = cursor(&fixture, &owner, &root).await;
    prune().await;

    assert_eq!(reason(list(&fixture, &owner, after(&root, &stale)).await), "CURSOR_EXPIRED");
    assert_eq!(
        reason(list(&fixture, &owner, after(&root, &"0".repeat(26))).await),
        "CURSOR_EXPIRED"
    );
    assert_eq!(list(&fixture, &owner, after(&root, &current)).await.unwrap().changes.len(), 1);

    // A restored backup lacks the newest change, and gives its place to another one.
    let database = fixture.service.database.write();
    let last = feed_entry::last(database, i64::MAX).await.unwrap().unwrap();
    feed_entry::Entity::delete_by_id(last.sequence).exec(database).await.unwrap();
    assert_eq!(reason(list(&fixture, &owner, after(&root, &newest)).await), "CURSOR_EXPIRED");
    fixture.pass(Duration::minutes(1));
    fixture.member("eve@example.com", &root, &["user"]).await;
    assert_eq!(reason(list(&fixture, &owner, after(&root, &newest)).await), "CURSOR_EXPIRED");
}

async fn last_entry(fixture: &TestService) -> feed_entry::Model {
    fixture.seal_feed().await;
    feed_entry::last(fixture.service.database.read(), i64::MAX).await.unwrap().unwrap()
}

async fn a_response_does_not_count_the_changes_of_other_tenants(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("Trust").await;
    fixture.root("Other").await;
    let start = cursor(&fixture, &owner, &root).await;
    assert_ne!(cursor(&fixture, &owner, &root).await, start, "equal cursors show an idle platform");

    // These entries of the other tenant stand for more than one query looks at.
    let last = last_entry(&fixture).await;
    let later = [9_000, 15_000].map(|distance| {
        feed_entry::Model { sequence: last.sequence + distance, ..last.clone() }.into_active_model()
    });
    let insert = feed_entry::Entity::insert_many(later);
    insert.exec_without_returning(fixture.service.database.write()).await.unwrap();
    fixture.member("ada@example.com", &root, &["user"]).await;

    let page = list(&fixture, &owner, after(&root, &start)).await.unwrap();
    assert_eq!((kinds(&page), page.has_more), (vec![ChangeKind::Membership], false));
    let sequence = format!("{:016x}", last_entry(&fixture).await.sequence);
    for cursor in [&page.changes[0].cursor, &page.cursor] {
        assert!(!cursor.contains(&sequence), "{cursor}");
        assert_eq!(list(&fixture, &owner, after(&root, cursor)).await.unwrap().changes, []);
    }
    let full = ListChangesRequest { page_size: 1, ..after(&root, &start) };
    assert!(list(&fixture, &owner, full).await.unwrap().has_more, "whether or not others follow");

    // A page that runs out of time ends after its first query, and the next one goes on there.
    let service = &fixture.service;
    let mut fields = kernel::Fields::default();
    let mut slow = Follower::parse(&mut fields, &service.cursor_key, &root, &start, &[]).unwrap();
    slow.page_time = std::time::Duration::ZERO;
    let action = kernel::AuditAction::InvitationsCreate;
    let kind = crate::entity::invitation::InviterKind::Person;
    let call = Call::of_inviter(service.database.read(), owner.id, kind, action, fixture.now());
    let call = call.await.unwrap().unwrap();
    let first = slow.next(service, &call, 100).await.unwrap();
    assert_eq!((kinds(&first), first.has_more), (vec![], true));
    let second = slow.next(service, &call, 100).await.unwrap();
    assert_eq!((kinds(&second), second.has_more), (vec![ChangeKind::Membership], false));
}

async fn a_plain_cursor_works_but_cannot_be_guessed(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("Trust").await;
    let stored = last_entry(&fixture).await.cursor();
    let admin = fixture.member("admin@example.com", &root, &["admin"]).await;
    let follow = async |who: &Account, cursor: Cursor| {
        list(&fixture, who, after(&root, &cursor.to_string())).await
    };

    for wrong in 1..=10 {
        assert_eq!(kinds(&follow(&admin, stored).await.unwrap()), [ChangeKind::Membership]);
        let guess = Cursor { sequence: stored.sequence + 100 * wrong, ..stored };
        assert_eq!(reason(follow(&admin, guess).await), "CURSOR_EXPIRED");
    }

    assert_eq!(reason(follow(&admin, stored).await), "CURSOR_EXPIRED");
    follow(&owner, stored).await.unwrap();
    let opaque = cursor(&fixture, &admin, &root).await;
    list(&fixture, &admin, after(&root, &opaque)).await.unwrap();
}

/// Serves 0.6: it reads only plain cursors.
#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn cursors_are_plain_while_the_last_release_runs() {
    let fixture = TestService::set(TestInfra::postgres().await).await;
    let (owner, root) = fixture.root("Trust").await;
    let plain = last_entry(&fixture).await.cursor().to_string();
    let opaque = cursor(&fixture, &owner, &root).await;
    for (age, is_running) in [(0, true), (61, false)] {
        let heartbeat =
            format!("SELECT setval('heartbeat_0_6', extract(epoch FROM now())::bigint - {age})");
        fixture.service.database.write().execute_unprepared(&heartbeat).await.unwrap();
        fixture.pass(Duration::seconds(1));
        let page = list(&fixture, &owner, after(&root, &opaque)).await.unwrap();
        assert_eq!(page.cursor == plain, is_running);
    }
}

async fn watch(
    fixture: &TestService,
    who: &Account,
    organisation: &str,
) -> Streaming<WatchChangesResponse> {
    fixture.seal_feed().await;
    let request =
        WatchChangesRequest { organisation_id: organisation.to_owned(), ..Default::default() };
    let mut stream = who.changes().watch_changes(request).await.unwrap().into_inner();
    let first = stream.message().await.unwrap().unwrap();
    assert!(first.changes.is_empty() && !first.cursor.is_empty());
    stream
}

async fn a_stream_goes_on_until_the_caller_loses_its_right(test_infra: TestInfra) {
    let fixture = TestService::of_depth(test_infra, 3).await;
    let (owner, root) = fixture.root("Trust").await;
    let admin = fixture.member("admin@example.com", &root, &["admin"]).await;
    let mut stream = watch(&fixture, &admin, &root).await;

    let invitation = fixture.invite(&owner, &root, "bob@example.com").await;
    assert_eq!(stream.message().await.unwrap().unwrap().changes[0].invitation_id, invitation);

    let request = RemoveMembershipRequest {
        organisation_id: root,
        user_id: admin.id.to_string(),
        ..Default::default()
    };
    owner.memberships().remove_membership(request).await.unwrap();
    assert_eq!(reason(stream.message().await), "ORGANISATION_NOT_FOUND");
    eventually("the stream is dropped", async || {
        (fixture.service.feed_end.receiver_count() == 0).then_some(())
    })
    .await;
}

async fn a_stream_ends_with_its_token(test_infra: TestInfra) {
    let fixture = TestService::of_depth(test_infra, 3).await;
    let (owner, root) = fixture.root("Trust").await;
    let mut stream = watch(&fixture, &owner, &root).await;

    fixture.pass(Duration::minutes(11));
    fixture.member("ada@example.com", &root, &["user"]).await;

    assert_eq!(stream.message().await.unwrap_err().code(), Code::Unauthenticated);
}

async fn a_stream_ends_when_its_process_stops(test_infra: TestInfra) {
    let mut fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("Trust").await;
    let mut stream = watch(&fixture, &owner, &root).await;

    let ((), ended) = tokio::join!(fixture.halt(), stream.message());

    let ended = ended.unwrap_err();
    assert_eq!(ended.code(), Code::Unavailable);
    assert!(ended.message().contains("last cursor"), "{ended:?}");
}

async fn wrong_fields_are_named(test_infra: TestInfra) {
    let fixture = TestService::of_depth(test_infra, 3).await;
    let request = ListChangesRequest { page_size: 1001, kinds: vec![0], ..after("", "yesterday") };
    let answer = fixture.person("ada@example.com").changes().list_changes(request).await;
    assert_eq!(violations(answer), ["organisation_id", "after", "kinds", "page_size"]);
}

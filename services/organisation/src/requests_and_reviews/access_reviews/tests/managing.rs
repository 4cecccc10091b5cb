use std::sync::atomic::Ordering;

use api::organisation::v1::*;
use kernel::{Duration, Uuid};
use sea_orm::{EntityTrait as _, IntoActiveModel as _};
use testkit::TestInfra;

use super::{Scene, close, create, decide, finish_scans, get, member, new, remove, restore};
use crate::{
    domain::role::BuiltIn,
    entity::{membership, membership_role},
    testing::{reason, violations},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    starting_is_authorised_validated_idempotent_and_bounded,
    #[long_on_postgres]
    a_review_is_extended_and_stops_repeating,
    filling_survives_a_restart_and_leaves_out_later_members,
    #[long]
    a_review_of_100_000_memberships_starts_with_one_batch,
);

async fn starting_is_authorised_validated_idempotent_and_bounded(test_infra: TestInfra) {
    let Scene { fixture, owner, root, school, ada, .. } = Scene::set(test_infra).await;
    assert_eq!(reason(create(&ada, new(&fixture, &school)).await), "PERMISSION_MISSING");
    let valid = CreateAccessReviewRequest { recursive: false, ..new(&fixture, &root) };
    for days in [None, Some(-1), Some(367)] {
        let due_at = days.map(|it| api::timestamp(fixture.now() + Duration::days(it)));
        let wrong = CreateAccessReviewRequest { due_at, repeat_months: 1, ..valid.clone() };
        assert_eq!(violations(create(&owner, wrong).await), ["due_at", "repeat_months"]);
    }
    let unknown = CreateAccessReviewRequest { application_id: school, ..valid.clone() };
    assert_eq!(reason(create(&owner, unknown).await), "APPLICATION_NOT_FOUND");

    fixture.grant(&fixture.account("sync", ""), root.parse().unwrap(), &["user"]).await;
    let request_id = fixture.service.clock.new_id().to_string();
    let once = CreateAccessReviewRequest { request_id, ..valid.clone() };
    let first = create(&owner, once.clone()).await.unwrap();
    assert_eq!(create(&owner, once).await.unwrap(), first);
    assert_eq!(fixture.history("access_reviews.create", &root).await, 1);
    let counts = get(&owner, &first.id, "").await.unwrap().counts.unwrap();
    assert_eq!(counts.total, 3, "two owners and the service account");
    for _ in 1..10 {
        create(&owner, valid.clone()).await.unwrap();
    }
    assert_eq!(reason(create(&owner, valid.clone()).await), "TOO_MANY_ACCESS_REVIEWS");
    close(&owner, &first.id).await.unwrap();
    assert_eq!(reason(create(&owner, valid.clone()).await), "TOO_MANY_ACCESS_REVIEWS");
    fixture.pass(Duration::days(2));
    create(&fixture.renew(&owner), valid).await.unwrap();
}

async fn a_review_is_extended_and_stops_repeating(test_infra: TestInfra) {
    let Scene { fixture, owner, root, .. } = Scene::set(test_infra).await;
    let request = CreateAccessReviewRequest { repeat_months: 6, ..new(&fixture, &root) };
    let review = create(&owner, request).await.unwrap();
    let update = async |days: Option<i64>, repeat_months: Option<i32>, etag: &str| {
        let request = UpdateAccessReviewRequest {
            id: review.id.clone(),
            due_at: days.map(|it| api::timestamp(fixture.now() + Duration::days(it))),
            repeat_months,
            etag: etag.to_owned(),
            ..Default::default()
        };
        let answer = owner.access_reviews().update_access_review(request).await;
        answer.map(|it| it.into_inner().access_review.unwrap())
    };
    assert_eq!(violations(update(Some(7), None, "").await), ["due_at"]);
    let extended = update(Some(21), None, &review.etag).await.unwrap();
    assert!(extended.due_at != review.due_at && extended.repeat_months == 6);
    assert_eq!(reason(update(Some(28), None, &review.etag).await), "ETAG_MISMATCH");
    close(&owner, &review.id).await.unwrap();
    assert_eq!(reason(update(Some(28), None, "").await), "ACCESS_REVIEW_NOT_OPEN");
    assert_eq!(update(None, Some(0), "").await.unwrap().repeat_months, 0);
    assert_eq!(reason(update(None, Some(3), "").await), "ACCESS_REVIEW_NOT_OPEN");
}

async fn filling_survives_a_restart_and_leaves_out_later_members(test_infra: TestInfra) {
    review_many(test_infra, 600).await;
}

async fn a_review_of_100_000_memberships_starts_with_one_batch(test_infra: TestInfra) {
    review_many(test_infra, 100_000).await;
}

/// Starts, fills and closes a review of a school with this many further members.
async fn review_many(test_infra: TestInfra, size: i32) {
    let Scene { mut fixture, owner, root, school, head, ada } = Scene::set(test_infra).await;
    let statements = fixture.serve_only_rpcs().await;
    let organisation_id: Uuid = school.parse().unwrap();
    let database = fixture.service.database.write();
    let model = membership::Entity::find_by_id((ada.id, organisation_id));
    let model = model.one(database).await.unwrap().unwrap();
    let mut members = Vec::new();
    let mut roles = Vec::new();
    for _ in 0..size {
        let id = fixture.service.clock.new_id();
        members.push(membership::Model { id, subject_id: id, ..model.clone() }.into_active_model());
        let role_id = BuiltIn::User.id();
        let role = membership_role::Model {
            subject_id: id,
            organisation_id,
            role_id,
            is_from_group: false,
        };
        roles.push(role.into_active_model());
    }
    assert!(db::insert_all(database, members).await.unwrap());
    assert!(db::insert_all(database, roles).await.unwrap());

    let owner = fixture.renew(&owner);
    statements.store(0, Ordering::SeqCst);
    let id = create(&owner, new(&fixture, &root)).await.unwrap().id;
    assert!(statements.load(Ordering::SeqCst) < 70, "{statements:?}");
    let begun = get(&owner, &id, "").await.unwrap();
    assert_eq!((begun.state(), begun.counts.unwrap().total), (AccessReviewState::Filling, 500));
    fixture.pass(Duration::seconds(1));
    fixture.member("late@example.com", &school, &["user"]).await;

    fixture.serve_only_rpcs().await;
    finish_scans(&fixture).await;
    let owner = fixture.renew(&owner);
    if size < 1_000 {
        // All rows of the school pass to the trust, which takes more than one batch.
        remove(&owner, &school, &head).await;
        fixture.seal_feed().await;
        assert_eq!(get(&owner, &id, "").await.unwrap().counts.unwrap().gone, 1);
        finish_scans(&fixture).await;
        assert_eq!(get(&owner, &id, &root).await.unwrap().counts.unwrap().undecided, size + 3);
    }

    let first_page = ListAccessReviewItemsRequest { id: id.clone(), ..Default::default() };
    let of_ada = async || {
        let page = owner.access_reviews().list_access_review_items(first_page.clone()).await;
        let mut items = page.unwrap().into_inner().items.into_iter();
        items.find(|it| member(it).user_id == ada.id.to_string()).unwrap()
    };
    assert_eq!(decide(&owner, &id, &[&of_ada().await], AccessReviewDecision::Remove).await, "OK");
    assert_eq!(close(&owner, &id).await.unwrap().state(), AccessReviewState::Closing);
    // Her batch has been compared already.
    restore(&owner, &school, &ada).await;
    fixture.pass(Duration::seconds(1));
    finish_scans(&fixture).await;
    let closed = get(&owner, &id, "").await.unwrap();
    assert_eq!(closed.state(), AccessReviewState::Closed);
    assert_eq!(closed.closed_at.unwrap().seconds, fixture.now().timestamp());
    let counts = closed.counts.unwrap();
    assert_eq!(counts.undecided + counts.gone, size + 4, "an undone removal is no decision");
    assert!(of_ada().await.is_outdated);
}

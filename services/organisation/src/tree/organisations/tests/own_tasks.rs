//! The tasks of a person's start page.

use api::organisation::v1::*;
use kernel::Duration;
use sea_orm::{entity::prelude::*, sea_query::Expr};
use testkit::TestInfra;

use super::{archive, create_role};
use crate::{
    entity::invitation,
    invitations::tests::demote,
    requests_and_reviews::access_reviews::tests as reviews,
    testing::{Account, TestService},
};

testkit::on_both_databases!(
    the_last_of_forty_schools_is_checked,
    a_review_is_a_task_for_those_above_once_overdue,
);

async fn tasks(who: &Account, further: &[&String]) -> GetOwnTasksResponse {
    let organisation_ids = further.iter().map(|it| (*it).clone()).collect();
    let request = GetOwnTasksRequest { organisation_ids };
    who.organisations().get_own_tasks(request).await.unwrap().into_inner()
}

/// Returns the organisations with failed invitations, and how many are orphaned, undelivered and expired.
async fn failed(who: &Account, further: &[&String]) -> String {
    let organisations = tasks(who, further).await.organisations;
    let lines = organisations.iter().filter_map(|it| {
        let counts = [it.orphaned_invitations, it.undelivered_invitations, it.expired_invitations];
        (counts != [0; 3]).then(|| format!("{} {counts:?}", it.organisation_display_name))
    });
    Vec::from_iter(lines).join(", ")
}

async fn the_last_of_forty_schools_is_checked(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("Trust").await;
    let deputy = fixture.person("deputy@example.com");
    let mut school = String::new();
    for number in 1..=40 {
        school = fixture.organisation(&owner, &format!("School {number:02}"), &root).await;
        fixture.grant(&deputy, school.parse().unwrap(), &["admin"]).await;
    }
    fixture.invite(&owner, &school, "bounced@example.com").await;
    invitation::Entity::update_many()
        .col_expr(invitation::Column::DeliveryState, Expr::value("bounced"))
        .exec(fixture.service.database.write())
        .await
        .unwrap();
    let mary = fixture.member("mary@example.com", &school, &["admin", "user"]).await;
    fixture.invite(&mary, &school, "orphan@example.com").await;
    demote(&fixture, &mary, &school).await;

    assert_eq!(failed(&owner, &[]).await, "Trust [1, 1, 0]");
    assert_eq!(failed(&deputy, &[]).await, "School 40 [1, 1, 0]");
    fixture.grant(&deputy, root.parse().unwrap(), &["admin"]).await;
    assert_eq!(failed(&deputy, &[]).await, "Trust [1, 1, 0]");
    assert_eq!(tasks(&owner, &[&school]).await.organisations.len(), 2);

    create_role(&owner, &root, "reader", &["organisations.read", "invitations.read"]).await;
    let reader = fixture.member("reader@example.com", &root, &["reader"]).await;
    assert_eq!(failed(&reader, &[]).await, "");
    assert!(!tasks(&reader, &[]).await.organisations[0].may_read_members);
    let stranger = fixture.person("eve@example.com");
    assert_eq!(tasks(&stranger, &[&root, &school]).await, GetOwnTasksResponse::default());

    fixture.pass(Duration::days(40));
    let owner = fixture.renew(&owner);
    testkit::eventually("the invitations have expired", async || {
        (failed(&owner, &[]).await == "Trust [0, 0, 2]").then_some(())
    })
    .await;
    archive(&owner, &school).await.unwrap();
    assert_eq!(failed(&owner, &[]).await, "");
}

async fn a_review_is_a_task_for_those_above_once_overdue(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("Trust").await;
    let school = fixture.organisation(&owner, "School", &root).await;
    let ada = fixture.member("ada@example.com", &school, &["user"]).await;
    let head = fixture.member("head@example.com", &school, &["admin"]).await;
    let review = reviews::create(&head, reviews::new(&fixture, &school)).await.unwrap();
    // The members that wait for the person, and the overdue reviews.
    let count = async |who: &Account| {
        let found = tasks(&fixture.renew(who), &[]).await;
        let waiting = found.organisations.iter().flat_map(|it| &it.reviews);
        (waiting.map(|it| it.pending_count).sum::<i32>(), found.overdue_reviews.len())
    };
    assert_eq!(count(&owner).await, (1, 0));
    let item = reviews::item_of(&owner, &review.id, &head).await;
    reviews::decide(&owner, &review.id, &[&item], AccessReviewDecision::Keep).await;
    assert_eq!(count(&owner).await, (0, 0));

    fixture.pass(Duration::days(15));
    assert_eq!(count(&owner).await, (0, 1));
    assert_eq!(count(&head).await, (1, 0));
    assert_eq!(count(&ada).await, (0, 0));
    reviews::close(&fixture.renew(&owner), &review.id).await.unwrap();
    assert_eq!(count(&owner).await, (0, 0));
}

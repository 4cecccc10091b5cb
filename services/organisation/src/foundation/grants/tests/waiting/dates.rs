//! An offer gives no role outside its dates, even to a member who has other ones.

use api::organisation::v1::*;
use kernel::Duration;
use testkit::TestInfra;

use super::{Scene, texts};
use crate::{
    invitations::tests::{accept, get, invite_with, policy},
    testing::{Account, reason},
};

testkit::on_both_databases!(
    a_permanent_member_gets_no_role_outside_the_offered_dates,
    an_approval_gives_no_role_outside_the_offered_dates,
);

/// Offers the role `admin` at the school. The dates are minutes from now.
async fn offer(scene: &Scene, who: &Account, from: Option<i64>, until: Option<i64>) -> String {
    let time = |minutes| api::timestamp(scene.fixture.now() + Duration::minutes(minutes));
    let offer = |offer: &mut Invitation| {
        offer.roles = texts(&["admin"]);
        offer.membership_valid_from = from.map(time);
        offer.membership_expires_at = until.map(time);
    };
    invite_with(&scene.ada, &scene.school, &who.email, offer).await.unwrap().id
}

async fn a_permanent_member_gets_no_role_outside_the_offered_dates(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, school, .. } = &scene;
    let bob = fixture.member("bob@example.com", school, &["user"]).await;
    let eve = fixture.member("eve@example.com", school, &["user"]).await;
    let ending = offer(&scene, &bob, None, Some(1)).await;
    let starting = offer(&scene, &eve, Some(1), None).await;
    for (who, id) in [(&bob, &ending), (&eve, &starting)] {
        assert_eq!(get(owner, id).await.obstacle, "MEMBERSHIP_OUTLASTS_OFFER");
        assert_eq!(reason(accept(who, id).await), "MEMBERSHIP_OUTLASTS_OFFER");
    }

    fixture.pass(Duration::minutes(2));
    assert_eq!(reason(accept(&bob, &ending).await), "MEMBERSHIP_OUTLASTS_OFFER");
    accept(&eve, &starting).await.unwrap();
    assert!(!fixture.allows(&bob, school, "members.update").await);
    assert!(fixture.allows(&eve, school, "members.update").await);
}

async fn an_approval_gives_no_role_outside_the_offered_dates(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, school, .. } = &scene;
    policy(fixture, school, |policy| policy.approval_required = true).await;
    let bob = fixture.person("bob@example.com");
    let id = offer(&scene, &bob, None, Some(60)).await;
    accept(&bob, &id).await.unwrap();
    fixture.grant(&bob, school.parse().unwrap(), &["user"]).await;

    let id = get(owner, &id).await.access_request_id;
    let request = ApproveAccessRequestRequest { id, ..Default::default() };
    let approved = owner.access_requests().approve_access_request(request).await;
    assert_eq!(reason(approved), "MEMBERSHIP_OUTLASTS_OFFER");
    assert!(!fixture.allows(&bob, school, "members.update").await);
}

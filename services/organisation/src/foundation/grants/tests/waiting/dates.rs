//! An offer gives no role outside its own dates, and no membership after a later decision about the last day.

use api::organisation::v1::*;
use kernel::Duration;
use sea_orm::ConnectionTrait as _;
use testkit::TestInfra;

use super::{Scene, mask, texts};
use crate::{
    invitations::tests::{accept, get, invite_with, policy},
    testing::{Account, reason},
};

testkit::on_both_databases!(
    a_permanent_member_gets_no_role_outside_the_offered_dates,
    an_approval_gives_no_role_outside_the_offered_dates,
    #[long_on_postgres]
    a_last_day_revokes_the_invitation_that_would_outlast_it,
    a_last_day_withdraws_the_acceptance_that_awaits_approval,
    #[long_on_postgres]
    a_moved_member_takes_their_last_day_along,
    an_invitation_without_dates_takes_the_last_day,
    an_addition_with_a_last_day_ends_older_invitations,
    the_upgrade_gives_an_open_invitation_the_last_day,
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

pub(super) async fn end_after(scene: &Scene, who: &Account, at: &str, minutes: i64) {
    let membership = Membership {
        organisation_id: at.to_owned(),
        user_id: who.id.to_string(),
        expires_at: Some(api::timestamp(scene.fixture.now() + Duration::minutes(minutes))),
        ..Default::default()
    };
    let request = UpdateMembershipRequest {
        membership: Some(membership),
        update_mask: mask(&["expires_at"]),
        ..Default::default()
    };
    scene.owner.memberships().update_membership(request).await.unwrap();
}

async fn a_last_day_revokes_the_invitation_that_would_outlast_it(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, root, school, .. } = &scene;
    let bob = fixture.member("bob@example.com", school, &["user"]).await;
    fixture.grant(&bob, root.parse().unwrap(), &["user"]).await;
    let older = scene.offer(owner, school, &bob.email, "user", &["chief"]).await;
    end_after(&scene, &bob, root, 100).await;
    assert!(!scene.is_revoked(&older).await, "the end concerns one membership");
    end_after(&scene, &bob, school, 100_000).await;
    assert_eq!(reason(accept(&bob, &older.id).await), "INVITATION_REVOKED");

    let shorter = offer(&scene, &bob, None, Some(50)).await;
    end_after(&scene, &bob, school, 60).await;
    assert_eq!(get(owner, &shorter).await.state(), InvitationState::Pending);
    end_after(&scene, &bob, school, 40).await;
    let newer = scene.offer(owner, school, &bob.email, "user", &["chief"]).await;
    end_after(&scene, &bob, school, 200).await;
    assert!(!scene.is_revoked(&newer).await, "a later end takes nothing away");
}

async fn a_last_day_withdraws_the_acceptance_that_awaits_approval(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, root, school, .. } = &scene;
    policy(fixture, school, |policy| policy.approval_required = true).await;
    let bob = fixture.member("bob@example.com", school, &["user"]).await;
    fixture.grant(&bob, root.parse().unwrap(), &["user"]).await;
    let invitation = offer(&scene, &bob, None, None).await;
    accept(&bob, &invitation).await.unwrap();
    let joining = get(owner, &invitation).await.access_request_id;
    let asking = scene.ask(&bob, school, "viewer").await;

    end_after(&scene, &bob, root, 100).await;
    assert_eq!(scene.state_of(&joining).await, AccessRequestState::Pending);
    end_after(&scene, &bob, school, 100).await;
    assert_eq!(scene.state_of(&joining).await, AccessRequestState::Withdrawn);
    assert_eq!(scene.state_of(&asking).await, AccessRequestState::Pending);
}

async fn a_moved_member_takes_their_last_day_along(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, root, school, .. } = &scene;
    let office = fixture.organisation(owner, "Office", root).await;
    let bob = fixture.member("bob@example.com", &office, &["user"]).await;
    let older = offer(&scene, &bob, None, None).await;
    end_after(&scene, &bob, &office, 100).await;
    scene.move_member(&bob, &office, school).await;
    assert_eq!(reason(accept(&bob, &older).await), "INVITATION_REVOKED");
}

async fn an_invitation_without_dates_takes_the_last_day(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, school, .. } = &scene;
    let bob = fixture.member("bob@example.com", school, &["user"]).await;
    let eve = fixture.member("eve@example.com", school, &["user"]).await;
    for who in [&bob, &eve] {
        end_after(&scene, who, school, 1).await;
    }
    let end = api::timestamp(fixture.now() + Duration::minutes(1));
    let undated = offer(&scene, &bob, None, None).await;
    assert_eq!(get(owner, &undated).await.membership_expires_at, Some(end));
    let next_term = offer(&scene, &eve, Some(2), None).await;

    fixture.pass(Duration::minutes(3));
    assert_eq!(reason(accept(&bob, &undated).await), "INVITATION_SUPERSEDED");
    let shown = owner.invitations().get_invitation(GetInvitationRequest { id: undated }).await;
    let shown = shown.unwrap().into_inner().invitation.unwrap();
    assert_eq!(shown.diagnosis(), DiagnosisReason::InvitationExpired);
    accept(&eve, &next_term).await.unwrap();
    assert!(fixture.allows(&eve, school, "members.update").await, "its inviter chose a new start");
}

async fn an_addition_with_a_last_day_ends_older_invitations(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, root, school, .. } = &scene;
    for (email, until, expected) in [
        ("bob@example.com", None, InvitationState::Revoked),
        ("eve@example.com", Some(100), InvitationState::Pending),
    ] {
        let person = fixture.member(email, root, &["user"]).await;
        let older = offer(&scene, &person, None, until).await;
        let request = CreateMembershipRequest {
            organisation_id: school.clone(),
            user_id: person.id.to_string(),
            expires_at: Some(api::timestamp(fixture.now() + Duration::minutes(100))),
            ..Default::default()
        };
        owner.memberships().create_membership(request).await.unwrap();
        assert_eq!(get(owner, &older).await.state(), expected, "{email}");
    }
}

async fn the_upgrade_gives_an_open_invitation_the_last_day(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, school, .. } = &scene;
    let bob = fixture.member("bob@example.com", school, &["user"]).await;
    let eve = fixture.member("eve@example.com", school, &["user"]).await;
    end_after(&scene, &bob, school, 1).await;
    let temporary = offer(&scene, &bob, None, None).await;
    let permanent = offer(&scene, &eve, None, None).await;
    let mut step = include_str!("../../../../migration/format_7.sql").split(';');
    let dating = step.find(|statement| statement.contains("SET membership_expires_at")).unwrap();
    for statement in ["UPDATE invitations SET membership_expires_at = NULL", dating] {
        fixture.service.database.write().execute_unprepared(statement).await.unwrap();
    }

    let end = api::timestamp(fixture.now() + Duration::minutes(1));
    assert_eq!(get(owner, &temporary).await.membership_expires_at, Some(end));
    assert_eq!(get(owner, &permanent).await.membership_expires_at, None);
}

//! A move is an addition and a removal that happen together, or not at all.

use std::sync::atomic::Ordering;

use api::organisation::v1::*;
use kernel::{Duration, Uuid};
use sea_orm::ConnectionTrait as _;
use testkit::TestInfra;
use tonic::Status;

use super::{restoring::restore, *};
use crate::{
    entity::organisation::{lock_roles, lock_trees},
    invitations::tests::{application, invite, policy},
    testing::{TestService, reason},
    tree::organisations::tests::locks::{behind, hold, release},
};

testkit::on_both_databases!(
    a_moved_member_keeps_roles_dates_suspension_and_shared_access,
    #[long_on_postgres]
    t06_a_move_is_checked_as_an_addition_and_a_removal,
    a_hundred_refusals_cost_no_more_than_a_few,
    of_two_moves_of_one_member_only_one_happens,
    #[long_on_postgres]
    no_undo_brings_back_a_moved_member_who_has_left,
    #[long_on_postgres]
    leaving_ends_an_undo_in_another_root_only_after_a_move_from_there,
);

fn request(member: &Account, from: &str, to: &str) -> MoveMembershipRequest {
    MoveMembershipRequest {
        organisation_id: from.to_owned(),
        user_id: member.id.to_string(),
        new_organisation_id: to.to_owned(),
        request_id: String::new(),
    }
}

async fn send(by: &Account, request: MoveMembershipRequest) -> Result<Membership, Status> {
    Ok(by.memberships().move_membership(request).await?.into_inner().membership.unwrap())
}

/// Returns the reason with which the preview says that a move would fail.
async fn preview(by: &Account, member: &Account, from: &str, to: &str) -> String {
    let request = PreviewMembershipMoveRequest {
        organisation_id: from.to_owned(),
        user_id: member.id.to_string(),
        new_organisation_ids: vec![to.to_owned()],
        stop_early: false,
    };
    match by.memberships().preview_membership_move(request).await {
        Ok(answer) => answer.into_inner().obstacles.remove(0),
        refused => reason(refused),
    }
}

async fn memberships_of(by: &Account, root: &str, member: &Account) -> Vec<Membership> {
    let request = ListMembershipsRequest {
        organisation_id: root.to_owned(),
        user_id: member.id.to_string(),
        recursive: true,
        show_applications: true,
        ..Default::default()
    };
    list(by, request).await.unwrap()
}

async fn grant_access(by: &Account, at: &str, member: &Account, application_id: String) {
    let request = GrantApplicationAccessRequest {
        application_id,
        organisation_id: at.to_owned(),
        user_id: member.id.to_string(),
        ..Default::default()
    };
    by.applications().grant_application_access(request).await.unwrap();
}

async fn a_moved_member_keeps_roles_dates_suspension_and_shared_access(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("Northfield").await;
    let hill = fixture.organisation(&owner, "Hillside", &root).await;
    let oak = fixture.organisation(&owner, "Oakwood", &root).await;
    let ada = fixture.member("ada@example.com", &hill, &["approver", "user"]).await;
    for (at, name) in [(&root, "Shared"), (&hill, "Local")] {
        grant_access(&owner, &hill, &ada, application(&fixture, at, name, false).await).await;
    }
    let end = Some(api::timestamp(fixture.now() + Duration::days(30)));
    set_end(&owner, &hill, &ada, end).await.unwrap();
    suspend(&owner, &hill, &ada).await.unwrap();

    assert_eq!(preview(&owner, &ada, &hill, &oak).await, "");
    let request_id = fixture.service.clock.new_id().to_string();
    let once = MoveMembershipRequest { request_id, ..request(&ada, &hill, &oak) };
    let moved = send(&owner, once.clone()).await.unwrap();
    assert_eq!(send(&owner, once).await.unwrap(), moved);
    assert_eq!(moved.roles, ["approver", "user"]);
    assert_eq!((moved.expires_at, moved.state()), (end, MembershipState::Suspended));
    let all = memberships_of(&owner, &root, &ada).await;
    assert_eq!(Vec::from_iter(all.iter().map(|it| &it.organisation_id)), [&oak]);
    assert_eq!(Vec::from_iter(all[0].applications.iter().map(|it| &*it.display_name)), ["Shared"]);
    assert_eq!(fixture.history("members.remove", &ada.id.to_string()).await, 1);
    assert_eq!(fixture.history("members.create", &ada.id.to_string()).await, 2);
}

async fn t06_a_move_is_checked_as_an_addition_and_a_removal(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("Northfield").await;
    let (_, rival) = fixture.root("Rival").await;
    let operator = fixture.platform_owner().await;
    remove(&operator, &root, &operator).await.unwrap();
    let hill = fixture.organisation(&owner, "Hillside", &root).await;
    let oak = fixture.organisation(&owner, "Oakwood", &root).await;
    let strict = fixture.organisation(&owner, "Strict", &root).await;
    policy(&fixture, &strict, |it| it.approval_required = true).await;
    let role = CreateRoleRequest {
        organisation_id: root.clone(),
        key: "office".to_owned(),
        display_name: "Office".to_owned(),
        permissions: keys(&["organisations.read", "members.read", "members.create"]),
        ..Default::default()
    };
    owner.roles().create_role(role).await.unwrap();
    let head = fixture.member("head@example.com", &hill, &["admin"]).await;
    fixture.grant(&head, oak.parse().unwrap(), &["office"]).await;
    let ada = fixture.member("ada@example.com", &hill, &["user"]).await;
    grant_access(&owner, &hill, &ada, application(&fixture, &root, "Shared", false).await).await;
    let bob = fixture.member("bob@example.com", &hill, &["admin"]).await;
    let eve = fixture.member("eve@example.com", &oak, &["user"]).await;

    for (by, member, from, to, expected) in [
        (&head, &ada, &hill, &strict, "ORGANISATION_NOT_FOUND"),
        // The head may neither grant applications at Oakwood, nor remove people there.
        (&head, &ada, &hill, &oak, "PERMISSION_MISSING"),
        (&head, &eve, &oak, &hill, "PERMISSION_MISSING"),
        (&head, &bob, &hill, &oak, "GRANT_CEILING_EXCEEDED"),
        (&owner, &owner, &root, &oak, "GRANT_CEILING_EXCEEDED"),
        (&owner, &ada, &hill, &strict, "APPROVAL_REQUIRED"),
        (&owner, &head, &hill, &oak, "ALREADY_MEMBER"),
        (&owner, &ada, &hill, &hill, "ALREADY_MEMBER"),
        (&owner, &ada, &oak, &root, "MEMBERSHIP_NOT_FOUND"),
        (&operator, &ada, &hill, &rival, "INVITATION_REQUIRED"),
        // This one is refused after the addition was written.
        (&operator, &owner, &root, &oak, "LAST_OWNER"),
    ] {
        let before = memberships_of(&owner, &root, member).await;
        assert_eq!(reason(send(by, request(member, from, to)).await), expected);
        // The last owner is refused for every destination, before the preview looks at one.
        let foreseen = if member.id == owner.id { "LAST_OWNER" } else { expected };
        assert_eq!(preview(by, member, from, to).await, foreseen);
        assert_eq!(memberships_of(&owner, &root, member).await, before, "{expected}");
    }
    let to_platform = send(&operator, request(&bob, &hill, &Uuid::nil().to_string())).await;
    assert_eq!(to_platform.unwrap_err().code(), tonic::Code::InvalidArgument);
}

async fn a_hundred_refusals_cost_no_more_than_a_few(test_infra: TestInfra) {
    let mut fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let (_, rival) = fixture.root("XYZ").await;
    let hill = fixture.organisation(&owner, "Hillside", &root).await;
    let strict = fixture.organisation(&owner, "Strict", &root).await;
    policy(&fixture, &strict, |it| it.approval_required = true).await;
    let ada = fixture.member("ada@example.com", &hill, &["user"]).await;
    let statements = fixture.serve_only_rpcs().await;
    let operator = fixture.operator();
    let ask = async |to: &str, count: usize| {
        let request = PreviewMembershipMoveRequest {
            organisation_id: hill.clone(),
            user_id: ada.id.to_string(),
            new_organisation_ids: vec![to.to_owned(); count],
            stop_early: true,
        };
        let answer = operator.memberships().preview_membership_move(request).await;
        answer.unwrap().into_inner().obstacles
    };
    assert_eq!(ask(&root, 100).await, [""]);
    assert_eq!(ask(&rival, 100).await, ["INVITATION_REQUIRED"; 5]);

    statements.store(0, Ordering::SeqCst);
    ask(&strict, 1).await;
    let for_one = statements.swap(0, Ordering::SeqCst);
    assert_eq!(ask(&strict, 100).await, ["APPROVAL_REQUIRED"; 100]);
    assert_eq!(statements.load(Ordering::SeqCst), for_one);
}

async fn no_undo_brings_back_a_moved_member_who_has_left(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("Northfield").await;
    let hill = fixture.organisation(&owner, "Hillside", &root).await;
    let oak = fixture.organisation(&owner, "Oakwood", &root).await;
    let elm = fixture.organisation(&owner, "Elmwood", &root).await;
    let ada = fixture.member("ada@example.com", &hill, &["user"]).await;
    for (from, to) in [(&hill, &oak), (&oak, &elm), (&elm, &oak)] {
        fixture.pass(Duration::seconds(1));
        send(&owner, request(&ada, from, to)).await.unwrap();
    }
    // Bob moves in two steps.
    let bob = fixture.member("bob@example.com", &hill, &["user"]).await;
    fixture.grant(&bob, oak.parse().unwrap(), &["user"]).await;
    fixture.pass(Duration::seconds(1));
    remove(&owner, &hill, &bob).await.unwrap();

    for who in [&ada, &bob] {
        remove(who, &oak, who).await.unwrap();
    }
    let mut answers = Vec::new();
    for (place, who) in [(&hill, &ada), (&elm, &ada), (&hill, &bob)] {
        answers.push(reason(restore(&owner, place, who).await));
    }
    assert_eq!(answers, ["NOTHING_TO_UNDO"; 3]);
}

async fn leaving_ends_an_undo_in_another_root_only_after_a_move_from_there(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let platform = fixture.platform_owner().await;
    let (_, north) = fixture.root("North").await;
    let (_, choir) = fixture.root("Choir").await;
    let (owner, south) = fixture.root("South").await;
    let annex = fixture.organisation(&owner, "Annex", &south).await;
    let ada = fixture.member("ada@example.com", &north, &["user"]).await;
    for place in [&choir, &annex] {
        fixture.grant(&ada, place.parse().unwrap(), &["user"]).await;
    }
    fixture.pass(Duration::seconds(1));
    remove(&platform, &choir, &ada).await.unwrap();
    fixture.pass(Duration::seconds(1));
    send(&platform, request(&ada, &north, &south)).await.unwrap();

    // 0.4.0 has moved Ada and Cleo, and stored no destinations.
    let lab = fixture.organisation(&owner, "Lab", &south).await;
    let cleo = fixture.member("cleo@example.com", &north, &["user"]).await;
    fixture.grant(&cleo, annex.parse().unwrap(), &["user"]).await;
    for (from, to) in [(&north, &lab), (&lab, &south)] {
        fixture.pass(Duration::seconds(1));
        send(&platform, request(&cleo, from, to)).await.unwrap();
    }
    let forget = "UPDATE removals SET moved_to = NULL";
    fixture.service.database.write().execute_unprepared(forget).await.unwrap();

    // Bob moves on and back twice, which overwrites his removals in South.
    let bob = fixture.member("bob@example.com", &north, &["user"]).await;
    fixture.grant(&bob, annex.parse().unwrap(), &["user"]).await;
    for (from, to) in
        [(&north, &south), (&south, &lab), (&lab, &south), (&south, &lab), (&lab, &south)]
    {
        fixture.pass(Duration::seconds(1));
        send(&platform, request(&bob, from, to)).await.unwrap();
    }

    for who in [&ada, &bob, &cleo] {
        remove(who, &south, who).await.unwrap();
        assert_eq!(reason(restore(&platform, &north, who).await), "NOTHING_TO_UNDO");
    }
    restore(&platform, &choir, &ada)
        .await
        .expect("this removal has nothing to do with her leaving");
}

async fn of_two_moves_of_one_member_only_one_happens(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("Northfield").await;
    let hill = fixture.organisation(&owner, "Hillside", &root).await;
    let oak = fixture.organisation(&owner, "Oakwood", &root).await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    let answers = testkit::race(2, |index| {
        let request = request(&ada, &root, [&hill, &oak][index]);
        let mut client = owner.memberships();
        async move { client.move_membership(request).await }
    })
    .await;
    assert_eq!(answers.iter().filter(|it| it.is_ok()).count(), 1, "{answers:?}");
    assert_eq!(memberships_of(&owner, &root, &ada).await.len(), 1);
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn opposite_moves_of_an_invited_member_do_not_deadlock() {
    let fixture = TestService::of_depth(TestInfra::postgres().await, 3).await;
    let (owner, root) = fixture.root("Northfield").await;
    let ada = fixture.person("ada@example.com");
    let mut sides = Vec::new();
    for name in ["Hillside", "Oakwood"] {
        let school = fixture.organisation(&owner, name, &root).await;
        let class = fixture.organisation(&owner, "Class", &school).await;
        let invitation = invite(&owner, &class, "ada@example.com", &["admin"]).await.unwrap();
        fixture.grant(&ada, school.parse().unwrap(), &["user"]).await;
        sides.push((invitation.id, school, class));
    }
    let (id, hill, hill_class) = &sides[0];
    let (_, oak, oak_class) = &sides[1];
    let held =
        hold(&fixture, &format!("SELECT FROM invitations WHERE id = '{id}' FOR UPDATE")).await;
    let (there, back, ()) = tokio::join!(
        send(&owner, request(&ada, hill, oak_class)),
        behind(&fixture, 1, send(&owner, request(&ada, oak, hill_class))),
        release(&fixture, 2, held),
    );
    assert_eq!([reason(there), reason(back)], ["OK", "OK"]);
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn opposite_moves_of_a_member_and_an_organisation_do_not_deadlock() {
    let fixture = TestService::set(TestInfra::postgres().await).await;
    let (owner, north) = fixture.root("Northfield").await;
    let (_, south) = fixture.root("Southfield").await;
    let [north_id, south_id] = [&north, &south].map(|it| it.parse::<Uuid>().unwrap());
    fixture.grant(&owner, south_id, &["owner"]).await;
    let oak = fixture.organisation(&owner, "Oakwood", &south).await;
    let ada = fixture.member("ada@example.com", &north, &["user"]).await;
    fixture.grant(&ada, south_id, &["user"]).await;
    // These are the locks of an organisation's move from the south to the north.
    let held = testkit::begin_blocking(&fixture.service.database).await;
    lock_trees(&held, &[south_id, north_id]).await.unwrap();
    lock_roles(&held, south_id, true).await.unwrap();
    let finish = async {
        lock_roles(&held, north_id, true).await.unwrap();
        held.commit().await.unwrap();
    };
    let (moved, ()) =
        tokio::join!(send(&owner, request(&ada, &north, &oak)), behind(&fixture, 1, finish));
    assert_eq!(reason(moved), "OK");
}

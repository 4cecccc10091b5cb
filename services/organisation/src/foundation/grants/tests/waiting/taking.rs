//! Taking a right away also takes it from all that waits for the person.

use api::organisation::v1::*;
use kernel::Duration;
use testkit::TestInfra;

use super::{Scene, texts};
use crate::{
    applications::bookings::tests::{book, cancel, create_limited},
    directory_groups::groups::tests::create_mapping,
    invitations::{
        expire::expire,
        tests::{accept, policy, reissue, renew},
    },
    testing::reason,
};

testkit::on_both_databases!(
    a_demotion_revokes_the_invitations_that_would_undo_it,
    #[long_on_postgres]
    a_lost_application_role_is_no_longer_offered,
    a_demotion_ends_requests_and_undos,
    #[long_on_postgres]
    a_withdrawal_reaches_invitees_and_removed_members,
    a_withdrawal_outlasts_the_return_to_a_group,
    #[long_on_postgres]
    a_withdrawal_holds_during_a_cancelled_booking,
    a_withdrawal_wins_against_a_simultaneous_undo,
    #[long_on_postgres]
    a_withdrawal_spares_other_roles_below,
    #[long_on_postgres]
    a_removal_spares_other_undos_and_expired_invitations,
);

async fn a_demotion_revokes_the_invitations_that_would_undo_it(test_infra: TestInfra) {
    let mut scene = Scene::set(test_infra).await;
    let expired = scene.offer(&scene.owner, &scene.school, &scene.ada.email, "approver", &[]).await;
    scene.fixture.pass(Duration::days(3));
    scene.owner = scene.fixture.renew(&scene.owner);
    let Scene { fixture, owner, ada, root, .. } = &scene;
    let office = fixture.organisation(owner, "Office", root).await;
    let same = scene.offer(owner, root, &ada.email, "admin", &["chief"]).await;
    let harmless = scene.offer(owner, &office, &ada.email, "user", &["chief"]).await;

    scene.set_roles(ada, &["owner"]).await;
    assert!(!scene.is_revoked(&same).await, "a promotion ends nothing");
    scene.set_roles(ada, &["user"]).await;

    let ada = &fixture.renew(ada);
    assert_eq!(reason(accept(ada, &same.id).await), "INVITATION_REVOKED");
    assert_eq!(reason(renew(fixture, &expired).await), "INVITATION_REVOKED");
    accept(ada, &harmless.id).await.unwrap();
}

async fn a_lost_application_role_is_no_longer_offered(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { owner, ada, root, school, .. } = &scene;
    scene.grant(ada, root, &["user"]).await.unwrap();
    let by_default = scene.offer(owner, school, &ada.email, "user", &[]).await;
    let named = scene.offer(owner, root, &ada.email, "approver", &["chief"]).await;

    for roles in [&["user", "chief"][..], &["chief"]] {
        scene.grant(ada, root, roles).await.unwrap();
        assert!(!scene.is_revoked(&by_default).await, "a promotion ends nothing");
    }
    let as_chief = Application { default_role: "chief".to_owned(), ..Default::default() };
    scene.change_application(owner, as_chief, &["default_role"]).await.unwrap();
    scene.grant(ada, root, &["viewer"]).await.unwrap();
    assert!(scene.is_revoked(&named).await);
    assert!(!scene.is_revoked(&by_default).await, "it offers the earlier default");
    for roles in [["user"], ["viewer"]] {
        scene.grant(ada, root, &roles).await.unwrap();
    }
    assert!(scene.is_revoked(&by_default).await);

    let without_permissions = scene.offer(owner, school, &ada.email, "user", &["viewer"]).await;
    scene.create_clerk().await;
    scene.grant(ada, root, &["clerk"]).await.unwrap();
    assert!(scene.is_revoked(&without_permissions).await);

    let below = scene.offer(owner, school, &ada.email, "user", &["clerk"]).await;
    scene.withdraw(ada, root).await;
    assert!(scene.is_revoked(&below).await);
}

async fn a_demotion_ends_requests_and_undos(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, ada, root, school, .. } = &scene;
    let approver = fixture.member("approver@example.com", root, &["owner"]).await;
    let office = fixture.organisation(owner, "Office", root).await;
    fixture.grant(ada, office.parse().unwrap(), &["admin"]).await;
    scene.remove(ada, &office).await.unwrap();
    policy(fixture, root, |row| row.approval_required = true).await;
    let ask = async || {
        let offer = scene.offer(owner, school, &ada.email, "admin", &[]).await;
        accept(ada, &offer.id).await.unwrap().access_request_id
    };
    let rejected = ask().await;
    let reason_text = "Not now.".to_owned();
    let request = RejectAccessRequestRequest {
        id: rejected.clone(),
        reason: reason_text,
        ..Default::default()
    };
    approver.access_requests().reject_access_request(request).await.unwrap();
    let pending = ask().await;

    scene.set_roles(ada, &["user"]).await;

    let request = GetAccessRequestRequest { id: pending };
    let found = owner.access_requests().get_access_request(request).await.unwrap();
    assert_eq!(found.into_inner().access_request.unwrap().state(), AccessRequestState::Withdrawn);
    let request = ReopenAccessRequestRequest { id: rejected, ..Default::default() };
    let reopened = approver.access_requests().reopen_access_request(request).await;
    assert_eq!(reason(reopened), "NOTHING_TO_UNDO");
    assert_eq!(reason(scene.undo(ada, &office).await), "NOTHING_TO_UNDO");
}

async fn a_withdrawal_reaches_invitees_and_removed_members(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, ada, root, .. } = &scene;
    let bob = &fixture.person("bob@example.com");
    scene
        .create_role("clerk", &["organisations.read", "applications.grant", "members.remove"])
        .await;
    let clerk = &fixture.member("clerk@example.com", root, &["clerk"]).await;
    let offer = scene.offer(owner, root, &bob.email, "user", &["chief"]).await;
    assert_eq!(reason(scene.withdraw_as(clerk, bob, root).await), "PERMISSION_MISSING");
    scene.withdraw(bob, root).await;
    assert!(scene.is_revoked(&offer).await);

    let offer = scene.offer(owner, root, &bob.email, "user", &["chief"]).await;
    for (by, ends) in [(clerk, false), (owner, true)] {
        scene.remove_as(by, bob, root).await.unwrap();
        assert_eq!(scene.is_revoked(&offer).await, ends);
    }

    scene.grant(ada, root, &["chief"]).await.unwrap();
    scene.remove(ada, root).await.unwrap();
    scene.withdraw(ada, root).await;
    assert_eq!(fixture.history("applications.withdraw_access", &ada.id.to_string()).await, 1);
    scene.undo(ada, root).await.unwrap();
    assert_eq!(scene.access(ada, root).await, [""; 0]);
}

async fn a_withdrawal_outlasts_the_return_to_a_group(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, ada, school, .. } = &scene;
    let directory = fixture.directory().await;
    fixture.provision(ada, directory, true).await;
    let group = fixture.group(directory, "Teachers", &[ada.id]).await;
    let mapping = GroupMapping {
        directory_id: directory.to_string(),
        group_name: "Teachers".to_owned(),
        organisation_id: school.clone(),
        roles: texts(&["approver"]),
        ..Default::default()
    };
    create_mapping(&fixture.operator(), mapping, false).await.unwrap();
    fixture.follow_groups().await;
    for (meanwhile, expected) in [("nothing", &["chief"][..]), ("withdraw", &[]), ("remove", &[])] {
        scene.grant(ada, school, &["chief"]).await.unwrap();
        fixture.regroup(directory, &group, &[], &[ada.id]).await;
        match meanwhile {
            "withdraw" => scene.withdraw(ada, school).await,
            "remove" => scene.remove(ada, school).await.unwrap(),
            _ => {}
        }
        fixture.regroup(directory, &group, &[ada.id], &[]).await;
        assert_eq!(scene.access(ada, school).await, expected, "{meanwhile}");
    }

    let offer = scene.offer(owner, school, &ada.email, "approver", &["viewer"]).await;
    fixture.regroup(directory, &group, &[], &[ada.id]).await;
    assert!(!scene.is_revoked(&offer).await, "a loss that a group causes ends nothing");
    fixture.regroup(directory, &group, &[ada.id], &[]).await;
    scene.set_roles_at(ada, school, &["admin", "approver"]).await.unwrap();
    scene.set_roles_at(ada, school, &["approver"]).await.unwrap();
    assert!(scene.is_revoked(&offer).await, "a group's role makes up for no direct one");

    scene.set_roles_at(ada, school, &["user", "approver"]).await.unwrap();
    let plain = scene.offer(owner, school, &ada.email, "user", &["viewer"]).await;
    scene.set_roles_at(ada, school, &["approver"]).await.unwrap();
    assert!(!scene.is_revoked(&plain).await, "it does make up for `user`");
}

async fn a_withdrawal_holds_during_a_cancelled_booking(test_infra: TestInfra) {
    let mut scene = Scene::set(test_infra).await;
    let staff = &scene.fixture.platform_owner().await;
    scene.payroll = create_limited(staff).await;
    let Scene { ada, root, payroll, .. } = &scene;
    book(staff, payroll, root).await.unwrap();
    scene.grant(ada, root, &[]).await.unwrap();
    scene.remove(ada, root).await.unwrap();
    cancel(staff, payroll, root).await.unwrap();

    scene.withdraw(ada, root).await;

    book(staff, payroll, root).await.unwrap();
    scene.undo(ada, root).await.unwrap();
    assert_eq!(scene.access(ada, root).await, [""; 0]);
}

async fn a_withdrawal_wins_against_a_simultaneous_undo(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { ada, root, .. } = &scene;

    for _ in 0..testkit::size(3, 20) {
        scene.grant(ada, root, &["chief"]).await.unwrap();
        scene.remove(ada, root).await.unwrap();
        let (undone, ()) = tokio::join!(scene.undo(ada, root), scene.withdraw(ada, root));
        undone.unwrap();
        assert_eq!(scene.access(ada, root).await, [""; 0]);
    }
}

async fn a_withdrawal_spares_other_roles_below(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, ada, root, school, .. } = &scene;
    let office = fixture.organisation(owner, "Office", root).await;
    let library = fixture.organisation(owner, "Library", root).await;
    for place in [&office, &library] {
        fixture.grant(ada, place.parse().unwrap(), &["user"]).await;
    }
    let asked = scene.ask(ada, &library, "viewer").await;
    scene.grant(ada, root, &["chief"]).await.unwrap();
    scene.grant(ada, &office, &["viewer"]).await.unwrap();
    scene.remove(ada, &office).await.unwrap();
    let offered = scene.offer(owner, school, &ada.email, "user", &["viewer"]).await;

    scene.withdraw(ada, root).await;

    assert!(!scene.is_revoked(&offered).await);
    assert_eq!(scene.state_of(&asked).await, AccessRequestState::Pending);
    scene.undo(ada, &office).await.unwrap();
    assert_eq!(scene.access(ada, &office).await, ["viewer"]);
}

async fn a_removal_spares_other_undos_and_expired_invitations(test_infra: TestInfra) {
    let mut scene = Scene::set(test_infra).await;
    let expired = scene.offer(&scene.owner, &scene.school, &scene.ada.email, "user", &[]).await;
    scene.fixture.pass(Duration::days(3));
    expire(&scene.fixture.service).await.unwrap();
    scene.owner = scene.fixture.renew(&scene.owner);
    let Scene { fixture, owner, ada, root, .. } = &scene;
    let office = fixture.organisation(owner, "Office", root).await;
    fixture.grant(ada, office.parse().unwrap(), &["user"]).await;
    scene.grant(ada, &office, &["viewer"]).await.unwrap();
    for place in [&office, root] {
        scene.remove(ada, place).await.unwrap();
    }

    scene.undo(ada, &office).await.unwrap();
    assert_eq!(scene.access(ada, &office).await, ["viewer"]);
    assert_eq!(reason(renew(fixture, &expired).await), "INVITATION_SUPERSEDED");
    reissue(owner, &expired.id).await.unwrap();
}

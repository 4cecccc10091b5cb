use kernel::{Duration, Sealed};

use super::*;
use crate::invitations::tests::{get, policy, reissue, renew};

testkit::on_both_databases!(
    #[long_on_postgres]
    only_a_new_member_gets_them,
    #[long_on_postgres]
    the_inviter_needs_members_update_until_the_acceptance,
    nobody_invites_themselves_to_attributes,
    #[long_on_postgres]
    they_survive_a_correction_and_an_approval,
    #[long_on_postgres]
    an_orphan_with_attributes_is_counted_as_privileged,
);

async fn only_a_new_member_gets_them(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, ada, school, .. } = &scene;
    let maria = fixture.person("maria@example.com");
    let twenty = Vec::from_iter((0..20).map(|it| format!("k{it}=v"))).join(" ");
    for wrong in [twenty.as_str(), "institution=Delft", "platform.plan=gold"] {
        assert_eq!(violations(scene.invite(owner, &maria, wrong).await), ["invitation.attributes"]);
    }
    let id = scene.invite(owner, &maria, "room=7 desk=1").await.unwrap().id;
    set_invitation(owner, &id, "desk= floor=2").await.unwrap();
    let link_token =
        fixture.service.link_key.seal(Sealed { id: id.parse().unwrap(), generation: 1 });
    let shown = owner
        .invitations()
        .inspect_invitation_link(InspectInvitationLinkRequest { link_token })
        .await;
    assert_eq!(shown.unwrap().into_inner().invitation.unwrap().attributes, pairs(""));
    accept(&maria, &id).await.unwrap();
    assert_eq!(scene.attributes_of(&maria).await, pairs("floor=2 institution=Leiden room=7"));

    let promotion = invite_with(owner, school, &ada.email, |it| {
        it.roles = words("approver");
        it.institution = "Leiden".to_owned();
        it.attributes = pairs("room=7");
    });
    let promotion = promotion.await.unwrap();
    fixture.pass(Duration::seconds(1));
    set_member(owner, school, ada, "room=1").await.unwrap();
    // That is no decision about her rights, so it does not supersede the invitation.
    fixture.pass(fixture.service.link_lifetime);
    renew(fixture, &promotion).await.unwrap();
    let ada = &fixture.renew(ada);
    accept(ada, &promotion.id).await.unwrap();
    assert_eq!(get_member(ada, school, ada).await.membership.unwrap().attributes, pairs("room=1"));
}

/// Invites a person by an administrator, who then becomes a clerk.
async fn orphan(scene: &Scene, who: &Account) -> String {
    let admin = scene.fixture.member("admin@example.com", &scene.root, &["admin"]).await;
    let id = scene.invite(&admin, who, "room=7").await.unwrap().id;
    let demoted = Membership { roles: words("clerk"), ..Default::default() };
    let request = member_update(&scene.root, &admin, "roles", demoted);
    scene.owner.memberships().update_membership(request).await.unwrap();
    id
}

async fn take_over(by: &Account, at: &str, id: &str) -> i32 {
    let request = TakeOverInvitationsRequest {
        organisation_id: at.to_owned(),
        privileged_ids: vec![id.to_owned()],
        ..Default::default()
    };
    by.invitations().take_over_invitations(request).await.unwrap().into_inner().taken_over
}

/// Asserts that no call makes this person the inviter.
async fn assert_cannot_adopt(scene: &Scene, by: &Account, id: &str, expected: &str) {
    for change in ["", "room=8", "room="] {
        assert_eq!(reason(set_invitation(by, id, change).await), expected);
    }
    assert_eq!(reason(reissue(by, id).await), expected);
    assert_eq!(take_over(by, &scene.school, id).await, 0);
    let shown = by.invitations().get_invitation(GetInvitationRequest { id: id.to_owned() }).await;
    let shown = shown.unwrap().into_inner().invitation.unwrap();
    assert!(!shown.may_update && !shown.may_reissue);
}

async fn the_inviter_needs_members_update_until_the_acceptance(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let clerk = scene.clerk().await;
    let maria = scene.fixture.person("maria@example.com");
    assert_eq!(reason(scene.invite(&clerk, &maria, "room=7").await), "PERMISSION_MISSING");
    let id = scene.invite(&clerk, &maria, "").await.unwrap().id;
    assert_eq!(reason(set_invitation(&clerk, &id, "room=7").await), "PERMISSION_MISSING");
    accept(&maria, &id).await.unwrap();
    assert_eq!(scene.attributes_of(&maria).await, pairs("institution=Leiden"));

    let bob = scene.fixture.person("bob@example.com");
    let id = orphan(&scene, &bob).await;
    assert_eq!(reason(accept(&bob, &id).await), "INVITER_LOST_RIGHT");
    assert_cannot_adopt(&scene, &clerk, &id, "PERMISSION_MISSING").await;
    assert_eq!(take_over(&scene.owner, &scene.school, &id).await, 1);
    accept(&bob, &id).await.unwrap();
    assert_eq!(scene.attributes_of(&bob).await, pairs("institution=Leiden room=7"));
}

async fn nobody_invites_themselves_to_attributes(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let owner = &scene.owner;
    let clerk = scene.clerk().await;
    let id = scene.invite(&clerk, &clerk, "").await.unwrap().id;
    accept(&clerk, &id).await.unwrap();
    assert_eq!(scene.attributes_of(&clerk).await, pairs(""));

    let tom = scene.fixture.member("tom@example.com", &scene.root, &["clerk"]).await;
    let id = scene.invite(owner, &tom, "").await.unwrap().id;
    reissue(&tom, &id).await.unwrap();
    accept(&tom, &id).await.unwrap();
    assert_eq!(scene.attributes_of(&tom).await, pairs("institution=Leiden"), "he only resent it");

    assert_eq!(reason(scene.invite(owner, owner, "room=7").await), "OWN_ATTRIBUTES");
    let id = orphan(&scene, owner).await;
    assert_cannot_adopt(&scene, owner, &id, "OWN_ATTRIBUTES").await;
}

async fn they_survive_a_correction_and_an_approval(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, school, .. } = &scene;
    let approver = fixture.member("approver@example.com", school, &["approver"]).await;
    policy(fixture, school, |it| it.approval_required = true).await;
    let maria = fixture.person("maria@example.com");
    let wrong = scene.invite(owner, &fixture.person("mraia@example.com"), "room=7").await.unwrap();
    let correct = async |to: &Account| {
        let request = CorrectInvitationEmailRequest {
            id: wrong.id.clone(),
            email: to.email.clone(),
            ..Default::default()
        };
        owner.invitations().correct_invitation_email(request).await
    };
    assert_eq!(reason(correct(owner).await), "OWN_ATTRIBUTES");
    let corrected = correct(&maria).await.unwrap().into_inner().invitation.unwrap();
    assert_eq!(get(owner, &wrong.id).await.attributes, pairs(""));
    let id = accept(&maria, &corrected.id).await.unwrap().access_request_id;
    let request = ApproveAccessRequestRequest { id, ..Default::default() };
    approver.access_requests().approve_access_request(request).await.unwrap();
    assert_eq!(scene.attributes_of(&maria).await, pairs("institution=Leiden room=7"));
}

async fn an_orphan_with_attributes_is_counted_as_privileged(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, school, .. } = &scene;
    scene.clerk().await;
    let id = orphan(&scene, &fixture.person("bob@example.com")).await;
    // The first address of the same inviter stays acceptable.
    fixture.invite(&fixture.person("admin@example.com"), school, "abe@example.com").await;
    let request =
        CountOrphanedInvitationsRequest { organisation_id: school.clone(), ..Default::default() };
    let counted =
        owner.invitations().count_orphaned_invitations(request).await.unwrap().into_inner();
    assert_eq!((counted.count, counted.privileged_count), (1, 1));
    assert_eq!(reason(set_invitation(owner, &id, "").await), "INVITER_LOST_RIGHT");
}

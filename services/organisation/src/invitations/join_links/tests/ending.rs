//! What ends or pauses a link, and what becomes of its invitations.

use api::organisation::v1::*;
use kernel::Duration;
use sea_orm::EntityTrait as _;
use testkit::TestInfra;

use super::{Scene, create, get, revoke};
use crate::{
    AfterRestore,
    data_care::retention,
    entity::{invitation, join_link},
    invitations::tests::{accept, policy, reissue, renew},
    shared_rules::consequences::erasure::erase_user,
    testing::reason,
};

testkit::on_both_databases!(
    the_creators_rights_count_at_each_use_and_nobody_takes_the_link_over,
    a_revoked_link_renews_nothing_and_can_revoke_its_invitations,
    archiving_and_moving_end_a_link_and_a_suspension_pauses_it,
    a_restore_and_an_erasure_end_a_link,
    only_an_approval_takes_a_use_and_revoking_withdraws_the_requests,
    a_link_does_not_offer_the_next_role_with_its_key,
);

async fn the_creators_rights_count_at_each_use_and_nobody_takes_the_link_over(
    test_infra: TestInfra,
) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, teacher, school, .. } = &scene;
    let link = scene.link().await;
    let invited = scene.invited(&link, "ada@school.example").await;
    scene.set_roles(teacher, school, &["user"]).await;
    let request = TakeOverInvitationsRequest {
        organisation_id: school.clone(),
        privileged_ids: vec![invited.id],
        ..Default::default()
    };
    let taken = owner.invitations().take_over_invitations(request).await.unwrap();
    assert_eq!(taken.into_inner().taken_over, 1);
    assert_eq!(scene.enter(&link, "bob@school.example").await, "JOIN_LINK_PAUSED");
    assert_eq!(scene.get(&link).await.obstacle, "INVITER_LOST_RIGHT");

    // Back in the role, the teacher revokes only the invitations that are still theirs.
    scene.set_roles(teacher, school, &["teacher"]).await;
    scene.invited(&link, "bob@school.example").await;
    assert_eq!(revoke(teacher, &link, true).await.unwrap().pending_count, 1);
    assert!(scene.pending("ada@school.example").await.is_some());

    let program = fixture.account("program", "");
    fixture.grant(&program, school.parse().unwrap(), &["admin"]).await;
    let request = CreateJoinLinkRequest { application_id: String::new(), ..scene.request() };
    assert_eq!(reason(create(&program, request.clone()).await), "ROLE_NOT_INVITABLE");
    let link =
        create(&program, CreateJoinLinkRequest { roles: Vec::new(), ..request }).await.unwrap();
    scene.invited(&link, "eve@school.example").await;
    let change =
        fixture.service.begin_as_usher(kernel::AuditAction::ServiceAccountsDisable).await.unwrap();
    let stopped = crate::foundation::facts::Kind::AccountStopped.about(program.id, change.now);
    crate::foundation::facts::write_unlocked(&change, &[stopped]).await.unwrap();
    change.commit_as_usher().await.unwrap();
    assert_eq!(scene.enter(&link, "ray@school.example").await, "JOIN_LINK_PAUSED");
}

async fn a_revoked_link_renews_nothing_and_can_revoke_its_invitations(test_infra: TestInfra) {
    let mut scene = Scene::set(test_infra).await;
    let link = scene.link().await;
    let expired = scene.invited(&link, "expired@school.example").await;
    scene.pass(Duration::days(1)).await;
    let Scene { fixture, owner, teacher, .. } = &scene;
    let early = scene.invited(&link, "early@school.example").await;
    let late = scene.invited(&link, "late@school.example").await;
    assert!(late.may_reissue);

    let revoked = revoke(teacher, &link, false).await.unwrap();
    assert_eq!((revoked.state(), &*revoked.url), (JoinLinkState::Revoked, ""));
    assert_eq!(scene.enter(&link, "ada@school.example").await, "JOIN_LINK_ENDED");
    assert_eq!(reason(renew(fixture, &expired).await), "JOIN_LINK_ENDED");
    assert_eq!(reason(reissue(owner, &late.id).await), "JOIN_LINK_ENDED");
    assert!(!scene.pending(&late.email).await.unwrap().may_reissue);
    accept(&fixture.person(&early.email), &early.id).await.unwrap();

    let JoinLink { accepted_count, pending_count, .. } =
        revoke(teacher, &link, true).await.unwrap();
    assert_eq!([accepted_count, pending_count], [1, 0]);
    assert_eq!(fixture.history("join_links.revoke", &link.id).await, 1);
}

async fn only_an_approval_takes_a_use_and_revoking_withdraws_the_requests(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, teacher, school, .. } = &scene;
    policy(fixture, school, |row| row.approval_required = true).await;
    let link = scene.link().await;
    let mut requests = Vec::new();
    for email in ["eve@school.example", "mallory@school.example"] {
        let invited = scene.invited(&link, email).await;
        requests.push(accept(&fixture.person(email), &invited.id).await.unwrap().access_request_id);
    }
    let rejection = RejectAccessRequestRequest {
        id: requests[0].clone(),
        reason: "Unknown".to_owned(),
        ..Default::default()
    };
    owner.access_requests().reject_access_request(rejection).await.unwrap();
    let JoinLink { accepted_count, awaiting_approval_count, .. } = scene.get(&link).await;
    assert_eq!([accepted_count, awaiting_approval_count], [1, 1]);

    assert_eq!(revoke(teacher, &link, true).await.unwrap().accepted_count, 0);
    let request = GetAccessRequestRequest { id: requests[1].clone() };
    let found = owner.access_requests().get_access_request(request).await.unwrap();
    let found = found.into_inner().access_request.unwrap();
    assert_eq!((found.state(), &found.join_link_id), (AccessRequestState::Withdrawn, &link.id));
}

async fn a_link_does_not_offer_the_next_role_with_its_key(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { owner, root, .. } = &scene;
    let link = scene.link().await;
    let request = CreateJoinLinkRequest { roles: Vec::new(), ..scene.request() };
    let other = create(owner, request).await.unwrap();
    let request = ListRolesRequest { organisation_id: root.clone(), ..Default::default() };
    let roles = owner.roles().list_roles(request).await.unwrap().into_inner().roles;
    let id = roles.into_iter().find(|role| role.key == "pupil").unwrap().id;
    owner.roles().delete_role(DeleteRoleRequest { id, ..Default::default() }).await.unwrap();
    assert_eq!(scene.get(&link).await.state(), JoinLinkState::Revoked);
    assert_eq!(scene.get(&other).await.state(), JoinLinkState::Active);
}

async fn archiving_and_moving_end_a_link_and_a_suspension_pauses_it(test_infra: TestInfra) {
    let mut test_infra = test_infra;
    std::sync::Arc::make_mut(&mut test_infra.infra.settings).organisation_depth = 3;
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, teacher, root, school, .. } = &scene;
    let link = scene.link().await;
    let mut staff = fixture.platform_owner().await.organisations();
    let suspension = SuspendOrganisationRequest { id: root.clone(), ..Default::default() };
    staff.suspend_organisation(suspension).await.unwrap();
    assert_eq!(scene.enter(&link, "ada@school.example").await, "JOIN_LINK_PAUSED");
    assert_eq!(get(teacher, &link).await.unwrap().obstacle, "ORGANISATION_SUSPENDED");
    staff
        .resume_organisation(ResumeOrganisationRequest { id: root.clone(), ..Default::default() })
        .await
        .unwrap();
    scene.invited(&link, "ada@school.example").await;

    staff
        .archive_organisation(ArchiveOrganisationRequest { id: root.clone(), ..Default::default() })
        .await
        .unwrap();
    staff
        .restore_organisation(RestoreOrganisationRequest { id: root.clone(), ..Default::default() })
        .await
        .unwrap();
    assert_eq!(scene.enter(&link, "bob@school.example").await, "JOIN_LINK_ENDED");

    let link = scene.link().await;
    let of_root = CreateJoinLinkRequest { organisation_id: root.clone(), ..scene.request() };
    let of_root = create(owner, of_root).await.unwrap();
    let new_parent_id = fixture.organisation(owner, "region", root).await;
    let preview = PreviewOrganisationMoveRequest {
        id: school.clone(),
        new_parent_id: new_parent_id.clone(),
        ..Default::default()
    };
    let etag = staff.preview_organisation_move(preview).await.unwrap().into_inner().etag;
    let request =
        MoveOrganisationRequest { id: school.clone(), new_parent_id, etag, ..Default::default() };
    staff.move_organisation(request).await.unwrap();
    assert_eq!(scene.enter(&link, "bob@school.example").await, "JOIN_LINK_ENDED");
    assert_eq!(scene.get(&of_root).await.state(), JoinLinkState::Active);
}

async fn a_restore_and_an_erasure_end_a_link(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, teacher, .. } = &scene;
    let link = scene.link().await;
    AfterRestore::open(&fixture.test_infra.infra).await.unwrap().finish(None).await.unwrap();
    assert_eq!(scene.enter(&link, "ada@school.example").await, "JOIN_LINK_ENDED");

    let link = scene.link().await;
    let of_owner = create(owner, scene.request()).await.unwrap();
    let tx = fixture.service.database.begin().await.unwrap();
    erase_user(&tx, teacher.id, fixture.now()).await.unwrap();
    tx.commit().await.unwrap();
    assert_eq!(reason(get(owner, &link).await), "JOIN_LINK_NOT_FOUND");
    assert_eq!(scene.enter(&link, "ada@school.example").await, "JOIN_LINK_ENDED");
    scene.invited(&of_owner, "ada@school.example").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn retention_frees_no_use_and_prunes_a_link_after_its_expiry() {
    let mut test_infra = TestInfra::sqlite().await;
    std::sync::Arc::make_mut(&mut test_infra.infra.settings).invitation_retention =
        Some(Duration::days(1));
    let mut scene = Scene::set(test_infra).await;
    let link = scene.link().await;
    scene.join(&link, "ada@school.example").await;
    scene.pass(Duration::days(7)).await;
    retention::prune(&scene.fixture.service).await.unwrap();
    let expired = scene.get(&link).await;
    assert_eq!((expired.state(), expired.accepted_count), (JoinLinkState::Expired, 1));
    assert_eq!(scene.enter(&link, "bob@school.example").await, "JOIN_LINK_ENDED");

    scene.pass(Duration::days(31)).await;
    retention::prune(&scene.fixture.service).await.unwrap();
    let database = scene.fixture.service.database.read();
    assert_eq!(join_link::Entity::find().all(database).await.unwrap(), []);
    assert_eq!(invitation::Entity::find().all(database).await.unwrap(), []);
}

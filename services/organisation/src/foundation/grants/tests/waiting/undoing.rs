//! An undo returns nothing that a later decision has taken away, or has given another meaning.

use api::organisation::v1::*;
use testkit::TestInfra;

use super::{Scene, dates::end_after};
use crate::testing::reason;

testkit::on_both_databases!(
    a_demotion_ends_the_undo_of_all_moves_in_its_root,
    a_suspension_or_a_last_day_ends_the_undo_of_the_moves_there,
    a_removal_from_all_ends_the_undo_of_a_move,
    an_undo_does_not_give_the_next_role_with_a_key,
);

async fn a_demotion_ends_the_undo_of_all_moves_in_its_root(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, root, school, .. } = &scene;
    let office = fixture.organisation(owner, "Office", root).await;
    let library = fixture.organisation(owner, "Library", root).await;
    let bob = fixture.member("bob@example.com", school, &["admin"]).await;
    let (stranger, other_root) = fixture.root("Other").await;
    fixture.grant(&bob, other_root.parse().unwrap(), &["admin"]).await;
    scene.remove_as(&stranger, &bob, &other_root).await.unwrap();
    scene.move_member(&bob, school, &office).await;
    scene.move_member(&bob, &office, &library).await;

    scene.set_roles_at(&bob, &library, &["user"]).await.unwrap();

    for former in [school, &office] {
        assert_eq!(reason(scene.undo(&bob, former).await), "NOTHING_TO_UNDO");
    }
    let request = RestoreMembershipRequest {
        organisation_id: other_root,
        user_id: bob.id.to_string(),
        ..Default::default()
    };
    stranger.memberships().restore_membership(request).await.unwrap();
}

async fn a_suspension_or_a_last_day_ends_the_undo_of_the_moves_there(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, root, school, .. } = &scene;
    let office = fixture.organisation(owner, "Office", root).await;
    let library = fixture.organisation(owner, "Library", root).await;
    let bob = fixture.member("bob@example.com", school, &["user"]).await;
    let eve = fixture.member("eve@example.com", school, &["user"]).await;
    let tom = fixture.member("tom@example.com", school, &["user"]).await;
    for member in [&bob, &eve, &tom] {
        scene.move_member(member, school, &office).await;
        scene.move_member(member, &office, &library).await;
    }

    let request = SuspendMembershipRequest {
        organisation_id: library.clone(),
        user_id: bob.id.to_string(),
        ..Default::default()
    };
    owner.memberships().suspend_membership(request).await.unwrap();
    end_after(&scene, &eve, &library, 60).await;
    scene.remove(&tom, &library).await.unwrap();

    for former in [school, &office] {
        assert_eq!(reason(scene.undo(&bob, former).await), "NOTHING_TO_UNDO");
        assert_eq!(reason(scene.undo(&eve, former).await), "NOTHING_TO_UNDO");
        scene.undo(&tom, former).await.unwrap();
    }
}

async fn a_removal_from_all_ends_the_undo_of_a_move(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, root, school, .. } = &scene;
    let office = fixture.organisation(owner, "Office", root).await;
    let bob = fixture.member("bob@example.com", school, &["admin"]).await;
    scene.move_member(&bob, school, &office).await;
    let request = RemoveMembershipRequest {
        organisation_id: root.clone(),
        user_id: bob.id.to_string(),
        recursive: true,
        ..Default::default()
    };
    for _repetition in 0..2 {
        owner.memberships().remove_membership(request.clone()).await.unwrap();
    }
    assert_eq!(reason(scene.undo(&bob, school).await), "NOTHING_TO_UNDO");
    scene.undo(&bob, &office).await.unwrap();
}

async fn an_undo_does_not_give_the_next_role_with_a_key(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, ada, root, school, .. } = &scene;
    let id = scene.create_role("head", &["organisations.read"]).await;
    let bob = fixture.member("bob@example.com", school, &["head"]).await;
    scene.remove(&bob, school).await.unwrap();
    scene.remove(ada, root).await.unwrap();
    owner.roles().delete_role(DeleteRoleRequest { id, ..Default::default() }).await.unwrap();
    scene.create_role("head", &["organisations.read", "members.read"]).await;
    assert_eq!(reason(scene.undo(&bob, school).await), "NOTHING_TO_UNDO");
    scene.undo(ada, root).await.unwrap();
}

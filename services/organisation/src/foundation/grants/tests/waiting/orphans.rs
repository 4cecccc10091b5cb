//! An edit or a take-over revives only those privileged parts of an orphan that the caller has chosen.

use api::organisation::v1::*;
use sea_orm::ConnectionTrait as _;
use testkit::TestInfra;

use super::{Scene, mask, texts};
use crate::{
    entity::role,
    invitations::tests::{get, invite, invite_with, reissue, update},
    testing::metadata,
};

testkit::on_both_databases!(
    #[long_on_postgres]
    an_edit_must_name_every_privileged_part,
    a_default_role_that_the_inviter_has_shaped_is_privileged,
);

async fn an_edit_must_name_every_privileged_part(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { owner, ada, root, payroll, .. } = &scene;
    let offer = |offer: &mut Invitation| {
        offer.roles = texts(&["admin"]);
        offer.application_id.clone_from(payroll);
        offer.application_roles = texts(&["chief"]);
        offer.attributes.insert("grade".to_owned(), "9".to_owned());
    };
    let orphan = invite_with(ada, root, "private@example.com", offer).await.unwrap();
    scene.set_roles(ada, &["user"]).await;

    let all = ["roles", "application_roles", "attributes"];
    let lowered = Invitation { roles: texts(&["user"]), ..orphan.clone() };
    for (wanted, paths) in [
        (lowered, &all[..1]),
        (orphan.clone(), &all[..2]),
        (orphan.clone(), &all[1..]),
        (orphan.clone(), &["roles", "attributes"]),
        (Invitation { attributes: Default::default(), ..orphan.clone() }, &all),
    ] {
        let cause = metadata(update(owner, wanted, paths).await, "cause");
        assert_eq!(cause.as_deref(), Some("PRIVILEGED_ORPHAN"), "{paths:?}");
    }
    assert!(update(owner, orphan, &all).await.unwrap().acceptable);
}

async fn a_default_role_that_the_inviter_has_shaped_is_privileged(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, ada, root, school, payroll } = &scene;
    let database = fixture.service.database.write();
    let bob = &fixture.member("bob@example.com", root, &["admin"]).await;
    let eve = &fixture.member("eve@example.com", root, &["admin"]).await;
    let joe = &fixture.member("joe@example.com", root, &["admin"]).await;

    let as_chief = Application { default_role: "chief".to_owned(), ..Default::default() };
    scene.change_application(ada, as_chief, &["default_role"]).await.unwrap();
    let chief = role::of_application(payroll.parse().unwrap()).all(database).await.unwrap();
    let id = chief.iter().find(|role| role.key == "chief").unwrap().id.to_string();
    let role = Some(Role { id, permissions: texts(&["salaries.write"]), ..Default::default() });
    let request =
        UpdateRoleRequest { role, update_mask: mask(&["permissions"]), ..Default::default() };
    bob.roles().update_role(request).await.unwrap();
    scene.create_role("reader", &["organisations.read", "members.read"]).await;
    let policy = InvitationPolicy { default_role: "reader".to_owned(), ..Default::default() };
    let organisation =
        Organisation { id: school.clone(), invitation_policy: Some(policy), ..Default::default() };
    let request = UpdateOrganisationRequest {
        organisation: Some(organisation),
        update_mask: mask(&["invitation_policy.default_role"]),
        ..Default::default()
    };
    eve.organisations().update_organisation(request).await.unwrap();
    let shaped = [
        scene.offer(ada, root, "1@example.com", "user", &[]).await,
        scene.offer(bob, root, "2@example.com", "user", &[]).await,
        invite(eve, school, "3@example.com", &[]).await.unwrap(),
    ];
    let ordinary = scene.offer(joe, school, "4@example.com", "reader", &[]).await;
    for inviter in [ada, bob, eve, joe] {
        scene.set_roles(inviter, &["user"]).await;
    }

    // First only the facts tell, and then only the audit records, as after a change by release 0.5.0.
    let hide_records = "UPDATE audit_records SET refusal = 'hidden' WHERE refusal = ''";
    let hide_facts =
        "UPDATE audit_records SET refusal = '' WHERE refusal = 'hidden'; DELETE FROM facts";
    for (sql, taken_over) in [(hide_records, 1), (hide_facts, 0)] {
        database.execute_unprepared(sql).await.unwrap();
        let request = TakeOverInvitationsRequest {
            organisation_id: root.clone(),
            recursive: true,
            ..Default::default()
        };
        let taken = owner.invitations().take_over_invitations(request).await.unwrap().into_inner();
        assert_eq!((taken.taken_over, taken.skipped), (taken_over, 3));
    }
    assert!(get(owner, &ordinary.id).await.acceptable);
    let emptied = update(owner, shaped[0].clone(), &["roles", "application_roles"]).await;
    assert!(metadata(emptied, "cause").is_some(), "an empty list names no role");
    assert!(reissue(owner, &shaped[0].id).await.unwrap().acceptable);
}

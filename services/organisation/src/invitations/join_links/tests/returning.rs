//! A link brings no account back.

use api::organisation::v1::*;
use kernel::{Duration, Uuid};
use sea_orm::EntityTrait as _;
use testkit::TestInfra;

use super::Scene;
use crate::{
    applications::tests::{add_role, grant},
    entity::fact,
    invitations::tests::{accept, invite, invite_with, membership_of, reissue, update},
    testing::{Account, reason},
};

testkit::on_both_databases!(
    a_removed_or_suspended_account_needs_a_personal_invitation,
    an_expired_membership_does_not_return,
    a_lost_role_does_not_return,
    an_edit_does_not_add_a_lost_role,
);

impl Scene {
    pub(super) async fn remove(&self, who: &Account, organisation: &str) {
        let request = RemoveMembershipRequest {
            organisation_id: organisation.to_owned(),
            user_id: who.id.to_string(),
            ..Default::default()
        };
        self.owner.memberships().remove_membership(request).await.unwrap();
    }
}

async fn a_removed_or_suspended_account_needs_a_personal_invitation(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, root, school, .. } = &scene;
    let removed = scene.join(&scene.link().await, "removed@school.example").await;
    scene.remove(&removed, school).await;
    let above = fixture.member("above@school.example", root, &["user"]).await;
    scene.remove(&above, root).await;
    let suspended = fixture.member("suspended@school.example", root, &["user"]).await;
    let request = SuspendMembershipRequest {
        organisation_id: root.clone(),
        user_id: suspended.id.to_string(),
        ..Default::default()
    };
    owner.memberships().suspend_membership(request.clone()).await.unwrap();
    let resumed = fixture.member("resumed@school.example", root, &["user"]).await;
    let request = SuspendMembershipRequest { user_id: resumed.id.to_string(), ..request };
    owner.memberships().suspend_membership(request).await.unwrap();
    let request = ResumeMembershipRequest {
        organisation_id: root.clone(),
        user_id: resumed.id.to_string(),
        ..Default::default()
    };
    owner.memberships().resume_membership(request).await.unwrap();
    let other_school = fixture.organisation(owner, "other", root).await;
    let beside = fixture.member("beside@school.example", &other_school, &["user"]).await;
    scene.remove(&beside, &other_school).await;
    let from_all = fixture.member("all@school.example", &other_school, &["user"]).await;
    let request = RemoveMembershipRequest {
        organisation_id: root.clone(),
        user_id: from_all.id.to_string(),
        recursive: true,
        ..Default::default()
    };
    owner.memberships().remove_membership(request).await.unwrap();

    // A suspension counts even without its fact.
    let key = (suspended.id, root.parse::<Uuid>().unwrap(), "member_excluded".to_owned());
    let deleted = fact::Entity::delete_by_id(key).exec(fixture.service.database.write()).await;
    assert_eq!(deleted.unwrap().rows_affected, 1);

    // The link is newer than all these decisions.
    let link = scene.link().await;
    for person in [&removed, &above, &suspended, &resumed, &from_all] {
        scene.is_ignored(&link, &person.email).await;
    }
    scene.join(&link, &beside.email).await;

    // The personal invitation gives no access to the application, and the link does not add it.
    let personal = invite(owner, school, &removed.email, &["pupil"]).await.unwrap();
    accept(&removed, &personal.id).await.unwrap();
    scene.is_ignored(&link, &removed.email).await;
}

async fn an_expired_membership_does_not_return(test_infra: TestInfra) {
    let mut scene = Scene::set(test_infra).await;
    let link = scene.link().await;
    let guest = scene.fixture.person("guest@school.example");
    let end = Some(api::timestamp(scene.fixture.now() + Duration::hours(1)));
    let for_an_hour = |offer: &mut Invitation| offer.membership_expires_at = end;
    let personal =
        invite_with(&scene.owner, &scene.school, &guest.email, for_an_hour).await.unwrap();
    accept(&guest, &personal.id).await.unwrap();
    let early = scene.invited(&link, &guest.email).await;

    scene.pass(Duration::hours(2)).await;
    let guest = scene.fixture.renew(&guest);
    assert_eq!(reason(accept(&guest, &early.id).await), "INVITATION_SUPERSEDED");
    assert_eq!(reason(reissue(&scene.owner, &early.id).await), "INVITATION_SUPERSEDED");
    scene.fixture.sweep_memberships().await;
    assert_eq!(reason(accept(&guest, &early.id).await), "INVITATION_SUPERSEDED");
    assert_eq!(membership_of(&scene.fixture, &guest, &scene.school).await, None);
}

async fn a_lost_role_does_not_return(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, root, school, application, .. } = &scene;
    let first = scene.link().await;
    let demoted = scene.join(&first, "demoted@school.example").await;
    scene.set_roles(&demoted, school, &["user"]).await;
    let above = fixture.member("above@school.example", root, &["pupil"]).await;
    scene.set_roles(&above, root, &["user"]).await;
    let withdrawn = scene.join(&first, "withdrawn@school.example").await;
    let request = WithdrawApplicationAccessRequest {
        application_id: application.clone(),
        organisation_id: school.clone(),
        user_id: withdrawn.id.to_string(),
        ..Default::default()
    };
    owner.applications().withdraw_application_access(request).await.unwrap();
    let reduced = fixture.member("reduced@school.example", root, &["user"]).await;
    add_role(fixture, application, "guest", true).await;
    for role in ["user", "guest"] {
        let request = grant(application, root, &reduced, &[role]);
        owner.applications().grant_application_access(request).await.unwrap();
    }
    let promoted = fixture.member("promoted@school.example", school, &["user"]).await;
    scene.set_roles(&promoted, school, &["teacher"]).await;
    let forgiven = fixture.member("forgiven@school.example", root, &["pupil"]).await;
    for role in ["user", "pupil"] {
        scene.set_roles(&forgiven, root, &[role]).await;
    }

    let link = scene.link().await;
    for person in [&demoted, &above, &withdrawn, &reduced] {
        scene.is_ignored(&link, &person.email).await;
    }
    scene.join(&link, &promoted.email).await;
    scene.join(&link, &forgiven.email).await;

    // Earlier releases have only the audit record of a lost role. This one keeps a fact when that is pruned.
    let key = (demoted.id, school.parse::<Uuid>().unwrap(), "role_lost:pupil".to_owned());
    let deleted = fact::Entity::delete_by_id(key).exec(fixture.service.database.write()).await;
    assert_eq!(deleted.unwrap().rows_affected, 1);
    scene.is_ignored(&link, &demoted.email).await;
    // The record of `pupil` says nothing about a role whose key is a part of that.
    let database = fixture.service.database.read();
    let member = (demoted.id, school.parse().unwrap());
    assert!(!crate::foundation::facts::has_lost_role(database, member, "pup").await.unwrap());
}

async fn an_edit_does_not_add_a_lost_role(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, root, .. } = &scene;
    let ada = fixture.member("ada@school.example", root, &["teacher", "user"]).await;
    let request = CreateRoleRequest {
        organisation_id: root.clone(),
        key: "guest".to_owned(),
        display_name: "Guest".to_owned(),
        ..Default::default()
    };
    owner.roles().create_role(request).await.unwrap();
    scene.set_roles(&ada, root, &["guest"]).await;
    scene.set_roles(&ada, root, &["user"]).await;
    let invited = scene.invited(&scene.link().await, &ada.email).await;
    let edited = Invitation { roles: vec!["guest".to_owned()], ..invited.clone() };
    assert_eq!(reason(update(owner, edited, &["roles"]).await), "INVITATION_SUPERSEDED");
}

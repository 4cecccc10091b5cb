//! A link remembers mailboxes, and overrules no decision about them.

use std::sync::Arc;

use api::{identity::v1::UserStatus, organisation::v1::*};
use kernel::{Duration, Sealed, Uuid};
use prost_types::FieldMask;
use sea_orm::EntityTrait as _;
use testkit::TestInfra;

use super::{Scene, create};
use crate::{
    Organisations,
    data_care::copies::users::{Trigger, follow},
    entity::{fact, former_mailbox},
    foundation::facts,
    invitations::tests::{accept, get, invite, membership_of, policy, reissue},
    testing::{Account, reason},
};

testkit::on_both_databases!(
    another_account_of_an_excluded_mailbox_stays_out,
    a_loss_below_counts_and_a_move_does_not,
    a_revocation_counts_for_older_links,
    a_mailbox_is_remembered_after_a_rotation_of_the_key,
    a_personal_invitation_replaces_one_from_a_link,
    a_link_admits_nobody_who_can_read_it,
    a_link_takes_the_earliest_last_day_above,
    a_later_last_day_or_loss_counts_at_acceptance_and_approval,
);

impl Scene {
    async fn suspend(&self, who: &Account, organisation: &str) {
        let request = SuspendMembershipRequest {
            organisation_id: organisation.to_owned(),
            user_id: who.id.to_string(),
            ..Default::default()
        };
        self.owner.memberships().suspend_membership(request).await.unwrap();
    }

    async fn end_after(&self, who: &Account, organisation: &str, days: i64) -> Membership {
        let membership = Membership {
            organisation_id: organisation.to_owned(),
            user_id: who.id.to_string(),
            expires_at: Some(api::timestamp(self.fixture.now() + Duration::days(days))),
            ..Default::default()
        };
        let request = UpdateMembershipRequest {
            membership: Some(membership),
            update_mask: Some(FieldMask { paths: vec!["expires_at".to_owned()] }),
            ..Default::default()
        };
        let updated = self.owner.memberships().update_membership(request).await.unwrap();
        updated.into_inner().membership.unwrap()
    }
}

async fn another_account_of_an_excluded_mailbox_stays_out(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, school, .. } = &scene;
    let first = scene.link().await;
    let refresh = async |who: &Account| {
        follow(&fixture.service, who.id, Trigger::Refresh).await.unwrap();
    };
    let early = fixture.member("early@school.example", school, &["pupil"]).await;
    let harmless = scene.join(&first, "harmless@school.example").await;
    for (who, private) in [(&early, "early@home.example"), (&harmless, "harmless@home.example")] {
        fixture.change_address(who, private);
        refresh(who).await;
    }
    // This one has left the mailbox before he accepts.
    let quick = fixture.person("quick@school.example");
    let invited = scene.invited(&first, &quick.email).await;
    fixture.change_address(&quick, "quick@home.example");
    refresh(&quick).await;
    let link_token =
        fixture.service.link_key.seal(Sealed { id: invited.id.parse().unwrap(), generation: 1 });
    let request = AcceptInvitationRequest { id: invited.id, link_token, ..Default::default() };
    quick.invitations().accept_invitation(request).await.unwrap();
    let tagged = scene.join(&first, "tagged+1@school.example").await;
    let renamed = fixture.member("renamed@school.example", school, &["pupil"]).await;
    let erased = fixture.member("erased@school.example", school, &["pupil"]).await;
    for who in [&early, &quick, &tagged, &renamed, &erased] {
        scene.suspend(who, school).await;
    }
    fixture.change_address(&renamed, "renamed@home.example");
    refresh(&renamed).await;
    fixture.set_account_status(&erased, UserStatus::Disposed);
    fixture.delete_account(&erased);
    refresh(&erased).await;
    fixture.remove_account(&erased.email);

    let link = scene.link().await;
    for name in
        ["early", "quick", "tagged", "tagged+2", "renamed", "renamed+2", "erased", "erased+2"]
    {
        scene.is_ignored(&link, &format!("{name}@school.example")).await;
    }
    for name in ["harmless", "tag", "tagged2"] {
        scene.invited(&link, &format!("{name}@school.example")).await;
    }
}

async fn a_loss_below_counts_and_a_move_does_not(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, root, school, .. } = &scene;
    let office = fixture.organisation(owner, "office", root).await;
    let member =
        async |name| fixture.member(&format!("{name}@school.example"), school, &["user"]).await;
    let leaver = member("leaver").await;
    scene.remove(&leaver, school).await;
    let moved = member("moved").await;
    let moved_earlier = member("moved.earlier").await;
    let moved_leaver = member("moved.leaver").await;
    let suspended = member("suspended").await;
    scene.suspend(&suspended, school).await;
    for who in [&moved, &moved_earlier, &moved_leaver, &suspended] {
        let request = MoveMembershipRequest {
            organisation_id: school.clone(),
            user_id: who.id.to_string(),
            new_organisation_id: office.clone(),
            ..Default::default()
        };
        owner.memberships().move_membership(request).await.unwrap();
    }
    // 0.6.0 has only the audit record of a move.
    let key = (moved_earlier.id, school.parse::<Uuid>().unwrap(), "member_moved".to_owned());
    let deleted = fact::Entity::delete_by_id(key).exec(fixture.service.database.write()).await;
    assert_eq!(deleted.unwrap().rows_affected, 1);
    scene.remove(&moved_leaver, &office).await;
    scene.is_ignored(&scene.link().await, &suspended.email).await;

    facts::tests::prune_all(fixture).await;
    let scene = Scene { school: root.clone(), ..scene };
    let of_trust = create(&scene.owner, scene.request()).await.unwrap();
    for who in [&leaver, &moved_leaver, &suspended] {
        scene.is_ignored(&of_trust, &who.email).await;
    }
    for who in [&moved, &moved_earlier] {
        scene.join(&of_trust, &who.email).await;
    }
}

async fn a_revocation_counts_for_older_links(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let older = scene.link().await;
    let id =
        invite(&scene.owner, &scene.school, "ada@school.example", &["pupil"]).await.unwrap().id;
    let request = RevokeInvitationRequest { id, ..Default::default() };
    scene.owner.invitations().revoke_invitation(request).await.unwrap();
    for email in ["ada@school.example", "ada+2@school.example"] {
        scene.is_ignored(&older, email).await;
    }

    // The end of a link says nothing about its visitors.
    let newer = scene.link().await;
    for email in ["ada@school.example", "bob@school.example"] {
        scene.invited(&newer, email).await;
    }
    super::revoke(&scene.owner, &newer, true).await.unwrap();
    scene.join(&older, "bob@school.example").await;
}

async fn a_mailbox_is_remembered_after_a_rotation_of_the_key(test_infra: TestInfra) {
    let mut infra = test_infra.infra.clone();
    let scene = Scene::set(test_infra).await;
    let database = &scene.fixture.service.database;
    let id = scene.teacher.id;
    let key = &scene.fixture.service.mailbox_key;
    let school = scene.school.parse().unwrap();
    former_mailbox::remember(database.write(), key, "ada@school.example", id, [school])
        .await
        .unwrap();

    let earlier = infra.settings.secret_key.clone();
    for earlier_keys in [vec![earlier], Vec::new()] {
        let settings = Arc::make_mut(&mut infra.settings);
        settings.secret_key = "the next secret key, which is long enough".into();
        settings.earlier_secret_keys = earlier_keys;
        let key = Organisations::new(&infra, database.clone()).await.unwrap().mailbox_key;
        let found = former_mailbox::find_accounts(database.read(), &key, "ada+2@school.example");
        assert_eq!(found.await.unwrap(), [id].into());
    }
}

async fn a_personal_invitation_replaces_one_from_a_link(test_infra: TestInfra) {
    let mut scene = Scene::set(test_infra).await;
    let link = scene.link().await;
    let expired =
        invite(&scene.owner, &scene.school, "bob@school.example", &["user"]).await.unwrap();
    scene.pass(Duration::days(3)).await;
    let Scene { owner, school, .. } = &scene;
    let mut typed = Vec::new();
    for name in ["ada", "bob", "eve"] {
        typed.push(scene.invited(&link, &format!("{name}@school.example")).await);
    }
    assert_eq!(scene.invited(&link, "ada@school.example").await.id, typed[0].id);

    let personal = invite(owner, school, "ada@school.example", &["teacher"]).await.unwrap();
    reissue(owner, &expired.id).await.unwrap();
    let invitation = Invitation {
        organisation_id: school.clone(),
        email: "eve@school.example".to_owned(),
        ..Default::default()
    };
    let row = ImportInvitationsRequest { invitation: Some(invitation), ..Default::default() };
    let results = owner.invitations().import_invitations(futures::stream::iter([row])).await;
    let result = results.unwrap().into_inner().message().await.unwrap().unwrap();
    assert_eq!(result.outcome(), ImportOutcome::Created);
    for replaced in &typed {
        assert_eq!(get(owner, &replaced.id).await.state(), InvitationState::Revoked);
    }
    assert_eq!(scene.invited(&scene.link().await, &personal.email).await.id, personal.id);
}

async fn a_link_admits_nobody_who_can_read_it(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, school, .. } = &scene;
    let link = scene.link().await;
    let admin = fixture.member("admin@school.example", school, &["admin"]).await;
    assert_eq!(super::get(&admin, &link).await.unwrap().url, link.url);
    for email in ["admin@school.example", "admin+2@school.example", "teacher+2@school.example"] {
        scene.is_ignored(&link, email).await;
    }

    // Another teacher can invite, but sees only their own links.
    let colleague = fixture.member("colleague@school.example", school, &["teacher"]).await;
    let invited = scene.invited(&link, &colleague.email).await;
    scene.set_roles(&colleague, school, &["teacher", "admin"]).await;
    assert_eq!(reason(accept(&colleague, &invited.id).await), "INVITATION_SUPERSEDED");
}

async fn a_link_takes_the_earliest_last_day_above(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, root, .. } = &scene;
    let link = scene.link().await;
    let guest = fixture.member("guest@school.example", root, &["user"]).await;
    let older = scene.invited(&link, &guest.email).await;
    let end = scene.end_after(&guest, root, 30).await.expires_at;
    assert_eq!(get(owner, &older.id).await.state(), InvitationState::Revoked);

    let link = scene.link().await;
    for email in ["guest@school.example", "guest+2@school.example"] {
        let invited = scene.invited(&link, email).await;
        assert_eq!(invited.membership_expires_at, end, "{email}");
        let endless = Invitation { membership_expires_at: None, ..invited };
        let edit = crate::invitations::tests::update(owner, endless, &["membership_expires_at"]);
        assert_eq!(crate::testing::violations(edit.await), ["invitation.membership_expires_at"]);
    }
}

async fn a_later_last_day_or_loss_counts_at_acceptance_and_approval(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, root, school, .. } = &scene;
    let link = scene.link().await;
    let guest = fixture.member("guest@school.example", root, &["user"]).await;
    let second = fixture.person("guest+2@school.example");
    let invited = scene.invited(&link, &second.email).await;
    let end = scene.end_after(&guest, root, 30).await.expires_at;
    accept(&second, &invited.id).await.unwrap();
    let (member, _) = membership_of(fixture, &second, school).await.unwrap();
    assert_eq!(member.expires_at.map(api::timestamp), end);

    let permanent = fixture.member("permanent@school.example", school, &["user"]).await;
    fixture.grant(&permanent, root.parse().unwrap(), &["user"]).await;
    scene.end_after(&permanent, root, 30).await;
    scene.join(&link, &permanent.email).await;

    policy(fixture, school, |policy| policy.approval_required = true).await;
    let pupil = fixture.member("pupil@school.example", school, &["user"]).await;
    let second = fixture.person("pupil+2@school.example");
    let invited = scene.invited(&link, &second.email).await;
    accept(&second, &invited.id).await.unwrap();
    scene.suspend(&pupil, school).await;
    let id = get(owner, &invited.id).await.access_request_id;
    let request = ApproveAccessRequestRequest { id, ..Default::default() };
    let approved = owner.access_requests().approve_access_request(request).await;
    assert_eq!(reason(approved), "INVITATION_SUPERSEDED");
}

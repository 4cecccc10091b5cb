use api::organisation::v1::*;
use kernel::Uuid;
use sea_orm::{IntoActiveModel as _, entity::prelude::*, sea_query::Expr};
use testkit::TestInfra;

use super::{archive, as_listed, create_role, deep, get, move_organisation, preview};
use crate::{
    domain::role::BuiltIn,
    entity::{application, application_access, membership, role},
    testing::{Account, TestService, application_row, reason, violations},
};

testkit::on_both_databases!(
    a_preview_lists_exactly_the_access_that_the_move_changes,
    #[long_on_postgres]
    a_preview_hides_members_that_the_caller_may_not_read,
    #[long_on_postgres]
    a_move_needs_the_permission_at_both_parents_and_reveals_no_hidden_one,
    #[long_on_postgres]
    the_preview_and_the_move_refuse_impossible_moves,
    #[long_on_postgres]
    a_move_is_refused_if_the_tree_has_changed_since_the_preview,
    an_organisation_that_uses_custom_roles_cannot_leave_their_root,
    #[long_on_postgres]
    no_removal_is_undone_under_another_root,
    #[long_on_postgres]
    only_an_organisation_with_a_permanent_owner_becomes_a_root,
    #[long_on_postgres]
    a_move_ends_access_to_applications_that_are_no_longer_above,
);

async fn a_preview_lists_exactly_the_access_that_the_move_changes(test_infra: TestInfra) {
    let (fixture, platform, north, south) = deep(test_infra).await;
    let trust = fixture.organisation(&platform, "Trust", &north).await;
    let school = fixture.organisation(&platform, "School", &trust).await;
    let nora = fixture.member("nora@example.com", &north, &["user", "admin"]).await;
    let sam = fixture.member("sam@example.com", &south, &["admin"]).await;
    let tess = fixture.member("tess@example.com", &trust, &["admin"]).await;
    let away = fixture.member("away@example.com", &south, &["admin"]).await;
    suspend(&fixture, &away).await;
    let planned = preview(&platform, &trust, &south).await.unwrap();
    let changes: Vec<_> =
        planned.changes.iter().map(|it| (&*it.email, it.roles.join(" "), it.gains)).collect();
    let expected = [
        // The platform owner created both roots and is a member there. Their rights at the platform are not
        // listed.
        ("owner@example.com", "owner".to_owned(), false),
        ("owner@example.com", "owner".to_owned(), true),
        ("nora@example.com", "admin user".to_owned(), false),
        ("sam@example.com", "admin".to_owned(), true),
    ];
    assert_eq!(changes, expected);
    assert_eq!(planned.organisations, 2);

    let first = PreviewOrganisationMoveRequest {
        id: trust.clone(),
        new_parent_id: south.clone(),
        page_size: 3,
        ..Default::default()
    };
    let page = platform.organisations().preview_organisation_move(first.clone()).await;
    let page = page.unwrap().into_inner();
    let rest = PreviewOrganisationMoveRequest { page_token: page.next_page_token, ..first };
    let rest = platform.organisations().preview_organisation_move(rest).await.unwrap().into_inner();
    assert_eq!([page.changes, rest.changes].concat(), planned.changes);
    assert_eq!((page.etag, rest.next_page_token), (rest.etag, String::new()));

    let moved = move_organisation(&platform, &trust, &south, &planned.etag).await.unwrap();
    assert_eq!(moved.parent_id, south);
    assert_eq!(as_listed(get(&platform, &trust).await.unwrap()), moved);
    fixture.check_tree().await;
    for (who, allowed) in [(&nora, false), (&sam, true), (&tess, true), (&away, false)] {
        assert_eq!(fixture.allows(who, &school, "members.read").await, allowed, "{}", who.email);
    }
    assert!(fixture.allows(&nora, &north, "members.read").await);
}

async fn suspend(fixture: &TestService, who: &Account) {
    use membership::{Column, Entity, State};
    Entity::update_many()
        .col_expr(Column::State, Expr::value(State::Suspended))
        .filter(Column::SubjectId.eq(who.id))
        .exec(fixture.service.database.write())
        .await
        .unwrap();
}

async fn a_preview_hides_members_that_the_caller_may_not_read(test_infra: TestInfra) {
    let (fixture, platform, north, south) = deep(test_infra).await;
    let left = fixture.organisation(&platform, "Left", &north).await;
    let right = fixture.organisation(&platform, "Right", &south).await;
    let trust = fixture.organisation(&platform, "Trust", &left).await;
    fixture.member("nora@example.com", &north, &["admin"]).await;
    let mover = fixture.member("mover@example.com", &left, &["owner"]).await;
    fixture.grant(&mover, right.parse().unwrap(), &["owner"]).await;
    let planned = preview(&mover, &trust, &right).await.unwrap();
    let visible: Vec<_> =
        planned.changes.iter().map(|it| (&*it.organisation_id, it.gains)).collect();
    assert_eq!(visible, [(&*left, false), (&*right, true)]);
    move_organisation(&mover, &trust, &right, &planned.etag).await.unwrap();
    fixture.check_tree().await;
}

async fn a_move_needs_the_permission_at_both_parents_and_reveals_no_hidden_one(
    test_infra: TestInfra,
) {
    let (fixture, platform, north, south) = deep(test_infra).await;
    let trust = fixture.organisation(&platform, "Trust", &north).await;
    let etag = preview(&platform, &trust, &south).await.unwrap().etag;
    let nowhere = Uuid::from_u128(7).to_string();
    let stranger = fixture.person("eve@example.com");
    let inside = fixture.member("inside@example.com", &trust, &["owner"]).await;
    let at_old = fixture.member("old@example.com", &north, &["owner"]).await;
    let sees_new = fixture.member("new@example.com", &north, &["owner"]).await;
    fixture.grant(&sees_new, south.parse().unwrap(), &["admin"]).await;
    for (who, to, refused) in [
        (&stranger, &*south, "ORGANISATION_NOT_FOUND"),
        (&inside, &south, "PERMISSION_MISSING"),
        (&at_old, &south, "ORGANISATION_NOT_FOUND"),
        (&at_old, &nowhere, "ORGANISATION_NOT_FOUND"),
        (&at_old, "", "PERMISSION_MISSING"),
        (&sees_new, &south, "PERMISSION_MISSING"),
        (&platform, "00000000-0000-0000-0000-000000000000", "ORGANISATION_NOT_FOUND"),
    ] {
        assert_eq!(reason(preview(who, &trust, to).await), refused, "{} {to}", who.email);
        assert_eq!(
            reason(move_organisation(who, &trust, to, &etag).await),
            refused,
            "{} {to}",
            who.email
        );
    }
    // The owner of a root cannot move it, because that needs a permission at the platform.
    let planned = preview(&at_old, &north, &south).await;
    assert_eq!(reason(planned), "PERMISSION_MISSING");
    let malformed = violations(move_organisation(&platform, "7", "8", "").await);
    assert_eq!(malformed, ["id", "new_parent_id"]);
}

async fn the_preview_and_the_move_refuse_impossible_moves(test_infra: TestInfra) {
    let fixture = TestService::of_depth(test_infra, 3).await;
    let platform = fixture.platform_owner().await;
    let north = fixture.organisation(&platform, "North", "").await;
    let south = fixture.organisation(&platform, "South", "").await;
    let trust = fixture.organisation(&platform, "Trust", &north).await;
    let school = fixture.organisation(&platform, "School", &trust).await;
    let other = fixture.organisation(&platform, "Other", &south).await;
    let closed = fixture.organisation(&platform, "Closed", &south).await;
    archive(&platform, &closed).await.unwrap();
    for (id, to, refused) in [
        (&trust, &*trust, "MOVE_POINTLESS"),
        (&trust, &school, "MOVE_POINTLESS"),
        (&trust, &north, "MOVE_POINTLESS"),
        (&north, "", "MOVE_POINTLESS"),
        (&trust, &other, "DEPTH_EXCEEDED"),
        (&north, &south, "DEPTH_EXCEEDED"),
        (&school, &closed, "ORGANISATION_ARCHIVED"),
        (&closed, &north, "ORGANISATION_ARCHIVED"),
    ] {
        assert_eq!(reason(preview(&platform, id, to).await), refused, "{to}");
        assert_eq!(reason(move_organisation(&platform, id, to, "").await), refused, "{to}");
    }
    fixture.check_tree().await;
    // A move to the last allowed tier succeeds.
    let etag = preview(&platform, &school, &other).await.unwrap().etag;
    move_organisation(&platform, &school, &other, &etag).await.unwrap();
    fixture.check_tree().await;
}

async fn a_move_is_refused_if_the_tree_has_changed_since_the_preview(test_infra: TestInfra) {
    let (fixture, platform, north, south) = deep(test_infra).await;
    let trust = fixture.organisation(&platform, "Trust", &north).await;
    let aside = fixture.organisation(&platform, "Aside", &south).await;
    assert_eq!(reason(move_organisation(&platform, &trust, &south, "").await), "ETAG_MISMATCH");
    let before = preview(&platform, &trust, &south).await.unwrap().etag;
    let other_way = preview(&platform, &aside, &north).await.unwrap().etag;
    assert_eq!(
        reason(move_organisation(&platform, &trust, &south, &other_way).await),
        "ETAG_MISMATCH"
    );
    // One organisation joins the moved ones and another leaves, so their number stays the same.
    let first = fixture.organisation(&platform, "First", &trust).await;
    assert_eq!(
        reason(move_organisation(&platform, &trust, &south, &before).await),
        "ETAG_MISMATCH"
    );
    let with_first = preview(&platform, &trust, &south).await.unwrap().etag;
    for (id, to) in [(&first, &south), (&aside, &trust)] {
        let etag = preview(&platform, id, to).await.unwrap().etag;
        move_organisation(&platform, id, to, &etag).await.unwrap();
    }
    assert_eq!(
        reason(move_organisation(&platform, &trust, &south, &with_first).await),
        "ETAG_MISMATCH"
    );
    // A new membership does not change the etag.
    let now = preview(&platform, &trust, &south).await.unwrap().etag;
    fixture.member("ada@example.com", &trust, &["admin"]).await;
    move_organisation(&platform, &trust, &south, &now).await.unwrap();
    fixture.check_tree().await;
}

async fn an_organisation_that_uses_custom_roles_cannot_leave_their_root(test_infra: TestInfra) {
    let (fixture, platform, north, south) = deep(test_infra).await;
    let trust = fixture.organisation(&platform, "Trust", &north).await;
    let school = fixture.organisation(&platform, "School", &trust).await;
    let unused = create_role(&platform, &north, "unused", &[]).await;
    create_role(&platform, &north, "teacher", &["organisations.read"]).await;
    let refused = |answer: Result<PreviewOrganisationMoveResponse, _>| reason(answer);

    // A member has the role.
    let ada = fixture.member("ada@example.com", &school, &["teacher"]).await;
    assert_eq!(refused(preview(&platform, &trust, &south).await), "ROLE_LEFT_BEHIND");
    let row = membership::Entity::delete_many().filter(membership::Column::SubjectId.eq(ada.id));
    row.exec(fixture.service.database.write()).await.unwrap();
    assert_eq!(refused(preview(&platform, &trust, &south).await), "OK");
    // An invitation offers the role.
    let request = CreateInvitationRequest {
        invitation: Some(Invitation {
            organisation_id: school.clone(),
            email: "eve@example.com".to_owned(),
            roles: vec!["user".to_owned(), "teacher".to_owned()],
            ..Default::default()
        }),
        ..Default::default()
    };
    let offer = platform.invitations().create_invitation(request).await.unwrap().into_inner();
    assert_eq!(refused(preview(&platform, &trust, &south).await), "ROLE_LEFT_BEHIND");
    assert_eq!(refused(preview(&platform, &north, &south).await), "ROLE_LEFT_BEHIND");
    let id = offer.invitation.unwrap().id;
    let request = RevokeInvitationRequest { id, ..Default::default() };
    platform.invitations().revoke_invitation(request).await.unwrap();
    assert_eq!(refused(preview(&platform, &trust, &south).await), "OK");
    // The role is a default role.
    let request = UpdateOrganisationRequest {
        organisation: Some(Organisation {
            id: school.clone(),
            invitation_policy: Some(InvitationPolicy {
                default_role: "TEACHER".to_owned(),
                ..Default::default()
            }),
            ..Default::default()
        }),
        update_mask: Some(prost_types::FieldMask { paths: vec!["invitation_policy".to_owned()] }),
        ..Default::default()
    };
    platform.organisations().update_organisation(request.clone()).await.unwrap();
    assert_eq!(refused(preview(&platform, &trust, &south).await), "ROLE_LEFT_BEHIND");
    // A move within the same root is still possible.
    let etag = preview(&platform, &school, &north).await.unwrap().etag;
    move_organisation(&platform, &school, &north, &etag).await.unwrap();
    let mut request = request;
    request.organisation.as_mut().unwrap().invitation_policy = None;
    platform.organisations().update_organisation(request).await.unwrap();

    // A root that becomes a sub-organisation loses its custom roles.
    let etag = preview(&platform, &north, &south).await.unwrap().etag;
    move_organisation(&platform, &north, &south, &etag).await.unwrap();
    fixture.check_tree().await;
    let gone = platform.roles().get_role(GetRoleRequest { id: unused.id }).await;
    assert_eq!(reason(gone), "ROLE_NOT_FOUND");
}

async fn no_removal_is_undone_under_another_root(test_infra: TestInfra) {
    let (fixture, platform, north, south) = deep(test_infra).await;
    let school = fixture.organisation(&platform, "School", &north).await;
    create_role(&platform, &north, "helper", &["organisations.read"]).await;
    create_role(&platform, &south, "helper", &["organisations.read", "members.read"]).await;
    let user_id = fixture.member("ada@example.com", &school, &["helper"]).await.id.to_string();
    let request = RemoveMembershipRequest {
        organisation_id: school.clone(),
        user_id: user_id.clone(),
        ..Default::default()
    };
    platform.memberships().remove_membership(request).await.unwrap();

    let etag = preview(&platform, &school, &south).await.unwrap().etag;
    move_organisation(&platform, &school, &south, &etag).await.unwrap();
    let request =
        RestoreMembershipRequest { organisation_id: school, user_id, ..Default::default() };
    assert_eq!(reason(platform.memberships().restore_membership(request).await), "NOTHING_TO_UNDO");
}

async fn only_an_organisation_with_a_permanent_owner_becomes_a_root(test_infra: TestInfra) {
    let (fixture, platform, north, _) = deep(test_infra).await;
    let trust = fixture.organisation(&platform, "Trust", &north).await;
    let ada = fixture.member("ada@example.com", &trust, &["owner"]).await;
    let ends = |at: Option<kernel::Time>| {
        use membership::{Column, Entity};
        Entity::update_many()
            .col_expr(Column::ExpiresAt, Expr::value(at))
            .filter(Column::SubjectId.eq(ada.id))
            .exec(fixture.service.database.write())
    };
    ends(Some(fixture.now() + kernel::Duration::days(1))).await.unwrap();
    assert_eq!(reason(preview(&platform, &trust, "").await), "LAST_OWNER");
    assert_eq!(reason(move_organisation(&platform, &trust, "", "").await), "LAST_OWNER");
    ends(None).await.unwrap();
    let etag = preview(&platform, &trust, "").await.unwrap().etag;
    let moved = move_organisation(&platform, &trust, "", &etag).await.unwrap();
    assert_eq!(moved.parent_id, "");
    fixture.check_tree().await;
}

async fn a_move_ends_access_to_applications_that_are_no_longer_above(test_infra: TestInfra) {
    let (fixture, platform, north, south) = deep(test_infra).await;
    let trust = fixture.organisation(&platform, "Trust", &north).await;
    let ada = fixture.member("ada@example.com", &trust, &["user"]).await;
    let mut applications = Vec::new();
    for owner in [&north, &trust] {
        let application = stage_application(&fixture, owner).await;
        let trust = trust.parse().unwrap();
        let database = fixture.service.database.write();
        let row = application_access::Model {
            subject_id: ada.id,
            organisation_id: trust,
            application_id: application,
            role_id: BuiltIn::User.id(),
            created_at: fixture.now(),
            granted_at: None,
            is_from_group: false,
        };
        application_access::ActiveModel::from(row).insert(database).await.unwrap();
        applications.push(application);
    }
    let etag = preview(&platform, &trust, &south).await.unwrap().etag;
    move_organisation(&platform, &trust, &south, &etag).await.unwrap();
    let left =
        application_access::Entity::find().all(fixture.service.database.read()).await.unwrap();
    let left: Vec<_> = left.into_iter().map(|row| row.application_id).collect();
    assert_eq!(left, applications[1..]);
}

/// Inserts an application without checking any rules.
pub(crate) async fn stage_application(fixture: &TestService, organisation: &str) -> Uuid {
    let (id, role_id, now) =
        (fixture.service.clock.new_id(), fixture.service.clock.new_id(), fixture.now());
    let default = role::Model {
        id: role_id,
        owner_id: id,
        is_application_role: true,
        key: "reader".to_owned(),
        folded_key: "reader".to_owned(),
        display_name: "Reader".to_owned(),
        permissions: 0,
        application_permissions: String::new(),
        invitable: true,
        given_below: None,
        applies_below: false,
        version: 1,
        created_at: now,
        updated_at: now,
    };
    let application = application::Model {
        display_name: "Timetable".to_owned(),
        ..application_row(id, organisation.parse().unwrap(), role_id, now)
    };
    let database = fixture.service.database.write();
    let insert = role::Entity::insert(default.into_active_model());
    insert.exec_without_returning(database).await.unwrap();
    let insert = application::Entity::insert(application.into_active_model());
    insert.exec_without_returning(database).await.unwrap();
    id
}

//! Each record of rights has what was added and what was removed.

use api::organisation::v1::*;
use kernel::Duration;
use prost_types::FieldMask;
use sea_orm::{IntoActiveModel as _, entity::prelude::*};
use testkit::TestInfra;

use super::{at, list, verified};
use crate::{
    applications::tests::{add_role, create, grant},
    entity::{application_access::BATCH_SIZE, audit_record, membership, membership_role},
    invitations::{
        join_links,
        tests::{invite_with, update},
    },
    testing::{Account, TestService, violations},
};

testkit::on_both_databases!(
    the_records_of_a_member_have_each_gain_and_loss,
    a_changed_invitation_has_its_gains_and_losses,
    each_holder_of_a_deleted_role_gets_a_record,
    a_role_with_many_holders_is_replaced_in_batches,
    a_filter_finds_join_links_beside_invitations,
    a_changed_role_has_its_added_and_removed_permissions,
    a_removed_application_has_a_record_for_each_holder,
    a_removal_that_only_excludes_has_a_record,
);

/// Returns the details of the newest record with this action and this kind of target, in one line.
async fn last(by: &Account, root: &str, action: &str, kind: &str) -> String {
    let records = list(by, AuditFilter { action: action.to_owned(), ..at(root) }).await.unwrap();
    records.iter().find(|record| record.target_kind == kind).expect(action).details.join(";")
}

async fn create_role(by: &Account, root: &str, key: &str, name: &str) -> String {
    let request = CreateRoleRequest {
        organisation_id: root.to_owned(),
        key: key.to_owned(),
        display_name: name.to_owned(),
        permissions: ["organisations.read", "roles.manage"].map(str::to_owned).into(),
        ..Default::default()
    };
    by.roles().create_role(request).await.unwrap().into_inner().role.unwrap().id
}

async fn replace_role(by: &Account, id: &str, replacement: &str) {
    let replacement = replacement.to_owned();
    let request = DeleteRoleRequest { id: id.to_owned(), replacement, ..Default::default() };
    by.roles().delete_role(request).await.unwrap();
}

async fn the_records_of_a_member_have_each_gain_and_loss(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("trust").await;
    let mary = fixture.member("mary@example.com", &root, &["user"]).await;
    let timetable = create(&owner, &root).await.id;
    add_role(&fixture, &timetable, "planner", false).await;
    for (roles, expected) in [
        (&["planner", "user"][..], "roles=planner user;added_roles=planner user"),
        (&["user"], "roles=user;removed_roles=planner"),
    ] {
        let request = grant(&timetable, &root, &mary, roles);
        owner.applications().grant_application_access(request).await.unwrap();
        let details = last(&owner, &root, "applications.grant_access", "application_access").await;
        assert_eq!(details, format!("application={timetable};{expected}"));
    }

    let end = fixture.now() + Duration::days(9);
    let membership = Membership {
        organisation_id: root.clone(),
        user_id: mary.id.to_string(),
        roles: vec!["admin".to_owned()],
        expires_at: Some(api::timestamp(end)),
        ..Default::default()
    };
    let request = UpdateMembershipRequest {
        membership: Some(membership),
        update_mask: Some(FieldMask { paths: ["roles", "expires_at"].map(str::to_owned).into() }),
        ..Default::default()
    };
    owner.memberships().update_membership(request).await.unwrap();
    let details = last(&owner, &root, "members.update", "membership").await;
    let dates = format!("expires_at={};expires_at_before=", end.to_rfc3339());
    let expected = format!(";added_roles=admin;removed_roles=user;{dates}");
    assert!(details.ends_with(&expected), "{details}");

    let request = RemoveMembershipRequest {
        organisation_id: root.clone(),
        user_id: mary.id.to_string(),
        ..Default::default()
    };
    owner.memberships().remove_membership(request).await.unwrap();
    assert_eq!(
        last(&owner, &root, "members.remove", "membership").await,
        format!("roles=admin;removed_roles=admin;removed_access={timetable}:user")
    );
    verified(&fixture, &fixture.platform_owner().await).await.unwrap();
}

async fn a_changed_invitation_has_its_gains_and_losses(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("trust").await;
    let timetable = create(&owner, &root).await.id;
    add_role(&fixture, &timetable, "planner", false).await;
    let end = fixture.now() + Duration::days(90);
    let invited = invite_with(&owner, &root, "mary@example.com", |invitation| {
        invitation.application_id.clone_from(&timetable);
        invitation.application_roles = vec!["planner".to_owned()];
        invitation.membership_expires_at = Some(api::timestamp(end));
    });
    let changed = Invitation {
        roles: vec!["admin".to_owned()],
        application_roles: vec!["user".to_owned()],
        membership_expires_at: None,
        ..invited.await.unwrap()
    };
    let mask = ["roles", "application_roles", "membership_expires_at"];
    update(&owner, changed, &mask).await.unwrap();

    let end = end.to_rfc3339();
    let created = last(&owner, &root, "invitations.create", "invitation").await;
    assert!(
        created.ends_with(&format!(";access={timetable}:planner;expires_at={end}")),
        "{created}"
    );
    let details = last(&owner, &root, "invitations.update", "invitation").await;
    let expected = format!(
        ";added_roles=admin;removed_roles=user;added_access={timetable}:user;\
         removed_access={timetable}:planner;expires_at=;expires_at_before={end}"
    );
    assert!(details.ends_with(&expected), "{details}");
    let request = ListAuditRecordsRequest { filter: Some(at(&root)), ..Default::default() };
    let names = owner.audit().list_audit_records(request).await.unwrap().into_inner().names;
    assert!(names.contains_key(&format!("{timetable}/planner")), "{names:?}");
}

async fn each_holder_of_a_deleted_role_gets_a_record(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("trust").await;
    let role = create_role(&owner, &root, "head", "Head of year").await;
    let mary = fixture.member("mary@example.com", &root, &["head"]).await;
    let john = fixture.member("john@example.com", &root, &["head", "user"]).await;
    let head = |invitation: &mut Invitation| invitation.roles = vec!["head".to_owned()];
    invite_with(&owner, &root, "eve@example.com", head).await.unwrap();
    replace_role(&owner, &role, "user").await;

    let details = last(&owner, &root, "roles.delete", "invitation").await;
    assert_eq!(details, format!("role={role};added_roles=user;removed_roles=head"));
    for (holder, added) in [(mary, "added_roles=user;"), (john, "")] {
        let filter = AuditFilter { target_id: holder.id.to_string(), ..at(&root) };
        let records = list(&owner, filter).await.unwrap();
        assert_eq!(records[0].action, "roles.delete");
        let expected = format!("role={role};role_name=Head of year;{added}removed_roles=head");
        assert_eq!(records[0].details.join(";"), expected);
    }
}

async fn a_role_with_many_holders_is_replaced_in_batches(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let database = fixture.service.database.write();
    let (owner, root) = fixture.root("trust").await;
    let role = create_role(&owner, &root, "head", "").await;
    // The caller can delete the role only while she has it.
    let mary = fixture.member("mary@example.com", &root, &["head"]).await;
    let organisation_id = root.parse().unwrap();
    let member = membership::Entity::find_by_id((mary.id, organisation_id));
    let member = member.one(database).await.unwrap().unwrap();
    let others = Vec::from_iter((0..BATCH_SIZE).map(|_| fixture.service.clock.new_id()));
    let copy = |&id| membership::Model { id, subject_id: id, ..member.clone() }.into_active_model();
    db::insert_all(database, others.iter().map(copy).collect()).await.unwrap();
    let role_id = role.parse().unwrap();
    let held = others.iter().map(|&subject_id| {
        membership_role::Model { subject_id, organisation_id, role_id, is_from_group: false }
            .into_active_model()
    });
    db::insert_all(database, held.collect()).await.unwrap();

    replace_role(&mary, &role, "user").await;
    let records = audit_record::Entity::find()
        .filter(audit_record::Column::Action.eq("roles.delete"))
        .filter(audit_record::Column::TargetKind.eq("membership"));
    let records = records.all(database).await.unwrap();
    assert_eq!(records.len(), BATCH_SIZE + 1);
    let newest = records.iter().max_by_key(|record| record.id).unwrap();
    assert_eq!(newest.target_id, Some(mary.id));
}

async fn a_filter_finds_join_links_beside_invitations(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("trust").await;
    fixture.invite(&owner, &root, "mary@example.com").await;
    let request = CreateJoinLinkRequest {
        organisation_id: root.clone(),
        allowed_domains: vec!["example.com".to_owned()],
        ..Default::default()
    };
    let link = join_links::tests::create(&owner, request).await.unwrap();

    let filter = |count| AuditFilter {
        action: "invitations.".to_owned(),
        other_actions: vec!["join_links.".to_owned(); count],
        ..at(&root)
    };
    let request = ListAuditRecordsRequest { filter: Some(filter(1)), ..Default::default() };
    let listed = owner.audit().list_audit_records(request).await.unwrap().into_inner();
    let actions = Vec::from_iter(listed.records.iter().map(|record| &*record.action));
    assert_eq!(actions, ["join_links.create", "invitations.create"]);
    assert!(listed.names.contains_key(&link.id));
    assert_eq!(violations(list(&owner, filter(11)).await), ["filter.other_actions"]);
}

async fn a_changed_role_has_its_added_and_removed_permissions(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("trust").await;
    let id = create_role(&owner, &root, "head", "Head of year").await;
    let permissions = ["organisations.read", "members.read"].map(str::to_owned).into();
    let request = UpdateRoleRequest {
        role: Some(Role { id, permissions, ..Default::default() }),
        update_mask: Some(FieldMask { paths: vec!["permissions".to_owned()] }),
        ..Default::default()
    };
    owner.roles().update_role(request).await.unwrap();

    let details = last(&owner, &root, "roles.update", "role").await;
    let expected = ";added_permissions=members.read;removed_permissions=roles.manage";
    assert!(details.ends_with(expected), "{details}");
}

async fn a_removed_application_has_a_record_for_each_holder(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("trust").await;
    let mary = fixture.member("mary@example.com", &root, &["user"]).await;
    let id = create(&owner, &root).await.id;
    let request = grant(&id, &root, &mary, &["user"]);
    owner.applications().grant_application_access(request).await.unwrap();
    let request = RemoveApplicationRequest { id: id.clone(), ..Default::default() };
    owner.applications().remove_application(request).await.unwrap();

    let filter = AuditFilter { target_id: mary.id.to_string(), ..at(&root) };
    let records = list(&owner, filter).await.unwrap();
    assert_eq!(records[0].action, "applications.withdraw_access");
    assert_eq!(records[0].details.join(";"), format!("application={id};removed_roles=user"));
}

async fn a_removal_that_only_excludes_has_a_record(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("trust").await;
    let school = fixture.organisation(&owner, "School", &root).await;
    let mary = fixture.member("mary@example.com", &school, &["user"]).await;
    let eve = fixture.person("eve@example.com");
    let wiki = create(&owner, &school).await.id;
    let with_access = |invitation: &mut Invitation| {
        invitation.application_id.clone_from(&wiki);
        invitation.application_roles = vec!["user".to_owned()];
    };
    invite_with(&owner, &school, &eve.email, with_access).await.unwrap();
    let request = WithdrawApplicationAccessRequest {
        application_id: wiki.clone(),
        organisation_id: school.clone(),
        user_id: eve.id.to_string(),
        ..Default::default()
    };
    owner.applications().withdraw_application_access(request).await.unwrap();
    fixture.change_account(&eve, |user| user.display_name = "Private Name".to_owned());
    fixture.report_account(&eve, eve.id, api::identity::v1::UserChange::Updated).await;
    for (who, at) in [(&mary, &school), (&mary, &root), (&eve, &root)] {
        let request = RemoveMembershipRequest {
            organisation_id: at.clone(),
            user_id: who.id.to_string(),
            recursive: true,
            ..Default::default()
        };
        owner.memberships().remove_membership(request).await.unwrap();
    }

    let request = ListAuditRecordsRequest { filter: Some(at(&root)), ..Default::default() };
    let listed = owner.audit().list_audit_records(request).await.unwrap().into_inner();
    let removals = listed.records.iter().filter(|record| record.action == "members.remove");
    let kinds = removals.map(|record| &*record.target_kind).filter(|kind| *kind != "invitation");
    assert_eq!(Vec::from_iter(kinds), ["invitee", "former_member", "membership"]);
    let is_named = |who: &Account| listed.names.contains_key(&who.id.to_string());
    assert_eq!([is_named(&mary), is_named(&eve)], [true, false]);
    let request = FindAuditPeopleRequest { organisation_id: root, query: eve.email.clone() };
    let found = owner.audit().find_audit_people(request).await.unwrap().into_inner().people;
    assert!(found.iter().all(|person| person.display_name != "Private Name"), "{found:?}");
}

//! Rights that rest on a group end with it.

use api::organisation::v1::*;
use testkit::TestInfra;

use super::{Trust, texts, update_mapping, with_access};
use crate::{
    Exporter,
    applications::tests as applications,
    entity::organisation::PLATFORM,
    testing::{Account, metadata, reason},
    tree::suspension::tests::{resume, suspend},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    t06_rights_from_a_group_give_their_holder_no_direct_role,
    #[long_on_postgres]
    an_invitation_to_oneself_needs_direct_rights_at_its_acceptance,
    t06_rights_from_a_group_make_no_owner_of_a_new_root,
    #[long_on_postgres]
    t06_rights_from_a_group_do_not_widen_an_own_direct_role,
    a_mapping_takes_over_the_roles_of_a_deleted_directory,
    #[long_on_postgres]
    an_archived_organisation_gives_no_new_rights_until_it_is_restored,
    #[long_on_postgres]
    the_mapping_of_an_archived_organisation_can_only_be_narrowed,
    #[long_on_postgres]
    groups_only_take_rights_away_while_the_root_is_suspended,
    #[long_on_postgres]
    the_export_names_the_suspensions_and_the_access_that_it_leaves_out,
);

const REFUSED: &str = "GRANT_CEILING_EXCEEDED";

async fn invite(by: &Account, at: &str, email: &str) -> Result<String, tonic::Status> {
    let invitation = Some(Invitation {
        organisation_id: at.to_owned(),
        email: email.to_owned(),
        roles: texts(&["admin"]),
        ..Default::default()
    });
    let request = CreateInvitationRequest { invitation, ..Default::default() };
    Ok(by.invitations().create_invitation(request).await?.into_inner().invitation.unwrap().id)
}

async fn set_own_roles(by: &Account, at: &str, roles: &[&str]) -> Result<(), tonic::Status> {
    let request = UpdateMembershipRequest {
        membership: Some(Membership {
            organisation_id: at.to_owned(),
            user_id: by.id.to_string(),
            roles: texts(roles),
            ..Default::default()
        }),
        update_mask: Some(prost_types::FieldMask { paths: texts(&["roles"]) }),
        request_id: String::new(),
    };
    by.memberships().update_membership(request).await.map(drop)
}

async fn take_over(
    by: &Account,
    id: &str,
    validate_only: bool,
) -> Result<Vec<String>, tonic::Status> {
    let request =
        TakeOverDirectRolesRequest { id: id.to_owned(), validate_only, etag: String::new() };
    let answer = by.group_mappings().take_over_direct_roles(request).await?.into_inner();
    assert_eq!(answer.total_size as usize, answer.people.len());
    Ok(answer.people.into_iter().map(|it| it.display_name).collect())
}

async fn t06_rights_from_a_group_give_their_holder_no_direct_role(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let application = trust.application().await;
    let school = trust.fixture.organisation(&trust.owner, "Hillside", &trust.root).await;
    let ada = trust.person("ada").await;
    let group = trust.group("Heads", &[&ada]).await;
    trust.map("Heads", &["owner"]).await;

    let refused = set_own_roles(&ada, &trust.root, &["admin", "owner"]).await;
    assert_eq!(metadata(refused, "basis").as_deref(), Some("group"));
    assert_eq!(reason(invite(&ada, &school, &ada.email).await), REFUSED);
    assert_eq!(reason(invite(&ada, &school, "bob@example.com").await), "OK");
    let own_access = applications::grant(&application, &trust.root, &ada, &["chief"]);
    ada.applications().grant_application_access(own_access).await.unwrap();

    trust.leave(&group, &ada).await;
    assert_eq!(trust.held(&ada).await, "none");
}

async fn an_invitation_to_oneself_needs_direct_rights_at_its_acceptance(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let school = trust.fixture.organisation(&trust.owner, "Hillside", &trust.root).await;
    let ada = trust.person("ada").await;
    trust.grant(&ada, &["admin"]).await;
    trust.group("Heads", &[&ada]).await;
    let mapping = trust.map("Heads", &["admin"]).await;
    let id = invite(&ada, &school, &ada.email).await.unwrap();

    take_over(&trust.fixture.operator(), &mapping.id, false).await.unwrap();

    let request = AcceptInvitationRequest { id, ..Default::default() };
    assert_eq!(reason(ada.invitations().accept_invitation(request).await), "INVITER_LOST_RIGHT");
}

async fn t06_rights_from_a_group_make_no_owner_of_a_new_root(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let ada = trust.person("ada").await;
    trust.group("Staff", &[&ada]).await;
    let organisation_id = PLATFORM.to_string();
    trust.store(GroupMapping { organisation_id, ..trust.mapping("Staff", &["admin"]) }).await;

    let request =
        CreateOrganisationRequest { display_name: "Own".to_owned(), ..Default::default() };
    assert_eq!(reason(ada.organisations().create_organisation(request).await), REFUSED);
}

async fn t06_rights_from_a_group_do_not_widen_an_own_direct_role(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let request = CreateRoleRequest {
        organisation_id: trust.root.clone(),
        key: "clerk".to_owned(),
        permissions: texts(&["organisations.read"]),
        ..Default::default()
    };
    let id = trust.owner.roles().create_role(request).await.unwrap().into_inner().role.unwrap().id;
    let ada = trust.person("ada").await;
    trust.grant(&ada, &["clerk"]).await;
    trust.group("Heads", &[&ada]).await;
    trust.map("Heads", &["owner"]).await;

    let update = |permissions: &[&str]| UpdateRoleRequest {
        role: Some(Role { id: id.clone(), permissions: texts(permissions), ..Default::default() }),
        update_mask: Some(prost_types::FieldMask { paths: texts(&["permissions"]) }),
        ..Default::default()
    };
    let wider = update(&["organisations.read", "members.read"]);
    assert_eq!(reason(ada.roles().update_role(wider.clone()).await), REFUSED);
    assert_eq!(reason(trust.owner.roles().update_role(wider).await), "OK");
    assert_eq!(reason(ada.roles().update_role(update(&["organisations.read"])).await), "OK");
    // She has the permissions of `user` directly, but not the right to grant it.
    assert_eq!(
        reason(set_own_roles(&ada, &trust.root, &["clerk", "owner", "user"]).await),
        REFUSED
    );

    let request = DeleteRoleRequest { id, replacement: "admin".to_owned(), ..Default::default() };
    assert_eq!(reason(ada.roles().delete_role(request.clone()).await), REFUSED);
    assert_eq!(reason(trust.owner.roles().delete_role(request).await), "OK");
}

async fn a_mapping_takes_over_the_roles_of_a_deleted_directory(test_infra: TestInfra) {
    let mut trust = Trust::new(test_infra).await;
    let operator = trust.fixture.operator();
    let application = trust.application().await;
    let ada = trust.person("ada").await;
    let bob = trust.person("bob").await;
    let eve = trust.person("eve").await;
    trust.grant(&bob, &["approver"]).await;
    trust.group("Heads", &[&ada, &bob, &eve]).await;
    trust.store(with_access(trust.mapping("Heads", &["admin"]), &application, &[])).await;
    trust.fixture.delete_directory(trust.directory).await;
    trust.directory = trust.fixture.directory().await;
    for who in [&ada, &bob, &eve] {
        trust.set_active(who, true).await;
    }
    let group = trust.group("Heads", &[&ada, &bob]).await;
    let id =
        trust.store(with_access(trust.mapping("Heads", &["admin"]), &application, &[])).await.id;

    assert_eq!(reason(take_over(&trust.owner, &id, false).await), "SCOPE_MISSING");
    assert_eq!(take_over(&operator, &id, true).await.unwrap(), ["ada", "bob"]);
    assert_eq!(trust.held(&ada).await, "admin app:user");
    assert_eq!(take_over(&operator, &id, false).await.unwrap(), ["ada", "bob"]);
    assert!(take_over(&operator, &id, false).await.unwrap().is_empty());

    assert_eq!(trust.fixture.history("group_mappings.update", &id).await, 1);
    assert_eq!(trust.held(&bob).await, "admin* approver app:user*");
    assert_eq!(trust.held(&eve).await, "admin app:user", "she is not in the group");
    trust.leave(&group, &ada).await;
    trust.leave(&group, &bob).await;
    assert_eq!([trust.held(&ada).await, trust.held(&bob).await], ["none", "approver"]);
}

async fn an_archived_organisation_gives_no_new_rights_until_it_is_restored(test_infra: TestInfra) {
    let mut trust = Trust::new(test_infra).await;
    let school = trust.fixture.organisation(&trust.owner, "Hillside", &trust.root).await;
    trust.root = trust.fixture.organisation(&trust.owner, "Class", &school).await;
    let joiner = trust.person("joiner").await;
    let teacher = trust.person("teacher").await;
    let leaver = trust.person("leaver").await;
    let heads = trust.group("Heads", &[&leaver]).await;
    trust.group("Teachers", &[&teacher]).await;
    trust.map("Heads", &["admin"]).await;
    trust.map("Teachers", &["user"]).await;
    let request = ArchiveOrganisationRequest { id: school.clone(), ..Default::default() };
    trust.owner.organisations().archive_organisation(request).await.unwrap();
    let held =
        async || [trust.held(&joiner).await, trust.held(&teacher).await, trust.held(&leaver).await];

    trust.fixture.regroup(trust.directory, &heads, &[joiner.id, teacher.id], &[leaver.id]).await;
    assert_eq!(held().await, ["none", "user*", "none"]);

    let request = RestoreOrganisationRequest { id: school, ..Default::default() };
    let own = RestoreOrganisationRequest { id: trust.root.clone(), ..Default::default() };
    assert_eq!(
        reason(joiner.organisations().restore_organisation(own).await),
        "ORGANISATION_NOT_FOUND"
    );
    trust.owner.organisations().restore_organisation(request).await.unwrap();
    assert_eq!(held().await, ["admin*", "admin* user*", "none"]);
}

async fn the_mapping_of_an_archived_organisation_can_only_be_narrowed(test_infra: TestInfra) {
    let mut trust = Trust::new(test_infra).await;
    trust.root = trust.fixture.organisation(&trust.owner, "Hillside", &trust.root).await;
    let application = trust.application().await;
    let ada = trust.person("ada").await;
    trust.group("Heads", &[&ada]).await;
    let mapping = trust.map("Heads", &["admin", "user"]).await;
    let request = ArchiveOrganisationRequest { id: trust.root.clone(), ..Default::default() };
    trust.owner.organisations().archive_organisation(request).await.unwrap();
    let operator = trust.fixture.operator();

    let narrow = GroupMapping { roles: texts(&["user"]), ..mapping };
    for wider in [
        GroupMapping { roles: texts(&["approver"]), ..narrow.clone() },
        GroupMapping { group_name: "Cooks".to_owned(), ..narrow.clone() },
        with_access(narrow.clone(), &application, &["chief"]),
    ] {
        assert_eq!(reason(update_mapping(&operator, wider, false).await), "ORGANISATION_ARCHIVED");
    }
    update_mapping(&operator, narrow, false).await.unwrap();
    trust.fixture.follow_groups().await;
    assert_eq!(trust.held(&ada).await, "user*");
}

async fn groups_only_take_rights_away_while_the_root_is_suspended(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let joiner = trust.person("joiner").await;
    let leaver = trust.person("leaver").await;
    let heads = trust.group("Heads", &[&leaver]).await;
    trust.map("Heads", &["admin"]).await;
    let held = async || [trust.held(&joiner).await, trust.held(&leaver).await];
    assert_eq!(held().await, ["none", "admin*"]);
    let platform = trust.fixture.platform_owner().await;
    suspend(&platform, &trust.root, "").await.unwrap();
    trust.fixture.regroup(trust.directory, &heads, &[joiner.id], &[leaver.id]).await;
    assert_eq!(held().await, ["none", "none"]);
    resume(&platform, &trust.root).await.unwrap();
    assert_eq!(held().await, ["admin*", "none"]);
}

async fn the_export_names_the_suspensions_and_the_access_that_it_leaves_out(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let application = trust.application().await;
    let ada = trust.person("ada").await;
    let bob = trust.person("bob").await;
    let eve = trust.person("eve").await;
    let group = trust.group("Teachers", &[&ada, &bob, &eve]).await;
    trust.map("Teachers", &["user"]).await;
    assert_eq!(trust.grant_access(&application, &ada, &["chief"]).await, "OK");
    for who in [&ada, &bob] {
        let request = SuspendMembershipRequest {
            organisation_id: trust.root.clone(),
            user_id: who.id.to_string(),
            ..Default::default()
        };
        trust.owner.memberships().suspend_membership(request).await.unwrap();
    }
    trust.leave(&group, &bob).await;

    let mut exporter = Exporter::open(&trust.fixture.test_infra.infra, false, None).await.unwrap();
    exporter.catalogue(|_| Ok(())).await.unwrap();
    let mut people = [&ada, &bob, &eve]
        .map(|it| (it.id, transfer::Person { email: it.email.clone(), ..Default::default() }));
    let mut omitted = exporter.add_rights(&mut people).await.unwrap();

    omitted.sort();
    let root = &trust.root;
    let expected = [
        format!("ada@example.com at {root}: the suspension, the direct access to {application}"),
        format!("bob@example.com at {root}: the suspension"),
    ];
    assert_eq!(omitted, expected);
    assert!(people.iter().all(|(_, person)| person.memberships.is_empty()));
}

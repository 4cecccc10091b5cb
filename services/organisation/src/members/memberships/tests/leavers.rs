//! A removal lists the memberships below, and can end them too.

use api::organisation::v1::*;
use kernel::Uuid;
use sea_orm::{ColumnTrait as _, EntityTrait as _, PaginatorTrait as _, QueryFilter as _};
use testkit::TestInfra;
use tonic::Status;

use super::{restoring::restore, *};
use crate::{
    entity::fact,
    invitations::tests as invitations,
    testing::{TestService, reason},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    a_leaver_leaves_below_too_except_above_the_ceiling,
    #[long_on_postgres]
    a_leaver_stays_the_last_owner_of_a_root,
    #[long_on_postgres]
    a_removal_names_the_other_organisations_that_the_caller_sees,
    #[long_on_postgres]
    a_leavers_memberships_are_named_only_to_those_who_may_see_them,
    a_former_member_and_an_invitee_lose_all_that_waits_below,
    #[long_on_postgres]
    only_people_who_are_known_in_the_subtree_are_excluded,
    #[long_on_sqlite]
    a_leavers_list_says_that_there_are_more_memberships,
);

async fn leave(
    by: &Account,
    organisation: &str,
    member: &Account,
    recursive: bool,
) -> Result<RemoveMembershipResponse, Status> {
    let request = RemoveMembershipRequest {
        organisation_id: organisation.to_owned(),
        user_id: member.id.to_string(),
        request_id: String::new(),
        recursive,
    };
    Ok(by.memberships().remove_membership(request).await?.into_inner())
}

/// Returns each membership below as the name of its organisation and its outcome, sorted.
fn outcomes(response: Result<RemoveMembershipResponse, Status>) -> Vec<String> {
    let write = |it: MembershipBelow| {
        let outcome = if it.is_removed { "removed" } else { &it.reason };
        format!("{}:{outcome}", it.organisation_display_name)
    };
    let mut all: Vec<_> = response.unwrap().memberships_below.into_iter().map(write).collect();
    all.sort();
    all
}

async fn a_leaver_leaves_below_too_except_above_the_ceiling(test_infra: TestInfra) {
    let fixture = TestService::of_depth(test_infra, 3).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let (_, other) = fixture.root("XYZ").await;
    let school = fixture.organisation(&owner, "School", &root).await;
    let class = fixture.organisation(&owner, "Class", &school).await;
    let office = fixture.organisation(&owner, "Office", &root).await;
    let admin = fixture.member("admin@example.com", &root, &["admin"]).await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    for (place, role) in
        [(&school, "user"), (&class, "admin"), (&office, "owner"), (&other, "user")]
    {
        fixture.grant(&ada, place.parse().unwrap(), &[role]).await;
    }

    assert_eq!(outcomes(leave(&admin, &root, &ada, false).await), ["Class:", "Office:", "School:"]);
    assert!(fixture.allows(&ada, &school, "organisations.read").await);
    assert_eq!(
        outcomes(leave(&admin, &root, &ada, true).await),
        ["Class:removed", "Office:GRANT_CEILING_EXCEEDED", "School:removed"]
    );
    for (place, is_member) in [(&root, false), (&class, false), (&office, true), (&other, true)] {
        assert_eq!(fixture.allows(&ada, place, "organisations.read").await, is_member);
    }
    // Three memberships have ended, and the second call has excluded her at the root.
    assert_eq!(fixture.history("members.remove", &ada.id.to_string()).await, 4);

    // A refusal of every membership changes nothing.
    let offer = fixture.invite(&owner, &school, &ada.email).await;
    assert_eq!(outcomes(leave(&admin, &root, &ada, true).await), ["Office:GRANT_CEILING_EXCEEDED"]);
    assert_eq!(invitations::get(&owner, &offer).await.state(), InvitationState::Pending);
    assert_eq!(restore(&admin, &class, &ada).await.unwrap().roles, ["admin"]);

    let removed = outcomes(leave(&owner, &root, &ada, true).await);
    assert_eq!(removed, ["Class:removed", "Office:removed"]);
    assert_eq!(reason(restore(&admin, &school, &ada).await), "NOTHING_TO_UNDO");
    assert_eq!(restore(&admin, &class, &ada).await.unwrap().roles, ["admin"]);
    assert_eq!(reason(restore(&admin, &office, &ada).await), "GRANT_CEILING_EXCEEDED");

    // If the removal itself is refused, nothing ends below.
    fixture.grant(&ada, root.parse().unwrap(), &["owner"]).await;
    assert_eq!(reason(leave(&admin, &root, &ada, true).await), "GRANT_CEILING_EXCEEDED");
    get(&admin, &class, &ada).await.unwrap();
}

async fn a_removal_names_the_other_organisations_that_the_caller_sees(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("Northfield").await;
    let (_, rival) = fixture.root("Rival").await;
    let hill = fixture.organisation(&owner, "Hillside", &root).await;
    let oak = fixture.organisation(&owner, "Oakwood", &root).await;
    let head = fixture.member("head@example.com", &hill, &["admin"]).await;
    fixture.grant(&head, root.parse().unwrap(), &["user"]).await;
    let ada = fixture.member("ada@example.com", &oak, &["user"]).await;
    fixture.grant(&ada, rival.parse().unwrap(), &["user"]).await;
    let application = fixture.application_for(&owner, &hill);
    let operator = fixture.platform_owner().await;
    for (by, names) in
        [(&owner, "Oakwood"), (&operator, "Oakwood"), (&head, ""), (&application, "")]
    {
        let others = leave(by, &hill, &ada, false).await.unwrap().other_organisations;
        assert_eq!(String::from_iter(others.into_iter().map(|it| it.display_name)), names);
    }
}

async fn a_leaver_stays_the_last_owner_of_a_root(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (ada, root) = fixture.root("ABC Holdings").await;
    let (_, other) = fixture.root("XYZ").await;
    fixture.grant(&ada, other.parse().unwrap(), &["owner"]).await;
    let operator = fixture.platform_owner().await;
    remove(&operator, &root, &operator).await.unwrap();

    let everywhere = leave(&operator, &Uuid::nil().to_string(), &ada, true).await;
    assert_eq!(outcomes(everywhere), ["ABC Holdings:LAST_OWNER", "XYZ:removed"]);
    assert!(fixture.allows(&ada, &root, "owners.manage").await);
}

async fn a_leavers_memberships_are_named_only_to_those_who_may_see_them(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let role = CreateRoleRequest {
        organisation_id: root.clone(),
        key: "remover".to_owned(),
        display_name: "Remover".to_owned(),
        permissions: keys(&["organisations.read", "members.remove"]),
        ..Default::default()
    };
    owner.roles().create_role(role).await.unwrap();
    let remover = fixture.member("remover@example.com", &root, &["remover", "user"]).await;
    let closed = fixture.organisation(&owner, "Closed", &root).await;
    let ada = fixture.member("ada@example.com", &closed, &["user"]).await;
    let bob = fixture.member("bob@example.com", &closed, &["user"]).await;
    let archive = ArchiveOrganisationRequest { id: closed, ..Default::default() };
    owner.organisations().archive_organisation(archive).await.unwrap();

    assert_eq!(outcomes(leave(&remover, &root, &ada, false).await), [""; 0]);
    assert_eq!(outcomes(leave(&remover, &root, &ada, true).await), [":removed"]);
    assert_eq!(outcomes(leave(&owner, &root, &bob, true).await), ["Closed:removed"]);
    let application = fixture.application_for(&owner, &root);
    assert_eq!(outcomes(leave(&application, &root, &ada, false).await), [""; 0]);
    assert_eq!(reason(leave(&application, &root, &ada, true).await), "PERMISSION_MISSING");
}

async fn a_former_member_and_an_invitee_lose_all_that_waits_below(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = &fixture.root("Northfield").await;
    let (rival, other_root) = &fixture.root("Rival").await;
    let hill = &fixture.organisation(owner, "Hillside", root).await;
    let oak = &fixture.organisation(owner, "Oakwood", root).await;
    let role = CreateRoleRequest {
        organisation_id: root.clone(),
        key: "remover".to_owned(),
        permissions: keys(&["organisations.read", "members.remove"]),
        ..Default::default()
    };
    owner.roles().create_role(role).await.unwrap();
    let remover = &fixture.member("remover@example.com", root, &["remover"]).await;
    let mary = &fixture.member("mary@example.com", hill, &["user"]).await;
    let eve = &fixture.person("eve@example.com");

    for person in [mary, eve] {
        let offer = invitations::invite(owner, oak, &person.email, &["admin"]).await.unwrap();
        let elsewhere = fixture.invite(rival, other_root, &person.email).await;
        remove(owner, hill, person).await.unwrap();
        assert_eq!(reason(leave(remover, root, person, true).await), "PERMISSION_MISSING");
        assert_eq!(invitations::get(owner, &offer.id).await.state(), InvitationState::Pending);

        for revoked in [1, 0] {
            let answer = leave(owner, root, person, true).await.unwrap();
            assert_eq!((answer.was_no_member, answer.revoked_invitation_count), (true, revoked));
        }
        assert_eq!(invitations::get(owner, &offer.id).await.state(), InvitationState::Revoked);
        invitations::accept(person, &elsewhere).await.unwrap();
    }
}

async fn only_people_who_are_known_in_the_subtree_are_excluded(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = &fixture.root("Northfield").await;
    let (rival, other_root) = &fixture.root("Rival").await;
    let hill = &fixture.organisation(owner, "Hillside", root).await;
    let former = &fixture.member("former@example.com", hill, &["user"]).await;
    remove(owner, hill, former).await.unwrap();
    let invitee = &fixture.person("invitee@example.com");
    fixture.invite(owner, hill, &invitee.email).await;
    let stranger = &fixture.member("stranger@example.com", other_root, &["user"]).await;
    remove(rival, other_root, stranger).await.unwrap();
    fixture.invite(rival, other_root, &stranger.email).await;

    for (person, exclusions) in [(former, 1), (invitee, 1), (stranger, 0)] {
        let answer = leave(owner, root, person, true).await.unwrap();
        let stored = fact::Entity::find()
            .filter(fact::Column::SubjectId.eq(person.id))
            .filter(fact::Column::OrganisationId.eq(root.parse::<Uuid>().unwrap()))
            .filter(fact::Column::Kind.eq("member_excluded"));
        assert_eq!(stored.count(fixture.service.database.read()).await.unwrap(), exclusions);
        if exclusions == 0 {
            assert_eq!(
                answer,
                RemoveMembershipResponse { was_no_member: true, ..Default::default() }
            );
        }
    }
}

async fn a_leavers_list_says_that_there_are_more_memberships(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let ada = fixture.person("ada@example.com");
    for number in 0..101 {
        let school = fixture.organisation(&owner, &format!("School {number}"), &root).await;
        fixture.grant(&ada, school.parse().unwrap(), &["user"]).await;
    }
    let response = leave(&owner, &root, &ada, false).await.unwrap();
    assert_eq!((response.memberships_below.len(), response.has_more), (100, true));
}

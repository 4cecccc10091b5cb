//! The names of members, and their correction.

use api::{
    identity::v1::UserStatus,
    organisation::v1::{ListMembershipsRequest, ProposeMemberNameRequest},
};
use sea_orm::{ConnectionTrait as _, EntityTrait as _};
use testkit::TestInfra;
use tonic::Code;

use crate::{
    data_care::copies::users::{Trigger, follow},
    entity::person,
    testing::{Account, Replica, TestService, reason},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    a_proposed_name_is_for_members_and_within_limits,
    the_parts_of_a_name_follow_the_account,
    an_earlier_release_leaves_no_outdated_parts
);

async fn a_proposed_name_is_for_members_and_within_limits(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let (_, other) = fixture.root("XYZ").await;
    let ada = fixture.member("ada@example.com", &root, &["approver"]).await;
    let bob = fixture.member("bob@example.com", &root, &["user"]).await;
    let eve = fixture.member("eve@example.com", &other, &["owner"]).await;
    let propose = async |by: &Account, member: &Account, name: &str, request_id: &str| {
        let request = ProposeMemberNameRequest {
            organisation_id: root.clone(),
            user_id: member.id.to_string(),
            display_name: name.to_owned(),
            request_id: request_id.to_owned(),
            family_name: String::new(),
            given_name: String::new(),
        };
        by.memberships().propose_member_name(request).await
    };
    assert_eq!(reason(propose(&ada, &bob, "Robert", "").await), "PERMISSION_MISSING");
    assert_eq!(reason(propose(&eve, &bob, "Robert", "").await), "ORGANISATION_NOT_FOUND");
    assert_eq!(reason(propose(&owner, &eve, "Eva", "").await), "MEMBERSHIP_NOT_FOUND");
    let two_lines = propose(&owner, &bob, "Bob\nCall us", "").await;
    assert_eq!(two_lines.unwrap_err().code(), Code::InvalidArgument);
    assert_eq!(fixture.proposed_names(), [""; 0]);

    // Neither the state of the account nor a retry makes a difference.
    fixture.set_account_status(&bob, UserStatus::Suspended);
    let key = fixture.service.clock.new_id().to_string();
    for (name, request_id) in [("Rob", &*key), ("Rob", &key), ("Robert", ""), ("Bert", "")] {
        propose(&owner, &bob, name, request_id).await.unwrap();
    }
    assert_eq!(reason(propose(&owner, &bob, "Bobby", "").await), "TOO_MANY_NAME_PROPOSALS");
    propose(&owner, &ada, "Ada King", "").await.unwrap();
    assert_eq!(fixture.proposed_names(), ["Rob", "Robert", "Bert", "Ada King"]);
    assert_eq!(fixture.history("members.propose_name", &bob.id.to_string()).await, 3);
}

/// Renames an account without an event. A full sync must find that.
async fn rename(fixture: &TestService, who: &Account, [display, given, family]: [&str; 3]) {
    fixture.change_account(who, |user| {
        user.display_name = display.to_owned();
        user.given_name = given.to_owned();
        user.family_name = family.to_owned();
    });
    assert!(follow(&fixture.service, who.id, Trigger::FullSync).await.unwrap());
}

async fn the_parts_of_a_name_follow_the_account(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("Hillside").await;
    let maria = fixture.member("maria@example.com", &root, &["user"]).await;
    fixture.seal_feed().await;
    let mut replica = Replica::new(owner.clone(), &root).await;
    for (name, position) in [
        (["Mia", "Maria", "Smit"], 2),
        (["Mia", "Maria", "Berg"], 0),
        (["Mia", "Marie", "Berg"], 0),
        (["Mimi", "Marie", "Berg"], 0),
        (["Mimi", "", ""], 1),
    ] {
        rename(&fixture, &maria, name).await;
        let request = ListMembershipsRequest {
            organisation_id: root.clone(),
            order_by: "last_name".to_owned(),
            ..Default::default()
        };
        let list = owner.memberships().list_memberships(request).await.unwrap().into_inner();
        let member = &list.memberships[position];
        assert_eq!([&member.display_name, &member.given_name, &member.family_name], name);
        fixture.seal_feed().await;
        assert_eq!(replica.differences().await.unwrap(), [""; 0], "{name:?}");
    }
}

async fn an_earlier_release_leaves_no_outdated_parts(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let maria = fixture.person("maria@example.com");
    let database = fixture.service.database.write();
    for (name, expected) in
        [("Maria Smit", ["", ""]), ("", ["", ""]), ("Maria Berg", ["Maria", "Berg"])]
    {
        rename(&fixture, &maria, ["Maria Berg", "Maria", "Berg"]).await;
        database
            .execute_unprepared(&format!("UPDATE people SET display_name = '{name}'"))
            .await
            .unwrap();
        let copy = person::Entity::find_by_id(maria.id).one(database).await.unwrap().unwrap();
        assert_eq!([copy.given_name, copy.family_name], expected, "{name}");
    }
}

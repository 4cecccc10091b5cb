//! An administrator proposes a corrected name.

use api::{identity::v1::UserStatus, organisation::v1::ProposeMemberNameRequest};
use testkit::TestInfra;
use tonic::Code;

use crate::testing::{Account, TestService, reason};

testkit::on_both_databases!(a_proposed_name_is_for_members_and_within_limits);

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

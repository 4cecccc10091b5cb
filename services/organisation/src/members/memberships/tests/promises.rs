//! Pending invitations and access requests end when a member is removed or suspended.

use api::organisation::v1::*;
use kernel::Duration;
use testkit::TestInfra;

use super::*;
use crate::{
    invitations::tests::{accept, get as invitation, invite, invite_with},
    testing::{TestService, reason},
};

testkit::on_both_databases!(
    a_removed_member_cannot_accept_an_earlier_invitation,
    #[long_on_postgres]
    a_suspended_member_cannot_leave_and_come_back_by_an_invitation,
    #[long_on_postgres]
    a_member_whose_membership_ends_keeps_pending_invitations,
    a_simultaneous_removal_and_acceptance_leave_no_member,
);

async fn a_removed_member_cannot_accept_an_earlier_invitation(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let child = fixture.organisation(&owner, "Child", &root).await;
    let (_, elsewhere) = fixture.root("XYZ").await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    let here = invite(&owner, &root, &ada.email, &["admin"]).await.unwrap().id;
    let below = invite(&owner, &child, &ada.email, &["user"]).await.unwrap().id;
    let other = fixture.platform_owner().await;
    let other = invite(&other, &elsewhere, &ada.email, &["user"]).await.unwrap().id;
    let request = CreateAccessRequestRequest {
        organisation_id: child.clone(),
        role: "approver".to_owned(),
        ..Default::default()
    };
    let requested =
        ada.access_requests().create_access_request(request).await.unwrap().into_inner();

    remove(&owner, &root, &ada).await.unwrap();
    for id in [&here, &below] {
        assert_eq!(reason(accept(&ada, id).await), "INVITATION_REVOKED");
        assert_eq!(fixture.history("members.remove", id).await, 1);
    }
    let id = requested.access_request.unwrap().id;
    let requested = ada.access_requests().get_access_request(GetAccessRequestRequest { id }).await;
    let requested = requested.unwrap().into_inner().access_request.unwrap();
    assert_eq!(requested.state(), AccessRequestState::Withdrawn);
    let filter = AuditFilter {
        organisation_id: root.clone(),
        access_request_id: requested.id,
        action: "members.remove".to_owned(),
        ..Default::default()
    };
    let request = ListAuditRecordsRequest { filter: Some(filter), ..Default::default() };
    let history = owner.audit().list_audit_records(request).await.unwrap().into_inner().records;
    assert_eq!(
        history[0].details,
        ["role:approver", "roles=approver", "state=withdrawn", "reason=membership_ended"]
    );
    // Invitations to other organisations stay valid, and so does a new one to the same organisation.
    accept(&ada, &other).await.unwrap();
    let anew = invite(&owner, &root, &ada.email, &["user"]).await.unwrap().id;
    accept(&ada, &anew).await.unwrap();
}

async fn a_suspended_member_cannot_leave_and_come_back_by_an_invitation(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    let offered = invite(&owner, &root, &ada.email, &["admin"]).await.unwrap().id;
    suspend(&owner, &root, &ada).await.unwrap();
    let later = invite(&owner, &root, &ada.email, &["admin"]).await.unwrap().id;
    remove(&ada, &root, &ada).await.unwrap();
    for id in [&offered, &later] {
        assert_eq!(reason(accept(&ada, id).await), "INVITATION_REVOKED");
    }
    assert!(!fixture.allows(&ada, &root, "organisations.read").await);
}

async fn a_member_whose_membership_ends_keeps_pending_invitations(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    let end = Some(api::timestamp(fixture.now() + Duration::hours(1)));
    set_end(&owner, &root, &ada, end).await.unwrap();
    let for_longer = |offer: &mut Invitation| {
        offer.roles = vec!["approver".to_owned()];
        offer.membership_expires_at = Some(api::timestamp(fixture.now() + Duration::days(9)));
    };
    let offered = invite_with(&owner, &root, &ada.email, for_longer).await.unwrap().id;
    fixture.pass(Duration::hours(2));
    while crate::members::memberships::begin_and_end::begin_and_end(&fixture.service).await.unwrap()
    {
    }
    let owner = fixture.person(&owner.email);
    assert_eq!(invitation(&owner, &offered).await.state(), InvitationState::Pending);
    accept(&fixture.person(&ada.email), &offered).await.unwrap();
}

async fn a_simultaneous_removal_and_acceptance_leave_no_member(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    for round in 0..fixture.test_infra.rounds() {
        let ada = fixture.member(&format!("ada{round}@example.com"), &root, &["user"]).await;
        let id = invite(&owner, &root, &ada.email, &["admin"]).await.unwrap().id;
        let answers = testkit::race(2, |index| {
            let (owner, ada, root, id) = (owner.clone(), ada.clone(), root.clone(), id.clone());
            async move {
                match index {
                    0 => reason(remove(&owner, &root, &ada).await),
                    _ => reason(accept(&ada, &id).await),
                }
            }
        });
        let answers = fixture.meet(round, &format!("invitations WHERE id = '{id}'"), answers).await;
        assert_eq!(answers[0], "OK", "round {round}");
        assert!(["OK", "INVITATION_REVOKED"].contains(&answers[1].as_str()), "{answers:?}");
        assert!(!fixture.allows(&ada, &root, "organisations.read").await, "round {round}");
    }
}

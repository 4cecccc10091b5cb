//! Invitees whose address has changed, or may be somebody else's.

use api::organisation::v1::{
    ApproveAccessRequestRequest, DeclineInvitationRequest, ListOwnInvitationsRequest,
};
use kernel::Sealed;

use super::*;
use crate::{
    entity::directory, error::Error, invitations::answers::invitee_only::require_mailbox,
    members::memberships::accounts,
};

testkit::on_both_databases!(
    #[long_on_postgres]
    only_the_link_answers_for_a_former_or_doubtful_address,
    #[long_on_postgres]
    an_account_that_cannot_be_read_accepts_nothing,
    #[long_on_postgres]
    require_sso_checks_the_present_address_at_acceptance_and_approval,
    a_work_address_counts_after_an_sso_sign_in_since_the_last_email,
    an_invitation_ends_when_its_account_leaves_a_work_address,
    #[long_on_postgres]
    the_own_list_lacks_an_invitation_to_a_former_address,
);

const WORK: &str = "ada@staff.example";
const HOME: &str = "ada@home.example";

/// Accepts an invitation with its first link, and returns the reason of the answer.
async fn accept_with_link(fixture: &TestService, by: &Account, id: &str) -> String {
    let link_token =
        fixture.service.link_key.seal(Sealed { id: id.parse().unwrap(), generation: 1 });
    let request = AcceptInvitationRequest { id: id.to_owned(), link_token, ..Default::default() };
    reason(by.invitations().accept_invitation(request).await)
}

async fn with_directory(test_infra: TestInfra) -> TestService {
    let fixture = TestService::set(test_infra).await;
    let domains = "staff.example".to_owned();
    let staff = directory::Model { id: Uuid::max(), version: 1, domains, ..Default::default() };
    directory::remember(fixture.service.database.write(), staff).await.unwrap();
    fixture
}

async fn only_the_link_answers_for_a_former_or_doubtful_address(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    for (email, is_renamed) in [(WORK, true), ("bob@staff.example", false)] {
        let invitee = fixture.person(email);
        let id = invite(&owner, &root, email, &["admin"]).await.unwrap().id;
        match is_renamed {
            true => fixture.change_address(&invitee, HOME),
            false => fixture.set_work_address(email, None),
        }
        assert_eq!(reason(accept(&invitee, &id).await), "INVITEE_REQUIRED");
        assert_eq!(reason(decline(&invitee, &id).await), "INVITEE_REQUIRED");
        if is_renamed {
            assert_eq!(accept_with_link(&fixture, &invitee, &id).await, "OK");
            continue;
        }
        for (generation, expected) in [(2, "INVITEE_REQUIRED"), (1, "OK")] {
            let link_token =
                fixture.service.link_key.seal(Sealed { id: id.parse().unwrap(), generation });
            let request =
                DeclineInvitationRequest { id: id.clone(), link_token, ..Default::default() };
            assert_eq!(reason(invitee.invitations().decline_invitation(request).await), expected);
        }
    }
}

async fn the_own_list_lacks_an_invitation_to_a_former_address(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let ada = fixture.person(WORK);
    invite(&owner, &root, WORK, &["admin"]).await.unwrap();
    for (email, expected) in [(WORK, 1), (HOME, 0)] {
        fixture.change_address(&ada, email);
        fixture.report_account(&ada, ada.id, api::identity::v1::UserChange::Email).await;
        let listed =
            ada.invitations().list_own_invitations(ListOwnInvitationsRequest::default()).await;
        assert_eq!(listed.unwrap().into_inner().invitations.len(), expected, "{email}");
    }
}

async fn an_account_that_cannot_be_read_accepts_nothing(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let outsider = fixture.person(HOME);
    let id = invite(&owner, &root, HOME, &[]).await.unwrap().id;
    fixture.fail_reading(outsider.id);
    accept(&outsider, &id).await.unwrap_err();
    fixture.fail_reading(Uuid::nil());

    // An answer that does not clear the address counts as a doubt.
    let row = invitation::Entity::find_by_id(id.parse::<Uuid>().unwrap());
    let row = row.one(fixture.service.database.read()).await.unwrap().unwrap();
    let silent = accounts::Account { email: HOME.to_owned(), ..Default::default() };
    let refusal = require_mailbox(&fixture.service, &row, "", Some(&silent));
    assert!(matches!(refusal, Err(Error::LinkRequired)));
    accept(&outsider, &id).await.unwrap();
}

async fn require_sso_checks_the_present_address_at_acceptance_and_approval(test_infra: TestInfra) {
    let fixture = with_directory(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let approver = fixture.member("head@staff.example", &root, &["owner"]).await;
    policy(&fixture, &root, |row| {
        row.password_accounts = 2;
        row.approval_required = true;
    })
    .await;
    // Her token and this service's copy keep the work address.
    let ada = fixture.person(WORK);
    let id = invite(&owner, &root, WORK, &[]).await.unwrap().id;
    fixture.change_address(&ada, HOME);
    assert_eq!(accept_with_link(&fixture, &ada, &id).await, "PASSWORD_ACCOUNTS_REFUSED");
    fixture.change_address(&ada, WORK);
    let id = accept(&ada, &id).await.unwrap().access_request_id;

    for (email, expected) in [(HOME, "PASSWORD_ACCOUNTS_REFUSED"), (WORK, "OK")] {
        fixture.change_address(&ada, email);
        let request = ApproveAccessRequestRequest { id: id.clone(), ..Default::default() };
        assert_eq!(
            reason(approver.access_requests().approve_access_request(request).await),
            expected
        );
    }
}

async fn a_work_address_counts_after_an_sso_sign_in_since_the_last_email(test_infra: TestInfra) {
    let fixture = with_directory(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let ada = fixture.person(WORK);
    let sign_in = || {
        fixture.pass(Duration::seconds(1));
        fixture.set_work_address(WORK, Some(fixture.now()));
        fixture.pass(Duration::seconds(1));
    };
    sign_in();
    let id = invite(&owner, &root, WORK, &["admin"]).await.unwrap().id;
    assert_eq!(reason(accept(&ada, &id).await), "INVITEE_REQUIRED");
    sign_in();
    reissue(&owner, &id).await.unwrap();
    assert_eq!(reason(accept(&ada, &id).await), "INVITEE_REQUIRED", "it may be for a successor");
    sign_in();
    accept(&ada, &id).await.unwrap();
}

async fn an_invitation_ends_when_its_account_leaves_a_work_address(test_infra: TestInfra) {
    use api::identity::v1::UserChange;
    let fixture = with_directory(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let ada = fixture.person(WORK);
    fixture.report_account(&ada, ada.id, UserChange::Updated).await;
    let id = invite(&owner, &root, WORK, &["admin"]).await.unwrap().id;
    fixture.change_address(&ada, "lovelace@staff.example");
    // Until the event arrives, a resend would give the invitation to the next reader of the mailbox.
    assert_eq!(reason(reissue(&owner, &id).await), "INVITATION_REVOKED");
    // Like those of 0.6.0, this event does not say that the address may pass on.
    fixture.report_account(&ada, ada.id, UserChange::Email).await;
    assert_eq!(get(&owner, &id).await.state(), InvitationState::Revoked);
}

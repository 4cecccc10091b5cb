//! Imported people whose address is unverified.

use api::organisation::v1::{
    CreateMembershipRequest, GetMembershipMailRequest, GetPersonAccessRequest,
    ImportInvitationsRequest, ImportOutcome, Invitation, InvitationState,
    ListApplicationAccessRequest, UpdateInvitationRequest,
};

use super::*;
use crate::{applications::tests as applications, entity::person, invitations::expire::expire};

testkit::on_both_databases!(
    #[long_on_postgres]
    t03_an_application_gets_an_address_only_once_it_is_verified,
    t03_an_invitation_does_not_take_an_unverified_member_for_its_invitee,
    the_invitations_follow_an_unverified_address_and_the_rights_stay,
    #[long_on_postgres]
    a_copy_of_the_verification_is_repaired_but_never_by_an_older_one,
    an_expired_invitation_is_revoked_only_once_its_member_is_verified,
);

const ADA: &str = "ada@example.com";

fn set_unverified(fixture: &TestService, who: &Account, is_unverified: bool) {
    fixture.change_account(who, |user| {
        user.email_unverified = is_unverified;
        user.has_mfa = Some(false);
    });
}

/// Returns a member whose address is unverified.
async fn imported(fixture: &TestService, root: &str) -> Account {
    let ada = fixture.member(ADA, root, &["user"]).await;
    set_unverified(fixture, &ada, true);
    let database = fixture.service.database.write();
    let _ =
        people::sign_in::store_verification(database, ada.id, true, fixture.now()).await.unwrap();
    ada
}

fn changed(who: &Account, change: UserChange, fields: &[&str]) -> UserChanged {
    UserChanged {
        user_id: who.id.to_string(),
        change: change.into(),
        fields: fields.iter().map(|&it| it.to_owned()).collect(),
        ..Default::default()
    }
}

async fn invitation(by: &Account, id: &str) -> Invitation {
    let answer = by.invitations().get_invitation(GetInvitationRequest { id: id.to_owned() }).await;
    answer.unwrap().into_inner().invitation.unwrap()
}

async fn t03_an_application_gets_an_address_only_once_it_is_verified(mut test_infra: TestInfra) {
    let (sink, access_url) = HttpSink::start(&[]).await;
    std::sync::Arc::make_mut(&mut test_infra.infra.settings).callback_private_networks = true;
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let ada = imported(&fixture, &root).await;
    let request = CreateApplicationRequest {
        organisation_id: root.clone(),
        display_name: "Timetable".to_owned(),
        callback_hosts: vec![access_url.split('/').nth(2).unwrap().to_owned()],
        access_url,
        ..Default::default()
    };
    let created = owner.applications().create_application(request).await.unwrap();
    let application_id = created.into_inner().application.unwrap().id;
    let request = applications::grant(&application_id, &root, &ada, &[]);
    owner.applications().grant_application_access(request).await.unwrap();
    sink.first().await;
    fixture.seal_feed().await;
    let mut replica = Replica::new(owner.clone(), &root).await;
    let claim = async || {
        let request = GetPersonAccessRequest {
            application_id: application_id.clone(),
            user_id: ada.id.to_string(),
            ..Default::default()
        };
        owner.applications().get_person_access(request).await.unwrap().into_inner().email
    };
    let listed = async |query: &str| {
        let request = ListApplicationAccessRequest {
            application_id: application_id.clone(),
            organisation_id: root.clone(),
            query: query.to_owned(),
            ..Default::default()
        };
        let page = owner.applications().list_application_access(request).await.unwrap();
        Vec::from_iter(page.into_inner().access.into_iter().map(|it| it.email))
    };
    assert_eq!(claim().await, "");
    assert_eq!(listed("ada").await, [""]);
    assert_eq!(listed(ADA).await, [""; 0]);

    set_unverified(&fixture, &ada, false);
    report(&fixture, changed(&ada, UserChange::Updated, &["email_verified"])).await;
    assert_eq!(claim().await, ADA);
    assert_eq!(listed(ADA).await, [ADA]);
    assert_eq!(fixture.history("users.verify_email", &ada.id.to_string()).await, 1);
    fixture.seal_feed().await;
    assert_eq!(replica.differences().await.unwrap(), [""; 0]);
    eventually("the second webhook", async || sink.got().into_iter().nth(1)).await;
}

async fn t03_an_invitation_does_not_take_an_unverified_member_for_its_invitee(
    test_infra: TestInfra,
) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let ada = imported(&fixture, &root).await;
    let offer =
        Invitation { organisation_id: root.clone(), email: ADA.to_owned(), ..Default::default() };
    let row = ImportInvitationsRequest { invitation: Some(offer), ..Default::default() };
    let results = owner.invitations().import_invitations(futures::stream::iter([row])).await;
    let result = results.unwrap().into_inner().message().await.unwrap().unwrap();
    assert_eq!(result.outcome(), ImportOutcome::Created);
    let pending = invitation(&owner, &result.invitation_id).await;
    let request = UpdateInvitationRequest {
        invitation: Some(Invitation { first_name: "Ada".to_owned(), ..pending }),
        update_mask: Some(prost_types::FieldMask { paths: vec!["first_name".to_owned()] }),
        ..Default::default()
    };
    owner.invitations().update_invitation(request).await.unwrap();

    // A change of the roles that the invitation offers in an application gives the member nothing.
    let request = CreateApplicationRequest {
        organisation_id: root.clone(),
        display_name: "Timetable".to_owned(),
        redirect_urls: vec!["https://timetable.example/back".to_owned()],
        ..Default::default()
    };
    let created = owner.applications().create_application(request).await.unwrap();
    let application_id = created.into_inner().application.unwrap().id;
    let pending = invitation(&owner, &result.invitation_id).await;
    let request = UpdateInvitationRequest {
        invitation: Some(Invitation { application_id: application_id.clone(), ..pending }),
        update_mask: Some(prost_types::FieldMask { paths: vec!["application_id".to_owned()] }),
        ..Default::default()
    };
    owner.invitations().update_invitation(request).await.unwrap();
    let request = applications::grant(&application_id, &root, &ada, &["user"]);
    let granted = owner.applications().grant_application_access(request).await.unwrap();
    assert_eq!(granted.into_inner().access.unwrap().invitation_id, result.invitation_id);

    // An addition by identifier neither accepts the invitation nor emails the address.
    let school = fixture.organisation(&owner, "School", &root).await;
    let id = fixture.invite(&owner, &school, ADA).await;
    let request = CreateMembershipRequest {
        organisation_id: school.clone(),
        user_id: ada.id.to_string(),
        ..Default::default()
    };
    let added = owner.memberships().create_membership(request).await.unwrap().into_inner();
    assert!(added.membership.unwrap().email_unverified);
    assert_eq!(invitation(&owner, &id).await.state(), InvitationState::Pending);
    let request = GetMembershipMailRequest {
        organisation_id: school,
        user_id: ada.id.to_string(),
        added_by_id: owner.id.to_string(),
        ..Default::default()
    };
    let mut mailer = fixture.account("mailer", "members.mail").memberships();
    assert!(mailer.get_membership_mail(request).await.unwrap().into_inner().superseded);

    set_unverified(&fixture, &ada, false);
    report(&fixture, changed(&ada, UserChange::Updated, &["email_verified"])).await;
    fixture.settle_deferred().await;
    assert_eq!(invitation(&owner, &id).await.state(), InvitationState::Accepted);
    let request = AcceptInvitationRequest { id, ..Default::default() };
    ada.invitations().accept_invitation(request).await.unwrap();
}

async fn the_invitations_follow_an_unverified_address_and_the_rights_stay(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let old = imported(&fixture, &root).await;
    let school = fixture.organisation(&owner, "School", &root).await;
    let office = fixture.organisation(&owner, "Office", &root).await;
    let reissued = fixture.invite(&owner, &school, ADA).await;
    let expired = fixture.invite(&owner, &office, ADA).await;
    fixture.pass(Duration::hours(49));
    let owner = fixture.person(&owner.email);
    for id in [&reissued, &expired] {
        eventually("the timer has ended it", async || {
            (fixture.history("invitations.expire", id).await == 1).then_some(())
        })
        .await;
    }
    let pending = fixture.invite(&owner, &root, ADA).await;

    fixture.change_address(&old, "old@nobody.invalid");
    let new = fixture.person(ADA);
    let replaced_by_id = new.id.to_string();
    report(&fixture, UserChanged { replaced_by_id, ..changed(&old, UserChange::Email, &[]) }).await;
    assert_eq!(fixture.history("users.release_email", &old.id.to_string()).await, 1);
    assert!(!fixture.allows(&new, &root, "organisations.read").await);
    assert!(
        fixture.allows(&fixture.person("old@nobody.invalid"), &root, "organisations.read").await
    );
    let request = ReissueInvitationRequest { id: reissued.clone(), ..Default::default() };
    owner.invitations().reissue_invitation(request).await.unwrap();
    for id in [&pending, &reissued] {
        assert_eq!(invitation(&owner, id).await.invitee_id, new.id.to_string());
    }

    // With a right address, the old account gets nothing that was sent to the wrong one.
    fixture.change_address(&old, "right@example.com");
    let later = fixture.invite(&owner, &school, "right@example.com").await;
    report(&fixture, changed(&old, UserChange::Email, &["email", "unverified_email"])).await;
    assert_eq!(invitation(&owner, &expired).await.state(), InvitationState::Revoked);
    assert_eq!(invitation(&owner, &later).await.state(), InvitationState::Pending);
}

async fn a_copy_of_the_verification_is_repaired_but_never_by_an_older_one(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let database = fixture.service.database.write();
    let owner = fixture.platform_owner().await;
    let ada = fixture.person(ADA);
    set_unverified(&fixture, &ada, true);
    let request = CreateMembershipRequest {
        organisation_id: PLATFORM.to_string(),
        user_id: ada.id.to_string(),
        roles: vec!["helpdesk".to_owned()],
        ..Default::default()
    };
    owner.memberships().create_membership(request).await.unwrap();
    assert!(person::is_unverified(database, ada.id).await.unwrap());

    let earlier = fixture.now() - Duration::seconds(1);
    set_unverified(&fixture, &ada, false);
    fixture.tell_sign_ins();
    users::refresh(&fixture.service, &[ada.id], Trigger::Refresh).await.unwrap();
    let _ = people::sign_in::store_verification(database, ada.id, true, earlier).await.unwrap();
    assert!(!person::is_unverified(database, ada.id).await.unwrap());
}

async fn an_expired_invitation_is_revoked_only_once_its_member_is_verified(test_infra: TestInfra) {
    let mut fixture = TestService::set(test_infra).await;
    fixture.serve_only_rpcs().await;
    let (owner, root) = fixture.root("ABC").await;
    let ada = imported(&fixture, &root).await;
    let school = fixture.organisation(&owner, "School", &root).await;
    let id = fixture.invite(&owner, &school, ADA).await;
    fixture.pass(Duration::days(4));
    expire(&fixture.service).await.unwrap();
    let owner = fixture.renew(&owner);
    let request = CreateMembershipRequest {
        organisation_id: school,
        user_id: ada.id.to_string(),
        ..Default::default()
    };
    owner.memberships().create_membership(request).await.unwrap();
    assert_eq!(invitation(&owner, &id).await.state(), InvitationState::Expired);

    set_unverified(&fixture, &ada, false);
    let event = changed(&ada, UserChange::Updated, &["email_verified"]);
    let message = fixture.identity_event("identity.user.changed.v1", ada.id, &event);
    handle(&fixture.service, message).await.unwrap();
    fixture.settle_deferred().await;
    assert_eq!(invitation(&owner, &id).await.state(), InvitationState::Revoked);
}

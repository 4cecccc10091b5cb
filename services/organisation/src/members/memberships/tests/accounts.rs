//! What happens to memberships when an account ends.

use api::organisation::v1::*;
use kernel::{Duration, Uuid};
use sea_orm::EntityTrait as _;
use testkit::{TestInfra, eventually};
use tonic::Status;
use tonic_types::StatusExt as _;

use super::*;
use crate::{
    entity::invitation,
    foundation::writers::invitations::apply_delivery_updates,
    invitations::tests::accept,
    shared_rules::people,
    testing::{TestService, reason},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    a_person_leaves_everything_before_the_account_is_erased,
    #[long_on_postgres]
    the_last_owner_must_name_a_successor,
    #[long_on_postgres]
    only_users_who_are_not_used_anywhere_are_found,
    #[long_on_postgres]
    a_person_is_unused_only_after_the_mail_about_the_end,
    a_person_was_not_told_if_nobody_knows_what_became_of_the_mail,
    #[long_on_postgres]
    the_service_account_of_an_organisation_stays_there,
);

async fn remove_all(by: &Account, user: &Account) -> Result<(), Status> {
    let request = RemoveAllMembershipsRequest { user_id: user.id.to_string() };
    by.memberships().remove_all_memberships(request).await.map(|_| ())
}

async fn a_person_leaves_everything_before_the_account_is_erased(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let (other, elsewhere) = fixture.root("XYZ").await;
    let ada = fixture.member("ada@example.com", &root, &["admin"]).await;
    let offered = fixture.invite(&other, &elsewhere, "ada@example.com").await;
    fixture.grant(&ada, elsewhere.parse().unwrap(), &["user"]).await;
    assert_eq!(reason(remove_all(&owner, &ada).await), "ORGANISATION_NOT_FOUND");
    let platform = fixture.platform_owner().await;
    for by in [&ada, &ada, &platform] {
        remove_all(by, &ada).await.unwrap();
    }
    for (by, at) in [(&owner, &root), (&other, &elsewhere)] {
        assert_eq!(reason(get(by, at, &ada).await), "MEMBERSHIP_NOT_FOUND");
    }
    assert_eq!(reason(accept(&ada, &offered).await), "INVITATION_REVOKED");
}

async fn the_last_owner_must_name_a_successor(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let platform = fixture.platform_owner().await;
    remove(&platform, &root, &platform).await.unwrap();
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    let refused = remove_all(&owner, &owner).await.unwrap_err();
    assert_eq!(refused.get_details_error_info().unwrap().metadata["organisation"], "ABC");
    assert_eq!(reason(Err::<(), _>(refused)), "LAST_OWNER");
    assert!(get(&owner, &root, &owner).await.is_ok(), "nothing has changed");
    // Suspending the account first does not help: it can be resumed.
    let database = fixture.service.database.write();
    let _ = people::suspend(database, owner.id, true, fixture.now(), fixture.now()).await.unwrap();
    assert_eq!(reason(remove_all(&platform, &owner).await), "LAST_OWNER");
    let _ = people::suspend(database, owner.id, false, fixture.now(), fixture.now()).await.unwrap();
    set_roles(&owner, &root, &ada, &["owner"]).await.unwrap();
    remove_all(&owner, &owner).await.unwrap();
}

async fn only_users_who_are_not_used_anywhere_are_found(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let invited = async |email: &str| {
        let id = fixture.invite(&owner, &root, email).await;
        let request = GetInvitationRequest { id: id.clone() };
        let found = owner.invitations().get_invitation(request).await.unwrap().into_inner();
        (id, found.invitation.unwrap().invitee_id)
    };
    let (revoked, revokee) = invited("eve@example.com").await;
    let (_, expired) = invited("joe@example.com").await;
    let request = RevokeInvitationRequest { id: revoked, ..Default::default() };
    owner.invitations().revoke_invitation(request).await.unwrap();
    let find = async |scopes: &str, ids: Vec<String>| {
        let request = FindUnusedUsersRequest { user_ids: ids, ..Default::default() };
        fixture.account("identity", scopes).memberships().find_unused_users(request).await
    };
    let stranger = Uuid::from_u128(7).to_string();
    let all = vec![owner.id.to_string(), revokee.clone(), expired.clone(), stranger.clone()];
    assert_eq!(reason(find("users.read", all.clone()).await), "SCOPE_MISSING");
    let found = find("users.dispose", all.clone()).await.unwrap().into_inner().users;
    let ids: Vec<_> = found.iter().map(|user| user.user_id.clone()).collect();
    assert_eq!(ids, [revokee, stranger]);
    assert_eq!((&*found[0].organisation_display_name, &found[0].informed_at), ("ABC", &None));
}

/// Invites a person whose invitation then expires. Returns the identifiers of the invitation and of the person.
async fn invite_and_expire(fixture: &TestService) -> (Uuid, String) {
    let (owner, root) = fixture.root("ABC").await;
    let id = fixture.invite(&owner, &root, "joe@example.com").await.parse().unwrap();
    let read = async || {
        let found = invitation::Entity::find_by_id(id).one(fixture.service.database.read()).await;
        found.unwrap().unwrap()
    };
    let joe = read().await.invitee_id.to_string();
    fixture.pass(Duration::days(4));
    assert_eq!(find_unused(fixture, &joe).await, None, "the timer has not reached the invitation");
    eventually("the invitation is marked as expired", async || {
        (read().await.state == invitation::State::Expired).then_some(())
    })
    .await;
    (id, joe)
}

async fn find_unused(fixture: &TestService, user: &str) -> Option<UnusedUser> {
    let request = FindUnusedUsersRequest { user_ids: vec![user.to_owned()], ..Default::default() };
    let mut identity = fixture.account("identity", "users.dispose").memberships();
    identity.find_unused_users(request).await.unwrap().into_inner().users.pop()
}

/// If Usher was off for days after the end of an invitation, the email about it comes late.
async fn a_person_is_unused_only_after_the_mail_about_the_end(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (id, joe) = invite_and_expire(&fixture).await;
    assert_eq!(find_unused(&fixture, &joe).await, None);
    fixture.pass(Duration::hours(1));
    let sent = invitation::DeliveryUpdate {
        issue: Some(1),
        state: invitation::DeliveryState::Sent,
        reason: String::new(),
        changed_at: fixture.now(),
        version: 1,
    };
    let tx = fixture.service.database.begin().await.unwrap();
    apply_delivery_updates(&tx, [(id, sent)].into()).await.unwrap();
    tx.commit().await.unwrap();
    let unused = find_unused(&fixture, &joe).await.unwrap();
    assert_eq!(unused.informed_at, Some(api::timestamp(fixture.now())));
}

/// The identity service then sends an email of its own.
async fn a_person_was_not_told_if_nobody_knows_what_became_of_the_mail(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let _mailer = fixture.listen();
    let (_, joe) = invite_and_expire(&fixture).await;
    fixture.wait_for_relay().await;
    fixture.pass(Duration::days(7));
    fixture.wait_for_relay().await;
    assert_eq!(find_unused(&fixture, &joe).await.unwrap().informed_at, None);
}

async fn the_service_account_of_an_organisation_stays_there(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (_, root) = fixture.root("ABC").await;
    let platform = fixture.platform_owner().await;
    let school = fixture.organisation(&platform, "School", &root).await;
    let portal = fixture.account_for(&school, "portal", "");
    let refused = create(&platform, &root, &portal, &["user"]).await;
    assert_eq!(reason(refused), "SERVICE_ACCOUNT_BOUND");
    create(&platform, &school, &portal, &["user"]).await.unwrap();
    let general = fixture.account_for(&root, "general", "");
    create(&platform, &school, &general, &["user"]).await.unwrap();
}

use api::{identity::v1::*, operations::v1::Erasure};
use kernel::{Duration, Time};
use sea_orm::{ActiveValue::Set, EntityTrait as _, IntoActiveModel as _};
use testkit::TestInfra;

use crate::{
    accounts::users::removal::erasure_queue::require_none_overdue,
    entity::{
        directory_conflict, former_address,
        former_user::{self, RemovalReason},
        scim_request, ticket, user,
    },
    foundation::email_addresses::set_addresses,
    testing::{OWNER, TestService, reason, violations},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    an_erasure_is_overdue_although_others_finish,
    #[long_on_postgres]
    an_erasure_has_each_address_for_the_time_that_it_was_held,
    an_account_that_was_removed_as_unused_can_be_erased,
    an_account_that_a_restore_has_lost_is_erased_with_its_address,
    #[long_on_postgres]
    only_the_platform_erases_by_address_and_only_invitees,
    removals_of_earlier_releases_and_restores_are_queued,
    directory_logs_lose_a_former_address_but_not_its_next_holder,
    the_links_to_the_next_holder_of_an_address_stay,
);

const ADA: &str = "ada@example.com";
const ORGANISATION: &str = "users.read users.invite";

async fn invite(fixture: &TestService, email: &str) -> String {
    let request = CreateInvitedUserRequest { email: email.to_owned(), ..Default::default() };
    let mut users = fixture.account(ORGANISATION).users();
    users.create_invited_user(request).await.unwrap().into_inner().user.unwrap().id
}

async fn remove(fixture: &TestService, id: &str, reason: RemovalReason) {
    let tx = fixture.database.begin().await.unwrap();
    let user = user::lock(&tx, id.parse().unwrap()).await.unwrap().unwrap();
    former_user::remove_user(&tx, &user, reason, user.updated_at).await.unwrap();
    tx.commit().await.unwrap();
}

async fn erase(fixture: &TestService, id: &str) {
    let request = EraseUserRequest { id: id.to_owned(), ..Default::default() };
    fixture.manager().users().erase_user(request).await.unwrap();
}

async fn claim(fixture: &TestService) -> Option<Erasure> {
    let mut copies = fixture.account(ORGANISATION).copies();
    copies.claim_erasure(ClaimErasureRequest {}).await.unwrap().into_inner().erasure
}

async fn finish(fixture: &TestService, id: &str, earlier_user_ids: Vec<String>) {
    let request =
        FinishErasureRequest { user_id: id.to_owned(), is_erased: true, earlier_user_ids };
    fixture.account(ORGANISATION).copies().finish_erasure(request).await.unwrap();
}

async fn an_erasure_has_each_address_for_the_time_that_it_was_held(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    let mut moves = Vec::new();
    for next in ["first@example.com", "second@example.com", "third@example.com"] {
        let id = invite(&fixture, ADA).await;
        let tx = fixture.database.begin().await.unwrap();
        let before = user::lock(&tx, id.parse().unwrap()).await.unwrap().unwrap();
        let after = user::Model { email: next.to_owned(), ..before.clone() };
        set_addresses(&tx, &before, &after, after.created_at).await.unwrap();
        tx.commit().await.unwrap();
        moves.push((id, after.created_at));
        fixture.pass(Duration::minutes(1));
    }
    let (id, moved_at) = &moves[1];
    erase(&fixture, id).await;
    let erasure = claim(&fixture).await.unwrap();
    let emails = Vec::from_iter(erasure.addresses.iter().map(|it| it.email.as_str()));
    assert_eq!(emails, ["second@example.com", ADA]);
    assert_eq!(erasure.addresses[1].period(), moves[0].1..=*moved_at);

    // It returns after a crash, and once more after it was finished.
    for wait in [Duration::minutes(1), Duration::hours(2)] {
        assert_eq!(claim(&fixture).await, None);
        fixture.pass(wait);
        assert_eq!(claim(&fixture).await.as_ref(), Some(&erasure));
        finish(&fixture, id, Vec::new()).await;
    }
    fixture.pass(Duration::hours(2));
    assert_eq!(claim(&fixture).await, None);
    let left = former_address::periods(fixture.database.read(), id.parse().unwrap()).await;
    assert!(left.unwrap().is_empty());
}

async fn an_account_that_was_removed_as_unused_can_be_erased(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    let id = invite(&fixture, ADA).await;
    remove(&fixture, &id, RemovalReason::Unused).await;
    assert_eq!(claim(&fixture).await, None);
    erase(&fixture, &id).await;
    assert!(claim(&fixture).await.is_some_and(|it| it.user_id == id && it.is_certain));
}

async fn an_account_that_a_restore_has_lost_is_erased_with_its_address(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    let present = invite(&fixture, "eve@example.com").await;
    let lost = fixture.new_id().to_string();
    let request = EraseInviteeRequest { email: ADA.to_owned() };
    fixture.manager().users().erase_invitee(request).await.unwrap();
    finish(&fixture, &claim(&fixture).await.unwrap().user_id, vec![present, lost.clone()]).await;
    assert!(claim(&fixture).await.is_some_and(|it| it.user_id == lost && it.is_certain));
    assert_eq!(claim(&fixture).await, None);
}

async fn only_the_platform_erases_by_address_and_only_invitees(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    let request = |email: &str| EraseInviteeRequest { email: email.to_owned() };
    let refused = fixture.person().users().erase_invitee(request(ADA)).await;
    assert_eq!(reason(refused), "PERMISSION_MISSING");
    let mut users = fixture.manager().users();
    assert_eq!(violations(users.erase_invitee(request(OWNER.0)).await), ["email"]);
    let mut mailer = fixture.account("users.read").copies();
    assert_eq!(reason(mailer.claim_erasure(ClaimErasureRequest {}).await), "SCOPE_MISSING");

    let eve = invite(&fixture, "eve@example.com").await;
    let replaced = invite(&fixture, ADA).await;
    remove(&fixture, &replaced, RemovalReason::ReplacedBy(eve.parse().unwrap())).await;
    let unused = invite(&fixture, ADA).await;
    remove(&fixture, &unused, RemovalReason::Unused).await;
    users.erase_invitee(request("Ada@example.com")).await.unwrap();
    let erasure = claim(&fixture).await.unwrap();
    assert_eq!(erasure.addresses[0].email, ADA);
    finish(&fixture, &erasure.user_id, vec![eve.clone(), replaced.clone(), unused.clone()]).await;
    assert_eq!(claim(&fixture).await.unwrap().user_id, unused);
    assert_eq!(claim(&fixture).await, None, "the other two accounts are Eve's");

    users.erase_invitee(request("eve@example.com")).await.unwrap();
    assert_eq!(fixture.organisations().removed, [&*eve]);
    assert_eq!(claim(&fixture).await.unwrap().user_id, eve);
    finish(&fixture, &eve, Vec::new()).await;
    assert_eq!(claim(&fixture).await.unwrap().user_id, replaced);
}

async fn removals_of_earlier_releases_and_restores_are_queued(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    let row = former_user::ActiveModel {
        id: Set(fixture.new_id()),
        created_at: Set(Time::UNIX_EPOCH),
        removed_at: Set(Time::UNIX_EPOCH),
        ..Default::default()
    };
    let database = fixture.database.write();
    former_user::Entity::insert(row).exec_without_returning(database).await.unwrap();
    for is_certain in [false, true] {
        let erasure = claim(&fixture).await.unwrap();
        assert_eq!(erasure.is_certain, is_certain);
        finish(&fixture, &erasure.user_id, Vec::new()).await;
        assert_eq!(claim(&fixture).await, None);
        former_user::repeat_erasures(database).await.unwrap();
    }
}

async fn directory_logs_lose_a_former_address_but_not_its_next_holder(test_infra: TestInfra) {
    // A timer would prune these conflicts, which have no cause.
    let fixture = TestService::without_jobs(test_infra).await;
    let (_issuer, directory) = fixture.with_directory(false).await;
    let eve = invite(&fixture, "eve@example.com").await;
    let id = invite(&fixture, "moved@example.com").await;
    let tx = fixture.database.begin().await.unwrap();
    let person = user::lock(&tx, id.parse().unwrap()).await.unwrap().unwrap();
    former_address::record(&tx, person.id, ADA, person.created_at).await.unwrap();
    let later = person.created_at + Duration::seconds(1);
    for at in [person.created_at, later] {
        let request = scim_request::Model {
            id: fixture.new_id(),
            directory_id: directory.id.parse().unwrap(),
            is_failure: true,
            requested_at: at,
            method: "POST".to_owned(),
            endpoint: "Users".to_owned(),
            resource_id: None,
            status: 409,
            detail: String::new(),
            conflict_id: None,
            resource_name: ADA.to_uppercase(),
        };
        let conflict = directory_conflict::Model {
            id: request.id,
            directory_id: request.directory_id,
            account_id: eve.parse().unwrap(),
            claimant_hash: request.id.as_bytes().to_vec(),
            kind: 1,
            is_sso: false,
            claimant_name: "Ada".to_owned(),
            claimant_email: ADA.to_owned(),
            claimant_id: String::new(),
            is_claimant_active: true,
            account_email: "eve@example.com".to_owned(),
            own_account_id: None,
            is_same_person: None,
            attempted_at: at,
            is_by_customer: false,
        };
        scim_request::append(&tx, request).await.unwrap();
        db::insert_all(&tx, vec![conflict.into_active_model()]).await.unwrap();
    }
    tx.commit().await.unwrap();

    erase(&fixture, &id).await;
    let database = fixture.database.read();
    for request in scim_request::Entity::find().all(database).await.unwrap() {
        assert_eq!(request.resource_name.is_empty(), request.requested_at < later);
    }
    let conflicts = directory_conflict::Entity::find().all(database).await.unwrap();
    assert_eq!(Vec::from_iter(conflicts.iter().map(|it| it.attempted_at)), [later]);
}

async fn an_erasure_is_overdue_although_others_finish(test_infra: TestInfra) {
    let clock = test_infra.infra.clock.clone();
    let fixture = TestService::without_jobs(test_infra).await;
    for email in [ADA, "eve@example.com"] {
        erase(&fixture, &invite(&fixture, email).await).await;
    }
    fixture.pass(Duration::hours(2));
    require_none_overdue(&fixture.database, clock.now()).await.unwrap();
    fixture.pass(Duration::hours(2));
    for is_overdue in [true, false] {
        finish(&fixture, &claim(&fixture).await.unwrap().user_id, Vec::new()).await;
        assert_eq!(require_none_overdue(&fixture.database, clock.now()).await.is_err(), is_overdue);
    }
}

async fn the_links_to_the_next_holder_of_an_address_stay(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    let id = invite(&fixture, "moved@example.com").await;
    let moved_at = fixture.test_infra.infra.clock.now();
    let tx = fixture.database.begin().await.unwrap();
    former_address::record(&tx, id.parse().unwrap(), ADA, moved_at).await.unwrap();
    let link =
        |at| ticket::Model::new(fixture.new_id(), ticket::Purpose::SignUp, ADA.to_owned(), at);
    let links = [link(moved_at), link(moved_at + Duration::seconds(1))];
    db::insert_all(&tx, links.clone().map(|it| it.into_active_model()).to_vec()).await.unwrap();
    tx.commit().await.unwrap();

    fixture.pass(Duration::minutes(1));
    erase(&fixture, &id).await;
    for (link, stays) in links.iter().zip([false, true]) {
        let found = ticket::Entity::find_by_id(link.id).one(fixture.database.read()).await;
        assert_eq!(found.unwrap().is_some(), stays);
    }
}

use std::sync::Arc;

use api::{
    identity::v1::UserStatus,
    notification::v1::{
        EraseDeliveriesRequest, EraseDeliveriesResponse,
        delivery_service_server::{DeliveryService, DeliveryServiceServer},
    },
    operations::v1::{Erasure, HeldAddress},
    organisation::v1::{
        CorrectInvitationEmailRequest, CreateAccessRequestRequest, FirstOwner, Invitation,
        OnboardOrganisationRequest, ReplaceFirstOwnerRequest, RevokeInvitationRequest,
    },
};
use kernel::{AuditAction, Duration};
use sea_orm::{ConnectionTrait as _, EntityTrait as _};
use service::Module;
use testkit::TestInfra;
use tonic::{Request, Response, Status, service::Routes};

use super::{FoundInvitations, advance, clear, erase_deliveries, was_erased};
use crate::{
    data_care::copies::users::{self, Trigger},
    entity::{
        access_request, audit_fact, audit_record, invitation, onboarding, organisation::PLATFORM,
    },
    foundation::{
        audit::write::{Record, insert, usher_row},
        facts::tests::as_if_released,
    },
    invitations::{
        invitee,
        tests::{accept, get, invite_with, revoke},
    },
    testing::{TestService, reason},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    a_retry_outlives_the_erasure_of_the_inviter,
    what_an_earlier_erasure_left_is_cleared,
    #[long_on_postgres]
    only_invitations_from_the_time_of_an_address_count,
    an_address_counts_from_the_last_proof_of_another_holder,
    an_erasure_is_known_after_its_audit_record_was_pruned,
    #[long_on_postgres]
    an_erasure_waits_until_its_deliveries_are_gone,
    #[long_on_postgres]
    a_misrouted_peer_fails_the_erasures,
    an_erasure_reaches_the_invitations_before_a_correction,
    an_erasure_clears_the_name_that_a_release_left_at_a_wrong_address,
    a_full_sync_clears_the_corrected_invitation_that_a_release_left,
    #[long_on_postgres]
    a_replaced_first_owner_is_not_erased_with_the_next,
    #[long_on_postgres]
    a_replacement_with_the_same_name_is_a_correction_in_each_pass,
);

const ADA: &str = "ada@example.com";

async fn what_an_earlier_erasure_left_is_cleared(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let database = &fixture.service.database;
    let (owner, root) = fixture.root("ABC").await;
    let id = fixture.invite(&owner, &root, ADA).await;
    let ada = fixture.person(ADA);
    let eve = fixture.member("eve@example.com", &root, &["user"]).await;
    accept(&ada, &id).await.unwrap();
    let request = CreateAccessRequestRequest {
        organisation_id: root,
        role: "admin".to_owned(),
        reason: "Back from sick leave".to_owned(),
        request_id: fixture.service.clock.new_id().to_string(),
        ..Default::default()
    };
    for who in [&ada, &eve] {
        who.access_requests().create_access_request(request.clone()).await.unwrap();
    }
    for sql in [
        "UPDATE invitations SET email = '', source_id = 'hr-7', callback_url = 'https://a.example/7'",
        "UPDATE access_requests SET decision_reason = 'Welcome back'",
    ] {
        database.write().execute_unprepared(sql).await.unwrap();
    }
    let erased_at = Some(api::timestamp(fixture.now()));
    let erasure = Erasure { user_id: ada.id.to_string(), erased_at, ..Default::default() };
    assert_eq!(clear(&fixture.service, &erasure).await.unwrap().unwrap().own, [id]);

    for row in access_request::Entity::find().all(database.read()).await.unwrap() {
        let is_erased = row.requester_id == ada.id;
        assert_eq!([row.reason.is_empty(), row.decision_reason.is_empty()], [is_erased; 2]);
    }
    let retry = ada.access_requests().create_access_request(request.clone()).await;
    assert_eq!(reason(retry), "REQUEST_ID_REUSED");
    eve.access_requests().create_access_request(request).await.unwrap();

    let stored = async || invitation::Entity::find().one(database.read()).await.unwrap().unwrap();
    assert_eq!(stored().await.source_id, "hr-7", "the webhook may still be on its way");
    fixture.pass(Duration::hours(2));
    clear(&fixture.service, &erasure).await.unwrap();
    let left = stored().await;
    assert_eq!([left.source_id, left.callback_url], ["", ""]);
}

async fn only_invitations_from_the_time_of_an_address_count(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let mut invited = Vec::new();
    for _ in 0..3 {
        let since = Some(api::timestamp(fixture.now()));
        let id = fixture.invite(&owner, &root, ADA).await;
        let request = RevokeInvitationRequest { id: id.clone(), ..Default::default() };
        owner.invitations().revoke_invitation(request).await.unwrap();
        let held = HeldAddress {
            email: ADA.to_owned(),
            since,
            until: Some(api::timestamp(fixture.now())),
        };
        invited.push((id, fixture.person(ADA).id.to_string(), held));
        fixture.remove_account(ADA);
        fixture.pass(Duration::seconds(1));
    }
    let (_, user_id, held) = invited[1].clone();
    let by_address = Erasure {
        user_id: fixture.service.clock.new_id().to_string(),
        is_certain: true,
        addresses: vec![held],
        ..Default::default()
    };
    let found = clear(&fixture.service, &by_address).await.unwrap().unwrap();
    assert_eq!(Vec::from_iter(found.earlier_users), [&*user_id]);

    // An account that an earlier release has only removed as unused keeps its invitation.
    for (is_certain, left) in [(false, [ADA; 3]), (true, [ADA, "", ADA])] {
        let erasure = Erasure { user_id: user_id.clone(), is_certain, ..Default::default() };
        clear(&fixture.service, &erasure).await.unwrap();
        for ((id, ..), email) in invited.iter().zip(left) {
            assert_eq!(get(&owner, id).await.email, email);
        }
    }
}

async fn an_address_counts_from_the_last_proof_of_another_holder(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let service = &fixture.service;
    let (owner, root) = fixture.root("ABC").await;
    let invite_in_vain = async || {
        fixture.remove_account(ADA);
        fixture.pass(Duration::seconds(1));
        revoke(&owner, &fixture.invite(&owner, &root, ADA).await).await.unwrap();
        let unused = fixture.person(ADA).id.to_string();
        fixture.remove_account(ADA);
        fixture.pass(Duration::seconds(1));
        unused
    };
    let of_predecessor = invite_in_vain().await;
    let (chair, club) = fixture.root("Club").await;
    let accepted = fixture.invite(&chair, &club, ADA).await;
    let predecessor = fixture.person(ADA);
    accept(&predecessor, &accepted).await.unwrap();
    fixture.pass(Duration::seconds(1));
    let moved_at = fixture.now();
    let own = invite_in_vain().await;

    let held = HeldAddress {
        email: ADA.to_owned(),
        since: Some(Default::default()),
        until: Some(api::timestamp(fixture.now())),
    };
    let erasure = Erasure {
        user_id: service.clock.new_id().to_string(),
        is_certain: true,
        addresses: vec![held],
        ..Default::default()
    };
    let found = clear(service, &erasure).await.unwrap().unwrap();
    assert!(found.earlier_users.contains(&own) && !found.earlier_users.contains(&of_predecessor));

    let record = Record::of("user", predecessor.id, PLATFORM);
    let record = usher_row(service, AuditAction::UsersChangeEmail, record, moved_at);
    let tx = service.database.begin().await.unwrap();
    insert(&tx, vec![record]).await.unwrap();
    tx.commit().await.unwrap();
    as_if_released(&fixture).await;
    let found = clear(service, &erasure).await.unwrap().unwrap();
    assert_eq!(*found.addresses[0].period().start(), moved_at);

    prune_audit_log(&fixture).await;
    let found = clear(service, &erasure).await.unwrap().unwrap();
    assert_eq!(*found.addresses[0].period().start(), moved_at, "also without the record");
}

async fn prune_audit_log(fixture: &TestService) {
    let database = fixture.service.database.write();
    let records = audit_record::Entity::find().all(database).await.unwrap();
    audit_fact::keep(database, &records).await.unwrap();
    audit_record::Entity::delete_many().exec(database).await.unwrap();
}

/// Invites Ada at two wrong addresses and then at her own, where she accepts. Returns the wrong invitations.
async fn invite_with_corrections(fixture: &TestService, root: &str) -> [Invitation; 2] {
    let operator = fixture.operator();
    let correct = async |id: &str, email: &str| {
        fixture.pass(Duration::seconds(1));
        let request = CorrectInvitationEmailRequest {
            id: id.to_owned(),
            email: email.to_owned(),
            ..Default::default()
        };
        let answer = operator.invitations().correct_invitation_email(request).await;
        answer.unwrap().into_inner().invitation.unwrap()
    };
    let first = invite_with(&operator, root, "ada@exmaple.com", |it| {
        it.first_name = "Ada".to_owned();
        it.phone = "+447700900123".to_owned();
        it.personal_message = "Welcome".to_owned();
    });
    let first = first.await.unwrap();
    let second = correct(&first.id, "adam@example.com").await;
    let right = correct(&second.id, ADA).await;
    accept(&fixture.person(ADA), &right.id).await.unwrap();
    [first, second]
}

async fn assert_cleared(fixture: &TestService, id: &str) {
    let it = get(&fixture.operator(), id).await;
    assert_eq!([it.email, it.display_name, it.first_name, it.phone, it.personal_message], [""; 5]);
}

async fn an_erasure_reaches_the_invitations_before_a_correction(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let wrong = invite_with_corrections(&fixture, &root).await;
    // The second wrong address is a colleague's. His own invitation ends at the time of the correction.
    let of_adam = fixture.invite(&owner, &root, "adam@example.com").await;
    revoke(&owner, &of_adam).await.unwrap();
    // Only the stored correction is left as evidence.
    prune_audit_log(&fixture).await;
    let unnamed = "UPDATE invitations SET display_name = '' WHERE state = 'accepted'";
    fixture.service.database.write().execute_unprepared(unnamed).await.unwrap();

    let user_id = fixture.person(ADA).id.to_string();
    let erasure = Erasure { user_id, is_certain: true, ..Default::default() };
    for _pass in 0..2 {
        let found = clear(&fixture.service, &erasure).await.unwrap().unwrap();
        for invitation in &wrong {
            assert_cleared(&fixture, &invitation.id).await;
            assert!(found.own.contains(&invitation.id), "its deliveries go too");
        }
        assert_eq!(Vec::from_iter(found.earlier_users), [&*wrong[0].invitee_id]);
        assert_eq!(get(&owner, &of_adam).await.email, "adam@example.com");
    }
}

/// Releases up to 0.4.0 do not store corrections.
async fn forget_corrections(fixture: &TestService) {
    as_if_released(fixture).await;
    let forget = "UPDATE invitations SET correction_id = NULL";
    fixture.service.database.write().execute_unprepared(forget).await.unwrap();
}

/// Replaces a first owner of this name by Ada. Returns the first invitation and her erasure.
async fn replace_by_ada(fixture: &TestService, name: &str) -> (String, Erasure) {
    let owner = |email: &str, name: &str| FirstOwner {
        email: email.to_owned(),
        display_name: name.to_owned(),
        ..Default::default()
    };
    fixture.platform_owner().await;
    let mut billing = fixture.account("billing", onboarding::SCOPE).onboarding();
    let request = OnboardOrganisationRequest {
        display_name: "Acme".to_owned(),
        owner: Some(owner("first@example.com", name)),
        ..Default::default()
    };
    let first = billing.onboard_organisation(request).await.unwrap().into_inner();
    fixture.pass(Duration::seconds(1));
    let request = ReplaceFirstOwnerRequest {
        organisation_id: first.organisation.unwrap().id,
        owner: Some(owner(ADA, "Ada")),
        ..Default::default()
    };
    let next = billing.replace_first_owner(request).await.unwrap().into_inner();
    let ada = fixture.person(ADA);
    accept(&ada, &next.invitation.unwrap().id).await.unwrap();
    let erasure = Erasure { user_id: ada.id.to_string(), is_certain: true, ..Default::default() };
    (first.invitation.unwrap().id, erasure)
}

async fn a_replaced_first_owner_is_not_erased_with_the_next(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (of_bob, erasure) = replace_by_ada(&fixture, "Bob").await;
    prune_audit_log(&fixture).await;
    let found = clear(&fixture.service, &erasure).await.unwrap().unwrap();
    assert_eq!(get(&fixture.operator(), &of_bob).await.display_name, "Bob");
    assert!(!found.own.contains(&of_bob) && found.earlier_users.is_empty());
}

async fn a_replacement_with_the_same_name_is_a_correction_in_each_pass(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (wrong, erasure) = replace_by_ada(&fixture, "Ada").await;
    forget_corrections(&fixture).await;
    for _pass in 0..2 {
        let found = clear(&fixture.service, &erasure).await.unwrap().unwrap();
        assert_cleared(&fixture, &wrong).await;
        assert!(found.own.contains(&wrong), "its deliveries go too");
    }
}

async fn an_erasure_clears_the_name_that_a_release_left_at_a_wrong_address(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (wrong, erasure) = replace_by_ada(&fixture, "Ada").await;
    let wrong = invitation::Entity::find_by_id(kernel::parse_id(&wrong).unwrap());
    let wrong = wrong.one(fixture.service.database.read()).await.unwrap().unwrap();
    assert_eq!(fixture.account_name(&wrong.email), "", "this release clears it at once");
    invitee::rename_account(&fixture.service, &wrong).await;
    assert_eq!(fixture.account_name(&wrong.email), "Ada");

    clear(&fixture.service, &erasure).await.unwrap();
    assert_eq!(fixture.account_name(&wrong.email), "");
}

async fn a_full_sync_clears_the_corrected_invitation_that_a_release_left(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (_, root) = fixture.root("ABC").await;
    let [wrong, _] = invite_with_corrections(&fixture, &root).await;
    let ada = fixture.person(ADA);
    fixture.change_account(&ada, |user| {
        user.set_status(UserStatus::Disposed);
        user.erased = true;
        user.email.clear();
    });
    users::follow(&fixture.service, ada.id, Trigger::FullSync).await.unwrap();
    let left = "UPDATE invitations SET email = 'ada@exmaple.com', first_name = 'Ada' WHERE state = 'revoked'";
    fixture.service.database.write().execute_unprepared(left).await.unwrap();
    forget_corrections(&fixture).await;

    fixture.tell_sign_ins();
    users::refresh(&fixture.service, &[ada.id], Trigger::FullSync).await.unwrap();
    assert_cleared(&fixture, &wrong.id).await;
}

async fn an_erasure_is_known_after_its_audit_record_was_pruned(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let database = fixture.service.database.write();
    for (action, is_erased) in [(AuditAction::UsersDispose, false), (AuditAction::UsersErase, true)]
    {
        let user = fixture.service.clock.new_id();
        let record = Record::of("user", user, PLATFORM);
        let pruned = usher_row(&fixture.service, action, record, fixture.now());
        audit_fact::keep(database, &[pruned]).await.unwrap();
        assert_eq!(was_erased(database, user).await.unwrap(), is_erased);
    }
}

async fn a_retry_outlives_the_erasure_of_the_inviter(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let inviter = fixture.member("eve@example.com", &root, &["admin"]).await;
    let request = RevokeInvitationRequest {
        id: fixture.invite(&inviter, &root, ADA).await,
        request_id: fixture.service.clock.new_id().to_string(),
    };
    let revoke = async || {
        let answer = owner.invitations().revoke_invitation(request.clone()).await;
        answer.unwrap().into_inner().invitation.unwrap()
    };
    let mut expected = revoke().await;
    expected.inviter_id.clear();
    expected.inviter_display_name.clear();
    let erasure = Erasure {
        user_id: inviter.id.to_string(),
        is_certain: true,
        erased_at: Some(api::timestamp(fixture.now())),
        ..Default::default()
    };
    clear(&fixture.service, &erasure).await.unwrap();
    assert_eq!(revoke().await, expected);
}

async fn an_erasure_waits_until_its_deliveries_are_gone(test_infra: TestInfra) {
    #[derive(Clone)]
    struct StillSending;

    impl DeliveryService for StillSending {
        async fn erase_deliveries(
            &self,
            _: Request<EraseDeliveriesRequest>,
        ) -> Result<Response<EraseDeliveriesResponse>, Status> {
            Ok(Response::new(EraseDeliveriesResponse { is_done: false, ..Default::default() }))
        }
    }

    let mut fixture = TestService::set(test_infra).await;
    let grpc = Some(Routes::new(DeliveryServiceServer::new(StillSending)));
    let peer = fixture.test_infra.serve(Module { grpc, ..Module::new("notification") }).await;
    Arc::make_mut(&mut fixture.test_infra.infra.settings).notification_url = peer.url.clone();
    fixture.halt().await;
    let mut found = FoundInvitations::default();
    assert!(!erase_deliveries(&fixture.service, &Erasure::default(), &mut found).await.unwrap());
}

async fn a_misrouted_peer_fails_the_erasures(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    assert!(!advance(&fixture.service).await.unwrap());
    fixture.set_misrouted(true);
    advance(&fixture.service).await.unwrap_err();

    // The fixture's notification service has no `EraseDeliveries`.
    let mut found = FoundInvitations::default();
    erase_deliveries(&fixture.service, &Erasure::default(), &mut found).await.unwrap_err();
}

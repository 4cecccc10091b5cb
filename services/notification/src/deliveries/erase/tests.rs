use api::{
    notification::v1::*,
    operations::v1::{Erasure, HeldAddress},
    organisation::v1::AccessRequestMailDue,
};
use kernel::{Duration, SealKey};
use prost::Message as _;
use sea_orm::{EntityTrait as _, QueryOrder as _};
use testkit::TestInfra;

use crate::{
    entity::{attempt, delivery, suppression, suppression_key::SuppressionKey},
    testing::{TestService, reason},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    the_deliveries_of_other_holders_of_an_address_stay,
    #[long_on_postgres]
    an_erasure_names_other_accounts_from_the_time_of_the_address,
    an_erasure_without_addresses_finds_deliveries_by_identifiers,
    the_mailbox_forgets_the_emails_of_an_erased_person,
    a_hashed_suppression_still_suppresses_and_can_be_lifted,
    #[long_on_postgres]
    the_hash_of_an_address_survives_key_rotations,
    #[long_on_postgres]
    the_suppression_of_an_earlier_holder_is_not_hashed,
    #[long_on_postgres]
    a_hashed_suppression_keeps_both_reasons,
);

const ADA: &str = "ada@example.com";

/// Returns the erasure of a person who has had the address for the last half minute.
fn erasure_of_holder(fixture: &TestService) -> EraseDeliveriesRequest {
    let now = fixture.notification.clock.now();
    let held = HeldAddress {
        email: ADA.to_owned(),
        since: Some(api::timestamp(now - Duration::seconds(30))),
        until: Some(api::timestamp(now)),
    };
    let erasure =
        Erasure { user_id: fixture.id().to_string(), addresses: vec![held], ..Default::default() };
    EraseDeliveriesRequest { erasure: Some(erasure), ..Default::default() }
}

async fn erase(fixture: &TestService, request: EraseDeliveriesRequest) -> bool {
    let mut client = fixture.account("users.read users.invite").deliveries();
    client.erase_deliveries(request).await.unwrap().into_inner().is_done
}

async fn send(fixture: &TestService, mail: ClaimDeliveryRequest) -> Delivery {
    fixture.attempt(&mail, AttemptOutcome::Sent, "").await
}

/// Returns the deliveries that are left. Each must have kept its one attempt, and no other may.
async fn left(fixture: &TestService) -> Vec<String> {
    let database = fixture.notification.database.read();
    let rows = delivery::Entity::find().order_by_asc(delivery::Column::Id);
    let rows = rows.all(database).await.unwrap();
    assert_eq!(attempt::Entity::find().all(database).await.unwrap().len(), rows.len());
    rows.iter().map(|it| it.id.to_string()).collect()
}

async fn the_deliveries_of_other_holders_of_an_address_stay(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let earlier = send(&fixture, fixture.new_mail()).await;
    fixture.pass(Duration::minutes(1));
    send(&fixture, fixture.new_mail()).await;
    let foreign = send(&fixture, fixture.new_mail()).await;
    let mut request = erasure_of_holder(&fixture);
    request.other_invitation_ids.push(foreign.invitation_id);
    fixture.pass(Duration::minutes(1));
    let later = send(&fixture, fixture.new_mail()).await;

    let mut mailer = fixture.account("users.read deliveries.write").deliveries();
    assert_eq!(reason(mailer.erase_deliveries(request.clone()).await), "SCOPE_MISSING");
    assert!(erase(&fixture, request).await);
    assert_eq!(left(&fixture).await, [earlier.id, foreign.id, later.id]);
}

async fn an_erasure_names_other_accounts_from_the_time_of_the_address(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let mail = |template: &str| ClaimDeliveryRequest {
        invitation_id: String::new(),
        user_id: fixture.id().to_string(),
        template: template.to_owned(),
        ..fixture.new_mail()
    };
    send(&fixture, mail("password-reset")).await;
    fixture.pass(Duration::minutes(1));
    send(&fixture, mail("address-confirmation")).await;
    let lost = send(&fixture, mail("password-reset")).await;
    let mut client = fixture.account("users.read users.invite").deliveries();
    let answer = client.erase_deliveries(erasure_of_holder(&fixture)).await.unwrap();
    assert_eq!(answer.into_inner().other_user_ids, [lost.user_id]);
}

async fn an_erasure_without_addresses_finds_deliveries_by_identifiers(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let user_id = fixture.id().to_string();
    let mut others = Vec::new();
    for id in [user_id.clone(), fixture.id().to_string()] {
        let mail = || ClaimDeliveryRequest { invitation_id: String::new(), ..fixture.new_mail() };
        let cause = AccessRequestMailDue { recipient_id: id.clone(), ..Default::default() };
        let about_request = ClaimDeliveryRequest {
            access_request_id: fixture.id().to_string(),
            cause_payload: cause.encode_to_vec(),
            ..mail()
        };
        others = vec![send(&fixture, about_request).await.id];
        fixture.pass(Duration::seconds(1));
        others.push(send(&fixture, ClaimDeliveryRequest { user_id: id, ..mail() }).await.id);
    }
    let of_pruned_invitation = ClaimDeliveryRequest {
        invitee_id: user_id.clone(),
        recipient: "ada@former.example".to_owned(),
        ..fixture.new_mail()
    };
    send(&fixture, of_pruned_invitation).await;
    let sending = fixture.claim(&fixture.new_mail()).await.delivery.unwrap();
    let request = EraseDeliveriesRequest {
        erasure: Some(Erasure { user_id, ..Default::default() }),
        invitation_ids: vec![sending.invitation_id],
        ..Default::default()
    };
    assert!(!erase(&fixture, request.clone()).await, "a worker holds a claim");
    fixture.pass(Duration::minutes(1));
    assert!(erase(&fixture, request).await);
    assert_eq!(left(&fixture).await, others);
}

async fn a_hashed_suppression_still_suppresses_and_can_be_lifted(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let mut operator = fixture.account("operations.manage").suppressions();
    let create = |email: &str| CreateSuppressionRequest {
        email: email.to_owned(),
        note: "Asked for it".to_owned(),
        request_id: fixture.id().to_string(),
    };
    let own = create(ADA);
    let similar = create("nada@example.com");
    for request in [&own, &similar] {
        operator.create_suppression(request.clone()).await.unwrap();
    }
    assert!(erase(&fixture, erasure_of_holder(&fixture)).await);
    assert_eq!(reason(operator.create_suppression(own).await), "REQUEST_ID_REUSED");
    operator.create_suppression(similar).await.unwrap();
    assert_eq!(suppression::find(fixture.notification.database.read(), ADA).await.unwrap(), None);

    let state = async || fixture.claim(&fixture.new_mail()).await.delivery.unwrap().state();
    assert_eq!(state().await, DeliveryState::Suppressed);
    let request = ListSuppressionsRequest { email: ADA.to_owned(), ..Default::default() };
    let found = operator.list_suppressions(request).await.unwrap().into_inner().suppressions;
    assert_eq!([&*found[0].email, &*found[0].note], [ADA, ""]);
    operator.delete_suppression(DeleteSuppressionRequest { email: ADA.to_owned() }).await.unwrap();
    assert_eq!(state().await, DeliveryState::Sending);
}

async fn the_hash_of_an_address_survives_key_rotations(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let key = |secret: &str| SealKey::derive(secret.as_bytes(), "suppressions");
    let hash_with = async |secret: SealKey| {
        fixture.pass(Duration::seconds(1));
        let now = fixture.notification.clock.now();
        let loaded =
            SuppressionKey::load(fixture.notification.database.write(), &secret, now).await;
        loaded.unwrap().hash(ADA)
    };
    let first = hash_with(key("first")).await;
    assert_ne!(hash_with(key("third")).await, first, "the table alone does not give the key");
    for (new, old) in [("second", "first"), ("third", "second")] {
        assert_eq!(hash_with(key(new).with_earlier(key(old))).await, first);
        assert_eq!(hash_with(key(new)).await, first);
    }
}

async fn the_suppression_of_an_earlier_holder_is_not_hashed(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    fixture.suppress(ADA, suppression::Reason::Manual).await;
    fixture.pass(Duration::minutes(1));
    assert!(erase(&fixture, erasure_of_holder(&fixture)).await);
    assert!(suppression::find(fixture.notification.database.read(), ADA).await.unwrap().is_some());
}

async fn a_hashed_suppression_keeps_both_reasons(test_infra: TestInfra) {
    use suppression::Reason::{Bounced, Manual};

    let fixture = TestService::set(test_infra).await;
    fixture.suppress(ADA, Bounced).await;
    fixture.suppress(ADA, Manual).await;
    assert!(erase(&fixture, erasure_of_holder(&fixture)).await);
    let hash = fixture.notification.suppression_key.hash(ADA);
    let entry = suppression::find(fixture.notification.database.read(), &hash).await.unwrap();
    assert_eq!(entry.map(|it| (it.reason, it.further_reason)), Some((Bounced, Some(Manual))));
}

async fn the_mailbox_forgets_the_emails_of_an_erased_person(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let mailbox = fixture.notification.mailbox.as_ref().unwrap();
    let folder = fixture.test_infra.folder().join("mailbox");
    std::fs::create_dir_all(&folder).unwrap();
    let receive = |subject: &str, delivery: Delivery| {
        let text = format!("Message-ID: {}\r\nSubject: {subject}\r\n\r\nHi", delivery.message_id);
        std::fs::write(folder.join(format!("{}.eml", fixture.id())), text).unwrap();
    };
    let subjects = || {
        let emails = mailbox.list(None, 10).unwrap().into_iter();
        Vec::from_iter(emails.map(|email| email.subject))
    };
    receive("To the earlier holder", send(&fixture, fixture.new_mail()).await);
    fixture.pass(Duration::minutes(1));
    receive("To Ada", send(&fixture, fixture.new_mail()).await);
    mail::Sms::Mailbox(mailbox.clone()).send(fixture.id(), "+447700900123", "1").await.unwrap();

    let request = erasure_of_holder(&fixture);
    assert!(erase(&fixture, request.clone()).await);
    assert_eq!(subjects(), ["Text message", "To the earlier holder"]);
    fixture.pass(Duration::hours(2));
    assert!(erase(&fixture, request).await);
    assert_eq!(subjects(), ["To the earlier holder"]);
}

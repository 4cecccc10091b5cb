use api::{
    events::{APPLICATION_CALLBACK, INVITATION_CREATED},
    notification::v1::{AttemptOutcome, ClaimDeliveryRequest, ReportBounceRequest},
};
use bus::{DeadLetter, FailureReason, Message};
use testkit::TestInfra;

use super::*;
use crate::{
    dead_letters::keep::keep,
    testing::{TestService, dsn, reason},
};

testkit::on_both_databases!(a_purge_keeps_suppressions_and_all_of_other_tenants);

async fn a_purge_keeps_suppressions_and_all_of_other_tenants(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let organisation = fixture.organisation.to_string();
    let application = fixture.id().to_string();
    let other = fixture.organisation_of_others();
    let mail = ClaimDeliveryRequest { organisation_id: other.clone(), ..fixture.new_mail() };
    let kept = fixture.attempt(&mail, AttemptOutcome::Sent, "").await;
    let gone = fixture.attempt(&fixture.new_mail(), AttemptOutcome::Sent, "").await;
    let raw = dsn(&gone.message_id, "ada@example.com", "failed", "5.1.1").into_bytes();
    let mut mailer = fixture.account("bounces.report").deliveries();
    mailer.report_bounce(ReportBounceRequest { raw }).await.unwrap();
    for (key, id, queue) in [
        (INVITATION_CREATED, &organisation, "gone"),
        (INVITATION_CREATED, &other, "kept"),
        (APPLICATION_CALLBACK, &application, "gone"),
        (APPLICATION_CALLBACK, &organisation, "kept"),
    ] {
        let message = Message {
            id: fixture.id(),
            routing_key: key.to_owned(),
            source: "usher/organisation".to_owned(),
            subject: fixture.id(),
            time: fixture.notification.clock.now(),
            payload: prost::Message::encode_to_vec(id),
            traceparent: None,
            attempt: 1,
            queue: None,
            redelivered: false,
            must_arrive: true,
            has_priority: false,
        };
        let dead = DeadLetter {
            queue: queue.to_owned(),
            reason: FailureReason::Rejected,
            error: String::new(),
            message: Ok(message),
        };
        keep(&fixture.notification, dead).await.unwrap();
    }

    let request = PurgeOrganisationsRequest {
        organisation_ids: vec![organisation],
        application_ids: vec![application],
    };
    let purge = async |scopes: &str| {
        fixture.account(scopes).purge().purge_organisations(request.clone()).await
    };
    assert_eq!(reason(purge("operations.manage deliveries.write").await), "SCOPE_MISSING");
    for has_more in [true, false, false] {
        assert_eq!(purge("users.invite").await.unwrap().into_inner().has_more, has_more);
    }
    let database = fixture.notification.database.read();
    assert_eq!(delivery::Entity::find().count(database).await.unwrap(), 1);
    let attempts = attempt::Entity::find().all(database).await.unwrap();
    assert_eq!(Vec::from_iter(attempts.iter().map(|it| it.delivery_id.to_string())), [kept.id]);
    let suppression = suppression::Entity::find().one(database).await.unwrap().unwrap();
    assert_eq!(suppression.delivery_id, None);
    let dead_letters = dead_letter::Entity::find().all(database).await.unwrap();
    assert_eq!(Vec::from_iter(dead_letters.into_iter().map(|it| it.queue)), ["kept"; 2]);

    // A call continues where the previous one has stopped.
    let parsed = Purge { organisations: vec![fixture.id()], applications: Vec::new() };
    for has_more in [true, false] {
        assert_eq!(delete_dead_letters(&fixture.notification, &parsed, 1).await.unwrap(), has_more);
    }
}

use api::notification::v1::*;
use testkit::Bench;
use tonic::Status;

use crate::{
    entity::suppression::{self, Reason},
    testing::{Caller, Stage, dsn, reason},
};

testkit::on_both_databases!(
    a_repaired_mailbox_gets_mails_again_once_a_day,
    a_bounce_hides_no_complaint_and_no_decision_of_an_operator,
    a_person_who_wanted_no_reminders_gets_none_after_a_bounce,
);

const ADA: &str = "ada@example.com";

/// Sends a mail to Ada that comes back. Returns its delivery.
async fn bounce(stage: &Stage) -> String {
    let delivery = stage.attempt(&stage.new_mail(), AttemptOutcome::Sent, "").await;
    let raw = dsn(&delivery.message_id, ADA, "failed", "5.1.1").into_bytes();
    stage
        .account("bounces.report")
        .deliveries()
        .report_bounce(ReportBounceRequest { raw })
        .await
        .unwrap();
    delivery.id
}

async fn suppress(stage: &Stage, reason: Reason) {
    let row = suppression::Model {
        email: ADA.to_owned(),
        id: stage.id(),
        reason,
        further_reason: None,
        note: String::new(),
        delivery_id: None,
        created_at: stage.notification.clock.now(),
    };
    let tx = stage.notification.database.begin().await.unwrap();
    suppression::insert_if_absent(&tx, row).await.unwrap();
    tx.commit().await.unwrap();
}

async fn stored(stage: &Stage) -> Option<Reason> {
    suppression::find(stage.notification.database.read(), ADA).await.unwrap().map(|it| it.reason)
}

async fn allow(by: &Caller, delivery: &str) -> Result<(), Status> {
    by.suppressions()
        .allow_mails(AllowMailsRequest { delivery_id: delivery.to_owned() })
        .await
        .map(drop)
}

async fn a_repaired_mailbox_gets_mails_again_once_a_day(bench: Bench) {
    let stage = Stage::set(bench).await;
    let delivery = bounce(&stage).await;
    assert_eq!(
        reason(allow(&stage.account("deliveries.read"), &delivery).await),
        "PERMISSION_MISSING"
    );
    let sender = stage.account("deliveries.resend");
    allow(&sender, &delivery).await.unwrap();
    allow(&sender, &delivery).await.unwrap();
    assert_eq!(stored(&stage).await, None);
    let delivery = bounce(&stage).await;
    assert_eq!(reason(allow(&sender, &delivery).await), "ALLOWED_TOO_OFTEN");
}

async fn a_bounce_hides_no_complaint_and_no_decision_of_an_operator(bench: Bench) {
    let stage = Stage::set(bench).await;
    let delivery = bounce(&stage).await;
    suppress(&stage, Reason::Complained).await;
    suppress(&stage, Reason::Unsubscribed).await;
    assert_eq!(
        reason(allow(&stage.account("deliveries.resend"), &delivery).await),
        "SUPPRESSION_KEPT"
    );
    let row = suppression::find(stage.notification.database.read(), ADA).await.unwrap().unwrap();
    assert_eq!(super::remaining_reason(&row, true).unwrap(), None);

    let database = &stage.notification.database;
    suppression::delete(database.write(), &kernel::EmailAddress::parse(ADA).unwrap())
        .await
        .unwrap();
    suppress(&stage, Reason::Complained).await;
    suppress(&stage, Reason::Manual).await;
    let row = suppression::find(database.read(), ADA).await.unwrap().unwrap();
    assert!(super::remaining_reason(&row, true).is_err());
}

async fn a_person_who_wanted_no_reminders_gets_none_after_a_bounce(bench: Bench) {
    let stage = Stage::set(bench).await;
    suppress(&stage, Reason::Unsubscribed).await;
    let delivery = bounce(&stage).await;
    let sender = stage.account("deliveries.resend");
    allow(&sender, &delivery).await.unwrap();
    assert_eq!(stored(&stage).await, Some(Reason::Unsubscribed));
    assert_eq!(reason(allow(&sender, &delivery).await), "SUPPRESSION_KEPT");
}

use api::{
    notification::v1::{UpdateTemplateRequest, template_service_client::TemplateServiceClient},
    organisation::v1::{
        AuditFilter, ListAuditRecordsRequest, audit_service_client::AuditServiceClient,
    },
};
use testkit::with_token;

use super::FAULT_OFF;
use crate::{outcome::Outcome, scene::Scene};

/// Delivers events to the organisation service twice: it crashes after it commits the effect, before it
/// acknowledges the event.
///
/// Each event says that a mail template was changed, which the organisation service records in the audit
/// history. Each change must be recorded once; without the inbox it would be recorded twice. The outcome
/// counts audit records, not mails.
pub async fn deliver_to_inbox_twice(changes: usize, disabled_guard: &str) -> Outcome {
    let mut scene = Scene::start().await;
    // The event about the owner's sign-in would cause the first crash.
    assert!(scene.becomes_idle().await, "the events of the start are consumed");
    for number in 0..changes {
        let crash = [(FAULT_OFF, disabled_guard), ("FAULT_ABORT", "before-acknowledgement")];
        scene.restart("organisation", &crash).await;
        change_template(&scene, number).await;
        scene.until_crashed("organisation").await;
        scene.restart("organisation", &[(FAULT_OFF, disabled_guard)]).await;
        scene.until_consumed("organisation", 1).await;
        // The metric counts a message shortly before the acknowledgement. A normal stop lets the
        // acknowledgement go out.
        scene.platform.process("organisation").terminate();
        scene.platform.process("organisation").exit().await;
    }
    scene.restart("organisation", &[]).await;
    let audit_records = audit_records(&scene).await;
    Outcome {
        fault: "change delivered twice".to_owned(),
        times: changes,
        load: format!("{changes} in all"),
        attempted: changes,
        acknowledged: changes,
        delivered: audit_records.min(changes),
        lost: changes.saturating_sub(audit_records),
        duplicates: audit_records.saturating_sub(changes),
        ..Outcome::default()
    }
}

async fn change_template(scene: &Scene, number: usize) {
    let owner = scene.platform.owner().await;
    let request = UpdateTemplateRequest {
        organisation_id: scene.organisation.clone(),
        template: "invitation-new-user".to_owned(),
        source: format!("Subject: Number {number}\n\n[Come in]({{{{ link }}}})\n"),
        ..Default::default()
    };
    let mut client = TemplateServiceClient::new(scene.platform.notification());
    let updated = client.update_template(with_token(owner.token(), request)).await;
    updated.expect("the template is changed");
}

/// Counts the template changes in the audit history.
async fn audit_records(scene: &Scene) -> usize {
    let owner = scene.platform.owner().await;
    let filter = AuditFilter { action: "templates.update".to_owned(), ..Default::default() };
    let request =
        ListAuditRecordsRequest { filter: Some(filter), page_size: 100, ..Default::default() };
    let mut client = AuditServiceClient::new(scene.platform.organisation());
    let listed = client.list_audit_records(with_token(owner.token(), request)).await;
    listed.expect("the history").into_inner().records.len()
}

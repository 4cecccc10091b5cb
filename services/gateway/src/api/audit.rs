//! The audit log of an organisation or of the platform: its audit records.

use api::organisation::v1::{
    AuditFilter, ListAuditRecordsRequest, ListAuditRecordsResponse,
    audit_service_client::AuditServiceClient,
};
use service::Peer;

use super::{
    call::{Call, Reply},
    openapi::{Field, Operation, Routes},
};
use crate::http::clients::Gateway;

pub(super) fn routes() -> Routes<Gateway> {
    Routes::new()
        .get("/api/organisations/{id}/audit-records", list, about_list())
        .get("/api/audit-records", list, about_list_all())
        .tagged("history")
}

/// `GET /api/organisations/{id}/audit-records`: lists the audit log of a subtree, newest first.
///
/// `GET /api/audit-records` lists that of the whole platform.
async fn list(mut call: Call) -> Reply {
    let response = service(&call).list_audit_records(call.request()?).await;
    call.answer(response)
}

fn about_list() -> Operation {
    Operation::new(
        "listOrganisationAuditRecords",
        "List the audit log of an organisation and its sub-organisations",
        200,
    )
    .query(Field::all::<AuditFilter>(&["organisation_id"]))
    .query(Field::all::<ListAuditRecordsRequest>(&["filter"]))
    .answers::<ListAuditRecordsResponse>()
    .refuses(403, &["PERMISSION_MISSING"])
    .refuses(404, &["ORGANISATION_NOT_FOUND"])
}

fn about_list_all() -> Operation {
    Operation::new("listAuditRecords", "List the audit log of the whole platform", 200)
        .query(Field::all::<AuditFilter>(&["organisation_id"]))
        .query(Field::all::<ListAuditRecordsRequest>(&["filter"]))
        .answers::<ListAuditRecordsResponse>()
        .refuses(403, &["PERMISSION_MISSING"])
}

fn service(call: &Call) -> AuditServiceClient<Peer> {
    call.gateway.audit(call.auth.clone())
}

//! The audit log of an organisation or of the platform: its audit records.

use api::{Reason::*, organisation::v1::*};

use super::openapi::{Endpoint, Field, Operation};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        Operation::get("/api/organisations/{id}/audit-records", 200)
            .named(
                "listOrganisationAuditRecords",
                "List the audit log of an organisation and its sub-organisations",
            )
            .query(Field::all::<AuditFilter>(&["organisation_id"]))
            .query(Field::all::<ListAuditRecordsRequest>(&["filter"]))
            .answers::<ListAuditRecordsResponse>()
            .refuses(&[PermissionMissing, OrganisationNotFound])
            .forward::<ListAuditRecordsRequest>(),
        Operation::get("/api/audit-records", 200)
            .named("listAuditRecords", "List the audit log of the whole platform")
            .query(Field::all::<AuditFilter>(&["organisation_id"]))
            .query(Field::all::<ListAuditRecordsRequest>(&["filter"]))
            .answers::<ListAuditRecordsResponse>()
            .refuses(&[PermissionMissing])
            .forward::<ListAuditRecordsRequest>(),
    ]
}

//! The change feed, with which a service keeps a copy in sync.

use api::{Reason::*, organisation::v1::*};

use super::openapi::{Endpoint, Field, Operation};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        Operation::get("/api/changes", 200)
            .named("listChanges", "List the changes after a cursor")
            .query(Field::all::<ListChangesRequest>(&[]))
            .required(&["organisation_id"])
            .answers::<ListChangesResponse>()
            .refuses(&[PermissionMissing, OrganisationNotFound, CursorExpired])
            .forward::<ListChangesRequest>(),
    ]
}

use api::organisation::v1::ListOwnAccessRequestsRequest;
use axum::{Json, extract::State};

use super::{AccessRequests, STATES};
use crate::{
    api::openapi::{Field, Operation},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
};

/// `GET /api/me/access-requests?status=&organisation_id=` → 200: lists the caller's own access requests.
pub(super) async fn list_own(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    mut query: Query,
) -> Result<Json<AccessRequests>, Problem> {
    let request = ListOwnAccessRequestsRequest {
        state: query.one_of("status", &STATES).into(),
        page_size: query.number("page_size"),
        page_token: query.text("page_token"),
        organisation_id: query.text("organisation_id"),
        order_by: query.text("order_by"),
    };
    ensure_valid([query.finish()])?;
    let answer = gateway.access_requests(bearer.into()).list_own_access_requests(request).await;
    let answer = answer.map_err(|status| Problem::from(status).renaming("state", "status"))?;
    let answer = answer.into_inner();
    Ok(AccessRequests::of(answer.access_requests, answer.next_page_token, 0))
}

pub(super) fn about() -> Operation {
    Operation::new("List the caller's own access requests", 200)
        .query([
            Field::one_of("status", &STATES, "Only those with this status."),
            Field::id("organisation_id", "Only those at this organisation."),
            Field::text("order_by", "`created_at` (the default), or with ` desc`."),
        ])
        .query(Field::paging())
        .answers::<AccessRequests>()
}

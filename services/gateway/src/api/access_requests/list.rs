use api::organisation::v1::ListAccessRequestsRequest;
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

/// `GET /api/access-requests?organisation_id=&status=&overdue=&no_approvers=&application_id=&requester_id=
/// &decidable=` → 200: lists the access requests of an organisation and of those below it.
///
/// Without `organisation_id` it lists the requests at every organisation where the caller may read them,
/// except archived organisations.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    mut query: Query,
) -> Result<Json<AccessRequests>, Problem> {
    let request = ListAccessRequestsRequest {
        organisation_id: query.text("organisation_id"),
        state: query.one_of("status", &STATES).into(),
        overdue: query.flag("overdue"),
        no_approvers: query.flag("no_approvers"),
        application_id: query.text("application_id"),
        requester_id: query.text("requester_id"),
        order_by: query.text("order_by"),
        page_size: query.number("page_size"),
        page_token: query.text("page_token"),
        decidable: query.flag("decidable"),
        show_total: query.flag("show_total"),
    };
    ensure_valid([query.finish()])?;
    let answer = gateway.access_requests(bearer.into()).list_access_requests(request).await;
    let answer = answer.map_err(|status| Problem::from(status).renaming("state", "status"))?;
    let answer = answer.into_inner();
    let (next, total) = (answer.next_page_token, answer.total_size);
    Ok(AccessRequests::of(answer.access_requests, next, total))
}

pub(super) fn about() -> Operation {
    Operation::new("List access requests", 200)
        .query([
            Field::id(
                "organisation_id",
                "The organisation, with those below it. Left out: all where the caller may read requests.",
            ),
            Field::one_of("status", &STATES, "Only those with this status."),
            Field::flag("overdue", "Only those whose decision is overdue."),
            Field::flag("no_approvers", "Only those that nobody at the organisation can decide."),
            Field::id("application_id", "Only those for this application."),
            Field::id("requester_id", "Only those of this person."),
            Field::flag(
                "decidable",
                "Only those that wait for a decision and that the caller may decide. Pages can be short.",
            ),
            Field::flag("show_total", "Also count the matches, for `total_size`."),
            Field::text("order_by", "`created_at` (the default), or with ` desc`."),
        ])
        .query(Field::paging())
        .answers::<AccessRequests>()
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
}

use api::organisation::v1::ListMembershipsRequest;
use axum::{Json, extract::State};

use super::{Member, Members, STATES};
use crate::{
    api::openapi::{Field, Operation},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{Id, Query, ensure_valid},
        problem::Problem,
    },
};

/// `GET /api/organisations/{id}/members?status=&role=&query=&order_by=&show_total=` → 200: lists the members
/// of an organisation and the people invited to it, by default in the order of `created_at`.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
    mut query: Query,
) -> Result<Json<Members>, Problem> {
    let request = ListMembershipsRequest {
        organisation_id: id,
        page_size: query.number("page_size"),
        page_token: query.text("page_token"),
        state: query.one_of("status", &STATES).into(),
        role: query.text("role"),
        query: query.text("query"),
        order_by: query.text("order_by"),
        show_total: query.flag("show_total"),
    };
    ensure_valid([query.finish()])?;
    let mut memberships = gateway.memberships(bearer.into());
    let answer = memberships.list_memberships(request).await;
    let answer = answer.map_err(|status| {
        Problem::from(status).renaming("organisation_id", "id").renaming("state", "status")
    })?;
    let answer = answer.into_inner();
    let members = answer.memberships.into_iter().map(Member::from).collect();
    let (next_page_token, total_size) = (answer.next_page_token, answer.total_size);
    Ok(Json(Members { members, next_page_token, total_size }))
}

pub(super) fn about() -> Operation {
    Operation::new("List the members of an organisation and the people invited to it", 200)
        .query([
            Field::one_of("status", &STATES, "Only those with this status."),
            Field::text("role", "Only those with this role."),
            Field::text(
                "query",
                "Words of the name, or the beginning of the address; see `ListMemberships`.",
            ),
            Field::text(
                "order_by",
                "`created_at` (the default) or `display_name`, or with ` desc`.",
            ),
            Field::flag("show_total", "Also count the matches, for `total_size`."),
        ])
        .query(Field::paging())
        .answers::<Members>()
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
}

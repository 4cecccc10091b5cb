use api::organisation::v1::RemoveMembershipRequest;
use axum::{extract::State, http::StatusCode};

use super::resolve_me;
use crate::{
    api::openapi::Operation,
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{ChangeHeaders, Ids, ensure_valid},
        problem::Problem,
    },
};

/// `DELETE /api/organisations/{id}/members/{user_id}` → 204: ends a membership and all rights that come from
/// it.
///
/// The user's account stays. `me` as `user_id` means the caller, who leaves the organisation.
pub(super) async fn remove(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Ids((organisation_id, user_id)): Ids<(String, String)>,
    mut headers: ChangeHeaders,
) -> Result<StatusCode, Problem> {
    headers.reject_if_match();
    ensure_valid([headers.fields])?;
    let user_id = resolve_me(user_id);
    let request =
        RemoveMembershipRequest { organisation_id, user_id, request_id: headers.request_id };
    let answer = gateway.memberships(bearer.into()).remove_membership(request).await;
    answer.map_err(|status| Problem::from(status).renaming("organisation_id", "id"))?;
    Ok(StatusCode::NO_CONTENT)
}

pub(super) fn about() -> Operation {
    Operation::new("Remove a member; with `me` as `user_id` the caller leaves", 204)
        .repeatable()
        .refuses(403, &["PERMISSION_MISSING", "GRANT_CEILING_EXCEEDED"])
        .refuses(404, &["ORGANISATION_NOT_FOUND", "MEMBERSHIP_NOT_FOUND"])
        .refuses(409, &["LAST_OWNER", "ORGANISATION_ARCHIVED"])
}

use api::organisation::v1::{TakeOverInvitationsRequest, TakeOverInvitationsResponse};
use axum::{Json, extract::State};
use serde::Serialize;
use utoipa::ToSchema;

use crate::{
    api::openapi::{Field, Operation},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{ChangeHeaders, Query, ensure_valid},
        problem::Problem,
    },
};

/// The number of invitations that now have the caller as their inviter.
#[derive(Serialize, ToSchema)]
pub(super) struct TakeOverResult {
    taken_over: i32,
    /// The number of invitations that did not change, because they offer more than the caller may give.
    left: i32,
}

/// `POST /api/organisation-invitations/take-over?organisation_id=&recursive=` → 200: makes the caller the
/// inviter of pending invitations whose inviter has left or may no longer offer them.
///
/// Links keep working, and no mail goes out. The request has no body.
pub(super) async fn take_over(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    mut headers: ChangeHeaders,
    mut query: Query,
) -> Result<Json<TakeOverResult>, Problem> {
    headers.reject_if_match();
    let request = TakeOverInvitationsRequest {
        organisation_id: query.text("organisation_id"),
        recursive: query.flag("recursive"),
        request_id: headers.request_id,
    };
    ensure_valid([headers.fields, query.finish()])?;
    let answer = gateway.invitations(bearer.into()).take_over_invitations(request).await?;
    let TakeOverInvitationsResponse { taken_over, left } = answer.into_inner();
    Ok(Json(TakeOverResult { taken_over, left }))
}

pub(super) fn about() -> Operation {
    Operation::new("Take over the invitations of those who may no longer invite", 200)
        .repeatable()
        .query([
            Field::id("organisation_id", "The organisation.").required(),
            Field::flag("recursive", "Also those of the organisations below."),
        ])
        .answers::<TakeOverResult>()
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
        .refuses(409, &["ORGANISATION_ARCHIVED"])
}

use api::organisation::v1::MoveOrganisationRequest;
use axum::extract::State;

use super::{Organisation, respond};
use crate::{
    api::{
        answer::Answer,
        openapi::{Field, Operation},
    },
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{ChangeHeaders, Id, Object, ensure_valid},
        problem::Problem,
    },
};

/// `POST /api/organisations/{id}/move {"new_parent_id", "etag"}` → 200: moves an organisation with everything
/// below it.
///
/// The `etag` comes from the preview of the move, so that nobody moves an organisation without having seen
/// the effects.
pub(super) async fn move_to(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
    mut headers: ChangeHeaders,
    mut body: Object,
) -> Result<Answer<Organisation>, Problem> {
    headers.reject_if_match();
    let request = MoveOrganisationRequest {
        id,
        new_parent_id: body.text("new_parent_id"),
        etag: body.text("etag"),
        request_id: headers.request_id,
    };
    ensure_valid([headers.fields, body.finish()])?;
    let mut organisations = gateway.organisations(bearer.into());
    respond(organisations.move_organisation(request).await?.into_inner().organisation)
}

pub(super) fn about() -> Operation {
    Operation::new("Move an organisation with everything below it", 200)
        .repeatable()
        .body([
            Field::id("new_parent_id", "The new organisation above; `null` makes it a root.")
                .nullable(),
            Field::text("etag", "The `etag` of the preview of this move.").required(),
        ])
        .answers::<Organisation>()
        .with_etag()
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
        .refuses(409, &["ETAG_MISMATCH", "MOVE_POINTLESS", "DEPTH_EXCEEDED", "ROLE_LEFT_BEHIND"])
        .refuses(409, &["LAST_OWNER", "EXTERNAL_ID_EXISTS", "ORGANISATION_ARCHIVED"])
}

use api::organisation::v1::{AccessChange as ProtoAccessChange, PreviewOrganisationMoveRequest};
use axum::extract::State;
use serde::Serialize;
use utoipa::ToSchema;

use crate::{
    api::{
        answer::Answer,
        openapi::{Field, Operation},
    },
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{Id, Query, ensure_valid},
        problem::Problem,
    },
};

/// A page of the changes in access that a move would cause.
#[derive(Serialize, ToSchema)]
pub(super) struct MovePreview {
    changes: Vec<AccessChange>,
    /// Empty on the last page.
    next_page_token: String,
    /// The `etag` to send with the move. It changes when the tree changes.
    etag: String,
    /// The number of organisations that would move, including this one.
    organisations: i32,
}

/// A member who would gain or lose access.
#[derive(Serialize, ToSchema)]
struct AccessChange {
    subject_id: String,
    email: String,
    display_name: String,
    /// The organisation of the membership.
    organisation_id: String,
    roles: Vec<String>,
    /// The names of the roles, in the same order.
    role_display_names: Vec<String>,
    /// True if the member gains access, false if they lose it.
    gains: bool,
}

/// `GET /api/organisations/{id}/move-preview?new_parent_id=` → 200: lists who would gain and who would lose
/// access if the organisation moved. It changes nothing.
pub(super) async fn preview_move(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
    mut query: Query,
) -> Result<Answer<MovePreview>, Problem> {
    let request = PreviewOrganisationMoveRequest {
        id,
        new_parent_id: query.text("new_parent_id"),
        page_size: query.number("page_size"),
        page_token: query.text("page_token"),
    };
    ensure_valid([query.finish()])?;
    let mut organisations = gateway.organisations(bearer.into());
    let answer = organisations.preview_organisation_move(request).await?.into_inner();
    let changes = answer.changes.into_iter().map(AccessChange::from).collect();
    let (next_page_token, etag) = (answer.next_page_token, answer.etag);
    let organisations = answer.organisations;
    Ok(Answer::of(MovePreview { changes, next_page_token, etag, organisations }))
}

impl From<ProtoAccessChange> for AccessChange {
    fn from(change: ProtoAccessChange) -> Self {
        Self {
            subject_id: change.subject_id,
            email: change.email,
            display_name: change.display_name,
            organisation_id: change.organisation_id,
            roles: change.roles,
            role_display_names: change.role_display_names,
            gains: change.gains,
        }
    }
}

pub(super) fn about() -> Operation {
    Operation::new("Preview who would gain and who would lose access if an organisation moved", 200)
        .query([Field::id(
            "new_parent_id",
            "The new organisation above; a root organisation if left out.",
        )])
        .query(Field::paging())
        .answers::<MovePreview>()
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
        .refuses(409, &["MOVE_POINTLESS", "DEPTH_EXCEEDED", "ROLE_LEFT_BEHIND"])
        .refuses(409, &["LAST_OWNER", "EXTERNAL_ID_EXISTS", "ORGANISATION_ARCHIVED"])
}

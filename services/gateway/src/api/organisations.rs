//! Organisations, which form a tree.

use api::organisation::v1::{
    CreateOrganisationRequest, ListOrganisationsRequest, ListOrganisationsResponse,
    MoveOrganisationRequest, Organisation, PreviewOrganisationMoveRequest,
    PreviewOrganisationMoveResponse, organisation_service_client::OrganisationServiceClient,
};
use serde_json::json;
use service::Peer;

use super::{
    call::{Call, Reply},
    openapi::{Field, Operation, Routes},
};
use crate::http::clients::Gateway;

pub(super) fn routes() -> Routes<Gateway> {
    Routes::new()
        .post("/api/organisations", create, about_create())
        .get("/api/organisations", list, about_list())
        .get("/api/organisations/{id}", get, about_get())
        .patch("/api/organisations/{id}", update, about_update())
        .get("/api/organisations/{id}/move-preview", preview_move, about_preview_move())
        .post("/api/organisations/{id}/move", move_to, about_move_to())
        .tagged("organisations")
}

/// `POST /api/organisations`: creates a root organisation, or a sub-organisation if `parent_id` is set.
async fn create(mut call: Call) -> Reply {
    let response = service(&call).create_organisation(call.request()?).await;
    call.answer(response)
}

fn about_create() -> Operation {
    Operation::new("createOrganisation", "Create a root organisation, or one below another", 201)
        .idempotent()
        .body(Field::all::<CreateOrganisationRequest>(&[]))
        .required(&["display_name"])
        .answers::<Organisation>()
        .with_etag()
        .with_location("/api/organisations/{id}")
        .refuses(403, &["PERMISSION_MISSING", "SIGN_IN_POLICY_LOOSER"])
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
        .refuses(409, &["SECOND_FACTOR_REQUIRED"])
        .refuses(409, &["DEPTH_EXCEEDED", "EXTERNAL_ID_EXISTS", "ORGANISATION_ARCHIVED"])
}

/// `GET /api/organisations`: lists the organisations directly below `parent_id`.
///
/// Without `parent_id` it lists those of which the caller is a member. Callers with `organisations.read` at the
/// platform get every root instead.
async fn list(mut call: Call) -> Reply {
    let response = service(&call).list_organisations(call.request()?).await;
    call.answer(response)
}

fn about_list() -> Operation {
    Operation::new("listOrganisations", "List organisations", 200)
        .query(Field::all::<ListOrganisationsRequest>(&[]))
        .answers::<ListOrganisationsResponse>()
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
}

/// `GET /api/organisations/{id}`: returns one organisation.
///
/// An organisation that the caller may not see gets the same response as one that does not exist.
async fn get(mut call: Call) -> Reply {
    let response = service(&call).get_organisation(call.request()?).await;
    call.answer(response)
}

fn about_get() -> Operation {
    Operation::new("getOrganisation", "Read an organisation", 200)
        .answers::<Organisation>()
        .with_etag()
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
}

/// `PATCH /api/organisations/{id}`: changes, archives or restores an organisation.
///
/// `{"display_name"?, "external_id"?, "invitation_policy"?, "appearance"?}` changes the fields that are in the
/// body. That also holds within the policy and the appearance; `null` removes the whole policy. With an `etag` the
/// change happens only if nobody has changed the organisation since.
///
/// `{"archived": true | false}` archives or restores the organisation, and cannot be combined with other fields.
async fn update(mut call: Call) -> Reply {
    let mut service = service(&call);
    let archived = call.has("archived").then(|| {
        call.require_alone("archived");
        call.body.flag("archived")
    });
    match archived {
        Some(true) => {
            let response = service.archive_organisation(call.request()?).await;
            call.answer(response)
        }
        Some(false) => {
            let response = service.restore_organisation(call.request()?).await;
            call.answer(response)
        }
        None => {
            let response = service.update_organisation(call.request()?).await;
            call.answer(response)
        }
    }
}

fn about_update() -> Operation {
    Operation::new("updateOrganisation", "Change an organisation, archive it, or restore it", 200)
        .idempotent()
        .conditional()
        .body(Field::shared::<CreateOrganisationRequest, Organisation>(&[
            "parent_id",
            "sign_in_policy",
        ]))
        .body(Field::some::<Organisation>(&[
            "appearance",
            "help_text",
            "sign_in_policy",
            "delegates_external_ids",
        ]))
        .body([
            Field::etag(),
            Field::flag(
                "archived",
                "Archives or restores the organisation; send no other field with it.",
            ),
        ])
        .body_example(json!({"display_name": "ABC Holdings", "etag": "3"}))
        .answers::<Organisation>()
        .with_etag()
        .refuses(403, &["PERMISSION_MISSING", "SIGN_IN_POLICY_LOOSER"])
        .refuses(409, &["SECOND_FACTOR_REQUIRED"])
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
        .refuses(409, &["EXTERNAL_ID_EXISTS", "ORGANISATION_ARCHIVED"])
}

/// `GET /api/organisations/{id}/move-preview`: lists who would gain and who would lose access if the organisation
/// moved. It changes nothing.
async fn preview_move(mut call: Call) -> Reply {
    let response = service(&call).preview_organisation_move(call.request()?).await;
    call.answer(response)
}

fn about_preview_move() -> Operation {
    Operation::new(
        "previewOrganisationMove",
        "Preview who would gain and who would lose access if an organisation moved",
        200,
    )
    .query(Field::all::<PreviewOrganisationMoveRequest>(&["id"]))
    .answers::<PreviewOrganisationMoveResponse>()
    .refuses(403, &["PERMISSION_MISSING"])
    .refuses(404, &["ORGANISATION_NOT_FOUND"])
    .refuses(409, &["MOVE_POINTLESS", "DEPTH_EXCEEDED", "ROLE_LEFT_BEHIND", "LAST_OWNER"])
    .refuses(409, &["EXTERNAL_ID_EXISTS", "ORGANISATION_ARCHIVED"])
}

/// `POST /api/organisations/{id}/move`: moves an organisation with everything below it.
///
/// The `etag` comes from the preview of the move, so that nobody moves an organisation without having seen the
/// effects.
async fn move_to(mut call: Call) -> Reply {
    let response = service(&call).move_organisation(call.request()?).await;
    call.answer(response)
}

fn about_move_to() -> Operation {
    Operation::new("moveOrganisation", "Move an organisation with everything below it", 200)
        .idempotent()
        .body(Field::all::<MoveOrganisationRequest>(&["id"]))
        .required(&["etag"])
        .answers::<Organisation>()
        .with_etag()
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
        .refuses(409, &["ETAG_MISMATCH", "MOVE_POINTLESS", "DEPTH_EXCEEDED", "ROLE_LEFT_BEHIND"])
        .refuses(409, &["LAST_OWNER", "EXTERNAL_ID_EXISTS", "ORGANISATION_ARCHIVED"])
        .refuses(409, &["SECOND_FACTOR_REQUIRED"])
}

fn service(call: &Call) -> OrganisationServiceClient<Peer> {
    call.gateway.organisations(call.auth.clone())
}

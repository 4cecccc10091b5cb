use api::organisation::v1::{
    ArchiveOrganisationRequest, Organisation as ProtoOrganisation, RestoreOrganisationRequest,
    UpdateOrganisationRequest,
};
use axum::extract::State;
use prost_types::FieldMask;
use serde_json::json;
use service::Auth;

use super::{Organisation, external_id, policy, respond};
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

/// `PATCH /api/organisations/{id}` → 200: changes, archives or restores an organisation.
///
/// `{"display_name"?, "external_id"?, "invitation_policy"?}` changes the fields that are in the body. Within the
/// policy, too, only the given fields change; `null` removes the whole policy. With an `etag` the change happens
/// only if nobody has changed the organisation since.
///
/// `{"archived": true | false}` archives or restores the organisation, and cannot be combined with other
/// fields.
pub(super) async fn update(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
    mut headers: ChangeHeaders,
    mut body: Object,
) -> Result<Answer<Organisation>, Problem> {
    if !body.present(&["archived"]).is_empty() {
        return archive(&gateway, bearer.into(), id, headers, body).await;
    }
    let mut paths = body.changes(&["display_name", "external_id", "invitation_policy"]);
    let policy = policy::read(&mut body);
    let invitation_policy = policy.map(|(policy, given)| {
        paths.retain(|path| path != "invitation_policy");
        paths.extend(given.into_iter().map(|member| format!("invitation_policy.{member}")));
        policy
    });
    let (display_name, external_id) = (body.text("display_name"), body.text("external_id"));
    let etag = headers.etag(body.text("etag"));
    let changed = ProtoOrganisation {
        id,
        display_name,
        external_id,
        etag,
        invitation_policy,
        ..ProtoOrganisation::default()
    };
    ensure_valid([std::mem::take(&mut headers.fields), body.finish()])?;
    let request = UpdateOrganisationRequest {
        organisation: Some(changed),
        update_mask: Some(FieldMask { paths }),
        request_id: headers.request_id.clone(),
    };
    let mut organisations = gateway.organisations(bearer.into());
    let answer = organisations.update_organisation(request).await;
    let answer =
        answer.map_err(|status| headers.to_problem(status).renaming("organisation.", ""))?;
    respond(answer.into_inner().organisation)
}

async fn archive(
    gateway: &Gateway,
    auth: Auth,
    id: String,
    mut headers: ChangeHeaders,
    mut body: Object,
) -> Result<Answer<Organisation>, Problem> {
    headers.reject_if_match();
    body.require_alone("archived");
    let archived = body.flag("archived");
    ensure_valid([headers.fields, body.finish()])?;
    let mut organisations = gateway.organisations(auth);
    let request_id = headers.request_id;
    if archived {
        let request = ArchiveOrganisationRequest { id, request_id };
        respond(organisations.archive_organisation(request).await?.into_inner().organisation)
    } else {
        let request = RestoreOrganisationRequest { id, request_id };
        respond(organisations.restore_organisation(request).await?.into_inner().organisation)
    }
}

pub(super) fn about() -> Operation {
    Operation::new("Change an organisation, archive it, or restore it", 200)
        .repeatable()
        .conditional()
        .body([
            Field::text("display_name", "1 to 200 characters."),
            external_id(),
            policy::field(),
            Field::text("etag", "The version to change, as in `If-Match`."),
            Field::flag(
                "archived",
                "Archives or restores the organisation; send no other field with it.",
            ),
        ])
        .body_example(json!({"display_name": "ABC Holdings", "etag": "3"}))
        .answers::<Organisation>()
        .with_etag()
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
        .refuses(409, &["EXTERNAL_ID_EXISTS", "ORGANISATION_ARCHIVED"])
}

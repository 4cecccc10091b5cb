use api::organisation::v1::{Application as ProtoApplication, UpdateApplicationRequest};
use axum::extract::State;
use prost_types::FieldMask;

use super::{Application, fields, respond};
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

const FIELDS: [&str; 13] = [
    "display_name",
    "redirect_urls",
    "callback_hosts",
    "default_role",
    "assign_on_invite",
    "open",
    "organisation_needed",
    "logout_urls",
    "initiate_login_url",
    "id_token_algorithm",
    "backchannel_logout_url",
    "scopes",
    "for_organisations_below",
];

/// `PATCH /api/applications/{id}` → 200: changes the fields of an application that are in the body.
pub(super) async fn update(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
    mut headers: ChangeHeaders,
    mut body: Object,
) -> Result<Answer<Application>, Problem> {
    let paths = body.changes(&FIELDS);
    let application = ProtoApplication {
        id,
        display_name: body.text("display_name"),
        redirect_urls: body.texts("redirect_urls"),
        callback_hosts: body.texts("callback_hosts"),
        default_role: body.text("default_role"),
        assign_on_invite: body.flag("assign_on_invite"),
        open: body.flag("open"),
        organisation_needed: body.flag("organisation_needed"),
        logout_urls: body.texts("logout_urls"),
        initiate_login_url: body.text("initiate_login_url"),
        id_token_algorithm: body.text("id_token_algorithm"),
        backchannel_logout_url: body.text("backchannel_logout_url"),
        scopes: body.texts("scopes"),
        for_organisations_below: body.optional_flag("for_organisations_below"),
        etag: headers.etag(body.text("etag")),
        ..ProtoApplication::default()
    };
    ensure_valid([std::mem::take(&mut headers.fields), body.finish()])?;
    let request = UpdateApplicationRequest {
        application: Some(application),
        update_mask: Some(FieldMask { paths }),
        request_id: headers.request_id.clone(),
    };
    let answer = gateway.applications(bearer.into()).update_application(request).await;
    let answer =
        answer.map_err(|status| headers.to_problem(status).renaming("application.", ""))?;
    respond(answer.into_inner().application)
}

pub(super) fn about() -> Operation {
    Operation::new("Change an application", 200)
        .repeatable()
        .conditional()
        .body([
            Field::text("display_name", "1 to 200 characters."),
            Field::text("etag", "The version to change, as in `If-Match`."),
        ])
        .body(fields())
        .answers::<Application>()
        .with_etag()
        .refuses(403, &["PERMISSION_MISSING", "API_RESERVED"])
        .refuses(404, &["APPLICATION_NOT_FOUND"])
        .refuses(409, &["ORGANISATION_ARCHIVED", "ADDRESS_FORBIDDEN"])
}

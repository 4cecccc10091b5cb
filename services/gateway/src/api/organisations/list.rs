use api::organisation::v1::ListOrganisationsRequest;
use axum::{Json, extract::State};
use serde::Serialize;
use utoipa::ToSchema;

use super::Organisation;
use crate::{
    api::openapi::{Field, Operation},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
};

/// A page of organisations.
#[derive(Serialize, ToSchema)]
pub(super) struct Organisations {
    organisations: Vec<Organisation>,
    /// Empty on the last page.
    next_page_token: String,
}

/// `GET /api/organisations?parent_id=&recursive=&query=&order_by=&show_archived=&permission=` → 200: lists the
/// organisations directly below `parent_id`.
///
/// Without `parent_id` it lists those of which the caller is a member. Callers with `organisations.read` at
/// the platform get every root instead.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    mut query: Query,
) -> Result<Json<Organisations>, Problem> {
    let request = ListOrganisationsRequest {
        parent_id: query.text("parent_id"),
        page_size: query.number("page_size"),
        page_token: query.text("page_token"),
        recursive: query.flag("recursive"),
        query: query.text("query"),
        order_by: query.text("order_by"),
        show_archived: query.flag("show_archived"),
        permission: query.text("permission"),
    };
    ensure_valid([query.finish()])?;
    let mut organisations = gateway.organisations(bearer.into());
    let answer = organisations.list_organisations(request).await?.into_inner();
    let organisations = answer.organisations.into_iter().map(Organisation::from).collect();
    Ok(Json(Organisations { organisations, next_page_token: answer.next_page_token }))
}

pub(super) fn about() -> Operation {
    Operation::new("List organisations", 200)
        .query([
            Field::id(
                "parent_id",
                "Only those directly below this one. Left out: where the caller is a member.",
            ),
            Field::flag(
                "recursive",
                "Everything below `parent_id`, not only one level. Without `parent_id`: all that \
                 the caller may see.",
            ),
            Field::text("query", "One or more words; each must begin a word of the name."),
            Field::text(
                "order_by",
                "`created_at` (the default) or `display_name`, or with ` desc`.",
            ),
            Field::flag("show_archived", "Also archived ones that the caller may see."),
            Field::text(
                "permission",
                "Only organisations where the caller has this permission, such as \
                 `invitations.create`.",
            ),
        ])
        .query(Field::paging())
        .answers::<Organisations>()
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
}

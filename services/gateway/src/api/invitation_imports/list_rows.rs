use api::organisation::v1::{InvitationImportRow, ListInvitationImportRowsRequest};
use axum::{Json, extract::State};
use serde::Serialize;
use utoipa::ToSchema;

use super::ROW_STATES;
use crate::{
    api::openapi::{Field, Operation, words},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{Id, Query, ensure_valid, word_of},
        problem::Problem,
    },
};

/// A page of rows, in the order of the file.
#[derive(Serialize, ToSchema)]
pub(super) struct ImportRows {
    rows: Vec<ImportRow>,
    /// Empty on the last page.
    next_page_token: String,
}

/// One row of a file, and what became of it.
#[derive(Serialize, ToSchema)]
struct ImportRow {
    /// The line in the file, from 1.
    line: i32,
    email: String,
    display_name: String,
    #[schema(schema_with = states)]
    status: &'static str,
    /// The organisation that the row names; `null` for that of the import.
    organisation_id: Option<String>,
    invitation_id: Option<String>,
    /// The reason why the row was refused.
    reason: Option<String>,
    /// The column that is malformed.
    column: Option<String>,
    message: Option<String>,
}

fn states() -> utoipa::openapi::Object {
    words(&ROW_STATES)
}

/// `GET /api/invitation-imports/{id}/rows?status=` → 200: lists the rows of an import with their outcomes.
pub(super) async fn list_rows(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
    mut query: Query,
) -> Result<Json<ImportRows>, Problem> {
    let state: i32 = query.one_of("status", &ROW_STATES).into();
    let request = ListInvitationImportRowsRequest {
        id,
        states: Some(state).filter(|state| *state != 0).into_iter().collect(),
        page_size: query.number("page_size"),
        page_token: query.text("page_token"),
    };
    ensure_valid([query.finish()])?;
    let mut imports = gateway.invitation_imports(bearer.into());
    let answer = imports.list_invitation_import_rows(request).await?.into_inner();
    let rows = answer.rows.into_iter().map(ImportRow::from).collect();
    Ok(Json(ImportRows { rows, next_page_token: answer.next_page_token }))
}

impl From<InvitationImportRow> for ImportRow {
    fn from(row: InvitationImportRow) -> Self {
        let given = |text: String| Some(text).filter(|text| !text.is_empty());
        Self {
            status: word_of(row.state(), &ROW_STATES),
            line: row.line,
            email: row.email,
            display_name: row.display_name,
            organisation_id: given(row.organisation_id),
            invitation_id: given(row.invitation_id),
            reason: given(row.reason),
            column: given(row.column),
            message: given(row.message),
        }
    }
}

pub(super) fn about() -> Operation {
    Operation::new("List the rows of an import with their outcomes", 200)
        .query([Field::one_of("status", &ROW_STATES, "Only rows with this status.")])
        .query(Field::paging())
        .answers::<ImportRows>()
        .refuses(404, &["INVITATION_IMPORT_NOT_FOUND"])
}

use api::organisation::v1::{CreateInvitationImportRequest, Invitation, InvitationImportColumn};
use axum::extract::State;

use super::{InvitationImport, converted};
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

/// The largest body: a file of 3 MiB, with the characters that JSON escapes.
pub(super) const MAX_BODY_BYTES: usize = 4 * 1_024 * 1_024;

/// `POST /api/organisations/{id}/invitation-imports` → 201: stores a CSV file with people, and begins to check
/// its rows. Nobody is invited yet.
pub(super) async fn create(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
    mut headers: ChangeHeaders,
    mut body: Object,
) -> Result<Answer<InvitationImport>, Problem> {
    headers.reject_if_match();
    let request = CreateInvitationImportRequest {
        organisation_id: id,
        file_name: body.text("file_name"),
        content: body.text("content").into_bytes(),
        defaults: Some(Invitation {
            roles: body.texts("roles"),
            application_id: body.text("application_id"),
            locale: body.text("locale"),
            ..Default::default()
        }),
        columns: body.objects("columns", |column| InvitationImportColumn {
            name: column.text("name"),
            header: column.text("header"),
        }),
        // JSON is always Unicode.
        encoding: String::new(),
        request_id: headers.request_id.clone(),
    };
    ensure_valid([headers.fields, body.finish()])?;
    let mut imports = gateway.invitation_imports(bearer.into());
    let answer = imports.create_invitation_import(request).await;
    let answer = answer.map_err(|it| {
        Problem::from(it).renaming("defaults.", "").renaming("organisation_id", "id")
    })?;
    let import = converted(answer.into_inner().invitation_import)?;
    let path = format!("/api/invitation-imports/{}", import.id);
    Ok(Answer::created(import, path))
}

pub(super) fn about() -> Operation {
    Operation::new("Upload a CSV file with people to invite", 201)
        .repeatable()
        .body([
            Field::text("file_name", "The name of the file, for people."),
            Field::text(
                "content",
                "The text of the file: at most 10,000 rows. The column `email` is required.",
            )
            .required(),
            Field::texts("roles", "The keys of the roles for rows that name none."),
            Field::id("application_id", "The application for rows that name none."),
            Field::text("locale", "The language of the mails for rows that name none."),
            Field::objects(
                "columns",
                vec![
                    Field::text("name", "Usher's name of the column, such as `email`.").required(),
                    Field::text(
                        "header",
                        "Its header, or `#3` for the third. Empty leaves it out.",
                    ),
                ],
                "Chosen columns. The column `organisation` is read only if it is chosen.",
            ),
        ])
        .answers::<InvitationImport>()
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
        .refuses(409, &["IMPORT_FILE_UNUSABLE", "ORGANISATION_ARCHIVED"])
        .refuses(429, &["TOO_MANY_IMPORTS"])
}

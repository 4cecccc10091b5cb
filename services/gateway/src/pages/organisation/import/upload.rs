use api::organisation::v1::{CreateInvitationImportRequest, Invitation};
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};

use super::{
    list::Imports,
    preview::Preview,
    questions::{Answers, Questions},
};
use crate::{
    http::{clients::Gateway, problem::Problem},
    pages::form_messages,
    translate,
    web::{
        FormRejection,
        form::{Upload, request_id_for},
        page,
    },
};

/// `POST /organisations/{id}/imports`: stores a file, and leads to its page (303). Nobody is invited yet.
///
/// If the file leaves a doubt, or with `step=ask`, a page first asks how to read it (200). That page sends the
/// file again with `step=answer`. So nothing is stored of the columns that are left out.
///
/// Errors: 422 with the form and the problem of the file.
pub(super) async fn upload(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    Upload { person, form, file_name, content }: Upload,
) -> Result<Response, Problem> {
    let chosen = Invitation {
        roles: form.texts("role").map(str::to_owned).collect(),
        application_id: form.text("application").to_owned(),
        locale: form.text("language").to_owned(),
        ..Default::default()
    };
    // This comes first, so that only the files of people who may invite are unpacked.
    let mut list = Imports::read(&gateway, &person, &id, String::new(), chosen).await?;
    let Some(content) = content else { return Ok(refuse(list, translate("import-file-large"))) };
    if content.is_empty() {
        return Ok(refuse(list, translate("import-file-choose")));
    }
    let mut request = CreateInvitationImportRequest {
        organisation_id: id.clone(),
        file_name,
        defaults: Some(list.chosen.clone()),
        ..Default::default()
    };
    let step = form.text("step");
    match Preview::read(&content).await? {
        Some(preview) if step == "answer" => {
            let answers = Answers::read(&preview, &form);
            list.errors = answers.errors();
            if !list.errors.is_empty() {
                return Ok(Questions {
                    list,
                    file_name: request.file_name,
                    content,
                    preview,
                    answers,
                }
                .show());
            }
            request.columns = answers.columns();
            request.encoding = answers.encoding;
        }
        Some(preview) if step == "ask" || preview.leaves_doubt(&list.offers.roles) => {
            let answers = Answers::guess(&preview);
            return Ok(
                Questions { list, file_name: request.file_name, content, preview, answers }.show()
            );
        }
        _ => {}
    }
    // After the Back button, the same form can come with another file or other answers. That is a new request.
    let upload = format!("{request:?} {:?}", kernel::sha256(&content));
    request.request_id = request_id_for(form.text("request_id"), &upload);
    request.content = content;
    match gateway.invitation_imports(person).create_invitation_import(request).await {
        Ok(answer) => {
            let import = answer.into_inner().invitation_import.unwrap_or_default();
            Ok(Redirect::to(&format!("/organisations/{id}/imports/{}", import.id)).into_response())
        }
        Err(status) => {
            let mut list = list;
            list.errors = FormRejection::from(status).explain(form_messages::IMPORT_FILE)?;
            Ok(page(list.errors.status(), list))
        }
    }
}

/// Shows the form again, with a sentence beside the file.
fn refuse(mut list: Imports, sentence: String) -> Response {
    list.errors.add("file", sentence);
    page(StatusCode::UNPROCESSABLE_ENTITY, list)
}

use api::organisation::v1::{CreateInvitationImportRequest, Invitation};
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    Form, FormRejection,
    form::{Upload, request_id_for},
    http::{clients::Gateway, problem::Problem},
    page, translate,
};
use sheet::Encoding;

use super::{
    list::Imports,
    preview::Preview,
    questions::{Answers, Questions},
};
use crate::{form_messages, organisation::invite::application_field};

/// `POST /organisations/{id}/imports`: stores a file, and leads to its page (303). Nobody is invited yet.
///
/// If the file leaves a doubt, or with `step=ask`, a page first asks how to read it (200). That page sends the
/// file again with `step=answer`. So nothing is stored of the columns that are left out.
///
/// Errors: 422 with the form and the problem of the file.
pub(super) async fn upload(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    upload: Upload,
) -> Result<Response, Problem> {
    store_or_ask(&gateway, id, upload).await
}

/// Stores a file or pasted rows, or asks how to read them.
pub(super) async fn store_or_ask(
    gateway: &Gateway,
    id: String,
    Upload { person, form, file_name, content }: Upload,
) -> Result<Response, Problem> {
    let chosen = Invitation {
        roles: form.texts("role").map(str::to_owned).collect(),
        locale: form.text("language").to_owned(),
        institution: form.text("institution").trim().to_owned(),
        personal_message: form.text("message").trim().replace("\r\n", "\n"),
        // The form has shown the default, and the person has chosen.
        skip_default_application: true,
        ..application_field::read(&form)
    };
    // This comes first, so that only the files of people who may invite are unpacked.
    let mut list = Imports::read(gateway, &person, &id, String::new(), chosen).await?;
    form.text("phone_country").trim().clone_into(&mut list.phone_country);
    if !list.phone_country.is_empty() && kernel::Country::parse(&list.phone_country).is_err() {
        list.errors.add("phone_country", translate("import-country-wrong"));
    }
    let Some(content) = content else { return Ok(refuse(list, translate("import-file-large"))) };
    if content.is_empty() {
        return Ok(refuse(list, translate("import-file-choose")));
    }
    let encoding = ["other_encoding", "encoding"]
        .into_iter()
        .find_map(|it| form.text(it).parse::<Encoding>().ok());
    let mut request = CreateInvitationImportRequest {
        organisation_id: id.clone(),
        file_name,
        defaults: Some(list.chosen.clone()),
        encoding: encoding.map(Encoding::name).unwrap_or_default().to_owned(),
        sheet: form.text("sheet").to_owned(),
        phone_country: list.phone_country.clone(),
        // Serves 0.6: without this, its service invites hidden rows.
        skip_hidden: Some(true),
        strict_roles: true,
        ..Default::default()
    };
    if let Some(preview) = Preview::read(&content, &request.sheet, encoding).await? {
        // The answers about one sheet do not fit another, nor headers that were unreadable.
        let has_other_headers = form.texts("shown_encoding").any(|it| it != request.encoding)
            && preview.columns().any(|it| !it.text.is_ascii());
        let is_answered = form.text("step") == "answer"
            && request.sheet == form.text("shown_sheet")
            && !has_other_headers;
        let answers =
            if is_answered { Answers::read(&preview, &form) } else { Answers::guess(&preview) };
        if is_answered {
            answers.check(&mut list.errors);
            request.columns = answers.columns(&preview);
        }
        if !list.errors.is_empty() || !is_answered && has_questions(&preview, &form, &list) {
            let file_name = request.file_name;
            return Ok(Questions { list, file_name, content, preview, answers }.show());
        }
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

fn has_questions(preview: &Preview, form: &Form, list: &Imports) -> bool {
    // Pasted rows come from a form that does not ask for the country.
    let needs_country = !form.text("email").is_empty()
        && preview
            .others
            .iter()
            .any(|it| it.column == Some("phone") && it.examples.iter().any(|it| !it.contains('+')));
    // The person has asked for the questions, or has chosen another sheet there.
    !form.text("step").is_empty()
        || preview.sheets.len() > 1 && form.text("sheet").is_empty()
        || needs_country
        || preview.leaves_doubt(&list.known_roles)
}

/// Shows the form again, with a sentence beside the file.
fn refuse(mut list: Imports, sentence: String) -> Response {
    list.errors.add("file", sentence);
    page(StatusCode::UNPROCESSABLE_ENTITY, list)
}

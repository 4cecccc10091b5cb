//! The form of a SAML directory for its provider's metadata, and for the source of people's lasting IDs.

use api::identity::v1::{Directory, UpdateDirectoryRequest};
use axum::{
    extract::{Path, State},
    response::{IntoResponse, Redirect, Response},
};
use gateway_web::{
    FormErrors, FormRejection,
    form::Upload,
    http::{clients::Gateway, problem::Problem},
    language::translate_with,
    translate,
};
use prost_types::FieldMask;

use super::OneDirectory;
use crate::form_messages;

/// The usual attributes with a lasting ID, each with its message. No attribute means the NameID.
const SUBJECTS: [(&str, &str); 4] = [
    (Directory::ENTRA_SUBJECT, "saml-subject.entra"),
    (Directory::OKTA_SUBJECT, "saml-subject.okta"),
    ("objectGUID", "saml-subject.adfs"),
    ("", "saml-subject.name-id"),
];
/// The choice of an attribute whose name is typed.
const OTHER: &str = "other";

impl OneDirectory {
    pub(super) fn subjects(&self) -> [(&'static str, &'static str); 4] {
        SUBJECTS
    }

    /// Returns the attribute with the lasting ID, unless it is a usual one.
    pub(super) fn other_subject(&self) -> &str {
        let name = self.shown.saml_subject_attribute.as_str();
        if SUBJECTS.iter().any(|(usual, _)| *usual == name) { "" } else { name }
    }
}

/// `GET /platform/directories/{id}/saml`: leads to the directory (303), for a person who had to sign in again.
pub(in crate::platform) async fn show(Path(id): Path<String>) -> Result<Redirect, Problem> {
    let id = kernel::parse_id(&id).map_err(|_| Problem::path_unknown())?;
    Ok(Redirect::to(&format!("/platform/directories/{id}")))
}

/// `POST /platform/directories/{id}/saml`: reads the metadata from its URL or a file, and saves it (303).
///
/// Errors: 422 with the page, and the reason why the metadata is refused.
pub(in crate::platform) async fn save(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    Upload { person, form, content, .. }: Upload,
) -> Result<Response, Problem> {
    let mut page = OneDirectory::read(&gateway, &person, &id, None).await?;
    let mut paths = vec!["saml_metadata_url", "saml_metadata"];
    let mut errors = FormErrors::default();
    let shown = &mut page.shown;
    form.text("metadata_url").trim().clone_into(&mut shown.saml_metadata_url);
    match content.map(String::from_utf8) {
        // An uploaded file stays until another file or a URL replaces it.
        Some(Ok(file)) if file.is_empty() && shown.saml_metadata_url.is_empty() => {
            if shown.saml_metadata.is_empty() {
                errors.add("metadata_url", translate("saml-metadata.missing"));
            }
        }
        Some(Ok(file)) => shown.saml_metadata = file,
        Some(Err(_)) | None => errors.add("file", translate("saml-metadata.unreadable")),
    }
    // Only the form of a draft has this choice.
    if let Some(choice) = form.texts("subject").next() {
        let name = if choice == OTHER { form.text("attribute").trim() } else { choice };
        if choice == OTHER && name.is_empty() {
            errors.add("attribute", translate("directory-enter"));
        }
        name.clone_into(&mut shown.saml_subject_attribute);
        paths.push("saml_subject_attribute");
    }
    let request = UpdateDirectoryRequest {
        directory: Some(Directory { etag: form.text("etag").to_owned(), ..shown.clone() }),
        update_mask: Some(FieldMask { paths: paths.into_iter().map(str::to_owned).collect() }),
        ..Default::default()
    };
    let save = async {
        errors.require_none()?;
        Ok::<_, FormRejection>(gateway.directories(person.clone()).update_directory(request).await?)
    };
    page.errors = match form.submit(save).await {
        Ok(_) => return Ok(Redirect::to(&format!("{}?saved=1", page.path())).into_response()),
        Err(rejection) => rejection.explain_with(form_messages::SAML_METADATA, quote_reason)?,
    };
    Ok(page.into_page())
}

/// The causes are many and technical, so the page quotes the service.
fn quote_reason(problem: &Problem, errors: &mut FormErrors) {
    for violation in &problem.errors {
        let field = match violation.field.as_str() {
            "directory.saml_metadata_url" => "metadata_url",
            "directory.saml_metadata" => "file",
            _ => continue,
        };
        errors
            .add(field, translate_with("saml-metadata.refused", "reason", &violation.description));
    }
}

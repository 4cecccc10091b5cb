//! The way to a root's own directories, and the form that begins one.

use api::identity::v1::{
    CreateDirectoryDraftRequest, Directory, DirectoryProtocol, ListDirectoriesRequest,
};
use askama::Template;
use axum::{
    extract::{Path, State},
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    FormErrors, SignedIn, Submitted,
    http::{clients::Gateway, input::Query, problem::Problem},
    page,
};
use service::Auth;

use crate::{form_messages, platform::directory::typed_domains, tabs::Tabs};

#[derive(Template)]
#[template(path = "organisation/settings/sso.html")]
struct OwnSso {
    tabs: Tabs,
    found: Vec<Directory>,
    /// The values in the form.
    shown: Directory,
    /// Sent with the form, so that a second click creates no second directory.
    request_id: String,
    errors: FormErrors,
}

impl OwnSso {
    async fn read(gateway: &Gateway, person: &Auth, id: &str) -> Result<Self, Problem> {
        let tabs = Tabs::read(gateway, person, id, "settings").await?;
        let request = ListDirectoriesRequest { root_id: id.to_owned(), ..Default::default() };
        let listed = gateway.directories(person.clone()).list_directories(request).await?;
        Ok(Self {
            tabs,
            found: listed.into_inner().directories,
            shown: Directory { protocol: DirectoryProtocol::Saml.into(), ..Default::default() },
            request_id: gateway.clock.new_id().to_string(),
            errors: FormErrors::default(),
        })
    }
}

/// `GET /organisations/{id}/settings/sso?all=`: lists the root's directories. Without `all`, it leads to an only one (303).
///
/// Errors: 303 to the sign-in page without a session; 403 for a person who does not manage them.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let content = OwnSso::read(&gateway, &person, &id).await?;
    Ok(match content.found.as_slice() {
        [only] if parameters.text("all").is_empty() => to_checklist(only),
        _ => page(content.errors.status(), content),
    })
}

/// `POST /organisations/{id}/settings/sso`: creates a draft, and leads to its checklist (303).
///
/// Errors: 422 with the form and all errors.
pub(super) async fn create(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let mut shown = Directory {
        root_id: id.clone(),
        display_name: form.text("display_name").trim().to_owned(),
        domains: typed_domains(&form),
        ..Default::default()
    };
    if form.text("protocol") == "saml" {
        shown.set_protocol(DirectoryProtocol::Saml);
    }
    let request_id = form.text("request_id").to_owned();
    let request = CreateDirectoryDraftRequest { directory: Some(shown.clone()), request_id };
    let errors = match form
        .submit(gateway.directories(person.clone()).create_directory_draft(request))
        .await
    {
        Ok(created) => {
            return Ok(to_checklist(&created.into_inner().directory.unwrap_or_default()));
        }
        Err(rejection) => rejection.explain(form_messages::DIRECTORY)?,
    };
    let content = OwnSso::read(&gateway, &person, &id).await?;
    Ok(page(errors.status(), OwnSso { shown, errors, ..content }))
}

fn to_checklist(directory: &Directory) -> Response {
    Redirect::to(&format!("/platform/directories/{}", directory.id)).into_response()
}

use api::{
    Reason,
    organisation::v1::{
        CreateRootDeletionRequest, PreviewRootDeletionRequest, PreviewRootDeletionResponse,
    },
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    FormErrors, SignedIn, Submitted,
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
    page,
};
use service::Auth;

use super::{Tabs, saved};
use crate::{form_messages, tabs::name_or_address};

/// The effects of a root's deletion, and the form that schedules it.
#[derive(Template)]
#[template(path = "organisation/settings/delete.html")]
struct Preview {
    tabs: Tabs,
    preview: PreviewRootDeletionResponse,
    erase_accounts: bool,
    errors: FormErrors,
}

impl Preview {
    async fn read(
        gateway: &Gateway,
        person: &Auth,
        id: &str,
        page_token: String,
    ) -> Result<Self, Problem> {
        let request =
            PreviewRootDeletionRequest { organisation_id: id.to_owned(), page_size: 0, page_token };
        let mut deletions = gateway.root_deletions(person.clone());
        let (tabs, preview) = tokio::try_join!(
            Tabs::read(gateway, person, id, "settings"),
            deletions.preview_root_deletion(request),
        )?;
        let preview = preview.into_inner();
        Ok(Self { tabs, preview, erase_accounts: false, errors: FormErrors::default() })
    }
}

/// `GET /organisations/{id}/settings/delete?page_token=`: shows what the deletion of an archived root removes.
///
/// Errors: 303 to the sign-in page without a session, and to the settings for other organisations; 403 for all but the
/// platform owner.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let page_token = parameters.text("page_token");
    ensure_valid([parameters.fields])?;
    match Preview::read(&gateway, &person, &id, page_token).await {
        Err(problem) if problem.reason() == Reason::ArchivedRootRequired => Ok(to_settings(&id)),
        preview => Ok(page(StatusCode::OK, preview?)),
    }
}

/// `POST /organisations/{id}/settings/delete`: schedules the deletion, and leads to the settings (303).
///
/// Errors: 422 with a new preview if the name is wrong or the tree has changed.
pub(super) async fn schedule(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let erase_accounts = form.text("erase_accounts") == "true";
    let request = CreateRootDeletionRequest {
        organisation_id: id.clone(),
        display_name: form.text("display_name").trim().to_owned(),
        etag: form.text("etag").to_owned(),
        erase_accounts,
        request_id: String::new(),
    };
    let mut deletions = gateway.root_deletions(person.clone());
    let errors = match form.submit(deletions.create_root_deletion(request)).await {
        Ok(_) => return Ok(saved(&id, "")),
        Err(it) if it.is(Reason::DeletionScheduled) || it.is(Reason::ArchivedRootRequired) => {
            return Ok(to_settings(&id));
        }
        Err(rejection) => rejection.explain(form_messages::ROOT_DELETION)?,
    };
    let preview = Preview::read(&gateway, &person, &id, String::new()).await?;
    Ok(page(errors.status(), Preview { erase_accounts, errors, ..preview }))
}

/// Leads to the settings, which show the organisation's present state.
fn to_settings(id: &str) -> Response {
    Redirect::to(&format!("/organisations/{id}/settings")).into_response()
}

use api::{
    identity::v1::{GetUserInfoResponse, PreviewSignInRequest, PreviewSignInResponse},
    organisation::v1::{Application, GetAppearanceRequest},
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use gateway_web::{
    SignedIn,
    http::{clients::Gateway, problem::Problem},
    openid::user_info::UserInfo,
    page,
};
use kernel::Permission;
use service::Auth;
use tonic::Status;

use super::{ApplicationTabs, audience, list_possible_apis, snippets::snippets};

#[derive(Template)]
#[template(path = "organisation/application/connection.html")]
struct Connection {
    place: ApplicationTabs,
    /// The applications that can be its API.
    others: Vec<Application>,
    issuer: String,
    preview: Option<PreviewSignInResponse>,
    /// The page at which people enter the application. May be empty.
    entrance_url: String,
}

/// `GET /organisations/{id}/applications/{application_id}/connect`: shows what to paste into the application, whether
/// anybody has signed in to it, and the reader's own claims.
///
/// Errors: 303 to the sign-in page without a session; 403 without the permission; 404 at an organisation that does not
/// run the application.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path((id, application_id)): Path<(String, String)>,
) -> Result<Response, Problem> {
    let part = "application-connection";
    let place = ApplicationTabs::read(&gateway, &person, &id, &application_id, part).await?;
    place.tabs.require(Permission::ApplicationsManage)?;
    if !place.is_run_here() {
        return Err(Problem::path_unknown());
    }
    let request = GetAppearanceRequest { application_id, ..Default::default() };
    let mut organisations = gateway.organisations(Auth::Anonymous);
    let (others, preview, appearance) = tokio::try_join!(
        list_possible_apis(&gateway, &person, &id),
        read_preview(&gateway, &person, &place.application),
        organisations.get_appearance(request),
    )?;
    let issuer = gateway.public_url.to_string();
    let entrance_url = appearance.into_inner().application_url;
    Ok(page(StatusCode::OK, Connection { place, others, issuer, preview, entrance_url }))
}

/// Returns `None` for an application that signs nobody in.
async fn read_preview(
    gateway: &Gateway,
    person: &Auth,
    application: &Application,
) -> Result<Option<PreviewSignInResponse>, Status> {
    if application.redirect_urls.is_empty() {
        return Ok(None);
    }
    let request = PreviewSignInRequest { application_id: application.id.clone() };
    Ok(Some(gateway.open_id(person.clone()).preview_sign_in(request).await?.into_inner()))
}

/// Returns the claims as userinfo sends them.
fn to_json(claims: &GetUserInfoResponse) -> String {
    serde_json::to_string_pretty(&UserInfo::from(claims.clone())).unwrap_or_default()
}

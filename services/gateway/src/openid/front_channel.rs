use axum::{
    extract::{FromRequest, FromRequestParts as _, Request},
    http::Method,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    http::{clients::Gateway, csrf::is_foreign, problem::Problem},
    openid::{client_error_page::explain, parameters::Parameters},
    session::Session,
};
use service::Auth;

use super::logout;

/// A request with which an application sends a person here, as a link or as a form.
///
/// A form leads to the same request as a link (303), because browsers send no session cookie with the form of
/// another site. Only the form of our own page is handled at once: the person confirms the request with it
/// (`confirmed=yes`). So is the sign-out by the server of an application.
///
/// Errors: a page, and never a redirect, if a parameter occurs twice.
pub(super) struct FrontChannelRequest {
    /// The session of the browser. `None` without one.
    pub person: Option<Auth>,
    pub parameters: Parameters,
    /// True if the person has confirmed the request on our own page.
    pub confirmed: bool,
}

impl FromRequest<Gateway> for FrontChannelRequest {
    type Rejection = Response;

    async fn from_request(request: Request, at: &Gateway) -> Result<Self, Response> {
        let (mut parts, body) = request.into_parts();
        let session = Session::from_request_parts(&mut parts, at).await;
        let Session(person) = session.map_err(Problem::into_response)?;
        let is_form = parts.method == Method::POST;
        let is_own_form = is_form && !is_foreign(&parts.headers, &at.public_url);
        let path = parts.uri.path().to_owned();
        let parameters = Parameters::from_request(Request::from_parts(parts, body), at).await;
        let mut parameters = parameters.map_err(|error| explain(error.description, ""))?;
        // Any site can link to this endpoint, so a link confirms nothing.
        let confirmed = parameters.take("confirmed") == "yes" && is_own_form;
        // The server of an application has no cookie to send, and may follow no redirect.
        let is_of_server = is_own_form && person.is_none() && path == logout::PATH;
        if is_form && !confirmed && !is_of_server {
            return Err(Redirect::to(&parameters.to_path(&path)).into_response());
        }
        Ok(Self { person, parameters, confirmed })
    }
}

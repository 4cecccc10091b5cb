use api::{Reason, identity::v1::CheckLogoutRequest};
use askama::Template;
use axum::{
    extract::State,
    http::{HeaderMap, StatusCode},
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    http::{clients::Gateway, problem::Problem, security_headers::allow_redirects},
    language,
    notice::notice,
    openid::{
        client_error_page::explain,
        parameters::{Parameters, with_query},
    },
    page,
    session::{end_by_cookie, end_session, forget_session, set_user},
    translate,
};
use service::Auth;

use super::front_channel::FrontChannelRequest;

pub(super) const PATH: &str = "/oauth2/logout";

#[derive(Template)]
#[template(path = "openid/sign_out.html")]
struct SignOut {
    /// The name of the application that has sent the person. May be empty.
    application: String,
    /// The request that the person confirms.
    fields: Vec<(String, String)>,
}

/// `GET /oauth2/logout` and `POST`: signs a person out for an application (OpenID Connect RP-Initiated Logout).
///
/// Afterwards, the person goes to the URL that the application has named (303), or sees a page. Without an ID
/// token of the session, the page asks them first. Without a cookie, as from the server of the application, the
/// session of the ID token ends.
///
/// Errors: those of [`FrontChannelRequest`]; a page, and never a redirect, if the ID token or the URL is wrong.
pub(super) async fn sign_out(
    State(gateway): State<Gateway>,
    headers: HeaderMap,
    FrontChannelRequest { person, parameters, confirmed }: FrontChannelRequest,
) -> Result<Response, Problem> {
    language::follow_application(parameters.text("ui_locales"));
    let text = |name: &str| parameters.text(name).to_owned();
    let request = CheckLogoutRequest {
        id_token_hint: text("id_token_hint"),
        client_id: text("client_id"),
        post_logout_redirect_uri: text("post_logout_redirect_uri"),
        end_session: person.is_none(),
    };
    let caller = person.clone().unwrap_or(Auth::Anonymous);
    let checked = match gateway.open_id(caller).check_logout(request).await {
        Ok(answer) => answer.into_inner(),
        Err(status) => return refuse(status.into(), &parameters),
    };
    if let Some(person) = person {
        if checked.confirmation_needed && !confirmed {
            let fields = parameters.pairs().to_vec();
            let content = SignOut { application: checked.application_display_name, fields };
            return Ok(allow_redirects(page(StatusCode::OK, content)));
        }
        end_session(&gateway, person).await;
        set_user(None);
    } else {
        // The cookie goes below. Its session may be open, and wait for a second factor.
        end_by_cookie(&gateway, &headers).await;
    }
    let answer = match checked.redirect_url.as_str() {
        "" => notice(StatusCode::OK, "openid-signed-out", Some("/sign-in")),
        url => {
            let state = Some(("state", parameters.text("state")));
            let state = state.filter(|(_, state)| !state.is_empty());
            Redirect::to(&with_query(url, state)).into_response()
        }
    };
    Ok(forget_session(&gateway, answer))
}

/// Shows why nobody was signed out.
fn refuse(problem: Problem, parameters: &Parameters) -> Result<Response, Problem> {
    match problem.reason() {
        Reason::ApplicationNotFound | Reason::ClientInvalid => {
            Ok(explain(translate("openid-client-unknown"), parameters.text("client_id")))
        }
        Reason::RedirectNotRegistered => {
            let url = parameters.text("post_logout_redirect_uri");
            Ok(explain(translate("openid-logout-unknown"), url))
        }
        Reason::InvalidArgument | Reason::TokenInvalid => {
            Ok(explain(translate("openid-hint-wrong"), ""))
        }
        _ => Err(problem),
    }
}

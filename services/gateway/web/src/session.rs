//! The session of a person at this browser.
//!
//! The cookie contains the refresh token of the session. For each page, the gateway exchanges it for an
//! access token. So a session that has ended anywhere ends here at once, and lasts as long as the person uses
//! it.
//!
//! Scripts cannot read the cookie, and browsers do not send it with forms of other sites. The REST endpoints
//! ignore it, so no other site can forge a request to them.

use api::identity::v1::{
    RefreshSessionRequest, RevokeCurrentSessionRequest, RevokeRefreshTokenRequest, SessionTokens,
    User,
};
use axum::{
    extract::FromRequestParts,
    http::{HeaderMap, Method, StatusCode, header::LOCATION, request::Parts},
    response::{IntoResponse as _, Response},
};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use service::Auth;
use tonic::Code;

use crate::{
    http::{clients::Gateway, cookies, problem::Problem},
    language, navbar, request_context,
    second_factor::challenge_of,
};

/// The tokens that a browser gets when a person signs in.
pub struct NewSession {
    /// For calls in the name of the person.
    pub auth: Auth,
    refresh_token: String,
    device_token: String,
}

impl NewSession {
    pub fn new(
        tokens: Option<SessionTokens>,
        device_token: String,
        user: Option<User>,
    ) -> Result<Self, Problem> {
        let tokens = tokens.ok_or_else(Problem::internal)?;
        set_user(user);
        let SessionTokens { access_token, refresh_token, expires_in: _ } = tokens;
        Ok(Self { auth: Auth::Bearer(access_token.into()), refresh_token, device_token })
    }

    /// Sets the cookies of the session and of the device.
    ///
    /// The earlier session of the browser ends, because nobody could sign out of it any more. If it was of the
    /// same person, the applications that they use stay signed in.
    pub async fn keep(
        self,
        gateway: &Gateway,
        Session(earlier): Session,
        mut answer: Response,
    ) -> Response {
        if let Some(earlier) = earlier {
            let successor_refresh_token = self.refresh_token.clone();
            revoke(gateway, earlier, RevokeCurrentSessionRequest { successor_refresh_token }).await;
        }
        navbar::set(navbar::Calls::prepare(gateway, &self.auth));
        for (name, token, lifetime) in [
            (cookies::session_name(gateway), &self.refresh_token, cookies::SESSION_COOKIE_LIFETIME),
            (cookies::device_name(gateway), &self.device_token, cookies::DEVICE_COOKIE_LIFETIME),
        ] {
            cookies::set(gateway, &mut answer, name, token, lifetime);
        }
        answer
    }
}

/// The challenge of a session that needs a second factor first. Until then, [`Session`] says that nobody is signed in.
#[derive(Clone)]
pub struct WeakSession(pub String);

/// The session of the browser, if it has a session cookie.
pub struct Session(pub Option<Auth>);

impl FromRequestParts<Gateway> for Session {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, at: &Gateway) -> Result<Self, Problem> {
        let joined = cookies::read(&parts.headers, cookies::joined_name(at));
        request_context::store_joined_cookie(joined);
        let token = cookies::read(&parts.headers, cookies::session_name(at));
        let Some(refresh_token) = token.map(str::to_owned) else { return Ok(Self(None)) };
        let request = RefreshSessionRequest { refresh_token };
        match at.sessions(Auth::Anonymous).refresh_session(request).await {
            Ok(answer) => {
                let answer = answer.into_inner();
                let tokens = answer.tokens.ok_or_else(Problem::internal)?;
                set_user(answer.user);
                let person = Auth::Bearer(tokens.access_token.into());
                let mut calls = navbar::Calls::prepare(at, &person);
                // An authorisation request usually leads on to an application, and needs no navbar.
                let is_page = !parts.uri.path().starts_with("/oauth2/");
                if parts.method == Method::GET && is_page {
                    // The pages of an organisation count its requests and list its neighbours, once they have read it.
                    let of_organisation = ["/organisations/", "/invite/", "/platform"];
                    if !of_organisation.iter().any(|it| parts.uri.path().starts_with(it)) {
                        calls.count_requests();
                        calls.list_own();
                    }
                }
                navbar::set(calls);
                Ok(Self(Some(person)))
            }
            Err(status) if status.code() == Code::Unauthenticated => Ok(Self(None)),
            Err(status) => {
                let problem = Problem::from(status);
                let Some(token) = challenge_of(&problem) else { return Err(problem) };
                parts.extensions.insert(WeakSession(token));
                Ok(Self(None))
            }
        }
    }
}

/// The session of a signed-in person. Without one, the person is redirected to the sign-in page, and comes
/// back afterwards.
pub struct SignedIn(pub Auth);

impl FromRequestParts<Gateway> for SignedIn {
    type Rejection = Response;

    async fn from_request_parts(parts: &mut Parts, at: &Gateway) -> Result<Self, Response> {
        match Session::from_request_parts(parts, at).await {
            Ok(Session(Some(session))) => Ok(Self(session)),
            Ok(Session(None)) => {
                let page = parts.uri.path_and_query().map_or("/", |it| it.as_str());
                Err(redirect_to_sign_in(page))
            }
            Err(problem) => Err(problem.into_response()),
        }
    }
}

/// Sets the signed-in user of this request, and their language. `None` after a sign-out.
pub fn set_user(user: Option<User>) {
    language::follow_account(user.as_ref().map_or("", |user| &user.locale));
    request_context::store_user(user);
}

/// Redirects to the sign-in page (303), which leads back to the page `next`.
pub fn redirect_to_sign_in(next: &str) -> Response {
    (StatusCode::SEE_OTHER, [(LOCATION, sign_in_path(next))]).into_response()
}

/// Returns the path of the sign-in page that leads on to the page `next`.
pub fn sign_in_path(next: &str) -> String {
    path_with_next("/sign-in", next)
}

/// Returns the path of a page that leads on to the page `next`.
pub fn path_with_next(path: &str, next: &str) -> String {
    match local_path(next) {
        "/" => path.to_owned(),
        next => format!("{path}?next={}", utf8_percent_encode(next, QUERY_VALUE)),
    }
}

/// The characters to encode in the value of a query parameter. The path stays readable.
const QUERY_VALUE: &AsciiSet =
    &NON_ALPHANUMERIC.remove(b'/').remove(b'-').remove(b'_').remove(b'.').remove(b'~');

/// Size of the path and query to return to after sign-in, such as an OpenID Connect authorisation request.
/// Such a request can contain an ID token.
pub const MAX_RETURN_PATH_BYTES: usize = 8_000;

/// Returns `next` if it is a path on this site, perhaps with a query, of at most [`MAX_RETURN_PATH_BYTES`] characters.
/// Otherwise, returns the start page.
///
/// The value comes from a browser. So a link to our sign-in page cannot lead people to another site.
pub fn local_path(next: &str) -> &str {
    let is_plain = |b: u8| b.is_ascii_alphanumeric() || b"/-_?=&%+.~".contains(&b);
    let is_local =
        next.starts_with('/') && !next.starts_with("//") && next.len() <= MAX_RETURN_PATH_BYTES;
    let is_local = is_local && next.bytes().all(is_plain);
    if is_local { next } else { "/" }
}

/// Ends the session. A failure is only logged: the browser forgets the session in any case.
pub async fn end_session(gateway: &Gateway, session: Auth) {
    revoke(gateway, session, RevokeCurrentSessionRequest::default()).await;
}

/// Ends the session of the browser's cookie, which gets no access token. A failure is only logged.
pub async fn end_by_cookie(gateway: &Gateway, headers: &HeaderMap) {
    let Some(token) = cookies::read(headers, cookies::session_name(gateway)) else { return };
    let request = RevokeRefreshTokenRequest { refresh_token: token.to_owned() };
    if let Err(status) = gateway.sessions(Auth::Anonymous).revoke_refresh_token(request).await {
        tracing::warn!(code = ?status.code(), "a session cannot be revoked");
    }
}

async fn revoke(gateway: &Gateway, session: Auth, request: RevokeCurrentSessionRequest) {
    if let Err(status) = gateway.sessions(session).revoke_current_session(request).await {
        tracing::warn!(code = ?status.code(), "a session cannot be revoked");
    }
}

/// Deletes the session cookie.
pub fn forget_session(gateway: &Gateway, mut answer: Response) -> Response {
    cookies::set(
        gateway,
        &mut answer,
        cookies::session_name(gateway),
        "",
        kernel::Duration::zero(),
    );
    answer
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_sign_in_page_leads_only_to_pages_of_this_site() {
        for ours in ["/", "/invite?query=a%20b", "/access-requests/0197-ab_c"] {
            assert_eq!(local_path(ours), ours);
        }
        let longest = format!("/{}", "a".repeat(MAX_RETURN_PATH_BYTES - 1));
        assert_eq!(local_path(&longest), longest);
        let long = longest + "a";
        for other in [
            "",
            "invite",
            "//evil.example",
            "/\\evil.example",
            "https://evil.example",
            "/a\r\nb",
            &*long,
        ] {
            assert_eq!(local_path(other), "/", "{other}");
        }
    }
}

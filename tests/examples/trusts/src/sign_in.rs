//! The authorization code flow of OpenID Connect, with PKCE.

use aws_lc_rs::{
    digest::{SHA256, digest},
    hmac,
};
use axum::{
    extract::{Query, State},
    http::{HeaderMap, header},
    response::{AppendHeaders, IntoResponse, Redirect},
};
use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use serde::Deserialize;
use url::Url;

use crate::{Settings, Shared, page::Refusal};

/// Returns the value of a cookie.
fn cookie<'a>(headers: &'a HeaderMap, name: &str) -> Option<&'a str> {
    let cookies = str::from_utf8(headers.get(header::COOKIE)?.as_bytes()).ok()?;
    cookies.split("; ").find_map(|cookie| cookie.strip_prefix(name)?.strip_prefix('='))
}

/// Sets a cookie, and leads on. `SameSite` keeps other sites from sending forms with it.
fn redirect(settings: &Settings, cookie: &str, url: &str) -> impl IntoResponse + use<> {
    let secure = if settings.url.starts_with("https:") { "; Secure" } else { "" };
    let cookie = format!("{cookie}; Path=/; HttpOnly; SameSite=Lax{secure}");
    (AppendHeaders([(header::SET_COOKIE, cookie)]), Redirect::to(url))
}

/// Returns the access token of a request, if this service has put it into the cookie.
///
/// Userinfo takes the tokens of all applications. In another application, anybody can give themselves permissions.
pub(crate) fn token<'a>(settings: &Settings, headers: &'a HeaderMap) -> Option<&'a str> {
    let (tag, token) = cookie(headers, "token")?.split_once('.')?;
    hmac::verify(&cookie_key(settings), token.as_bytes(), &URL_SAFE_NO_PAD.decode(tag).ok()?)
        .ok()
        .map(|()| token)
}

fn cookie_key(settings: &Settings) -> hmac::Key {
    hmac::Key::new(hmac::HMAC_SHA256, settings.client_secret.as_bytes())
}

fn challenge_of(verifier: &str) -> String {
    URL_SAFE_NO_PAD.encode(digest(&SHA256, verifier.as_bytes()))
}

/// `GET /sign-in`: leads to Usher.
pub(crate) async fn begin(State(service): Shared) -> Result<impl IntoResponse, Refusal> {
    let settings = &service.settings;
    let verifier = URL_SAFE_NO_PAD.encode(rand::random::<[u8; 32]>());
    let challenge = challenge_of(&verifier);
    let url = Url::parse_with_params(
        &format!("{}/oauth2/authorize", settings.usher),
        [
            ("response_type", "code"),
            ("client_id", &settings.client_id),
            ("redirect_uri", &format!("{}/callback", settings.url)),
            ("scope", "openid profile organisations"),
            ("state", &challenge),
            ("code_challenge", &challenge),
            ("code_challenge_method", "S256"),
        ],
    )?;
    Ok(redirect(settings, &format!("verifier={verifier}"), url.as_str()))
}

#[derive(Deserialize)]
pub(crate) struct Answer {
    code: Option<String>,
    state: String,
}

#[derive(Deserialize)]
struct Tokens {
    access_token: String,
}

/// `GET /callback`: exchanges the code for an access token, which the browser then keeps.
pub(crate) async fn finish(
    State(service): Shared,
    headers: HeaderMap,
    Query(answer): Query<Answer>,
) -> Result<impl IntoResponse, Refusal> {
    let settings = &service.settings;
    let verifier = cookie(&headers, "verifier").filter(|it| challenge_of(it) == answer.state);
    let (Some(verifier), Some(code)) = (verifier, answer.code) else {
        return Err(Refusal::Forbidden);
    };
    let request = service
        .http
        .post(format!("{}/oauth2/token", settings.usher))
        .basic_auth(&settings.client_id, Some(&settings.client_secret))
        .form(&[
            ("grant_type", "authorization_code"),
            ("code", &code),
            ("redirect_uri", &format!("{}/callback", settings.url)),
            ("code_verifier", verifier),
        ]);
    let tokens: Tokens = request.send().await?.error_for_status()?.json().await?;
    let tag =
        URL_SAFE_NO_PAD.encode(hmac::sign(&cookie_key(settings), tokens.access_token.as_bytes()));
    Ok(redirect(settings, &format!("token={tag}.{}", tokens.access_token), "/"))
}

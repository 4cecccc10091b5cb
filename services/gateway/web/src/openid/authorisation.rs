//! Reads an application's authorisation request, at its endpoint or as the page `next` of a sign-in.

use api::identity::v1::{AuthoriseRequest, BeginDirectorySignInRequest};
use kernel::EmailAddress;
use prost_types::Timestamp;

use super::parameters::{Parameters, with_query};
use crate::request_context::user;

pub const PATH: &str = "/oauth2/authorize";

/// The parameter with the time from which a sign-in counts as new. It is our own: the sign-in page leads back
/// with it.
pub const SINCE: &str = "signed_in_since";

/// The parameter with the person's search among their organisations. It is our own, too.
pub const SEARCH: &str = "organisation_search";

/// The parameter with the code of a device grant. It is our own, too. Its name stays clear of OpenID's `user_code`.
pub const USER_CODE: &str = "device_user_code";

/// Returns the path at which a person authorises a device grant. A refusal is posted to our own page.
pub fn device_path(public_url: &str, client_id: &str, user_code: &str) -> String {
    let answer = format!("{public_url}{}", kernel::DEVICE_ANSWER_PATH);
    let request = [
        ("client_id", client_id),
        (USER_CODE, user_code),
        ("redirect_uri", &answer),
        ("response_mode", "form_post"),
        ("state", user_code),
    ];
    with_query(PATH, request)
}

pub fn to_request(parameters: &Parameters) -> AuthoriseRequest {
    let text = |name: &str| parameters.text(name).to_owned();
    let seconds = |name: &str| parameters.text(name).parse::<u32>().ok().map(i64::from);
    AuthoriseRequest {
        client_id: text("client_id"),
        redirect_uri: text("redirect_uri"),
        response_type: text("response_type"),
        scope: text("scope"),
        nonce: text("nonce"),
        code_challenge: text("code_challenge"),
        code_challenge_method: text("code_challenge_method"),
        prompt: text("prompt"),
        max_age: seconds("max_age").map(|seconds| prost_types::Duration { seconds, nanos: 0 }),
        organisation_id: text("organisation"),
        signed_in_since: seconds(SINCE).map(|seconds| Timestamp { seconds, nanos: 0 }),
        confirmed: false,
        request: text("request"),
        request_uri: text("request_uri"),
        id_token_hint: text("id_token_hint"),
        claims: text("claims"),
        acr_values: text("acr_values"),
        organisation_search: text(SEARCH),
        resources: [parameters.texts("resource"), parameters.texts("audience")].concat(),
        user_code: text(USER_CODE),
        ip_address: String::new(),
    }
}

/// Returns true if the page `next` is a request for which the person must sign in once more.
pub fn asks_again(next: &str) -> bool {
    Parameters::of_path(next, PATH).is_some_and(|request| !request.text(SINCE).is_empty())
}

/// Returns the address with which the sign-in page begins, if it leads to the page `next`.
///
/// It is the `login_hint` of the application. Otherwise, people who only have to confirm their password find their
/// own address.
pub fn suggested_address(next: &str) -> Option<String> {
    let request = Parameters::of_path(next, PATH)?;
    if EmailAddress::parse(request.text("login_hint")).is_ok() {
        return Some(request.text("login_hint").to_owned());
    }
    let wants_password = prompts(&request, "login") || !request.text("max_age").is_empty();
    user().filter(|_| wants_password && asks_again(next)).map(|user| user.email)
}

/// Returns the parts of an application's request that a directory must know, if the page `next` is such a request.
pub fn demands_on_directory(next: &str) -> BeginDirectorySignInRequest {
    let Some(request) = Parameters::of_path(next, PATH) else { return Default::default() };
    BeginDirectorySignInRequest {
        application_id: request.application_id(),
        prompt_login: prompts(&request, "login"),
        max_age: to_request(&request).max_age,
        ..Default::default()
    }
}

/// Returns true if the parameter `prompt` has this value.
pub fn prompts(parameters: &Parameters, value: &str) -> bool {
    parameters.text("prompt").split(' ').any(|it| it == value)
}

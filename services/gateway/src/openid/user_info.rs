use api::identity::v1::GetUserInfoRequest;
use axum::{
    Json,
    extract::State,
    http::{
        HeaderMap, Method, StatusCode,
        header::{AUTHORIZATION, WWW_AUTHENTICATE},
    },
    response::{IntoResponse as _, Response},
};
use gateway_web::{
    http::{bearer, clients::Gateway, problem::Problem, token_calls::UserInfoCall},
    openid::{error::OAuthError, parameters::Parameters, user_info::UserInfo},
};

/// `GET /oauth2/userinfo` and `POST` → 200: returns what the scopes of an access token allow.
///
/// The token is in the header, or in the form of a POST request (RFC 6750, sections 2.1 and 2.2). A token in the
/// query does not count, because URLs get into logs.
///
/// Errors: 401 with the reason in `WWW-Authenticate` (RFC 6750, section 3); 400 for two different tokens.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    method: Method,
    headers: HeaderMap,
    form: Result<Parameters, OAuthError>,
) -> Result<Response, Problem> {
    let form = form.ok().filter(|_| method == Method::POST).unwrap_or_default();
    let token = match (headers.contains_key(AUTHORIZATION), form.text("access_token")) {
        // A request without any token gets no error code.
        (false, "") => return Ok(refuse("Bearer")),
        (false, token) => token,
        (true, "") => bearer::read(&headers).unwrap_or_default(),
        (true, token) if bearer::read(&headers) == Some(token) => token,
        (true, _) => {
            return Ok((StatusCode::BAD_REQUEST, [(WWW_AUTHENTICATE, TWICE)]).into_response());
        }
    };
    let request = GetUserInfoRequest { access_token: token.to_owned() };
    match gateway.user_info_calls.run(UserInfoCall(request), &gateway.peers).await {
        Ok(answer) => Ok(Json(UserInfo::from(answer)).into_response()),
        Err(status) => match Problem::from(status) {
            busy if busy.status == StatusCode::TOO_MANY_REQUESTS => Err(busy),
            problem if problem.status.is_client_error() => Ok(refuse(INVALID)),
            problem => Err(problem),
        },
    }
}

const INVALID: &str = "Bearer error=\"invalid_token\", \
                       error_description=\"The access token is malformed, expired or revoked.\"";

const TWICE: &str = "Bearer error=\"invalid_request\", \
                     error_description=\"Send the access token in the header or in the body, not in both.\"";

fn refuse(challenge: &'static str) -> Response {
    (StatusCode::UNAUTHORIZED, [(WWW_AUTHENTICATE, challenge)]).into_response()
}

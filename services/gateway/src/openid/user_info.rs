use std::collections::BTreeMap;

use api::identity::v1::{GetUserInfoRequest, GetUserInfoResponse, SignInOrganisation};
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
    openid::{error::OAuthError, parameters::Parameters},
};
use serde::Serialize;

/// The claims about a person (OpenID Connect Core, section 5.1). Unknown ones are left out.
#[derive(Serialize)]
struct UserInfo {
    sub: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    name: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    given_name: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    family_name: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    preferred_username: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    locale: String,
    /// In seconds since 1970.
    #[serde(skip_serializing_if = "Option::is_none")]
    updated_at: Option<i64>,
    #[serde(skip_serializing_if = "String::is_empty")]
    email: String,
    /// True if there is an address: nobody can sign in before their address is verified.
    #[serde(skip_serializing_if = "Option::is_none")]
    email_verified: Option<bool>,
    #[serde(skip_serializing_if = "String::is_empty")]
    phone_number: String,
    /// False if there is a number, because Usher does not verify it.
    #[serde(skip_serializing_if = "Option::is_none")]
    phone_number_verified: Option<bool>,
    /// The person's roles in the application, for clients that cannot read `organisations`.
    #[serde(skip_serializing_if = "Option::is_none")]
    roles: Option<Vec<String>>,
    /// The organisations on whose behalf the person may use the application. Empty if there are none.
    #[serde(skip_serializing_if = "Option::is_none")]
    organisations: Option<Vec<Organisation>>,
    /// True if `organisations` leaves some out. Otherwise it is absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    more_organisations: Option<bool>,
}

/// An organisation, with the person's roles and permissions in the application.
#[derive(Serialize)]
pub(super) struct Organisation {
    id: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    root_id: String,
    display_name: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    external_id: String,
    roles: Vec<String>,
    permissions: Vec<String>,
    #[serde(skip_serializing_if = "String::is_empty")]
    inherited_from: String,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    member_attributes: BTreeMap<String, String>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    organisation_attributes: BTreeMap<String, String>,
}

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

impl From<GetUserInfoResponse> for UserInfo {
    fn from(answer: GetUserInfoResponse) -> Self {
        let GetUserInfoResponse {
            sub,
            name,
            given_name,
            family_name,
            locale,
            updated_at,
            email,
            phone_number,
            organisations,
            has_organisations,
            preferred_username,
            roles,
            has_roles,
            phone_number_verified,
            has_more_organisations,
        } = answer;
        let organisations = organisations.into_iter().map(Organisation::from).collect();
        Self {
            sub,
            name,
            given_name,
            family_name,
            locale,
            updated_at: updated_at.map(|at| at.seconds),
            email_verified: (!email.is_empty()).then_some(true),
            email,
            phone_number_verified: (!phone_number.is_empty()).then_some(phone_number_verified),
            phone_number,
            preferred_username,
            roles: has_roles.then_some(roles),
            organisations: has_organisations.then_some(organisations),
            more_organisations: has_more_organisations.then_some(true),
        }
    }
}

impl From<SignInOrganisation> for Organisation {
    fn from(organisation: SignInOrganisation) -> Self {
        let SignInOrganisation {
            id,
            root_id,
            display_name,
            roles,
            external_id,
            permissions,
            member_attributes,
            organisation_attributes,
            inherited_from,
        } = organisation;
        Self {
            id,
            root_id,
            display_name,
            external_id,
            roles,
            permissions,
            inherited_from,
            member_attributes,
            organisation_attributes,
        }
    }
}

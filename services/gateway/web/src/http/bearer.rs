use std::sync::Arc;

use api::identity::v1::ExchangeAccessTokenRequest;
use axum::{
    extract::FromRequestParts,
    http::{HeaderMap, header::AUTHORIZATION, request::Parts},
};
use kernel::SealKey;
use service::Auth;

use super::{clients::Gateway, problem::Problem};

/// The caller's access token, which the gateway passes on to the services.
///
/// The gateway does not verify the token: the service that owns the data does. It only refuses, without a
/// call, text that cannot be a token.
///
/// The services know no tokens of applications. So the identity service exchanges such a token for one that
/// they accept.
///
/// Errors: 401 `TOKEN_INVALID` unless there is exactly one `Authorization: Bearer …` (RFC 6750,
/// section 2.1); 403 `SCOPE_MISSING` for the token of an application without the scope `api` or `api.manage`.
pub struct Bearer(Arc<str>);

/// Size of a bearer token. Most have about 700 bytes, but a JWT with a full claim `organisations` has over 6 KiB.
const MAX_TOKEN_BYTES: usize = 12 * 1024;

/// Returns the token in the header `Authorization`, if it has the form of one.
pub fn read(headers: &HeaderMap) -> Option<&str> {
    let mut given = headers.get_all(AUTHORIZATION).iter();
    let (Some(value), None) = (given.next(), given.next()) else { return None };
    let (scheme, token) = value.to_str().ok()?.split_once(' ')?;
    let token = token.trim_start_matches(' ');
    let is_token = scheme.eq_ignore_ascii_case("bearer")
        && (1..=MAX_TOKEN_BYTES).contains(&token.len())
        && token.bytes().all(|b| b.is_ascii_alphanumeric() || b"-._~+/=".contains(&b));
    is_token.then_some(token)
}

impl FromRequestParts<Gateway> for Bearer {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, at: &Gateway) -> Result<Self, Problem> {
        let token = read(&parts.headers).ok_or_else(Problem::token_invalid)?;
        // Only the tokens of applications have this length.
        if token.len() != SealKey::TOKEN_LENGTH {
            return Ok(Self(token.into()));
        }
        let request = ExchangeAccessTokenRequest { access_token: token.to_owned() };
        let mut identity = at.open_id(at.peers.own().await?);
        let exchanged = identity.exchange_access_token(request).await?.into_inner();
        Ok(Self(exchanged.access_token.into()))
    }
}

impl From<Bearer> for Auth {
    fn from(bearer: Bearer) -> Self {
        Self::Bearer(bearer.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn is_read(values: &[&str]) -> bool {
        let mut headers = HeaderMap::new();
        for value in values {
            headers.append(AUTHORIZATION, value.parse().unwrap());
        }
        read(&headers).is_some()
    }

    #[test]
    fn only_one_well_formed_bearer_token_is_passed_on() {
        assert!(is_read(&["Bearer abc.DEF-1_2~+/="]));
        assert!(is_read(&["bearer abc"]), "a scheme is case-insensitive (RFC 9110, section 11.1)");
        let long = format!("Bearer {}", "a".repeat(MAX_TOKEN_BYTES + 1));
        for bad in ["", "Bearer", "Bearer ", "Basic YTpi", "abc", "Bearer a b", "Bearer a,b", &long]
        {
            assert!(!is_read(&[bad]), "{bad:?}");
        }
        assert!(!is_read(&["Bearer a", "Bearer b"]), "two tokens are ambiguous");
        assert!(!is_read(&[]));
    }
}

use api::identity::v1::{IdTokenKey, ListIdTokenKeysRequest};
use axum::{
    Json,
    extract::State,
    http::header::{CACHE_CONTROL, CONTENT_TYPE},
    response::IntoResponse,
};
use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use gateway_web::http::{clients::Gateway, problem::Problem};
use serde::Serialize;
use service::Auth;

/// A JWK Set (RFC 7517, section 5).
#[derive(Serialize)]
struct KeySet {
    keys: Vec<Key>,
}

/// A public key as a JWK. RSA keys have `n` and `e`, the others `crv`, `x` and `y` (RFC 7518, section 6).
#[derive(Serialize)]
struct Key {
    kty: &'static str,
    alg: String,
    r#use: &'static str,
    kid: String,
    #[serde(skip_serializing_if = "str::is_empty")]
    crv: &'static str,
    #[serde(skip_serializing_if = "String::is_empty")]
    n: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    e: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    x: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    y: String,
}

/// `GET /oauth2/keys` → 200: returns the keys that verify ID tokens. Clients may cache them for five
/// minutes, because a key is in the set for a day before it signs anything.
pub(super) async fn list(State(gateway): State<Gateway>) -> Result<impl IntoResponse, Problem> {
    let mut service = gateway.open_id(Auth::Anonymous);
    let answer = service.list_id_token_keys(ListIdTokenKeysRequest {}).await?.into_inner();
    let keys = answer.keys.into_iter().map(Key::from).collect();
    let headers =
        [(CACHE_CONTROL, "public, max-age=300"), (CONTENT_TYPE, "application/jwk-set+json")];
    Ok((headers, Json(KeySet { keys })))
}

impl From<IdTokenKey> for Key {
    fn from(key: IdTokenKey) -> Self {
        let IdTokenKey { key_id, algorithm, n, e, x, y } = key;
        let (kty, crv) = if n.is_empty() { ("EC", "P-256") } else { ("RSA", "") };
        let [n, e, x, y] = [n, e, x, y].map(|number| URL_SAFE_NO_PAD.encode(number));
        Self { kty, alg: algorithm, r#use: "sig", kid: key_id, crv, n, e, x, y }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_key_has_only_the_members_of_its_type() {
        let rsa = IdTokenKey {
            key_id: "1".to_owned(),
            algorithm: "RS256".to_owned(),
            n: vec![255, 254],
            e: vec![1, 0, 1],
            ..IdTokenKey::default()
        };
        let curve = IdTokenKey {
            key_id: "2".to_owned(),
            algorithm: "ES256".to_owned(),
            x: vec![1],
            y: vec![2],
            ..IdTokenKey::default()
        };
        let written = [rsa, curve].map(|key| serde_json::to_value(Key::from(key)).unwrap());
        let expected = [
            json!({"kty": "RSA", "alg": "RS256", "use": "sig", "kid": "1", "n": "__4", "e": "AQAB"}),
            json!({
                "kty": "EC", "alg": "ES256", "use": "sig", "kid": "2", "crv": "P-256", "x": "AQ",
                "y": "Ag",
            }),
        ];
        assert_eq!(written, expected);
    }
}

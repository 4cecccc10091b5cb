//! Signs and reads the JWTs for applications. The same keys sign all of them, so only the type tells them apart.

use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use kernel::parse_id;
use sea_orm::ActiveEnum as _;
use serde_json::{Value, json};

use super::keys::{self, Key};
use crate::{
    Identity, authentication::sessions::methods::Methods, entity::client_session, error::Error,
};

/// Returns the claims that the ID token and the access token of a sign-in share. Both last ten minutes at most.
pub(super) fn claims_of(identity: &Identity, session: &client_session::Model) -> Value {
    let now = identity.clock.now();
    let methods = Methods::read(&session.methods).for_applications();
    let mut claims = json!({
        "iss": identity.public_url,
        "sub": session.subject(),
        "iat": now.timestamp(),
        "exp": session.token_end(now).timestamp(),
        "auth_time": session.signed_in_at.timestamp(),
        "acr": methods.strength().acr(),
        "amr": methods.amr(),
        "sid": session.sid.to_string(),
    });
    if let Some(organisation) = session.organisation_id {
        claims["organisation_id"] = json!(organisation.to_string());
    }
    claims
}

/// Writes and signs a JWT of this type.
pub(super) fn sign(key: &Key, kind: &str, claims: Value) -> Result<String, Error> {
    let header = json!({
        "alg": key.algorithm.to_value(),
        "kid": key.id.to_string(),
        "typ": kind,
    });
    let signed = [header, claims].map(|part| URL_SAFE_NO_PAD.encode(part.to_string())).join(".");
    let signature = key.pair.sign(signed.as_bytes());
    let signature =
        signature.map_err(|_| Error::Internal("a token could not be signed".to_owned()))?;
    Ok(format!("{signed}.{}", URL_SAFE_NO_PAD.encode(signature)))
}

/// Returns the claims of a JWT of this type that Usher has signed, even if it has expired. `None` for all other
/// texts.
pub(super) async fn read(
    identity: &Identity,
    kind: &str,
    token: &str,
) -> Result<Option<Value>, Error> {
    let header = token.split('.').next().and_then(parse).filter(|header| header["typ"] == kind);
    let key_id = header.and_then(|header| parse_id(header["kid"].as_str()?).ok());
    let Some(key_id) = key_id else { return Ok(None) };
    Ok(keys::find(identity, key_id).await?.and_then(|key| {
        let (signed, signature) = token.rsplit_once('.')?;
        let (_, claims) = signed.split_once('.')?;
        let signature = URL_SAFE_NO_PAD.decode(signature).ok()?;
        // The key decides the algorithm, whatever the header says.
        let is_genuine = key.pair.has_signed(signed.as_bytes(), &signature);
        is_genuine.then(|| parse(claims))?
    }))
}

fn parse(part: &str) -> Option<Value> {
    serde_json::from_slice(&URL_SAFE_NO_PAD.decode(part).ok()?).ok()
}

//! Verifies that a provider has signed a JWT. Only its published keys count, never the client secret.

use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use openidconnect::{
    JsonWebKey as _, JwsSigningAlgorithm as _,
    core::{CoreJsonWebKey, CoreJwsSigningAlgorithm},
};
use serde::Deserialize as _;
use serde_json::{Map, Value};

use super::json;

/// Internal: keys that are tried for one token of an identity provider.
const MAX_TRIED_KEYS: usize = 20;

/// The values of `typ` that do not mark another kind of token, such as `at+jwt`.
const TYPES: [&str; 6] = ["", "jwt", "jose", "jws", "id_token", "id_token+jwt"];

/// The published keys of a provider.
pub(super) struct Keys {
    /// Each key with its `kid`, which may be `null`.
    keys: Vec<(Value, CoreJsonWebKey)>,
    /// The algorithms that the provider names. If it names none, the keys decide.
    algorithms: Vec<Value>,
}

impl Keys {
    /// Reads the entries of a key set, and skips those that are no keys.
    pub(super) fn read(keys: &Value, algorithms: &Value) -> Self {
        let keys =
            json::list(keys).iter().filter_map(|it| Some((it["kid"].clone(), read_key(it)?)));
        Self { keys: keys.collect(), algorithms: json::list(algorithms).to_vec() }
    }

    /// Returns the claims of a JWT that one of the keys has signed, or the reason to refuse it.
    pub(super) fn verify(&self, token: &str) -> Result<Value, String> {
        let parts = Vec::from_iter(token.trim().split('.'));
        let [header, payload, signature] = parts[..] else {
            let why = match parts.len() {
                5 => {
                    "it is encrypted (JWE); turn encryption off for Usher's client at the provider"
                }
                _ => "it is no JWT",
            };
            return Err(why.to_owned());
        };
        let signed = format!("{header}.{payload}");
        let object = |part: &str| json::object(&decode(part)?);
        let header = object(header).ok_or("its header is no JSON object")?;
        let algorithm = self.check_header(&header)?;
        let signature = decode(signature).unwrap_or_default();
        let kid = &header["kid"];
        let named = self.keys.iter().filter(|(id, _)| id == kid || id.is_null() || kid.is_null());
        let is_genuine = named.take(MAX_TRIED_KEYS).any(|(_, key)| {
            key.verify_signature(&algorithm, signed.as_bytes(), &signature).is_ok()
        });
        if !is_genuine {
            let alg = &header["alg"];
            return Err(format!("Signature verification failed with kid {kid} and alg {alg}"));
        }
        object(payload).ok_or_else(|| "its claims are no JSON object".to_owned())
    }

    /// Returns the algorithm, if the header is acceptable.
    fn check_header(&self, header: &Value) -> Result<CoreJwsSigningAlgorithm, String> {
        let kind = json::text(&header["typ"]).to_ascii_lowercase();
        if !TYPES.contains(&kind.trim_start_matches("application/")) {
            return Err(format!("typ is {kind}, not JWT"));
        }
        if !header["crit"].is_null() {
            return Err("crit names extensions that Usher does not support".to_owned());
        }
        let alg = &header["alg"];
        let is_named = self.algorithms.is_empty() || self.algorithms.contains(alg);
        match CoreJwsSigningAlgorithm::deserialize(alg) {
            Ok(CoreJwsSigningAlgorithm::None) => Err("No signature: alg is none".to_owned()),
            Ok(algorithm) if algorithm.uses_shared_secret() => {
                Err(format!("alg {alg} is symmetric; let the provider sign with RS256"))
            }
            Ok(CoreJwsSigningAlgorithm::EcdsaP521Sha512) | Err(_) => {
                Err(format!("alg {alg} is not supported; let the provider sign with RS256"))
            }
            Ok(algorithm) if is_named => Ok(algorithm),
            Ok(_) => Err(format!("alg {alg} is not in id_token_signing_alg_values_supported")),
        }
    }
}

/// Reads the members of a public key that verifying needs.
fn read_key(key: &Value) -> Option<CoreJsonWebKey> {
    let names = ["kty", "use", "alg", "crv"].map(|it| (it, json::text(&key[it]).to_owned()));
    let numbers = ["n", "e", "x", "y"].map(|it| (it, to_base64url(json::text(&key[it]))));
    let members = names.into_iter().chain(numbers).filter(|(_, text)| !text.is_empty());
    let members =
        Map::from_iter(members.map(|(name, text)| (name.to_owned(), Value::String(text))));
    serde_json::from_value(Value::Object(members)).ok()
}

fn decode(part: &str) -> Option<Vec<u8>> {
    URL_SAFE_NO_PAD.decode(to_base64url(part)).ok()
}

/// Some providers write padding, or the standard alphabet.
fn to_base64url(text: &str) -> String {
    text.trim_end_matches('=').replace('+', "-").replace('/', "_")
}

#[cfg(test)]
mod tests {
    use base64::engine::general_purpose::STANDARD;
    use ring::signature::{Ed25519KeyPair, KeyPair as _};
    use serde_json::json;

    use super::*;

    fn pair(seed: u8) -> Ed25519KeyPair {
        Ed25519KeyPair::from_seed_unchecked(&[seed; 32]).unwrap()
    }

    fn key(seed: u8, usage: &str) -> Value {
        let x = STANDARD.encode(pair(seed).public_key());
        json!({"kty": "OKP", "crv": "Ed25519", "kid": seed, "use": usage, "x": x, "x5c": 1})
    }

    fn token(seed: u8, header: &Value) -> String {
        let signed = format!("{}.e30", URL_SAFE_NO_PAD.encode(header.to_string()));
        format!("{signed}.{}", STANDARD.encode(pair(seed).sign(signed.as_bytes())))
    }

    #[test]
    fn odd_keys_verify_only_their_own_tokens() {
        let set = json!([7, {"kty": "new"}, key(1, "sig"), key(2, ""), key(3, "enc")]);
        let keys = Keys::read(&set, &Value::Null);
        for (seed, header, is_valid) in [
            (1, json!({"alg": "EdDSA", "kid": 1, "typ": "JWT", "cty": "json"}), true),
            (2, json!({"alg": "EdDSA"}), true),
            (2, json!({"alg": "EdDSA", "kid": 1}), false),
            (3, json!({"alg": "EdDSA"}), false),
            (4, json!({"alg": "EdDSA"}), false),
            (1, json!({"alg": "RS256"}), false),
            (1, json!({"alg": "EdDSA", "typ": "at+jwt"}), false),
            (1, json!({"alg": "EdDSA", "crit": ["b64"]}), false),
        ] {
            assert_eq!(keys.verify(&token(seed, &header)).is_ok(), is_valid, "{seed} {header}");
        }
        let unnamed = token(1, &json!({"alg": "EdDSA"}));
        assert!(Keys::read(&set, &json!(["RS256"])).verify(&unnamed).is_err());
    }
}

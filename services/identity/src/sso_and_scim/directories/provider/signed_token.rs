//! Verifies a provider's JWT. Only its published keys count, never the client secret.
//!
//! The library cannot parse a token with one odd claim. So it verifies the signature of the original bytes, and then
//! checks a copy that has only the needed members.

use base64::{
    Engine as _,
    alphabet::URL_SAFE,
    engine::{GeneralPurpose, general_purpose::NO_PAD},
};
use kernel::{Duration, Time};
use openidconnect::{
    ClaimsVerificationError, ClientId, IssuerUrl, JsonWebKey as _, JsonWebTokenType,
    JwsSigningAlgorithm as _, NonceVerifier,
    core::{CoreIdToken, CoreIdTokenVerifier, CoreJsonWebKeySet, CoreJwsSigningAlgorithm},
};
use serde::Deserialize as _;
use serde_json::{Value, json};

use super::json;
use crate::authentication::sign_in::sso::linking::MAX_CLOCK_SKEW;

/// Internal: keys that are tried for one token of an identity provider.
const MAX_TRIED_KEYS: usize = 20;

/// Time by which the `nbf` of an identity provider's token may be in the future.
const MAX_HEAD_START: Duration = Duration::minutes(5);

/// The values of `typ` that do not mark another kind of token, such as `at+jwt`.
const TYPES: [&str; 6] = ["", "jwt", "jose", "jws", "id_token", "id_token+jwt"];

const BASE64: GeneralPurpose =
    GeneralPurpose::new(&URL_SAFE, NO_PAD.with_decode_allow_trailing_bits(true));

/// A JWT whose signature is verified. [`Self::claims`] checks the rest.
pub(super) struct SignedToken {
    header: Value,
    claims: Value,
}

impl SignedToken {
    /// Verifies that one of the keys has signed a JWT. If the provider names no algorithms, the keys decide.
    pub(super) fn verify(
        token: &str,
        keys: &CoreJsonWebKeySet,
        algorithms: &[CoreJwsSigningAlgorithm],
    ) -> Result<Self, String> {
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
        let decode = |part: &str| BASE64.decode(json::to_base64url(part)).unwrap_or_default();
        let header = json::object(&decode(header)).ok_or("its header is no JSON object")?;
        let alg = &header["alg"];
        let algorithm = read_algorithm(alg, algorithms)?;
        let signature = decode(signature);
        let kid = json::label(&header["kid"]);
        let is_genuine = keys
            .keys()
            .iter()
            .filter(|key| kid.is_empty() || key.key_id().is_none_or(|id| **id == kid))
            .take(MAX_TRIED_KEYS)
            .any(|key| key.verify_signature(&algorithm, signed.as_bytes(), &signature).is_ok());
        if !is_genuine {
            return Err(format!("Signature verification failed with kid {kid:?} and alg {alg}"));
        }
        let claims = json::object(&decode(payload)).ok_or("its claims are no JSON object")?;
        Ok(Self { header, claims })
    }

    /// Returns the claim `tid`, if it is a UUID.
    pub(super) fn tenant(&self) -> Option<&str> {
        self.claims["tid"].as_str().filter(|it| kernel::parse_id(it).is_ok())
    }

    /// Lets the claim `iss` name this issuer without its scheme, as Google's may.
    pub(super) fn allow_bare_issuer(&mut self, issuer: &str) {
        if issuer.split_once("://").is_some_and(|(_, bare)| self.claims["iss"] == bare) {
            self.claims["iss"] = issuer.into();
        }
    }

    /// Lets the token be valid at this time, whatever its `exp` is. Signed userinfo needs none.
    pub(super) fn valid_at(mut self, now: Time) -> Self {
        self.claims["exp"] = now.timestamp().into();
        self
    }

    /// Checks header, issuer, audience, lifetime and nonce (OpenID Connect Core, 3.1.3.7), and returns all claims.
    pub(super) fn claims(
        self,
        issuer: &IssuerUrl,
        client_id: &str,
        nonce: impl NonceVerifier,
        now: Time,
    ) -> Result<Value, String> {
        if json::time(&self.claims["nbf"]).is_some_and(|start| start > now + MAX_HEAD_START) {
            return Err(
                "the claim nbf: the token is not valid yet; check the provider's clock".to_owned()
            );
        }
        let types = TYPES.map(|it| JsonWebTokenType::new(it.to_owned()).normalize());
        // Zitadel adds its project to the audience.
        let is_authorised_party = self.claims["azp"] == client_id;
        let verifier = CoreIdTokenVerifier::new_public_client(
            ClientId::new(client_id.to_owned()),
            issuer.clone(),
            CoreJsonWebKeySet::default(),
        )
        // The copy has no signature. That of the original is verified.
        .insecure_disable_signature_check()
        .set_allowed_jose_types(types.into_iter().flatten())
        .set_other_audience_verifier_fn(move |_| is_authorised_party)
        .set_time_fn(move || now - MAX_CLOCK_SKEW);
        self.needed_members()?.into_claims(&verifier, nonce).map_err(|error| match error {
            ClaimsVerificationError::InvalidIssuer(_) => format!("the claim iss: {error}"),
            ClaimsVerificationError::InvalidAudience(_) => format!("the claim aud or azp: {error}"),
            ClaimsVerificationError::Expired(_) => format!("the claim exp: {error}"),
            _ => error.to_string(),
        })?;
        Ok(self.claims)
    }

    /// Returns the copy. The library's own errors would not name a malformed claim.
    fn needed_members(&self) -> Result<CoreIdToken, String> {
        let Self { header, claims } = self;
        let malformed = |name: &str| format!("the claim {name} is missing or malformed");
        let issuer = IssuerUrl::deserialize(&claims["iss"]).map_err(|_| malformed("iss"))?;
        let subject = claims["sub"].as_str().ok_or_else(|| malformed("sub"))?;
        let end = json::time(&claims["exp"]).ok_or_else(|| malformed("exp"))?;
        let audiences = json::list(&claims["aud"]);
        if !audiences.iter().all(Value::is_string) {
            return Err(malformed("aud"));
        }
        let header = json!({"alg": header["alg"], "typ": header["typ"], "crit": header["crit"]});
        let claims = json!({
            "iss": issuer,
            "sub": subject,
            "aud": audiences,
            "exp": end.timestamp(),
            "nonce": claims["nonce"].as_str(),
            // The library requires it, but only the nonce shows that a token is new.
            "iat": 0,
        });
        let copy = [header, claims].map(|it| BASE64.encode(it.to_string())).join(".") + ".";
        copy.parse().map_err(|_| "typ or crit of its header is malformed".to_owned())
    }
}

fn read_algorithm(
    alg: &Value,
    named: &[CoreJwsSigningAlgorithm],
) -> Result<CoreJwsSigningAlgorithm, String> {
    match CoreJwsSigningAlgorithm::deserialize(alg) {
        Ok(CoreJwsSigningAlgorithm::None) => Err("No signature: alg is none".to_owned()),
        Ok(algorithm) if algorithm.uses_shared_secret() => {
            Err(format!("alg {alg} is symmetric; let the provider sign with RS256"))
        }
        Ok(CoreJwsSigningAlgorithm::EcdsaP521Sha512) | Err(_) => {
            Err(format!("alg {alg} is not supported; let the provider sign with RS256"))
        }
        Ok(algorithm) if named.is_empty() || named.contains(&algorithm) => Ok(algorithm),
        Ok(_) => Err(format!("alg {alg} is not in id_token_signing_alg_values_supported")),
    }
}

#[cfg(test)]
mod tests {
    use aws_lc_rs::signature::{Ed25519KeyPair, KeyPair as _};
    use base64::engine::general_purpose::STANDARD;
    use openidconnect::Nonce;

    use super::{super::metadata, *};

    fn pair(seed: u8) -> Ed25519KeyPair {
        Ed25519KeyPair::from_seed_unchecked(&[seed; 32]).unwrap()
    }

    fn key(seed: u8, usage: &str) -> Value {
        let x = STANDARD.encode(pair(seed).public_key());
        json!({"kty": "OKP", "crv": "Ed25519", "kid": seed, "use": usage, "x": x, "x5c": 1})
    }

    fn token(seed: u8, header: &Value) -> String {
        let claims = r#"{"iss":"https://a.example","sub":"ada","aud":"usher","nonce":"n"}"#;
        let signed = format!("{}.{}", BASE64.encode(header.to_string()), BASE64.encode(claims));
        format!("{signed}.{}", STANDARD.encode(pair(seed).sign(signed.as_bytes())))
    }

    #[test]
    fn a_token_is_refused_before_its_nbf() {
        let issuer = IssuerUrl::new("https://a.example".to_owned()).unwrap();
        let now = Time::default();
        for (start, is_valid) in
            [(json!(null), true), (json!(300), true), (json!(301), false), (json!("86400"), false)]
        {
            let claims =
                json!({"iss": issuer, "sub": "ada", "aud": "usher", "nonce": "n", "nbf": start});
            let token = SignedToken { header: json!({"alg": "EdDSA"}), claims }.valid_at(now);
            let claims = token.claims(&issuer, "usher", &Nonce::new("n".to_owned()), now);
            assert_eq!(claims.is_ok(), is_valid, "{start}: {claims:?}");
        }
    }

    #[test]
    fn odd_keys_verify_only_their_own_tokens() {
        let set = json!([7, {"kty": "new"}, key(1, "sig"), key(2, ""), key(3, "enc")]);
        let keys: CoreJsonWebKeySet =
            serde_json::from_value(metadata::needed_members(&json!({"keys": set}))).unwrap();
        let issuer = IssuerUrl::new("https://a.example".to_owned()).unwrap();
        let nonce = Nonce::new("n".to_owned());
        let now = Time::default();
        for (seed, header, is_valid) in [
            (1, json!({"alg": "EdDSA", "kid": 1, "typ": "JWT", "cty": "json"}), true),
            (2, json!({"alg": "EdDSA"}), true),
            (2, json!({"alg": "EdDSA", "kid": 1}), false),
            (3, json!({"alg": "EdDSA"}), false),
            (4, json!({"alg": "EdDSA"}), false),
            (1, json!({"alg": "RS256"}), false),
            (1, json!({"alg": "EdDSA", "typ": "at+jwt"}), false),
            (1, json!({"alg": "EdDSA", "typ": ["at+jwt", "JWT"]}), false),
            (1, json!({"alg": "EdDSA", "crit": ["b64"]}), false),
        ] {
            let claims = SignedToken::verify(&token(seed, &header), &keys, &[])
                .and_then(|it| it.valid_at(now).claims(&issuer, "usher", &nonce, now));
            assert_eq!(claims.is_ok(), is_valid, "{seed} {header} {claims:?}");
        }
        let unnamed = token(1, &json!({"alg": "EdDSA"}));
        let named = [CoreJwsSigningAlgorithm::RsaSsaPkcs1V15Sha256];
        assert!(SignedToken::verify(&unnamed, &keys, &named).is_err());
    }
}

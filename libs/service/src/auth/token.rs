//! Access tokens (JWT): their claims and their signing key.

use aws_lc_rs::{
    hmac,
    signature::{Ed25519KeyPair, KeyPair as _},
};
use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use jsonwebtoken::{Algorithm, EncodingKey, Header};
use kernel::{Time, Uuid};
use serde::{Deserialize, Serialize};

/// Lifetime of an access token.
pub(crate) const ACCESS_TOKEN_LIFETIME: kernel::Duration = kernel::Duration::minutes(10);
/// The lifetime of an access token, in seconds.
pub const ACCESS_TOKEN_SECONDS: i64 = ACCESS_TOKEN_LIFETIME.num_seconds();

/// The issuer and the audience of every access token.
pub(crate) const ISSUER: &str = "usher";
/// The `typ` in the header of an access token (RFC 9068).
pub(crate) const TOKEN_TYPE: &str = "at+jwt";

/// The `kind` of the token of an application with the scope `api.manage`.
pub(crate) const MANAGING_APPLICATION: &str = "managing_application";

/// Internal: the bytes of the given and the family name in a token.
const MAX_NAME_PARTS_BYTES: usize = 400;

/// The claims of an access token (RFC 9068).
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Claims {
    /// Always `usher`.
    pub iss: String,
    /// Always `usher`.
    pub aud: String,
    /// The user or service account.
    pub sub: Uuid,
    /// `person`, `service`, `application` or `managing_application`.
    pub kind: String,
    /// The session. Usher's own services have none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sid: Option<Uuid>,
    /// The application that acts for the person (RFC 9068, 2.2). Other tokens have none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub client_id: Option<Uuid>,
    /// The organisation that the person has chosen for an application. Other tokens have none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub organisation: Option<Uuid>,
    /// The email address of the person; empty for a service account.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub email: String,
    /// The name of the person or service account.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub name: String,
    /// The person's given name; see [`Self::with_name_parts`].
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub given_name: String,
    /// The person's family name.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub family_name: String,
    /// The scopes of a service account, separated by spaces (RFC 8693).
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub scope: String,
    /// The authentication [`kernel::Strength`] of a person's sign-in. Empty for a service account.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub acr: String,
    /// The time of issue, in seconds since 1970.
    pub iat: i64,
    /// The time from which the token is valid, in seconds since 1970.
    pub nbf: i64,
    /// The time at which the token expires, in seconds since 1970.
    pub exp: i64,
    /// The identifier of this token.
    pub jti: Uuid,
}

/// The key that signs access tokens (EdDSA with Ed25519).
///
/// It is derived from the secret of the identity service. So every instance has it, and no database holds it.
#[derive(Clone)]
pub struct Signer {
    encoding: EncodingKey,
    verifying: VerifyingKey,
}

/// The public half of a [`Signer`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VerifyingKey {
    /// The thumbprint of the key (RFC 7638), which tokens name as `kid`.
    pub key_id: String,
    /// The Ed25519 public key: 32 bytes.
    pub public_key: Vec<u8>,
}

impl Signer {
    /// Derives the key pair from a secret. The same secret always gives the same keys.
    pub fn derive(secret: &[u8]) -> Self {
        let root = hmac::Key::new(hmac::HMAC_SHA256, secret);
        let seed = hmac::sign(&root, b"access-token-signing");
        let pair = Ed25519KeyPair::from_seed_unchecked(seed.as_ref())
            .unwrap_or_else(|_| unreachable!("an HMAC-SHA-256 has the 32 bytes of a seed"));
        let der = pair.to_pkcs8v1().expect("a valid key has an encoding");
        let public_key = pair.public_key().as_ref().to_vec();
        Self {
            encoding: EncodingKey::from_ed_der(der.as_ref()),
            verifying: VerifyingKey { key_id: thumbprint(&public_key), public_key },
        }
    }

    /// Returns the public key, which the identity service publishes.
    pub fn verifying_key(&self) -> &VerifyingKey {
        &self.verifying
    }

    /// Signs claims that are valid from `now` for [`ACCESS_TOKEN_SECONDS`]. It sets the issuer, the audience and
    /// the times.
    pub fn sign(
        &self,
        mut claims: Claims,
        now: Time,
    ) -> Result<String, jsonwebtoken::errors::Error> {
        claims.iss = ISSUER.to_owned();
        claims.aud = ISSUER.to_owned();
        claims.iat = now.timestamp();
        claims.nbf = claims.iat;
        claims.exp = claims.iat + ACCESS_TOKEN_SECONDS;
        let mut header = Header::new(Algorithm::EdDSA);
        header.typ = Some(TOKEN_TYPE.to_owned());
        header.kid = Some(self.verifying.key_id.clone());
        jsonwebtoken::encode(&header, &claims, &self.encoding)
    }
}

impl Claims {
    /// Returns the claims of a person in a session.
    pub fn person(user: Uuid, session: Uuid, email: String, name: String, jti: Uuid) -> Self {
        let claims = Self::empty(user, "person", name, jti);
        Self { sid: Some(session), email, ..claims }
    }

    /// Adds a person's given and family name, so that their first membership has them at once.
    ///
    /// Very long ones are left out, because the size of a token is limited.
    #[must_use]
    pub fn with_name_parts(self, given_name: &str, family_name: &str) -> Self {
        if given_name.len() + family_name.len() > MAX_NAME_PARTS_BYTES {
            return self;
        }
        Self { given_name: given_name.to_owned(), family_name: family_name.to_owned(), ..self }
    }

    /// Returns the claims of an application that acts for a person in one organisation.
    ///
    /// The token belongs to no session, so it stays valid when the person signs out. It must not leave Usher.
    pub fn application(
        (application, organisation): (Uuid, Uuid),
        user: Uuid,
        email: String,
        name: String,
        jti: Uuid,
    ) -> Self {
        let claims = Self::empty(user, "application", name, jti);
        let (client_id, organisation) = (Some(application), Some(organisation));
        Self { client_id, organisation, email, ..claims }
    }

    /// Gives the claims of [`Self::application`] the scope `api.manage`.
    ///
    /// The token has its own kind, so that releases which do not know the scope's limits refuse it.
    #[must_use]
    pub fn managing(self) -> Self {
        Self { kind: MANAGING_APPLICATION.to_owned(), ..self }
    }

    /// Returns the claims of a service account. The tokens become invalid when their session ends.
    pub fn service(
        account: Uuid,
        name: String,
        scope: String,
        session: Option<Uuid>,
        jti: Uuid,
    ) -> Self {
        Self { scope, sid: session, ..Self::empty(account, "service", name, jti) }
    }

    fn empty(sub: Uuid, kind: &str, name: String, jti: Uuid) -> Self {
        Self {
            iss: String::new(),
            aud: String::new(),
            sub,
            kind: kind.to_owned(),
            sid: None,
            client_id: None,
            organisation: None,
            email: String::new(),
            name,
            given_name: String::new(),
            family_name: String::new(),
            scope: String::new(),
            acr: String::new(),
            iat: 0,
            nbf: 0,
            exp: 0,
            jti,
        }
    }
}

fn thumbprint(public_key: &[u8]) -> String {
    let x = URL_SAFE_NO_PAD.encode(public_key);
    let canonical = format!(r#"{{"crv":"Ed25519","kty":"OKP","x":"{x}"}}"#);
    URL_SAFE_NO_PAD.encode(kernel::sha256(canonical.as_bytes()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_thumbprint_matches_the_example_in_rfc_8037() {
        let x = URL_SAFE_NO_PAD.decode("11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo").unwrap();
        assert_eq!(thumbprint(&x), "kPrK_qmxVWaYVA9wwBF6Iuo3vVzz7TxHCTwXBygrS4k");
    }

    #[tokio::test]
    async fn a_token_with_a_wrong_type_issuer_audience_or_time_is_refused() {
        let (signer, clock) = (Signer::derive(b"a secret"), kernel::Clock::System);
        let keys = crate::Keys::fixed(&[signer.verifying_key().clone()]);
        let id = clock.new_id();
        let mut good = Claims::service(id, "a".into(), String::new(), None, id);
        let now = clock.now().timestamp();
        (good.iss, good.aud, good.iat) = (ISSUER.into(), ISSUER.into(), now);
        (good.nbf, good.exp) = (now, now + 60);
        let sign = |typ: &str, claims: &Claims| {
            let mut header = Header::new(Algorithm::EdDSA);
            header.typ = Some(typ.to_owned());
            header.kid = Some(signer.verifying_key().key_id.clone());
            jsonwebtoken::encode(&header, claims, &signer.encoding).unwrap()
        };
        let verify = async |token: String| keys.verify(&token, &clock).await.unwrap().is_some();
        assert!(verify(sign(TOKEN_TYPE, &good)).await);
        assert!(!verify(sign("JWT", &good)).await, "an ID token, for example, is no access token");
        for bad in [
            Claims { iss: "another".into(), ..good.clone() },
            Claims { aud: "another".into(), ..good.clone() },
            Claims { exp: now, ..good.clone() },
            Claims { nbf: now + 60, ..good.clone() },
        ] {
            assert!(!verify(sign(TOKEN_TYPE, &bad)).await, "{bad:?}");
        }
    }
}

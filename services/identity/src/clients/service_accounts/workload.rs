//! Workload identity: a pod signs in with a JWT of its cluster, in place of a secret (RFC 7523, 2.2).
//!
//! `jti` is not remembered, because a pod has the same token until the kubelet renews it.

use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use kernel::{Duration, Fields, Malformed};
use openidconnect::{
    JsonWebKey as _,
    core::CoreJwsSigningAlgorithm::{EcdsaP256Sha256, EcdsaP384Sha384, RsaSsaPkcs1V15Sha256},
};
use serde::Deserialize;
use serde_json::Value;

use super::issuers::IssuerKeys;
use crate::{
    Identity, authentication::sign_in::sso::linking::MAX_CLOCK_SKEW, entity::service_account,
    error::Error,
};

/// Lifetime of a workload's assertion, from `iat` to `exp`.
const MAX_ASSERTION_LIFETIME: Duration = Duration::hours(1);
/// Size of a workload's assertion.
const MAX_ASSERTION_BYTES: usize = 8 * 1024;
/// Length of a workload's subject.
const MAX_WORKLOAD_SUBJECT_BYTES: usize = 512;

/// The answer to everybody but the account's workload.
const NOT_BOUND: &str = "the service account does not exist, is disabled, or is not bound to the issuer and the \
                         subject of this assertion";

#[derive(Deserialize)]
struct Assertion {
    iss: String,
    sub: String,
    aud: Value,
    iat: i64,
    exp: i64,
    #[serde(default)]
    nbf: i64,
}

/// Returns the account, if the assertion is a valid token of its workload. `refuse` makes the error for any other.
pub(crate) async fn authenticate(
    identity: &Identity,
    account: Option<service_account::Model>,
    assertion: &str,
    refuse: fn(&'static str) -> Error,
) -> Result<service_account::Model, Error> {
    let account = account.filter(|it| !it.is_disabled && assertion.len() <= MAX_ASSERTION_BYTES);
    let Some(account) = account else { return Err(refuse(NOT_BOUND)) };
    let issuer = identity.workload_issuers.iter().find(|it| it.name == account.workload_issuer);
    let Some(issuer) = issuer else { return Err(refuse(NOT_BOUND)) };
    let read = || issuer.keys(identity.clock.now()).and_then(|it| verify(&it, assertion.trim()));
    let mut claims = read();
    // The issuer may have a new key.
    if claims.is_none() {
        if !issuer.refresh(&identity.clock).await {
            return Err(Error::WorkloadIssuerUnavailable);
        }
        claims = read();
    }
    let claims = claims.filter(|it| it.sub == account.workload_subject);
    let Some(claims) = claims else { return Err(refuse(NOT_BOUND)) };
    check_claims(identity, &claims).map_err(refuse)?;
    Ok(account)
}

/// Returns the claims of a JWT of this issuer. The key decides the algorithm, whatever the header says.
fn verify(keys: &IssuerKeys, token: &str) -> Option<Assertion> {
    let (signed, signature) = token.rsplit_once('.')?;
    let signature = URL_SAFE_NO_PAD.decode(signature).ok()?;
    let payload = URL_SAFE_NO_PAD.decode(signed.split_once('.')?.1).ok()?;
    let claims: Assertion = serde_json::from_slice(&payload).ok()?;
    let algorithms = [RsaSsaPkcs1V15Sha256, EcdsaP256Sha256, EcdsaP384Sha384];
    let is_genuine = keys.set.keys().iter().any(|key| {
        algorithms.iter().any(|it| key.verify_signature(it, signed.as_bytes(), &signature).is_ok())
    });
    (is_genuine && claims.iss == keys.issuer).then_some(claims)
}

fn check_claims(identity: &Identity, claims: &Assertion) -> Result<(), &'static str> {
    // Any other recipient of the token could sign in with it.
    let audience = match &claims.aud {
        Value::Array(all) if all.len() == 1 => all[0].as_str(),
        one => one.as_str(),
    };
    if audience.is_none_or(|it| it.trim_end_matches('/') != identity.public_url) {
        return Err("the only audience of the assertion must be Usher's public URL");
    }
    if claims.exp.saturating_sub(claims.iat) > MAX_ASSERTION_LIFETIME.num_seconds() {
        return Err("the lifetime of the assertion must be at most 3600 seconds");
    }
    let now = identity.clock.now();
    if claims.exp <= (now - MAX_CLOCK_SKEW).timestamp() {
        return Err("the assertion has expired; read its file again");
    }
    if claims.iat.max(claims.nbf) > (now + MAX_CLOCK_SKEW).timestamp() {
        return Err("the assertion is not valid yet; check the clocks");
    }
    Ok(())
}

/// Notes what is wrong with a binding. Two empty texts stand for none.
pub(super) fn check_binding(identity: &Identity, fields: &mut Fields, issuer: &str, subject: &str) {
    if issuer.is_empty() && subject.is_empty() {
        return;
    }
    if !identity.workload_issuers.iter().any(|it| it.name == issuer) {
        fields.reject("workload_issuer", Malformed("an entry of the setting workload_issuers"));
    }
    // A pattern, or a space from copying, would silently match nothing.
    let is_exact =
        subject.trim() == subject && !subject.contains(|it: char| it == '*' || it.is_control());
    if !is_exact || !(1..=MAX_WORKLOAD_SUBJECT_BYTES).contains(&subject.len()) {
        let expected = Malformed("an exact subject, such as system:serviceaccount:NAMESPACE:NAME");
        fields.reject("workload_subject", expected);
    }
}

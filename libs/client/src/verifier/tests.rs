use std::sync::atomic::Ordering::SeqCst;

use aws_lc_rs::{
    rand::SystemRandom,
    signature::{
        ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair, KeyPair as _, RSA_PKCS1_SHA256, RsaKeyPair,
    },
};
use futures::FutureExt as _;
use serde_json::{Value, json};
use tonic::Code;

use super::*;
use crate::tests::{Double, START};

pub(crate) struct Key {
    pair: EcdsaKeyPair,
    pub public: IdTokenKey,
}

impl Key {
    pub(crate) fn new(id: &str) -> Self {
        let pair = EcdsaKeyPair::generate(&ECDSA_P256_SHA256_FIXED_SIGNING).unwrap();
        let (x, y) = pair.public_key().as_ref()[1..].split_at(32);
        let public = IdTokenKey {
            key_id: id.to_owned(),
            algorithm: "ES256".to_owned(),
            x: x.to_vec(),
            y: y.to_vec(),
            ..Default::default()
        };
        Self { pair, public }
    }

    /// Signs valid claims, with some of them replaced.
    pub(crate) fn sign(&self, typ: &str, changes: Value) -> String {
        let header = json!({"alg": "ES256", "typ": typ, "kid": self.public.key_id});
        let mut claims = json!({
            "iss": "https://usher.example", "aud": "billing", "sub": "ada", "client_id": "portal", "exp": START + 600,
        });
        claims.as_object_mut().unwrap().extend(changes.as_object().unwrap().clone());
        let signed = [header, claims].map(|it| URL_SAFE_NO_PAD.encode(it.to_string())).join(".");
        let signature = self.pair.sign(&SystemRandom::new(), signed.as_bytes()).unwrap();
        format!("{signed}.{}", URL_SAFE_NO_PAD.encode(signature))
    }
}

async fn start(key: &Key) -> (Arc<Double>, Verifier) {
    let (double, config) = Double::start().await;
    *double.keys.lock().unwrap() = Some(vec![key.public.clone()]);
    (double, Verifier::new(&config, "https://usher.example/", "billing").unwrap())
}

#[tokio::test]
async fn a_permission_counts_only_at_its_organisation() {
    let key = Key::new("first");
    let (_, verifier) = start(&key).await;
    let organisations = json!([
        {"id": "a", "root_id": "r", "display_name": "A", "roles": [], "permissions": ["read"], "inherited_from": "r"},
        {"id": "b", "root_id": "s", "display_name": "B", "roles": [], "permissions": ["pay"]},
    ]);
    let token = key.sign("at+jwt", json!({"kind": "service", "organisations": organisations}));
    let claims = verifier.verify(&token).await.unwrap();
    assert!(claims.is_service_account() && claims.allows("a", "read"));
    assert!(!claims.allows("a", "pay") && !claims.allows("r", "read"));
    assert_eq!(claims.organisations[1].root_id, "s");
    assert_eq!(claims.organisations[0].inherited_from.as_deref(), Some("r"));
    let claims = verifier.verify(&key.sign("at+jwt", json!({}))).await.unwrap();
    assert!(!claims.is_service_account() && !claims.allows("a", "read"));
}

#[tokio::test]
async fn the_claims_name_the_sign_in_and_the_acting_services() {
    let key = Key::new("first");
    let (_, verifier) = start(&key).await;
    let act = json!({"sub": "orders", "act": {"sub": "shop"}});
    let changes = json!({"sid": "session", "auth_time": START, "amr": ["pwd"], "act": act});
    let claims = verifier.verify(&key.sign("at+jwt", changes)).await.unwrap();
    assert_eq!((claims.sid.as_deref(), claims.auth_time), (Some("session"), Some(START)));
    assert_eq!(claims.amr, ["pwd"]);
    let actor = claims.act.unwrap();
    assert_eq!(actor.sub, "orders");
    assert_eq!(actor.act.unwrap().sub, "shop");
}

#[tokio::test]
async fn a_wrong_type_signature_issuer_audience_or_time_is_refused() {
    let key = Key::new("first");
    let (_, verifier) = start(&key).await;
    let good = key.sign("at+jwt", json!({}));
    for (token, why) in [
        ("opaque".to_owned(), "not a JWT"),
        (key.sign("JWT", json!({})), "not a JWT"),
        (format!("{}.", good.rsplit_once('.').unwrap().0), "not signed"),
        (Key::new("first").sign("at+jwt", json!({})), "not signed"),
        (key.sign("at+jwt", json!({"iss": "usher"})), "another issuer"),
        (key.sign("at+jwt", json!({"aud": "payroll"})), "another application"),
        (key.sign("at+jwt", json!({"exp": START})), "expired"),
        (key.sign("at+jwt", json!({"scope": "a".repeat(MAX_TOKEN_BYTES)})), "too long"),
    ] {
        let refused = verifier.verify(&token).await.unwrap_err();
        assert_eq!(refused.code(), Code::Unauthenticated);
        assert!(refused.message().contains(why), "{why}: {refused:?}");
    }
}

#[tokio::test]
async fn keys_follow_a_rotation_and_outlast_an_outage() {
    let [old, new] = ["old", "new"].map(Key::new);
    let (double, verifier) = start(&old).await;
    for (elapsed, published, signer, code, fetches) in [
        (0, Some(vec![&old]), &old, Code::Ok, 1),
        (0, Some(vec![&old]), &new, Code::Unauthenticated, 1),
        (60, None, &old, Code::Ok, 2),
        (60, None, &new, Code::Unavailable, 2),
        (61, Some(vec![&old, &new]), &new, Code::Ok, 3),
        (120, Some(vec![&new]), &old, Code::Ok, 3),
        (121, Some(vec![&new]), &old, Code::Unauthenticated, 4),
    ] {
        double.elapsed.store(elapsed, SeqCst);
        *double.keys.lock().unwrap() =
            published.map(|keys| keys.iter().map(|key| key.public.clone()).collect());
        let verified = verifier.verify(&signer.sign("at+jwt", json!({}))).await;
        assert_eq!(verified.err().map_or(Code::Ok, |it| it.code()), code, "{elapsed}");
        assert_eq!(double.key_fetches.load(SeqCst), fetches, "{elapsed}");
    }
}

#[tokio::test]
async fn a_cancelled_call_does_not_cancel_the_fetch_of_keys() {
    let key = Key::new("first");
    let (double, verifier) = start(&key).await;
    let token = key.sign("at+jwt", json!({}));
    assert!(verifier.verify(&token).now_or_never().is_none());
    verifier.verify(&token).await.unwrap();
    assert_eq!(double.key_fetches.load(SeqCst), 1);
}

#[test]
fn an_rsa_signature_counts_only_for_its_message() {
    let der = include_bytes!("../../../../services/identity/src/clients/openid/tests/rsa.pk8");
    let pair = RsaKeyPair::from_pkcs8(der).unwrap();
    let RsaPublicKeyComponents { n, e } =
        RsaPublicKeyComponents::<Vec<u8>>::from(pair.public_key());
    let mut signature = vec![0; n.len()];
    pair.sign(&RSA_PKCS1_SHA256, &SystemRandom::new(), b"signed", &mut signature).unwrap();
    let signature = URL_SAFE_NO_PAD.encode(signature);
    let key = IdTokenKey { algorithm: "RS256".to_owned(), n, e, ..Default::default() };
    assert!(has_signed(&key, b"signed", &signature));
    assert!(!has_signed(&key, b"changed", &signature));
}

#[tokio::test]
async fn no_mutation_of_a_token_is_accepted() {
    let key = Key::new("first");
    let (_, verifier) = start(&key).await;
    let token = key.sign("at+jwt", json!({}));
    verifier.verify(&token).await.unwrap();
    for mutated in testkit::mutations(&token, 300) {
        assert_eq!(
            verifier.verify(&mutated).await.expect_err(&mutated).code(),
            Code::Unauthenticated
        );
    }
}

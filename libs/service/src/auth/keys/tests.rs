mod rotation;

use kernel::{ManualClock, Uuid};

use super::*;
use crate::{ACCESS_TOKEN_SECONDS, Signer};

fn token_of(signer: &Signer, clock: &Clock) -> String {
    let claims = Claims::service(Uuid::nil(), "a".into(), String::new(), None, clock.new_id());
    signer.sign(claims, clock.now()).unwrap()
}

#[tokio::test]
async fn a_cached_token_is_refused_after_its_expiry_or_without_its_key() {
    let time = ManualClock::at("2026-06-01T12:00:00Z".parse().unwrap());
    let clock = Clock::Manual(time.clone());
    let signer = Signer::derive(b"first");
    let keys = Keys::fixed(&[signer.verifying_key().clone()]);
    let is_valid = async |token: &str| keys.verify(token, &clock).await.unwrap().is_some();

    let token = token_of(&signer, &clock);
    assert!(is_valid(&token).await);
    time.advance(kernel::Duration::seconds(ACCESS_TOKEN_SECONDS));
    assert!(!is_valid(&token).await);

    let token = token_of(&signer, &clock);
    assert!(is_valid(&token).await);
    keys.learn(&[Signer::derive(b"second").verifying_key().clone()]);
    assert!(!is_valid(&token).await);
}

#[tokio::test]
async fn the_number_of_remembered_tokens_is_limited() {
    let signer = Signer::derive(b"first");
    let keys = Keys::fixed(&[signer.verifying_key().clone()]);
    let verify = async || keys.verify(&token_of(&signer, &Clock::System), &Clock::System).await;
    let claims = verify().await.unwrap().unwrap();
    let others = (1..CACHE_CAPACITY).map(|number| kernel::sha256(&number.to_be_bytes()));
    keys.0.verified.write().unwrap().extend(others.map(|it| (it, (String::new(), claims.clone()))));
    assert!(verify().await.unwrap().is_some());
    assert_eq!(keys.0.verified.read().unwrap().len(), 1);
}

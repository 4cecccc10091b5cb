//! The procedures of `docs/operate/secrets.md` for the identity service's key. No other service is restarted.

use std::time::{Duration, Instant};

use api::notification::v1::{
    ListDeliveriesRequest, delivery_service_client::DeliveryServiceClient,
};
use serde_json::json;
use stories::{Client, OWNER, PASSWORD, Platform};
use testkit::{eventually, with_token};
use tonic::Code;

const SECOND_KEY: &str = "the second secret key of the identity service";
const THIRD_KEY: &str = "the third secret key of the identity service";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL, RabbitMQ, Redis: cargo xtask test"]
async fn a_retired_or_leaked_key_ends_and_sign_in_goes_on() {
    let mut platform = Platform::on_real_servers().await;
    let first_key = platform.process("identity").variable("USHER_SECRET_KEY").expect("a key");
    let retired = platform.owner().await;
    let root = retired.create_organisation("ABC Holdings", None).await;

    let swapped = [("USHER_SECRET_KEY", SECOND_KEY), ("USHER_EARLIER_SECRET_KEYS", &first_key)];
    let restarted = restart_identity(&mut platform, &swapped).await;
    sign_in(&platform, restarted, "swapped key").await;
    assert_eq!(refusals(&platform, &retired).await, [false; 3]);

    // No token names an unknown key now, so only their timers can tell the services.
    let restarted = restart_identity(&mut platform, &swapped[..1]).await;
    let leaked = sign_in(&platform, restarted, "retired key").await;
    wait_until_refused(&platform, &retired, restarted, "retired key").await;

    // After an invitation, the organisation service and the mailer hold tokens of the second key.
    leaked.invite(&root, "ada@example.com", "user").await;
    platform.link_mailed_to("ada@example.com").await;
    assert_eq!(refusals(&platform, &leaked).await, [false; 3]);
    let restarted = restart_identity(&mut platform, &[("USHER_SECRET_KEY", THIRD_KEY)]).await;
    let owner = sign_in(&platform, restarted, "leaked key").await;
    wait_until_refused(&platform, &leaked, restarted, "leaked key").await;
    owner.invite(&root, "eve@example.com", "user").await;
    platform.link_mailed_to("eve@example.com").await;
}

/// Returns the time at which the new process was ready.
async fn restart_identity(platform: &mut Platform, keys: &[(&str, &str)]) -> Instant {
    platform.process("identity").kill();
    platform.process("identity").start_again_with(keys);
    platform.wait_until_ready().await;
    Instant::now()
}

async fn sign_in(platform: &Platform, restarted: Instant, trial: &str) -> Client {
    let visitor = platform.anonymous();
    let owner = eventually("the owner signs in", async || {
        let answer = visitor.try_sign_in(OWNER, PASSWORD).await;
        let session = (answer.status == 201).then(|| answer.expect(201))?;
        Some(visitor.with_token(session["access_token"].as_str().expect("a token")))
    })
    .await;
    println!("{trial}: sign-in works after {:.1?}", restarted.elapsed());
    assert!(restarted.elapsed() < Duration::from_secs(10));
    owner
}

async fn wait_until_refused(platform: &Platform, holder: &Client, restarted: Instant, trial: &str) {
    let is_refused = async || (refusals(platform, holder).await == [true; 3]).then_some(());
    eventually("every service refuses the token", is_refused).await;
    println!("{trial}: every service refuses its tokens after {:.1?}", restarted.elapsed());
    assert!(restarted.elapsed() < Duration::from_secs(30));
    holder.post("/api/organisations", &json!({ "display_name": "Forged" })).await.expect(401);
}

/// Returns whether the identity, organisation and notification services refuse a token.
async fn refusals(platform: &Platform, holder: &Client) -> [bool; 3] {
    let request = with_token(holder.token(), ListDeliveriesRequest::default());
    let listed = DeliveryServiceClient::new(platform.notification()).list_deliveries(request).await;
    [
        holder.get("/api/me").await.status == 401,
        holder.get("/api/organisations").await.status == 401,
        listed.is_err_and(|status| status.code() == Code::Unauthenticated),
    ]
}

//! SCIM still reaches each leaver while the last release runs, beside this version or after it.

use std::{env, path::PathBuf};

use reqwest::Method;
use serde_json::json;
use stories::{Platform, Provisioning, ScimClient, binary};
use testkit::servers::Servers;

const ANN: &str = "ann@staff.example";
const BEA: &str = "bea@staff.example";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs the last release: cargo xtask test --all"]
async fn a_deactivation_after_a_rollback_suspends_a_waiting_and_a_bound_user() {
    let mut platform = Platform::up(&[]).await;
    let ann = enrol(&platform, ANN).await;
    let bea = enrol(&platform, BEA).await;
    let staff = Provisioning::at(&platform).await;
    let waiting = staff.scim.create_user(ANN, "Ann").await;
    // The provider keeps the `id` of its first answer.
    let bound = staff.scim.create_user(BEA, "Bea").await;
    staff.vouch_for(&bea).await;
    assert!(!staff.provisions(&ann).await && staff.provisions(&bea).await);

    platform.replace("usher", &last_release()).await;
    for (user, account) in [(&waiting, &ann), (&bound, &bea)] {
        assert_eq!(status_of(&staff, account).await, "active");
        staff.scim.set_active(user, false).await;
        assert_eq!(status_of(&staff, account).await, "suspended");
    }

    platform.replace("usher", &binary()).await;
    for account in [&ann, &bea] {
        assert_eq!(status_of(&staff, account).await, "suspended");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, the last release: cargo xtask test --all"]
async fn only_an_active_waiting_user_is_postponed_while_the_last_release_runs() {
    let database = Servers::of_this_run().empty_postgres().await;
    let url = database.url();
    let settings = [
        ("USHER_DATABASE_URL", url.as_str()),
        ("USHER_DATABASE_POOL", "4"),
        ("USHER_SECRET_KEY", "the key that both versions share in this test"),
    ];
    let mut platform = Platform::up_with_program(&last_release(), &settings).await;
    let ann = enrol(&platform, ANN).await;
    let staff = Provisioning::at(&platform).await;
    let present = platform.start_replica(&binary()).await;
    let scim = ScimClient::new(&format!("{}/scim/v2", present.http), &staff.scim.token);

    let mut user = json!({ "schemas": [ScimClient::USER], "userName": ANN });
    let (answer, retry_after) = scim.send(Method::POST, "/Users", user.to_string()).await;
    answer.expect(503);
    assert!(retry_after.is_some());
    scim.create_user(BEA, "Bea").await;

    user["active"] = json!(false);
    scim.create("/Users", &user).await;
    assert_eq!(status_of(&staff, &ann).await, "suspended");
}

fn last_release() -> PathBuf {
    env::var_os("USHER_TEST_LAST_RELEASE").expect("`cargo xtask test` sets it").into()
}

/// Enrols a person with a password, and returns their account's identifier.
async fn enrol(platform: &Platform, email: &str) -> String {
    let owner = platform.owner().await;
    let root = owner.create_organisation(email, None).await;
    let me = platform.member(&owner, &root, email, "admin").await.get("/api/me").await.expect(200);
    me["id"].as_str().expect("an id").to_owned()
}

async fn status_of(staff: &Provisioning, account: &str) -> serde_json::Value {
    staff.owner.get(&format!("/api/users/{account}")).await.expect(200)["status"].take()
}

//! The page on which a person approves the device sign-in of a client.

use std::time::Duration;

use api::identity::v1::*;
use tonic::Code;

use super::{
    double::Double,
    invite::{browse_signed_in, submit_signed_in},
    *,
};

#[tokio::test]
async fn a_person_sees_the_program_before_they_approve() {
    let double = Double::start().await;
    let answer = browse(&double.gateway, "/device?code=BCDF-GHJK").await;
    let sign_in = "/sign-in?next=/device%3Fcode%3DBCDF-GHJK";
    assert_eq!((answer.status, answer.header("location")), (StatusCode::SEE_OTHER, sign_in));

    let page = browse_signed_in(&double.gateway, "/device").await;
    page.is_page(StatusCode::OK);
    page.says("name=\"code\"");
    assert!(double.calls().is_empty());

    let page = browse_signed_in(&double.gateway, "/device?code=bcdfghjk").await;
    page.is_page(StatusCode::OK);
    for part in ["BCDF-GHJK", "usher, build-7", "192.0.2.7", "28 May 2026, 16:12 UTC"] {
        page.says(part);
    }
    let reads = ["find_device_authorisation as dean", "get_device_login as dean"];
    assert_eq!(double.calls(), reads, "opening the page changes nothing");

    let form = "code=BCDF-GHJK&decision=approve";
    let page = submit_signed_in(&double.gateway, "/device", form).await;
    page.is_page(StatusCode::OK);
    page.says("The program is signed in");
    assert_eq!(double.last_request::<ApproveDeviceLoginRequest>().user_code, "BCDF-GHJK");

    let form = "code=BCDF-GHJK&decision=deny";
    let page = submit_signed_in(&double.gateway, "/device", form).await;
    page.is_page(StatusCode::OK);
    page.says("The program is not signed in");
    assert_eq!(double.last_request::<DenyDeviceLoginRequest>().user_code, "BCDF-GHJK");
}

#[tokio::test]
async fn a_wrong_code_can_be_corrected() {
    let double = Double::start().await;
    let refuse = |code: Code, reason: &str, wait: Option<Duration>| {
        service::refusal("identity.usher", code, reason, "No.", &[], wait)
    };
    for rpc in ["get_device_login", "approve_device_login"] {
        double.refuse(rpc, refuse(Code::InvalidArgument, "CODE_WRONG", None));
    }
    let form = "code=BCDF-GHJJ&decision=approve";
    for page in [
        browse_signed_in(&double.gateway, "/device?code=BCDF-GHJJ").await,
        submit_signed_in(&double.gateway, "/device", form).await,
    ] {
        page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
        page.says("href=\"#code\"");
        page.says("value=\"BCDF-GHJJ\"");
    }
    let wait = Some(Duration::from_secs(90));
    let later = refuse(Code::ResourceExhausted, "TOO_MANY_ATTEMPTS", wait);
    double.refuse("get_device_login", later);
    let page = browse_signed_in(&double.gateway, "/device?code=BCDF-GHJJ").await;
    page.is_page(StatusCode::TOO_MANY_REQUESTS);
    page.says("Try again in 2 minutes.");
    page.says("value=\"BCDF-GHJJ\"");
    assert_eq!(page.header("retry-after"), "90");
}

//! Tests of what browsers and email programs do to cookies and links.

use super::{double::Double, invite::browse_signed_in, *};

#[tokio::test]
async fn a_browser_that_blocks_cookies_is_told_so() {
    let double = Double::start().await;
    let request = Request::post("/sign-in").header("origin", "http://127.0.0.1:8080");
    let request = request.header(CONTENT_TYPE, "application/x-www-form-urlencoded");
    let form = Body::from("email=ada%40example.com&password=secret&next=/account");
    let answer = send(&double.gateway, request.body(form).unwrap()).await;
    let check = answer.header("location");
    browse(&double.gateway, check).await.says("Your browser blocks cookies");
    assert_eq!(browse_signed_in(&double.gateway, check).await.header("location"), "/account");
}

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

#[tokio::test]
async fn a_link_opens_with_punctuation_after_it() {
    let double = Double::start().await;
    for link in ["/invitations/t-", "/new-password/t_", "/unsubscribe/t", "/account", "/"] {
        for end in [".", "/", ").", ",", "!", "%3E", "%22", "%20", "%E3%80%82"] {
            let answer = browse(&double.gateway, &format!("{link}{end}")).await;
            assert_eq!(answer.header("location"), link, "{end}");
        }
    }
    let answer = browse(&double.gateway, "/sign-in/?language=de.").await;
    browse(&double.gateway, answer.header("location")).await.says("<html lang=\"de\"");
    for path in ["//other.example/", "/%2Fother.example/", "/api/me/"] {
        assert_eq!(browse(&double.gateway, path).await.status, StatusCode::NOT_FOUND, "{path}");
    }
}

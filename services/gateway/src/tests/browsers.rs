//! Tests of what browsers and email programs do to cookies and links.

use super::{
    double::Double,
    invite::{browse_signed_in, refusal},
    *,
};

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
    for link in [
        "/invitations/t-",
        "/new-password/t_",
        "/organisations/o/settings/roles/r",
        "/account",
        "/",
    ] {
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

#[tokio::test]
async fn a_return_from_sso_without_its_cookie_keeps_the_application() {
    let double = Double::start().await;
    let state = [("return_state", "next=/oauth2/authorize%3Fclient_id%3Dwiki")];
    let over = refusal(tonic::Code::FailedPrecondition, "CHALLENGE_INVALID", &state);
    double.refuse("finish_directory_sign_in", over);
    let page = browse(&double.gateway, "/directories/d1/return?state=s&code=c").await;
    page.says("href=\"/sign-in?next=/oauth2/authorize%3Fclient_id%3Dwiki\"");
    page.says("blocks cookies");
}

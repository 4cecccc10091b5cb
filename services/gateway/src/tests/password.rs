//! The pages for a password reset, and the language of pages.

use tonic::Code;

use super::{double::Double, *};

const NEW: &str = "password=an+old+grey+mare+1&password_again=an+old+grey+mare+1";

#[tokio::test]
async fn a_link_is_requested_and_the_answer_reveals_nothing() {
    let double = Double::start().await;
    let page = browse(&double.gateway, "/sign-in?next=/invite").await;
    page.says("formaction=\"/forgotten-password\" name=\"ask\" value=\"1\"");
    browse(&double.gateway, "/forgotten-password?next=/invite").await.says("value=\"/invite\"");
    // The address that was typed at sign-in stays. No email is sent yet.
    let form = "email=ada%40example.com&password=secret&next=%2Finvite&ask=1";
    let page = submit(&double.gateway, "/forgotten-password", form).await;
    page.is_page(StatusCode::OK);
    page.says("value=\"ada@example.com\"");
    page.says("name=\"next\" value=\"/invite\"");
    page.does_not_say("secret");
    assert!(double.calls().is_empty());
    let form = "email=+ada%40example.com&next=%2F%2Fevil.example";
    let page = submit(&double.gateway, "/forgotten-password", form).await;
    page.is_page(StatusCode::OK);
    page.says("If there is an account with the address <strong>ada@example.com</strong>");
    page.does_not_say("/mailbox");
    assert_eq!(double.calls(), ["RequestPasswordReset ada@example.com en / as own"]);

    let wrong = service::invalid(&kernel::Fields::rejected("email", "expected an email address"));
    double.refuse("RequestPasswordReset", wrong);
    let page = submit(&double.gateway, "/forgotten-password", "email=ada").await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("value=\"ada\"");
    let wait = Some(std::time::Duration::from_secs(90));
    let late = service::refusal(
        "identity.usher",
        Code::ResourceExhausted,
        "TOO_MANY_ATTEMPTS",
        "No.",
        &[],
        wait,
    );
    double.refuse("RequestPasswordReset", late);
    let page = submit(&double.gateway, "/forgotten-password", form).await;
    page.is_page(StatusCode::TOO_MANY_REQUESTS);
    page.says("Try again in 2 minutes.");
    assert_eq!(page.header("retry-after"), "90");
}

#[tokio::test]
async fn an_invitee_gets_the_link_without_typing_the_address() {
    let double = Double::start().await;
    double.invitee_is(api::identity::v1::UserStatus::Active);
    let page = browse(&double.gateway, "/invitations/t1").await;
    page.says("action=\"/invitations/t1/forgotten-password\"");
    double.calls();
    submit(&double.gateway, "/invitations/t1/forgotten-password", "").await.is_page(StatusCode::OK);
    let asked = "RequestPasswordReset ada@example.com en / as own";
    assert_eq!(double.calls().last().map(String::as_str), Some(asked));
}

#[tokio::test]
async fn a_link_shows_no_form_if_the_service_cannot_say_whether_it_needs_mfa() {
    let double = Double::start().await;
    double.refuse("begin_link_challenge", tonic::Status::unimplemented(""));
    let page = browse(&double.gateway, "/new-password/c1").await;
    page.is_page(StatusCode::SERVICE_UNAVAILABLE);
    page.does_not_say("name=\"password\"");
}

#[tokio::test]
async fn a_new_password_signs_in_and_leads_back() {
    let double = Double::start().await;
    let page = browse(&double.gateway, "/new-password/c1").await;
    page.is_page(StatusCode::OK);
    page.says("value=\"ada@example.com\" autocomplete=\"username\" readonly");
    // The email was in German.
    page.says("<html lang=\"de\">");
    page.says("Neues Passwort w\u{e4}hlen");
    let calls = double.calls();
    let only_asks = matches!(&calls[..], [only] if only.starts_with("begin_link_challenge"));
    assert!(only_asks, "opening the link only asks whether it needs MFA: {calls:?}");

    let page = submit(&double.gateway, "/new-password/c1", "password=short").await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("href=\"#password\"");
    page.says("href=\"#password_again\"");
    let answer = submit(&double.gateway, "/new-password/c1", NEW).await;
    assert_eq!((answer.status, answer.header("location")), (StatusCode::SEE_OTHER, "/invite"));
    assert!(answer.header("set-cookie").starts_with("usher_session=r;"));
    assert_eq!(double.calls(), ["ResetPassword c1 as own"]);

    // The second click of a double click signs in with the password that the first has set.
    let used =
        service::refusal("identity.usher", Code::FailedPrecondition, "LINK_USED", "No.", &[], None);
    double.refuse("ResetPassword", used);
    let answer = submit(&double.gateway, "/new-password/c1", NEW).await;
    assert_eq!((answer.status, answer.header("location")), (StatusCode::SEE_OTHER, "/invite"));
}

#[tokio::test]
async fn a_link_that_does_not_work_says_so_before_the_form() {
    let double = Double::start().await;
    for (token, status) in
        [("old", StatusCode::GONE), ("used", StatusCode::GONE), ("x", StatusCode::NOT_FOUND)]
    {
        let page = browse(&double.gateway, &format!("/new-password/{token}")).await;
        page.is_page(status);
        page.has_no_form();
        page.says("href=\"/forgotten-password\"");
    }
}

#[tokio::test]
async fn pages_are_in_the_language_of_the_browser() {
    let double = Double::start().await;
    let request = |path: &str| {
        Request::get(path)
            .header("accept", "text/html")
            .header("accept-language", "de-AT, en;q=0.5")
    };
    for (path, said) in [
        ("/", "Anmelden"),
        ("/sign-in", "Ihre E-Mail-Adresse"),
        ("/invitations/t1", "ABC Holdings beitreten"),
        ("/nothing", "Diese Seite gibt es nicht"),
    ] {
        let page = send(&double.gateway, request(path).body(Body::empty()).unwrap()).await;
        page.says("<html lang=\"de\">");
        page.says(said);
    }
}

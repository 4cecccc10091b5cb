use tonic::{Code, Status};

use super::{double::Double, *};

pub(super) fn refusal(code: Code, reason: &str, metadata: &[(&str, &str)]) -> Status {
    let metadata: Vec<_> =
        metadata.iter().map(|(key, value)| (*key, (*value).to_owned())).collect();
    service::refusal("organisation.usher", code, reason, "No.", &metadata, None)
}

/// Opens a page as the browser of a signed-in person.
pub(super) async fn browse_signed_in(router: &Router, path: &str) -> Answer {
    let request = Request::get(path).header("accept", "text/html").header("cookie", COOKIE);
    send(router, request.body(Body::empty()).unwrap()).await
}

/// Submits a form as the browser of a signed-in person.
pub(super) async fn submit_signed_in(router: &Router, path: &str, form: &str) -> Answer {
    let request = Request::post(path).header("accept", "text/html").header("cookie", COOKIE);
    let request = request.header(CONTENT_TYPE, "application/x-www-form-urlencoded");
    let request = request.header("sec-fetch-site", "same-origin");
    send(router, request.body(Body::from(form.to_owned())).unwrap()).await
}

const COOKIE: &str = "usher_session=dean";
const FORM: &str = "request_id=4d0c6c24-7c3a-7d6e-9d5c-000000000001&email=+ada%40example.com+\
                    &first_name=Ada&last_name=Lovelace&institution=University&role=teacher\
                    &application=a1&message=Hello%0D%0AAda";

#[tokio::test]
async fn signing_in_sets_the_session_cookie() {
    let double = Double::start().await;
    let page = browse(&double.gateway, "/sign-in").await;
    page.is_page(StatusCode::OK);
    page.says("autocomplete=\"current-password\"");
    let form = "email=ada%40example.com&password=secret";
    let answer = submit(&double.gateway, "/sign-in", form).await;
    assert_eq!((answer.status, answer.header("location")), (StatusCode::SEE_OTHER, "/"));
    let cookie = answer.header("set-cookie");
    assert_eq!(cookie, "usher_session=r; Max-Age=7776000; Path=/; HttpOnly; SameSite=Lax");
    assert_eq!(double.calls(), ["CreateSession ada@example.com as own"]);
}

#[tokio::test]
async fn a_failed_sign_in_shows_the_form_again() {
    let double = Double::start().await;
    let answer = submit(&double.gateway, "/sign-in", "email=+&password=").await;
    answer.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    answer.says("Enter your email address.");
    answer.says("Enter your password.");
    assert!(double.calls().is_empty());
    let form = "email=ada%40example.com&password=secret";
    double.refuse("CreateSession", refusal(Code::Unauthenticated, "CREDENTIALS_INVALID", &[]));
    let answer = submit(&double.gateway, "/sign-in", form).await;
    answer.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    answer.says("The address or the password is wrong.");
    answer.says("value=\"ada@example.com\"");
    answer.does_not_say("secret");
    assert_eq!(answer.header("set-cookie"), "");
    let wait = Some(std::time::Duration::from_secs(120));
    for (code, reason, status) in [
        (Code::ResourceExhausted, "TOO_MANY_ATTEMPTS", StatusCode::TOO_MANY_REQUESTS),
        (Code::Unavailable, "BUSY", StatusCode::SERVICE_UNAVAILABLE),
    ] {
        let later = service::refusal("identity.usher", code, reason, "No.", &[], wait);
        double.refuse("CreateSession", later);
        let answer = submit(&double.gateway, "/sign-in", form).await;
        answer.is_page(status);
        assert_eq!(answer.header("retry-after"), "120");
        answer.says("Try again in 2 minutes.");
        answer.says("value=\"ada@example.com\"");
    }
}

#[tokio::test]
async fn a_visitor_without_a_session_is_redirected_to_the_sign_in_page() {
    let double = Double::start().await;
    for path in ["/invite", "/invite/o1", "/access-requests/q1"] {
        let answer = browse(&double.gateway, path).await;
        assert_eq!(answer.status, StatusCode::SEE_OTHER);
        assert_eq!(answer.header("location"), format!("/sign-in?next={path}"));
    }
    let page = browse(&double.gateway, "/sign-in?next=/invite/o1").await;
    page.says("name=\"next\" value=\"/invite/o1\"");
    let form = "email=ada%40example.com&password=secret&next=";
    for (next, location) in [("/invite/o1", "/invite/o1"), ("//evil.example", "/")] {
        let answer = submit(&double.gateway, "/sign-in", &format!("{form}{next}")).await;
        assert_eq!(answer.header("location"), location);
    }
    double.calls();
    let answer = submit(&double.gateway, "/invite/o1", FORM).await;
    answer.says("name=\"next\" value=\"/invite/o1\"");
    assert!(double.calls().is_empty());
    // A person whose session has ended is redirected too.
    let over = refusal(Code::Unauthenticated, "TOKEN_INVALID", &[]);
    double.refuse("list_organisations", over.clone());
    double.refuse("CreateInvitation", over);
    for (path, answer) in [
        ("/invite", browse_signed_in(&double.gateway, "/invite").await),
        ("/invite/o1", submit_signed_in(&double.gateway, "/invite/o1", FORM).await),
    ] {
        assert_eq!(answer.status, StatusCode::SEE_OTHER);
        assert_eq!(answer.header("location"), format!("/sign-in?next={path}"));
    }
}

#[tokio::test]
async fn an_organisation_without_the_directory_search_does_not_fail_the_form() {
    let double = Double::start().await;
    double.refuse(
        "search_directories",
        refusal(Code::FailedPrecondition, "DIRECTORY_SEARCH_OFF", &[]),
    );
    let page = submit_signed_in(&double.gateway, "/invite/o1", "email=ada").await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("Choose a role.");
}

#[tokio::test]
async fn an_organisation_is_chosen_before_people_are_invited() {
    let double = Double::start().await;
    let page = browse_signed_in(&double.gateway, "/invite?query=abc").await;
    page.is_page(StatusCode::OK);
    page.says("<a href=\"/invite/o1\">ABC Holdings</a>");
}

#[tokio::test]
async fn a_form_from_another_site_is_refused() {
    let double = Double::start().await;
    for path in ["/invite/o1", "/sign-in", "/sign-out", "/invitations/t1/enrol"] {
        for site in ["cross-site", "same-site"] {
            let request = Request::post(path).header("accept", "text/html");
            let request = request.header("cookie", COOKIE).header("sec-fetch-site", site);
            let request = request.header(CONTENT_TYPE, "application/x-www-form-urlencoded");
            let answer = send(&double.gateway, request.body(Body::from(FORM)).unwrap()).await;
            answer.is_page(StatusCode::FORBIDDEN);
        }
    }
    assert!(double.calls().is_empty());
}

#[tokio::test]
async fn an_access_request_is_shown_and_can_be_decided() {
    let double = Double::start().await;
    let page = browse_signed_in(&double.gateway, "/access-requests/q1").await;
    page.is_page(StatusCode::OK);
    for told in ["asks for the role teacher", "ABC Holdings", "It was approved."] {
        page.says(told);
    }
    double.calls();
    let page =
        submit_signed_in(&double.gateway, "/access-requests/q1", "decision=reject&reason=+").await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("Enter a reason. The person will read it.");
    assert!(!double.calls().iter().any(|call| call.starts_with("reject")));
    for (form, call) in [
        ("decision=approve&reason=", "approve_access_request"),
        ("decision=reject&reason=Not+yet", "reject_access_request"),
        ("decision=withdraw", "withdraw_access_request"),
    ] {
        let answer = submit_signed_in(&double.gateway, "/access-requests/q1", form).await;
        assert_eq!(answer.header("location"), "/access-requests/q1");
        assert_eq!(double.calls()[0], format!("{call} as dean"));
    }
    let faster = refusal(Code::FailedPrecondition, "ACCESS_REQUEST_SETTLED", &[]);
    double.refuse("approve_access_request", faster);
    let page = submit_signed_in(&double.gateway, "/access-requests/q1", "decision=approve").await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("This request has already been decided");
}

#[tokio::test]
async fn a_person_without_an_organisation_can_create_the_first_one() {
    let double = Double::start().await;
    let form = "display_name=ABC+Holdings";
    let path = "/organisations/new";
    browse_signed_in(&double.gateway, path).await.says("action=\"/organisations/new\"");
    let answer = submit_signed_in(&double.gateway, path, form).await;
    assert_eq!(answer.header("location"), "/invite/o1");
    let mut fields = kernel::Fields::default();
    fields.reject("display_name", "expected another");
    double.refuse("create_organisation", service::invalid(&fields));
    let page = submit_signed_in(&double.gateway, path, form).await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("Create an organisation");
    page.says("value=\"ABC Holdings\"");
}

#[tokio::test]
async fn a_new_platform_owner_is_asked_for_a_name_before_anybody_is_invited() {
    let double = Double::start().await;
    let path = "/organisations/new";
    browse_signed_in(&double.gateway, path).await.does_not_say("name=\"your_name\"");
    double.change_user(|user| {
        user.is_platform_owner = true;
        user.display_name = "Platform owner".to_owned();
    });
    browse_signed_in(&double.gateway, path).await.says("name=\"your_name\"");
    double.calls();
    let page = submit_signed_in(&double.gateway, path, "display_name=ABC&your_name=+").await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("<a href=\"#your_name\">Enter your name.</a>");
    page.says("value=\"ABC\"");
    assert!(double.calls().is_empty());
    let answer = submit_signed_in(&double.gateway, path, "display_name=ABC&your_name=Grace").await;
    assert_eq!(answer.header("location"), "/invite/o1");
    assert_eq!(double.calls()[..2], ["UpdateUser as dean", "create_organisation as dean"]);
    let request = double.last_request::<api::identity::v1::UpdateUserRequest>();
    assert_eq!(request.user.unwrap().display_name, "Grace");
    assert_eq!(request.update_mask.unwrap().paths, ["display_name"]);
}

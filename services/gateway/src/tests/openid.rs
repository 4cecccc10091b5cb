//! The endpoints of OpenID Connect to which applications send people.

use std::collections::BTreeMap;

use api::identity::v1::{authorise_response::Next, *};
use axum::{extract::Query, http::Uri};
use base64::{Engine as _, engine::general_purpose::STANDARD};
use tonic::Code;

use super::{
    double::Double,
    invite::{browse_signed_in, refusal, submit_signed_in},
    *,
};

const PATH: &str = "/oauth2/authorize";

/// A request with `state=-._~!$&'()*+,;=:@/?% "\<`.
const REQUEST: &str = "client_id=a1&redirect_uri=https%3A%2F%2Fpayroll.example%2Fcb%3Fx%3D1\
                       &response_type=code&scope=openid+offline_access\
                       &state=-._~%21%24%26%27%28%29%2A%2B%2C%3B%3D%3A%40%2F%3F%25+%22%5C%3C\
                       &display=popup&login_hint=ada&ui_locales=se&claims_locales=se&acr_values=1+2&extra=a";
const STATE: &str = "-._~!$&'()*+,;=:@/?% \"\\<";
const ISSUER: &str = "http://127.0.0.1:8080";

/// Returns the parameters in the query of a URL.
fn parameters(url: &str) -> BTreeMap<String, String> {
    Query::try_from_uri(&url.parse::<Uri>().unwrap()).unwrap().0
}

fn code() -> Next {
    Next::Code("c1".to_owned())
}

fn error() -> Next {
    let (error, description) = ("invalid_scope".to_owned(), "No \"openid\".".to_owned());
    Next::Error(AuthorisationError { error, description })
}

#[tokio::test]
async fn t27_every_answer_names_the_issuer_and_keeps_the_state() {
    let double = Double::start().await;
    for (next, expected) in [
        (code(), &[("code", "c1")][..]),
        (error(), &[("error", "invalid_scope"), ("error_description", "No 'openid'.")]),
    ] {
        double.authorisation_is(next);
        let answer = browse_signed_in(&double.gateway, &format!("{PATH}?{REQUEST}")).await;
        assert_eq!(answer.status, StatusCode::SEE_OTHER);
        let location = answer.header("location");
        assert!(location.starts_with("https://payroll.example/cb?x=1&"), "{location}");
        let ours = [("x", "1"), ("state", STATE), ("iss", ISSUER)];
        let expected = expected.iter().copied().chain(ours);
        let expected: BTreeMap<_, _> =
            expected.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
        assert_eq!(parameters(location), expected);
        assert_eq!(double.calls(), ["authorise as dean"]);
    }
}

#[tokio::test]
async fn an_answer_can_come_in_the_fragment() {
    let double = Double::start().await;
    let request = REQUEST.replace("https%3A", "millapp%3A");
    let path = format!("{PATH}?{request}&response_mode=fragment");
    for (next, name, value) in [(code(), "code", "c1"), (error(), "error", "invalid_scope")] {
        double.authorisation_is(next);
        let answer = browse_signed_in(&double.gateway, &path).await;
        let (url, fragment) = answer.header("location").split_once('#').unwrap();
        assert_eq!(url, "millapp://payroll.example/cb?x=1");
        let back = parameters(&format!("/?{fragment}"));
        assert_eq!([&*back[name], &*back["state"], &*back["iss"]], [value, STATE, ISSUER]);
    }
    double.authorisation_is(Next::Confirmation(ConfirmationNeeded::default()));
    let page = browse_signed_in(&double.gateway, &path).await;
    page.says("href=\"millapp://payroll.example/cb?x=1#error=access_denied");
    assert!(!page.header("content-security-policy").contains("form-action"));
}

#[tokio::test]
async fn an_answer_can_come_as_a_form() {
    let double = Double::start().await;
    let path = format!("{PATH}?{REQUEST}&response_mode=form_post");
    for (next, told) in [
        (code(), "name=\"code\" value=\"c1\""),
        (error(), "name=\"error\" value=\"invalid_scope\""),
    ] {
        double.authorisation_is(next);
        let page = browse_signed_in(&double.gateway, &path).await;
        assert_eq!((page.status, page.header("location")), (StatusCode::OK, ""));
        page.says("method=\"post\" action=\"https://payroll.example/cb?x=1\"");
        page.says(told);
        page.says(&format!("name=\"iss\" value=\"{ISSUER}\""));
        page.says("name=\"state\" value=\"-._~!$");
        page.says("<button type=\"submit\">");
        // No other inline script may run.
        let script = page.text.split("<script>").nth(1).unwrap().split("</script>").next().unwrap();
        let hash = STANDARD.encode(kernel::sha256(script.as_bytes()));
        let policy = page.header("content-security-policy");
        assert!(policy.contains(&format!("; script-src 'sha256-{hash}' 'self';")), "{policy}");
        assert!(!policy.contains("form-action"), "{policy}");
        assert_eq!(page.header("referrer-policy"), "strict-origin");
    }
    // The request object says {"response_mode":"form_post","state":"s1"}.
    let object = "eyJhbGciOiJub25lIn0.eyJyZXNwb25zZV9tb2RlIjoiZm9ybV9wb3N0Iiwic3RhdGUiOiJzMSJ9.";
    let path =
        format!("{PATH}?client_id=a1&redirect_uri=https%3A%2F%2Fa.example%2F&request={object}");
    browse_signed_in(&double.gateway, &path).await.says("name=\"state\" value=\"s1\"");
}

#[tokio::test]
async fn t20_a_repeated_parameter_gets_a_page_and_no_redirect() {
    let double = Double::start().await;
    double.authorisation_is(code());
    for name in [
        "client_id",
        "redirect_uri",
        "response_type",
        "response_mode",
        "scope",
        "state",
        "nonce",
        "prompt",
        "max_age",
        "code_challenge",
        "code_challenge_method",
        "organisation",
        "signed_in_since",
        "confirmed",
        "request",
        "request_uri",
        "id_token_hint",
        "post_logout_redirect_uri",
        "unknown",
    ] {
        let query = format!("{REQUEST}&{name}=1&{name}=2");
        for path in [PATH, "/oauth2/logout"] {
            let link = browse_signed_in(&double.gateway, &format!("{path}?{query}")).await;
            let form = submit_signed_in(&double.gateway, path, &query).await;
            for page in [link, form] {
                page.is_page(StatusCode::BAD_REQUEST);
                page.says(&format!("The parameter {name} occurs more than once."));
                assert_eq!(page.header("location"), "");
            }
        }
        let answer = submit(&double.gateway, "/oauth2/token", &query).await;
        assert_eq!(answer.status, StatusCode::BAD_REQUEST);
        assert_eq!(answer.json()["error"], "invalid_request");
    }
    assert!(double.calls().is_empty());
}

#[tokio::test]
async fn t22_an_unregistered_url_gets_a_page_and_no_redirect() {
    let double = Double::start().await;
    let path = format!("{PATH}?{REQUEST}");
    for (code, reason, told) in [
        (Code::FailedPrecondition, "REDIRECT_NOT_REGISTERED", "https://payroll.example/cb?x=1"),
        (Code::NotFound, "APPLICATION_NOT_FOUND", "a1"),
    ] {
        double.refuse("authorise", refusal(code, reason, &[]));
        for mode in ["", "&response_mode=form_post", "&response_mode=other"] {
            let page = browse_signed_in(&double.gateway, &format!("{path}{mode}")).await;
            page.is_page(StatusCode::BAD_REQUEST);
            page.says(&format!("<code>{told}</code>"));
            assert_eq!(page.header("location"), "");
        }
    }
}

#[tokio::test]
async fn an_outage_is_not_called_an_unknown_page() {
    let double = Double::start().await;
    for (status, expected) in [
        (tonic::Status::unavailable("down"), StatusCode::SERVICE_UNAVAILABLE),
        (refusal(Code::FailedPrecondition, "REDIRECT_NOT_REGISTERED", &[]), StatusCode::NOT_FOUND),
    ] {
        double.refuse("authorise", status);
        for page in ["/requests/application", "/sign-up"] {
            let path = format!("{page}?next={PATH}%3Fclient_id%3Da1");
            browse_signed_in(&double.gateway, &path).await.is_page(expected);
        }
    }
}

#[tokio::test]
async fn a_parameter_without_a_translation_creates_no_code() {
    let double = Double::start().await;
    double.authorisation_is(code());
    for wrong in ["response_mode=web_message", "max_age=soon"] {
        let path = format!("{PATH}?{REQUEST}&{wrong}");
        let answer = browse_signed_in(&double.gateway, &path).await;
        let back = parameters(answer.header("location"));
        assert_eq!((&*back["error"], &*back["iss"]), ("invalid_request", ISSUER));
        assert!(!back.contains_key("code"));
        // The call was made for nobody, so it only checked the URL.
        assert_eq!(double.calls(), ["authorise"]);
    }
}

#[tokio::test]
async fn a_person_signs_in_first_and_comes_back_to_the_same_request() {
    let double = Double::start().await;
    double.authorisation_is(Next::SignIn(SignInNeeded { again: false, max_age: None }));
    let path = format!("{PATH}?{REQUEST}");
    let answer = browse(&double.gateway, &path).await;
    assert_eq!(answer.status, StatusCode::SEE_OTHER);
    assert_eq!(parameters(&parameters(answer.header("location"))["next"]), parameters(&path));
    // These requests could ask twice, if they did not say since when a sign-in counts as new.
    for new in ["prompt=login+consent", "max_age=0"] {
        let path = format!("{path}&{new}");
        let answer = browse(&double.gateway, &path).await;
        let mut next = parameters(&parameters(answer.header("location"))["next"]);
        assert!(next.remove("signed_in_since").is_some());
        assert_eq!(next, parameters(&path));
    }

    double.authorisation_is(Next::SignIn(SignInNeeded { again: true, max_age: None }));
    let answer = browse_signed_in(&double.gateway, &path).await;
    let sign_in = answer.header("location");
    let next = parameters(sign_in)["next"].clone();
    assert!(parameters(&next)["signed_in_since"].parse::<i64>().unwrap() > 1_700_000_000);
    let page = browse_signed_in(&double.gateway, sign_in).await;
    page.is_page(StatusCode::OK);
    page.says("to continue to <strong>Payroll</strong>");
    page.says("once more");
    let shortcut = "Continue as";
    page.does_not_say(shortcut);
    browse_signed_in(&double.gateway, "/sign-in?next=/invite").await.says(shortcut);
    assert!(!page.header("content-security-policy").contains("form-action"));
    let form = [("email", "ada@example.com"), ("password", "secret"), ("next", &*next)];
    let form = form.map(|(name, value)| {
        let all = percent_encoding::NON_ALPHANUMERIC;
        format!("{name}={}", percent_encoding::utf8_percent_encode(value, all))
    });
    let answer = submit(&double.gateway, "/sign-in", &form.join("&")).await;
    assert_eq!(answer.header("location"), next);

    // Requests can contain an ID token.
    let long = format!("{path}&id_token_hint={}", "a.b".repeat(2_000));
    let answer = browse(&double.gateway, &long).await;
    let mut next = parameters(&parameters(answer.header("location"))["next"]);
    next.remove("signed_in_since");
    assert!(next == parameters(&long));
    // The sign-in page could not lead back to a longer request.
    let path = format!("{path}&nonce={}", "a".repeat(8_000));
    let answer = browse(&double.gateway, &path).await;
    assert_eq!(parameters(answer.header("location"))["error"], "invalid_request");
}

#[tokio::test]
async fn each_tab_comes_back_to_its_own_request() {
    let double = Double::start().await;
    double.authorisation_is(Next::SignIn(SignInNeeded { again: false, max_age: None }));
    let mut tabs = Vec::new();
    for state in ["1", "2"] {
        let page = browse(&double.gateway, &format!("{PATH}?client_id=a1&state={state}")).await;
        tabs.push(parameters(page.header("location"))["next"].clone());
    }
    // The person has signed in with the first tab when they submit the second one.
    for next in tabs {
        let all = percent_encoding::NON_ALPHANUMERIC;
        let encoded = percent_encoding::utf8_percent_encode(&next, all);
        let form = format!("email=ada%40example.com&password=secret&next={encoded}");
        let answer = submit_signed_in(&double.gateway, "/sign-in", &form).await;
        assert_eq!(answer.header("location"), next);
    }
    // The session has ended while the page asked for a confirmation.
    let stale = submit(&double.gateway, PATH, "client_id=a1&state=3&confirmed=yes").await;
    let next = &parameters(stale.header("location"))["next"];
    assert_eq!(next, "/oauth2/authorize?client_id=a1&state=3");
}

#[tokio::test]
async fn a_request_as_a_form_leads_to_the_same_request_as_a_link() {
    let double = Double::start().await;
    let answer = submit(&double.gateway, PATH, REQUEST).await;
    assert_eq!(answer.status, StatusCode::SEE_OTHER);
    let location = answer.header("location");
    assert!(location.starts_with("/oauth2/authorize?client_id=a1&"), "{location}");
    assert_eq!(parameters(location), parameters(&format!("{PATH}?{REQUEST}")));
    assert!(double.calls().is_empty());
}

#[tokio::test]
async fn consent_names_the_apis_the_permissions_and_who_gets_the_code() {
    let double = Double::start().await;
    double.authorisation_is(Next::Confirmation(ConfirmationNeeded {
        permissions: vec!["invoices.read".to_owned()],
        api_display_names: vec!["Invoices".to_owned(), "<i>Ledger".to_owned()],
        ..Default::default()
    }));
    let query = "client_id=a1&scope=offline_access&resource=r&resource=s&audience=a";
    for (url, destination) in [
        ("https://localhost.example/cb", "continue to localhost.example."),
        ("http://localhost:8090/cb", "on this device (localhost)"),
        ("http://127.0.0.1:8090/cb", "on this device (127.0.0.1)"),
        ("millapp://payroll.example/cb", "on this device (millapp)"),
    ] {
        let path = format!("{PATH}?{query}&redirect_uri={url}");
        let page = browse_signed_in(&double.gateway, &path).await;
        assert_eq!(double.last_request::<AuthoriseRequest>().resources, ["r", "s", "a"]);
        page.is_page(StatusCode::OK);
        page.says(destination);
        page.says("It can use Invoices, ");
        page.says("<code>invoices.read</code>");
        page.says("name=\"resource\" value=\"s\"");
        page.does_not_say("<i>Ledger");
        page.does_not_say("your name, your address");
        page.does_not_say("when you are away");
    }

    // An application without APIs gets the warning too.
    double.authorisation_is(Next::Confirmation(ConfirmationNeeded::default()));
    let path = format!("{PATH}?client_id=a1&redirect_uri=millapp://cb");
    browse_signed_in(&double.gateway, &path).await.says("on this device (millapp)");
}

#[tokio::test]
async fn only_our_own_page_can_confirm_a_request() {
    let double = Double::start().await;
    let asks_for = |scope: &str| {
        let page = ConfirmationNeeded { scope: scope.to_owned(), ..Default::default() };
        double.authorisation_is(Next::Confirmation(page));
    };
    let (path, form) = (format!("{PATH}?{REQUEST}"), format!("{REQUEST}&confirmed=yes"));
    // The request asks for more than the application can get.
    asks_for("openid");
    let page = browse_signed_in(&double.gateway, &path).await;
    page.does_not_say("when you are away");
    page.says("your name, your address");
    asks_for("openid offline_access");
    let page = browse_signed_in(&double.gateway, &format!("{PATH}?{form}")).await;
    assert!(!double.last_request::<AuthoriseRequest>().confirmed);
    page.is_page(StatusCode::OK);
    page.says("Sign in to Payroll?");
    page.says("when you are away");
    page.says("name=\"client_id\" value=\"a1\"");
    page.says("name=\"confirmed\" value=\"yes\"");
    page.says("error=access_denied");
    assert!(!page.header("content-security-policy").contains("form-action"));

    let foreign = Request::post(PATH).header("sec-fetch-site", "cross-site");
    let foreign = foreign.header(CONTENT_TYPE, "application/x-www-form-urlencoded");
    let answer = send(&double.gateway, foreign.body(Body::from(form.clone())).unwrap()).await;
    assert_eq!(parameters(answer.header("location")), parameters(&path));

    submit_signed_in(&double.gateway, PATH, &form).await;
    assert!(double.last_request::<AuthoriseRequest>().confirmed);
}

#[tokio::test]
async fn a_person_chooses_an_organisation_or_asks_for_access() {
    let double = Double::start().await;
    let path = format!("{PATH}?{REQUEST}&organisation=o1&id_token_hint=a.b.c");
    let organisations = [("o1", "North"), ("o2", "South")].map(|(id, name)| SignInOrganisation {
        id: id.to_owned(),
        display_name: name.to_owned(),
        ..Default::default()
    });
    let needed = OrganisationNeeded { organisations: organisations.to_vec(), has_more: false };
    double.authorisation_is(Next::Organisation(needed));
    let page = browse_signed_in(&double.gateway, &path).await;
    page.is_page(StatusCode::OK);
    page.says("organisation=o2\">South</a>");
    let request = double.last_request::<AuthoriseRequest>();
    assert_eq!((&*request.organisation_id, &*request.id_token_hint), ("o1", "a.b.c"));

    double.authorisation_is(Next::Access(AccessNeeded {}));
    let page = browse_signed_in(&double.gateway, &path).await;
    page.is_page(StatusCode::FORBIDDEN);
    page.says("You have no access to Payroll yet");
    page.says("href=\"/requests/application?next=%2Foauth2%2Fauthorize%3Fclient%5Fid%3Da1");
    let asked = double.last_request::<api::organisation::v1::ListOwnInvitationsRequest>();
    assert_eq!(kernel::parse_id(&asked.application_id), kernel::parse_client_id("a1"));
    page.says("You are signed in as");
    page.says("href=\"/sign-in?next=/oauth2/authorize%3F");
    page.says("error=access_denied");
    assert_eq!(page.header("content-security-policy"), gateway_web::http::security_headers::POLICY);
    let page = browse_signed_in(&double.gateway, &format!("{path}&response_mode=form_post")).await;
    page.says("name=\"error\" value=\"access_denied\"");
    assert!(!page.header("content-security-policy").contains("form-action"));
}

#[tokio::test]
async fn a_search_keeps_the_request_and_stays_text() {
    let double = Double::start().await;
    double.authorisation_is(Next::Organisation(OrganisationNeeded::default()));
    let path = format!("{PATH}?{REQUEST}&organisation_search=%22%3E%3Cb%3E");
    let page = browse_signed_in(&double.gateway, &path).await;
    page.is_page(StatusCode::OK);
    page.says("None of your organisations matches.");
    page.says("name=\"client_id\" value=\"a1\"");
    page.does_not_say("type=\"hidden\" name=\"organisation_search\"");
    page.does_not_say("\"><b>");
    assert_eq!(double.last_request::<AuthoriseRequest>().organisation_search, "\"><b>");
}

#[tokio::test]
async fn a_cut_list_is_searched_for_the_organisation_just_joined() {
    let double = Double::start().await;
    for (has_more, search) in [(false, ""), (true, "o9")] {
        let needed = OrganisationNeeded { has_more, ..Default::default() };
        double.authorisation_is(Next::Organisation(needed));
        let request = Request::get(format!("{PATH}?{REQUEST}"))
            .header("accept", "text/html")
            .header("cookie", "usher_session=dean; usher_joined=u1.o9");
        send(&double.gateway, request.body(Body::empty()).unwrap()).await.is_page(StatusCode::OK);
        assert_eq!(double.last_request::<AuthoriseRequest>().organisation_search, search);
    }
}

#[tokio::test]
async fn an_application_signs_a_person_out() {
    let double = Double::start().await;
    let query = "id_token_hint=a.b.c&state=%26%3D%25+1";
    let (path, ended) = (format!("/oauth2/logout?{query}"), "RevokeCurrentSession as dean");
    let logout = CheckLogoutResponse {
        confirmation_needed: true,
        redirect_url: "https://payroll.example/bye".to_owned(),
        application_display_name: "Payroll".to_owned(),
    };
    double.logout_is(logout.clone());
    let page = browse_signed_in(&double.gateway, &format!("{path}&confirmed=yes")).await;
    page.is_page(StatusCode::OK);
    page.says("You were sent here by Payroll.");
    assert!(!page.header("content-security-policy").contains("form-action"));
    assert_eq!(double.calls(), ["check_logout as dean"]);
    let form = format!("{query}&confirmed=yes");
    let confirmed = submit_signed_in(&double.gateway, "/oauth2/logout", &form).await;
    double.logout_is(CheckLogoutResponse { confirmation_needed: false, ..logout });
    let at_once = browse_signed_in(&double.gateway, &path).await;
    for answer in [confirmed, at_once] {
        assert_eq!(answer.status, StatusCode::SEE_OTHER);
        assert_eq!(answer.header("location"), "https://payroll.example/bye?state=%26%3D%25%201");
        assert!(answer.header("set-cookie").starts_with("usher_session=; Max-Age=0"));
    }
    assert_eq!(double.calls(), ["check_logout as dean", ended].repeat(2));

    // The server of an application sends a form without a cookie.
    submit(&double.gateway, "/oauth2/logout", query).await;
    assert!(double.last_request::<api::identity::v1::CheckLogoutRequest>().end_session);
    assert_eq!(double.calls().len(), 1);

    double.logout_is(CheckLogoutResponse::default());
    let page = browse_signed_in(&double.gateway, "/oauth2/logout").await;
    page.is_page(StatusCode::OK);
    page.says("You are signed out");
    page.does_not_say("/account");
}

#[tokio::test]
async fn a_wrong_request_signs_nobody_out() {
    let double = Double::start().await;
    let path = "/oauth2/logout?post_logout_redirect_uri=https://evil.example";
    for (code, reason, told) in [
        (Code::FailedPrecondition, "REDIRECT_NOT_REGISTERED", "<code>https://evil.example</code>"),
        (Code::InvalidArgument, "INVALID_ARGUMENT", "id_token_hint"),
        (Code::Unauthenticated, "TOKEN_INVALID", "id_token_hint"),
    ] {
        double.refuse("check_logout", refusal(code, reason, &[]));
        let page = browse_signed_in(&double.gateway, path).await;
        page.is_page(StatusCode::BAD_REQUEST);
        page.says(told);
        assert_eq!((page.header("location"), page.header("set-cookie")), ("", ""));
        assert_eq!(double.calls(), ["check_logout as dean"]);
    }
}

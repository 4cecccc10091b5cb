//! The pages of one's own account, and the links that change it.

use api::identity::v1::*;
use tonic::{Code, Status};

use super::{
    double::{Double, Link},
    invite::{browse_signed_in, submit_signed_in},
    *,
};

fn refusal(code: Code, reason: &str, about: &[(&str, String)]) -> Status {
    service::refusal("identity.usher", code, reason, "No.", about, None)
}

/// Submits a form at a device on which somebody has signed in before.
async fn submit_at_device(double: &Double, path: &str, form: &str, device: &str) -> Answer {
    let request = Request::post(path)
        .header("accept", "text/html")
        .header("cookie", format!("usher_device={device}"))
        .header(CONTENT_TYPE, "application/x-www-form-urlencoded");
    send(&double.gateway, request.body(Body::from(form.to_owned())).unwrap()).await
}

#[tokio::test]
async fn the_account_shows_everything_about_oneself() {
    let double = Double::start().await;
    let page = browse_signed_in(&double.gateway, "/account").await;
    page.is_page(StatusCode::OK);
    for part in [
        "Firefox, Linux</strong> (this one)",
        "Signed in to: Timetable",
        "ABC Holdings",
        "/account/erase",
    ] {
        page.says(part);
    }
    let answer = submit_signed_in(&double.gateway, "/account/sessions", "id=s2").await;
    assert_eq!(
        (answer.status, answer.header("location")),
        (StatusCode::SEE_OTHER, "/account?saved=1")
    );
    assert_eq!(double.last_request::<RevokeSessionRequest>().id, "s2");
}

#[tokio::test]
async fn errors_stand_beside_their_fields_and_no_text_is_lost() {
    let double = Double::start().await;
    let form = "phone=123&phone_password=secret";
    let answer = submit_signed_in(&double.gateway, "/account/phone", form).await;
    assert_eq!(answer.header("location"), "/account?saved=1");
    let request = double.last_request::<UpdateUserRequest>();
    assert_eq!(request.update_mask.unwrap().paths, ["phone"]);
    let wrong = kernel::Fields::rejected("user.phone", "expected a phone number");
    double.refuse("UpdateUser", service::invalid(&wrong));
    let page = submit_signed_in(&double.gateway, "/account/phone", form).await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("href=\"#phone\"");
    page.says("value=\"123\"");
    page.does_not_say("secret");

    for (part, message) in
        [(String::new(), "Enter your name."), ("x".repeat(100), "200 characters together")]
    {
        let form = format!("given_name={part}&family_name={part}");
        submit_signed_in(&double.gateway, "/account", &form).await.says(message);
    }
    let wrong = kernel::Fields::rejected("user.display_name", "expected a name");
    double.refuse("UpdateUser", service::invalid(&wrong));
    let page = submit_signed_in(&double.gateway, "/account", "display_name=Ada&locale=de").await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("href=\"#display_name\"");
    page.says("value=\"de\" selected");

    let wrong = refusal(Code::Unauthenticated, "CREDENTIALS_INVALID", &[]);
    double.refuse("RequestEmailChange", wrong);
    let form = "new_email=new%40example.com&email_password=secret";
    let page = submit_signed_in(&double.gateway, "/account/address", form).await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("href=\"#email_password\"");
    page.says("value=\"new@example.com\"");

    let about = [("organisation", "ABC".to_owned())];
    double.refuse("EraseUser", refusal(Code::FailedPrecondition, "LAST_OWNER", &about));
    let page = submit_signed_in(&double.gateway, "/account/erase", "erase_password=x").await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("You are the last owner of ABC.");
}

#[tokio::test]
async fn the_download_of_ones_data_may_ask_for_a_second_factor_first() {
    let double = Double::start().await;
    let link = LinkedIdentity { subject: "s1".to_owned(), ..Default::default() };
    double.change_person(|person| person.factors.linked_identities = vec![link]);
    let file = submit_signed_in(&double.gateway, "/account/data", "").await;
    assert_eq!(file.header("content-disposition"), "attachment; filename=\"personal-data.json\"");
    assert_eq!(file.header("cache-control"), "no-store");
    assert_eq!(file.json()["user"]["email"], "ada@example.com");
    assert_eq!(file.json()["scim_records"][0]["user_name"], "ada");
    assert_eq!(file.json()["linked_identities"][0]["subject"], "s1");
    assert!(file.json()["truncated"].as_array().unwrap().contains(&"earlier_invitations".into()));

    let about = [("challenge", "c1".to_owned())];
    let refused = refusal(Code::FailedPrecondition, "SECOND_FACTOR_REQUIRED", &about);
    double.refuse("CheckRecentSignIn", refused);
    let answer = submit_signed_in(&double.gateway, "/account/data", "").await;
    assert_eq!(answer.header("location"), "/second-factor?next=/account%3Fdata%3D1");
    browse_signed_in(&double.gateway, "/account?data=1").await.says("within five minutes");
}

#[tokio::test]
async fn the_download_fails_rather_than_lack_the_data_of_a_service() {
    let double = Double::start().await;
    double.refuse("get_own_data", Status::unimplemented(""));
    let answer = submit_signed_in(&double.gateway, "/account/data", "").await;
    assert_eq!(answer.status, StatusCode::SERVICE_UNAVAILABLE);
}

#[tokio::test]
async fn an_erased_account_is_signed_out() {
    let double = Double::start().await;
    let page = submit_signed_in(&double.gateway, "/account/erase", "erase_password=x").await;
    page.is_page(StatusCode::OK);
    page.says("Your account is deleted");
    page.does_not_say("Sign out");
    assert!(page.header("set-cookie").starts_with("usher_session=; Max-Age=0"));
}

#[tokio::test]
async fn a_form_comes_back_filled_to_the_same_person() {
    let double = Double::start().await;
    let form = "display_name=Ada+%3CL%3E&locale=de&phone_password=secret";
    let page = submit_at_device(&double, "/account", form, "device").await;
    page.is_page(StatusCode::OK);
    page.says("You were signed out.");
    page.says("name=\"kept.display_name\" value=\"Ada &#60;L&#62;\"");
    page.says("name=\"next\" value=\"/account\"");
    page.does_not_say("secret");
    let page = submit_at_device(&double, "/account?page_token=2", form, "device").await;
    page.says("name=\"next\" value=\"/account?page_token=2\"");

    let kept = "kept.display_name=Ada+%3CL%3E&kept.locale=de";
    let signing_in = format!("next=%2Faccount&email=ada%40example.com&password=x&{kept}");
    let answer = submit_at_device(&double, "/sign-in", &signing_in, "device").await;
    let location = (StatusCode::TEMPORARY_REDIRECT, "/account");
    assert_eq!((answer.status, answer.header("location")), location);
    // Somebody else does not see what the first person has typed.
    let answer = submit_at_device(&double, "/sign-in", &signing_in, "of-another-person").await;
    assert_eq!((answer.status, answer.header("location")), (StatusCode::SEE_OTHER, "/account"));

    double.calls();
    let page = submit_signed_in(&double.gateway, "/account", &signing_in).await;
    page.is_page(StatusCode::OK);
    page.says("value=\"Ada &#60;L&#62;\"");
    assert!(!double.calls().iter().any(|call| call.starts_with("UpdateUser")));
    let invitation = "kept.email=eve%40example.com&kept.first_name=Eve&password=x";
    let page = submit_signed_in(&double.gateway, "/invite/o1", invitation).await;
    page.is_page(StatusCode::OK);
    page.says(">eve@example.com</textarea>");
    assert!(!double.calls().iter().any(|call| call.starts_with("CreateInvitation")));
}

#[tokio::test]
async fn mailed_links_change_an_address_only_by_a_button() {
    let double = Double::start().await;
    let path = "/undo-address/undo";
    let page = browse(&double.gateway, path).await;
    page.is_page(StatusCode::OK);
    page.says("\u{c4}nderung r\u{fc}ckg\u{e4}ngig machen");
    assert!(double.calls().is_empty(), "opening a link changes nothing");
    submit(&double.gateway, path, "").await.says("Ihr Konto ist sicher");
    double.calls();

    let path = "/confirm-address/email";
    let answer = browse(&double.gateway, path).await;
    let sign_in = "/sign-in?next=/confirm-address/email";
    assert_eq!((answer.status, answer.header("location")), (StatusCode::SEE_OTHER, sign_in));
    let page = browse_signed_in(&double.gateway, path).await;
    page.is_page(StatusCode::OK);
    page.says("action=\"/confirm-address/email\"");
    assert!(double.calls().is_empty(), "opening a link changes nothing");
    submit_signed_in(&double.gateway, path, "").await.is_page(StatusCode::OK);
    assert_eq!(double.calls(), ["ConfirmEmail as dean"]);

    double.refuse("ConfirmEmail", refusal(Code::AlreadyExists, "EMAIL_TAKEN", &[]));
    let page = submit_signed_in(&double.gateway, path, "").await;
    page.is_page(StatusCode::CONFLICT);
    page.says("href=\"/sign-in\"");
    double.refuse("ConfirmEmail", refusal(Code::NotFound, "LINK_INVALID", &[]));
    let page = submit_signed_in(&double.gateway, path, "").await;
    page.is_page(StatusCode::FORBIDDEN);
    page.says(sign_in);
    browse(&double.gateway, "/confirm-address/x").await.is_page(StatusCode::NOT_FOUND);
    browse(&double.gateway, "/confirm-address/c1").await.is_page(StatusCode::NOT_FOUND);
}

#[tokio::test]
async fn both_addresses_see_how_their_dispute_stands() {
    let double = Double::start().await;
    let page = browse(&double.gateway, "/undo-address/reclaimed").await;
    page.is_page(StatusCode::OK);
    page.says("<strong>ada@old.example</strong>");
    page.says("Mein Konto behalten");
    let page = browse(&double.gateway, "/undo-address/undecided").await;
    page.is_page(StatusCode::OK);
    page.says("Ein Administrator entscheidet");
    page.does_not_say("<button type=\"submit\">");
    assert!(double.calls().is_empty(), "opening a link changes nothing");

    let disputed = refusal(Code::FailedPrecondition, "EMAIL_DISPUTED", &[]);
    double.refuse("CreateSession", disputed);
    let page = submit(&double.gateway, "/sign-in", "email=ada%40example.com&password=x").await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("Read the email that we have sent you about it.");
}

#[tokio::test]
async fn a_button_removes_the_recovery_address() {
    let double = Double::start().await;
    let form = "recovery_email=&recovery_password=secret&remove=1";
    let answer = submit_signed_in(&double.gateway, "/account/recovery-address", form).await;
    assert_eq!(
        (answer.status, answer.header("location")),
        (StatusCode::SEE_OTHER, "/account?saved=1")
    );
    let request = double.last_request::<UpdateUserRequest>();
    assert_eq!(request.update_mask.unwrap().paths, ["recovery_email"]);
    assert_eq!(
        (request.user.unwrap().recovery_email, &*request.password),
        (String::new(), "secret")
    );
}

#[tokio::test]
async fn an_invitation_on_the_start_page_leads_to_its_application() {
    let double = Double::start().await;
    double.change(|invitation| invitation.acceptable = true);
    for path in ["/", "/account"] {
        let page = browse_signed_in(&double.gateway, path).await;
        page.says("action=\"/own-invitations/i1\"");
        let policy = page.header("content-security-policy");
        assert!(!policy.contains("form-action"), "{policy}");
    }
    let decide = async |decision: &str| {
        let form = format!("decision={decision}");
        let answer = submit_signed_in(&double.gateway, "/own-invitations/i1", &form).await;
        assert_eq!(answer.status, StatusCode::SEE_OTHER);
        answer.header("location").to_owned()
    };
    assert_eq!(decide("accept").await, "/");
    let redirect_url = "https://portal.example/start";
    double.link_tells(Link { redirect_url, ..Default::default() });
    assert_eq!(decide("accept").await, redirect_url);
    assert_eq!(decide("decline").await, "/");
    assert_eq!(double.calls().last().unwrap(), "DeclineInvitation i1 as dean");
}

#[tokio::test]
async fn the_earlier_session_of_a_browser_ends_at_sign_in() {
    let double = Double::start().await;
    double.invitee_is(UserStatus::Active);
    // Somebody else than the invitee is signed in.
    double.change(|invitation| invitation.invitee_id = "u2".to_owned());
    for (path, form) in [
        ("/sign-in", "email=ada%40example.com&password=secret"),
        ("/invitations/t1/accept", "password=secret"),
        ("/new-password/c1", "password=an+old+grey+mare&password_again=an+old+grey+mare"),
    ] {
        double.calls();
        let answer = submit_signed_in(&double.gateway, path, form).await;
        assert!(answer.cookie("usher_session").starts_with("r;"), "{path}");
        let ended = "RevokeCurrentSession as dean".to_owned();
        assert!(double.calls().contains(&ended), "{path}");
        let request = double.last_request::<api::identity::v1::RevokeCurrentSessionRequest>();
        assert_eq!(request.successor_refresh_token, "r");
    }
}

#[tokio::test]
async fn a_registration_leads_back_to_the_application() {
    let double = Double::start().await;
    let page = browse(&double.gateway, "/registrations/registration").await;
    page.is_page(StatusCode::OK);
    assert!(!page.header("content-security-policy").contains("form-action"));
    let answer = submit(&double.gateway, "/registrations/registration", "").await;
    let back = (StatusCode::SEE_OTHER, "https://portal.example/?registration=r1");
    assert_eq!((answer.status, answer.header("location")), back);
}

#[tokio::test]
async fn a_person_who_is_signed_in_as_somebody_else_is_told() {
    let double = Double::start().await;
    double.change(|invitation| invitation.invitee_id = "u2".to_owned());
    let page = browse_signed_in(&double.gateway, "/invitations/t1").await;
    page.says("<h1>Join ABC Holdings</h1>");
    page.says("You are signed in as <strong>ada@example.com</strong>.");
    page.says("<a href=\"/\">Stay signed in as ada@example.com</a>");
    page.says("<a class=\"button\" href=\"/invitations/t1/accept\">Continue as Ada</a>");
    let page = browse_signed_in(&double.gateway, "/invitations/t1/accept").await;
    page.says("action=\"/invitations/t1/enrol\"");
    let page = browse_signed_in(&double.gateway, "/sign-in?next=/invite").await;
    page.says("Or sign in as somebody else");
    page.says("<a class=\"button\" href=\"/invite\">Continue as ada@example.com</a>");
}

#[tokio::test]
async fn pages_continue_in_the_language_of_a_mail() {
    let double = Double::start().await;
    let answer = browse(&double.gateway, "/account?language=de-AT").await;
    assert_eq!(answer.header("location"), "/sign-in?next=/account%3Flanguage%3Dde-AT");
    let cookie = answer.header("set-cookie");
    assert!(cookie.starts_with("usher_language=de; "), "{cookie}");
    let request = Request::get("/sign-in").header("accept", "text/html").header("cookie", cookie);
    let page = send(&double.gateway, request.body(Body::empty()).unwrap()).await;
    page.says("<html lang=\"de\">");
    assert_eq!(page.header("set-cookie"), "");
}

#[tokio::test]
async fn a_person_is_told_that_the_employer_changes_a_work_address() {
    let double = Double::start().await;
    for (rpc, path, advice) in [
        ("RequestEmailChange", "/account/address", "cannot change it yourself"),
        ("ConfirmEmail", "/confirm-address/email", "Arbeitsadresse"),
    ] {
        double.refuse(rpc, refusal(Code::FailedPrecondition, "DIRECTORY_REQUIRED", &[]));
        let form = "new_email=ada%40home.example&email_password=secret";
        submit_signed_in(&double.gateway, path, form).await.says(advice);
    }
}

#[tokio::test]
async fn an_invitation_to_a_former_address_asks_for_its_link() {
    let double = Double::start().await;
    double.refuse("AcceptInvitation", refusal(Code::PermissionDenied, "INVITEE_REQUIRED", &[]));
    let page = submit_signed_in(&double.gateway, "/own-invitations/i1", "decision=accept").await;
    page.is_page(StatusCode::FORBIDDEN);
    page.says("Open the link in its email.");
}

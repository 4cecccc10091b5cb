//! The pages on which an invitee joins with a passkey instead of a password.

use api::identity::v1::{
    BeginLinkChallengeRequest, FactorChallenge, FactorGoal, FactorKind, FactorStep,
};

use super::{double::Double, *};

fn challenge(step: FactorStep, passwordless: bool) -> FactorChallenge {
    FactorChallenge {
        token: "c1".to_owned(),
        user_id: "u1".to_owned(),
        goal: FactorGoal::UseLink.into(),
        step: step.into(),
        kinds: vec![FactorKind::Passkey.into()],
        passwordless,
        ..Default::default()
    }
}

#[tokio::test]
async fn a_passkey_is_offered_beside_the_password_only_at_a_host_name() {
    let double = Double::start().await;
    browse(&double.gateway, "/invitations/t1").await.does_not_say("Join with a passkey");
    let named = gateway(&[
        ("public_url", "http://localhost:8080"),
        ("identity_url", &double.url),
        ("organisation_url", &double.url),
        ("notification_url", &double.url),
    ]);
    let request = Request::get("/invitations/t1").header("host", "localhost:8080");
    let page = send(&named, request.body(Body::empty()).unwrap()).await;
    page.says("Join with a passkey");
    page.says("Choose a password");
    assert!(page.header("content-security-policy").contains("script-src 'sha256-"));
}

#[tokio::test]
async fn the_button_leads_to_a_new_passkey_or_back_to_the_password() {
    let double = Double::start().await;
    double.challenge_is(challenge(FactorStep::SetUp, true));
    let begun = submit(&double.gateway, "/invitations/t1/passkey", "").await;
    assert!(double.last_request::<BeginLinkChallengeRequest>().passwordless);
    let page = browse(&double.gateway, begun.header("location")).await;
    page.says("Create a passkey");
    page.says("href=\"/invitations/t1/enrol?way=password\"");

    let refused = invite::refusal(tonic::Code::FailedPrecondition, "PASSKEYS_UNSUPPORTED", &[]);
    double.refuse("begin_link_challenge", refused);
    let page = submit(&double.gateway, "/invitations/t1/passkey", "").await;
    page.is_page(StatusCode::CONFLICT);
    page.says("not possible at the moment");
}

#[tokio::test]
async fn the_password_is_optional_only_after_a_passkey() {
    let double = Double::start().await;
    for (passwordless, password, enrols) in
        [(false, "", false), (true, "short", false), (true, "", true)]
    {
        double.challenge_is(challenge(FactorStep::Done, passwordless));
        let request = Request::post("/invitations/t1/enrol")
            .header("cookie", "usher_challenge=c1")
            .header(CONTENT_TYPE, "application/x-www-form-urlencoded");
        let form = format!("display_name=Ada&password={password}&password_again={password}");
        send(&double.gateway, request.body(Body::from(form)).unwrap()).await;
        assert_eq!(double.calls().iter().any(|it| it.starts_with("EnrolUser")), enrols);
    }
}

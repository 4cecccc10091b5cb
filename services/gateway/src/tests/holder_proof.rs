//! The holder's proof: an SSO sign-in has met an account in use.

use api::identity::v1::{answer_factor_challenge_request::Answer as Proof, *};
use tonic::Code;

use super::{double::Double, invite::refusal, *};

const PAGE: &str = "/second-factor";
const RETURN: &str = "/social/p1/return?state=s&code=c";
const DESTINATION: &str = "next=/invitations/t1/accept&kept.accept=1";

fn proof() -> FactorChallenge {
    FactorChallenge {
        token: "c1".to_owned(),
        goal: FactorGoal::SignIn.into(),
        step: FactorStep::Password.into(),
        proves_holder: true,
        account_email: "ann@staff.example".to_owned(),
        has_password: true,
        kinds: vec![FactorKind::Passkey.into()],
        social_provider_ids: vec!["p1".to_owned()],
        ..Default::default()
    }
}

async fn start() -> Double {
    let double = Double::with_google().await;
    double.challenge_is(proof());
    double
}

async fn answer(double: &Double, fields: &str) -> Answer {
    let request = Request::post(PAGE)
        .header("content-type", "application/x-www-form-urlencoded")
        .header("cookie", "usher_challenge=c1");
    let form = format!("{DESTINATION}&{fields}");
    send(&double.gateway, request.body(Body::from(form)).unwrap()).await
}

#[tokio::test]
async fn the_page_offers_only_the_ways_in_that_the_account_has() {
    let double = start().await;
    let ways = ["name=\"password\"", "id=\"passkey-button\"", "Continue with Google"];
    let page = browse(&double.gateway, PAGE).await;
    for text in ways.into_iter().chain(["You already have an account here", "ann@staff.example"]) {
        page.says(text);
    }
    page.does_not_say("forgotten-password");
    let social_provider_ids = vec!["p2".to_owned()];
    let kinds = Vec::new();
    double.challenge_is(FactorChallenge {
        has_password: false,
        kinds,
        social_provider_ids,
        ..proof()
    });
    let page = browse(&double.gateway, PAGE).await;
    for way in ways {
        page.does_not_say(way);
    }
    page.says("value=\"cannot-prove\"");
}

#[tokio::test]
async fn a_wrong_password_or_passkey_is_asked_for_again() {
    let double = start().await;
    for (fields, reason, sentence) in [
        ("password=x", "CREDENTIALS_INVALID", "id=\"password-error\""),
        ("passkey=x", "PASSKEY_INVALID", "href=\"#passkey-button\""),
    ] {
        double.refuse("answer_factor_challenge", refusal(Code::Unauthenticated, reason, &[]));
        let page = answer(&double, &format!("answer=password&{fields}")).await;
        assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY);
        page.says(sentence);
        page.says("You already have an account here");
    }
}

#[tokio::test]
async fn a_person_without_a_proof_learns_what_happens_next() {
    let double = start().await;
    let page = answer(&double, "answer=cannot-prove").await;
    let sent = double.last_request::<AnswerFactorChallengeRequest>().answer;
    assert_eq!(sent, Some(Proof::CannotProve(true)));
    page.says("An administrator has been asked");
    page.says("href=\"/invitations/t1/accept\"");
    assert!(double.calls().iter().all(|call| !call.starts_with("complete")));
}

#[tokio::test]
async fn a_social_sign_in_returns_to_the_challenge_with_its_destination() {
    let double = start().await;
    let begun = answer(&double, "answer=password&password=&provider=p1").await;
    assert_eq!(begun.header("location"), "https://provider.example/");
    let request = double.last_request::<BeginSocialSignInRequest>();
    assert_eq!(request.challenge_token, "c1");
    let result = SocialSignIn {
        return_state: request.return_state,
        provider_display_name: "Google".to_owned(),
        ..Default::default()
    };
    let come_back = async |result: SocialSignIn, sentence: &str| {
        double.social_sign_in_is(result);
        let page = browse(&double.gateway, RETURN).await;
        for text in [sentence, "value=\"/invitations/t1/accept\"", "name=\"kept.accept\""] {
            page.says(text);
        }
        page.does_not_say("forgotten");
        page.does_not_say("name=\"proof\"");
    };
    for (failure, sentence) in [
        (SocialFailure::UnknownIdentity, "That Google account is not connected"),
        (SocialFailure::Denied, "was cancelled"),
    ] {
        come_back(SocialSignIn { failure: failure.into(), ..result.clone() }, sentence).await;
    }
    double.challenge_is(FactorChallenge { step: FactorStep::Strong.into(), ..proof() });
    come_back(SocialSignIn { challenge_token: "c1".to_owned(), ..result }, "name=\"code\"").await;
}

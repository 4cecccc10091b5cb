//! MFA factors, and the challenges that ask for them.

use api::{
    Reason::*,
    identity::v1::{
        answer_factor_challenge_request::Answer, factor_service_client::FactorServiceClient, *,
    },
};
use axum::{Json, response::IntoResponse};
use serde::Serialize;
use serde_json::json;
use service::Peer;
use utoipa::ToSchema;

use super::{
    call::{Call, Reply},
    openapi::{Endpoint, Field, JSON, Operation},
    sessions::Tokens,
};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        Operation::post("/api/factor-challenges", 200)
            .named(
                "beginFactorChallenge",
                "Begin an MFA challenge: for step-up, a new factor or a new phone number",
            )
            .body(Field::all::<BeginFactorChallengeRequest>(&[]))
            .body_example(json!({"goal": "add_factor"}))
            .required(&["goal"])
            .answers::<FactorChallenge>()
            .refuses(&[TooManyFactors])
            .forward::<BeginFactorChallengeRequest>(),
        // The token is in the body, because it is a secret.
        Operation::post("/api/factor-challenges/read", 200)
            .named("getFactorChallenge", "Read the next step of an MFA challenge")
            .for_everybody()
            .body(Field::all::<GetFactorChallengeRequest>(&[]))
            .required(&["challenge_token"])
            .answers::<FactorChallenge>()
            .refuses(&[ChallengeInvalid])
            .forward::<GetFactorChallengeRequest>(),
        Operation::post("/api/factor-challenges/send-code", 200)
            .named("sendFactorCode", "Send the code of the next MFA step by email or SMS")
            .for_everybody()
            .body(Field::all::<SendFactorCodeRequest>(&[]))
            .required(&["challenge_token"])
            .answers::<FactorChallenge>()
            .refuses(&[ChallengeInvalid, ChallengeStepWrong, PhoneCountryNotAllowed])
            .refuses(&[TooManyAttempts])
            .forward::<SendFactorCodeRequest>(),
        Operation::post("/api/factor-challenges/answer", 200)
            .named(
                "answerFactorChallenge",
                "Answer the next MFA step with a code, a password or a phone number",
            )
            .for_everybody()
            .body(Field::some::<AnswerFactorChallengeRequest>(&["challenge_token", "display_name"]))
            .body([
                Field::text("code", "A six-digit code (TOTP, SMS or email), or a recovery code."),
                Field::text("password", "The password, for the step `password`."),
                Field::text("phone", "The number with its country code, for the step `phone`."),
            ])
            .body_example(
                json!({"challenge_token": "the token of SECOND_FACTOR_REQUIRED", "code": "123456"}),
            )
            .required(&["challenge_token"])
            .answers::<FactorChallenge>()
            .refuses(&[CodeWrong, CredentialsInvalid, ChallengeInvalid, ChallengeStepWrong])
            .refuses(&[TooManyAttempts])
            .handle(answer),
        Operation::post("/api/factor-challenges/complete", 200)
            .named(
                "completeFactorChallenge",
                "Complete an MFA challenge; a sign-in gets its tokens",
            )
            .for_everybody()
            .body(Field::some::<CompleteFactorChallengeRequest>(&["challenge_token"]))
            .required(&["challenge_token"])
            .answers_as::<CompletedFactorChallenge>(JSON)
            .refuses(&[ChallengeInvalid, ChallengeStepWrong, PasswordChangeRequired])
            .refuses(&[EmailDisputed, DirectoryRequired])
            .handle(complete),
        Operation::get("/api/me/factors", 200)
            .named("listOwnFactors", "List the caller's MFA factors and linked identities")
            .answers::<ListFactorsResponse>()
            .forward::<ListFactorsRequest>(),
        Operation::delete("/api/me/factors/{id}", 204)
            .named("removeOwnFactor", "Remove a passkey or an authenticator app (TOTP)")
            .refuses(&[FactorNotFound, SecondFactorRequired, LastFactor, LastSignInMethod])
            .forward::<RemoveFactorRequest>(),
        Operation::post("/api/me/recovery-codes", 200)
            .named("renewOwnRecoveryCodes", "Replace the caller's MFA recovery codes")
            .answers::<RenewRecoveryCodesResponse>()
            .refuses(&[FactorNotFound, SecondFactorRequired])
            .forward::<RenewRecoveryCodesRequest>(),
        Operation::get("/api/users/{id}/factors", 200)
            .named("listUserFactors", "List a user's MFA factors and linked identities")
            .answers::<ListFactorsResponse>()
            .refuses(&[PermissionMissing, UserNotFound])
            .forward::<ListFactorsRequest>(),
        Operation::post("/api/users/{id}/factor-reset", 200)
            .named(
                "requestFactorReset",
                "Request an MFA reset; it takes two administrators and 24 hours",
            )
            .answers::<FactorReset>()
            .refuses(&[PermissionMissing, UserNotFound, FactorNotFound, NoSecondAdministrator])
            .forward::<RequestFactorResetRequest>(),
        Operation::delete("/api/users/{id}/factor-reset", 204)
            .named("cancelFactorReset", "Cancel an MFA reset")
            .refuses(&[PermissionMissing, UserNotFound])
            .forward::<CancelFactorResetRequest>(),
    ]
}

/// Answers the next step. Passkeys work only on the pages.
async fn answer(mut call: Call) -> Reply {
    let mut given = |name: &str| call.has(name).then(|| call.body.text(name));
    let answers = [
        given("code").map(Answer::Code),
        given("password").map(Answer::Password),
        given("phone").map(Answer::Phone),
    ];
    call.renames.push(("answer".to_owned(), "code".to_owned()));
    let mut request = call.request::<AnswerFactorChallengeRequest>()?;
    request.get_mut().answer = answers.into_iter().flatten().next();
    let response = service(&call).answer_factor_challenge(request).await;
    call.answer(response)
}

/// Begins or steps up the session.
async fn complete(mut call: Call) -> Reply {
    let response = service(&call).complete_factor_challenge(call.request()?).await;
    let completed = call.response(response)?;
    let tokens = completed.tokens.map(|it| Tokens::of_sign_in(it, completed.device_token));
    Ok(Json(CompletedFactorChallenge { tokens }).into_response())
}

fn service(call: &Call) -> FactorServiceClient<Peer> {
    call.gateway.factors(call.auth.clone())
}

/// The end of a challenge.
#[derive(Serialize, ToSchema)]
struct CompletedFactorChallenge {
    /// The tokens of the new session. Null if the session existed: refresh it for a token with the new strength.
    tokens: Option<Tokens>,
}

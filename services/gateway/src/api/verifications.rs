//! Verifications: an application learns that a person reads the messages to an address.

use api::identity::v1::{
    CheckVerificationCodeRequest, CreateRegistrationRequest, Registration,
    SendVerificationCodeRequest, SendVerificationCodeResponse,
    verification_service_client::VerificationServiceClient,
};
use serde_json::json;
use service::Peer;

use super::{
    call::{Call, Reply},
    openapi::{Field, Operation, Routes},
};
use crate::http::clients::Gateway;

pub(super) fn routes() -> Routes<Gateway> {
    Routes::new()
        .post("/api/verification-codes", send_code, about_send_code())
        .post("/api/verification-codes/check", check_code, about_check_code())
        .post("/api/registrations", create_registration, about_create_registration())
        .get("/api/registrations/{id}", get_registration, about_get_registration())
        .tagged("verifications")
}

/// `POST /api/verification-codes`: sends a code of six digits to an email address or a phone.
async fn send_code(mut call: Call) -> Reply {
    let response = service(&call).send_verification_code(call.request()?).await;
    call.answer(response)
}

fn about_send_code() -> Operation {
    Operation::new("sendVerificationCode", "Send a verification code by email or SMS", 200)
        .idempotent()
        .body(Field::all::<SendVerificationCodeRequest>(&[]))
        .body_example(json!({"email": "ada@example.com"}))
        .answers::<SendVerificationCodeResponse>()
        .refuses(403, &["SCOPE_MISSING"])
        .refuses(404, &["APPLICATION_NOT_FOUND"])
        .refuses(409, &["PHONES_UNSUPPORTED", "PHONE_COUNTRY_NOT_ALLOWED"])
        .refuses(429, &["TOO_MANY_ATTEMPTS"])
}

/// `POST /api/verification-codes/check`: checks the code that a person has typed.
async fn check_code(mut call: Call) -> Reply {
    let response = service(&call).check_verification_code(call.request()?).await;
    call.answer(response)
}

fn about_check_code() -> Operation {
    Operation::new("checkVerificationCode", "Check a verification code; it works once", 204)
        .body(Field::all::<CheckVerificationCodeRequest>(&[]))
        .body_example(json!({"email": "ada@example.com", "code": "123456"}))
        .required(&["code"])
        .refuses(403, &["SCOPE_MISSING"])
        .refuses(400, &["CODE_WRONG"])
        .refuses(429, &["TOO_MANY_ATTEMPTS"])
}

/// `POST /api/registrations`: emails a link that confirms an address, and leads back to the application.
async fn create_registration(mut call: Call) -> Reply {
    let response = service(&call).create_registration(call.request()?).await;
    call.answer(response)
}

fn about_create_registration() -> Operation {
    Operation::new("createRegistration", "Email a link that confirms a registration with an application", 201)
        .idempotent()
        .body(Field::all::<CreateRegistrationRequest>(&[]))
        .body_example(json!({"email": "ada@example.com", "application_id": "2e8ccd2b-f83f-4fe8-b845-c54ab7808715"}))
        .required(&["email", "application_id"])
        .answers::<Registration>()
        .with_location("/api/registrations/{id}")
        .refuses(403, &["SCOPE_MISSING"])
        .refuses(404, &["APPLICATION_NOT_FOUND"])
        .refuses(409, &["REDIRECT_NOT_REGISTERED"])
        .refuses(429, &["TOO_MANY_ATTEMPTS"])
}

/// `GET /api/registrations/{id}`: says whether the person has confirmed a registration of the caller.
async fn get_registration(mut call: Call) -> Reply {
    let response = service(&call).get_registration(call.request()?).await;
    call.answer(response)
}

fn about_get_registration() -> Operation {
    Operation::new("getRegistration", "Read a registration", 200)
        .answers::<Registration>()
        .refuses(403, &["SCOPE_MISSING"])
        .refuses(404, &["REGISTRATION_NOT_FOUND"])
}

fn service(call: &Call) -> VerificationServiceClient<Peer> {
    call.gateway.verifications(call.auth.clone())
}

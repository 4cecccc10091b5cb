//! Verifications: an application learns that a person reads the messages to an address.

use api::{Reason::*, identity::v1::*};
use serde_json::json;

use super::openapi::{Endpoint, Field, Operation};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        Operation::post("/api/verification-codes", 200)
            .named("sendVerificationCode", "Send a verification code by email or SMS")
            .idempotent()
            .body(Field::all::<SendVerificationCodeRequest>(&[]))
            .body_example(json!({"email": "ada@example.com"}))
            .answers::<SendVerificationCodeResponse>()
            .refuses(&[ScopeMissing, ApplicationNotFound, PhonesUnsupported])
            .refuses(&[PhoneCountryNotAllowed, TooManyAttempts])
            .forward::<SendVerificationCodeRequest>(),
        Operation::post("/api/verification-codes/check", 204)
            .named("checkVerificationCode", "Check a verification code; it works once")
            .body(Field::all::<CheckVerificationCodeRequest>(&[]))
            .body_example(json!({"email": "ada@example.com", "code": "123456"}))
            .required(&["code"])
            .refuses(&[ScopeMissing, CodeWrong, TooManyAttempts])
            .forward::<CheckVerificationCodeRequest>(),
        Operation::post("/api/registrations", 201)
            .named(
                "createRegistration",
                "Email a link that confirms a registration with an application",
            )
            .idempotent()
            .body(Field::all::<CreateRegistrationRequest>(&[]))
            .body_example(json!({
                "email": "ada@example.com",
                "application_id": "2e8ccd2b-f83f-4fe8-b845-c54ab7808715"
            }))
            .required(&["email", "application_id"])
            .answers::<Registration>()
            .with_location("/api/registrations/{id}")
            .refuses(&[ScopeMissing, ApplicationNotFound, RedirectNotRegistered, TooManyAttempts])
            .forward::<CreateRegistrationRequest>(),
        Operation::get("/api/registrations/{id}", 200)
            .named("getRegistration", "Read a registration")
            .answers::<Registration>()
            .refuses(&[ScopeMissing, RegistrationNotFound])
            .forward::<GetRegistrationRequest>(),
    ]
}

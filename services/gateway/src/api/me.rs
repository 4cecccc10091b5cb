//! The signed-in user: the account, the password and the sessions.

use api::{Reason::*, identity::v1::*};
use serde_json::json;

use super::openapi::{Endpoint, Field, Operation};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        Operation::get("/api/me", 200)
            .named("getOwnUser", "Read the caller's account")
            .answers::<User>()
            .with_etag()
            .forward::<GetCurrentUserRequest>(),
        Operation::patch("/api/me", 200)
            .named("updateOwnUser", "Change the caller's account")
            .conditional()
            .body(super::users::changeable())
            .body_example(json!({"display_name": "Ada Lovelace", "locale": "en-GB"}))
            .answers::<User>()
            .with_etag()
            .refuses(&[CredentialsInvalid, PermissionMissing, SecondFactorRequired])
            .refuses(&[TooManyAttempts])
            .forward::<UpdateUserRequest>(),
        Operation::post("/api/me/password", 204)
            .named(
                "changeOwnPassword",
                "Change or add the caller's password, and revoke their other sessions",
            )
            .body(Field::all::<ChangePasswordRequest>(&[]))
            .required(&["new_password"])
            .refuses(&[CredentialsInvalid, SecondFactorRequired, TooManyAttempts])
            .forward::<ChangePasswordRequest>(),
        Operation::post("/api/me/email", 204)
            .named("changeOwnEmail", "Change the caller's email address; the new one gets a link")
            .body(Field::all::<RequestEmailChangeRequest>(&[]))
            .required(&["email"])
            .refuses(&[CredentialsInvalid, SecondFactorRequired, ProvisionedByDirectory])
            .refuses(&[DirectoryRequired, TooManyAttempts])
            .forward::<RequestEmailChangeRequest>(),
        Operation::post("/api/me/erase", 204)
            .named("eraseOwnUser", "Delete the caller's account permanently")
            .body(Field::all::<EraseUserRequest>(&["id"]))
            .refuses(&[CredentialsInvalid, LastOwner, PlatformOwner, SecondFactorRequired])
            .refuses(&[ProvisionedByDirectory, TooManyAttempts])
            .forward::<EraseUserRequest>(),
        // The password needs a body, which `DELETE` does not have.
        Operation::post("/api/me/linked-identities/{id}/remove", 204)
            .named("removeOwnLinkedIdentity", "Disconnect the caller from a social provider")
            .body(Field::some::<RemoveLinkedIdentityRequest>(&["password"]))
            .refuses(&[CredentialsInvalid, LinkedIdentityNotFound, SecondFactorRequired])
            .refuses(&[LastSignInMethod, TooManyAttempts])
            .forward::<RemoveLinkedIdentityRequest>(),
        Operation::get("/api/me/sign-ins", 200)
            .named("listOwnSignIns", "List the caller's sign-ins")
            .query(Field::all::<ListSignInsRequest>(&["user_id"]))
            .answers::<ListSignInsResponse>()
            .forward::<ListSignInsRequest>(),
        Operation::get("/api/me/sessions", 200)
            .named("listOwnSessions", "List the caller's sessions")
            .query(Field::all::<ListSessionsRequest>(&[]))
            .answers::<ListSessionsResponse>()
            .forward::<ListSessionsRequest>(),
        Operation::delete("/api/me/sessions", 204)
            .named("endOtherOwnSessions", "Revoke the caller's other sessions")
            .forward::<RevokeOtherSessionsRequest>(),
        Operation::delete("/api/me/sessions/{id}", 204)
            .named("endOwnSession", "Revoke one of the caller's sessions")
            .refuses(&[SessionNotFound])
            .forward::<RevokeSessionRequest>(),
    ]
}

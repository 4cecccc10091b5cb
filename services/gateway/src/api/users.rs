//! Users: the accounts of people. Managing those of others needs the permission `users.manage` at the
//! platform.

use api::{Reason::*, identity::v1::*};
use serde_json::json;

use super::{
    call::{Call, Reply},
    openapi::{Endpoint, Field, Operation},
};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        Operation::get("/api/users", 200)
            .named("listUsers", "List accounts")
            .query(Field::all::<ListUsersRequest>(&[]))
            .answers::<ListUsersResponse>()
            .refuses(&[PermissionMissing])
            .forward::<ListUsersRequest>(),
        Operation::get("/api/users/{id}", 200)
            .named("getUser", "Read an account")
            .answers::<User>()
            .with_etag()
            .refuses(&[PermissionMissing, UserNotFound])
            .forward::<GetUserRequest>(),
        Operation::patch("/api/users/{id}", 200)
            .named("updateUser", "Change, suspend or resume an account")
            .conditional()
            .body(changeable())
            .body([
                Field::one_of(
                    "status",
                    &STATUSES,
                    "Suspends or resumes the account; send no other field with it.",
                ),
                Field::text(
                    "email",
                    "The email address that wins a disputed change (`email_dispute`); \
                     send no other field with it.",
                ),
            ])
            .body_example(json!({"display_name": "Ada Lovelace", "locale": "en-GB"}))
            .answers::<User>()
            .with_etag()
            .refuses(&[CredentialsInvalid, PermissionMissing, UserNotFound, PhoneConfirmed])
            .refuses(&[SecondFactorRequired, DirectoryRequired, PlatformOwner, UserNotEnrolled])
            .refuses(&[EmailTaken, DeactivatedByDirectory, ConflictNotResolved, TooManyAttempts])
            .handle(update),
        Operation::delete("/api/users/{id}", 204)
            .named("eraseUser", "Delete an account permanently")
            .refuses(&[PermissionMissing, UserNotFound, LastOwner, PlatformOwner])
            .forward::<EraseUserRequest>(),
        Operation::delete("/api/users/{id}/sessions", 204)
            .named("endUserSessions", "Revoke all sessions of a user")
            .refuses(&[PermissionMissing, UserNotFound])
            .forward::<RevokeUserSessionsRequest>(),
        Operation::get("/api/users/{id}/sign-ins", 200)
            .named("listUserSignIns", "List the sign-ins of a user")
            .query(Field::all::<ListSignInsRequest>(&["user_id"]))
            .answers::<ListSignInsResponse>()
            .refuses(&[PermissionMissing])
            .forward::<ListSignInsRequest>(),
        Operation::get("/api/users/{id}/sign-in-status", 200)
            .named("getSignInStatus", "Read what keeps a user from signing in")
            .answers::<SignInStatus>()
            .refuses(&[PermissionMissing, UserNotFound])
            .forward::<GetSignInStatusRequest>(),
        Operation::post("/api/users/{id}/unlock", 204)
            .named("unlockUser", "Lift the lockouts of an account")
            .refuses(&[PermissionMissing, UserNotFound, TooManyAttempts])
            .forward::<UnlockUserRequest>(),
        Operation::post("/api/users/{id}/password-reset", 204)
            .named("sendPasswordReset", "Email a password reset link to a user")
            .idempotent()
            .refuses(&[PermissionMissing, UserNotFound, UserNotEnrolled, UserSuspended])
            .refuses(&[EmailDisputed, DirectoryRequired, ConflictNotResolved, TooManyAttempts])
            .forward::<SendPasswordResetRequest>(),
        Operation::post("/api/users/erase-invitee", 204)
            .named("eraseInvitee", "Erase a person who was only invited")
            .body(Field::all::<EraseInviteeRequest>(&[]))
            .refuses(&[PermissionMissing, LastOwner])
            .forward::<EraseInviteeRequest>(),
        Operation::post("/api/users/dispose-unused", 200)
            .named("disposeUnusedUsers", "Remove the accounts that were never used")
            .body(Field::all::<DisposeUnusedUsersRequest>(&[]))
            .answers::<DisposeUnusedUsersResponse>()
            .refuses(&[PermissionMissing])
            .forward::<DisposeUnusedUsersRequest>(),
    ]
}

/// The statuses that can be set, each with true if it suspends the account.
const STATUSES: [(&str, bool); 2] = [("active", false), ("suspended", true)];

/// Changes, suspends or resumes an account.
///
/// `{"status": "suspended" | "active"}` cannot be combined with other fields. Nor can `email`, which decides a
/// dispute between two addresses. Neither takes a version; the other changes do.
async fn update(mut call: Call) -> Reply {
    if call.has("email") {
        call.require_alone("email");
        let email = call.body.text("email");
        let request = call.request()?.map(|it| DecideEmailDisputeRequest { email, ..it });
        let mut users = call.gateway.users(call.auth.clone());
        return call.answer(users.decide_email_dispute(request).await);
    }
    match call.has("status").then(|| call.choice("status", &STATUSES)).transpose()? {
        Some(true) => call.forward::<SuspendUserRequest>().await,
        Some(false) => call.forward::<ResumeUserRequest>().await,
        None => call.forward::<UpdateUserRequest>().await,
    }
}

/// Returns the fields of a body that changes an account.
pub(super) fn changeable() -> Vec<Field> {
    let others = Field::all::<UpdateUserRequest>(&["user", "etag"]);
    [Field::some::<User>(&User::CHANGEABLE), others, vec![Field::etag()]].concat()
}

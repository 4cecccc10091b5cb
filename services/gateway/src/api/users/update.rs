use api::identity::v1::{
    DecideEmailDisputeRequest, ResumeUserRequest, SuspendUserRequest, UpdateUserRequest,
    User as ApiUser,
};
use axum::{Json, extract::State};
use prost_types::FieldMask;
use serde_json::json;

use super::User;
use crate::{
    api::openapi::{Field, Operation},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{ChangeHeaders, Id, Object, ensure_valid},
        problem::Problem,
    },
};

/// The statuses that can be set, each with true if it suspends the account.
const STATUSES: [(&str, bool); 2] = [("active", false), ("suspended", true)];

/// `PATCH /api/users/{id}` → 200: changes, suspends or resumes an account.
///
/// `{"status": "suspended" | "active"}` cannot be combined with other fields. Nor can `email`, which decides a dispute
/// between two addresses.
pub(super) async fn update(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
    mut headers: ChangeHeaders,
    mut body: Object,
) -> Result<Json<User>, Problem> {
    if !body.present(&["email"]).is_empty() {
        return decide(&gateway, bearer, id, headers, body).await;
    }
    if body.present(&["status"]).is_empty() {
        return change(&gateway, bearer, id, headers, body).await;
    }
    headers.reject_if_match();
    body.require_alone("status");
    let suspended = body.one_of("status", &STATUSES);
    ensure_valid([headers.fields, body.finish()])?;
    let mut users = gateway.users(bearer.into());
    let user = match suspended {
        true => users.suspend_user(SuspendUserRequest { id }).await?.into_inner().user,
        false => users.resume_user(ResumeUserRequest { id }).await?.into_inner().user,
    };
    Ok(Json(user.ok_or_else(Problem::internal)?.into()))
}

/// Gives an account to one of the two addresses that want it.
async fn decide(
    gateway: &Gateway,
    bearer: Bearer,
    id: String,
    mut headers: ChangeHeaders,
    mut body: Object,
) -> Result<Json<User>, Problem> {
    headers.reject_if_match();
    body.require_alone("email");
    let email = body.text("email");
    ensure_valid([headers.fields, body.finish()])?;
    let request = DecideEmailDisputeRequest { id, email };
    let answer = gateway.users(bearer.into()).decide_email_dispute(request).await?;
    Ok(Json(answer.into_inner().user.ok_or_else(Problem::internal)?.into()))
}

/// `PATCH /api/me` → 200: changes the own account.
pub(crate) async fn update_own(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    headers: ChangeHeaders,
    body: Object,
) -> Result<Json<User>, Problem> {
    change(&gateway, bearer, String::new(), headers, body).await
}

/// Changes the fields of an account that the body has. Without an `id`, it is the caller's own.
async fn change(
    gateway: &Gateway,
    bearer: Bearer,
    id: String,
    mut headers: ChangeHeaders,
    mut body: Object,
) -> Result<Json<User>, Problem> {
    headers.reject_if_match();
    let paths = body.changes(&[
        "display_name",
        "locale",
        "phone",
        "recovery_email",
        "must_change_password",
    ]);
    let user = ApiUser {
        id,
        display_name: body.text("display_name"),
        locale: body.text("locale"),
        phone: body.text("phone"),
        recovery_email: body.text("recovery_email"),
        must_change_password: body.flag("must_change_password"),
        ..ApiUser::default()
    };
    let password = body.text("password");
    ensure_valid([headers.fields, body.finish()])?;
    let update_mask = Some(FieldMask { paths });
    let request = UpdateUserRequest { user: Some(user), update_mask, password };
    let answer = gateway.users(bearer.into()).update_user(request).await;
    let answer = answer.map_err(|status| Problem::from(status).renaming("user.", ""))?;
    Ok(Json(answer.into_inner().user.ok_or_else(Problem::internal)?.into()))
}

/// The fields of an account that can be changed.
fn fields() -> [Field; 6] {
    [
        Field::text("display_name", "The name that other people see."),
        Field::text("locale", "The language of mails about the account (BCP 47)."),
        Field::text("phone", "The phone number with its country code; empty to remove it."),
        Field::text("recovery_email", "Only the empty text, which removes the address."),
        Field::flag("must_change_password", "True to ask for a new password. Only managers may."),
        Field::text(
            "password",
            "The own password, needed to change the own phone number or to remove the own recovery address.",
        ),
    ]
}

pub(crate) fn about_own() -> Operation {
    Operation::new("Change the own account", 200)
        .body(fields())
        .body_example(json!({"display_name": "Ada Lovelace", "locale": "en-GB"}))
        .answers::<User>()
        .refuses(401, &["CREDENTIALS_INVALID"])
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(429, &["TOO_MANY_ATTEMPTS"])
}

pub(super) fn about() -> Operation {
    Operation::new("Change, suspend or resume an account", 200)
        .body(fields().into_iter().chain([
            Field::one_of(
                "status",
                &STATUSES,
                "Suspends or resumes the account; send no other field with it.",
            ),
            Field::text(
                "email",
                "The address that gets the account, if two want it (`email_dispute`); send no other field with it.",
            ),
        ]))
        .body_example(json!({"display_name": "Ada Lovelace", "locale": "en-GB"}))
        .answers::<User>()
        .refuses(401, &["CREDENTIALS_INVALID"])
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["USER_NOT_FOUND"])
        .refuses(409, &["PLATFORM_OWNER", "USER_NOT_ENROLLED", "EMAIL_TAKEN"])
        .refuses(429, &["TOO_MANY_ATTEMPTS"])
}

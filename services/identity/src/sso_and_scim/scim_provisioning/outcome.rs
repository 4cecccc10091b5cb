//! The replies to SCIM requests, and their refusals.

use db::DbErr;
use kernel::Uuid;
use serde_json::Value;
use tonic::{Code, Status};

use crate::error::Error;

pub(super) const UNAUTHENTICATED: scim::Error =
    scim::Error::new(401, "The bearer token is missing or not valid.");

/// The `Retry-After` of a 503.
const RETRY_AFTER_SECONDS: i32 = 60;

/// The response to a SCIM request.
#[derive(Default)]
pub(super) struct Reply {
    pub status: u16,
    pub body: Option<Value>,
    /// The resource that the request has created.
    pub created: Option<Uuid>,
    /// For the request log: the account that holds the user.
    pub account: Option<Uuid>,
    /// For the request log: the reason of a refusal, or a note on the effect.
    pub detail: &'static str,
    /// For the request log: see [`Refusal::conflict`].
    pub conflict: Option<Uuid>,
    /// For the request log: see [`Refusal::name`].
    pub name: String,
    pub retry_after_seconds: i32,
}

impl Reply {
    pub(super) fn ok(body: Value) -> Self {
        Self { status: 200, body: Some(body), ..Self::default() }
    }

    pub(super) fn created(id: Uuid, body: Value) -> Self {
        Self { status: 201, created: Some(id), ..Self::ok(body) }
    }

    pub(super) fn no_content() -> Self {
        Self { status: 204, ..Self::default() }
    }

    pub(super) fn refused(error: scim::Error) -> Self {
        let retry_after_seconds = if error.status == 503 { RETRY_AFTER_SECONDS } else { 0 };
        let reply = Self::ok(error.body());
        Self { status: error.status, detail: error.detail, retry_after_seconds, ..reply }
    }

    pub(super) fn with_account(self, account: Uuid) -> Self {
        Self { account: Some(account), ..self }
    }

    pub(super) fn with_detail(self, detail: &'static str) -> Self {
        Self { detail, ..self }
    }
}

impl From<Refusal> for Reply {
    fn from(refusal: Refusal) -> Self {
        Self { conflict: refusal.conflict, name: refusal.name, ..Self::refused(refusal.error) }
    }
}

/// A SCIM error, into which the errors of this service convert.
pub(super) struct Refusal {
    pub error: scim::Error,
    /// The existing account or group that is the reason. It may be outside the directory, so the client is not told.
    pub conflict: Option<Uuid>,
    /// The name of the user or group that was not created.
    pub name: String,
}

impl Refusal {
    pub(super) fn because_of(conflict: Uuid, error: scim::Error) -> Self {
        Self { conflict: Some(conflict), ..error.into() }
    }

    pub(super) fn about(self, name: &str) -> Self {
        Self { name: name.to_owned(), ..self }
    }
}

impl From<scim::Error> for Refusal {
    fn from(error: scim::Error) -> Self {
        Self { error, conflict: None, name: String::new() }
    }
}

impl From<Error> for Refusal {
    fn from(error: Error) -> Self {
        if matches!(error, Error::EmailTaken) {
            return scim::Error::uniqueness("Another account has this email address.").into();
        }
        // The conversion logs the cause.
        Self::from(match Status::from(error).code() {
            Code::Unavailable => scim::Error::new(503, "Usher is unavailable. Try again later."),
            _ => scim::Error::new(500, "Usher has failed. Its log has the cause."),
        })
    }
}

impl From<DbErr> for Refusal {
    fn from(error: DbErr) -> Self {
        if db::is_unique_violation(&error) {
            let detail = "Another user has this userName or email address.";
            return scim::Error::uniqueness(detail).into();
        }
        Error::Database(error).into()
    }
}

//! Users: the accounts of people. Managing those of others needs the permission `users.manage` at the
//! platform.

mod dispose_unused;
mod erase;
mod get;
mod list;
mod sign_out;
pub(crate) mod update;

use api::identity::v1::{self as identity, UserStatus};
use serde::Serialize;
use utoipa::ToSchema;

use super::openapi::{Routes, words};
use crate::http::{
    clients::Gateway,
    input::word_of,
    timestamp::{Stamp, stamp_of},
};

pub(crate) fn routes() -> Routes<Gateway> {
    Routes::new()
        .get("/api/users", list::list, list::about())
        .get("/api/users/{id}", get::get, get::about())
        .patch("/api/users/{id}", update::update, update::about())
        .delete("/api/users/{id}", erase::erase, erase::about())
        .delete("/api/users/{id}/sessions", sign_out::sign_out, sign_out::about())
        .post("/api/users/dispose-unused", dispose_unused::dispose, dispose_unused::about())
        .tagged("users")
}

/// The account of a person.
#[derive(Serialize, ToSchema)]
pub(crate) struct User {
    id: String,
    email: String,
    display_name: String,
    #[schema(schema_with = statuses)]
    status: &'static str,
    created_at: Option<Stamp>,
    updated_at: Option<Stamp>,
    /// The language of mails about the account (BCP 47).
    locale: String,
    /// The phone number in the form of E.164. May be empty.
    phone: String,
    /// A second mail address, which also gets the link for a forgotten password. May be empty.
    recovery_email: String,
    /// True if the person must choose a new password before they can sign in.
    must_change_password: bool,
    /// True for the owner of the platform. Nobody can suspend or erase this account.
    is_platform_owner: bool,
    /// Set if an earlier address wants the account back. Until that is settled, nobody can sign in.
    email_dispute: Option<EmailDispute>,
}

/// Two mail addresses want the same account.
#[derive(Serialize, ToSchema)]
struct EmailDispute {
    /// The earlier address.
    former_email: String,
    /// The time at which the account gets the earlier address. Null if the present one has objected: then an
    /// administrator must decide.
    ends_at: Option<Stamp>,
}

impl From<identity::User> for User {
    fn from(user: identity::User) -> Self {
        let status = word_of(user.status(), &STATUSES);
        let identity::User {
            id,
            email,
            display_name,
            status: _,
            created_at,
            updated_at,
            locale,
            phone,
            recovery_email,
            must_change_password,
            is_platform_owner,
            email_dispute,
        } = user;
        let (created_at, updated_at) = (stamp_of(created_at), stamp_of(updated_at));
        Self {
            id,
            email,
            display_name,
            status,
            created_at,
            updated_at,
            locale,
            phone,
            recovery_email,
            must_change_password,
            is_platform_owner,
            email_dispute: email_dispute.map(|it| EmailDispute {
                former_email: it.former_email,
                ends_at: stamp_of(it.ends_at),
            }),
        }
    }
}

const STATUSES: [(&str, UserStatus); 4] = [
    ("invited", UserStatus::Invited),
    ("active", UserStatus::Active),
    ("suspended", UserStatus::Suspended),
    ("disposed", UserStatus::Disposed),
];

fn statuses() -> utoipa::openapi::Object {
    words(&STATUSES)
}

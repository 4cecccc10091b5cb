//! Service accounts: callers that are not people. Only the platform owner manages them.

mod create;
mod delete;
mod get;
mod issue_token;
mod list;
mod rotate_secret;
mod update;

use api::identity::v1 as identity;
use serde::Serialize;
use utoipa::ToSchema;

use super::openapi::Routes;
use crate::http::{
    clients::Gateway,
    timestamp::{Stamp, stamp_of},
};

pub(crate) fn routes() -> Routes<Gateway> {
    Routes::new()
        .get("/api/service-accounts", list::list, list::about())
        .post("/api/service-accounts", create::create, create::about())
        .get("/api/service-accounts/{id}", get::get, get::about())
        .patch("/api/service-accounts/{id}", update::update, update::about())
        .delete("/api/service-accounts/{id}", delete::delete, delete::about())
        .post("/api/service-accounts/{id}/secret", rotate_secret::rotate, rotate_secret::about())
        .post("/api/service-accounts/token", issue_token::issue, issue_token::about())
        .tagged("service accounts")
}

/// A caller that is not a person.
#[derive(Serialize, ToSchema)]
pub(crate) struct ServiceAccount {
    id: String,
    name: String,
    /// Rights that hold on the whole platform.
    scopes: Vec<String>,
    /// The organisation that the account was made for; empty for the platform.
    organisation_id: String,
    disabled: bool,
    created_at: Option<Stamp>,
    /// The time until which the earlier secret is valid, too.
    earlier_secret_expires_at: Option<Stamp>,
    /// True for the accounts of Usher's own services. They come from the settings.
    built_in: bool,
}

/// A service account with its new secret, which is shown only this once.
#[derive(Serialize, ToSchema)]
struct NewSecret {
    #[serde(flatten)]
    account: ServiceAccount,
    secret: String,
}

impl From<identity::ServiceAccount> for ServiceAccount {
    fn from(account: identity::ServiceAccount) -> Self {
        let identity::ServiceAccount {
            id,
            name,
            scopes,
            created_at,
            organisation_id,
            disabled,
            earlier_secret_expires_at,
            built_in,
        } = account;
        Self {
            id,
            name,
            scopes,
            organisation_id,
            disabled,
            created_at: stamp_of(created_at),
            earlier_secret_expires_at: stamp_of(earlier_secret_expires_at),
            built_in,
        }
    }
}

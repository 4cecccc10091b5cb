//! The REST endpoints, and their OpenAPI document.
//!
//! Each resource has one file. There, each endpoint is a short handler and its [`openapi::Operation`].
//!
//! | Module | Content |
//! |---|---|
//! | `call`, `request`, `answer` | from a call to the request of its RPC, and from the response to the answer |
//! | `openapi` | routes with their operations, and the document |
//!
//! [`api::descriptors`] turns messages into JSON, so a new field appears in REST and in its document by itself.

mod access_requests;
mod answer;
mod applications;
mod audit;
mod bounce_webhook;
mod call;
mod changes;
mod directories;
mod factors;
mod invitation_imports;
mod invitations;
mod keys;
mod mail_sender;
mod mail_templates;
mod me;
mod members;
mod onboarding;
pub(crate) mod openapi;
mod organisations;
mod permissions;
pub(crate) mod personal_data;
mod provisioning;
mod request;
mod roles;
mod service_accounts;
mod sessions;
mod users;
mod verifications;

use crate::http::clients::Gateway;
use openapi::Routes;

pub(crate) fn routes() -> Routes<Gateway> {
    Routes::new()
        .merge(sessions::routes())
        .merge(me::routes())
        .merge(personal_data::routes())
        .merge(users::routes())
        .merge(factors::routes())
        .merge(directories::routes())
        .merge(provisioning::routes())
        .merge(verifications::routes())
        .merge(service_accounts::routes())
        .merge(organisations::routes())
        .merge(onboarding::routes())
        .merge(members::routes())
        .merge(roles::routes())
        .merge(permissions::routes())
        .merge(invitations::routes())
        .merge(invitation_imports::routes())
        .merge(access_requests::routes())
        .merge(applications::routes())
        .merge(audit::routes())
        .merge(changes::routes())
        .merge(mail_templates::routes())
        .merge(mail_sender::routes())
        .merge(keys::routes())
        .map(|router| router.merge(bounce_webhook::routes()))
}

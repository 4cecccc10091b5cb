//! The REST endpoints, and their OpenAPI document.
//!
//! Each resource has one file. There, each endpoint is one entry: an [`openapi::Operation`] that ends with the request
//! of its RPC, or with a handler if it does more than forward. The proto documents what the RPC does.
//!
//! | Module | Content |
//! |---|---|
//! | `call`, `request`, `answer` | from a call to the request of its RPC, and from the response to the answer |
//! | `openapi` | routes with their operations, and the document |
//!
//! [`api::descriptors`] turns messages into JSON, so a new field appears in REST and in its document by itself.

mod access_requests;
mod access_reviews;
mod answer;
mod api_credentials;
mod applications;
mod audit;
mod bounce_webhook;
mod call;
mod changes;
mod directories;
mod factors;
mod invitation_imports;
mod invitations;
mod join_links;
mod keys;
mod mail_sender;
mod mail_templates;
mod me;
mod members;
mod onboarding;
pub(crate) mod openapi;
mod organisations;
mod permissions;
mod personal_data;
mod provisioning;
mod request;
mod roles;
mod service_accounts;
mod sessions;
mod social_providers;
mod users;
mod verifications;

use gateway_web::http::clients::Gateway;

use openapi::Routes;

pub(crate) fn routes() -> Routes<Gateway> {
    Routes::new()
        .add("sessions", sessions::endpoints())
        .add("sessions", me::endpoints())
        .add("sessions", personal_data::endpoints())
        .add("users", users::endpoints())
        .add("sessions", factors::endpoints())
        .add("directories", directories::endpoints())
        .add("directories", social_providers::endpoints())
        .add("provisioning", provisioning::endpoints())
        .add("verifications", verifications::endpoints())
        .add("service accounts", service_accounts::endpoints())
        .add("credentials", api_credentials::endpoints())
        .add("organisations", organisations::endpoints())
        .add("onboarding", onboarding::endpoints())
        .add("members", members::endpoints())
        .add("roles", roles::endpoints())
        .add("permissions", permissions::endpoints())
        .add("invitations", invitations::endpoints())
        .add("invitations", invitation_imports::endpoints())
        .add("join links", join_links::endpoints())
        .add("access requests", access_requests::endpoints())
        .add("access reviews", access_reviews::endpoints())
        .add("applications", applications::endpoints())
        .add("history", audit::endpoints())
        .add("changes", changes::endpoints())
        .add("mail templates", mail_templates::endpoints())
        .add("mail sender", mail_sender::endpoints())
        .add("sessions", keys::endpoints())
        .map(|router| router.merge(bounce_webhook::routes()))
}

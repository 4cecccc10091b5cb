//! The pages of the platform itself, for its owner and its staff.
//!
//! Its members, invitations, requests and audit log are shown by the pages of an organisation, because the
//! platform is the one with the nil UUID. A root manages its own directories on the same pages as the platform.

mod conflict;
mod conflicts;
pub(crate) mod deliveries;
mod delivery;
mod directories;
pub(crate) mod directory;
mod joining;
mod mapping;
mod organisation_field;
mod programs;
mod provisioned;
pub(crate) mod provisioning;
mod service_account;
mod service_accounts;
mod social_provider;
mod social_providers;
mod status;
mod suppressions;
mod user;
mod users;
mod vouching;

use axum::{
    Router,
    extract::State,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    SignedIn,
    http::{
        clients::Gateway,
        problem::Problem,
        routing::{get, get_post},
    },
};
use kernel::Uuid;
use service::Auth;

use crate::tabs::Tabs;

pub(crate) fn routes() -> Router<Gateway> {
    Router::new()
        .route("/platform", get(open))
        .route("/platform/status", get_post(status::show, status::dead_letters::decide))
        .route("/platform/users", get_post(users::list, users::change))
        .route("/platform/users.csv", get(users::export))
        .route("/platform/users/{id}", get_post(user::show, user::change))
        .route("/platform/service-accounts", get(service_accounts::list))
        .route(
            "/platform/service-accounts/new",
            get_post(service_accounts::create::show, service_accounts::create::create),
        )
        .route(
            "/platform/service-accounts/{id}",
            get_post(service_account::show, service_account::change),
        )
        .route("/platform/directories", get_post(directories::list, directories::release))
        .route("/platform/directories/{id}", get_post(directory::show, directory::change))
        .route(
            "/platform/directories/{id}/saml",
            get_post(directory::metadata::show, directory::metadata::save),
        )
        .route("/platform/directories/{id}/conflicts", get(conflicts::list))
        .route(
            "/platform/directories/{id}/conflicts/{conflict_id}",
            get_post(conflict::show, conflict::resolve),
        )
        .route("/platform/directories/{id}/joining", get_post(joining::show, joining::change))
        .route("/platform/directories/{id}/vouching", get_post(vouching::show, vouching::vouch))
        .route(
            "/platform/directories/{id}/provisioning",
            get_post(provisioning::show, provisioning::change),
        )
        .route(
            "/platform/directories/{id}/mappings/{mapping_id}",
            get_post(mapping::show, mapping::change),
        )
        .route("/platform/social-providers", get(social_providers::list))
        .route(
            "/platform/social-providers/{id}",
            get_post(social_provider::show, social_provider::change),
        )
        .route("/platform/deliveries", get_post(deliveries::list, deliveries::resend))
        .route("/platform/deliveries.csv", get(deliveries::export))
        .route("/platform/deliveries/{id}", get_post(delivery::show, delivery::resend))
        .route("/platform/suppressions", get_post(suppressions::list, suppressions::remove))
        .route(
            "/platform/suppressions/new",
            get_post(suppressions::create::show, suppressions::create::create),
        )
}

/// `GET /platform`: leads to the first tab that the person may use (303).
async fn open(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
) -> Result<Response, Problem> {
    let tabs = tabs(&gateway, &person, "").await?;
    let first = tabs.visible().next().map(|tab| tabs.href(tab));
    Ok(Redirect::to(first.as_deref().unwrap_or("/")).into_response())
}

/// Reads the tabs of a page. For everybody but the staff, the page does not exist.
async fn tabs(gateway: &Gateway, person: &Auth, tab: &'static str) -> Result<Tabs, Problem> {
    Ok(Tabs::read(gateway, person, &Uuid::nil().to_string(), tab).await?)
}

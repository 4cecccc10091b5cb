//! The pages of one organisation, or of the platform. People see only the tabs and buttons that they may use.

mod applications;
pub(super) mod audit_log;
mod below;
mod import;
mod invitation;
pub(super) mod invitations;
mod invite;
mod member;
pub(super) mod members;
mod overview;
mod own;
mod propose_name;
mod requests;
mod settings;
mod sources;
mod typos;

use axum::{Router, routing::get};

use crate::http::clients::Gateway;

pub(super) fn routes() -> Router<Gateway> {
    Router::new()
        .route("/organisations/{id}", get(overview::open).post(members::change::change))
        .route("/organisations/{id}/members", get(members::list).post(members::change::change))
        .route("/organisations/{id}/members.csv", get(members::export::export))
        .route("/organisations/{id}/members/{user_id}", get(member::show).post(member::change))
        .route(
            "/organisations/{id}/members/{user_id}/name",
            get(propose_name::show).post(propose_name::propose),
        )
        .route("/organisations/{id}/organisations", get(below::list).post(below::create))
        // The path of the same page in earlier releases.
        .route("/organisations/{id}/settings/organisations", get(below::list).post(below::create))
        .route("/invite/{organisation_id}", get(invite::show).post(invite::create))
        .route("/organisations/{id}/invitations", get(invitations::list).post(invitations::change))
        .route("/organisations/{id}/invitations.csv", get(invitations::export::export))
        .route(
            "/organisations/{id}/invitations/{invitation_id}",
            get(invitation::show).post(invitation::change),
        )
        .route(
            "/organisations/{id}/invitations/{invitation_id}/change",
            get(invitation::edit::show).post(invitation::edit::save),
        )
        .route(
            "/organisations/{id}/invitations/{invitation_id}/email",
            get(invitation::correct::show).post(invitation::correct::correct),
        )
        .merge(applications::routes())
        .merge(audit_log::routes())
        .merge(import::routes())
        .merge(requests::routes())
        .merge(settings::routes())
}

/// Returns true if the reason of a delivery says that its address gets no emails since one came back.
pub(super) fn has_bounced(reason: &str) -> bool {
    matches!(reason, "address" | "bounced")
}

//! The pages of one organisation, or of the platform. People see only the tabs and buttons that they may use.

pub(crate) mod applications;
pub(crate) mod attention;
mod attributes;
pub(crate) mod audit_log;
mod below;
mod created_credentials;
pub(crate) mod grant;
mod import;
mod invitation;
pub(crate) mod invitations;
mod invite;
mod join_links;
mod member;
mod member_mfa;
pub(crate) mod members;
mod move_member;
mod orphans;
mod overview;
mod own;
mod propose_name;
mod requests;
mod reviews;
mod settings;
mod sources;
mod task;
mod typos;

use axum::Router;
use gateway_web::{
    console,
    http::{
        clients::Gateway,
        routing::{get, get_post},
    },
};

pub(crate) fn routes() -> Router<Gateway> {
    Router::new()
        .route("/organisations/{id}/organisations", get_post(below::list, below::create))
        .merge(requests::routes())
        .merge(console(console_routes()))
}

fn console_routes() -> Router<Gateway> {
    Router::new()
        .route("/organisations/{id}", get(overview::open))
        .route("/organisations/{id}/members", get_post(members::list, members::change::change))
        .route("/organisations/{id}/members.csv", get(members::export::export))
        .route("/organisations/{id}/members/{user_id}", get_post(member::show, member::change))
        .route(
            "/organisations/{id}/members/{user_id}/attributes",
            get_post(member::show, member::set_attributes),
        )
        .route(
            "/organisations/{id}/members/{user_id}/name",
            get_post(propose_name::show, propose_name::propose),
        )
        .route(
            "/organisations/{id}/members/{user_id}/phone",
            get_post(member::show, member_mfa::request_phone),
        )
        .route(
            "/organisations/{id}/members/{user_id}/factor-reset",
            get_post(member::show, member_mfa::request_reset),
        )
        .route(
            "/organisations/{id}/members/{user_id}/move",
            get_post(move_member::show, move_member::move_member),
        )
        .route("/organisations/{id}/take-over", get_post(overview::open, orphans::take_over))
        .route("/invite/{organisation_id}", get_post(invite::show, invite::create))
        .route("/organisations/{id}/invitations", get_post(invitations::list, invitations::change))
        .route("/organisations/{id}/invitations.csv", get(invitations::export::export))
        .route(
            "/organisations/{id}/invitations/{invitation_id}",
            get_post(invitation::show, invitation::change),
        )
        .route(
            "/organisations/{id}/invitations/{invitation_id}/change",
            get_post(invitation::edit::show, invitation::edit::save),
        )
        .route(
            "/organisations/{id}/invitations/{invitation_id}/email",
            get_post(invitation::correct::show, invitation::correct::correct),
        )
        .merge(applications::routes())
        .merge(audit_log::routes())
        .merge(import::routes())
        .merge(join_links::routes())
        .merge(reviews::routes())
        .merge(settings::routes())
}

/// Returns true if the reason of a delivery says that its address gets no emails since one came back.
pub(crate) fn has_bounced(reason: &str) -> bool {
    matches!(reason, "address" | "bounced")
}

//! Members of organisations.

mod create;
mod get;
mod list;
mod list_own;
mod remove;
mod update;

use api::organisation::v1::{Membership, MembershipState};
use serde::Serialize;
use utoipa::ToSchema;

use super::{
    answer::Answer,
    openapi::{Routes, words},
};
use crate::http::{
    clients::Gateway,
    input::word_of,
    problem::Problem,
    timestamp::{Stamp, stamp_of},
};

pub(crate) fn routes() -> Routes<Gateway> {
    let (all, one) =
        ("/api/organisations/{id}/members", "/api/organisations/{id}/members/{user_id}");
    Routes::new()
        .post(all, create::create, create::about())
        .get(all, list::list, list::about())
        .get(one, get::get, get::about())
        .patch(one, update::update, update::about())
        .delete(one, remove::remove, remove::about())
        .get("/api/me/memberships", list_own::list_own, list_own::about())
        .tagged("members")
}

/// The name of each state in the API.
const STATES: [(&str, MembershipState); 5] = [
    ("active", MembershipState::Active),
    ("suspended", MembershipState::Suspended),
    ("not_yet_valid", MembershipState::NotYetValid),
    ("expired", MembershipState::Expired),
    ("invited", MembershipState::Invited),
];

fn states() -> utoipa::openapi::Object {
    words(&STATES)
}

/// A member of an organisation, or a person who is invited.
///
/// A member is a user or a service account.
#[derive(Serialize, ToSchema)]
struct Member {
    organisation_id: String,
    user_id: String,
    email: String,
    display_name: String,
    /// The keys of the roles, sorted. For an invited person these are the offered roles.
    roles: Vec<String>,
    /// The names of the roles, in the same order. Empty for an invited person.
    role_display_names: Vec<String>,
    #[schema(schema_with = states)]
    status: &'static str,
    /// The time at which the membership begins.
    valid_from: Option<Stamp>,
    /// The time at which the membership ends.
    expires_at: Option<Stamp>,
    /// The pending invitation, if the status is `invited`.
    invitation_id: Option<String>,
    is_service_account: bool,
    etag: String,
    created_at: Option<Stamp>,
}

impl From<Membership> for Member {
    fn from(membership: Membership) -> Self {
        Self {
            status: word_of(membership.state(), &STATES),
            organisation_id: membership.organisation_id,
            user_id: membership.user_id,
            email: membership.email,
            display_name: membership.display_name,
            roles: membership.roles,
            role_display_names: membership.role_display_names,
            valid_from: stamp_of(membership.valid_from),
            expires_at: stamp_of(membership.expires_at),
            invitation_id: Some(membership.invitation_id).filter(|id| !id.is_empty()),
            is_service_account: membership.is_service_account,
            etag: membership.etag,
            created_at: stamp_of(membership.created_at),
        }
    }
}

/// A page of members.
#[derive(Serialize, ToSchema)]
struct Members {
    members: Vec<Member>,
    /// Empty on the last page.
    next_page_token: String,
    /// The number of matches on all pages, counted up to 1000. 0 without `show_total`.
    total_size: i32,
}

/// Converts the user in a path for the organisation service: `me` becomes empty, which means the caller.
fn resolve_me(user_id: String) -> String {
    if user_id == "me" { String::new() } else { user_id }
}

/// Builds the response of every endpoint that returns one member.
fn respond(membership: Option<Membership>) -> Result<Answer<Member>, Problem> {
    let member = Member::from(membership.ok_or_else(Problem::internal)?);
    let etag = member.etag.clone();
    Ok(Answer::of(member).with_etag(&etag))
}

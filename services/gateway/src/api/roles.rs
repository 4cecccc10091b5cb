//! Roles of organisations and of applications, and the catalogue of permissions.

mod create;
mod delete;
mod get;
mod list;
mod list_permissions;
mod update;

use serde::Serialize;
use utoipa::ToSchema;

use super::{
    answer::Answer,
    openapi::{Field, Routes},
};
use crate::http::{
    clients::Gateway,
    problem::Problem,
    timestamp::{Stamp, stamp_of},
};

pub(crate) fn routes() -> Routes<Gateway> {
    let of_organisation = "/api/organisations/{id}/roles";
    let of_application = "/api/applications/{id}/roles";
    Routes::new()
        .get("/api/permissions", list_permissions::list_permissions, list_permissions::about())
        .post(of_organisation, create::of_organisation, create::about())
        .get(of_organisation, list::of_organisation, list::about_organisation())
        .post(of_application, create::of_application, create::about())
        .get(of_application, list::of_application, list::about())
        .get("/api/roles/{id}", get::get, get::about())
        .patch("/api/roles/{id}", update::update, update::about())
        .delete("/api/roles/{id}", delete::delete, delete::about())
        .tagged("roles")
}

/// A named set of permissions.
#[derive(Serialize, ToSchema)]
struct Role {
    id: String,
    /// The root organisation of a custom role. It is `null` for other roles, and if the caller may not see
    /// the root.
    organisation_id: Option<String>,
    /// The application to which the role belongs; `null` for roles of organisations.
    application_id: Option<String>,
    /// The name of the role in requests.
    key: String,
    display_name: String,
    /// The keys of the permissions, in the order of the catalogue. A role of an application has permissions of
    /// the application's own words, such as `people.read`.
    permissions: Vec<String>,
    /// True if a service account may invite people with this role.
    invitable: bool,
    /// Only for a role of an application: true if the organisations below can give it. `null` means that they
    /// can while it is the application's default role.
    given_below: Option<bool>,
    built_in: bool,
    etag: String,
    created_at: Option<Stamp>,
    updated_at: Option<Stamp>,
}

impl From<api::organisation::v1::Role> for Role {
    fn from(role: api::organisation::v1::Role) -> Self {
        Self {
            id: role.id,
            organisation_id: Some(role.organisation_id).filter(|id| !id.is_empty()),
            application_id: Some(role.application_id).filter(|id| !id.is_empty()),
            key: role.key,
            display_name: role.display_name,
            permissions: role.permissions,
            invitable: role.invitable,
            given_below: role.given_below,
            built_in: role.built_in,
            etag: role.etag,
            created_at: stamp_of(role.created_at),
            updated_at: stamp_of(role.updated_at),
        }
    }
}

/// The body field that says who can give a role of an application.
fn given_below() -> Field {
    Field::flag(
        "given_below",
        "Only for a role of an application: true if the organisations below can give it. Null or left out: while \
         it is the default role.",
    )
}

/// Builds the response of every endpoint that returns one role.
fn respond(role: Option<api::organisation::v1::Role>) -> Result<Answer<Role>, Problem> {
    let role = Role::from(role.ok_or_else(Problem::internal)?);
    let etag = role.etag.clone();
    Ok(Answer::of(role).with_etag(&etag))
}

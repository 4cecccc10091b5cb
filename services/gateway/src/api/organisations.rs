//! Organisations, which form a tree.

mod create;
mod get;
mod list;
mod move_to;
mod policy;
mod preview_move;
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
    Routes::new()
        .post("/api/organisations", create::create, create::about())
        .get("/api/organisations", list::list, list::about())
        .get("/api/organisations/{id}", get::get, get::about())
        .patch("/api/organisations/{id}", update::update, update::about())
        .get(
            "/api/organisations/{id}/move-preview",
            preview_move::preview_move,
            preview_move::about(),
        )
        .post("/api/organisations/{id}/move", move_to::move_to, move_to::about())
        .tagged("organisations")
}

/// An organisation: a node in the tree.
#[derive(Serialize, ToSchema)]
struct Organisation {
    id: String,
    /// The organisation above. It is `null` for a root, and if the caller may not see the parent.
    parent_id: Option<String>,
    display_name: String,
    /// The organisation's identifier in another system, such as the URN of a school. `null` if it has none.
    external_id: Option<String>,
    /// True if this organisation, or one above it, is archived.
    archived: bool,
    /// The organisations above this one that the caller may see, the topmost first.
    path: Vec<OrganisationName>,
    /// The rules for invitations into this organisation and those below it.
    invitation_policy: policy::InvitationPolicy,
    /// The rules that apply to invitations here, with those of the organisations above. Only reading a single
    /// organisation returns them; elsewhere they are `null`. If no domain may be invited, `allowed_domains` is
    /// `["invalid"]`.
    effective_invitation_policy: Option<policy::InvitationPolicy>,
    etag: String,
    created_at: Option<Stamp>,
    updated_at: Option<Stamp>,
}

/// An organisation with its name.
#[derive(Serialize, ToSchema)]
struct OrganisationName {
    id: String,
    display_name: String,
}

impl From<api::organisation::v1::OrganisationName> for OrganisationName {
    fn from(organisation: api::organisation::v1::OrganisationName) -> Self {
        Self { id: organisation.id, display_name: organisation.display_name }
    }
}

impl From<api::organisation::v1::Organisation> for Organisation {
    fn from(organisation: api::organisation::v1::Organisation) -> Self {
        Self {
            id: organisation.id,
            parent_id: Some(organisation.parent_id).filter(|id| !id.is_empty()),
            display_name: organisation.display_name,
            external_id: Some(organisation.external_id).filter(|id| !id.is_empty()),
            archived: organisation.archived,
            path: organisation.path.into_iter().map(OrganisationName::from).collect(),
            invitation_policy: organisation.invitation_policy.unwrap_or_default().into(),
            effective_invitation_policy: organisation.effective_invitation_policy.map(Into::into),
            etag: organisation.etag,
            created_at: stamp_of(organisation.created_at),
            updated_at: stamp_of(organisation.updated_at),
        }
    }
}

/// Describes the field of a body with the external identifier.
fn external_id() -> Field {
    let about = "The organisation's identifier in another system, such as the URN of a school: at most 64 \
                 visible ASCII characters, unique in the tree.";
    Field::text("external_id", about).nullable()
}

/// Builds the response of every endpoint that returns one organisation.
fn respond(
    organisation: Option<api::organisation::v1::Organisation>,
) -> Result<Answer<Organisation>, Problem> {
    let organisation = Organisation::from(organisation.ok_or_else(Problem::internal)?);
    let etag = organisation.etag.clone();
    Ok(Answer::of(organisation).with_etag(&etag))
}

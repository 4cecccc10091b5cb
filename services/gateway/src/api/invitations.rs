//! Invitations, in the JSON format of `sources/002`.
//!
//! A normal response has exactly the eight fields of that source, for clients that refuse others. `view=full`
//! adds everything else that Usher knows.

mod create;
mod full;
mod get;
mod list;
mod list_own;
mod offer;
mod reissue;
mod take_over;
mod update;

use std::borrow::Cow;

use api::organisation::v1::{InvitationDeliveryState, InvitationState};
use serde::Serialize;
use utoipa::{
    PartialSchema, ToSchema,
    openapi::{
        Ref, RefOr,
        schema::{AnyOfBuilder, Schema},
    },
};

use super::{
    answer::Answer,
    openapi::{Field, Routes, words},
};
use crate::http::{
    clients::Gateway,
    input::{Query, word_of},
    problem::Problem,
    timestamp::{Stamp, stamp_of},
};

pub(crate) fn routes() -> Routes<Gateway> {
    let (all, one) = ("/api/organisation-invitations", "/api/organisation-invitations/{id}");
    let reissue = "/api/organisation-invitations/{id}/reissue";
    let take_over = "/api/organisation-invitations/take-over";
    Routes::new()
        .post(all, create::create, create::about())
        .get(all, list::list, list::about())
        .get(one, get::get, get::about())
        .patch(one, update::update, update::about())
        .post(reissue, reissue::reissue, reissue::about())
        .post(take_over, take_over::take_over, take_over::about())
        .get("/api/me/invitations", list_own::list_own, list_own::about())
        .tagged("invitations")
}

/// The name of each state in the API.
const STATES: [(&str, InvitationState); 5] = [
    ("pending", InvitationState::Pending),
    ("accepted", InvitationState::Accepted),
    ("declined", InvitationState::Declined),
    ("revoked", InvitationState::Revoked),
    ("expired", InvitationState::Expired),
];

/// The name of each delivery state in the API.
const DELIVERY_STATES: [(&str, InvitationDeliveryState); 5] = [
    ("queued", InvitationDeliveryState::Queued),
    ("sent", InvitationDeliveryState::Sent),
    ("failed", InvitationDeliveryState::Failed),
    ("bounced", InvitationDeliveryState::Bounced),
    ("suppressed", InvitationDeliveryState::Suppressed),
];

fn states() -> utoipa::openapi::Object {
    words(&STATES)
}

/// An invitation with exactly the fields that `sources/002` shows.
#[derive(Serialize, ToSchema)]
struct Invitation {
    id: String,
    organisation_id: String,
    email: String,
    /// The key of the role. Several keys are separated by spaces, which a key cannot contain.
    role: String,
    #[schema(schema_with = states)]
    status: &'static str,
    created_at: Option<Stamp>,
    updated_at: Option<Stamp>,
    /// The time at which the invitation was revoked or declined.
    deleted_at: Option<Stamp>,
}

impl From<&api::organisation::v1::Invitation> for Invitation {
    fn from(invitation: &api::organisation::v1::Invitation) -> Self {
        Self {
            id: invitation.id.clone(),
            organisation_id: invitation.organisation_id.clone(),
            email: invitation.email.clone(),
            role: invitation.roles.join(" "),
            status: word_of(invitation.state(), &STATES),
            created_at: stamp_of(invitation.created_at),
            updated_at: stamp_of(invitation.updated_at),
            deleted_at: stamp_of(invitation.deleted_at),
        }
    }
}

/// The amount of detail in a response: the fields of the source, or all fields.
#[derive(Clone, Copy, Default)]
enum View {
    #[default]
    Basic,
    Full,
}

const VIEWS: [(&str, View); 2] = [("basic", View::Basic), ("full", View::Full)];

impl View {
    fn read(query: &mut Query) -> Self {
        query.one_of("view", &VIEWS)
    }

    fn field() -> Field {
        let about = "`basic` (the default) returns the main fields, `full` returns all.";
        Field::one_of("view", &VIEWS, about)
    }

    fn of(self, invitation: api::organisation::v1::Invitation) -> InvitationView {
        match self {
            Self::Basic => InvitationView::Basic(Invitation::from(&invitation)),
            Self::Full => InvitationView::Full(Box::new(invitation.into())),
        }
    }
}

/// An invitation with the fields that the caller asked for.
#[derive(Serialize)]
#[serde(untagged)]
enum InvitationView {
    Basic(Invitation),
    Full(Box<full::FullInvitation>),
}

/// The schema says `anyOf`. A derived one would say `oneOf`, but a full invitation is a valid basic one too.
impl PartialSchema for InvitationView {
    fn schema() -> RefOr<Schema> {
        let views = [Invitation::name(), full::FullInvitation::name()];
        let views = views.into_iter().map(Ref::from_schema_name);
        views.fold(AnyOfBuilder::new(), |choice, view| choice.item(view)).into()
    }
}

impl ToSchema for InvitationView {
    fn name() -> Cow<'static, str> {
        "InvitationView".into()
    }

    fn schemas(schemas: &mut Vec<(String, RefOr<Schema>)>) {
        schemas.push((Invitation::name().into_owned(), Invitation::schema()));
        schemas.push((full::FullInvitation::name().into_owned(), full::FullInvitation::schema()));
        full::FullInvitation::schemas(schemas);
    }
}

/// Builds the response of every endpoint that returns one invitation.
fn respond(
    invitation: Option<api::organisation::v1::Invitation>,
    view: View,
) -> Result<Answer<InvitationView>, Problem> {
    let invitation = invitation.ok_or_else(Problem::internal)?;
    let etag = invitation.etag.clone();
    Ok(Answer::of(view.of(invitation)).with_etag(&etag))
}

#[cfg(test)]
mod tests {
    use prost_types::Timestamp;

    use super::*;

    #[test]
    fn an_invitation_has_exactly_the_fields_of_the_source() {
        let at = Some(Timestamp { seconds: 1_716_912_730, nanos: 831_000_000 });
        let invitation = api::organisation::v1::Invitation {
            id: "4703c390-b36e-433a-95b1-d794b9f59b9c".to_owned(),
            organisation_id: "2e8ccd2b-f83f-4fe8-b845-c54ab7808715".to_owned(),
            email: "invitee@example.com".to_owned(),
            display_name: "Invitee".to_owned(),
            roles: vec!["user".to_owned()],
            state: InvitationState::Pending.into(),
            created_at: at,
            updated_at: at,
            ..Default::default()
        };
        let sample = serde_json::json!({
            "id": "4703c390-b36e-433a-95b1-d794b9f59b9c",
            "organisation_id": "2e8ccd2b-f83f-4fe8-b845-c54ab7808715",
            "email": "invitee@example.com",
            "role": "user",
            "status": "pending",
            "created_at": "2024-05-28T16:12:10.831Z",
            "updated_at": "2024-05-28T16:12:10.831Z",
            "deleted_at": null
        });
        assert_eq!(serde_json::to_value(Invitation::from(&invitation)).unwrap(), sample);
    }
}

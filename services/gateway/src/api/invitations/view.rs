use std::borrow::Cow;

use api::{
    descriptors::{self, Json, names},
    organisation::v1::Invitation,
};
use axum::http::StatusCode;
use gateway_web::http::{
    input::Query,
    problem::Problem,
    timestamp::{Stamp, stamp_of},
};
use serde::Serialize;
use utoipa::{
    PartialSchema, ToSchema,
    openapi::{
        Object, ObjectBuilder, Ref, RefOr, Type,
        schema::{AnyOfBuilder, Schema},
    },
};

use crate::api::{
    answer::answer,
    call::{Call, Reply},
    openapi::{
        Field,
        schema::{self, Components},
    },
};

/// The amount of detail in a response: the eight main fields, or all fields.
#[derive(Clone, Copy, Default)]
pub(super) enum View {
    #[default]
    Basic,
    Full,
}

const VIEWS: [(&str, View); 2] = [("basic", View::Basic), ("full", View::Full)];

impl View {
    pub fn read(query: &mut Query) -> Self {
        query.one_of("view", &VIEWS)
    }

    pub fn field() -> Field {
        let about = "`basic` (the default) returns the main fields, `full` returns all.";
        Field::one_of("view", &VIEWS, about)
    }

    pub fn of(self, invitation: Invitation) -> InvitationView {
        match self {
            Self::Basic => InvitationView::Basic(invitation.into()),
            Self::Full => InvitationView::Full(Json::of(&descriptors::reflect(&invitation))),
        }
    }

    /// Answers a call with one invitation.
    pub fn answer(self, call: &Call, invitation: Option<Invitation>) -> Reply {
        let invitation = invitation.ok_or_else(Problem::internal)?;
        let etag = invitation.etag.clone();
        let location = match call.operation.status {
            StatusCode::CREATED => format!("/api/organisation-invitations/{}", invitation.id),
            _ => String::new(),
        };
        Ok(answer(call.operation.status, self.of(invitation), &etag, &location))
    }
}

/// A page of invitations.
#[derive(Serialize, ToSchema)]
pub(super) struct Invitations {
    pub invitations: Vec<InvitationView>,
    /// Empty on the last page.
    pub next_page_token: String,
    /// The number of matches on all pages, counted up to 1000. 0 without `show_total` or `only_total`.
    pub total_size: i32,
}

/// An invitation with the fields that the caller asked for.
#[derive(Serialize)]
#[serde(untagged)]
pub(super) enum InvitationView {
    Basic(BasicInvitation),
    Full(Json),
}

/// An invitation with its main fields.
#[derive(Serialize, ToSchema)]
#[schema(as = Invitation)]
pub(super) struct BasicInvitation {
    id: String,
    organisation_id: String,
    email: String,
    /// The key of the role in the organisation. Several keys are separated by spaces, which a key cannot contain.
    role: String,
    #[schema(schema_with = states)]
    status: String,
    created_at: Option<Stamp>,
    updated_at: Option<Stamp>,
    /// The time at which the invitation was revoked or declined.
    deleted_at: Option<Stamp>,
}

impl From<Invitation> for BasicInvitation {
    fn from(invitation: Invitation) -> Self {
        Self {
            status: names::word(&state_enum(), invitation.state),
            id: invitation.id,
            organisation_id: invitation.organisation_id,
            email: invitation.email,
            role: invitation.roles.join(" "),
            created_at: stamp_of(invitation.created_at),
            updated_at: stamp_of(invitation.updated_at),
            deleted_at: stamp_of(invitation.deleted_at),
        }
    }
}

fn state_enum() -> prost_reflect::EnumDescriptor {
    let field = descriptors::descriptor::<Invitation>().get_field_by_name("state");
    field
        .and_then(|it| it.kind().as_enum().cloned())
        .unwrap_or_else(|| unreachable!("an invitation has a state"))
}

fn states() -> Object {
    let words: Vec<_> = state_enum().values().filter_map(|it| names::of_value(&it)).collect();
    ObjectBuilder::new().schema_type(Type::String).enum_values(Some(words)).build()
}

/// The schema says `anyOf`. A derived one would say `oneOf`, but a full invitation is a valid basic one too.
/// The full view comes first, because generated clients take the first one that fits.
impl PartialSchema for InvitationView {
    fn schema() -> RefOr<Schema> {
        let full = descriptors::descriptor::<Invitation>();
        let views =
            [names::of_message(&full), &*BasicInvitation::name()].map(Ref::from_schema_name);
        views.into_iter().fold(AnyOfBuilder::new(), |choice, view| choice.item(view)).into()
    }
}

impl ToSchema for InvitationView {
    fn name() -> Cow<'static, str> {
        "InvitationView".into()
    }

    fn schemas(schemas: &mut Components) {
        schemas.push((BasicInvitation::name().into_owned(), BasicInvitation::schema()));
        BasicInvitation::schemas(schemas);
        schema::add(&descriptors::descriptor::<Invitation>(), schemas);
    }
}

#[cfg(test)]
mod tests {
    use api::organisation::v1::InvitationState;
    use prost_types::Timestamp;

    use super::*;

    #[test]
    fn an_invitation_has_exactly_the_fields_of_the_source() {
        let at = Some(Timestamp { seconds: 1_716_912_730, nanos: 831_000_000 });
        let invitation = Invitation {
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
        assert_eq!(serde_json::to_value(BasicInvitation::from(invitation)).unwrap(), sample);
    }
}

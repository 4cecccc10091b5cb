use api::organisation::v1::{CreateInvitationRequest, Invitation};
use axum::extract::State;
use serde_json::json;

use super::{InvitationView, View, offer};
use crate::{
    api::{
        answer::Answer,
        openapi::{Field, Operation},
    },
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{ChangeHeaders, Object, Query, ensure_valid, text_from_query_or_body},
        problem::Problem,
    },
};

/// Our names of some fields, each with its name in `sources/004`.
const SOURCE_004: [(&str, &str); 3] =
    [("first_name", "firstName"), ("last_name", "lastName"), ("application_id", "application")];

/// `POST /api/organisation-invitations?organisation_id=… {"organisation_id", "email", "role", …}` → 201:
/// invites an address, to which one mail goes out.
///
/// `organisation_id` may be in the query, in the body, or in both with the same value.
///
/// Source: `sources/002`, "Creating an Invitation"; `sources/004`, "Invitation requirements".
pub(super) async fn create(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    mut headers: ChangeHeaders,
    mut query: Query,
    mut body: Object,
) -> Result<Answer<InvitationView>, Problem> {
    headers.reject_if_match();
    let view = View::read(&mut query);
    for (ours, theirs) in SOURCE_004 {
        body.alias(ours, theirs);
    }
    let seconds = body.number("expires_in");
    let names_role = !body.present(&["role"]).is_empty();
    let invitation = Invitation {
        organisation_id: text_from_query_or_body("organisation_id", &mut query, &mut body),
        email: body.text("email"),
        display_name: body.text("display_name"),
        ..offer::read(&mut body)
    };
    let request = CreateInvitationRequest {
        invitation: Some(invitation),
        life: (seconds != 0).then_some(prost_types::Duration { seconds, nanos: 0 }),
        request_id: headers.request_id,
    };
    ensure_valid([headers.fields, query.finish(), body.finish()])?;

    let mut invitations = gateway.invitations(bearer.into());
    let answer = invitations.create_invitation(request).await.map_err(|status| {
        let problem =
            Problem::from(status).renaming("invitation.", "").renaming("life", "expires_in");
        if names_role { problem.renaming("roles", "role") } else { problem }
    })?;
    let invitation = answer.into_inner().invitation.ok_or_else(Problem::internal)?;
    let path = format!("/api/organisation-invitations/{}", invitation.id);
    let etag = invitation.etag.clone();
    Ok(Answer::created(view.of(invitation), path).with_etag(&etag))
}

pub(super) fn about() -> Operation {
    Operation::new("Invite an address into an organisation", 201)
        .repeatable()
        .query([
            Field::id("organisation_id", "The organisation; here or in the body."),
            View::field(),
        ])
        .body([
            Field::id("organisation_id", "The organisation; here or in the query."),
            Field::text("email", "The address to invite.").required(),
            Field::text("display_name", "The name in the mail; first and last name if left out."),
            Field::number(
                "expires_in",
                "For how many seconds the link works: one hour to 90 days.",
            ),
        ])
        .body(offer::fields())
        .body_example(json!({
            "organisation_id": "2e8ccd2b-f83f-4fe8-b845-c54ab7808715",
            "email": "invitee@example.com",
            "role": "user"
        }))
        .answers::<InvitationView>()
        .with_etag()
        .refuses(403, &["PERMISSION_MISSING", "GRANT_CEILING_EXCEEDED", "ROLE_NOT_INVITABLE"])
        .refuses(403, &["CALLBACK_NOT_REGISTERED"])
        .refuses(404, &["ORGANISATION_NOT_FOUND", "APPLICATION_NOT_FOUND"])
        .refuses(409, &["INVITATION_PENDING", "ALREADY_MEMBER", "ACCOUNT_EXISTS"])
        .refuses(409, &["DOMAIN_NOT_ALLOWED", "ORGANISATION_ARCHIVED"])
        .refuses(409, &["APPLICATION_WITHOUT_REDIRECT"])
        .refuses(429, &["TOO_MANY_INVITATIONS"])
}

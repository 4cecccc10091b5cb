use api::organisation::v1::CreateAccessRequestRequest;
use axum::extract::State;
use serde_json::json;

use super::AccessRequest;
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

/// `POST /api/access-requests?organisation_id=… {"role"?, "application_id"?, "reason"?, "member_id"?}` →
/// 201: requests a role, or access to an application. With `member_id`, it proposes a role for a member.
///
/// `organisation_id` may be in the query, in the body, or in both with the same value.
pub(super) async fn create(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    mut headers: ChangeHeaders,
    mut query: Query,
    mut body: Object,
) -> Result<Answer<AccessRequest>, Problem> {
    headers.reject_if_match();
    let request = CreateAccessRequestRequest {
        organisation_id: text_from_query_or_body("organisation_id", &mut query, &mut body),
        role: body.text("role"),
        application_id: body.text("application_id"),
        reason: body.text("reason"),
        request_id: headers.request_id,
        member_id: body.text("member_id"),
    };
    ensure_valid([headers.fields, query.finish(), body.finish()])?;
    let answer = gateway.access_requests(bearer.into()).create_access_request(request).await?;
    let created = answer.into_inner().access_request.ok_or_else(Problem::internal)?;
    let path = format!("/api/access-requests/{}", created.id);
    Ok(Answer::created(created.into(), path))
}

pub(super) fn about() -> Operation {
    Operation::new("Ask for a role or for an application", 201)
        .repeatable()
        .query([Field::id("organisation_id", "The organisation; here or in the body.")])
        .body([
            Field::id("organisation_id", "The organisation; here or in the query."),
            Field::text(
                "role",
                "The role's key. An application has a default role: leave this out to ask for it.",
            ),
            Field::id("application_id", "The requested application.").nullable(),
            Field::text("reason", "The reason, at most 1000 characters."),
            Field::id("member_id", "The member who would get the role. Left out: the caller.")
                .nullable(),
        ])
        // Nobody can ask for an application in the name of another member.
        .body_example(json!({
            "organisation_id": "2e8ccd2b-f83f-4fe8-b845-c54ab7808715",
            "role": "approver",
            "reason": "I plan the timetable."
        }))
        .answers::<AccessRequest>()
        .refuses(403, &["PERMISSION_MISSING", "GRANT_CEILING_EXCEEDED"])
        .refuses(404, &["ORGANISATION_NOT_FOUND", "APPLICATION_NOT_FOUND", "MEMBERSHIP_NOT_FOUND"])
        .refuses(409, &["ACCESS_REQUEST_PENDING", "ALREADY_GRANTED", "MEMBER_REQUIRED"])
        .refuses(409, &["ORGANISATION_ARCHIVED", "DOMAIN_NOT_ALLOWED"])
}

use api::organisation::v1::CreateMembershipRequest;
use axum::extract::State;

use super::Member;
use crate::{
    api::{
        answer::Answer,
        openapi::{Field, Operation},
    },
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{ChangeHeaders, Id, Object, ensure_valid},
        problem::Problem,
    },
};

/// `POST /api/organisations/{id}/members {"user_id", "roles"?, …}` → 201: adds an existing user or service
/// account without an invitation.
///
/// A person gets a mail about it.
pub(super) async fn create(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    Id(id): Id,
    mut headers: ChangeHeaders,
    mut body: Object,
) -> Result<Answer<Member>, Problem> {
    headers.reject_if_match();
    let request = CreateMembershipRequest {
        organisation_id: id,
        user_id: body.text("user_id"),
        roles: body.texts("roles"),
        valid_from: body.time("valid_from"),
        expires_at: body.time("expires_at"),
        request_id: headers.request_id,
        is_service_account: body.flag("is_service_account"),
    };
    ensure_valid([headers.fields, body.finish()])?;
    let mut memberships = gateway.memberships(bearer.into());
    let answer = memberships.create_membership(request).await;
    let answer =
        answer.map_err(|status| Problem::from(status).renaming("organisation_id", "id"))?;
    let membership = answer.into_inner().membership.ok_or_else(Problem::internal)?;
    let member = Member::from(membership);
    let path = format!("/api/organisations/{}/members/{}", member.organisation_id, member.user_id);
    let etag = member.etag.clone();
    Ok(Answer::created(member, path).with_etag(&etag))
}

pub(super) fn about() -> Operation {
    Operation::new("Add a member who has an account", 201)
        .repeatable()
        .body([
            Field::id("user_id", "The user or service account to add.").required(),
            Field::texts(
                "roles",
                "The keys of the roles; the organisation's default role if left out.",
            ),
            Field::time("valid_from", "When the membership begins.").nullable(),
            Field::time("expires_at", "When the membership ends.").nullable(),
            Field::flag("is_service_account", "True if `user_id` is a service account."),
        ])
        .answers::<Member>()
        .with_etag()
        .refuses(403, &["PERMISSION_MISSING", "GRANT_CEILING_EXCEEDED", "ROLE_NOT_INVITABLE"])
        .refuses(404, &["ORGANISATION_NOT_FOUND", "USER_NOT_FOUND"])
        .refuses(409, &["ALREADY_MEMBER", "ACCOUNT_UNUSABLE", "ORGANISATION_ARCHIVED"])
        .refuses(409, &["APPROVAL_REQUIRED", "INVITATION_REQUIRED", "DOMAIN_NOT_ALLOWED"])
        .refuses(429, &["TOO_MANY_INVITATIONS"])
}

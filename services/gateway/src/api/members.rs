//! Members of organisations.

use api::{Reason::*, organisation::v1::*};
use serde_json::json;

use super::{
    call::{Call, Reply},
    openapi::{Endpoint, Field, Operation},
};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        Operation::post("/api/organisations/{id}/members", 201)
            .named("addMember", "Add a member who has an account")
            .idempotent()
            .body(Field::all::<CreateMembershipRequest>(&["organisation_id"]))
            .required(&["user_id"])
            .answers::<Membership>()
            .with_etag()
            .with_location("/api/organisations/{organisation_id}/members/{user_id}")
            .refuses(&[PermissionMissing, GrantCeilingExceeded, RoleNotInvitable, OwnAttributes])
            .refuses(&[OrganisationNotFound, UserNotFound, AlreadyMember, AccountUnusable])
            .refuses(&[OrganisationArchived, OrganisationSuspended])
            .refuses(&[ApprovalRequired, InvitationRequired, DomainNotAllowed])
            .refuses(&[PasswordAccountsRefused, ServiceAccountBound, TooManyInvitations])
            .refuses(&[AccountManagedByRoot])
            .forward::<CreateMembershipRequest>(),
        Operation::get("/api/organisations/{id}/members", 200)
            .named(
                "listMembers",
                "List the members of an organisation and the people invited to it",
            )
            .query(Field::all::<ListMembershipsRequest>(&["organisation_id"]))
            .answers::<ListMembershipsResponse>()
            .refuses(&[PermissionMissing, OrganisationNotFound, SecondFactorRequired])
            .forward::<ListMembershipsRequest>(),
        Operation::get("/api/organisations/{id}/members/{user_id}", 200)
            .named("getMember", "Read a member; `me` as `user_id` means the caller")
            .answers::<Membership>()
            .with_etag()
            .refuses(&[PermissionMissing, OrganisationNotFound, MembershipNotFound])
            .refuses(&[SecondFactorRequired])
            .handle(|call: Call| resolve_me(call).forward::<GetMembershipRequest>()),
        Operation::get("/api/organisations/{id}/members/{user_id}/allowed-changes", 200)
            .named(
                "getAllowedMemberChanges",
                "Read the changes that the caller may make to a member",
            )
            .answers::<AllowedMembershipChanges>()
            .refuses(&[PermissionMissing, OrganisationNotFound, MembershipNotFound])
            .refuses(&[SecondFactorRequired])
            .handle(get_allowed_changes),
        Operation::patch("/api/organisations/{id}/members/{user_id}", 200)
            .named(
                "updateMember",
                "Change a member's roles, validity or attributes, suspend them, or resume them",
            )
            .idempotent()
            .conditional()
            .body(Field::all::<CreateMembershipRequest>(&[
                "organisation_id",
                "user_id",
                "is_service_account",
            ]))
            .body([
                Field::etag(),
                Field::one_of(
                    "status",
                    &STATUSES,
                    "Suspends or resumes the membership; send no other field with it.",
                ),
            ])
            .body_example(json!({"roles": ["approver", "user"], "expires_at": null}))
            .answers::<Membership>()
            .with_etag()
            .refuses(&[PermissionMissing, GrantCeilingExceeded, RoleNotInvitable, OwnAttributes])
            .refuses(&[ConfirmationRequired, OwnerProtected, OrganisationNotFound])
            .refuses(&[MembershipNotFound, LastOwner, ApprovalRequired, OrganisationArchived])
            .refuses(&[OrganisationSuspended, RoleFromGroup])
            .refuses(&[SecondFactorRequired])
            .handle(update),
        Operation::delete("/api/organisations/{id}/members/{user_id}", 204)
            .named("removeMember", "Remove a member; with `me` as `user_id` the caller leaves")
            .idempotent()
            .refuses(&[PermissionMissing, GrantCeilingExceeded, OwnerProtected])
            .refuses(&[OrganisationNotFound, MembershipNotFound, LastOwner])
            .refuses(&[RoleFromGroup, SecondFactorRequired])
            .handle(|call: Call| resolve_me(call).forward::<RemoveMembershipRequest>()),
        Operation::post("/api/organisations/{id}/members/{user_id}/remove", 200)
            .named("removeMemberBelow", "Remove a member, and list or end their memberships below")
            .idempotent()
            .body(Field::some::<RemoveMembershipRequest>(&["recursive"]))
            .answers::<RemoveMembershipResponse>()
            .refuses(&[PermissionMissing, GrantCeilingExceeded, OwnerProtected])
            .refuses(&[OrganisationNotFound, LastOwner, RoleFromGroup])
            .refuses(&[SecondFactorRequired])
            .handle(|call: Call| resolve_me(call).forward::<RemoveMembershipRequest>()),
        Operation::get("/api/organisations/{id}/removed-members", 200)
            .named("listRemovedMembers", "List the members whose removal can be undone")
            .query(Field::all::<ListRemovedMembershipsRequest>(&[
                "organisation_id",
                "show_obstacles",
            ]))
            .answers::<ListRemovedMembershipsResponse>()
            .refuses(&[PermissionMissing, OrganisationNotFound])
            .forward::<ListRemovedMembershipsRequest>(),
        Operation::post("/api/organisations/{id}/members/{user_id}/restore", 200)
            .named("restoreMember", "Undo the removal of a member within a day")
            .idempotent()
            .answers::<Membership>()
            .refuses(&[PermissionMissing, GrantCeilingExceeded, RoleNotInvitable])
            .refuses(&[OrganisationNotFound, UserNotFound, NothingToUndo, AlreadyMember])
            .refuses(&[AccountUnusable, ApprovalRequired, DomainNotAllowed, OrganisationArchived])
            .refuses(&[OrganisationSuspended, PasswordAccountsRefused, AccountManagedByRoot])
            .forward::<RestoreMembershipRequest>(),
        Operation::post("/api/organisations/{id}/members/{user_id}/move", 200)
            .named("moveMember", "Move a member to another organisation")
            .idempotent()
            .body(Field::some::<MoveMembershipRequest>(&["new_organisation_id"]))
            .required(&["new_organisation_id"])
            .answers::<Membership>()
            .refuses(&[PermissionMissing, GrantCeilingExceeded, RoleNotInvitable, OwnAttributes])
            .refuses(&[OrganisationNotFound, MembershipNotFound, RoleNotFound, AlreadyMember])
            .refuses(&[AccountUnusable, OrganisationArchived, OrganisationSuspended])
            .refuses(&[ApprovalRequired, InvitationRequired, DomainNotAllowed])
            .refuses(&[PasswordAccountsRefused, LastOwner, RoleFromGroup, TooManyInvitations])
            .forward::<MoveMembershipRequest>(),
        Operation::post("/api/organisations/{id}/members/{user_id}/propose-name", 204)
            .named("proposeMemberName", "Propose a corrected name to a member")
            .idempotent()
            .body(Field::some::<ProposeMemberNameRequest>(&[
                "display_name",
                "given_name",
                "family_name",
            ]))
            .body_example(json!({"given_name": "Ada", "family_name": "Lovelace"}))
            .refuses(&[PermissionMissing, OrganisationNotFound, MembershipNotFound])
            .refuses(&[OrganisationArchived, OrganisationSuspended, TooManyNameProposals])
            .forward::<ProposeMemberNameRequest>(),
        Operation::post("/api/organisations/{id}/members/{user_id}/request-phone-update", 204)
            .named("requestMemberPhoneUpdate", "Ask a member to update their phone number")
            .idempotent()
            .refuses(&[PermissionMissing, OrganisationNotFound, MembershipNotFound])
            .refuses(&[OrganisationArchived, OrganisationSuspended])
            .refuses(&[TooManyPhoneRequests])
            .forward::<RequestMemberPhoneUpdateRequest>(),
        Operation::post("/api/organisations/{id}/members/{user_id}/request-factor-reset", 204)
            .named("requestMemberFactorReset", "Ask the platform to reset a member's MFA")
            .idempotent()
            .refuses(&[PermissionMissing, PersonRequired, OrganisationNotFound])
            .refuses(&[MembershipNotFound, OrganisationArchived, OrganisationSuspended])
            .refuses(&[TooManyResetRequests])
            .forward::<RequestMemberFactorResetRequest>(),
        Operation::get("/api/me/memberships", 200)
            .named("listOwnMemberships", "List the caller's own memberships")
            .query(Field::all::<ListSubjectMembershipsRequest>(&[
                "user_id",
                "show_ended",
                "show_former_subjects",
            ]))
            .answers::<ListMembershipsResponse>()
            .handle(list_own),
        Operation::get("/api/organisations/{id}/members-at-domains", 200)
            .named(
                "countMembersAtDomains",
                "Count the members whom a root's directory would affect",
            )
            .query(Field::some::<CountMembersAtDomainsRequest>(&["domains"]))
            .answers::<CountMembersAtDomainsResponse>()
            .refuses(&[PermissionMissing, OrganisationNotFound])
            .forward::<CountMembersAtDomainsRequest>(),
    ]
}

/// The statuses that can be set, each with true if it suspends the membership.
const STATUSES: [(&str, bool); 2] = [("active", false), ("suspended", true)];

/// Changes, suspends or resumes a membership.
///
/// `{"roles"?, "valid_from"?, "expires_at"?}` changes the fields that are in the body; `null` removes a time limit.
/// With an `etag` the change happens only if nobody has changed the membership since.
///
/// `{"attributes": {"KEY": "text" | null}}` sets or removes the attributes that it names, and keeps the others.
///
/// `{"status": "suspended" | "active"}` suspends or resumes the membership, and cannot be combined with other
/// fields.
async fn update(call: Call) -> Reply {
    let mut call = resolve_me(call);
    match call.has("status").then(|| call.choice("status", &STATUSES)).transpose()? {
        Some(true) => call.forward::<SuspendMembershipRequest>().await,
        Some(false) => call.forward::<ResumeMembershipRequest>().await,
        None => call.forward::<UpdateMembershipRequest>().await,
    }
}

/// Says which actions and roles a user interface can offer for a member.
async fn get_allowed_changes(call: Call) -> Reply {
    let mut call = resolve_me(call);
    let mut memberships = call.gateway.memberships(call.auth.clone());
    let mut request = call.request::<GetMembershipRequest>()?;
    request.get_mut().show_allowed_changes = true;
    let response = memberships.get_membership(request).await;
    let allowed = call.response(response)?.allowed_changes.unwrap_or_default();
    call.answer(Ok(allowed.into()))
}

/// Lists the caller's own memberships, that of the oldest organisation first.
async fn list_own(mut call: Call) -> Reply {
    let mut memberships = call.gateway.memberships(call.auth.clone());
    let response = memberships.list_subject_memberships(call.request()?).await;
    let page = call.response(response)?;
    call.answer(Ok(ListMembershipsResponse {
        memberships: page.memberships,
        next_page_token: page.next_page_token,
        ..Default::default()
    }
    .into()))
}

/// Removes `me` as `user_id` from the path. For the service, an empty `user_id` means the caller.
fn resolve_me(mut call: Call) -> Call {
    call.path.retain(|(name, value)| name != "user_id" || value != "me");
    call
}

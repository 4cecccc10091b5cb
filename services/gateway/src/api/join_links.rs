//! Links with which people ask for their own invitations. Visitors use them on a page, so that has no endpoint.

use api::{Reason::*, organisation::v1::*};

use super::{
    call::{Call, Reply},
    openapi::{Endpoint, Field, Operation},
    provisioning::of_directory,
};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        Operation::post("/api/organisations/{id}/join-links", 201)
            .named("createJoinLink", "Create a link with which people ask for an invitation")
            .idempotent()
            .body(Field::all::<CreateJoinLinkRequest>(&["organisation_id"]))
            .answers::<JoinLink>()
            .with_location("/api/join-links/{id}")
            .refuses(&[PermissionMissing, GrantCeilingExceeded, RoleNotInvitable])
            .refuses(&[OrganisationNotFound, JoinLinkUnrestricted, JoinLinkFieldsRequired])
            .refuses(&[JoinLinkRoleAdministrative, JoinLinksDisabled])
            .refuses(&[DomainNotAllowed, ApplicationWithoutRedirect, OrganisationArchived])
            .refuses(&[OrganisationSuspended, TooManyJoinLinks, TooManyInvitations])
            .forward::<CreateJoinLinkRequest>(),
        Operation::get("/api/organisations/{id}/join-links", 200)
            .named("listJoinLinks", "List the join links of an organisation")
            .query(Field::all::<ListJoinLinksRequest>(&["organisation_id"]))
            .answers::<ListJoinLinksResponse>()
            .refuses(&[PermissionMissing, OrganisationNotFound])
            .forward::<ListJoinLinksRequest>(),
        Operation::get("/api/join-links/{id}", 200)
            .named("getJoinLink", "Read a join link")
            .answers::<JoinLink>()
            .refuses(&[JoinLinkNotFound])
            .forward::<GetJoinLinkRequest>(),
        Operation::post("/api/join-links/{id}/revoke", 200)
            .named("revokeJoinLink", "End a join link")
            .idempotent()
            .body(Field::all::<RevokeJoinLinkRequest>(&["id"]))
            .answers::<JoinLink>()
            .refuses(&[PermissionMissing, JoinLinkNotFound])
            .handle(revoke),
        Operation::get("/api/directories/{id}/joining", 200)
            .named("getDirectoryJoining", "Read what the people of a directory join as")
            .answers::<DirectoryJoining>()
            .with_etag()
            .refuses(&[ScopeMissing])
            .handle(|call: Call| of_directory(call).forward::<GetDirectoryJoiningRequest>()),
        Operation::put("/api/directories/{id}/joining", 200)
            .named("setDirectoryJoining", "Set what the people of a directory join as")
            .conditional()
            .body(Field::all::<DirectoryJoining>(&[
                "organisation_display_name",
                "obstacle",
                "etag",
            ]))
            .body([Field::etag()])
            .answers::<DirectoryJoining>()
            .with_etag()
            .refuses(&[ScopeMissing, OrganisationNotFound, JoinLinkRoleAdministrative])
            .refuses(&[DirectoryOff])
            .handle(|call: Call| of_directory(call).forward::<SetDirectoryJoiningRequest>()),
    ]
}

/// Serves 0.6: its service keeps the invitations if `revoke_invitations` is left out.
async fn revoke(mut call: Call) -> Reply {
    let mut request = call.request::<RevokeJoinLinkRequest>()?;
    request.get_mut().revoke_invitations.get_or_insert(true);
    let mut links = call.gateway.join_links(call.auth.clone());
    call.answer(links.revoke_join_link(request).await)
}

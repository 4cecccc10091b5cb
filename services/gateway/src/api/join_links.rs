//! Links with which people ask for their own invitations. Visitors use them on a page, so that has no endpoint.

use api::{Reason::*, organisation::v1::*};

use super::openapi::{Endpoint, Field, Operation};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        Operation::post("/api/organisations/{id}/join-links", 201)
            .named("createJoinLink", "Create a link with which people ask for an invitation")
            .body(Field::all::<CreateJoinLinkRequest>(&["organisation_id"]))
            .answers::<JoinLink>()
            .with_location("/api/join-links/{id}")
            .refuses(403, &[PermissionMissing, GrantCeilingExceeded, RoleNotInvitable])
            .refuses(404, &[OrganisationNotFound])
            .refuses(
                409,
                &[JoinLinkUnrestricted, JoinLinkFieldsRequired, JoinLinkRoleAdministrative],
            )
            .refuses(409, &[JoinLinksDisabled, UpgradeInProgress])
            .refuses(409, &[DomainNotAllowed, ApplicationWithoutRedirect])
            .refuses(409, &[OrganisationArchived, OrganisationSuspended])
            .refuses(429, &[TooManyJoinLinks, TooManyInvitations])
            .forward::<CreateJoinLinkRequest>(),
        Operation::get("/api/organisations/{id}/join-links", 200)
            .named("listJoinLinks", "List the join links of an organisation")
            .query(Field::all::<ListJoinLinksRequest>(&["organisation_id"]))
            .answers::<ListJoinLinksResponse>()
            .refuses(403, &[PermissionMissing])
            .refuses(404, &[OrganisationNotFound])
            .forward::<ListJoinLinksRequest>(),
        Operation::get("/api/join-links/{id}", 200)
            .named("getJoinLink", "Read a join link")
            .answers::<JoinLink>()
            .refuses(404, &[JoinLinkNotFound])
            .forward::<GetJoinLinkRequest>(),
        Operation::post("/api/join-links/{id}/revoke", 200)
            .named("revokeJoinLink", "End a join link")
            .idempotent()
            .body(Field::all::<RevokeJoinLinkRequest>(&["id"]))
            .answers::<JoinLink>()
            .refuses(403, &[PermissionMissing])
            .refuses(404, &[JoinLinkNotFound])
            .refuses(409, &[OrganisationArchived])
            .forward::<RevokeJoinLinkRequest>(),
    ]
}

//! Customer onboarding: a service account creates a root, and invites its first owner.

use api::{Reason::*, organisation::v1::*};

use super::openapi::{Endpoint, Field, Operation};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        Operation::post("/api/onboardings", 201)
            .named("onboardOrganisation", "Create a root and invite its first owner")
            .idempotent()
            .body(Field::all::<OnboardOrganisationRequest>(&[]))
            .required(&["owner", "email"])
            .answers::<OnboardOrganisationResponse>()
            .refuses(&[ScopeMissing, RoleNotInvitable, SignInPolicyLooser, DomainNotAllowed])
            .refuses(&[PasswordAccountsRefused, ApplicationWithoutRedirect])
            .refuses(&[TooManyInvitations])
            .forward::<OnboardOrganisationRequest>(),
        Operation::post("/api/organisations/{id}/first-owner", 201)
            .named("replaceFirstOwner", "Invite another person as the first owner of a root")
            .idempotent()
            .body(Field::all::<ReplaceFirstOwnerRequest>(&["organisation_id"]))
            .required(&["owner", "email"])
            .answers::<Invitation>()
            .refuses(&[ScopeMissing, RoleNotInvitable, OrganisationNotFound, RootHasOwner])
            .refuses(&[InvitationPending, OrganisationArchived, OrganisationSuspended])
            .refuses(&[DomainNotAllowed, PasswordAccountsRefused])
            .refuses(&[ApplicationWithoutRedirect, TooManyInvitations])
            .forward::<ReplaceFirstOwnerRequest>(),
    ]
}

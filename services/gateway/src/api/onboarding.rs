//! Customer onboarding: a service account creates a root, and invites its first owner.

use api::organisation::v1::{
    Invitation, OnboardOrganisationRequest, OnboardOrganisationResponse, ReplaceFirstOwnerRequest,
    onboarding_service_client::OnboardingServiceClient,
};
use service::Peer;

use super::{
    call::{Call, Reply},
    openapi::{Field, Operation, Routes},
};
use crate::http::clients::Gateway;

pub(super) fn routes() -> Routes<Gateway> {
    Routes::new()
        .post("/api/onboardings", onboard, about_onboard())
        .post("/api/organisations/{id}/first-owner", replace, about_replace())
        .tagged("onboarding")
}

/// `POST /api/onboardings`: creates a root and invites its first owner.
async fn onboard(mut call: Call) -> Reply {
    let response = service(&call).onboard_organisation(call.request()?).await;
    call.answer(response)
}

fn about_onboard() -> Operation {
    Operation::new("onboardOrganisation", "Create a root and invite its first owner", 201)
        .idempotent()
        .body(Field::all::<OnboardOrganisationRequest>(&[]))
        .required(&["owner", "email"])
        .answers::<OnboardOrganisationResponse>()
        .refuses(403, &["SCOPE_MISSING", "SIGN_IN_POLICY_LOOSER"])
        .refuses(409, &["DOMAIN_NOT_ALLOWED", "PASSWORD_ACCOUNTS_REFUSED"])
        .refuses(429, &["TOO_MANY_INVITATIONS"])
}

/// `POST /api/organisations/{id}/first-owner`: revokes the invitation of the first owner, and invites another address.
async fn replace(mut call: Call) -> Reply {
    let response = service(&call).replace_first_owner(call.request()?).await;
    call.answer(response)
}

fn about_replace() -> Operation {
    Operation::new("replaceFirstOwner", "Invite another person as the first owner of a root", 201)
        .idempotent()
        .body(Field::all::<ReplaceFirstOwnerRequest>(&["organisation_id"]))
        .required(&["owner", "email"])
        .answers::<Invitation>()
        .refuses(403, &["SCOPE_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
        .refuses(409, &["ROOT_HAS_OWNER", "ORGANISATION_ARCHIVED", "INVITATION_PENDING"])
        .refuses(409, &["DOMAIN_NOT_ALLOWED", "PASSWORD_ACCOUNTS_REFUSED"])
        .refuses(429, &["TOO_MANY_INVITATIONS"])
}

fn service(call: &Call) -> OnboardingServiceClient<Peer> {
    OnboardingServiceClient::new(call.gateway.peers.organisation(call.auth.clone()))
}

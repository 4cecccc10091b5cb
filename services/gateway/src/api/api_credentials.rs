//! API credentials: the service accounts that a root's owners make.

use api::{Reason::*, identity::v1::*};

use super::openapi::{Endpoint, Field, Operation};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        Operation::get("/api/organisations/{id}/api-credentials", 200)
            .named("listApiCredentials", "List a root's API credentials")
            .query(Field::all::<ListApiCredentialsRequest>(&["organisation_id"]))
            .answers::<ListApiCredentialsResponse>()
            .refuses(&[PermissionMissing, OrganisationNotFound])
            .forward::<ListApiCredentialsRequest>(),
        Operation::post("/api/organisations/{id}/api-credentials", 201)
            .named("createApiCredential", "Create an API credential, and show its secret once")
            .idempotent()
            .body(Field::all::<CreateApiCredentialRequest>(&["organisation_id"]))
            .required(&["label", "application_id"])
            .answers::<CreateApiCredentialResponse>()
            .refuses(&[PermissionMissing, GrantCeilingExceeded, OrganisationNotFound])
            .refuses(&[ApplicationNotFound, ApiCredentialsDisabled, TooManyApiCredentials])
            .refuses(&[OrganisationArchived, OrganisationSuspended, ServiceAccountNotFound])
            .forward::<CreateApiCredentialRequest>(),
        Operation::post("/api/organisations/{id}/api-credentials/{credential_id}/secret", 200)
            .named(
                "rotateApiCredentialSecret",
                "Rotate an API credential's secret, and show it once",
            )
            .body(Field::all::<RotateApiCredentialSecretRequest>(&[
                "organisation_id",
                "credential_id",
            ]))
            .answers::<RotateApiCredentialSecretResponse>()
            .refuses(&[PermissionMissing, GrantCeilingExceeded, OrganisationNotFound])
            .refuses(&[ServiceAccountNotFound, OrganisationArchived, OrganisationSuspended])
            .forward::<RotateApiCredentialSecretRequest>(),
        Operation::delete("/api/organisations/{id}/api-credentials/{credential_id}", 204)
            .named("deleteApiCredential", "Delete an API credential")
            .refuses(&[PermissionMissing, OrganisationNotFound, ServiceAccountNotFound])
            .forward::<DeleteApiCredentialRequest>(),
    ]
}

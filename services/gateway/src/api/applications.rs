//! Applications, and the access that members have to them.

use api::{Reason::*, organisation::v1::*};

use super::{
    call::{Call, Reply},
    openapi::{Endpoint, Field, Operation},
};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        Operation::post("/api/organisations/{id}/applications", 201)
            .named("createApplication", "Create an application")
            .idempotent()
            .body(Field::all::<CreateApplicationRequest>(&["organisation_id"]))
            .required(&["display_name"])
            .answers::<CreateApplicationResponse>()
            .with_etag()
            .with_location("/api/applications/{id}")
            .refuses(&[PermissionMissing, ApiReserved, RegistrationReserved])
            .refuses(&[SubjectSourceReserved, OrganisationNotFound, AddressForbidden])
            .refuses(&[OrganisationArchived, OrganisationSuspended])
            .forward::<CreateApplicationRequest>(),
        Operation::get("/api/organisations/{id}/applications", 200)
            .named("listApplications", "List the applications that an organisation can use")
            .query(Field::all::<ListApplicationsRequest>(&["organisation_id"]))
            .answers::<ListApplicationsResponse>()
            .refuses(&[OrganisationNotFound])
            .forward::<ListApplicationsRequest>(),
        Operation::get("/api/applications/{id}", 200)
            .named("getApplication", "Read an application")
            .answers::<Application>()
            .with_etag()
            .refuses(&[ApplicationNotFound])
            .forward::<GetApplicationRequest>(),
        Operation::patch("/api/applications/{id}", 200)
            .named("updateApplication", "Change an application")
            .idempotent()
            .conditional()
            .body(Field::shared::<CreateApplicationRequest, Application>(&[
                "organisation_id",
                "public",
                "client_id",
            ]))
            .body([Field::etag()])
            .answers::<Application>()
            .with_etag()
            .refuses(&[PermissionMissing, ApiReserved, RegistrationReserved])
            .refuses(&[SubjectSourceReserved, ApplicationNotFound, AddressForbidden])
            .refuses(&[OrganisationArchived, OrganisationSuspended])
            .forward::<UpdateApplicationRequest>(),
        Operation::delete("/api/applications/{id}", 204)
            .named("removeApplication", "Remove an application, and all access to it")
            .idempotent()
            .refuses(&[PermissionMissing, ResourceProtected, ApplicationNotFound])
            .forward::<RemoveApplicationRequest>(),
        Operation::post("/api/applications/{id}/callback-secret", 200)
            .named("rotateCallbackSecret", "Rotate the secret that signs an application's webhooks")
            .idempotent()
            .answers::<RotateCallbackSecretResponse>()
            .refuses(&[PermissionMissing, ApplicationNotFound, OrganisationArchived])
            .forward::<RotateCallbackSecretRequest>(),
        Operation::get("/api/applications/{id}/failed-callbacks", 200)
            .named("listFailedCallbacks", "List an application's failed webhooks")
            .query(Field::all::<ListFailedCallbacksRequest>(&["application_id"]))
            .answers::<ListFailedCallbacksResponse>()
            .refuses(&[PermissionMissing, ApplicationNotFound, OrganisationArchived])
            .forward::<ListFailedCallbacksRequest>(),
        Operation::post("/api/applications/{id}/failed-callbacks/resend", 200)
            .named("resendFailedCallbacks", "Resend an application's failed webhooks")
            .idempotent()
            .body(Field::all::<ResendFailedCallbacksRequest>(&["application_id"]))
            .answers::<ResendFailedCallbacksResponse>()
            .refuses(&[PermissionMissing, ApplicationNotFound, OrganisationArchived])
            .forward::<ResendFailedCallbacksRequest>(),
        Operation::post("/api/applications/{id}/test-callback", 200)
            .named("sendTestCallback", "Send a test webhook to an application")
            .idempotent()
            .answers::<SendTestCallbackResponse>()
            .refuses(&[PermissionMissing, ApplicationNotFound, OrganisationArchived])
            .refuses(&[TooManyTestCallbacks])
            .forward::<SendTestCallbackRequest>(),
        Operation::post("/api/applications/{id}/client-secret", 200)
            .named("rotateClientSecret", "Rotate an application's OpenID Connect client secret")
            .idempotent()
            .body(Field::all::<RotateClientSecretRequest>(&["id"]))
            .answers::<RotateClientSecretResponse>()
            .with_etag()
            .refuses(&[PermissionMissing, ApplicationNotFound, ApplicationPublic])
            .refuses(&[OrganisationArchived])
            .forward::<RotateClientSecretRequest>(),
        Operation::get("/api/organisations/{id}/applications/{application_id}/access", 200)
            .named("listApplicationAccess", "List who has access to an application")
            .query(Field::all::<ListApplicationAccessRequest>(&[
                "application_id",
                "organisation_id",
            ]))
            .answers::<ListApplicationAccessResponse>()
            .refuses(&[PermissionMissing, OrganisationNotFound, ApplicationNotFound])
            .refuses(&[SecondFactorRequired])
            .forward::<ListApplicationAccessRequest>(),
        Operation::put(
            "/api/organisations/{id}/applications/{application_id}/access/{user_id}",
            200,
        )
        .named("giveApplicationAccess", "Grant a member access to an application")
        .idempotent()
        .body(Field::all::<GrantApplicationAccessRequest>(&[
            "application_id",
            "organisation_id",
            "user_id",
            "etag",
        ]))
        .body([Field::etag()])
        .conditional()
        .answers::<ApplicationAccess>()
        .with_etag()
        .refuses(&[PermissionMissing, GrantCeilingExceeded, RoleNotInvitable])
        .refuses(&[OrganisationNotFound, ApplicationNotFound, MembershipNotFound, MemberRequired])
        .refuses(&[ApprovalRequired, OrganisationArchived, OrganisationSuspended])
        .refuses(&[InviterLostRight, ApplicationWithoutRedirect, RoleFromGroup])
        .refuses(&[SecondFactorRequired])
        .forward::<GrantApplicationAccessRequest>(),
        Operation::delete(
            "/api/organisations/{id}/applications/{application_id}/access/{user_id}",
            204,
        )
        .named("removeApplicationAccess", "Remove a member's access to an application")
        .idempotent()
        .conditional()
        .refuses(&[PermissionMissing, GrantCeilingExceeded, RoleNotInvitable])
        .refuses(&[OrganisationNotFound, ApplicationNotFound, AlreadyMember])
        .refuses(&[RoleFromGroup, SecondFactorRequired])
        .forward::<WithdrawApplicationAccessRequest>(),
        Operation::get("/api/applications/{application_id}/access/{user_id}", 200)
            .named("getPersonAccess", "Get the access of a person at all their organisations")
            .query(Field::all::<GetPersonAccessRequest>(&["application_id", "user_id", "subject"]))
            .answers::<GetPersonAccessResponse>()
            .refuses(&[PermissionMissing, ApplicationNotFound, AccessNotFound])
            .forward::<GetPersonAccessRequest>(),
        Operation::get("/api/applications/{application_id}/access", 200)
            .named("findPersonAccess", "Get the access of a person by their claim sub")
            .query(Field::all::<GetPersonAccessRequest>(&["application_id", "user_id"]))
            .required(&["subject"])
            .answers::<GetPersonAccessResponse>()
            .refuses(&[PermissionMissing, ApplicationNotFound, AccessNotFound])
            .handle(find_person_access),
        Operation::put("/api/organisations/{id}/bookings/{application_id}", 200)
            .named("bookApplication", "Book an application of the platform for a root")
            .idempotent()
            .answers::<Booking>()
            .refuses(&[PermissionMissing, OrganisationNotFound, ApplicationNotFound])
            .forward::<BookApplicationRequest>(),
        Operation::delete("/api/organisations/{id}/bookings/{application_id}", 204)
            .named("cancelBooking", "Cancel a root's booking of an application")
            .idempotent()
            .refuses(&[PermissionMissing, OrganisationNotFound, ApplicationNotFound])
            .forward::<CancelBookingRequest>(),
        Operation::get("/api/organisations/{id}/bookings", 200)
            .named("listOrganisationBookings", "List the bookings of a root")
            .query(Field::all::<ListBookingsRequest>(&["organisation_id"]))
            .answers::<ListBookingsResponse>()
            .refuses(&[PermissionMissing])
            .forward::<ListBookingsRequest>(),
        Operation::get("/api/applications/{id}/bookings", 200)
            .named("listApplicationBookings", "List the bookings of an application")
            .query(Field::all::<ListBookingsRequest>(&["application_id"]))
            .answers::<ListBookingsResponse>()
            .refuses(&[PermissionMissing])
            .forward::<ListBookingsRequest>(),
        Operation::get("/api/me/applications", 200)
            .named("listOwnApplications", "List the applications to which the caller has access")
            .query(Field::all::<ListOwnApplicationsRequest>(&[]))
            .answers::<ListOwnApplicationsResponse>()
            .forward::<ListOwnApplicationsRequest>(),
    ]
}

/// Returns the claims of the person who has this `sub`.
///
/// A subject can contain slashes, which some proxies decode in a path.
async fn find_person_access(mut call: Call) -> Reply {
    // Without a subject, the RPC asks for its alternative, which this route does not have.
    call.renames.push(("user_id".to_owned(), "subject".to_owned()));
    call.forward::<GetPersonAccessRequest>().await
}

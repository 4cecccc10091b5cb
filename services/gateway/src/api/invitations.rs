//! Invitations.
//!
//! A normal response has exactly eight fields, for clients that refuse others. `view=full` adds everything else that
//! Usher knows.

mod view;

use api::{
    Reason::*,
    organisation::v1::{invitation_service_client::InvitationServiceClient, *},
};
use axum::http::StatusCode;
use serde_json::json;
use service::Peer;

use self::view::{InvitationView, Invitations, View};
use super::{
    answer::answer,
    call::{Call, Reply},
    openapi::{Endpoint, Field, JSON, Operation},
};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        Operation::post("/api/organisation-invitations", 201)
            .named("createInvitation", "Invite an email address to an organisation")
            .idempotent()
            .query(Field::some::<Invitation>(&["organisation_id"]))
            .query([View::field()])
            .body(Field::some::<Invitation>(&["organisation_id", "email"]))
            .body(Field::all::<CreateInvitationRequest>(&["invitation"]))
            .body(Field::some::<Invitation>(&["skip_default_application"]))
            .body(offer())
            .body_example(json!({
                "organisation_id": "2e8ccd2b-f83f-4fe8-b845-c54ab7808715",
                "email": "invitee@example.com",
                "role": "user"
            }))
            .required(&["email"])
            .answers_as::<InvitationView>(JSON)
            .with_etag()
            .refuses(&[PermissionMissing, GrantCeilingExceeded, RoleNotInvitable, OwnAttributes])
            .refuses(&[CallbackNotRegistered, ConfirmationRequired, OrganisationNotFound])
            .refuses(&[ApplicationNotFound, InvitationPending, AlreadyMember, AccountExists])
            .refuses(&[DomainNotAllowed, PasswordAccountsRefused])
            .refuses(&[ApplicationWithoutRedirect, OrganisationArchived, OrganisationSuspended])
            .refuses(&[TooManyInvitations, SecondFactorRequired])
            .handle(create),
        Operation::get("/api/organisation-invitations", 200)
            .named("listInvitations", "List the invitations of an organisation")
            .query(Field::all::<ListInvitationsRequest>(&[]))
            .query([View::field()])
            .required(&["organisation_id"])
            .answers_as::<Invitations>(JSON)
            .refuses(&[PermissionMissing, OrganisationNotFound, SecondFactorRequired])
            .handle(list),
        Operation::get("/api/organisation-invitations/{id}", 200)
            .named("getInvitation", "Read an invitation")
            .query([View::field()])
            .answers_as::<InvitationView>(JSON)
            .with_etag()
            .refuses(&[InvitationNotFound])
            .handle(get),
        Operation::patch("/api/organisation-invitations/{id}", 200)
            .named("updateInvitation", "Accept, decline, revoke or change an invitation")
            .idempotent()
            .conditional()
            .query([View::field()])
            .body([
                Field::one_of(
                    "status",
                    &OUTCOMES,
                    "The new status; only `link_token` may come with it.",
                ),
                Field::etag(),
            ])
            .body(Field::some::<AcceptInvitationRequest>(&["link_token"]))
            .body(Field::some::<Invitation>(&["expires_at"]))
            .body(offer())
            .body_example(json!({"status": "accepted"}))
            .answers_as::<InvitationView>(JSON)
            .with_etag()
            .refuses(&[PermissionMissing, InviteeRequired, GrantCeilingExceeded, OwnAttributes])
            .refuses(&[RoleNotInvitable, CallbackNotRegistered, ConfirmationRequired])
            .refuses(&[InvitationNotFound, ApplicationNotFound, InvitationAccepted])
            .refuses(&[InvitationRevoked, InvitationExpired, AccountManagedByRoot])
            .refuses(&[InvitationDeclined, InviterLostRight, OrganisationArchived])
            .refuses(&[OrganisationSuspended, DomainNotAllowed, ApplicationWithoutRedirect])
            .refuses(&[MembershipSuspended, SecondFactorRequired, DirectoryRequired])
            .refuses(&[RoleFromGroup, LastOwner, PasswordAccountsRefused, AccountUnusable])
            .refuses(&[InvitationSuperseded, JoinLinkRoleAdministrative, MembershipOutlastsOffer])
            .handle(update),
        Operation::post("/api/organisation-invitations/{id}/reissue", 200)
            .named("reissueInvitation", "Resend an invitation with a new link")
            .idempotent()
            .query([View::field()])
            .answers_as::<InvitationView>(JSON)
            .with_etag()
            .refuses(&[PermissionMissing, GrantCeilingExceeded, RoleNotInvitable])
            .refuses(&[ConfirmationRequired, InvitationNotFound, RoleNotFound, InvitationAccepted])
            .refuses(&[InvitationRevoked, InvitationDeclined, InvitationPending, DomainNotAllowed])
            .refuses(&[OrganisationArchived, OrganisationSuspended, PasswordAccountsRefused])
            .refuses(&[MembershipSuspended, InviterLostRight, InvitationSuperseded])
            .refuses(&[AddressSuppressed, JoinLinkEnded, JoinLinkFull, JoinLinksDisabled])
            .refuses(&[JoinLinkRoleAdministrative, TooManyInvitations, MembershipOutlastsOffer])
            .handle(reissue),
        Operation::post("/api/organisation-invitations/{id}/resend", 200)
            .named("resendInvitation", "Resend an invitation in the name of its inviter")
            .idempotent()
            .query([View::field()])
            .answers_as::<InvitationView>(JSON)
            .with_etag()
            .refuses(&[PermissionMissing, InvitationNotFound, InvitationAccepted])
            .refuses(&[InvitationRevoked, InvitationDeclined, InvitationPending])
            .refuses(&[InvitationSuperseded, InviterLostRight, DomainNotAllowed])
            .refuses(&[MembershipSuspended, OrganisationArchived, OrganisationSuspended])
            .refuses(&[PasswordAccountsRefused, AddressSuppressed, JoinLinkEnded, JoinLinkFull])
            .refuses(&[JoinLinksDisabled, JoinLinkRoleAdministrative, TooManyInvitations])
            .refuses(&[MembershipOutlastsOffer])
            .handle(resend),
        Operation::post("/api/organisation-invitations/{id}/correct-email", 201)
            .named("correctInvitationEmail", "Revoke an invitation and invite the correct address")
            .idempotent()
            .query([View::field()])
            .body(Field::some::<CorrectInvitationEmailRequest>(&["email"]))
            .required(&["email"])
            .answers_as::<InvitationView>(JSON)
            .with_etag()
            .refuses(&[PermissionMissing, GrantCeilingExceeded, RoleNotInvitable, OwnAttributes])
            .refuses(&[CallbackNotRegistered, InvitationNotFound, ApplicationNotFound])
            .refuses(&[RoleNotFound, InvitationAccepted, InvitationRevoked, InvitationDeclined])
            .refuses(&[InvitationPending, AlreadyMember, AccountExists])
            .refuses(&[DomainNotAllowed, PasswordAccountsRefused, ApplicationWithoutRedirect])
            .refuses(&[OrganisationArchived, OrganisationSuspended, TooManyInvitations])
            .handle(correct_email),
        Operation::post("/api/organisation-invitations/take-over", 200)
            .named(
                "takeOverInvitations",
                "Take over the invitations of those who may no longer invite",
            )
            .idempotent()
            .query(Field::all::<TakeOverInvitationsRequest>(&["inviter_ids"]))
            .required(&["organisation_id"])
            .answers::<TakeOverInvitationsResponse>()
            .refuses(&[PermissionMissing, OrganisationNotFound, OrganisationArchived])
            .refuses(&[OrganisationSuspended])
            .handle(take_over),
        Operation::get("/api/organisation-invitations/orphaned", 200)
            .named("countOrphanedInvitations", "Count the invitations that need to be taken over")
            .query(Field::all::<CountOrphanedInvitationsRequest>(&["inviter_ids"]))
            .required(&["organisation_id"])
            .answers::<CountOrphanedInvitationsResponse>()
            .refuses(&[PermissionMissing, OrganisationNotFound])
            .forward::<CountOrphanedInvitationsRequest>(),
        Operation::get("/api/me/invitations", 200)
            .named("listOwnInvitations", "List the invitations to the caller")
            .query(Field::all::<ListOwnInvitationsRequest>(&["user_id"]))
            .answers::<ListOwnInvitationsResponse>()
            .forward::<ListOwnInvitationsRequest>(),
        Operation::get("/api/users/{id}/invitations", 200)
            .named("listUserInvitations", "List the invitations to a person")
            .query(Field::all::<ListOwnInvitationsRequest>(&["user_id"]))
            .answers::<ListOwnInvitationsResponse>()
            .refuses(&[PermissionMissing])
            .forward::<ListOwnInvitationsRequest>(),
    ]
}

/// Our names of some fields, each with a second name that some clients send.
const ALIASES: [(&str, &str); 3] =
    [("first_name", "firstName"), ("last_name", "lastName"), ("application_id", "application")];

#[derive(Clone, Copy)]
enum Outcome {
    Accept,
    Decline,
    Revoke,
}

const OUTCOMES: [(&str, Outcome); 3] =
    [("accepted", Outcome::Accept), ("declined", Outcome::Decline), ("revoked", Outcome::Revoke)];

/// Invites an address, to which one email goes out.
///
/// `organisation_id` may be in the query, in the body, or in both with the same value.
async fn create(mut call: Call) -> Reply {
    for (ours, theirs) in ALIASES {
        call.body.alias(ours, theirs);
    }
    read_role(&mut call);
    let view = View::read(&mut call.query);
    let response = service(&call).create_invitation(call.request()?).await;
    view.answer(&call, call.response(response)?.invitation)
}

/// Lists the invitations of an organisation, newest last.
///
/// `recursive` adds those of the organisations below it. Without `status` the list has invitations in every state.
async fn list(mut call: Call) -> Reply {
    let view = View::read(&mut call.query);
    let response = service(&call).list_invitations(call.request()?).await;
    let ListInvitationsResponse { invitations, next_page_token, total_size } =
        call.response(response)?;
    let invitations = invitations.into_iter().map(|invitation| view.of(invitation)).collect();
    Ok(answer(StatusCode::OK, Invitations { invitations, next_page_token, total_size }, "", ""))
}

/// Returns one invitation.
///
/// An invitation that the caller may not see gets the same response as one that does not exist.
async fn get(mut call: Call) -> Reply {
    let view = View::read(&mut call.query);
    let response = service(&call).get_invitation(call.request()?).await;
    view.answer(&call, call.response(response)?.invitation)
}

/// Accepts, declines, revokes or changes an invitation.
///
/// `{"status": "accepted" | "declined"}` is for the invitee, `{"status": "revoked"}` for everybody who may revoke
/// invitations there. `status` cannot be combined with other fields, except an invitee's with `link_token`.
///
/// All other fields change a pending invitation; `null` removes a value. With an `etag` the change happens only if
/// nobody has changed the invitation since.
async fn update(mut call: Call) -> Reply {
    let view = View::read(&mut call.query);
    let mut service = service(&call);
    let link_token = call.body.text("link_token");
    let outcome = call.has("status").then(|| call.choice("status", &OUTCOMES)).transpose()?;
    if !link_token.is_empty() && !matches!(outcome, Some(Outcome::Accept | Outcome::Decline)) {
        call.body.fields.reject("link_token", "expected only with the status accepted or declined");
    }
    let response = match outcome {
        Some(Outcome::Accept) => {
            call.body.add("link_token", link_token.into());
            service.accept_invitation(call.request()?).await.map(|it| it.map(|it| it.invitation))
        }
        Some(Outcome::Decline) => {
            call.body.add("link_token", link_token.into());
            service.decline_invitation(call.request()?).await.map(|it| it.map(|it| it.invitation))
        }
        Some(Outcome::Revoke) => {
            service.revoke_invitation(call.request()?).await.map(|it| it.map(|it| it.invitation))
        }
        None => {
            read_role(&mut call);
            service.update_invitation(call.request()?).await.map(|it| it.map(|it| it.invitation))
        }
    };
    view.answer(&call, call.response(response)?)
}

/// Sends a new email with a new link.
///
/// The earlier link stops working.
async fn reissue(mut call: Call) -> Reply {
    let view = View::read(&mut call.query);
    let response = service(&call).reissue_invitation(call.request()?).await;
    view.answer(&call, call.response(response)?.invitation)
}

/// Sends a new email with a new link, and keeps the inviter.
async fn resend(mut call: Call) -> Reply {
    let view = View::read(&mut call.query);
    let response = service(&call).resend_invitation(call.request()?).await;
    view.answer(&call, call.response(response)?.invitation)
}

/// Replaces an invitation with one to a corrected address.
/// Returns the new invitation.
async fn correct_email(mut call: Call) -> Reply {
    let view = View::read(&mut call.query);
    let response = service(&call).correct_invitation_email(call.request()?).await;
    view.answer(&call, call.response(response)?.invitation)
}

fn service(call: &Call) -> InvitationServiceClient<Peer> {
    call.gateway.invitations(call.auth.clone())
}

/// Returns the fields that creating and changing an invitation share.
fn offer() -> Vec<Field> {
    let mut fields =
        Field::some::<Invitation>(&[&["display_name"][..], &Invitation::OFFER].concat());
    fields.push(Field::text(
        "role",
        "The key of a role of the organisation, or else of the application, instead of `roles`; \
         the default role if left out, unless the policy requires one.",
    ));
    fields
}

/// Serves 0.6: without `skip_privileged`, its service takes over all privileged invitations.
async fn take_over(mut call: Call) -> Reply {
    let mut request = call.request::<TakeOverInvitationsRequest>()?;
    request.get_mut().skip_privileged = true;
    let response = service(&call).take_over_invitations(request).await;
    call.answer(response)
}

/// Reads `role` as the list `roles`. Several keys are separated by spaces.
fn read_role(call: &mut Call) {
    let given = call.body.present(&["role", "roles"]);
    if given.len() == 2 {
        call.body.fields.reject("role", "expected either role or roles, not both");
    }
    let role = call.body.text("role");
    if given == ["role"] {
        call.body.add("roles", role.split_whitespace().collect());
        call.renames.push(("roles".to_owned(), "role".to_owned()));
    }
}

//! The member, invitee or requester who gets the confirmed role.

use std::collections::BTreeMap;

use api::{
    Reason,
    organisation::v1::{
        AccessRequest, AccessRequestState, GetAccessRequestRequest, GetInvitationRequest,
        GetMembershipRequest, ImportInvitationsRequest, ImportInvitationsResponse, ImportOutcome,
        Invitation, InvitationState,
    },
};
use gateway_web::http::clients::Gateway;
use service::Auth;
use tonic::Status;

use super::action::RoleAction;

const IMPOSSIBLE: &str = "confirm-role.impossible";

#[derive(Default)]
pub(super) struct RoleRecipient {
    pub organisation_id: String,
    /// The application of their invitation or request. May be empty.
    pub application_id: String,
    /// The name of the application that comes with an invitation. May be empty.
    pub offered_application: String,
    /// The roles in that application, by their names if these are known.
    pub application_roles: Vec<String>,
    pub attributes: BTreeMap<String, String>,
    pub email: String,
    pub name: String,
    pub is_service_account: bool,
    /// The keys of the roles that they have, are offered or request.
    pub roles: Vec<String>,
    pub role_names: Vec<String>,
    /// The keys of the roles that a member can get only with an approval.
    pub roles_to_propose: Vec<String>,
    pub etag: String,
    /// The message that says why the action would be refused.
    pub obstacle: Option<&'static str>,
}

impl RoleRecipient {
    pub(super) async fn read(
        gateway: &Gateway,
        auth: Auth,
        organisation_id: String,
        action: RoleAction,
        target: String,
        role: &str,
    ) -> Result<Self, Status> {
        Ok(match action {
            RoleAction::Grant | RoleAction::Propose | RoleAction::Resume => {
                let request = GetMembershipRequest {
                    organisation_id,
                    user_id: target,
                    show_allowed_changes: true,
                };
                let found = gateway.memberships(auth).get_membership(request).await?.into_inner();
                let member = found.membership.unwrap_or_default();
                let allowed = found.allowed_changes.unwrap_or_default();
                let mut possible = allowed
                    .roles_to_give
                    .iter()
                    .chain(&allowed.roles_to_propose)
                    .chain(&member.roles);
                let is_allowed = match action {
                    RoleAction::Resume => allowed.may_resume,
                    _ => possible.any(|key| key.eq_ignore_ascii_case(role)),
                };
                Self {
                    obstacle: (!is_allowed).then_some(IMPOSSIBLE),
                    organisation_id: member.organisation_id,
                    email: member.email,
                    name: member.display_name,
                    is_service_account: member.is_service_account,
                    roles: member.roles,
                    role_names: member.role_display_names,
                    roles_to_propose: allowed.roles_to_propose,
                    etag: member.etag,
                    ..Default::default()
                }
            }
            RoleAction::Invite => Self { organisation_id, email: target, ..Default::default() },
            RoleAction::Offer | RoleAction::Resend => {
                let request = GetInvitationRequest { id: target };
                let found = gateway.invitations(auth).get_invitation(request).await?;
                let invitation = found.into_inner().invitation.unwrap_or_default();
                Self {
                    obstacle: invitation_obstacle(&invitation, action),
                    application_roles: gateway_web::offer::application_roles(&invitation).to_vec(),
                    offered_application: invitation.application_display_name,
                    attributes: invitation.attributes,
                    organisation_id: invitation.organisation_id,
                    application_id: invitation.application_id,
                    email: invitation.email,
                    name: invitation.display_name,
                    roles: invitation.roles,
                    role_names: invitation.role_display_names,
                    etag: invitation.etag,
                    ..Default::default()
                }
            }
            RoleAction::Approve => {
                let request = GetAccessRequestRequest { id: target };
                let found = gateway.access_requests(auth).get_access_request(request).await?;
                let request = found.into_inner().access_request.unwrap_or_default();
                Self {
                    obstacle: request_obstacle(&request),
                    organisation_id: request.organisation_id,
                    application_id: request.application_id,
                    email: request.requester_email,
                    name: request.requester_display_name,
                    roles: request.roles,
                    role_names: request.role_display_names,
                    offered_application: request.offered_application_display_name,
                    application_roles: request.offered_application_roles,
                    ..Default::default()
                }
            }
        })
    }
}

/// Returns the message that says why a new invitation would be refused. It asks for a dry run of an import.
pub(super) async fn new_invitation_obstacle(
    gateway: &Gateway,
    person: Auth,
    invitation: Invitation,
) -> Result<Option<&'static str>, Status> {
    let row = ImportInvitationsRequest {
        dry_run: true,
        invitation: Some(invitation),
        ..Default::default()
    };
    let mut invitations = gateway.invitations(person);
    let mut results =
        invitations.import_invitations(futures::stream::iter([row])).await?.into_inner();
    let mut result = ImportInvitationsResponse::default();
    // A stream that is dropped before its end would cancel the call.
    while let Some(next) = results.message().await? {
        result = next;
    }
    Ok(match result.outcome() {
        ImportOutcome::Created | ImportOutcome::Unspecified => None,
        ImportOutcome::Exists if result.invitation_id.is_empty() => Some("invite-member"),
        ImportOutcome::Exists | ImportOutcome::Differs => Some("invite-pending"),
        ImportOutcome::Refused => Some(match Reason::named(&result.reason) {
            Reason::AccountExists => "invite-account-exists",
            Reason::DomainNotAllowed | Reason::PasswordAccountsRefused => "confirm-role.address",
            _ => IMPOSSIBLE,
        }),
    })
}

fn invitation_obstacle(invitation: &Invitation, action: RoleAction) -> Option<&'static str> {
    match (action, invitation.state()) {
        (RoleAction::Offer, _) if invitation.may_update => None,
        (RoleAction::Resend, _) if invitation.may_reissue || invitation.may_remind => None,
        (RoleAction::Resend, _) if invitation.is_reissue_suppressed => Some("invitation-blocked"),
        (_, InvitationState::Pending) | (RoleAction::Resend, InvitationState::Expired) => {
            Some(IMPOSSIBLE)
        }
        (_, InvitationState::Expired) => Some("access-offer-expired"),
        _ => Some("invitation-settled"),
    }
}

fn request_obstacle(request: &AccessRequest) -> Option<&'static str> {
    match Reason::named(&request.obstacle) {
        _ if request.state() != AccessRequestState::Pending => Some("request-settled"),
        _ if request.obstacle.is_empty() => None,
        Reason::OwnRequest => Some("request-obstacle-involved"),
        Reason::GrantCeilingExceeded => Some("request-above-ceiling"),
        _ => Some(IMPOSSIBLE),
    }
}

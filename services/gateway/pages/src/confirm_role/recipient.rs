//! The member, invitee or requester who gets the confirmed role.

use api::organisation::v1::{GetAccessRequestRequest, GetInvitationRequest, GetMembershipRequest};
use gateway_web::http::clients::Gateway;
use service::Auth;
use tonic::Status;

use super::action::RoleAction;

#[derive(Default)]
pub(super) struct RoleRecipient {
    pub organisation_id: String,
    /// The application of their invitation or request. May be empty.
    pub application_id: String,
    /// The name of the application that comes with an approved invitation. May be empty.
    pub offered_application: String,
    pub email: String,
    pub name: String,
    pub is_service_account: bool,
    /// The keys of the roles that they have, are offered or request.
    pub roles: Vec<String>,
    pub role_names: Vec<String>,
    /// The keys of the roles that a member can get only with an approval.
    pub roles_to_propose: Vec<String>,
    pub etag: String,
}

impl RoleRecipient {
    pub(super) async fn read(
        gateway: &Gateway,
        auth: Auth,
        organisation_id: String,
        action: RoleAction,
        target: String,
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
                Self {
                    organisation_id: member.organisation_id,
                    email: member.email,
                    name: member.display_name,
                    is_service_account: member.is_service_account,
                    roles: member.roles,
                    role_names: member.role_display_names,
                    roles_to_propose: found.allowed_changes.unwrap_or_default().roles_to_propose,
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
                    organisation_id: request.organisation_id,
                    application_id: request.application_id,
                    email: request.requester_email,
                    name: request.requester_display_name,
                    roles: request.roles,
                    role_names: request.role_display_names,
                    offered_application: request.offered_application_display_name,
                    ..Default::default()
                }
            }
        })
    }
}

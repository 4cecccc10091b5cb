//! The changes that an application can ask a person to confirm.

use std::collections::BTreeSet;

use api::organisation::v1::{
    ApproveAccessRequestRequest, CreateAccessRequestRequest, CreateInvitationRequest, Invitation,
    Membership, ReissueInvitationRequest, ResumeMembershipRequest, UpdateInvitationRequest,
    UpdateMembershipRequest,
};
use gateway_web::{
    Form, form_rejection::Row, http::clients::Gateway, language, openid::parameters::Parameters,
};
use kernel::{EmailAddress, parse_id};
use prost_types::FieldMask;
use tonic::Status;

use super::Confirmation;
use crate::form_messages::{
    CHANGED_INVITATION, CONFIRMED_ROLE, DECISION, EXISTING_INVITATION, INVITED_ADDRESS, MEMBER,
    OFFER, beside,
};

#[derive(Clone, Copy)]
pub(super) enum RoleAction {
    /// Adds the role to a membership.
    Grant,
    /// Stands in for [`Self::Grant`] where the role needs an approval.
    Propose,
    Resume,
    Invite,
    /// Adds the role to a pending invitation.
    Offer,
    Resend,
    Approve,
}

impl RoleAction {
    /// Returns the action of a link, with the identifier or address of its target. `None` if the link is malformed.
    pub(super) fn parse(link: &Parameters) -> Option<(Self, String)> {
        let names = ["user_id", "email", "invitation_id", "access_request_id"];
        let given: Vec<_> = names.into_iter().filter(|name| !link.text(name).is_empty()).collect();
        let [name] = given[..] else { return None };
        let has_role = !link.text("role").is_empty();
        let action = match (name, link.text("action"), has_role) {
            ("user_id", "", true) => Self::Grant,
            ("user_id", "resume", false) => Self::Resume,
            ("email", "", true) => Self::Invite,
            ("invitation_id", "", true) => Self::Offer,
            ("invitation_id", "resend", false) => Self::Resend,
            ("access_request_id", "approve", false) => Self::Approve,
            _ => return None,
        };
        let target = match action {
            Self::Invite => EmailAddress::parse(link.text(name)).ok()?.as_str().to_owned(),
            _ => parse_id(link.text(name)).ok()?.to_string(),
        };
        Some((action, target))
    }

    /// Returns the message that says what the application asks for.
    pub(super) fn message(self) -> &'static str {
        match self {
            Self::Grant => "confirm-role.grant",
            Self::Propose => "confirm-role.propose",
            Self::Resume => "confirm-role.resume",
            Self::Invite => "confirm-role.invite",
            Self::Offer => "confirm-role.offer",
            Self::Resend => "confirm-role.resend",
            Self::Approve => "confirm-role.approve",
        }
    }

    /// Returns the messages for a refusal of [`Confirmation::apply`].
    pub(super) fn form_messages(self) -> Vec<Row> {
        let rows: &[&[Row]] = match self {
            Self::Grant | Self::Propose | Self::Resume => &[CONFIRMED_ROLE, MEMBER],
            Self::Offer => &[CONFIRMED_ROLE, CHANGED_INVITATION, OFFER, EXISTING_INVITATION],
            Self::Invite | Self::Resend => {
                &[CONFIRMED_ROLE, INVITED_ADDRESS, OFFER, EXISTING_INVITATION]
            }
            Self::Approve => &[CONFIRMED_ROLE, DECISION],
        };
        beside("actions", rows)
    }
}

impl Confirmation {
    /// Returns the invitation that [`RoleAction::Invite`] creates.
    pub(super) fn new_invitation(&self) -> Invitation {
        Invitation {
            organisation_id: self.organisation.id.clone(),
            application_id: self.application_id.clone(),
            email: self.target.clone(),
            // The person confirms only what the page shows.
            skip_default_application: true,
            locale: language::preferred_tag().to_owned(),
            roles: self.role.iter().map(|role| role.key.clone()).collect(),
            ..Default::default()
        }
    }

    /// Makes the change, and returns the `result` for the application.
    pub(super) async fn apply(
        &self,
        gateway: &Gateway,
        form: &Form,
    ) -> Result<&'static str, Status> {
        let auth = self.auth.clone();
        let organisation_id = self.organisation.id.clone();
        let target = self.target.clone();
        let role = self.role.as_ref().map(|role| role.key.clone());
        // After a double click, the set makes the second request equal to the first.
        let roles = BTreeSet::from_iter(self.recipient.roles.iter().cloned().chain(role.clone()));
        let roles = Vec::from_iter(roles);
        let update_mask = Some(FieldMask { paths: vec!["roles".to_owned()] });
        let etag = form.text("etag").to_owned();
        let request_id = form.text("request_id").to_owned();
        match self.action {
            RoleAction::Grant => {
                let membership = Some(Membership {
                    organisation_id,
                    user_id: target,
                    roles,
                    etag,
                    ..Default::default()
                });
                let request = UpdateMembershipRequest { membership, update_mask, request_id };
                gateway.memberships(auth).update_membership(request).await?;
            }
            RoleAction::Propose => {
                let request = CreateAccessRequestRequest {
                    organisation_id,
                    member_id: target,
                    role: role.unwrap_or_default(),
                    request_id,
                    ..Default::default()
                };
                gateway.access_requests(auth).create_access_request(request).await?;
                return Ok("requested");
            }
            RoleAction::Resume => {
                let request =
                    ResumeMembershipRequest { organisation_id, user_id: target, request_id };
                gateway.memberships(auth).resume_membership(request).await?;
            }
            RoleAction::Invite => {
                let invitation = Some(self.new_invitation());
                let request =
                    CreateInvitationRequest { invitation, request_id, ..Default::default() };
                gateway.invitations(auth).create_invitation(request).await?;
            }
            RoleAction::Offer => {
                let invitation = Some(Invitation { id: target, roles, etag, ..Default::default() });
                let request = UpdateInvitationRequest { invitation, update_mask, request_id };
                gateway.invitations(auth).update_invitation(request).await?;
            }
            RoleAction::Resend => {
                let request = ReissueInvitationRequest { id: target, request_id };
                gateway.invitations(auth).reissue_invitation(request).await?;
            }
            RoleAction::Approve => {
                let request =
                    ApproveAccessRequestRequest { id: target, reason: String::new(), request_id };
                gateway.access_requests(auth).approve_access_request(request).await?;
            }
        }
        Ok("confirmed")
    }
}

//! The invitations, and the links in their emails.

use api::organisation::v1::{
    self as organisation, Invitation, InvitationState, invitation_service_server::InvitationService,
};
use tonic::{Request, Response};

use super::{Answer, FakeServices};

impl InvitationService for FakeServices {
    async fn count_orphaned_invitations(
        &self,
        _: Request<organisation::CountOrphanedInvitationsRequest>,
    ) -> Answer<organisation::CountOrphanedInvitationsResponse> {
        Ok(Response::new(Default::default()))
    }

    async fn take_over_invitations(
        &self,
        request: Request<organisation::TakeOverInvitationsRequest>,
    ) -> Answer<organisation::TakeOverInvitationsResponse> {
        self.keep("TakeOverInvitations", request)?;
        Ok(Response::new(Default::default()))
    }

    async fn create_invitation(
        &self,
        request: Request<organisation::CreateInvitationRequest>,
    ) -> Answer<organisation::CreateInvitationResponse> {
        let asked = request.get_ref().invitation.clone().unwrap_or_default();
        let (id, email, roles) = (&asked.organisation_id, &asked.email, asked.roles.join(" "));
        self.note("CreateInvitation", &format!("{id} {email} [{roles}]"), &request)?;
        self.remember(request.get_ref().clone());
        let mut state = self.0.lock().unwrap();
        state.created.push(request.into_inner());
        if let Some(refusal) = state.refusals.get(&*asked.email) {
            return Err(refusal.clone());
        }
        let invitation = Some(Invitation { email: asked.email, ..state.invitation.clone() });
        Ok(Response::new(organisation::CreateInvitationResponse { invitation }))
    }

    async fn get_invitation(
        &self,
        request: Request<organisation::GetInvitationRequest>,
    ) -> Answer<organisation::GetInvitationResponse> {
        self.keep("GetInvitation", request)?;
        let may_revoke = self.0.lock().unwrap().permissions.contains(&"invitations.revoke");
        let invitation = self
            .invitation()
            .map(|it| organisation::Invitation { may_revoke: it.may_revoke || may_revoke, ..it });
        Ok(Response::new(organisation::GetInvitationResponse { invitation }))
    }

    async fn list_invitations(
        &self,
        request: Request<organisation::ListInvitationsRequest>,
    ) -> Answer<organisation::ListInvitationsResponse> {
        self.keep("ListInvitations", request)?;
        let invitations = self.invitation().into_iter().collect();
        let next_page_token = "next".to_owned();
        Ok(Response::new(organisation::ListInvitationsResponse {
            invitations,
            next_page_token,
            total_size: 7,
        }))
    }

    async fn renew_invitation_link(
        &self,
        request: Request<organisation::RenewInvitationLinkRequest>,
    ) -> Answer<organisation::RenewInvitationLinkResponse> {
        self.keep("RenewInvitationLink", request)?;
        Ok(Response::new(Default::default()))
    }

    async fn reissue_invitation(
        &self,
        request: Request<organisation::ReissueInvitationRequest>,
    ) -> Answer<organisation::ReissueInvitationResponse> {
        self.keep("ReissueInvitation", request)?;
        let invitation = self.invitation();
        Ok(Response::new(organisation::ReissueInvitationResponse { invitation }))
    }

    async fn resend_invitation(
        &self,
        request: Request<organisation::ResendInvitationRequest>,
    ) -> Answer<organisation::ResendInvitationResponse> {
        self.keep("ResendInvitation", request)?;
        let invitation = self.invitation();
        Ok(Response::new(organisation::ResendInvitationResponse { invitation }))
    }

    async fn correct_invitation_email(
        &self,
        request: Request<organisation::CorrectInvitationEmailRequest>,
    ) -> Answer<organisation::CorrectInvitationEmailResponse> {
        self.keep("CorrectInvitationEmail", request)?;
        let invitation = self.invitation();
        Ok(Response::new(organisation::CorrectInvitationEmailResponse { invitation }))
    }

    async fn revoke_invitation(
        &self,
        request: Request<organisation::RevokeInvitationRequest>,
    ) -> Answer<organisation::RevokeInvitationResponse> {
        self.keep("RevokeInvitation", request)?;
        let invitation = self.invitation();
        Ok(Response::new(organisation::RevokeInvitationResponse { invitation }))
    }

    async fn list_own_invitations(
        &self,
        request: Request<organisation::ListOwnInvitationsRequest>,
    ) -> Answer<organisation::ListOwnInvitationsResponse> {
        self.keep("ListOwnInvitations", request)?;
        Ok(Response::new(organisation::ListOwnInvitationsResponse {
            invitations: vec![organisation::OwnInvitation {
                invitation: self.invitation(),
                organisation_display_name: "ABC Holdings".to_owned(),
                may_resend: self.invitation().is_some_and(|it| it.may_reissue),
                ..Default::default()
            }],
            ..Default::default()
        }))
    }

    async fn update_invitation(
        &self,
        request: Request<organisation::UpdateInvitationRequest>,
    ) -> Answer<organisation::UpdateInvitationResponse> {
        self.keep("UpdateInvitation", request)?;
        let invitation = self.invitation();
        Ok(Response::new(organisation::UpdateInvitationResponse { invitation }))
    }

    async fn decline_invitation(
        &self,
        request: Request<organisation::DeclineInvitationRequest>,
    ) -> Answer<organisation::DeclineInvitationResponse> {
        self.note("DeclineInvitation", &request.get_ref().id, &request)?;
        self.remember(request.into_inner());
        let invitation = self.invitation();
        Ok(Response::new(organisation::DeclineInvitationResponse { invitation }))
    }

    async fn decline_invitation_link(
        &self,
        request: Request<organisation::DeclineInvitationLinkRequest>,
    ) -> Answer<organisation::DeclineInvitationLinkResponse> {
        self.note("DeclineInvitationLink", &request.get_ref().link_token, &request)?;
        Ok(Response::new(organisation::DeclineInvitationLinkResponse {}))
    }

    async fn accept_invitation(
        &self,
        request: Request<organisation::AcceptInvitationRequest>,
    ) -> Answer<organisation::AcceptInvitationResponse> {
        self.note("AcceptInvitation", &request.get_ref().id, &request)?;
        self.remember(request.into_inner());
        let redirect_url = self.0.lock().unwrap().link.redirect_url.to_owned();
        let invitation = self.invitation();
        let organisation_display_name = self.0.lock().unwrap().organisation.clone();
        Ok(Response::new(organisation::AcceptInvitationResponse {
            invitation,
            redirect_url,
            organisation_display_name,
        }))
    }

    async fn inspect_invitation_link(
        &self,
        request: Request<organisation::InspectInvitationLinkRequest>,
    ) -> Answer<organisation::InspectInvitationLinkResponse> {
        self.note("InspectInvitationLink", &request.get_ref().link_token, &request)?;
        let link = self.0.lock().unwrap().link.clone();
        let found = self.invitation().unwrap();
        if found.state() != InvitationState::Pending {
            return Ok(Response::new(organisation::InspectInvitationLinkResponse {
                appearance: None,
                invitation: Some(Invitation {
                    id: found.id,
                    state: found.state,
                    locale: found.locale,
                    invitee_id: found.invitee_id,
                    ..Default::default()
                }),
                redirect_url: link.redirect_url.to_owned(),
                ..Default::default()
            }));
        }
        Ok(Response::new(organisation::InspectInvitationLinkResponse {
            sign_in_policy: None,
            help_text: String::new(),
            appearance: None,
            invitation: Some(found),
            organisation_display_name: self.0.lock().unwrap().organisation.clone(),
            application_display_name: link.application.to_owned(),
            redirect_url: link.redirect_url.to_owned(),
            inviter_display_name: link.inviter.to_owned(),
            family_name: String::new(),
            given_name: String::new(),
            root_id: String::new(),
        }))
    }
}

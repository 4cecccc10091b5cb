//! The organisation, its invitations and its members.

use api::organisation::v1::{
    invitation_service_client::InvitationServiceClient,
    organisation_service_client::OrganisationServiceClient,
    permission_service_client::PermissionServiceClient, *,
};

use crate::{
    oracle::{Outcome, forbid, succeeds},
    truth::{self, Address, Person, Policy, Random},
    world::{World, call, token_of},
};

impl World {
    pub async fn create_organisation(&mut self, policy: Policy) -> Outcome {
        let mut wanted = SignInPolicy::default();
        match policy {
            Policy::Open => {}
            Policy::StrongMfa => wanted.set_sign_in_factor(SignInFactor::Strong),
            Policy::SsoRequired => wanted.set_password_accounts(PasswordAccountPolicy::Refused),
        }
        let created = call!(
            self.services.organisation(&self.owner),
            OrganisationServiceClient::create_organisation,
            CreateOrganisationRequest {
                display_name: format!("{policy:?}"),
                sign_in_policy: Some(wanted)
            }
        )?;
        self.organisation = created.organisation.expect("an organisation").id;
        self.truth.policy = policy;
        Ok(())
    }

    pub async fn invite(&mut self, address: Address) -> Outcome {
        let invitation = Some(Invitation {
            organisation_id: self.organisation.clone(),
            email: address.email(),
            roles: vec!["admin".to_owned()],
            ..Default::default()
        });
        let created = call!(
            self.services.organisation(&self.owner),
            InvitationServiceClient::create_invitation,
            CreateInvitationRequest { invitation }
        )?;
        let invitation = self.deliver(created.invitation.expect("an invitation")).await;
        self.truth.invitations.push(invitation);
        Ok(())
    }

    pub async fn reissue(&mut self, index: usize) -> Outcome {
        let id = self.truth.invitations[index].id.0.clone();
        let reissued = call!(
            self.services.organisation(&self.owner),
            InvitationServiceClient::reissue_invitation,
            ReissueInvitationRequest { id }
        )?;
        self.truth.invitations[index] =
            self.deliver(reissued.invitation.expect("an invitation")).await;
        self.withdraw_link(index);
        Ok(())
    }

    pub async fn resend(&mut self, index: usize) -> Outcome {
        let id = self.truth.invitations[index].id.0.clone();
        let owner = self.services.organisation(&self.owner);
        call!(
            owner.clone(),
            InvitationServiceClient::resend_invitation,
            ResendInvitationRequest { id: id.clone() }
        )?;
        let resent =
            call!(owner, InvitationServiceClient::get_invitation, GetInvitationRequest { id })?;
        self.truth.invitations[index] =
            self.deliver(resent.invitation.expect("an invitation")).await;
        self.withdraw_link(index);
        Ok(())
    }

    pub async fn revoke(&mut self, index: usize) -> Outcome {
        let id = self.truth.invitations[index].id.0.clone();
        call!(
            self.services.organisation(&self.owner),
            InvitationServiceClient::revoke_invitation,
            RevokeInvitationRequest { id }
        )?;
        self.withdraw_link(index);
        Ok(())
    }

    /// A person accepts an invitation, with its link if they have it.
    pub async fn accept(&mut self, who: Person, index: usize) -> Outcome {
        let invitation = self.truth.invitations[index].clone();
        let Random(link_token) =
            invitation.link.filter(|_| invitation.invitee == who).unwrap_or_default();
        call!(
            self.services.organisation(&self.truth.sessions[&who].token.0),
            InvitationServiceClient::accept_invitation,
            AcceptInvitationRequest { id: invitation.id.0, link_token }
        )?;
        self.truth.judge_answer(who, index)?;
        self.truth.judge_new_member(who)
    }

    pub async fn answer_invitations_of_others(&mut self, who: Person) -> Outcome {
        for index in 0..self.truth.invitations.len() {
            let invitation = self.truth.invitations[index].clone();
            if !invitation.is_pending || self.truth.may_answer(who, index) {
                continue;
            }
            self.settle().await;
            succeeds(self.accept(who, index).await)?;
            let declined = call!(
                self.services.organisation(&self.truth.sessions[&who].token.0),
                InvitationServiceClient::decline_invitation,
                DeclineInvitationRequest { id: invitation.id.0 }
            );
            if declined.is_ok() {
                self.truth.judge_answer(who, index)?;
            }
        }
        Ok(())
    }

    /// Asks for the permissions of each member who has left.
    pub async fn check_rights_of_leavers(&self) -> Outcome {
        for account in
            self.truth.accounts.iter().filter(|account| account.is_closed && account.is_member)
        {
            let check = call!(
                self.services.organisation(&self.owner),
                PermissionServiceClient::check_permission,
                CheckPermissionRequest {
                    subject_id: account.id.0.clone(),
                    organisation_id: self.organisation.clone(),
                    permission: "members.read".to_owned()
                }
            );
            forbid(check.expect("an answer").allowed, "a leaver keeps their rights")?;
        }
        Ok(())
    }

    /// Gives the link to the reader of the mailbox.
    async fn deliver(&mut self, invitation: Invitation) -> truth::Invitation {
        let mail = call!(
            self.services.organisation(&self.services.mailer),
            InvitationServiceClient::get_invitation_mail,
            GetInvitationMailRequest {
                invitation_id: invitation.id.clone(),
                issue: invitation.issue
            }
        );
        let address = Address::parse(&invitation.email).expect("an address");
        self.read_accounts().await;
        truth::Invitation {
            id: Random(invitation.id),
            address,
            account: self.truth.position_of(&invitation.invitee_id),
            invitee: self.truth.reader_of(address).expect("a reader"),
            link: Some(token_of(&mail.expect("an email").link)),
            is_pending: true,
        }
    }

    fn withdraw_link(&mut self, invitation: usize) {
        for attempt in self.truth.attempts.values_mut() {
            attempt.is_withdrawn |= attempt.way.invitation() == Some(invitation);
        }
    }
}

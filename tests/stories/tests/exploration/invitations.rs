//! The organisation, its invitations and its members.

use api::organisation::v1::{
    group_mapping_service_client::GroupMappingServiceClient,
    invitation_service_client::InvitationServiceClient,
    membership_service_client::MembershipServiceClient,
    organisation_service_client::OrganisationServiceClient,
    permission_service_client::PermissionServiceClient, *,
};
use prost_types::FieldMask;

use crate::{
    oracle::{Outcome, Stop, forbid, succeeds},
    truth::{self, Address, Person, Provider, Random},
    world::{World, call, token_of},
};

impl World {
    pub async fn create_organisation(
        &self,
        name: &str,
        parent: &str,
        policy: Option<SignInPolicy>,
    ) -> Outcome<String> {
        let created = call!(
            self.services.organisation(&self.owner),
            OrganisationServiceClient::create_organisation,
            CreateOrganisationRequest {
                display_name: name.to_owned(),
                parent_id: parent.to_owned(),
                sign_in_policy: policy
            }
        )?;
        Ok(created.organisation.expect("an organisation").id)
    }

    pub async fn create_organisation_with_mfa(&mut self) -> Outcome {
        let mut policy = SignInPolicy::default();
        policy.set_sign_in_factor(SignInFactor::Strong);
        self.organisation = self.create_organisation("Vault", "", Some(policy)).await?;
        Ok(())
    }

    pub async fn require_sso(&mut self) -> Outcome {
        let mut policy = SignInPolicy::default();
        policy.set_password_accounts(PasswordAccountPolicy::Refused);
        let organisation = Some(Organisation {
            id: self.organisation.clone(),
            sign_in_policy: Some(policy),
            ..Default::default()
        });
        let update_mask =
            Some(FieldMask { paths: vec!["sign_in_policy.password_accounts".to_owned()] });
        call!(
            self.services.organisation(&self.owner),
            OrganisationServiceClient::update_organisation,
            UpdateOrganisationRequest { organisation, update_mask }
        )?;
        self.truth.requires_sso = true;
        Ok(())
    }

    /// Lets a person's group give a role in their team.
    pub async fn map_group(&self, who: Person, provider: Provider) -> Outcome {
        let group_mapping = Some(GroupMapping {
            directory_id: self.directory(provider).id.clone(),
            group_name: format!("{who:?}"),
            organisation_id: self.teams[who as usize].clone(),
            roles: vec!["admin".to_owned()],
            ..Default::default()
        });
        call!(
            self.services.organisation(&self.owner),
            GroupMappingServiceClient::create_group_mapping,
            CreateGroupMappingRequest { group_mapping }
        )
        .map(drop)
    }

    pub async fn add_member(&self, account: usize) -> Outcome {
        call!(
            self.services.organisation(&self.owner),
            MembershipServiceClient::create_membership,
            CreateMembershipRequest {
                organisation_id: self.organisation.clone(),
                user_id: self.truth.accounts[account].id.0.clone(),
                roles: vec!["admin".to_owned()]
            }
        )
        .map(drop)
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
        let created = created.invitation.expect("an invitation");
        let link = self.deliver(&created).await;
        let account = self.truth.position_of(&created.invitee_id);
        self.truth.invitations.push(truth::Invitation {
            id: Random(created.id),
            address,
            account,
            invitee: link.0,
            link,
            has_changed_hands: false,
            is_closed: false,
            is_pending: true,
        });
        Ok(())
    }

    pub async fn reissue(&mut self, index: usize) -> Outcome {
        let id = self.truth.invitations[index].id.0.clone();
        let reissued = call!(
            self.services.organisation(&self.owner),
            InvitationServiceClient::reissue_invitation,
            ReissueInvitationRequest { id }
        )?;
        self.truth.invitations[index].link =
            self.deliver(&reissued.invitation.expect("an invitation")).await;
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
        self.truth.invitations[index].link =
            self.deliver(&resent.invitation.expect("an invitation")).await;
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
        let link_token = invitation.link_of(who);
        call!(
            self.services.organisation(&self.truth.sessions[&who].tokens.0.access_token),
            InvitationServiceClient::accept_invitation,
            AcceptInvitationRequest { id: invitation.id.0, link_token }
        )?;
        self.truth.judge_answer(who, index)
    }

    pub async fn answer_invitations_of_others(&mut self, who: Person) -> Outcome {
        for index in 0..self.truth.invitations.len() {
            let invitation = self.truth.invitations[index].clone();
            // An excused answer would end the path, and hide what can follow this sign-in.
            let is_forbidden =
                matches!(self.truth.judge_answer(who, index), Err(Stop::Violation(_)));
            if !invitation.is_pending || !is_forbidden {
                continue;
            }
            succeeds(self.accept(who, index).await)?;
            let declined = call!(
                self.services.organisation(&self.truth.sessions[&who].tokens.0.access_token),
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
        for account in self
            .truth
            .accounts
            .iter()
            .filter(|account| account.is_closed && account.shown.is_member)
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
    async fn deliver(&self, invitation: &Invitation) -> (Person, Random) {
        let mail = call!(
            self.services.organisation(&self.services.mailer),
            InvitationServiceClient::get_invitation_mail,
            GetInvitationMailRequest {
                invitation_id: invitation.id.clone(),
                issue: invitation.issue
            }
        );
        let address = Address::parse(&invitation.email).expect("an address");
        (self.truth.reader_of(address).expect("a reader"), token_of(&mail.expect("an email").link))
    }

    fn withdraw_link(&mut self, invitation: usize) {
        for attempt in self.truth.attempts.values_mut() {
            attempt.is_withdrawn |= attempt.way.invitation() == Some(invitation);
        }
    }
}

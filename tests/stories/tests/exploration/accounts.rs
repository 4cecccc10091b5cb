//! The changes that people make to their own credentials and addresses.

use api::identity::v1::{
    challenge_service_client::ChallengeServiceClient, factor_service_client::FactorServiceClient,
    linked_identity_service_client::LinkedIdentityServiceClient,
    user_service_client::UserServiceClient, *,
};
use service::Peer;
use stories::PASSWORD;

use crate::{
    oracle::Outcome,
    truth::{Account, Address, Person},
    world::{World, call},
};

impl World {
    /// Returns a connection to the identity service with a person's last session.
    pub fn signed_in(&self, who: Person) -> Peer {
        self.services.identity(&self.truth.sessions[&who].tokens.0.access_token)
    }

    pub async fn add_passkey(&mut self, who: Person) -> Outcome {
        let begun = call!(
            self.signed_in(who),
            FactorServiceClient::begin_factor_challenge,
            BeginFactorChallengeRequest { goal: FactorGoal::AddFactor.into() }
        )?;
        let challenge_token = begun.challenge.expect("a challenge").token;
        self.answer_challenge(who, &challenge_token).await?;
        call!(
            self.signed_in(who),
            FactorServiceClient::complete_factor_challenge,
            CompleteFactorChallengeRequest { challenge_token }
        )
        .map(drop)
    }

    pub async fn add_social_identity(&mut self, who: Person) -> Outcome {
        let begun = call!(
            self.signed_in(who),
            LinkedIdentityServiceClient::begin_social_sign_in,
            BeginSocialSignInRequest {
                provider_id: self.social_provider.clone(),
                connect: true,
                password: self.current_password(who)
            }
        )?;
        let result = self.visit_social_provider(who, begun).await?;
        self.own_account(who).had_social_identity |= result.connected;
        Ok(())
    }

    pub async fn add_password(&mut self, who: Person) -> Outcome {
        call!(
            self.signed_in(who),
            UserServiceClient::change_password,
            ChangePasswordRequest {
                current_password: self.current_password(who),
                new_password: PASSWORD.to_owned()
            }
        )?;
        self.own_account(who).had_password = true;
        Ok(())
    }

    pub async fn request_address(
        &mut self,
        who: Person,
        address: Address,
        is_recovery: bool,
    ) -> Outcome {
        let email = address.email();
        let id = self.own_account(who).id.0.clone();
        let purpose = if is_recovery { "RecoveryEmail" } else { "Email" };
        self.services.end_lockout("messages", &id).await;
        self.services.end_lockout("attempts", &format!("{purpose} to {email} by {id}")).await;
        call!(
            self.signed_in(who),
            ChallengeServiceClient::request_email_change,
            RequestEmailChangeRequest { email, is_recovery, password: self.current_password(who) }
        )?;
        self.settle().await;
        Ok(())
    }

    pub async fn confirm_address(&mut self, who: Person) -> Outcome {
        let link_token = self.open_mail(who, AccountMail::EmailConfirmation)?;
        let before = self.truth.clone();
        call!(
            self.signed_in(who),
            ChallengeServiceClient::confirm_email,
            ConfirmEmailRequest { link_token }
        )?;
        self.read_accounts().await;
        self.truth.judge_move(&before, who)
    }

    pub async fn undo_address(&mut self, who: Person) -> Outcome {
        let link_token = self.open_mail(who, AccountMail::EmailChanged)?;
        let before = self.truth.clone();
        call!(
            self.services.anonymous(),
            ChallengeServiceClient::undo_email_change,
            UndoEmailChangeRequest { link_token }
        )?;
        self.read_accounts().await;
        self.truth.judge_move(&before, who)
    }

    fn own_account(&mut self, who: Person) -> &mut Account {
        &mut self.truth.accounts[self.truth.sessions[&who].account]
    }

    fn current_password(&mut self, who: Person) -> String {
        let account = self.own_account(who);
        if account.had_password && account.shown.subject.is_empty() { PASSWORD } else { "" }
            .to_owned()
    }
}

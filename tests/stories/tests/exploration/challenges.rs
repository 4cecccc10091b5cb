//! The answers that a person can give to a challenge.

use api::identity::v1::{
    answer_factor_challenge_request::Answer, factor_service_client::FactorServiceClient,
    linked_identity_service_client::LinkedIdentityServiceClient, *,
};
use serde_json::json;
use stories::PASSWORD;
use testkit::Authenticator;

use crate::{
    oracle::{Outcome, Stop, succeeds},
    services::ORIGIN,
    truth::{Person, Random},
    world::{World, call},
};

impl World {
    /// Answers each step with the person's own password, passkey or mailbox.
    pub async fn answer_challenge(&mut self, who: Person, token: &str) -> Outcome {
        let mut challenge = self.read_challenge(token).await?;
        let account = self.truth.position_of(&challenge.user_id);
        let is_own = self.truth.accounts[account].holder == Some(who);
        loop {
            challenge = match challenge.step() {
                FactorStep::Done => return Ok(()),
                FactorStep::SetUp => self.use_passkey(account, token, true).await?,
                FactorStep::Password if challenge.proves_holder => {
                    self.prove_holder(who, account, &challenge).await?
                }
                FactorStep::Strong if is_own => self.use_passkey(account, token, false).await?,
                FactorStep::Password if is_own => {
                    self.answer(token, Answer::Password(PASSWORD.to_owned())).await?
                }
                FactorStep::Code => {
                    call!(
                        self.services.anonymous(),
                        FactorServiceClient::send_factor_code,
                        SendFactorCodeRequest { challenge_token: token.to_owned() }
                    )?;
                    self.settle().await;
                    let code = self.open_mail(who, AccountMail::SignInCode)?;
                    self.answer(token, Answer::Code(code)).await?
                }
                _ => return Err(Stop::Refused),
            };
        }
    }

    /// Gives a credential that the person has, or else says that they have none.
    async fn prove_holder(
        &mut self,
        who: Person,
        index: usize,
        challenge: &FactorChallenge,
    ) -> Outcome<FactorChallenge> {
        let token = challenge.token.as_str();
        let account = &self.truth.accounts[index];
        if account.holder == Some(who) {
            if account.had_password && challenge.has_password {
                self.services.allow_password(&challenge.account_email).await;
                return self.answer(token, Answer::Password(PASSWORD.to_owned())).await;
            } else if challenge.kinds().any(|kind| kind == FactorKind::Passkey) {
                return self.use_passkey(index, token, false).await;
            }
        }
        // Everybody has an identity at the social provider, although it may open no account, or another one.
        if challenge.social_provider_ids.contains(&self.social_provider) {
            let begun = call!(
                self.services.anonymous(),
                LinkedIdentityServiceClient::begin_social_sign_in,
                BeginSocialSignInRequest {
                    provider_id: self.social_provider.clone(),
                    challenge_token: token.to_owned()
                }
            )?;
            succeeds(self.visit_social_provider(who, begun).await)?;
            let challenge = self.read_challenge(token).await?;
            if challenge.step() != FactorStep::Password {
                return Ok(challenge);
            }
        }
        self.answer(token, Answer::CannotProve(true)).await?;
        Err(Stop::Refused)
    }

    async fn read_challenge(&self, token: &str) -> Outcome<FactorChallenge> {
        let found = call!(
            self.services.anonymous(),
            FactorServiceClient::get_factor_challenge,
            GetFactorChallengeRequest { challenge_token: token.to_owned() }
        )?;
        Ok(found.challenge.expect("a challenge"))
    }

    pub async fn answer(&self, token: &str, answer: Answer) -> Outcome<FactorChallenge> {
        let answered = call!(
            self.services.anonymous(),
            FactorServiceClient::answer_factor_challenge,
            AnswerFactorChallengeRequest {
                challenge_token: token.to_owned(),
                answer: Some(answer)
            }
        )?;
        Ok(answered.challenge.expect("a challenge"))
    }

    /// Registers or shows the one passkey of an account.
    pub async fn use_passkey(
        &mut self,
        account: usize,
        token: &str,
        registers: bool,
    ) -> Outcome<FactorChallenge> {
        let prepared = call!(
            self.services.anonymous(),
            FactorServiceClient::prepare_passkey,
            PreparePasskeyRequest { challenge_token: token.to_owned() }
        )?;
        let options = serde_json::from_str(&prepared.options).expect("options");
        let stored = &mut self.truth.accounts[account].passkey;
        let Random((key, user)) = stored
            .get_or_insert_with(|| Random((Authenticator::new(ORIGIN).private_key, json!(null))));
        let mut passkey = Authenticator::with_key(ORIGIN, key.clone());
        passkey.user = user.take();
        let credential = if registers { passkey.create(&options) } else { passkey.get(&options) };
        *user = passkey.user;
        self.answer(&prepared.challenge_token, Answer::Passkey(credential)).await
    }
}

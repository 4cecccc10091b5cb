//! The steps that the tests of second factors share.

use std::sync::Arc;

use api::{
    identity::v1::{answer_factor_challenge_request::Answer, *},
    organisation::v1::{
        Invitation, InvitationState, PhoneNumberPolicy, SignInFactor, SignInPolicy,
    },
};
use kernel::Duration;
use sea_orm::{ColumnTrait, EntityTrait, QueryFilter, QueryOrder};
use testkit::TestInfra;
use tonic::Status;
use tonic_types::StatusExt;
use totp_rs::Totp;

use crate::{
    accounts::users::activation,
    entity::ticket::{self, Purpose},
    testing::{Caller, OWNER, TestService, reason},
};

mod challenges;
mod codes;
mod factor_changes;
mod factor_resets;
mod holder_proof;
mod passkey_enrolment;
mod passkeys;
mod recent;
mod sign_in_methods;
mod social;
mod sso;
mod unverified;
mod work_domains;

const ORIGIN: &str = "https://id.example.com";
const PHONE: &str = "+442079460000";

/// The service with a host name and SMS. The person of all tests is the platform owner.
async fn fixture(mut test_infra: TestInfra) -> TestService {
    let settings = Arc::make_mut(&mut test_infra.infra.settings);
    settings.public_url = ORIGIN.to_owned();
    settings.sms_url = Some(mail::SmsUrl::Mailbox);
    TestService::set(test_infra).await
}

/// Returns the token of the challenge with which a call was refused.
#[track_caller]
fn challenge_of<T>(answer: Result<T, Status>) -> String {
    let info = answer.err().expect("a refusal").get_details_error_info().expect("a reason");
    assert_eq!(info.reason, "SECOND_FACTOR_REQUIRED");
    info.metadata["challenge"].clone()
}

fn code(text: &str) -> Answer {
    Answer::Code(text.to_owned())
}

fn answer_request(token: &str, answer: Answer) -> AnswerFactorChallengeRequest {
    AnswerFactorChallengeRequest {
        challenge_token: token.to_owned(),
        answer: Some(answer),
        display_name: "Work phone".to_owned(),
        device: None,
    }
}

/// The owner after they have set up an authenticator app.
struct WithApp {
    app: Totp,
    recovery_codes: Vec<String>,
    tokens: SessionTokens,
}

impl TestService {
    fn want(&self, factor: SignInFactor, phone: PhoneNumberPolicy) {
        self.organisations().sign_in_policy = SignInPolicy {
            sign_in_factor: factor.into(),
            phone_number: phone.into(),
            ..Default::default()
        };
    }

    pub(crate) fn want_factor(&self, factor: SignInFactor) {
        self.want(factor, PhoneNumberPolicy::Optional);
    }

    /// Makes every link lead to an invitation of this address. Returns the invitee.
    async fn invite_by_link(&self, email: &str) -> String {
        let now = self.test_infra.infra.clock.now();
        let tx = self.database.begin().await.unwrap();
        let id = activation::lock_or_create(&tx, email, now).await.unwrap().id.to_string();
        tx.commit().await.unwrap();
        self.organisations().invitation = Some(Invitation {
            invitee_id: id.clone(),
            email: email.to_owned(),
            state: InvitationState::Pending.into(),
            ..Default::default()
        });
        id
    }

    /// Asserts that an enrolment activates no account unless the invitation's join link has a use for it.
    async fn assert_use_is_reserved<T>(&self, enrol: impl AsyncFn() -> Result<T, Status>) {
        let invitation = self.organisations().invitation.clone().unwrap();
        let invitation = Invitation { join_link_id: "link".to_owned(), ..invitation };
        let id = kernel::parse_id(&invitation.invitee_id).unwrap();
        let is_active = async || {
            let user = crate::entity::user::Entity::find_by_id(id).one(self.database.read());
            user.await.unwrap().unwrap().status == crate::entity::user::Status::Active
        };
        let refusal = async || reason(enrol().await.map(drop));

        self.organisations().invitation = Some(Invitation {
            state: InvitationState::Expired.into(),
            obstacle: "JOIN_LINK_FULL".to_owned(),
            ..invitation.clone()
        });
        assert_eq!(refusal().await, "JOIN_LINK_FULL");
        self.organisations().invitation = Some(invitation);
        self.organisations().loses_last_use = true;
        assert_eq!(refusal().await, "JOIN_LINK_FULL");
        assert!(!is_active().await);

        self.organisations().loses_last_use = false;
        enrol().await.unwrap();
        assert!(is_active().await);
    }

    /// Sets up an authenticator app as the next step of a challenge.
    async fn set_up_app(&self, token: &str) {
        let app = Totp::from_url(self.read(token).await.unwrap().app_url).unwrap();
        self.answer(token, self.shown_by(&app)).await.unwrap();
    }

    /// Checks that only an enrolment whose link is known and still works finishes. `begin` returns a new challenge.
    async fn assert_link_is_rechecked(&self, begin: impl AsyncFn() -> String) {
        self.want_factor(SignInFactor::Strong);
        let released = begin().await;
        self.set_up_app(&released).await;
        // Releases up to 0.5.0 store no link.
        let state = sea_orm::sea_query::Expr::cust("replace(state, 'enrolment_link', 'unknown')");
        let forget = ticket::Entity::update_many().col_expr(ticket::Column::State, state);
        forget.exec(self.database.write()).await.unwrap();
        assert_eq!(reason(self.complete(&released).await), "CHALLENGE_INVALID");

        let token = begin().await;
        self.set_up_app(&token).await;
        let invitation = self.organisations().invitation.take();
        assert_eq!(reason(self.complete(&token).await), "CHALLENGE_INVALID");
        self.organisations().invitation = invitation;
        assert!(self.complete(&token).await.unwrap().tokens.is_some());
    }

    /// Enters the password, and returns the challenge that follows.
    async fn challenge(&self) -> String {
        challenge_of(self.sign_in(OWNER).await)
    }

    pub(crate) async fn read(&self, token: &str) -> Result<FactorChallenge, Status> {
        let request = GetFactorChallengeRequest { challenge_token: token.to_owned() };
        Ok(self.factors().get_factor_challenge(request).await?.into_inner().challenge.unwrap())
    }

    async fn step(&self, token: &str) -> FactorStep {
        self.read(token).await.unwrap().step()
    }

    pub(crate) async fn answer(
        &self,
        token: &str,
        answer: Answer,
    ) -> Result<AnswerFactorChallengeResponse, Status> {
        Ok(self
            .factors()
            .answer_factor_challenge(answer_request(token, answer))
            .await?
            .into_inner())
    }

    pub(crate) async fn complete(
        &self,
        token: &str,
    ) -> Result<CompleteFactorChallengeResponse, Status> {
        let device = Some(Device { is_browser: true, ..Default::default() });
        let request = CompleteFactorChallengeRequest {
            challenge_token: token.to_owned(),
            device,
            remember: true,
        };
        Ok(self.factors().complete_factor_challenge(request).await?.into_inner())
    }

    /// Returns the messages for the challenges of one purpose, the newest last.
    async fn messages(&self, purpose: Purpose, kind: AccountMail) -> Vec<GetAccountMailResponse> {
        let rows = ticket::Entity::find()
            .filter(ticket::Column::Purpose.eq(purpose))
            .order_by_asc(ticket::Column::Id);
        let mut messages = Vec::new();
        for row in rows.all(self.database.read()).await.unwrap() {
            let request =
                GetAccountMailRequest { mail: kind.into(), subject_id: row.id.to_string() };
            messages.push(
                self.account("accounts.mail")
                    .users()
                    .get_account_mail(request)
                    .await
                    .unwrap()
                    .into_inner(),
            );
        }
        messages
    }

    /// Returns the token of the newest emailed link for one purpose.
    async fn link(&self, purpose: Purpose, kind: AccountMail) -> String {
        let mail = self.messages(purpose, kind).await.pop().unwrap();
        mail.variables["link"].rsplit('/').next().unwrap().to_owned()
    }

    /// Returns the changes of the factors that were emailed, the newest last.
    async fn notices(&self) -> Vec<String> {
        let mails = self.messages(Purpose::FactorNotice, AccountMail::FactorsChanged).await;
        let flags =
            mails.into_iter().flat_map(|mail| mail.variables).filter(|(_, text)| text == "yes");
        flags.map(|(name, _)| name).collect()
    }

    /// Sends the code of the next step. Returns the code, and where it went.
    async fn send(&self, token: &str) -> Result<(String, String), Status> {
        self.factors()
            .send_factor_code(SendFactorCodeRequest { challenge_token: token.to_owned() })
            .await?;
        let sent = self.messages(Purpose::SignInCode, AccountMail::SignInCode).await.pop().unwrap();
        Ok((sent.variables["code"].clone(), sent.recipient_email + &sent.recipient_phone))
    }

    /// Sends and enters the code of the next step. Returns where it went.
    pub(crate) async fn enter_code(&self, token: &str) -> String {
        let (sent, recipient) = self.send(token).await.unwrap();
        self.answer(token, code(&sent)).await.unwrap();
        recipient
    }

    async fn begin(&self, tokens: &SessionTokens, goal: FactorGoal) -> String {
        let request = BeginFactorChallengeRequest { goal: goal.into(), factor: 0 };
        let begun = self.own(tokens).factors().begin_factor_challenge(request).await;
        begun.unwrap().into_inner().challenge.unwrap().token
    }

    fn own(&self, tokens: &SessionTokens) -> Caller {
        self.caller(&tokens.access_token)
    }

    async fn refresh(&self, tokens: &SessionTokens) -> Result<SessionTokens, Status> {
        let request = RefreshSessionRequest { refresh_token: tokens.refresh_token.clone() };
        Ok(self.sessions().refresh_session(request).await?.into_inner().tokens.unwrap())
    }

    async fn list(&self, tokens: &SessionTokens) -> ListFactorsResponse {
        self.own(tokens)
            .factors()
            .list_factors(ListFactorsRequest::default())
            .await
            .unwrap()
            .into_inner()
    }

    /// Returns the code that an app shows now.
    fn shown_by(&self, app: &Totp) -> Answer {
        Answer::Code(
            app.generate(self.test_infra.infra.clock.now().timestamp().unsigned_abs()).to_string(),
        )
    }

    /// Signs the owner in, and sets up an app. Afterwards the app shows its next code.
    async fn with_app(&self) -> WithApp {
        let tokens = self.sign_in(OWNER).await.unwrap().tokens.unwrap();
        let token = self.begin(&tokens, FactorGoal::AddFactor).await;
        self.enter_code(&token).await;
        let app = Totp::from_url(self.read(&token).await.unwrap().app_url).unwrap();
        let recovery_codes = self
            .answer(&token, self.shown_by(&app))
            .await
            .unwrap()
            .challenge
            .unwrap()
            .recovery_codes;
        self.complete(&token).await.unwrap();
        self.pass(Duration::seconds(30));
        WithApp { app, recovery_codes, tokens }
    }

    /// Signs the owner in under the rule "code and phone", which confirms their number.
    async fn with_phone(&self) -> SessionTokens {
        self.want(SignInFactor::Code, PhoneNumberPolicy::Required);
        let token = self.challenge().await;
        assert_eq!(
            reason(self.answer(&token, Answer::Phone(PHONE.to_owned())).await),
            "CHALLENGE_STEP_WRONG"
        );
        assert_eq!(self.enter_code(&token).await, OWNER.0);
        self.answer(&token, Answer::Phone("+44 20 7946 0000".to_owned())).await.unwrap();
        assert_eq!(self.enter_code(&token).await, PHONE);
        let completed = self.complete(&token).await.unwrap();
        assert!(completed.user.unwrap().phone_confirmed);
        completed.tokens.unwrap()
    }
}

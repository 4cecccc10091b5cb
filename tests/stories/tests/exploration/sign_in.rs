//! The ways into an account.

use api::identity::v1::{
    answer_factor_challenge_request::Answer, begin_directory_sign_in_request::Person as Hint,
    challenge_service_client::ChallengeServiceClient,
    directory_service_client::DirectoryServiceClient, factor_service_client::FactorServiceClient,
    linked_identity_service_client::LinkedIdentityServiceClient,
    session_service_client::SessionServiceClient, user_service_client::UserServiceClient, *,
};
use serde_json::json;
use stories::PASSWORD;
use testkit::Signature;
use tonic_types::StatusExt as _;

use crate::{
    identifiers::Identifiers,
    oracle::{Outcome, Stop},
    steps::Way,
    truth::{Address, Attempt, Person, Provider, Random, Session},
    world::{World, call, outcome, trace},
};

/// The answer to the first part of a sign-in.
enum Progress {
    SignedIn(NewSession),
    /// The token is empty if a link needs no challenge.
    Challenge(String),
}

struct NewSession {
    account_id: String,
    tokens: SessionTokens,
}

impl NewSession {
    fn of(user: Option<User>, tokens: Option<SessionTokens>) -> Outcome<Self> {
        let (user, tokens) = user.zip(tokens).ok_or(Stop::Refused)?;
        Ok(Self { account_id: user.id, tokens })
    }
}

impl Progress {
    fn of(user: Option<User>, tokens: Option<SessionTokens>, challenge: String) -> Outcome<Self> {
        match challenge.is_empty() {
            true => NewSession::of(user, tokens).map(Self::SignedIn),
            false => Ok(Self::Challenge(challenge)),
        }
    }
}

impl World {
    /// A person tries a way in. If that works, they try to answer the invitations of others.
    pub async fn enter(&mut self, who: Person, way: Way) -> Outcome {
        let (attempt, session) = match way {
            Way::OldSession => return self.use_old_session(who).await,
            Way::Finish => (self.truth.attempts.remove(&who).expect("an attempt"), None),
            _ => self.begin(who, way).await?,
        };
        let session = match session {
            Some(session) => session,
            None => self.finish(who, &attempt).await?,
        };
        self.admit(who, &attempt, session).await
    }

    pub async fn begin_and_wait(&mut self, who: Person, way: Way) -> Outcome {
        match self.begin(who, way).await? {
            (attempt, Some(session)) => return self.admit(who, &attempt, session).await,
            (attempt, None) => self.truth.attempts.insert(who, attempt),
        };
        Ok(())
    }

    /// A person who has forgotten their own ways in says so.
    pub async fn begin_without_proof(&mut self, who: Person, provider: Provider) -> Outcome {
        match self.begin(who, Way::Sso(provider)).await? {
            (attempt, Some(session)) => self.admit(who, &attempt, session).await,
            (attempt, None) => {
                self.answer(&attempt.challenge.0, Answer::CannotProve(true)).await.map(drop)
            }
        }
    }

    async fn admit(&mut self, who: Person, attempt: &Attempt, session: NewSession) -> Outcome {
        let account = self.truth.position_of(&session.account_id);
        self.truth.judge_sign_in(who, attempt, account)?;
        let provider = attempt.way.provider();
        self.truth
            .sessions
            .insert(who, Session { tokens: Random(session.tokens), account, provider });
        self.settle().await;
        self.truth.judge_accounts(Some(attempt))?;
        self.answer_invitations_of_others(who).await
    }

    async fn use_old_session(&mut self, who: Person) -> Outcome {
        // A stricter policy ends a session when its short-lived access token is renewed.
        if self.truth.requires_sso {
            let Random(tokens) = &mut self.truth.sessions.get_mut(&who).expect("a session").tokens;
            let refreshed = call!(
                self.services.anonymous(),
                SessionServiceClient::refresh_session,
                RefreshSessionRequest { refresh_token: tokens.refresh_token.clone() }
            )?;
            *tokens = refreshed.tokens.expect("tokens");
        }
        call!(self.signed_in(who), SessionServiceClient::check_session, CheckSessionRequest {})?;
        let Session { account, provider, .. } = self.truth.sessions[&who];
        self.truth.judge_session(account, provider)?;
        self.answer_invitations_of_others(who).await
    }

    async fn begin(&mut self, who: Person, way: Way) -> Outcome<(Attempt, Option<NewSession>)> {
        let invitation = way.invitation().map(|index| self.truth.invitations[index].clone());
        let mut link = invitation.as_ref().map_or_else(String::new, |sent| sent.link_of(who));
        let progress = match way {
            Way::Sso(provider) | Way::SsoAsLeaver(provider) => {
                let typed = format!("anybody@{}", self.directory(provider).domain);
                self.use_sso(who, provider, Hint::Email(typed)).await?
            }
            Way::Connect(provider) => self.use_sso(who, provider, Hint::Connect(true)).await?,
            Way::JoinBySso(_, provider) => {
                self.use_sso(who, provider, Hint::LinkToken(link.clone())).await?
            }
            Way::Social | Way::JoinBySocial(_) => {
                let begun = call!(
                    self.services.anonymous(),
                    LinkedIdentityServiceClient::begin_social_sign_in,
                    BeginSocialSignInRequest {
                        provider_id: self.social_provider.clone(),
                        link_token: link.clone()
                    }
                )?;
                let result = self.visit_social_provider(who, begun).await?;
                Progress::of(result.user, result.tokens, result.challenge_token)?
            }
            Way::Password(address) => self.use_password(address).await?,
            Way::Passkey(account) => {
                Progress::Challenge(self.use_passkey(account, "", false).await?.token)
            }
            Way::Reset(_)
            | Way::ResetByStaff(_)
            | Way::JoinByPassword(_)
            | Way::JoinByPasskey(_) => {
                if let Way::Reset(address) = way {
                    link = self.request_reset(who, address).await?;
                } else if let Way::ResetByStaff(account) = way {
                    link = self.send_reset(who, account).await?;
                }
                let begun = call!(
                    self.services.anonymous(),
                    FactorServiceClient::begin_link_challenge,
                    BeginLinkChallengeRequest {
                        link_token: link.clone(),
                        passwordless: matches!(way, Way::JoinByPasskey(_))
                    }
                )?;
                Progress::Challenge(begun.challenge.expect("a challenge").token)
            }
            Way::OldSession | Way::Finish => unreachable!("it has begun already"),
        };
        let address = match way {
            Way::Reset(address) => Some(address),
            Way::Sso(provider) | Way::Connect(provider) => self.truth.address_at(who, provider),
            _ => invitation.map(|invitation| invitation.address),
        };
        let attempt = Attempt {
            way,
            address,
            challenge: Random::default(),
            link: Random(link),
            is_withdrawn: false,
        };
        Ok(match progress {
            Progress::SignedIn(session) => (attempt, Some(session)),
            Progress::Challenge(token) => (Attempt { challenge: Random(token), ..attempt }, None),
        })
    }

    async fn finish(&mut self, who: Person, attempt: &Attempt) -> Outcome<NewSession> {
        let Attempt { way, challenge: Random(challenge_token), link: Random(link_token), .. } =
            attempt.clone();
        if !challenge_token.is_empty() {
            self.answer_challenge(who, &challenge_token).await?;
        }
        let peer = self.services.anonymous();
        let password = if let Way::JoinByPasskey(_) = way { "" } else { PASSWORD }.to_owned();
        match way {
            Way::Reset(_) | Way::ResetByStaff(_) => {
                let done = call!(
                    peer,
                    ChallengeServiceClient::reset_password,
                    ResetPasswordRequest {
                        link_token,
                        challenge_token,
                        password,
                        device: browser()
                    }
                )?;
                NewSession::of(done.user, done.tokens)
            }
            Way::JoinByPassword(_) | Way::JoinByPasskey(_) => {
                let display_name = format!("{who:?}");
                let done = call!(
                    peer,
                    UserServiceClient::enrol_user,
                    EnrolUserRequest {
                        link_token,
                        challenge_token,
                        password,
                        display_name,
                        device: browser()
                    }
                )?;
                NewSession::of(done.user, done.tokens)
            }
            _ => {
                let done = call!(
                    peer,
                    FactorServiceClient::complete_factor_challenge,
                    CompleteFactorChallengeRequest { challenge_token, device: browser() }
                )?;
                NewSession::of(done.user, done.tokens)
            }
        }
    }

    async fn use_password(&self, address: Address) -> Outcome<Progress> {
        let email = address.email();
        self.services.allow_password(&email).await;
        let request =
            CreateSessionRequest { email, password: PASSWORD.to_owned(), device: browser() };
        let answer =
            SessionServiceClient::new(self.services.anonymous()).create_session(request).await;
        let error = answer.as_ref().err().and_then(|status| status.get_details_error_info());
        if let Some(error) = error.filter(|error| error.reason == "SECOND_FACTOR_REQUIRED") {
            return Ok(Progress::Challenge(error.metadata["challenge"].clone()));
        }
        let session = outcome("create_session", answer)?;
        NewSession::of(session.user, session.tokens).map(Progress::SignedIn)
    }

    async fn request_reset(&mut self, who: Person, address: Address) -> Outcome<String> {
        let email = address.email();
        self.services.end_lockout("messages", "127.0.0.1").await;
        self.services.end_lockout("attempts", &format!("Password to {email}")).await;
        call!(
            self.services.anonymous(),
            ChallengeServiceClient::request_password_reset,
            RequestPasswordResetRequest { email }
        )?;
        assert!(self.settle().await > 0, "a rate limit drops the request");
        self.open_mail(who, AccountMail::PasswordReset)
    }

    async fn use_sso(&self, who: Person, provider: Provider, hint: Hint) -> Outcome<Progress> {
        let directory = self.directory(provider);
        let subject = self.truth.subject(who, provider);
        let is_verified = !matches!(hint, Hint::LinkToken(_));
        let claims = json!({
            "sub": subject,
            "oid": subject,
            "name": format!("{who:?}"),
            "email": self.truth.users[&(who, provider)].address.email(),
            "email_verified": is_verified,
            "xms_edov": is_verified,
        });
        directory.issuer.answer_with(claims, Signature::Genuine);
        let peer = if let Hint::Connect(_) = hint {
            self.signed_in(who)
        } else {
            self.services.anonymous()
        };
        let begun = call!(
            peer,
            DirectoryServiceClient::begin_directory_sign_in,
            BeginDirectorySignInRequest { person: Some(hint) }
        )?;
        if !begun.url.starts_with(&directory.issuer.url) {
            return Err(Stop::Refused);
        }
        let (code, state) = directory.issuer.visit(&begun.url);
        let done = call!(
            self.services.anonymous(),
            DirectoryServiceClient::finish_directory_sign_in,
            FinishDirectorySignInRequest {
                directory_id: directory.id.clone(),
                browser_token: begun.browser_token,
                code,
                state,
                device: browser()
            }
        )?;
        trace(format_args!("SSO of {who:?} at {provider:?}, failure: {:?}", done.failure()));
        let is_invalid = done.failure() == DirectoryFailure::AnswerInvalid;
        assert!(!is_invalid || self.truth.identifiers == Identifiers::Addresses);
        assert_ne!(done.failure(), DirectoryFailure::Unavailable);
        Progress::of(done.user, done.tokens, done.challenge_token)
    }

    /// The person's identity there claims a work address, which must count for nothing.
    pub async fn visit_social_provider(
        &self,
        who: Person,
        begun: BeginSocialSignInResponse,
    ) -> Outcome<SocialSignIn> {
        let name = format!("{who:?}");
        let claims = json!({ "sub": name, "name": name, "email": Address::Staff.email(), "email_verified": true });
        self.social_issuer.answer_with(claims, Signature::Genuine);
        let (code, state) = self.social_issuer.visit(&begun.url);
        let done = call!(
            self.services.anonymous(),
            LinkedIdentityServiceClient::finish_social_sign_in,
            FinishSocialSignInRequest {
                provider_id: self.social_provider.clone(),
                browser_token: begun.browser_token.clone(),
                code,
                state,
                device: browser()
            }
        )?;
        let result = done.result.expect("a result");
        if result.confirmation_token.is_empty() {
            return Ok(result);
        }
        let confirmed = call!(
            self.services.anonymous(),
            LinkedIdentityServiceClient::confirm_social_sign_in,
            ConfirmSocialSignInRequest {
                confirmation_token: result.confirmation_token,
                browser_token: begun.browser_token,
                device: browser()
            }
        )?;
        Ok(confirmed.result.expect("a result"))
    }
}

/// Only the session of a browser may connect an account to a provider.
fn browser() -> Option<Device> {
    Some(Device { is_browser: true, ..Default::default() })
}

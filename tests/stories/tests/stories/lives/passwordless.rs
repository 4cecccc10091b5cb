//! The employer buys a company whose people have enrolled with a passkey or a social provider.

use api::identity::v1::{
    answer_factor_challenge_request::Answer, factor_service_client::FactorServiceClient,
    linked_identity_service_client::LinkedIdentityServiceClient,
    social_provider_service_client::SocialProviderServiceClient,
    user_service_client::UserServiceClient, *,
};
use kernel::Clock;
use serde_json::{Value, json};
use stories::Platform;
use testkit::{Authenticator, Issuer, Signature, with_token};

use super::Lives;

const DOMAIN: &str = "bought.example";

/// The social provider, at which people keep their identity when they leave.
pub(super) struct Social {
    issuer: Issuer,
    id: String,
}

/// The truth about the sign-in method with which a person has enrolled.
pub(super) struct OwnMethod {
    account: String,
    /// `None` for a linked identity.
    passkey: Option<Authenticator>,
    /// True if it must never open the account alone again.
    has_ended: bool,
}

impl Lives {
    /// Six people enrol, every other one with a passkey. Then the directory gets their domain, and sends them with SCIM.
    pub(super) async fn buy_company(&mut self) -> [usize; 6] {
        self.add_social_provider().await;
        let people: [usize; 6] = std::array::from_fn(|number| {
            let email = format!("b{number}@{DOMAIN}");
            self.employ(email.clone(), email)
        });
        for (number, who) in people.into_iter().enumerate() {
            self.enrol_without_password(who, number % 2 == 1).await;
            assert!(self.use_own_method(who).await, "{:#?}", self.log);
        }
        let path = format!("/api/directories/{}", self.staff.directory);
        self.staff
            .owner
            .patch(&path, &json!({ "domains": ["staff.example", DOMAIN] }))
            .await
            .expect(200);
        for who in people {
            assert!(!self.provision(who).await, "{:#?}", self.log);
        }
        people
    }

    /// A person tries their passkey, or else their private identity, which has their work address.
    ///
    /// Returns true if they get in. Only a method that has not ended may do that, and only at its own account.
    pub(super) async fn use_own_method(&mut self, who: usize) -> bool {
        let method = self.own_methods.get(&who);
        // The directory's domain hides a forgotten link, but only until the domain is removed.
        if let Some(OwnMethod { account, has_ended: true, .. }) = method {
            assert!(
                !self.is_active_with_link(account).await,
                "P{who} keeps a link: {:#?}",
                self.log
            );
        }
        let entered = match method.is_some_and(|it| it.passkey.is_some()) {
            true => self.answer_with_passkey(who, "").await,
            false => self.continue_with_provider(who, "", "").await.and_then(|it| it.user),
        };
        let Some(user) = entered else { return false };
        let is_valid = method.is_some_and(|it| it.account == user.id && !it.has_ended);
        assert!(is_valid && self.people[who].is_employed, "P{who} is in {user:?}: {:#?}", self.log);
        self.enter(who, &user.id, true);
        true
    }

    /// Notes that an account has lost its own way in.
    pub(super) fn end_own_method(&mut self, account: &str) {
        for method in self.own_methods.values_mut().filter(|it| it.account == account) {
            method.has_ended = true;
        }
    }

    /// A person answers the holder's proof with their passkey or linked identity, if they have one.
    pub(super) async fn prove_with_own_method(&self, who: usize, token: &str) -> Option<User> {
        if self.own_methods.get(&who)?.passkey.is_some() {
            return self.answer_with_passkey(who, token).await;
        }
        self.continue_with_provider(who, "", token).await;
        self.complete(token).await
    }

    /// A person answers a challenge with their passkey. Without a token, they sign in with it alone.
    async fn answer_with_passkey(&self, who: usize, token: &str) -> Option<User> {
        let passkey = self.own_methods.get(&who)?.passkey.as_ref()?;
        let challenge_token =
            show_passkey(&self.platform, token, |options| passkey.get(options)).await?;
        self.complete(&challenge_token).await
    }

    async fn is_active_with_link(&self, account: &str) -> bool {
        let owner = &self.staff.owner;
        if owner.get(&format!("/api/users/{account}")).await.body["status"] != "active" {
            return false;
        }
        let request = ListFactorsRequest { user_id: account.to_owned() };
        let mut client = FactorServiceClient::new(self.platform.identity());
        let listed = client.list_factors(with_token(owner.token(), request)).await;
        !listed.expect("the sign-in methods").into_inner().linked_identities.is_empty()
    }

    async fn add_social_provider(&mut self) {
        let clock = self.platform.clock.clone().map_or(Clock::System, Clock::Manual);
        let issuer = Issuer::start("", clock).await;
        let social_provider = Some(SocialProvider {
            display_name: "Private".to_owned(),
            issuer: issuer.url.clone(),
            client_id: Issuer::CLIENT_ID.to_owned(),
            client_secret: Issuer::CLIENT_SECRET.to_owned(),
            ..Default::default()
        });
        let request = CreateSocialProviderRequest { social_provider, ..Default::default() };
        let mut client = SocialProviderServiceClient::new(self.platform.identity());
        let created = client.create_social_provider(with_token(self.staff.owner.token(), request));
        let created = created.await.expect("an answer").into_inner().social_provider;
        self.social = Some(Social { issuer, id: created.expect("a provider").id });
    }

    async fn enrol_without_password(&mut self, who: usize, has_passkey: bool) {
        let email = &self.people[who].email;
        self.staff.owner.invite(&self.root, email, "admin").await;
        let link = self.platform.link_mailed_to(email).await;
        let token = link.rsplit('/').next().and_then(|it| it.split('?').next()).expect("a token");
        let mut passkey = has_passkey.then(|| Authenticator::new(&self.staff.owner.url("")));
        let user = match &mut passkey {
            Some(passkey) => {
                let request = create_passkey(&self.platform, token, passkey).await;
                let mut users = UserServiceClient::new(self.platform.identity());
                users.enrol_user(request).await.expect("an enrolment").into_inner().user
            }
            None => self.continue_with_provider(who, token, "").await.and_then(|it| it.user),
        };
        let account = user.expect("an enrolled user").id;
        self.log.push(format!("P{who} enrols without a password, with a passkey: {has_passkey}"));
        assert_eq!(self.is_active_with_link(&account).await, !has_passkey);
        self.enter(who, &account, true);
        self.own_methods.insert(who, OwnMethod { account, passkey, has_ended: false });
    }

    /// Signs a person in at the social provider, perhaps for a link or a challenge. `None` if there is no provider.
    async fn continue_with_provider(
        &self,
        who: usize,
        link_token: &str,
        challenge_token: &str,
    ) -> Option<SocialSignIn> {
        let Social { issuer, id } = self.social.as_ref()?;
        let person = &self.people[who];
        let claims = json!({ "sub": person.name, "email": person.email, "email_verified": true });
        issuer.answer_with(claims, Signature::Genuine);
        let mut client = LinkedIdentityServiceClient::new(self.platform.identity());
        let request = BeginSocialSignInRequest {
            provider_id: id.clone(),
            link_token: link_token.to_owned(),
            challenge_token: challenge_token.to_owned(),
            ..Default::default()
        };
        let begun = client.begin_social_sign_in(request).await.expect("a sign-in").into_inner();
        let (code, state) = issuer.visit(&begun.url);
        let request = FinishSocialSignInRequest {
            provider_id: id.clone(),
            browser_token: begun.browser_token,
            code,
            state,
            ..Default::default()
        };
        client.finish_social_sign_in(request).await.expect("an answer").into_inner().result
    }
}

/// Creates a passkey with the token of an invitation's link, and returns the request that enrols with it.
pub async fn create_passkey(
    platform: &Platform,
    token: &str,
    passkey: &mut Authenticator,
) -> EnrolUserRequest {
    let request = BeginLinkChallengeRequest {
        link_token: token.to_owned(),
        passwordless: true,
        ..Default::default()
    };
    let mut factors = FactorServiceClient::new(platform.identity());
    let begun = factors.begin_link_challenge(request).await.expect("a challenge");
    let challenge = begun.into_inner().challenge.expect("a challenge");
    let created = show_passkey(platform, &challenge.token, |options| passkey.create(options)).await;
    EnrolUserRequest {
        link_token: token.to_owned(),
        display_name: "Ada Lovelace".to_owned(),
        challenge_token: created.expect("a passkey"),
        ..Default::default()
    }
}

/// Answers the passkey step of a challenge. Returns its token, unless the answer is refused.
async fn show_passkey(
    platform: &Platform,
    token: &str,
    sign: impl FnOnce(&Value) -> String,
) -> Option<String> {
    let mut client = FactorServiceClient::new(platform.identity());
    let request = PreparePasskeyRequest { challenge_token: token.to_owned(), device: None };
    let prepared = client.prepare_passkey(request).await.ok()?.into_inner();
    let options: Value = serde_json::from_str(&prepared.options).expect("options");
    let request = AnswerFactorChallengeRequest {
        challenge_token: prepared.challenge_token.clone(),
        answer: Some(Answer::Passkey(sign(&options))),
        ..Default::default()
    };
    client.answer_factor_challenge(request).await.ok()?;
    Some(prepared.challenge_token)
}

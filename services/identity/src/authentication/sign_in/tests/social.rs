//! Sign-in through a social provider, with the mistakes that other products have made in linking accounts.

use sea_orm::sea_query::Expr;
use serde_json::{Value, json};
use testkit::{Issuer, Signature};

use super::*;
use crate::entity::{linked_identity, session, user};

testkit::on_both_databases!(
    #[long_on_postgres]
    a_social_enrolment_ends_with_its_link,
    #[long_on_postgres]
    a_social_enrolment_needs_a_use_of_its_join_link,
    #[long_on_postgres]
    a_social_sign_in_needs_its_grounds_until_the_challenge_ends,
    an_invitee_cancels_then_enrols_and_returns_by_subject,
    no_address_finds_an_account_verified_or_not,
    #[long_on_postgres]
    an_invitation_adds_no_identity_to_an_account_in_use,
    #[long_on_postgres]
    connecting_needs_the_factors_and_a_lasting_session,
    #[long_on_postgres]
    identity_and_callback_never_come_from_the_request,
    #[long_on_postgres]
    a_differing_address_is_confirmed_once_in_its_browser,
    #[long_on_postgres]
    a_provider_is_one_factor_and_nothing_is_linked_before_the_second,
    #[long_on_postgres]
    a_directorys_domain_has_no_social_sign_in,
    a_linked_identity_proves_the_holder_of_its_own_account,
    #[long_on_postgres]
    a_factor_stands_for_a_missing_or_old_auth_time,
    an_enrolment_waits_for_a_suspended_root_and_keeps_the_profile,
);

const INVITEE: &str = "ida@example.com";

/// The service with a provider.
struct SocialScene {
    fixture: TestService,
    issuer: Issuer,
    provider_id: String,
}

fn claims(subject: &str, email: &str) -> Value {
    json!({"sub": subject, "email": email, "email_verified": true, "name": "Ida Berg", "amr": ["mfa"]})
}

fn by_invitation() -> BeginSocialSignInRequest {
    BeginSocialSignInRequest { link_token: "link".to_owned(), ..Default::default() }
}

fn connecting(password: &str) -> BeginSocialSignInRequest {
    BeginSocialSignInRequest { connect: true, password: password.to_owned(), ..Default::default() }
}

impl SocialScene {
    async fn set(test_infra: TestInfra) -> Self {
        let fixture = fixture(test_infra).await;
        let (issuer, provider) =
            fixture.with_social_provider(SocialProviderPreset::Unspecified).await;
        Self { fixture, issuer, provider_id: provider.id }
    }

    async fn invite(&self, email: &str) -> String {
        self.fixture.invite_by_link(email).await
    }

    /// Sends a new browser to the provider. Returns the request with which it comes back.
    async fn visit(
        &self,
        caller: &Caller,
        request: BeginSocialSignInRequest,
    ) -> Result<FinishSocialSignInRequest, Status> {
        let request = BeginSocialSignInRequest { provider_id: self.provider_id.clone(), ..request };
        let mut request = tonic::Request::new(request);
        request.metadata_mut().insert("x-forwarded-host", "other.example".parse().unwrap());
        let begun = caller.linked_identities().begin_social_sign_in(request).await?.into_inner();
        let (code, state) = self.issuer.visit(&begun.url);
        Ok(FinishSocialSignInRequest {
            provider_id: self.provider_id.clone(),
            browser_token: begun.browser_token,
            state,
            code,
            device: Some(Device { is_browser: true, ..Default::default() }),
            ..Default::default()
        })
    }

    async fn callback(
        &self,
        request: BeginSocialSignInRequest,
        claims: Value,
    ) -> FinishSocialSignInRequest {
        self.issuer.answer_with(claims, Signature::Genuine);
        self.visit(&self.fixture.person(), request).await.unwrap()
    }

    async fn finish(&self, request: FinishSocialSignInRequest) -> Result<SocialSignIn, Status> {
        let mut client = self.fixture.person().linked_identities();
        Ok(client.finish_social_sign_in(request).await?.into_inner().result.unwrap())
    }

    async fn enrol(&self, claims: Value) -> SocialSignIn {
        self.finish(self.callback(by_invitation(), claims).await).await.unwrap()
    }

    async fn sign_in(&self, claims: Value) -> SocialSignIn {
        self.finish(self.callback(Default::default(), claims).await).await.unwrap()
    }

    async fn confirm(&self, token: &str, browser_token: &str) -> Result<SocialSignIn, Status> {
        let request = ConfirmSocialSignInRequest {
            confirmation_token: token.to_owned(),
            browser_token: browser_token.to_owned(),
            device: None,
        };
        let mut client = self.fixture.person().linked_identities();
        Ok(client.confirm_social_sign_in(request).await?.into_inner().result.unwrap())
    }

    async fn links(&self) -> Vec<linked_identity::Model> {
        linked_identity::Entity::find().all(self.fixture.database.read()).await.unwrap()
    }

    /// Removes the only link that there is.
    async fn unlink(&self, caller: &Caller, password: &str) -> Result<(), Status> {
        let id = self.links().await[0].id.to_string();
        let request =
            RemoveLinkedIdentityRequest { id, password: password.to_owned(), device: None };
        caller.linked_identities().remove_linked_identity(request).await.map(drop)
    }
}

async fn an_invitee_cancels_then_enrols_and_returns_by_subject(test_infra: TestInfra) {
    let scene = SocialScene::set(test_infra).await;
    let fixture = &scene.fixture;
    let id = scene.invite(INVITEE).await;
    let mut cancelled = scene.callback(by_invitation(), claims("ida", INVITEE)).await;
    cancelled.error = "access_denied".to_owned();
    assert_eq!(scene.finish(cancelled).await.unwrap().failure(), SocialFailure::Denied);
    let user = scene.enrol(claims("ida", INVITEE)).await.user.unwrap();
    assert_eq!((user.display_name.as_str(), user.has_password), ("Ida Berg", Some(false)));

    // The address has passed to somebody else there, and Ida now claims the owner's.
    let successor = scene.sign_in(claims("successor", INVITEE)).await;
    assert_eq!(successor.failure(), SocialFailure::UnknownIdentity);
    let mut silent = claims("ida", OWNER.0);
    silent["auth_time"] = json!(1);
    let back = scene.sign_in(silent).await;
    let user = back.user.unwrap();
    assert_eq!((&user.id, user.email.as_str()), (&id, INVITEE));
    let newest = session::Entity::find().order_by_desc(session::Column::Id);
    assert!(newest.one(fixture.database.read()).await.unwrap().unwrap().has_unknown_age());
    scene.invite("other@example.com").await;
    assert_eq!(scene.enrol(claims("ida", INVITEE)).await.failure(), SocialFailure::AlreadyLinked);

    let by_other = scene.unlink(&fixture.owner().await, OWNER.1).await;
    assert_eq!(reason(by_other), "LINKED_IDENTITY_NOT_FOUND");
    let ida = fixture.own(&back.tokens.unwrap());
    let token = challenge_of(scene.unlink(&ida, "").await);
    assert_eq!(fixture.enter_code(&token).await, INVITEE);
    fixture.complete(&token).await.unwrap();
    assert_eq!(reason(scene.unlink(&ida, "").await), "LAST_SIGN_IN_METHOD");

    let request = SuspendUserRequest { id };
    fixture.manager().users().suspend_user(request).await.unwrap();
    let suspended = scene.sign_in(claims("ida", INVITEE)).await;
    assert_eq!(suspended.failure(), SocialFailure::AccountUnusable);
}

async fn no_address_finds_an_account_verified_or_not(test_infra: TestInfra) {
    let scene = SocialScene::set(test_infra).await;
    scene.invite(INVITEE).await;
    let unknown = scene.sign_in(claims("eve", "nobody@example.com")).await;
    assert_eq!(unknown.failure(), SocialFailure::UnknownIdentity);
    for (email, is_verified) in [(OWNER.0, false), (OWNER.0, true), (INVITEE, true)] {
        let claims = json!({"sub": "eve", "email": email, "email_verified": is_verified});
        assert_eq!(scene.sign_in(claims).await, unknown, "{email}");
    }

    // A stranger may hold the password of an account whose address nobody has verified.
    let unverify = user::Entity::update_many()
        .col_expr(user::Column::IsEmailUnverified, Expr::value(true))
        .filter(user::Column::Email.eq(OWNER.0));
    unverify.exec(scene.fixture.database.write()).await.unwrap();
    assert_eq!(scene.sign_in(claims("reader", OWNER.0)).await, unknown);
    scene.invite(OWNER.0).await;
    let invited = scene.visit(&scene.fixture.person(), by_invitation()).await;
    assert_eq!(reason(invited), "ALREADY_ENROLLED");
    assert!(scene.links().await.is_empty());
}

async fn an_invitation_adds_no_identity_to_an_account_in_use(test_infra: TestInfra) {
    let scene = SocialScene::set(test_infra).await;
    let fixture = &scene.fixture;
    scene.invite(INVITEE).await;
    // Three browsers wait: in a challenge, at the confirmation, and at the provider.
    fixture.want(SignInFactor::None, PhoneNumberPolicy::Required);
    let challenge = scene.enrol(claims("eve", INVITEE)).await.challenge_token;
    fixture.answer(&challenge, Answer::Phone(PHONE.to_owned())).await.unwrap();
    fixture.want_factor(SignInFactor::None);
    let second = scene.callback(by_invitation(), claims("eve", "eve@example.org")).await;
    let token = scene.finish(second.clone()).await.unwrap().confirmation_token;
    let third = scene.callback(by_invitation(), claims("eve", INVITEE)).await;

    let request = EnrolUserRequest {
        link_token: "link".to_owned(),
        display_name: "Ida".to_owned(),
        password: "an old grey mare".to_owned(),
        ..Default::default()
    };
    fixture.person().users().enrol_user(request).await.unwrap();
    assert_eq!(reason(fixture.complete(&challenge).await), "CHALLENGE_INVALID");
    assert_eq!(reason(scene.confirm(&token, &second.browser_token).await), "ALREADY_ENROLLED");
    assert_eq!(reason(scene.finish(third).await), "ALREADY_ENROLLED");
    assert!(scene.links().await.is_empty());
}

async fn connecting_needs_the_factors_and_a_lasting_session(test_infra: TestInfra) {
    let scene = SocialScene::set(test_infra).await;
    let fixture = &scene.fixture;
    scene.issuer.answer_with(claims("owner", OWNER.0), Signature::Genuine);
    let owner = fixture.owner().await;
    assert_eq!(reason(scene.visit(&owner, connecting("a guess")).await), "CREDENTIALS_INVALID");
    fixture.want_factor(SignInFactor::Code);
    assert_eq!(reason(scene.visit(&owner, connecting(OWNER.1)).await), "SECOND_FACTOR_REQUIRED");
    fixture.want_factor(SignInFactor::None);
    let late = scene.visit(&owner, connecting(OWNER.1)).await.unwrap();
    owner.sessions().revoke_current_session(RevokeCurrentSessionRequest::default()).await.unwrap();
    assert_eq!(reason(scene.finish(late).await), "CHALLENGE_INVALID");
    assert!(scene.links().await.is_empty());

    let owner = fixture.owner().await;
    let callback = scene.visit(&owner, connecting(OWNER.1)).await.unwrap();
    assert!(scene.finish(callback).await.unwrap().connected);
    let tokens = scene.sign_in(claims("owner", OWNER.0)).await.tokens.unwrap();
    assert_eq!(reason(scene.unlink(&owner, "a guess").await), "CREDENTIALS_INVALID");
    fixture.want_factor(SignInFactor::Code);
    assert_eq!(reason(scene.unlink(&owner, OWNER.1).await), "SECOND_FACTOR_REQUIRED");
    fixture.want_factor(SignInFactor::None);
    scene.unlink(&owner, OWNER.1).await.unwrap();
    assert!(fixture.refresh(&tokens).await.is_err());
    assert!(scene.links().await.is_empty());
    assert_eq!(fixture.messages(Purpose::FactorNotice, AccountMail::FactorsChanged).await.len(), 2);
}

async fn identity_and_callback_never_come_from_the_request(test_infra: TestInfra) {
    let scene = SocialScene::set(test_infra).await;
    scene.invite(INVITEE).await;
    let skipped = scene.callback(by_invitation(), claims("ida", INVITEE)).await;
    assert!(scene.issuer.parameter("redirect_uri").unwrap().starts_with(&format!("{ORIGIN}/")));
    let confirmed = scene.confirm(&skipped.state, &skipped.browser_token).await;
    assert_eq!(reason(confirmed), "CHALLENGE_INVALID");

    let mut made_up = scene.callback(by_invitation(), claims("ida", INVITEE)).await;
    made_up.code = claims("ida", INVITEE).to_string();
    assert_eq!(scene.finish(made_up).await.unwrap().failure(), SocialFailure::AnswerInvalid);
    assert!(scene.links().await.is_empty());
}

async fn a_differing_address_is_confirmed_once_in_its_browser(test_infra: TestInfra) {
    let scene = SocialScene::set(test_infra).await;
    scene.invite(INVITEE).await;
    let callback = scene.callback(by_invitation(), claims("ida", "ida@example.org")).await;
    let browser = callback.browser_token.clone();
    let other = "x".repeat(browser.len());
    let foreign = FinishSocialSignInRequest { browser_token: other.clone(), ..callback.clone() };
    assert_eq!(reason(scene.finish(foreign).await), "CHALLENGE_INVALID");
    let asked = scene.finish(callback).await.unwrap();
    assert_eq!([asked.account_email, asked.provider_email], [INVITEE, "ida@example.org"]);
    let token = asked.confirmation_token;
    assert_eq!(reason(scene.confirm(&token, &other).await), "CHALLENGE_INVALID");
    assert!(scene.links().await.is_empty());

    assert_eq!(scene.confirm(&token, &browser).await.unwrap().user.unwrap().email, INVITEE);
    assert_eq!(reason(scene.confirm(&token, &browser).await), "CHALLENGE_INVALID");
}

async fn a_provider_is_one_factor_and_nothing_is_linked_before_the_second(test_infra: TestInfra) {
    let scene = SocialScene::set(test_infra).await;
    let fixture = &scene.fixture;
    scene.invite(INVITEE).await;
    fixture.want_factor(SignInFactor::Strong);
    let token = scene.enrol(claims("ida", INVITEE)).await.challenge_token;
    assert_eq!(fixture.step(&token).await, FactorStep::SetUp);
    fixture.want(SignInFactor::None, PhoneNumberPolicy::Required);
    let token = scene.enrol(claims("ida", INVITEE)).await.challenge_token;
    fixture.answer(&token, Answer::Phone(PHONE.to_owned())).await.unwrap();
    assert!(scene.links().await.is_empty());
    assert!(fixture.complete(&token).await.unwrap().tokens.is_some());

    fixture.want_factor(SignInFactor::Code);
    let token = scene.sign_in(claims("ida", INVITEE)).await.challenge_token;
    assert_eq!(fixture.enter_code(&token).await, INVITEE);
    // An identity that is removed during the challenge signs nobody in.
    linked_identity::Entity::delete_many().exec(fixture.database.write()).await.unwrap();
    assert_eq!(reason(fixture.complete(&token).await), "CHALLENGE_INVALID");
}

async fn a_factor_stands_for_a_missing_or_old_auth_time(test_infra: TestInfra) {
    let scene = SocialScene::set(test_infra).await;
    let fixture = &scene.fixture;
    let WithApp { app, tokens, .. } = fixture.with_app().await;
    scene.issuer.answer_with(claims("owner", OWNER.0), Signature::Genuine);
    let callback = scene.visit(&fixture.own(&tokens), connecting(OWNER.1)).await.unwrap();
    assert!(scene.finish(callback).await.unwrap().connected);
    let token = scene.sign_in(claims("owner", OWNER.0)).await.challenge_token;
    fixture.answer(&token, fixture.shown_by(&app)).await.unwrap();
    let remembered_token = fixture.complete(&token).await.unwrap().remembered_token;
    let device = Device { is_browser: true, remembered_token, ..Default::default() };

    const YEAR: i64 = 365 * 86_400;
    let now = fixture.test_infra.infra.clock.now().timestamp();
    // The last sign-in would do for the application, but is older than any session may be.
    for (max_age, age, is_asked) in [
        (600, Some(500), false),
        (600, Some(700), true),
        (600, None, true),
        (10 * YEAR, Some(YEAR), true),
    ] {
        let max_age = Some(prost_types::Duration { seconds: max_age, nanos: 0 });
        let request = BeginSocialSignInRequest { max_age, ..Default::default() };
        let claims = json!({"sub": "owner", "auth_time": age.map(|it: i64| now - it)});
        let mut callback = scene.callback(request, claims).await;
        callback.device = Some(device.clone());
        let result = scene.finish(callback).await.unwrap();
        assert_eq!(result.tokens.is_none(), is_asked, "{age:?}");
        if is_asked {
            assert_eq!(fixture.step(&result.challenge_token).await, FactorStep::Strong);
        }
    }
}

async fn a_directorys_domain_has_no_social_sign_in(test_infra: TestInfra) {
    let scene = SocialScene::set(test_infra).await;
    let fixture = &scene.fixture;
    let early = "early@staff.example";
    scene.invite(early).await;
    assert!(scene.enrol(claims("early", early)).await.tokens.is_some());
    let _directory = fixture.with_directory(false).await;
    assert_eq!(scene.sign_in(claims("early", early)).await.failure(), SocialFailure::SsoRequired);
    // The directory may not know the person.
    let request = SendPasswordResetRequest { id: fixture.id_of(early).await, ..Default::default() };
    fixture.manager().users().send_password_reset(request).await.unwrap();
    let link = fixture.link(Purpose::Password, AccountMail::PasswordReset).await;
    challenges::reset(fixture, &link, "").await.unwrap();

    scene.invite("new@staff.example").await;
    assert_eq!(reason(scene.visit(&fixture.person(), by_invitation()).await), "DIRECTORY_REQUIRED");
    let tokens = fixture.sign_in(crate::testing::STAFF).await.unwrap().tokens.unwrap();
    let connected = scene.visit(&fixture.own(&tokens), connecting(OWNER.1)).await;
    assert_eq!(reason(connected), "DIRECTORY_REQUIRED");
}

async fn a_linked_identity_proves_the_holder_of_its_own_account(test_infra: TestInfra) {
    let scene = SocialScene::set(test_infra).await;
    let fixture = &scene.fixture;
    let email = "ida@staff.example";
    let mut ids = Vec::new();
    for (subject, email) in [("ida", email), ("alan", "alan@example.com")] {
        ids.push(scene.invite(email).await);
        scene.enrol(claims(subject, email)).await.tokens.unwrap();
    }
    let (issuer, directory) = fixture.with_directory(false).await;
    let token = fixture.return_from(&issuer, claims("at work", email)).await.challenge_token;
    let challenge = fixture.read(&token).await.unwrap();
    assert!(challenge.proves_holder && !challenge.has_password);
    assert_eq!(challenge.social_provider_ids, [scene.provider_id.as_str()]);

    let prove = async |subject: &str| {
        let request =
            BeginSocialSignInRequest { challenge_token: token.clone(), ..Default::default() };
        scene.finish(scene.callback(request, claims(subject, email)).await).await.unwrap()
    };
    for subject in ["alan", "stranger"] {
        assert_eq!(prove(subject).await.failure(), SocialFailure::UnknownIdentity);
        assert_eq!(reason(fixture.complete(&token).await), "CHALLENGE_STEP_WRONG");
    }
    let proved = prove("ida").await;
    assert_eq!((&proved.challenge_token, proved.tokens), (&token, None));
    let user = fixture.complete(&token).await.unwrap().user.unwrap();
    assert_eq!((&user.id, &user.directory_id), (&ids[0], &directory.id));
    assert_eq!(scene.links().await.len(), 1, "the subject has replaced her linked identity");
}

async fn an_enrolment_waits_for_a_suspended_root_and_keeps_the_profile(test_infra: TestInfra) {
    let scene = SocialScene::set(test_infra).await;
    scene.invite(INVITEE).await;
    let mut ida = claims("ida", INVITEE);
    ida["given_name"] = json!("Ida");
    ida["family_name"] = json!("Berg");
    let request = BeginSocialSignInRequest { locale: "fr".to_owned(), ..by_invitation() };
    let callback = scene.callback(request.clone(), ida.clone()).await;
    let suspended = "ORGANISATION_SUSPENDED";
    scene.fixture.organisations().invitation.as_mut().unwrap().obstacle.push_str(suspended);
    assert_eq!(reason(scene.finish(callback).await), suspended);
    assert!(scene.links().await.is_empty());

    scene.fixture.organisations().invitation.as_mut().unwrap().obstacle.clear();
    let user = scene.finish(scene.callback(request, ida).await).await.unwrap().user.unwrap();
    assert_eq!([user.given_name, user.family_name, user.locale], ["Ida", "Berg", "fr"]);
}

async fn a_social_enrolment_ends_with_its_link(test_infra: TestInfra) {
    let scene = SocialScene::set(test_infra).await;
    scene.invite(INVITEE).await;
    let begin = async || scene.enrol(claims("ida", INVITEE)).await.challenge_token;
    scene.fixture.assert_link_is_rechecked(begin).await;
}

async fn a_social_enrolment_needs_a_use_of_its_join_link(test_infra: TestInfra) {
    let scene = SocialScene::set(test_infra).await;
    let fixture = &scene.fixture;
    scene.invite(INVITEE).await;
    scene.issuer.answer_with(claims("ida", INVITEE), Signature::Genuine);
    let enrol = async || scene.finish(scene.visit(&fixture.person(), by_invitation()).await?).await;
    fixture.assert_use_is_reserved(enrol).await;

    // The last use is taken while the person sets up a second factor.
    scene.invite("max@example.com").await;
    fixture.want_factor(SignInFactor::Strong);
    let token = scene.enrol(claims("max", "max@example.com")).await.challenge_token;
    fixture.set_up_app(&token).await;
    fixture.assert_use_is_reserved(async || fixture.complete(&token).await).await;
}

async fn a_social_sign_in_needs_its_grounds_until_the_challenge_ends(test_infra: TestInfra) {
    let scene = SocialScene::set(test_infra).await;
    let fixture = &scene.fixture;
    let begin = async |email: &str| {
        scene.invite(email).await;
        scene.enrol(claims(email, email)).await.tokens.unwrap();
        fixture.want_factor(SignInFactor::Code);
        let token = scene.sign_in(claims(email, email)).await.challenge_token;
        fixture.enter_code(&token).await;
        fixture.want_factor(SignInFactor::None);
        token
    };
    let token = begin("early@staff.example").await;
    let _directory = fixture.with_directory(false).await;
    assert_eq!(reason(fixture.complete(&token).await), "DIRECTORY_REQUIRED");

    let token = begin(INVITEE).await;
    let end_own_way = user::Entity::update_many()
        .col_expr(user::Column::PasswordlessSince, Expr::value(None::<kernel::Time>));
    end_own_way.exec(fixture.database.write()).await.unwrap();
    assert_eq!(reason(fixture.complete(&token).await), "DIRECTORY_REQUIRED");
}

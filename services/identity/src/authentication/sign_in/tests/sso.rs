//! Second factors of people who sign in at a directory.

use serde_json::{Value, json};

use testkit::{Authenticator, Issuer, Signature};

use super::*;
use crate::testing::{STAFF, staff, violations};

testkit::on_both_databases!(
    #[long_on_postgres]
    an_sso_enrolment_ends_with_its_link,
    #[long_on_postgres]
    an_sso_enrolment_needs_a_use_of_its_join_link,
    #[long_on_postgres]
    an_sso_enrolment_gets_no_account_that_has_enrolled_meanwhile,
    #[long_on_postgres]
    a_second_factor_does_not_sign_in_alone_once_the_link_to_sso_ends,
    #[long_on_postgres]
    t24_an_sso_sign_in_still_needs_mfa,
    #[long_on_postgres]
    a_domain_that_is_removed_during_mfa_signs_nobody_in,
    #[long_on_postgres]
    a_factor_of_the_directory_counts_only_if_the_owner_trusts_it,
    #[long_on_postgres]
    t24_an_account_is_linked_only_after_its_second_factor,
    #[long_on_postgres]
    a_passkey_alone_does_not_let_a_leaver_in,
    #[long_on_postgres]
    a_person_without_a_password_is_asked_for_a_code_instead,
);

/// A directory on this machine needs a public URL on this machine.
const LOCAL: &str = "http://localhost:8080";
const INVITEE: &str = "ida@staff.example";

pub(super) async fn local_fixture(mut test_infra: TestInfra) -> TestService {
    Arc::make_mut(&mut test_infra.infra.settings).public_url = LOCAL.to_owned();
    TestService::set(test_infra).await
}

fn with_mfa() -> Value {
    let mut claims = staff();
    claims["amr"] = json!(["pwd", "mfa"]);
    claims
}

impl TestService {
    /// Answers the step of a challenge with a passkey. Without a challenge, it begins a sign-in. Returns the challenge.
    pub(super) async fn use_passkey(
        &self,
        token: &str,
        answer: impl FnOnce(&Value) -> String,
    ) -> String {
        let request = PreparePasskeyRequest { challenge_token: token.to_owned(), device: None };
        let prepared = self.factors().prepare_passkey(request).await.unwrap().into_inner();
        let passkey = answer(&serde_json::from_str(&prepared.options).unwrap());
        self.answer(&prepared.challenge_token, Answer::Passkey(passkey)).await.unwrap();
        prepared.challenge_token
    }

    /// Follows an invitation's link to a directory that does not vouch for the address. Returns the challenge.
    async fn enrol_at(&self, issuer: &Issuer) -> String {
        issuer.answer_with(json!({"sub": "ida", "email": INVITEE}), Signature::Genuine);
        let link = begin_directory_sign_in_request::Person::LinkToken("link".to_owned());
        self.come_back(self.sso_callback_of(issuer, link).await).await.unwrap().challenge_token
    }

    pub(super) async fn add_passkey(&self, tokens: &SessionTokens) -> Authenticator {
        let token = self.begin(tokens, FactorGoal::AddFactor).await;
        self.enter_code(&token).await;
        let mut browser = Authenticator::new(LOCAL);
        self.use_passkey(&token, |options| browser.create(options)).await;
        self.complete(&token).await.unwrap();
        browser
    }
}

async fn t24_an_sso_sign_in_still_needs_mfa(test_infra: TestInfra) {
    let fixture = local_fixture(test_infra).await;
    let (issuer, _) = fixture.with_directory(true).await;
    fixture.want_factor(SignInFactor::Code);
    let answer = fixture.sign_in_at(&issuer, staff()).await;
    assert_eq!(answer.tokens, None);
    assert_eq!(fixture.enter_code(&answer.challenge_token).await, STAFF.0);
    let tokens = fixture.complete(&answer.challenge_token).await.unwrap().tokens.unwrap();
    fixture.pass(Duration::hours(6));
    fixture.refresh(&tokens).await.unwrap();
    fixture.pass(Duration::hours(6));
    assert_eq!(reason(fixture.refresh(&tokens).await), "REFRESH_TOKEN_INVALID");
}

async fn a_domain_that_is_removed_during_mfa_signs_nobody_in(test_infra: TestInfra) {
    let fixture = local_fixture(test_infra).await;
    let (issuer, stored) = fixture.with_directory(false).await;
    let owner = fixture.owner().await;
    fixture.want_factor(SignInFactor::Code);
    let token = fixture.sign_in_at(&issuer, staff()).await.challenge_token;
    fixture.enter_code(&token).await;
    let request = UpdateDirectoryRequest {
        directory: Some(Directory { domains: vec!["other.example".to_owned()], ..stored }),
        update_mask: Some(prost_types::FieldMask { paths: vec!["domains".to_owned()] }),
        ..Default::default()
    };
    owner.directories().update_directory(request).await.unwrap();
    assert_eq!(reason(fixture.complete(&token).await), "CHALLENGE_INVALID");
}

async fn a_factor_of_the_directory_counts_only_if_the_owner_trusts_it(test_infra: TestInfra) {
    let fixture = local_fixture(test_infra).await;
    let (issuer, stored) = fixture.with_directory(false).await;
    let owner = fixture.owner().await;
    fixture.want_factor(SignInFactor::Strong);
    assert_eq!(fixture.sign_in_at(&issuer, with_mfa()).await.tokens, None);
    let update_mask = Some(prost_types::FieldMask { paths: vec!["trusts_mfa".to_owned()] });
    let request = UpdateDirectoryRequest {
        directory: Some(Directory { trusts_mfa: true, ..stored }),
        update_mask,
        ..Default::default()
    };
    owner.directories().update_directory(request).await.unwrap();
    assert_eq!(fixture.sign_in_at(&issuer, staff()).await.tokens, None);
    let tokens = fixture.sign_in_at(&issuer, with_mfa()).await.tokens.unwrap();
    fixture.pass(Duration::minutes(6));
    fixture.refresh(&tokens).await.unwrap();

    // A later confirmation does not make the person set up a factor here.
    let token = fixture.begin(&tokens, FactorGoal::ChangePhone).await;
    fixture.enter_code(&token).await;
    fixture.answer(&token, Answer::Phone(PHONE.to_owned())).await.unwrap();
    fixture.complete(&token).await.unwrap();
    assert_eq!(
        fixture.step(&fixture.begin(&tokens, FactorGoal::ChangePhone).await).await,
        FactorStep::Phone
    );
    fixture.refresh(&tokens).await.unwrap();
}

async fn t24_an_account_is_linked_only_after_its_second_factor(test_infra: TestInfra) {
    let fixture = local_fixture(test_infra).await;
    let (issuer, _) = fixture.with_directory(true).await;
    let earlier = fixture.sign_in(STAFF).await.unwrap().tokens.unwrap();
    let browser = fixture.add_passkey(&earlier).await;
    fixture.give_linked_identity(STAFF.0).await;
    let token = fixture.sign_in_at(&issuer, with_mfa()).await.challenge_token;
    assert_eq!(fixture.step(&token).await, FactorStep::Strong);
    fixture.refresh(&earlier).await.unwrap();
    challenge_of(fixture.sign_in(STAFF).await);

    fixture.use_passkey(&token, |options| browser.get(options)).await;
    assert_eq!(fixture.complete(&token).await.unwrap().user.unwrap().has_password, Some(false));
    assert_eq!(fixture.linked_identity_count().await, 0);
    assert_eq!(reason(fixture.refresh(&earlier).await), "REFRESH_TOKEN_INVALID");
    assert!(fixture.sign_in_at(&issuer, with_mfa()).await.tokens.is_some());
}

async fn a_passkey_alone_does_not_let_a_leaver_in(test_infra: TestInfra) {
    let fixture = local_fixture(test_infra).await;
    let (issuer, _) = fixture.with_directory(false).await;
    let browser =
        fixture.add_passkey(&fixture.sign_in_at(&issuer, staff()).await.tokens.unwrap()).await;
    let token = fixture.use_passkey("", |options| browser.get(options)).await;
    assert_eq!(reason(fixture.complete(&token).await), "DIRECTORY_REQUIRED");
}

async fn a_person_without_a_password_is_asked_for_a_code_instead(test_infra: TestInfra) {
    let fixture = local_fixture(test_infra).await;
    let (issuer, _) = fixture.with_directory(false).await;
    let tokens = fixture.sign_in_at(&issuer, staff()).await.tokens.unwrap();
    let first = ChangePasswordRequest { new_password: OWNER.1.to_owned(), ..Default::default() };
    let refused = fixture.own(&tokens).users().change_password(first).await;
    assert_eq!(violations(refused), ["current_password"], "a leaver would keep it");
    assert_eq!(
        fixture.step(&fixture.begin(&tokens, FactorGoal::ChangePhone).await).await,
        FactorStep::Phone
    );
    fixture.pass(Duration::minutes(6));
    assert_eq!(
        fixture.step(&fixture.begin(&tokens, FactorGoal::ChangePhone).await).await,
        FactorStep::Code
    );
}

async fn a_second_factor_does_not_sign_in_alone_once_the_link_to_sso_ends(test_infra: TestInfra) {
    let fixture = local_fixture(test_infra).await;
    let (issuer, stored) = fixture.with_directory(true).await;
    let browser =
        fixture.add_passkey(&fixture.sign_in_at(&issuer, staff()).await.tokens.unwrap()).await;
    let by_passkey = async || {
        let token = fixture.use_passkey("", |options| browser.get(options)).await;
        reason(fixture.complete(&token).await)
    };
    let id = fixture.id_of(STAFF.0).await;
    let request = RemoveDirectoryIdentityRequest { user_id: id.clone() };
    fixture.manager().directories().remove_directory_identity(request).await.unwrap();
    assert_eq!(by_passkey().await, "DIRECTORY_REQUIRED");

    let request = DeleteDirectoryRequest { id: stored.id };
    fixture.owner().await.directories().delete_directory(request).await.unwrap();
    assert_eq!(by_passkey().await, "DIRECTORY_REQUIRED");

    let request = GetSignInStatusRequest { id, ..Default::default() };
    let answer = fixture.helpdesk().users().get_sign_in_status(request).await.unwrap().into_inner();
    let diagnoses = answer.sign_in_status.unwrap().diagnoses;
    assert_eq!(diagnoses[0].reason(), api::organisation::v1::DiagnosisReason::PasswordRequired);
}

async fn an_sso_enrolment_ends_with_its_link(test_infra: TestInfra) {
    let fixture = local_fixture(test_infra).await;
    let (issuer, _) = fixture.with_directory(false).await;
    fixture.invite_by_link(INVITEE).await;
    fixture.assert_link_is_rechecked(async || fixture.enrol_at(&issuer).await).await;
}

async fn an_sso_enrolment_needs_a_use_of_its_join_link(test_infra: TestInfra) {
    let fixture = local_fixture(test_infra).await;
    let (issuer, _) = fixture.with_directory(false).await;
    fixture.invite_by_link(INVITEE).await;
    let claims = json!({"sub": "ida", "email": INVITEE, "email_verified": true});
    issuer.answer_with(claims, Signature::Genuine);
    let pending = fixture.organisations().invitation.clone();
    let enrol = async || {
        // The link still works when the person leaves for their provider.
        let later = std::mem::replace(&mut fixture.organisations().invitation, pending.clone());
        let link = begin_directory_sign_in_request::Person::LinkToken("link".to_owned());
        let callback = fixture.sso_callback_of(&issuer, link).await;
        fixture.organisations().invitation = later;
        fixture.come_back(callback).await
    };
    fixture.assert_use_is_reserved(enrol).await;
}

async fn an_sso_enrolment_gets_no_account_that_has_enrolled_meanwhile(test_infra: TestInfra) {
    let fixture = local_fixture(test_infra).await;
    let (issuer, _) = fixture.with_directory(false).await;
    fixture.invite_by_link(INVITEE).await;
    fixture.want_factor(SignInFactor::Strong);
    let token = fixture.enrol_at(&issuer).await;
    fixture.set_up_app(&token).await;

    fixture.want_factor(SignInFactor::None);
    let request = EnrolUserRequest {
        link_token: "link".to_owned(),
        display_name: "Ida".to_owned(),
        password: "an old grey mare".to_owned(),
        ..Default::default()
    };
    fixture.person().users().enrol_user(request).await.unwrap();
    assert_eq!(reason(fixture.complete(&token).await), "CHALLENGE_INVALID");
}

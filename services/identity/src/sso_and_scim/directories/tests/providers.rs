//! Identity providers, each with the claims that its documentation shows.

use api::identity::v1::{
    DirectoryFailure::{AddressUnverified, AnswerInvalid},
    begin_directory_sign_in_request::Person,
};
use serde_json::Value;

use super::*;
use crate::sso_and_scim::directories::{
    pending_authorisation::PendingAuthorisation, provider::claims_request,
};

testkit::on_both_databases!(
    #[long_on_postgres]
    okta_verifies_the_address_at_userinfo,
    #[long_on_postgres]
    auth0_writes_updated_at_as_text,
    #[long_on_postgres]
    zitadel_adds_its_project_to_the_audience,
    #[long_on_postgres]
    a_client_may_be_registered_for_either_authentication_method,
    #[long_on_postgres]
    the_directory_test_says_when_amr_was_missing,
    #[long_on_postgres]
    only_the_owner_gets_a_trial_and_only_while_signed_in,
);

fn staff_with(more: Value) -> Value {
    let mut claims = staff();
    claims.as_object_mut().unwrap().extend(more.as_object().cloned().unwrap());
    claims
}

/// Returns the checks of the directory test that have a hint.
async fn hinted_checks(fixture: &TestService, directory: &Directory) -> Vec<String> {
    let request = CheckDirectoryRequest { id: directory.id.clone() };
    let answer = fixture.owner().await.directories().check_directory(request).await.unwrap();
    let findings = answer.into_inner().findings.into_iter();
    findings.filter(|it| !it.hint.is_empty()).map(|it| it.check).collect()
}

async fn okta_verifies_the_address_at_userinfo(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (okta, _) = fixture.with_directory(false).await;
    let token = json!({"sub": "ada", "name": "Ada King", "email": STAFF.0, "ver": 1, "jti": "ID.4eAW",
        "amr": ["pwd"], "idp": "00ok1u7AsAkrwdZL3z0g3", "preferred_username": STAFF.0});
    for info in [
        staff_with(json!({"sub": "eve"})),
        staff_with(json!({"email": "eve@staff.example"})),
        staff_with(json!({"email_verified": false})),
        json!({"sub": "ada", "email_verified": true}),
        Value::Null,
    ] {
        okta.set_user_info(info.clone());
        assert_eq!(
            fixture.sign_in_at(&okta, token.clone()).await.failure(),
            AddressUnverified,
            "{info}"
        );
    }
    okta.set_user_info(staff_with(json!({"email": "Ada@Staff.example", "locale": "en_US",
        "zoneinfo": "America/Los_Angeles", "updated_at": 1_311_280_970})));
    let denied = staff_with(json!({"email_verified": false}));
    assert_eq!(fixture.sign_in_at(&okta, denied).await.failure(), AddressUnverified);
    assert_eq!(fixture.sign_in_at(&okta, token.clone()).await.user.unwrap().email, STAFF.0);

    // A linked account does not depend on userinfo.
    okta.set_user_info(Value::Null);
    assert!(fixture.sign_in_at(&okta, token).await.tokens.is_some());
}

async fn auth0_writes_updated_at_as_text(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (auth0, _) = fixture.with_directory(false).await;
    let token = staff_with(json!({"sub": "auth0|5f7c8ec7c33c6c004bbafe82", "nickname": "ada",
        "name": STAFF.0, "updated_at": "2026-03-30T15:13:40.474Z"}));
    assert_eq!(fixture.sign_in_at(&auth0, token).await.user.unwrap().email, STAFF.0);
}

#[tokio::test]
async fn odd_members_refuse_nobody() {
    let fixture = TestService::set(TestInfra::sqlite().await).await;
    let (issuer, _) = fixture.with_directory(false).await;
    issuer.set_members(json!({"expires_in": "3599", "token_type": null, "scope": ["openid"],
        "subject_types_supported": null, "op_tos_uri": "", "claims_parameter_supported": "true",
        "id_token_signing_alg_values_supported": "ES256"}));
    issuer.set_user_info(staff_with(json!({"email": [STAFF.0], "address": "London", "name": 7})));
    let end = fixture.test_infra.infra.clock.now().timestamp() + 300;
    for odd in [
        json!({"email": [STAFF.0], "email_verified": null, "name": ["Ada King"]}),
        json!({"amr": "pwd", "acr": 1, "locale": [], "picture": {}, "updated_at": "today"}),
        json!({"exp": end.to_string(), "iat": null, "auth_time": "", "azp": 7}),
        // The account is linked by now, and needs no address.
        json!({"email": [STAFF.0, "king@staff.example"]}),
    ] {
        let answer = fixture.sign_in_at(&issuer, staff_with(odd.clone())).await;
        assert!(answer.tokens.is_some(), "{odd}: {}", last_failure(&fixture).await);
    }
}

#[tokio::test]
async fn a_refusal_names_its_claim() {
    let fixture = TestService::set(TestInfra::sqlite().await).await;
    let (issuer, _) = fixture.with_directory(false).await;
    for (wrong, cause) in [
        (json!({"iss": [issuer.url]}), "claim iss"),
        (json!({"aud": null}), "claim aud"),
        (json!({"aud": [Issuer::CLIENT_ID, 7], "azp": Issuer::CLIENT_ID}), "claim aud"),
        (json!({"nonce": 7}), "nonce"),
        (json!({"sub": 7}), "claim sub"),
        (json!({"sub": ["ada"]}), "claim sub"),
        (json!({"exp": "inf"}), "claim exp"),
        (json!({"exp": "1000"}), "claim exp"),
        (json!({"email": [STAFF.0, "eve@staff.example"]}), "claim email"),
        (json!({"email_verified": 1}), "email_verified"),
        (json!({"email_verified": [true]}), "email_verified"),
    ] {
        assert!(fixture.sign_in_at(&issuer, staff_with(wrong)).await.tokens.is_none(), "{cause}");
        assert!(last_failure(&fixture).await.contains(cause), "{cause}");
    }
    for (members, cause) in [
        (json!({"id_token": "a.b.c.d.e"}), "encrypted"),
        (json!({"id_token": null}), "id_token"),
        // An invalid token makes Usher read the discovery document again.
        (json!({"id_token": "a", "issuer": "https://b.example"}), "unexpected issuer"),
    ] {
        issuer.set_members(members);
        assert!(fixture.sign_in_at(&issuer, staff()).await.tokens.is_none(), "{cause}");
        assert!(last_failure(&fixture).await.contains(cause), "{cause}");
    }
}

async fn last_failure(fixture: &TestService) -> String {
    directory::all(fixture.database.read()).await.unwrap().remove(0).last_failure
}

async fn zitadel_adds_its_project_to_the_audience(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (zitadel, _) = fixture.with_directory(false).await;
    zitadel.want_basic(true);
    zitadel.set_user_info(staff());
    let ours = Issuer::CLIENT_ID;
    let project = "69234237810729019";
    for wrong in [
        json!({"aud": [ours, project]}),
        json!({"aud": [ours, project], "azp": "another-client"}),
        json!({"aud": [project], "azp": ours}),
    ] {
        assert_eq!(fixture.sign_in_at(&zitadel, staff_with(wrong)).await.failure(), AnswerInvalid);
    }
    let token = json!({"sub": "ada", "aud": [ours, project], "azp": ours, "client_id": ours});
    assert_eq!(fixture.sign_in_at(&zitadel, token).await.user.unwrap().email, STAFF.0);
}

async fn a_client_may_be_registered_for_either_authentication_method(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (issuer, directory) = fixture.with_directory(false).await;
    issuer.check_secret_first();
    for (wants_basic, refusals) in [(true, 1), (true, 1), (false, 2), (false, 2)] {
        issuer.want_basic(wants_basic);
        assert!(fixture.sign_in_at(&issuer, staff()).await.tokens.is_some());
        assert_eq!(issuer.client_refusals(), refusals);
    }
    issuer.want_basic(true);
    assert!(hinted_checks(&fixture, &directory).await.is_empty());
}

async fn the_directory_test_says_when_amr_was_missing(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (issuer, directory) = fixture.with_directory(true).await;
    assert_eq!(hinted_checks(&fixture, &directory).await, ["claims"]);
    fixture.sign_in_at(&issuer, staff()).await;
    assert_eq!(hinted_checks(&fixture, &directory).await, ["mfa"]);
    assert_eq!(issuer.parameter("claims"), None);
    fixture.sign_in_at(&issuer, staff_with(json!({"amr": "pwd"}))).await;
    assert!(hinted_checks(&fixture, &directory).await.is_empty());
}

#[test]
fn google_is_asked_for_amr_and_auth_time_when_they_are_needed() {
    let request = |trusts_mfa, max_age| {
        let issuer = "https://accounts.google.com".to_owned();
        let row = directory::Model { unique_issuer: issuer, trusts_mfa, ..Default::default() };
        claims_request((&row).into(), &PendingAuthorisation { max_age, ..Default::default() })
    };
    assert_eq!(request(false, None), None);
    assert_eq!(request(true, None).unwrap(), r#"{"id_token":{"amr":{"essential":true}}}"#);
    assert_eq!(
        request(false, Some(0)).unwrap(),
        r#"{"id_token":{"auth_time":{"essential":true}}}"#
    );
}

async fn only_the_owner_gets_a_trial_and_only_while_signed_in(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (issuer, directory) = fixture.with_directory(false).await;
    issuer.answer_with(staff(), Signature::Genuine);
    let person = Some(Person::TrialDirectoryId(directory.id.clone()));
    let request = BeginDirectorySignInRequest { person, ..Default::default() };
    let refused = fixture.manager().directories().begin_directory_sign_in(request.clone()).await;
    assert_eq!(reason(refused), "SCOPE_MISSING");

    let owner = fixture.owner().await;
    let begun = owner.directories().begin_directory_sign_in(request).await.unwrap().into_inner();
    owner.sessions().revoke_current_session(RevokeCurrentSessionRequest::default()).await.unwrap();
    let (code, state) = issuer.visit(&begun.url);
    let answer = FinishDirectorySignInRequest {
        directory_id: directory.id,
        browser_token: begun.browser_token,
        code,
        state,
        ..Default::default()
    };
    assert_eq!(reason(fixture.come_back(answer).await), "CHALLENGE_INVALID");
}

use std::sync::Arc;

use futures::FutureExt as _;
use sea_orm::ConnectionTrait as _;
use serde_json::{Value, json};
use testkit::Kubernetes;
use tonic::{Code, Status};

use super::*;
use crate::clients::service_accounts::issuers::WorkloadIssuer;

testkit::on_both_databases!(
    #[long_on_postgres]
    a_pod_reuses_its_token_until_it_expires,
    #[long_on_postgres]
    t28_an_assertion_needs_the_subject_audience_and_lifetime,
    #[long_on_postgres]
    a_former_or_disabled_workload_is_out_at_once,
    #[long_on_postgres]
    an_account_of_a_suspended_root_gets_no_token_by_any_route,
    only_the_operator_binds_to_a_trusted_issuer_and_exact_subject,
    #[long_on_postgres]
    a_subject_may_have_spaces_and_any_letters,
    #[long_on_postgres]
    pods_sign_in_through_a_key_rotation_and_an_outage,
    #[long_on_postgres]
    a_cancelled_call_still_counts_as_a_request_for_keys,
);

const SUBJECT: &str = Kubernetes::SUBJECT;

/// An account that is bound to pods of the cluster. A second cluster is trusted by its public URL.
struct Scene {
    fixture: TestService,
    cluster: Arc<Kubernetes>,
    second: Arc<Kubernetes>,
    owner: Caller,
    id: String,
    audience: String,
}

impl Scene {
    async fn set(mut test_infra: TestInfra) -> Self {
        let cluster = Kubernetes::start(test_infra.infra.clock.clone()).await;
        let second = Kubernetes::start(test_infra.infra.clock.clone()).await;
        second.rotate_key();
        let settings = Arc::make_mut(&mut test_infra.infra.settings);
        settings.workload_issuers = vec!["kubernetes".to_owned(), second.issuer.clone()];
        settings.kubernetes_url = cluster.url.clone();
        settings.kubernetes_credentials = cluster.credentials.path().to_owned();
        let audience = settings.public_url.clone();
        let fixture = TestService::without_jobs(test_infra).await;
        let owner = owner(&fixture).await;
        let (id, _) = create(&owner, "billing").await;
        let scene = Self { fixture, cluster, second, owner, id, audience };
        scene.bind(&scene.owner, "kubernetes", SUBJECT).await.unwrap();
        scene
    }

    async fn bind(&self, who: &Caller, issuer: &str, subject: &str) -> Result<(), Status> {
        let request = SetServiceAccountWorkloadRequest {
            id: self.id.clone(),
            workload_issuer: issuer.to_owned(),
            workload_subject: subject.to_owned(),
            etag: String::new(),
        };
        who.service_accounts().set_service_account_workload(request).await.map(drop)
    }

    fn token(&self) -> String {
        self.cluster.token(&self.audience, &Value::Null)
    }

    async fn sign_in_as(&self, name: &str, assertion: &str) -> Result<Caller, Status> {
        let request = IssueServiceTokenRequest {
            name: name.to_owned(),
            secret: String::new(),
            assertion: assertion.to_owned(),
        };
        let answer = self.fixture.person().service_accounts().issue_service_token(request).await?;
        Ok(self.fixture.caller(&answer.into_inner().access_token))
    }

    async fn sign_in(&self, assertion: &str) -> Result<Caller, Status> {
        self.sign_in_as("billing", assertion).await
    }

    async fn expect_refusal(&self, assertion: &str, why: &str) {
        let refused = self.sign_in(assertion).await.map(drop).expect_err(why);
        assert_eq!(refused.code(), Code::Unauthenticated, "{why}");
        assert!(refused.message().contains(why), "{why}: {refused}");
    }
}

async fn a_pod_reuses_its_token_until_it_expires(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let token = scene.token();
    for minutes in [0, 59] {
        scene.fixture.pass(Duration::minutes(minutes));
        assert_eq!(works(&scene.sign_in(&token).await.unwrap(), &scene.id).await, "OK");
    }
    scene.fixture.pass(Duration::minutes(2));
    scene.expect_refusal(&token, "has expired").await;
    scene.sign_in(&format!("{}\n", scene.token())).await.unwrap();
}

async fn t28_an_assertion_needs_the_subject_audience_and_lifetime(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let now = scene.fixture.test_infra.infra.clock.now().timestamp();
    let year = 365 * 86_400;
    for (changes, why) in [
        // A pod's default token.
        (json!({"aud": [scene.cluster.issuer], "exp": now + year}), "audience"),
        (json!({"aud": [scene.audience, "vault"]}), "audience"),
        (json!({"exp": now + 3601}), "lifetime"),
        (json!({"iat": now + year, "exp": now + year + 600}), "not valid yet"),
        (json!({"nbf": now + 61}), "not valid yet"),
        (json!({"exp": null}), "not bound"),
        (json!({"sub": format!("{SUBJECT}-test")}), "not bound"),
        (json!({"iss": scene.second.issuer}), "not bound"),
    ] {
        scene.expect_refusal(&scene.cluster.token(&scene.audience, &changes), why).await;
    }
    // Many clusters have the same `iss`.
    let of_second = scene.second.token(&scene.audience, &json!({"iss": scene.cluster.issuer}));
    let token = scene.token();
    let unsigned = &token[..=token.rfind('.').unwrap()];
    for assertion in [of_second.as_str(), unsigned, "text"] {
        scene.expect_refusal(assertion, "not bound").await;
    }
    for name in ["nobody", "mailer", kernel::PROVISIONING_NAME] {
        assert_eq!(reason(scene.sign_in_as(name, &token).await), "CREDENTIALS_INVALID");
    }
    assert_eq!(scene.cluster.requests(), 2, "refusals must not load the API server");
}

async fn an_account_of_a_suspended_root_gets_no_token_by_any_route(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let fixture = &scene.fixture;
    let request = CreateServiceAccountRequest {
        name: "nightly".to_owned(),
        organisation_id: fixture.new_id().to_string(),
        workload_issuer: "kubernetes".to_owned(),
        workload_subject: SUBJECT.to_owned(),
        ..Default::default()
    };
    let created = scene.owner.service_accounts().create_service_account(request).await;
    let secret = created.unwrap().into_inner().secret;
    let assertion = scene.token();
    let grant = |secret: &str, assertion: &str, audience: &str| IssueTokensRequest {
        client_id: "nightly".to_owned(),
        client_secret: secret.to_owned(),
        client_assertion: assertion.to_owned(),
        grant_type: "client_credentials".to_owned(),
        target: Some(TokenTarget { audience: audience.to_owned(), ..Default::default() }),
        ..Default::default()
    };

    for (are_suspended, expected) in [(true, "ORGANISATION_SUSPENDED"), (false, "OK")] {
        fixture.organisations().are_suspended = are_suspended;
        let refusal = issue(fixture, "nightly", &secret).await.err();
        assert_eq!(refusal.as_deref().unwrap_or("OK"), expected);
        assert_eq!(reason(scene.sign_in_as("nightly", &assertion).await), expected);
        for request in [grant(&secret, "", "usher"), grant("", &assertion, "usher")] {
            assert_eq!(reason(fixture.open_id().issue_tokens(request).await), expected);
        }
    }
    fixture.organisations().are_suspended = true;
    for (secret, expected) in [(&*secret, "ORGANISATION_SUSPENDED"), ("wrong", "CLIENT_INVALID")] {
        let request = grant(secret, "", "portal");
        assert_eq!(reason(fixture.open_id().issue_tokens(request).await), expected);
    }
    assert_eq!(issue(fixture, "nightly", "wrong").await.err().unwrap(), "CREDENTIALS_INVALID");

    // An outage lifts no suspension, and does not affect the platform's own accounts.
    fixture.organisations().path_failure = Some(Code::Internal);
    let refused = scene.sign_in_as("nightly", &assertion).await.map(drop).unwrap_err();
    assert_eq!(refused.code(), Code::Unavailable);
    scene.sign_in(&assertion).await.unwrap();
}

async fn a_former_or_disabled_workload_is_out_at_once(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let pod = scene.sign_in(&scene.token()).await.unwrap();
    scene.bind(&scene.owner, "kubernetes", SUBJECT).await.unwrap();
    assert_eq!(works(&pod, &scene.id).await, "OK");

    let of_second = scene.second.token(&scene.audience, &Value::Null);
    scene.expect_refusal(&of_second, "not bound").await;
    scene.bind(&scene.owner, &scene.second.issuer, SUBJECT).await.unwrap();
    assert_eq!(works(&pod, &scene.id).await, "TOKEN_INVALID");
    scene.expect_refusal(&scene.token(), "not bound").await;
    let pod = scene.sign_in(&of_second).await.unwrap();

    scene.bind(&scene.owner, "", "").await.unwrap();
    assert_eq!(works(&pod, &scene.id).await, "TOKEN_INVALID");
    scene.expect_refusal(&of_second, "not bound").await;

    scene.bind(&scene.owner, "kubernetes", SUBJECT).await.unwrap();
    let id = scene.id.clone();
    let request = disabling(&id, true);
    scene.owner.service_accounts().update_service_account(request).await.unwrap();
    scene.expect_refusal(&scene.token(), "is disabled").await;
}

async fn a_subject_may_have_spaces_and_any_letters(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let token = |subject: &str| scene.cluster.token(&scene.audience, &json!({"sub": subject}));
    for subject in ["repo:o/r:environment:Production EU", "sc://o/Zürich/本番"] {
        scene.bind(&scene.owner, "kubernetes", subject).await.unwrap();
        scene.sign_in(&token(subject)).await.unwrap();
        scene.expect_refusal(&token("repo:o/r:environment:Production"), "not bound").await;
    }
}

async fn only_the_operator_binds_to_a_trusted_issuer_and_exact_subject(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    for who in [scene.fixture.manager(), scene.sign_in(&scene.token()).await.unwrap()] {
        assert_eq!(reason(scene.bind(&who, "kubernetes", "another").await), "SCOPE_MISSING");
    }
    for (issuer, subject, field) in [
        (scene.cluster.issuer.as_str(), SUBJECT, "workload_issuer"),
        ("", SUBJECT, "workload_issuer"),
        ("kubernetes", "", "workload_subject"),
        ("kubernetes", "system:serviceaccount:shop:*", "workload_subject"),
        ("kubernetes", "repo:o/r ", "workload_subject"),
        ("kubernetes", "repo:\0o/r", "workload_subject"),
    ] {
        assert_eq!(violations(scene.bind(&scene.owner, issuer, subject).await), [field]);
    }
}

async fn pods_sign_in_through_a_key_rotation_and_an_outage(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let old = scene.token();
    scene.sign_in(&old).await.unwrap();
    scene.cluster.rotate_key();
    scene.cluster.renew_bearer();
    scene.fixture.pass(Duration::seconds(10));
    scene.sign_in(&scene.token()).await.unwrap();
    scene.expect_refusal(&old, "not bound").await;

    scene.cluster.set_down(true);
    scene.fixture.pass(Duration::minutes(59));
    assert!(scene.sign_in(&old).await.is_err());
    scene.sign_in(&scene.token()).await.unwrap();
    scene.fixture.pass(Duration::minutes(1));
    let refused = scene.sign_in(&scene.token()).await.map(drop).unwrap_err();
    assert_eq!(refused.code(), Code::Unavailable);
    scene.cluster.set_down(false);
    scene.fixture.pass(Duration::seconds(10));
    scene.sign_in(&scene.token()).await.unwrap();
}

async fn a_cancelled_call_still_counts_as_a_request_for_keys(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    // The service reads the keys too.
    scene.sign_in(&scene.token()).await.unwrap();
    let before = scene.cluster.requests();
    let infra = &scene.fixture.test_infra.infra;
    let issuers = WorkloadIssuer::all(&infra.settings);
    let issuer = &issuers[0];
    // The call is dropped at its first wait, which must not be one for Tokio's budget.
    let _ = tokio::task::coop::unconstrained(issuer.refresh(&infra.clock)).now_or_never();
    testkit::eventually("the keys are read", async || issuer.keys(infra.clock.now())).await;
    assert!(issuer.refresh(&infra.clock).await);
    assert_eq!(scene.cluster.requests(), before + 2);
}

#[tokio::test]
async fn an_api_credential_gets_no_workload() {
    let scene = Scene::set(TestInfra::sqlite().await).await;
    scene.bind(&scene.owner, "", "").await.unwrap();
    let make_credentials =
        "UPDATE service_accounts SET creator_id = id WHERE session_id IS NOT NULL";
    scene.fixture.database.write().execute_unprepared(make_credentials).await.unwrap();
    let refused = scene.bind(&scene.owner, "kubernetes", SUBJECT).await;
    assert_eq!(violations(refused), ["workload_issuer"]);
}

#[tokio::test]
async fn no_mutation_of_an_assertion_is_accepted() {
    let scene = Scene::set(TestInfra::sqlite().await).await;
    let token = scene.token();
    scene.sign_in(&token).await.unwrap();
    for mutated in testkit::mutations(&token, 60) {
        scene.expect_refusal(&mutated, "not bound").await;
    }
}

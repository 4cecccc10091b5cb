use kernel::Duration;
use serde_json::json;

use super::*;
use crate::{foundation::rate_limits::TOKENS_PER_SERVICE_ACCOUNT, testing::disabling};

testkit::on_both_databases!(
    #[long_on_postgres]
    a_service_account_gets_a_token_that_only_its_audience_accepts,
    a_service_token_needs_the_secret_and_one_application_with_access,
    #[long_on_postgres]
    a_service_token_names_the_organisations_that_fit,
    #[long_on_postgres]
    a_token_for_the_api_of_usher_must_be_asked_for_by_name,
    #[long_on_postgres]
    a_service_token_ends_with_its_time_its_access_and_its_account,
    #[long_on_postgres]
    only_the_holder_of_the_secret_uses_up_the_rate_limit,
);

/// Creates a service account, and returns its request for a token for the portal.
pub(super) async fn create_account(scene: &Scene) -> IssueTokensRequest {
    let request = CreateServiceAccountRequest {
        name: "nightly".to_owned(),
        scopes: vec!["users.read".to_owned()],
        organisation_id: String::new(),
        ..Default::default()
    };
    let created = scene.person().await.service_accounts().create_service_account(request).await;
    let created = created.unwrap().into_inner();
    IssueTokensRequest {
        client_id: created.service_account.unwrap().id,
        client_secret: created.secret,
        grant_type: "client_credentials".to_owned(),
        target: Some(TokenTarget { audience: PORTAL.to_owned(), ..Default::default() }),
        ..Default::default()
    }
}

async fn introspect(
    scene: &Scene,
    application: &str,
    token: &str,
) -> Result<IntrospectTokenResponse, Status> {
    let request = IntrospectTokenRequest {
        client_id: application.to_owned(),
        client_secret: format!("the secret of {application}"),
        token: token.to_owned(),
        organisation_id: String::new(),
    };
    Ok(scene.fixture.open_id().introspect_token(request).await?.into_inner())
}

async fn a_service_account_gets_a_token_that_only_its_audience_accepts(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let request = create_account(&scene).await;
    let id = request.client_id.clone();
    let request = IssueTokensRequest { scope: "openid api users.read".to_owned(), ..request };
    let tokens = scene.issue(request).await.unwrap();
    assert_eq!([tokens.refresh_token, tokens.id_token, tokens.scope], ["", "", ""]);
    let token = tokens.access_token;
    let claims = scene.verify_as("at+jwt", &token).await;
    let expected = json!({
        "iss": scene.identity.public_url, "sub": id, "client_id": id, "aud": PORTAL, "kind": "service",
        "iat": claims["iat"], "exp": claims["iat"].as_i64().unwrap() + 600,
        "jti": claims["jti"].as_str().unwrap(), "sid": claims["sid"], "roles": [],
        "organisations": [{
            "id": access(1).organisation_id, "display_name": "School 1", "external_id": "URN-1",
            "root_id": access(1).root_id, "roles": ["user"], "permissions": ["people.read"],
        }],
    });
    assert_eq!(claims, expected);

    let answer = introspect(&scene, PORTAL, &token).await.unwrap();
    assert!(answer.active && answer.is_service_account);
    assert_eq!(answer.sub, id);
    assert_eq!(answer.organisations[0].permissions, ["people.read"]);
    assert!(!introspect(&scene, SHOP, &token).await.unwrap().active);
    scene.change(|portal| portal.secret = "another".to_owned());
    assert_eq!(reason(introspect(&scene, PORTAL, &token).await), "CLIENT_INVALID");

    assert_eq!(reason(scene.user_info(&token).await), "TOKEN_INVALID");
    let mut accounts = scene.fixture.caller(&token).service_accounts();
    let refused = accounts.get_service_account(GetServiceAccountRequest { id }).await;
    assert_eq!(reason(refused), "TOKEN_INVALID");
    let mut gateway = scene.fixture.account("sessions.forward").open_id();
    let exchange = ExchangeAccessTokenRequest { access_token: token };
    assert_eq!(reason(gateway.exchange_access_token(exchange).await), "TOKEN_INVALID");
}

async fn a_service_token_needs_the_secret_and_one_application_with_access(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let request = create_account(&scene).await;
    for (id, secret, expected) in [
        ("nightly", &*request.client_secret, "OK"),
        ("nightly", "wrong", "CLIENT_INVALID"),
        (&*request.client_id, "", "CLIENT_INVALID"),
        ("no\0body", &*request.client_secret, "CLIENT_INVALID"),
        (PORTAL, "wrong", "CLIENT_INVALID"),
        (PORTAL, &*format!("the secret of {PORTAL}"), "CLIENT_UNAUTHORISED"),
    ] {
        let request = IssueTokensRequest {
            client_id: id.to_owned(),
            client_secret: secret.to_owned(),
            ..request.clone()
        };
        assert_eq!(reason(scene.issue(request).await), expected, "{id}");
    }

    let audience = async |resource: &str, audience: &str| {
        let target = Some(TokenTarget {
            resource: resource.to_owned(),
            audience: audience.to_owned(),
            organisation_id: String::new(),
        });
        match scene.issue(IssueTokensRequest { target, ..request.clone() }).await {
            Ok(tokens) => scene.verify_as("at+jwt", &tokens.access_token).await["aud"].clone(),
            refused => json!(reason(refused)),
        }
    };
    let shop = format!("urn:uuid:{SHOP}");
    let unknown = scene.fixture.new_id().to_string();
    assert_eq!(audience(&shop, "").await, SHOP);
    assert_eq!(audience(SHOP, &shop).await, SHOP);
    for (resource, id) in [("", ""), (&*shop, PORTAL), ("", &*unknown)] {
        assert_eq!(audience(resource, id).await, "TARGET_INVALID", "{resource} {id}");
    }
    scene.change(|portal| {
        portal.access.clear();
        portal.application.open = true;
    });
    assert_eq!(audience("", "").await, SHOP);
    for (resource, id) in
        [("", PORTAL), ("https://shop.example", ""), ("urn:uuid:shop", ""), ("", "shop")]
    {
        assert_eq!(audience(resource, id).await, "TARGET_INVALID", "{resource} {id}");
    }
}

async fn a_token_for_the_api_of_usher_must_be_asked_for_by_name(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let request = create_account(&scene).await;
    let ask = |scope: &str, resource: &str, audience: &str, organisation: &str| {
        let target = Some(TokenTarget {
            resource: resource.to_owned(),
            audience: audience.to_owned(),
            organisation_id: organisation.to_owned(),
        });
        IssueTokensRequest { scope: scope.to_owned(), target, ..request.clone() }
    };
    let user = scene.user_info(&scene.sign_in("openid").await.access_token).await.unwrap().sub;
    let shop = format!("urn:uuid:{SHOP}");
    // The shop becomes the default audience.
    scene.change(|portal| portal.access.clear());
    for (request, expected) in [
        (ask("", "", "usher", ""), "OK"),
        (ask("usher", "", "", ""), "TOKEN_INVALID"),
        (ask("usher", &shop, "", ""), "TOKEN_INVALID"),
    ] {
        let token = scene.issue(request).await.unwrap().access_token;
        let mut users = scene.fixture.caller(&token).users();
        assert_eq!(
            reason(users.get_user(GetUserRequest { id: user.clone(), ..Default::default() }).await),
            expected
        );
    }
    let school = access(1).organisation_id;
    for request in [ask("", &shop, "usher", ""), ask("", "", "usher", &school)] {
        assert_eq!(reason(scene.issue(request).await), "TARGET_INVALID");
    }
    let client_secret = "wrong".to_owned();
    let guess = IssueTokensRequest { client_secret, ..ask("", "", "usher", "") };
    assert_eq!(reason(scene.issue(guess).await), "CLIENT_INVALID");
}

async fn a_service_token_names_the_organisations_that_fit(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let request = create_account(&scene).await;
    scene.change(|portal| portal.access = (1..=100).map(access).collect());
    let token = scene.issue(request.clone()).await.unwrap().access_token;
    assert!(token.len() < 7_000, "{}", token.len());
    assert_eq!(scene.verify_as("at+jwt", &token).await["more_organisations"], true);
    assert_eq!(introspect(&scene, PORTAL, &token).await.unwrap().organisations.len(), 100);

    scene.change(|portal| portal.application.organisation_needed = true);
    assert_eq!(reason(scene.issue(request.clone()).await), "TARGET_INVALID");
    let school = access(70).organisation_id;
    let mut chosen = request.clone();
    chosen.target.as_mut().unwrap().organisation_id = school.clone();
    let token = scene.issue(chosen.clone()).await.unwrap().access_token;
    let claims = scene.verify_as("at+jwt", &token).await;
    assert_eq!(claims["organisation_id"], school);
    assert_eq!(claims["organisations"][0]["id"], school);

    scene.change(|portal| portal.access.truncate(1));
    assert!(!introspect(&scene, PORTAL, &token).await.unwrap().active);
    assert_eq!(reason(scene.issue(chosen).await), "TARGET_INVALID");
    let token = scene.issue(request).await.unwrap().access_token;
    let claims = scene.verify_as("at+jwt", &token).await;
    assert_eq!(claims["organisation_id"], access(1).organisation_id);
}

async fn a_service_token_ends_with_its_time_its_access_and_its_account(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let request = create_account(&scene).await;
    let is_active = async |token: &str| introspect(&scene, PORTAL, token).await.unwrap().active;
    let token = scene.issue(request.clone()).await.unwrap().access_token;
    scene.change(|portal| portal.access.clear());
    assert!(!is_active(&token).await);
    scene.change(|portal| portal.access.push(access(1)));
    assert!(is_active(&token).await);

    let mut accounts = scene.person().await.service_accounts();
    for disabled in [true, false] {
        let id = request.client_id.clone();
        let update = disabling(&id, disabled);
        accounts.update_service_account(update).await.unwrap();
        assert!(!is_active(&token).await);
        assert_eq!(scene.issue(request.clone()).await.is_err(), disabled);
    }
    let token = scene.issue(request).await.unwrap().access_token;
    assert!(is_active(&token).await);
    scene.fixture.pass(Duration::minutes(10));
    assert!(!is_active(&token).await);
}

async fn only_the_holder_of_the_secret_uses_up_the_rate_limit(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let request = create_account(&scene).await;
    for _ in 1..TOKENS_PER_SERVICE_ACCOUNT.maximum {
        TOKENS_PER_SERVICE_ACCOUNT.check(&scene.identity.cache, &request.client_id).await.unwrap();
    }
    let guess = IssueTokensRequest { client_secret: "wrong".to_owned(), ..request.clone() };
    assert_eq!(reason(scene.issue(guess).await), "CLIENT_INVALID");
    assert_eq!(reason(scene.issue(request.clone()).await), "OK");
    assert_eq!(reason(scene.issue(request).await), "TOO_MANY_ATTEMPTS");
}

use kernel::parse_client_id;

use super::*;
use crate::clients::openid::logout_token;

testkit::on_both_databases!(
    #[long_on_postgres]
    a_text_client_id_names_the_client_from_sign_in_to_logout,
    #[long_on_postgres]
    a_text_client_id_is_an_audience_but_no_service_account,
    #[long_on_postgres]
    each_form_of_client_id_is_the_audience_unchanged,
);

const WEB: &str = "shop-web";
const API: &str = "https://shop.example/api";

/// Adds a front end and its API, both with the secret of the portal. Returns the identifier of the front end.
fn register(scene: &Scene, web: &str) -> Uuid {
    let mut state = scene.fixture.organisations();
    for client_id in [web, API] {
        let mut client = state.clients[PORTAL].clone();
        client.application = Application {
            id: parse_client_id(client_id).unwrap().to_string(),
            client_id: client_id.to_owned(),
            jwt_access_tokens: true,
            api_application_id: parse_client_id(API).unwrap().to_string(),
            backchannel_logout_url: URL.to_owned(),
            ..client.application
        };
        state.clients.insert(client.application.id.clone(), client);
    }
    parse_client_id(web).unwrap()
}

fn secret() -> String {
    format!("the secret of {PORTAL}")
}

async fn introspect(scene: &Scene, client_id: &str, token: &str) -> IntrospectTokenResponse {
    let request = IntrospectTokenRequest {
        client_id: client_id.to_owned(),
        client_secret: secret(),
        token: token.to_owned(),
        organisation_id: String::new(),
    };
    scene.fixture.open_id().introspect_token(request).await.unwrap().into_inner()
}

async fn a_text_client_id_names_the_client_from_sign_in_to_logout(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let id = register(&scene, WEB);
    let code = scene.code(AuthoriseRequest { client_id: WEB.to_owned(), ..request() }).await;
    let by =
        |client_id: &str| IssueTokensRequest { client_id: client_id.to_owned(), ..exchange(&code) };
    assert_eq!(reason(scene.issue(by(&id.to_string())).await), "CLIENT_INVALID");
    assert_eq!(reason(scene.issue(by(API)).await), "GRANT_INVALID");
    scene.fixture.organisations().client_lookups = 0;
    let tokens = scene.issue(by(WEB)).await.unwrap();
    assert!(introspect(&scene, WEB, &tokens.refresh_token).await.active);
    let user_id = scene.user_info(&tokens.access_token).await.unwrap().sub;
    assert_eq!(scene.fixture.organisations().client_lookups, 3);

    assert_eq!(scene.verify(&tokens.id_token).await["aud"], WEB);
    let claims = scene.verify_as("at+jwt", &tokens.access_token).await;
    assert_eq!([&claims["aud"], &claims["client_id"]], [API, WEB]);
    assert_eq!(introspect(&scene, API, &tokens.access_token).await.client_id, WEB);
    assert!(!introspect(&scene, WEB, &tokens.access_token).await.active);

    let logout = CheckLogoutRequest {
        id_token_hint: tokens.id_token,
        client_id: WEB.to_owned(),
        ..Default::default()
    };
    let answer = scene.person().await.open_id().check_logout(logout).await.unwrap();
    assert!(!answer.into_inner().confirmation_needed);
    let due =
        ApplicationLogoutDue { session_id: tokens.sid, user_id, application_id: id.to_string() };
    let target = logout_token::find_target(&scene.identity, id).await.unwrap().unwrap();
    let token = logout_token::write(&scene.identity, &target, due).await.unwrap();
    assert_eq!(scene.verify_as("logout+jwt", &token).await["aud"], WEB);

    let token = tokens.access_token.clone();
    let revocation =
        RevokeTokenRequest { client_id: WEB.to_owned(), client_secret: secret(), token };
    scene.fixture.open_id().revoke_token(revocation).await.unwrap();
    assert_eq!(reason(scene.user_info(&tokens.access_token).await), "TOKEN_INVALID");
}

async fn a_text_client_id_is_an_audience_but_no_service_account(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    register(&scene, WEB);
    let mut accounts = scene.person().await.service_accounts();
    let request = CreateServiceAccountRequest { name: "nightly".to_owned(), ..Default::default() };
    let account = accounts.create_service_account(request).await.unwrap().into_inner();

    let by = |client_id: &str, client_secret| IssueTokensRequest {
        client_id: client_id.to_owned(),
        client_secret,
        grant_type: "client_credentials".to_owned(),
        target: Some(TokenTarget { audience: API.to_owned(), ..Default::default() }),
        ..Default::default()
    };
    assert_eq!(reason(scene.issue(by(WEB, secret())).await), "CLIENT_UNAUTHORISED");
    let token = scene.issue(by("nightly", account.secret)).await.unwrap().access_token;
    assert_eq!(scene.verify_as("at+jwt", &token).await["aud"], API);
    assert!(introspect(&scene, API, &token).await.active);
    assert!(!introspect(&scene, WEB, &token).await.active);
}

async fn each_form_of_client_id_is_the_audience_unchanged(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    for text in ["https://shop.example:8443/web", "Shop Web", "5b0c6f0e8d0a4d0f9a530e7c1c1f6a07"] {
        register(&scene, text);
        let code = scene.code(AuthoriseRequest { client_id: text.to_owned(), ..request() }).await;
        let grant = IssueTokensRequest { client_id: text.to_owned(), ..exchange(&code) };
        let tokens = scene.issue(grant).await.unwrap();
        assert_eq!(scene.verify(&tokens.id_token).await["aud"], text);
    }
}

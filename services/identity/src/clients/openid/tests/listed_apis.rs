mod rules;
mod token_exchange;

use api::organisation::v1::{ListedApi, SignInFactor};
use kernel::Duration;
use serde_json::json;

use super::{tokens::introspect, *};

testkit::on_both_databases!(
    one_refresh_token_yields_a_jwt_for_each_listed_api,
    #[long_on_postgres]
    an_overtaken_refresh_gets_the_newest_token_for_a_minute,
    #[long_on_postgres]
    an_api_needs_its_own_grant_without_client_permissions,
    #[long_on_postgres]
    a_token_has_only_the_requested_permissions_that_are_held,
    #[long_on_postgres]
    a_scope_in_the_shape_of_a_permission_narrows_the_token_known_or_not,
    #[long_on_postgres]
    no_refresh_widens_a_narrowed_sign_in,
    #[long_on_postgres]
    a_sign_in_meets_the_requirements_of_its_api,
    #[long_on_postgres]
    a_public_client_needs_consent_each_time_but_no_openid,
    #[long_on_postgres]
    a_url_names_its_api_in_each_spelling,
    #[long_on_postgres]
    a_public_client_gets_offline_access_wherever_the_page_is_shown,
    #[long_on_postgres]
    an_api_that_is_listed_after_the_consent_needs_a_new_sign_in,
);

/// The client ID of a second API, besides the shop.
const LEDGER: &str = "https://ledger.example/api";

async fn one_refresh_token_yields_a_jwt_for_each_listed_api(test_infra: TestInfra) {
    let scene = set(test_infra).await;
    scene.set_former_subject(&id_of(LEDGER), "ada");
    set_access(&scene, LEDGER, vec![holding(1, "entries.read")]);
    let first = sign_in(&scene, SHOP, "openid").await;
    assert_eq!(claims(&scene, &first).await["aud"], SHOP);
    for name in [PORTAL, "https://unknown.example", "usher", "urn:uuid:shop"] {
        assert_eq!(reason(scene.issue(refresh_for(&first, name)).await), "TARGET_INVALID");
        assert_eq!(error(&scene, request_for(name, "openid")).await, "invalid_target");
    }
    assert!(introspect(&scene, PORTAL, &first.refresh_token).await.active);

    let for_shop = refresh_for(&first, &format!("urn:uuid:{SHOP}"));
    let for_ledger = refresh_for(&first, LEDGER);
    let (shop, ledger) = tokio::try_join!(scene.issue(for_shop), scene.issue(for_ledger)).unwrap();
    assert_eq!(shop.refresh_token, ledger.refresh_token);
    let token = claims(&scene, &ledger).await;
    assert_eq!([&token["aud"], &token["sub"], &token["client_id"]], [LEDGER, "ada", PORTAL]);
    assert_eq!(token["organisations"][0]["permissions"], json!(["entries.read"]));
    assert!(introspect(&scene, LEDGER, &ledger.access_token).await.active);
    assert!(!introspect(&scene, LEDGER, &shop.access_token).await.active);

    // An API never gets the person's rights in Usher.
    scene.change(|it| it.application.scopes.push("api".to_owned()));
    let for_usher = sign_in(&scene, SHOP, "openid api").await;
    assert_eq!(for_usher.scope, "openid api");
    let for_api = scene.issue(refresh_for(&for_usher, SHOP)).await.unwrap();
    assert_eq!(claims(&scene, &for_api).await["scope"], "openid");

    list(&scene, &[PORTAL], false);
    assert!(!introspect(&scene, LEDGER, &ledger.access_token).await.active);
    let own = scene.issue(refresh_for(&shop, PORTAL)).await.unwrap();
    assert_eq!(claims(&scene, &own).await["aud"], PORTAL);

    list(&scene, &[], false);
    let plain = sign_in(&scene, SHOP, "openid people.read").await;
    let plain = scene.issue(refresh_for(&plain, "usher")).await.unwrap();
    assert_eq!(introspect(&scene, PORTAL, &plain.access_token).await.scope, "openid");
    assert_eq!(error(&scene, request_for(SHOP, "")).await, "invalid_scope");
}

async fn an_overtaken_refresh_gets_the_newest_token_for_a_minute(test_infra: TestInfra) {
    let scene = set(test_infra).await;
    let first = sign_in(&scene, SHOP, "openid").await;
    let second = scene.issue(refresh_for(&first, SHOP)).await.unwrap();
    scene.fixture.pass(Duration::seconds(59));
    let newest = scene.issue(refresh_for(&second, SHOP)).await.unwrap();
    let slow = scene.issue(refresh_for(&first, LEDGER)).await.unwrap();
    assert_eq!(slow.refresh_token, newest.refresh_token);
    assert!(introspect(&scene, LEDGER, &slow.access_token).await.active);

    scene.fixture.pass(Duration::seconds(1));
    assert_eq!(reason(scene.issue(refresh_for(&first, LEDGER)).await), "GRANT_INVALID");
    assert_eq!(scene.use_both(&newest).await, ["TOKEN_INVALID", "GRANT_INVALID"]);
}

async fn an_api_needs_its_own_grant_without_client_permissions(test_infra: TestInfra) {
    let scene = set(test_infra).await;
    let tokens = sign_in(&scene, SHOP, "openid").await;
    set_access(&scene, SHOP, Vec::new());
    assert!(!introspect(&scene, SHOP, &tokens.access_token).await.active);
    assert_eq!(reason(scene.issue(refresh_for(&tokens, SHOP)).await), "TARGET_INVALID");
    assert_eq!(error(&scene, request_for(SHOP, "openid")).await, "access_denied");

    list(&scene, &[SHOP], true);
    let member_attributes = [("site".to_owned(), "Annex".to_owned())].into();
    set_access(
        &scene,
        PORTAL,
        vec![ClientAccess { member_attributes, ..holding(1, "orders.read") }],
    );
    let tokens = sign_in(&scene, SHOP, "openid").await;
    let token = claims(&scene, &tokens).await;
    assert_eq!(token["organisations"][0]["permissions"], json!(["orders.read"]));
    assert_eq!(token["organisations"][0].get("member_attributes"), None);
    let answer = introspect(&scene, SHOP, &tokens.access_token).await;
    assert_eq!(answer.organisations[0].permissions, ["orders.read"]);
}

async fn a_token_has_only_the_requested_permissions_that_are_held(test_infra: TestInfra) {
    let scene = set(test_infra).await;
    set_access(
        &scene,
        SHOP,
        vec![holding(1, "orders.delete orders.read"), holding(2, "orders.write")],
    );
    let first = sign_in(&scene, SHOP, "openid orders.write orders.read").await;
    assert_eq!(first.scope, "openid orders.read");
    let token = claims(&scene, &first).await;
    assert_eq!(token["scope"], first.scope);
    assert_eq!(token["organisation_id"], access(1).organisation_id);
    assert_eq!(token["organisations"][0]["permissions"], json!(["orders.read"]));
    assert_eq!(token["organisations"][0]["roles"], json!([]));
    assert_eq!(introspect(&scene, PORTAL, &first.refresh_token).await.scope, "openid");

    set_access(&scene, SHOP, vec![holding(1, "orders.delete orders.read orders.write")]);
    let answer = introspect(&scene, SHOP, &first.access_token).await;
    assert_eq!(answer.scope, "openid orders.read orders.write");
    let scope = "orders.delete orders.write".to_owned();
    let less =
        scene.issue(IssueTokensRequest { scope, ..refresh_for(&first, SHOP) }).await.unwrap();
    assert_eq!(less.scope, "openid orders.write");
    assert_eq!(introspect(&scene, SHOP, &less.access_token).await.scope, less.scope);

    // The person holds only other permissions in the ledger.
    let none = scene.issue(refresh_for(&less, LEDGER)).await.unwrap();
    assert_eq!(none.scope, "openid");
    let answer = introspect(&scene, LEDGER, &none.access_token).await;
    assert!(answer.organisations[0].permissions.is_empty());

    let many = Vec::from_iter((0..51).map(|it| format!("orders.{it}"))).join(" ");
    assert_eq!(error(&scene, request_for(SHOP, &many)).await, "invalid_scope");
    list(&scene, &[], false);
    assert_eq!(reason(scene.issue(refresh_for(&none, SHOP)).await), "GRANT_INVALID");
}

async fn a_scope_in_the_shape_of_a_permission_narrows_the_token_known_or_not(
    test_infra: TestInfra,
) {
    let scene = set(test_infra).await;
    set_access(&scene, SHOP, vec![holding(1, "read:bills write:bills")]);
    let ask_again = async |tokens: &IssueTokensResponse, scope: &str| {
        let scope = scope.to_owned();
        scene.issue(IssueTokensRequest { scope, ..refresh_for(tokens, SHOP) }).await
    };
    let all = ["read:bills", "write:bills"];
    for (scope, expected) in [
        ("openid read:bill", &[][..]),
        ("openid Files.Read urn:example:roles", &[]),
        ("openid read:bill read:bills", &["read:bills"]),
        ("openid profile email offline_access groups roles", &all),
    ] {
        let first = sign_in(&scene, SHOP, scope).await;
        let refreshed = ask_again(&first, "").await.unwrap();
        for tokens in [first, refreshed] {
            let token = claims(&scene, &tokens).await;
            assert_eq!(token["organisations"][0]["permissions"], json!(expected), "{scope}");
            let answer = introspect(&scene, SHOP, &tokens.access_token).await;
            assert_eq!(answer.organisations[0].permissions, expected, "{scope}");
        }
    }

    let for_all_organisations = sign_in(&scene, SHOP, "openid").await;
    let refused = ask_again(&for_all_organisations, "openid read:bills").await;
    assert_eq!(crate::testing::violations(refused), ["scope"]);
    ask_again(&for_all_organisations, "openid").await.expect("a refusal uses up no token");
}

async fn no_refresh_widens_a_narrowed_sign_in(test_infra: TestInfra) {
    let scene = set(test_infra).await;
    list(&scene, &[PORTAL, SHOP], true);
    scene.change(|it| {
        it.application.scopes.push("api.manage".to_owned());
        it.application.organisations_claim = true;
    });
    set_access(&scene, PORTAL, vec![holding(1, "orders.delete orders.read")]);
    for granted in ["openid orders.read", "openid api.manage orders.read"] {
        let mut tokens = sign_in(&scene, "", granted).await;
        for (api, scope, expected) in [
            ("", "openid", json!(["orders.read"])),
            ("", "orders.delete", json!([])),
            (PORTAL, "", json!(["orders.read"])),
            (SHOP, "api.manage orders.delete", json!([])),
        ] {
            let scope = scope.to_owned();
            let request = IssueTokensRequest { scope, ..refresh_for(&tokens, api) };
            tokens = scene.issue(request).await.unwrap();
            let token = claims(&scene, &tokens).await;
            assert_eq!(token["organisations"][0]["permissions"], expected, "{token}");
            let audience = if api.is_empty() { PORTAL } else { api };
            let answer = introspect(&scene, audience, &tokens.access_token).await;
            assert_eq!(json!(answer.organisations[0].permissions), expected, "{token}");
        }
    }
}

async fn a_sign_in_meets_the_requirements_of_its_api(test_infra: TestInfra) {
    let scene = set(test_infra).await;
    set_access(&scene, PORTAL, vec![access(1), access(2), access(3)]);
    set_access(&scene, SHOP, vec![access(2), access(3), access(4)]);
    for search in ["", "School"] {
        let organisation_search = search.to_owned();
        let request = AuthoriseRequest { organisation_search, ..request_for(SHOP, "people.read") };
        let Next::Organisation(choice) = scene.next(request).await else { panic!("no choice") };
        let names = Vec::from_iter(choice.organisations.iter().map(|it| &*it.display_name));
        assert_eq!(names, ["School 2", "School 3"]);
    }

    let everywhere = sign_in(&scene, SHOP, "openid").await;
    scene.fixture.organisations().clients.get_mut(SHOP).unwrap().application.organisation_needed =
        true;
    assert_eq!(reason(scene.issue(refresh_for(&everywhere, SHOP)).await), "TARGET_INVALID");
    set_access(&scene, SHOP, vec![access(4)]);
    assert_eq!(error(&scene, request_for(SHOP, "openid")).await, "access_denied");

    // The only organisation that is left demands MFA.
    let strict = ClientAccess { sign_in_factor: SignInFactor::Code.into(), ..access(4) };
    set_access(&scene, PORTAL, vec![access(1), strict]);
    let silent = AuthoriseRequest { prompt: "none".to_owned(), ..request_for(SHOP, "openid") };
    assert_eq!(error(&scene, silent).await, "login_required");
}

async fn a_public_client_needs_consent_each_time_but_no_openid(test_infra: TestInfra) {
    let scene = set(test_infra).await;
    scene.code(request_for(LEDGER, "people.read")).await;
    scene.change(|it| it.application.public = true);
    let tokens = sign_in(&scene, LEDGER, "").await;
    assert_eq!(tokens.id_token, "");
    assert_eq!(scene.use_both(&tokens).await, ["TOKEN_INVALID", "OK"]);

    let tokens = sign_in(&scene, LEDGER, "people.read").await;
    let page = ConfirmationNeeded {
        permissions: vec!["people.read".to_owned()],
        api_display_names: vec!["Ledger".to_owned(), "Portal".to_owned()],
        ..Default::default()
    };
    assert_eq!(scene.next(request_for(LEDGER, "people.read")).await, Next::Confirmation(page));
    assert!(matches!(scene.next(request()).await, Next::Confirmation(_)));
    set_access(&scene, LEDGER, Vec::new());
    assert_eq!(reason(scene.issue(refresh_for(&tokens, LEDGER)).await), "GRANT_INVALID");
}

async fn a_url_names_its_api_in_each_spelling(test_infra: TestInfra) {
    let scene = set(test_infra).await;
    let apis = ["https://Bills.example", "https://bills.example:443/", "http://Tax.example/v1"];
    for client_id in apis {
        add_api(&scene, client_id);
    }
    list(&scene, &apis, false);
    for (name, expected) in [
        ("https://bills.example/", apis[0]),
        ("https://BILLS.example:443", apis[0]),
        (apis[1], apis[1]),
        ("HTTP://tax.example:80/v1", apis[2]),
    ] {
        let tokens = sign_in(&scene, name, "openid").await;
        assert_eq!(claims(&scene, &tokens).await["aud"], expected, "{name}");
        let refreshed = scene.issue(refresh_for(&tokens, name)).await.unwrap();
        assert_eq!(claims(&scene, &refreshed).await["aud"], expected, "{name}");
    }
    for other in [
        "http://bills.example",
        "https://bills.example:8443",
        "https://user@bills.example",
        "https://bills.example/?a",
        "http://tax.example/v1/",
        "http://tax.example/V1",
        "https://Ledger.example/api",
    ] {
        assert_eq!(error(&scene, request_for(other, "openid")).await, "invalid_target", "{other}");
    }
}

async fn a_public_client_gets_offline_access_wherever_the_page_is_shown(test_infra: TestInfra) {
    let scene = set(test_infra).await;
    let scope = "openid offline_access";
    scene.change(|client| {
        client.application.public = true;
        client.application.scopes = vec!["offline_access".to_owned()];
    });
    let Next::Confirmation(page) = scene.next(request_for(SHOP, scope)).await else {
        panic!("no consent page")
    };
    assert_eq!([page.scope, sign_in(&scene, SHOP, scope).await.scope], [scope; 2]);

    list(&scene, &[], false);
    let code = scene.code(request_for("", scope)).await;
    assert_eq!(scene.issue(exchange(&code)).await.unwrap().scope, "openid");
}

async fn an_api_that_is_listed_after_the_consent_needs_a_new_sign_in(test_infra: TestInfra) {
    let scene = set(test_infra).await;
    list(&scene, &[SHOP], false);
    let without_list = sign_in(&scene, SHOP, "openid").await;
    scene.change(|client| client.application.public = true);
    let for_shop = sign_in(&scene, SHOP, "openid").await;
    list(&scene, &[], false);
    let for_none = sign_in(&scene, "", "openid").await;

    list(&scene, &[SHOP, LEDGER], false);
    for tokens in [&for_shop, &for_none] {
        assert_eq!(reason(scene.issue(refresh_for(tokens, LEDGER)).await), "TARGET_INVALID");
    }
    scene.issue(refresh_for(&for_shop, SHOP)).await.unwrap();
    scene.issue(refresh_for(&without_list, LEDGER)).await.unwrap();
    let again = sign_in(&scene, SHOP, "openid").await;
    scene.issue(refresh_for(&again, LEDGER)).await.unwrap();

    scene.change(|client| {
        client.application.jwt_access_tokens = true;
        client.application.api_application_id = id_of(LEDGER);
    });
    assert_eq!(reason(scene.issue(refresh_for(&for_none, "")).await), "GRANT_INVALID");
    list(&scene, &[], false);
    let for_default = sign_in(&scene, "", "openid").await;
    list(&scene, &[SHOP, LEDGER], false);
    scene.issue(refresh_for(&for_default, "")).await.unwrap();
}

/// The portal lists the shop and the ledger.
async fn set(test_infra: TestInfra) -> Scene {
    let scene = Scene::set(test_infra).await;
    add_api(&scene, LEDGER);
    list(&scene, &[SHOP, LEDGER], false);
    scene
}

fn add_api(scene: &Scene, client_id: &str) {
    let application = Application {
        id: id_of(client_id),
        client_id: client_id.to_owned(),
        display_name: "Ledger".to_owned(),
        ..Default::default()
    };
    let secret = format!("the secret of {client_id}");
    let api = FakeClient { application, secret, access: vec![access(1)] };
    scene.fixture.organisations().clients.insert(id_of(client_id), api);
}

fn id_of(client_id: &str) -> String {
    kernel::parse_client_id(client_id).unwrap().to_string()
}

fn list(scene: &Scene, apis: &[&str], client_permissions: bool) {
    let entries = apis.iter().map(|it| ListedApi { application_id: id_of(it), client_permissions });
    scene.change(|it| it.application.apis = entries.collect());
}

fn set_access(scene: &Scene, client_id: &str, access: Vec<ClientAccess>) {
    scene.fixture.organisations().clients.get_mut(&id_of(client_id)).unwrap().access = access;
}

fn holding(organisation: u128, permissions: &str) -> ClientAccess {
    let permissions = permissions.split(' ').map(str::to_owned).collect();
    ClientAccess { permissions, ..access(organisation) }
}

fn request_for(api: &str, scope: &str) -> AuthoriseRequest {
    AuthoriseRequest { resources: vec![api.to_owned()], scope: scope.to_owned(), ..request() }
}

fn refresh_for(tokens: &IssueTokensResponse, api: &str) -> IssueTokensRequest {
    let target = Some(TokenTarget { resource: api.to_owned(), ..Default::default() });
    IssueTokensRequest { target, ..refresh(&tokens.refresh_token) }
}

async fn sign_in(scene: &Scene, api: &str, scope: &str) -> IssueTokensResponse {
    let code = scene.code(AuthoriseRequest { confirmed: true, ..request_for(api, scope) }).await;
    scene.issue(exchange(&code)).await.unwrap()
}

async fn claims(scene: &Scene, tokens: &IssueTokensResponse) -> Value {
    scene.verify_as("at+jwt", &tokens.access_token).await
}

async fn error(scene: &Scene, request: AuthoriseRequest) -> String {
    match scene.next(request).await {
        Next::Error(refusal) => refusal.error,
        other => panic!("no error, but {other:?}"),
    }
}

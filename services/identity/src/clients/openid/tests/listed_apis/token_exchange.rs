//! The portal calls the shop, which calls the ledger.

use kernel::{Duration, TOKEN_EXCHANGE_GRANT};

use super::*;
use crate::clients::openid::tests::client_credentials::create_account;

testkit::on_both_databases!(
    #[long_on_postgres]
    an_exchanged_token_keeps_its_sign_in_and_ends_with_it,
    #[long_on_postgres]
    only_a_confidential_audience_exchanges_for_an_api_on_its_list,
    #[long_on_postgres]
    an_exchange_passes_on_no_more_than_the_caller_got,
);

/// The reason for a token that cannot be exchanged.
const INVALID: &str = "INVALID_ARGUMENT";

async fn an_exchanged_token_keeps_its_sign_in_and_ends_with_it(test_infra: TestInfra) {
    let scene = set(test_infra).await;
    let_call(&scene, SHOP, LEDGER, false);
    let_call(&scene, LEDGER, SHOP, false);
    scene.set_former_subject(&id_of(LEDGER), "ada");
    let strict = ClientAccess { sign_in_factor: SignInFactor::Code.into(), ..access(2) };
    set_access(&scene, LEDGER, vec![holding(1, "entries.read"), strict]);
    let first = sign_in(&scene, SHOP, "openid email").await;
    scene.fixture.pass(Duration::minutes(9));
    let second = scene.issue(to_ledger(&first)).await.unwrap();
    assert!(second.expires_in.unwrap().seconds <= 60);
    assert_eq!([&*second.refresh_token, &*second.id_token, &*second.scope], [""; 3]);
    let before = claims(&scene, &first).await;
    let token = claims(&scene, &second).await;
    for name in ["exp", "sid", "acr", "amr", "auth_time"] {
        assert_eq!(token[name], before[name], "{name}");
    }
    assert_eq!([&token["aud"], &token["sub"], &token["client_id"]], [LEDGER, "ada", SHOP]);
    assert_eq!(token["organisations"][0]["permissions"], json!(["entries.read"]));
    assert_eq!(token["organisations"].get(1), None, "the other organisation demands MFA");
    assert_eq!(token.get("grant"), None);
    assert_eq!(reason(scene.user_info(&second.access_token).await), "TOKEN_INVALID");
    let for_usher = ExchangeAccessTokenRequest { access_token: second.access_token.clone() };
    let mut gateway = scene.fixture.account("sessions.forward").open_id();
    assert_eq!(reason(gateway.exchange_access_token(for_usher).await), "TOKEN_INVALID");
    assert!(!introspect(&scene, SHOP, &second.access_token).await.active);

    let third = scene.issue(pass_on(&second, LEDGER, SHOP)).await.unwrap();
    let act = json!({ "sub": LEDGER, "act": { "sub": SHOP } });
    assert_eq!(claims(&scene, &third).await["act"], act);
    let answer = introspect(&scene, SHOP, &third.access_token).await;
    assert_eq!(answer.client_id, LEDGER);
    assert_eq!(answer.actors, [SHOP, LEDGER]);
    let fourth = scene.issue(to_ledger(&third)).await.unwrap();
    let fifth = scene.issue(pass_on(&fourth, LEDGER, SHOP)).await.unwrap();
    assert_eq!(reason(scene.issue(to_ledger(&fifth)).await), "TARGET_INVALID");

    for (application, expected) in [(PORTAL, INVALID), (SHOP, INVALID), (LEDGER, "TARGET_INVALID")]
    {
        set_access(&scene, application, Vec::new());
        assert_eq!(reason(scene.issue(to_ledger(&first)).await), expected);
        assert!(!introspect(&scene, LEDGER, &second.access_token).await.active);
        set_access(&scene, application, vec![access(1)]);
    }
    assert!(introspect(&scene, LEDGER, &second.access_token).await.active);
    scene.fixture.pass(Duration::minutes(1));
    assert!(!introspect(&scene, LEDGER, &second.access_token).await.active);
    assert_eq!(reason(scene.issue(to_ledger(&first)).await), INVALID);
}

async fn only_a_confidential_audience_exchanges_for_an_api_on_its_list(test_infra: TestInfra) {
    let scene = set(test_infra).await;
    let tokens = sign_in(&scene, SHOP, "openid").await;
    assert_eq!(reason(scene.issue(to_ledger(&tokens)).await), "TARGET_INVALID");
    let_call(&scene, SHOP, LEDGER, false);
    let of_service = scene.issue(create_account(&scene).await).await.unwrap();
    let opaque = scene.sign_in("openid").await;
    let good = to_ledger(&tokens);
    let mut elsewhere = good.clone();
    elsewhere.target.as_mut().unwrap().organisation_id = access(1).organisation_id;
    for (request, expected) in [
        (
            IssueTokensRequest { client_secret: "wrong".to_owned(), ..good.clone() },
            "CLIENT_INVALID",
        ),
        (IssueTokensRequest { scope: "people.read".to_owned(), ..good.clone() }, INVALID),
        (IssueTokensRequest { scope: "read:bill".to_owned(), ..good.clone() }, INVALID),
        (pass_on(&tokens, PORTAL, LEDGER), INVALID),
        (pass_on(&of_service, PORTAL, LEDGER), INVALID),
        (pass_on(&opaque, PORTAL, LEDGER), INVALID),
        (pass_on(&tokens, SHOP, SHOP), "TARGET_INVALID"),
        (pass_on(&tokens, SHOP, "usher"), "TARGET_INVALID"),
        (pass_on(&tokens, SHOP, ""), "TARGET_INVALID"),
        (elsewhere, "TARGET_INVALID"),
    ] {
        assert_eq!(reason(scene.issue(request.clone()).await), expected, "{request:?}");
    }
    let exchanged = scene.issue(good.clone()).await.unwrap();
    let_call(&scene, SHOP, PORTAL, false);
    assert!(!introspect(&scene, LEDGER, &exchanged.access_token).await.active);
    scene.fixture.organisations().clients.get_mut(SHOP).unwrap().application.public = true;
    assert_eq!(reason(scene.issue(good).await), "CLIENT_INVALID");
}

async fn an_exchange_passes_on_no_more_than_the_caller_got(test_infra: TestInfra) {
    let scene = set(test_infra).await;
    list(&scene, &[SHOP], true);
    let_call(&scene, SHOP, LEDGER, true);
    set_access(&scene, PORTAL, vec![holding(1, "orders.delete orders.read orders.write")]);
    set_access(&scene, SHOP, Vec::new());
    set_access(&scene, LEDGER, Vec::new());
    let tokens = sign_in(&scene, SHOP, "openid orders.read orders.write").await;
    assert_eq!(scene.issue(to_ledger(&tokens)).await.unwrap().scope, "orders.read orders.write");
    let scope = "api orders.delete orders.read".to_owned();
    let less = IssueTokensRequest { scope: scope.clone(), ..refresh_for(&tokens, SHOP) };
    let less = scene.issue(less).await.unwrap();
    for request in [to_ledger(&less), IssueTokensRequest { scope, ..to_ledger(&tokens) }] {
        let exchanged = scene.issue(request).await.unwrap();
        assert_eq!(exchanged.scope, "orders.read");
        let answer = introspect(&scene, LEDGER, &exchanged.access_token).await;
        assert_eq!(answer.organisations[0].permissions, ["orders.read"]);
    }
    let misspelt = IssueTokensRequest { scope: "read:order".to_owned(), ..to_ledger(&tokens) };
    assert_eq!(scene.issue(misspelt).await.unwrap().scope, "");

    // Without a list, the portal gives the shop no permissions, and the person needs none there.
    list(&scene, &[], false);
    scene.change(|it| {
        it.application.jwt_access_tokens = true;
        it.application.api_application_id = SHOP.to_owned();
    });
    let tokens = scene.sign_in("openid").await;
    assert_eq!(reason(scene.issue(to_ledger(&tokens)).await), "TARGET_INVALID");
    set_access(&scene, LEDGER, vec![holding(1, "entries.read")]);
    let exchanged = scene.issue(to_ledger(&tokens)).await.unwrap();
    let answer = introspect(&scene, LEDGER, &exchanged.access_token).await;
    assert_eq!(answer.organisations[0].permissions, ["entries.read"]);
}

/// Makes `api` the only entry on the list of `caller`.
fn let_call(scene: &Scene, caller: &str, api: &str, client_permissions: bool) {
    let apis = vec![ListedApi { application_id: id_of(api), client_permissions }];
    scene.fixture.organisations().clients.get_mut(&id_of(caller)).unwrap().application.apis = apis;
}

fn to_ledger(tokens: &IssueTokensResponse) -> IssueTokensRequest {
    pass_on(tokens, SHOP, LEDGER)
}

fn pass_on(tokens: &IssueTokensResponse, caller: &str, api: &str) -> IssueTokensRequest {
    IssueTokensRequest {
        client_id: caller.to_owned(),
        client_secret: format!("the secret of {caller}"),
        grant_type: TOKEN_EXCHANGE_GRANT.to_owned(),
        subject_token: tokens.access_token.clone(),
        target: Some(TokenTarget { audience: api.to_owned(), ..Default::default() }),
        ..Default::default()
    }
}

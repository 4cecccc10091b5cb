use kernel::Duration;
use sea_orm::{EntityTrait as _, sea_query::Expr};

use super::*;
use crate::entity::client_session;

testkit::on_both_databases!(
    managing_needs_its_own_consent,
    #[long_on_postgres]
    a_refresh_for_less_gives_a_jwt,
    a_confirmation_needs_a_managing_sign_in,
);

const MANAGING: &str = "openid api.manage";

async fn scene(test_infra: TestInfra) -> Scene {
    let scene = Scene::set(test_infra).await;
    scene.change(|it| it.application.scopes.extend(["api", "api.manage"].map(str::to_owned)));
    scene
}

fn claims_of(token: &str) -> Value {
    decode(token.split('.').nth(1).unwrap())
}

/// Returns the claims that the other services get for an access token.
async fn forwarded(scene: &Scene, tokens: &IssueTokensResponse) -> Result<Value, Status> {
    let request = ExchangeAccessTokenRequest { access_token: tokens.access_token.clone() };
    let gateway = scene.fixture.account("sessions.forward");
    let answer = gateway.open_id().exchange_access_token(request).await?;
    Ok(claims_of(&answer.into_inner().access_token))
}

async fn managing_needs_its_own_consent(test_infra: TestInfra) {
    let scene = scene(test_infra).await;
    let tokens = scene.sign_in("openid api").await;
    assert_eq!(forwarded(&scene, &tokens).await.unwrap()["kind"], "application");
    let managing = AuthoriseRequest { scope: MANAGING.to_owned(), ..request() };
    assert_eq!(scene.next(managing.clone()).await, confirmation(MANAGING));
    let tokens = scene.sign_in(MANAGING).await;
    assert_eq!(forwarded(&scene, &tokens).await.unwrap()["kind"], "managing_application");
    scene.code(managing.clone()).await;

    // 0.4.0 has stored such sign-ins without having asked.
    let unasked = client_session::Entity::update_many()
        .col_expr(client_session::Column::HasManageConsent, Expr::value(false));
    unasked.exec(scene.fixture.database.write()).await.unwrap();
    assert_eq!(reason(forwarded(&scene, &tokens).await), "SCOPE_MISSING");
    assert_eq!(scene.next(managing.clone()).await, confirmation(MANAGING));

    scene.change(|it| it.access.push(access(2)));
    assert!(matches!(scene.next(managing).await, Next::Organisation(_)));
    scene.change(|it| it.access.clear());
    scene.change(|it| it.application.open = true);
    assert_eq!(scene.sign_in(MANAGING).await.scope, "openid");
}

async fn a_refresh_for_less_gives_a_jwt(test_infra: TestInfra) {
    let scene = scene(test_infra).await;
    let ask_for = async |tokens: &IssueTokensResponse, scope: &str| {
        let request =
            IssueTokensRequest { scope: scope.to_owned(), ..refresh(&tokens.refresh_token) };
        scene.issue(request).await.unwrap()
    };
    let all = "openid profile email api api.manage";
    let mut tokens = ask_for(&scene.sign_in(all).await, "email phone api").await;
    assert_eq!(tokens.scope, "openid email");
    assert_eq!(scene.verify_as("at+jwt", &tokens.access_token).await["scope"], "openid email");
    assert_eq!(reason(forwarded(&scene, &tokens).await), "SCOPE_MISSING");
    let known = scene.user_info(&tokens.access_token).await.unwrap();
    assert!(known.email == OWNER.0 && known.name.is_empty() && !known.has_roles, "{known:?}");

    scene.change(|it| it.application.jwt_access_tokens = true);
    for scope in ["", "api.manage"] {
        tokens = ask_for(&tokens, scope).await;
        assert_eq!(tokens.scope, all);
        forwarded(&scene, &tokens).await.unwrap();
    }
    for other in ["openid email api", "openid email"] {
        assert_eq!(ask_for(&scene.sign_in(other).await, "openid").await.scope, other);
    }
}

async fn a_confirmation_needs_a_managing_sign_in(test_infra: TestInfra) {
    let scene = scene(test_infra).await;
    let person = scene.fixture.caller(&scene.browser.access_token);
    let check = async |client_id: &str| {
        let request = CheckConfirmationRequest {
            client_id: client_id.to_owned(),
            redirect_uri: URL.to_owned(),
            organisation_id: access(1).organisation_id,
        };
        person.open_id().check_confirmation(request).await.unwrap().into_inner().access_token
    };
    scene.sign_in("openid api").await;
    assert_eq!(check(PORTAL).await, "");
    scene.change(|it| it.access = vec![access(2)]);
    scene.sign_in(MANAGING).await;
    scene.change(|it| it.access.push(access(1)));
    assert_eq!(check(PORTAL).await, "", "the sign-in is for another organisation");
    scene.change(|it| it.access = vec![access(1)]);
    let tokens = scene.sign_in(MANAGING).await;
    assert_eq!(check(SHOP).await, "");

    scene.fixture.pass(Duration::minutes(1));
    let claims = claims_of(&check(PORTAL).await);
    assert_eq!(claims["client_id"], PORTAL);
    for name in ["kind", "sub", "sid", "acr", "exp"] {
        assert_eq!(claims[name], claims_of(&scene.browser.access_token)[name], "{name}");
    }

    scene.change(|it| it.access.clear());
    assert_eq!(check(PORTAL).await, "");
    scene.change(|it| it.access.push(access(1)));
    let IssueTokensRequest { client_id, client_secret, .. } = refresh("");
    let revocation = RevokeTokenRequest { client_id, client_secret, token: tokens.refresh_token };
    scene.fixture.open_id().revoke_token(revocation).await.unwrap();
    assert_eq!(check(PORTAL).await, "");
}

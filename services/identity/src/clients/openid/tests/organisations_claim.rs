use api::organisation::v1::SignInFactor;
use serde_json::json;

use super::{tokens::introspect, *};

testkit::on_both_databases!(
    #[long_on_postgres]
    a_setting_adds_the_organisations_that_fit_to_the_jwt_of_a_person,
    #[long_on_postgres]
    the_organisations_of_a_jwt_are_those_of_its_audience,
    #[long_on_postgres]
    the_roles_of_a_jwt_are_those_of_its_audience,
    #[long_on_postgres]
    attributes_displace_no_entry_from_a_jwt,
    #[long_on_postgres]
    named_attributes_need_only_the_scope_profile,
);

async fn a_setting_adds_the_organisations_that_fit_to_the_jwt_of_a_person(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let opaque = scene.sign_in("openid").await.access_token;
    scene.change(|it| it.application.jwt_access_tokens = true);
    let token = scene.sign_in("openid").await.access_token;
    assert_eq!(scene.verify_as("at+jwt", &token).await.get("organisations"), None);
    assert!(!introspect(&scene, PORTAL, &token).await.has_organisations);

    scene.change(|it| it.application.organisations_claim = true);
    assert!(!introspect(&scene, PORTAL, &opaque).await.has_organisations);
    // The person has signed in with a password only.
    let sign_in_factor = SignInFactor::Code.into();
    scene.change(|it| it.access.push(ClientAccess { sign_in_factor, ..access(2) }));
    let tokens = scene.sign_in("openid").await;
    let claims = scene.verify_as("at+jwt", &tokens.access_token).await;
    let expected = json!([{
        "id": access(1).organisation_id, "root_id": access(1).root_id,
        "display_name": "School 1", "external_id": "URN-1", "roles": ["user"], "permissions": ["people.read"],
    }]);
    assert_eq!(claims["organisations"], expected);
    assert_eq!(claims.get("more_organisations"), None);
    assert_eq!(introspect(&scene, PORTAL, &tokens.access_token).await.organisations.len(), 1);

    scene.change(|it| it.access = (1..=100).map(access).collect());
    let token = scene.issue(refresh(&tokens.refresh_token)).await.unwrap().access_token;
    assert!(token.len() < 7_000, "{}", token.len());
    assert_eq!(scene.verify_as("at+jwt", &token).await["more_organisations"], true);
    assert_eq!(introspect(&scene, PORTAL, &token).await.organisations.len(), 100);
}

async fn the_organisations_of_a_jwt_are_those_of_its_audience(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    scene.change(|it| {
        it.application.jwt_access_tokens = true;
        it.application.organisations_claim = true;
        it.application.api_application_id = SHOP.to_owned();
    });
    let set_shop_access = |access: Vec<ClientAccess>| {
        scene.fixture.organisations().clients.get_mut(SHOP).unwrap().access = access;
    };
    let sign_in_factor = SignInFactor::Code.into();
    set_shop_access(vec![ClientAccess { sign_in_factor, ..access(2) }, access(3)]);
    let token = scene.sign_in("openid").await.access_token;
    let claims = scene.verify_as("at+jwt", &token).await;
    assert_eq!(claims["organisations"][0]["display_name"], "School 3");
    let known = introspect(&scene, SHOP, &token).await.organisations;
    assert_eq!(Vec::from_iter(known.iter().map(|it| &*it.display_name)), ["School 3"]);

    // The person signs in for school 1, where they cannot use the shop.
    scene.change(|it| it.application.organisation_needed = true);
    let limited = scene.sign_in("openid").await.access_token;
    assert_eq!(scene.verify_as("at+jwt", &limited).await["organisations"], json!([]));

    set_shop_access(Vec::new());
    let answer = introspect(&scene, SHOP, &token).await;
    assert!(answer.active && answer.has_organisations && answer.organisations.is_empty());
}

async fn the_roles_of_a_jwt_are_those_of_its_audience(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    for client in scene.fixture.organisations().clients.values_mut() {
        client.application.organisation_id = access(1).organisation_id;
    }
    scene.change(|portal| {
        portal.application.jwt_access_tokens = true;
        portal.application.id_token_claims = true;
        portal.access[0].roles = vec!["admin".to_owned()];
    });
    let mut tokens = scene.sign_in("openid").await;
    assert_eq!(scene.verify_as("at+jwt", &tokens.access_token).await["roles"], json!(["admin"]));

    scene.change(|portal| portal.application.api_application_id = SHOP.to_owned());
    for (at_shop, expected) in [(vec![access(1)], &["user"][..]), (Vec::new(), &[])] {
        scene.fixture.organisations().clients.get_mut(SHOP).unwrap().access = at_shop;
        tokens = scene.issue(refresh(&tokens.refresh_token)).await.unwrap();
        assert_eq!(scene.verify(&tokens.id_token).await["roles"], json!(["admin"]));
        for token in [&tokens.access_token, &scene.sign_in("openid").await.access_token] {
            assert_eq!(scene.verify_as("at+jwt", token).await["roles"], json!(expected));
            // Naming an organisation does not change the flat roles.
            for organisation_id in [String::new(), access(2).organisation_id] {
                let request = IntrospectTokenRequest {
                    client_id: SHOP.to_owned(),
                    client_secret: format!("the secret of {SHOP}"),
                    token: token.clone(),
                    organisation_id,
                };
                let answer = scene.fixture.open_id().introspect_token(request).await.unwrap();
                assert!(answer.get_ref().active);
                assert_eq!(answer.into_inner().roles, expected);
            }
        }
    }
}

async fn attributes_displace_no_entry_from_a_jwt(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let site = |value: &str| [("site".to_owned(), value.to_owned())].into();
    scene.change(|it| {
        it.application.jwt_access_tokens = true;
        it.application.organisations_claim = true;
        it.access = (1..=15).map(access).collect();
        it.access[1].member_attributes = site("Annex");
        it.access[1].organisation_attributes = site("Leeds");
    });
    let before = scene.verify_as("at+jwt", &scene.sign_in("openid").await.access_token).await;
    assert_eq!(before["organisations"][1]["member_attributes"], json!({"site": "Annex"}));
    assert_eq!(before["organisations"][1]["organisation_attributes"], json!({"site": "Leeds"}));
    assert_eq!(before.get("more_attributes"), None);

    scene.change(|it| it.access[0].member_attributes = site(&"x".repeat(2_000)));
    let token = scene.sign_in("openid").await.access_token;
    let claims = scene.verify_as("at+jwt", &token).await;
    assert_eq!(claims["organisations"], before["organisations"]);
    assert_eq!(claims["more_attributes"], true);
    let whole = introspect(&scene, PORTAL, &token).await.organisations;
    assert_eq!(whole[0].member_attributes["site"].len(), 2_000);
}

async fn named_attributes_need_only_the_scope_profile(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let has_claim = async |scope: &str| {
        let token = scene.sign_in(scope).await.access_token;
        scene.user_info(&token).await.unwrap().has_organisations
    };
    assert!(!has_claim("openid profile").await);
    scene.change(|it| it.application.attribute_keys = vec!["institution".to_owned()]);
    assert!(has_claim("openid profile").await);
    assert!(!has_claim("openid email").await);
    scene.change(|it| it.application.scopes.retain(|scope| scope != "organisations"));
    assert!(!has_claim("openid profile").await);
}

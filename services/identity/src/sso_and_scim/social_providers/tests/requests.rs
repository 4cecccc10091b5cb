//! The scopes and the response mode of a request, and what a provider's discovery says about them.

use super::*;

/// Returns the messages of the findings that have a hint, apart from the advice to make a trial.
async fn complaints(owner: &Caller, provider: &SocialProvider) -> String {
    let request = CheckSocialProviderRequest { id: provider.id.clone() };
    let answer = owner.social_providers().check_social_provider(request).await.unwrap();
    let findings = answer.into_inner().findings.into_iter();
    let hinted = findings.filter(|finding| !finding.hint.is_empty() && finding.check != "claims");
    hinted
        .map(|finding| format!("{}: {} ({})", finding.ok, finding.message, finding.hint))
        .collect()
}

#[tokio::test]
async fn the_check_compares_the_request_with_discovery() {
    let fixture = TestService::set(TestInfra::sqlite().await).await;
    let owner = fixture.owner().await;
    let (issuer, provider) = fixture.with_social_provider(Preset::Unspecified).await;
    assert_eq!(complaints(&owner, &provider).await, "");
    for (members, expected) in [
        (
            json!({"scopes_supported": ["email", "name"]}),
            "true: discovery does not list these scopes: profile",
        ),
        (json!({"scopes_supported": ["email", "name"]}), "set form_post to true"),
        (json!({"response_modes_supported": ["form_post"]}), "set form_post to true"),
        (json!({"response_types_supported": ["id_token"]}), "false: the provider cannot work"),
        (
            json!({"token_endpoint_auth_methods_supported": ["private_key_jwt"]}),
            "takes no client secret",
        ),
        (
            json!({"authorization_endpoint": null, "token_endpoint": null}),
            "such as GitHub, cannot work",
        ),
    ] {
        issuer.set_members(members);
        let found = complaints(&owner, &provider).await;
        assert!(found.contains(expected), "{expected}: {found}");
    }

    let (issuer, settings) = fixture.mock_social_provider(Preset::Unspecified).await;
    let without_discovery = SocialProvider { issuer: format!("{}/oauth", issuer.url), ..settings };
    let found = complaints(&owner, &create(&owner, without_discovery, true).await.unwrap()).await;
    assert!(
        found.starts_with("false: this issuer has no OpenID Connect") && found.contains("GitHub"),
        "{found}"
    );
}

#[tokio::test]
async fn a_request_keeps_its_defaults_until_they_are_changed() {
    let fixture = TestService::set(TestInfra::sqlite().await).await;
    let owner = fixture.owner().await;
    let identity = open(&fixture);
    let (issuer, provider) = fixture.with_social_provider(Preset::Unspecified).await;
    for (scope, form_post, expected) in [
        ("", false, "openid email profile"),
        ("openid  email name", true, "openid email name"),
        ("openid", false, "openid"),
    ] {
        let wanted = SocialProvider {
            scope: scope.to_owned(),
            form_post,
            etag: String::new(),
            ..provider.clone()
        };
        for path in ["scope", "form_post"] {
            update(&owner, wanted.clone(), path).await.unwrap();
        }
        issuer.visit(&begin(&identity, &provider.id).await.unwrap().url);
        assert_eq!(issuer.parameter("scope").unwrap(), expected);
        assert_eq!(issuer.parameter("response_mode").as_deref(), form_post.then_some("form_post"));
    }
    let with_comma =
        SocialProvider { scope: "email,name".to_owned(), etag: String::new(), ..provider };
    assert_eq!(violations(update(&owner, with_comma, "scope").await), ["social_provider.scope"]);
}

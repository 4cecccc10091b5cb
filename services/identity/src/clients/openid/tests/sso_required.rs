//! Under *Require SSO*, tokens from a session without SSO end.

use api::organisation::v1::PasswordAccountPolicy;
use sea_orm::{EntityTrait as _, IntoActiveModel as _};

use super::*;
use crate::entity::directory_domain;

testkit::on_both_databases!(an_offline_token_from_a_password_ends_at_a_directorys_domain);

async fn an_offline_token_from_a_password_ends_at_a_directorys_domain(test_infra: TestInfra) {
    let mut scene = Scene::set(test_infra).await;
    scene.browser = scene.sign_in_stranger().await;
    let tokens = scene.sign_in("openid offline_access").await;
    let fixture = &scene.fixture;
    fixture.organisations().sign_in_policy.set_password_accounts(PasswordAccountPolicy::Refused);
    let tokens = scene.issue(refresh(&tokens.refresh_token)).await.unwrap();

    let directory_id = fixture.add_directories(1, |_| {}).await[0];
    let row = directory_domain::Model { domain: "example.com".to_owned(), directory_id };
    let insert = directory_domain::Entity::insert(row.into_active_model());
    insert.exec_without_returning(fixture.database.write()).await.unwrap();
    assert_eq!(reason(scene.issue(refresh(&tokens.refresh_token)).await), "GRANT_INVALID");
    assert_eq!(reason(scene.user_info(&tokens.access_token).await), "TOKEN_INVALID");
    let browser = fixture.caller(&scene.browser.access_token);
    let user = browser.users().get_current_user(GetCurrentUserRequest {}).await;
    assert_eq!(reason(user), "TOKEN_INVALID", "the session ends with its token");
}

//! Requests that are almost valid and must be refused: after a lost right, after an expiry, or for other
//! users.

use kernel::Duration;
use serde_json::json;
use stories::{Client, PASSWORD, Platform};
use testkit::with_token;

/// Changes data in the SQLite database that no RPC can change yet.
async fn sql(platform: &Platform, service: &str, statement: &str) {
    use sea_orm::ConnectionTrait as _;
    let url = db::DatabaseUrl::Sqlite(platform.folder());
    let database = db::Database::connect(&url, service, 1).await.unwrap();
    let done = database.write().execute_unprepared(statement).await.unwrap();
    assert!(done.rows_affected() >= 1, "{statement}");
}

async fn root(platform: &Platform) -> (Client, String) {
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    (owner, root)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn an_invitation_is_refused_after_its_inviter_lost_the_right() {
    let platform = Platform::on_sqlite().await;
    let (owner, root) = root(&platform).await;
    let ada = platform.member(&owner, &root, "ada@example.com", "admin").await;
    let child = owner.create_organisation("Child", Some(&root)).await;
    let bob = platform.member(&owner, &child, "bob@example.com", "user").await;
    let invitation = ada.invite(&root, "bob@example.com", "user").await;
    let demote = "DELETE FROM membership_roles WHERE subject_id = \
                  (SELECT user_id FROM people WHERE email = 'ada@example.com')";
    sql(&platform, "organisation", demote).await;
    let refused = bob.set_state(&invitation, "accepted").await;
    assert_eq!(refused.reason(), "INVITER_LOST_RIGHT", "{refused:?}");
    assert_eq!(owner.state_of(&invitation).await, "pending");
    assert!(!platform.allows(&bob, &root, "organisations.read").await);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_signed_in_user_cannot_accept_an_expired_invitation() {
    let platform = Platform::on_sqlite().await;
    let (owner, root) = root(&platform).await;
    platform.member(&owner, &root, "ada@example.com", "user").await;
    let invitation = owner.invite(&root, "ada@example.com", "admin").await;
    platform.clock.as_ref().unwrap().advance(Duration::hours(48));
    let ada = platform.anonymous().sign_in("ada@example.com", PASSWORD).await;
    let late = ada.set_state(&invitation, "accepted").await;
    assert_eq!((late.status, late.reason()), (409, "INVITATION_EXPIRED"), "{late:?}");
    assert!(!platform.allows(&ada, &root, "invitations.create").await);
}

/// The caller has mixed up two addresses, and need not look for a mistake in the token.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_call_to_another_service_says_where_it_belongs() {
    use api::identity::v1::{GetKeySetRequest, key_service_client::KeyServiceClient};
    let platform = Platform::on_sqlite().await;
    let mut keys = KeyServiceClient::new(platform.organisation());
    let refused = keys.get_key_set(GetKeySetRequest {}).await.unwrap_err();
    assert_eq!(refused.code(), tonic::Code::Unimplemented);
    assert_eq!(refused.message(), "this is the organisation service: call the identity service");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn checking_others_requires_a_scope_or_the_right_to_read_members() {
    use api::organisation::v1::{
        CheckPermissionRequest, permission_service_client::PermissionServiceClient,
    };
    let platform = Platform::on_sqlite().await;
    let (owner, root) = root(&platform).await;
    let ada = platform.member(&owner, &root, "ada@example.com", "admin").await;
    let bob = platform.member(&owner, &root, "bob@example.com", "user").await;
    let powerless = platform.service_token("powerless", &[]).await;
    let scoped = platform.service_token("scoped", &["permissions.check"]).await;
    let me = owner.get("/api/me").await.expect(200);
    let request = CheckPermissionRequest {
        subject_id: me["id"].as_str().expect("an id").to_owned(),
        organisation_id: root,
        permission: "owners.manage".to_owned(),
    };
    let mut permissions = PermissionServiceClient::new(platform.organisation());
    for token in [bob.token(), &powerless] {
        let refused = permissions.check_permission(with_token(token, request.clone())).await;
        assert_eq!(refused.expect_err("a refusal").code(), tonic::Code::PermissionDenied);
    }
    for token in [ada.token(), &scoped] {
        let answer = permissions.check_permission(with_token(token, request.clone())).await;
        assert!(answer.expect("an answer").into_inner().allowed);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_suspended_user_can_neither_sign_in_nor_refresh() {
    let platform = Platform::on_sqlite().await;
    let (owner, root) = root(&platform).await;
    platform.member(&owner, &root, "ada@example.com", "user").await;
    let visitor = platform.anonymous();
    let tokens = visitor.try_sign_in("ada@example.com", PASSWORD).await.expect(201);
    let suspend = "UPDATE users SET status = 'suspended' WHERE email = 'ada@example.com'";
    sql(&platform, "identity", suspend).await;
    let refused = visitor.try_sign_in("ada@example.com", PASSWORD).await;
    assert_eq!((refused.status, refused.reason()), (401, "CREDENTIALS_INVALID"));
    let refresh = json!({ "refresh_token": tokens["refresh_token"] });
    assert_eq!(visitor.post("/api/sessions/refresh", &refresh).await.status, 401);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_session_expires_after_two_weeks_without_use() {
    let platform = Platform::on_sqlite().await;
    let visitor = platform.anonymous();
    let tokens = visitor.try_sign_in("owner@example.com", PASSWORD).await.expect(201);
    platform.clock.as_ref().unwrap().advance(Duration::days(14));
    let refresh = json!({ "refresh_token": tokens["refresh_token"] });
    assert_eq!(visitor.post("/api/sessions/refresh", &refresh).await.status, 401);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn an_approver_can_read_but_not_change_an_invitation() {
    let platform = Platform::on_sqlite().await;
    let (owner, root) = root(&platform).await;
    let ada = platform.member(&owner, &root, "ada@example.com", "approver").await;
    let invitation = owner.invite(&root, "eve@example.com", "user").await;
    assert_eq!(ada.state_of(&invitation).await, "pending");
    let revoke = ada.set_state(&invitation, "revoked").await;
    let path = format!("/api/organisation-invitations/{invitation}/reissue");
    let reissue = ada.post(&path, &json!({})).await;
    for refused in [reissue, revoke] {
        assert_eq!((refused.status, refused.reason()), (403, "PERMISSION_MISSING"));
    }
    assert_eq!(owner.state_of(&invitation).await, "pending");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_superseded_issue_is_not_mailed() {
    use api::organisation::v1::{
        GetInvitationMailRequest, invitation_service_client::InvitationServiceClient,
    };
    let platform = Platform::on_sqlite().await;
    let (owner, root) = root(&platform).await;
    let mailer = platform.service_token("another-mailer", &["invitations.mail"]).await;
    let invitation_id = owner.invite(&root, "ada@example.com", "user").await;
    let path = format!("/api/organisation-invitations/{invitation_id}/reissue");
    owner.post(&path, &json!({})).await.expect(200);
    let mut invitations = InvitationServiceClient::new(platform.organisation());
    for issue in [1, 2] {
        let request = GetInvitationMailRequest {
            invitation_id: invitation_id.clone(),
            issue,
            ..Default::default()
        };
        let mail = invitations.get_invitation_mail(with_token(&mailer, request)).await;
        assert_eq!(mail.expect("an answer").into_inner().superseded, issue == 1);
    }
}

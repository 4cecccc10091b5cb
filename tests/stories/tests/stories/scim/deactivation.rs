//! People leave their employer, and some come back.

use std::collections::BTreeSet;

use api::organisation::v1::{
    AuditFilter, ListAuditRecordsRequest, MappedApplication,
    audit_service_client::AuditServiceClient,
};
use testkit::{HttpSink, with_token};

use super::*;
use crate::{
    directories::sign_in_by_sso,
    openid::scene::{Scene, claims_of},
};

stories::on_both_databases!(
    #[long_on_sqlite]
    deactivation_ends_everything_and_can_be_taken_back
);

async fn deactivation_ends_everything_and_can_be_taken_back(platform: Platform) {
    let mut scene = Scene::on(platform).await;
    let staff = Provisioning::at(&scene.platform).await;
    // Boxed, because the futures are large.
    Box::pin(deactivate_a_member(&mut scene, &staff)).await;
    Box::pin(deactivate_an_invited_person(&scene, &staff)).await;
    expect_audit_records(&scene.platform, &staff).await;
}

/// Grace is signed in to the wiki for the school, is the only owner of an academy, and is invited to the trust.
async fn deactivate_a_member(scene: &mut Scene, staff: &Provisioning) {
    let Provisioning { scim, owner, issuer, .. } = staff;
    let (logouts, logout_url) = HttpSink::start(&[]).await;
    let (webhooks, access_url) = HttpSink::start(&[]).await;
    let settings = json!({
        "backchannel_logout_url": logout_url,
        "callback_hosts": [access_url.split('/').nth(2)],
        "access_url": access_url,
        "scopes": ["offline_access"],
    });
    let wiki = scene.register(settings).await;
    let academy = owner.create_organisation("Academy", None).await;
    let grace = &*create_with_stable_id(scim, GRACE).await;
    scim.create_group("Heads", &[grace]).await;
    let mut mapping = staff.draft("Heads", &scene.school, "user");
    let roles = vec!["editor".to_owned()];
    mapping.applications.push(MappedApplication { application_id: wiki.id.clone(), roles });
    staff.create_mapping(mapping).await;
    staff.map("Heads", &academy, "owner").await;
    staff.expect_roles(&scene.school, grace, &["user"]).await;
    staff.expect_roles(&academy, grace, &["owner"]).await;
    let founder = text(&owner.get("/api/me").await.expect(200)["id"]);
    owner.delete(&format!("/api/organisations/{academy}/members/{founder}")).await.expect(204);
    let invitation = owner.invite(&scene.trust, GRACE, "user").await;

    scene.cookie = sign_in_by_sso(scene, issuer, GRACE).await.0;
    assert!(scene.has_session().await);
    let tokens = scene.sign_in(&wiki, "scope=openid+offline_access").await;
    let as_editor = [format!("{GRACE} granted editor")];
    assert_eq!(scene.people(&wiki, &scene.school, "").await, as_editor);
    let count_webhooks = || webhooks.got().iter().filter(|it| it.body.contains(grace)).count();
    let webhooks_before =
        eventually("her first webhook", async || Some(count_webhooks()).filter(|it| *it > 0)).await;
    let feed = format!("/api/changes?organisation_id={}", scene.school);
    let cursor = text(&owner.get(&feed).await.expect(200)["cursor"]);
    assert_eq!(staff.notices().await.ownerless_organisations, []);

    scim.set_active(grace, false).await;

    // What the identity service keeps has ended with the answer.
    assert_eq!(account(staff, grace).await["status"], "suspended");
    assert!(!scene.has_session().await);
    assert_eq!(scene.refresh(&wiki, &tokens).await.status, 400);
    assert_eq!(scene.user_info(&tokens.access).await.status, 401);
    assert_eq!(sign_in_by_sso(scene, issuer, GRACE).await.1.status, 403);

    let logout = eventually("the logout token", async || logouts.got().pop()).await;
    let logout = claims_of(logout.body.strip_prefix("logout_token=").expect("a token"));
    assert_eq!(logout["sid"], claims_of(&tokens.id)["sid"]);
    eventually("a webhook", async || (count_webhooks() > webhooks_before).then_some(())).await;
    staff.expect_roles(&scene.school, grace, &[]).await;
    staff.expect_roles(&academy, grace, &[]).await;
    assert_eq!(scene.people(&wiki, &scene.school, "").await, [""; 0]);
    expect_revoked(staff, &invitation).await;
    let ownerless =
        eventually("the notice", async || staff.notices().await.ownerless_organisations.pop())
            .await;
    assert_eq!([&ownerless.organisation_id, &ownerless.directory_id], [&academy, &staff.directory]);
    eventually("the change feed has the removal", async || {
        let page = owner.get(&format!("{feed}&kind=membership&after={cursor}")).await.expect(200);
        let is_removal = |it: &Value| {
            it["user_id"] == grace && it["is_gone"] == true && it["directory_id"] == staff.directory
        };
        page["changes"].as_array().expect("changes").iter().any(is_removal).then_some(())
    })
    .await;

    // Only the directory takes it back.
    let resumed = owner.patch(&format!("/api/users/{grace}"), &json!({ "status": "active" })).await;
    assert_eq!(resumed.reason(), "DEACTIVATED_BY_DIRECTORY");
    scim.set_active(grace, true).await;
    staff.expect_roles(&scene.school, grace, &["user"]).await;
    staff.expect_roles(&academy, grace, &["owner"]).await;
    assert_eq!(scene.people(&wiki, &scene.school, "").await, as_editor);
    eventually("the notice is gone", async || {
        staff.notices().await.ownerless_organisations.is_empty().then_some(())
    })
    .await;
    assert_eq!(owner.state_of(&invitation).await, "revoked");
    assert!(!scene.has_session().await);
    assert_eq!(scene.refresh(&wiki, &tokens).await.status, 400);
    scene.cookie = sign_in_by_sso(scene, issuer, GRACE).await.0;
    assert!(scene.has_session().await);
}

/// Alan has never opened his invitation. Later an administrator suspends him too.
async fn deactivate_an_invited_person(scene: &Scene, staff: &Provisioning) {
    let Provisioning { scim, owner, issuer, .. } = staff;
    let invitation = owner.invite(&scene.school, ALAN, "user").await;
    let invited = owner.get(&format!("/api/users?query={ALAN}")).await.expect(200);
    assert_eq!(invited["users"][0]["status"], "invited");
    let alan = &*create_with_stable_id(scim, ALAN).await;
    assert_eq!(invited["users"][0]["id"], alan);
    scim.set_active(alan, false).await;
    expect_revoked(staff, &invitation).await;
    assert_eq!(sign_in_by_sso(scene, issuer, ALAN).await.1.status, 403);

    let path = format!("/api/users/{alan}");
    scim.set_active(alan, true).await;
    owner.patch(&path, &json!({ "status": "suspended" })).await.expect(200);
    scim.set_active(alan, false).await;
    scim.set_active(alan, true).await;
    assert_eq!(account(staff, alan).await["status"], "suspended");
    assert_eq!(sign_in_by_sso(scene, issuer, ALAN).await.1.status, 403);
    owner.patch(&path, &json!({ "status": "active" })).await.expect(200);
    // The suspension has made it an account in use, which his address no longer opens.
    assert_eq!(sign_in_by_sso(scene, issuer, ALAN).await.1.status, 403);
    staff.vouch_for(alan).await;
    assert_eq!(sign_in_by_sso(scene, issuer, ALAN).await.1.status, 200);
}

/// Only a user with a stable identifier returns to an account in use before its holder signs in.
async fn create_with_stable_id(scim: &ScimClient, email: &str) -> String {
    let user = json!({ "userName": email, "externalId": kernel::random_id() });
    scim.create("/Users", &user).await
}

async fn expect_revoked(staff: &Provisioning, invitation: &str) {
    eventually("the invitation is revoked", async || {
        (staff.owner.state_of(invitation).await == "revoked").then_some(())
    })
    .await;
}

async fn expect_audit_records(platform: &Platform, staff: &Provisioning) {
    let filter = AuditFilter { actor_id: staff.directory.clone(), ..Default::default() };
    let request =
        ListAuditRecordsRequest { filter: Some(filter), page_size: 100, ..Default::default() };
    for action in [
        "users.provision",
        "groups.create",
        "members.create",
        "applications.grant_access",
        "users.suspend",
        "members.remove",
        "organisations.lose_last_owner",
        "users.resume",
    ] {
        let names = eventually(&format!("the directory is the actor of {action}"), async || {
            let mut audit = AuditServiceClient::new(platform.organisation());
            let log = audit.list_audit_records(with_token(staff.owner.token(), request.clone()));
            let log = log.await.expect("the audit log").into_inner();
            let actions = BTreeSet::from_iter(log.records.into_iter().map(|it| it.action));
            actions.contains(action).then_some(log.names)
        })
        .await;
        assert_eq!(names[&staff.directory], "Entra");
    }
}

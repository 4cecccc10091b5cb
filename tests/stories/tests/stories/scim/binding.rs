//! A SCIM user reaches an account in use only through a binding.

use testkit::Signature;

use super::*;
use crate::{
    directories::{Browser, PROOF, assert_says},
    openid::scene::{Reply, Scene},
};

const OBJECT_IDS: [&str; 3] = [
    "5d1e7c52-90ab-4f3e-8c11-6b2f0d94a701",
    "5d1e7c52-90ab-4f3e-8c11-6b2f0d94a702",
    "5d1e7c52-90ab-4f3e-8c11-6b2f0d94a703",
];
const JOAN: &str = "joan@staff.example";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_company_that_starts_with_sso_and_scim_sees_no_conflict() {
    // The provider sends its object IDs as `externalId`, or mail nicknames.
    for external_ids in [OBJECT_IDS, ["grace", "alan", "joan"]] {
        let scene = Scene::set().await;
        let staff = Provisioning::at(&scene.platform).await;
        let Provisioning { scim, owner, .. } = &staff;
        staff.map("Teachers", &scene.school, "approver").await;
        // Alan and Joan are created before their first day. Joan has an invitation by then.
        let invitation = owner.invite(&scene.trust, JOAN, "user").await;
        let mut users = Vec::new();
        for (email, external_id) in [GRACE, ALAN, JOAN].into_iter().zip(external_ids) {
            users.push(scim.create("/Users", &user(email, external_id, email == GRACE)).await);
        }
        scim.create_group("Teachers", &Vec::from_iter(users.iter().map(String::as_str))).await;
        assert_eq!(staff.conflicts().await, []);

        for ((email, subject), id) in [GRACE, ALAN, JOAN].into_iter().zip(OBJECT_IDS).zip(&users) {
            scim.set_active(id, true).await;
            let page = sign_in(&scene, &staff, subject, email).await.1;
            assert_says(&page, 200, "You sign in with your work account");
            staff.expect_roles(&scene.school, id, &["approver"]).await;
            assert_eq!(staff.conflicts().await, [], "{email}");
        }
        assert_eq!(owner.state_of(&invitation).await, "pending");
        assert_eq!(waiting_users(&staff).await, 0);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_waiting_users_group_gives_its_role_only_after_the_binding() {
    let scene = Scene::set().await;
    let Scene { platform, owner, trust, school, .. } = &scene;
    let mut accounts = Vec::new();
    for email in [GRACE, ALAN] {
        let member = platform.member(owner, trust, email, "user").await;
        accounts.push(text(&member.get("/api/me").await.expect(200)["id"]));
    }
    let staff = Provisioning::at(platform).await;
    let scim = &staff.scim;
    let grace = scim.create("/Users", &user(GRACE, OBJECT_IDS[0], true)).await;
    let alan = scim.create("/Users", &user(ALAN, OBJECT_IDS[1], true)).await;
    let joan = scim.create("/Users", &user(JOAN, OBJECT_IDS[2], true)).await;
    let heads = scim.create_group("Heads", &[&grace, &alan, &joan]).await;
    staff.map("Heads", school, "admin").await;

    // Joan had no account, so her role shows that the mapping has been applied.
    staff.expect_roles(school, &joan, &["admin"]).await;
    for id in [&grace, &alan, &accounts[0], &accounts[1]] {
        assert_eq!(staff.membership(school, id).await, None);
    }
    assert_members(scim, &heads, &[&grace, &alan, &joan]).await;
    assert_eq!(account(&staff, &accounts[0]).await["display_name"], "Ada Lovelace");
    assert_eq!(waiting_users(&staff).await, 2);
    assert_eq!(staff.conflicts().await, []);

    // Grace proves that the account is hers. The provider's answer alone is not enough.
    let (mut browser, page) = sign_in(&scene, &staff, OBJECT_IDS[0], GRACE).await;
    assert_says(&page, 200, PROOF);
    assert!(!staff.provisions(&accounts[0]).await);
    assert_says(&browser.prove_with_password().await, 200, "You sign in with your work account");
    staff.expect_roles(school, &accounts[0], &["admin"]).await;
    assert_eq!(staff.membership(school, &accounts[1]).await, None);

    // The platform owner vouches for Alan's user. Its identifier then binds his sign-in too.
    staff.vouch_for(&accounts[1]).await;
    staff.expect_roles(school, &accounts[1], &["admin"]).await;
    let page = sign_in(&scene, &staff, OBJECT_IDS[1], ALAN).await.1;
    assert_says(&page, 200, "You sign in with your work account");
    assert_eq!(waiting_users(&staff).await, 0);

    // The provider goes on with the `id`s that it got first.
    let removal = json!([{ "op": "remove", "path": format!("members[value eq \"{grace}\"]") }]);
    scim.patch(&format!("/Groups/{heads}"), removal).await.expect(204);
    staff.expect_roles(school, &accounts[0], &[]).await;
    let addition = json!([{ "op": "add", "path": "members", "value": [{ "value": grace }] }]);
    scim.patch(&format!("/Groups/{heads}"), addition).await.expect(204);
    staff.expect_roles(school, &accounts[0], &["admin"]).await;
    scim.set_active(&alan, false).await;
    assert_eq!(account(&staff, &accounts[1]).await["status"], "suspended");
}

fn user(email: &str, external_id: &str, is_active: bool) -> Value {
    json!({
        "schemas": [ScimClient::USER],
        "userName": email,
        "externalId": external_id,
        "displayName": "Name at the provider",
        "active": is_active,
    })
}

async fn sign_in(
    scene: &Scene,
    staff: &Provisioning,
    subject: &str,
    email: &str,
) -> (Browser, Reply) {
    let claims = json!({ "oid": subject, "email": email, "xms_edov": true });
    staff.issuer.answer_with(claims, Signature::Genuine);
    let mut browser = Browser::of(scene);
    let page = browser.go_on(email, "/account").await;
    (browser, page)
}

async fn waiting_users(staff: &Provisioning) -> Value {
    let path = format!("/api/directories/{}/scim", staff.directory);
    staff.owner.get(&path).await.expect(200)["waiting_users"].take()
}

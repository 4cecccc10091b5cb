//! The ways in which an account comes to its directory, and away from it.

use std::collections::BTreeSet;

use api::organisation::v1::{
    ListInvitationsRequest, invitation_service_client::InvitationServiceClient,
};
use kernel::Duration;

use super::*;
use crate::openid::scene::ADA;

impl Staff {
    async fn password_links(&self, email: &str) -> BTreeSet<String> {
        let mails = self.scene.platform.texts_mailed_to(email).await.join(" ");
        mails
            .split_whitespace()
            .filter(|it| it.contains("/new-password/"))
            .map(str::to_owned)
            .collect()
    }

    async fn ask_for_password(&self, email: &str) {
        self.scene
            .platform
            .anonymous()
            .post("/api/forgotten-password", &json!({"email": email}))
            .await
            .expect(204);
    }

    /// Asks for a new password, and returns the mailed link.
    async fn forget_password(&self, email: &str) -> String {
        let before = self.password_links(email).await;
        self.ask_for_password(email).await;
        eventually("the link", async || {
            self.password_links(email).await.difference(&before).next().cloned()
        })
        .await
    }

    /// Asserts that [`GRACE`] gets no link for a password. Ada asks later, and gets hers.
    async fn assert_no_password_link(&self) {
        let before = self.password_links(GRACE).await;
        self.ask_for_password(GRACE).await;
        self.forget_password(ADA).await;
        assert_eq!(self.password_links(GRACE).await, before);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn the_link_of_an_invitation_stands_for_a_verified_address() {
    let staff = Staff::set().await;
    let link = staff.invite().await;
    let mut browser = staff.browser();
    let page = browser.open(&link).await;
    assert_says(&page, 200, "Sign in with Entra and accept");
    assert_says(&browser.open(&format!("{link}/accept?way=password")).await, 200, "new-password");

    // A colleague is still signed in to the directory at this browser.
    let accept = format!("{link}/directory");
    staff.entra.answer_with(vouched("alan", "alan@staff.example"), Signature::Genuine);
    assert_says(
        &browser.submit(&accept, &[]).await,
        403,
        "as alan@staff.example, but grace@staff.example",
    );
    staff.entra.answer_with(grace_with(json!({"xms_edov": null})), Signature::Genuine);
    assert_says(&staff.browser().go_on(GRACE, "/").await, 403, "open the link in the invitation");
    assert_says(&browser.submit(&accept, &[]).await, 200, "Welcome");

    let members = staff
        .scene
        .owner
        .get(&format!("/api/organisations/{}/members?query=grace", staff.scene.trust))
        .await
        .expect(200);
    assert_eq!(members["members"][0]["display_name"], "Grace Hopper");
    staff.assert_no_password_link().await;
    assert_eq!(
        staff.scene.platform.texts_mailed_to(GRACE).await.len(),
        1,
        "the invitation is the only mail"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_revoked_invitation_lets_nobody_in() {
    let staff = Staff::set().await;
    let id = staff.scene.owner.invite(&staff.scene.trust, GRACE, "user").await;
    staff.scene.owner.set_state(&id, "revoked").await.expect(200);
    assert_says(&staff.sign_in(vouched("grace", GRACE)).await.1, 403, "Ask for an invitation");
    staff.scene.owner.invite(&staff.scene.trust, GRACE, "user").await;
    assert_says(&staff.sign_in(vouched("grace", GRACE)).await.1, 200, "Grace Hopper");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn t23_without_a_verified_address_the_old_account_signs_in_first() {
    let mut staff = Staff::set().await;
    let grace = staff.with_password().await;
    let (mut browser, page) = staff.sign_in(grace_with(json!({"xms_edov": null}))).await;
    assert_says(&page, 403, "sign in with its password, and connect it");
    assert_says(&browser.sign_in_with_password(GRACE).await, 200, "Connect Entra");
    staff.scene.pass(Duration::minutes(5)).await;
    assert_says(
        &browser.submit("/account/directory", &[]).await,
        422,
        "sign out and sign in again",
    );

    browser.sign_in_with_password(GRACE).await;
    staff.entra.answer_with(vouched("alan", "alan@staff.example"), Signature::Genuine);
    assert_says(&browser.submit("/account/directory", &[]).await, 403, "first change the address");
    staff.entra.answer_with(
        json!({"oid": "mallory", "email": "mallory@staff.example"}),
        Signature::Genuine,
    );
    assert_says(
        &browser.submit("/account/directory", &[]).await,
        403,
        "Your account was not changed",
    );
    staff
        .entra
        .answer_with(json!({"oid": "grace", "preferred_username": GRACE}), Signature::Genuine);
    assert_says(
        &browser.submit("/account/directory", &[]).await,
        200,
        "You sign in with your work account",
    );
    assert_eq!(staff.entra.parameter("prompt").as_deref(), Some("login"));
    assert_eq!(staff.user(&grace).await["has_password"], false);
    assert!(staff.sign_in(json!({"oid": "grace"})).await.0.is_signed_in().await);
    let notice = async || {
        staff
            .scene
            .platform
            .texts_mailed_to(GRACE)
            .await
            .into_iter()
            .find(|it| it.contains("connected to your work account"))
    };
    let notice = eventually("the notice", notice).await;
    assert_says(
        &browser
            .open(notice.split_whitespace().find(|it| it.starts_with("http")).expect("a link"))
            .await,
        200,
        GRACE,
    );

    // Deleting the account needs a new sign-in there.
    staff.scene.pass(Duration::minutes(5)).await;
    staff.entra.answer_with(vouched("alan", "alan@staff.example"), Signature::Genuine);
    assert_says(&browser.submit("/account/erase", &[]).await, 403, "Your account was not changed");
    staff.entra.answer_with(vouched("grace", GRACE), Signature::Genuine);
    assert_says(
        &browser.submit("/account/erase", &[]).await,
        200,
        "You have confirmed that it is you",
    );
    browser.submit("/account/erase", &[]).await;
    assert_eq!(staff.user(&grace).await["status"], "disposed");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_forgotten_password_works_again_once_the_domain_is_released() {
    let mut staff = Staff::set().await;
    let grace = staff.with_vouch().await;
    staff.assert_no_password_link().await;
    let (mut browser, _) = staff.sign_in(vouched("grace", GRACE)).await;
    staff.scene.owner.delete(&staff.path).await.expect(204);
    assert!(!browser.is_signed_in().await);
    // An address must wait for its next email.
    staff.scene.pass(Duration::hours(1)).await;
    staff.assert_no_password_link().await;

    staff.scene.owner.delete("/api/work-domains/staff.example").await.expect(204);
    staff.scene.pass(Duration::hours(1)).await;
    let form = [
        ("password", "a wholly different phrase"),
        ("password_again", "a wholly different phrase"),
    ];
    browser.submit(&staff.forget_password(GRACE).await, &form).await;
    assert!(browser.is_signed_in().await);
    assert_eq!(staff.user(&grace).await["has_password"], true);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_program_suspends_a_leaver_at_once() {
    let staff = Staff::set().await;
    staff.with_vouch().await;
    let (mut browser, _) = staff.sign_in(vouched("grace", GRACE)).await;
    let token = staff.scene.platform.service_token("leavers", &["users.suspend"]).await;
    let program = staff.scene.owner.with_token(&token);
    let found = program.get(&format!("/api/users?query={GRACE}")).await.expect(200);
    let path = format!("/api/users/{}", found["users"][0]["id"].as_str().expect("an id"));
    program.patch(&path, &json!({"status": "suspended"})).await.expect(200);
    assert!(!browser.is_signed_in().await);
    assert_says(&staff.sign_in(vouched("grace", GRACE)).await.1, 403, "suspended");
    program.patch(&path, &json!({"status": "active"})).await.expect(403);
    program.get("/api/users?query=grace").await.expect(403);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_thief_who_has_joined_an_account_loses_it_with_its_address() {
    let mut staff = Staff::set().await;
    let thief = staff.scene.platform.anonymous().sign_in(ADA, PASSWORD).await;
    thief.post("/api/me/email", &json!({"email": GRACE, "password": PASSWORD})).await.expect(204);
    let confirmation = staff.scene.platform.link_mailed_to(GRACE).await;
    let mut browser = staff.browser();
    browser.sign_in_with_password(ADA).await;
    browser.submit(&confirmation, &[]).await;
    let (mut thief, _) = staff.sign_in(vouched("thief", GRACE)).await;
    thief.prove_with_password().await;
    assert!(thief.is_signed_in().await);

    let mails = async || staff.scene.platform.texts_mailed_to(ADA).await.join(" ");
    let undo = eventually("the link", async || {
        mails().await.split_whitespace().find(|it| it.contains("/undo-address/")).map(str::to_owned)
    })
    .await;
    staff.browser().submit(&undo, &[]).await;
    staff.scene.pass(Duration::hours(25)).await;
    // It may as well be a leaver with their private address, so an administrator must decide.
    assert_eq!(
        staff.user(&staff.scene.ada).await["email_dispute"],
        json!({"former_email": ADA, "ends_at": null})
    );
    staff
        .scene
        .owner
        .patch(&format!("/api/users/{}", staff.scene.ada), &json!({"email": ADA}))
        .await
        .expect(200);
    assert_says(&staff.sign_in(vouched("thief", GRACE)).await.1, 403, "Ask for an invitation");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_typed_form_survives_the_way_to_the_directory() {
    let mut staff = Staff::set().await;
    staff.with_vouch().await;
    let (mut browser, _) = staff.sign_in(vouched("grace", GRACE)).await;
    staff.scene.pass(Duration::hours(12)).await;
    assert_says(
        &browser.submit("/account", &[("display_name", "Amazing Grace")]).await,
        200,
        "value=\"address\"",
    );
    let form = [
        ("step", "address"),
        ("email", GRACE),
        ("next", "/account"),
        ("kept.display_name", "Amazing Grace"),
    ];
    assert_says(&browser.submit("/sign-in", &form).await, 200, "Amazing Grace");
    assert!(!staff.browser().submit("/sign-in", &form).await.body.contains("Amazing Grace"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn t23_a_link_alone_does_not_take_an_account_that_is_in_use() {
    let staff = Staff::set().await;
    let grace = staff.with_password().await;
    let link = staff.invite_again(GRACE).await;
    staff.entra.answer_with(grace_with(json!({"xms_edov": null})), Signature::Genuine);
    let mut browser = staff.browser();
    assert_says(&browser.submit(&format!("{link}/directory"), &[]).await, 200, PROOF);
    assert_eq!(staff.user(&grace).await["has_password"], true);
    browser.prove_with_password().await;
    assert_eq!(staff.user(&grace).await["has_password"], false);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_renamed_person_gets_the_invitation_to_their_new_address() {
    let staff = Staff::set().await;
    let grace = staff.with_vouch().await;
    staff.sign_in(vouched("grace", GRACE)).await;
    let accept = format!("{}/directory", staff.invite_again("hopper@staff.example").await);
    let mut browser = staff.browser();
    staff.entra.answer_with(
        grace_with(json!({"email": "hopper@staff.example", "xms_edov": false})),
        Signature::Genuine,
    );
    assert_says(
        &browser.submit(&accept, &[]).await,
        403,
        "change the invitation to grace@staff.example",
    );
    staff.entra.answer_with(vouched("grace", "hopper@staff.example"), Signature::Genuine);
    assert_eq!(browser.submit(&accept, &[]).await.status, 200);
    assert!(browser.is_signed_in().await);
    // The organisation service learns of the new address from an event.
    let token = staff.scene.owner.token();
    let request = ListInvitationsRequest {
        organisation_id: staff.scene.school.clone(),
        ..Default::default()
    };
    eventually("her invitation", async || {
        let mut invitations = InvitationServiceClient::new(staff.scene.platform.organisation());
        let listed =
            invitations.list_invitations(testkit::with_token(token, request.clone())).await;
        listed
            .expect("a list")
            .into_inner()
            .invitations
            .into_iter()
            .find(|it| it.invitee_id == grace)
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_stale_form_does_not_overwrite_a_directory() {
    let staff = Staff::set().await;
    let owner = &staff.scene.owner;
    let etag = owner.get(&staff.path).await.expect(200)["etag"].clone();
    let cookie =
        staff.scene.platform.anonymous().sign_in_at_the_page(stories::OWNER, PASSWORD).await;
    let page = staff.path.replace("/api/", "/platform/");
    let etag_text = etag.as_str().expect("an etag");
    assert!(owner.open_with_cookie(&page, &cookie).await.contains("name=\"etag\""));
    let change = json!({"etag": etag, "domains": ["staff.example", "added.example"]});
    owner.patch(&staff.path, &change).await.expect(200);
    assert_eq!(owner.patch(&staff.path, &change).await.reason(), "ETAG_MISMATCH");
    let form = [
        ("etag", etag_text),
        ("display_name", "Entra"),
        ("client_id", "c"),
        ("domains", "staff.example"),
    ];
    let stale = owner.submit_with_cookie(&owner.url(&page), &form, &cookie).await;
    assert!(stale.page.contains("was changed after you opened the page"), "{}", stale.page);
    assert!(owner.get(&staff.path).await.expect(200).to_string().contains("added.example"));
}

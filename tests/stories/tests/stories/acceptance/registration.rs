//! Password users, verification, anonymous registration, reissue and disposal.

use api::identity::v1::*;
use kernel::Duration;
use serde_json::json;
use stories::{Client, PASSWORD, Platform, Subscribing, running_clock};
use testkit::{SmtpSink, eventually, servers, with_token};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL, RabbitMQ, Redis: cargo xtask test"]
async fn people_register_in_three_ways() {
    let scene =
        Subscribing::at(Platform::on_real_servers().await, "https://jobs.example/registered").await;
    a_subscriber_is_verified_before_there_is_an_account(&scene).await;
    an_anonymous_person_registers_and_comes_back(&scene).await;
    a_password_user_is_registered_and_gets_the_link_again(&scene).await;
}

/// "This will enable 'new' subscribers to validate via 2fa before their registration submission."
async fn a_subscriber_is_verified_before_there_is_an_account(scene: &Subscribing) {
    let request = SendVerificationCodeRequest {
        email: "employer@example.com".to_owned(),
        application_id: scene.application.clone(),
        ..Default::default()
    };
    let mut verifications = scene.verifications();
    let sent = verifications.send_verification_code(with_token(&scene.token, request)).await;
    sent.expect("sent");
    let mail = scene.platform.nth_mail_to("employer@example.com", 1).await;
    assert!(mail.contains("Employers"), "{mail}");
    let is_code = |word: &&str| word.len() == 6 && word.bytes().all(|b| b.is_ascii_digit());
    let code = mail.split_whitespace().find(is_code).expect("a code").to_owned();
    let check = async |code: &str| {
        let request = CheckVerificationCodeRequest {
            email: "employer@example.com".to_owned(),
            phone: String::new(),
            code: code.to_owned(),
        };
        scene.verifications().check_verification_code(with_token(&scene.token, request)).await
    };
    let wrong = if code == "000000" { "000001" } else { "000000" };
    check(wrong).await.expect_err("a wrong code");
    check(&code).await.expect("the right code");
    check(&code).await.expect_err("a code works once");
    assert_eq!(
        scene.platform.anonymous().try_sign_in("employer@example.com", PASSWORD).await.status,
        401
    );
}

/// "The email will contain a secure link that will be active for 48 hours, but no password. The link will
/// contain a redirect url."
async fn an_anonymous_person_registers_and_comes_back(scene: &Subscribing) {
    let request = CreateRegistrationRequest {
        email: "seeker@example.com".to_owned(),
        display_name: "Sam Seeker".to_owned(),
        application_id: scene.application.clone(),
        ..Default::default()
    };
    let mut verifications = scene.verifications();
    let created = verifications.create_registration(with_token(&scene.token, request)).await;
    let registration = created.expect("created").into_inner().registration.expect("it");
    let mail = scene.platform.nth_mail_to("seeker@example.com", 1).await;
    let link = mail.split_whitespace().find(|word| word.starts_with("http")).expect("a link");
    let visitor = scene.platform.anonymous();
    let (status, page) = visitor.open(link).await;
    assert!(status == 200 && page.contains("Jobs") && page.contains("Employers"), "{page}");
    let confirmed = async || {
        let request = GetRegistrationRequest { id: registration.id.clone() };
        let mut verifications = scene.verifications();
        let read = verifications.get_registration(with_token(&scene.token, request)).await;
        read.expect("it").into_inner().registration.expect("it").confirmed_at.is_some()
    };
    assert!(!confirmed().await, "opening the link confirms nothing");
    let went = visitor.submit_with_cookie(link, &[], "").await;
    let back = format!("https://jobs.example/registered?registration={}", registration.id);
    assert_eq!((went.status, went.location), (303, Some(back)));
    assert!(confirmed().await);
}

/// "Service Admin can reissue an expired link from the Users List." "Once the user has confirmed their
/// password, the same link will bring them to the login page."
async fn a_password_user_is_registered_and_gets_the_link_again(scene: &Subscribing) {
    let invitation = scene.owner.invite(&scene.service, "panel@example.com", "user").await;
    let first = scene.platform.link_mailed_to("panel@example.com").await;
    scene
        .owner
        .post(&format!("/api/organisation-invitations/{invitation}/reissue"), &json!({}))
        .await
        .expect(200);
    let again = scene.platform.nth_link_mailed_to("panel@example.com", 2).await;
    let visitor = scene.platform.anonymous();
    assert_eq!(visitor.open(&first).await.0, 404, "a newer link has replaced it");
    let (status, page) = visitor.enrol(&again, "Pan El", PASSWORD).await;
    assert_eq!(status, 200, "{page}");
    visitor.sign_in("panel@example.com", PASSWORD).await;
}

/// "An email will be sent to the user to tell them that their registration has expired as it has not been
/// activated." "Taking them out of the users table so they can't be matched again."
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL, RabbitMQ, Redis: cargo xtask test"]
async fn disposal_of_accounts_that_were_never_activated() {
    let sink = SmtpSink::start().await;
    let mut raw = service::RawSettings::default();
    raw.set("smtp_url", format!("smtp://{}", sink.address()));
    let broker = servers::rabbitmq().await;
    raw.set("bus_url", &broker.url);
    raw.set("cache_url", servers::redis());
    let mut platform = Platform::embedded_on_postgres(raw, Some(running_clock())).await;
    platform.sink = Some(sink);
    let scene = Subscribing::at(platform, "https://jobs.example/registered").await;
    let revoked = scene.owner.invite(&scene.service, "eve@example.com", "user").await;
    let expiring = scene.owner.invite(&scene.service, "joe@example.com", "user").await;
    scene.platform.link_mailed_to("joe@example.com").await;
    scene.platform.link_mailed_to("eve@example.com").await;
    scene.owner.set_state(&revoked, "revoked").await.expect(200);

    let clock = scene.platform.clock.as_ref().expect("a clock");
    scene.platform.wait_for_deliveries().await;
    clock.advance(Duration::hours(2));
    let owner = scene.platform.owner().await;
    let dispose = async |owner: &Client, dry_run: bool| {
        let body = json!({ "dry_run": dry_run });
        owner.post("/api/users/dispose-unused", &body).await.expect(200)
    };
    let plan = dispose(&owner, true).await;
    assert_eq!(plan["mailed"][0]["email"], "eve@example.com", "{plan}");
    assert_eq!(plan["mailed"].as_array().expect("a list").len(), 1, "Joe has a pending invitation");
    dispose(&owner, false).await;
    let mail = scene.platform.nth_mail_to("eve@example.com", 2).await;
    assert!(mail.contains("registration with Jobs") && mail.contains("expired"), "{mail}");
    let accounts = async |owner: &Client, email: &str| {
        let found = owner.get(&format!("/api/users?query={email}")).await.expect(200);
        found["users"].as_array().expect("a list").len()
    };
    eventually("the account is gone", async || {
        (accounts(&owner, "eve@example.com").await == 0).then_some(())
    })
    .await;

    // Joe's link expires. He is told that, and gets no second mail. The account goes a day later.
    clock.advance(Duration::hours(49));
    let expired = scene.platform.nth_mail_to("joe@example.com", 2).await;
    assert!(expired.contains("expired"), "{expired}");
    let owner = scene.platform.owner().await;
    assert_eq!(dispose(&owner, true).await["disposed"], json!([]));
    scene.platform.wait_for_deliveries().await;
    clock.advance(Duration::hours(25));
    let owner = scene.platform.owner().await;
    eventually("the organisation service knows that Joe was told", async || {
        (dispose(&owner, true).await["disposed"] != json!([])).then_some(())
    })
    .await;
    dispose(&owner, false).await;
    assert_eq!(accounts(&owner, "joe@example.com").await, 0);
    assert_eq!(scene.platform.texts_mailed_to("joe@example.com").await.len(), 2);
    // "Service Admin can reissue an expired link": that makes the account anew.
    let path = format!("/api/organisation-invitations/{expiring}/reissue");
    owner.post(&path, &json!({})).await.expect(200);
    let link = scene.platform.nth_link_mailed_to("joe@example.com", 3).await;
    let (status, page) = scene.platform.anonymous().enrol(&link, "Joe", PASSWORD).await;
    assert_eq!(status, 200, "{page}");
}

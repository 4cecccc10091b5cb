//! A realm with *Email as username* and required names, a lasting conflict, and wrong settings.

use aws_lc_rs::hmac;
use base64::engine::general_purpose::STANDARD;

use super::*;

const ADA: &str = "ada@example.com";

impl Keycloak {
    /// Lets the realm require the built-in attributes and some more, also from administrators.
    async fn require(&self, more: &[&str]) {
        let all = ["admin", "user"];
        let required = |name| json!({"name": name, "required": {"roles": all}, "permissions": {"view": all, "edit": all}});
        let names = ["username", "email", "firstName", "lastName"].iter().chain(more);
        let profile = json!({"attributes": Vec::from_iter(names.map(required))});
        self.by_hand().await.put("/users/profile", &profile).await.expect(200);
    }

    /// Waits until the user at a path is disabled, and has neither rights nor personal data.
    async fn has_blanked(&self, path: &str) {
        let email = format!("{}@usher.invalid", path.trim_start_matches("/users/"));
        let mut words = [&email, "disabled"];
        words.sort_unstable();
        self.has_named(&email, &words.join(" ")).await;
        let user = self.by_hand().await.get(path).await.expect(200);
        assert_eq!([&user["firstName"], &user["lastName"]], ["-", "-"]);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis, Chromium, Keycloak: cargo xtask test --all"]
async fn keycloak_syncs_with_email_as_username_required_names_and_a_conflict() {
    let [listen, address] = [free_address(), free_address()];
    let mut northcare = start_usher(&listen, &address).await;
    let trust = northcare.trusts[0].clone();
    let staffbook = start_application().await;
    let mut realm = realm(&northcare, &staffbook, "nobody");
    realm["identityProviders"][0]["config"]["syncMode"] = "FORCE".into();
    realm["identityProviderMappers"][0]["config"] =
        json!({"template": "${CLAIM.sub}", "target": "BROKER_USERNAME", "syncMode": "INHERIT"});
    let keycloak = Keycloak::start(&address, &[realm]).await;
    keycloak
        .by_hand()
        .await
        .put("", &json!({"registrationEmailAsUsername": true}))
        .await
        .expect(204);
    keycloak.require(&[]).await;

    // Tess signs in before the service knows her. The realm's own user has the address of another person.
    let tess = northcare.person(&trust, TESS, &["trust-admin"]).await;
    sign_in(&keycloak, &staffbook).await;
    let local = northcare.person(&trust, "local@example.com", &["trust-admin"]).await;
    let mut service = start_service(&northcare, &keycloak, &listen).await;
    let ada = northcare.person(&trust, ADA, &["trust-admin"]).await;
    let adas_user = keycloak.has_named(ADA, "/trusts/T1 ada@example.com trust-admin").await;
    let user = keycloak.has_named(TESS, "/trusts/T1 tess@example.com trust-admin").await;
    northcare.owner.delete(&northcare.access(&trust, &tess)).await.expect(204);
    keycloak.has_blanked(&user).await;
    northcare.grant(&trust, &tess, &["trust-admin"]).await;
    assert_eq!(keycloak.has_named(TESS, "/trusts/T1 tess@example.com trust-admin").await, user);
    sign_in(&keycloak, &staffbook).await;

    logs(&service, "unmanaged Keycloak user has the email address").await;
    assert_eq!(request_full_sync(&northcare, &listen).await, 204, "one conflict fails nobody else");
    let words =
        ["Email as username", "firstName, lastName", "disable 0 of 3", "1 out of sync", &local];
    doctor(&service, &[], true, &words).await;
    keycloak.require(&["department"]).await;
    doctor(&service, &[], false, &["without department cannot be created or disabled"]).await;
    keycloak.require(&[]).await;

    refuses_a_wrong_application(&mut northcare, &mut service).await;
    keycloak.has_named(ADA, "/trusts/T1 ada@example.com trust-admin").await;

    // Usher lists nobody for a removed application, so the full sync must find its users in Keycloak.
    northcare
        .owner
        .delete(&format!("/api/applications/{}", northcare.application))
        .await
        .expect(204);
    service.start_again();
    keycloak.has_blanked(&user).await;
    keycloak.has_blanked(&adas_user).await;
    keycloak.has_named("local", "/trusts local@example.com").await;
    assert!(service.stderr().contains(&ada) && !service.stderr().contains(ADA));
}

/// Sends the webhook for everybody as Usher does, and returns the status.
async fn request_full_sync(northcare: &Trusts, listen: &str) -> u16 {
    let key = STANDARD.decode(CALLBACK_SECRET.trim_start_matches("whsec_")).expect("Base64");
    let body = json!({"data": {"application_id": northcare.application}}).to_string();
    let now = kernel::Clock::System.now().timestamp();
    let tag = hmac::sign(
        &hmac::Key::new(hmac::HMAC_SHA256, &key),
        format!("all.{now}.{body}").as_bytes(),
    );
    let request = testkit::http::client()
        .post(format!("http://{listen}/access"))
        .header("webhook-id", "all")
        .header("webhook-timestamp", now)
        .header("webhook-signature", format!("v1,{}", STANDARD.encode(tag)));
    request.body(body).send().await.expect("an answer").status().as_u16()
}

/// Leaves the service ended.
async fn refuses_a_wrong_application(northcare: &mut Trusts, service: &mut Process) {
    let applications = format!("/api/organisations/{}/applications", northcare.root);
    let other =
        northcare.owner.post(&applications, &json!({"display_name": "Other"})).await.expect(201);
    let other =
        [("USHER_KEYCLOAK_APPLICATION", other["application"]["id"].as_str().expect("an id"))];
    doctor(service, &other, true, &["would disable 2 of 2", "correct keycloak_application"]).await;
    let unknown = [("USHER_KEYCLOAK_APPLICATION", ROLE_CLIENT)];
    doctor(service, &unknown, false, &["keycloak_application is unknown"]).await;

    let mut processes = northcare.platform.processes.iter_mut();
    let (_, organisation) = processes.find(|it| it.0 == "organisation").expect("its process");
    service.kill();
    organisation.kill();
    service.start_again_with(&unknown);
    logs(service, "waiting to check keycloak_application").await;
    service.expect_running();
    organisation.start_again();
    assert!(!service.exit().await.success());
    logs(service, "keycloak_application is unknown").await;
    northcare.platform.wait_until_ready().await;
    eventually("the gateway's connection", async || {
        (northcare.owner.get(&applications).await.status == 200).then_some(())
    })
    .await;
}

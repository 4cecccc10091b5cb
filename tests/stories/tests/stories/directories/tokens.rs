//! Hostile tokens, directories that are away, and the reasons that people and operators get.

use stories::{OWNER, Process};

use super::*;

const INVALID: &str = "The answer from Entra could not be accepted";
const UNVERIFIED: &str = "has not confirmed that your email address is yours";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn t23_no_hostile_token_gets_an_account() {
    let staff = Staff::set().await;
    let grace = staff.with_password().await;
    let other_tenant = staff.entra.url.replace("0b0a8f0e", "11111111");
    let genuine = Signature::Genuine;
    // The changed claims, the signature, the sentence for the person, and the reason for the operator.
    let tokens = [
        (json!({"iss": other_tenant}), genuine, INVALID, "Invalid issuer"),
        (json!({"aud": "another-client"}), genuine, INVALID, "Invalid audiences"),
        (json!({"nonce": "another"}), genuine, INVALID, "nonce mismatch"),
        (json!({"nonce": null}), genuine, INVALID, "missing nonce"),
        (json!({"exp": 1_000}), genuine, INVALID, "Expired"),
        (json!({}), Signature::None, INVALID, "No signature"),
        (json!({}), Signature::OtherKey, INVALID, "Signature verification failed"),
        (json!({}), Signature::ClientSecret, INVALID, "symmetric"),
        (json!({"oid": null}), genuine, INVALID, "no usable claim oid"),
        (json!({"xms_edov": null}), genuine, UNVERIFIED, "the token has no xms_edov"),
        (
            json!({"xms_edov": null, "email_verified": true}),
            genuine,
            UNVERIFIED,
            "the token has no xms_edov",
        ),
        (json!({"xms_edov": false}), genuine, UNVERIFIED, "does not vouch"),
        (
            json!({"email": null, "preferred_username": GRACE}),
            genuine,
            UNVERIFIED,
            "does not vouch",
        ),
        (json!({"email": OWNER}), genuine, UNVERIFIED, "does not have the domain example.com"),
    ];
    for (changes, signature, sentence, reason) in tokens {
        staff.entra.answer_with(grace_with(changes.clone()), signature);
        let mut browser = staff.browser();
        assert_says(&browser.go_on(GRACE, "/account").await, 403, sentence);
        let stored = staff.last_failure().await;
        println!("{changes} {signature:?}: {stored}");
        assert!(
            stored.contains(reason) && !stored.contains("grace"),
            "{changes} {signature:?}: {stored}"
        );
        assert!(!browser.is_signed_in().await);
    }
    assert_eq!(staff.user(&grace).await["has_password"], true);
    let (mut browser, page) = staff.sign_in(vouched("grace", GRACE)).await;
    assert_says(&page, 200, PROOF);
    assert_says(&browser.prove_with_password().await, 200, "You sign in with your work account");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn t23_a_standard_provider_must_send_email_verified() {
    let staff = Staff::set().await;
    staff.with_password().await;
    let owner = &staff.scene.owner;
    owner.delete(&staff.path).await.expect(204);
    let issuer = Issuer::start(
        "/realms/staff",
        Clock::Manual(staff.scene.platform.clock.clone().expect("a clock")),
    )
    .await;
    let directory = json!({"display_name": "Staff", "issuer": issuer.url, "client_id": Issuer::CLIENT_ID, "client_secret": Issuer::CLIENT_SECRET, "domains": ["staff.example"]});
    owner.post("/api/directories", &directory).await.expect(201);
    for (verified, status, text) in
        [(json!(null), 403, UNVERIFIED), (json!(false), 403, UNVERIFIED), (json!(true), 200, PROOF)]
    {
        issuer.answer_with(
            json!({"email": GRACE, "email_verified": verified, "xms_edov": true}),
            Signature::Genuine,
        );
        assert_says(&staff.browser().go_on(GRACE, "/account").await, status, text);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn t36_a_successor_does_not_get_the_account_of_a_reused_address() {
    let staff = Staff::on(Platform::on_postgres().await).await;
    let grace = staff.with_vouch().await;
    staff.sign_in(vouched("grace", GRACE)).await;
    let (mut successor, page) = staff.sign_in(vouched("successor", GRACE)).await;
    assert_says(&page, 403, "can now see this conflict in the list for Entra");
    assert!(staff.last_failure().await.contains(&grace));

    // The successor reads the mailbox now, so neither may the link of an invitation help.
    let link = staff.invite_again(GRACE).await;
    assert_says(
        &successor.submit(&format!("{link}/directory"), &[]).await,
        403,
        "can now see this conflict",
    );
    assert!(!successor.is_signed_in().await);

    // The first person has another address now, which frees the earlier one.
    staff.sign_in(vouched("grace", "hopper@staff.example")).await;
    assert_eq!(staff.user(&grace).await["email"], "hopper@staff.example");
    assert_says(&staff.sign_in(vouched("successor", GRACE)).await.1, 403, "Ask for an invitation");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn the_sign_in_page_tells_nothing_about_accounts() {
    let staff = Staff::set().await;
    staff.with_password().await;
    let mut browser = staff.browser();
    let first = browser.open("/sign-in").await;
    assert!(
        first.body.contains("Sign in with a password") && !first.body.contains("type=\"password\"")
    );
    for [known, unknown] in [[GRACE, "nobody@staff.example"], [OWNER, "nobody@example.com"]] {
        let mut pages = Vec::new();
        for email in [known, unknown] {
            let page = browser
                .submit("/sign-in", &[("step", "address"), ("email", email), ("way", "password")])
                .await;
            assert_says(&page, 200, "type=\"password\"");
            pages.push(page.body.replace(email, ""));
        }
        assert_eq!(pages[0], pages[1]);
    }
    assert_says(&browser.go_on(OWNER, "/").await, 200, "type=\"password\"");
    assert_says(&browser.go_on("no address", "/").await, 422, "Sign in with a password");
    browser.go_on("nobody@staff.example", "/").await;
    assert_eq!(staff.entra.parameter("login_hint").as_deref(), Some("nobody@staff.example"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn local_accounts_sign_in_while_the_directory_is_away() {
    let staff = Staff::set().await;
    staff.with_password().await;
    staff.entra.go_away();
    let mut browser = staff.browser();
    assert_says(&browser.go_on(GRACE, "/").await, 422, "is not responding");
    assert!(staff.last_failure().await.contains("503"));
    for email in [GRACE, OWNER] {
        assert_says(&browser.sign_in_with_password(email).await, 200, email);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn the_doctor_tests_each_directory() {
    let staff = Staff::on(Platform::up(&[]).await).await;
    let folder = staff.scene.platform.folder().join("data").display().to_string();
    let failed = async || {
        let ended =
            Process::run(&["doctor", "--output", "json", "--data-dir", &folder], &[], "").await;
        let findings: Vec<Value> =
            serde_json::from_slice(&ended.stdout).unwrap_or_else(|_| panic!("{ended:?}"));
        let findings = findings
            .into_iter()
            .filter(|it| it["check"].as_str().is_some_and(|check| check.starts_with("directory")));
        Vec::from_iter(
            findings
                .filter(|it| it["ok"] == false)
                .map(|it| format!("{} {}", it["message"], it["hint"])),
        )
        .join("\n")
    };
    assert_eq!(failed().await, "");
    staff.sign_in(grace_with(json!({"xms_edov": null}))).await;
    let search = json!({"client_secret": "expired", "ldap_url": format!("ldap://{}", stories::free_address()), "ldap_bind_name": "cn=a", "ldap_password": "b", "ldap_base": "dc=c"});
    staff.scene.owner.patch(&staff.path, &search).await.expect(200);
    staff.sign_in(grace_with(json!({}))).await;
    let printed = failed().await;
    for text in [
        "Entra: the last token had no xms_edov",
        "optional claims",
        "invalid_client",
        "the connection to the LDAP server",
    ] {
        assert!(printed.contains(text), "{printed}");
    }
    let unknown = json!({"client_id": "unknown", "client_secret": Issuer::CLIENT_SECRET});
    staff.scene.owner.patch(&staff.path, &unknown).await.expect(200);
    assert!(failed().await.contains("invalid_client"));
    staff.entra.go_away();
    assert!(failed().await.contains("start the identity provider"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn twelve_failed_sso_sign_ins_count_as_failures() {
    let staff = Staff::on(Platform::up(&[]).await).await;
    staff.invite().await;
    staff.sign_in(vouched("grace", GRACE)).await;
    staff.entra.set_token_outage(Some(""));
    for _ in 0..12 {
        assert_says(&staff.sign_in(vouched("grace", GRACE)).await.1, 409, "Entra");
    }
    let (_, screen) = staff.scene.platform.status().await;
    assert!(screen.contains("12 of 13 sign-ins failed"), "{screen}");
}

//! The platform owner connects a directory, resolves its conflicts and maps its groups, on the pages.

use stories::{OWNER, Process, Provisioning};

use super::*;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_draft_with_a_mistyped_issuer_is_corrected_tried_and_activated() {
    let scene = Scene::set().await;
    let clock = scene.platform.clock.clone().map_or(Clock::System, Clock::Manual);
    let elsewhere = Issuer::start(Issuer::ENTRA, clock.clone()).await;
    let typo = format!("{}0", elsewhere.url);
    let entra = Issuer::start(Issuer::ENTRA, clock).await;
    entra.answer_with(vouched("grace", GRACE), Signature::Genuine);
    scene.platform.member(&scene.owner, &scene.trust, GRACE, "user").await;
    let mut owner = Browser::of(&scene);
    owner.sign_in_with_password(OWNER).await;
    let form = |issuer, secret| {
        [
            ("display_name", "Entra"),
            ("issuer", issuer),
            ("client_id", Issuer::CLIENT_ID),
            ("client_secret", secret),
            ("domains", "staff.example"),
        ]
    };
    let mistyped = form(typo.as_str(), Issuer::CLIENT_SECRET);
    let draft = owner.submit("/platform/directories/new", &mistyped).await;
    assert_says(&draft, 200, "This draft affects nobody yet");
    let listed = scene.owner.get("/api/directories").await.expect(200);
    let id = listed["directories"][0]["id"].as_str().expect("an id");
    assert_says(&draft, 200, &format!("/directories/{id}/return"));
    let mut grace = Browser::of(&scene);
    assert_says(&grace.open("/sign-in").await, 200, "type=\"password\"");
    assert_says(&grace.sign_in_with_password(GRACE).await, 200, "Your account</h1>");

    let path = format!("/platform/directories/{id}");
    assert_says(&owner.submit(&path, &[("action", "trial")]).await, 200, "Fails");
    let early = owner.submit(&path, &[("action", "activate")]).await;
    assert_says(&early, 422, "No trial sign-in has passed");
    assert_says(&owner.submit(&path, &form(&entra.url, "")).await, 422, "it is needed again");
    let corrected = owner.submit(&path, &form(&entra.url, Issuer::CLIENT_SECRET)).await;
    assert_says(&corrected, 200, "Start a trial sign-in");
    assert_says(&owner.submit(&path, &[("action", "trial")]).await, 200, "is verified");
    // Saving the same settings keeps the trial.
    assert_says(&owner.submit(&path, &form(&entra.url, "")).await, 200, "value=\"activate\"");
    let active = owner.submit(&path, &[("action", "activate")]).await;
    assert_says(&active, 200, "Manage provisioning");
    assert!(!active.body.contains("name=\"issuer\""));
    let mut grace = Browser::of(&scene);
    assert_says(&grace.go_on(GRACE, "/account").await, 200, PROOF);
    assert_says(&grace.prove_with_password().await, 200, "You sign in with your work account");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_person_with_a_new_subject_gets_their_account_back_by_a_decision() {
    let staff = Staff::set().await;
    let grace = staff.with_vouch().await;
    staff.sign_in(vouched("grace", GRACE)).await;
    let refused = staff.sign_in(vouched("rehired", GRACE)).await.1;
    assert_says(&refused, 403, "The platform owner can now see this conflict");

    let mut owner = staff.browser();
    owner.sign_in_with_password(OWNER).await;
    assert_says(&owner.open("/platform/directories").await, 200, ">Conflicts<");
    let listed = staff.scene.owner.get(&format!("{}/conflicts", staff.path)).await.expect(200);
    let id = listed["conflicts"][0]["id"].as_str().expect("an id");
    let directory = staff.path.replace("/api/", "/platform/");
    let path = format!("{directory}/conflicts/{id}");
    let page = owner.open(&directory).await;
    assert_says(&page, 200, &format!("/platform/users/{grace}"));
    assert_says(&page, 200, &format!("{path}?decision=same"));
    let question = owner.open(&format!("{path}?decision=same")).await;
    assert_says(&question, 200, "<strong>Trust</strong>");
    assert_says(&question, 200, "current SSO link");
    assert_says(&owner.open(&format!("{path}?decision=different")).await, 200, "still active");

    let form =
        [("decision", "same"), ("effects", value_after(&question, "name=\"effects\" value=\""))];
    let resolved = owner.submit(&path, &form).await;
    assert_says(&resolved, 200, "The person must now sign in again.");
    assert_says(&resolved, 200, "There is no open conflict.");
    assert_says(&owner.submit(&path, &[("decision", "different")]).await, 200, "resolved already");
    assert_says(&staff.sign_in(vouched("rehired", GRACE)).await.1, 200, "Trust");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_mapping_takes_over_direct_roles_and_is_confirmed_after_a_move() {
    let scene = Scene::set().await;
    let school = &scene.owner.create_organisation("Academy", Some(&scene.trust)).await;
    let other = scene.owner.create_organisation("Other trust", None).await;
    let member = scene.platform.member(&scene.owner, school, GRACE, "admin").await;
    let staff = Provisioning::at(&scene.platform).await;
    staff.vouch_for(member.get("/api/me").await.expect(200)["id"].as_str().expect("an id")).await;
    let grace = staff.scim.create_user(GRACE, "Grace Hopper").await;
    let heads = staff.scim.create_group("Heads", &[&grace]).await;
    staff.scim.patch(&format!("/Groups/{heads}"), json!([{ "op": "rename" }])).await.expect(400);
    let mut mapping = staff.draft("Heads", school, "admin");
    mapping.roles.push("approver".to_owned());
    let mapping = staff.create_mapping(mapping).await;
    staff.expect_roles(school, &grace, &["admin", "approver"]).await;
    let path = format!("/platform/directories/{}/mappings/{mapping}", staff.directory);
    let mut owner = Browser::of(&scene);
    owner.sign_in_with_password(OWNER).await;
    assert_says(&owner.submit(&path, &[("action", "review-take-over")]).await, 200, GRACE);
    let page = owner.submit(&path, &[("action", "take-over")]).await;
    assert_says(&page, 200, "PATCH /Groups<span class=\"hint\"><bdi>Heads");

    let moving = format!("/organisations/{school}/settings/move");
    let preview = owner.open(&format!("{moving}?to={other}")).await;
    assert_says(&preview, 200, ">Heads<");
    let form = [("to", &*other), ("etag", value_after(&preview, "name=\"etag\" value=\""))];
    assert_says(&owner.submit(&moving, &form).await, 200, "Other trust");
    staff.expect_roles(school, &grace, &[]).await;

    let organisation = format!("/api/organisations/{school}");
    scene.owner.patch(&organisation, &json!({ "archived": true })).await.expect(200);
    assert_says(&owner.submit(&path, &[("action", "review-confirm")]).await, 422, "Reopen it");
    scene.owner.patch(&organisation, &json!({ "archived": false })).await.expect(200);
    let review = owner.submit(&path, &[("action", "review-confirm")]).await;
    assert_says(&review, 200, "1 person gains roles.");
    owner.submit(&path, &[("action", "confirm")]).await;
    staff.expect_roles(school, &grace, &["admin", "approver"]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_unverified_import_is_bound_once_the_owner_has_seen_what_passes() {
    let scene = Scene::set().await;
    let folder = scene.platform.folder();
    let line = json!({ "type": "person", "subject": "s-17", "email": GRACE });
    std::fs::write(folder.join("in.jsonl"), format!("{line}\n")).expect("a file");
    let arguments = ["users", "import", "in.jsonl", "--source", "old", "--data-dir", "."];
    let mut import = Process::start(&folder, "users", &arguments, &[]);
    assert!(import.exit().await.success(), "{}", import.stderr());
    let staff = Provisioning::at(&scene.platform).await;
    staff.scim.create_user(GRACE, "Grace Hopper").await;
    let refused = sign_in_by_sso(&scene, &staff.issuer, GRACE).await.1;
    assert_says(&refused, 403, "The platform owner can now see this conflict");

    let mut owner = Browser::of(&scene);
    owner.sign_in_with_password(OWNER).await;
    let conflict = staff.conflicts().await.pop().expect("a conflict");
    let directory = &staff.directory;
    let link =
        &format!("/platform/directories/{directory}/conflicts/{}?decision=same", conflict.id);
    let question = owner.open(link).await;
    assert_says(&question, 200, "<code>s-17</code>");
    assert_says(&question, 200, "phone number are removed");
    let form =
        [("decision", "same"), ("effects", value_after(&question, "name=\"effects\" value=\""))];
    assert_says(&owner.submit(link, &form).await, 200, "The person must now sign in again.");
    let page = sign_in_by_sso(&scene, &staff.issuer, GRACE).await.1;
    assert_says(&page, 200, "You sign in with your work account");
    assert!(staff.provisions(&conflict.account.expect("an account").id).await);
}

/// Returns the value of the first attribute that begins with this markup.
fn value_after<'a>(page: &'a Reply, markup: &str) -> &'a str {
    page.body.split(markup).nth(1).and_then(|rest| rest.split('"').next()).expect(markup)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn an_sso_invitee_reads_of_no_password_step() {
    let staff = Staff::set().await;
    let link = staff.invite().await;
    let policy = json!({ "sign_in_policy": { "sign_in_factor": "strong" } });
    let trust = format!("/api/organisations/{}", staff.scene.trust);
    staff.scene.owner.patch(&trust, &policy).await.expect(200);
    staff.entra.answer_with(vouched("grace", GRACE), Signature::Genuine);
    let mut browser = staff.browser();
    browser.submit(&format!("{link}/directory"), &[]).await;
    let path = &link[link.find("/invitations/").expect("a path")..];
    let page = browser.open(&format!("/second-factor?next={path}/accept")).await;
    assert_says(&page, 200, "authenticator app");
    // The sentence about the password belongs to the counted steps.
    assert!(!page.body.contains("Step 2 of"), "{page:?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_social_provider_is_tried_activated_and_deleted_on_its_pages() {
    const LIST: &str = "/platform/social-providers";
    let scene = Scene::set().await;
    let clock = scene.platform.clock.clone().map_or(Clock::System, Clock::Manual);
    let campus = Issuer::start("", clock).await;
    let mut owner = Browser::of(&scene);
    owner.sign_in_with_password(OWNER).await;
    assert_says(&owner.open(LIST).await, 200, "/new?preset=microsoft");
    let form = |secret: &'static str| {
        [
            ("display_name", "Campus"),
            ("issuer", campus.url.as_str()),
            ("client_id", Issuer::CLIENT_ID),
            ("client_secret", secret),
            ("client_secret_expires_on", "2000-01-01"),
        ]
    };
    let new = format!("{LIST}/new");
    assert_says(&owner.submit(&new, &form("")).await, 422, "Enter this value");
    let draft = owner.submit(&new, &form(Issuer::CLIENT_SECRET)).await;
    let listed = scene.owner.get("/api/social-providers").await.expect(200);
    let id = listed["social_providers"][0]["id"].as_str().expect("an id");
    assert_says(&draft, 200, &format!("/social/{id}/return"));

    let path = format!("{LIST}/{id}");
    // An empty secret keeps the stored one.
    assert_says(&owner.submit(&path, &form("")).await, 200, "This draft affects nobody yet");
    for (action, status, text, is_active) in [
        ("activate", 422, "No trial sign-in has passed", false),
        ("check", 200, "no token has arrived yet", false),
        ("trial", 200, "the ID token is valid", false),
        ("activate", 200, "Its people are disconnected", true),
        ("delete", 200, "The provider has been deleted.", false),
    ] {
        assert_says(&owner.submit(&path, &[("action", action)]).await, status, text);
        let home = owner.open("/").await;
        assert_eq!(home.body.contains(&format!("{path}#client_secret")), is_active, "{action}");
    }

    for index in 0..10 {
        assert_says(&owner.open(LIST).await, 200, "Add another provider");
        let issuer = format!("{}/{index}", campus.url);
        let [name, _, client, secret, _] = form(Issuer::CLIENT_SECRET);
        owner.submit(&new, &[name, ("issuer", issuer.as_str()), client, secret]).await;
    }
    assert!(!owner.open(LIST).await.body.contains(&new));
}

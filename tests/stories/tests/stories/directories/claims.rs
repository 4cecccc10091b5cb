//! User names, aliases and display names in tokens.

use super::*;

const PRIMARY: &str = "grace.hopper@staff.example";

impl Staff {
    /// Accepts an invitation through the directory, which answers with these claims.
    pub(super) async fn accept(&self, link: &str, claims: Value) -> Reply {
        self.entra.answer_with(claims, Signature::Genuine);
        self.browser().submit(&format!("{link}/directory"), &[]).await
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn ad_fs_sends_only_a_upn_which_is_an_unverified_address() {
    let staff = Staff::with_issuer_path(Platform::on_sqlite().await, "/adfs").await;
    let link = staff.invite().await;
    let token =
        json!({"sub": "GZlsnJmtb+Q=", "upn": "Grace@STAFF.example", "unique_name": "STAFF\\grace"});
    staff.entra.set_user_info(json!({"sub": token["sub"]}));
    assert_says(&staff.sign_in(token.clone()).await.1, 403, "open the link in the invitation");
    assert_says(&staff.accept(&link, json!({"sub": token["sub"]})).await, 403, "has not sent your");
    assert_says(&staff.accept(&link, token.clone()).await, 200, "Welcome");
    staff.entra.set_user_info(Value::Null);
    assert!(staff.sign_in(token).await.0.is_signed_in().await);

    let path = staff.path.replace("/api/", "/platform/");
    let mut owner = staff.browser();
    owner.sign_in_with_password(stories::OWNER).await;
    let checked = owner.submit(&path, &[("action", "check")]).await;
    assert_says(&checked, 200, "AD FS verifies no address");
    assert!(!checked.body.contains(">Fails<"));
    staff.entra.answer_with(json!({"sub": "nameless"}), Signature::Genuine);
    staff.entra.set_user_info(json!({"sub": "nameless"}));
    owner.submit(&path, &[("action", "trial")]).await;
    assert_says(
        &owner.submit(&path, &[("action", "check")]).await,
        200,
        "the token has no address",
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn an_invitation_at_a_user_name_gives_nobody_a_second_account() {
    let staff = Staff::set().await;
    staff.with_password().await;
    let link = staff.invite_again("gh@staff.example").await;
    let token = grace_with(json!({"preferred_username": "gh@staff.example"}));
    assert_says(
        &staff.accept(&link, token).await,
        403,
        &format!("change the invitation to {GRACE}"),
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn t23_a_user_name_matches_an_invitation_as_an_unverified_address() {
    let staff = Staff::set().await;
    staff.with_password().await;
    let named = |user_name| grace_with(json!({"email": PRIMARY, "preferred_username": user_name}));
    let in_use = staff.invite_again(GRACE).await;
    assert_says(&staff.accept(&in_use, named(GRACE)).await, 200, PROOF);

    let unused = staff.invite_again("gh@staff.example").await;
    let alias = staff.accept(&unused, named(PRIMARY)).await;
    assert_says(&alias, 403, &format!("as {PRIMARY}, but gh@staff.example"));
    assert_says(&alias, 403, &format!("change the invitation to {PRIMARY}"));
    assert!(!staff.last_failure().await.contains('@'));
    assert_says(&staff.accept(&unused, named("gh@staff.example")).await, 200, "Welcome");

    // Her account moves to the token's address only at her next sign-in, because that revokes its invitations.
    let members = format!("/api/organisations/{}/members?query=gh@", staff.scene.school);
    let member = staff.scene.owner.get(&members).await.expect(200)["members"][0].clone();
    let id = member["user_id"].as_str().expect("a member");
    assert_eq!(staff.user(id).await["email"], "gh@staff.example");
    staff.sign_in(named("gh@staff.example")).await;
    assert_eq!(staff.user(id).await["email"], PRIMARY);

    // Her account does not take over the invitation of a user name that she has typed.
    let foreign = staff.invite_again("alan@staff.example").await;
    assert_says(&staff.accept(&foreign, named("alan@staff.example")).await, 403, "but alan@");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn the_name_follows_the_directory_until_it_is_edited() {
    let staff = Staff::set().await;
    let owner = &staff.scene.owner;
    staff.accept(&staff.invite().await, vouched("grace", GRACE)).await;
    let members = format!("/api/organisations/{}/members?query=", staff.scene.trust);
    let find = async |query| {
        owner.get(&format!("{members}{query}")).await.expect(200)["members"].get(0).cloned()
    };
    let id = find("grace").await.expect("a member")["user_id"].as_str().expect("an id").to_owned();
    let listed = "Fox, Joan (HR)";
    for (claims, expected) in [
        (json!({"name": listed}), "Grace Hopper"),
        (json!({"name": GRACE}), "Grace Hopper"),
        (json!({"name": null}), "Grace Hopper"),
        (json!({"name": "Grace Murray", "given_name": "Grace"}), "Grace Murray"),
        (json!({"given_name": "小明", "family_name": "王"}), "王小明"),
        (json!({"name": listed, "given_name": "Joan", "family_name": "Fox"}), "Joan Fox"),
    ] {
        staff.sign_in(grace_with(claims)).await;
        assert_eq!(staff.user(&id).await["display_name"], expected);
    }
    eventually("the member's new name", async || find("joan").await).await;

    let (mut browser, _) = staff.sign_in(vouched("grace", GRACE)).await;
    browser.submit("/account", &[("display_name", "Amazing Grace")]).await;
    for name in ["Amazing Grace", "Grace Murray"] {
        staff.sign_in(grace_with(json!({"name": name}))).await;
        assert_eq!(staff.user(&id).await["display_name"], "Amazing Grace");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_directory_may_answer_with_a_form_and_have_the_name_only_at_userinfo() {
    let staff = Staff::with_issuer_path(Platform::on_sqlite().await, "").await;
    let request = json!({"scope": "email", "form_post": true});
    staff.scene.owner.patch(&staff.path, &request).await.expect(200);
    let link = staff.invite().await;
    // Userinfo contradicts the token, which decides about the address.
    staff
        .entra
        .set_user_info(json!({"sub": "7", "name": "Grace Hopper", "email": "other@example.org"}));
    let token = json!({"sub": "7", "email": GRACE, "email_verified": true});
    assert_says(&staff.accept(&link, token.clone()).await, 200, "Welcome");
    assert_says(&staff.sign_in(token).await.1, 200, "Grace Hopper");
    let asked = ["scope", "response_mode"].map(|name| staff.entra.parameter(name).expect(name));
    assert_eq!(asked, ["openid email", "form_post"]);

    let path = format!("{}/return", staff.path.trim_start_matches("/api"));
    let form = [("state", "a b"), ("code", "c"), ("user", "Grace")];
    let post = staff.scene.http.post(staff.scene.owner.url(&path)).form(&form);
    let answer = crate::openid::scene::send(post.header("sec-fetch-site", "cross-site")).await;
    assert_eq!((answer.status, answer.location), (303, format!("{path}?state=a%20b&code=c")));
}

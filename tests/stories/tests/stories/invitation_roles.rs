//! The email, the invitee's pages and the application agree on the roles of an invitation.

use serde_json::json;
use stories::{OWNER, PASSWORD, Platform};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn email_pages_and_application_agree() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let browser = platform.anonymous();
    let as_owner = browser.sign_in_at_the_page(OWNER, PASSWORD).await;
    let root = owner.create_organisation("Trust", None).await;
    let studio = json!({
        "display_name": "Studio",
        "redirect_urls": ["https://studio.example/welcome"],
        "assign_on_invite": true,
    });
    let studio =
        owner.post(&format!("/api/organisations/{root}/applications"), &studio).await.expect(201);
    let studio = studio["application"]["id"].as_str().expect("an id");
    for key in ["teacher", "admin"] {
        owner
            .post(&format!("/api/applications/{studio}/roles"), &json!({ "key": key }))
            .await
            .expect(201);
    }
    for (role, at_organisation, in_application, sentence) in [
        ("teacher", "Member", "teacher", "invites you to Studio as teacher, at Trust."),
        ("admin", "Administrator", "User", "invites you to Studio, at Trust as Administrator."),
        ("user", "Member", "User", "invites you to Studio as User, at Trust."),
    ] {
        let email = format!("{role}@example.com");
        let school = owner.create_organisation(role, Some(&root)).await;
        let invitee = platform.member(&owner, &school, &email, "user").await;
        let body =
            json!({ "organisation_id": root, "email": email, "role": role, "application": studio });
        let invited = owner.post("/api/organisation-invitations", &body).await.expect(201);

        let mail = platform.nth_mail_to(&email, 2).await.replace('\n', " ");
        assert!(mail.contains(sentence) && !mail.contains("Your role"), "{mail}");
        let path =
            format!("/api/organisations/{root}/members?show_applications=true&query={email}");
        let keys = json!([in_application.to_lowercase()]);
        let listed = owner.get(&path).await.expect(200)["members"][0].take();
        assert_eq!(listed["offered_applications"][0]["roles"], keys, "{listed}");
        assert_eq!(listed["applications"], json!([]), "an offer is no access");
        for list in ["members", "invitations"] {
            let list = format!("/organisations/{root}/{list}?query={email}");
            let page = browser.open_with_cookie(&list, &as_owner).await;
            assert!(page.contains(&format!("Studio: {in_application}")), "{page}");
        }
        let (_, page) = browser.open(&platform.nth_link_mailed_to(&email, 2).await).await;
        assert!(
            page.contains(&format!("{at_organisation}</strong> in the organisation")),
            "{page}"
        );
        let cookie = browser.sign_in_at_the_page(&email, PASSWORD).await;
        for page in [page, browser.open_with_cookie("/", &cookie).await] {
            let access = format!("Studio</strong>, you get the role <strong>{in_application}<");
            assert!(page.contains(&access), "{page}");
        }

        invitee.set_state(invited["id"].as_str().expect("an id"), "accepted").await.expect(200);
        let members = owner.get(&path).await.expect(200);
        let roles = &members["members"][0]["applications"][0]["roles"];
        assert_eq!(*roles, keys, "{members}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_email_says_when_a_role_applies_below() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("Trust", None).await;
    let studio = json!({ "display_name": "Studio", "redirect_urls": ["https://studio.example/"], "for_organisations_below": true });
    let studio =
        owner.post(&format!("/api/organisations/{root}/applications"), &studio).await.expect(201);
    let studio = studio["application"]["id"].as_str().expect("an id");
    let head = json!({ "key": "head", "display_name": "Head", "applies_below": true });
    owner.post(&format!("/api/applications/{studio}/roles"), &head).await.expect(201);
    for (locale, words) in [
        ("en", "to Studio as Head, at Trust. You also get access as Head in all sub-org"),
        ("de", "zu Studio als Head bei Trust ein. Als Head haben Sie auch"),
        ("es", "a usar Studio como Head, en Trust. También tendrá acceso como Head"),
        ("fr", "à utiliser Studio comme Head, dans l’organisation Trust. Vous aurez aussi"),
    ] {
        let email = format!("{locale}@example.com");
        let body = json!({
            "organisation_id": root, "email": email, "role": "head", "application": studio, "locale": locale,
        });
        owner.post("/api/organisation-invitations", &body).await.expect(201);
        let mail = platform.nth_mail_to(&email, 1).await.replace("\n\n", " ");
        assert!(mail.contains(words), "{mail}");
    }
    owner.invite(&root, "ada@example.com", "user").await;
    let mail = platform.nth_mail_to("ada@example.com", 1).await;
    assert!(mail.contains("to join Trust as Member.") && !mail.contains("sub-org"), "{mail}");
}

//! A small platform where something is in every list.

use serde_json::json;
use stories::{Client, PASSWORD, Platform, Provisioning, ScimClient};

const PLATFORM: &str = "00000000-0000-0000-0000-000000000000";

/// Fills a platform. Returns the paths of the invitation links that new people have got.
pub(super) async fn set(platform: &Platform) -> Vec<String> {
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    let office = owner.create_organisation("Office", Some(&root)).await;
    let helpdesk = owner.create_organisation("Help desk", None).await;
    let enrol = async |at: &str, email: &str, name: &str, role: &str| {
        owner.invite(at, email, role).await;
        let link = platform.link_mailed_to(email).await;
        let (status, page) = platform.anonymous().enrol(&link, name, PASSWORD).await;
        assert_eq!(status, 200, "{page}");
        platform.anonymous().sign_in(email, PASSWORD).await
    };
    let user = enrol(&root, "user@example.com", "Una Maier", "user").await;
    enrol(&root, "approver@example.com", "Alan Turing", "approver").await;
    let admin = enrol(&root, "admin@example.com", "Ada Lovelace", "admin").await;
    enrol(&root, "root@example.com", "Grace Hopper", "owner").await;
    enrol(&office, "clerk@example.com", "Jörg Groß", "user").await;
    let support = enrol(&helpdesk, "support@example.com", "Sam Smith", "user").await;
    let id = support.get("/api/me").await.expect(200)["id"].clone();
    let member = json!({ "user_id": id, "roles": ["support"] });
    owner.post(&format!("/api/organisations/{PLATFORM}/members"), &member).await.expect(201);
    enrol(PLATFORM, "helpdesk@example.com", "Hal Jones", "helpdesk").await;
    enrol(PLATFORM, "auditor@example.com", "Mary Jackson", "auditor").await;
    fill(&admin, &user, &root, &office).await;
    let billing = json!({ "display_name": "Billing", "redirect_urls": ["https://billing.example/"], "for_organisations_below": true });
    owner.post(&format!("/api/organisations/{PLATFORM}/applications"), &billing).await.expect(201);
    admin.start_review(&root).await;
    let mut invitations = Vec::new();
    for email in ["eve@example.com", "mallory@example.com"] {
        owner.invite(&root, email, "user").await;
        invitations.push(platform.link_mailed_to(email).await);
    }
    let paths = invitations.iter().filter_map(|link| link.strip_prefix(&*platform.http));
    paths.map(str::to_owned).collect()
}

/// Suspends the root that [`set`] has filled.
pub(super) async fn suspend(platform: &Platform) {
    let owner = platform.owner().await;
    let found = owner.get("/api/organisations?query=ABC").await.expect(200);
    let root = found["organisations"][0]["id"].as_str().expect("the root");
    let body = json!({ "message": "Please pay the invoice." });
    owner.post(&format!("/api/organisations/{root}/suspend"), &body).await.expect(200);
}

/// Adds a directory with a mapped and an unmapped group, an active and a deactivated person, and a conflict.
pub(super) async fn provision(platform: &Platform) -> Provisioning {
    let staff = Provisioning::at(platform).await;
    let school = staff.owner.create_organisation("Academy", None).await;
    let joan = staff.scim.create_user("joan@staff.example", "Joan Clarke").await;
    let tom = staff.scim.create_user("tom@staff.example", "Tom Flowers").await;
    staff.scim.create_group("Teachers", &[&joan, &tom]).await;
    staff.scim.set_active(&tom, false).await;
    staff.scim.post("/Users", &json!({})).await.expect(400);
    staff.scim.create_group("Governors", &[]).await;
    let successor = json!({ "schemas": [ScimClient::USER], "userName": "jbrown", "emails": [{ "value": "joan@staff.example" }] });
    staff.scim.create("/Users", &successor).await;
    staff.map("Teachers", &school, "approver").await;
    staff.expect_roles(&school, &joan, &["approver"]).await;
    staff
}

/// Adds an application, a role, requests, and invitations in several states.
async fn fill(admin: &Client, user: &Client, root: &str, office: &str) {
    let application =
        json!({ "display_name": "Portal", "redirect_urls": ["https://portal.example/"] });
    let path = format!("/api/organisations/{root}/applications");
    let application =
        admin.post(&path, &application).await.expect(201)["application"]["id"].clone();
    let role = json!({
        "key": "reader",
        "display_name": "Reader",
        "permissions": ["organisations.read", "members.read"],
    });
    admin.post(&format!("/api/organisations/{root}/roles"), &role).await.expect(201);
    for wish in [json!({ "role": "approver" }), json!({ "application_id": application })] {
        let mut request = wish;
        request["organisation_id"] = root.into();
        request["reason"] = "For the new term.".into();
        user.post("/api/access-requests", &request).await.expect(201);
    }
    let taken_back = admin.invite(root, "bob@example.com", "user").await;
    admin.set_state(&taken_back, "revoked").await.expect(200);
    admin.invite(office, "carol@example.com", "reader").await;
}

//! The console's invitation form: the roles of its applications, and several organisations at once.

use serde_json::{Value, json};
use stories::{Client, PASSWORD, Platform};

const ADA: &str = "ada@example.com";

/// A trust with two schools and an application, and its administrator in the console.
struct Trust {
    platform: Platform,
    owner: Client,
    cookie: String,
    schools: [String; 2],
    studio: String,
}

impl Trust {
    async fn new() -> Self {
        let platform = Platform::on_sqlite().await;
        let owner = platform.owner().await;
        let root = owner.create_organisation("Trust", None).await;
        let hillside = owner.create_organisation("Hillside", Some(&root)).await;
        let oakwood = owner.create_organisation("Oakwood", Some(&root)).await;
        let studio = json!({
            "display_name": "Studio",
            "redirect_urls": ["https://studio.example/welcome"],
            "assign_on_invite": true,
            "for_organisations_below": true,
        });
        let studio = owner.post(&format!("/api/organisations/{root}/applications"), &studio).await;
        let studio = studio.expect(201)["application"]["id"].as_str().expect("an id").to_owned();
        let teacher = json!({ "key": "teacher" });
        owner.post(&format!("/api/applications/{studio}/roles"), &teacher).await.expect(201);
        platform.member(&owner, &root, "head@example.com", "owner").await;
        let cookie = platform.anonymous().sign_in_at_the_page("head@example.com", PASSWORD).await;
        Self { platform, owner, cookie, schools: [hillside, oakwood], studio }
    }

    /// Submits Hillside's form, and returns the status and the page.
    async fn submit(&self, email: &str, fields: &[(&str, &str)]) -> (u16, String) {
        let browser = self.platform.anonymous();
        let url = browser.url(&format!("/invite/{}", self.schools[0]));
        let form = [&[("email", email), ("role", "user")], fields].concat();
        let answer = browser.submit_with_cookie(&url, &form, &self.cookie).await;
        (answer.status, answer.page)
    }

    async fn invitations(&self, school: &str) -> Vec<Value> {
        let path = format!("/api/organisation-invitations?organisation_id={school}&view=full");
        let listed = self.owner.get(&path).await.expect(200);
        listed["invitations"].as_array().expect("a list").clone()
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_the_ticks_of_the_chosen_application_count() {
    let trust = Trust::new().await;
    let studio = &trust.studio;
    let (choice, roles, assigned) =
        (format!("{studio} *"), format!("roles-{studio}"), format!("assigned-{studio}"));
    let chosen = [("application", &*choice), (&assigned, "user"), ("roles-other", "admin")];
    let (status, page) = trust.submit(ADA, &chosen).await;
    assert!(
        status == 422 && page.contains("Choose at least one role in the application"),
        "{page}"
    );

    for (email, ticked, named) in
        [("a@example.com", "teacher", json!(["teacher"])), ("b@example.com", "user", json!([]))]
    {
        let form = [&chosen[..], &[(&roles, ticked)]].concat();
        assert_eq!(trust.submit(email, &form).await.0, 303);
        let invitations = trust.invitations(&trust.schools[0]).await;
        let invitation = invitations.iter().find(|found| found["email"] == email).expect(email);
        assert_eq!(invitation["application_roles"], named);
    }

    let without = [("application", ""), (&assigned, "user"), (&roles, "teacher")];
    assert_eq!(trust.submit(ADA, &without).await.0, 303);
    assert!(!trust.platform.nth_mail_to(ADA, 1).await.contains("Studio"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn each_organisation_answers_for_itself() {
    let trust = Trust::new().await;
    let [hillside, oakwood] = &trust.schools;
    let stranger = trust.owner.create_organisation("Stranger", None).await;
    let crowd = Vec::from_iter((0..51).map(|number| format!("p{number}@example.com"))).join("\n");
    for (email, field, why) in [
        (ADA, ("also", &*stranger), "Choose at least one of the listed"),
        (ADA, ("only_elsewhere", "1"), "Choose at least one of the listed"),
        (&crowd, ("also", oakwood), "at most 100 invitations"),
        ("Email\tRole\nada@example.com\tadmin", ("also", oakwood), "one organisation at a time"),
    ] {
        let (status, page) = trust.submit(email, &[field]).await;
        assert!(status == 422 && page.contains(why) && !page.contains("Stranger"), "{page}");
    }
    assert_eq!(trust.invitations(hillside).await.len(), 0);

    let policy = json!({ "invitation_policy": { "required_fields": ["institution"] } });
    trust.owner.patch(&format!("/api/organisations/{oakwood}"), &policy).await.expect(200);
    let (status, page) = trust.submit(ADA, &[("also", oakwood)]).await;
    assert!(status == 422 && page.contains("name=\"only_elsewhere\""), "{page}");
    let (at_hillside, at_oakwood) = page.split_once(">Oakwood</a></h2>").expect("a report");
    assert!(at_hillside.contains("ada@example.com:</strong> Invited"), "{page}");
    assert!(at_oakwood.contains("ada@example.com:</strong> Enter the institution"), "{page}");
    assert!(at_oakwood.contains(&format!("value=\"{oakwood}\" checked")), "{page}");

    let corrected = [("also", &**oakwood), ("only_elsewhere", "1"), ("institution", "Oxford")];
    assert_eq!(trust.submit(ADA, &corrected).await.0, 201);
    trust.platform.nth_mail_to(ADA, 2).await;
    let emails = trust.platform.texts_mailed_to(ADA).await;
    for (school, name) in [(hillside, "Hillside"), (oakwood, "Oakwood")] {
        assert_eq!(trust.invitations(school).await.len(), 1);
        assert_eq!(emails.iter().filter(|email| email.contains(name)).count(), 1);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_role_of_the_same_name_in_another_tenant_is_not_offered() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let mut schools = Vec::new();
    for permission in ["organisations.read", "members.remove"] {
        let root = owner.create_organisation("Trust", None).await;
        let role = json!({ "key": "helper", "permissions": [permission] });
        owner.post(&format!("/api/organisations/{root}/roles"), &role).await.expect(201);
        schools.push(owner.create_organisation("School", Some(&root)).await);
    }
    let head = platform.member(&owner, &schools[0], "head@example.com", "admin").await;
    let second = owner.invite(&schools[1], "head@example.com", "admin").await;
    head.set_state(&second, "accepted").await.expect(200);
    let browser = platform.anonymous();
    let cookie = browser.sign_in_at_the_page("head@example.com", PASSWORD).await;
    let url = browser.url(&format!("/invite/{}", schools[0]));
    for (role, status) in [("helper", 422), ("user", 201)] {
        let form = [("email", ADA), ("role", role), ("only_elsewhere", "1"), ("also", &schools[1])];
        let answer = browser.submit_with_cookie(&url, &form, &cookie).await;
        assert_eq!(answer.status, status, "{}", answer.page);
        assert_eq!(answer.page.contains("This role is not the same there"), status == 422);
    }
}

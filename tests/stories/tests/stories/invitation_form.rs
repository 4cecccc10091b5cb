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
        // Of two fields with one name, the first counts.
        let form = [fields, &[("email", email), ("role", "user")]].concat();
        let answer = browser.submit_with_cookie(&url, &form, &self.cookie).await;
        (answer.status, answer.page)
    }

    async fn open(&self, path: &str) -> String {
        self.platform.anonymous().open_with_cookie(path, &self.cookie).await
    }

    /// Makes Ada a member of a school, and returns the REST path of her membership.
    async fn add_ada(&self, school: &str) -> String {
        let ada = self.platform.member(&self.owner, school, ADA, "user").await;
        let id = ada.get("/api/me").await.expect(200)["id"].take();
        format!("/api/organisations/{school}/members/{}", id.as_str().expect("an id"))
    }

    /// Returns Ada's roles at a school, and then those in applications.
    async fn roles_of_ada(&self, school: &str) -> Value {
        let path =
            format!("/api/organisations/{school}/members?show_applications=true&query={ADA}");
        let ada = self.owner.get(&path).await.expect(200)["members"][0].take();
        json!([ada["roles"], ada["applications"][0]["roles"]])
    }

    async fn invitations(&self, school: &str) -> Vec<Value> {
        let path = format!("/api/organisation-invitations?organisation_id={school}&view=full");
        let listed = self.owner.get(&path).await.expect(200);
        listed["invitations"].as_array().expect("a list").clone()
    }
}

/// Returns the value of the first field with this name.
fn field<'a>(page: &'a str, name: &str) -> &'a str {
    let after_name = page.split_once(&format!("name=\"{name}\"")).expect(name).1;
    after_name.split_once("value=\"").expect(name).1.split('"').next().expect(name)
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

    // The default role is named too, so a later default cannot take its place.
    for (email, ticked) in [("a@example.com", "teacher"), ("b@example.com", "user")] {
        let form = [&chosen[..], &[(&roles, ticked)]].concat();
        assert_eq!(trust.submit(email, &form).await.0, 303);
        let invitations = trust.invitations(&trust.schools[0]).await;
        let invitation = invitations.iter().find(|found| found["email"] == email).expect(email);
        assert_eq!(invitation["application_roles"], json!([ticked]));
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

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_member_becomes_an_administrator_only_after_a_question() {
    let trust = Trust::new().await;
    let oakwood = &trust.schools[1];
    trust.add_ada(oakwood).await;
    let submit = async |application_role: &str, confirmation: &str| {
        let entry = format!("{} {application_role}", trust.studio);
        let form = [
            ("role", "admin"),
            ("only_elsewhere", "1"),
            ("also", oakwood),
            ("application", &entry),
            ("promote", confirmation),
        ];
        trust.submit(ADA, &form).await
    };
    let (status, page) = submit("teacher", "").await;
    assert!(status == 422 && page.contains("Tick each member to confirm"), "{page}");
    assert_eq!(trust.roles_of_ada(oakwood).await, json!([["user"], null]));
    let confirmation = field(&page, "promote");

    let of_another_role = confirmation.replace("admin", "approver");
    for (application_role, confirmation) in [("teacher", &*of_another_role), ("gone", confirmation)]
    {
        let (status, page) = submit(application_role, confirmation).await;
        assert!(status == 422 && page.contains("Not done"), "{page}");
        assert_eq!(trust.roles_of_ada(oakwood).await, json!([["user"], null]));
    }

    assert_eq!(submit("teacher", confirmation).await.0, 201);
    assert_eq!(trust.roles_of_ada(oakwood).await, json!([["admin", "user"], ["teacher"]]));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_row_is_done_only_if_the_person_has_or_is_offered_what_was_ticked() {
    let trust = Trust::new().await;
    let oakwood = &trust.schools[1];
    let submit = async |email: &str, fields: &[(&str, &str)]| {
        let elsewhere = [("only_elsewhere", "1"), ("also", oakwood)];
        trust.submit(email, &[&elsewhere, fields].concat()).await.1
    };
    let teacher = format!("{} teacher", trust.studio);
    let default = format!("{} user", trust.studio);
    submit("bob@example.com", &[("application", &teacher)]).await;
    for (fields, is_done) in [
        (("application", &*teacher), true),
        (("application", &default), false),
        (("role", "approver"), false),
        (("ends", "2040-07-31"), false),
    ] {
        let page = submit("bob@example.com", &[fields]).await;
        assert_eq!(page.contains("Not done"), !is_done, "{page}");
        assert_eq!(page.contains("does not name all of these roles"), !is_done, "{page}");
    }

    // A member who has another role in the application gets the ticked default too.
    let ada = trust.add_ada(oakwood).await;
    submit(ADA, &[("application", &teacher)]).await;
    let roles = format!("roles-{}", trust.studio);
    let assigned = format!("assigned-{}", trust.studio);
    let ticks = format!("{} *", trust.studio);
    submit(ADA, &[("application", &ticks), (&assigned, "user"), (&roles, "user")]).await;
    assert_eq!(trust.roles_of_ada(oakwood).await, json!([["user"], ["teacher", "user"]]));

    // Roles that do not count now are not done.
    trust.owner.patch(&ada, &json!({ "valid_from": "2040-01-01T00:00:00Z" })).await.expect(200);
    let page = submit(ADA, &[]).await;
    assert!(page.contains("Not done") && page.contains("only from their first day"), "{page}");
    trust.owner.patch(&ada, &json!({ "status": "suspended" })).await.expect(200);
    let page = submit(ADA, &[]).await;
    assert!(page.contains("Not done") && page.contains("is a suspended member"), "{page}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_last_day_is_kept_and_counts_in_the_time_zone_of_each_organisation() {
    let trust = Trust::new().await;
    let [hillside, oakwood] = &trust.schools;
    for (school, zone) in [(hillside, "America/Bogota"), (oakwood, "Asia/Tokyo")] {
        let settings = json!({ "appearance": { "time_zone": zone } });
        trust.owner.patch(&format!("/api/organisations/{school}"), &settings).await.expect(200);
    }
    let form = [("also", &**oakwood), ("ends", "2040-07-31")];
    let (status, page) = trust.submit("bob@example.com", &form).await;
    assert!(status == 201 && page.matches("Last day:").count() == 2, "{page}");
    for (school, end) in [(hillside, "2040-08-01T04:59:59"), (oakwood, "2040-07-31T14:59:59")] {
        let invitation = trust.invitations(school).await.remove(0);
        assert!(invitation.to_string().contains(end), "{invitation}");
    }

    let ada = trust.add_ada(hillside).await;
    trust.owner.patch(&ada, &json!({ "expires_at": "2040-08-01T04:59:59Z" })).await.expect(200);
    let id = ada.rsplit('/').next().expect("an id");
    let page = trust.open(&format!("/invite/{hillside}?member={id}")).await;
    assert_eq!(field(&page, "ends"), "2040-07-31");

    // An owner must accept the role, so this is an invitation without dates for a member.
    let (status, page) = trust.submit(ADA, &[("role", "owner")]).await;
    assert!(status == 201 && page.contains("Last day:"), "{page}");
    let invitations = trust.invitations(hillside).await;
    let first =
        invitations.iter().find(|found| found["status"] == "accepted").expect("Ada's first");
    let again = format!("/invite/{hillside}?again={}", first["id"].as_str().expect("an id"));
    let page = trust.open(&again).await;
    assert!(page.contains("the invitation takes that one"), "{page}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_double_click_makes_one_join_link_that_names_the_ticked_role() {
    let trust = Trust::new().await;
    let Trust { schools: [hillside, _], studio, .. } = &trust;
    let path = format!("/organisations/{hillside}/join-links/new");
    let page = trust.open(&path).await;
    let roles = format!("roles-{studio}");
    let assigned = format!("assigned-{studio}");
    let mut form = vec![
        ("allowed_domains", "example.com"),
        ("role", "user"),
        ("days", "7"),
        ("max_uses", "5"),
    ];
    form.extend(["request_id", "application", &assigned].map(|name| (name, field(&page, name))));
    form.push((&roles, "user"));
    let browser = trust.platform.anonymous();
    let url = browser.url(&path);
    let click = || browser.submit_with_cookie(&url, &form, &trust.cookie);
    let answers = tokio::join!(click(), click());
    assert_eq!((answers.0.status, answers.1.status), (303, 303), "{}", answers.0.page);

    let links = trust.owner.get(&format!("/api/organisations/{hillside}/join-links")).await;
    let links = links.expect(200)["join_links"].take();
    assert_eq!(links.as_array().map(Vec::len), Some(1), "{links}");
    assert_eq!(links[0]["application_roles"], json!(["user"]));
}

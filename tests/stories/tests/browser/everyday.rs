//! Everyday jobs at a school, and the layout of their pages.

use serde_json::{Value, json};
use stories::{Client, OWNER, PASSWORD, Platform};
use testkit::eventually;

use crate::browser::Browser;

const ADA: &str = "ada@example.com";

/// A school with one application. Its owner has signed in.
struct School {
    platform: Platform,
    owner: Client,
    browser: Browser,
    id: String,
    timetable: String,
}

fn id_of(resource: &Value) -> String {
    resource["id"].as_str().expect("an id").to_owned()
}

impl School {
    async fn set() -> Self {
        let platform = Platform::on_sqlite().await;
        let owner = platform.owner().await;
        let id = owner.create_organisation("Hillside", None).await;
        let new = json!({ "display_name": "Timetable", "redirect_urls": ["https://timetable.example/callback"] });
        let created =
            owner.post(&format!("/api/organisations/{id}/applications"), &new).await.expect(201);
        let timetable = id_of(&created["application"]);
        let role = json!({ "key": "head", "display_name": "Head of year" });
        owner.post(&format!("/api/applications/{timetable}/roles"), &role).await.expect(201);
        let browser = Browser::start("en").await;
        browser.open(&owner.url("/sign-in")).await;
        browser.sign_in(OWNER).await;
        Self { platform, owner, browser, id, timetable }
    }

    async fn open(&self, page: &str) {
        self.browser.open(&self.owner.url(&format!("/organisations/{}/{page}", self.id))).await;
    }

    async fn enrol(&self, email: &str) {
        let link = self.platform.link_mailed_to(email).await;
        self.platform.anonymous().enrol(&link, "Ada Lovelace", PASSWORD).await;
    }

    async fn mail_with(&self, words: &str) -> String {
        eventually(words, async || {
            self.platform.texts_mailed_to(ADA).await.into_iter().find(|it| it.contains(words))
        })
        .await
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn an_invitation_takes_days_and_the_list_shows_the_last() {
    let school = School::set().await;
    let browser = &school.browser;
    let form = school.owner.url(&format!("/invite/{}", school.id));
    let invite = async |email: &str, begins: &str, ends: &str| {
        browser.open(&form).await;
        browser.fill("email", email).await;
        browser.choose_option("None").await;
        browser.press("First and last day").await;
        browser.value(&format!("[begins.value = '{begins}', ends.value = '{ends}']")).await;
        browser.press("Invite").await;
    };
    for ends in ["2198-07-31", "21990-07-31"] {
        invite(ADA, "2198-09-01", ends).await;
        browser.sees("after the first day").await;
    }
    browser.check("invite-days").await;
    invite("Pia Lund;pia@example.com;07700 900123", "", "2199-07-31").await;
    browser.sees("Pasted rows take their first and last days from columns").await;

    invite("bob@example.com", "2198-09-01", "2199-01-31").await;
    let id = browser.value("new URL(location).searchParams.get('invitation')").await;
    browser.open(&format!("{form}?again={}", id.as_str().expect("an id"))).await;
    assert_eq!(
        browser.value("[begins.value, ends.value]").await,
        json!(["2198-09-01", "2199-01-31"])
    );
    school.open("members?state=invited").await;
    browser.sees("until 31 January 2199").await;

    let me = school.owner.get("/api/me").await.expect(200);
    let today = &me["created_at"].as_str().expect("a time")[..10];
    invite(ADA, today, "2199-07-31").await;
    school.enrol(ADA).await;
    school.open("members").await;
    browser.sees("until 31 July 2199").await;
    browser.check("members-last-day").await;
    invite(ADA, "", "2198-07-31").await;
    browser.sees("set a last day on their page").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn an_import_grants_the_application_role_in_its_role_column() {
    let school = School::set().await;
    let browser = &school.browser;
    let folder = tempfile::tempdir().expect("a folder");
    let file = folder.path().join("staff.csv");
    std::fs::write(&file, format!("Email,Role\n{ADA},Head of year\nbob@example.com,\n"))
        .expect("a file");
    school.open("imports").await;
    browser.attach("file", &file).await;
    browser.choose("application", "Timetable (role: User)").await;
    browser.press("Check the file").await;
    browser.sees("than usual? Member, and Head of year in the application").await;
    browser.check("import-application-roles").await;
    browser.choose_option("Yes, give them these roles").await;
    browser.press("Send the invitations").await;
    for (email, role) in [(ADA, "Head of year"), ("bob@example.com", "User")] {
        let (_, page) = school.owner.open(&school.platform.link_mailed_to(email).await).await;
        assert!(
            page.contains(&format!("Timetable</strong>, you get the role <strong>{role}<")),
            "{page}"
        );
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn a_requested_phone_number_changes_only_after_a_sign_in() {
    let school = School::set().await;
    let browser = &school.browser;
    let ada = school.platform.member(&school.owner, &school.id, ADA, "user").await;
    let member = format!("members/{}", id_of(&ada.get("/api/me").await.expect(200)));
    school.open(&member).await;
    browser.check("member-phone").await;
    browser.press("Ask to update the phone number").await;
    browser.press("Send the email").await;
    browser.press("Back to the person").await;
    browser.sees("to update their phone number").await;
    let path = format!("/api/organisations/{}/{member}/request-phone-update", school.id);
    for status in [204, 204, 429] {
        school.owner.post(&path, &json!({})).await.expect(status);
    }
    browser.press("Ask to update the phone number").await;
    browser.press("Send the email").await;
    browser.sees("Try again in a day").await;
    browser.press("Sign out").await;

    let mail = school.mail_with("Hillside asks you").await;
    let link = mail.split_whitespace().find(|it| it.contains("/account/phone")).expect("a link");
    browser.open(link).await;
    assert_eq!(browser.value("location.pathname").await, "/sign-in");
    browser.sign_in(ADA).await;
    browser.check("account-phone").await;
    browser.fill("phone", "+44 20 7946 0000").await;
    browser.fill("phone_password", PASSWORD).await;
    browser.press("Save").await;
    assert_eq!(ada.get("/api/me").await.expect(200)["phone"], "+442079460000");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn the_email_about_an_approval_leads_to_the_application() {
    let school = School::set().await;
    let School { platform, owner, browser, id, timetable } = &school;
    let admin = platform.member(owner, id, "admin@example.com", "admin").await;
    let policy = json!({ "invitation_policy": { "approval_required": true } });
    owner.patch(&format!("/api/organisations/{id}"), &policy).await.expect(200);
    let offer = json!({ "email": ADA, "role": "user", "application_id": timetable, "application_roles": ["user"] });
    admin
        .post(&format!("/api/organisation-invitations?organisation_id={id}"), &offer)
        .await
        .expect(201);
    school.enrol(ADA).await;
    school.open("requests").await;
    browser.press("Approve").await;
    let mail = school.mail_with("your access begins on that day").await;
    assert!(mail.contains("https://timetable.example"), "{mail}");

    let ada = platform.anonymous().sign_in(ADA, PASSWORD).await;
    let wish = json!({ "organisation_id": id, "application_id": timetable, "role": "head" });
    let request = id_of(&ada.post("/api/access-requests", &wish).await.expect(201));
    owner
        .patch(&format!("/api/access-requests/{request}"), &json!({ "status": "approved" }))
        .await
        .expect(200);
    let mail = school.mail_with("You now have").await;
    assert!(mail.contains("https://timetable.example"), "{mail}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn an_address_in_the_member_list_breaks_only_between_words() {
    let school = School::set().await;
    let email = "margaret.featherstonehaugh@hillsideprimary.northfield.example";
    school.platform.member(&school.owner, &school.id, email, "admin").await;
    school.open("members").await;
    let broken = "[...document.querySelectorAll('tbody .hint:not(.narrow)')].flatMap(it => [...it.childNodes])\
        .filter(it => (range => (range.selectNode(it), range.getClientRects().length > 1))(new Range()))\
        .map(it => it.textContent).filter(Boolean)";
    school.browser.check("members-long-address").await;
    assert_eq!(school.browser.value(broken).await, json!([]));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn application_settings_are_short_and_begin_with_the_client_id() {
    let school = School::set().await;
    let browser = &school.browser;
    school.open(&format!("applications/{}/settings", school.timetable)).await;
    browser.check("application-settings-short").await;
    let sizes = browser.value("[client_id.offsetTop, document.body.scrollHeight]").await;
    assert!(sizes[0].as_u64() < Some(500) && sizes[1].as_u64() < Some(2_400), "{sizes}");
    browser.press("Webhooks, logout and tokens").await;
    browser.fill("logout_urls", "no URL").await;
    browser.press("Save").await;
    assert_eq!(browser.value("logout_urls.checkVisibility()").await, true);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn the_language_button_stays_under_the_pointer() {
    let school = School::set().await;
    let height = "document.querySelector('footer button').offsetHeight";
    let before = school.browser.value(height).await;
    school.browser.hover("footer button").await;
    let hovered = "document.querySelector('footer button:hover')?.offsetHeight";
    assert_eq!(school.browser.value(hovered).await, before);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn only_staff_have_the_platform_in_their_sidebar() {
    let school = School::set().await;
    let browser = &school.browser;
    let links = "document.querySelectorAll('.nav [href=\"/platform\"]').length";
    school.open("members").await;
    assert_eq!(browser.value(links).await, 1);
    school.platform.member(&school.owner, &school.id, ADA, "owner").await;
    browser.press("Sign out").await;
    school.open("members").await;
    browser.sign_in(ADA).await;
    assert_eq!(browser.value(links).await, 0);
}

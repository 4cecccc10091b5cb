//! A trust sets up an application for its schools, with the pages alone.

use serde_json::json;
use service::RawSettings;
use stories::{OWNER, Platform};

use crate::{
    application::{Application, Library, claims},
    browser::Browser,
};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium, openid-client: cargo xtask test --all"]
async fn an_application_for_schools_works_at_the_first_try() {
    // The client compares the times in ID tokens with the clock of this machine.
    let platform = Platform::embedded(RawSettings::default(), None).await;
    let owner = platform.owner().await;
    let trust = owner.create_organisation("Northfield Trust", None).await;
    let school = owner.create_organisation("Hillside", Some(&trust)).await;
    let club = owner.create_organisation("Chess Club", None).await;
    platform.member(&owner, &school, "head@example.com", "admin").await;
    // Ada has an account, but is no member of the school.
    platform.member(&owner, &club, "ada@example.com", "user").await;

    let url = Application::free_url();
    let browser = Browser::start("en").await;
    browser.open(&owner.url(&format!("/organisations/{trust}/applications/new"))).await;
    browser.sign_in(OWNER).await;
    browser.sees("Who uses it?").await;
    browser.fill("display_name", "Gradebook").await;
    browser.fill("redirect_urls", &format!("{url}callback")).await;
    browser.choose_option("Sub-organisations too").await;
    browser.press("Add an application").await;
    browser.sees("holds only for the organisation in the claim “organisation_id”").await;
    let copy = async |field: &str| {
        let value = browser.value(&format!("document.getElementById('{field}').value")).await;
        value.as_str().expect("a text").to_owned()
    };
    let id = copy("client_id").await;
    let secret = copy("client_secret").await;
    let gradebook = Application::run(Library::OpenidClient, &owner.url(""), url, id, &secret).await;
    browser.press("I have copied it").await;
    browser.press("Roles").await;
    browser.fill("display_name", "Teacher").await;
    browser.fill("key", "teacher").await;
    browser.press("Add the role").await;
    browser.fill("display_name", "Inspector").await;
    browser.fill("key", "inspector").await;
    browser.choose_option("Only Northfield Trust").await;
    browser.press("Add the role").await;
    browser.sees("Who may grant it: Sub-organisations too").await;
    browser.sees("Who may grant it: Only Northfield Trust").await;
    browser.check("application-roles-saved").await;
    browser.press("Teacher").await;
    browser.check("application-role").await;
    browser.press("Sign out").await;

    let folder = tempfile::tempdir().expect("a folder");
    let file = folder.path().join("staff.csv");
    let rows = "email,application_roles\nada@example.com,teacher\neve@example.com,inspector\n";
    std::fs::write(&file, rows).expect("a file");
    browser.open(&owner.url(&format!("/organisations/{school}/imports"))).await;
    browser.sign_in("head@example.com").await;
    browser.attach("file", &file).await;
    browser.choose("application", "Gradebook (role: User)").await;
    browser.press("Check the file").await;
    browser.sees("Only Northfield Trust can grant Inspector.").await;
    browser.press("Invite one person").await;
    browser.sees("finished").await;
    browser.press("Sign out").await;

    // Ada opens the application before her email.
    browser.open(&gradebook.url).await;
    browser.press("Sign in").await;
    browser.sign_in("ada@example.com").await;
    browser.sees("Accept your invitation to continue to Gradebook").await;
    browser.check("openid-invitation").await;
    browser.press("Accept").await;
    let known = claims(&browser).await;
    assert_eq!(known["id_token"]["organisation_id"], *school);
    assert_eq!(known["userinfo"]["roles"], json!(["teacher"]));
}

//! SCIM: the platform owner sets up provisioning, and a person joins and leaves without an invitation.

use serde_json::json;
use stories::{OWNER, Platform, ScimClient, add_directory};
use testkit::{Signature, eventually};

use crate::{
    browser::Browser,
    directory::{GRACE, go_on},
};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn a_provisioned_person_signs_in_by_sso_until_deactivated() {
    let platform = Platform::on_sqlite().await;
    let api = platform.owner().await;
    let school = api.create_organisation("North School", None).await;
    api.create_organisation("North School Nursery", None).await;
    let owner = Browser::start("en").await;
    owner.open(&api.url("/sign-in")).await;
    owner.sign_in(OWNER).await;
    let (issuer, directory) = add_directory(&platform).await;

    owner.open(&api.url(&format!("/platform/directories/{directory}"))).await;
    owner.press("Manage provisioning").await;
    owner.check("provisioning-empty").await;
    let url = owner.value("document.querySelector('#scim_url').value").await;
    owner.press("Create a token").await;
    let token = owner.value("document.querySelector('code[data-copy]').textContent").await;
    let token = token.as_str().expect("a token").trim();
    owner.check("provisioning-token").await;

    let scim = ScimClient::new(url.as_str().expect("a URL"), token);
    let grace = scim.create_user(GRACE, "Grace Hopper").await;
    scim.create_group("Teachers", &[&grace]).await;
    scim.create_user("alan@staff.example", "Alan Turing").await;
    scim.create_group("Governors", &[]).await;
    owner.press("Back to provisioning").await;
    assert!(!owner.text().await.contains(token));
    owner.press("Map a group").await;
    owner.fill("group_name", "Teachers").await;
    owner.fill("organisation", "north").await;
    owner.press("Continue").await;
    owner.check("group-mapping-organisations").await;
    owner.choose_option("North School").await;
    owner.press("Continue").await;
    owner.tick("approver").await;
    owner.check("group-mapping-new").await;
    // The preview counts her as soon as the organisation service has heard of her.
    eventually("the preview", async || {
        owner.press("Review").await;
        if owner.text().await.contains("1 person gains roles.") {
            return Some(());
        }
        owner.press("Back").await;
        None
    })
    .await;
    owner.check("group-mapping-review").await;
    let member = format!("/organisations/{school}/members/{grace}");
    let expect_member = async |status: u16| {
        eventually(&format!("her membership answers {status}"), async || {
            (api.get(&format!("/api{member}")).await.status == status).then_some(())
        })
        .await;
    };
    api.get(&format!("/api{member}")).await.expect(404);
    owner.press("Save mapping").await;
    expect_member(200).await;
    owner.check("provisioning").await;
    owner.press("Teachers").await;
    owner.check("group-mapping").await;
    owner.press("Take over direct roles").await;
    owner.sees("No member of the group has these roles directly.").await;
    owner.check("group-mapping-take-over").await;

    let claims = json!({ "oid": "grace", "email": GRACE, "xms_edov": true });
    issuer.answer_with(claims, Signature::Genuine);
    let person = Browser::start("en").await;
    person.open(&api.url("/sign-in?next=/account")).await;
    go_on(&person, GRACE, "Continue").await;
    person.sees("You sign in with your work account").await;
    person.sees("North School").await;
    person.sees("Approver").await;

    let her_page = format!("/platform/users/{grace}");
    for (name, path) in [("member-of-group", &member), ("person-provisioned", &her_page)] {
        owner.open(&api.url(path)).await;
        owner.sees("From the group Teachers of the directory Entra").await;
        owner.sees("Open the mappings").await;
        owner.check(name).await;
    }

    scim.set_active(&grace, false).await;
    person.open(&api.url("/account")).await;
    person.arrives_at(&api.url("/sign-in")).await;
    go_on(&person, GRACE, "Continue").await;
    person.sees("suspended").await;
    expect_member(404).await;
    owner.open(&api.url(&her_page)).await;
    owner.sees("The directory has deactivated the account").await;
    owner.check("person-deactivated").await;

    let successor = json!({ "oid": "gail", "name": "Gail Hill", "email": GRACE, "xms_edov": true });
    issuer.answer_with(successor, Signature::Genuine);
    person.open(&api.url("/sign-in")).await;
    go_on(&person, GRACE, "Continue").await;
    person.sees("The platform owner can now see this conflict").await;
    owner.open(&api.url("/")).await;
    owner.check("home-conflict").await;
    owner.press("Show all conflicts").await;
    owner.press("Same person").await;
    owner.sees("cannot sign in until it has an active user for them").await;
    owner.press("Deutsch").await;
    owner.check("conflict-same").await;
    owner.press("Abbrechen").await;
    owner.check("conflicts").await;
    owner.press("Andere Person").await;
    owner.check("conflict-different").await;
    owner.press("Getrennt halten").await;
    owner.sees("Es gibt keinen offenen Konflikt.").await;
    assert_ne!(scim.create_user(GRACE, "Gail Hill").await, grace);

    let trust = api.create_organisation("South Trust", None).await;
    owner.open(&api.url(&format!("/organisations/{school}/settings/move?to={trust}"))).await;
    owner.check("move-with-mapping").await;
    owner.press("Jetzt verschieben").await;
    owner.open(&api.url(&format!("/platform/directories/{directory}/provisioning"))).await;
    owner.check("provisioning-disabled").await;
    owner.press("Teachers").await;
    owner.check("group-mapping-disabled").await;
    owner.press("Bestätigen").await;
    owner.press("Zuordnung bestätigen").await;
    assert!(!owner.text().await.contains("Ausgesetzt"));
}

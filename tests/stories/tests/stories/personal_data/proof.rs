//! Plants a marker in every personal column, and looks for the markers in the download and after erasure.

use std::{
    cell::Cell,
    time::{Duration, Instant},
};

use regex::Regex;
use serde_json::{Value, json};
use stories::PASSWORD;
use testkit::{columns::Dump, eventually};

use super::{
    declaration::{entries, personal},
    routes::{BOUNCED, DISPOSED, ENROLLED, MARKERS, PROVISIONED, Site},
};
use crate::{
    openid::scene::{ADA, Scene},
    sign_up::sign_up,
};

/// The personal columns that cannot hold a marker. Each value that the story adds to them counts as one.
const OPAQUE: [&str; 33] = [
    "identity.challenges.state",
    "identity.device_logins.ip_address",
    "identity.directory_conflicts.claimant_hash",
    "identity.factors.data",
    "identity.imported_people.account_hash",
    "identity.imported_people.email_hash",
    "identity.imported_people.subject_hash",
    "identity.scim_users.email_hash",
    "identity.scim_users.external_id_hash",
    "identity.scim_users.user_name_hash",
    "identity.sign_ins.application_name",
    "identity.users.contested_email_hash",
    "identity.users.doubted_email_hash",
    "identity.users.leaver_external_id_hash",
    "identity.users.locale",
    "identity.users.password_hash",
    "organisation.access_review_items.closing_rights",
    "organisation.access_review_items.decider_id",
    "organisation.access_review_items.priority",
    "organisation.access_review_items.reviewer_id",
    "organisation.access_review_items.rights",
    "organisation.access_review_items.subject_id",
    "organisation.audit_records.actor_id",
    "organisation.audit_records.details",
    "organisation.audit_records.target_id",
    "organisation.facts.kind",
    "organisation.facts.subject_id",
    "organisation.former_mailboxes.hash",
    "organisation.former_mailboxes.subject_id",
    "organisation.group_members.user_id",
    "organisation.invitation_import_rows.message",
    "organisation.join_links.creator_id",
    "organisation.memberships.subject_id",
];

testkit::on_both_databases!(
    with super::Site::on_sqlite, super::Site::on_postgres;
    #[long] markers_are_in_the_download_and_nowhere_after_erasure,
    #[long] the_download_has_nothing_of_the_previous_holder,
    #[long] the_download_has_emails_whose_invitation_is_gone,
);

async fn markers_are_in_the_download_and_nowhere_after_erasure(mut site: Site) {
    let url = site.scene.platform.data_url();
    let before = Dump::read(&url).await;
    let marked = async || find_marked(&before, &Dump::read(&url).await);

    let provisioned = Box::pin(site.provisioned_person()).await;
    let enrolled = Box::pin(site.enrolled_person()).await;
    let reviews = [Box::pin(site.closed_review()).await, Box::pin(site.review()).await];
    let mut faults = lasting_faults(async || {
        let dump = Dump::read(&url).await;
        let by_rest = enrolled.get("/api/me/data").await.expect(200).to_string();
        let button = enrolled.url("/account/data");
        let by_page = enrolled.submit_with_cookie(&button, &[], &site.scene.cookie).await.page;
        assert!(by_page.contains("Night shift") && !by_page.contains("Day shift"), "{by_page}");
        assert!(by_rest.contains(r#""reason":"manual""#), "no suppression in {by_rest}");
        assert!(by_rest.contains(r#""decision":"keep""#), "no access review in {by_rest}");
        for (file, other) in [(&by_rest, PROVISIONED), (&by_page, ENROLLED)] {
            assert!(
                ![other, ADA, "$argon2", "PlantedNote", "PlantedCallback"]
                    .into_iter()
                    .any(|it| file.contains(it)),
                "{file}"
            );
        }
        missing_in_download(&dump, &format!("{by_rest}{by_page}"))
    })
    .await;

    let rival = provisioned.add_rival().await;
    let former = Box::pin(site.former_member(&provisioned.staff)).await;
    provisioned.staff.scim.set_active(&provisioned.id, false).await;
    let disputed = Box::pin(site.disputed_person()).await;
    let creator = Box::pin(site.creator_of_join_link()).await;
    Box::pin(site.bounced_invitee()).await;
    let shop = site.scene.register(json!({ "open": true, "registration": "everybody" })).await;
    let registered = Box::pin(sign_up(&site.scene, &shop, "plantedregistered@example.com")).await;
    // A stable identifier has no marker, and only earlier releases fill the hashes of addresses.
    let doubt = "UPDATE scim_users SET bound_external_id = 'PlantedBound';
        UPDATE users SET doubted_email_hash = (SELECT email_hash FROM scim_users WHERE user_id = users.id),
        leaver_external_id_hash = (SELECT email_hash FROM scim_users WHERE user_id = users.id),
        contested_email_hash = (SELECT email_hash FROM scim_users WHERE user_id = users.id)";
    site.scene.platform.execute("identity", doubt).await;
    faults.extend(lasting_faults(async || differences_to_declaration(&marked().await)).await);

    site.scene.platform.wait_for_deliveries().await;
    enrolled.post("/api/me/erase", &json!({ "password": PASSWORD })).await.expect(204);
    site.erase(&provisioned.id).await;
    // The first user has left, so the rival counts as their successor, and stays until their own erasure.
    site.erase(&rival).await;
    site.erase(&former).await;
    site.erase(&disputed).await;
    site.erase(&creator).await;
    site.erase(&registered).await;
    for evidence in reviews {
        let items = eventually("the review no longer names the person", async || {
            let items = site.scene.owner.get(&evidence).await.expect(200).to_string();
            (!items.contains(ENROLLED) && !items.contains("Plántedown")).then_some(items)
        })
        .await;
        assert!(items.contains(r#""decision":"keep""#), "{items}");
    }
    site.scene
        .owner
        .post("/api/users/erase-invitee", &json!({ "email": BOUNCED }))
        .await
        .expect(204);
    faults.extend(find_remains(&site, &before).await);
    assert!(faults.is_empty(), "{faults:#?}");
    let after = Dump::read(&url).await;
    assert!(after.find(&[ADA]).is_superset(&before.find(&[ADA])), "a bystander's data is gone");

    // This route takes days, in which retention would have removed other markers.
    let disposed = Box::pin(site.disposed_invitee()).await;
    assert!(marked().await.iter().any(|it| it == "organisation.invitations.email"));
    site.erase(&disposed).await;
    assert_eq!(find_remains(&site, &before).await, [""; 0]);
}

/// The next holder of an address learns nothing about the previous one, enrolled or not.
async fn the_download_has_nothing_of_the_previous_holder(mut site: Site) {
    site.confirm_address(ADA, "moved@example.com", false).await;
    // Releases up to 0.3.0 do not record when an address was given up.
    site.scene.platform.execute("identity", "DELETE FROM former_addresses").await;
    let club = site.scene.owner.create_organisation("Chess Club", None).await;
    // The next holder's account can be older than the emails to the previous one.
    let redate = "UPDATE deliveries SET created_at = '2100-01-01T00:00:00+00:00'";
    site.scene.platform.execute("notification", redate).await;
    let file = download_of_next_holder(&site, &club, ADA).await;
    assert_eq!(file["earlier_invitations"], json!([]));
    assert_eq!(file["emails"].to_string().matches("invitation-new-user").count(), 1, "{file}");

    Box::pin(site.disposed_invitee()).await;
    let file = download_of_next_holder(&site, &club, DISPOSED).await;
    assert_eq!(file["earlier_invitations"][0]["email"], DISPOSED);
    let file = file.to_string();
    assert!(!file.contains("PlantedDisposed") && !file.contains("2079460456"), "{file}");
}

/// One invitation was for the person's account, and one for an account that they have replaced.
async fn the_download_has_emails_whose_invitation_is_gone(site: Site) {
    let Scene { platform, owner, trust, .. } = &site.scene;
    let moved = "moved@example.com";
    let person = platform.anonymous().sign_in(ADA, PASSWORD).await;
    let cookie = person.sign_in_at_the_page(ADA, PASSWORD).await;
    let change = json!({ "email": moved, "password": PASSWORD });
    person.post("/api/me/email", &change).await.expect(204);
    let link = platform.link_mailed_to(moved).await;
    owner.invite(trust, moved, "user").await;
    eventually("the invitation's email", async || {
        (platform.texts_mailed_to(moved).await.len() > 1).then_some(())
    })
    .await;
    assert!(person.submit_with_cookie(&link, &[], &cookie).await.status < 400);
    // As after pruning, the emails refer to no invitation.
    let detach = "UPDATE deliveries SET invitation_id = id WHERE invitation_id IS NOT NULL";
    site.scene.platform.execute("notification", detach).await;

    let person = platform.anonymous().sign_in(moved, PASSWORD).await;
    let emails = person.get("/api/me/data").await.expect(200)["emails"].to_string();
    assert_eq!(emails.matches("invitation-new-user").count(), 2, "{emails}");
}

async fn download_of_next_holder(site: &Site, club: &str, email: &str) -> Value {
    let Scene { platform, owner, .. } = &site.scene;
    owner.invite(club, email, "user").await;
    let link = eventually("the next holder's link", async || {
        let mails = platform.texts_mailed_to(email).await;
        let mail = mails.iter().find(|it| it.contains("Chess Club"))?;
        mail.split_whitespace().find(|it| it.starts_with("http")).map(String::from)
    })
    .await;
    assert_eq!(owner.enrol(&link, "Ada King", PASSWORD).await.0, 200);
    let next = platform.anonymous().sign_in(email, PASSWORD).await;
    next.get("/api/me/data").await.expect(200)
}

/// Lets the erasures finish, and reports the columns that should have been cleared.
async fn find_remains(site: &Site, before: &Dump) -> Vec<String> {
    let platform = &site.scene.platform;
    let staying = personal(|it| it.erasure != "Cleared");
    let start = Instant::now();
    let hours = Cell::new(0);
    lasting_faults(async || {
        // The last pass comes after two hours. Less than a day goes by, so that retention does not do the work.
        if hours.get() < start.elapsed().as_secs().min(20) {
            hours.set(hours.get() + 1);
            platform.clock.as_ref().expect("a clock").advance(kernel::Duration::hours(1));
        }
        let marked = find_marked(before, &Dump::read(&platform.data_url()).await);
        let names = marked.into_iter().filter(|it| !staying.contains(it));
        Vec::from_iter(names.map(|name| format!("{name} outlives the erasure")))
    })
    .await
}

/// Returns the columns that hold a marker.
fn find_marked(before: &Dump, now: &Dump) -> Vec<String> {
    let has_grown =
        |name: &&str| !now.columns[*name].values.is_subset(&before.columns[*name].values);
    OPAQUE.into_iter().filter(has_grown).map(String::from).chain(now.find(&MARKERS)).collect()
}

/// Reports personal columns without a marker, and other columns with one.
fn differences_to_declaration(marked: &[String]) -> Vec<String> {
    let declared = personal(|_| true);
    let undeclared = marked.iter().filter(|it| !declared.contains(it));
    let mut faults =
        Vec::from_iter(undeclared.map(|it| format!("{it} is not declared as personal")));
    for entry in entries().iter().filter(|it| it.handling.is_some()) {
        for names in entry.columns.iter().map(|it| entry.names_of(it)) {
            if !names.iter().any(|it| marked.contains(it)) {
                faults.push(format!("no route plants a marker in {}", names.join(" or ")));
            }
        }
    }
    faults
}

/// Reports the markers of exported columns that the downloaded files lack.
fn missing_in_download(dump: &Dump, files: &str) -> Vec<String> {
    let marker = Regex::new(&format!("({})[a-z]*", MARKERS.map(regex::escape).join("|"))).unwrap();
    let files = files.to_lowercase();
    let mut faults = Vec::new();
    for name in personal(|it| it.download == "Yes") {
        for value in &dump.columns[&name].values {
            let text = String::from_utf8_lossy(value).to_lowercase();
            let missing =
                marker.find_iter(&text).map(|it| it.as_str()).filter(|it| !files.contains(*it));
            faults.extend(missing.map(|it| format!("the download lacks {it} of {name}")));
        }
    }
    faults
}

/// Waits until a check finds no fault, because the services follow each other by events. Returns those that last.
async fn lasting_faults(check: impl AsyncFn() -> Vec<String>) -> Vec<String> {
    let deadline = Instant::now() + Duration::from_secs(30);
    eventually("the check ends", async || {
        Some(check().await).filter(|faults| faults.is_empty() || Instant::now() > deadline)
    })
    .await
}

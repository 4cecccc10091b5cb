//! A tree with three tiers: a trust, its regions and their schools.

use serde_json::json;
use service::RawSettings;
use stories::{PASSWORD, Platform};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn only_people_who_can_change_the_external_id_of_a_school_see_its_field() {
    let mut raw = RawSettings::default();
    raw.set("organisation_depth", 3);
    let platform = Platform::embedded(raw, None).await;
    let owner = platform.owner().await;
    let trust = owner.create_organisation("Trust", None).await;
    let region = owner.create_organisation("North", Some(&trust)).await;
    let school = owner.create_organisation("School", Some(&region)).await;
    for (organisation, email, status) in [
        (&trust, "trust@example.com", 200),
        (&region, "region@example.com", 403),
        (&school, "school@example.com", 403),
    ] {
        let admin = platform.member(&owner, organisation, email, "admin").await;
        let cookie = admin.sign_in_at_the_page(email, PASSWORD).await;
        let settings = format!("/organisations/{school}/settings");
        let page = admin.open_with_cookie(&settings, &cookie).await;
        assert!(page.contains("name=\"display_name\""), "{email}: {page}");
        assert_eq!(page.contains("name=\"external_id\""), status == 200, "{email}: {page}");
        let change = json!({ "external_id": "136742" });
        admin.patch(&format!("/api/organisations/{school}"), &change).await.expect(status);
    }
}

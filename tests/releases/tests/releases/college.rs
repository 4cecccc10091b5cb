//! Days, join links, default applications, the device grant and open conflicts still work after an upgrade.

use releases::data::{College, college::INES};
use serde_json::json;
use stories::{Client, PASSWORD, Platform};

/// The release has stored the days for UTC-8, but Vancouver now has UTC-7 all year.
pub async fn first_and_last_days_keep_their_day(owner: &Client, college: &College) {
    let College { faculty, hana, dated_invitation, .. } = college;
    let member = owner.get(&format!("/api/organisations/{faculty}/members/{hana}")).await;
    assert_eq!(member.expect(200)["expires_at"], "2040-01-16T06:59:59.000Z");
    let path = format!("/api/organisation-invitations/{dated_invitation}?view=full");
    let invitation = owner.get(&path).await.expect(200);
    assert_eq!(invitation["membership_valid_from"], "2039-12-01T07:00:00.000Z");
    assert_eq!(invitation["membership_expires_at"], "2040-01-16T06:59:59.000Z");
}

pub async fn the_join_link_and_its_invitation_work(
    platform: &Platform,
    owner: &Client,
    college: &College,
) {
    let visitor = platform.anonymous();
    let enrolled = visitor.submit_form(&visitor.url(&college.invitation_link), "Ines").await;
    assert!(enrolled.status < 400, "{}", enrolled.page);
    let me = visitor.sign_in(INES, PASSWORD).await.get("/api/me").await.expect(200);
    let ines = me["id"].as_str().expect("an identifier");
    owner.get(&format!("/api/organisations/{}/members/{ines}", college.id)).await.expect(200);

    let form = [("email", "ivo@students.example")];
    let (status, page) = visitor.submit(&visitor.url(&college.join_link), &form).await;
    assert_eq!(status, 200, "{page}");
    platform.link_mailed_to("ivo@students.example").await;
}

pub async fn the_default_application_is_offered(owner: &Client, college: &College) {
    let invitation = owner.invite(&college.faculty, "kai@example.com", "user").await;
    let path = format!("/api/organisation-invitations/{invitation}?view=full");
    assert_eq!(owner.get(&path).await.expect(200)["application_id"], college.library);
}

pub async fn the_device_stays_signed_in(platform: &Platform, college: &College) {
    let visitor = platform.anonymous();
    let refresh = [
        ("grant_type", "refresh_token"),
        ("client_id", &college.library),
        ("refresh_token", &college.refresh_token),
    ];
    let (status, tokens) = visitor.submit(&visitor.url("/oauth2/token"), &refresh).await;
    assert_eq!(status, 200, "{tokens}");
}

/// The release has stored one conflict of each of its nine kinds.
pub async fn each_conflict_can_be_decided(owner: &Client, college: &College) {
    let path = format!("/api/directories/{}/conflicts", college.directory);
    let listed = owner.get(&path).await.expect(200);
    let conflicts = listed["conflicts"].as_array().expect("conflicts");
    assert_eq!(conflicts.len(), 9, "{listed:#}");
    for conflict in conflicts {
        assert!(conflict["kind"] == "successor" || conflict["kind"] == "late_delete", "{conflict}");
        assert_eq!(conflict["can_be_different"], true, "{conflict}");
    }
    // A decision can end another conflict about the same account.
    for _ in conflicts {
        let listed = owner.get(&path).await.expect(200);
        let Some(id) = listed["conflicts"][0]["id"].as_str() else { break };
        let resolve = format!("/api/directory-conflicts/{id}/resolve");
        owner.post(&resolve, &json!({ "decision": "different_person" })).await.expect(204);
    }
    assert_eq!(owner.get(&path).await.expect(200)["conflicts"], json!([]));
}

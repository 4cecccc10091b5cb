//! An academy invites new staff, who enrol and arrive in its application.

use kernel::{Duration, Time};
use serde_json::{Value, json};
use stories::Client;

use super::example::{Example, INVITATIONS, PASSWORD, SOPHIE, column};

const GRACE: &str = "grace@academy.example";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn invitees_enrol_and_reach_the_application() {
    let example = Example::start("staff", &[]).await;
    let grace = example.client(GRACE).await;
    wrong_requests_end_with_an_error(&example, &grace).await;

    // The server creates the account, "but keeps the account in an ‘invalid’ status", with an expiration date.
    let request = invitation(&example, json!({}));
    let created = grace.post(INVITATIONS, &request).await.expect(201);
    let id = created["id"].as_str().unwrap();
    let stored = grace.get(&format!("{INVITATIONS}/{id}?view=full")).await.expect(200);
    let time = |field: &str| stored[field].as_str().unwrap().parse::<Time>().unwrap();
    assert_eq!(stored["display_name"], "Sophie Germain");
    assert_eq!(time("expires_at") - time("created_at"), Duration::days(3));
    let accounts = example.owner().await.get(&format!("/api/users?query={SOPHIE}")).await;
    assert_eq!(column(&accounts.expect(200)["users"], "status"), ["invited"]);
    example.anonymous.try_sign_in(SOPHIE, PASSWORD).await.expect(401);
    assert_eq!(grace.post(INVITATIONS, &request).await.reason(), "INVITATION_PENDING");

    // After the password, she is "automatically logged in", and "redirected to the defined application".
    let mut sophie = example.open(&example.link(SOPHIE, 1).await).await;
    sophie.sees("Classroom , you get the role Teacher");
    sophie.submit("Accept and join", &[("password", PASSWORD), ("password_again", PASSWORD)]).await;
    sophie.sees("Sophie Germain Teacher at Academy");
    sophie.sees("Institution: Paris");
    let claims = sophie.claims();
    assert_eq!([&claims["given_name"], &claims["family_name"]], ["Sophie", "Germain"]);
    assert_eq!(grace.state_of(id).await, "accepted");

    // The application is optional. Without one, the role must be one of the organisation.
    let email = "clerk@example.com";
    let changes = json!({ "email": email, "role": "inviteUsers", "application": null });
    grace.post(INVITATIONS, &invitation(&example, changes)).await.expect(201);
    let mut clerk = example.join(email).await;
    clerk.open("/").await;
    clerk.sees("Invite people");

    a_form_invites_the_other_personas(&example).await;
}

/// Returns a complete request with some fields changed.
fn invitation(example: &Example, changes: Value) -> Value {
    let mut request = json!({
        "organisation_id": example.id("organisations.academy"),
        "email": SOPHIE,
        "firstName": "Sophie",
        "lastName": "Germain",
        "role": "teacher",
        "institution": "Paris",
        "application": example.id("applications.classroom"),
    });
    request.as_object_mut().unwrap().extend(changes.as_object().unwrap().clone());
    request
}

/// "If the parameters schema is incomplete or invalid", or "an account exists by given `email`, end by throwing
/// an error."
async fn wrong_requests_end_with_an_error(example: &Example, grace: &Client) {
    let teacher = example.client("alan@academy.example").await;
    let refused = teacher.post(INVITATIONS, &invitation(example, json!({}))).await;
    assert_eq!(refused.reason(), "PERMISSION_MISSING");

    let bare = json!({ "organisation_id": example.id("organisations.academy"), "email": SOPHIE });
    let problem = grace.post(INVITATIONS, &bare).await.expect(400);
    assert_eq!(
        column(&problem["errors"], "field"),
        ["first_name", "institution", "last_name", "roles"]
    );

    let invite = async |changes| grace.post(INVITATIONS, &invitation(example, changes)).await;
    let invalid = json!({
        "email": "nobody",
        "firstName": "\u{2028}",
        "role": "emperor",
        "application": "7",
    });
    let problem = invite(invalid).await.expect(400);
    assert_eq!(
        column(&problem["errors"], "field"),
        ["application_id", "email", "first_name", "role"]
    );
    assert_eq!(invite(json!({ "role": "admin" })).await.reason(), "GRANT_CEILING_EXCEEDED");
    assert_eq!(invite(json!({ "email": "OWNER@example.com" })).await.reason(), "ACCOUNT_EXISTS");
    let elsewhere = example.owner().await.create_organisation("Elsewhere", None).await;
    let refused = invite(json!({ "organisation_id": elsewhere })).await;
    assert_eq!(refused.reason(), "ORGANISATION_NOT_FOUND");
}

/// "A privileged user enters the invitation credentials manually via a form."
async fn a_form_invites_the_other_personas(example: &Example) {
    let mut grace = example.open_as(GRACE, "/invite").await;
    grace.sees("Academy");
    grace.does_not_see("Elsewhere");
    for persona in ["team", "co-admin"] {
        let email = format!("{persona}@example.com");
        grace.open("/").await;
        grace.follow("Invite people").await;
        let classroom = example.id("applications.classroom");
        let choice = format!("{classroom} *");
        let roles = format!("roles-{classroom}");
        let details = [
            ("first_name", "Emmy"),
            ("last_name", "Noether"),
            ("institution", "Göttingen"),
            ("role", "user"),
            ("application", &choice),
            (&roles, persona),
        ];
        grace.submit("Invite", &details).await;
        assert_eq!(grace.status, 422);
        assert!(grace.page.links.iter().any(|it| it.href == "#email"), "{}", grace.text());
        // A second press is no second invitation, which would be refused.
        let form = grace.page.clone();
        for _ in 0..2 {
            grace.page = form.clone();
            grace.submit("Invite", &[("email", &email)]).await;
            assert_eq!(grace.status, 200, "{}", grace.text());
            grace.sees(&email);
        }
        let claims = example.join(&email).await.claims();
        assert_eq!(claims["organisations"][0]["roles"], json!([persona]));
    }
}

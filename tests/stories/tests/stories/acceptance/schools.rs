//! School staff invite colleagues from within an application. Approvers and the support team decide about more.

use serde_json::json;
use stories::{Answer, Client};

use super::{
    example::{Example, INVITATIONS, SOPHIE, column},
    window::Window,
};

const MARY: &str = "mary@hillside.example";
const TIM: &str = "tim@support.example";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn users_invite_and_approvers_admit() {
    let example = Example::start("schools", &[]).await;
    let mut mary = example.open_as(MARY, "/example").await;
    mary.sees("Placements");
    let mut sophie = a_user_invites_within_the_application(&example, &mut mary).await;
    the_api_grants_neither_approver_nor_the_service(&example).await;
    only_support_appoints_approvers(&example).await;

    // "They will also be able to ask current approvers to give them access to the service."
    sophie.follow("Ask for access").await;
    sophie.submit("Send the request", &[]).await;
    example.email(SOPHIE, "Those who can decide have been asked").await;
    example.email(MARY, "Sophie Germain asks for access").await;
    mary.open("/requests").await;
    mary.submit("Approve: Sophie Germain", &[]).await;
    sophie.open("/example").await;
    sophie.sees("User at Hillside School");

    // "… and remove them when they are no longer in the role or organisation."
    let school = example.id("organisations.hillside");
    let member = format!("/api/organisations/{school}/members/{}", sophie.user_id());
    example.client(MARY).await.delete(&member).await.expect(204);
    sophie.open("/example").await;
    sophie.sees("You cannot use Placements");
    sophie.sees("You are signed in as Sophie Germain");
}

/// "Users can invite users to the schools they are signed in to." They "will be assigned an ‘End-user’ role by
/// default."
async fn a_user_invites_within_the_application(example: &Example, mary: &mut Window) -> Window {
    mary.open_team(None).await;
    mary.does_not_see("Riverside");
    mary.submit("Invite", &[("email", "typo@example.com")]).await;
    let mistaken = example.link("typo@example.com", 1).await;
    mary.submit("Revoke", &[]).await;
    assert_eq!(example.open(&mistaken).await.status, 410);

    mary.submit("Invite", &[("email", SOPHIE)]).await;
    example.email(SOPHIE, " as End user.").await;
    mary.submit("Resend", &[]).await;
    let mut sophie = example.open(&example.link(SOPHIE, 2).await).await;
    sophie.enrol("Accept and join").await;
    sophie.sees("You have no access to Placements yet");
    sophie
}

/// The API "only assigns an ‘end-user’ role", and "does not assign service by default".
async fn the_api_grants_neither_approver_nor_the_service(example: &Example) {
    let server = example.service_account("placements-server").await;
    let school = example.id("organisations.hillside");
    for role in ["approver", "Approver"] {
        server.try_invite(school, "clerk@example.com", role).await.expect(403);
    }
    let refused = server.try_invite(school, "clerk@example.com", "admin").await;
    assert_eq!(refused.reason(), "ROLE_NOT_INVITABLE");
    let invitation = json!({
        "organisation_id": school,
        "email": "clerk@example.com",
        "application_id": example.id("applications.placements"),
    });
    assert_eq!(server.post(INVITATIONS, &invitation).await.expect(201)["role"], "user");
    let members = format!("/api/organisations/{school}/members?query=clerk");
    let members = example.owner().await.get(&members).await.expect(200);
    assert_eq!(column(&members["members"], "status"), ["invited"]);
    example.join("clerk@example.com").await.sees("You have no access to Placements yet");
}

/// "If the users need to get ‘Approver’ level access, they can reach out to … support for their request."
async fn only_support_appoints_approvers(example: &Example) {
    let mary = example.client(MARY).await;
    let tim = example.client(TIM).await;
    let request = ask(example, &mary, "approver").await;
    assert_eq!(approve(&mary, &request).await.reason(), "OWN_REQUEST");
    example.email(MARY, "Those who can decide have been asked").await;
    example.email(TIM, "Mary Somerville asks for access").await;
    example.open_as(TIM, "/requests").await.submit("Approve: Mary Somerville", &[]).await;
    assert_eq!(approve(&tim, &request).await.reason(), "ACCESS_REQUEST_SETTLED");
    example.email(MARY, "approved by Tim").await;

    // The school now has an approver, but she cannot appoint the next.
    let alan = example.client("alan@hillside.example").await;
    let request = ask(example, &alan, "approver").await;
    assert_eq!(approve(&mary, &request).await.expect(403)["metadata"]["basis"], "reserved");
    example.email(TIM, "Alan Turing asks for access").await;
    approve(&tim, &request).await.expect(200);

    let request = ask(example, &alan, "admin").await;
    assert_eq!(approve(&tim, &request).await.reason(), "GRANT_CEILING_EXCEEDED");
}

/// Asks for a role at the school, and returns the path of the request.
async fn ask(example: &Example, member: &Client, role: &str) -> String {
    let request = json!({ "organisation_id": example.id("organisations.hillside"), "role": role });
    let created = member.post("/api/access-requests", &request).await.expect(201);
    format!("/api/access-requests/{}", created["id"].as_str().unwrap())
}

async fn approve(approver: &Client, request: &str) -> Answer {
    approver.patch(request, &json!({ "status": "approved" })).await
}

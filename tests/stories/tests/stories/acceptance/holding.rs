//! Invitations into a root and its sub-organisations, with the exact REST requests that existing clients send.

use serde_json::{Value, json};
use stories::Client;

use super::{
    example::{Example, SOPHIE, column},
    window::Window,
};

const GRACE: &str = "grace@abc.example";
const ALAN: &str = "alan@abc.example";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_the_root_reaches_every_subsidiary() {
    let example = Example::start("holding", &[("USHER_INVITATION_LIFE", "5d")]).await;
    let shipping = example.id("organisations.shipping");
    let third_tier = json!({ "display_name": "Too deep", "parent_id": shipping });
    let refused = example.owner().await.post("/api/organisations", &third_tier).await;
    assert_eq!(refused.reason(), "DEPTH_EXCEEDED");

    let grace = example.client(GRACE).await;
    let team = root_users_act_everywhere(&example, &grace).await;
    let assets = grace.with_token(team.team_token());
    let invitation = creating_an_invitation(&grace, shipping).await;
    the_invitee_accepts(&example, &assets, &invitation).await;
    other_users_stay_in_their_subsidiary(&example).await;
}

/// Existing clients rely on exactly this endpoint, payload and response. It names no application.
async fn creating_an_invitation(inviter: &Client, organisation: &str) -> String {
    let answer = inviter
        .post(
            &format!("/api/organisation-invitations?organisation_id={organisation}"),
            &json!({
                "organisation_id": organisation,
                "email": "invitee@example.com",
                "role": "user"
            }),
        )
        .await
        .expect(201);
    let members: Vec<_> = answer.as_object().expect("an object").keys().cloned().collect();
    let mut documented = [
        "id",
        "organisation_id",
        "email",
        "role",
        "status",
        "created_at",
        "updated_at",
        "deleted_at",
    ];
    documented.sort_unstable();
    assert_eq!(members, documented, "{answer}");
    let id = answer["id"].as_str().expect("an id");
    assert_eq!(id.len(), 36);
    let moment = answer["created_at"].as_str().expect("a moment");
    assert!(moment.len() == "2024-05-28T16:12:10.831Z".len() && moment.ends_with('Z'), "{moment}");
    let expected = json!({
        "id": id,
        "organisation_id": organisation,
        "email": "invitee@example.com",
        "role": "user",
        "status": "pending",
        "created_at": moment,
        "updated_at": moment,
        "deleted_at": null
    });
    assert_eq!(answer, expected);
    id.to_owned()
}

/// The invitee "is informed of their designated role", and accepts by the link or, with an account, by `PATCH`.
async fn the_invitee_accepts(example: &Example, inviter: &Client, invitation: &str) {
    let email = "invitee@example.com";
    example.email(email, ", at ABC Shipping.").await;
    let mut window = example.open(&example.link(email, 1).await).await;
    assert_eq!(inviter.state_of(invitation).await, "pending", "opening consumes nothing");
    assert_eq!(example.emails(email).await.len(), 1);
    window.sees("The link works for 5 days");
    window.enrol("Accept and join").await;
    assert_eq!(inviter.state_of(invitation).await, "accepted");
    let invitee = example.client(email).await;
    let own = invitee.get("/api/organisations").await.expect(200);
    assert_eq!(column(&own["organisations"], "display_name"), ["ABC Shipping"]);

    // The user "inherits permissions according to their role".
    let companies = window.claims()["organisations"].take();
    assert_eq!(column(&companies, "display_name"), ["ABC Shipping"]);
    assert_eq!(companies[0]["permissions"], json!(["assets.read", "assets.write"]));
    for (organisation, permission, is_allowed) in [
        ("organisations.shipping", "members.read", true),
        ("organisations.shipping", "members.remove", false),
        ("organisations.holding", "organisations.read", false),
        ("organisations.retail", "organisations.read", false),
    ] {
        let check =
            json!({ "organisation_id": example.id(organisation), "permission": permission });
        let answer = invitee.post("/api/permission-checks", &json!({ "checks": [check] })).await;
        assert_eq!(answer.expect(200)["allowed"], json!([is_allowed]), "{check}");
    }

    // The same request works with the token of the application, which then invites for itself.
    let id = creating_an_invitation(inviter, example.id("organisations.retail")).await;
    example.email(email, ", at ABC Retail.").await;
    let answer = invitee.set_state(&id, "accepted").await.expect(200);
    assert_eq!([&answer["id"], &answer["status"]], [id.as_str(), "accepted"]);
    window.open("/example").await;
    let companies = window.claims()["organisations"].take();
    assert_eq!(column(&companies, "display_name"), ["ABC Retail", "ABC Shipping"]);
}

/// Root users "can access and perform actions on all sub-organisations", see their users, and invite to any.
///
/// Returns Grace's Team page.
async fn root_users_act_everywhere(example: &Example, grace: &Client) -> Window {
    let holding = example.id("organisations.holding");
    example.owner().await.create_organisation("ABC Energy", Some(holding)).await;
    let mut window = example.open_as(GRACE, "/example").await;
    let companies = window.claims()["organisations"].take();
    let all = ["ABC Energy", "ABC Holdings", "ABC Retail", "ABC Shipping"];
    assert_eq!(column(&companies, "display_name"), all);
    for company in companies.as_array().unwrap() {
        assert_eq!(company["permissions"], json!(["assets.read", "assets.write"]));
    }

    grace.invite(holding, "director@example.com", "user").await;
    let everybody = format!("/api/organisations/{holding}/members?recursive=true");
    let everybody = grace.get(&everybody).await.expect(200);
    let emails = column(&everybody["members"], "email");
    assert!(emails.contains(&GRACE) && emails.contains(&ALAN), "{emails:?}");
    window.open_team(Some("ABC Holdings")).await;
    window.follow("ABC Shipping").await;
    window.sees("Alan Turing");
    window.submit("Invite", &[("email", SOPHIE)]).await;
    let claims = example.join(SOPHIE).await.claims();
    assert_eq!(column(&claims["organisations"], "display_name"), ["ABC Shipping"]);
    window
}

/// Other users "cannot access or interact with resources belonging to the root organisation or other
/// sub-organisations."
async fn other_users_stay_in_their_subsidiary(example: &Example) {
    let mut window = example.open_as(ALAN, "/example").await;
    assert_eq!(column(&window.claims()["organisations"], "display_name"), ["ABC Shipping"]);
    window.open_team(None).await;
    window.submit("Invite", &[("email", "b1@example.com")]).await;
    window.sees("b1@example.com");
    window.sees(SOPHIE);
    for hidden in [GRACE, "ABC Holdings", "ABC Retail"] {
        window.does_not_see(hidden);
    }

    let alan = example.client(ALAN).await;
    let nowhere = "01890a5d-ac96-774b-bcce-b302099a8057";
    for organisation in [example.id("organisations.holding"), example.id("organisations.retail")] {
        for path in [
            "/api/organisations/{id}",
            "/api/organisations/{id}/members",
            "/api/organisation-invitations?organisation_id={id}",
            "/api/organisations?parent_id={id}",
        ] {
            let hidden = alan.get(&path.replace("{id}", organisation)).await;
            let missing = alan.get(&path.replace("{id}", nowhere)).await;
            assert_eq!(hidden.status, 404, "{path}");
            assert_eq!(
                without_request_details(hidden.body),
                without_request_details(missing.body),
                "{path}"
            );
        }
        let invited = alan.try_invite(organisation, "b2@example.com", "user").await;
        assert_eq!(invited.status, 404);
    }
}

/// Removes the members of a problem that differ from request to request.
fn without_request_details(mut problem: Value) -> Value {
    let members = problem.as_object_mut().expect("a problem");
    members.remove("instance");
    members.remove("trace_id");
    problem
}

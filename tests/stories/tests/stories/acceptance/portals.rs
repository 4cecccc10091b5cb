//! A service manages its staff, its portal's users and its subscribers' users.

use kernel::Clock;
use serde_json::json;
use stories::{Client, free_address};
use testkit::{Issuer, Signature};

use super::{
    example::{Example, INVITATIONS, PASSWORD, SOPHIE, column, link_in},
    window::Window,
};
use crate::docs::{code_blocks, read};

const GRACE: &str = "grace@acme.example";
const PHONE: &str = "+447400123456";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn each_audience_reaches_its_application() {
    let example = Example::start("portals", &[]).await;
    let mut grace = example.open_as(GRACE, "/example?client_id=admin").await;
    grace.sees("Acme Admin");
    let partner = a_password_user_joins_the_portal(&example, &mut grace).await;
    a_lost_phone_is_reset(&example, &mut grace, &partner).await;
    let service = example.service_account("subscriptions").await;
    a_subscriber_is_verified_without_an_account(&example, &service).await;
    an_anonymous_person_registers(&example, &service).await;
    let subscriber = a_subscriber_registers(&example, &service).await;
    subscribers_and_the_service_manage_users(&example, &subscriber).await;
    staff_sign_in_with_sso(example).await;
}

/// The link will "bring the user through 2FA", let them set the password, and "bring the user into the service".
///
/// Returns the user's ID.
async fn a_password_user_joins_the_portal(example: &Example, grace: &mut Window) -> String {
    let portal = example.id("organisations.partners");
    let application = example.id("applications.partners");
    grace.open(&format!("/organisations/{portal}/applications/{application}")).await;
    grace.follow("Invite somebody").await;
    grace.submit("Invite", &[("email", SOPHIE)]).await;
    grace.sees("Enter a phone number");
    grace.submit("Invite", &[("phone", PHONE)]).await;

    // The administrator can reissue the link "from the Users List".
    let replaced = example.link(SOPHIE, 1).await;
    grace.submit("Resend: sophie", &[]).await;
    let link = example.link(SOPHIE, 2).await;
    assert_eq!(example.open(&replaced).await.status, 404);

    let mut sophie = example.open(&link).await;
    sophie.sees("The link works for 2 days");
    sophie.submit("Continue", &[]).await;
    let code = example.code(&format!("{PHONE}@phone.localhost")).await;
    sophie.submit("Continue", &[("code", &code)]).await;
    sophie.enrol("Accept and join").await;
    sophie.sees("Sophie Germain User at Partner Portal");

    // "Hitting a toggle applies the role immediately. No need to save."
    grace.follow("People").await;
    grace.submit("Reviewer: ", &[]).await;
    sophie.open("/example?client_id=admin").await;
    assert_eq!(sophie.status, 403);
    sophie.open("/example?client_id=partners").await;
    sophie.sees("Reviewer User at Partner Portal");

    // "Once the user has confirmed their password, the same link will bring them to the login page."
    let mut later = example.open(&link).await;
    later.sees("help@acme.example");
    later.follow("Go to the application").await;
    later.sees("Sign in to continue to Partners");
    sophie.user_id()
}

/// "Edit an existing user", whose codes go to a phone that she has lost.
async fn a_lost_phone_is_reset(example: &Example, grace: &mut Window, user: &str) {
    let sophie = example.open_as(SOPHIE, "/example?client_id=partners").await;
    sophie.sees("Enter a code");
    sophie.sees("help@acme.example");
    let portal = example.id("organisations.partners");
    grace.open(&format!("/organisations/{portal}/members/{user}")).await;
    grace.submit("Send the request", &[]).await;
    grace.sees("The reset is requested");
    let path = format!("/api/users/{user}/factor-reset");
    let reset = example.owner().await.post(&path, &json!({})).await.expect(200);
    assert!(reset["due_at"].is_string(), "Grace was the first of the two: {reset}");
}

/// "This will enable 'new' subscribers to validate via 2fa before their registration submission."
async fn a_subscriber_is_verified_without_an_account(example: &Example, service: &Client) {
    let email = "office@example.com";
    let request = json!({ "email": email, "application_id": example.id("applications.public") });
    service.post("/api/verification-codes", &request).await.expect(200);
    example.email(email, "Acme Public").await;
    let sent = example.code(email).await;
    let right = sent.as_str();
    let wrong = if right == "000000" { "000001" } else { "000000" };
    for (code, status) in [(wrong, 400), (right, 204), (right, 400)] {
        let answer = json!({ "email": email, "code": code });
        service.post("/api/verification-codes/check", &answer).await.expect(status);
    }
    example.anonymous.try_sign_in(email, PASSWORD).await.expect(401);
}

/// "The email will contain a secure link …, but no password. The link will contain a redirect url."
async fn an_anonymous_person_registers(example: &Example, service: &Client) {
    let email = "visitor@example.com";
    let request = json!({ "email": email, "application_id": example.id("applications.public") });
    let created = service.post("/api/registrations", &request).await.expect(201);
    let id = created["id"].as_str().unwrap();
    let path = format!("/api/registrations/{id}");
    let mut visitor = example.open(&example.link(email, 1).await).await;
    visitor.sees("You are registering with Schools to use Acme Public");
    assert!(service.get(&path).await.expect(200)["confirmed_at"].is_null());
    visitor.submit("Confirm and continue", &[]).await;
    let back = example.anonymous.url(&format!("/example/callback?registration={id}"));
    assert_eq!(visitor.location, back);
    visitor.sees(&format!("You come from the registration {id}"));
    assert!(service.get(&path).await.expect(200)["confirmed_at"].is_string());
}

/// Subscribers "register via public service", which creates their organisation. Returns its ID.
async fn a_subscriber_registers(example: &Example, service: &Client) -> String {
    let mut head = example.open("/example").await;
    head.submit("Create an account", &[]).await;
    head.submit("Send me the link", &[("email", "head@example.com")]).await;
    head.open(&example.link("head@example.com", 1).await).await;
    head.enrol("Create my account").await;
    // So far, she is one of those who "do not have any domain service roles, just authenticated users".
    assert_eq!(head.claims()["roles"], json!([]));

    let schools = example.id("organisations.schools");
    let school = service.create_organisation("Oakwood School", Some(schools)).await;
    let user = head.user_id();
    let member = json!({ "user_id": user, "roles": ["head"] });
    service.post(&format!("/api/organisations/{school}/members"), &member).await.expect(201);
    let application = example.id("applications.public");
    let access = format!("/api/organisations/{school}/applications/{application}/access/{user}");
    service.put(&access, &json!({ "roles": ["user"] })).await.expect(200);
    head.open("/example").await;
    head.sees("User at Oakwood School");
    school
}

/// "Organisations can administer other users", and the service's administrator can add and dissociate them.
async fn subscribers_and_the_service_manage_users(example: &Example, oakwood: &str) {
    let email = "teacher@example.com";
    let mut alan = example.open_as("alan@hillside.example", "/example").await;
    alan.open_team(None).await;
    alan.does_not_see("Oakwood");
    alan.submit("Invite", &[("email", email)]).await;
    let mut teacher = example.join(email).await;
    teacher.sees("User at Hillside School");

    // "Search for a specific subscriber by tenant display name."
    let grace = example.client(GRACE).await;
    let schools = example.id("organisations.schools");
    let found = grace.get(&format!("/api/organisations?parent_id={schools}&query=oak")).await;
    assert_eq!(column(&found.expect(200)["organisations"], "id"), [oakwood]);

    // "If the user exists – the admin can associate the existing user to the service."
    let invitation = json!({
        "organisation_id": oakwood,
        "email": email,
        "role": "admin",
        "application_id": example.id("applications.public"),
    });
    grace.post(INVITATIONS, &invitation).await.expect(201);
    teacher.open(link_in(&example.email(email, "already have an account").await)).await;
    teacher.submit("Accept", &[]).await;
    teacher.sees("User at Oakwood School");

    let hillside = example.id("organisations.hillside");
    let member = format!("/api/organisations/{hillside}/members/{}", teacher.user_id());
    grace.delete(&member).await.expect(204);
    teacher.open("/example").await;
    assert_eq!(column(&teacher.claims()["organisations"], "id"), [oakwood]);
}

/// Internal users "can be authenticated using an existing Identity AD client", which the manual adds to the file.
async fn staff_sign_in_with_sso(example: Example) {
    let issuer = Issuer::start(Issuer::ENTRA, Clock::System).await;
    let blocks = code_blocks(&read("docs/admin/portals.md"));
    let (_, tables) = blocks.iter().find(|(language, _)| language == "toml").expect("a TOML block");
    let ldap_url = format!("ldaps://{}", free_address());
    let variables = [
        ("LDAP_URL", ldap_url.as_str()),
        ("LDAP_PASSWORD", PASSWORD),
        ("SSO_ISSUER", issuer.url.as_str()),
        ("SSO_CLIENT_ID", Issuer::CLIENT_ID),
        ("SSO_SECRET", Issuer::CLIENT_SECRET),
    ];
    let example = example.extend(tables, &variables).await;
    let grace = example.client(GRACE).await;
    let acme = example.id("organisations.acme");
    let directory = format!("/api/directories/{}", example.id("directories.staff"));
    let directory = example.owner().await.get(&directory).await.expect(200);
    let searching = [acme, example.id("organisations.partners")];
    assert_eq!(directory["search_organisation_ids"], json!(searching));
    let refused = grace.try_invite(acme, "outsider@example.com", "user").await;
    assert_eq!(refused.reason(), "PASSWORD_ACCOUNTS_REFUSED");
    grace.invite(example.id("organisations.hillside"), "outsider@example.com", "user").await;

    let email = "joan@staff.acme.example";
    let invitation = json!({
        "organisation_id": acme,
        "email": email,
        "application_id": example.id("applications.admin"),
    });
    grace.post(INVITATIONS, &invitation).await.expect(201);
    let claims = json!({ "oid": "joan", "email": email, "xms_edov": true, "name": "Joan Clarke" });
    issuer.answer_with(claims, Signature::Genuine);
    let mut joan = example.open(&example.link(email, 1).await).await;
    joan.submit("Sign in with Acme staff", &[]).await;
    joan.sees("User at Acme");
}

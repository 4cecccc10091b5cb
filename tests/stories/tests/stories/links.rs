//! The links in mails work, and people reach their goal with them.

use std::collections::BTreeSet;

use api::{
    identity::v1::{ReplaceEmailRequest, challenge_service_client::ChallengeServiceClient},
    notification::v1::{
        Delivery, DeliveryState, ListDeliveriesRequest, ListTemplatesRequest,
        delivery_service_client::DeliveryServiceClient,
        template_service_client::TemplateServiceClient,
    },
};
use kernel::Duration;
use serde_json::json;
use service::RawSettings;
use stories::{Client, PASSWORD, Platform, stopped_clock};
use testkit::{SmtpSink, eventually, with_token};

/// The templates without a link, and those whose links other tests open.
const WITHOUT_LINKS: [&str; 16] = [
    "work-address",
    "phone-requested",
    "name-proposed",
    "directory-joined",
    "code-lockout",
    "sign-in-code",
    "factors-changed",
    "factor-reset",
    "factor-reset-requested",
    "invitation-expired",
    "registration-expired",
    "verification-code",
    "anonymous-registration",
    "account-creation",
    "account-exists",
    "address-disputed",
];

/// A platform, and the people who read its mails.
struct Scene {
    platform: Platform,
    /// A browser that has not signed in.
    visitor: Client,
    /// The Message-IDs of the mails whose links were opened.
    opened: BTreeSet<String>,
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn every_link_in_a_mail_works() {
    let mut scene = Scene::start().await;
    let root = an_inviter_hears_that_nobody_can_approve(&mut scene).await;
    approvers_hear_of_a_request_until_it_is_decided(&mut scene, &root).await;
    a_member_is_invited_and_added_elsewhere(&mut scene).await;
    a_member_moves_and_forgets_the_password(&mut scene).await;
    the_platform_owner_replaces_an_address(&mut scene).await;
    a_reviewer_hears_of_a_review_until_it_is_due(&mut scene).await;

    let opened: BTreeSet<_> = scene
        .deliveries()
        .await
        .into_iter()
        .filter(|it| scene.opened.contains(it.message_id.trim_matches(['<', '>'])))
        .map(|delivery| delivery.template)
        .collect();
    let owner = scene.platform.owner().await;
    let request = ListTemplatesRequest { organisation_id: root, ..Default::default() };
    let mut templates = TemplateServiceClient::new(scene.platform.notification());
    let templates = templates.list_templates(with_token(owner.token(), request)).await;
    let templates = templates.expect("the templates").into_inner().templates.into_iter();
    let with_links: BTreeSet<_> = templates
        .map(|template| template.template)
        .filter(|template| !WITHOUT_LINKS.contains(&template.as_str()))
        .collect();
    assert_eq!(opened, with_links, "this test opens the links of every template");
}

/// An organisation requires approval for every new member, but nobody there can approve. Returns its id.
///
/// The inviting owner hears of that at once and invites an approver. The approver decides on the page that
/// the mail links to.
async fn an_inviter_hears_that_nobody_can_approve(scene: &mut Scene) -> String {
    let owner = scene.platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    let policy = json!({ "invitation_policy": { "approval_required": true } });
    owner.patch(&format!("/api/organisations/{root}"), &policy).await.expect(200);

    owner.invite(&root, "ada@example.com", "user").await;
    scene.open_links("ada@example.com", 1).await;
    owner.invite(&owner.create_organisation("Club", None).await, "emmy@example.com", "user").await;
    scene.open_links("emmy@example.com", 1).await;
    scene.visitor.post("/api/forgotten-password", &json!({ "email": "emmy@example.com" })).await;
    scene.open_links("emmy@example.com", 2).await;
    scene.pass(Duration::hours(25)).await;
    // The reminder also has a link to unsubscribe from reminders.
    let reminder = scene.open_links("ada@example.com", 2).await;
    let invitation = reminder.iter().find(|link| link.contains("/invitations/")).expect("a link");
    let (status, page) = scene.visitor.enrol(invitation, "Ada Lovelace", PASSWORD).await;
    assert_eq!(status, 200, "{page}");
    assert!(page.contains("nobody at the organisation can give it yet"), "{page}");

    let mail = scene.platform.nth_mail_to("owner@example.com", 1).await;
    assert!(mail.contains("Ada Lovelace has accepted your invitation"), "{mail}");
    let request = scene.open_links("owner@example.com", 1).await.remove(0);
    scene.open_links("ada@example.com", 3).await;

    // The first approver needs no approval.
    let owner = scene.platform.owner().await;
    let boss = scene.platform.member(&owner, &root, "boss@example.com", "approver").await;
    assert!(scene.platform.allows(&boss, &root, "requests.decide").await);
    let cookie = scene.visitor.sign_in_at_the_page("boss@example.com", PASSWORD).await;
    // This browser is new to them.
    scene.open_links("boss@example.com", 2).await;
    let page = scene.visitor.open_with_cookie(path(&request), &cookie).await;
    assert!(page.contains("Ada Lovelace wants to join"), "{page}");
    let form = [("decision", "approve"), ("reason", "")];
    let decided = scene.visitor.submit_with_cookie(&request, &form, &cookie).await;
    assert_eq!(decided.status, 303, "{}", decided.page);
    scene.open_links("ada@example.com", 4).await;
    let ada = scene.visitor.sign_in("ada@example.com", PASSWORD).await;
    assert!(scene.platform.allows(&ada, &root, "organisations.read").await);
    root
}

/// Ada asks for another role. Two people can decide: both are asked and reminded, and when the owner has
/// decided, the other one hears of it.
async fn approvers_hear_of_a_request_until_it_is_decided(scene: &mut Scene, root: &str) {
    let ada = scene.visitor.sign_in("ada@example.com", PASSWORD).await;
    let request = json!({ "organisation_id": root, "role": "approver" });
    let request = ada.post("/api/access-requests", &request).await.expect(201);
    for (email, count) in
        [("ada@example.com", 5), ("boss@example.com", 3), ("owner@example.com", 2)]
    {
        scene.open_links(email, count).await;
    }
    scene.pass(Duration::days(4)).await;
    for (email, count) in [("boss@example.com", 4), ("owner@example.com", 3)] {
        scene.open_links(email, count).await;
    }
    let path = format!("/api/access-requests/{}", request["id"].as_str().expect("an id"));
    let owner = scene.platform.owner().await;
    owner.patch(&path, &json!({ "status": "approved" })).await.expect(200);
    scene.open_links("boss@example.com", 5).await;
    scene.open_links("ada@example.com", 6).await;
}

/// Ada has an account when another organisation invites her. An organisation under the same root can add her
/// without an invitation, and she hears of it by mail.
async fn a_member_is_invited_and_added_elsewhere(scene: &mut Scene) {
    let owner = scene.platform.owner().await;
    let root = owner.create_organisation("Schools", None).await;
    let [school, office] = [
        owner.create_organisation("School", Some(&root)).await,
        owner.create_organisation("Office", Some(&root)).await,
    ];
    let invitation = owner.invite(&school, "ada@example.com", "user").await;
    scene.open_links("ada@example.com", 7).await;
    let ada = scene.visitor.sign_in("ada@example.com", PASSWORD).await;
    ada.set_state(&invitation, "accepted").await.expect(200);

    let me = ada.get("/api/me").await.expect(200);
    let body = json!({ "user_id": me["id"], "roles": ["admin"] });
    owner.post(&format!("/api/organisations/{office}/members"), &body).await.expect(201);
    let mail = scene.platform.nth_mail_to("ada@example.com", 8).await;
    assert!(mail.contains("of Office. You have an account already"), "{mail}");
    scene.open_links("ada@example.com", 8).await;
}

/// Mails about an account.
async fn a_member_moves_and_forgets_the_password(scene: &mut Scene) {
    let cookie = scene.visitor.sign_in_at_the_page("ada@example.com", PASSWORD).await;
    // Ada has never signed in with this browser.
    scene.open_links("ada@example.com", 9).await;
    let ada = scene.visitor.sign_in("ada@example.com", PASSWORD).await;
    let body = json!({ "email": "ada@new.example", "password": PASSWORD });
    ada.post("/api/me/email", &body).await;
    let confirming = scene.open_links("ada@new.example", 1).await.remove(0);
    let confirmed = scene.visitor.submit_with_cookie(&confirming, &[], &cookie).await;
    assert_eq!(confirmed.status, 200, "{}", confirmed.page);
    let undoing = scene.open_links("ada@example.com", 10).await.remove(0);
    scene.visitor.post("/api/forgotten-password", &json!({ "email": "ada@new.example" })).await;
    scene.open_links("ada@new.example", 2).await;
    let body = json!({ "current_password": PASSWORD, "new_password": "an old grey mare 7" });
    ada.post("/api/me/password", &body).await;
    scene.open_links("ada@new.example", 3).await;
    let (status, page) = scene.visitor.submit(&undoing, &[]).await;
    assert_eq!(status, 200, "{page}");
    scene.open_links("ada@new.example", 4).await;
}

/// The old address can object.
async fn the_platform_owner_replaces_an_address(scene: &mut Scene) {
    let boss = scene.visitor.sign_in("boss@example.com", PASSWORD).await.get("/api/me").await;
    let request = ReplaceEmailRequest {
        user_id: boss.body["id"].as_str().expect("an id").to_owned(),
        email: "boss@new.example".to_owned(),
        password: PASSWORD.to_owned(),
    };
    let owner = scene.platform.owner().await;
    let mut challenges = ChallengeServiceClient::new(scene.platform.identity());
    challenges.replace_email(with_token(owner.token(), request)).await.expect("a replacement");
    let objection = scene.open_links("boss@example.com", 6).await.remove(0);
    let (status, page) = scene.visitor.submit(&objection, &[]).await;
    assert_eq!(status, 200, "{page}");
}

/// Grace starts an access review, and decides nothing.
async fn a_reviewer_hears_of_a_review_until_it_is_due(scene: &mut Scene) {
    let email = "grace@example.com";
    let owner = scene.platform.owner().await;
    let root = owner.create_organisation("Choir", None).await;
    scene.platform.member(&owner, &root, "tom@example.com", "user").await;
    scene.platform.member(&owner, &root, email, "admin").await.start_review(&root).await;
    let asked = scene.open_links(email, 2).await.remove(0);
    scene.pass(Duration::days(11)).await;
    assert_eq!(scene.open_links(email, 3).await[0], asked);
    scene.pass(Duration::days(4)).await;
    let ended = scene.open_links(email, 4).await.remove(0);
    let cookie = scene.visitor.sign_in_at_the_page(email, PASSWORD).await;
    for (link, text) in [(asked, "tom@example.com"), (ended, "Close review")] {
        let page = scene.visitor.open_with_cookie(path(&link), &cookie).await;
        assert!(page.contains(text), "{page}");
    }
}

impl Scene {
    async fn start() -> Self {
        let sink = SmtpSink::start().await;
        let mut raw = RawSettings::default();
        raw.set("smtp_url", format!("smtp://{}", sink.address()));
        let mut platform = Platform::embedded(raw, Some(stopped_clock())).await;
        platform.sink = Some(sink);
        Self { visitor: platform.anonymous(), platform, opened: BTreeSet::new() }
    }

    /// Waits for mail number `count` to an address, and opens each of its links, first as a mail scanner
    /// does. Returns the links.
    async fn open_links(&mut self, email: &str, count: usize) -> Vec<String> {
        let text = self.platform.nth_mail_to(email, count).await;
        let words = text.split_whitespace().filter(|word| word.starts_with("http"));
        let links: Vec<_> = words.map(str::to_owned).collect();
        assert!(!links.is_empty(), "{text}");
        for link in &links {
            self.visitor.scan(link).await;
            let (status, page) = self.visitor.open(link).await;
            assert_eq!(status, 200, "{link}: {page}");
        }
        let mail = &self.platform.sink.as_ref().expect("a mail server").mails_to(email)[count - 1];
        self.opened.insert(mail.header("Message-ID").expect("a Message-ID"));
        links
    }

    /// Moves the clock when each mail is recorded. Otherwise it would count as lost and be sent again.
    async fn pass(&self, time: Duration) {
        eventually("each mail is recorded", async || {
            let deliveries = self.deliveries().await;
            deliveries.iter().all(|it| it.state() == DeliveryState::Sent).then_some(())
        })
        .await;
        self.platform.clock.as_ref().expect("a clock").advance(time);
    }

    /// Returns all mails as the platform's operator sees them.
    async fn deliveries(&self) -> Vec<Delivery> {
        let owner = self.platform.owner().await;
        let mut client = DeliveryServiceClient::new(self.platform.notification());
        let request = ListDeliveriesRequest { page_size: 100, ..Default::default() };
        let answer = client.list_deliveries(with_token(owner.token(), request)).await;
        answer.expect("the deliveries").into_inner().deliveries
    }
}

fn path(link: &str) -> &str {
    let behind = link.split("://").nth(1).expect("an address");
    &link[link.len() - behind.len() + behind.find('/').expect("a path")..]
}

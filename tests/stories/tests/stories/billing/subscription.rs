//! A customer books Reports, stops paying, tries every way back in, and pays.

use aws_lc_rs::hmac;
use base64::{Engine as _, engine::general_purpose::STANDARD};
use stories::Answer;
use usher_client::organisation::v1::WatchChangesRequest;

use super::*;

const SUSPENDED: &str = "ORGANISATION_SUSPENDED";
const OWNER: &str = "owner@globex.example";
const INVITEE: &str = "invitee@globex.example";

/// `neighbour` books nothing, and always pays.
pub(super) async fn story(scene: &Scene, customer: &Customer, neighbour: &Customer) {
    // Boxed, because the futures are large.
    let mut subscription = Box::pin(Subscription::book(scene, customer, neighbour)).await;
    Box::pin(subscription.stop_paying()).await;
    Box::pin(subscription.try_every_way_back()).await;
    subscription.rotate_secret().await;
    subscription.expect_shut_out().await;
    scene.sign_in(neighbour.owner.cookie.clone(), &neighbour.id).await;
    Box::pin(subscription.pay()).await;
    Box::pin(subscription.cancel_and_book_again()).await;
}

struct Subscription<'a> {
    scene: &'a Scene,
    customer: &'a Customer,
    /// The REST path of the customer's root.
    root: String,
    /// The ID of its sub-organisation.
    depot: String,
    credential_id: String,
    secret: String,
}

impl<'a> Subscription<'a> {
    async fn book(scene: &'a Scene, customer: &'a Customer, neighbour: &Customer) -> Self {
        let Customer { id, console, .. } = customer;
        let root = format!("/api/organisations/{id}");
        let booking = console.put(&format!("{root}/bookings/{REPORTS_ID}"), &json!({})).await;
        assert_eq!(booking.reason(), "PERMISSION_MISSING");
        assert!(!customer.sees_reports().await);

        scene.announce("plan.upgraded", customer).await;
        assert!(customer.sees_reports().await);
        assert_eq!(console.get(&root).await.expect(200)["attributes"]["platform.plan"], "gold");
        assert!(!neighbour.sees_reports().await);
        assert_eq!(neighbour.create_credential().await.reason(), "APPLICATION_NOT_FOUND");

        let created = customer.create_credential().await.expect(201);
        neighbour.console.create_organisation("Warehouse", Some(&neighbour.id)).await;
        let subscription = Self {
            scene,
            customer,
            root,
            depot: console.create_organisation("Depot", Some(id)).await,
            credential_id: text(&created["api_credential"]["id"]),
            secret: text(&created["secret"]),
        };
        subscription.expect_report().await;
        for audience in ["usher", CLIENT_ID] {
            expect_error(&subscription.request_token(audience).await, "invalid_target");
        }
        subscription
    }

    async fn stop_paying(&self) {
        let Self { scene, customer, root, .. } = self;
        let invitation = json!({ "organisation_id": customer.id, "email": INVITEE, "application_id": CLIENT_ID });
        customer.console.post("/api/organisation-invitations", &invitation).await.expect(201);
        scene.platform.link_mailed_to(INVITEE).await;

        // A service that streams the feed hears of it too, also below the root.
        let usher = scene.usher();
        let request =
            WatchChangesRequest { organisation_id: self.depot.clone(), ..Default::default() };
        let mut feed = usher.changes(request);
        feed.try_next().await.unwrap();
        scene.announce("invoice.overdue", customer).await;
        let change = async { while feed.try_next().await.unwrap().unwrap().changes.is_empty() {} };
        timeout(Duration::from_secs(90), change).await.expect("a change of the depot");

        self.expect_shut_out().await;
        expect_error(&scene.refresh(&customer.owner).await, "invalid_grant");

        let console = scene.platform.anonymous().sign_in(OWNER, PASSWORD).await;
        console.get(&format!("{root}/members")).await.expect(200);
        let page = format!("/organisations/{}", customer.id);
        for (person, is_told) in [(&customer.owner, true), (&customer.colleague, false)] {
            let page = console.open_with_cookie(&page, &person.cookie).await;
            assert_eq!(page.contains("Your invoice is overdue."), is_told, "{page}");
        }
    }

    async fn try_every_way_back(&self) {
        let Self { scene, customer, root, depot, .. } = self;
        let Customer { id, console, .. } = customer;
        console.post(&format!("{root}/resume"), &json!({})).await.expect(403);
        console.patch(root, &json!({ "suspended": false })).await.expect(400);
        assert_eq!(console.patch(root, &json!({ "archived": false })).await.reason(), SUSPENDED);
        assert_eq!(customer.create_credential().await.reason(), SUSPENDED);
        assert_eq!(
            console.try_invite(depot, "alias@globex.example", "user").await.reason(),
            SUSPENDED
        );

        let colleague = text(&claims_of(&customer.colleague.tokens.access)["sub"]);
        let access = format!("{root}/applications/{REPORTS_ID}/access/{colleague}");
        assert_eq!(console.put(&access, &json!({ "roles": ["reader"] })).await.reason(), SUSPENDED);
        for (path, body) in [
            ("/api/organisations".to_owned(), json!({ "display_name": "New", "parent_id": id })),
            (format!("/api/organisations/{depot}/members"), json!({ "user_id": colleague })),
            (
                format!("{root}/applications"),
                json!({ "display_name": "Own", "open": true, "redirect_urls": ["https://globex.example/"] }),
            ),
        ] {
            assert_eq!(console.post(&path, &body).await.reason(), SUSPENDED, "{path}");
        }

        let link = scene.platform.link_mailed_to(INVITEE).await;
        let enrolled = scene.platform.anonymous().submit_form(&link, "Ada Lovelace").await;
        assert_eq!(enrolled.cookie, None, "{enrolled:?}");

        // The owner has a second root, which works. The depot cannot move there.
        let staff = scene.platform.owner().await;
        let refuge = staff.create_organisation("Refuge", None).await;
        let invitation = staff.invite(&refuge, OWNER, "owner").await;
        console.set_state(&invitation, "accepted").await.expect(200);
        console.create_organisation("Annex", Some(&refuge)).await;
        let target = json!({ "new_parent_id": refuge, "etag": "0" });
        let moved = console.post(&format!("/api/organisations/{depot}/move"), &target).await;
        assert_eq!(moved.reason(), SUSPENDED);
    }

    /// A stolen secret can be replaced during a suspension.
    async fn rotate_secret(&mut self) {
        let path = format!("{}/api-credentials/{}/secret", self.root, self.credential_id);
        let rotated = self.customer.console.post(&path, &json!({})).await.expect(200);
        self.secret = text(&rotated["secret"]);
    }

    /// The people, the invitation and the credential all work again. The credential takes no seat.
    async fn pay(&self) {
        let Self { scene, customer, .. } = self;
        scene.announce("invoice.paid", customer).await;
        scene.join(INVITEE, &customer.id).await;
        for person in [&customer.owner, &customer.colleague] {
            let person = scene.sign_in(person.cookie.clone(), &customer.id).await;
            scene.expect_invoices(&person, json!([{ "customer": "globex", "seats": 3 }])).await;
        }
        self.expect_report().await;
    }

    async fn cancel_and_book_again(&self) {
        self.scene.announce("plan.downgraded", self.customer).await;
        assert!(!self.customer.sees_reports().await);
        expect_error(&self.request_token(REPORTS_ID).await, "invalid_target");
        self.scene.announce("plan.upgraded", self.customer).await;
        self.expect_report().await;
    }

    async fn expect_shut_out(&self) {
        expect_error(&self.request_token(REPORTS_ID).await, "unauthorized_client");
        for person in [&self.customer.owner, &self.customer.colleague] {
            assert_eq!(self.scene.authorise(&person.cookie).await.code(), None);
            self.scene.expect_invoices(person, json!([])).await;
        }
    }

    /// Calls the API with a new token. Only a webhook can have told the service of the depot.
    async fn expect_report(&self) {
        let token = text(&self.request_token(REPORTS_ID).await.json()["access_token"]);
        eventually("the report has only the depot", async || {
            let request = self.scene.http.get(self.scene.url("/reports")).bearer_auth(&token);
            (send(request).await.json() == json!(["Depot"])).then_some(())
        })
        .await;
    }

    async fn request_token(&self, audience: &str) -> Reply {
        let Scene { http, platform, .. } = self.scene;
        let form = [("grant_type", "client_credentials"), ("audience", audience)];
        let request = http.post(format!("{}/oauth2/token", platform.http)).form(&form);
        send(request.basic_auth(&self.credential_id, Some(&self.secret))).await
    }
}

impl Customer {
    async fn sees_reports(&self) -> bool {
        let listed =
            self.console.get(&format!("/api/organisations/{}/applications", self.id)).await;
        listed.expect(200).to_string().contains(REPORTS_ID)
    }

    async fn create_credential(&self) -> Answer {
        let body = json!({ "label": "Nightly", "application_id": REPORTS_ID, "roles": ["reader"] });
        self.console.post(&format!("/api/organisations/{}/api-credentials", self.id), &body).await
    }
}

impl Scene {
    /// Plays the payment provider, which delivers each event twice.
    async fn announce(&self, event: &str, customer: &Customer) {
        let id = Clock::System.new_id().to_string();
        let timestamp = Clock::System.now().timestamp();
        let body = json!({ "type": event, "customer_id": customer.id }).to_string();
        let key = STANDARD.decode(PAYMENTS_SECRET.trim_start_matches("whsec_")).unwrap();
        let key = hmac::Key::new(hmac::HMAC_SHA256, &key);
        let tag = hmac::sign(&key, format!("{id}.{timestamp}.{body}").as_bytes());
        for _ in 0..2 {
            let request = self.http.post(self.url("/payments")).body(body.clone());
            let request = request
                .header("webhook-id", &id)
                .header("webhook-timestamp", timestamp)
                .header("webhook-signature", format!("v1,{}", STANDARD.encode(tag)));
            assert_eq!(send(request).await.status, 200, "{event}");
        }
    }
}

#[track_caller]
fn expect_error(reply: &Reply, error: &str) {
    assert!(reply.status >= 400 && reply.body.contains(error), "{reply:?}");
}

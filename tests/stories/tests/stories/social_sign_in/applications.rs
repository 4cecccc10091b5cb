//! People without a password use a booked application. A passkey is a strong factor there, and a social provider is not.

use api::identity::v1::{Device, user_service_client::UserServiceClient};
use serde_json::json;
use stories::Platform;
use testkit::Authenticator;
use tonic_types::StatusExt as _;

use super::{MARIA, Provider};
use crate::{
    directories::Browser,
    lives::passwordless::create_passkey,
    openid::{
        many_apis::{ACCESS_TOKEN, register_at_platform},
        scene::{Application, Scene, claims_of, text},
    },
};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_linked_identity_obeys_bookings_and_sign_in_policies() {
    let trust = Trust::on(Platform::on_sqlite().await).await;
    let Trust { scene, booking, link, .. } = &trust;
    let google = Provider::add(scene, "google").await;
    google.answer_with(json!({ "sub": "maria", "email": MARIA }));
    let mut maria = Browser::of(scene);
    let form = format!("{link}/social");
    let button = [("provider", google.id.as_str())];

    scene.owner.delete(booking).await.expect(204);
    assert_eq!(maria.submit(&form, &button).await.status, 410);
    scene.owner.put(booking, &json!({})).await.expect(200);
    maria.submit(&form, &button).await;

    let session = &maria.cookies[trust.cookie_name()];
    trust.assert_reach(session, false).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_passkey_waits_for_the_booking_and_reaches_a_strict_college() {
    let trust = Trust::on(Platform::on_localhost().await).await;
    let Trust { scene, booking, invitation, link, .. } = &trust;
    let token = link.rsplit('/').next().and_then(|it| it.split('?').next()).expect("a token");
    let mut passkey = Authenticator::new(&scene.owner.url(""));
    let mut request = create_passkey(&scene.platform, token, &mut passkey).await;
    request.device = Some(Device { is_browser: true, ..Default::default() });
    let mut users = UserServiceClient::new(scene.platform.identity());

    scene.owner.delete(booking).await.expect(204);
    let refused = users.enrol_user(request.clone()).await.expect_err("no booking");
    assert_eq!(refused.get_details_error_info().expect("a reason").reason, "LINK_REVOKED");
    scene.owner.put(booking, &json!({})).await.expect(200);
    let enrolled = users.enrol_user(request).await.expect("an enrolment").into_inner();
    let tokens = enrolled.tokens.expect("tokens");
    let maria = scene.owner.with_token(&tokens.access_token);
    maria.set_state(invitation, "accepted").await.expect(200);

    trust.assert_reach(&tokens.refresh_token, true).await;
}

/// A trust that has booked the portal, and invited Maria as an administrator. The portal calls the shop, and the shop
/// calls the ledger.
struct Trust {
    scene: Scene,
    portal: Application,
    shop: Application,
    ledger: Application,
    /// A sub-organisation that requires a strong factor.
    college: String,
    /// The REST path of the portal's booking.
    booking: String,
    invitation: String,
    link: String,
}

impl Trust {
    async fn on(platform: Platform) -> Self {
        let scene = Scene::on(platform).await;
        let Scene { owner, trust, .. } = &scene;
        let ledger = register_at_platform(&scene, json!({})).await;
        let settings = json!({ "apis": [{ "application_id": ledger.id }] });
        let shop = register_at_platform(&scene, settings).await;
        let apis = json!([{ "application_id": shop.id }]);
        let settings = json!({ "limited": true, "scopes": ["api.manage"], "apis": apis });
        let portal = register_at_platform(&scene, settings).await;
        let booking = format!("/api/organisations/{trust}/bookings/{}", portal.id);
        owner.put(&booking, &json!({})).await.expect(200);
        let college = owner.create_organisation("College", Some(trust)).await;
        let policy = json!({ "sign_in_policy": { "sign_in_factor": "strong" } });
        owner.patch(&format!("/api/organisations/{college}"), &policy).await.expect(200);
        let offer = json!({
            "organisation_id": trust,
            "email": MARIA,
            "role": "admin",
            "application_id": portal.id,
            "application_roles": ["clerk"],
        });
        let invited = owner.post("/api/organisation-invitations", &offer).await.expect(201);
        let invitation = text(&invited["id"]);
        let link = scene.platform.link_mailed_to(MARIA).await;
        Self { scene, portal, shop, ledger, college, booking, invitation, link }
    }

    fn cookie_name(&self) -> &str {
        self.scene.cookie.split_once('=').expect("a cookie").0
    }

    /// Checks where Maria's session manages people, and where an exchanged token has her inherited role.
    async fn assert_reach(mut self, session: &str, reaches_college: bool) {
        self.scene.cookie = format!("{}={session}", self.cookie_name());
        let Self { scene, portal, shop, ledger, college, .. } = &self;
        let Scene { owner, trust, school, .. } = scene;
        let query = format!("scope=openid+api.manage&organisation={trust}");
        let tokens = scene.sign_in(portal, &query).await;
        let managing = owner.with_token(&tokens.access);
        managing.get(&format!("/api/organisations/{school}/members")).await.expect(200);
        let members = managing.get(&format!("/api/organisations/{college}/members")).await;
        members.expect(if reaches_college { 200 } else { 409 });

        let maria = text(&claims_of(&tokens.id)["sub"]);
        for api in [shop, ledger] {
            let access =
                format!("/api/organisations/{trust}/applications/{}/access/{maria}", api.id);
            owner.put(&access, &json!({ "roles": ["clerk"] })).await.expect(200);
        }
        let tokens = scene.sign_in(portal, &format!("scope=openid&resource={}", shop.id)).await;
        let exchange = [
            ("grant_type", kernel::TOKEN_EXCHANGE_GRANT),
            ("subject_token", tokens.access.as_str()),
            ("subject_token_type", ACCESS_TOKEN),
            ("resource", ledger.id.as_str()),
        ];
        let token = text(&scene.call(shop, "token", &exchange).await.json()["access_token"]);
        for claims in [claims_of(&token), scene.introspect(ledger, &token).await] {
            let entries = claims["organisations"].as_array().expect("entries");
            for (id, is_reached) in [(school, true), (college, reaches_college)] {
                assert_eq!(entries.iter().any(|it| it["id"] == *id), is_reached, "{claims}");
            }
        }
    }
}

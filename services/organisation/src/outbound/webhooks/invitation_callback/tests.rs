use std::sync::Arc;

use api::organisation::v1::{
    AcceptInvitationRequest, ListFailedCallbacksRequest, ResendFailedCallbacksRequest,
    RevokeInvitationRequest,
};
use aws_lc_rs::hmac;
use base64::{Engine as _, engine::general_purpose::STANDARD};
use db::outbox;
use kernel::{Duration, SealKey};
use sea_orm::{IntoActiveModel as _, entity::prelude::*, sea_query::Expr};
use service::HttpError;
use testkit::{HttpSink, TestInfra, eventually};

use super::*;
use crate::{
    domain::role::BuiltIn,
    outbound::webhooks::signed_delivery::sign,
    testing::{Account, TestService, application_row},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    an_erasure_drops_a_callback_that_still_fails,
    #[long_on_postgres]
    the_callback_of_an_acceptance_has_a_valid_signature,
    #[long_on_postgres]
    an_application_keeps_its_secret_when_the_secret_key_changes,
    #[long_on_postgres]
    an_expiry_causes_a_callback,
    #[long_on_postgres]
    only_an_acceptance_names_the_user,
    #[long_on_postgres]
    a_failed_callback_is_sent_again_with_the_same_id,
    retry_after_counts_up_to_the_longest_step,
    #[long_on_postgres]
    a_repeated_event_causes_one_callback,
    #[long_on_postgres]
    a_host_that_is_no_longer_registered_gets_no_callback,
    a_callback_can_be_resent_when_its_host_is_registered_again,
    a_failed_callback_is_not_resent_to_another_application,
    #[long_on_postgres]
    a_redirect_is_not_followed,
    #[long_on_postgres]
    no_callback_is_sent_again_after_status_410,
    #[long_on_postgres]
    no_callback_is_sent_to_a_private_address,
    #[long_on_postgres]
    an_usher_on_this_machine_calls_applications_on_this_machine,
);

/// A fixture with an application, and an invitation with a callback URL.
struct Scene {
    fixture: TestService,
    owner: Account,
    application: application::Model,
    invitation: String,
}

impl Scene {
    async fn set(test_infra: TestInfra, url: &str) -> Self {
        Self::with(test_infra, url, true).await
    }

    async fn with(mut test_infra: TestInfra, url: &str, private_networks: bool) -> Self {
        Arc::make_mut(&mut test_infra.infra.settings).callback_private_networks = private_networks;
        let fixture = TestService::set(test_infra).await;
        // Events need a consumer to leave the outbox.
        let _events = fixture.listen();
        let (owner, root) = fixture.root("ABC").await;
        let now = fixture.now();
        let id = fixture.service.clock.new_id();
        let application = application::Model {
            display_name: "Manage schools".to_owned(),
            subject_source: "auth0".to_owned(),
            redirect_urls: "https://schools.example.com/".to_owned(),
            callback_hosts: url.split('/').nth(2).unwrap().to_owned(),
            ..application_row(id, root.parse().unwrap(), BuiltIn::User.id(), now)
        };
        let database = fixture.service.database.write();
        let insert = application::Entity::insert(application.clone().into_active_model());
        insert.exec_without_returning(database).await.unwrap();
        let invitation = fixture.invite(&owner, &root, "ada@example.com").await;
        use invitation::Column;
        invitation::Entity::update_many()
            .col_expr(Column::ApplicationId, Expr::value(application.id))
            .col_expr(Column::CallbackUrl, Expr::value(url))
            .col_expr(Column::SourceId, Expr::value("pupil 7"))
            .filter(Column::Id.eq(invitation.parse::<Uuid>().unwrap()))
            .exec(database)
            .await
            .unwrap();
        Self { fixture, owner, application, invitation }
    }

    async fn revoke(&self) {
        let request = RevokeInvitationRequest { id: self.invitation.clone(), ..Default::default() };
        self.owner.invitations().revoke_invitation(request).await.unwrap();
    }

    /// Returns the error of the callback's dead letter.
    async fn dead_letter(&self) -> String {
        eventually("the dead letter", async || {
            self.fixture.test_infra.dead_letters.all().pop().map(|dead| dead.error)
        })
        .await
    }
}

async fn the_callback_of_an_acceptance_has_a_valid_signature(test_infra: TestInfra) {
    let (listener, url) = HttpSink::start(&[]).await;
    let scene = Scene::set(test_infra, &url).await;
    let ada = scene.fixture.person("ada@example.com");
    let request = AcceptInvitationRequest { id: scene.invitation.clone(), ..Default::default() };
    ada.invitations().accept_invitation(request).await.unwrap();
    let got = listener.first().await;
    assert!(got.head.starts_with("POST /hook?x=1 HTTP/1.1\r\n"), "{}", got.head);
    assert_eq!(format!("http://{}/hook?x=1", got.header("host")), url);
    assert_eq!(got.header("content-type"), "application/json");

    let body: serde_json::Value = serde_json::from_str(&got.body).unwrap();
    assert_eq!(body["type"], "invitation.accepted");
    assert_eq!(body["timestamp"], "2026-01-01T12:00:00Z");
    assert_eq!(body["data"]["id"], *scene.invitation);
    assert_eq!(body["data"]["organisation_id"], scene.application.organisation_id.to_string());
    assert_eq!(body["data"]["source_id"], "pupil 7");
    assert_eq!(body["data"]["status"], "accepted");
    assert_eq!(body["data"]["user_id"], ada.id.to_string());
    assert_eq!(body["data"]["subject"], ada.id.to_string(), "she has no former subject");

    // Applications verify the signature like this, with their secret.
    let key = scene.application.callback_key(&scene.fixture.service.callback_key);
    let (id, at) = (got.header("webhook-id"), got.header("webhook-timestamp"));
    assert_eq!(at, scene.fixture.now().timestamp().to_string());
    let signature = got.header("webhook-signature");
    let tag = STANDARD.decode(signature.strip_prefix("v1,").unwrap()).unwrap();
    let key = hmac::Key::new(hmac::HMAC_SHA256, &key);
    let verify = |body: &str| hmac::verify(&key, format!("{id}.{at}.{body}").as_bytes(), &tag);
    assert!(verify(&got.body).is_ok());
    assert!(verify(&got.body.replace("accepted", "declined")).is_err());
}

async fn an_application_keeps_its_secret_when_the_secret_key_changes(mut test_infra: TestInfra) {
    let (listener, url) = HttpSink::start(&[]).await;
    let earlier = "an earlier secret of more than 32 characters";
    Arc::make_mut(&mut test_infra.infra.settings).earlier_secret_keys = vec![earlier.into()];
    let scene = Scene::set(test_infra, &url).await;
    scene.revoke().await;
    let got = listener.first().await;
    let signed =
        format!("{}.{}.{}", got.header("webhook-id"), got.header("webhook-timestamp"), got.body);
    let earlier = SealKey::derive(earlier.as_bytes(), "callback");
    let expected = [&scene.fixture.service.callback_key, &earlier]
        .map(|key| sign(&scene.application.callback_key(key), &signed));
    assert_eq!(got.header("webhook-signature"), expected.join(" "));
}

async fn only_an_acceptance_names_the_user(test_infra: TestInfra) {
    let (listener, url) = HttpSink::start(&[]).await;
    let scene = Scene::set(test_infra, &url).await;
    scene.revoke().await;
    let body: serde_json::Value = serde_json::from_str(&listener.first().await.body).unwrap();
    assert_eq!(body["data"]["status"], "revoked");
    assert_eq!(body["data"].get("user_id"), None);
}

async fn an_expiry_causes_a_callback(test_infra: TestInfra) {
    let (listener, url) = HttpSink::start(&[]).await;
    let scene = Scene::set(test_infra, &url).await;
    scene.fixture.pass(Duration::hours(48));
    assert!(listener.first().await.body.contains("invitation.expired"));
}

async fn a_failed_callback_is_sent_again_with_the_same_id(test_infra: TestInfra) {
    let (listener, url) = HttpSink::start(&["503 Service Unavailable"]).await;
    let scene = Scene::set(test_infra, &url).await;
    scene.revoke().await;
    listener.first().await;
    eventually("it is kept", async || {
        let refused = outbox::Entity::find().filter(outbox::Column::Attempts.gt(0));
        refused.one(scene.fixture.service.database.read()).await.unwrap()
    })
    .await;
    scene.fixture.pass(Duration::seconds(5));
    scene.fixture.wait_for_relay().await;
    let got = listener.got();
    assert_eq!(got.len(), 2);
    assert_eq!(got[0].header("webhook-id"), got[1].header("webhook-id"));
    assert_ne!(got[0].header("webhook-timestamp"), got[1].header("webhook-timestamp"));
    assert_eq!(got[0].body, got[1].body);
}

async fn retry_after_counts_up_to_the_longest_step(test_infra: TestInfra) {
    let answers = ["429 Slow\r\nRetry-After: 120", "503 Away\r\nRetry-After: 9999999999"];
    let (_listener, url) = HttpSink::start(&answers).await;
    let scene = Scene::set(test_infra, &url).await;
    scene.revoke().await;
    for (attempts, wait) in [(1, Duration::minutes(5)), (2, Duration::hours(10))] {
        let event = eventually("it is kept", async || {
            let refused = outbox::Entity::find().filter(outbox::Column::Attempts.eq(attempts));
            refused.one(scene.fixture.service.database.read()).await.unwrap()
        });
        assert_eq!(event.await.available_at - scene.fixture.now(), wait);
        scene.fixture.pass(wait);
    }
}

async fn a_repeated_event_causes_one_callback(test_infra: TestInfra) {
    let (listener, url) = HttpSink::start(&[]).await;
    let scene = Scene::set(test_infra, &url).await;
    let (service, id) = (&scene.fixture.service, scene.invitation.parse().unwrap());
    let event = InvitationSettled {
        invitation_id: scene.invitation.clone(),
        organisation_id: scene.application.organisation_id.to_string(),
        state: "declined".to_owned(),
    };
    let message = Message {
        id: service.clock.new_id(),
        routing_key: QUEUE.bindings[0].to_owned(),
        source: "usher/organisation".to_owned(),
        subject: id,
        time: scene.fixture.now(),
        payload: event.encode_to_vec(),
        traceparent: None,
        attempt: 1,
        must_arrive: true,
        queue: None,
        redelivered: false,
        has_priority: false,
    };
    for _ in 0..2 {
        handle(service, &service::RootSlots::new(super::QUEUE), message.clone()).await.unwrap();
    }
    assert_eq!(listener.got().len(), 1);
}

async fn a_host_that_is_no_longer_registered_gets_no_callback(test_infra: TestInfra) {
    let (listener, url) = HttpSink::start(&[]).await;
    let scene = Scene::set(test_infra, &url).await;
    application::Entity::update_many()
        .col_expr(application::Column::CallbackHosts, Expr::value("127.0.0.1\nexample.com"))
        .exec(scene.fixture.service.database.write())
        .await
        .unwrap();
    scene.revoke().await;
    assert!(scene.dead_letter().await.contains("not registered"));
    assert!(listener.got().is_empty());
}

async fn a_callback_can_be_resent_when_its_host_is_registered_again(test_infra: TestInfra) {
    let (listener, url) = HttpSink::start(&[]).await;
    let scene = Scene::set(test_infra, &url).await;
    let register = async |hosts: &str| {
        let update = application::Entity::update_many();
        let update = update.col_expr(application::Column::CallbackHosts, Expr::value(hosts));
        update.exec(scene.fixture.service.database.write()).await.unwrap();
    };
    let application_id = scene.application.id.to_string();
    let list = async || {
        let application_id = application_id.clone();
        let request = ListFailedCallbacksRequest { application_id, ..Default::default() };
        let listed = scene.owner.applications().list_failed_callbacks(request).await;
        listed.unwrap().into_inner().failed_callbacks
    };
    register("").await;
    scene.revoke().await;
    let error = scene.dead_letter().await;
    let failed = list().await.remove(0);
    assert_eq!((failed.r#type.as_str(), failed.error), ("invitation.revoked", error));
    assert_eq!(failed.invitation_id, scene.invitation);

    register(&scene.application.callback_hosts).await;
    let request = ResendFailedCallbacksRequest {
        application_id: application_id.clone(),
        ids: vec![failed.id.clone()],
        ..Default::default()
    };
    // The event may not have left the outbox yet.
    eventually("the resend", async || {
        let resent = scene.owner.applications().resend_failed_callbacks(request.clone()).await;
        resent.unwrap().into_inner().resent_ids.pop()
    })
    .await;
    assert_eq!(listener.first().await.header("webhook-id"), failed.id);
    eventually("the delivery", async || list().await.is_empty().then_some(())).await;
}

async fn a_failed_callback_is_not_resent_to_another_application(test_infra: TestInfra) {
    let (listener, url) = HttpSink::start(&["503 Service Unavailable"]).await;
    let scene = Scene::set(test_infra, &url).await;
    let database = &scene.fixture.service.database;
    scene.revoke().await;
    eventually("it is kept", async || {
        let refused = outbox::Entity::find().filter(outbox::Column::Attempts.gt(0));
        refused.one(database.read()).await.unwrap()
    })
    .await;
    let id = scene.fixture.service.clock.new_id();
    let other = application::Model { id, ..scene.application.clone() };
    let insert = application::Entity::insert(other.into_active_model());
    insert.exec_without_returning(database.write()).await.unwrap();
    invitation::Entity::update_many()
        .col_expr(invitation::Column::ApplicationId, Expr::value(id))
        .exec(database.write())
        .await
        .unwrap();

    scene.fixture.pass(Duration::seconds(5));
    scene.fixture.wait_for_relay().await;
    assert_eq!(listener.got().len(), 1);
    assert_eq!(failed_callback::Entity::find().one(database.read()).await.unwrap(), None);
}

async fn a_redirect_is_not_followed(test_infra: TestInfra) {
    let (elsewhere, target) = HttpSink::start(&[]).await;
    let redirect = format!("307 Temporary Redirect\r\nlocation: {target}");
    let (listener, url) = HttpSink::start(&[&redirect]).await;
    let scene = Scene::set(test_infra, &url).await;
    scene.revoke().await;
    listener.first().await;
    eventually("it is to be tried again", async || {
        let refused = outbox::Entity::find().filter(outbox::Column::Attempts.gt(0));
        refused.one(scene.fixture.service.database.read()).await.unwrap()
    })
    .await;
    assert!(elsewhere.got().is_empty());
}

async fn no_callback_is_sent_again_after_status_410(test_infra: TestInfra) {
    let (listener, url) = HttpSink::start(&["410 Gone"]).await;
    let scene = Scene::set(test_infra, &url).await;
    scene.revoke().await;
    assert!(scene.dead_letter().await.contains("410"));
    let failing = crate::failing_webhooks(&scene.fixture.test_infra.infra).await.unwrap();
    assert!(failing[0].error.contains("410"));
    assert_eq!(listener.got().len(), 1);
}

async fn no_callback_is_sent_to_a_private_address(mut test_infra: TestInfra) {
    let (listener, url) = HttpSink::start(&[]).await;
    Arc::make_mut(&mut test_infra.infra.settings).public_url =
        "https://usher.example.com".to_owned();
    let scene = Scene::with(test_infra, &url, false).await;
    scene.revoke().await;
    assert!(scene.dead_letter().await.contains("public internet"));
    assert!(listener.got().is_empty());
    let failing = crate::failing_webhooks(&scene.fixture.test_infra.infra).await.unwrap();
    assert!(failing[0].error.contains("public internet"));
    // Names of private addresses and their IPv6 forms are refused, too.
    for refused in [
        url.replace("127.0.0.1", "localhost"),
        url.replace("127.0.0.1", "[::ffff:127.0.0.1]").replace("http:", "https:"),
    ] {
        let url = url::Url::parse(&refused).unwrap();
        let headers = ["a", "b", "c"].map(|name| (name, String::new()));
        let answer = scene.fixture.service.webhooks.post(&url, &headers, String::new()).await;
        assert!(matches!(answer, Err(HttpError::Forbidden(_))), "{refused}: {answer:?}");
    }
    assert!(listener.got().is_empty());
}

/// People who try Usher out run their applications on the same machine.
async fn an_usher_on_this_machine_calls_applications_on_this_machine(test_infra: TestInfra) {
    let (listener, url) = HttpSink::start(&[]).await;
    let scene = Scene::with(test_infra, &url, false).await;
    scene.revoke().await;
    listener.first().await;
}

async fn an_erasure_drops_a_callback_that_still_fails(test_infra: TestInfra) {
    let (listener, url) = HttpSink::start(&["503 Service Unavailable"]).await;
    let scene = Scene::set(test_infra, &url).await;
    let database = &scene.fixture.service.database;
    scene.revoke().await;
    listener.first().await;
    eventually("it is kept", async || {
        let refused = outbox::Entity::find().filter(outbox::Column::Attempts.gt(0));
        refused.one(database.read()).await.unwrap()
    })
    .await;
    let ada = scene.fixture.person("ada@example.com").id;
    let last_pass_at = scene.fixture.now() + Duration::hours(2);
    let tx = database.begin().await.unwrap();
    crate::shared_rules::consequences::erasure::erase_user(&tx, ada, last_pass_at).await.unwrap();
    tx.commit().await.unwrap();
    scene.fixture.pass(Duration::seconds(5));
    scene.fixture.wait_for_relay().await;
    assert_eq!(listener.got().len(), 1);
    assert!(scene.fixture.test_infra.dead_letters.all().is_empty());
}

use std::sync::Arc;

use api::organisation::v1::{
    Application, CreateApplicationRequest, CreateMembershipRequest, CreateRoleRequest,
    MoveOrganisationRequest, PreviewOrganisationMoveRequest, RemoveApplicationRequest,
    SendTestCallbackRequest, UpdateApplicationRequest,
};
use kernel::{Duration, Strength, Uuid};
use prost_types::FieldMask;
use sea_orm::EntityTrait as _;
use serde_json::{Value, json};
use service::{HandlerError, Message, RootSlots};
use testkit::{HttpRequest, HttpSink, TestInfra};
use tonic::Status;

use super::{QUEUE, handle, publish_due};
use crate::{
    applications::{
        bookings::tests::{book, cancel, create_limited},
        tests::{grant, inherited::mark},
    },
    data_care::after_restore::AfterRestore,
    entity::{application, change_webhook, organisation::PLATFORM},
    outbound::{
        feed::seal::seal,
        webhooks::{failed_callback, signed_delivery::sign},
    },
    testing::{Account, TestService, reason, violations},
    tests::attributes::set_member,
    tree::{
        organisations::tests::reserve,
        suspension::tests::{resume, suspend},
    },
};

testkit::on_both_databases!(
    one_webhook_is_outstanding_and_the_last_change_is_announced,
    an_undelivered_webhook_is_replaced_after_a_day_or_by_a_new_url,
    only_applications_whose_feed_advances_are_called,
    turning_it_on_needs_the_permissions_of_the_feed_and_a_callback_host,
    a_manager_sends_a_few_test_webhooks_and_sees_their_results,
    attributes_roles_and_the_platforms_decisions_are_announced,
    #[long_on_postgres]
    credentials_and_an_applications_own_changes_are_announced,
);

/// A root whose application has a `changes_url`. The tests run the timers and the consumer.
struct Scene {
    fixture: TestService,
    owner: Account,
    root: String,
    application: Uuid,
    sink: HttpSink,
    url: String,
}

async fn create(by: &Account, organisation: &str, url: &str) -> Result<Uuid, Status> {
    let request = CreateApplicationRequest {
        organisation_id: organisation.to_owned(),
        display_name: "Billing".to_owned(),
        callback_hosts: vec![url.split('/').nth(2).unwrap().to_owned()],
        changes_url: url.to_owned(),
        ..Default::default()
    };
    let created = by.applications().create_application(request).await?.into_inner();
    Ok(created.application.unwrap().id.parse().unwrap())
}

impl Scene {
    async fn answering(mut test_infra: TestInfra, answers: &[&str]) -> Self {
        let (sink, url) = HttpSink::start(answers).await;
        Arc::make_mut(&mut test_infra.infra.settings).callback_private_networks = true;
        let mut fixture = TestService::set(test_infra).await;
        fixture.serve_only_rpcs().await;
        let (owner, root) = fixture.root("North").await;
        let application = create(&owner, &root, &url).await.unwrap();
        Self { fixture, owner, root, application, sink, url }
    }

    /// Sets a URL, or clears another field.
    async fn set(&self, by: &Account, field: &str, url: &str) -> Result<(), Status> {
        let request = UpdateApplicationRequest {
            application: Some(Application {
                id: self.application.to_string(),
                access_url: url.to_owned(),
                changes_url: url.to_owned(),
                ..Default::default()
            }),
            update_mask: Some(FieldMask { paths: vec![field.to_owned()] }),
            ..Default::default()
        };
        self.fixture.renew(by).applications().update_application(request).await.map(drop)
    }

    async fn add_school(&self, name: &str) -> String {
        self.fixture.organisation(&self.owner, name, &self.root).await
    }

    /// Runs the timers, and takes the new webhooks out of the outbox.
    async fn published(&self) -> Vec<Message> {
        let service = &self.fixture.service;
        seal(service).await.unwrap();
        publish_due(service).await.unwrap();
        let mut rows = db::outbox::Entity::find().all(service.database.read()).await.unwrap();
        db::outbox::Entity::delete_many().exec(service.database.write()).await.unwrap();
        rows.retain(|row| row.routing_key == api::events::APPLICATION_CHANGES_AVAILABLE);
        let message = |row: db::outbox::Model| Message {
            id: row.id,
            routing_key: row.routing_key,
            source: String::new(),
            subject: row.subject,
            time: row.created_at,
            payload: row.payload,
            traceparent: None,
            attempt: 1,
            queue: None,
            redelivered: false,
            must_arrive: true,
            has_priority: false,
        };
        rows.into_iter().map(message).collect()
    }

    async fn next_webhook(&self) -> Message {
        let mut published = self.published().await;
        assert_eq!(published.len(), 1);
        published.remove(0)
    }

    async fn attempt(&self, message: &Message) -> Result<(), HandlerError> {
        handle(&self.fixture.service, &RootSlots::new(QUEUE), message.clone()).await
    }

    /// Delivers the new webhooks, which must be for exactly these applications.
    async fn calls(&self, applications: &[Uuid]) {
        let published = self.published().await;
        assert_eq!(published.len(), applications.len());
        for message in published {
            assert!(applications.contains(&message.subject));
            self.attempt(&message).await.unwrap();
        }
    }

    async fn row(&self) -> Option<change_webhook::Model> {
        let row = change_webhook::Entity::find_by_id(self.application);
        row.one(self.fixture.service.database.read()).await.unwrap()
    }

    async fn failures(&self) -> usize {
        let failed = failed_callback::of(self.application);
        failed.all(self.fixture.service.database.read()).await.unwrap().len()
    }

    async fn assert_signed_without_data(&self, got: &HttpRequest, kind: &str) {
        let service = &self.fixture.service;
        let found = application::Entity::find_by_id(self.application).one(service.database.read());
        let key = found.await.unwrap().unwrap().callback_key(&service.callback_key);
        let id = got.header("webhook-id");
        let signed = format!("{id}.{}.{}", got.header("webhook-timestamp"), got.body);
        assert_eq!(got.header("webhook-signature"), sign(&key, &signed));
        let body: Value = serde_json::from_str(&got.body).unwrap();
        assert_eq!(body["type"], kind);
        assert_eq!(body["data"], json!({ "application_id": self.application.to_string() }));
    }
}

async fn one_webhook_is_outstanding_and_the_last_change_is_announced(test_infra: TestInfra) {
    let scene = Scene::answering(test_infra, &["503 Later"]).await;
    let first = scene.next_webhook().await;
    scene.attempt(&first).await.unwrap_err();
    scene.add_school("Hillside").await;
    scene.calls(&[]).await;
    // The retry covers that change, and a duplicate sends nothing.
    scene.attempt(&first).await.unwrap();
    scene.attempt(&first).await.unwrap();
    scene.calls(&[]).await;
    let got = scene.sink.got();
    assert_eq!(got.len(), 2);
    scene.assert_signed_without_data(&got[1], "changes.available").await;

    // The feed advances while the application answers.
    scene.add_school("Lakeside").await;
    scene.next_webhook().await;
    let sent = scene.row().await.unwrap();
    scene.add_school("Seaside").await;
    scene.calls(&[]).await;
    let database = scene.fixture.service.database.write();
    change_webhook::finish(database, &sent, scene.fixture.now()).await.unwrap();
    scene.calls(&[scene.application]).await;
    assert_eq!(scene.row().await, None);
}

async fn an_undelivered_webhook_is_replaced_after_a_day_or_by_a_new_url(test_infra: TestInfra) {
    let scene = Scene::answering(test_infra, &["410 Gone", "503 Later"]).await;
    let first = scene.next_webhook().await;
    scene.attempt(&first).await.unwrap_err();
    assert_eq!(scene.failures().await, 1);
    scene.fixture.pass(Duration::days(1));
    let second = scene.next_webhook().await;
    assert_eq!(scene.failures().await, 0);
    scene.attempt(&first).await.unwrap();
    scene.attempt(&second).await.unwrap_err();

    scene.set(&scene.owner, "changes_url", &format!("{}&y=2", scene.url)).await.unwrap();
    let third = scene.next_webhook().await;
    assert_eq!(scene.failures().await, 0);
    let id = scene.application.to_string();
    let request = RemoveApplicationRequest { id, ..Default::default() };
    scene.fixture.renew(&scene.owner).applications().remove_application(request).await.unwrap();
    scene.attempt(&third).await.unwrap();
    assert_eq!(scene.sink.got().len(), 2);
    assert_eq!(scene.row().await, None);
}

async fn only_applications_whose_feed_advances_are_called(test_infra: TestInfra) {
    let scene = Scene::answering(test_infra, &[]).await;
    let north = scene.application;
    let staff = scene.fixture.platform_owner().await;
    let (_, other_root) = scene.fixture.root("South").await;
    let south = create(&staff, &other_root, &scene.url).await.unwrap();
    let platform = create(&staff, &PLATFORM.to_string(), &scene.url).await.unwrap();
    scene.calls(&[north, south, platform]).await;
    let id = scene.add_school("Hillside").await;
    scene.calls(&[north, platform]).await;
    let request = PreviewOrganisationMoveRequest {
        id: id.clone(),
        new_parent_id: other_root.clone(),
        ..Default::default()
    };
    let etag =
        staff.organisations().preview_organisation_move(request).await.unwrap().into_inner().etag;
    let request =
        MoveOrganisationRequest { id, new_parent_id: other_root, etag, ..Default::default() };
    staff.organisations().move_organisation(request).await.unwrap();
    scene.calls(&[north, south, platform]).await;
    scene.set(&scene.owner, "changes_url", "").await.unwrap();
    scene.calls(&[platform]).await;
    let restore = AfterRestore::open(&scene.fixture.test_infra.infra).await.unwrap();
    restore.finish(None).await.unwrap();
    scene.calls(&[south, platform]).await;
}

async fn turning_it_on_needs_the_permissions_of_the_feed_and_a_callback_host(
    test_infra: TestInfra,
) {
    let scene = Scene::answering(test_infra, &[]).await;
    let refused = scene.set(&scene.owner, "callback_hosts", "").await;
    assert_eq!(violations(refused), ["application.changes_url"]);
    for (key, held) in [("one", "members.read"), ("other", "invitations.read")] {
        let permissions = ["organisations.read", "applications.manage", held];
        let role = CreateRoleRequest {
            organisation_id: scene.root.clone(),
            key: key.to_owned(),
            permissions: permissions.map(str::to_owned).to_vec(),
            ..Default::default()
        };
        scene.owner.roles().create_role(role).await.unwrap();
        let manager =
            scene.fixture.member(&format!("{key}@example.com"), &scene.root, &[key]).await;
        assert_eq!(reason(create(&manager, &scene.root, &scene.url).await), "PERMISSION_MISSING");
        scene.set(&manager, "changes_url", &scene.url).await.unwrap();
        let refused = scene.set(&manager, "changes_url", &format!("{}&y=2", scene.url)).await;
        assert_eq!(reason(refused), "PERMISSION_MISSING");
        scene.set(&manager, "changes_url", "").await.unwrap();
        scene.set(&scene.owner, "changes_url", &scene.url).await.unwrap();
    }
}

async fn a_manager_sends_a_few_test_webhooks_and_sees_their_results(test_infra: TestInfra) {
    let scene = Scene::answering(test_infra, &["503 Later"]).await;
    let request = SendTestCallbackRequest {
        application_id: scene.application.to_string(),
        ..Default::default()
    };
    let member = scene.fixture.member("ada@example.com", &scene.root, &["user"]).await;
    let refused = member.applications().send_test_callback(request.clone()).await;
    assert_eq!(reason(refused), "PERMISSION_MISSING");

    let mut client = scene.owner.applications();
    let request_id = scene.fixture.service.clock.new_id().to_string();
    let repeated = SendTestCallbackRequest { request_id, ..request.clone() };
    for _ in 0..2 {
        let answer = client.send_test_callback(repeated.clone()).await.unwrap().into_inner();
        assert_eq!(answer.results[0].url_field, "changes_url");
        assert!(answer.results[0].error.contains("503"), "{answer:?}");
    }
    let got = scene.sink.got();
    assert_eq!(got.len(), 1);
    scene.assert_signed_without_data(&got[0], "webhook.test").await;
    assert_eq!(scene.failures().await, 0);

    scene.set(&scene.owner, "changes_url", "").await.unwrap();
    assert_eq!(violations(client.send_test_callback(request.clone()).await), ["application_id"]);
    scene.set(&scene.owner, "access_url", &scene.url).await.unwrap();
    for _ in 1..10 {
        let answer = client.send_test_callback(request.clone()).await.unwrap().into_inner();
        assert_eq!(answer.results[0].url_field, "access_url");
        assert_eq!(answer.results[0].error, "");
    }
    assert_eq!(reason(client.send_test_callback(request).await), "TOO_MANY_TEST_CALLBACKS");
}

async fn attributes_roles_and_the_platforms_decisions_are_announced(test_infra: TestInfra) {
    let scene = Scene::answering(test_infra, &[]).await;
    let Scene { fixture, owner, root, application, .. } = &scene;
    let staff = &fixture.platform_owner().await;
    let ada = &fixture.member("ada@example.com", root, &["user"]).await;
    let ledger = &create_limited(staff).await;
    let role = CreateRoleRequest {
        application_id: application.to_string(),
        key: "head".to_owned(),
        ..Default::default()
    };
    let role = owner.roles().create_role(role).await.unwrap().into_inner().role.unwrap();
    let called = &[*application];
    scene.calls(called).await;

    set_member(owner, root, ada, "room=7").await.unwrap();
    scene.calls(called).await;
    assert_eq!(mark(owner, &role.id, true).await, "OK");
    scene.calls(called).await;
    reserve(staff, root, &["approver"]).await.unwrap();
    scene.calls(called).await;
    // The application of a suspended root is still called, and its bookings can still change.
    suspend(staff, root, "").await.unwrap();
    scene.calls(called).await;
    book(staff, ledger, root).await.unwrap();
    scene.calls(called).await;
    cancel(staff, ledger, root).await.unwrap();
    scene.calls(called).await;
    resume(staff, root).await.unwrap();
    scene.calls(called).await;
    assert_eq!(scene.sink.got().len(), 8);
}

async fn credentials_and_an_applications_own_changes_are_announced(test_infra: TestInfra) {
    let scene = Scene::answering(test_infra, &[]).await;
    let Scene { fixture, owner, root, application, .. } = &scene;
    let ada = &fixture.member("ada@example.com", root, &["user"]).await;
    let called = &[*application];
    scene.calls(called).await;

    let credential = &fixture.api_credential(root);
    let request = CreateMembershipRequest {
        organisation_id: root.clone(),
        user_id: credential.id.to_string(),
        roles: vec!["user".to_owned()],
        is_service_account: true,
        ..Default::default()
    };
    owner.memberships().create_membership(request).await.unwrap();
    scene.calls(called).await;

    let id = &application.to_string();
    let managing = &fixture.managing(id, owner, root, Strength::Password);
    for (by, who) in [(owner, credential), (managing, ada)] {
        by.applications().grant_application_access(grant(id, root, who, &["user"])).await.unwrap();
        scene.calls(called).await;
    }
    assert_eq!(scene.sink.got().len(), 4);
    // An application that answers each webhook with the same grant must not start a loop.
    managing
        .applications()
        .grant_application_access(grant(id, root, ada, &["user"]))
        .await
        .unwrap();
    scene.calls(&[]).await;
}

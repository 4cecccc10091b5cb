//! An application that belongs to the platform, and that two customers use.

use std::sync::Arc;

use api::organisation::v1::*;
use sea_orm::{IntoActiveModel as _, entity::prelude::*};
use serde_json::{Value, json};
use testkit::{HttpSink, TestInfra, eventually};

use super::{add_role, get_client, grant, new, renaming};
use crate::{
    entity::{
        access_request,
        application_access::{self, BATCH_SIZE},
        invitation, membership,
        onboarding::SCOPE,
        organisation::PLATFORM,
    },
    invitations::tests::{accept, application, get, invite_with, reissue, revoke, update},
    shared_rules::consequences::{self, requests::WITHDRAWAL_BATCH},
    testing::{Account, TestService, reason, violations},
    tree::organisations::tests::{move_organisation, preview},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    customers_cannot_use_a_new_application_by_default,
    #[long_on_postgres]
    customers_grant_only_the_roles_that_are_given_below,
    a_customer_sees_neither_the_back_end_nor_other_customers,
    #[long_on_postgres]
    access_follows_a_move_and_ends_with_an_archive,
    only_the_platform_sets_or_reads_a_callback,
    onboarding_gives_only_invitable_roles,
    #[long_on_postgres]
    staff_have_access_on_behalf_of_the_platform,
    #[long_on_postgres]
    a_roots_managers_grant_themselves_roles_that_are_given_below,
    #[long_on_postgres]
    customers_share_no_outbox_subject,
    a_callback_from_release_0_3_is_not_signed,
    a_role_and_the_application_are_deleted_in_batches,
    #[long]
    a_deletion_changes_invitations_and_requests_in_batches,
    #[long_on_postgres]
    staff_who_manage_a_root_grant_themselves_no_reserved_role,
    #[long_on_postgres]
    a_role_that_is_lost_at_one_customer_stays_at_another,
    each_batch_of_a_deletion_has_its_own_webhook,
);

struct Scene {
    fixture: TestService,
    staff: Account,
    /// The owner of North.
    owner: Account,
    north: String,
    south: String,
    application: String,
    sink: HttpSink,
    /// The URL of the sink, which gets all webhooks.
    hook: String,
}

impl Scene {
    async fn set(mut test_infra: TestInfra) -> Self {
        let (sink, hook) = HttpSink::start(&[]).await;
        Arc::make_mut(&mut test_infra.infra.settings).callback_private_networks = true;
        let fixture = TestService::set(test_infra).await;
        let staff = fixture.platform_owner().await;
        let (owner, north) = fixture.root("North").await;
        let (_, south) = fixture.root("South").await;
        let request = CreateApplicationRequest {
            callback_hosts: vec![hook.split('/').nth(2).unwrap().to_owned()],
            access_url: hook.clone(),
            backchannel_logout_url: hook.clone(),
            ..new(&PLATFORM.to_string())
        };
        let created = staff.applications().create_application(request).await.unwrap();
        let application = created.into_inner().application.unwrap().id;
        add_role(&fixture, &application, "chief", true).await;
        Self { fixture, staff, owner, north, south, application, sink, hook }
    }

    /// Returns a new member with the default role in the application.
    async fn user(&self, email: &str, organisation: &str) -> Account {
        let who = self.fixture.member(email, organisation, &["admin"]).await;
        let request = grant(&self.application, organisation, &who, &[]);
        self.staff.applications().grant_application_access(request).await.unwrap();
        who
    }

    async fn access(&self, who: &Account, only_at: &str) -> Vec<ClientAccess> {
        let request = GetClientRequest {
            client_id: self.application.clone(),
            user_id: who.id.to_string(),
            organisation_id: only_at.to_owned(),
            ..Default::default()
        };
        get_client(&self.fixture, request).await.unwrap().access
    }
}

async fn customers_cannot_use_a_new_application_by_default(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let staff = fixture.platform_owner().await;
    let (owner, north) = fixture.root("North").await;
    let request =
        CreateApplicationRequest { for_organisations_below: None, ..new(&PLATFORM.to_string()) };
    let created = staff.applications().create_application(request).await.unwrap();
    let application = created.into_inner().application.unwrap();
    assert_eq!(application.for_organisations_below, Some(false));
    let request = grant(&application.id, &north, &owner, &[]);
    let refused = owner.applications().grant_application_access(request).await;
    assert_eq!(reason(refused), "APPLICATION_NOT_FOUND");
}

async fn customers_grant_only_the_roles_that_are_given_below(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, staff, owner, north, application, .. } = &scene;
    let invite = async |role: &str| {
        let offer = |it: &mut Invitation| {
            it.application_id.clone_from(application);
            it.application_roles = vec![role.to_owned()];
        };
        invite_with(owner, north, "ada@example.com", offer).await
    };
    assert_eq!(reason(invite("chief").await), "GRANT_CEILING_EXCEEDED");
    let invited = invite("user").await.unwrap();
    let ada = fixture.person("ada@example.com");
    accept(&ada, &invited.id).await.unwrap();
    assert_eq!(scene.access(&ada, "").await[0].roles, ["user"]);

    let request = CreateAccessRequestRequest {
        organisation_id: north.clone(),
        application_id: application.clone(),
        role: "chief".to_owned(),
        ..Default::default()
    };
    let created = ada.access_requests().create_access_request(request).await.unwrap();
    let id = created.into_inner().access_request.unwrap().id;
    let request = ApproveAccessRequestRequest { id, ..Default::default() };
    owner.access_requests().approve_access_request(request.clone()).await.unwrap_err();
    staff.access_requests().approve_access_request(request).await.unwrap();
    assert_eq!(scene.access(&ada, "").await[0].roles[0], "chief");
}

async fn a_roots_managers_grant_themselves_roles_that_are_given_below(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, staff, owner, north, application, .. } = &scene;
    let school = fixture.organisation(staff, "School", north).await;
    let head = fixture.member("head@example.com", &school, &["admin"]).await;
    let approver = fixture.member("approver@example.com", north, &["approver"]).await;
    for (who, at, role, expected) in [
        (owner, north, "user", "OK"),
        (owner, north, "chief", "GRANT_CEILING_EXCEEDED"),
        (&approver, north, "user", "GRANT_CEILING_EXCEEDED"),
        (&head, &school, "user", "GRANT_CEILING_EXCEEDED"),
    ] {
        let request = grant(application, at, who, &[role]);
        assert_eq!(reason(who.applications().grant_application_access(request).await), expected);
    }
}

async fn customers_share_no_outbox_subject(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, north, south, application, .. } = &scene;
    // This event is never sent, so it holds up all later ones with its subject.
    let unsent = db::outbox::Event {
        id: fixture.service.clock.new_id(),
        routing_key: api::events::APPLICATION_CALLBACK.to_owned(),
        subject: application.parse().unwrap(),
        payload: Vec::new(),
        traceparent: None,
        at: fixture.service.clock.now() + kernel::Duration::days(1),
        must_arrive: true,
        queue: None,
        source: None,
        has_priority: false,
    };
    let tx = fixture.service.database.begin().await.unwrap();
    db::outbox::insert(&tx, vec![unsent], &[]).await.unwrap();
    tx.commit().await.unwrap();

    scene.user("ada@example.com", north).await;
    scene.user("bob@example.com", south).await;
    eventually("both webhooks and both events have left", async || {
        let rows = db::outbox::Entity::find().all(fixture.service.database.read()).await.unwrap();
        let waits = rows.iter().any(|it| it.routing_key == api::events::APPLICATION_ACCESS_GRANTED);
        (!waits && scene.sink.got().len() >= 2).then_some(())
    })
    .await;
}

async fn a_customer_sees_neither_the_back_end_nor_other_customers(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, staff, owner, north, south, application, .. } = &scene;
    let platform = PLATFORM.to_string();
    let mut feed = ListChangesRequest { organisation_id: north.clone(), ..Default::default() };
    fixture.seal_feed().await;
    feed.after = owner.changes().list_changes(feed.clone()).await.unwrap().into_inner().cursor;
    let ada = scene.user("ada@example.com", north).await;
    scene.user("bob@example.com", south).await;

    let host = scene.hook.split('/').nth(2).unwrap();
    for (by, at, total) in [(owner, north, 1), (staff, &platform, 2)] {
        let mut client = by.applications();
        let request = GetApplicationRequest { id: application.clone() };
        let read = client.get_application(request).await.unwrap().into_inner().application;
        let request = ListApplicationsRequest { organisation_id: at.clone(), ..Default::default() };
        let mut listed = client.list_applications(request).await.unwrap().into_inner();
        for shown in [read, listed.applications.pop()].map(Option::unwrap) {
            assert_eq!(format!("{shown:?}").contains(host), by.id == staff.id);
        }
        let request = ListApplicationAccessRequest {
            application_id: application.clone(),
            organisation_id: at.clone(),
            recursive: true,
            show_total: true,
            ..Default::default()
        };
        let people = client.list_application_access(request).await.unwrap().into_inner();
        assert_eq!(people.total_size, total);
    }
    fixture.seal_feed().await;
    let changes = owner.changes().list_changes(feed).await.unwrap().into_inner().changes;
    assert!(changes.iter().any(|it| it.application_id == *application));
    assert!(changes.iter().all(|it| it.organisation_id == *north));

    let mut client = owner.applications();
    assert_eq!(reason(client.create_application(new(&platform)).await), "ORGANISATION_NOT_FOUND");
    let renamed = client.update_application(renaming(application, "Ours")).await;
    assert_eq!(reason(renamed), "PERMISSION_MISSING");
    let request = GetPersonAccessRequest {
        application_id: application.clone(),
        user_id: ada.id.to_string(),
        ..Default::default()
    };
    assert_eq!(reason(client.get_person_access(request).await), "PERMISSION_MISSING");
}

async fn access_follows_a_move_and_ends_with_an_archive(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, staff, north, south, application, .. } = &scene;
    let school = fixture.organisation(staff, "School", north).await;
    let ada = scene.user("ada@example.com", &school).await;
    let is_told_about = async |organisation: &str| {
        let data = json!({ "application_id": application, "organisation_id": organisation });
        let has_it = |body: &str| serde_json::from_str::<Value>(body).unwrap()["data"] == data;
        eventually("a webhook", async || scene.sink.got().into_iter().find(|it| has_it(&it.body)))
            .await;
    };
    assert_eq!(scene.access(&ada, "").await[0].root_id, *north);

    let etag = preview(staff, &school, south).await.unwrap().etag;
    move_organisation(staff, &school, south, &etag).await.unwrap();
    is_told_about(&school).await;
    assert_eq!(scene.access(&ada, "").await[0].root_id, *south);

    let request = ArchiveOrganisationRequest { id: south.clone(), ..Default::default() };
    staff.organisations().archive_organisation(request).await.unwrap();
    is_told_about(south).await;
    assert_eq!(scene.access(&ada, "").await, []);
}

async fn only_the_platform_sets_or_reads_a_callback(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, staff, owner, north, .. } = &scene;
    let offer = |it: &mut Invitation| {
        it.application_id.clone_from(&scene.application);
        it.source_id = "order-7".to_owned();
        it.callback_url.clone_from(&scene.hook);
    };
    let refused = invite_with(owner, north, "ada@example.com", offer).await;
    assert_eq!(
        violations(refused),
        ["source_id", "callback_url"].map(|it| format!("invitation.{it}"))
    );
    // A reference cannot be brought along from an invitation without the application.
    let own =
        invite_with(owner, north, "bob@example.com", |it| it.source_id = "order-8".to_owned());
    let moved = Invitation { application_id: scene.application.clone(), ..own.await.unwrap() };
    assert_eq!(
        violations(update(owner, moved, &["application_id"]).await),
        ["invitation.source_id"]
    );

    let created = invite_with(staff, north, "ada@example.com", offer).await.unwrap();
    assert_eq!(created.source_id, "order-7");
    let id = created.id.clone();
    let application_id = application(fixture, north, "Wiki", false).await;
    let changed = Invitation { application_id, etag: String::new(), ..created };
    for field in ["source_id", "callback_url", "application_id"] {
        let refused = update(owner, changed.clone(), &[field]).await;
        assert_eq!(violations(refused), [format!("invitation.{field}")]);
    }
    for (by, expected) in [(owner, 0), (staff, 1)] {
        let request = ListInvitationsRequest {
            organisation_id: north.clone(),
            source_id: "order-7".to_owned(),
            ..Default::default()
        };
        let found = by.invitations().list_invitations(request).await.unwrap().into_inner();
        assert_eq!(found.invitations.len(), expected);
    }

    let mut answers = vec![
        get(owner, &id).await,
        update(owner, changed, &["personal_message"]).await.unwrap(),
        reissue(owner, &id).await.unwrap(),
    ];
    let email = "ada@example.org".to_owned();
    let request = CorrectInvitationEmailRequest { id, email, ..Default::default() };
    let corrected = owner.invitations().correct_invitation_email(request).await.unwrap();
    let corrected = corrected.into_inner().invitation.unwrap();
    assert_eq!(get(staff, &corrected.id).await.callback_url, scene.hook);
    answers.extend([revoke(owner, &corrected.id).await.unwrap(), corrected]);
    for answer in answers {
        assert_eq!([answer.source_id, answer.callback_url], ["", ""]);
    }
}

async fn onboarding_gives_only_invitable_roles(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let billing = scene.fixture.account("billing", SCOPE);
    let onboard = async |role: &str| {
        let owner = FirstOwner {
            email: "ada@example.com".to_owned(),
            application_id: scene.application.clone(),
            application_roles: vec![role.to_owned()],
            ..Default::default()
        };
        let request = OnboardOrganisationRequest {
            display_name: "Acme".to_owned(),
            owner: Some(owner),
            ..Default::default()
        };
        let answer = billing.onboarding().onboard_organisation(request).await;
        answer.map(|it| it.into_inner().invitation.unwrap())
    };
    assert_eq!(reason(onboard("user").await), "ROLE_NOT_INVITABLE");
    assert_eq!(violations(onboard("king").await), ["owner.application_roles[0]"]);
    let first = onboard("chief").await.unwrap();
    let second = onboard("chief").await.unwrap();

    let ada = scene.fixture.person("ada@example.com");
    accept(&ada, &first.id).await.unwrap();
    assert_eq!(scene.access(&ada, &first.organisation_id).await[0].roles, ["chief"]);

    let unmark = "UPDATE roles SET invitable = false WHERE folded_key = 'chief'";
    scene.fixture.service.database.write().execute_unprepared(unmark).await.unwrap();
    assert_eq!(reason(accept(&ada, &second.id).await), "INVITER_LOST_RIGHT");
}

async fn staff_have_access_on_behalf_of_the_platform(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let platform = PLATFORM.to_string();
    let sam = scene.user("sam@example.com", &platform).await;
    assert_eq!(scene.access(&sam, &platform).await[0].root_id, platform);
    assert_eq!(scene.access(&sam, "malformed").await, []);
    let acting = scene.fixture.application_for(&sam, &platform);
    assert!(!scene.fixture.allows(&acting, &platform, "members.read").await);
}

async fn a_callback_from_release_0_3_is_not_signed(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, staff, owner, north, application, .. } = &scene;
    let offer = |it: &mut Invitation| {
        it.application_id.clone_from(application);
        it.source_id = "order-7".to_owned();
        it.callback_url.clone_from(&scene.hook);
    };
    for (email, write) in [
        ("set@example.com", "platform_callback_hash = NULL"),
        ("changed@example.com", "source_id = 'order-8'"),
        ("genuine@example.com", "first_name = 'Ada'"),
    ] {
        let invited = invite_with(staff, north, email, offer).await.unwrap();
        let sql = format!("UPDATE invitations SET {write} WHERE email = '{email}'");
        fixture.service.database.write().execute_unprepared(&sql).await.unwrap();
        // A later edit must not make the callback the platform's.
        let edited = update(owner, invited.clone(), &["personal_message"]).await;
        assert_eq!(edited.is_ok(), email != "set@example.com");
        revoke(owner, &invited.id).await.unwrap();
    }
    eventually("two callbacks have failed, and one has arrived", async || {
        let request = ListFailedCallbacksRequest {
            application_id: application.clone(),
            ..Default::default()
        };
        let found = staff.applications().list_failed_callbacks(request).await.unwrap().into_inner();
        (found.failed_callbacks.len() == 2 && scene.sink.got().len() == 1).then_some(())
    })
    .await;
}

async fn a_role_and_the_application_are_deleted_in_batches(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, staff, north, application, .. } = &scene;
    let database = fixture.service.database.write();
    let ada = scene.user("ada@example.com", north).await;
    let access = application_access::Entity::find().one(database).await.unwrap().unwrap();
    let member = membership::Entity::find_by_id((ada.id, access.organisation_id));
    let member = member.one(database).await.unwrap().unwrap();
    let others = Vec::from_iter((0..BATCH_SIZE).map(|_| fixture.service.clock.new_id()));
    let rows = others
        .iter()
        .map(|&id| membership::Model { id, subject_id: id, ..member.clone() }.into_active_model());
    db::insert_all(database, rows.collect()).await.unwrap();
    let rows = others.iter().map(|&subject_id| {
        application_access::Model { subject_id, ..access.clone() }.into_active_model()
    });
    db::insert_all(database, rows.collect()).await.unwrap();
    let count = async || application_access::Entity::find().count(database).await.unwrap();

    let request = DeleteRoleRequest {
        id: access.role_id.to_string(),
        replacement: "chief".to_owned(),
        request_id: others[0].to_string(),
    };
    for _ in 0..2 {
        staff.roles().delete_role(request.clone()).await.unwrap();
    }
    assert_eq!(scene.access(&ada, "").await[0].roles, ["chief"]);
    assert_eq!(count().await, BATCH_SIZE as u64 + 1);
    for holder in [ada.id, others[0], others[BATCH_SIZE - 1]] {
        assert_eq!(fixture.history("roles.delete", &holder.to_string()).await, 1);
    }

    let request =
        RemoveApplicationRequest { id: application.clone(), request_id: others[1].to_string() };
    staff.applications().remove_application(request).await.unwrap();
    assert_eq!(count().await, 0);
    for holder in [ada.id, others[0], others[BATCH_SIZE - 1]] {
        assert_eq!(fixture.history("applications.withdraw_access", &holder.to_string()).await, 1);
    }
}

async fn a_deletion_changes_invitations_and_requests_in_batches(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, staff, owner, north, application, .. } = &scene;
    let database = fixture.service.database.write();
    let new_ids = |count: usize| (0..count).map(|_| fixture.service.clock.new_id());
    let ada = scene.user("ada@example.com", north).await;
    let invited = invite_with(owner, north, "bob@example.com", |it| {
        it.application_id.clone_from(application);
        it.application_roles = vec!["user".to_owned()];
    });
    let id: Uuid = invited.await.unwrap().id.parse().unwrap();
    let mut offer = invitation::Entity::find_by_id(id).one(database).await.unwrap().unwrap();
    offer.state = invitation::State::Expired;
    let rows =
        new_ids(BATCH_SIZE).map(|id| invitation::Model { id, ..offer.clone() }.into_active_model());
    db::insert_all(database, rows.collect()).await.unwrap();
    let request = CreateAccessRequestRequest {
        organisation_id: north.clone(),
        application_id: application.clone(),
        role: "chief".to_owned(),
        ..Default::default()
    };
    ada.access_requests().create_access_request(request).await.unwrap();
    let request = access_request::Entity::find().one(database).await.unwrap().unwrap();
    let rows = new_ids(WITHDRAWAL_BATCH).map(|id| {
        access_request::Model { id, requester_id: id, ..request.clone() }.into_active_model()
    });
    db::insert_all(database, rows.collect()).await.unwrap();
    let offers =
        invitation::Entity::find().filter(invitation::Column::ApplicationRoles.eq("chief"));

    let access = application_access::Entity::find().one(database).await.unwrap().unwrap();
    let request = DeleteRoleRequest {
        id: access.role_id.to_string(),
        replacement: "chief".to_owned(),
        request_id: String::new(),
    };
    staff.roles().delete_role(request).await.unwrap();
    assert_eq!(offers.clone().count(database).await.unwrap(), BATCH_SIZE as u64 + 1);
    let offer = offers.clone().one(database).await.unwrap().unwrap().id.to_string();
    assert_eq!(fixture.history("roles.delete", &offer).await, 1);

    let request = RemoveApplicationRequest { id: application.clone(), ..Default::default() };
    staff.applications().remove_application(request).await.unwrap();
    assert_eq!(offers.count(database).await.unwrap(), 0);
    assert_eq!(fixture.history("applications.update", application).await, 1);
    let requests = access_request::Entity::find().all(database).await.unwrap();
    assert!(requests.iter().all(|it| it.state != access_request::State::Pending));
}

async fn staff_who_manage_a_root_grant_themselves_no_reserved_role(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, north, application, .. } = &scene;
    fixture.grant(owner, PLATFORM, &["support"]).await;
    let ada = fixture.member("ada@example.com", north, &["user"]).await;
    let mut client = fixture.renew(owner).applications();
    for (who, expected) in [(&ada, "OK"), (owner, "GRANT_CEILING_EXCEEDED")] {
        let request = grant(application, north, who, &["chief"]);
        assert_eq!(reason(client.grant_application_access(request).await), expected);
    }
}

async fn a_role_that_is_lost_at_one_customer_stays_at_another(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { staff, north, south, application, .. } = &scene;
    let ada = scene.user("ada@example.com", north).await;
    scene.user(&ada.email, south).await;
    let request = grant(application, north, &ada, &["chief"]);
    staff.applications().grant_application_access(request).await.unwrap();
    assert_eq!(scene.access(&ada, north).await[0].roles, ["chief"]);
    assert_eq!(scene.access(&ada, south).await[0].roles, ["user"]);
}

async fn each_batch_of_a_deletion_has_its_own_webhook(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    scene.fixture.wait_for_relay().await;
    let action = kernel::AuditAction::ApplicationsUpdate;
    let change = scene.fixture.service.begin_as_usher(action).await.unwrap();
    let cause = consequences::Cause::Batch(scene.application.parse().unwrap());
    consequences::apply(&change, Default::default(), cause).await.unwrap();
    let events = db::outbox::Entity::find().all(change.connection()).await.unwrap();
    change.commit_as_usher().await.unwrap();
    assert!(events.iter().any(|it| it.routing_key == api::events::APPLICATION_CALLBACK));
}

use std::sync::Arc;

use api::organisation::v1::{
    FindAccessHoldersResponse, InheritedAccessReduced, OrganisationChanged,
};
use db::outbox;
use kernel::Duration;
use prost::Message as _;
use sea_orm::{
    ActiveModelTrait as _, ColumnTrait as _, EntityTrait as _, IntoActiveModel as _,
    QueryFilter as _, sea_query::Expr,
};
use serde_json::json;
use service::{HttpClient, Message};
use testkit::{HttpSink, eventually};

use super::*;
use crate::{
    consumers::{
        application_logout::{QUEUE, handle},
        lost_access,
    },
    entity::{client_session, id_token_key, user},
    testing::violations,
};

testkit::on_both_databases!(
    an_application_learns_every_end_of_a_session,
    #[long_on_postgres]
    a_logout_token_is_signed_and_is_no_id_token,
    an_application_that_fails_is_told_again_and_holds_up_no_other,
    #[long_on_postgres]
    a_logout_token_has_the_former_subject_of_its_sign_in,
    a_repeated_event_causes_one_logout_token,
    a_loss_of_access_is_found_on_a_later_page_and_told_once,
    an_archive_checks_only_the_sign_ins_that_it_concerns,
    #[long_on_postgres]
    resuming_a_root_revives_no_sign_in,
    lost_inheritance_checks_the_named_sign_ins,
    a_gap_in_the_event_log_causes_a_check_of_all_sign_ins,
    a_check_resumes_at_its_page_and_a_start_causes_another,
);

/// Signs a person in to Usher. The portal has a server, which gives these answers first.
async fn set(mut test_infra: TestInfra, answers: &[&str]) -> (Scene, HttpSink) {
    Arc::make_mut(&mut test_infra.infra.settings).callback_private_networks = true;
    let scene = Scene::set(test_infra).await;
    let (portal, url) = HttpSink::start(answers).await;
    scene.change(|it| it.application.backchannel_logout_url = url);
    (scene, portal)
}

/// Adds a server to the other application.
async fn open_shop(scene: &Scene) -> HttpSink {
    let (shop, url) = HttpSink::start(&[]).await;
    let mut state = scene.fixture.organisations();
    state.clients.get_mut(SHOP).unwrap().application.backchannel_logout_url = url;
    shop
}

async fn sign_out(scene: &Scene) {
    let request = RevokeCurrentSessionRequest::default();
    scene.person().await.sessions().revoke_current_session(request).await.unwrap();
}

/// Waits for this many logout tokens, and returns the claims of all.
async fn claims(scene: &Scene, application: &HttpSink, count: usize) -> Vec<Value> {
    let got = eventually("the logout tokens", async || {
        Some(application.got()).filter(|got| got.len() >= count)
    });
    let mut claims = Vec::new();
    for request in got.await {
        let token = request.body.strip_prefix("logout_token=").unwrap();
        claims.push(scene.verify_as("logout+jwt", token).await);
    }
    claims
}

/// Waits until no logout is left in the outbox.
async fn wait_until_all_are_told(scene: &Scene) {
    eventually("all are told", async || {
        let is_logout = outbox::Column::RoutingKey.eq("identity.session.logout.v1");
        let waiting = outbox::Entity::find().filter(is_logout).one(scene.fixture.database.read());
        waiting.await.unwrap().is_none().then_some(())
    })
    .await;
}

async fn an_application_learns_every_end_of_a_session(test_infra: TestInfra) {
    let (mut scene, portal) = set(test_infra, &[]).await;
    let database = scene.fixture.database.clone();
    let plain = user::Entity::update_many()
        .col_expr(user::Column::IsPlatformOwner, Expr::value(false))
        .exec(database.write());
    plain.await.unwrap();
    let id = user::Entity::find().one(database.read()).await.unwrap().unwrap().id.to_string();
    scene.set_former_subject(PORTAL, "auth0|1");
    let new_password = "an old grey mare";
    let (mut password, mut ended) = (OWNER.1, Vec::new());
    for ending in ["sign-out", "elsewhere", "manager", "suspended", "expired", "password", "erased"]
    {
        scene.browser = scene.fixture.sign_in((OWNER.0, password)).await.unwrap().tokens.unwrap();
        // The second sign-in to the same application changes nothing.
        scene.sign_in("openid").await;
        let id_token = scene.sign_in("openid").await.id_token;
        ended.push(scene.verify(&id_token).await["sid"].clone());
        let manager = scene.fixture.manager();
        match ending {
            "sign-out" => sign_out(&scene).await,
            "elsewhere" => {
                let here = scene.fixture.sign_in(OWNER).await.unwrap().tokens.unwrap();
                let mut here = scene.fixture.caller(&here.access_token).sessions();
                here.revoke_other_sessions(RevokeOtherSessionsRequest {}).await.unwrap();
            }
            "manager" => {
                let request = RevokeUserSessionsRequest { user_id: id.clone() };
                manager.sessions().revoke_user_sessions(request).await.unwrap();
            }
            "suspended" => {
                let request = SuspendUserRequest { id: id.clone() };
                manager.users().suspend_user(request).await.unwrap();
                let request = ResumeUserRequest { id: id.clone() };
                manager.users().resume_user(request).await.unwrap();
            }
            "expired" => {
                // Otherwise the relay's lease on the last logout would end, and it would be sent again.
                wait_until_all_are_told(&scene).await;
                scene.fixture.pass(Duration::hours(13));
                let now = scene.identity.clock.now();
                scene.identity.end_expired_sessions(now).await.unwrap();
            }
            "password" => {
                let here = scene.fixture.sign_in(OWNER).await.unwrap().tokens.unwrap();
                let request = ChangePasswordRequest {
                    current_password: password.to_owned(),
                    new_password: new_password.to_owned(),
                };
                let mut here = scene.fixture.caller(&here.access_token).users();
                here.change_password(request).await.unwrap();
                password = new_password;
            }
            _ => {
                let request = EraseUserRequest { id: id.clone(), password: String::new() };
                manager.users().erase_user(request).await.unwrap();
            }
        }
        let claims = claims(&scene, &portal, ended.len()).await;
        let told: Vec<_> = claims.iter().map(|claims| claims["sid"].clone()).collect();
        assert_eq!(told, ended, "{ending}");
        assert!(claims.iter().all(|claims| claims["sub"] == "auth0|1"), "{ending}");
    }
}

async fn a_logout_token_is_signed_and_is_no_id_token(test_infra: TestInfra) {
    let (scene, portal) = set(test_infra, &[]).await;
    let shop = open_shop(&scene).await;
    let signed_in = scene.verify(&scene.sign_in("openid").await.id_token).await;
    sign_out(&scene).await;
    let claims = claims(&scene, &portal, 1).await.remove(0);
    let now = scene.fixture.test_infra.infra.clock.now().timestamp();
    assert_ne!(claims["jti"], Value::Null);
    let expected = json!({
        "iss": signed_in["iss"],
        "sub": signed_in["sub"],
        "aud": PORTAL,
        "iat": now,
        "exp": now + 120,
        "jti": claims["jti"],
        "sid": signed_in["sid"],
        "events": { "http://schemas.openid.net/event/backchannel-logout": {} },
    });
    assert_eq!(claims, expected);
    assert!(shop.got().is_empty(), "the person was never there");

    let request = portal.first().await;
    assert_eq!(request.header("content-type"), "application/x-www-form-urlencoded");
    let token = request.body.strip_prefix("logout_token=").unwrap();
    let hint = CheckLogoutRequest { id_token_hint: token.to_owned(), ..Default::default() };
    let refused = scene.fixture.open_id().check_logout(hint).await;
    assert_eq!(violations(refused), ["id_token_hint"]);
}

async fn a_logout_token_has_the_former_subject_of_its_sign_in(test_infra: TestInfra) {
    let (scene, portal) = set(test_infra, &[]).await;
    let mut signed_in = Vec::new();
    for subject in ["auth0|1", "42"] {
        scene.set_former_subject(PORTAL, subject);
        signed_in.push(scene.verify(&scene.sign_in("openid").await.id_token).await);
    }
    sign_out(&scene).await;
    let told = claims(&scene, &portal, 2).await;
    for token in &signed_in {
        assert!(told.iter().any(|it| it["sid"] == token["sid"] && it["sub"] == token["sub"]));
    }

    // A dead letter is replayed after its sign-in was pruned.
    let pruned = (scene.fixture.new_id(), scene.fixture.new_id(), PORTAL.parse().unwrap());
    let tx = scene.fixture.database.begin().await.unwrap();
    scene.identity.announce_logouts(&tx, &[pruned]).await.unwrap();
    tx.commit().await.unwrap();
    assert_eq!(claims(&scene, &portal, 3).await[2]["sub"], "42");
}

async fn an_application_that_fails_is_told_again_and_holds_up_no_other(test_infra: TestInfra) {
    let (mut scene, portal) = set(test_infra, &["503 Service Unavailable"]).await;
    let shop = open_shop(&scene).await;
    scene.sign_in("openid").await;
    let wanted = AuthoriseRequest { client_id: SHOP.to_owned(), ..request() };
    let of_shop = IssueTokensRequest {
        client_id: SHOP.to_owned(),
        client_secret: format!("the secret of {SHOP}"),
        ..exchange(&scene.code(wanted).await)
    };
    scene.issue(of_shop).await.unwrap();
    sign_out(&scene).await;
    claims(&scene, &shop, 1).await;

    scene.browser = scene.fixture.sign_in(OWNER).await.unwrap().tokens.unwrap();
    let confirmed = async || {
        let request = ListSessionsRequest { show_ended: true, ..Default::default() };
        let mut sessions = scene.person().await.sessions();
        let listed = sessions.list_sessions(request).await.unwrap().into_inner().sessions;
        let ended = listed.into_iter().find(|session| session.ended_at.is_some()).unwrap();
        assert_eq!(ended.applications.len(), 2);
        let confirmed = ended.applications.into_iter();
        let confirmed = confirmed.filter(|it| it.logout_confirmed_at.is_some());
        let mut confirmed: Vec<_> = confirmed.map(|it| it.application_id).collect();
        confirmed.sort_unstable();
        confirmed
    };
    eventually("the shop confirms", async || (confirmed().await == [SHOP]).then_some(())).await;
    eventually("the portal has refused", async || {
        let refused = outbox::Entity::find()
            .filter(outbox::Column::RoutingKey.eq("identity.session.logout.v1"))
            .filter(outbox::Column::Attempts.gt(0));
        refused.one(scene.fixture.database.read()).await.unwrap()
    })
    .await;
    scene.fixture.pass(Duration::seconds(5));
    let told = claims(&scene, &portal, 2).await;
    assert_eq!(told[0]["sid"], told[1]["sid"]);
    assert_ne!(told[0]["jti"], told[1]["jti"]);
    eventually("both confirm", async || (confirmed().await == [PORTAL, SHOP]).then_some(())).await;
    assert_eq!(shop.got().len(), 1);
}

/// The successor of a session is ending when it takes over the applications.
#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn a_successor_that_has_just_ended_takes_over_no_application() {
    let (scene, portal) = set(TestInfra::postgres().await, &[]).await;
    let sid = scene.verify(&scene.sign_in("openid").await.id_token).await["sid"].clone();
    let successor = scene.fixture.sign_in(OWNER).await.unwrap().tokens.unwrap();
    let successor_refresh_token = successor.refresh_token;
    let ending = scene.identity.refresh_key.open(&successor_refresh_token).unwrap().id;
    let person = scene.person().await;
    let tx = testkit::begin_blocking(&scene.fixture.database).await;
    scene.identity.end_session(&tx, ending).await.unwrap();
    let replacing = tokio::spawn(async move {
        let request = RevokeCurrentSessionRequest { successor_refresh_token };
        person.sessions().revoke_current_session(request).await
    });
    testkit::until_waiting(&scene.fixture.database, 1).await;
    tx.commit().await.unwrap();
    replacing.await.unwrap().unwrap();
    assert_eq!(claims(&scene, &portal, 1).await[0]["sid"], sid);
}

/// After a crash between the answer and the removal from the outbox, the event comes again.
async fn a_repeated_event_causes_one_logout_token(test_infra: TestInfra) {
    let (scene, portal) = set(test_infra, &[]).await;
    scene.change(|it| it.application.id_token_algorithm = "ES256".to_owned());
    let event = ApplicationLogoutDue {
        session_id: scene.fixture.new_id().to_string(),
        user_id: scene.fixture.new_id().to_string(),
        application_id: PORTAL.to_owned(),
    };
    let message = message(&scene, "identity.session.logout.v1", event.encode_to_vec());
    let webhooks = HttpClient::new(&scene.fixture.test_infra.infra.settings);
    let slots = service::RootSlots::new(QUEUE);
    let taken = Vec::from_iter(std::iter::from_fn(|| slots.take(PORTAL.parse().unwrap()).ok()));
    let deferred = handle(&scene.identity, &webhooks, &slots, message.clone()).await;
    assert!(matches!(deferred, Err(service::HandlerError::Defer(..))), "its root has no free slot");
    // The first signature creates the ES256 key.
    let has_signed = async || {
        let keys = id_token_key::Entity::find().all(scene.fixture.database.read()).await.unwrap();
        keys.iter().any(|key| key.algorithm == Algorithm::Es256)
    };
    assert!(!has_signed().await, "a deferred message is not signed");
    drop(taken);
    for _ in 0..2 {
        handle(&scene.identity, &webhooks, &slots, message.clone()).await.unwrap();
    }
    assert!(has_signed().await);
    assert_eq!(portal.got().len(), 1);

    // A logout that nobody waits for must not seem lost.
    scene.change(|it| it.application.backchannel_logout_url.clear());
    let id = scene.fixture.new_id();
    handle(&scene.identity, &webhooks, &slots, Message { id, ..message }).await.unwrap();
    assert!(db::inbox::is_handled(&scene.fixture.database, QUEUE.name, id).await.unwrap());
}

fn message(scene: &Scene, routing_key: &str, payload: Vec<u8>) -> Message {
    Message {
        id: scene.fixture.new_id(),
        routing_key: routing_key.to_owned(),
        source: "usher".to_owned(),
        subject: scene.fixture.new_id(),
        time: scene.fixture.test_infra.infra.clock.now(),
        payload,
        traceparent: None,
        attempt: 1,
        must_arrive: true,
        queue: None,
        redelivered: false,
        has_priority: false,
    }
}

async fn a_loss_of_access_is_found_on_a_later_page_and_told_once(test_infra: TestInfra) {
    let (scene, portal) = set(test_infra, &[]).await;
    let shop = open_shop(&scene).await;
    let tokens = scene.sign_in("openid").await;
    let database = &scene.fixture.database;
    let row = client_session::Entity::find().one(database.read()).await.unwrap().unwrap();
    let application_id = SHOP.parse().unwrap();
    let earlier = (1..=500).map(|id| {
        client_session::Model { id: Uuid::from_u128(id), application_id, ..row.clone() }
            .into_active_model()
    });
    client_session::Entity::insert_many(earlier)
        .exec_without_returning(database.write())
        .await
        .unwrap();
    finish_check(&scene).await;
    scene.change(|it| it.access.clear());
    scene.fixture.organisations().access_holders.has_too_many = true;
    let event = archived(&scene);
    let handle = || lost_access::handle(&scene.identity, event.clone());
    tokio::try_join!(handle(), handle()).unwrap();
    assert!(db::inbox::is_handled(database, "identity.access", event.id).await.unwrap());
    finish_check(&scene).await;
    assert_eq!(reason(scene.user_info(&tokens.access_token).await), "TOKEN_INVALID");
    claims(&scene, &portal, 1).await;

    sign_out(&scene).await;
    claims(&scene, &shop, 1).await;
    wait_until_all_are_told(&scene).await;
    assert_eq!(portal.got().len(), 1);
}

fn archived(scene: &Scene) -> Message {
    let event = OrganisationChanged { organisation_id: scene.fixture.new_id().to_string() };
    message(scene, api::events::ORGANISATION_ARCHIVED, event.encode_to_vec())
}

async fn an_archive_checks_only_the_sign_ins_that_it_concerns(test_infra: TestInfra) {
    let (scene, _portal) = set(test_infra, &[]).await;
    scene.sign_in("openid").await;
    let database = scene.fixture.database.write();
    let row = client_session::Entity::find().one(database).await.unwrap().unwrap();
    finish_check(&scene).await;
    scene.change(|it| it.access.clear());
    let others = FindAccessHoldersResponse {
        user_ids: (1..=500).map(|_| scene.fixture.new_id().to_string()).collect(),
        open_application_ids: vec![SHOP.to_owned()],
        has_too_many: false,
    };
    let mut person = others.clone();
    person.user_ids.push(row.user_id.to_string());
    let mut application = others.clone();
    application.open_application_ids.push(PORTAL.to_owned());
    let too_many = FindAccessHoldersResponse { has_too_many: true, ..Default::default() };

    for (holders, is_checked) in
        [(others, false), (person, true), (application, true), (too_many, true)]
    {
        let signed_in = row.clone().into_active_model().reset_all();
        client_session::Entity::update(signed_in).exec(database).await.unwrap();
        scene.fixture.organisations().access_holders = holders;
        lost_access::handle(&scene.identity, archived(&scene)).await.unwrap();
        assert_eq!(is_signed_out_by_check(&scene).await, is_checked);
    }

    scene.fixture.organisations().unimplemented_rpc = Some("FindAccessHolders");
    let unanswered = lost_access::handle(&scene.identity, archived(&scene)).await;
    assert!(unanswered.is_err(), "the event must come again");
}

async fn resuming_a_root_revives_no_sign_in(test_infra: TestInfra) {
    let key = api::events::ORGANISATION_SUSPENDED;
    assert!(lost_access::QUEUE.bindings.contains(&key) && api::events::LOGGED.contains(&key));
    let (scene, portal) = set(test_infra, &[]).await;
    let tokens = scene.sign_in("openid").await;
    finish_check(&scene).await;
    scene.change(|it| it.access.clear());
    scene.fixture.organisations().access_holders = FindAccessHoldersResponse {
        open_application_ids: vec![PORTAL.to_owned()],
        ..Default::default()
    };
    let event = OrganisationChanged { organisation_id: scene.fixture.new_id().to_string() };
    lost_access::handle(&scene.identity, message(&scene, key, event.encode_to_vec()))
        .await
        .unwrap();
    claims(&scene, &portal, 1).await;

    scene.change(|it| it.access.push(access(1)));
    assert_eq!(reason(scene.user_info(&tokens.access_token).await), "TOKEN_INVALID");
    let tokens = scene.sign_in("openid").await;
    scene.user_info(&tokens.access_token).await.unwrap();
}

async fn lost_inheritance_checks_the_named_sign_ins(test_infra: TestInfra) {
    let key = api::events::APPLICATION_ACCESS_REDUCED;
    let (scene, _portal) = set(test_infra, &[]).await;
    assert!(lost_access::QUEUE.bindings.contains(&key) && api::events::LOGGED.contains(&key));
    scene.sign_in("openid").await;
    let database = scene.fixture.database.write();
    let row = client_session::Entity::find().one(database).await.unwrap().unwrap();
    finish_check(&scene).await;
    scene.change(|it| it.access.clear());
    let other = scene.fixture.new_id();

    for (application, users, is_checked) in [
        (SHOP, vec![row.user_id], false),
        (PORTAL, vec![other], false),
        (PORTAL, vec![other, row.user_id], true),
        (PORTAL, Vec::new(), true),
    ] {
        let signed_in = row.clone().into_active_model().reset_all();
        client_session::Entity::update(signed_in).exec(database).await.unwrap();
        let event = InheritedAccessReduced {
            application_id: application.to_owned(),
            user_ids: users.iter().map(Uuid::to_string).collect(),
        };
        let event = message(&scene, key, event.encode_to_vec());
        lost_access::handle(&scene.identity, event).await.unwrap();
        assert_eq!(is_signed_out_by_check(&scene).await, is_checked);
    }
}

/// Finishes any due check of all sign-ins, beside the service's own timer.
async fn finish_check(scene: &Scene) -> db::full_sync::Model {
    loop {
        lost_access::advance(&scene.identity).await.unwrap();
        let row = db::full_sync::read(scene.fixture.database.read()).await.unwrap();
        if row.after_id.is_none() && row.due_at > Some(scene.identity.clock.now()) {
            return row;
        }
    }
}

async fn is_signed_out_by_check(scene: &Scene) -> bool {
    finish_check(scene).await;
    let row = client_session::Entity::find().one(scene.fixture.database.read()).await;
    row.unwrap().unwrap().access_lost_at.is_some()
}

async fn a_check_resumes_at_its_page_and_a_start_causes_another(test_infra: TestInfra) {
    let (scene, _portal) = set(test_infra, &[]).await;
    scene.sign_in("openid").await;
    finish_check(&scene).await;
    scene.change(|it| it.access.clear());
    let at_the_end = db::full_sync::Entity::update_many()
        .col_expr(db::full_sync::Column::AfterId, Uuid::max().into());
    at_the_end.exec(scene.fixture.database.write()).await.unwrap();
    assert!(!is_signed_out_by_check(&scene).await);
    crate::build(&scene.fixture.test_infra.infra).await.unwrap();
    assert!(is_signed_out_by_check(&scene).await);
}

async fn a_gap_in_the_event_log_causes_a_check_of_all_sign_ins(test_infra: TestInfra) {
    let (scene, portal) = set(test_infra, &[]).await;
    let database = &scene.fixture.database;
    scene.sign_in("openid").await;
    assert!(!is_signed_out_by_check(&scene).await);
    scene.change(|it| it.access.clear());
    assert!(!is_signed_out_by_check(&scene).await, "no check is due");

    let from = db::catch_up::cursor(database, "organisation").await.unwrap();
    let to = db::event_log::Cursor { epoch: 1, ..from };
    db::catch_up::advance(database, "organisation", from, to, true, Vec::new()).await.unwrap();
    assert!(is_signed_out_by_check(&scene).await);
    claims(&scene, &portal, 1).await;
}

use std::sync::{
    Arc,
    atomic::{AtomicBool, AtomicUsize, Ordering},
};

use api::identity::v1::*;
use kernel::Duration;
use sea_orm::EntityTrait as _;
use testkit::{TestInfra, race};
use tonic::Status;

use crate::{
    Identity,
    accounts::password_resets::request::request as request_password_reset,
    authentication::passwords::reauthentication::lock_own,
    entity::{session, user},
    error::Error,
    foundation::device::{Device, network::ClientNetwork},
    testing::{Caller, OWNER, TestService, reason},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    a_browser_stays_signed_in_while_it_is_used,
    two_tabs_can_refresh_at_once,
    #[long_on_postgres]
    a_person_sees_their_sessions_and_ends_them,
    nobody_ends_the_session_of_another_person,
    #[long_on_postgres]
    a_manager_signs_a_person_out_everywhere,
    t18_known_and_unknown_addresses_cause_the_same_work,
    a_flood_of_sign_ins_delays_no_other_call,
    #[long_on_postgres]
    a_browser_is_new_even_if_a_program_has_signed_in,
    #[long_on_postgres]
    nothing_changes_after_the_session_or_the_password_has_ended,
);

async fn refresh(fixture: &TestService, tokens: &SessionTokens) -> Result<SessionTokens, Status> {
    let request = RefreshSessionRequest { refresh_token: tokens.refresh_token.clone() };
    Ok(fixture.sessions().refresh_session(request).await?.into_inner().tokens.unwrap())
}

async fn a_browser_stays_signed_in_while_it_is_used(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let used = fixture.sign_in(OWNER).await.unwrap().tokens.unwrap();
    let idle = fixture.sign_in(OWNER).await.unwrap().tokens.unwrap();
    for _ in 0..2 {
        fixture.pass(Duration::hours(11));
        assert_eq!(refresh(&fixture, &used).await.unwrap().refresh_token, used.refresh_token);
    }
    assert_eq!(reason(refresh(&fixture, &idle).await), "REFRESH_TOKEN_INVALID");
    // After 30 days the person signs in again in any case.
    for _ in 0..70 {
        fixture.pass(Duration::hours(10));
        let _ = refresh(&fixture, &used).await;
    }
    assert_eq!(reason(refresh(&fixture, &used).await), "REFRESH_TOKEN_INVALID");
}

async fn two_tabs_can_refresh_at_once(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let tokens = fixture.sign_in(OWNER).await.unwrap().tokens.unwrap();
    fixture.pass(Duration::minutes(10));
    let (sessions, refresh_token) = (fixture.sessions(), tokens.refresh_token);
    let outcomes = race(20, |_| {
        let request = RefreshSessionRequest { refresh_token: refresh_token.clone() };
        let mut sessions = sessions.clone();
        async move { reason(sessions.refresh_session(request).await) }
    });
    let outcomes = outcomes.await;
    assert!(outcomes.iter().all(|outcome| outcome == "OK"), "{outcomes:?}");
}

async fn list(caller: &Caller) -> Vec<Session> {
    let request = ListSessionsRequest::default();
    caller.sessions().list_sessions(request).await.unwrap().into_inner().sessions
}

async fn a_person_sees_their_sessions_and_ends_them(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let mut tokens = Vec::new();
    for _ in 0..4 {
        tokens.push(fixture.sign_in(OWNER).await.unwrap().tokens.unwrap());
    }
    let here = fixture.caller(&tokens[1].access_token);
    let sessions = list(&here).await;
    let current: Vec<_> = sessions.iter().map(|session| session.is_current).collect();
    assert_eq!(current, [false, false, true, false], "the newest is first");

    let request = RevokeSessionRequest { id: sessions[1].id.clone() };
    for _ in 0..2 {
        here.sessions().revoke_session(request.clone()).await.unwrap();
    }
    assert_eq!(list(&here).await.len(), 3);
    assert_eq!(reason(refresh(&fixture, &tokens[2]).await), "REFRESH_TOKEN_INVALID");
    here.sessions().revoke_other_sessions(RevokeOtherSessionsRequest {}).await.unwrap();
    assert_eq!(list(&here).await, [sessions[2].clone()]);
    for ended in [&tokens[0], &tokens[3]] {
        assert_eq!(reason(refresh(&fixture, ended).await), "REFRESH_TOKEN_INVALID");
        let mut there = fixture.caller(&ended.access_token).sessions();
        let answer = there.list_sessions(ListSessionsRequest::default()).await;
        assert_eq!(reason(answer), "TOKEN_INVALID");
    }
}

async fn nobody_ends_the_session_of_another_person(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let tokens = fixture.sign_in(OWNER).await.unwrap().tokens.unwrap();
    let session = list(&fixture.caller(&tokens.access_token)).await.pop().unwrap();
    let request = RevokeSessionRequest { id: session.id };
    let answer = fixture.person().sessions().revoke_session(request.clone()).await;
    assert_eq!(reason(answer), "SESSION_NOT_FOUND");
    let answer = fixture.account("users.read").sessions().revoke_session(request).await;
    assert_eq!(reason(answer), "TOKEN_INVALID");
    refresh(&fixture, &tokens).await.unwrap();
}

async fn a_manager_signs_a_person_out_everywhere(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let sessions = [fixture.sign_in(OWNER).await.unwrap(), fixture.sign_in(OWNER).await.unwrap()];
    let user_id = sessions[0].user.clone().unwrap().id;
    let request = RevokeUserSessionsRequest { user_id };
    for stranger in [fixture.person(), fixture.account("users.read")] {
        let answer = stranger.sessions().revoke_user_sessions(request.clone()).await;
        assert_eq!(reason(answer), "PERMISSION_MISSING");
    }
    for _ in 0..2 {
        fixture.manager().sessions().revoke_user_sessions(request.clone()).await.unwrap();
    }
    for session in sessions {
        let tokens = session.tokens.unwrap();
        assert_eq!(reason(refresh(&fixture, &tokens).await), "REFRESH_TOKEN_INVALID");
        let mut caller = fixture.caller(&tokens.access_token).sessions();
        assert_eq!(reason(caller.check_session(CheckSessionRequest {}).await), "TOKEN_INVALID");
    }
    let events = db::outbox::Entity::find().all(fixture.database.read()).await.unwrap();
    let changes = events.iter().filter(|event| event.routing_key == "identity.user.changed.v1");
    assert_eq!(changes.count(), 1, "a repetition changes nothing");
    fixture.sign_in(OWNER).await.unwrap();
}

/// Counts the hashes and the statements of a call.
async fn t18_known_and_unknown_addresses_cause_the_same_work(test_infra: TestInfra) {
    testkit::use_real_hashes();
    let fixture = TestService::set(test_infra).await;
    let statements = Arc::new(AtomicUsize::new(0));
    let counted = statements.clone();
    let database = fixture.database.clone().observed(move |_| {
        counted.fetch_add(1, Ordering::Relaxed);
    });
    let identity = Identity::open(&fixture.test_infra.infra, database).unwrap();
    let invited = CreateInvitedUserRequest { email: "ada@x.org".to_owned(), ..Default::default() };
    fixture.account("users.invite").users().create_invited_user(invited).await.unwrap();
    let work = || {
        let hashed = identity.hashing.hashed.swap(0, Ordering::Relaxed);
        (hashed, statements.swap(0, Ordering::Relaxed))
    };
    let device = || Device {
        remembered_token: String::new(),
        from: ClientNetwork::PLATFORM,
        ip: None,
        token: String::new(),
        name: String::new(),
        is_browser: true,
    };
    let (mut signing_in, mut forgetting) = (Vec::new(), Vec::new());
    for email in [OWNER.0, "ada@x.org", "nobody@x.org"] {
        let request = CreateSessionRequest {
            email: email.to_owned(),
            password: "a wrong password".to_owned(),
            device: None,
        };
        let answer = crate::authentication::sign_in::create_session::create_session(
            &identity,
            device(),
            request,
        )
        .await;
        assert!(matches!(answer, Err(Error::CredentialsInvalid)), "{answer:?}");
        signing_in.push(work());
        let request = RequestPasswordResetRequest { email: email.to_owned(), ..Default::default() };
        let answer = request_password_reset(&identity, device(), request).await;
        answer.unwrap();
        forgetting.push(work());
    }
    assert_eq!(signing_in[0].0, 1);
    assert!(signing_in[0].1 > 0 && forgetting[0].1 > 0);
    for calls in [signing_in, forgetting] {
        assert!(calls.iter().all(|work| *work == calls[0]), "{calls:?}");
    }
}

async fn a_flood_of_sign_ins_delays_no_other_call(mut test_infra: TestInfra) {
    testkit::use_real_hashes();
    // The hashes of a flood have a low priority. On a busy machine, the last ones would miss the usual deadline.
    Arc::make_mut(&mut test_infra.infra.settings).rpc_timeout = std::time::Duration::from_secs(60);
    let fixture = TestService::set(test_infra).await;
    let tokens = fixture.sign_in(OWNER).await.unwrap().tokens.unwrap();
    let mut users = fixture.caller(&tokens.access_token).users();
    let flood = race(500, |number| {
        let mut sessions = fixture.sessions();
        let request = CreateSessionRequest {
            email: format!("person-{number}@example.com"),
            password: "a wrong password".to_owned(),
            device: None,
        };
        async move { reason(sessions.create_session(request).await) }
    });
    let is_over = AtomicBool::new(false);
    let flood = async {
        let answers = flood.await;
        is_over.store(true, Ordering::Relaxed);
        answers
    };
    let (answers, ()) = tokio::join!(flood, async {
        for _ in 0..20 {
            users.get_current_user(GetCurrentUserRequest {}).await.unwrap();
        }
        assert!(!is_over.load(Ordering::Relaxed), "the other calls have waited for the flood");
    });
    // Each hash takes 19 MiB. What does not fit into the queue is refused at once.
    let of = |reason: &str| answers.iter().filter(|answer| *answer == reason).count();
    let checked = of("CREDENTIALS_INVALID");
    assert!(checked > 0 && of("BUSY") > 0, "{answers:?}");
    assert_eq!(checked + of("BUSY") + of("TOO_MANY_ATTEMPTS"), 500, "{answers:?}");
}

async fn a_browser_is_new_even_if_a_program_has_signed_in(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let sign_in = async |token: &str, is_browser: bool| {
        let request = CreateSessionRequest {
            email: OWNER.0.to_owned(),
            password: OWNER.1.to_owned(),
            device: Some(api::identity::v1::Device {
                token: token.to_owned(),
                is_browser,
                ..Default::default()
            }),
        };
        fixture.sessions().create_session(request).await.unwrap().into_inner().device_token
    };
    let mails = async || {
        let events = db::outbox::Entity::find().all(fixture.database.read()).await.unwrap();
        events.iter().filter(|event| event.routing_key == "identity.account.mail.v1").count()
    };
    let program = sign_in("", false).await;
    assert_eq!((sign_in(&program, false).await, mails().await), (program.clone(), 0));
    let browser = sign_in(&program, true).await;
    assert_eq!(mails().await, 1);
    assert_eq!((sign_in(&browser, true).await, mails().await), (browser, 1));
}

/// Another call can end the session or change the password while a password is being hashed.
async fn nothing_changes_after_the_session_or_the_password_has_ended(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let tokens = fixture.sign_in(OWNER).await.unwrap().tokens.unwrap();
    let token = tokens.access_token.as_str();
    let keys = &fixture.test_infra.infra.keys;
    let claims = keys.verify(token, &fixture.test_infra.infra.clock).await.unwrap().unwrap();
    let caller = service::Caller::from_claims(claims, token).unwrap();
    let now = fixture.test_infra.infra.clock.now();
    let tx = fixture.database.begin().await.unwrap();
    let chosen_at = user::lock(&tx, caller.subject).await.unwrap().unwrap().password_changed_at;
    assert!(lock_own(&tx, &caller, chosen_at, now).await.is_ok());
    let earlier = chosen_at.map(|at| at - Duration::seconds(1));
    let refused = lock_own(&tx, &caller, earlier, now).await;
    assert!(matches!(refused, Err(Error::CredentialsInvalid)));
    session::end(&tx, caller.session.unwrap(), now).await.unwrap();
    assert!(matches!(lock_own(&tx, &caller, chosen_at, now).await, Err(Error::TokenInvalid)));
}

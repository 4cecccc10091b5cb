use api::identity::v1::*;
use kernel::Duration;
use sea_orm::{ColumnTrait as _, EntityTrait as _, PaginatorTrait as _, QueryFilter as _};
use testkit::{TestInfra, race};

use crate::{
    entity::{device_login, session},
    testing::{Caller, OWNER, TestService, reason},
};

testkit::on_both_databases!(
    a_client_signs_a_person_in_without_a_password,
    t17_many_decisions_and_calls_begin_one_session,
    a_denied_or_expired_code_signs_nobody_in,
    #[long_on_postgres]
    an_approval_ends_with_the_session_of_the_browser,
    #[long_on_postgres]
    only_a_browser_can_approve,
    #[long_on_postgres]
    guessed_codes_must_wait,
);

async fn start(fixture: &TestService) -> StartDeviceLoginResponse {
    let request = StartDeviceLoginRequest { device_name: "usher, build-7".to_owned() };
    fixture.device_logins().start_device_login(request).await.unwrap().into_inner()
}

async fn finish(
    fixture: &TestService,
    login: &StartDeviceLoginResponse,
) -> FinishDeviceLoginResponse {
    let request = FinishDeviceLoginRequest { device_code: login.device_code.clone() };
    fixture.device_logins().finish_device_login(request).await.unwrap().into_inner()
}

/// Signs the owner in with a browser.
async fn browser(fixture: &TestService) -> Caller {
    fixture.caller(&fixture.sign_in(OWNER).await.unwrap().tokens.unwrap().access_token)
}

async fn approve(browser: &Caller, code: &str) -> String {
    let request = ApproveDeviceLoginRequest { user_code: code.to_owned() };
    reason(browser.device_logins().approve_device_login(request).await)
}

async fn deny(browser: &Caller, code: &str) -> String {
    let request = DenyDeviceLoginRequest { user_code: code.to_owned() };
    reason(browser.device_logins().deny_device_login(request).await)
}

async fn a_client_signs_a_person_in_without_a_password(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let login = start(&fixture).await;
    assert!(login.verification_url.ends_with("/device"), "{}", login.verification_url);
    assert_eq!(finish(&fixture, &login).await.state(), DeviceLoginState::Pending);
    assert_eq!(finish(&fixture, &login).await.state(), DeviceLoginState::Pending);
    fixture.pass(Duration::seconds(3));
    assert_eq!(finish(&fixture, &login).await.state(), DeviceLoginState::SlowDown);
    fixture.pass(Duration::seconds(2));
    assert_eq!(finish(&fixture, &login).await.state(), DeviceLoginState::Pending);

    let browser = browser(&fixture).await;
    let typed = login.user_code.to_lowercase().replace('-', " ");
    let request = GetDeviceLoginRequest { user_code: typed.clone() };
    let shown = browser.device_logins().get_device_login(request).await.unwrap().into_inner();
    let shown = shown.device_login.unwrap();
    let about = (&*shown.user_code, &*shown.device_name, &*shown.ip_address);
    assert_eq!(about, (&*login.user_code, "usher, build-7", "127.0.0.1"));
    // People click twice.
    for _ in 0..2 {
        assert_eq!(approve(&browser, &typed).await, "OK");
    }
    assert_eq!(deny(&browser, &typed).await, "CODE_WRONG");

    let finished = finish(&fixture, &login).await;
    assert_eq!(finished.state(), DeviceLoginState::Approved);
    assert_eq!(finished.user.unwrap().email, OWNER.0);
    let tokens = finished.tokens.unwrap();
    let program = fixture.caller(&tokens.access_token);
    let sessions = program.sessions().list_sessions(ListSessionsRequest::default()).await;
    let sessions = sessions.unwrap().into_inner().sessions;
    assert_eq!((sessions.len(), &*sessions[0].device_name), (2, "usher, build-7"));
    assert_eq!(finish(&fixture, &login).await.state(), DeviceLoginState::Expired);
    // It is the session of a client: it lasts for 14 days without use.
    fixture.pass(Duration::days(13));
    let request = RefreshSessionRequest { refresh_token: tokens.refresh_token };
    fixture.sessions().refresh_session(request).await.unwrap();
}

async fn t17_many_decisions_and_calls_begin_one_session(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let login = start(&fixture).await;
    let token = fixture.sign_in(OWNER).await.unwrap().tokens.unwrap().access_token;
    let decisions = race(50, |number| {
        let (browser, code) = (fixture.caller(&token), login.user_code.clone());
        async move {
            match number % 2 {
                0 => (true, approve(&browser, &code).await),
                _ => (false, deny(&browser, &code).await),
            }
        }
    });
    let decisions = decisions.await;
    let counted: Vec<_> =
        decisions.iter().filter(|(_, answer)| answer == "OK").map(|(kind, _)| *kind).collect();
    assert!(!counted.is_empty(), "{decisions:?}");
    assert!(counted.iter().all(|kind| *kind == counted[0]), "{decisions:?}");

    let login = start(&fixture).await;
    assert_eq!(approve(&fixture.caller(&token), &login.user_code).await, "OK");
    let finished = race(50, |_| {
        let (mut logins, device_code) = (fixture.device_logins(), login.device_code.clone());
        async move {
            let request = FinishDeviceLoginRequest { device_code };
            logins.finish_device_login(request).await.unwrap().into_inner()
        }
    });
    let finished = finished.await;
    assert_eq!(finished.iter().filter(|answer| answer.tokens.is_some()).count(), 1);
    let expired = finished.iter().filter(|answer| answer.state() == DeviceLoginState::Expired);
    assert_eq!(expired.count(), 49);
    let sessions = session::Entity::find().filter(session::Column::Generation.eq(1));
    assert_eq!(sessions.count(fixture.database.read()).await.unwrap(), 1);
    let is_mail = db::outbox::Column::RoutingKey.eq("identity.account.mail.v1");
    let mails = db::outbox::Entity::find().filter(is_mail).count(fixture.database.read()).await;
    assert_eq!(mails.unwrap(), 2, "one about the browser, and one about the program");
}

async fn a_denied_or_expired_code_signs_nobody_in(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (denied, approved, open) =
        (start(&fixture).await, start(&fixture).await, start(&fixture).await);
    let browser_before = browser(&fixture).await;
    assert_eq!(deny(&browser_before, &denied.user_code).await, "OK");
    assert_eq!(approve(&browser_before, &denied.user_code).await, "CODE_WRONG");
    assert_eq!(finish(&fixture, &denied).await.state(), DeviceLoginState::Denied);
    assert_eq!(approve(&browser_before, &approved.user_code).await, "OK");

    fixture.pass(Duration::minutes(10));
    for login in [&denied, &approved, &open] {
        assert_eq!(finish(&fixture, login).await.state(), DeviceLoginState::Expired);
    }
    assert_eq!(approve(&browser(&fixture).await, &open.user_code).await, "CODE_WRONG");
    let forged = StartDeviceLoginResponse { device_code: "x".repeat(70), ..open };
    assert_eq!(finish(&fixture, &forged).await.state(), DeviceLoginState::Expired);

    fixture.pass(Duration::seconds(1));
    device_login::prune(&fixture.database, fixture.test_infra.infra.clock.now()).await.unwrap();
    assert_eq!(device_login::Entity::find().count(fixture.database.read()).await.unwrap(), 0);
}

async fn an_approval_ends_with_the_session_of_the_browser(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let login = start(&fixture).await;
    let (stolen, own) = (browser(&fixture).await, browser(&fixture).await);
    assert_eq!(approve(&stolen, &login.user_code).await, "OK");
    own.sessions().revoke_other_sessions(RevokeOtherSessionsRequest {}).await.unwrap();
    assert_eq!(finish(&fixture, &login).await.state(), DeviceLoginState::Expired);
}

async fn only_a_browser_can_approve(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let login = start(&fixture).await;
    let request = CreateSessionRequest {
        email: OWNER.0.to_owned(),
        password: OWNER.1.to_owned(),
        device: None,
    };
    let program = fixture.sessions().create_session(request).await.unwrap().into_inner();
    let program = fixture.caller(&program.tokens.unwrap().access_token);
    for caller in [program, fixture.account("users.read")] {
        assert_eq!(approve(&caller, &login.user_code).await, "TOKEN_INVALID");
    }
    assert_eq!(finish(&fixture, &login).await.state(), DeviceLoginState::Pending);
}

async fn guessed_codes_must_wait(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let login = start(&fixture).await;
    let browser = browser(&fixture).await;
    // Right codes in between give no further guesses, because everybody can get one.
    for letter in "BCDFGHJKLM".chars() {
        let guess = letter.to_string().repeat(8);
        assert_eq!(approve(&browser, &guess).await, "CODE_WRONG");
        if letter == 'F' {
            assert_eq!(approve(&browser, &login.user_code).await, "OK");
        }
    }
    assert_eq!(approve(&browser, "NNNN-NNNN").await, "TOO_MANY_ATTEMPTS");
    assert_eq!(approve(&browser, &login.user_code).await, "TOO_MANY_ATTEMPTS");
}

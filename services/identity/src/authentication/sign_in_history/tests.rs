use api::identity::v1::{SignInOutcome::*, *};
use kernel::{Duration, Uuid};
use prost::Message as _;
use sea_orm::{EntityTrait as _, PaginatorTrait as _, sea_query::Expr};
use testkit::TestInfra;

use crate::{
    Identity,
    entity::{sign_in, user},
    testing::{OWNER, TestService, reason, violations},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    sign_ins_are_recorded_with_their_reason_browser_and_network,
    #[long_on_postgres]
    unknown_addresses_store_nothing,
    #[long_on_postgres]
    many_wrong_passwords_make_two_entries,
    sign_ins_are_for_the_person_and_for_staff,
    operators_count_the_sign_ins_of_24_hours,
    #[long_on_postgres]
    sign_ins_are_erased_with_the_account,
    old_sign_ins_are_deleted_and_long_histories_are_cut,
    #[long_on_postgres]
    other_services_hear_of_one_sign_in_a_day,
    users_are_found_by_their_last_sign_in_and_their_mfa,
    #[long_on_postgres]
    the_help_desk_lifts_a_lockout_three_times_a_day,
    #[long_on_postgres]
    the_help_desk_sends_a_password_reset_and_changes_no_account,
);

const WRONG: (&str, &str) = (OWNER.0, "a wrong password");

/// Signs in through the gateway, which names the person's IP address.
async fn sign_in_from(fixture: &TestService, (email, password): (&str, &str), ip: &str) -> String {
    let device = Device {
        ip_address: ip.to_owned(),
        name: "Firefox, Linux".to_owned(),
        is_browser: true,
        ..Default::default()
    };
    let request = CreateSessionRequest {
        email: email.to_owned(),
        password: password.to_owned(),
        device: Some(device),
    };
    reason(fixture.account("sessions.forward").sessions().create_session(request).await)
}

async fn invite(fixture: &TestService, email: &str) -> String {
    let request = CreateInvitedUserRequest { email: email.to_owned(), ..Default::default() };
    let answer = fixture.account("users.invite").users().create_invited_user(request).await;
    answer.unwrap().into_inner().user.unwrap().id
}

async fn stored(fixture: &TestService) -> u64 {
    sign_in::Entity::find().count(fixture.database.read()).await.unwrap()
}

/// The names of the fields in each event about a change of a user.
async fn changed_fields(fixture: &TestService) -> Vec<String> {
    let events = db::outbox::Entity::find().all(fixture.database.read()).await.unwrap();
    let changes = events.iter().filter(|it| it.routing_key == "identity.user.changed.v1");
    let changes = changes.map(|it| UserChanged::decode(&*it.payload).unwrap());
    changes.filter(|it| !it.actor_id.is_empty()).flat_map(|it| it.fields).collect()
}

async fn sign_ins_are_recorded_with_their_reason_browser_and_network(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    sign_in_from(&fixture, WRONG, "2001:db8:1:2:3:4:5:6").await;
    fixture.pass(Duration::seconds(1));
    sign_in_from(&fixture, OWNER, "192.0.2.7").await;
    let found = fixture.sign_ins(&fixture.id_of(OWNER.0).await, 2).await;
    let facts: Vec<_> = found.iter().map(|it| (it.outcome(), it.network.as_str())).collect();
    assert_eq!(facts, [(Succeeded, "192.0.2.7"), (WrongPassword, "2001:db8:1:2::")]);
    for entry in &found {
        assert_eq!(entry.device_name, "Firefox, Linux");
        assert_eq!(entry.methods, ["password"]);
    }
    assert_eq!(found[0].attempted_at, Some(api::timestamp(fixture.test_infra.infra.clock.now())));

    let ada = invite(&fixture, "ada@example.com").await;
    sign_in_from(&fixture, ("ada@example.com", "a guess"), "192.0.2.7").await;
    assert_eq!(fixture.sign_ins(&ada, 1).await[0].outcome(), NotEnrolled);
}

async fn unknown_addresses_store_nothing(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    fixture.sign_in(("nobody@example.com", "a guess")).await.unwrap_err();
    fixture.sign_in(WRONG).await.unwrap_err();
    fixture.sign_ins(&fixture.id_of(OWNER.0).await, 1).await;
    assert_eq!(stored(&fixture).await, 1);
}

async fn many_wrong_passwords_make_two_entries(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let id = fixture.id_of(OWNER.0).await;
    // The second half is added to the stored entry.
    for attempts in [25, 50] {
        for _ in 0..25 {
            fixture.sign_in(WRONG).await.unwrap_err();
        }
        let found = fixture.sign_ins(&id, attempts).await;
        let mut found: Vec<_> = found.iter().map(|it| (it.outcome(), it.attempts)).collect();
        found.sort_unstable();
        assert_eq!(found, [(WrongPassword, 10), (LockedOut, attempts - 10)]);
    }
}

async fn sign_ins_are_for_the_person_and_for_staff(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    for _ in 0..3 {
        fixture.pass(Duration::minutes(15));
        fixture.sign_in(WRONG).await.unwrap_err();
    }
    fixture.pass(Duration::seconds(1));
    let owner = fixture.owner().await;
    let id = fixture.id_of(OWNER.0).await;
    let all = fixture.sign_ins(&id, 4).await;
    let mut own = ListSignInsRequest { page_size: 2, ..Default::default() };
    for expected in all.chunks(2) {
        let page = owner.sessions().list_sign_ins(own.clone()).await.unwrap().into_inner();
        assert_eq!(page.sign_ins, expected);
        own.page_token = page.next_page_token;
    }
    assert_eq!(own.page_token, "");

    let of_owner = ListSignInsRequest { user_id: id.clone(), ..Default::default() };
    assert_eq!(reason(fixture.manager().sessions().list_sign_ins(of_owner.clone()).await), "OK");
    for who in [fixture.person(), fixture.account("users.read")] {
        let reset = SendPasswordResetRequest { id: id.clone(), ..Default::default() };
        let refusals = [
            reason(who.sessions().list_sign_ins(of_owner.clone()).await),
            reason(
                who.users()
                    .get_sign_in_status(GetSignInStatusRequest {
                        id: id.clone(),
                        ..Default::default()
                    })
                    .await,
            ),
            reason(who.users().unlock_user(UnlockUserRequest { id: id.clone() }).await),
            reason(who.users().send_password_reset(reset).await),
        ];
        assert_eq!(refusals, ["PERMISSION_MISSING"; 4]);
    }
}

async fn sign_ins_are_erased_with_the_account(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let id = invite(&fixture, "ada@example.com").await;
    let guess = ("ada@example.com", "a guess");
    fixture.sign_in(guess).await.unwrap_err();
    fixture.sign_ins(&id, 1).await;
    // This one may still be in the buffer, and must not hold up the others.
    fixture.sign_in(guess).await.unwrap_err();
    let request = EraseUserRequest { id, ..Default::default() };
    fixture.manager().users().erase_user(request).await.unwrap();
    fixture.sign_in(OWNER).await.unwrap();
    fixture.sign_ins(&fixture.id_of(OWNER.0).await, 1).await;
    assert_eq!(stored(&fixture).await, 1);
}

#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn a_locked_account_holds_up_no_sign_in_of_another() {
    let fixture = TestService::set(TestInfra::postgres().await).await;
    let ada = invite(&fixture, "ada@example.com").await;
    let tx = fixture.database.begin().await.unwrap();
    user::lock(&tx, Uuid::parse_str(&ada).unwrap()).await.unwrap();
    fixture.sign_in(("ada@example.com", "a guess")).await.unwrap_err();
    fixture.sign_in(OWNER).await.unwrap();
    fixture.sign_ins(&fixture.id_of(OWNER.0).await, 1).await;
    assert_eq!(stored(&fixture).await, 1);
    tx.commit().await.unwrap();
    fixture.sign_ins(&ada, 1).await;
}

async fn old_sign_ins_are_deleted_and_long_histories_are_cut(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    let id = fixture.id_of(OWNER.0).await;
    let infra = &fixture.test_infra.infra;
    let prune = async || {
        let retention = infra.settings.sign_in_retention;
        sign_in::prune(&fixture.database, infra.clock.now(), retention).await.unwrap();
        stored(&fixture).await
    };
    fixture.sign_in(OWNER).await.unwrap();
    fixture.sign_ins(&id, 1).await;
    fixture.pass(Duration::days(89));
    assert_eq!(prune().await, 1);
    fixture.pass(Duration::days(2));
    assert_eq!(prune().await, 0);

    let entry = |age| sign_in::Model {
        id: fixture.new_id(),
        user_id: Uuid::parse_str(&id).unwrap(),
        attempted_at: infra.clock.now() - Duration::seconds(age),
        ..Default::default()
    };
    let tx = fixture.database.begin().await.unwrap();
    sign_in::add(&tx, (0..1_050).map(entry).collect()).await.unwrap();
    tx.commit().await.unwrap();
    assert_eq!(prune().await, 1_000);
}

async fn other_services_hear_of_one_sign_in_a_day(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    let id = fixture.id_of(OWNER.0).await;
    let identity = Identity::open(&fixture.test_infra.infra, fixture.database.clone()).unwrap();
    let mut announced = Vec::new();
    for (minutes, outcome) in [(0, Succeeded), (1, Succeeded), (1_440, NoAccess), (1, Succeeded)] {
        fixture.pass(Duration::minutes(minutes));
        let entry = sign_in::Model {
            id: fixture.new_id(),
            user_id: Uuid::parse_str(&id).unwrap(),
            attempted_at: identity.clock.now(),
            outcome: outcome.into(),
            ..Default::default()
        };
        let tx = fixture.database.begin().await.unwrap();
        super::flush::store(&identity, &tx, &[entry]).await.unwrap();
        // The relay cannot see the event, and so cannot take it, before the commit.
        let events = db::outbox::Entity::find().all(&*tx).await.unwrap();
        let now = Some(api::timestamp(identity.clock.now()));
        let expected = UserSignedIn { user_id: id.clone(), signed_in_at: now }.encode_to_vec();
        let is_about = |it: &db::outbox::Model| it.routing_key == "identity.user.signed_in.v1";
        announced.push(events.iter().any(|it| is_about(it) && it.payload == expected));
        tx.commit().await.unwrap();
    }
    assert_eq!(announced, [true, false, false, true]);
}

async fn users_are_found_by_their_last_sign_in_and_their_mfa(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    invite(&fixture, "ada@example.com").await;
    let find = async |inactive_days, without_mfa| {
        let request = ListUsersRequest { inactive_days, without_mfa, ..Default::default() };
        fixture.helpdesk().users().list_users(request).await
    };
    let emails = async |inactive_days, without_mfa| {
        let users = find(inactive_days, without_mfa).await.unwrap().into_inner().users;
        Vec::from_iter(users.into_iter().map(|user| user.email))
    };
    assert_eq!(emails(90, false).await, [""; 0]);
    fixture.pass(Duration::days(91));
    assert_eq!(emails(90, false).await, [OWNER.0]);
    // A failure is no sign-in.
    let id = fixture.id_of(OWNER.0).await;
    fixture.sign_in(WRONG).await.unwrap_err();
    fixture.sign_ins(&id, 1).await;
    assert_eq!(emails(90, false).await, [OWNER.0]);
    fixture.sign_in(OWNER).await.unwrap();
    fixture.sign_ins(&id, 2).await;
    assert_eq!(emails(90, false).await, [""; 0]);

    let now = fixture.test_infra.infra.clock.now();
    let owner = find(0, true).await.unwrap().into_inner().users.pop().unwrap();
    assert_eq!((owner.last_sign_in_at, owner.has_mfa), (Some(api::timestamp(now)), Some(false)));
    let add_factor =
        user::Entity::update_many().col_expr(user::Column::FirstFactorAt, Expr::value(now));
    assert_eq!(emails(0, true).await, [OWNER.0]);
    add_factor.exec(fixture.database.write()).await.unwrap();
    assert_eq!(emails(0, true).await, [""; 0]);
    assert_eq!(violations(find(-1, false).await), ["inactive_days"]);
}

async fn the_help_desk_lifts_a_lockout_three_times_a_day(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let id = fixture.id_of(OWNER.0).await;
    for round in 0..4 {
        assert_eq!(fixture.sign_in_status(&id).await.locked_until, None);
        for _ in 0..10 {
            assert_eq!(sign_in_from(&fixture, WRONG, "192.0.2.7").await, "CREDENTIALS_INVALID");
        }
        assert_eq!(sign_in_from(&fixture, OWNER, "192.0.2.7").await, "TOO_MANY_ATTEMPTS");
        fixture.sign_ins(&id, 11 * (round + 1)).await;
        let status = fixture.sign_in_status(&id).await;
        assert!(status.locked_until.is_some() && !status.is_locked_by_codes, "{status:?}");
        let request = UnlockUserRequest { id: id.clone() };
        let answer = fixture.helpdesk().users().unlock_user(request).await;
        assert_eq!(reason(answer), if round < 3 { "OK" } else { "TOO_MANY_ATTEMPTS" });
    }
    assert_eq!(sign_in_from(&fixture, OWNER, "192.0.2.7").await, "TOO_MANY_ATTEMPTS");
    assert_eq!(changed_fields(&fixture).await, ["lockout"; 3]);
}

async fn the_help_desk_sends_a_password_reset_and_changes_no_account(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let helpdesk = fixture.helpdesk();
    let send = async |id: &str| {
        let request = SendPasswordResetRequest { id: id.to_owned(), ..Default::default() };
        reason(helpdesk.users().send_password_reset(request).await)
    };
    let id = fixture.id_of(OWNER.0).await;
    // A retry sends nothing, and does not count.
    let once =
        SendPasswordResetRequest { id: id.clone(), request_id: fixture.new_id().to_string() };
    for _ in 0..2 {
        helpdesk.users().send_password_reset(once.clone()).await.unwrap();
    }
    for expected in ["OK", "OK", "TOO_MANY_ATTEMPTS"] {
        assert_eq!(send(&id).await, expected);
    }
    let events = db::outbox::Entity::find().all(fixture.database.read()).await.unwrap();
    assert_eq!(events.iter().filter(|it| it.routing_key == "identity.account.mail.v1").count(), 3);
    assert_eq!(changed_fields(&fixture).await, ["password_reset"; 3]);
    fixture.sign_in(OWNER).await.unwrap();

    let id = invite(&fixture, "ada@example.com").await;
    assert_eq!(send(&id).await, "USER_NOT_ENROLLED");
    assert_eq!(send(&Uuid::from_u128(7).to_string()).await, "USER_NOT_FOUND");
    let mut users = helpdesk.users();
    assert_eq!(
        reason(users.get_user(GetUserRequest { id: id.clone(), ..Default::default() }).await),
        "OK"
    );
    let refusals = [
        reason(users.suspend_user(SuspendUserRequest { id: id.clone() }).await),
        reason(users.resume_user(ResumeUserRequest { id: id.clone() }).await),
        reason(users.erase_user(EraseUserRequest { id, ..Default::default() }).await),
    ];
    assert_eq!(refusals, ["PERMISSION_MISSING"; 3]);
}

async fn operators_count_the_sign_ins_of_24_hours(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let user_id = fixture.id_of(OWNER.0).await.parse().unwrap();
    let clock = &fixture.test_infra.infra.clock;
    let record = async |outcome: SignInOutcome, attempts, application_id| {
        let entry = sign_in::Model {
            id: clock.new_id(),
            user_id,
            attempted_at: clock.now(),
            attempts,
            outcome: outcome.into(),
            application_id,
            ..Default::default()
        };
        let tx = fixture.database.begin().await.unwrap();
        sign_in::add(&tx, vec![entry]).await.unwrap();
        tx.commit().await.unwrap();
    };
    record(Succeeded, 100, None).await;
    fixture.pass(Duration::hours(1));
    record(Succeeded, 2, None).await;
    record(Succeeded, 50, Some(Uuid::max())).await;
    fixture.pass(Duration::hours(23));
    for (outcome, attempts) in [(WrongPassword, 3), (WrongCode, 1), (LockedOut, 7)] {
        record(outcome, attempts, None).await;
    }

    let count = async |scope| {
        fixture.account(scope).sessions().count_sign_ins(CountSignInsRequest {}).await
    };
    let hours = count("operations.manage").await.unwrap().into_inner().hours;
    let counts: Vec<_> = hours.iter().map(|it| [it.succeeded, it.failed, it.locked_out]).collect();
    assert_eq!(counts, [&[[2, 0, 0]][..], &[[0; 3]; 22], &[[0, 4, 7]]].concat());
    assert_eq!(reason(count("users.invite").await), "PERMISSION_MISSING");
}

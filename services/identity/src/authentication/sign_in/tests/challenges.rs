use tonic::Code;

use super::*;

testkit::on_both_databases!(
    a_client_that_retries_a_refused_refresh_fills_no_table,
    at_most_20_browsers_are_remembered,
    a_challenge_gives_one_session_and_only_when_it_is_done,
    #[long_on_postgres]
    nobody_signs_in_while_the_policy_is_unknown,
    #[long_on_postgres]
    a_stricter_policy_stops_a_refresh_until_the_factor_is_proved,
    #[long_on_postgres]
    t24_a_new_password_waits_for_the_strong_factor,
    #[long_on_postgres]
    t24_a_new_password_waits_for_the_set_up_and_for_the_phone,
    #[long_on_postgres]
    a_link_takes_no_challenge_of_a_sign_in,
    #[long_on_postgres]
    a_client_gets_no_more_than_the_browser_that_approves_it,
    #[long_on_postgres]
    t35_a_remembered_browser_answers_no_stronger_demand,
    a_browser_is_forgotten_when_factors_or_password_change,
    #[long_on_postgres]
    t35_a_remembered_browser_changes_no_password_and_erases_no_account,
    #[long_on_postgres]
    a_step_names_the_organisation_that_demands_it,
    #[long_on_postgres]
    a_new_password_keeps_the_time_of_the_first,
    #[long_on_postgres]
    without_an_sms_gateway_codes_go_by_email,
);

const NEW: &str = "an old grey mare";

/// Asks for a new password, and returns the token of the emailed link.
pub(super) async fn password_link(fixture: &TestService) -> String {
    let request = RequestPasswordResetRequest { email: OWNER.0.to_owned(), ..Default::default() };
    fixture.links().request_password_reset(request).await.unwrap();
    fixture.link(Purpose::Password, AccountMail::PasswordReset).await
}

pub(super) async fn reset(
    fixture: &TestService,
    link: &str,
    challenge: &str,
) -> Result<ResetPasswordResponse, Status> {
    let request = ResetPasswordRequest {
        link_token: link.to_owned(),
        password: NEW.to_owned(),
        device: None,
        challenge_token: challenge.to_owned(),
    };
    Ok(fixture.links().reset_password(request).await?.into_inner())
}

async fn sign_in_remembered(
    fixture: &TestService,
    password: &str,
    remembered_token: &str,
) -> String {
    let device = Device {
        is_browser: true,
        remembered_token: remembered_token.to_owned(),
        ..Default::default()
    };
    let request = CreateSessionRequest {
        email: OWNER.0.to_owned(),
        password: password.to_owned(),
        device: Some(device),
    };
    reason(fixture.sessions().create_session(request).await)
}

async fn a_challenge_gives_one_session_and_only_when_it_is_done(test_infra: TestInfra) {
    let fixture = fixture(test_infra).await;
    fixture.want_factor(SignInFactor::Code);
    let token = fixture.challenge().await;
    assert_eq!(reason(fixture.complete(&token).await), "CHALLENGE_STEP_WRONG");
    assert_eq!(fixture.enter_code(&token).await, OWNER.0);

    let request = CompleteFactorChallengeRequest { challenge_token: token, ..Default::default() };
    let answers = testkit::race(20, |_| {
        let mut factors = fixture.factors();
        let request = request.clone();
        async move { factors.complete_factor_challenge(request).await }
    });
    let sessions = Vec::from_iter(answers.await.into_iter().flatten());
    assert_eq!(sessions.len(), 1);
    fixture.refresh(sessions[0].get_ref().tokens.as_ref().unwrap()).await.unwrap();
}

async fn nobody_signs_in_while_the_policy_is_unknown(test_infra: TestInfra) {
    let fixture = fixture(test_infra).await;
    let tokens = fixture.sign_in(OWNER).await.unwrap().tokens.unwrap();
    let link = password_link(&fixture).await;
    for code in [Code::Unavailable, Code::Unimplemented] {
        fixture.organisations().policy_failure = Some(code);
        assert_eq!(reason(fixture.sign_in(OWNER).await), "Unavailable", "{code:?}");
        assert_eq!(reason(fixture.refresh(&tokens).await), "Unavailable", "{code:?}");
        assert_eq!(reason(reset(&fixture, &link, "").await), "Unavailable", "{code:?}");
    }

    fixture.organisations().policy_failure = None;
    fixture.organisations().rpc_without_policy = Some("GetSignInPolicy");
    assert_eq!(reason(fixture.sign_in(OWNER).await), "Internal");
}

async fn a_stricter_policy_stops_a_refresh_until_the_factor_is_proved(test_infra: TestInfra) {
    let fixture = fixture(test_infra).await;
    let request = CreateSessionRequest {
        email: OWNER.0.to_owned(),
        password: OWNER.1.to_owned(),
        device: None,
    };
    let program =
        fixture.sessions().create_session(request).await.unwrap().into_inner().tokens.unwrap();
    let browser = fixture.sign_in(OWNER).await.unwrap().tokens.unwrap();
    fixture.want_factor(SignInFactor::Code);
    for tokens in [program, browser] {
        let token = challenge_of(fixture.refresh(&tokens).await);
        assert_eq!(
            challenge_of(fixture.refresh(&tokens).await),
            token,
            "a repetition stores nothing"
        );
        fixture.enter_code(&token).await;
        assert_eq!(fixture.complete(&token).await.unwrap().tokens, None);
        fixture.refresh(&tokens).await.unwrap();
    }
}

async fn t24_a_new_password_waits_for_the_strong_factor(test_infra: TestInfra) {
    let fixture = fixture(test_infra).await;
    let WithApp { app, tokens, .. } = fixture.with_app().await;
    let link = password_link(&fixture).await;
    let token = challenge_of(reset(&fixture, &link, "").await);
    assert_eq!(challenge_of(reset(&fixture, &link, &token).await), token);
    assert_eq!(reason(fixture.sign_in((OWNER.0, NEW)).await), "CREDENTIALS_INVALID");
    fixture.refresh(&tokens).await.unwrap();

    fixture.answer(&token, fixture.shown_by(&app)).await.unwrap();
    assert_eq!(
        reason(fixture.complete(&token).await),
        "CHALLENGE_INVALID",
        "it has proved no password"
    );
    let after = reset(&fixture, &link, &token).await.unwrap().tokens.unwrap();
    fixture.refresh(&after).await.unwrap();
}

async fn t24_a_new_password_waits_for_the_set_up_and_for_the_phone(test_infra: TestInfra) {
    let fixture = fixture(test_infra).await;
    fixture.want_factor(SignInFactor::Strong);
    let link = password_link(&fixture).await;
    assert_eq!(
        fixture.step(&challenge_of(reset(&fixture, &link, "").await)).await,
        FactorStep::SetUp
    );

    fixture.with_phone().await;
    let token = challenge_of(reset(&fixture, &link, "").await);
    assert_eq!(fixture.enter_code(&token).await, PHONE);
    reset(&fixture, &link, &token).await.unwrap();
}

async fn a_link_takes_no_challenge_of_a_sign_in(test_infra: TestInfra) {
    let fixture = fixture(test_infra).await;
    fixture.want_factor(SignInFactor::Code);
    let token = fixture.challenge().await;
    fixture.enter_code(&token).await;
    let link = password_link(&fixture).await;
    assert_eq!(reason(reset(&fixture, &link, &token).await), "CHALLENGE_INVALID");
    // The link itself has proved the mailbox.
    fixture.refresh(&reset(&fixture, &link, "").await.unwrap().tokens.unwrap()).await.unwrap();
    assert_eq!(
        reason(fixture.complete(&token).await),
        "CHALLENGE_INVALID",
        "the password has changed"
    );
}

async fn a_client_gets_no_more_than_the_browser_that_approves_it(test_infra: TestInfra) {
    let fixture = fixture(test_infra).await;
    let browser = fixture.sign_in(OWNER).await.unwrap().tokens.unwrap();
    let approved = async || {
        let login = fixture
            .device_logins()
            .start_device_login(StartDeviceLoginRequest::default())
            .await
            .unwrap()
            .into_inner();
        let request = ApproveDeviceLoginRequest { user_code: login.user_code };
        fixture.own(&browser).device_logins().approve_device_login(request).await.unwrap();
        let request = FinishDeviceLoginRequest { device_code: login.device_code };
        fixture.device_logins().finish_device_login(request).await.unwrap().into_inner().tokens
    };
    fixture.want_factor(SignInFactor::Code);
    assert_eq!(approved().await, None);

    let token = challenge_of(fixture.refresh(&browser).await);
    fixture.enter_code(&token).await;
    fixture.complete(&token).await.unwrap();
    let program = fixture.refresh(&approved().await.unwrap()).await.unwrap();
    // The client has proved nothing itself.
    assert_eq!(
        fixture.step(&fixture.begin(&program, FactorGoal::AddFactor).await).await,
        FactorStep::Password
    );
}

async fn t35_a_remembered_browser_answers_no_stronger_demand(test_infra: TestInfra) {
    let fixture = fixture(test_infra).await;
    fixture.want_factor(SignInFactor::Code);
    let token = fixture.challenge().await;
    fixture.enter_code(&token).await;
    let remembered = fixture.complete(&token).await.unwrap().remembered_token;
    assert_eq!(sign_in_remembered(&fixture, OWNER.1, &remembered).await, "OK");

    fixture.want_factor(SignInFactor::Strong);
    assert_eq!(sign_in_remembered(&fixture, OWNER.1, &remembered).await, "SECOND_FACTOR_REQUIRED");
    fixture.want_factor(SignInFactor::Code);
    fixture.pass(Duration::days(30) - Duration::minutes(1));
    assert_eq!(sign_in_remembered(&fixture, OWNER.1, &remembered).await, "OK");
    fixture.pass(Duration::minutes(1));
    assert_eq!(sign_in_remembered(&fixture, OWNER.1, &remembered).await, "SECOND_FACTOR_REQUIRED");
}

async fn a_browser_is_forgotten_when_factors_or_password_change(test_infra: TestInfra) {
    let fixture = fixture(test_infra).await;
    let WithApp { recovery_codes, tokens, .. } = fixture.with_app().await;
    let remember = async |recovery_code: &str| {
        let token = fixture.challenge().await;
        fixture.answer(&token, code(recovery_code)).await.unwrap();
        let remembered = fixture.complete(&token).await.unwrap().remembered_token;
        assert_eq!(sign_in_remembered(&fixture, OWNER.1, &remembered).await, "OK");
        remembered
    };
    let remembered = remember(&recovery_codes[0]).await;
    let renewed =
        fixture.own(&tokens).factors().renew_recovery_codes(RenewRecoveryCodesRequest {}).await;
    assert_eq!(sign_in_remembered(&fixture, OWNER.1, &remembered).await, "SECOND_FACTOR_REQUIRED");

    let remembered = remember(&renewed.unwrap().into_inner().recovery_codes[0]).await;
    let request = ChangePasswordRequest {
        current_password: OWNER.1.to_owned(),
        new_password: NEW.to_owned(),
    };
    fixture.own(&tokens).users().change_password(request).await.unwrap();
    assert_eq!(sign_in_remembered(&fixture, NEW, &remembered).await, "SECOND_FACTOR_REQUIRED");
}

async fn without_an_sms_gateway_codes_go_by_email(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    fixture.want(SignInFactor::Code, PhoneNumberPolicy::Required);
    let token = fixture.challenge().await;
    assert_eq!(fixture.enter_code(&token).await, OWNER.0);
    assert_eq!(
        reason(fixture.answer(&token, Answer::Phone(String::new())).await),
        "INVALID_ARGUMENT"
    );
    fixture.answer(&token, Answer::Phone(PHONE.to_owned())).await.unwrap();
    let user = fixture.complete(&token).await.unwrap().user.unwrap();
    assert_eq!((&*user.phone, user.phone_confirmed), (PHONE, false));
    assert_eq!(fixture.enter_code(&fixture.challenge().await).await, OWNER.0);
}

async fn a_client_that_retries_a_refused_refresh_fills_no_table(test_infra: TestInfra) {
    let fixture = fixture(test_infra).await;
    let tokens = fixture.sign_in(OWNER).await.unwrap().tokens.unwrap();
    fixture.want_factor(SignInFactor::Strong);
    let answered = challenge_of(fixture.refresh(&tokens).await);
    fixture.enter_code(&answered).await;
    for _ in 0..25 {
        challenge_of(fixture.refresh(&tokens).await);
    }
    let rows = ticket::Entity::find().filter(ticket::Column::Purpose.eq(Purpose::SecondFactor));
    assert_eq!(rows.all(fixture.database.read()).await.unwrap().len(), 21);
    assert_eq!(fixture.step(&answered).await, FactorStep::SetUp);
}

async fn at_most_20_browsers_are_remembered(test_infra: TestInfra) {
    let fixture = fixture(test_infra).await;
    let WithApp { tokens, .. } = fixture.with_app().await;
    for _ in 0..21 {
        fixture.complete(&fixture.begin(&tokens, FactorGoal::Strengthen).await).await.unwrap();
    }
    assert_eq!(fixture.list(&tokens).await.remembered_browsers, 20);
}

async fn t35_a_remembered_browser_changes_no_password_and_erases_no_account(test_infra: TestInfra) {
    let fixture = fixture(test_infra).await;
    fixture.want_factor(SignInFactor::Code);
    let token = fixture.challenge().await;
    fixture.enter_code(&token).await;
    let remembered_token = fixture.complete(&token).await.unwrap().remembered_token;
    let request = CreateSessionRequest {
        email: OWNER.0.to_owned(),
        password: OWNER.1.to_owned(),
        device: Some(Device { is_browser: true, remembered_token, ..Default::default() }),
    };
    let tokens =
        fixture.sessions().create_session(request).await.unwrap().into_inner().tokens.unwrap();
    let mut users = fixture.own(&tokens).users();
    let erase = EraseUserRequest { id: String::new(), password: OWNER.1.to_owned() };
    let change = ChangePasswordRequest {
        current_password: OWNER.1.to_owned(),
        new_password: NEW.to_owned(),
    };
    challenge_of(users.erase_user(erase.clone()).await);
    let token = challenge_of(users.change_password(change.clone()).await);

    fixture.enter_code(&token).await;
    fixture.complete(&token).await.unwrap();
    // The next check refuses this account.
    assert_eq!(reason(users.erase_user(erase).await), "PLATFORM_OWNER");
    users.change_password(change).await.unwrap();
}

async fn a_step_names_the_organisation_that_demands_it(test_infra: TestInfra) {
    let fixture = fixture(test_infra).await;
    fixture.want(SignInFactor::Code, PhoneNumberPolicy::Required);
    let token = fixture.challenge().await;
    assert_eq!(fixture.read(&token).await.unwrap().demanded_by, "School A");
    fixture.enter_code(&token).await;
    assert_eq!(fixture.read(&token).await.unwrap().demanded_by, "School B");
    fixture.organisations().policy_failure = Some(Code::Unavailable);
    assert_eq!(fixture.read(&token).await.unwrap().demanded_by, "");
}

async fn a_new_password_keeps_the_time_of_the_first(test_infra: TestInfra) {
    let fixture = fixture(test_infra).await;
    let first = fixture.sign_in(OWNER).await.unwrap().user.unwrap().password_since;
    assert!(first.is_some());
    fixture.pass(Duration::hours(1));
    reset(&fixture, &password_link(&fixture).await, "").await.unwrap();
    assert_eq!(fixture.sign_in((OWNER.0, NEW)).await.unwrap().user.unwrap().password_since, first);
}

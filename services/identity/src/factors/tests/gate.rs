use tonic::Code;

use super::*;

testkit::on_both_databases!(
    a_program_that_repeats_a_refused_refresh_fills_no_table,
    at_most_20_browsers_are_remembered,
    a_challenge_gives_one_session_and_only_when_it_is_done,
    nobody_signs_in_while_the_rules_are_unknown,
    a_stricter_rule_stops_a_refresh_until_the_factor_is_proved,
    t24_a_new_password_waits_for_the_strong_factor,
    t24_a_new_password_waits_for_the_set_up_and_for_the_phone,
    a_link_takes_no_challenge_of_a_sign_in,
    a_program_gets_no_more_than_the_browser_that_approves_it,
    t35_a_remembered_browser_answers_no_stronger_demand,
    a_browser_is_forgotten_when_factors_or_password_change,
    t35_a_remembered_browser_changes_no_password_and_erases_no_account,
    a_step_names_the_organisation_that_demands_it,
    a_new_password_keeps_the_time_of_the_first,
    without_a_gateway_for_text_messages_codes_go_by_mail,
);

const NEW: &str = "an old grey mare";

/// Asks for a new password, and returns the token of the mailed link.
async fn password_link(stage: &Stage) -> String {
    let request = RequestPasswordResetRequest { email: OWNER.0.to_owned(), ..Default::default() };
    stage.challenges().request_password_reset(request).await.unwrap();
    stage.link(Purpose::Password, AccountMail::PasswordReset).await
}

async fn reset(
    stage: &Stage,
    link: &str,
    challenge: &str,
) -> Result<ResetPasswordResponse, Status> {
    let request = ResetPasswordRequest {
        link_token: link.to_owned(),
        password: NEW.to_owned(),
        device: None,
        challenge_token: challenge.to_owned(),
    };
    Ok(stage.challenges().reset_password(request).await?.into_inner())
}

async fn sign_in_remembered(stage: &Stage, password: &str, remembered_token: &str) -> String {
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
    reason(stage.sessions().create_session(request).await)
}

async fn a_challenge_gives_one_session_and_only_when_it_is_done(bench: Bench) {
    let stage = stage(bench).await;
    stage.want_factor(SignInFactor::Code);
    let token = stage.challenge().await;
    assert_eq!(reason(stage.complete(&token).await), "CHALLENGE_STEP_WRONG");
    assert_eq!(stage.enter_code(&token).await, OWNER.0);

    let request = CompleteFactorChallengeRequest { challenge_token: token, ..Default::default() };
    let answers = testkit::race(20, |_| {
        let mut factors = stage.factors();
        let request = request.clone();
        async move { factors.complete_factor_challenge(request).await }
    });
    let sessions = Vec::from_iter(answers.await.into_iter().flatten());
    assert_eq!(sessions.len(), 1);
    stage.refresh(sessions[0].get_ref().tokens.as_ref().unwrap()).await.unwrap();
}

async fn nobody_signs_in_while_the_rules_are_unknown(bench: Bench) {
    let stage = stage(bench).await;
    let tokens = stage.sign_in(OWNER).await.unwrap().tokens.unwrap();
    let link = password_link(&stage).await;
    stage.organisations().policy_failure = Some(Code::Unavailable);
    assert_eq!(reason(stage.sign_in(OWNER).await), "Unavailable");
    assert_eq!(reason(stage.refresh(&tokens).await), "Unavailable");
    assert_eq!(reason(reset(&stage, &link, "").await), "Unavailable");

    // An earlier release has no rules.
    stage.organisations().policy_failure = Some(Code::Unimplemented);
    assert_eq!(reason(stage.sign_in(OWNER).await), "OK");
}

async fn a_stricter_rule_stops_a_refresh_until_the_factor_is_proved(bench: Bench) {
    let stage = stage(bench).await;
    let request = CreateSessionRequest {
        email: OWNER.0.to_owned(),
        password: OWNER.1.to_owned(),
        device: None,
    };
    let program =
        stage.sessions().create_session(request).await.unwrap().into_inner().tokens.unwrap();
    let browser = stage.sign_in(OWNER).await.unwrap().tokens.unwrap();
    stage.want_factor(SignInFactor::Code);
    for tokens in [program, browser] {
        let token = challenge_of(stage.refresh(&tokens).await);
        assert_eq!(
            challenge_of(stage.refresh(&tokens).await),
            token,
            "a repetition stores nothing"
        );
        stage.enter_code(&token).await;
        assert_eq!(stage.complete(&token).await.unwrap().tokens, None);
        stage.refresh(&tokens).await.unwrap();
    }
}

async fn t24_a_new_password_waits_for_the_strong_factor(bench: Bench) {
    let stage = stage(bench).await;
    let WithApp { app, tokens, .. } = stage.with_app().await;
    let link = password_link(&stage).await;
    let token = challenge_of(reset(&stage, &link, "").await);
    assert_eq!(challenge_of(reset(&stage, &link, &token).await), token);
    assert_eq!(reason(stage.sign_in((OWNER.0, NEW)).await), "CREDENTIALS_INVALID");
    stage.refresh(&tokens).await.unwrap();

    stage.answer(&token, stage.shown_by(&app)).await.unwrap();
    assert_eq!(
        reason(stage.complete(&token).await),
        "CHALLENGE_INVALID",
        "it has proved no password"
    );
    let after = reset(&stage, &link, &token).await.unwrap().tokens.unwrap();
    stage.refresh(&after).await.unwrap();
}

async fn t24_a_new_password_waits_for_the_set_up_and_for_the_phone(bench: Bench) {
    let stage = stage(bench).await;
    stage.want_factor(SignInFactor::Strong);
    let link = password_link(&stage).await;
    assert_eq!(stage.step(&challenge_of(reset(&stage, &link, "").await)).await, FactorStep::SetUp);

    stage.with_phone().await;
    let token = challenge_of(reset(&stage, &link, "").await);
    assert_eq!(stage.enter_code(&token).await, PHONE);
    reset(&stage, &link, &token).await.unwrap();
}

async fn a_link_takes_no_challenge_of_a_sign_in(bench: Bench) {
    let stage = stage(bench).await;
    stage.want_factor(SignInFactor::Code);
    let token = stage.challenge().await;
    stage.enter_code(&token).await;
    let link = password_link(&stage).await;
    assert_eq!(reason(reset(&stage, &link, &token).await), "CHALLENGE_INVALID");
    // The link itself has proved the mailbox.
    stage.refresh(&reset(&stage, &link, "").await.unwrap().tokens.unwrap()).await.unwrap();
    assert_eq!(
        reason(stage.complete(&token).await),
        "CHALLENGE_INVALID",
        "the password has changed"
    );
}

async fn a_program_gets_no_more_than_the_browser_that_approves_it(bench: Bench) {
    let stage = stage(bench).await;
    let browser = stage.sign_in(OWNER).await.unwrap().tokens.unwrap();
    let approved = async || {
        let login = stage
            .device_logins()
            .start_device_login(StartDeviceLoginRequest::default())
            .await
            .unwrap()
            .into_inner();
        let request = ApproveDeviceLoginRequest { user_code: login.user_code };
        stage.own(&browser).device_logins().approve_device_login(request).await.unwrap();
        let request = FinishDeviceLoginRequest { device_code: login.device_code };
        stage.device_logins().finish_device_login(request).await.unwrap().into_inner().tokens
    };
    stage.want_factor(SignInFactor::Code);
    assert_eq!(approved().await, None);

    let token = challenge_of(stage.refresh(&browser).await);
    stage.enter_code(&token).await;
    stage.complete(&token).await.unwrap();
    let program = stage.refresh(&approved().await.unwrap()).await.unwrap();
    // The program has proved nothing itself.
    assert_eq!(
        stage.step(&stage.begin(&program, FactorGoal::AddFactor).await).await,
        FactorStep::Password
    );
}

async fn t35_a_remembered_browser_answers_no_stronger_demand(bench: Bench) {
    let stage = stage(bench).await;
    stage.want_factor(SignInFactor::Code);
    let token = stage.challenge().await;
    stage.enter_code(&token).await;
    let remembered = stage.complete(&token).await.unwrap().remembered_token;
    assert_eq!(sign_in_remembered(&stage, OWNER.1, &remembered).await, "OK");

    stage.want_factor(SignInFactor::Strong);
    assert_eq!(sign_in_remembered(&stage, OWNER.1, &remembered).await, "SECOND_FACTOR_REQUIRED");
    stage.want_factor(SignInFactor::Code);
    stage.pass(Duration::days(30) - Duration::minutes(1));
    assert_eq!(sign_in_remembered(&stage, OWNER.1, &remembered).await, "OK");
    stage.pass(Duration::minutes(1));
    assert_eq!(sign_in_remembered(&stage, OWNER.1, &remembered).await, "SECOND_FACTOR_REQUIRED");
}

async fn a_browser_is_forgotten_when_factors_or_password_change(bench: Bench) {
    let stage = stage(bench).await;
    let WithApp { recovery_codes, tokens, .. } = stage.with_app().await;
    let remember = async |recovery_code: &str| {
        let token = stage.challenge().await;
        stage.answer(&token, code(recovery_code)).await.unwrap();
        let remembered = stage.complete(&token).await.unwrap().remembered_token;
        assert_eq!(sign_in_remembered(&stage, OWNER.1, &remembered).await, "OK");
        remembered
    };
    let remembered = remember(&recovery_codes[0]).await;
    let renewed =
        stage.own(&tokens).factors().renew_recovery_codes(RenewRecoveryCodesRequest {}).await;
    assert_eq!(sign_in_remembered(&stage, OWNER.1, &remembered).await, "SECOND_FACTOR_REQUIRED");

    let remembered = remember(&renewed.unwrap().into_inner().recovery_codes[0]).await;
    let request = ChangePasswordRequest {
        current_password: OWNER.1.to_owned(),
        new_password: NEW.to_owned(),
    };
    stage.own(&tokens).users().change_password(request).await.unwrap();
    assert_eq!(sign_in_remembered(&stage, NEW, &remembered).await, "SECOND_FACTOR_REQUIRED");
}

async fn without_a_gateway_for_text_messages_codes_go_by_mail(bench: Bench) {
    let stage = Stage::set(bench).await;
    stage.want(SignInFactor::Code, PhoneNumberPolicy::Required);
    let token = stage.challenge().await;
    assert_eq!(stage.enter_code(&token).await, OWNER.0);
    assert_eq!(reason(stage.answer(&token, Answer::Phone(String::new())).await), "InvalidArgument");
    stage.answer(&token, Answer::Phone(PHONE.to_owned())).await.unwrap();
    let user = stage.complete(&token).await.unwrap().user.unwrap();
    assert_eq!((&*user.phone, user.phone_confirmed), (PHONE, false));
    assert_eq!(stage.enter_code(&stage.challenge().await).await, OWNER.0);
}

async fn a_program_that_repeats_a_refused_refresh_fills_no_table(bench: Bench) {
    let stage = stage(bench).await;
    let tokens = stage.sign_in(OWNER).await.unwrap().tokens.unwrap();
    stage.want_factor(SignInFactor::Strong);
    let answered = challenge_of(stage.refresh(&tokens).await);
    stage.enter_code(&answered).await;
    for _ in 0..25 {
        challenge_of(stage.refresh(&tokens).await);
    }
    let rows =
        challenge::Entity::find().filter(challenge::Column::Purpose.eq(Purpose::SecondFactor));
    assert_eq!(rows.all(stage.database.read()).await.unwrap().len(), 21);
    assert_eq!(stage.step(&answered).await, FactorStep::SetUp);
}

async fn at_most_20_browsers_are_remembered(bench: Bench) {
    let stage = stage(bench).await;
    let WithApp { tokens, .. } = stage.with_app().await;
    for _ in 0..21 {
        stage.complete(&stage.begin(&tokens, FactorGoal::Strengthen).await).await.unwrap();
    }
    assert_eq!(stage.list(&tokens).await.remembered_browsers, 20);
}

async fn t35_a_remembered_browser_changes_no_password_and_erases_no_account(bench: Bench) {
    let stage = stage(bench).await;
    stage.want_factor(SignInFactor::Code);
    let token = stage.challenge().await;
    stage.enter_code(&token).await;
    let remembered_token = stage.complete(&token).await.unwrap().remembered_token;
    let request = CreateSessionRequest {
        email: OWNER.0.to_owned(),
        password: OWNER.1.to_owned(),
        device: Some(Device { is_browser: true, remembered_token, ..Default::default() }),
    };
    let tokens =
        stage.sessions().create_session(request).await.unwrap().into_inner().tokens.unwrap();
    let mut users = stage.own(&tokens).users();
    let erase = EraseUserRequest { id: String::new(), password: OWNER.1.to_owned() };
    let change = ChangePasswordRequest {
        current_password: OWNER.1.to_owned(),
        new_password: NEW.to_owned(),
    };
    challenge_of(users.erase_user(erase.clone()).await);
    let token = challenge_of(users.change_password(change.clone()).await);

    stage.enter_code(&token).await;
    stage.complete(&token).await.unwrap();
    // The next check refuses this account.
    assert_eq!(reason(users.erase_user(erase).await), "PLATFORM_OWNER");
    users.change_password(change).await.unwrap();
}

async fn a_step_names_the_organisation_that_demands_it(bench: Bench) {
    let stage = stage(bench).await;
    stage.want(SignInFactor::Code, PhoneNumberPolicy::Required);
    let token = stage.challenge().await;
    assert_eq!(stage.read(&token).await.unwrap().demanded_by, "School A");
    stage.enter_code(&token).await;
    assert_eq!(stage.read(&token).await.unwrap().demanded_by, "School B");
    stage.organisations().policy_failure = Some(Code::Unavailable);
    assert_eq!(stage.read(&token).await.unwrap().demanded_by, "");
}

async fn a_new_password_keeps_the_time_of_the_first(bench: Bench) {
    let stage = stage(bench).await;
    let first = stage.sign_in(OWNER).await.unwrap().user.unwrap().password_since;
    assert!(first.is_some());
    stage.pass(Duration::hours(1));
    reset(&stage, &password_link(&stage).await, "").await.unwrap();
    assert_eq!(stage.sign_in((OWNER.0, NEW)).await.unwrap().user.unwrap().password_since, first);
}

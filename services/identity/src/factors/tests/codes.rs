use super::*;

testkit::on_both_databases!(
    a_recovery_code_works_during_a_pause,
    a_number_that_nobody_has_confirmed_gets_few_codes,
    t17_of_50_submissions_of_a_mailed_code_one_wins,
    t17_of_50_submissions_of_an_app_or_recovery_code_one_wins,
    t17_the_code_that_has_set_up_an_app_signs_nobody_in,
    a_code_works_only_in_its_sign_in_and_for_ten_minutes,
    a_code_confirms_only_the_number_that_has_got_it,
    a_code_by_mail_is_never_a_strong_factor,
    wrong_codes_count_for_the_account_while_the_cache_is_down,
    an_account_gets_ten_codes_an_hour,
    only_the_first_lockout_sends_an_email,
);

/// Submits the same answer for each challenge at once, and returns how many succeed.
async fn winners(stage: &Stage, tokens: &[String], answer: &Answer) -> usize {
    let answers = testkit::race(50, |index| {
        let mut factors = stage.factors();
        let request = answer_request(&tokens[index % tokens.len()], answer.clone());
        async move { factors.answer_factor_challenge(request).await }
    });
    answers.await.into_iter().flatten().count()
}

async fn t17_of_50_submissions_of_a_mailed_code_one_wins(bench: Bench) {
    let stage = stage(bench).await;
    stage.want_factor(SignInFactor::Code);
    let token = stage.challenge().await;
    let (sent, _) = stage.send(&token).await.unwrap();
    assert_eq!(winners(&stage, &[token], &code(&sent)).await, 1);
}

async fn t17_of_50_submissions_of_an_app_or_recovery_code_one_wins(bench: Bench) {
    let stage = stage(bench).await;
    let WithApp { app, recovery_codes, tokens } = stage.with_app().await;
    for answer in [stage.shown_by(&app), code(&recovery_codes[0].to_uppercase())] {
        let mut challenges = Vec::new();
        for _ in 0..5 {
            challenges.push(stage.challenge().await);
        }
        assert_eq!(winners(&stage, &challenges, &answer).await, 1);
    }
    assert_eq!(stage.list(&tokens).await.recovery_codes, 9);
    assert_eq!(stage.notices().await, ["added", "code_used"]);
}

async fn t17_the_code_that_has_set_up_an_app_signs_nobody_in(bench: Bench) {
    let stage = stage(bench).await;
    let WithApp { app, .. } = stage.with_app().await;
    let earlier = app.generate(stage.bench.infra.clock.now().timestamp().unsigned_abs() - 30);
    assert_eq!(
        reason(stage.answer(&stage.challenge().await, code(&earlier.to_string())).await),
        "CODE_WRONG"
    );
}

async fn a_code_works_only_in_its_sign_in_and_for_ten_minutes(bench: Bench) {
    let stage = stage(bench).await;
    stage.want_factor(SignInFactor::Code);
    let own = stage.challenge().await;
    let other = stage.challenge().await;
    stage.send(&other).await.unwrap();
    let (sent, _) = stage.send(&own).await.unwrap();
    assert_eq!(reason(stage.answer(&other, code(&sent)).await), "CODE_WRONG");
    stage.pass(Duration::minutes(10));
    assert_eq!(reason(stage.answer(&own, code(&sent)).await), "CODE_WRONG");
    stage.pass(Duration::minutes(20));
    assert_eq!(reason(stage.read(&own).await), "CHALLENGE_INVALID");
}

async fn a_code_confirms_only_the_number_that_has_got_it(bench: Bench) {
    let stage = stage(bench).await;
    stage.want(SignInFactor::Code, PhoneNumberPolicy::Required);
    let token = stage.challenge().await;
    stage.enter_code(&token).await;
    stage.answer(&token, Answer::Phone(PHONE.to_owned())).await.unwrap();
    let (sent, _) = stage.send(&token).await.unwrap();
    stage.answer(&token, Answer::Phone("+442079460001".to_owned())).await.unwrap();
    assert_eq!(reason(stage.answer(&token, code(&sent)).await), "CODE_WRONG");
}

async fn a_code_by_mail_is_never_a_strong_factor(bench: Bench) {
    let stage = stage(bench).await;
    stage.want_factor(SignInFactor::Strong);
    let token = stage.challenge().await;
    stage.enter_code(&token).await;
    assert_eq!(reason(stage.complete(&token).await), "CHALLENGE_STEP_WRONG");

    stage.want_factor(SignInFactor::None);
    stage.with_app().await;
    assert_eq!(reason(stage.send(&stage.challenge().await).await), "CHALLENGE_STEP_WRONG");
}

async fn wrong_codes_count_for_the_account_while_the_cache_is_down(mut bench: Bench) {
    bench.infra.cache =
        cache::Cache::open(&cache::CacheUrl::Redis("redis://127.0.0.1:1".into()), None).unwrap();
    let stage = stage(bench).await;
    stage.want_factor(SignInFactor::Code);
    for _ in 0..5 {
        assert_eq!(
            reason(stage.answer(&stage.challenge().await, code("000 00x")).await),
            "CODE_WRONG"
        );
    }
    let token = stage.challenge().await;
    let (sent, _) = stage.send(&token).await.unwrap();
    assert_eq!(reason(stage.answer(&token, code(&sent)).await), "TOO_MANY_ATTEMPTS");
    stage.pass(Duration::seconds(30));
    assert_eq!(reason(stage.answer(&token, code("00000x")).await), "CODE_WRONG");
    stage.pass(Duration::seconds(59));
    assert_eq!(reason(stage.answer(&token, code(&sent)).await), "TOO_MANY_ATTEMPTS");
    stage.pass(Duration::seconds(1));
    stage.answer(&token, code(&sent)).await.unwrap();
}

async fn an_account_gets_ten_codes_an_hour(bench: Bench) {
    let stage = stage(bench).await;
    stage.want_factor(SignInFactor::Code);
    let token = stage.challenge().await;
    for _ in 0..10 {
        stage.send(&token).await.unwrap();
    }
    assert_eq!(reason(stage.send(&stage.challenge().await).await), "TOO_MANY_ATTEMPTS");
    stage.pass(Duration::hours(1));
    stage.send(&stage.challenge().await).await.unwrap();
}

async fn a_recovery_code_works_during_a_pause(bench: Bench) {
    let stage = stage(bench).await;
    let WithApp { app, recovery_codes, .. } = stage.with_app().await;
    let token = stage.challenge().await;
    for _ in 0..5 {
        assert_eq!(reason(stage.answer(&token, code("00000x")).await), "CODE_WRONG");
    }
    assert_eq!(reason(stage.answer(&token, stage.shown_by(&app)).await), "TOO_MANY_ATTEMPTS");
    stage.answer(&token, code(&recovery_codes[0])).await.unwrap();
}

async fn a_number_that_nobody_has_confirmed_gets_few_codes(bench: Bench) {
    let stage = stage(bench).await;
    stage.want(SignInFactor::Code, PhoneNumberPolicy::Required);
    let token = stage.challenge().await;
    stage.enter_code(&token).await;
    stage.answer(&token, Answer::Phone(PHONE.to_owned())).await.unwrap();
    for _ in 0..5 {
        stage.send(&token).await.unwrap();
    }
    assert_eq!(reason(stage.send(&token).await), "TOO_MANY_ATTEMPTS");
}

async fn only_the_first_lockout_sends_an_email(bench: Bench) {
    let stage = stage(bench).await;
    stage.want_factor(SignInFactor::Code);
    let token = stage.challenge().await;
    for expected in [0, 0, 0, 0, 1, 1, 1] {
        assert_eq!(reason(stage.answer(&token, code("000000")).await), "CODE_WRONG");
        let mails = stage.messages(Purpose::FactorNotice, AccountMail::CodeLockout).await;
        assert_eq!(mails.len(), expected);
        assert!(
            mails.iter().all(|it| it.template == "code-lockout" && it.recipient_email == OWNER.0)
        );
        stage.pass(Duration::minutes(2));
    }
}

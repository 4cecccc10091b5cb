use serde_json::Value;
use testkit::Authenticator;

use super::*;

testkit::on_both_databases!(
    removing_a_passkey_does_not_prove_the_password,
    a_passkey_is_complete_by_itself_or_follows_the_password,
    a_passkey_of_another_origin_or_without_its_user_is_refused,
    the_answer_of_a_passkey_works_once_and_only_for_its_question,
    a_removed_passkey_or_a_due_password_change_signs_nobody_in,
    passkeys_need_a_host_name,
);

/// Returns the token of a challenge, and the options for its passkey.
async fn prepare(stage: &Stage, token: &str) -> Result<(String, Value), Status> {
    let request = PreparePasskeyRequest { challenge_token: token.to_owned(), device: None };
    let prepared = stage.factors().prepare_passkey(request).await?.into_inner();
    Ok((prepared.challenge_token, serde_json::from_str(&prepared.options).unwrap()))
}

/// Signs the owner in, and creates a passkey.
async fn with_passkey(stage: &Stage) -> (Authenticator, SessionTokens) {
    let tokens = stage.sign_in(OWNER).await.unwrap().tokens.unwrap();
    let token = stage.begin(&tokens, FactorGoal::AddFactor).await;
    assert_eq!(reason(prepare(stage, &token).await), "CHALLENGE_STEP_WRONG");
    stage.enter_code(&token).await;
    let (_, options) = prepare(stage, &token).await.unwrap();
    let foreign = Authenticator::new("https://evil.example").create(&options);
    assert_eq!(reason(stage.answer(&token, Answer::Passkey(foreign)).await), "PASSKEY_INVALID");
    let mut browser = Authenticator::new(ORIGIN);
    stage.answer(&token, Answer::Passkey(browser.create(&options))).await.unwrap();
    stage.complete(&token).await.unwrap();
    (browser, tokens)
}

/// Signs in with a passkey alone.
async fn sign_in(
    stage: &Stage,
    browser: &Authenticator,
) -> Result<CompleteFactorChallengeResponse, Status> {
    let (token, options) = prepare(stage, "").await?;
    if let Err(refusal) = stage.answer(&token, Answer::Passkey(browser.get(&options))).await {
        assert_eq!(reason(stage.complete(&token).await), "CHALLENGE_INVALID");
        return Err(refusal);
    }
    stage.complete(&token).await
}

async fn a_passkey_is_complete_by_itself_or_follows_the_password(bench: Bench) {
    let stage = stage(bench).await;
    let (browser, _) = with_passkey(&stage).await;
    stage.want_factor(SignInFactor::Strong);
    stage.refresh(&sign_in(&stage, &browser).await.unwrap().tokens.unwrap()).await.unwrap();

    let (token, options) = prepare(&stage, &stage.challenge().await).await.unwrap();
    assert_eq!(options["allowCredentials"].as_array().unwrap().len(), 1);
    stage.answer(&token, Answer::Passkey(browser.get(&options))).await.unwrap();
    stage.complete(&token).await.unwrap().tokens.unwrap();
}

async fn a_passkey_of_another_origin_or_without_its_user_is_refused(bench: Bench) {
    let stage = stage(bench).await;
    let (mut browser, _) = with_passkey(&stage).await;
    for origin in ["https://evil.example", "https://a.id.example.com", "https://id.example.com:444"]
    {
        browser.origin = origin.to_owned();
        assert_eq!(reason(sign_in(&stage, &browser).await), "PASSKEY_INVALID", "{origin}");
    }
    browser.origin = ORIGIN.to_owned();
    browser.verifies_user = false;
    assert_eq!(reason(sign_in(&stage, &browser).await), "PASSKEY_INVALID");

    let mut stranger = Authenticator::new(ORIGIN);
    stranger.user = browser.user;
    assert_eq!(reason(sign_in(&stage, &stranger).await), "PASSKEY_INVALID");
}

async fn the_answer_of_a_passkey_works_once_and_only_for_its_question(bench: Bench) {
    let stage = stage(bench).await;
    let (browser, _) = with_passkey(&stage).await;
    let (token, options) = prepare(&stage, "").await.unwrap();
    let (other, _) = prepare(&stage, "").await.unwrap();
    let signed = Answer::Passkey(browser.get(&options));
    assert_eq!(reason(stage.answer(&other, signed.clone()).await), "PASSKEY_INVALID");
    assert_eq!(reason(stage.answer(&other, code("123456")).await), "CHALLENGE_INVALID");
    stage.answer(&token, signed.clone()).await.unwrap();
    stage.complete(&token).await.unwrap();
    assert_eq!(reason(stage.answer(&token, signed).await), "CHALLENGE_INVALID");
}

async fn a_removed_passkey_or_a_due_password_change_signs_nobody_in(bench: Bench) {
    let stage = stage(bench).await;
    let (browser, tokens) = with_passkey(&stage).await;
    let token = stage.begin(&tokens, FactorGoal::AddFactor).await;
    let mut second = Authenticator::new(ORIGIN);
    let created = second.create(&prepare(&stage, &token).await.unwrap().1);
    assert_eq!(
        stage
            .answer(&token, Answer::Passkey(created))
            .await
            .unwrap()
            .challenge
            .unwrap()
            .recovery_codes,
        [""; 0]
    );
    let id = stage.complete(&token).await.unwrap().user.unwrap().id;
    let first = stage.list(&tokens).await.factors[0].id.clone();
    stage.own(&tokens).factors().remove_factor(RemoveFactorRequest { id: first }).await.unwrap();
    assert_eq!(reason(sign_in(&stage, &browser).await), "PASSKEY_INVALID");

    let request = UpdateUserRequest {
        user: Some(User { id, must_change_password: true, ..Default::default() }),
        update_mask: Some(prost_types::FieldMask {
            paths: vec!["must_change_password".to_owned()],
        }),
        password: String::new(),
    };
    stage.manager().users().update_user(request).await.unwrap();
    assert_eq!(reason(sign_in(&stage, &second).await), "PASSWORD_CHANGE_REQUIRED");
}

async fn passkeys_need_a_host_name(mut bench: Bench) {
    Arc::make_mut(&mut bench.infra.settings).public_url = "http://127.0.0.1:8080".to_owned();
    let stage = Stage::set(bench).await;
    assert_eq!(reason(prepare(&stage, "").await), "PASSKEYS_UNSUPPORTED");
    stage.want_factor(SignInFactor::Strong);
    let token = stage.challenge().await;
    stage.enter_code(&token).await;
    assert_eq!(Vec::from_iter(stage.read(&token).await.unwrap().kinds()), [FactorKind::App]);
}

async fn removing_a_passkey_does_not_prove_the_password(bench: Bench) {
    let stage = stage(bench).await;
    let (browser, _) = with_passkey(&stage).await;
    let tokens = sign_in(&stage, &browser).await.unwrap().tokens.unwrap();
    let id = stage.list(&tokens).await.factors[0].id.clone();
    stage.own(&tokens).factors().remove_factor(RemoveFactorRequest { id }).await.unwrap();
    assert_eq!(
        stage.step(&stage.begin(&tokens, FactorGoal::AddFactor).await).await,
        FactorStep::Password
    );
}

use prost_types::FieldMask;

use super::*;
use crate::{Identity, entity::factor, factors::app};

testkit::on_both_databases!(
    t24_undoing_a_recovery_address_removes_no_factor,
    an_app_works_after_a_change_of_the_secret_key,
    t35_undoing_an_address_removes_the_factor_of_its_thief,
    another_address_needs_the_present_factor,
    a_copy_of_the_session_never_reads_the_secret_of_a_new_app,
    no_session_keeps_the_strength_of_a_removed_factor,
    t35_the_first_strong_factor_needs_password_and_mailbox,
    a_factor_is_removed_only_after_one_was_proved,
    a_proof_does_not_stay_recent_by_further_challenges,
    a_confirmed_number_changes_only_with_a_code_to_it,
);

async fn remove(stage: &Stage, tokens: &SessionTokens) -> Result<(), Status> {
    let id = stage.list(tokens).await.factors[0].id.clone();
    stage.own(tokens).factors().remove_factor(RemoveFactorRequest { id }).await.map(drop)
}

async fn set_phone(caller: &Caller, id: &str) -> Result<User, Status> {
    let request = UpdateUserRequest {
        user: Some(User {
            id: id.to_owned(),
            phone: "+442079460001".to_owned(),
            ..Default::default()
        }),
        update_mask: Some(FieldMask { paths: vec!["phone".to_owned()] }),
        password: OWNER.1.to_owned(),
    };
    Ok(caller.users().update_user(request).await?.into_inner().user.unwrap())
}

async fn t35_the_first_strong_factor_needs_password_and_mailbox(bench: Bench) {
    let stage = stage(bench).await;
    let thief = stage.sign_in(OWNER).await.unwrap().tokens.unwrap();
    let tokens = stage.sign_in(OWNER).await.unwrap().tokens.unwrap();
    stage.pass(Duration::minutes(5));
    let token = stage.begin(&tokens, FactorGoal::AddFactor).await;
    assert_eq!(reason(stage.send(&token).await), "CHALLENGE_STEP_WRONG");
    assert_eq!(
        reason(stage.answer(&token, Answer::Password("a guess".to_owned())).await),
        "CREDENTIALS_INVALID"
    );
    let after = stage
        .answer(&token, Answer::Password(OWNER.1.to_owned()))
        .await
        .unwrap()
        .challenge
        .unwrap();
    assert_eq!((after.step(), &*after.app_url), (FactorStep::Code, ""));
    stage.enter_code(&token).await;

    let app = Totp::from_url(stage.read(&token).await.unwrap().app_url).unwrap();
    assert_eq!(reason(stage.answer(&token, code("00000x")).await), "CODE_WRONG");
    assert_eq!(
        stage
            .answer(&token, stage.shown_by(&app))
            .await
            .unwrap()
            .challenge
            .unwrap()
            .recovery_codes
            .len(),
        10
    );
    assert_eq!(stage.list(&tokens).await.factors, [], "nothing is stored before the end");
    stage.complete(&token).await.unwrap();
    let listed = stage.list(&stage.refresh(&tokens).await.unwrap()).await;
    assert_eq!((&*listed.factors[0].display_name, listed.recovery_codes), ("Work phone", 10));
    assert_eq!(reason(stage.refresh(&thief).await), "REFRESH_TOKEN_INVALID");
    assert_eq!(stage.step(&stage.challenge().await).await, FactorStep::Strong);
}

async fn a_factor_is_removed_only_after_one_was_proved(bench: Bench) {
    let stage = stage(bench).await;
    let WithApp { app, tokens, .. } = stage.with_app().await;
    stage.pass(Duration::minutes(5));
    let token = challenge_of(remove(&stage, &tokens).await);
    challenge_of(
        stage.own(&tokens).factors().renew_recovery_codes(RenewRecoveryCodesRequest {}).await,
    );
    assert_eq!(
        stage.step(&stage.begin(&tokens, FactorGoal::AddFactor).await).await,
        FactorStep::Strong
    );
    stage.answer(&token, stage.shown_by(&app)).await.unwrap();
    stage.complete(&token).await.unwrap();
    assert!(stage.list(&tokens).await.factors[0].last_used_at.is_some());

    stage.want_factor(SignInFactor::Strong);
    assert_eq!(reason(remove(&stage, &tokens).await), "LAST_FACTOR");
    stage.want_factor(SignInFactor::None);
    remove(&stage, &tokens).await.unwrap();
    assert_eq!(stage.list(&tokens).await.recovery_codes, 0);
    assert_eq!(stage.notices().await, ["added", "removed"]);
    stage.sign_in(OWNER).await.unwrap();
}

async fn a_proof_does_not_stay_recent_by_further_challenges(bench: Bench) {
    let stage = stage(bench).await;
    let WithApp { tokens, .. } = stage.with_app().await;
    stage.pass(Duration::minutes(4));
    stage.complete(&stage.begin(&tokens, FactorGoal::Strengthen).await).await.unwrap();
    stage.pass(Duration::minutes(1));
    challenge_of(remove(&stage, &tokens).await);
}

async fn a_confirmed_number_changes_only_with_a_code_to_it(bench: Bench) {
    let stage = stage(bench).await;
    let tokens = stage.with_phone().await;
    let sign_in = stage.read(&stage.challenge().await).await.unwrap();
    assert_eq!((&*sign_in.code_recipient, &*sign_in.phone), ("…000", ""));
    stage.pass(Duration::minutes(5));
    challenge_of(set_phone(&stage.own(&tokens), "").await);
    assert_eq!(reason(set_phone(&stage.manager(), &sign_in.user_id).await), "PHONE_CONFIRMED");

    let token = stage.begin(&tokens, FactorGoal::ChangePhone).await;
    stage.answer(&token, Answer::Password(OWNER.1.to_owned())).await.unwrap();
    assert_eq!(stage.enter_code(&token).await, PHONE);
    stage.answer(&token, Answer::Phone("+442079460002".to_owned())).await.unwrap();
    assert_eq!(stage.enter_code(&token).await, "+442079460002");
    stage.complete(&token).await.unwrap();
    assert_eq!(stage.enter_code(&stage.challenge().await).await, "+442079460002");

    // A number that nobody has confirmed gets no code for a sign-in.
    assert!(!set_phone(&stage.own(&tokens), "").await.unwrap().phone_confirmed);
    assert_eq!(stage.enter_code(&stage.challenge().await).await, OWNER.0);
    assert_eq!(stage.notices().await, ["phone_changed"; 3]);
    let back = UpdateUserRequest {
        user: Some(User {
            id: sign_in.user_id,
            phone: "+442079460002".to_owned(),
            ..Default::default()
        }),
        update_mask: Some(FieldMask { paths: vec!["phone".to_owned()] }),
        password: String::new(),
    };
    assert!(
        !stage
            .manager()
            .users()
            .update_user(back)
            .await
            .unwrap()
            .into_inner()
            .user
            .unwrap()
            .phone_confirmed
    );
}

async fn t35_undoing_an_address_removes_the_factor_of_its_thief(bench: Bench) {
    let stage = stage(bench).await;
    let thief = stage.own(&stage.sign_in(OWNER).await.unwrap().tokens.unwrap());
    let request = RequestEmailChangeRequest {
        email: "thief@example.com".to_owned(),
        password: OWNER.1.to_owned(),
        is_recovery: false,
    };
    thief.challenges().request_email_change(request).await.unwrap();
    let link_token = stage.link(Purpose::Email, AccountMail::EmailConfirmation).await;
    thief.challenges().confirm_email(ConfirmEmailRequest { link_token }).await.unwrap();
    let tokens = stage.sign_in(("thief@example.com", OWNER.1)).await.unwrap().tokens.unwrap();
    let token = stage.begin(&tokens, FactorGoal::AddFactor).await;
    assert_eq!(stage.enter_code(&token).await, "thief@example.com");
    let app = Totp::from_url(stage.read(&token).await.unwrap().app_url).unwrap();
    stage.answer(&token, stage.shown_by(&app)).await.unwrap();
    let user_id = stage.complete(&token).await.unwrap().user.unwrap().id;

    let link_token = stage.link(Purpose::UndoEmail, AccountMail::EmailChanged).await;
    stage.challenges().undo_email_change(UndoEmailChangeRequest { link_token }).await.unwrap();
    let listed = stage.manager().factors().list_factors(ListFactorsRequest { user_id }).await;
    assert_eq!(listed.unwrap().into_inner().factors, []);
}

async fn another_address_needs_the_present_factor(bench: Bench) {
    let stage = stage(bench).await;
    let WithApp { tokens, .. } = stage.with_app().await;
    stage.pass(Duration::minutes(5));
    let request = RequestEmailChangeRequest {
        email: "thief@example.com".to_owned(),
        password: OWNER.1.to_owned(),
        is_recovery: false,
    };
    challenge_of(stage.own(&tokens).challenges().request_email_change(request).await);
}

async fn a_copy_of_the_session_never_reads_the_secret_of_a_new_app(bench: Bench) {
    let stage = stage(bench).await;
    let tokens = stage.sign_in(OWNER).await.unwrap().tokens.unwrap();
    let copy = stage.begin(&tokens, FactorGoal::AddFactor).await;
    stage.enter_code(&stage.begin(&tokens, FactorGoal::AddFactor).await).await;
    assert_eq!(stage.read(&copy).await.unwrap().app_url, "");
}

async fn no_session_keeps_the_strength_of_a_removed_factor(bench: Bench) {
    let stage = stage(bench).await;
    let WithApp { app, tokens, .. } = stage.with_app().await;
    let token = stage.challenge().await;
    stage.answer(&token, stage.shown_by(&app)).await.unwrap();
    let thief = stage.complete(&token).await.unwrap().tokens.unwrap();
    remove(&stage, &tokens).await.unwrap();
    assert_eq!(reason(stage.refresh(&thief).await), "REFRESH_TOKEN_INVALID");
    stage.want_factor(SignInFactor::Strong);
    challenge_of(stage.refresh(&tokens).await);
}

async fn t24_undoing_a_recovery_address_removes_no_factor(bench: Bench) {
    let stage = stage(bench).await;
    let owner = stage.own(&stage.sign_in(OWNER).await.unwrap().tokens.unwrap());
    let request = RequestEmailChangeRequest {
        email: "second@example.com".to_owned(),
        password: OWNER.1.to_owned(),
        is_recovery: true,
    };
    owner.challenges().request_email_change(request).await.unwrap();
    let link_token = stage.link(Purpose::RecoveryEmail, AccountMail::EmailConfirmation).await;
    owner.challenges().confirm_email(ConfirmEmailRequest { link_token }).await.unwrap();
    stage.with_app().await;
    let notices = stage.messages(Purpose::FactorNotice, AccountMail::FactorsChanged).await;
    assert_eq!(
        Vec::from_iter(notices.iter().map(|it| &*it.recipient_email)),
        [OWNER.0, "second@example.com"]
    );

    // A thief of the mailbox has both links.
    let link_token = stage.link(Purpose::UndoEmail, AccountMail::EmailChanged).await;
    stage.challenges().undo_email_change(UndoEmailChangeRequest { link_token }).await.unwrap();
    let link_token = stage.link(Purpose::Password, AccountMail::PasswordReset).await;
    let request = ResetPasswordRequest {
        link_token,
        password: "an old grey mare".to_owned(),
        ..Default::default()
    };
    challenge_of(stage.challenges().reset_password(request).await);
}

async fn an_app_works_after_a_change_of_the_secret_key(bench: Bench) {
    let stage = stage(bench).await;
    let WithApp { app, .. } = stage.with_app().await;
    let mut infra = stage.bench.infra.clone();
    let settings = Arc::make_mut(&mut infra.settings);
    let earlier = std::mem::replace(
        &mut settings.secret_key,
        "another secret of more than 32 characters".into(),
    );
    settings.earlier_secret_keys = vec![earlier];
    app::encrypt_anew(&Identity::open(&infra, stage.database.clone()).unwrap()).await.unwrap();

    Arc::make_mut(&mut infra.settings).earlier_secret_keys.clear();
    let identity = Identity::open(&infra, stage.database.clone()).unwrap();
    let row = factor::Entity::find().filter(factor::Column::Kind.eq(factor::Kind::App));
    let row = row.one(stage.database.read()).await.unwrap().unwrap();
    let shown = app.generate(identity.clock.now().timestamp().unsigned_abs()).to_string();
    assert!(app::check(&identity, &row, &shown).is_some());
}

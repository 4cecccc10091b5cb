use api::identity::v1::*;
use kernel::{Duration, Uuid};
use sea_orm::{
    ColumnTrait as _, EntityTrait as _, QueryFilter as _, QueryOrder as _, sea_query::Expr,
};
use testkit::{Bench, race};
use tonic::Status;

use crate::{
    entity::{challenge, user},
    testing::{OWNER, Stage, reason, violations},
};

testkit::on_both_databases!(
    a_mailed_link_sets_a_new_password_and_ends_everything_else,
    t01_a_forged_link_is_refused,
    t04_a_link_works_once_and_only_for_its_purpose,
    t14_only_a_link_that_works_sets_a_password,
    t17_of_fifty_submissions_of_one_link_one_succeeds,
    t18_an_unknown_address_causes_the_same_work,
    t25_a_link_sets_only_the_password_of_its_own_account,
    many_requests_for_one_address_send_few_mails,
    a_mail_about_an_account_is_only_for_the_mailer,
);

const NEW: &str = "an old grey mare";

async fn request(stage: &Stage, email: &str) -> Result<(), Status> {
    let request = RequestPasswordResetRequest {
        email: email.to_owned(),
        locale: "de-AT".to_owned(),
        return_path: "/invite".to_owned(),
        device: None,
    };
    stage.challenges().request_password_reset(request).await.map(|_| ())
}

/// Returns the identifiers of all challenges, the newest last.
async fn challenges(stage: &Stage) -> Vec<Uuid> {
    let rows = challenge::Entity::find().order_by_asc(challenge::Column::Id);
    let rows = rows.all(stage.database.read()).await.unwrap();
    rows.into_iter().map(|row| row.id).collect()
}

async fn mail(stage: &Stage, kind: AccountMail, subject: Uuid) -> GetAccountMailResponse {
    let mut mailer = stage.account("accounts.mail").users();
    let request = GetAccountMailRequest { mail: kind.into(), subject_id: subject.to_string() };
    mailer.get_account_mail(request).await.unwrap().into_inner()
}

/// Requests a link for the platform owner, and returns its token.
async fn link(stage: &Stage) -> String {
    request(stage, OWNER.0).await.unwrap();
    let newest = challenges(stage).await.pop().unwrap();
    let mail = mail(stage, AccountMail::PasswordReset, newest).await;
    assert_eq!((&*mail.template, &*mail.locale), ("password-reset", "de-AT"));
    assert_eq!(mail.recipient_email, OWNER.0);
    mail.variables["link"].rsplit('/').next().unwrap().to_owned()
}

async fn reset(
    stage: &Stage,
    link_token: &str,
    password: &str,
) -> Result<ResetPasswordResponse, Status> {
    let request = reset_request(link_token, password);
    Ok(stage.challenges().reset_password(request).await?.into_inner())
}

fn reset_request(link_token: &str, password: &str) -> ResetPasswordRequest {
    ResetPasswordRequest {
        challenge_token: String::new(),
        link_token: link_token.to_owned(),
        password: password.to_owned(),
        device: Some(Device { is_browser: true, ..Default::default() }),
    }
}

async fn state(stage: &Stage, link_token: &str) -> Result<ChallengeState, Status> {
    let request = InspectChallengeLinkRequest { link_token: link_token.to_owned() };
    let found = stage.challenges().inspect_challenge_link(request).await?.into_inner();
    Ok(found.challenge.unwrap().state())
}

async fn a_mailed_link_sets_a_new_password_and_ends_everything_else(bench: Bench) {
    let stage = Stage::set(bench).await;
    let before = stage.sign_in(OWNER).await.unwrap().tokens.unwrap();
    let (link, other) = (link(&stage).await, link(&stage).await);
    assert_eq!(state(&stage, &link).await.unwrap(), ChallengeState::Pending);
    let after = reset(&stage, &link, NEW).await.unwrap().tokens.unwrap();

    assert_eq!(reason(stage.sign_in(OWNER).await), "CREDENTIALS_INVALID");
    stage.sign_in((OWNER.0, NEW)).await.unwrap();
    let who = |token: &str| {
        let mut users = stage.caller(token).users();
        async move { users.get_current_user(GetCurrentUserRequest {}).await }
    };
    assert_eq!(reason(who(&before.access_token).await), "TOKEN_INVALID");
    who(&after.access_token).await.unwrap();
    for (tokens, expected) in [(before, "REFRESH_TOKEN_INVALID"), (after, "OK")] {
        let request = RefreshSessionRequest { refresh_token: tokens.refresh_token };
        assert_eq!(reason(stage.sessions().refresh_session(request).await), expected);
    }
    for used in [&link, &other] {
        assert_eq!(state(&stage, used).await.unwrap(), ChallengeState::Used);
        assert_eq!(reason(reset(&stage, used, "another long one").await), "LINK_USED");
    }
    let owner = user::Entity::find().one(stage.database.read()).await.unwrap().unwrap();
    let notice = mail(&stage, AccountMail::PasswordChanged, owner.id).await;
    assert_eq!((&*notice.template, &*notice.recipient_email), ("password-changed", OWNER.0));
    assert!(notice.variables["link"].ends_with("/forgotten-password"));
}

async fn t01_a_forged_link_is_refused(bench: Bench) {
    let stage = Stage::set(bench).await;
    let link = link(&stage).await;
    for index in 0..link.len() {
        let mut forged = link.clone().into_bytes();
        forged[index] = if forged[index] == b'A' { b'Q' } else { b'A' };
        let forged = String::from_utf8(forged).unwrap();
        assert_eq!(reason(state(&stage, &forged).await), "LINK_INVALID", "character {index}");
    }
    assert_eq!(state(&stage, &link).await.unwrap(), ChallengeState::Pending);
}

async fn t04_a_link_works_once_and_only_for_its_purpose(bench: Bench) {
    let stage = Stage::set(bench).await;
    let signed_in = stage.sign_in(OWNER).await.unwrap();
    let link = link(&stage).await;
    for other in [&signed_in.device_token, &signed_in.tokens.unwrap().refresh_token, "nonsense"] {
        assert_eq!(reason(reset(&stage, other, NEW).await), "LINK_INVALID");
        assert_eq!(reason(state(&stage, other).await), "LINK_INVALID");
    }
    let refresh = RefreshSessionRequest { refresh_token: link.clone() };
    assert_eq!(reason(stage.sessions().refresh_session(refresh).await), "REFRESH_TOKEN_INVALID");
    reset(&stage, &link, NEW).await.unwrap();
    assert_eq!(reason(reset(&stage, &link, NEW).await), "LINK_USED");
}

async fn t14_only_a_link_that_works_sets_a_password(bench: Bench) {
    let stage = Stage::set(bench).await;
    let late = link(&stage).await;
    assert_eq!(violations(reset(&stage, &late, "short").await), ["password"]);
    assert_eq!(violations(reset(&stage, "", "short").await), ["link_token", "password"]);
    stage.pass(Duration::hours(1));
    assert_eq!(state(&stage, &late).await.unwrap(), ChallengeState::Expired);
    assert_eq!(reason(reset(&stage, &late, NEW).await), "LINK_EXPIRED");

    let link = link(&stage).await;
    user::Entity::update_many()
        .col_expr(user::Column::Status, Expr::value(user::Status::Suspended))
        .exec(stage.database.write())
        .await
        .unwrap();
    assert_eq!(reason(reset(&stage, &link, NEW).await), "LINK_INVALID");
}

async fn t17_of_fifty_submissions_of_one_link_one_succeeds(mut bench: Bench) {
    std::sync::Arc::make_mut(&mut bench.infra.settings).hashing_permits = 4;
    let stage = Stage::set(bench).await;
    let link = link(&stage).await;
    let (challenges, request) = (stage.challenges(), reset_request(&link, NEW));
    let outcomes = race(50, |_| {
        let (mut challenges, request) = (challenges.clone(), request.clone());
        async move { reason(challenges.reset_password(request).await) }
    });
    let outcomes = outcomes.await;
    let of = |reason: &str| outcomes.iter().filter(|outcome| *outcome == reason).count();
    assert_eq!(of("OK"), 1, "{outcomes:?}");
    assert_eq!(of("LINK_USED"), 49, "{outcomes:?}");
}

async fn t18_an_unknown_address_causes_the_same_work(bench: Bench) {
    let stage = Stage::set(bench).await;
    let count = async || {
        let events = db::outbox::Entity::find().all(stage.database.read()).await.unwrap();
        let mails = events.iter().filter(|event| event.routing_key == "identity.account.mail.v1");
        (challenges(&stage).await.len(), mails.count())
    };
    request(&stage, OWNER.0).await.unwrap();
    assert_eq!(count().await, (1, 1));
    request(&stage, "nobody@example.com").await.unwrap();
    assert_eq!(count().await, (2, 2));
    let newest = challenges(&stage).await.pop().unwrap();
    assert!(mail(&stage, AccountMail::PasswordReset, newest).await.superseded);
    // Nothing is kept about a person who has no account.
    let row = challenge::Entity::find_by_id(newest).one(stage.database.read()).await.unwrap();
    assert_eq!(row.unwrap().address, "");
}

async fn t25_a_link_sets_only_the_password_of_its_own_account(bench: Bench) {
    let stage = Stage::set(bench).await;
    let link = link(&stage).await;
    user::Entity::update_many()
        .col_expr(user::Column::Email, Expr::value("other@example.com"))
        .filter(user::Column::Email.eq(OWNER.0))
        .exec(stage.database.write())
        .await
        .unwrap();
    assert_eq!(reason(reset(&stage, &link, NEW).await), "LINK_INVALID");
}

async fn many_requests_for_one_address_send_few_mails(bench: Bench) {
    let stage = Stage::set(bench).await;
    for _ in 0..10 {
        request(&stage, OWNER.0).await.unwrap();
    }
    assert_eq!(challenges(&stage).await.len(), 3);
    for number in 0..19 {
        request(&stage, &format!("person-{number}@example.com")).await.unwrap();
    }
    assert_eq!(reason(request(&stage, "one-more@example.com").await), "OK");
    assert_eq!(reason(request(&stage, "another@example.com").await), "TOO_MANY_ATTEMPTS");
}

async fn a_mail_about_an_account_is_only_for_the_mailer(bench: Bench) {
    let stage = Stage::set(bench).await;
    request(&stage, OWNER.0).await.unwrap();
    let id = challenges(&stage).await.pop().unwrap().to_string();
    let request = GetAccountMailRequest { mail: AccountMail::PasswordReset.into(), subject_id: id };
    for caller in [stage.account("users.read"), stage.person()] {
        assert_eq!(reason(caller.users().get_account_mail(request.clone()).await), "SCOPE_MISSING");
    }
    let wrong = GetAccountMailRequest { mail: 0, ..request };
    let answer = stage.account("accounts.mail").users().get_account_mail(wrong).await;
    assert_eq!(violations(answer), ["mail"]);
}

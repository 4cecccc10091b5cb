use api::identity::v1::*;
use kernel::{Duration, Uuid};
use sea_orm::{
    ColumnTrait as _, EntityTrait as _, QueryFilter as _, QueryOrder as _, sea_query::Expr,
};
use testkit::{TestInfra, race};
use tonic::Status;

use crate::{
    entity::{ticket, user},
    testing::{OWNER, TestService, reason, violations},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    a_reset_link_sets_a_new_password_and_ends_everything_else,
    a_reset_returns_the_stored_etag_if_the_clock_is_behind,
    #[long_on_postgres]
    t01_a_forged_link_is_refused,
    #[long_on_postgres]
    t04_a_link_works_once_and_only_for_its_purpose,
    #[long_on_postgres]
    t14_only_a_link_that_works_sets_a_password,
    t17_of_fifty_submissions_of_one_link_one_succeeds,
    #[long_on_postgres]
    t18_an_unknown_address_causes_the_same_work,
    #[long_on_postgres]
    t18_an_invited_address_causes_the_same_work,
    t25_a_link_sets_only_the_password_of_its_own_account,
    #[long_on_postgres]
    many_requests_for_one_address_send_few_emails,
    #[long_on_postgres]
    an_account_email_is_only_for_the_mailer,
);

const NEW: &str = "an old grey mare";

async fn request(fixture: &TestService, email: &str) -> Result<(), Status> {
    let request = RequestPasswordResetRequest {
        email: email.to_owned(),
        locale: "de-AT".to_owned(),
        return_path: "/invite".to_owned(),
        device: None,
    };
    fixture.links().request_password_reset(request).await.map(|_| ())
}

/// Returns the identifiers of all challenges, the newest last.
async fn tickets(fixture: &TestService) -> Vec<Uuid> {
    let rows = ticket::Entity::find().order_by_asc(ticket::Column::Id);
    let rows = rows.all(fixture.database.read()).await.unwrap();
    rows.into_iter().map(|row| row.id).collect()
}

async fn mail(fixture: &TestService, kind: AccountMail, subject: Uuid) -> GetAccountMailResponse {
    let mut mailer = fixture.account("accounts.mail").users();
    let request = GetAccountMailRequest { mail: kind.into(), subject_id: subject.to_string() };
    mailer.get_account_mail(request).await.unwrap().into_inner()
}

/// Requests a link for the platform owner, and returns its token.
async fn link(fixture: &TestService) -> String {
    request(fixture, OWNER.0).await.unwrap();
    let newest = tickets(fixture).await.pop().unwrap();
    let mail = mail(fixture, AccountMail::PasswordReset, newest).await;
    assert_eq!((&*mail.template, &*mail.locale), ("password-reset", "de-AT"));
    assert_eq!(mail.recipient_email, OWNER.0);
    mail.variables["link"].rsplit('/').next().unwrap().to_owned()
}

async fn reset(
    fixture: &TestService,
    link_token: &str,
    password: &str,
) -> Result<ResetPasswordResponse, Status> {
    let request = reset_request(link_token, password);
    Ok(fixture.links().reset_password(request).await?.into_inner())
}

fn reset_request(link_token: &str, password: &str) -> ResetPasswordRequest {
    ResetPasswordRequest {
        challenge_token: String::new(),
        link_token: link_token.to_owned(),
        password: password.to_owned(),
        device: Some(Device { is_browser: true, ..Default::default() }),
    }
}

async fn state(fixture: &TestService, link_token: &str) -> Result<ChallengeState, Status> {
    let request = InspectChallengeLinkRequest { link_token: link_token.to_owned() };
    let found = fixture.links().inspect_challenge_link(request).await?.into_inner();
    Ok(found.challenge.unwrap().state())
}

async fn a_reset_link_sets_a_new_password_and_ends_everything_else(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let before = fixture.sign_in(OWNER).await.unwrap().tokens.unwrap();
    let (link, other) = (link(&fixture).await, link(&fixture).await);
    assert_eq!(state(&fixture, &link).await.unwrap(), ChallengeState::Pending);
    let after = reset(&fixture, &link, NEW).await.unwrap().tokens.unwrap();

    assert_eq!(reason(fixture.sign_in(OWNER).await), "CREDENTIALS_INVALID");
    fixture.sign_in((OWNER.0, NEW)).await.unwrap();
    let who = |token: &str| {
        let mut users = fixture.caller(token).users();
        async move { users.get_current_user(GetCurrentUserRequest {}).await }
    };
    assert_eq!(reason(who(&before.access_token).await), "TOKEN_INVALID");
    who(&after.access_token).await.unwrap();
    for (tokens, expected) in [(before, "REFRESH_TOKEN_INVALID"), (after, "OK")] {
        let request = RefreshSessionRequest { refresh_token: tokens.refresh_token };
        assert_eq!(reason(fixture.sessions().refresh_session(request).await), expected);
    }
    for used in [&link, &other] {
        assert_eq!(state(&fixture, used).await.unwrap(), ChallengeState::Used);
        assert_eq!(reason(reset(&fixture, used, "another long one").await), "LINK_USED");
    }
    let owner = user::Entity::find().one(fixture.database.read()).await.unwrap().unwrap();
    let notice = mail(&fixture, AccountMail::PasswordChanged, owner.id).await;
    assert_eq!((&*notice.template, &*notice.recipient_email), ("password-changed", OWNER.0));
    assert!(notice.variables["link"].ends_with("/forgotten-password"));
}

async fn a_reset_returns_the_stored_etag_if_the_clock_is_behind(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let database = fixture.database.write();
    let stored = async || user::Entity::find().one(database).await.unwrap().unwrap();
    let ahead = Expr::value(stored().await.updated_at + Duration::hours(1));
    let update = user::Entity::update_many().col_expr(user::Column::UpdatedAt, ahead);
    update.exec(database).await.unwrap();
    let answer = reset(&fixture, &link(&fixture).await, NEW).await.unwrap();
    assert_eq!(answer.user.unwrap().etag, stored().await.etag());
}

async fn t01_a_forged_link_is_refused(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let link = link(&fixture).await;
    for index in 0..link.len() {
        let mut forged = link.clone().into_bytes();
        forged[index] = if forged[index] == b'A' { b'Q' } else { b'A' };
        let forged = String::from_utf8(forged).unwrap();
        assert_eq!(reason(state(&fixture, &forged).await), "LINK_INVALID", "character {index}");
    }
    assert_eq!(state(&fixture, &link).await.unwrap(), ChallengeState::Pending);
}

async fn t04_a_link_works_once_and_only_for_its_purpose(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let signed_in = fixture.sign_in(OWNER).await.unwrap();
    let link = link(&fixture).await;
    for other in [&signed_in.device_token, &signed_in.tokens.unwrap().refresh_token, "nonsense"] {
        assert_eq!(reason(reset(&fixture, other, NEW).await), "LINK_INVALID");
        assert_eq!(reason(state(&fixture, other).await), "LINK_INVALID");
    }
    let refresh = RefreshSessionRequest { refresh_token: link.clone() };
    assert_eq!(reason(fixture.sessions().refresh_session(refresh).await), "REFRESH_TOKEN_INVALID");
    reset(&fixture, &link, NEW).await.unwrap();
    assert_eq!(reason(reset(&fixture, &link, NEW).await), "LINK_USED");
}

async fn t14_only_a_link_that_works_sets_a_password(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let late = link(&fixture).await;
    assert_eq!(violations(reset(&fixture, &late, "short").await), ["password"]);
    assert_eq!(violations(reset(&fixture, "", "short").await), ["link_token", "password"]);
    fixture.pass(Duration::hours(1));
    assert_eq!(state(&fixture, &late).await.unwrap(), ChallengeState::Expired);
    assert_eq!(reason(reset(&fixture, &late, NEW).await), "LINK_EXPIRED");

    let link = link(&fixture).await;
    user::Entity::update_many()
        .col_expr(user::Column::Status, Expr::value(user::Status::Suspended))
        .exec(fixture.database.write())
        .await
        .unwrap();
    assert_eq!(reason(reset(&fixture, &link, NEW).await), "LINK_INVALID");
}

async fn t17_of_fifty_submissions_of_one_link_one_succeeds(mut test_infra: TestInfra) {
    std::sync::Arc::make_mut(&mut test_infra.infra.settings).hashing_permits = 4;
    let fixture = TestService::set(test_infra).await;
    let link = link(&fixture).await;
    let (links, request) = (fixture.links(), reset_request(&link, NEW));
    let outcomes = race(50, |_| {
        let (mut links, request) = (links.clone(), request.clone());
        async move { reason(links.reset_password(request).await) }
    });
    let outcomes = outcomes.await;
    let of = |reason: &str| outcomes.iter().filter(|outcome| *outcome == reason).count();
    assert_eq!(of("OK"), 1, "{outcomes:?}");
    assert_eq!(of("LINK_USED"), 49, "{outcomes:?}");
}

async fn t18_an_unknown_address_causes_the_same_work(test_infra: TestInfra) {
    testkit::use_real_hashes();
    let fixture = TestService::set(test_infra).await;
    let count = async || {
        let events = db::outbox::Entity::find().all(fixture.database.read()).await.unwrap();
        let mails = events.iter().filter(|event| event.routing_key == "identity.account.mail.v1");
        (tickets(&fixture).await.len(), mails.count())
    };
    request(&fixture, OWNER.0).await.unwrap();
    assert_eq!(count().await, (1, 1));
    request(&fixture, "nobody@example.com").await.unwrap();
    assert_eq!(count().await, (2, 2));
    let newest = tickets(&fixture).await.pop().unwrap();
    assert!(mail(&fixture, AccountMail::PasswordReset, newest).await.superseded);
    // Nothing is kept about a person who has no account.
    let row = ticket::Entity::find_by_id(newest).one(fixture.database.read()).await.unwrap();
    assert_eq!(row.unwrap().address, "");
}

async fn t18_an_invited_address_causes_the_same_work(test_infra: TestInfra) {
    testkit::use_real_hashes();
    let fixture = TestService::set(test_infra).await;
    let email = "ada@example.com";
    let invited = CreateInvitedUserRequest { email: email.to_owned(), ..Default::default() };
    fixture.account("users.invite").users().create_invited_user(invited).await.unwrap();
    for _ in 0..10 {
        request(&fixture, email).await.unwrap();
    }
    let tickets = tickets(&fixture).await;
    assert_eq!(tickets.len(), 3, "the limit of an address counts");
    // The person has no pending invitation.
    assert!(mail(&fixture, AccountMail::PasswordReset, tickets[0]).await.superseded);

    // Without an answer about the invitation, the mailer must retry instead of dropping the email.
    fixture.organisations().unimplemented_rpc = Some("FindInvitationLink");
    let request = GetAccountMailRequest {
        mail: AccountMail::PasswordReset.into(),
        subject_id: tickets[0].to_string(),
    };
    let mut mailer = fixture.account("accounts.mail").users();
    assert_eq!(reason(mailer.get_account_mail(request).await), "Unavailable");
}

async fn t25_a_link_sets_only_the_password_of_its_own_account(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let link = link(&fixture).await;
    user::Entity::update_many()
        .col_expr(user::Column::Email, Expr::value("other@example.com"))
        .filter(user::Column::Email.eq(OWNER.0))
        .exec(fixture.database.write())
        .await
        .unwrap();
    assert_eq!(reason(reset(&fixture, &link, NEW).await), "LINK_INVALID");
}

async fn many_requests_for_one_address_send_few_emails(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    for _ in 0..10 {
        request(&fixture, OWNER.0).await.unwrap();
    }
    assert_eq!(tickets(&fixture).await.len(), 3);
    for number in 0..19 {
        request(&fixture, &format!("person-{number}@example.com")).await.unwrap();
    }
    assert_eq!(reason(request(&fixture, "one-more@example.com").await), "OK");
    assert_eq!(reason(request(&fixture, "another@example.com").await), "TOO_MANY_ATTEMPTS");
}

async fn an_account_email_is_only_for_the_mailer(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    request(&fixture, OWNER.0).await.unwrap();
    let id = tickets(&fixture).await.pop().unwrap().to_string();
    let request = GetAccountMailRequest { mail: AccountMail::PasswordReset.into(), subject_id: id };
    for caller in [fixture.account("users.read"), fixture.person()] {
        assert_eq!(reason(caller.users().get_account_mail(request.clone()).await), "SCOPE_MISSING");
    }
    let wrong = GetAccountMailRequest { mail: 0, ..request };
    let answer = fixture.account("accounts.mail").users().get_account_mail(wrong).await;
    assert_eq!(violations(answer), ["mail"]);
}

use api::identity::v1::*;
use prost_types::Timestamp;
use testkit::{TestInfra, race};

use super::*;
use crate::testing::{TestService, reason};

testkit::on_both_databases!(
    #[long_on_postgres]
    an_unused_account_is_removed_after_its_email,
    #[long_on_postgres]
    a_person_who_knows_gets_no_second_email,
    a_new_invitation_wins,
    #[long_on_postgres]
    no_email_removes_an_account_that_holds_a_scim_user,
    #[long_on_postgres]
    a_dry_run_changes_nothing,
    many_instances_send_one_email,
    #[long]
    one_sweep_removes_all_accounts_that_are_due,
    #[long]
    further_emails_are_queued_as_earlier_ones_leave,
);

async fn invite(fixture: &TestService, email: &str) -> String {
    let request = CreateInvitedUserRequest { email: email.to_owned(), ..Default::default() };
    let mut users = fixture.account("users.invite").users();
    users.create_invited_user(request).await.unwrap().into_inner().user.unwrap().id
}

/// The organisation service says from now on that nothing uses this account.
fn is_unused(fixture: &TestService, id: &str, informed_at: Option<Timestamp>) {
    let unused = UnusedUser {
        user_id: id.to_owned(),
        organisation_id: Uuid::from_u128(8).to_string(),
        organisation_display_name: "ABC".to_owned(),
        informed_at,
    };
    fixture.organisations().unused.insert(id.to_owned(), unused);
}

async fn run(fixture: &TestService, dry_run: bool) -> (Vec<String>, Vec<String>) {
    let request = DisposeUnusedUsersRequest { dry_run };
    let answer = fixture.manager().users().dispose_unused_users(request).await.unwrap();
    let DisposeUnusedUsersResponse { disposed, mailed } = answer.into_inner();
    let emails = |users: Vec<User>| users.into_iter().map(|user| user.email).collect();
    (emails(disposed), emails(mailed))
}

async fn status(fixture: &TestService, id: &str) -> UserStatus {
    let request = GetUserRequest { id: id.to_owned(), ..Default::default() };
    let answer = fixture.account("users.read").users().get_user(request).await.unwrap();
    answer.into_inner().user.unwrap().status()
}

async fn mail(fixture: &TestService, id: &str) -> GetAccountMailResponse {
    let mail = AccountMail::RegistrationExpired.into();
    let request = GetAccountMailRequest { mail, subject_id: id.to_owned() };
    let mut mailer = fixture.account("accounts.mail").users();
    mailer.get_account_mail(request).await.unwrap().into_inner()
}

/// The email to a user was sent, or will never be.
async fn settle(fixture: &TestService, id: &str) {
    let identity = Identity::open(&fixture.test_infra.infra, fixture.database.clone()).unwrap();
    crate::consumers::settle(&identity, id.parse().unwrap()).await.unwrap();
}

async fn an_unused_account_is_removed_after_its_email(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    let (ada, eve) =
        (invite(&fixture, "ada@example.com").await, invite(&fixture, "eve@x.org").await);
    is_unused(&fixture, &ada, None);
    assert_eq!(run(&fixture, false).await, (vec![], vec![]), "the invitation may be on its way");
    fixture.pass(Duration::hours(2));
    assert_eq!(run(&fixture, false).await, (vec![], vec!["ada@example.com".to_owned()]));
    assert_eq!(run(&fixture, false).await, (vec![], vec![]));
    let contents = mail(&fixture, &ada).await;
    assert_eq!(
        (&*contents.template, &*contents.recipient_email),
        ("registration-expired", "ada@example.com",)
    );
    assert_eq!(contents.variables["organisation_name"], "ABC");
    for user in [&ada, &eve] {
        settle(&fixture, user).await;
    }
    assert_eq!(status(&fixture, &ada).await, UserStatus::Disposed);
    assert_eq!(status(&fixture, &eve).await, UserStatus::Invited);
    // A later invitation creates the account again.
    assert_ne!(invite(&fixture, "ada@example.com").await, ada);
}

async fn a_person_who_knows_gets_no_second_email(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    let ada = invite(&fixture, "ada@example.com").await;
    fixture.pass(Duration::hours(48));
    is_unused(&fixture, &ada, Some(api::timestamp(fixture.test_infra.infra.clock.now())));
    assert_eq!(run(&fixture, false).await, (vec![], vec![]), "the mail may be on its way");
    fixture.pass(Duration::hours(25));
    assert_eq!(run(&fixture, false).await, (vec!["ada@example.com".to_owned()], vec![]));
}

async fn a_new_invitation_wins(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    let ada = invite(&fixture, "ada@example.com").await;
    is_unused(&fixture, &ada, None);
    fixture.pass(Duration::hours(2));
    run(&fixture, false).await;
    let found = Entity::find().filter(Column::Email.eq("ada@example.com"));
    let before = found.one(fixture.database.read()).await.unwrap().unwrap();
    assert_eq!(invite(&fixture, "ada@example.com").await, ada);
    settle(&fixture, &ada).await;
    assert!(mail(&fixture, &ada).await.superseded);
    let identity = Identity::open(&fixture.test_infra.infra, fixture.database.clone()).unwrap();
    assert!(!remove(&identity, &before).await.unwrap(), "this instance has read the old state");
    assert_eq!(status(&fixture, &ada).await, UserStatus::Invited);
}

async fn a_dry_run_changes_nothing(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    let (ada, eve) =
        (invite(&fixture, "ada@example.com").await, invite(&fixture, "eve@x.org").await);
    is_unused(&fixture, &ada, None);
    is_unused(&fixture, &eve, Some(api::timestamp(fixture.test_infra.infra.clock.now())));
    fixture.pass(Duration::days(2));
    let expected = (vec!["eve@x.org".to_owned()], vec!["ada@example.com".to_owned()]);
    for _ in 0..2 {
        assert_eq!(run(&fixture, true).await, expected);
    }
    assert_eq!(status(&fixture, &eve).await, UserStatus::Invited);
    let request = DisposeUnusedUsersRequest { dry_run: true };
    let answer = fixture.person().users().dispose_unused_users(request).await;
    assert_eq!(reason(answer), "PERMISSION_MISSING");
}

async fn many_instances_send_one_email(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    let ada = invite(&fixture, "ada@example.com").await;
    is_unused(&fixture, &ada, None);
    fixture.pass(Duration::hours(2));
    let identity = Identity::open(&fixture.test_infra.infra, fixture.database.clone()).unwrap();
    let runs = race(20, |_| {
        let identity = identity.clone();
        async move { super::run(&identity, false).await.unwrap().mailed.len() }
    });
    assert_eq!(runs.await.into_iter().sum::<usize>(), 1);
}

/// Adds unused accounts, and lets two days pass. Returns the service.
async fn with_many_unused(fixture: &TestService, count: usize, is_informed: bool) -> Identity {
    let informed_at = is_informed.then(|| api::timestamp(fixture.test_infra.infra.clock.now()));
    for number in 0..count {
        is_unused(fixture, &invite(fixture, &format!("p{number}@example.com")).await, informed_at);
    }
    fixture.pass(Duration::days(2));
    Identity::open(&fixture.test_infra.infra, fixture.database.clone()).unwrap()
}

async fn one_sweep_removes_all_accounts_that_are_due(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    let identity = with_many_unused(&fixture, 510, true).await;
    assert_eq!(run(&fixture, true).await.0.len(), 500, "a response stays bounded");
    assert!(sweep(&identity).await.unwrap());
    assert_eq!(run(&fixture, true).await, (vec![], vec![]));
}

async fn further_emails_are_queued_as_earlier_ones_leave(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    let identity = with_many_unused(&fixture, 202, false).await;
    let done_and_left =
        async || (sweep(&identity).await.unwrap(), run(&fixture, true).await.1.len());
    assert_eq!(done_and_left().await, (false, 2));
    assert_eq!(done_and_left().await, (false, 2));
    let mailed = Entity::find().filter(Column::ExpiryMailedAt.is_not_null());
    let mailed = mailed.one(fixture.database.read()).await.unwrap().unwrap();
    settle(&fixture, &mailed.id.to_string()).await;
    assert_eq!(done_and_left().await, (false, 1));
    fixture.pass(Duration::hours(1));
    assert_eq!(done_and_left().await, (true, 0), "lost emails hold up no others");
}

async fn no_email_removes_an_account_that_holds_a_scim_user(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    let ada = invite(&fixture, "ada@example.com").await;
    let as_given_up = Entity::update_many()
        .col_expr(Column::InvitedAt, Expr::value(crate::entity::scim_user::STAND_IN_INVITED_AT))
        .col_expr(Column::ExpiryMailedAt, Expr::col(Column::CreatedAt))
        .filter(Column::Status.eq(Status::Invited));
    as_given_up.exec(fixture.database.write()).await.unwrap();
    settle(&fixture, &ada).await;
    assert_eq!(status(&fixture, &ada).await, UserStatus::Invited);
}

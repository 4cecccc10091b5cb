use api::identity::v1::*;
use kernel::Uuid;
use sea_orm::{ActiveValue::Set, IntoActiveModel as _};
use testkit::{TestInfra, eventually};

use super::*;
use crate::{
    accounts::{
        email_changes::tests::{NEW, change_of, mail, token, undo},
        password_resets::recover::recover,
    },
    testing::{Caller, OWNER, TestService, reason, violations},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    t32_an_earlier_address_gets_an_account_after_a_day_of_silence,
    #[long_on_postgres]
    t32_after_an_objection_an_administrator_decides,
    only_the_operator_decides_about_the_platform_owner,
    #[long_on_postgres]
    an_earlier_address_with_another_account_does_not_get_this_one,
    a_suspended_account_goes_to_nobody_by_itself,
    #[long_on_postgres]
    t32_the_platform_owner_replaces_an_address_after_a_day_of_silence,
    t32_an_objection_stops_the_replacement_of_an_address,
    #[long_on_postgres]
    t32_a_password_reset_stops_the_replacement_of_an_address,
);

const ADA: &str = "ada@example.com";

/// A person with the password of the platform owner.
async fn create(fixture: &TestService, email: &str) -> Uuid {
    let database = fixture.database.write();
    let owner = user::Entity::find().filter(user::Column::IsPlatformOwner.eq(true));
    let mut user = owner.one(database).await.unwrap().unwrap().into_active_model();
    let id = fixture.new_id();
    (user.id, user.email) = (Set(id), Set(email.to_owned()));
    user.is_platform_owner = Set(false);
    user::Entity::insert(user).exec_without_returning(database).await.unwrap();
    id
}

async fn get(fixture: &TestService, id: Uuid) -> User {
    let request = GetUserRequest { id: id.to_string(), ..Default::default() };
    let answer = fixture.account("users.read").users().get_user(request).await.unwrap();
    answer.into_inner().user.unwrap()
}

/// Returns the contents of the newest email about the dispute.
async fn dispute_mail(fixture: &TestService) -> GetAccountMailResponse {
    let mail = mail(fixture, Purpose::UndoEmail, AccountMail::EmailDisputed).await;
    assert_eq!(mail.template, "address-disputed");
    mail
}

/// Nobody can sign in or get a password reset link, with whichever address.
async fn assert_locked(fixture: &TestService) {
    assert_eq!(reason(fixture.sign_in((NEW, OWNER.1)).await), "EMAIL_DISPUTED");
    assert_eq!(reason(fixture.sign_in((ADA, OWNER.1)).await), "CREDENTIALS_INVALID");
    for email in [ADA, NEW] {
        let request = RequestPasswordResetRequest { email: email.to_owned(), ..Default::default() };
        fixture.links().request_password_reset(request).await.unwrap();
        let link = mail(fixture, Purpose::Password, AccountMail::PasswordReset).await;
        assert!(link.superseded, "{email}");
    }
}

/// Chooses a new password with the newest link, which went to this address.
async fn choose_password(fixture: &TestService, email: &str) {
    let link = mail(fixture, Purpose::Password, AccountMail::PasswordReset).await;
    assert_eq!(link.recipient_email, email);
    reset(fixture, &token(&link)).await;
    fixture.sign_in((email, "an old grey mare")).await.unwrap();
}

async fn reset(fixture: &TestService, link_token: &str) {
    let request = ResetPasswordRequest {
        challenge_token: String::new(),
        link_token: link_token.to_owned(),
        password: "an old grey mare".to_owned(),
        device: None,
    };
    fixture.links().reset_password(request).await.unwrap();
}

async fn t32_an_earlier_address_gets_an_account_after_a_day_of_silence(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let ada = create(&fixture, ADA).await;
    let link = change_of(&fixture, ADA, NEW, false).await;
    let open = fixture.sign_in((NEW, OWNER.1)).await.unwrap().tokens.unwrap();
    fixture.give_linked_identity(NEW).await;
    undo(&fixture, &link).await.unwrap();
    assert_eq!(fixture.linked_identity_count().await, 0);
    let request = RefreshSessionRequest { refresh_token: open.refresh_token };
    let refreshed = fixture.sessions().refresh_session(request).await;
    assert_eq!(reason(refreshed), "REFRESH_TOKEN_INVALID");
    let told = mail(&fixture, Purpose::UndoEmail, AccountMail::EmailReclaimed).await;
    assert_eq!((&*told.template, &*told.recipient_email), ("address-reclaimed", NEW));
    assert_eq!(told.variables["other_address"], ADA);
    assert_locked(&fixture).await;

    fixture.pass(DISPUTE_OBJECTION_TIMEOUT - Duration::seconds(1));
    assert_eq!(get(&fixture, ada).await.email, NEW);
    assert_locked(&fixture).await;
    fixture.pass(Duration::seconds(1));
    eventually("the account has its earlier address", async || {
        (get(&fixture, ada).await.email == ADA).then_some(())
    })
    .await;
    assert_eq!(reason(undo(&fixture, &token(&told)).await), "LINK_USED");
    let lost = dispute_mail(&fixture).await;
    assert_eq!((&*lost.recipient_email, &*lost.variables["other_address"]), (NEW, ADA));
    assert!(lost.variables.contains_key("settled_at"));
    choose_password(&fixture, ADA).await;
    assert_eq!(get(&fixture, ada).await.email_dispute, None);
}

async fn t32_after_an_objection_an_administrator_decides(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let ada = create(&fixture, ADA).await;
    let link = change_of(&fixture, ADA, NEW, false).await;
    undo(&fixture, &link).await.unwrap();
    let told = token(&mail(&fixture, Purpose::UndoEmail, AccountMail::EmailReclaimed).await);
    let inspect = async |link: &str| {
        let request = InspectChallengeLinkRequest { link_token: link.to_owned() };
        let found = fixture.links().inspect_challenge_link(request).await.unwrap().into_inner();
        found.challenge.unwrap().email_dispute
    };
    assert!(inspect(&link).await.unwrap().ends_at.is_some());
    undo(&fixture, &told).await.unwrap();
    let undecided = Some(EmailDispute { former_email: ADA.to_owned(), ends_at: None });
    assert_eq!([inspect(&link).await, inspect(&told).await], [undecided.clone(), undecided]);
    let objection = dispute_mail(&fixture).await;
    assert_eq!((&*objection.recipient_email, &*objection.variables["other_address"]), (ADA, NEW));
    assert!(!objection.variables.contains_key("settled_at"));
    fixture.pass(Duration::days(3));
    assert_locked(&fixture).await;

    let decide = async |by: &Caller, email: &str| {
        let request = DecideEmailDisputeRequest { id: ada.to_string(), email: email.to_owned() };
        by.users().decide_email_dispute(request).await
    };
    assert_eq!(reason(decide(&fixture.person(), NEW).await), "PERMISSION_MISSING");
    let manager = fixture.manager();
    assert_eq!(violations(decide(&manager, OWNER.0).await), ["email"]);
    for _ in 0..2 {
        let user = decide(&manager, NEW).await.unwrap().into_inner().user.unwrap();
        assert_eq!((&*user.email, user.email_dispute), (NEW, None));
    }
    assert_eq!(violations(decide(&manager, ADA).await), ["email"]);
    assert_eq!(dispute_mail(&fixture).await.recipient_email, ADA);
    choose_password(&fixture, NEW).await;
}

async fn only_the_operator_decides_about_the_platform_owner(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let link = change_of(&fixture, OWNER.0, NEW, false).await;
    undo(&fixture, &link).await.unwrap();
    undo(&fixture, &token(&mail(&fixture, Purpose::UndoEmail, AccountMail::EmailReclaimed).await))
        .await
        .unwrap();
    let owner = user::Entity::find().one(fixture.database.read()).await.unwrap().unwrap();
    let request = DecideEmailDisputeRequest { id: owner.id.to_string(), email: OWNER.0.to_owned() };
    let refused = fixture.manager().users().decide_email_dispute(request).await;
    assert_eq!(reason(refused), "PLATFORM_OWNER");
    let link = recover(&fixture.test_infra.infra, OWNER.0).await.unwrap();
    reset(&fixture, link.rsplit('/').next().unwrap()).await;
    fixture.sign_in((OWNER.0, "an old grey mare")).await.unwrap();
}

async fn an_earlier_address_with_another_account_does_not_get_this_one(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let ada = create(&fixture, ADA).await;
    let link = change_of(&fixture, ADA, NEW, false).await;
    undo(&fixture, &link).await.unwrap();
    create(&fixture, ADA).await;
    fixture.pass(DISPUTE_OBJECTION_TIMEOUT);
    eventually("an administrator must decide", async || {
        get(&fixture, ada).await.email_dispute.unwrap().ends_at.is_none().then_some(())
    })
    .await;
    let told = dispute_mail(&fixture).await;
    assert_eq!((&*told.recipient_email, &*told.variables["other_address"]), (ADA, NEW));
    let request = DecideEmailDisputeRequest { id: ada.to_string(), email: ADA.to_owned() };
    let refused = fixture.manager().users().decide_email_dispute(request).await;
    assert_eq!(reason(refused), "EMAIL_TAKEN");
    // An operator helps the reader of the address with their own account.
    let link = recover(&fixture.test_infra.infra, ADA).await.unwrap();
    reset(&fixture, link.rsplit('/').next().unwrap()).await;
    fixture.sign_in((ADA, "an old grey mare")).await.unwrap();
    assert_eq!(get(&fixture, ada).await.email, NEW);
}

/// The present address cannot object while the account is suspended.
async fn a_suspended_account_goes_to_nobody_by_itself(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let ada = create(&fixture, ADA).await;
    let link = change_of(&fixture, ADA, NEW, false).await;
    undo(&fixture, &link).await.unwrap();
    let id = ada.to_string();
    let manager = fixture.manager();
    manager.users().suspend_user(SuspendUserRequest { id: id.clone() }).await.unwrap();
    let resumed = manager.users().resume_user(ResumeUserRequest { id }).await.unwrap();
    let undecided = Some(EmailDispute { former_email: ADA.to_owned(), ends_at: None });
    assert_eq!(resumed.into_inner().user.unwrap().email_dispute, undecided);
    assert_eq!(get(&fixture, ada).await.email_dispute, undecided);
}

async fn sign_in(fixture: &TestService, email: &str) -> Caller {
    fixture.caller(&fixture.sign_in((email, OWNER.1)).await.unwrap().tokens.unwrap().access_token)
}

async fn replace(by: &Caller, user: Uuid, password: &str) -> Result<(), tonic::Status> {
    let request = ReplaceEmailRequest {
        user_id: user.to_string(),
        email: NEW.to_owned(),
        password: password.to_owned(),
    };
    by.links().replace_email(request).await.map(drop)
}

async fn t32_the_platform_owner_replaces_an_address_after_a_day_of_silence(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let ada = create(&fixture, ADA).await;
    let manager = create(&fixture, "manager@example.com").await;
    fixture.organisations().managers.insert(manager);
    let manager = sign_in(&fixture, "manager@example.com").await;
    assert_eq!(reason(replace(&manager, ada, OWNER.1).await), "SCOPE_MISSING");
    let owner = sign_in(&fixture, OWNER.0).await;
    assert_eq!(reason(replace(&owner, ada, "not the password").await), "CREDENTIALS_INVALID");
    fixture.give_linked_identity(ADA).await;
    replace(&owner, ada, OWNER.1).await.unwrap();
    let warning = mail(&fixture, Purpose::UndoEmail, AccountMail::EmailReplaced).await;
    assert_eq!([&warning.recipient_email, &warning.variables["new_address"]], [ADA, NEW]);
    assert_eq!(get(&fixture, ada).await.email, ADA);

    fixture.pass(Duration::hours(24));
    eventually("the new address counts", async || {
        (get(&fixture, ada).await.email == NEW).then_some(())
    })
    .await;
    assert!(get(&fixture, ada).await.must_change_password);
    assert_eq!(fixture.linked_identity_count().await, 0);
    let news = mail(&fixture, Purpose::UndoEmail, AccountMail::EmailReplaced).await;
    assert_eq!(news.recipient_email, ADA);
    choose_password(&fixture, NEW).await;
    fixture.pass(Duration::days(6));
    undo(&fixture, &token(&news)).await.unwrap();
    assert_eq!(get(&fixture, ada).await.email_dispute.unwrap().former_email, ADA);
}

async fn t32_an_objection_stops_the_replacement_of_an_address(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let ada = create(&fixture, ADA).await;
    let before = get(&fixture, ada).await;
    replace(&sign_in(&fixture, OWNER.0).await, ada, OWNER.1).await.unwrap();
    let warning = mail(&fixture, Purpose::UndoEmail, AccountMail::EmailReplaced).await;
    undo(&fixture, &token(&warning)).await.unwrap();
    assert_eq!(get(&fixture, ada).await, before);
    assert!(ticket::replacements().one(fixture.database.read()).await.unwrap().is_none());
}

async fn t32_a_password_reset_stops_the_replacement_of_an_address(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let ada = create(&fixture, ADA).await;
    replace(&sign_in(&fixture, OWNER.0).await, ada, OWNER.1).await.unwrap();
    let request = RequestPasswordResetRequest { email: ADA.to_owned(), ..Default::default() };
    fixture.links().request_password_reset(request).await.unwrap();
    choose_password(&fixture, ADA).await;
    assert!(ticket::replacements().one(fixture.database.read()).await.unwrap().is_none());
}

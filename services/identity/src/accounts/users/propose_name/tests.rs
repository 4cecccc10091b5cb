use api::identity::v1::{
    ConfirmNameRequest, GetAccountMailRequest, GetAccountMailResponse, ProposePhoneUpdateRequest,
};
use kernel::{Duration, Uuid};
use sea_orm::{EntityTrait as _, QueryFilter as _, QueryOrder as _, sea_query::Expr};
use testkit::TestInfra;

use super::*;
use crate::testing::{OWNER, TestService, names, reason};

testkit::on_both_databases!(
    #[long_on_postgres]
    a_proposed_name_counts_only_after_its_link_is_used,
    #[long_on_postgres]
    a_proposed_name_is_dropped_silently_above_the_limit,
    a_proposed_name_ends_with_its_time_or_the_address,
    #[long_on_postgres]
    phone_requests_are_limited_and_end_with_the_address,
    #[long_on_postgres]
    proposed_name_parts_wait_for_the_person,
);

async fn owner(fixture: &TestService) -> user::Model {
    let found = user::Entity::find().filter(user::Column::IsPlatformOwner.eq(true));
    found.one(fixture.database.read()).await.unwrap().unwrap()
}

async fn propose(fixture: &TestService, scope: &str, organisation: Uuid, name: &str) -> String {
    let request = ProposeNameRequest {
        user_id: owner(fixture).await.id.to_string(),
        display_name: name.to_owned(),
        organisation_id: organisation.to_string(),
        organisation_display_name: "Hillside".to_owned(),
        ..Default::default()
    };
    reason(fixture.account(scope).links().propose_name(request).await)
}

/// Returns the emails of all proposals, the oldest first.
async fn mails(fixture: &TestService) -> Vec<GetAccountMailResponse> {
    let links = ticket::Entity::find()
        .filter(Column::Purpose.is_in([Purpose::Name, Purpose::FactorNotice]));
    let mut mails = Vec::new();
    for link in links.order_by_asc(Column::Id).all(fixture.database.read()).await.unwrap() {
        let mail = AccountMail::NameProposed.into();
        let request = GetAccountMailRequest { mail, subject_id: link.id.to_string() };
        let answer = fixture.account("accounts.mail").users().get_account_mail(request).await;
        mails.push(answer.unwrap().into_inner());
    }
    mails
}

async fn confirm(fixture: &TestService, mail: &GetAccountMailResponse) -> String {
    let link_token = mail.variables["link"].rsplit('/').next().unwrap().to_owned();
    reason(fixture.links().confirm_name(ConfirmNameRequest { link_token }).await)
}

async fn change(fixture: &TestService, column: user::Column, value: &str) {
    let update = user::Entity::update_many().col_expr(column, Expr::value(value));
    update.exec(fixture.database.write()).await.unwrap();
}

async fn a_proposed_name_counts_only_after_its_link_is_used(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let school = fixture.new_id();
    let before = owner(&fixture).await.display_name;
    assert_eq!(propose(&fixture, "users.invite", school, "Eve").await, "SCOPE_MISSING");
    assert_eq!(propose(&fixture, SCOPE, school, "Ada Lovelance").await, "OK");
    let earlier = mails(&fixture).await.remove(0);
    assert_eq!(propose(&fixture, SCOPE, school, "Ada Lovelace").await, "OK");
    let mail = mails(&fixture).await.remove(1);
    assert_eq!((&*mail.template, &*mail.recipient_email), ("name-proposed", OWNER.0));
    assert_eq!(mail.variables["proposed_name"], "Ada Lovelace");
    assert_eq!(mail.recipient_display_name, before);
    assert!(mail.organisation_path.is_empty(), "the organisation can neither word nor see it");

    assert_eq!(confirm(&fixture, &earlier).await, "LINK_USED");
    assert_eq!(owner(&fixture).await.display_name, before);
    assert_eq!(confirm(&fixture, &mail).await, "OK");
    assert_eq!(owner(&fixture).await.display_name, "Ada Lovelace");
    assert_eq!(confirm(&fixture, &mail).await, "LINK_USED");
}

async fn a_proposed_name_is_dropped_silently_above_the_limit(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    for _ in 0..7 {
        assert_eq!(propose(&fixture, SCOPE, fixture.new_id(), "Ada").await, "OK");
    }
    let mails = mails(&fixture).await;
    assert_eq!(mails.len(), 5);
    assert!(mails.iter().all(|mail| !mail.superseded), "no organisation ends another's link");
}

async fn a_proposed_name_ends_with_its_time_or_the_address(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    propose(&fixture, SCOPE, fixture.new_id(), "Ada").await;
    let mail = mails(&fixture).await.remove(0);
    change(&fixture, user::Column::Email, "moved@example.com").await;
    assert_eq!(confirm(&fixture, &mail).await, "LINK_USED");
    change(&fixture, user::Column::Email, OWNER.0).await;
    change(&fixture, user::Column::Status, "suspended").await;
    assert_eq!(confirm(&fixture, &mail).await, "LINK_INVALID");
    assert_eq!(propose(&fixture, SCOPE, fixture.new_id(), "Ada").await, "OK");
    assert_eq!(mails(&fixture).await.len(), 1);
    change(&fixture, user::Column::Status, "active").await;
    fixture.pass(Duration::days(7));
    assert_eq!(confirm(&fixture, &mail).await, "LINK_EXPIRED");
}

async fn phone_requests_are_limited_and_end_with_the_address(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let request = ProposePhoneUpdateRequest {
        organisation_id: fixture.new_id().to_string(),
        user_id: owner(&fixture).await.id.to_string(),
        organisation_display_name: "Hillside".to_owned(),
    };
    let ask = async |scope: &str| {
        reason(fixture.account(scope).links().propose_phone_update(request.clone()).await)
    };
    assert_eq!(ask("users.invite").await, "SCOPE_MISSING");
    for _ in 0..6 {
        assert_eq!(ask(SCOPE).await, "OK");
    }
    let sent = mails(&fixture).await;
    assert_eq!(Vec::from_iter(sent.iter().map(|it| &*it.template)), ["phone-requested"; 5]);
    assert!(sent[0].organisation_path.is_empty(), "the organisation can neither word nor see it");
    change(&fixture, user::Column::Email, "other@example.com").await;
    assert!(mails(&fixture).await.iter().all(|it| it.superseded));
}

async fn proposed_name_parts_wait_for_the_person(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let request = ProposeNameRequest {
        user_id: owner(&fixture).await.id.to_string(),
        organisation_id: fixture.new_id().to_string(),
        display_name: "Addy".to_owned(),
        given_name: "Ada".to_owned(),
        family_name: "King".to_owned(),
        ..Default::default()
    };
    fixture.account(SCOPE).links().propose_name(request).await.unwrap();
    propose(&fixture, SCOPE, fixture.new_id(), "Lady Ada King").await;
    propose(&fixture, SCOPE, fixture.new_id(), "Ada Byron").await;
    assert!(!owner(&fixture).await.name().has_parts());
    let mails = mails(&fixture).await;
    assert_eq!(mails[0].variables["proposed_name"], "Addy");
    let expected =
        [["Addy", "Ada", "King"], ["Lady Ada King", "Ada", "King"], ["Ada Byron", "", ""]];
    for (index, name) in expected.into_iter().enumerate() {
        assert_eq!(confirm(&fixture, &mails[index]).await, "OK");
        assert_eq!(names(&owner(&fixture).await.into()), name);
    }
}

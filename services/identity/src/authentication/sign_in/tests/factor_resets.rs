use testkit::eventually;

use super::*;
use crate::entity::user;

testkit::on_both_databases!(
    lost_factors_go_a_day_after_two_administrators_agree,
    #[long_on_postgres]
    the_emailed_link_stops_a_reset_whatever_administrators_do,
    #[long_on_postgres]
    a_request_waits_a_week_and_a_program_is_no_administrator,
    #[long_on_postgres]
    an_operator_removes_all_factors_at_once,
    #[long_on_postgres]
    a_reset_that_nobody_could_confirm_does_not_begin,
    a_proposal_counts_only_while_its_author_does,
    #[long_on_postgres]
    a_proposal_ends_with_an_objection_or_a_week,
);

async fn request(by: &Caller, user: &str) -> Result<FactorReset, Status> {
    let request = RequestFactorResetRequest { user_id: user.to_owned() };
    Ok(by.factors().request_factor_reset(request).await?.into_inner().reset.unwrap())
}

async fn owner_id(fixture: &TestService) -> String {
    fixture.read(&fixture.challenge().await).await.unwrap().user_id
}

async fn lost_factors_go_a_day_after_two_administrators_agree(test_infra: TestInfra) {
    let fixture = fixture(test_infra).await;
    let WithApp { tokens, .. } = fixture.with_app().await;
    let id = owner_id(&fixture).await;
    assert_eq!(reason(request(&fixture.person(), &id).await), "PERMISSION_MISSING");
    let first = fixture.manager();
    request(&first, &id).await.unwrap();
    assert_eq!(request(&first, &id).await.unwrap().due_at, None);
    let due_at = request(&fixture.manager(), &id).await.unwrap().due_at;
    assert_eq!(
        due_at,
        Some(api::timestamp(fixture.test_infra.infra.clock.now() + Duration::hours(24)))
    );

    fixture.pass(Duration::hours(23));
    fixture.challenge().await;
    fixture.pass(Duration::hours(1));
    eventually("the reset", async || {
        (fixture.notices().await == ["added", "all_removed"]).then_some(())
    })
    .await;
    assert_eq!(reason(fixture.refresh(&tokens).await), "REFRESH_TOKEN_INVALID");
    let listed = fixture.list(&fixture.sign_in(OWNER).await.unwrap().tokens.unwrap()).await;
    assert_eq!((listed.factors.len(), listed.recovery_codes, listed.reset), (0, 0, None));
}

async fn the_emailed_link_stops_a_reset_whatever_administrators_do(test_infra: TestInfra) {
    let fixture = fixture(test_infra).await;
    fixture.with_app().await;
    let id = owner_id(&fixture).await;
    request(&fixture.manager(), &id).await.unwrap();
    request(&fixture.manager(), &id).await.unwrap();
    // This ends the other links of the person.
    let update = UpdateUserRequest {
        user: Some(User { id: id.clone(), must_change_password: true, ..Default::default() }),
        update_mask: Some(prost_types::FieldMask {
            paths: vec!["must_change_password".to_owned()],
        }),
        password: String::new(),
        etag: String::new(),
    };
    fixture.manager().users().update_user(update).await.unwrap();

    let link_token = fixture.link(Purpose::KeepFactors, AccountMail::FactorReset).await;
    let anonymous = CancelFactorResetRequest { user_id: id.clone(), link_token: String::new() };
    assert_eq!(reason(fixture.factors().cancel_factor_reset(anonymous).await), "LINK_INVALID");
    fixture
        .factors()
        .cancel_factor_reset(CancelFactorResetRequest { link_token, user_id: String::new() })
        .await
        .unwrap();
    let listed = fixture.manager().factors().list_factors(ListFactorsRequest { user_id: id }).await;
    assert_eq!(listed.unwrap().into_inner().reset, None);
}

async fn a_request_waits_a_week_and_a_program_is_no_administrator(test_infra: TestInfra) {
    let fixture = fixture(test_infra).await;
    fixture.with_phone().await;
    let id = owner_id(&fixture).await;
    request(&fixture.manager(), &id).await.unwrap();
    let program = fixture.new_id();
    fixture.organisations().managers.insert(program);
    assert_eq!(reason(request(&fixture.account_of(program, ""), &id).await), "TOKEN_INVALID");
    fixture.pass(Duration::days(7));
    assert_eq!(request(&fixture.manager(), &id).await.unwrap().due_at, None);
}

async fn an_operator_removes_all_factors_at_once(test_infra: TestInfra) {
    let fixture = fixture(test_infra).await;
    let WithApp { tokens, .. } = fixture.with_app().await;
    crate::reset_factors_at_once(&fixture.test_infra.infra, OWNER.0).await.unwrap();
    assert_eq!(reason(fixture.refresh(&tokens).await), "REFRESH_TOKEN_INVALID");
    assert_eq!(fixture.notices().await, ["added", "all_removed"]);
    fixture.sign_in(OWNER).await.unwrap();
    let again = crate::reset_factors_at_once(&fixture.test_infra.infra, OWNER.0).await;
    assert_eq!(again.unwrap_err().to_string(), "this person has no second factor");
}

async fn a_reset_that_nobody_could_confirm_does_not_begin(test_infra: TestInfra) {
    let fixture = fixture(test_infra).await;
    let WithApp { tokens, .. } = fixture.with_app().await;
    let id = owner_id(&fixture).await;
    let manager = fixture.manager();
    let listed = async || {
        let request = ListFactorsRequest { user_id: id.clone() };
        let listed = manager.factors().list_factors(request).await.unwrap().into_inner();
        (listed.reset_needs_operator, listed.reset.is_some())
    };
    fixture.organisations().has_sole_manager = true;
    assert_eq!(reason(request(&manager, &id).await), "NO_SECOND_ADMINISTRATOR");
    assert_eq!(listed().await, (true, false));
    assert!(!fixture.list(&tokens).await.reset_needs_operator, "only staff learn this");

    fixture.organisations().unimplemented_rpc = Some("CountAccountManagers");
    assert_eq!(reason(request(&manager, &id).await), "Unavailable");
    fixture.organisations().unimplemented_rpc = None;

    fixture.organisations().has_sole_manager = false;
    assert_eq!(listed().await, (false, false));
    request(&manager, &id).await.unwrap();
    // The first administrator has left since.
    fixture.organisations().has_sole_manager = true;
    assert_eq!(listed().await, (false, true));
    assert!(request(&fixture.manager(), &id).await.unwrap().due_at.is_some());
}

/// Adds an active account, and returns its identifier.
async fn add_account(fixture: &TestService, email: &str) -> String {
    let request = CreateInvitedUserRequest { email: email.to_owned(), ..Default::default() };
    fixture.account("users.invite").users().create_invited_user(request).await.unwrap();
    let activate = user::Entity::update_many()
        .col_expr(user::Column::Status, "active".into())
        .col_expr(user::Column::PasswordHash, "unused".into())
        .filter(user::Column::Email.eq(email));
    activate.exec(fixture.database.write()).await.unwrap();
    fixture.id_of(email).await
}

async fn propose(fixture: &TestService, requester: &str, user: &str) {
    let request = ProposeFactorResetRequest {
        user_id: user.to_owned(),
        requester_id: requester.to_owned(),
        organisation_id: fixture.new_id().to_string(),
        organisation_display_name: "School".to_owned(),
        manager_ids: Vec::new(),
    };
    fixture.account("users.invite").links().propose_factor_reset(request).await.unwrap();
}

/// Returns for each request of an organisation whether it counts, as staff see it.
async fn proposals(fixture: &TestService, user: &str) -> Vec<bool> {
    let request = ListFactorsRequest { user_id: user.to_owned() };
    let listed = fixture.manager().factors().list_factors(request).await.unwrap().into_inner();
    listed.reset_proposals.iter().map(|it| it.counts).collect()
}

async fn a_proposal_counts_only_while_its_author_does(test_infra: TestInfra) {
    let fixture = fixture(test_infra).await;
    let WithApp { tokens, .. } = fixture.with_app().await;
    let id = owner_id(&fixture).await;
    let head = add_account(&fixture, "head@example.com").await;
    let stranger = add_account(&fixture, "stranger@example.com").await;
    fixture.organisations().has_sole_manager = true;
    fixture.organisations().account_administrators = vec![head.clone()];
    for requester in [&head, &head, &stranger] {
        propose(&fixture, requester, &id).await;
    }
    assert_eq!(proposals(&fixture, &id).await, [false, true]);
    let own_view = fixture.list(&tokens).await;

    fixture.organisations().unimplemented_rpc = Some("FindAccountAdministrators");
    assert_eq!(reason(request(&fixture.manager(), &id).await), "Unavailable");
    fixture.organisations().unimplemented_rpc = None;

    fixture.organisations().managers.insert(head.parse().unwrap());
    let same_person = fixture.caller(&fixture.test_infra.person_token(head.parse().unwrap()));
    assert_eq!(reason(request(&same_person, &id).await), "NO_SECOND_ADMINISTRATOR");

    fixture.organisations().account_administrators.clear();
    assert_eq!(reason(request(&fixture.manager(), &id).await), "NO_SECOND_ADMINISTRATOR");
    assert_eq!(fixture.list(&tokens).await, own_view);

    fixture.organisations().account_administrators = vec![stranger];
    let suspend = user::Entity::update_many()
        .col_expr(user::Column::Status, "suspended".into())
        .filter(user::Column::Email.eq("stranger@example.com"));
    suspend.exec(fixture.database.write()).await.unwrap();
    assert_eq!(reason(request(&fixture.manager(), &id).await), "NO_SECOND_ADMINISTRATOR");

    fixture.organisations().account_administrators = vec![head];
    let due_at = fixture.test_infra.infra.clock.now() + Duration::hours(24);
    let reset = request(&fixture.manager(), &id).await.unwrap();
    assert_eq!(reset.due_at, Some(api::timestamp(due_at)));
}

async fn a_proposal_ends_with_an_objection_or_a_week(test_infra: TestInfra) {
    let fixture = fixture(test_infra).await;
    let id = fixture.id_of(OWNER.0).await;
    let head = add_account(&fixture, "head@example.com").await;
    fixture.organisations().account_administrators = vec![head.clone()];
    propose(&fixture, &head, &id).await;
    let WithApp { tokens, .. } = fixture.with_app().await;
    assert!(proposals(&fixture, &id).await.is_empty(), "there was nothing to reset");

    propose(&fixture, &head, &id).await;
    assert!(fixture.list(&tokens).await.reset.is_some());
    let mut own = fixture.caller(&tokens.access_token).factors();
    own.cancel_factor_reset(CancelFactorResetRequest::default()).await.unwrap();
    assert!(proposals(&fixture, &id).await.is_empty());

    propose(&fixture, &head, &id).await;
    fixture.pass(Duration::days(6));
    assert_eq!(proposals(&fixture, &id).await, [true]);
    fixture.pass(Duration::days(1));
    assert_eq!(request(&fixture.manager(), &id).await.unwrap().due_at, None);
}

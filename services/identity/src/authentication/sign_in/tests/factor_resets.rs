use testkit::eventually;

use super::*;

testkit::on_both_databases!(
    lost_factors_go_a_day_after_two_administrators_agree,
    the_emailed_link_stops_a_reset_whatever_administrators_do,
    a_request_waits_a_week_and_a_program_is_no_administrator,
    an_operator_removes_all_factors_at_once,
    a_reset_that_nobody_could_confirm_does_not_begin,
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

    fixture.organisations().has_sole_manager = false;
    assert_eq!(listed().await, (false, false));
    request(&manager, &id).await.unwrap();
    // The first administrator has left since.
    fixture.organisations().has_sole_manager = true;
    assert_eq!(listed().await, (false, true));
    assert!(request(&fixture.manager(), &id).await.unwrap().due_at.is_some());
}

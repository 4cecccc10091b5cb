mod workloads;

use api::identity::v1::*;
use kernel::{Duration, Uuid};
use prost::Message as _;
use sea_orm::{EntityTrait as _, QueryOrder as _};
use testkit::TestInfra;
use tonic_types::StatusExt as _;

use crate::testing::{Caller, OWNER, TestService, disabling, metadata, reason, violations};

testkit::on_both_databases!(
    #[long_on_postgres]
    a_new_secret_can_be_introduced_without_a_gap,
    #[long_on_postgres]
    a_disabled_account_has_no_valid_token_and_enabling_revives_none,
    #[long_on_postgres]
    a_deleted_account_is_gone_at_once,
    #[long_on_postgres]
    an_update_with_a_mask_changes_only_what_it_names,
    #[long_on_postgres]
    only_the_platform_owner_manages_accounts,
    #[long_on_postgres]
    the_account_of_an_organisation_has_no_rights_on_the_platform,
    the_accounts_of_the_services_come_from_the_settings,
    #[long_on_postgres]
    an_account_belongs_to_an_organisation_that_exists,
    #[long_on_postgres]
    a_customers_service_account_cannot_list_users,
    every_change_is_announced,
    #[long_on_postgres]
    removing_a_scope_ends_the_tokens_and_adding_one_does_not,
    #[long_on_postgres]
    an_outdated_etag_changes_no_account,
    #[long_on_postgres]
    a_refusal_names_the_scope_that_would_do,
    #[long_on_postgres]
    a_taken_name_is_refused_with_its_account,
);

async fn owner(fixture: &TestService) -> Caller {
    let tokens = fixture.sign_in(OWNER).await.unwrap().tokens.unwrap();
    fixture.caller(&tokens.access_token)
}

/// Creates an account that may read users. Returns its identifier and its secret.
async fn create(owner: &Caller, name: &str) -> (String, String) {
    let request = CreateServiceAccountRequest {
        name: name.to_owned(),
        scopes: vec!["users.read".to_owned()],
        organisation_id: String::new(),
        ..Default::default()
    };
    let answer = owner.service_accounts().create_service_account(request).await.unwrap();
    let CreateServiceAccountResponse { service_account, secret } = answer.into_inner();
    (service_account.unwrap().id, secret)
}

/// Returns a caller with a token for this secret, or the reason why there is none.
async fn issue(fixture: &TestService, name: &str, secret: &str) -> Result<Caller, String> {
    let request = IssueServiceTokenRequest {
        name: name.to_owned(),
        secret: secret.to_owned(),
        assertion: String::new(),
    };
    let answer = fixture.person().service_accounts().issue_service_token(request).await;
    match answer {
        Ok(answer) => Ok(fixture.caller(&answer.into_inner().access_token)),
        refused => Err(reason(refused)),
    }
}

/// Uses the token of an account.
async fn works(caller: &Caller, id: &str) -> String {
    let request = GetServiceAccountRequest { id: id.to_owned() };
    reason(caller.service_accounts().get_service_account(request).await)
}

async fn rotate(owner: &Caller, id: &str, seconds: i64) -> Result<String, tonic::Status> {
    let overlap = Some(prost_types::Duration { seconds, nanos: 0 });
    let request = RotateServiceAccountSecretRequest { id: id.to_owned(), overlap };
    let answer = owner.service_accounts().rotate_service_account_secret(request).await;
    Ok(answer?.into_inner().secret)
}

async fn set_scopes(
    who: &Caller,
    id: &str,
    scopes: &[&str],
    etag: &str,
) -> Result<ServiceAccount, tonic::Status> {
    let scopes = scopes.iter().map(|&scope| scope.to_owned()).collect();
    let request =
        SetServiceAccountScopesRequest { id: id.to_owned(), scopes, etag: etag.to_owned() };
    let answer = who.service_accounts().set_service_account_scopes(request).await?;
    Ok(answer.into_inner().service_account.unwrap())
}

async fn events(fixture: &TestService) -> Vec<ServiceAccountChanged> {
    let events = db::outbox::Entity::find().order_by_asc(db::outbox::Column::Id);
    let events = events.all(fixture.database.read()).await.unwrap().into_iter();
    let events = events.filter(|it| it.routing_key == "identity.service_account.changed.v1");
    events.map(|it| ServiceAccountChanged::decode(&*it.payload).unwrap()).collect()
}

async fn a_taken_name_is_refused_with_its_account(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let owner = owner(&fixture).await;
    let (id, _) = create(&owner, "portal").await;
    let request = CreateServiceAccountRequest { name: "portal".to_owned(), ..Default::default() };
    let refused = owner.service_accounts().create_service_account(request).await;
    assert_eq!(metadata(refused, "service_account_id"), Some(id));
}

async fn a_customers_service_account_cannot_list_users(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let owner = owner(&fixture).await;
    let (id, secret) = create(&owner, "portal").await;
    let scopes = ["users.invite", "users.read"];
    set_scopes(&owner, &id, &scopes, "").await.unwrap();
    let customer = issue(&fixture, "portal", &secret).await.unwrap();
    let request = ExportUserIdsRequest { after_id: Uuid::nil().to_string() };
    assert_eq!(reason(customer.copies().export_user_ids(request.clone()).await), "SCOPE_MISSING");
    // The same scopes are enough for one of Usher's own services.
    fixture.account(&scopes.join(" ")).copies().export_user_ids(request).await.unwrap();
}

async fn removing_a_scope_ends_the_tokens_and_adding_one_does_not(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let owner = owner(&fixture).await;
    let (id, secret) = create(&owner, "portal").await;
    let before = issue(&fixture, "portal", &secret).await.unwrap();
    for _ in 0..2 {
        let after = set_scopes(&owner, &id, &["users.read", "organisations.onboard"], "").await;
        assert_eq!(after.unwrap().scopes, ["organisations.onboard", "users.read"]);
    }
    assert_eq!(works(&before, &id).await, "OK");
    assert_eq!(violations(set_scopes(&owner, &id, &["clients.read"], "").await), ["scopes[0]"]);

    set_scopes(&owner, &id, &[], "").await.unwrap();
    assert_eq!(works(&before, &id).await, "TOKEN_INVALID");
    let after = issue(&fixture, "portal", &secret).await.unwrap();
    assert_eq!(works(&after, &id).await, "SCOPE_MISSING");
    let line = |it: ServiceAccountChanged| {
        format!("+{} -{}", it.added_scopes.join(","), it.removed_scopes.join(","))
    };
    assert_eq!(
        Vec::from_iter(events(&fixture).await.into_iter().map(line)),
        ["+users.read -", "+organisations.onboard -", "+ -organisations.onboard,users.read"]
    );
}

async fn an_outdated_etag_changes_no_account(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let owner = owner(&fixture).await;
    let (id, _) = create(&owner, "portal").await;
    let disable = async |etag: &str| {
        let etag = etag.to_owned();
        let request = UpdateServiceAccountRequest { etag, ..disabling(&id, true) };
        owner.service_accounts().update_service_account(request).await
    };
    let first = set_scopes(&owner, &id, &[], "").await.unwrap().etag;
    let second = set_scopes(&owner, &id, &["users.read"], &first).await.unwrap().etag;
    assert_eq!(reason(set_scopes(&owner, &id, &[], &first).await), "ETAG_MISMATCH");
    assert_eq!(reason(disable(&first).await), "ETAG_MISMATCH");
    let request = SetServiceAccountWorkloadRequest {
        id: id.clone(),
        etag: first.clone(),
        ..Default::default()
    };
    let outcome = owner.service_accounts().set_service_account_workload(request).await;
    assert_eq!(reason(outcome), "ETAG_MISMATCH");
    disable(&format!("{first},{second}")).await.unwrap();
    assert_eq!(reason(set_scopes(&owner, &id, &[], &second).await), "ETAG_MISMATCH");
    assert!(set_scopes(&owner, &id, &[], "").await.unwrap().disabled);
}

async fn a_refusal_names_the_scope_that_would_do(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let id = fixture.new_id().to_string();
    let refusals = async |who: Caller| {
        let mut users = who.users();
        let find = |query: &str| ListUsersRequest { query: query.to_owned(), ..Default::default() };
        let account = GetServiceAccountRequest { id: id.clone() };
        let refusals = [
            users
                .get_user(GetUserRequest { id: id.clone(), ..Default::default() })
                .await
                .unwrap_err(),
            users.suspend_user(SuspendUserRequest { id: id.clone() }).await.unwrap_err(),
            users.list_users(find("ada@example.com")).await.unwrap_err(),
            users.list_users(find("Ada")).await.unwrap_err(),
            who.sessions().count_sign_ins(CountSignInsRequest {}).await.unwrap_err(),
            who.service_accounts().get_service_account(account).await.unwrap_err(),
        ];
        refusals.map(|status| {
            let metadata = status.get_details_error_info().unwrap().metadata;
            let named = metadata.get("scope").or(metadata.get("required"));
            named.filter(|it| status.message().contains(*it)).cloned().unwrap_or_default()
        })
    };
    assert_eq!(
        refusals(fixture.account("users.invite")).await,
        ["users.read", "users.suspend", "users.read", "", "operations.manage", "users.read"]
    );
    assert_eq!(refusals(fixture.person()).await, ["", "", "", "", "", "platform owner"]);
}

async fn a_new_secret_can_be_introduced_without_a_gap(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let owner = owner(&fixture).await;
    let (id, first) = create(&owner, "portal").await;
    let before = issue(&fixture, "portal", &first).await.unwrap();
    let second = rotate(&owner, &id, 3_600).await.unwrap();
    for secret in [&first, &second] {
        issue(&fixture, "portal", secret).await.unwrap();
    }
    assert_eq!(works(&before, &id).await, "OK");
    fixture.pass(Duration::hours(1));
    assert_eq!(issue(&fixture, "portal", &first).await.err().unwrap(), "CREDENTIALS_INVALID");

    // Without an overlap, the secret may have been stolen: its tokens are invalid, too.
    let after = issue(&fixture, "portal", &second).await.unwrap();
    let owner = self::owner(&fixture).await;
    let third = rotate(&owner, &id, 0).await.unwrap();
    assert_eq!(works(&after, &id).await, "TOKEN_INVALID");
    assert_eq!(issue(&fixture, "portal", &second).await.err().unwrap(), "CREDENTIALS_INVALID");
    assert_eq!(works(&issue(&fixture, "portal", &third).await.unwrap(), &id).await, "OK");
    for seconds in [-1, 31 * 86_400, i64::MAX] {
        assert_eq!(violations(rotate(&owner, &id, seconds).await), ["overlap"]);
    }
}

async fn a_disabled_account_has_no_valid_token_and_enabling_revives_none(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let owner = owner(&fixture).await;
    let (id, secret) = create(&owner, "portal").await;
    let before = issue(&fixture, "portal", &secret).await.unwrap();
    for disabled in [true, true, false] {
        let request = disabling(&id, disabled);
        let answer = owner.service_accounts().update_service_account(request).await.unwrap();
        assert_eq!(answer.into_inner().service_account.unwrap().disabled, disabled);
        assert_eq!(works(&before, &id).await, "TOKEN_INVALID");
        assert_eq!(issue(&fixture, "portal", &secret).await.is_err(), disabled);
    }
}

async fn an_update_with_a_mask_changes_only_what_it_names(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let owner = owner(&fixture).await;
    let (id, secret) = create(&owner, "portal").await;
    let update = async |disabled, paths: &[&str]| {
        let paths = paths.iter().map(|&path| path.to_owned()).collect();
        let update_mask = Some(prost_types::FieldMask { paths });
        let request = UpdateServiceAccountRequest {
            id: id.clone(),
            disabled,
            update_mask,
            etag: String::new(),
        };
        owner.service_accounts().update_service_account(request).await
    };
    update(true, &["disabled"]).await.unwrap();
    for paths in [&[][..], &["name"]] {
        assert_eq!(violations(update(false, paths).await), ["update_mask"]);
    }
    let only_id = UpdateServiceAccountRequest { id: id.clone(), ..Default::default() };
    let refused = owner.service_accounts().update_service_account(only_id).await;
    assert_eq!(violations(refused), ["update_mask"]);
    assert!(issue(&fixture, "portal", &secret).await.is_err());
    update(false, &["disabled"]).await.unwrap();
    issue(&fixture, "portal", &secret).await.unwrap();
}

async fn a_deleted_account_is_gone_at_once(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let owner = owner(&fixture).await;
    let (id, secret) = create(&owner, "portal").await;
    let before = issue(&fixture, "portal", &secret).await.unwrap();
    for _ in 0..2 {
        let request = DeleteServiceAccountRequest { id: id.clone() };
        owner.service_accounts().delete_service_account(request).await.unwrap();
    }
    assert_eq!(works(&before, &id).await, "TOKEN_INVALID");
    assert!(issue(&fixture, "portal", &secret).await.is_err());
    assert_ne!(create(&owner, "portal").await.0, id);
}

async fn only_the_platform_owner_manages_accounts(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (id, _) = create(&owner(&fixture).await, "portal").await;
    for other in [fixture.manager(), fixture.account("users.read")] {
        let mut accounts = other.service_accounts();
        let missing = "SCOPE_MISSING";
        let request = ListServiceAccountsRequest::default();
        assert_eq!(reason(accounts.list_service_accounts(request).await), missing);
        let request = disabling(&id, true);
        assert_eq!(reason(accounts.update_service_account(request).await), missing);
        let request = DeleteServiceAccountRequest { id: id.clone() };
        assert_eq!(reason(accounts.delete_service_account(request).await), missing);
        assert_eq!(reason(rotate(&other, &id, 0).await), missing);
        assert_eq!(reason(set_scopes(&other, &id, &["organisations.onboard"], "").await), missing);
    }
}

async fn the_account_of_an_organisation_has_no_rights_on_the_platform(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let owner = owner(&fixture).await;
    let organisation = fixture.new_id().to_string();
    let create = async |scope: &str| {
        let request = CreateServiceAccountRequest {
            name: "school".to_owned(),
            scopes: vec![scope.to_owned()],
            organisation_id: organisation.clone(),
            ..Default::default()
        };
        owner.service_accounts().create_service_account(request).await
    };
    assert_eq!(violations(create("users.read").await), ["scopes[0]"]);
    let created = create("verifications.create").await.unwrap().into_inner();
    let created = created.service_account.unwrap();
    assert_eq!(created.organisation_id, organisation);
    assert!(!created.built_in);
    let refused = set_scopes(&owner, &created.id, &["organisations.onboard"], "").await;
    assert_eq!(violations(refused), ["scopes[0]"]);
}

async fn the_accounts_of_the_services_come_from_the_settings(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let owner = owner(&fixture).await;
    let list = ListServiceAccountsRequest::default();
    let listed = owner.service_accounts().list_service_accounts(list).await.unwrap().into_inner();
    let mailer = listed.service_accounts.into_iter().find(|it| it.name == "mailer").unwrap();
    assert!(mailer.built_in);
    assert_eq!(reason(rotate(&owner, &mailer.id, 0).await), "SERVICE_ACCOUNT_BUILT_IN");
    assert_eq!(reason(set_scopes(&owner, &mailer.id, &[], "").await), "SERVICE_ACCOUNT_BUILT_IN");
    let request = DeleteServiceAccountRequest { id: mailer.id };
    let refused = owner.service_accounts().delete_service_account(request).await;
    assert_eq!(reason(refused), "SERVICE_ACCOUNT_BUILT_IN");
}

async fn an_account_belongs_to_an_organisation_that_exists(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let request = CreateServiceAccountRequest {
        name: "portal".to_owned(),
        scopes: Vec::new(),
        organisation_id: Uuid::from_u128(9).to_string(),
        ..Default::default()
    };
    let refused = owner(&fixture).await.service_accounts().create_service_account(request).await;
    assert_eq!(violations(refused), ["organisation_id"]);
}

async fn every_change_is_announced(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let owner = owner(&fixture).await;
    let (id, _) = create(&owner, "portal").await;
    rotate(&owner, &id, 0).await.unwrap();
    let mut accounts = owner.service_accounts();
    for disabled in [true, true, false] {
        let request = disabling(&id, disabled);
        accounts.update_service_account(request).await.unwrap();
    }
    accounts.delete_service_account(DeleteServiceAccountRequest { id }).await.unwrap();
    let changes: Vec<_> = events(&fixture).await.iter().map(|it| it.change()).collect();
    use ServiceAccountChange::*;
    assert_eq!(changes, [Created, SecretRotated, Disabled, Enabled, Deleted]);
}

#[test]
fn the_proto_lists_exactly_the_scopes_that_an_account_can_have() {
    let proto =
        include_str!("../../../../../proto/usher/identity/v1/service_account_service.proto");
    let (_, list) = proto.split_once("Scopes from this closed list").unwrap();
    let (list, _) = list.split_once("repeated string scopes").unwrap();
    let mut documented: Vec<_> = list.split('`').skip(1).step_by(2).collect();
    let mut scopes = kernel::SCOPES.to_vec();
    documented.sort_unstable();
    scopes.sort_unstable();
    assert_eq!(documented, scopes);
}

use testkit::TestInfra;

use super::*;
use crate::{
    applications::bookings::tests::{book, create_limited},
    entity::organisation::PLATFORM,
    testing::violations,
    tree::organisations::tests::locks::{behind, hold, release},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    a_client_lists_apis_of_its_organisation_until_they_are_removed,
    #[long_on_postgres]
    client_permissions_do_not_bypass_bookings,
    a_diagnosis_blocks_without_the_default_api,
);

fn entry(api: &str, client_permissions: bool) -> ListedApi {
    ListedApi { application_id: api.to_owned(), client_permissions }
}

async fn update(by: &Account, path: &str, application: Application) -> Result<(), Status> {
    let request = UpdateApplicationRequest {
        application: Some(application),
        update_mask: Some(FieldMask { paths: vec![path.to_owned()] }),
        ..Default::default()
    };
    by.applications().update_application(request).await.map(drop)
}

async fn set_apis(by: &Account, client: &str, apis: Vec<ListedApi>) -> Result<(), Status> {
    update(by, "apis", Application { id: client.to_owned(), apis, ..Default::default() }).await
}

async fn a_client_lists_apis_of_its_organisation_until_they_are_removed(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let school = fixture.organisation(&owner, "School", &root).await;
    let foreign = create(&owner, &school).await.id;
    let web = create(&owner, &root).await.id;
    let shop = create(&owner, &root).await.id;
    let ledger = create(&owner, &root).await.id;
    let default =
        Application { id: web.clone(), api_application_id: shop.clone(), ..Default::default() };
    update(&owner, "api_application_id", default).await.unwrap();
    for (apis, field) in [
        (vec![entry(&shop, false), entry(&foreign, false)], "apis"),
        (vec![entry(&ledger, false)], "apis"),
        (vec![entry(&shop, false); 21], "apis"),
        (vec![entry(&shop, false), entry(&shop, true)], "apis[1].application_id"),
        (vec![entry("shop", false)], "apis[0].application_id"),
    ] {
        let refused = set_apis(&owner, &web, apis.clone()).await;
        assert_eq!(violations(refused), [format!("application.{field}")]);
        let creation =
            CreateApplicationRequest { apis, api_application_id: shop.clone(), ..new(&root) };
        assert_eq!(violations(owner.applications().create_application(creation).await), [field]);
    }

    let mut apis = vec![entry(&ledger, false), entry(&shop, true), entry(&web, false)];
    set_apis(&owner, &web, apis.clone()).await.unwrap();
    apis.sort_by_key(|it| id(&it.application_id));
    let request = GetClientRequest { client_id: web.clone(), ..Default::default() };
    let client = get_client(&fixture, request.clone()).await.unwrap();
    assert_eq!(access_fields(&client).application.unwrap().apis, apis);

    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    let lacked = async || {
        let question = ExplainAccessRequest {
            user_id: ada.id.to_string(),
            organisation_id: root.clone(),
            application_id: web.clone(),
            ..Default::default()
        };
        let answer = owner.permissions().explain_access(question).await.unwrap().into_inner();
        let lacked = answer
            .diagnoses
            .into_iter()
            .filter(|it| it.reason() == DiagnosisReason::NoApplicationAccess);
        Vec::from_iter(lacked.map(|it| (it.application_id, it.is_blocking)))
    };
    let with_jwts = Application { id: web.clone(), jwt_access_tokens: true, ..Default::default() };
    update(&owner, "jwt_access_tokens", with_jwts).await.unwrap();
    assert_eq!(lacked().await, [(web.clone(), true)]);
    owner
        .applications()
        .grant_application_access(grant(&web, &root, &ada, &["user"]))
        .await
        .unwrap();
    assert_eq!(lacked().await, [(ledger.clone(), false)]);

    for (removed, default) in [(&ledger, shop.as_str()), (&shop, "")] {
        let removal = RemoveApplicationRequest { id: removed.clone(), ..Default::default() };
        owner.applications().remove_application(removal).await.unwrap();
        apis.retain(|it| it.application_id != *removed);
        let left = get_client(&fixture, request.clone()).await.unwrap().application.unwrap();
        assert_eq!(left.apis, apis);
        assert_eq!(left.api_application_id, default);
    }
}

async fn client_permissions_do_not_bypass_bookings(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let operator = fixture.platform_owner().await;
    let web = create(&operator, &PLATFORM.to_string()).await.id;
    let api = create_limited(&operator).await;
    let limited = |limited| Application { id: api.clone(), limited, ..Default::default() };
    let refused = set_apis(&operator, &web, vec![entry(&api, true)]).await;
    assert_eq!(violations(refused), ["application.apis"]);
    update(&operator, "limited", limited(false)).await.unwrap();
    set_apis(&operator, &web, vec![entry(&api, true)]).await.unwrap();
    let refused = update(&operator, "limited", limited(true)).await;
    assert_eq!(violations(refused), ["application.limited"]);
    set_apis(&operator, &web, vec![entry(&api, false)]).await.unwrap();
    update(&operator, "limited", limited(true)).await.unwrap();

    // A client without a list passes on its own permissions too.
    let default =
        Application { id: web.clone(), api_application_id: api.clone(), ..Default::default() };
    set_apis(&operator, &web, Vec::new()).await.unwrap();
    let refused = update(&operator, "api_application_id", default.clone()).await;
    assert_eq!(violations(refused), ["application.apis"]);
    set_apis(&operator, &web, vec![entry(&api, false)]).await.unwrap();
    update(&operator, "api_application_id", default).await.unwrap();
    assert_eq!(violations(set_apis(&operator, &web, Vec::new()).await), ["application.apis"]);
    update(&operator, "limited", limited(false)).await.unwrap();
    set_apis(&operator, &web, Vec::new()).await.unwrap();
    let refused = update(&operator, "limited", limited(true)).await;
    assert_eq!(violations(refused), ["application.limited"]);
}

async fn a_diagnosis_blocks_without_the_default_api(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let operator = fixture.platform_owner().await;
    let (owner, root) = fixture.root("ABC").await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    let web = create(&operator, &PLATFORM.to_string()).await.id;
    let api = create(&operator, &PLATFORM.to_string()).await.id;
    let admit = async |application: &str| {
        let request = grant(application, &root, &ada, &["user"]);
        owner.applications().grant_application_access(request).await.unwrap();
    };
    let obstacles = async || {
        let question = ExplainAccessRequest {
            user_id: ada.id.to_string(),
            organisation_id: root.clone(),
            application_id: web.clone(),
            ..Default::default()
        };
        let answer = owner.permissions().explain_access(question).await.unwrap().into_inner();
        let blocking = answer.diagnoses.into_iter().filter(|it| it.is_blocking);
        Vec::from_iter(blocking.map(|it| (it.reason(), it.application_id)))
    };
    let settings = Application {
        id: web.clone(),
        api_application_id: api.clone(),
        apis: vec![entry(&api, false)],
        jwt_access_tokens: true,
        ..Default::default()
    };
    admit(&web).await;
    update(&operator, "jwt_access_tokens", settings.clone()).await.unwrap();
    update(&operator, "api_application_id", settings.clone()).await.unwrap();
    assert!(obstacles().await.is_empty(), "a client without a list needs no access to its API");

    update(&operator, "apis", settings.clone()).await.unwrap();
    let limited = Application { id: api.clone(), limited: true, ..Default::default() };
    update(&operator, "limited", limited).await.unwrap();
    assert_eq!(obstacles().await, [(DiagnosisReason::ApplicationNotBooked, api.clone())]);
    book(&operator, &api, &root).await.unwrap();
    assert_eq!(obstacles().await, [(DiagnosisReason::NoApplicationAccess, api.clone())]);

    let opaque = Application { jwt_access_tokens: false, ..settings.clone() };
    update(&operator, "jwt_access_tokens", opaque).await.unwrap();
    assert!(obstacles().await.is_empty(), "an opaque token is for no API");
    update(&operator, "jwt_access_tokens", settings).await.unwrap();
    admit(&api).await;
    assert!(obstacles().await.is_empty());
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn limiting_an_api_and_listing_it_wait_for_each_other_on_postgres() {
    let fixture = TestService::set(TestInfra::postgres().await).await;
    let operator = fixture.platform_owner().await;
    let web = create(&operator, &PLATFORM.to_string()).await.id;
    let api = create(&operator, &PLATFORM.to_string()).await.id;
    let limited = Application { id: api.clone(), limited: true, ..Default::default() };
    let lock = format!("SELECT FROM applications WHERE id = '{api}' FOR SHARE");

    let held = hold(&fixture, &lock).await;
    let (listing, limiting, ()) = tokio::join!(
        set_apis(&operator, &web, vec![entry(&api, true)]),
        behind(&fixture, 1, update(&operator, "limited", limited)),
        release(&fixture, 2, held),
    );
    // PostgreSQL decides which of them goes first.
    if listing.is_ok() {
        assert_eq!(violations(limiting), ["application.limited"]);
    } else {
        limiting.unwrap();
        assert_eq!(violations(listing), ["application.apis"]);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn with_access_from_an_api_a_diagnosis_names_only_the_api() {
    let fixture = TestService::set(TestInfra::sqlite().await).await;
    let (owner, root) = fixture.root("ABC").await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    let api = create(&owner, &root).await.id;
    let request = CreateApplicationRequest {
        access_from_api: true,
        apis: vec![entry(&api, false)],
        ..new(&root)
    };
    let created = owner.applications().create_application(request).await.unwrap();
    let question = ExplainAccessRequest {
        user_id: ada.id.to_string(),
        organisation_id: root,
        application_id: created.into_inner().application.unwrap().id,
        ..Default::default()
    };
    let found = owner.permissions().explain_access(question).await.unwrap().into_inner().diagnoses;
    let found =
        Vec::from_iter(found.into_iter().map(|found| (found.reason(), found.application_id)));
    assert_eq!(found, [(DiagnosisReason::NoApplicationAccess, api)]);
}

#[tokio::test(flavor = "multi_thread")]
async fn access_from_an_api_excludes_client_permissions_and_bookings() {
    let fixture = TestService::set(TestInfra::sqlite().await).await;
    let operator = fixture.platform_owner().await;
    let platform = PLATFORM.to_string();
    let api = create(&operator, &platform).await.id;
    let assistant = CreateApplicationRequest { access_from_api: true, ..new(&platform) };
    for request in [
        CreateApplicationRequest { apis: vec![entry(&api, true)], ..assistant.clone() },
        CreateApplicationRequest { limited: true, ..assistant },
    ] {
        let refused = operator.applications().create_application(request).await;
        assert_eq!(violations(refused), ["access_from_api"]);
    }
}

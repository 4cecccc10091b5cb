use testkit::TestInfra;

use super::*;
use crate::testing::{reason, violations};

testkit::on_both_databases!(only_the_operator_chooses_a_text_client_id_and_only_once);

fn named(root: &str, client_id: &str) -> CreateApplicationRequest {
    CreateApplicationRequest { client_id: client_id.to_owned(), ..new(root) }
}

async fn only_the_operator_chooses_a_text_client_id_and_only_once(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (tenant, root) = fixture.root("ABC").await;
    fixture.account_for(&root, "nightly", "");
    let mut operator = fixture.provisioning().applications();
    let keyed = |client_id: &str| CreateApplicationRequest {
        resource_key: "api".to_owned(),
        ..named(&root, client_id)
    };
    let api = operator.create_application(keyed("shop-api")).await.unwrap();
    let api = api.into_inner().application.unwrap();
    let web =
        CreateApplicationRequest { api_application_id: api.id.clone(), ..named(&root, "shop-web") };
    operator.create_application(web).await.unwrap();
    for wrong in ["malformed", &kernel::Uuid::max().to_string()] {
        operator.create_application(named(wrong, "refused")).await.unwrap_err();
    }
    assert_eq!(reason(operator.create_application(keyed("late")).await), "RESOURCE_KEY_TAKEN");
    assert_eq!(fixture.reserved_client_ids(), ["shop-api", "shop-web"]);
    fixture.set_misrouted(true);
    let unreserved = operator.create_application(named(&root, "unreserved")).await;
    assert_eq!(reason(unreserved), "PEER_UNAVAILABLE");
    fixture.set_misrouted(false);

    let request = GetClientRequest { client_id: "shop-web".to_owned(), ..Default::default() };
    let mut identity = fixture.account("identity", "clients.read").applications();
    let found = identity.get_client(request).await.unwrap().into_inner();
    assert_eq!(found.application.unwrap().client_id, "shop-web");
    assert_eq!(found.api_client_id, "shop-api");
    let search = ListApplicationsRequest { query: "shop-api".to_owned(), ..Default::default() };
    let found = tenant.applications().list_applications(search).await.unwrap().into_inner();
    assert_eq!(Vec::from_iter(found.applications.iter().map(|it| &it.id)), [&api.id]);

    for text in ["https://shop.example:8443/web", "Shop Web", "5b0c6f0e8d0a4d0f9a530e7c1c1f6a07"] {
        let created = operator.create_application(named(&root, text)).await.unwrap();
        assert_eq!(created.into_inner().application.unwrap().client_id, text);
    }

    let uuid = "5B0C6F0E-8D0A-4D0F-9A53-0E7C1C1F6A07";
    let created = operator.create_application(named(&root, uuid)).await.unwrap().into_inner();
    assert_eq!(created.application.unwrap().client_id, uuid.to_lowercase());

    let removal = RemoveApplicationRequest { id: api.id.clone(), ..Default::default() };
    tenant.applications().remove_application(removal).await.unwrap();
    for taken in ["shop-web", "shop-api", "nightly", "usher", &api.id] {
        let refused = operator.create_application(named(&root, taken)).await;
        assert_eq!(violations(refused), ["client_id"], "{taken}");
    }
    for text in ["shop-web", "shop-api", "nightly", "unused"] {
        let refused = tenant.applications().create_application(named(&root, text)).await;
        assert_eq!(reason(refused), "SCOPE_MISSING", "{text}");
    }
}

use api::organisation::v1::*;
use testkit::TestInfra;

use super::*;
use crate::{
    entity::organisation::PLATFORM,
    testing::{reason, violations},
};

testkit::on_both_databases!(
    a_list_includes_the_requests_of_organisations_below,
    support_sees_the_requests_of_all_roots,
    a_list_can_be_filtered_and_reversed_across_pages,
    users_see_their_own_requests,
);

async fn ids(who: &Account, request: ListAccessRequestsRequest) -> Result<Vec<String>, Status> {
    let mut request = request;
    let mut all = Vec::new();
    loop {
        let page = who.access_requests().list_access_requests(request.clone()).await?.into_inner();
        all.extend(page.access_requests.into_iter().map(|it| it.id));
        request.page_token = page.next_page_token;
        if request.page_token.is_empty() {
            return Ok(all);
        }
    }
}

fn at(organisation: &str) -> ListAccessRequestsRequest {
    ListAccessRequestsRequest { organisation_id: organisation.to_owned(), ..Default::default() }
}

async fn a_list_includes_the_requests_of_organisations_below(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = root_of(&fixture, "ABC Holdings").await;
    let first = fixture.organisation(&owner, "Child 1", &root).await;
    let second = fixture.organisation(&owner, "Child 2", &root).await;
    let approver = fixture.member("approver@example.com", &first, &["approver"]).await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    let mut requests = Vec::new();
    for organisation in [&root, &first, &second] {
        requests.push(ask(&ada, organisation, "approver").await.unwrap().id);
    }
    assert_eq!(ids(&owner, at(&root)).await.unwrap(), requests);
    assert_eq!(ids(&owner, at("")).await.unwrap(), requests);
    assert_eq!(ids(&owner, at(&first)).await.unwrap(), requests[1..2]);
    assert_eq!(ids(&approver, at("")).await.unwrap(), requests[1..2]);
    assert_eq!(reason(ids(&approver, at(&root)).await), "ORGANISATION_NOT_FOUND");
    assert_eq!(reason(ids(&approver, at(&second)).await), "ORGANISATION_NOT_FOUND");
    assert_eq!(reason(ids(&ada, at(&root)).await), "PERMISSION_MISSING");
    assert!(ids(&ada, at("")).await.unwrap().is_empty());
}

async fn support_sees_the_requests_of_all_roots(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let support = fixture.person("support@example.com");
    fixture.grant(&support, PLATFORM, &["support"]).await;
    let mut requests = Vec::new();
    for name in ["ABC Holdings", "XYZ"] {
        let (_, root) = root_of(&fixture, name).await;
        let ada = fixture.member("ada@example.com", &root, &["user"]).await;
        requests.push(ask(&ada, &root, "approver").await.unwrap().id);
    }
    assert_eq!(ids(&support, at("")).await.unwrap(), requests);
    assert_eq!(ids(&support, at(&PLATFORM.to_string())).await.unwrap(), requests);
}

async fn a_list_can_be_filtered_and_reversed_across_pages(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = root_of(&fixture, "ABC Holdings").await;
    let mut requests = Vec::new();
    for n in 0..5 {
        let who = fixture.member(&format!("m{n}@example.com"), &root, &["user"]).await;
        requests.push(ask(&who, &root, "approver").await.unwrap().id);
    }
    // One request has no approvers nearby, and one is settled.
    let alone = ask(&owner, &root, "approver").await.unwrap().id;
    reject(&owner, &requests[1]).await.unwrap();
    let rejected = ListAccessRequestsRequest { state: 3, ..at(&root) };
    assert_eq!(ids(&owner, rejected).await.unwrap(), requests[1..2]);
    let unattended = ListAccessRequestsRequest { no_approvers: true, ..at("") };
    assert_eq!(ids(&owner, unattended).await.unwrap(), std::slice::from_ref(&alone));
    let overdue = ListAccessRequestsRequest { overdue: true, ..at("") };
    assert!(ids(&owner, overdue).await.unwrap().is_empty());
    let random = fixture.service.clock.new_id().to_string();
    let for_another = ListAccessRequestsRequest { application_id: random, ..at("") };
    assert!(ids(&owner, for_another).await.unwrap().is_empty());
    let of_owner = ListAccessRequestsRequest { requester_id: owner.id.to_string(), ..at(&root) };
    assert_eq!(ids(&owner, of_owner).await.unwrap(), std::slice::from_ref(&alone));
    let pending = ListAccessRequestsRequest {
        state: 1,
        order_by: "created_at desc".to_owned(),
        page_size: 2,
        ..at(&root)
    };
    let expected = [&alone, &requests[4], &requests[3], &requests[2], &requests[0]];
    assert_eq!(ids(&owner, pending).await.unwrap().iter().collect::<Vec<_>>(), expected);
    let wrong = ListAccessRequestsRequest {
        state: 9,
        order_by: "reason".to_owned(),
        application_id: "7".to_owned(),
        ..at("8")
    };
    assert_eq!(
        violations(ids(&owner, wrong).await),
        ["organisation_id", "state", "application_id", "order_by"]
    );
}

async fn users_see_their_own_requests(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = root_of(&fixture, "ABC Holdings").await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    let bob = fixture.member("bob@example.com", &root, &["user"]).await;
    let first = ask(&ada, &root, "approver").await.unwrap();
    let second = ask(&ada, &root, "admin").await.unwrap();
    ask(&bob, &root, "admin").await.unwrap();
    withdraw(&ada, &first.id).await.unwrap();
    let office = fixture.organisation(&owner, "Office", &root).await;
    let own = async |state: i32| {
        let request = ListOwnAccessRequestsRequest {
            state,
            organisation_id: root.clone(),
            ..Default::default()
        };
        let listed = ada.access_requests().list_own_access_requests(request).await.unwrap();
        listed.into_inner().access_requests.into_iter().map(|it| it.id).collect::<Vec<_>>()
    };
    assert_eq!(own(0).await, [first.id.clone(), second.id.clone()]);
    assert_eq!(own(1).await, [second.id]);
    assert_eq!(own(4).await, [first.id]);
    let there = ask(&ada, &office, "approver").await.unwrap();
    let request = ListOwnAccessRequestsRequest {
        order_by: "created_at desc".to_owned(),
        page_size: 1,
        ..Default::default()
    };
    let latest = ada.access_requests().list_own_access_requests(request).await.unwrap();
    let latest = latest.into_inner().access_requests.remove(0);
    assert_eq!((latest.id, &*latest.organisation_display_name), (there.id, "Office"));
}

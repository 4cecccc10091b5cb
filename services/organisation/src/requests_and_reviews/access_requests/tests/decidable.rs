//! The list of requests that the caller may decide, and its length.

use std::collections::BTreeSet;

use testkit::TestInfra;

use super::{asking::application, *};
use crate::{entity::organisation::PLATFORM, testing::reason};

testkit::on_both_databases!(
    #[long_on_sqlite]
    the_list_has_exactly_the_requests_that_the_caller_may_decide,
    a_page_leads_on_after_requests_that_somebody_else_must_decide,
    the_number_of_decidable_requests_stops_at_100,
);

/// Returns the requests that an account may decide, and their number.
async fn decidable(who: &Account, page_size: i32) -> ListAccessRequestsResponse {
    let request = ListAccessRequestsRequest {
        decidable: true,
        show_total: true,
        page_size,
        ..Default::default()
    };
    who.access_requests().list_access_requests(request).await.unwrap().into_inner()
}

async fn the_list_has_exactly_the_requests_that_the_caller_may_decide(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = root_of(&fixture, "ABC Holdings").await;
    let (_, other) = root_of(&fixture, "XYZ").await;
    let child = fixture.organisation(&owner, "Child 1", &root).await;
    let payroll = application(&owner, &root).await;
    let near = fixture.member("near@example.com", &child, &["approver"]).await;
    let support = fixture.person("support@example.com");
    fixture.grant(&support, PLATFORM, &["support"]).await;
    let ada = fixture.member("ada@example.com", &child, &["user"]).await;
    let bob = fixture.member("bob@example.com", &child, &["user"]).await;
    let zoe = fixture.member("zoe@example.com", &other, &["user"]).await;
    let for_payroll =
        CreateAccessRequestRequest { application_id: payroll, ..for_role(&child, "") };
    let payroll = ada.access_requests().create_access_request(for_payroll).await.unwrap();
    let mut access_request = vec![
        ask(&ada, &child, "approver").await.unwrap().id,
        // An approver lacks most permissions of an administrator.
        ask(&ada, &child, "admin").await.unwrap().id,
        payroll.into_inner().access_request.unwrap().id,
        ask(&near, &child, "admin").await.unwrap().id,
        ask(&zoe, &other, "approver").await.unwrap().id,
        ask(&bob, &child, "approver").await.unwrap().id,
        ask(&bob, &child, "admin").await.unwrap().id,
    ];
    for_invitation(&fixture, &access_request[5], &owner).await;
    withdraw(&bob, &access_request[6]).await.unwrap();
    access_request.push(ask(&owner, &root, "approver").await.unwrap().id);

    let everybody = [&owner, &near, &support, &ada, &bob];
    let mut lists = Vec::new();
    for who in everybody {
        // Each list says why the reader cannot decide, like the request itself.
        let all = ListAccessRequestsRequest::default();
        let all = who.access_requests().list_access_requests(all).await.unwrap().into_inner();
        let own = ListOwnAccessRequestsRequest::default();
        let own = who.access_requests().list_own_access_requests(own).await.unwrap().into_inner();
        for listed in all.access_requests.into_iter().chain(own.access_requests) {
            let request = GetAccessRequestRequest { id: listed.id.clone() };
            let read = who.access_requests().get_access_request(request).await.unwrap();
            assert_eq!(read.into_inner().access_request, Some(listed), "{}", who.email);
        }
        let listed = decidable(who, 0).await;
        let ids: BTreeSet<_> = listed.access_requests.into_iter().map(|it| it.id).collect();
        assert_eq!(usize::try_from(listed.total_size), Ok(ids.len()), "{}", who.email);
        for id in access_request.iter().filter(|id| !ids.contains(*id)) {
            let request = GetAccessRequestRequest { id: id.clone() };
            let refused = reason(reject(who, id).await);
            match who.access_requests().get_access_request(request).await {
                Ok(read) => {
                    let read = read.into_inner().access_request.unwrap();
                    assert_eq!(read.obstacle, refused, "{}: {read:?}", who.email);
                }
                Err(unseen) => assert_eq!(reason::<()>(Err(unseen)), refused, "{}", who.email),
            }
        }
        lists.push(ids);
    }
    let some =
        |places: &[usize]| places.iter().map(|place| access_request[*place].clone()).collect();
    assert_eq!(
        lists,
        [some(&[0, 1, 2, 3]), some(&[0, 2, 5]), some(&[0, 2, 4, 5, 7]), some(&[]), some(&[])]
    );
    for (who, ids) in everybody.into_iter().zip(lists) {
        for id in ids {
            let request = GetAccessRequestRequest { id: id.clone() };
            let read = who.access_requests().get_access_request(request).await.unwrap();
            let read = read.into_inner().access_request.unwrap();
            if read.state() == AccessRequestState::Pending {
                assert_eq!(read.obstacle, "", "{}", who.email);
                reject(who, &id).await.unwrap();
            } else {
                assert_eq!(read.obstacle, "ACCESS_REQUEST_SETTLED", "{}", who.email);
            }
        }
    }
}

async fn a_page_leads_on_after_requests_that_somebody_else_must_decide(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (_, root) = root_of(&fixture, "ABC Holdings").await;
    let approver = fixture.member("approver@example.com", &root, &["approver"]).await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    ask(&ada, &root, "admin").await.unwrap();
    let second = ask(&ada, &root, "approver").await.unwrap();
    let page = decidable(&approver, 1).await;
    assert_eq!((page.access_requests.len(), page.total_size), (0, 1));
    let request = ListAccessRequestsRequest {
        decidable: true,
        page_token: page.next_page_token,
        ..Default::default()
    };
    let next = approver.access_requests().list_access_requests(request).await.unwrap();
    let next = next.into_inner();
    assert_eq!((&next.access_requests[0].id, next.total_size), (&second.id, 0));
}

async fn the_number_of_decidable_requests_stops_at_100(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = root_of(&fixture, "ABC Holdings").await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    let first = row(&fixture, &ask(&ada, &root, "approver").await.unwrap().id).await;
    let rows = (0..230).map(|n| {
        let copy = access_request::Model {
            id: fixture.service.clock.new_id(),
            target: format!("role:copy-{n}"),
            // The owner cannot decide on the first half of them.
            requester_id: if n < 115 { owner.id } else { ada.id },
            ..first.clone()
        };
        sea_orm::IntoActiveModel::<access_request::ActiveModel>::into_active_model(copy)
    });
    let insert = access_request::Entity::insert_many(rows);
    insert.exec_without_returning(fixture.service.database.write()).await.unwrap();
    assert_eq!(decidable(&owner, 1).await.total_size, 100);
    let request =
        ListAccessRequestsRequest { show_total: true, page_size: 1, ..Default::default() };
    let all = owner.access_requests().list_access_requests(request).await.unwrap().into_inner();
    assert_eq!((all.access_requests.len(), all.total_size), (1, 231));
}

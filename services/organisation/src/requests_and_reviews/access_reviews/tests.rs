//! Shared functions of the tests for access reviews.

mod crossings;
mod deciding;
mod evidence;
mod managing;
mod moving;
mod reading;
mod reassigning;

use api::organisation::v1::*;
use kernel::Duration;
use testkit::TestInfra;
use tonic::Status;

use super::schedule;
use crate::testing::{Account, TestService, reason};

/// A trust with a school, which has one administrator and one user.
struct Scene {
    fixture: TestService,
    owner: Account,
    root: String,
    school: String,
    head: Account,
    ada: Account,
}

impl Scene {
    async fn set(test_infra: TestInfra) -> Self {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("Trust").await;
        let school = fixture.organisation(&owner, "Hillside", &root).await;
        let ada = fixture.member("ada@example.com", &school, &["user"]).await;
        let head = fixture.member("head@example.com", &school, &["admin"]).await;
        Self { fixture, owner, root, school, head, ada }
    }
}

/// Returns the request for a review of a subtree, due in two weeks.
pub(crate) fn new(fixture: &TestService, organisation: &str) -> CreateAccessReviewRequest {
    CreateAccessReviewRequest {
        organisation_id: organisation.to_owned(),
        recursive: true,
        due_at: Some(api::timestamp(fixture.now() + Duration::days(14))),
        ..Default::default()
    }
}

pub(crate) async fn create(
    by: &Account,
    request: CreateAccessReviewRequest,
) -> Result<AccessReview, Status> {
    Ok(by.access_reviews().create_access_review(request).await?.into_inner().access_review.unwrap())
}

async fn get(by: &Account, id: &str, reviewer: &str) -> Result<AccessReview, Status> {
    let request =
        GetAccessReviewRequest { id: id.to_owned(), reviewer_organisation_id: reviewer.to_owned() };
    Ok(by.access_reviews().get_access_review(request).await?.into_inner().access_review.unwrap())
}

pub(crate) async fn close(by: &Account, id: &str) -> Result<AccessReview, Status> {
    let request = CloseAccessReviewRequest { id: id.to_owned(), ..Default::default() };
    Ok(by.access_reviews().close_access_review(request).await?.into_inner().access_review.unwrap())
}

/// Reads all items, in small pages.
async fn items(by: &Account, id: &str, reviewer: &str) -> Result<Vec<AccessReviewItem>, Status> {
    let mut request = ListAccessReviewItemsRequest {
        id: id.to_owned(),
        reviewer_organisation_id: reviewer.to_owned(),
        page_size: 3,
        ..Default::default()
    };
    let mut items = Vec::new();
    loop {
        let page =
            by.access_reviews().list_access_review_items(request.clone()).await?.into_inner();
        items.extend(page.items);
        if page.next_page_token.is_empty() {
            return Ok(items);
        }
        request.page_token = page.next_page_token;
    }
}

pub(crate) async fn item_of(by: &Account, id: &str, who: &Account) -> AccessReviewItem {
    let mut all = items(by, id, "").await.unwrap().into_iter();
    all.find(|it| member(it).user_id == who.id.to_string()).unwrap()
}

fn member(item: &AccessReviewItem) -> &Membership {
    item.membership.as_ref().unwrap()
}

/// Returns `OK`, or the reasons of the refusals.
pub(crate) async fn decide(
    by: &Account,
    id: &str,
    items: &[&AccessReviewItem],
    decision: AccessReviewDecision,
) -> String {
    let choices = Vec::from_iter(items.iter().map(|it| AccessReviewChoice {
        item_id: it.id.clone(),
        decision: decision.into(),
        etag: it.etag.clone(),
    }));
    let request =
        DecideAccessReviewItemsRequest { id: id.to_owned(), choices, ..Default::default() };
    let answer = by.access_reviews().decide_access_review_items(request).await;
    let refusals = answer.iter().flat_map(|it| &it.get_ref().refusals);
    let reasons = Vec::from_iter(refusals.map(|it| it.reason.clone()));
    if reasons.is_empty() { reason(answer) } else { reasons.join(" ") }
}

async fn remove(by: &Account, organisation: &str, who: &Account) {
    let request = RemoveMembershipRequest {
        organisation_id: organisation.to_owned(),
        user_id: who.id.to_string(),
        ..Default::default()
    };
    by.memberships().remove_membership(request).await.unwrap();
}

async fn restore(by: &Account, organisation: &str, who: &Account) {
    let request = RestoreMembershipRequest {
        organisation_id: organisation.to_owned(),
        user_id: who.id.to_string(),
        ..Default::default()
    };
    by.memberships().restore_membership(request).await.unwrap();
}

async fn finish_scans(fixture: &TestService) {
    while schedule::run(&fixture.service).await.unwrap() {}
}

//! The access reviews of the test double.

use api::organisation::v1::{access_review_service_server::AccessReviewService, *};
use tonic::{Request, Response, Status};

use super::{FakeServices, answering};

fn review() -> Option<AccessReview> {
    Some(AccessReview {
        id: "r1".to_owned(),
        organisation_id: "o1".to_owned(),
        etag: "7".to_owned(),
        repeat_months: 3,
        may_manage: true,
        state: AccessReviewState::Open.into(),
        ..Default::default()
    })
}

answering!(AccessReviewService as services {
    create_access_review(CreateAccessReviewRequest) -> CreateAccessReviewResponse =
        CreateAccessReviewResponse { access_review: review() };
    get_access_review(GetAccessReviewRequest) -> GetAccessReviewResponse =
        GetAccessReviewResponse { access_review: services.0.lock().unwrap().review.clone().or_else(review) };
    list_access_reviews(ListAccessReviewsRequest) -> ListAccessReviewsResponse = Default::default();
    update_access_review(UpdateAccessReviewRequest) -> UpdateAccessReviewResponse =
        UpdateAccessReviewResponse { access_review: review() };
    remind_access_review(RemindAccessReviewRequest) -> RemindAccessReviewResponse = Default::default();
    close_access_review(CloseAccessReviewRequest) -> CloseAccessReviewResponse =
        CloseAccessReviewResponse { access_review: review() };
    list_access_review_progress(ListAccessReviewProgressRequest) -> ListAccessReviewProgressResponse =
        Default::default();
    list_access_review_items(ListAccessReviewItemsRequest) -> ListAccessReviewItemsResponse =
        ListAccessReviewItemsResponse { items: services.0.lock().unwrap().review_items.clone(), ..Default::default() };
    decide_access_review_items(DecideAccessReviewItemsRequest) -> DecideAccessReviewItemsResponse =
        Default::default();
    get_access_review_mail(GetAccessReviewMailRequest) -> GetAccessReviewMailResponse = Default::default();
});

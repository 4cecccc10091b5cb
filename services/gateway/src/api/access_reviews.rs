//! Access reviews: administrators keep or remove their members.

use api::{Reason::*, organisation::v1::*};
use serde_json::json;

use super::openapi::{Endpoint, Field, Operation};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        Operation::post("/api/organisations/{id}/access-reviews", 201)
            .named("createAccessReview", "Start an access review")
            .idempotent()
            .body(Field::all::<CreateAccessReviewRequest>(&["organisation_id"]))
            .required(&["due_at"])
            .answers::<AccessReview>()
            .with_location("/api/access-reviews/{id}")
            .refuses(&[PermissionMissing, OrganisationNotFound, ApplicationNotFound])
            .refuses(&[TooManyAccessReviews])
            .forward::<CreateAccessReviewRequest>(),
        Operation::get("/api/organisations/{id}/access-reviews", 200)
            .named("listAccessReviews", "List the access reviews of an organisation")
            .query(Field::all::<ListAccessReviewsRequest>(&["organisation_id"]))
            .answers::<ListAccessReviewsResponse>()
            .refuses(&[PermissionMissing, OrganisationNotFound])
            .forward::<ListAccessReviewsRequest>(),
        of_review(Operation::get("/api/access-reviews/{id}", 200))
            .named("getAccessReview", "Read an access review")
            .query(Field::all::<GetAccessReviewRequest>(&["id"]))
            .answers::<AccessReview>()
            .with_etag()
            .forward::<GetAccessReviewRequest>(),
        of_review(Operation::get("/api/access-reviews/{id}/progress", 200))
            .named("listAccessReviewProgress", "List the progress of each organisation")
            .query(Field::all::<ListAccessReviewProgressRequest>(&["id"]))
            .answers::<ListAccessReviewProgressResponse>()
            .forward::<ListAccessReviewProgressRequest>(),
        of_review(Operation::get("/api/access-reviews/{id}/items", 200))
            .named("listAccessReviewItems", "List the members in a review, with the decisions")
            .query(Field::all::<ListAccessReviewItemsRequest>(&["id"]))
            .answers::<ListAccessReviewItemsResponse>()
            .forward::<ListAccessReviewItemsRequest>(),
        changing(Operation::patch("/api/access-reviews/{id}", 200))
            .named("updateAccessReview", "Extend an access review, or change its repetition")
            .conditional()
            .body(Field::some::<UpdateAccessReviewRequest>(&["due_at", "repeat_months"]))
            .body([Field::etag()])
            .answers::<AccessReview>()
            .with_etag()
            .forward::<UpdateAccessReviewRequest>(),
        changing(Operation::post("/api/access-reviews/{id}/decisions", 200))
            .named("decideAccessReviewItems", "Keep, remove or suspend members")
            .body(Field::all::<DecideAccessReviewItemsRequest>(&["id"]))
            .required(&["choices", "item_id", "decision", "etag"])
            .body_example(json!({ "choices": [
                { "item_id": "4703c390-b36e-433a-95b1-d794b9f59b9c", "decision": "keep", "etag": "v3" }
            ] }))
            .answers::<DecideAccessReviewItemsResponse>()
            .forward::<DecideAccessReviewItemsRequest>(),
        changing(Operation::post("/api/access-reviews/{id}/remind", 204))
            .named("remindAccessReview", "Remind the reviewers")
            .refuses(&[TooManyReminders])
            .forward::<RemindAccessReviewRequest>(),
        changing(Operation::post("/api/access-reviews/{id}/close", 200))
            .named("closeAccessReview", "Close an access review")
            .answers::<AccessReview>()
            .forward::<CloseAccessReviewRequest>(),
    ]
}

fn of_review(operation: Operation) -> Operation {
    operation.refuses(&[PermissionMissing, AccessReviewNotFound])
}

fn changing(operation: Operation) -> Operation {
    of_review(operation.idempotent()).refuses(&[AccessReviewNotOpen])
}

//! Access reviews: their list, the page of a reviewer, the progress, and the evidence.

mod decide;
mod evidence;
mod item;
mod manage;

use api::organisation::v1::{
    AccessReview, AccessReviewCounts, AccessReviewState, GetAccessReviewRequest,
    ListAccessReviewsRequest,
};
use axum::Router;
use gateway_web::{
    http::{
        clients::Gateway,
        routing::{get, get_post},
        timestamp::moment,
    },
    request_context, translate, translate_with,
};
use kernel::Permission;
use service::Auth;
use tonic::Status;

use crate::tabs::Tabs;

pub(super) fn routes() -> Router<Gateway> {
    Router::new()
        .route("/organisations/{id}/reviews", get_post(manage::list, manage::start))
        .route("/organisations/{id}/reviews/{review_id}", get_post(decide::show, decide::decide))
        .route(
            "/organisations/{id}/reviews/{review_id}/progress",
            get_post(manage::show, manage::change),
        )
        .route("/organisations/{id}/reviews/{review_id}/evidence", get(evidence::show))
        .route("/organisations/{id}/reviews/{review_id}/evidence.csv", get(evidence::export))
}

/// Returns the reviews that wait for the reader's decisions. An error only leaves them out.
pub(super) async fn waiting(gateway: &Gateway, person: &Auth, tabs: &Tabs) -> Vec<AccessReview> {
    if !tabs.may(Permission::MembersRemove) {
        return Vec::new();
    }
    let request = ListAccessReviewsRequest {
        organisation_id: tabs.organisation.id.clone(),
        only_open: true,
        ..Default::default()
    };
    let listed = gateway.access_reviews(person.clone()).list_access_reviews(request).await;
    let mut reviews = listed.map(|it| it.into_inner().access_reviews).unwrap_or_default();
    reviews.retain(|it| it.pending_count > 0);
    reviews
}

/// Reads a review. With `reviewer`, its counts are those of the items that this organisation decides.
async fn read(
    gateway: &Gateway,
    person: &Auth,
    id: &str,
    reviewer: &str,
) -> Result<AccessReview, Status> {
    let request =
        GetAccessReviewRequest { id: id.to_owned(), reviewer_organisation_id: reviewer.to_owned() };
    let found = gateway.access_reviews(person.clone()).get_access_review(request).await?;
    Ok(found.into_inner().access_review.unwrap_or_default())
}

/// Returns the path of a review at the organisation that has started it.
fn path(review: &AccessReview) -> String {
    format!("/organisations/{}/reviews/{}", review.organisation_id, review.id)
}

pub(super) fn title(review: &AccessReview) -> String {
    match review.application_display_name.as_str() {
        "" => translate("review"),
        name => translate_with("review.application", "application", name),
    }
}

fn is_open(review: &AccessReview) -> bool {
    review.state() == AccessReviewState::Open
}

fn state(review: &AccessReview) -> String {
    let is_overdue = moment(review.due_at).is_some_and(|at| at <= request_context::now());
    translate(match review.state() {
        AccessReviewState::Filling | AccessReviewState::Unspecified => "review.filling",
        AccessReviewState::Open if is_overdue => "review.overdue",
        AccessReviewState::Open => "review.open",
        AccessReviewState::Closing => "review.closing",
        AccessReviewState::Closed => "review.closed",
    })
}

/// Returns each count with its message.
fn figures(counts: &Option<AccessReviewCounts>) -> [(&'static str, i32); 7] {
    let counts = counts.unwrap_or_default();
    [
        ("review-decision.undecided", counts.undecided),
        ("review-decision.kept", counts.kept),
        ("review-decision.removed", counts.removed),
        ("review-decision.suspended", counts.suspended),
        ("review-decision.not-reviewable", counts.not_reviewable),
        ("review-decision.gone", counts.gone - counts.moved),
        ("review-decision.moved", counts.moved),
    ]
}

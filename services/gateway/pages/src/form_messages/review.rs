//! The form error messages for access reviews.

use api::Reason::*;
use gateway_web::form_rejection::{Cause::*, Row};

/// All forms of a review.
pub(crate) const REVIEW: &[Row] = &[
    (Field("due_at"), "due", "review-due.wrong"),
    (Reason(TooManyAccessReviews), "review", "review-start.too-many"),
    (Reason(AccessReviewNotOpen), "review", "review.not-open"),
    (Reason(EtagMismatch), "review", "review.changed"),
    (Reason(TooManyReminders), "review", "review-remind.too-soon"),
    (Reason(RequestIdReused), "review", "review.sent-before"),
];

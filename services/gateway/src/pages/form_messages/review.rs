//! The form error messages for access reviews.

use crate::web::form_rejection::Row;

/// All forms of a review.
pub(in crate::pages) const REVIEW: &[Row] = &[
    ("due_at", "due", "review-due.wrong"),
    ("TOO_MANY_ACCESS_REVIEWS", "review", "review-start.too-many"),
    ("UPGRADE_IN_PROGRESS", "review", "review-start.upgrade"),
    ("ACCESS_REVIEW_NOT_OPEN", "review", "review.not-open"),
    ("ETAG_MISMATCH", "review", "review.changed"),
    ("TOO_MANY_REMINDERS", "review", "review-remind.too-soon"),
    ("REQUEST_ID_REUSED", "review", "review.sent-before"),
];

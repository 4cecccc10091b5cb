//! The things that need attention at an organisation, for its overview and for the start page.

use api::organisation::v1::AccessReview;
use gateway_web::{days, markup_with, translate};
use kernel::Permission;

use super::{below::figure, reviews};
use crate::tabs::Tabs;

/// A row under *Needs attention*, with its action.
#[derive(Default)]
pub(super) struct Task {
    pub icon: &'static str,
    pub tone: &'static str,
    /// As markup.
    pub title: String,
    /// The parts of the line below the title.
    pub details: Vec<String>,
    pub path: String,
    pub action: String,
}

impl Task {
    pub fn review(place: &str, review: &AccessReview) -> Self {
        let due = days::date(&review.due_at, &review.time_zone);
        Self {
            icon: "ok",
            tone: "wait",
            title: title("review-waiting", review.pending_count),
            details: vec![reviews::title(review), format!("{}: {due}", translate("review-due"))],
            path: format!("/organisations/{place}/reviews/{}", review.id),
            action: translate("review.own"),
        }
    }

    /// Leads to the progress, where the review is extended or closed.
    pub fn overdue_review(review: &AccessReview) -> Self {
        let mut task = Self::review(&review.organisation_id, review);
        task.title = title("review-overdue", 1);
        task.details.insert(0, review.organisation_display_name.clone());
        task.path.push_str("/progress");
        task.action = translate("overview-review");
        task
    }

    pub fn requests(place: &str, number: i32) -> Option<Self> {
        let task = Self::counting(place, "overview-requests", number, "/requests")?;
        Some(Self { icon: "inbox", tone: "", ..task })
    }

    pub fn unanswered(place: &str, number: i32) -> Option<Self> {
        Self::counting(place, "overview-waiting", number, "/invitations?state=waiting&below=1")
    }

    pub fn expired(place: &str, number: i32) -> Option<Self> {
        Self::counting(place, "overview-expired", number, "/invitations?state=expired&below=1")
    }

    pub fn undelivered(place: &str, number: i32) -> Option<Self> {
        let list = "/invitations?state=undelivered&below=1";
        let task = Self::counting(place, "overview-undelivered", number, list)?;
        Some(Self { icon: "alert", tone: "back", ..task })
    }

    /// Leads to the overview, which has the form that takes the invitations over.
    pub fn orphaned(place: &str, number: i32) -> Option<Self> {
        let task = Self::counting(place, "orphans", number, "")?;
        Some(Self { icon: "alert", tone: "back", ..task })
    }

    /// Returns a task that leads to one of the organisation's pages. `None` if the number is zero.
    fn counting(place: &str, message: &str, number: i32, page: &str) -> Option<Self> {
        (number > 0).then(|| Self {
            icon: "clock",
            tone: "wait",
            title: title(message, number),
            path: format!("/organisations/{place}{page}"),
            action: translate("overview-review"),
            ..Self::default()
        })
    }

    /// Names the action after what the reader can do there, if they have its permission.
    pub fn offering(self, tabs: &Tabs, permission: Permission, message: &str) -> Self {
        if tabs.may(permission) { Self { action: translate(message), ..self } } else { self }
    }
}

fn title(message: &str, number: i32) -> String {
    let count = usize::try_from(number).unwrap_or_default();
    markup_with(message, count, &[("number", &figure(number))])
}

//! The things that need attention at an organisation, for its overview and for the start page.

use api::organisation::v1::{AccessReview, GetOrganisationOverviewResponse as Counts};
use gateway_web::{days, markup_with, translate};
use kernel::Permission::{self, InvitationsReissue, InvitationsUpdate};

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
    pub fn review(tabs: &Tabs, review: &AccessReview) -> Self {
        let due = days::date(&review.due_at, &review.time_zone);
        Self {
            icon: "ok",
            tone: "wait",
            title: title("review-waiting", review.pending_count),
            details: vec![reviews::title(review), format!("{}: {due}", translate("review-due"))],
            path: format!("/organisations/{}/reviews/{}", tabs.organisation.id, review.id),
            action: translate("review.own"),
        }
    }

    pub fn requests(tabs: &Tabs, counted: &Counts) -> Option<Self> {
        let number = counted.counts.get(&tabs.organisation.id)?.access_requests;
        let task = Self::counting(tabs, "overview-requests", number, "/requests")?;
        Some(Self { icon: "inbox", tone: "", ..task })
    }

    pub fn unanswered(tabs: &Tabs, counted: &Counts) -> Option<Self> {
        let number = counted.counts.get(&tabs.organisation.id)?.invitations;
        let list = "/invitations?state=waiting&below=1";
        let task = Self::counting(tabs, "overview-waiting", number, list)?;
        Some(task.offering(tabs, InvitationsReissue, "invitation-again"))
    }

    pub fn expired(tabs: &Tabs, counted: &Counts) -> Option<Self> {
        let number = counted.expired.as_ref()?.count;
        let list = "/invitations?state=expired&below=1";
        let task = Self::counting(tabs, "overview-expired", number, list)?;
        Some(task.offering(tabs, InvitationsReissue, "invitation-again"))
    }

    pub fn undelivered(tabs: &Tabs, counted: &Counts) -> Option<Self> {
        let number = counted.undelivered.as_ref()?.count;
        let list = "/invitations?state=undelivered&below=1";
        let task = Self::counting(tabs, "overview-undelivered", number, list)?;
        let task = task.offering(tabs, InvitationsUpdate, "overview-correct");
        Some(Self { icon: "alert", tone: "back", ..task })
    }

    /// Leads to the overview, which has the form that takes the invitations over.
    pub fn orphaned(tabs: &Tabs, number: i32) -> Option<Self> {
        let task = Self::counting(tabs, "orphans", number, "")?;
        Some(Self { icon: "alert", tone: "back", ..task })
    }

    /// Returns a task that leads to one of the organisation's pages. `None` if the number is zero.
    fn counting(tabs: &Tabs, message: &str, number: i32, page: &str) -> Option<Self> {
        (number > 0).then(|| Self {
            icon: "clock",
            tone: "wait",
            title: title(message, number),
            path: format!("/organisations/{}{page}", tabs.organisation.id),
            action: translate("overview-review"),
            ..Self::default()
        })
    }

    /// Names the action after what the reader can do there, if they have its permission.
    fn offering(self, tabs: &Tabs, permission: Permission, message: &str) -> Self {
        if tabs.may(permission) { Self { action: translate(message), ..self } } else { self }
    }
}

fn title(message: &str, number: i32) -> String {
    let count = usize::try_from(number).unwrap_or_default();
    markup_with(message, count, &[("number", &figure(number))])
}

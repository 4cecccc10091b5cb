//! The part of the start page that says what needs attention in the organisations that a person manages.
//!
//! It leaves out unanswered invitations, which are routine, and access requests, which that page lists itself.

use std::time::Duration;

use api::organisation::v1::{GetOwnTasksRequest, Organisation, OrganisationTasks};
use askama::Template;
use gateway_web::http::clients::Gateway;
use service::{Auth, deadline};

use super::task::Task;

/// Internal: time that the start page waits for the tasks of its organisations.
const ATTENTION_TIMEOUT: Duration = Duration::from_secs(5);

#[derive(Default, Template)]
#[template(path = "organisation/attention.html")]
pub(crate) struct Attention {
    places: Vec<OrganisationTasks>,
    tasks: Vec<Task>,
    /// True if the service has reached a limit, or has not answered.
    is_partial: bool,
}

impl Attention {
    /// Checks the person's own organisations and the listed ones, which staff manage without being members.
    pub async fn read(gateway: &Gateway, person: &Auth, listed: &[Organisation]) -> Self {
        if listed.is_empty() {
            return Self::default();
        }
        let organisation_ids = listed.iter().map(|it| it.id.clone()).collect();
        let mut organisations = gateway.organisations(person.clone());
        let call = organisations.get_own_tasks(GetOwnTasksRequest { organisation_ids });
        let found = match deadline::within(ATTENTION_TIMEOUT, call).await {
            Some(Ok(found)) => found.into_inner(),
            _ => return Self { is_partial: true, ..Self::default() },
        };
        let mut tasks = Vec::from_iter(found.overdue_reviews.iter().map(Task::overdue_review));
        tasks.extend(found.organisations.iter().flat_map(tasks_at));
        Self { places: found.organisations, tasks, is_partial: found.has_more }
    }

    /// Returns the path of an organisation's members, if the person may see them.
    pub fn members_path(&self, id: &str) -> Option<String> {
        let may_see = self.places.iter().any(|it| it.organisation_id == id && it.may_read_members);
        may_see.then(|| format!("/organisations/{id}/members?below=1"))
    }
}

fn tasks_at(place: &OrganisationTasks) -> Vec<Task> {
    let id = &place.organisation_id;
    let mut tasks = Vec::from_iter(place.reviews.iter().map(|it| Task::review(id, it)));
    tasks.extend(Task::orphaned(id, place.orphaned_invitations));
    tasks.extend(Task::undelivered(id, place.undelivered_invitations));
    tasks.extend(Task::expired(id, place.expired_invitations));
    for task in &mut tasks {
        task.details.insert(0, place.organisation_display_name.clone());
    }
    tasks
}

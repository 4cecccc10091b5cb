//! The part of the start page that says what needs attention in the organisations that a person manages.
//!
//! It leaves out unanswered invitations, which are routine, and access requests, which that page lists itself.

use std::time::Duration;

use api::organisation::v1::{
    ListOrganisationsRequest, ListSubjectPermissionsRequest, Organisation,
};
use askama::Template;
use futures::future::{join_all, try_join_all};
use gateway_web::http::clients::Gateway;
use kernel::Permission::{
    InvitationsCreate, InvitationsRead, InvitationsReissue, InvitationsUpdate, MembersRead,
    MembersRemove,
};
use service::{Auth, deadline};
use tonic::Status;

use super::{below::count, orphans::Orphans, reviews, task::Task};
use crate::tabs::Tabs;

/// Organisations that the start page lists, and checks for what needs attention.
pub(crate) const MAX_HOME_ORGANISATIONS: i32 = 10;
/// Internal: time that the start page waits for the tasks of its organisations.
const ATTENTION_TIMEOUT: Duration = Duration::from_secs(2);

#[derive(Template)]
#[template(path = "organisation/attention.html")]
pub(crate) struct Attention {
    /// The first of the person's organisations whose members they may see.
    places: Vec<Tabs>,
    tasks: Vec<Task>,
    /// True if the person manages more organisations, or if one could not be checked in time.
    is_partial: bool,
}

impl Attention {
    pub async fn read(gateway: &Gateway, person: &Auth) -> Result<Self, Status> {
        let request = ListOrganisationsRequest {
            permission: MembersRead.as_str().to_owned(),
            order_by: "display_name".to_owned(),
            page_size: MAX_HOME_ORGANISATIONS,
            ..Default::default()
        };
        let listed = gateway.organisations(person.clone()).list_organisations(request).await?;
        let listed = listed.into_inner();
        let places = listed.organisations.into_iter().map(|it| read_place(gateway, person, it));
        let places = try_join_all(places).await?;
        let mut checks = Vec::new();
        for tabs in &places {
            if tabs.may(MembersRemove) || manages_invitations(tabs) {
                let check = read_tasks(gateway, person, tabs, &places);
                checks.push(deadline::within(ATTENTION_TIMEOUT, check));
            }
        }
        let mut is_partial = !checks.is_empty() && !listed.next_page_token.is_empty();
        let mut tasks = Vec::new();
        for answer in join_all(checks).await {
            match answer {
                Some(Ok(found)) => tasks.extend(found),
                _ => is_partial = true,
            }
        }
        Ok(Self { places, tasks, is_partial })
    }

    /// Returns the path of an organisation's members, if the person may see them.
    pub fn members_path(&self, id: &str) -> Option<String> {
        let may_see = self.places.iter().any(|it| it.organisation.id == id);
        may_see.then(|| format!("/organisations/{id}/members?below=1"))
    }
}

/// Reads the person's permissions. Unlike [`Tabs::read`], it leaves the page's branding and sidebar alone.
async fn read_place(
    gateway: &Gateway,
    person: &Auth,
    organisation: Organisation,
) -> Result<Tabs, Status> {
    let request = ListSubjectPermissionsRequest {
        subject_id: String::new(),
        organisation_id: organisation.id.clone(),
    };
    let listed = gateway.permissions(person.clone()).list_subject_permissions(request).await?;
    let permissions = listed.into_inner().permissions;
    Ok(Tabs { organisation, tab: "", permissions, is_platform: false, is_platform_owner: false })
}

async fn read_tasks(
    gateway: &Gateway,
    person: &Auth,
    tabs: &Tabs,
    places: &[Tabs],
) -> Result<Vec<Task>, Status> {
    let Organisation { id, display_name, path, .. } = &tabs.organisation;
    let waiting = reviews::waiting(gateway, person, tabs).await;
    let mut tasks = Vec::from_iter(waiting.iter().map(|it| Task::review(tabs, it)));
    // The counts of invitations include sub-organisations.
    let is_counted_above = places.iter().any(|other| {
        manages_invitations(other) && path.iter().any(|above| above.id == other.organisation.id)
    });
    if manages_invitations(tabs) && !is_counted_above {
        let orphans = Orphans::read(gateway, person, tabs, Vec::new()).await;
        let counted = count(gateway, person, id, &[]).await?;
        tasks.extend(Task::orphaned(tabs, orphans.count()));
        tasks.extend(Task::undelivered(tabs, &counted));
        tasks.extend(Task::expired(tabs, &counted));
    }
    for task in &mut tasks {
        task.details.insert(0, display_name.clone());
    }
    Ok(tasks)
}

/// Returns true if the person can do something about a failed invitation. An auditor only reads them.
fn manages_invitations(tabs: &Tabs) -> bool {
    let remedies = [InvitationsCreate, InvitationsReissue, InvitationsUpdate];
    tabs.may(InvitationsRead) && remedies.into_iter().any(|it| tabs.may(it))
}

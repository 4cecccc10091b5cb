//! The first three steps of a new owner.

use api::organisation::v1::{ListApplicationsRequest, ListInvitationsRequest, Organisation};
use gateway_web::http::clients::Gateway;
use kernel::Permission;
use service::Auth;
use tonic::Status;

/// Time after the creation of an organisation for which its owner sees the checklist.
const CHECKLIST_LIFETIME: kernel::Duration = kernel::Duration::days(30);

pub(super) struct Step {
    /// The identifier of the message on its button.
    pub message: &'static str,
    /// The identifier of the message that explains it.
    pub about: &'static str,
    /// The page of the step. Empty until there is an organisation.
    pub path: String,
    pub is_done: bool,
}

/// Returns the steps of a person with these organisations. There are none once all are done.
pub(super) async fn read(
    gateway: &Gateway,
    person: &Auth,
    own: &[Organisation],
    may_invite: bool,
) -> Result<Vec<Step>, Status> {
    let is_new = |organisation: &Organisation| {
        let since = (gateway.clock.now() - CHECKLIST_LIFETIME).timestamp();
        organisation.created_at.is_some_and(|it| it.seconds > since) && !organisation.archived
    };
    match own {
        [] if gateway
            .allows_at_platform(person.clone(), Permission::OrganisationsCreate)
            .await? =>
        {
            Ok(steps(None, false, false))
        }
        [only]
            if may_invite
                && is_new(only)
                && gateway.allows(person.clone(), &only.id, Permission::OwnersManage).await? =>
        {
            let mut invitations = gateway.invitations(person.clone());
            let mut applications = gateway.applications(person.clone());
            let (invited, added) = tokio::try_join!(
                invitations.list_invitations(ListInvitationsRequest {
                    organisation_id: only.id.clone(),
                    recursive: true,
                    page_size: 2,
                    ..Default::default()
                }),
                applications.list_applications(ListApplicationsRequest {
                    organisation_id: only.id.clone(),
                    page_size: 1,
                    ..Default::default()
                }),
            )?;
            // The owner's own invitation does not count.
            let me = gateway_web::request_context::user().unwrap_or_default().id;
            let has_invited = invited.get_ref().invitations.iter().any(|it| it.invitee_id != me);
            let has_added = !added.get_ref().applications.is_empty();
            let mut steps = steps(Some(&only.id), has_added, has_invited);
            // A customer with an application of the platform has added none, and needs none.
            let platform = kernel::Uuid::nil().to_string();
            if added.get_ref().applications.iter().any(|it| it.organisation_id == platform) {
                steps.pop();
            }
            Ok(if has_invited && has_added { Vec::new() } else { steps })
        }
        _ => Ok(Vec::new()),
    }
}

fn steps(organisation: Option<&str>, has_added: bool, has_invited: bool) -> Vec<Step> {
    let step = |message, about, path: Option<String>, is_done| Step {
        message,
        about,
        path: path.unwrap_or_default(),
        is_done,
    };
    let add = organisation.map(|id| format!("/organisations/{id}/applications/new"));
    let invite = organisation.map(|id| format!("/invite/{id}"));
    vec![
        step(
            "create-title",
            "create-about",
            Some("/organisations/new".to_owned()),
            organisation.is_some(),
        ),
        step("invite-people", "home-step-invite", invite, has_invited),
        step("application-add", "home-step-application", add, has_added),
    ]
}

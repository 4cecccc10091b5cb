//! The first steps of a new owner: organisation, application, a first sign-in, invitations and branding.

use api::{
    identity::v1::PreviewSignInRequest,
    organisation::v1::{
        ListApplicationsRequest, ListInvitationsRequest, ListOrganisationsRequest, Organisation,
    },
};
use axum::{
    extract::State,
    http::HeaderMap,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    SignedIn,
    http::{clients::Gateway, cookies},
    request_context::user,
};
use kernel::Permission;
use service::Auth;
use tonic::Status;

use crate::{organisation::applications::example::ExampleButton, rights::is_reader};

/// Time after the creation of an organisation for which its owner sees the checklist.
const CHECKLIST_LIFETIME: kernel::Duration = kernel::Duration::days(30);

pub(super) struct Step {
    /// The identifier of the message on its button.
    pub message: &'static str,
    /// The identifier of the message that explains it.
    pub about: &'static str,
    /// The page of the step. Empty while it needs an earlier step.
    pub path: String,
    pub is_done: bool,
    /// A button that does the step at once.
    pub example: Option<ExampleButton>,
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
            Ok(Progress::default().steps())
        }
        [only]
            if may_invite
                && is_new(only)
                && gateway.allows(person.clone(), &only.id, Permission::OwnersManage).await? =>
        {
            let steps = Progress::read(gateway, person, only).await?.steps();
            Ok(if steps.iter().all(|it| it.is_done) { Vec::new() } else { steps })
        }
        _ => Ok(Vec::new()),
    }
}

/// `POST /checklist/dismiss`: hides the person's checklist in this browser, and leads to the start page (303).
pub(super) async fn dismiss(State(gateway): State<Gateway>, _: SignedIn) -> Response {
    let mut answer = Redirect::to("/").into_response();
    let name = cookies::checklist_name(&gateway);
    cookies::set(&gateway, &mut answer, name, &user().unwrap_or_default().id, CHECKLIST_LIFETIME);
    answer
}

pub(super) fn is_dismissed(gateway: &Gateway, headers: &HeaderMap) -> bool {
    cookies::read(headers, cookies::checklist_name(gateway)).is_some_and(is_reader)
}

/// Returns the page of an owner's next step. `None` if they have no checklist, or if it cannot be read.
pub(crate) async fn next_path(gateway: &Gateway, owner: &Auth) -> Option<String> {
    let request =
        ListOrganisationsRequest { page_size: 2, show_archived: true, ..Default::default() };
    let own = gateway.organisations(owner.clone()).list_organisations(request).await.ok()?;
    let steps = read(gateway, owner, &own.get_ref().organisations, true).await.ok()?;
    steps.into_iter().find(|it| !it.is_done).map(|it| it.path)
}

/// The things that an owner has set up so far.
#[derive(Default)]
struct Progress {
    organisation: Option<String>,
    /// True if the organisation can use an application of the platform, or of an organisation above it.
    is_customer: bool,
    /// The first of its own applications that people can sign in to.
    application: Option<String>,
    /// The path of that application, if it is the example, which needs no settings.
    example_path: Option<String>,
    has_first_sign_in: bool,
    has_invited: bool,
    has_branding: bool,
    example: Option<ExampleButton>,
}

impl Progress {
    async fn read(
        gateway: &Gateway,
        person: &Auth,
        organisation: &Organisation,
    ) -> Result<Self, Status> {
        let id = &organisation.id;
        let mut invitations = gateway.invitations(person.clone());
        let mut applications = gateway.applications(person.clone());
        let (invited, usable) = tokio::try_join!(
            invitations.list_invitations(ListInvitationsRequest {
                organisation_id: id.clone(),
                recursive: true,
                page_size: 2,
                ..Default::default()
            }),
            applications.list_applications(ListApplicationsRequest {
                organisation_id: id.clone(),
                ..Default::default()
            }),
        )?;
        let mut usable = usable.into_inner().applications;
        usable.retain(|it| !it.redirect_urls.is_empty());
        let first = usable.iter().find(|it| it.organisation_id == *id);
        let application = first.map(|it| it.id.clone());
        let path = first.and_then(|it| it.initiate_login_url.strip_prefix(&*gateway.public_url));
        let example_path = path.filter(|path| path.starts_with("/example?")).map(str::to_owned);
        let has_first_sign_in = match application.clone() {
            Some(application_id) => {
                let request = PreviewSignInRequest { application_id };
                // After an error, the step stays open.
                let answer = gateway.open_id(person.clone()).preview_sign_in(request).await;
                answer.is_ok_and(|it| it.get_ref().has_first_sign_in)
            }
            None => false,
        };
        // The owner's own invitation does not count.
        let me = user().unwrap_or_default().id;
        let branding = organisation.appearance.as_ref();
        Ok(Self {
            organisation: Some(id.clone()),
            is_customer: usable.iter().any(|it| it.organisation_id != *id),
            application,
            example: ExampleButton::new(gateway, id),
            example_path,
            has_first_sign_in,
            has_invited: invited.get_ref().invitations.iter().any(|it| it.invitee_id != me),
            has_branding: branding
                .is_some_and(|it| !it.colour.is_empty() || !it.logo_id.is_empty()),
        })
    }

    fn steps(&self) -> Vec<Step> {
        let step = |message, about, path: Option<String>, is_done| Step {
            message,
            about,
            path: path.unwrap_or_default(),
            is_done,
            example: None,
        };
        let organisation = self.organisation.as_ref();
        let application = self.application.as_ref();
        let page = |end: &str| organisation.map(|id| format!("/organisations/{id}/{end}"));
        let create = Some("/organisations/new".to_owned());
        let mut steps = vec![step("create-title", "create-about", create, organisation.is_some())];
        // A customer needs no application of their own.
        if application.is_some() || !self.is_customer {
            let add = page("applications/new");
            let connect = application.and_then(|id| page(&format!("applications/{id}/connect")));
            steps.extend([
                Step {
                    example: self.example.clone().filter(|_| application.is_none()),
                    ..step("application-add", "home-step-application", add, application.is_some())
                },
                match self.example_path.clone() {
                    None => step("home-try", "home-step-try", connect, self.has_first_sign_in),
                    path => step("home-try", "home-step-try.example", path, self.has_first_sign_in),
                },
            ]);
        }
        let invite = organisation.map(|id| format!("/invite/{id}"));
        steps.extend([
            step("invite-people", "home-step-invite", invite, self.has_invited),
            step("home-branding", "home-step-branding", page("settings/look"), self.has_branding),
        ]);
        steps
    }
}

//! The application behind a sign-in, for the pages that a person sees on the way.

use api::{
    identity::v1::AuthoriseResponse,
    organisation::v1::{GetAppearanceRequest, InvitationState, ListOwnInvitationsRequest},
};
use service::{Auth, deadline};

use super::{
    authorisation::{PATH, USER_CODE, to_request},
    parameters::Parameters,
};
use crate::{
    http::{
        clients::{Gateway, OPTIONAL_CALL_TIMEOUT},
        problem::Problem,
    },
    offer::Offer,
    request_context::{help, set_appearance, set_customer, set_help},
};

/// The application that has sent a person to sign in.
pub struct Application {
    pub id: String,
    pub name: String,
    /// The page at which people enter it. `None` for an application on people's devices.
    pub url: Option<String>,
    /// True if people can create an account for it.
    pub has_registration: bool,
    /// The identifier and the name of the application to which people need access: this one, or the API that it names.
    pub needed: (String, String),
}

/// Returns the application whose request is the page `next`, and gives the present page its branding.
///
/// `None` for other pages, for a request that is not the application's own, and without an answer in time.
pub async fn application_of(gateway: &Gateway, next: &str) -> Option<Application> {
    let parameters = Parameters::of_path(next, PATH)?;
    let mut service = gateway.open_id(Auth::Anonymous);
    let answer =
        deadline::within(OPTIONAL_CALL_TIMEOUT, service.authorise(to_request(&parameters)))
            .await?
            .ok()?;
    Some(describe(gateway, &parameters, answer.into_inner()).await)
}

/// Returns the application of the request `next` to a page that cannot do without it, and so waits for the answer.
///
/// Errors: 404 if `next` is no request of an application; 5xx if the identity service fails.
pub async fn require_application(
    gateway: &Gateway,
    person: &Auth,
    next: &str,
) -> Result<Application, Problem> {
    let parameters = Parameters::of_path(next, PATH).ok_or_else(Problem::path_unknown)?;
    // Only a person can read the request of a device. That call grants nothing, but another one could issue a code.
    let caller =
        if parameters.text(USER_CODE).is_empty() { Auth::Anonymous } else { person.clone() };
    let answer = gateway.open_id(caller).authorise(to_request(&parameters)).await;
    match answer.map_err(Problem::from) {
        Ok(answer) => Ok(describe(gateway, &parameters, answer.into_inner()).await),
        Err(problem) if problem.status.is_server_error() => Err(problem),
        Err(_) => Err(Problem::path_unknown()),
    }
}

async fn describe(
    gateway: &Gateway,
    parameters: &Parameters,
    answer: AuthoriseResponse,
) -> Application {
    let id = parameters.application_id();
    let url = follow_sign_in_appearance(gateway, parameters).await;
    Application {
        needed: needed_application(&id, &answer),
        id,
        name: answer.application_display_name,
        url,
        has_registration: answer.has_registration,
    }
}

/// Returns the identifier and the name of the application to which a sign-in needs access.
pub fn needed_application(id: &str, answer: &AuthoriseResponse) -> (String, String) {
    match answer.access_api_id.as_str() {
        "" => (id.to_owned(), answer.application_display_name.clone()),
        api => (api.to_owned(), answer.access_api_display_name.clone()),
    }
}

/// Returns the invitations that could help a person on with the request `next`: those that they can accept, to
/// organisations that can use the application. Empty without an answer in time.
pub async fn invitations_for(
    gateway: &Gateway,
    person: &Auth,
    application: &str,
    next: &str,
) -> Vec<Offer> {
    let Some(parameters) = Parameters::of_path(next, PATH) else { return Vec::new() };
    let request = ListOwnInvitationsRequest {
        state: InvitationState::Pending.into(),
        application_id: application.to_owned(),
        page_size: 100,
        ..Default::default()
    };
    let mut service = gateway.invitations(person.clone());
    let answer = deadline::within(OPTIONAL_CALL_TIMEOUT, service.list_own_invitations(request));
    let Some(Ok(answer)) = answer.await else { return Vec::new() };
    let named = parameters.text("organisation");
    let mut own = answer.into_inner().invitations;
    own.retain(|own| {
        named.is_empty() || own.invitation.as_ref().is_some_and(|it| it.organisation_id == named)
    });
    Offer::of_all(gateway, person, own).await.unwrap_or_default()
}

/// Gives the page the branding and the help text of an application. Returns the page at which people enter it.
///
/// Without an application, the page gets the help text of the platform. A help text that it has already stays.
pub async fn follow_appearance(gateway: &Gateway, application: &str) -> Option<String> {
    let request =
        GetAppearanceRequest { application_id: application.to_owned(), ..Default::default() };
    follow(gateway, request).await
}

/// Gives the page the branding of an authorisation request: that of the organisation that it names, if that can use the
/// application, or else the application's. Returns what [`follow_appearance`] returns.
pub async fn follow_sign_in_appearance(
    gateway: &Gateway,
    parameters: &Parameters,
) -> Option<String> {
    let organisation = kernel::parse_id(parameters.text("organisation")).ok();
    let request = GetAppearanceRequest {
        application_id: parameters.application_id(),
        organisation_id: organisation.map(|id| id.to_string()).unwrap_or_default(),
    };
    follow(gateway, request).await
}

async fn follow(gateway: &Gateway, request: GetAppearanceRequest) -> Option<String> {
    let mut organisations = gateway.organisations(Auth::Anonymous);
    let answer = deadline::within(OPTIONAL_CALL_TIMEOUT, organisations.get_appearance(request))
        .await?
        .ok()?
        .into_inner();
    set_appearance(answer.appearance);
    set_customer(answer.organisation_display_name);
    if help().is_empty() {
        set_help(answer.help_text);
    }
    Some(answer.application_url).filter(|url| !url.is_empty())
}

/// Gives the page the help text of the organisation at which the person cannot go on.
pub async fn follow_help(gateway: &Gateway, organisation: &str) {
    let request =
        GetAppearanceRequest { organisation_id: organisation.to_owned(), ..Default::default() };
    let mut organisations = gateway.organisations(Auth::Anonymous);
    let answer = deadline::within(OPTIONAL_CALL_TIMEOUT, organisations.get_appearance(request));
    if let Some(Ok(answer)) = answer.await {
        set_help(answer.into_inner().help_text);
    }
}

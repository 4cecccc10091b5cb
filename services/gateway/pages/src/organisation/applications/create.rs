use api::organisation::v1::{
    Application, ApplicationRegistration, CreateApplicationRequest, CreateApplicationResponse,
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use gateway_web::{
    FormErrors, SignedIn, Submitted,
    http::{clients::Gateway, problem::Problem},
    page, translate_with,
};
use kernel::{Permission, Uuid};
use service::Auth;

use super::{
    ApplicationForm, audience,
    creator_access::{self, CreatorAccess},
    example::ExampleButton,
    has_rare_error, lines, list_possible_apis,
    snippets::snippets,
    start_url,
};
use crate::{form_messages, tabs::Tabs};

#[derive(Template)]
#[template(path = "organisation/application/new.html")]
struct New {
    tabs: Tabs,
    typed: ApplicationForm,
    /// True if the form is an organisation's, and the person could add the application to the platform instead.
    offers_customers: bool,
    own_access: CreatorAccess,
    /// True if the application can keep no secret. Nobody can change this later.
    public: bool,
    /// Empty if Usher generates it.
    client_id: String,
    /// The applications that can be its API.
    others: Vec<Application>,
    /// Sent with the form, so that a second click creates no second application.
    request_id: String,
    errors: FormErrors,
    /// Offered until the organisation has an application.
    example: Option<ExampleButton>,
}

/// The page that shows new secrets of an application. Nobody can see them again.
///
/// Both are empty if the form was sent twice: the first answer had them.
#[derive(Template)]
#[template(path = "organisation/application/secret.html")]
pub(super) struct Secrets {
    pub heading: String,
    pub tabs: Tabs,
    pub application: Application,
    /// The applications that can be its API.
    pub others: Vec<Application>,
    pub issuer: String,
    pub client_secret: String,
    pub callback_secret: String,
    /// The sentence about the creator's access, if they have asked for it.
    pub access_notice: Option<String>,
    /// True if a secret was replaced, and false for a new application.
    pub is_rotation: bool,
}

impl Secrets {
    /// Returns true if the person has a use for the webhook secret now. Otherwise it is folded away.
    fn needs_callback_secret(&self) -> bool {
        let Application { callback_hosts, access_url, changes_url, .. } = &self.application;
        self.is_rotation
            || !(callback_hosts.is_empty() && access_url.is_empty() && changes_url.is_empty())
    }
}

/// `GET /organisations/{id}/applications/new`: shows the form.
///
/// Errors: 303 to the sign-in page without a session; 403 without the permission; 404 for an organisation
/// that the person may not see.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
) -> Result<Response, Problem> {
    let tabs = Tabs::read(&gateway, &person, &id, "applications").await?;
    tabs.require(Permission::ApplicationsManage)?;
    tabs.require_active()?;
    let request_id = gateway.clock.new_id().to_string();
    let others = list_possible_apis(&gateway, &person, &id).await?;
    let typed = ApplicationForm {
        // People who are invited "to use" an application expect that they can.
        assign_on_invite: true,
        // Many sign-in libraries read only the ID token.
        id_token_claims: true,
        ..ApplicationForm::default()
    };
    let errors = FormErrors::default();
    let client_id = String::new();
    let own_access = CreatorAccess::read(&gateway, &person, &tabs, true).await?;
    let example = ExampleButton::new(&gateway, &id).filter(|_| others.is_empty());
    let content = New {
        offers_customers: offers_customers(&gateway, &person, &tabs).await?,
        tabs,
        typed,
        own_access,
        public: false,
        client_id,
        others,
        request_id,
        errors,
        example,
    };
    Ok(page(StatusCode::OK, content))
}

/// `POST /organisations/{id}/applications/new`: creates an application, and shows its secrets.
///
/// Errors: 422 with the form, the typed text and a message for every error that the person can correct.
pub(super) async fn create(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let typed = ApplicationForm::read(&form);
    let client_id = form.text("client_id").trim().to_owned();
    let public = !form.text("public").is_empty();
    let wants_access = !form.text("own_access").is_empty();
    let owner_id = if typed.is_for_customers { Uuid::nil().to_string() } else { id.clone() };
    let owner_tabs = Tabs::read(&gateway, &person, &owner_id, "applications").await?;
    let others = list_possible_apis(&gateway, &person, &id).await?;
    let request = CreateApplicationRequest {
        client_id: client_id.clone(),
        organisation_id: owner_id,
        display_name: typed.display_name.clone(),
        redirect_urls: lines(&typed.redirect_urls),
        callback_hosts: lines(&typed.callback_hosts),
        default_role: String::new(),
        assign_on_invite: typed.assign_on_invite,
        request_id: form.text("request_id").to_owned(),
        public,
        open: typed.open,
        limited: typed.limited,
        organisation_needed: typed.organisation_needed,
        logout_urls: lines(&typed.logout_urls),
        initiate_login_url: start_url::of(&typed, public),
        // The default is what every application understands.
        id_token_algorithm: String::new(),
        backchannel_logout_url: typed.backchannel_logout_url.clone(),
        access_url: typed.access_url.clone(),
        changes_url: typed.changes_url.clone(),
        // The settings can change these defaults.
        scopes: Vec::new(),
        registration: ApplicationRegistration::Unspecified.into(),
        for_organisations_below: typed.for_organisations_below,
        id_token_claims: typed.id_token_claims,
        jwt_access_tokens: typed.jwt_access_tokens,
        organisations_claim: typed.organisations_claim,
        access_from_api: typed.access_from_api,
        device_grant: typed.device_grant,
        attribute_keys: lines(&typed.attribute_keys),
        api_application_id: typed.api_application_id.clone(),
        ..Default::default()
    };
    let mut applications = gateway.applications(person.clone());
    let rejection = match form.submit(applications.create_application(request)).await {
        Ok(answer) => {
            let CreateApplicationResponse { application, callback_secret, client_secret } =
                answer.into_inner();
            let application = application.ok_or_else(Problem::internal)?;
            let access_notice = match wants_access {
                true => Some(creator_access::obtain(&gateway, &person, &application).await),
                false => None,
            };
            let content = Secrets {
                heading: translate_with(
                    "application-created",
                    "application",
                    &application.display_name,
                ),
                tabs: owner_tabs,
                application,
                others,
                issuer: gateway.public_url.to_string(),
                client_secret,
                callback_secret,
                access_notice,
                is_rotation: false,
            };
            return Ok(page(StatusCode::CREATED, content));
        }
        Err(rejection) => rejection,
    };
    let errors = rejection.explain_with(form_messages::APPLICATION, |problem, errors| {
        typed.add_errors(problem, errors)
    })?;
    let tabs = Tabs::read(&gateway, &person, &id, "applications").await?;
    // The corrected form is a new request.
    let request_id = gateway.clock.new_id().to_string();
    let own_access = CreatorAccess::read(&gateway, &person, &tabs, wants_access).await?;
    let content = New {
        offers_customers: offers_customers(&gateway, &person, &tabs).await?,
        tabs,
        typed,
        own_access,
        public,
        client_id,
        others,
        request_id,
        errors,
        example: None,
    };
    Ok(page(content.errors.status(), content))
}

async fn offers_customers(gateway: &Gateway, person: &Auth, tabs: &Tabs) -> Result<bool, Problem> {
    Ok(!tabs.is_platform
        && gateway.allows_at_platform(person.clone(), Permission::ApplicationsManage).await?)
}

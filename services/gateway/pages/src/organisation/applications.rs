mod apis;
mod connect;
mod create;
mod creator_access;
mod customers;
pub(crate) mod example;
mod member;
mod people;
mod role;
mod roles;
mod settings;
mod snippets;
mod start_url;
mod tabs;
mod webhooks;

use api::{
    Reason,
    organisation::v1::{Application, ApplicationRegistration, ListApplicationsRequest, ListedApi},
};
use askama::Template;
use axum::{
    Router,
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use gateway_web::{
    Form, FormErrors, SignedIn,
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
        routing::{get, get_post, post},
    },
    page, translate, translate_with,
};
use kernel::Permission;
use service::Auth;
use tonic::Status;

use self::tabs::ApplicationTabs;
use crate::tabs::Tabs;

pub(super) fn routes() -> Router<Gateway> {
    let one = "/organisations/{id}/applications/{application_id}";
    let below = |path: &str| format!("{one}{path}");
    Router::new()
        .route("/organisations/{id}/applications", get(list))
        .route("/organisations/{id}/example-application", post(example::register))
        .route("/organisations/{id}/applications/new", get_post(create::show, create::create))
        .route(one, get_post(people::list, people::change::change))
        .route(&below("/people.csv"), get(people::export::export))
        .route(&below("/members/{user_id}"), get_post(member::show, member::change))
        .route(&below("/roles"), get_post(roles::list, roles::create))
        .route(&below("/roles/{role_id}"), get_post(role::show, role::change))
        .route(&below("/customers"), get_post(customers::show, customers::change))
        .route(&below("/connect"), get(connect::show))
        .route(&below("/settings"), get_post(settings::show, settings::change))
        .route(&below("/webhooks"), get_post(webhooks::list, webhooks::submit))
}

#[derive(Template)]
#[template(path = "organisation/applications.html")]
struct Applications {
    tabs: Tabs,
    applications: Vec<Application>,
    next_page_token: String,
}

/// `GET /organisations/{id}/applications?page_token=`: lists the applications that the organisation can use.
///
/// Errors: 303 to the sign-in page without a session; 404 for an organisation that the person may not see.
async fn list(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let page_token = parameters.text("page_token");
    ensure_valid([parameters.fields])?;
    let request =
        ListApplicationsRequest { organisation_id: id.clone(), page_token, ..Default::default() };
    let mut service = gateway.applications(person.clone());
    let (tabs, listed) = tokio::try_join!(
        Tabs::read(&gateway, &person, &id, "applications"),
        service.list_applications(request),
    )?;
    let listed = listed.into_inner();
    let applications = listed.applications;
    let next_page_token = listed.next_page_token;
    Ok(page(StatusCode::OK, Applications { tabs, applications, next_page_token }))
}

/// The fields of an application, as people fill them in: one address or host on each line.
#[derive(Default)]
struct ApplicationForm {
    display_name: String,
    redirect_urls: String,
    callback_hosts: String,
    assign_on_invite: bool,
    open: bool,
    /// Only the form for a new application sets it. Later, the tab of customers does.
    limited: bool,
    organisation_needed: bool,
    /// True if the organisations below can see and use the application. `None` if the form does not say it.
    for_organisations_below: Option<bool>,
    /// True if a new application is for all customers, and so belongs to the platform.
    is_for_customers: bool,
    logout_urls: String,
    initiate_login_url: String,
    backchannel_logout_url: String,
    access_url: String,
    changes_url: String,
    /// The people who can create an account. `Unspecified` if the form does not say it.
    registration: ApplicationRegistration,
    id_token_claims: bool,
    jwt_access_tokens: bool,
    organisations_claim: bool,
    access_from_api: bool,
    device_grant: bool,
    /// The application that JWT access tokens are for; empty for this one.
    api_application_id: String,
    /// `None` if the form does not have the field.
    subject_source: Option<String>,
    attribute_keys: String,
    /// What the application may ask people for. Only the settings have this field.
    scopes: Vec<String>,
    /// The APIs that it lists. Only the settings have this field.
    apis: Vec<ListedApi>,
}

/// The people who can create an account, each with their value in the form and its message.
const REGISTRATIONS: [(ApplicationRegistration, &str, &str); 3] = [
    (ApplicationRegistration::Nobody, "no", "application-registration-no"),
    (ApplicationRegistration::Directory, "directory", "application-registration-directory"),
    (ApplicationRegistration::Everybody, "yes", "application-registration-yes"),
];

impl ApplicationForm {
    fn read(form: &Form) -> Self {
        let is_ticked = |name: &str| !form.text(name).is_empty();
        // The form for a new application asks one question for both settings.
        let is_for_customers = form.text("used_below") == "customers";
        let is_used_below = read_yes_or_no(form, "used_below").or(is_for_customers.then_some(true));
        Self {
            is_for_customers,
            display_name: form.text("display_name").trim().to_owned(),
            redirect_urls: form.text("redirect_urls").to_owned(),
            callback_hosts: form.text("callback_hosts").to_owned(),
            assign_on_invite: is_ticked("assign_on_invite"),
            open: is_ticked("open"),
            limited: is_ticked("limited"),
            organisation_needed: is_used_below.unwrap_or(is_ticked("organisation_needed")),
            for_organisations_below: is_used_below
                .or(read_yes_or_no(form, "for_organisations_below")),
            logout_urls: form.text("logout_urls").to_owned(),
            initiate_login_url: form.text("initiate_login_url").trim().to_owned(),
            backchannel_logout_url: form.text("backchannel_logout_url").trim().to_owned(),
            access_url: form.text("access_url").trim().to_owned(),
            changes_url: form.text("changes_url").trim().to_owned(),
            registration: REGISTRATIONS
                .into_iter()
                .find(|(_, value, _)| *value == form.text("registration"))
                .map(|(it, ..)| it)
                .unwrap_or_default(),
            id_token_claims: is_ticked("id_token_claims"),
            jwt_access_tokens: is_ticked("jwt_access_tokens"),
            organisations_claim: is_ticked("organisations_claim"),
            access_from_api: is_ticked("access_from_api"),
            device_grant: is_ticked("device_grant"),
            api_application_id: form.text("api_application_id").to_owned(),
            subject_source: form.texts("subject_source").next().map(|it| it.trim().to_owned()),
            attribute_keys: form.text("attribute_keys").to_owned(),
            apis: apis::read(form, "apis"),
            scopes: form.texts("scopes").map(str::to_owned).collect(),
        }
    }

    fn of(application: &Application) -> Self {
        Self {
            display_name: application.display_name.clone(),
            redirect_urls: application.redirect_urls.join("\n"),
            callback_hosts: application.callback_hosts.join("\n"),
            assign_on_invite: application.assign_on_invite,
            open: application.open,
            limited: application.limited,
            organisation_needed: application.organisation_needed,
            for_organisations_below: application.for_organisations_below,
            is_for_customers: false,
            logout_urls: application.logout_urls.join("\n"),
            initiate_login_url: application.initiate_login_url.clone(),
            backchannel_logout_url: application.backchannel_logout_url.clone(),
            access_url: application.access_url.clone(),
            changes_url: application.changes_url.clone(),
            registration: application.registration().max(ApplicationRegistration::Nobody),
            id_token_claims: application.id_token_claims,
            jwt_access_tokens: application.jwt_access_tokens,
            organisations_claim: application.organisations_claim,
            access_from_api: application.access_from_api,
            device_grant: application.device_grant,
            api_application_id: application.api_application_id.clone(),
            subject_source: Some(application.subject_source.clone()),
            attribute_keys: application.attribute_keys.join("\n"),
            apis: application.apis.clone(),
            scopes: application.scopes.clone(),
        }
    }

    /// Switching *open* off ends the registration, so the form then asks for none.
    fn registration(&self) -> ApplicationRegistration {
        if self.open {
            self.registration
        } else {
            self.registration.min(ApplicationRegistration::Nobody)
        }
    }

    /// Returns the choices for the registration: the value in the form, its words, and whether it is chosen.
    fn registrations(&self) -> [(&'static str, String, bool); 3] {
        REGISTRATIONS
            .map(|(it, value, message)| (value, translate(message), it == self.registration))
    }

    fn is_for_below(&self) -> bool {
        self.for_organisations_below == Some(true)
    }

    /// Only readers of the whole change feed can set the URL, but every manager can clear it.
    fn offers_changes_url(&self, tabs: &Tabs) -> bool {
        !self.changes_url.is_empty()
            || tabs.may(Permission::MembersRead) && tabs.may(Permission::InvitationsRead)
    }

    fn subject_source(&self) -> &str {
        self.subject_source.as_deref().unwrap_or_default()
    }

    fn has_api(&self, application: &Application) -> bool {
        self.api_application_id == application.id
    }

    /// Returns the errors that the person can correct, each at its field and with the wrong line.
    fn add_errors(&self, problem: &Problem, errors: &mut FormErrors) {
        if problem.reason() == Reason::AddressForbidden {
            let host = problem.metadata.get("host").map_or("", String::as_str);
            // The service names a host in lower case, and without the default port.
            let is_host = |typed: &String| {
                typed.strip_suffix(":443").unwrap_or(typed).eq_ignore_ascii_case(host)
            };
            let is_callback = lines(&self.callback_hosts).iter().any(is_host);
            let field = if is_callback { "callback_hosts" } else { "backchannel_logout_url" };
            errors.add(field, translate_with("application-private-host", "host", host));
        }
        let is_redirect_wrong =
            problem.errors.iter().any(|it| it.field.starts_with("redirect_urls"));
        for wrong in &problem.errors {
            let (field, index) = wrong.field.split_once('[').unwrap_or((&wrong.field, ""));
            let typed = match field {
                "redirect_urls" => &self.redirect_urls,
                "callback_hosts" => &self.callback_hosts,
                "logout_urls" => &self.logout_urls,
                // It may be derived from the wrong redirect URL.
                "initiate_login_url" if !is_redirect_wrong => &self.initiate_login_url,
                "backchannel_logout_url" => &self.backchannel_logout_url,
                "access_url" => {
                    errors.add("access_url", translate("application-access-url-wrong"));
                    continue;
                }
                "access_from_api" => {
                    errors.add("access_from_api", translate("application-api-access.wrong"));
                    continue;
                }
                "api_application_id" => {
                    errors.add("api_application_id", translate("application-api-gone"));
                    continue;
                }
                _ => continue,
            };
            let index = index.trim_end_matches(']').parse::<usize>().ok();
            let line = index.and_then(|index| lines(typed).into_iter().nth(index));
            let sentence = match (field, line) {
                ("initiate_login_url" | "backchannel_logout_url", _) => explain_url(typed),
                ("callback_hosts", Some(host)) => {
                    translate_with("application-wrong-host", "host", &host)
                }
                (_, Some(url)) => explain_url(&url),
                (_, None) => translate("application-too-many"),
            };
            errors.add(field, sentence);
        }
    }
}

/// Returns the client ID in the `aud` of an application's JWT access tokens.
fn audience<'a>(application: &'a Application, others: &'a [Application]) -> &'a str {
    let id = application.api_application_id.as_str();
    if id.is_empty() || id == application.id {
        return &application.client_id;
    }
    others.iter().find(|api| api.id == id).map_or(id, |api| &api.client_id)
}

/// Says why a URL is refused.
fn explain_url(url: &str) -> String {
    translate_with(
        if url.contains('*') { "application-pattern" } else { "application-wrong-url" },
        "url",
        url,
    )
}

/// Lists the applications that an organisation runs, of which one can be the API of another. It reads at most 1,000.
async fn list_possible_apis(
    gateway: &Gateway,
    person: &Auth,
    organisation: &str,
) -> Result<Vec<Application>, Status> {
    let mut service = gateway.applications(person.clone());
    let mut request = ListApplicationsRequest {
        organisation_id: organisation.to_owned(),
        page_size: 100,
        ..Default::default()
    };
    let mut own = Vec::new();
    for _ in 0..10 {
        let listed = service.list_applications(request.clone()).await?.into_inner();
        own.extend(listed.applications.into_iter().filter(|it| it.organisation_id == organisation));
        request.page_token = listed.next_page_token;
        if request.page_token.is_empty() {
            break;
        }
    }
    Ok(own)
}

/// Returns true if a rarely used field is wrong, so that the form for a new application must show it.
fn has_rare_error(errors: &FormErrors) -> bool {
    errors
        .all()
        .any(|(field, _)| !["display_name", "redirect_urls", "initiate_login_url"].contains(&field))
}

/// Reads a choice between `yes` and `no`. `None` for everything else.
fn read_yes_or_no(form: &Form, name: &str) -> Option<bool> {
    match form.text(name) {
        "yes" => Some(true),
        "no" => Some(false),
        _ => None,
    }
}

/// Returns the lines of a field that are not empty.
fn lines(text: &str) -> Vec<String> {
    text.lines().map(str::trim).filter(|line| !line.is_empty()).map(str::to_owned).collect()
}

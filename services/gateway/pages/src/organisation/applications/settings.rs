mod request;

use std::{collections::BTreeSet, slice::from_ref};

use api::{
    Reason,
    organisation::v1::{
        Application, ApplicationRegistration, GetApplicationRequest, ListRolesRequest,
        RemoveApplicationRequest, Role, RotateCallbackSecretRequest, RotateClientSecretRequest,
    },
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    Form, FormErrors, FormRejection, SignedIn, Submitted,
    http::{clients::Gateway, problem::Problem, timestamp::moment},
    language, page, translate, translate_with,
};
use kernel::Permission;
use service::Auth;

use self::request::{turn_off, update};
use super::{
    ApplicationForm, ApplicationTabs,
    apis::{self, ApiChoice},
    audience,
    create::Secrets,
    lines, list_possible_apis,
};
use crate::{
    form_messages, overlap,
    rights::{list_roles, role_names},
};

/// The scopes that only people who manage the applications of the platform can add.
const API_SCOPES: [&str; 2] = ["api", "api.manage"];

#[derive(Template)]
#[template(path = "organisation/application/settings.html")]
struct Settings {
    place: ApplicationTabs,
    typed: ApplicationForm,
    /// True if the person may allow Usher's API, let everybody create an account, and set the source of subjects.
    manages_all: bool,
    roles: Vec<Role>,
    /// The applications that can be its API.
    others: Vec<Application>,
    /// The key of the chosen default role.
    default_role: String,
    issuer: String,
    request_id: String,
    errors: FormErrors,
}

/// Returns the identifier of the message with the name of a scope.
fn message(scope: &str) -> String {
    format!("scope-{}", scope.replace(['.', '_'], "-"))
}

impl Settings {
    /// Returns true if a field in the folded section with the webhooks is wrong.
    fn has_protocol_error(&self) -> bool {
        let fields = [
            "callback_hosts",
            "access_url",
            "changes_url",
            "logout_urls",
            "backchannel_logout_url",
            "id_token_claims",
            "jwt_access_tokens",
            "organisations_claim",
            "access_from_api",
            "device_grant",
            "api_application_id",
            "subject_source",
            "attribute_keys",
        ];
        self.errors.all().any(|(field, _)| fields.contains(&field))
    }

    async fn read(
        gateway: &Gateway,
        person: &Auth,
        (organisation, application): &(String, String),
    ) -> Result<Self, Problem> {
        let of_application =
            ListRolesRequest { application_id: application.clone(), ..Default::default() };
        let (place, roles, mut others, manages_all) = tokio::try_join!(
            ApplicationTabs::read(
                gateway,
                person,
                organisation,
                application,
                "application-settings"
            ),
            list_roles(gateway, person, of_application),
            list_possible_apis(gateway, person, organisation),
            gateway.allows_at_platform(person.clone(), Permission::ApplicationsManage),
        )?;
        others.retain(|other| other.id != *application);
        Ok(Self {
            others,
            typed: ApplicationForm::of(&place.application),
            manages_all,
            default_role: place.application.default_role.clone(),
            issuer: gateway.public_url.to_string(),
            place,
            roles,
            request_id: gateway.clock.new_id().to_string(),
            errors: FormErrors::default(),
        })
    }

    /// Returns the scopes on the page, each with its name, a line about it, and true if it is ticked.
    fn scopes(&self) -> Vec<(&'static str, String, String, bool)> {
        let offer = |scope: &'static str| {
            let is_ticked = self.typed.scopes.iter().any(|it| it == scope);
            let is_offered = is_ticked || !API_SCOPES.contains(&scope) || self.manages_all;
            let id = message(scope);
            let about = translate(&format!("{id}.about"));
            is_offered.then(|| (scope, translate(&id), about, is_ticked))
        };
        // Every application has `openid`.
        kernel::CLIENT_SCOPES
            .into_iter()
            .filter(|scope| *scope != "openid")
            .filter_map(offer)
            .collect()
    }

    /// Returns the applications that it can list, beginning with itself.
    fn api_choices(&self) -> Vec<ApiChoice> {
        let client = &self.place.application;
        let all = std::iter::once(client).chain(&self.others);
        all.map(|api| ApiChoice::of(api, client, &self.typed.apis)).collect()
    }

    /// Returns the stored list of APIs as the value of a field.
    fn shown_apis(&self) -> String {
        Vec::from_iter(self.place.application.apis.iter().map(apis::value)).join(" ")
    }

    /// Returns the time until which the earlier client secret is valid. Empty if it is not.
    fn earlier_until(&self) -> String {
        let until = moment(self.place.application.earlier_client_secret_expires_at);
        until.map(|at| language::date_and_time(&at)).unwrap_or_default()
    }

    /// Shows the typed text again. If somebody else has changed the application since, each field with
    /// another value says so.
    fn again(
        mut self,
        typed: ApplicationForm,
        default_role: String,
        rejection: FormRejection,
    ) -> Result<Self, Problem> {
        let is_changed = rejection.is(Reason::EtagMismatch);
        self.errors = rejection.explain_with(form_messages::APPLICATION, |problem, errors| {
            typed.add_errors(problem, errors)
        })?;
        if is_changed {
            self.add_changes(&typed, &default_role);
        }
        Ok(Self { typed, default_role, ..self })
    }

    /// Says at each field that differs from the stored value what is stored.
    fn add_changes(&mut self, typed: &ApplicationForm, default_role: &str) {
        let stored = &self.typed;
        let now = |value: &str| match value {
            "" => translate_with("application-field-changed", "value", &translate("none")),
            _ => translate_with("application-field-changed", "value", value),
        };
        let text = |typed: &str, stored: &str| (lines(typed) != lines(stored)).then(|| now(stored));
        let tick = |label: &str, typed: bool, stored: bool| {
            let message =
                if stored { "application-option-ticked" } else { "application-option-not-ticked" };
            (typed != stored).then(|| translate_with(message, "option", &translate(label)))
        };
        let is_for_below = stored.is_for_below();
        let is_below_changed = typed.for_organisations_below.is_some_and(|it| it != is_for_below);
        let below = if is_for_below { "application-below-yes" } else { "application-below-no" };
        let below = self.place.tabs.wording(below);
        // The order of the scopes has no meaning.
        let are_scopes_changed =
            BTreeSet::from_iter(&typed.scopes) != BTreeSet::from_iter(&stored.scopes);
        let scopes: Vec<_> = stored.scopes.iter().map(|it| translate(&message(it))).collect();
        let role = &self.place.application.default_role;
        let is_registration_changed = ![ApplicationRegistration::Unspecified, stored.registration]
            .contains(&typed.registration);
        let registration: String = stored
            .registrations()
            .into_iter()
            .filter(|(.., is_chosen)| *is_chosen)
            .map(|(_, words, _)| words)
            .collect();
        let is_api_changed = typed.api_application_id != stored.api_application_id;
        let api = self.others.iter().find(|other| stored.has_api(other));
        let api =
            api.map_or_else(|| translate("application-api-itself"), |api| api.display_name.clone());
        let listed = Vec::from_iter(self.api_choices().iter().filter_map(ApiChoice::summary));
        let changes = [
            ("display_name", text(&typed.display_name, &stored.display_name)),
            ("redirect_urls", text(&typed.redirect_urls, &stored.redirect_urls)),
            ("callback_hosts", text(&typed.callback_hosts, &stored.callback_hosts)),
            (
                "assign_on_invite",
                tick("application-assign", typed.assign_on_invite, stored.assign_on_invite),
            ),
            ("open", tick("application-open", typed.open, stored.open)),
            (
                "organisation_needed",
                tick(
                    "application-for-organisation",
                    typed.organisation_needed,
                    stored.organisation_needed,
                ),
            ),
            ("for_organisations_below", is_below_changed.then(|| now(&below))),
            ("access_url", text(&typed.access_url, &stored.access_url)),
            ("changes_url", text(&typed.changes_url, &stored.changes_url)),
            ("logout_urls", text(&typed.logout_urls, &stored.logout_urls)),
            ("initiate_login_url", text(&typed.initiate_login_url, &stored.initiate_login_url)),
            (
                "backchannel_logout_url",
                text(&typed.backchannel_logout_url, &stored.backchannel_logout_url),
            ),
            (
                "id_token_claims",
                tick("application-id-token", typed.id_token_claims, stored.id_token_claims),
            ),
            (
                "jwt_access_tokens",
                tick("application-jwt", typed.jwt_access_tokens, stored.jwt_access_tokens),
            ),
            (
                "organisations_claim",
                tick("application-claim", typed.organisations_claim, stored.organisations_claim),
            ),
            (
                "access_from_api",
                tick("application-api-access", typed.access_from_api, stored.access_from_api),
            ),
            (
                "device_grant",
                tick("application-device-grant", typed.device_grant, stored.device_grant),
            ),
            ("api_application_id", is_api_changed.then(|| now(&api))),
            (
                "subject_source",
                typed.subject_source.as_ref().and_then(|it| text(it, stored.subject_source())),
            ),
            ("attribute_keys", text(&typed.attribute_keys, &stored.attribute_keys)),
            ("apis", (typed.apis != stored.apis).then(|| now(&listed.join(", ")))),
            ("registration", is_registration_changed.then(|| now(&registration))),
            ("scopes", are_scopes_changed.then(|| now(&scopes.join(", ")))),
            (
                "default_role",
                (role != default_role).then(|| now(&role_names(&self.roles, from_ref(role)))),
            ),
        ];
        for (field, sentence) in changes {
            if let Some(sentence) = sentence {
                self.errors.add(field, sentence);
            }
        }
    }
}

/// `GET /organisations/{id}/applications/{application_id}/settings`: shows the settings.
///
/// Errors: 303 to the sign-in page without a session; 404 if the person may not see the application.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(ids): Path<(String, String)>,
) -> Result<Response, Problem> {
    Ok(page(StatusCode::OK, Settings::read(&gateway, &person, &ids).await?))
}

/// `POST /organisations/{id}/applications/{application_id}/settings`: saves the settings, makes a new
/// secret, or removes the application.
///
/// A new secret has its own page. Otherwise it leads on (303).
///
/// Errors: 422 with the form, the typed text and a message for every error that the person can correct.
pub(super) async fn change(
    State(gateway): State<Gateway>,
    Path(ids): Path<(String, String)>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let (organisation, id) = &ids;
    let typed = ApplicationForm::read(&form);
    let mut service = gateway.applications(person.clone());
    let change = async {
        let next = match form.text("action") {
            "secret" | "client-secret" => {
                return make_secret(&gateway, &person, ids.clone(), &form).await;
            }
            "remove" => {
                let request_id = form.text("request_id").to_owned();
                service
                    .remove_application(RemoveApplicationRequest { id: id.clone(), request_id })
                    .await?;
                format!("/organisations/{organisation}/applications?saved=application-removed")
            }
            action @ ("close" | "unshare") => {
                service.update_application(turn_off(id, action)).await?;
                format!("/organisations/{organisation}/applications/{id}/settings?saved=1")
            }
            _ => {
                let request = GetApplicationRequest { id: id.clone() };
                let stored = service.get_application(request).await?.into_inner().application;
                let stored = stored.ok_or_else(Problem::internal)?;
                let updated = service.update_application(update(&stored, &typed, &form)).await;
                updated.map_err(|status| Problem::from(status).renaming("application.", ""))?;
                format!("/organisations/{organisation}/applications/{id}/settings?saved=1")
            }
        };
        Ok(Redirect::to(&next).into_response())
    };
    let rejection = match form.submit(change).await {
        Ok(response) => return Ok(response),
        Err(rejection) => rejection,
    };
    let mut content = Settings::read(&gateway, &person, &ids).await?;
    if form.text("action").is_empty() {
        content = content.again(typed, form.text("default_role").to_owned(), rejection)?;
    } else {
        // The form of these buttons has no settings, so there is no typed text to show.
        rejection.fail_unless_kept()?;
    }
    Ok(page(content.errors.status(), content))
}

/// Makes a new secret, and shows it.
async fn make_secret(
    gateway: &Gateway,
    person: &Auth,
    (organisation, id): (String, String),
    form: &Form,
) -> Result<Response, Problem> {
    // The secret is shown only once, so everything else for its page is read before.
    let ApplicationTabs { tabs, application, .. } =
        ApplicationTabs::read(gateway, person, &organisation, &id, "").await?;
    let others = list_possible_apis(gateway, person, &organisation).await?;
    let mut service = gateway.applications(person.clone());
    let request_id = form.text("request_id").to_owned();
    let (heading, client_secret, callback_secret) = if form.text("action") == "client-secret" {
        let overlap = overlap::chosen(form.text("overlap"));
        let request = RotateClientSecretRequest { id, overlap, request_id };
        let secret = service.rotate_client_secret(request).await?.into_inner().client_secret;
        (translate("application-client-secret"), secret, String::new())
    } else {
        let request = RotateCallbackSecretRequest { id, request_id };
        let secret = service.rotate_callback_secret(request).await?.into_inner().callback_secret;
        (translate("application-secret-title"), String::new(), secret)
    };
    let issuer = gateway.public_url.to_string();
    let content = Secrets {
        heading,
        tabs,
        application,
        others,
        issuer,
        client_secret,
        callback_secret,
        access_notice: None,
        is_rotation: true,
    };
    Ok(page(StatusCode::OK, content))
}

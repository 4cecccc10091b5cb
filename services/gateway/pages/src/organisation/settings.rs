//! The settings of an organisation. Each subject has its own page, and people see only those that they may
//! use.

mod api_credentials;
mod attributes;
mod branding;
mod colleagues;
mod delete;
mod help;
pub(super) mod invitations;
mod mail;
pub(super) mod mails;
mod move_to;
mod reserved_roles;
mod role;
mod roles;
mod sender;
mod sign_in;
mod sso;

use api::{
    Reason,
    organisation::v1::{
        ArchiveOrganisationRequest, CancelRootDeletionRequest, Organisation,
        RestoreOrganisationRequest, ResumeOrganisationRequest, SuspendOrganisationRequest,
        UpdateOrganisationRequest,
    },
};
use askama::Template;
use axum::{
    Router,
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    Form, FormErrors, FormRejection, SignedIn, Submitted,
    http::{
        clients::Gateway,
        problem::Problem,
        routing::{get, get_post},
    },
    page, translate, translate_with,
};
use kernel::Permission;
use prost_types::FieldMask;
use service::Auth;

use crate::{form_messages, tabs::Tabs};

pub(super) fn routes() -> Router<Gateway> {
    Router::new()
        .route("/organisations/{id}/settings", get_post(show, change))
        .route(
            "/organisations/{id}/settings/invitations",
            get_post(invitations::show, invitations::change),
        )
        .route("/organisations/{id}/settings/look", get_post(branding::show, branding::change))
        .route("/organisations/{id}/settings/sign-in", get_post(sign_in::show, sign_in::change))
        .route("/organisations/{id}/settings/sso", get_post(sso::show, sso::create))
        .route("/organisations/{id}/settings/help", get_post(help::show, help::change))
        .route(
            "/organisations/{id}/settings/attributes",
            get_post(attributes::show, attributes::change),
        )
        .route(
            "/organisations/{id}/settings/colleagues",
            get_post(colleagues::show, colleagues::change),
        )
        .route("/organisations/{id}/settings/roles", get(roles::list))
        .route("/organisations/{id}/settings/roles/{role}", get_post(role::show, role::change))
        .route(
            "/organisations/{id}/settings/reserved-roles",
            get_post(reserved_roles::show, reserved_roles::change),
        )
        .route(
            "/organisations/{id}/settings/api-credentials",
            get_post(api_credentials::show, api_credentials::change),
        )
        .route("/organisations/{id}/settings/mails", get(mails::list))
        .route("/organisations/{id}/settings/mails/{template}", get_post(mail::show, mail::change))
        .route("/organisations/{id}/settings/sender", get_post(sender::show, sender::change))
        .route("/organisations/{id}/settings/move", get_post(move_to::show, move_to::move_to))
        .route("/organisations/{id}/settings/delete", get_post(delete::show, delete::schedule))
}

#[derive(Template)]
#[template(path = "organisation/settings.html")]
struct Settings {
    tabs: Tabs,
    /// The name in the form.
    display_name: String,
    /// The external identifier in the form.
    external_id: String,
    delegates_external_ids: bool,
    /// The platform's message in the form.
    suspension_message: String,
    /// False if a suspension keeps the person from restoring the organisation.
    can_undo_archiving: bool,
    move_message: Option<&'static str>,
    errors: FormErrors,
}

impl Settings {
    async fn read(gateway: &Gateway, person: &Auth, id: &str) -> Result<Self, Problem> {
        let tabs = Tabs::read(gateway, person, id, "settings").await?;
        let organisation = &tabs.organisation;
        let move_message = move_to::link_message(gateway, person, organisation).await?;
        let can_undo_archiving = tabs.is_active()
            || gateway.allows_at_platform(person.clone(), Permission::OrganisationsArchive).await?;
        Ok(Self {
            can_undo_archiving,
            move_message,
            display_name: organisation.display_name.clone(),
            external_id: organisation.external_id.clone(),
            delegates_external_ids: organisation.delegates_external_ids,
            suspension_message: organisation.suspension_message.clone(),
            tabs,
            errors: FormErrors::default(),
        })
    }
}

/// `GET /organisations/{id}/settings`: shows the name, and the pages for everything else.
///
/// Errors: 303 to the sign-in page without a session; 404 for an organisation that the person may not see.
async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
) -> Result<Response, Problem> {
    let settings = Settings::read(&gateway, &person, &id).await?;
    if settings.tabs.is_platform {
        // The platform cannot be moved or closed, and its name is part of its branding.
        return Ok(Redirect::to(&format!("/organisations/{id}/settings/look")).into_response());
    }
    if settings.tabs.organisation.may_manage_sso
        && !settings.tabs.may(Permission::OrganisationsUpdate)
    {
        return Ok(Redirect::to(&format!("/organisations/{id}/settings/sso")).into_response());
    }
    Ok(page(StatusCode::OK, settings))
}

/// `POST /organisations/{id}/settings`: renames, suspends, resumes, archives or restores the organisation, cancels
/// its deletion, or changes its external identifier or whether it runs its own SSO, and leads back to the page (303).
///
/// Errors: 422 with the page, the typed text and the reason.
async fn change(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let Err(rejection) = form.submit(apply(&gateway, &person, &id, &form)).await else {
        return Ok(saved(&id, ""));
    };
    let mut settings = Settings::read(&gateway, &person, &id).await?;
    let rows = match form.text("action") {
        "suspend" | "resume" => form_messages::SUSPENSION,
        _ => form_messages::ORGANISATION,
    };
    settings.errors = match rejection.is(Reason::EtagMismatch) {
        true => changes(&settings.tabs.organisation, &form),
        false => rejection.explain(rows)?,
    };
    if form.text("action") == "suspend" {
        form.text("message").clone_into(&mut settings.suspension_message);
    }
    if form.text("action") == "rename" {
        form.text("display_name").trim().clone_into(&mut settings.display_name);
        settings.delegates_external_ids = form.text("delegates_external_ids") == "true";
        if let Some(typed) = external_id(&form) {
            typed.clone_into(&mut settings.external_id);
        }
    }
    Ok(page(settings.errors.status(), settings))
}

/// Returns the typed external identifier. `None` if the form has no field for it, because the person may not
/// change it.
fn external_id(form: &Form) -> Option<&str> {
    form.texts("external_id").next().map(str::trim)
}

/// Says beside the fields what somebody else has saved since the form was opened.
fn changes(current: &Organisation, form: &Form) -> FormErrors {
    let now = |value: &str| {
        let value = if value.is_empty() { translate("none") } else { value.to_owned() };
        translate_with("settings-changed", "value", &value)
    };
    let mut errors = FormErrors::one("display_name", now(&current.display_name));
    if external_id(form).is_some_and(|typed| typed != current.external_id) {
        errors.add("external_id", now(&current.external_id));
    }
    errors
}

async fn apply(
    gateway: &Gateway,
    person: &Auth,
    id: &str,
    form: &Form,
) -> Result<(), FormRejection> {
    let id = id.to_owned();
    let request_id = String::new();
    let mut organisations = gateway.organisations(person.clone());
    match form.text("action") {
        "archive" => {
            let request = ArchiveOrganisationRequest { id, request_id };
            organisations.archive_organisation(request).await?;
        }
        "cancel-deletion" => {
            let request = CancelRootDeletionRequest { organisation_id: id, request_id };
            gateway.root_deletions(person.clone()).cancel_root_deletion(request).await?;
        }
        "restore" => {
            let request = RestoreOrganisationRequest { id, request_id };
            organisations.restore_organisation(request).await?;
        }
        "suspend" => {
            let message = form.text("message").to_owned();
            // Saving the message from an old tab must not suspend a customer who has paid since.
            let message_only = form.text("was_suspended") == "true";
            let request = SuspendOrganisationRequest { id, message, request_id, message_only };
            let answer = organisations.suspend_organisation(request).await?.into_inner();
            if message_only && answer.organisation.is_some_and(|it| !it.suspended) {
                return Err(FormErrors::one("message", translate("suspension.resumed")).into());
            }
        }
        action @ ("allow-sso" | "forbid-sso") => {
            let organisation =
                Organisation { id, allows_own_sso: action == "allow-sso", ..Default::default() };
            let request = UpdateOrganisationRequest {
                organisation: Some(organisation),
                update_mask: Some(FieldMask { paths: vec!["allows_own_sso".to_owned()] }),
                ..Default::default()
            };
            organisations.update_organisation(request).await?;
        }
        "resume" => {
            let request = ResumeOrganisationRequest { id, request_id };
            organisations.resume_organisation(request).await?;
        }
        _ => {
            let mut paths = vec!["display_name".to_owned()];
            let external_id = external_id(form);
            paths.extend(external_id.map(|_| "external_id".to_owned()));
            let delegates_external_ids = form.text("delegates_external_ids") == "true";
            if delegates_external_ids != (form.text("was_delegating") == "true") {
                paths.push("delegates_external_ids".to_owned());
            }
            let organisation = Organisation {
                delegates_external_ids,
                id,
                display_name: form.text("display_name").trim().to_owned(),
                external_id: external_id.unwrap_or_default().to_owned(),
                etag: form.text("etag").to_owned(),
                ..Default::default()
            };
            let request = UpdateOrganisationRequest {
                organisation: Some(organisation),
                update_mask: Some(FieldMask { paths }),
                request_id,
                ..Default::default()
            };
            organisations.update_organisation(request).await?;
        }
    }
    Ok(())
}

/// Returns the etag of a form whose text can be inherited.
///
/// `v0` says that the organisation had no text of its own. So the service does not replace one that somebody
/// else has saved since.
fn own_etag(form: &Form) -> String {
    let etag = form.text("etag");
    if etag.is_empty() { "v0".to_owned() } else { etag.to_owned() }
}

/// Leads back to a page of the settings, which says that the change is saved. The main page has no name.
fn saved(id: &str, subject: &str) -> Response {
    let separator = if subject.is_empty() { "" } else { "/" };
    let location = format!("/organisations/{id}/settings{separator}{subject}?saved=1");
    Redirect::to(&location).into_response()
}

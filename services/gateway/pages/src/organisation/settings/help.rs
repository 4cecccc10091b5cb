use api::organisation::v1::{Organisation, UpdateOrganisationRequest};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use gateway_web::{
    FormErrors, SignedIn, Submitted,
    http::{clients::Gateway, problem::Problem},
    page,
};
use kernel::Permission;
use prost_types::FieldMask;
use service::Auth;

use super::saved;
use crate::{form_messages, tabs::Tabs};

#[derive(Template)]
#[template(path = "organisation/settings/help.html")]
struct Help {
    tabs: Tabs,
    help_text: String,
    errors: FormErrors,
}

impl Help {
    async fn read(gateway: &Gateway, person: &Auth, id: &str) -> Result<Self, Problem> {
        let tabs = Tabs::read(gateway, person, id, "settings").await?;
        tabs.require(Permission::OrganisationsUpdate)?;
        let help_text = tabs.organisation.help_text.clone();
        Ok(Self { tabs, help_text, errors: FormErrors::default() })
    }
}

/// `GET /organisations/{id}/settings/help`: shows the text for links that do not work. The platform has one, too.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 if the person may not change the organisation.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
) -> Result<Response, Problem> {
    Ok(page(StatusCode::OK, Help::read(&gateway, &person, &id).await?))
}

/// `POST /organisations/{id}/settings/help`: saves the text, and leads back to the page (303).
///
/// Errors: 422 with the page and the typed text if that is too long.
pub(super) async fn change(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let help_text = form.text("help_text").to_owned();
    let request = UpdateOrganisationRequest {
        organisation: Some(Organisation {
            id: id.clone(),
            help_text: help_text.clone(),
            ..Default::default()
        }),
        update_mask: Some(FieldMask { paths: vec!["help_text".to_owned()] }),
        request_id: String::new(),
        ..Default::default()
    };
    let mut organisations = gateway.organisations(person.clone());
    let Err(rejection) = form.submit(organisations.update_organisation(request)).await else {
        return Ok(saved(&id, "help"));
    };
    let errors = rejection.explain(form_messages::HELP)?;
    Ok(page(
        errors.status(),
        Help { help_text, errors, ..Help::read(&gateway, &person, &id).await? },
    ))
}

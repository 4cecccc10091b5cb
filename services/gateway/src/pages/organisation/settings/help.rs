use api::organisation::v1::{Organisation, UpdateOrganisationRequest};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use prost_types::FieldMask;
use service::Auth;

use super::saved;
use crate::{
    http::{clients::Gateway, input::Query, problem::Problem},
    pages::{head::Head, refusals},
    web::{errors::Errors, form::Submitted, layout::page, session::SignedIn},
};

#[derive(Template)]
#[template(path = "organisation/settings/help.html")]
struct Help {
    head: Head,
    help_text: String,
    is_saved: bool,
    errors: Errors,
}

impl Help {
    async fn read(gateway: &Gateway, person: &Auth, id: &str) -> Result<Self, Problem> {
        let head = Head::read(gateway, person, id, "settings").await?;
        head.require("organisations.update")?;
        let help_text = head.organisation.help_text.clone();
        Ok(Self { head, help_text, is_saved: false, errors: Errors::default() })
    }
}

/// `GET /organisations/{id}/settings/help`: shows the text for links that do not work. The platform has one, too.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 if the person may not change the organisation.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let is_saved = !parameters.text("saved").is_empty();
    Ok(page(StatusCode::OK, Help { is_saved, ..Help::read(&gateway, &person, &id).await? }))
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
    };
    let mut organisations = gateway.organisations(person.clone());
    let Err(refusal) = form.submit(organisations.update_organisation(request)).await else {
        return Ok(saved(&id, "help"));
    };
    let errors = refusal.explain(refusals::HELP)?;
    Ok(page(
        errors.status(),
        Help { help_text, errors, ..Help::read(&gateway, &person, &id).await? },
    ))
}

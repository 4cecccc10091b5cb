use api::organisation::v1::{
    Appearance, GetAppearanceRequest, Organisation, UpdateLogoRequest, UpdateOrganisationRequest,
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use gateway_web::{
    FormErrors, FormRejection, SignedIn,
    form::{Form, Upload},
    http::{clients::Gateway, problem::Problem},
    language::translate,
    page, request_context,
};
use kernel::{Colour, DisplayName, Permission, TimeZone};
use prost_types::FieldMask;
use service::Auth;

use super::saved;
use crate::{form_messages, tabs::Tabs};

/// The colour that the field shows if no organisation has one: `--accent` of the style sheet.
const USUAL_COLOUR: &str = "#3d46b4";
/// The largest file that the organisation service takes as a logo. A larger one may not fit into a call.
const LARGEST_LOGO: usize = 1_000_000;

#[derive(Template)]
#[template(path = "organisation/settings/branding.html")]
struct Branding {
    tabs: Tabs,
    /// The organisation's own branding.
    own: Appearance,
    /// The colour that applies. A field for colours cannot be empty, so it shows this one at first.
    present_colour: String,
    colour: String,
    time_zone: String,
    /// The name of the platform. Empty for an organisation, whose name is on another page.
    display_name: String,
    errors: FormErrors,
}

impl Branding {
    async fn read(gateway: &Gateway, person: &Auth, id: &str) -> Result<Self, Problem> {
        let tabs = Tabs::read(gateway, person, id, "settings").await?;
        tabs.require(Permission::OrganisationsUpdate)?;
        let own = tabs.organisation.appearance.clone().unwrap_or_default();
        let present = tabs.organisation.effective_appearance.clone().unwrap_or_default().colour;
        let colour = if present.is_empty() { USUAL_COLOUR.to_owned() } else { present };
        let time_zone = own.time_zone.clone();
        let mut display_name = String::new();
        if tabs.is_platform {
            let mut organisations = gateway.organisations(Auth::Anonymous);
            let platform = organisations.get_appearance(GetAppearanceRequest::default()).await?;
            display_name = platform.into_inner().platform_name;
        }
        Ok(Self {
            tabs,
            own,
            present_colour: colour.clone(),
            colour,
            time_zone,
            display_name,
            errors: FormErrors::default(),
        })
    }
}

/// `GET /organisations/{id}/settings/look`: shows the logo, the colour and the time zone. The platform also has its
/// name here.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 if the person may not change the organisation.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
) -> Result<Response, Problem> {
    Ok(page(StatusCode::OK, Branding::read(&gateway, &person, &id).await?))
}

/// `POST /organisations/{id}/settings/look`: saves the form, or removes the logo or the colour. It leads back to
/// the page (303).
///
/// Errors: 422 with the page and the reason. Then nothing is changed.
pub(super) async fn change(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    Upload { person, form, content, .. }: Upload,
) -> Result<Response, Problem> {
    let logo = content.filter(|file| file.len() <= LARGEST_LOGO);
    let Err(rejection) = apply(&gateway, &person, &id, &form, logo).await else {
        if id == kernel::Uuid::nil().to_string() {
            request_context::expire_platform().await;
        }
        return Ok(saved(&id, "look"));
    };
    let errors = rejection.explain(form_messages::BRANDING)?;
    let mut content = Branding { errors, ..Branding::read(&gateway, &person, &id).await? };
    // The fields behind a file that is far too large were not read.
    if !form.text("present_colour").is_empty() {
        form.text("colour").clone_into(&mut content.colour);
        form.text("time_zone").clone_into(&mut content.time_zone);
        form.text("display_name").clone_into(&mut content.display_name);
    }
    Ok(page(content.errors.status(), content))
}

async fn apply(
    gateway: &Gateway,
    person: &Auth,
    id: &str,
    form: &Form,
    logo: Option<Vec<u8>>,
) -> Result<(), FormRejection> {
    let mut appearance =
        Appearance { time_zone: form.text("time_zone").to_owned(), ..Default::default() };
    let mut paths = vec!["appearance.time_zone".to_owned()];
    // The logo has a call of its own. So the other fields are checked before it.
    let mut errors = FormErrors::default();
    if form.text("remove") == "colour" {
        paths.push("appearance.colour".to_owned());
    } else if form.text("colour") != form.text("present_colour") {
        paths.push("appearance.colour".to_owned());
        match Colour::parse(form.text("colour")) {
            Ok(colour) => appearance.colour = colour.to_string(),
            Err(_) => errors.add("colour", translate("look-colour-wrong")),
        }
    }
    if !appearance.time_zone.is_empty() && TimeZone::parse(&appearance.time_zone).is_err() {
        errors.add("time_zone", translate("time-zone-wrong"));
    }
    let name = form.texts("display_name").next();
    if let Some(name) = name {
        paths.push("display_name".to_owned());
        if DisplayName::parse(name).is_err() {
            errors.add("display_name", translate("look-name-wrong"));
        }
    }
    if logo.is_none() {
        errors.add("logo", translate("look-logo-wrong"));
    } else if !errors.is_empty() && logo.as_ref().is_some_and(|it| !it.is_empty()) {
        // A page cannot fill in a file.
        errors.add("logo", translate("look-logo-again"));
    }
    errors.require_none()?;

    let mut organisations = gateway.organisations(person.clone());
    let png = logo.unwrap_or_default();
    if form.text("remove") == "logo" || !png.is_empty() {
        organisations
            .update_logo(UpdateLogoRequest { id: id.to_owned(), png, request_id: String::new() })
            .await?;
    }
    let request = UpdateOrganisationRequest {
        organisation: Some(Organisation {
            id: id.to_owned(),
            display_name: name.unwrap_or_default().to_owned(),
            appearance: Some(appearance),
            ..Default::default()
        }),
        update_mask: Some(FieldMask { paths }),
        request_id: String::new(),
        ..Default::default()
    };
    Ok(organisations.update_organisation(request).await.map(drop)?)
}

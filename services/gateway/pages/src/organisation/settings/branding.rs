use std::time::Duration;

use api::{
    notification::v1::PreviewTemplateRequest,
    organisation::v1::{
        Appearance, GetAppearanceRequest, Organisation, PreviewLogoRequest, UpdateLogoRequest,
        UpdateOrganisationRequest,
    },
};
use askama::Template;
use axum::{
    extract::{Path, State},
    response::Response,
};
use base64::{Engine as _, prelude::BASE64_STANDARD};
use gateway_web::{
    FormErrors, FormRejection, SignedIn,
    form::{Form, Upload},
    http::{clients::Gateway, problem::Problem, security_headers::allow_inline_styles},
    language::{self, translate},
    page,
    request_context::{self, BrandingDraft},
    sign_in_form::SignInForm,
};
use kernel::{Colour, DisplayName, Permission, TimeZone};
use prost_types::FieldMask;
use service::{Auth, deadline};
use tonic::Code;

use super::saved;
use crate::{form_messages, tabs::Tabs};

/// The colour that the field shows if no organisation has one: `--accent` of the style sheet.
const USUAL_COLOUR: &str = "#3d46b4";
/// The largest file that the organisation service takes as a logo. A larger one may not fit into a call.
const LARGEST_LOGO: usize = 1_000_000;
/// Internal: time for the sample email, after which the page is shown without it.
const SAMPLE_EMAIL_TIMEOUT: Duration = Duration::from_secs(3);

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
    /// The chosen file, which is not saved yet. A page cannot fill a field for files, so it has a hidden copy.
    logo: Vec<u8>,
    /// True if the page shows a submitted form instead of the saved branding.
    is_unsaved: bool,
    /// True if the sign-in page asks for the address first.
    has_directories: bool,
    /// The HTML of a sample invitation. `None` if the person may not read templates, or there is no answer.
    email: Option<String>,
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
            logo: Vec::new(),
            is_unsaved: false,
            has_directories: gateway.sign_in_options("").await.has_directories,
            email: None,
            errors: FormErrors::default(),
        })
    }

    /// Keeps a chosen file as it would be stored, or says that it cannot be a logo.
    async fn keep_logo(&mut self, gateway: &Gateway, person: &Auth, file: Vec<u8>) {
        let request =
            PreviewLogoRequest { id: self.tabs.organisation.id.clone(), png: file.clone() };
        match gateway.organisations(person.clone()).preview_logo(request).await {
            Ok(answer) => self.logo = answer.into_inner().png,
            Err(status) if status.code() == Code::InvalidArgument => {
                self.errors.add("logo", translate("look-logo-wrong"));
            }
            // The person keeps their file if the service is unavailable. Saving checks it in any case.
            Err(_) => self.logo = file,
        }
    }

    async fn show(mut self, gateway: &Gateway, person: Auth) -> Response {
        if self.tabs.may(Permission::TemplatesRead) {
            let request = PreviewTemplateRequest {
                organisation_id: self.tabs.organisation.id.clone(),
                template: "invitation-new-user".to_owned(),
                language: language::tag().to_owned(),
                colour: self.draft_colour().map(|it| it.to_string()).unwrap_or_default(),
                logo: self.logo.clone(),
                ..Default::default()
            };
            let mut templates = gateway.templates(person);
            let answer =
                deadline::within(SAMPLE_EMAIL_TIMEOUT, templates.preview_template(request)).await;
            self.email = answer.and_then(Result::ok).map(|it| inert(&it.into_inner().html));
        }
        allow_inline_styles(page(self.errors.status(), self))
    }

    /// Returns the newly chosen colour, or the nearest that has enough contrast.
    fn draft_colour(&self) -> Option<Colour> {
        Colour::nearest_readable(&self.colour).ok().filter(|_| self.colour != self.present_colour)
    }

    /// Returns the colour that is offered instead of a refused one.
    fn offered_colour(&self) -> Option<String> {
        self.errors.of("colour").and(self.draft_colour()).map(|it| it.to_string())
    }

    fn logo_base64(&self) -> String {
        BASE64_STANDARD.encode(&self.logo)
    }

    /// Returns the HTML of the sign-in page, with the branding of the form.
    fn sign_in_page(&self) -> String {
        let logo_url = format!("data:image/png;base64,{}", self.logo_base64());
        let draft = BrandingDraft {
            colour: self.draft_colour(),
            logo_url: (!self.logo.is_empty()).then_some(logo_url),
            platform_name: self.tabs.is_platform.then(|| self.display_name.clone()),
        };
        let form = SignInForm { has_directories: self.has_directories, ..Default::default() };
        inert(&kernel::isolate_in_html(request_context::preview(draft, || form.to_string())))
    }
}

/// Disables the links and fields of a previewed document.
fn inert(html: &str) -> String {
    html.replacen("<body", "<body inert", 1)
}

/// `GET /organisations/{id}/settings/look`: shows the logo, the colour and the time zone, with previews. The platform
/// also has its name here.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 if the person may not change the organisation.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
) -> Result<Response, Problem> {
    let content = Branding::read(&gateway, &person, &id).await?;
    Ok(content.show(&gateway, person).await)
}

/// `POST /organisations/{id}/settings/look`: saves the form, or removes the logo or the colour. It leads back to
/// the page (303). With `preview`, it only shows the form again.
///
/// Errors: 422 with the page and the reason. Then nothing is changed.
pub(super) async fn change(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    Upload { person, form, content, .. }: Upload,
) -> Result<Response, Problem> {
    let logo = match form.text("remove") {
        "logo" => Some(Vec::new()),
        _ => content.filter(|file| file.len() <= LARGEST_LOGO),
    };
    let Err(rejection) = apply(&gateway, &person, &id, &form, logo.clone()).await else {
        if id == kernel::Uuid::nil().to_string() {
            request_context::expire_platform().await;
        }
        return Ok(saved(&id, "look"));
    };
    let errors = rejection.explain(form_messages::BRANDING)?;
    let logo = logo.filter(|file| !file.is_empty() && errors.of("logo").is_none());
    let mut content =
        Branding { is_unsaved: true, errors, ..Branding::read(&gateway, &person, &id).await? };
    if let Some(file) = logo {
        content.keep_logo(&gateway, &person, file).await;
    }
    // The fields behind a file that is far too large were not read.
    if !form.text("present_colour").is_empty() {
        chosen_colour(&form).clone_into(&mut content.colour);
        form.text("time_zone").clone_into(&mut content.time_zone);
        form.text("display_name").clone_into(&mut content.display_name);
    }
    Ok(content.show(&gateway, person).await)
}

/// Returns the offered colour if its button was pressed, or else that of the field.
fn chosen_colour(form: &Form) -> &str {
    form.texts("offered_colour").next().unwrap_or(form.text("colour"))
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
    } else if chosen_colour(form) != form.text("present_colour") {
        paths.push("appearance.colour".to_owned());
        match Colour::parse(chosen_colour(form)) {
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
    }
    errors.require_none()?;
    if !form.text("preview").is_empty() {
        return Err(FormRejection::Kept);
    }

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

use api::{
    Reason,
    identity::v1::{
        ActivateSocialProviderRequest, BeginSocialProviderTrialRequest, CheckSocialProviderRequest,
        CreateSocialProviderRequest, DeleteSocialProviderRequest, DirectoryFinding,
        GetSocialProviderRequest, SocialProvider, UpdateSocialProviderRequest,
    },
};
use askama::Template;
use axum::{
    extract::{Path, State},
    response::{IntoResponse, Redirect, Response},
};
use gateway_web::{
    Form, FormErrors, FormRejection, SignedIn, Submitted,
    http::{
        clients::Gateway, input::Query, problem::Problem, security_headers::allow_redirects,
        visitor::Visitor,
    },
    page,
};
use prost_types::FieldMask;
use service::Auth;

use super::{social_providers::PRESETS, tabs};
use crate::{directory, form_messages, second_factor::ReturnTo, tabs::Tabs};

const LIST: &str = "/platform/social-providers";
/// The identifier in the path of the form for a new provider.
const NEW: &str = "new";

/// The fields that the form always saves. An empty secret keeps the stored one.
const FIELDS: [&str; 6] =
    ["display_name", "client_id", "client_secret_expires_on", "authorities", "scope", "form_post"];

#[derive(Template)]
#[template(path = "platform/social_provider.html")]
struct OneProvider {
    tabs: Tabs,
    path: String,
    /// The stored provider. `None` for a new one.
    stored: Option<SocialProvider>,
    /// The values in the form.
    shown: SocialProvider,
    findings: Vec<DirectoryFinding>,
    /// Sent with the form, so that a second click gets the answer of the first.
    request_id: String,
    errors: FormErrors,
}

impl OneProvider {
    async fn read(
        gateway: &Gateway,
        person: &Auth,
        id: &str,
        typed: Option<SocialProvider>,
    ) -> Result<Self, Problem> {
        let tabs = tabs(gateway, person, "social-providers").await?;
        tabs.require_platform_owner()?;
        let mut stored = None;
        if id != NEW {
            let request = GetSocialProviderRequest { id: id.to_owned() };
            let found =
                gateway.social_providers(person.clone()).get_social_provider(request).await?;
            stored = found.into_inner().social_provider;
        }
        Ok(Self {
            tabs,
            path: format!("{LIST}/{id}"),
            shown: typed.or_else(|| stored.clone()).unwrap_or_default(),
            stored,
            findings: Vec::new(),
            request_id: gateway.clock.new_id().to_string(),
            errors: FormErrors::default(),
        })
    }

    /// Returns the value of the preset. Empty for any other provider.
    fn preset(&self) -> &'static str {
        let found = PRESETS.into_iter().find(|(it, ..)| *it == self.shown.preset());
        found.map_or("", |(_, value, _)| value)
    }

    fn is_draft(&self) -> bool {
        self.stored.as_ref().is_some_and(|it| it.is_draft)
    }

    /// Answers with the page. Its button for a trial sign-in leads to the provider.
    fn into_page(self) -> Response {
        let has_trial = self.stored.is_some();
        let response = page(self.errors.status(), self);
        if has_trial { allow_redirects(response) } else { response }
    }
}

/// `GET /platform/social-providers/{id}?preset=`: shows the form of a social provider, or with `new` an empty one.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 for everybody but the platform owner.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
    mut query: Query,
) -> Result<Response, Problem> {
    let defaults = (id == NEW).then(|| of_preset(&query.text("preset")));
    Ok(OneProvider::read(&gateway, &person, &id, defaults).await?.into_page())
}

/// `POST /platform/social-providers/{id}`: saves, activates or deletes a social provider (303), tests it, or begins a
/// trial sign-in (303). A new one is a draft.
///
/// Errors: 422 with the form, the typed text without the secret, and all errors.
pub(super) async fn change(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    visitor: Visitor,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let mut providers = gateway.social_providers(person.clone());
    let action = form.text("action");
    let change = async {
        let next = match action {
            "check" => return Ok(check(&gateway, &person, &id).await?),
            "trial" => return Ok(begin_trial(&gateway, &person, &id, &visitor).await?),
            "activate" => {
                let request = ActivateSocialProviderRequest { id: id.clone() };
                providers.activate_social_provider(request).await?;
                format!("{LIST}/{id}?saved=1")
            }
            "delete" => {
                let request = DeleteSocialProviderRequest { id: id.clone() };
                providers.delete_social_provider(request).await?;
                format!("{LIST}?saved=social-provider-deleted")
            }
            _ => {
                let id = save(&gateway, &person, &id, &form).await?;
                format!("{LIST}/{id}?saved=1")
            }
        };
        Ok::<_, FormRejection>(Redirect::to(&next).into_response())
    };
    let errors = match form.submit(change).await {
        Ok(response) => return Ok(response),
        Err(rejection) => rejection.explain(form_messages::SOCIAL_PROVIDER)?,
    };
    let typed = action.is_empty().then(|| read(&form));
    let content = OneProvider::read(&gateway, &person, &id, typed).await?;
    Ok(OneProvider { errors, ..content }.into_page())
}

/// Leads to the provider. If that is unavailable, the findings say why.
async fn begin_trial(
    gateway: &Gateway,
    person: &Auth,
    id: &str,
    visitor: &Visitor,
) -> Result<Response, Problem> {
    let request = BeginSocialProviderTrialRequest {
        id: id.to_owned(),
        browser_token: visitor.directory_token.clone(),
        return_state: directory::write(&ReturnTo::page(&format!("{LIST}/{id}"))),
    };
    let begun = gateway.social_providers(person.clone()).begin_social_provider_trial(request).await;
    match begun.map(tonic::Response::into_inner).map_err(Problem::from) {
        Ok(begun) => Ok(directory::redirect(gateway, &begun.url, &begun.browser_token)),
        Err(it) if it.reason() == Reason::DirectoryUnavailable => check(gateway, person, id).await,
        Err(problem) => Err(problem),
    }
}

async fn check(gateway: &Gateway, person: &Auth, id: &str) -> Result<Response, Problem> {
    let request = CheckSocialProviderRequest { id: id.to_owned() };
    let checked = gateway.social_providers(person.clone()).check_social_provider(request).await?;
    let content = OneProvider::read(gateway, person, id, None).await?;
    Ok(OneProvider { findings: checked.into_inner().findings, ..content }.into_page())
}

/// Creates or changes a provider, and returns its identifier.
async fn save(
    gateway: &Gateway,
    person: &Auth,
    id: &str,
    form: &Form,
) -> Result<String, FormRejection> {
    let social_provider = Some(SocialProvider { id: id.to_owned(), ..read(form) });
    let mut providers = gateway.social_providers(person.clone());
    let saved = if id == NEW {
        let request = CreateSocialProviderRequest {
            social_provider,
            as_draft: true,
            request_id: form.text("request_id").to_owned(),
            ..Default::default()
        };
        providers.create_social_provider(request).await?.into_inner().social_provider
    } else {
        let secret = Some("client_secret").filter(|name| !form.text(name).is_empty());
        let paths = FIELDS.into_iter().chain(secret).map(str::to_owned).collect();
        let update_mask = Some(FieldMask { paths });
        let request =
            UpdateSocialProviderRequest { social_provider, update_mask, validate_only: false };
        providers.update_social_provider(request).await?.into_inner().social_provider
    };
    Ok(saved.unwrap_or_default().id)
}

fn of_preset(value: &str) -> SocialProvider {
    let (preset, _, name) = PRESETS.into_iter().find(|(_, it, _)| *it == value).unwrap_or_default();
    SocialProvider { preset: preset.into(), display_name: name.to_owned(), ..Default::default() }
}

fn read(form: &Form) -> SocialProvider {
    let text = |name: &str| form.text(name).trim().to_owned();
    SocialProvider {
        etag: text("etag"),
        display_name: text("display_name"),
        issuer: text("issuer"),
        client_id: text("client_id"),
        client_secret: text("client_secret"),
        client_secret_expires_on: text("client_secret_expires_on"),
        scope: text("scope"),
        form_post: !text("form_post").is_empty(),
        authorities: text("authorities").replace("\r\n", "\n"),
        ..of_preset(form.text("preset"))
    }
}

pub(super) mod checklist;
pub(super) mod metadata;

use api::{
    Reason,
    identity::v1::{
        ActivateDirectoryRequest, CheckDirectoryRequest, CreateDirectoryDraftRequest,
        DeleteDirectoryRequest, Directory, DirectoryFinding, DirectoryProtocol,
        UpdateDirectoryRequest, VerifyDirectoryDomainRequest,
        begin_directory_sign_in_request::Person,
    },
    organisation::v1::GetOrganisationRequest,
};
use askama::Template;
use axum::{
    extract::{Path, State},
    response::{IntoResponse, Redirect, Response},
};
use futures::future::join_all;
use gateway_web::{
    Form, FormErrors, FormRejection, SignedIn, Submitted,
    http::{
        clients::Gateway, problem::Problem, security_headers::allow_redirects, visitor::Visitor,
    },
    page, translate,
};
use prost_types::FieldMask;
use service::Auth;

use self::checklist::Checklist;
use super::{
    conflicts::Conflicts,
    organisation_field::{Matches, ancestors, find_organisation},
    provisioning::Place,
    tabs,
};
use crate::{
    directory::lead, directory_notices::DirectoryNotices, form_messages, second_factor::ReturnTo,
    tabs::Tabs,
};

/// The identifier in the path of the form for a new directory with OpenID Connect.
const NEW: &str = "new";
/// The identifier in the path of the form for a new directory with SAML.
const NEW_SAML: &str = "new-saml";

/// The fields that the form always saves. An empty secret keeps the stored one.
// Serves 0.6: the form also sends `stored_expiry` and `stored_request`, without which that gateway would not clear the
// expiry, `scope` or `form_post`.
const FIELDS: [&str; 6] =
    ["display_name", "client_secret_expires_on", "domains", "scope", "form_post", "trusts_mfa"];
/// The fields that only the form of the platform's owners has.
const STAFF_FIELDS: [&str; 6] = [
    "ldap_url",
    "ldap_bind_name",
    "ldap_base",
    "ldap_filter",
    "authorities",
    "search_organisation_ids",
];

#[derive(Template)]
#[template(path = "platform/directory.html")]
struct OneDirectory {
    tabs: Tabs,
    /// The stored directory. `None` for a new one.
    stored: Option<Directory>,
    is_saml: bool,
    /// The values in the form.
    shown: Directory,
    /// The identifier and the name of each organisation that may search.
    organisations: Vec<(String, String)>,
    /// The typed name of a further organisation.
    organisation: String,
    /// The organisations to pick from, if that name was not exactly one's.
    matches: Matches,
    findings: Vec<DirectoryFinding>,
    notices: DirectoryNotices,
    conflicts: Conflicts,
    /// The steps of a root's own directory.
    checklist: Option<Checklist>,
    /// Sent with the form, so that a second click creates no second directory.
    request_id: String,
    errors: FormErrors,
}

impl OneDirectory {
    async fn read(
        gateway: &Gateway,
        person: &Auth,
        id: &str,
        typed: Option<Directory>,
    ) -> Result<Self, Problem> {
        let (tabs, stored) = if matches!(id, NEW | NEW_SAML) {
            let tabs = tabs(gateway, person, "directories").await?;
            tabs.require_platform_owner()?;
            (tabs, None)
        } else {
            let Place { tabs, directory } = Place::find(gateway, person, id).await?;
            (tabs, Some(directory))
        };
        let shown = typed.or_else(|| stored.clone()).unwrap_or_default();
        let named = async |id: &String| {
            let found = gateway
                .organisations(person.clone())
                .get_organisation(GetOrganisationRequest { id: id.clone() })
                .await;
            let name = found
                .ok()
                .and_then(|it| it.into_inner().organisation)
                .map_or_else(|| id.clone(), |it| it.display_name);
            (id.clone(), name)
        };
        let organisations =
            join_all(shown.search_organisation_ids.iter().take(100).map(named)).await;
        let mut notices = DirectoryNotices::default();
        let mut conflicts = Conflicts::default();
        if stored.as_ref().is_some_and(|it| !it.is_draft) {
            notices = DirectoryNotices::read(gateway, person, id).await;
            conflicts = Conflicts::first(gateway, person, id, tabs.is_platform_owner).await?;
        }
        let mut checklist = None;
        if let Some(own) = stored.clone().filter(|directory| !directory.root_id.is_empty()) {
            checklist =
                Some(Checklist::read(gateway, person, &tabs, own, !conflicts.is_empty()).await?);
        }
        notices.warn_of_secrets(stored.clone());
        Ok(Self {
            tabs,
            is_saml: stored.as_ref().map_or(id == NEW_SAML, Directory::is_saml),
            stored,
            shown,
            organisations,
            organisation: String::new(),
            matches: Matches::default(),
            findings: Vec::new(),
            notices,
            conflicts,
            checklist,
            request_id: gateway.clock.new_id().to_string(),
            errors: FormErrors::default(),
        })
    }

    fn path(&self) -> String {
        let new = if self.is_saml { NEW_SAML } else { NEW };
        format!("/platform/directories/{}", self.stored.as_ref().map_or(new, |stored| &stored.id))
    }

    fn mfa_hint(&self) -> String {
        translate(if self.is_saml { "saml-mfa" } else { "directory-mfa.hint" })
    }

    fn is_draft(&self) -> bool {
        self.stored.as_ref().is_some_and(|it| it.is_draft)
    }

    /// Returns true for a root's draft that does not know its provider yet.
    fn lacks_provider(&self) -> bool {
        self.stored.as_ref().is_some_and(|stored| stored.issuer.is_empty())
    }

    /// Answers with the page. Its button for a trial sign-in leads to the identity provider.
    fn into_page(self) -> Response {
        let has_trial = self.is_draft() || !self.findings.is_empty();
        let response = page(self.errors.status(), self);
        if has_trial { allow_redirects(response) } else { response }
    }
}

/// `GET /platform/directories/{id}`: shows the form of a directory, or with `new` or `new-saml` an empty one.
///
/// Errors: 303 to the sign-in page without a session; 403 for everybody but the directory's managers.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
) -> Result<Response, Problem> {
    Ok(OneDirectory::read(&gateway, &person, &id, None).await?.into_page())
}

/// `POST /platform/directories/{id}`: saves, activates, switches or deletes a directory, or verifies a domain (303),
/// tests it, or begins a trial sign-in (303). A new directory is a draft.
///
/// Errors: 422 with the form, the typed text without the secrets, and all errors.
pub(super) async fn change(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    visitor: Visitor,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let mut directories = gateway.directories(person.clone());
    let action = form.text("action");
    let change = async {
        let next = match action {
            "check" => return Ok(check(&gateway, &person, &id).await?),
            "trial" => {
                let trial = Person::TrialDirectoryId(id.clone());
                let back = ReturnTo::page(&format!("/platform/directories/{id}"));
                return match lead(&gateway, person.clone(), &visitor, trial, &back).await {
                    Err(it) if it.reason() == Reason::DirectoryUnavailable => {
                        Ok(check(&gateway, &person, &id).await?)
                    }
                    led => Ok(led?),
                };
            }
            "verify" | "confirm" => {
                let domain = form.text("domain").to_owned();
                let request = VerifyDirectoryDomainRequest {
                    id: id.clone(),
                    domain,
                    confirm: action == "confirm",
                };
                directories.verify_directory_domain(request).await?;
                format!("/platform/directories/{id}")
            }
            "activate" => {
                let replaced_directory_id = form.text("replaced").to_owned();
                directories
                    .activate_directory(ActivateDirectoryRequest {
                        id: id.clone(),
                        replaced_directory_id,
                    })
                    .await?;
                format!("/platform/directories/{id}?saved=1")
            }
            "off" | "on" => {
                let request = UpdateDirectoryRequest {
                    directory: Some(Directory {
                        id: id.clone(),
                        is_off: action == "off",
                        ..Default::default()
                    }),
                    update_mask: Some(FieldMask { paths: vec!["is_off".to_owned()] }),
                    ..Default::default()
                };
                directories.update_directory(request).await?;
                format!("/platform/directories/{id}?saved=1")
            }
            "delete" => {
                directories.delete_directory(DeleteDirectoryRequest { id: id.clone() }).await?;
                match kernel::parse_id(form.text("root")) {
                    Ok(root) => {
                        format!("/organisations/{root}/settings/sso?saved=directory-deleted&all=1")
                    }
                    Err(_) => "/platform/directories?saved=directory-deleted".to_owned(),
                }
            }
            _ => format!(
                "/platform/directories/{}?saved=1",
                save(&gateway, &person, &id, &form).await?
            ),
        };
        Ok::<_, FormRejection>(Redirect::to(&next).into_response())
    };
    let mut organisation = form.text("organisation").trim().to_owned();
    let mut matches = Matches::default();
    let errors = match form.submit(change).await {
        Ok(response) => return Ok(response),
        // The page itself checks only the name of the organisation.
        Err(FormRejection::Invalid(mut errors)) => {
            matches = Matches::search(&gateway, &person, &organisation).await?;
            if !matches.organisations.is_empty() {
                organisation.clear();
                errors = FormErrors::default();
                errors.add("matches", translate("directory-organisation.pick"));
            }
            errors
        }
        Err(rejection) => rejection.explain(form_messages::DIRECTORY)?,
    };
    let mut content =
        OneDirectory::read(&gateway, &person, &id, action.is_empty().then(|| read(&form))).await?;
    // These have a form of their own.
    if let Some(stored) = &content.stored {
        content.shown.saml_metadata_url.clone_from(&stored.saml_metadata_url);
        content.shown.saml_subject_attribute.clone_from(&stored.saml_subject_attribute);
    }
    Ok(OneDirectory { organisation, matches, errors, ..content }.into_page())
}

/// Tests a directory, and shows the findings with the button for a trial sign-in.
async fn check(gateway: &Gateway, person: &Auth, id: &str) -> Result<Response, Problem> {
    let request = CheckDirectoryRequest { id: id.to_owned() };
    let checked = gateway.directories(person.clone()).check_directory(request).await?;
    let findings = checked.into_inner().findings;
    let content = OneDirectory { findings, ..OneDirectory::read(gateway, person, id, None).await? };
    Ok(content.into_page())
}

/// Creates or changes a directory, and returns its identifier.
async fn save(
    gateway: &Gateway,
    person: &Auth,
    id: &str,
    form: &Form,
) -> Result<String, FormRejection> {
    let mut errors = FormErrors::default();
    let added = find_organisation(gateway, person, form.text("organisation").trim(), &mut errors)
        .await?
        .ok_or(errors)?;
    let mut typed = Directory { id: id.to_owned(), ..read(form) };
    typed.search_organisation_ids.extend(Some(added).filter(|it| !it.is_empty()));
    let mut directories = gateway.directories(person.clone());
    let saved = if id == NEW || id == NEW_SAML {
        if id == NEW_SAML {
            typed.set_protocol(DirectoryProtocol::Saml);
        }
        let request = CreateDirectoryDraftRequest {
            directory: Some(typed),
            request_id: form.text("request_id").to_owned(),
        };
        directories.create_directory_draft(request).await?.into_inner().directory
    } else {
        let secrets = ["client_secret", "ldap_password"]
            .into_iter()
            .filter(|name| !form.text(name).is_empty());
        // A root's draft can change its domains before it knows its provider.
        let has_provider = form.text("lacks_provider").is_empty() || !typed.issuer.is_empty();
        let client = has_provider.then_some("client_id");
        // Only the form of a draft has this field.
        let issuer = form.texts("issuer").next().filter(|_| has_provider).map(|_| "issuer");
        let of_staff = STAFF_FIELDS.into_iter().filter(|_| form.text("is_customer").is_empty());
        let equal_ids = typed.requires_equal_ids.map(|_| "requires_equal_ids");
        let paths = FIELDS
            .into_iter()
            .chain(of_staff)
            .chain(client)
            .chain(secrets)
            .chain(issuer)
            .chain(equal_ids);
        let paths = paths.map(str::to_owned).collect();
        let request = UpdateDirectoryRequest {
            directory: Some(typed),
            update_mask: Some(FieldMask { paths }),
            ..Default::default()
        };
        directories.update_directory(request).await?.into_inner().directory
    };
    Ok(saved.unwrap_or_default().id)
}

fn read(form: &Form) -> Directory {
    let text = |name: &str| form.text(name).trim().to_owned();
    // Until somebody changes this box, the service chooses the value by the issuer.
    let requires_equal_ids = Some(!text("requires_equal_ids").is_empty())
        .filter(|is_ticked| *is_ticked == text("stored_equal_ids").is_empty());
    Directory {
        etag: text("etag"),
        display_name: text("display_name"),
        issuer: text("issuer"),
        client_id: text("client_id"),
        client_secret: text("client_secret"),
        client_secret_expires_on: text("client_secret_expires_on"),
        domains: typed_domains(form),
        trusts_mfa: !text("trusts_mfa").is_empty(),
        requires_equal_ids,
        ldap_url: text("ldap_url"),
        ldap_bind_name: text("ldap_bind_name"),
        ldap_password: form.text("ldap_password").to_owned(),
        ldap_base: text("ldap_base"),
        ldap_filter: text("ldap_filter"),
        scope: text("scope"),
        form_post: !text("form_post").is_empty(),
        authorities: text("authorities").replace("\r\n", "\n"),
        search_organisation_ids: form.texts("organisations").map(str::to_owned).collect(),
        ..Default::default()
    }
}

pub(crate) fn typed_domains(form: &Form) -> Vec<String> {
    let words = form.text("domains").split(|c: char| c.is_whitespace() || c == ',');
    words
        .filter(|word| !word.is_empty())
        .map(|word| word.trim_start_matches('@').to_owned())
        .collect()
}

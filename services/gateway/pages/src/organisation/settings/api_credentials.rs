use api::{
    identity::v1::{
        ApiCredential, CreateApiCredentialRequest, DeleteApiCredentialRequest,
        ListApiCredentialsRequest, ListApiCredentialsResponse, RotateApiCredentialSecretRequest,
    },
    organisation::v1::{ListApplicationsRequest, ListRolesRequest},
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use futures::future::try_join_all;
use gateway_web::{
    FormErrors, FormRejection, SignedIn, Submitted,
    http::{clients::Gateway, problem::Problem},
    page,
};
use kernel::isolate;
use service::Auth;
use tonic::Status;

use super::saved;
use crate::{
    form_messages, overlap,
    rights::{list_roles, offered_name},
    tabs::Tabs,
};

#[derive(Template)]
#[template(path = "organisation/settings/api_credentials.html")]
struct CredentialsPage {
    tabs: Tabs,
    listed: ListApiCredentialsResponse,
    choices: Vec<RoleChoice>,
    typed_label: String,
    chosen_role: String,
    /// Sent with the form, so that a second click creates no second credential.
    request_id: String,
    errors: FormErrors,
}

/// A role that a new credential can get.
struct RoleChoice {
    /// The ID of the application, a space, and the key of the role.
    value: String,
    words: String,
}

/// A new secret, which is shown only this once, with the command that gets a token.
#[derive(Template)]
#[template(path = "organisation/settings/api_credential_secret.html")]
struct SecretPage {
    credential: ApiCredential,
    /// Empty if the form was sent twice: the first answer had it.
    secret: String,
    command: String,
}

impl CredentialsPage {
    async fn read(gateway: &Gateway, person: &Auth, id: &str) -> Result<Self, Problem> {
        // No root has more.
        let request = ListApiCredentialsRequest {
            organisation_id: id.to_owned(),
            page_size: 100,
            page_token: String::new(),
        };
        let mut credentials = gateway.api_credentials(person.clone());
        let (tabs, listed) = tokio::try_join!(
            Tabs::read(gateway, person, id, "settings"),
            credentials.list_api_credentials(request)
        )?;
        let listed = listed.into_inner();
        let choices =
            if listed.may_create { role_choices(gateway, person, id).await? } else { Vec::new() };
        Ok(Self {
            tabs,
            listed,
            choices,
            typed_label: String::new(),
            chosen_role: String::new(),
            request_id: gateway.clock.new_id().to_string(),
            errors: FormErrors::default(),
        })
    }

    fn may_rotate(&self, credential: &ApiCredential) -> bool {
        self.listed.rotatable_ids.contains(&credential.id)
    }

    /// Returns the message that stands in place of the form for a new credential, if any.
    fn obstacle(&self) -> Option<&'static str> {
        let limit = usize::try_from(self.listed.limit).unwrap_or_default();
        if limit == 0 {
            Some("api-credentials.off")
        } else if !self.listed.may_delete {
            Some("api-credentials.only-owners")
        } else if self.listed.api_credentials.len() >= limit {
            Some("api-credentials.full")
        } else if self.choices.is_empty() {
            Some("api-credentials.no-roles")
        } else {
            None
        }
    }
}

impl SecretPage {
    /// Without an application, the command is for the only one to which the credential has access.
    fn new(
        gateway: &Gateway,
        credential: Option<ApiCredential>,
        secret: String,
        application: Option<&str>,
    ) -> Self {
        let credential = credential.unwrap_or_default();
        let mut lines = vec![
            format!("curl {}/oauth2/token", gateway.public_url),
            format!("--user {}:{secret}", credential.name),
            "--data grant_type=client_credentials".to_owned(),
        ];
        lines.extend(application.map(|id| format!("--data audience={id}")));
        Self { credential, secret, command: lines.join(" \\\n  ") }
    }
}

/// `GET /organisations/{id}/settings/api-credentials`: lists a root's API credentials, with the form for a new one.
///
/// Errors: 303 to the sign-in page without a session; 403 without `members.read`.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
) -> Result<Response, Problem> {
    Ok(page(StatusCode::OK, CredentialsPage::read(&gateway, &person, &id).await?))
}

/// `POST /organisations/{id}/settings/api-credentials`: does what the pressed button says. A new secret is shown at
/// once, and a deletion leads back to the page (303).
///
/// Errors: 422 with the page, the typed text and the reason.
pub(super) async fn change(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let mut credentials = gateway.api_credentials(person.clone());
    let change = async {
        let organisation_id = id.clone();
        let credential_id = form.text("credential").to_owned();
        let response = match form.text("action") {
            "delete" => {
                let request = DeleteApiCredentialRequest { organisation_id, credential_id };
                credentials.delete_api_credential(request).await?;
                saved(&id, "api-credentials")
            }
            "rotate" => {
                let overlap = overlap::chosen(form.text("overlap"));
                let request =
                    RotateApiCredentialSecretRequest { organisation_id, credential_id, overlap };
                let answer = credentials.rotate_api_credential_secret(request).await?.into_inner();
                let content = SecretPage::new(&gateway, answer.api_credential, answer.secret, None);
                page(StatusCode::OK, content)
            }
            _ => {
                let (application, role) = form.text("role").split_once(' ').unwrap_or_default();
                let request = CreateApiCredentialRequest {
                    organisation_id,
                    label: form.text("label").to_owned(),
                    application_id: application.to_owned(),
                    roles: vec![role.to_owned()],
                    request_id: form.text("request_id").to_owned(),
                };
                let answer = credentials.create_api_credential(request).await?.into_inner();
                let content = SecretPage::new(
                    &gateway,
                    answer.api_credential,
                    answer.secret,
                    Some(application),
                );
                page(StatusCode::CREATED, content)
            }
        };
        Ok::<_, FormRejection>(response)
    };
    let errors = match form.submit(change).await {
        Ok(response) => return Ok(response),
        Err(rejection) => rejection.explain(form_messages::API_CREDENTIAL)?,
    };
    let content = CredentialsPage::read(&gateway, &person, &id).await?;
    let typed_label = form.text("label").to_owned();
    let chosen_role = form.text("role").to_owned();
    Ok(page(errors.status(), CredentialsPage { typed_label, chosen_role, errors, ..content }))
}

/// Returns the roles that the person can grant in the first hundred applications of a root.
async fn role_choices(
    gateway: &Gateway,
    person: &Auth,
    root: &str,
) -> Result<Vec<RoleChoice>, Status> {
    let request = ListApplicationsRequest {
        organisation_id: root.to_owned(),
        page_size: 100,
        ..Default::default()
    };
    let listed = gateway.applications(person.clone()).list_applications(request).await?;
    let applications = listed.into_inner().applications;
    let mut calls = Vec::new();
    for application in &applications {
        let request = ListRolesRequest {
            organisation_id: root.to_owned(),
            application_id: application.id.clone(),
            grantable: true,
            ..Default::default()
        };
        calls.push(list_roles(gateway, person, request));
    }
    let roles = try_join_all(calls).await?;
    let mut choices = Vec::new();
    for (application, roles) in applications.iter().zip(roles) {
        choices.extend(roles.iter().map(|role| RoleChoice {
            value: format!("{} {}", application.id, role.key),
            words: format!("{}: {}", isolate(&application.display_name), offered_name(role)),
        }));
    }
    Ok(choices)
}

use api::{
    identity::v1::{
        DeleteServiceAccountRequest, GetServiceAccountRequest, RotateServiceAccountSecretRequest,
        ServiceAccount, UpdateServiceAccountRequest,
    },
    organisation::v1::GetOrganisationRequest,
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use service::Auth;

use super::{programs::scope_in_words, service_accounts::NewSecret, tabs};
use crate::{
    http::{clients::Gateway, problem::Problem, timestamp::moment},
    pages::{form_messages, overlap, tabs::Tabs},
    web::{FormErrors, FormRejection, SignedIn, Submitted, language, page},
};

#[derive(Template)]
#[template(path = "platform/service_account.html")]
struct OneAccount {
    tabs: Tabs,
    account: ServiceAccount,
    /// The name of the organisation that the account is bound to; may be empty.
    organisation: String,
    errors: FormErrors,
}

impl OneAccount {
    async fn read(
        gateway: &Gateway,
        person: &Auth,
        id: &str,
        errors: FormErrors,
    ) -> Result<Self, Problem> {
        let mut accounts = gateway.service_accounts(person.clone());
        let (tabs, found) = tokio::try_join!(tabs(gateway, person, "service-accounts"), async {
            let request = GetServiceAccountRequest { id: id.to_owned() };
            Ok(accounts.get_service_account(request).await?.into_inner())
        })?;
        let account = found.service_account.ok_or_else(Problem::internal)?;
        let organisation = if account.organisation_id.is_empty() {
            String::new()
        } else {
            let request = GetOrganisationRequest { id: account.organisation_id.clone() };
            let found = gateway.organisations(person.clone()).get_organisation(request).await?;
            found.into_inner().organisation.unwrap_or_default().display_name
        };
        Ok(Self { tabs, account, organisation, errors })
    }

    /// Returns the time until which the earlier secret is valid. Empty if it is not.
    fn earlier_until(&self) -> String {
        let until = moment(self.account.earlier_secret_expires_at);
        until.map(|at| language::date_and_time(&at)).unwrap_or_default()
    }

    fn since(&self) -> String {
        moment(self.account.created_at).map(|at| language::date(&at)).unwrap_or_default()
    }
}

/// `GET /platform/service-accounts/{id}`: shows the account of a client.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 for everybody but the platform owner.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
) -> Result<Response, Problem> {
    let content = OneAccount::read(&gateway, &person, &id, FormErrors::default()).await?;
    Ok(page(StatusCode::OK, content))
}

/// `POST /platform/service-accounts/{id}`: does what the pressed button says. A new secret is shown at once.
/// All else leads back to the page, or to the list if the account was deleted (303).
///
/// Errors: 422 with the page and the reason.
pub(super) async fn change(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let mut accounts = gateway.service_accounts(person.clone());
    let change = async {
        let id = id.clone();
        let mut next = format!("/platform/service-accounts/{id}");
        match form.text("action") {
            "rotate" => {
                let overlap = overlap::chosen(form.text("overlap"));
                let request = RotateServiceAccountSecretRequest { id, overlap };
                let answer = accounts.rotate_service_account_secret(request).await?.into_inner();
                let account = answer.service_account.unwrap_or_default();
                return Ok(page(StatusCode::OK, NewSecret { account, secret: answer.secret }));
            }
            "delete" => {
                accounts.delete_service_account(DeleteServiceAccountRequest { id }).await?;
                next = "/platform/service-accounts".to_owned();
            }
            action @ ("enable" | "disable") => {
                let request = UpdateServiceAccountRequest {
                    id,
                    disabled: action == "disable",
                    update_mask: Some(prost_types::FieldMask {
                        paths: vec!["disabled".to_owned()],
                    }),
                };
                accounts.update_service_account(request).await?;
            }
            // No button sends anything else.
            _ => {}
        }
        Ok::<_, FormRejection>(Redirect::to(&format!("{next}?saved=1")).into_response())
    };
    let errors = match form.submit(change).await {
        Ok(response) => return Ok(response),
        Err(rejection) => rejection.explain(form_messages::SERVICE_ACCOUNT)?,
    };
    Ok(page(errors.status(), OneAccount::read(&gateway, &person, &id, errors).await?))
}

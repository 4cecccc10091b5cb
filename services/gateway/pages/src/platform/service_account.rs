use api::{
    identity::v1::{
        DeleteServiceAccountRequest, GetServiceAccountRequest, RotateServiceAccountSecretRequest,
        ServiceAccount, SetServiceAccountScopesRequest, SetServiceAccountWorkloadRequest,
        UpdateServiceAccountRequest,
    },
    organisation::v1::{
        CreateMembershipRequest, GetOrganisationRequest, ListSubjectMembershipsRequest, Membership,
    },
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    FormErrors, FormRejection, SignedIn, Submitted,
    http::{clients::Gateway, problem::Problem, timestamp::moment},
    language, page, translate,
};
use kernel::SCOPES;
use service::Auth;

use super::{
    organisation_field::{Picker, ancestors},
    programs::scope_in_words,
    service_accounts::NewSecret,
    tabs,
};
use crate::{form_messages, overlap, tabs::Tabs};

#[derive(Template)]
#[template(path = "platform/service_account.html")]
struct OneAccount {
    tabs: Tabs,
    account: ServiceAccount,
    /// The name of the organisation that the account is bound to; may be empty.
    organisation: String,
    /// The first 100 memberships, with their applications.
    memberships: Vec<Membership>,
    /// The organisation to join.
    picker: Picker,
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
        let request = ListSubjectMembershipsRequest {
            user_id: account.id.clone(),
            page_size: 100,
            show_applications: true,
            ..Default::default()
        };
        let listed = gateway.memberships(person.clone()).list_subject_memberships(request).await?;
        let memberships = listed.into_inner().memberships;
        Ok(Self { tabs, account, organisation, memberships, picker: Picker::default(), errors })
    }

    fn has(&self, scope: &str) -> bool {
        self.account.scopes.iter().any(|it| it == scope)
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
    let mut picker = Picker::read(&form);
    let change = async {
        let id = id.clone();
        let mut next = format!("/platform/service-accounts/{id}?saved=1");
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
                next = "/platform/service-accounts?saved=account-deleted".to_owned();
            }
            action @ ("enable" | "disable") => {
                let request = UpdateServiceAccountRequest {
                    id,
                    disabled: action == "disable",
                    update_mask: Some(prost_types::FieldMask {
                        paths: vec!["disabled".to_owned()],
                    }),
                    etag: String::new(),
                };
                accounts.update_service_account(request).await?;
            }
            "scopes" => {
                let ticked = SCOPES.into_iter().filter(|scope| !form.text(scope).is_empty());
                let request = SetServiceAccountScopesRequest {
                    id,
                    scopes: ticked.map(str::to_owned).collect(),
                    etag: form.text("etag").to_owned(),
                };
                accounts.set_service_account_scopes(request).await?;
            }
            "workload" => {
                let request = SetServiceAccountWorkloadRequest {
                    id,
                    workload_issuer: form.text("workload_issuer").trim().to_owned(),
                    workload_subject: form.text("workload_subject").trim().to_owned(),
                    etag: form.text("etag").to_owned(),
                };
                accounts.set_service_account_workload(request).await?;
            }
            "join" => join(&gateway, &person, id, &mut picker).await?,
            // No button sends anything else.
            _ => {}
        }
        Ok::<_, FormRejection>(Redirect::to(&next).into_response())
    };
    let errors = match form.submit(change).await {
        Ok(response) => return Ok(response),
        Err(rejection) => rejection.explain(form_messages::SERVICE_ACCOUNT)?,
    };
    let status = errors.status();
    let mut content = OneAccount::read(&gateway, &person, &id, errors).await?;
    // The typed workload stays, unless it would hide somebody else's change.
    if form.text("action") == "workload" && form.text("etag") == content.account.etag {
        content.account.workload_issuer = form.text("workload_issuer").to_owned();
        content.account.workload_subject = form.text("workload_subject").to_owned();
    }
    Ok(page(status, OneAccount { picker, ..content }))
}

/// Makes an account a member of the picked organisation, with its default role.
async fn join(
    gateway: &Gateway,
    person: &Auth,
    account: String,
    picker: &mut Picker,
) -> Result<(), FormRejection> {
    let organisation_id = picker.resolve(gateway, person).await?;
    if organisation_id.is_empty() {
        let mut errors = FormErrors::default();
        errors.add("organisation", translate("account-join-empty"));
        return Err(errors.into());
    }
    let request = CreateMembershipRequest {
        organisation_id,
        user_id: account,
        is_service_account: true,
        ..Default::default()
    };
    gateway.memberships(person.clone()).create_membership(request).await?;
    Ok(())
}

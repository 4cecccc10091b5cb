use api::identity::v1::CreateServiceAccountRequest;
use askama::Template;
use axum::{extract::State, http::StatusCode, response::Response};
use gateway_web::{
    Form, FormErrors, FormRejection, SignedIn, Submitted,
    http::{clients::Gateway, problem::Problem},
    page,
};
use kernel::SCOPES;

use super::NewSecret;
use crate::{
    form_messages,
    platform::{
        organisation_field::{Picker, ancestors},
        programs::scope_in_words,
        tabs,
    },
    tabs::Tabs,
};

#[derive(Template)]
#[template(path = "platform/service_account_new.html")]
struct NewAccount {
    tabs: Tabs,
    typed: TypedAccount,
    /// The organisation that the account is bound to.
    picker: Picker,
    errors: FormErrors,
}

/// The typed text of the form.
#[derive(Default)]
struct TypedAccount {
    name: String,
    scopes: Vec<&'static str>,
}

impl TypedAccount {
    fn read(form: &Form) -> Self {
        Self {
            name: form.text("name").trim().to_owned(),
            scopes: SCOPES.into_iter().filter(|scope| !form.text(scope).is_empty()).collect(),
        }
    }

    fn has(&self, scope: &str) -> bool {
        self.scopes.contains(&scope)
    }
}

/// `GET /platform/service-accounts/new`: shows the form for a new service account.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 for everybody but the platform owner.
pub(in crate::platform) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
) -> Result<Response, Problem> {
    let tabs = tabs(&gateway, &person, "service-accounts").await?;
    tabs.require_platform_owner()?;
    let (typed, picker, errors) = Default::default();
    Ok(page(StatusCode::OK, NewAccount { tabs, typed, picker, errors }))
}

/// `POST /platform/service-accounts/new`: creates an account, and shows its secret.
///
/// Errors: 422 with the form, the typed text and a message for every error that the person can correct.
pub(in crate::platform) async fn create(
    State(gateway): State<Gateway>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let typed = TypedAccount::read(&form);
    let mut picker = Picker::read(&form);
    let create = async {
        let organisation_id = picker.resolve(&gateway, &person).await?;
        let request = CreateServiceAccountRequest {
            name: typed.name.clone(),
            scopes: typed.scopes.iter().map(|scope| (*scope).to_owned()).collect(),
            organisation_id,
            ..Default::default()
        };
        let answer =
            gateway.service_accounts(person.clone()).create_service_account(request).await?;
        Ok::<_, FormRejection>(answer.into_inner())
    };
    let errors = match form.submit(create).await {
        Ok(answer) => {
            let account = answer.service_account.unwrap_or_default();
            return Ok(page(StatusCode::CREATED, NewSecret { account, secret: answer.secret }));
        }
        Err(rejection) => rejection.explain(form_messages::SERVICE_ACCOUNT)?,
    };
    let tabs = tabs(&gateway, &person, "service-accounts").await?;
    Ok(page(errors.status(), NewAccount { tabs, typed, picker, errors }))
}

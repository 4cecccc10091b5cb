use api::{
    Reason,
    notification::v1::{DeleteSenderRequest, GetSenderRequest, Sender, UpdateSenderRequest},
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use gateway_web::{
    Form, FormErrors, SignedIn, Submitted,
    http::{clients::Gateway, problem::Problem},
    page, translate_with,
};
use kernel::Permission;
use service::Auth;

use super::{Tabs, own_etag, saved};
use crate::form_messages;

/// The name and the addresses that emails come from.
#[derive(Template)]
#[template(path = "organisation/settings/sender.html")]
struct SenderPage {
    tabs: Tabs,
    typed: Sender,
    /// The etag of the organisation's own sender. Empty if it has none.
    etag: String,
    inherited: Sender,
    /// True if the person may give the organisation another sender address.
    may_set_address: bool,
    errors: FormErrors,
}

impl SenderPage {
    async fn read(gateway: &Gateway, person: &Auth, id: &str) -> Result<Self, Problem> {
        let get = async |inherited| {
            let request = GetSenderRequest { organisation_id: id.to_owned(), inherited };
            gateway.senders(person.clone()).get_sender(request).await
        };
        let (tabs, applies, inherited, may_set_address) = tokio::try_join!(
            Tabs::read(gateway, person, id, "settings"),
            get(false),
            get(true),
            gateway.allows_at_platform(person.clone(), Permission::TemplatesUpdate),
        )?;
        let applies = applies.into_inner();
        let mut typed = applies.sender.unwrap_or_default();
        if applies.etag.is_empty() && !may_set_address {
            // The address of an organisation above is only inherited. Saving it here would be refused.
            typed.from_address.clear();
        }
        Ok(Self {
            tabs,
            typed,
            etag: applies.etag,
            inherited: inherited.into_inner().sender.unwrap_or_default(),
            may_set_address,
            errors: FormErrors::default(),
        })
    }
}

/// `GET /organisations/{id}/settings/sender`: shows who sends the emails of an organisation.
///
/// Errors: 303 to the sign-in page without a session; 404 for an organisation whose templates the person may
/// not read.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
) -> Result<Response, Problem> {
    Ok(page(StatusCode::OK, SenderPage::read(&gateway, &person, &id).await?))
}

/// `POST /organisations/{id}/settings/sender`: changes the sender, or goes back to the inherited one. Both
/// lead to the emails (303).
///
/// Errors: 422 with the page, the typed text and all errors.
pub(super) async fn change(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let typed = Sender {
        display_name: form.text("display_name").trim().to_owned(),
        reply_to: form.text("reply_to").trim().to_owned(),
        from_address: form.text("from_address").trim().to_owned(),
    };
    let Err(rejection) = form.submit(apply(&gateway, &person, &id, &form, &typed)).await else {
        return Ok(saved(&id, "mails"));
    };
    let sender = SenderPage::read(&gateway, &person, &id).await?;
    let errors = if rejection.is(Reason::EtagMismatch) {
        let Sender { display_name, reply_to, from_address } = &sender.typed;
        let now = [display_name, reply_to, from_address].map(String::as_str);
        let now = now.into_iter().filter(|text| !text.is_empty()).collect::<Vec<_>>();
        FormErrors::one(
            "display_name",
            translate_with("settings-changed", "value", &now.join(", ")),
        )
    } else {
        rejection.explain(form_messages::SENDER)?
    };
    Ok(page(errors.status(), SenderPage { typed, errors, ..sender }))
}

async fn apply(
    gateway: &Gateway,
    person: &Auth,
    id: &str,
    form: &Form,
    typed: &Sender,
) -> Result<(), Problem> {
    let organisation_id = id.to_owned();
    let etag = own_etag(form);
    let mut senders = gateway.senders(person.clone());
    if form.text("action") == "inherit" {
        senders.delete_sender(DeleteSenderRequest { organisation_id, etag }).await?;
    } else {
        let request = UpdateSenderRequest { organisation_id, sender: Some(typed.clone()), etag };
        senders.update_sender(request).await?;
    }
    Ok(())
}

use api::organisation::v1::{
    FailedCallback, FailedCallbackState, ListFailedCallbacksRequest, ResendFailedCallbacksRequest,
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::{Redirect, Response},
};
use gateway_web::{
    SignedIn, Submitted,
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
    page, translate, translate_count,
};

use super::ApplicationTabs;

/// The failed webhooks of an application.
#[derive(Template)]
#[template(path = "organisation/application/webhooks.html")]
struct Webhooks {
    place: ApplicationTabs,
    failures: Vec<FailedCallback>,
    next_page_token: String,
    /// The outcome of the resend that has led here, or empty.
    notice: String,
}

impl Webhooks {
    fn all_ids(&self) -> String {
        Vec::from_iter(self.failures.iter().map(|it| it.id.as_str())).join(" ")
    }
}

fn state_in_words(failure: &FailedCallback) -> String {
    translate(match failure.state() {
        FailedCallbackState::Retrying => "application-webhooks.retrying",
        _ => "application-webhooks.failed",
    })
}

/// `GET /organisations/{id}/applications/{application_id}/webhooks?page_token=&resent=`: lists the failed webhooks.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 if the person does not manage the application.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path((id, application_id)): Path<(String, String)>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let page_token = parameters.text("page_token");
    let notice = match parameters.text("resent").parse::<usize>() {
        Ok(0) => translate("application-webhooks.none-resent"),
        Ok(count) => translate_count("application-webhooks-resent", count),
        Err(_) => String::new(),
    };
    ensure_valid([parameters.fields])?;
    let request = ListFailedCallbacksRequest {
        application_id: application_id.clone(),
        page_token,
        ..Default::default()
    };
    let mut service = gateway.applications(person.clone());
    let (place, listed) = tokio::try_join!(
        ApplicationTabs::read(&gateway, &person, &id, &application_id, "application-webhooks"),
        service.list_failed_callbacks(request),
    )?;
    let listed = listed.into_inner();
    let failures = listed.failed_callbacks;
    let next_page_token = listed.next_page_token;
    Ok(page(StatusCode::OK, Webhooks { place, failures, next_page_token, notice }))
}

/// `POST /organisations/{id}/applications/{application_id}/webhooks`: resends webhooks, and leads back (303).
///
/// The field `resend` has their identifiers, separated by spaces.
pub(super) async fn resend(
    State(gateway): State<Gateway>,
    Path((id, application_id)): Path<(String, String)>,
    Submitted { person, form }: Submitted,
) -> Result<Redirect, Problem> {
    let back = format!("/organisations/{id}/applications/{application_id}/webhooks");
    let ids = form.text("resend").split_whitespace().map(str::to_owned).collect();
    let request = ResendFailedCallbacksRequest { application_id, ids, ..Default::default() };
    match form.submit(gateway.applications(person).resend_failed_callbacks(request)).await {
        Ok(response) => {
            Ok(Redirect::to(&format!("{back}?resent={}", response.get_ref().resent_ids.len())))
        }
        Err(rejection) => rejection.fail_unless_kept().map(|()| Redirect::to(&back)),
    }
}

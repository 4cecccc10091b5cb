use api::{
    Reason,
    organisation::v1::{
        CreateAccessRequestRequest, ListSubjectMembershipsRequest, Membership, MembershipState,
    },
};
use askama::Template;
use axum::{
    extract::State,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    FormErrors, FormRejection, Submitted,
    http::{clients::Gateway, input::Query, problem::Problem, security_headers::allow_redirects},
    offer::Offer,
    openid::{Application, Refusal, invitations_for, require_application},
    page,
    request_context::user,
    session::{SignedIn, local_path, sign_in_path},
    translate_with,
};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use service::Auth;

use crate::{form_messages, organisation::grant};

#[derive(Template)]
#[template(path = "requests/application.html")]
struct Ask {
    application: Application,
    /// The path of the sign-in that was refused.
    next: String,
    /// The person's memberships in organisations that can use the application.
    memberships: Vec<Membership>,
    /// The person's invitations to such organisations.
    invitations: Vec<Offer>,
    refusal: Refusal,
    organisation: String,
    reason: String,
    /// Sent with the form, so that a second click gets the answer of the first.
    request_id: String,
    errors: FormErrors,
}

impl Ask {
    async fn read(gateway: &Gateway, person: &Auth, next: String) -> Result<Self, Problem> {
        let next = local_path(&next).to_owned();
        let mut application = require_application(gateway, person, &next).await?;
        (application.id, application.name) = application.needed.clone();
        let request = ListSubjectMembershipsRequest {
            application_id: application.id.clone(),
            page_size: 100,
            ..Default::default()
        };
        let listed = gateway.memberships(person.clone()).list_subject_memberships(request).await?;
        let mut memberships = listed.into_inner().memberships;
        memberships.retain(|it| it.state() == MembershipState::Active);
        // The platform takes no access requests.
        memberships.retain(|it| it.organisation_id != kernel::Uuid::nil().to_string());
        Ok(Self {
            invitations: invitations_for(gateway, person, &application.id, &next).await,
            refusal: Refusal::read(gateway, person, &application.id, &next).await,
            application,
            next,
            organisation: memberships
                .first()
                .map(|it| it.organisation_id.clone())
                .unwrap_or_default(),
            memberships,
            reason: String::new(),
            request_id: gateway.clock.new_id().to_string(),
            errors: FormErrors::default(),
        })
    }

    fn heading(&self) -> String {
        translate_with("access-ask-application", "application", &self.application.name)
    }

    fn show(self) -> Response {
        // Accepting an invitation and granting access end at the application.
        let leaves = !self.invitations.is_empty() || !self.refusal.grantable_at.is_empty();
        let page = page(self.errors.status(), self);
        if leaves { allow_redirects(page) } else { page }
    }
}

/// `GET /requests/application?next=`: shows the ways into the application that has refused a sign-in: the
/// person's invitations, and the form to ask for access. It needs no permission at the organisation.
///
/// Errors: 303 to the sign-in page without a session; 404 if `next` is no request of an application.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    mut parameters: Query,
) -> Result<Response, Problem> {
    Ok(Ask::read(&gateway, &person, parameters.text("next")).await?.show())
}

/// `POST /requests/application`: asks for the default role of the application, and leads to the request (303). A
/// person who has asked before gets to their earlier request.
///
/// With `grant_at`, the person grants themselves the role at this organisation, and the sign-in goes on (303).
///
/// Errors: 422 with the form, the typed text and the reason.
pub(super) async fn ask(
    State(gateway): State<Gateway>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let mut content = Ask::read(&gateway, &person, form.text("next").to_owned()).await?;
    let grant_at = form.text("grant_at");
    if !grant_at.is_empty() {
        let granted =
            form.submit(grant::to_self(&gateway, &person, grant_at, &content.application.id)).await;
        let rejection = match granted {
            Ok(outcome) => return Ok(Redirect::to(&outcome.path_or(content.next)).into_response()),
            Err(rejection) => rejection,
        };
        content.errors = rejection.explain(&grant::refusals(&user().unwrap_or_default().id))?;
        return Ok(content.show());
    }
    form.text("choice").clone_into(&mut content.organisation);
    form.text("reason").clone_into(&mut content.reason);
    let request = CreateAccessRequestRequest {
        organisation_id: content.organisation.clone(),
        application_id: content.application.id.clone(),
        reason: content.reason.clone(),
        request_id: form.text("request_id").to_owned(),
        ..Default::default()
    };
    let id = match form.submit(gateway.access_requests(person).create_access_request(request)).await
    {
        Ok(answer) => answer.into_inner().access_request.unwrap_or_default().id,
        Err(FormRejection::Service(mut problem))
            if problem.reason() == Reason::AccessRequestPending =>
        {
            problem.metadata.remove("access_request_id").unwrap_or_default()
        }
        Err(rejection) => {
            content.errors = rejection.explain(form_messages::ACCESS_REQUEST)?;
            return Ok(content.show());
        }
    };
    let next = utf8_percent_encode(&content.next, NON_ALPHANUMERIC);
    Ok(Redirect::to(&format!("/access-requests/{id}?next={next}")).into_response())
}

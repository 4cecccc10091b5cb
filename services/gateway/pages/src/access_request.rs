//! The page of one access request. Every email about an access request links to it.

use api::{
    Reason,
    organisation::v1::{
        AccessRequest, AccessRequestState, ApproveAccessRequestRequest, GetAccessRequestRequest,
        GetAppearanceRequest, ListRolesRequest, RejectAccessRequestRequest,
        ReopenAccessRequestRequest, Role, WithdrawAccessRequestRequest,
    },
};
use askama::Template;
use axum::{
    Router,
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    Form, FormErrors, FormRejection, Submitted,
    http::{
        clients::{Gateway, OPTIONAL_CALL_TIMEOUT},
        input::{Query, ensure_valid},
        problem::Problem,
        routing::get_post,
    },
    openid::{application_of, follow_appearance},
    page,
    request_context::{set_appearance, set_help, user},
    session::{SignedIn, local_path},
    translate, translate_with,
};
use kernel::Permission;
use service::{Auth, deadline};

use crate::{
    form_messages,
    requests::{self, DecisionButtons},
    rights::{application_role_name, list_roles, role_in_words, role_name},
};

pub(crate) fn routes() -> Router<Gateway> {
    Router::new().route("/access-requests/{id}", get_post(show, decide))
}

/// Returns the message before the inviter's name. Nobody has chosen a person who came by a join link.
pub(crate) fn inviter_label(request: &AccessRequest) -> &'static str {
    if request.join_link_id.is_empty() { "invited-by" } else { "invited-by-link" }
}

#[derive(Template)]
#[template(path = "access_request.html")]
struct Page {
    request: AccessRequest,
    /// The name of each requested role, and a sentence about it.
    roles: Vec<(String, String)>,
    /// True if the person can see that no requested role is reserved for the platform's staff.
    is_unreserved: bool,
    is_own: bool,
    /// True if the person proposed the role for somebody else.
    is_proposer: bool,
    /// True if the person decides on the requests of others there.
    decides_on_others: bool,
    /// The reason that the person has typed into the form.
    reason: String,
    /// Sent with the form, so that a second click gets the answer of the first.
    request_id: String,
    /// The list that the person comes from, and the decision that they have made before this one.
    decision_buttons: DecisionButtons,
    /// The URL of the application that the person has asked for, if it is known.
    application_url: Option<String>,
    errors: FormErrors,
}

impl Page {
    /// Reads the access request, and what the signed-in person may do with it.
    async fn read(gateway: &Gateway, person: &Auth, id: &str) -> Result<Self, Problem> {
        let request = GetAccessRequestRequest { id: id.to_owned() };
        let answer = gateway.access_requests(person.clone()).get_access_request(request).await?;
        let request = answer.into_inner().access_request.ok_or_else(Problem::internal)?;
        let appearance = GetAppearanceRequest {
            organisation_id: request.organisation_id.clone(),
            ..Default::default()
        };
        let mut organisations = gateway.organisations(Auth::Anonymous);
        if let Some(Ok(answer)) =
            deadline::within(OPTIONAL_CALL_TIMEOUT, organisations.get_appearance(appearance)).await
        {
            let answer = answer.into_inner();
            set_appearance(answer.appearance);
            set_help(answer.help_text);
        }
        let user_id = user().unwrap_or_default().id;
        let is_own = user_id == request.requester_id;
        let decides_on_others = is_own
            && gateway
                .allows(person.clone(), &request.organisation_id, Permission::RequestsDecide)
                .await
                .unwrap_or_default();
        let readable = read_roles(gateway, person, &request).await;
        Ok(Self {
            is_own,
            decides_on_others,
            is_proposer: user_id == request.proposed_by_id,
            roles: about_roles(&request, &readable),
            is_unreserved: request.reserved_role.is_none()
                && !readable.is_empty()
                && readable.iter().all(|role| !role.is_reserved),
            request,
            decision_buttons: DecisionButtons::read(gateway, person, String::new(), String::new())
                .await,
            application_url: None,
            reason: String::new(),
            request_id: gateway.clock.new_id().to_string(),
            errors: FormErrors::default(),
        })
    }

    fn is_pending(&self) -> bool {
        self.request.state() == AccessRequestState::Pending
    }

    fn title(&self) -> String {
        match (self.is_own, self.request.invitation_id.is_empty()) {
            (true, true) => translate("request-own"),
            (true, false) => translate("request-own-joining"),
            (false, _) => requests::headline(&self.request),
        }
    }

    /// Says who has the request if nobody at the organisation can decide. Empty for people who can.
    fn without_approvers(&self) -> String {
        match &self.request {
            request if !self.is_pending() || request.obstacle.is_empty() => String::new(),
            request if request.undecidable && self.is_unreserved => {
                translate("request-undecidable")
            }
            // The platform's support can decide on any request.
            request if request.undecidable => translate("request-undecidable.staff"),
            request if request.no_approvers => translate("request-no-approvers"),
            _ => String::new(),
        }
    }

    /// Says who wrote the reason.
    fn writer(&self) -> String {
        let proposer = &self.request.proposed_by_display_name;
        match (self.is_proposer, self.is_own) {
            (true, _) => translate("you-wrote"),
            (_, true) if proposer.is_empty() => translate("you-wrote"),
            _ if proposer.is_empty() => {
                translate_with("person-writes", "person", &self.request.requester_display_name)
            }
            _ => translate_with("person-writes", "person", proposer),
        }
    }

    /// Returns the state of the request as a sentence.
    fn outcome(&self) -> String {
        match self.request.state() {
            AccessRequestState::Pending if self.request.overdue => translate("request-overdue"),
            AccessRequestState::Pending | AccessRequestState::Unspecified => {
                translate("request-pending")
            }
            AccessRequestState::Approved => translate("request-approved"),
            AccessRequestState::Rejected => translate("request-rejected"),
            AccessRequestState::Withdrawn => translate("request-withdrawn"),
            AccessRequestState::Expired => translate("request-expired"),
        }
    }

    /// Says why the person cannot decide on the request. Empty if they can, and for people who do not expect
    /// to decide.
    fn obstacle(&self) -> String {
        if let Some(role) = &self.request.reserved_role {
            return crate::rights::reserved_in_words(role);
        }
        match Reason::named(&self.request.obstacle) {
            _ if self.request.obstacle.is_empty() => String::new(),
            Reason::OwnRequest if self.decides_on_others => translate("request-obstacle-own"),
            Reason::OwnRequest if self.is_own => String::new(),
            Reason::OwnRequest => translate("request-obstacle-involved"),
            Reason::GrantCeilingExceeded => translate("request-above-ceiling"),
            Reason::OrganisationArchived => translate("request-obstacle-archived"),
            Reason::OrganisationSuspended => translate("request-obstacle-suspended"),
            _ => translate("request-obstacle-permission"),
        }
    }
}

/// Returns the requested roles, if the person can read them.
async fn read_roles(gateway: &Gateway, person: &Auth, request: &AccessRequest) -> Vec<Role> {
    let application_id = request.application_id.clone();
    let organisation_id = match application_id.is_empty() {
        true => request.organisation_id.clone(),
        false => String::new(),
    };
    let of_place = ListRolesRequest { organisation_id, application_id, ..Default::default() };
    let listed = list_roles(gateway, person, of_place).await.unwrap_or_default();
    listed.into_iter().filter(|role| request.roles.contains(&role.key)).collect()
}

/// Returns the name of each requested role, and a sentence about it. The sentence is empty for a role that the
/// person cannot read.
fn about_roles(request: &AccessRequest, readable: &[Role]) -> Vec<(String, String)> {
    let about = |key: &String| match readable.iter().find(|role| role.key == *key) {
        None => String::new(),
        Some(role) if role.application_id.is_empty() => role_in_words(role),
        Some(_) => translate("access-ask-about-application"),
    };
    let is_access = !request.application_id.is_empty() && request.invitation_id.is_empty();
    let name = if is_access { application_role_name } else { role_name };
    let names = request.role_display_names.iter().map(|it| name(it));
    names.zip(request.roles.iter().map(about)).collect()
}

/// `GET /access-requests/{id}?decided=&next=`: shows an access request and its state.
///
/// `decided` is the request that the person has decided before. `next` is the sign-in that made them ask.
///
/// People who may decide it get a form to approve or reject. The requester gets a form to withdraw it.
///
/// Errors: 303 to the sign-in page without a session; 404 for a request that the person may not see.
async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let decided = parameters.text("decided");
    let next = parameters.text("next");
    ensure_valid([parameters.fields])?;
    let mut content = Page::read(&gateway, &person, &id).await?;
    content.decision_buttons =
        DecisionButtons::read(&gateway, &person, String::new(), decided).await;
    if content.is_own && !content.request.application_id.is_empty() {
        content.application_url = match application_of(&gateway, &next).await {
            Some(application) => application.url,
            None => follow_appearance(&gateway, &content.request.application_id).await,
        };
    }
    Ok(page(StatusCode::OK, content))
}

/// `POST /access-requests/{id}`: approves, rejects or withdraws the access request, or undoes its rejection.
///
/// It leads back to the list that has the form (303). From the page of the request, a decision leads to the next
/// request that waits.
///
/// Errors: 422 with the page and a message, if a rejection has no reason or the request cannot be decided
/// like this.
async fn decide(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let reason = form.text("reason").trim().replace("\r\n", "\n");
    let decide = async {
        if form.text("decision") == "reject" && reason.is_empty() {
            return Err(FormRejection::Invalid(FormErrors::one(
                "reason",
                translate("enter-reason"),
            )));
        }
        Ok(settle(&gateway, &person, &id, &form, &reason).await?)
    };
    let Err(rejection) = form.submit(decide).await else {
        return Ok(Redirect::to(&next_page(&gateway, &person, &id, &form).await).into_response());
    };
    let errors = rejection.explain(form_messages::DECISION)?;
    let content = Page::read(&gateway, &person, &id).await?;
    Ok(page(errors.status(), Page { reason, errors, ..content }))
}

async fn next_page(gateway: &Gateway, person: &Auth, id: &str, form: &Form) -> String {
    if !form.text("back").is_empty() {
        return format!("{}?decided={id}", local_path(form.text("back")));
    }
    if ["approve", "reject"].contains(&form.text("decision"))
        && let Ok((waiting, _)) = requests::waiting(gateway, person, String::new()).await
        && let Some(next) = waiting.iter().find(|it| it.id != id)
    {
        return format!("/access-requests/{}?decided={id}", next.id);
    }
    format!("/access-requests/{id}")
}

async fn settle(
    gateway: &Gateway,
    person: &Auth,
    id: &str,
    form: &Form,
    reason: &str,
) -> Result<(), Problem> {
    let request_id = form.text("request_id").to_owned();
    let id = id.to_owned();
    let reason = reason.to_owned();
    let mut requests = gateway.access_requests(person.clone());
    match form.text("decision") {
        "approve" => {
            let request = ApproveAccessRequestRequest { id, reason, request_id };
            requests.approve_access_request(request).await?;
        }
        "reject" => {
            let request = RejectAccessRequestRequest { id, reason, request_id };
            requests.reject_access_request(request).await?;
        }
        "reopen" => {
            requests.reopen_access_request(ReopenAccessRequestRequest { id, request_id }).await?;
        }
        "withdraw" => {
            let request = WithdrawAccessRequestRequest { id, request_id };
            requests.withdraw_access_request(request).await?;
        }
        _ => {
            return Err(Problem::malformed(
                "The form has no decision. Open the page again and use one of its buttons.",
            ));
        }
    }
    Ok(())
}

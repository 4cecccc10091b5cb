//! The invitations that wait for the answer of a signed-in person.

pub(crate) mod related;

use api::organisation::v1::{
    AcceptInvitationRequest, DeclineInvitationRequest, Invitation, InvitationState,
    ListOwnInvitationsRequest,
};
use axum::{
    Router,
    extract::{Path, State},
    http::{StatusCode, header::LOCATION},
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    Form, FormRejection, Submitted,
    http::{clients::Gateway, problem::Problem, routing::get_post},
    just_joined,
    offer::Offer,
    session::local_path,
};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use service::Auth;
use tonic::Status;

use crate::{
    invitation::error::{DeadEnd, LinkError},
    second_factor::{ReturnTo, step_up},
};

pub(crate) fn routes() -> Router<Gateway> {
    // Browsers ask for the path of a form when people reload the page or go back.
    let back = || async { Redirect::to("/") };
    Router::new()
        .route("/own-invitations", get_post(back, accept_all))
        .route("/own-invitations/{id}", get_post(back, decide))
        .route("/own-invitations/{id}/related", get_post(related::show, related::accept))
}

/// Returns the invitations of each root, which one press accepts. They must be in the order of [`waiting`].
pub(crate) fn by_root(offers: &[Offer]) -> impl Iterator<Item = &[Offer]> {
    offers.chunk_by(|one, other| one.root == other.root && !one.root.is_empty())
}

/// Returns the invitations that the person can accept. Those of one root stand together.
pub(crate) async fn waiting(gateway: &Gateway, person: &Auth) -> Result<Vec<Offer>, Status> {
    let state = InvitationState::Pending.into();
    let request = ListOwnInvitationsRequest { state, page_size: 100, ..Default::default() };
    let mut invitations = gateway.invitations(person.clone());
    let answer = invitations.list_own_invitations(request).await?.into_inner();
    let mut offers = Offer::of_all(gateway, person, answer.invitations).await?;
    offers.sort_by(|one, other| one.root.cmp(&other.root));
    Ok(offers)
}

/// `POST /own-invitations/{id}`: accepts or declines an invitation of the signed-in person (303).
///
/// It leads on to the access request if somebody must approve it. Otherwise it leads to the page `next` of the form,
/// to the application that the invitation offers, or to the start page. The [`related`] invitations come first.
///
/// Errors: a page that says why the invitation cannot be answered any more.
async fn decide(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Response> {
    let back = local_path(form.text("next"));
    let mut next = back.to_owned();
    let mut invitations = gateway.invitations(person.clone());
    let mut accepted = None;
    let decide = async {
        if form.text("decision") == "decline" {
            let request = DeclineInvitationRequest { id, ..Default::default() };
            return invitations.decline_invitation(request).await.map(drop);
        }
        let request = AcceptInvitationRequest { id, ..Default::default() };
        let answer = invitations.accept_invitation(request).await?.into_inner();
        let invitation = accepted.insert(answer.invitation.unwrap_or_default());
        let access_request = &invitation.access_request_id;
        if !access_request.is_empty() {
            next = format!("/access-requests/{access_request}");
            if back != "/" {
                next = format!("{next}?next={}", utf8_percent_encode(back, NON_ALPHANUMERIC));
            }
        } else if !answer.redirect_url.is_empty() {
            next = related::location(&gateway, &person, &invitation.id, back, answer.redirect_url)
                .await;
        }
        Ok(())
    };
    // A person who has just signed in again sees the invitation once more.
    if let Err(problem) = form.submit(decide).await.or_else(FormRejection::fail_unless_kept) {
        return step_up(&gateway, &person, problem, ReturnTo::page(back)).await.map_err(refused);
    }
    let mut answer = (StatusCode::SEE_OTHER, [(LOCATION, next)]).into_response();
    just_joined::remember(&gateway, &mut answer, accepted.as_slice());
    Ok(answer)
}

/// Invitations that a person accepts with one click.
const MAX_ACCEPTED: usize = 100;

/// `POST /own-invitations`: accepts the invitations that the form names, and leads to the start page (303).
///
/// Errors: a page that says why one of them cannot be accepted any more. The others are accepted.
async fn accept_all(
    State(gateway): State<Gateway>,
    Submitted { person, form }: Submitted,
) -> Response {
    let mut accepted = Vec::new();
    let accept = accept_each(&gateway, &person, &form, &mut accepted);
    let mut answer = match form.submit(accept).await.or_else(FormRejection::fail_unless_kept) {
        Ok(()) => Redirect::to("/").into_response(),
        Err(problem) => {
            step_up(&gateway, &person, problem, ReturnTo::page("/")).await.unwrap_or_else(refused)
        }
    };
    just_joined::remember(&gateway, &mut answer, &accepted);
    answer
}

/// Accepts the invitations that a form names, and adds them to `accepted`. Returns the first refusal after trying all.
async fn accept_each(
    gateway: &Gateway,
    person: &Auth,
    form: &Form,
    accepted: &mut Vec<Invitation>,
) -> Result<(), Status> {
    let mut invitations = gateway.invitations(person.clone());
    let mut outcome = Ok(());
    for id in form.texts("id").take(MAX_ACCEPTED) {
        let request = AcceptInvitationRequest { id: id.to_owned(), ..Default::default() };
        match invitations.accept_invitation(request).await {
            Ok(answer) => accepted.extend(answer.into_inner().invitation),
            Err(status) => outcome = outcome.and(Err(status)),
        }
    }
    outcome
}

/// Says why an invitation cannot be answered any more, as the page behind its link does.
fn refused(problem: Problem) -> Response {
    match DeadEnd::of(problem.reason()) {
        Some(end) => LinkError::from(end).into_response(),
        None => problem.into_response(),
    }
}

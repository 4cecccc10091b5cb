//! The page between an accepted invitation and its application. It offers the person's other invitations for that
//! application in the same root.

use api::organisation::v1::{InvitationState, ListOwnInvitationsRequest};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::{StatusCode, header::LOCATION},
    response::{IntoResponse as _, Response},
};
use gateway_web::{
    FormRejection, SignedIn, Submitted,
    http::{clients::Gateway, input::Query, problem::Problem, security_headers::allow_redirects},
    just_joined,
    offer::Offer,
    openid::follow_appearance,
    page,
    session::{local_path, path_with_next},
};
use kernel::parse_id;
use service::Auth;

use super::accept_each;
use crate::{
    invitation::error::DeadEnd,
    second_factor::{ReturnTo, step_up},
};

#[derive(Template)]
#[template(path = "invitation/related.html")]
struct RelatedInvitations {
    /// The path of this page, with its query.
    path: String,
    /// The URL to which the person goes afterwards.
    destination: String,
    offers: Vec<Offer>,
    /// The reason why an invitation was not accepted, as a sentence. Empty if none was refused.
    refusal: String,
}

impl RelatedInvitations {
    /// Reads the invitations that are related to the accepted one with this identifier.
    async fn read(gateway: &Gateway, person: &Auth, id: &str, next: &str) -> Result<Self, Problem> {
        parse_id(id).map_err(|_| Problem::path_unknown())?;
        let request = ListOwnInvitationsRequest {
            state: InvitationState::Pending.into(),
            related_invitation_id: id.to_owned(),
            page_size: 100,
            ..Default::default()
        };
        let mut invitations = gateway.invitations(person.clone());
        let mut answer = invitations.list_own_invitations(request).await?.into_inner();
        if answer.redirect_url.is_empty() {
            // The page leads on to the application, which the person cannot enter yet.
            answer.invitations.clear();
        }
        let next = local_path(next);
        Ok(Self {
            path: path_with_next(&format!("/own-invitations/{id}/related"), next),
            destination: destination(next, answer.redirect_url),
            offers: Offer::of_all(gateway, person, answer.invitations).await?,
            refusal: String::new(),
        })
    }

    /// Shows the page with the application's branding. Its form ends there.
    async fn show(self, gateway: &Gateway, status: StatusCode) -> Response {
        if let Some(offer) = self.offers.first() {
            follow_appearance(gateway, &offer.application_id).await;
        }
        allow_redirects(page(status, self))
    }

    fn leave(self) -> Response {
        (StatusCode::SEE_OTHER, [(LOCATION, self.destination)]).into_response()
    }
}

/// Returns the URL to which a person goes who has just accepted an invitation: this page, if it has anything to offer.
///
/// The person is a member already, so a failure does not keep them from the application.
pub(crate) async fn location(
    gateway: &Gateway,
    person: &Auth,
    id: &str,
    next: &str,
    application_url: String,
) -> String {
    match RelatedInvitations::read(gateway, person, id, next).await {
        Ok(related) if !related.offers.is_empty() => related.path,
        _ => destination(next, application_url),
    }
}

/// Chooses between the application and the local page `next`, which continues a sign-in that it has begun.
fn destination(next: &str, application_url: String) -> String {
    if next == "/" && !application_url.is_empty() { application_url } else { next.to_owned() }
}

/// `GET /own-invitations/{id}/related?next=`: offers the other invitations, or leads on if there are none (303).
pub(super) async fn show(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    SignedIn(person): SignedIn,
    mut query: Query,
) -> Result<Response, Problem> {
    let related = RelatedInvitations::read(&gateway, &person, &id, &query.text("next")).await?;
    if related.offers.is_empty() {
        return Ok(related.leave());
    }
    Ok(related.show(&gateway, StatusCode::OK).await)
}

/// `POST /own-invitations/{id}/related?next=`: accepts the ticked invitations, and leads to the application (303).
///
/// Errors: 409 with the page if one cannot be accepted any more. The others are accepted.
pub(super) async fn accept(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    mut query: Query,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let mut accepted = Vec::new();
    let outcome = form.submit(accept_each(&gateway, &person, &form, &mut accepted)).await;
    let mut related = RelatedInvitations::read(&gateway, &person, &id, &query.text("next")).await?;
    let mut answer = match outcome.map_err(FormRejection::fail_unless_kept) {
        Ok(()) => related.leave(),
        // A person who has just signed in again sees the invitations once more.
        Err(Ok(())) => related.show(&gateway, StatusCode::OK).await,
        Err(Err(problem)) => match DeadEnd::of(problem.reason()) {
            Some(end) => {
                related.refusal = end.why();
                related.show(&gateway, StatusCode::CONFLICT).await
            }
            None => step_up(&gateway, &person, problem, ReturnTo::page(&related.path)).await?,
        },
    };
    just_joined::remember(&gateway, &mut answer, &accepted);
    Ok(answer)
}

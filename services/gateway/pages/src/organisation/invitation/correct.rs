use api::organisation::v1::{
    CorrectInvitationEmailRequest, GetInvitationRequest, Invitation, InvitationState,
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    FormErrors, FormRejection, SignedIn, Submitted,
    http::{clients::Gateway, problem::Problem},
    page,
};
use kernel::Permission;
use service::Auth;

use crate::{
    form_messages::{self, CORRECTED_EMAIL, EXISTING_INVITATION, INVITED_ADDRESS},
    organisation::typos::Spelling,
    tabs::{Tabs, name_or_address},
};

#[derive(Template)]
#[template(path = "organisation/invitation_email.html")]
struct Correction {
    tabs: Tabs,
    invitation: Invitation,
    /// The typed address.
    email: String,
    spelling: Spelling,
    /// Sent with the form, so that a second click leads to the same new invitation.
    request_id: String,
    errors: FormErrors,
}

impl Correction {
    async fn read(
        gateway: &Gateway,
        person: &Auth,
        (organisation, id): &(String, String),
    ) -> Result<Self, Problem> {
        let mut invitations = gateway.invitations(person.clone());
        let (tabs, found) = tokio::try_join!(
            Tabs::read(gateway, person, organisation, "invitations"),
            invitations.get_invitation(GetInvitationRequest { id: id.clone() }),
        )?;
        let invitation = found.into_inner().invitation.ok_or_else(Problem::internal)?;
        Ok(Self {
            tabs,
            email: invitation.email.clone(),
            invitation,
            spelling: Spelling::default(),
            request_id: gateway.clock.new_id().to_string(),
            errors: FormErrors::default(),
        })
    }
}

/// `GET /organisations/{id}/invitations/{invitation_id}/email`: shows the form that corrects the address of an
/// invitation. For one that is settled, it leads to its page instead (303).
///
/// Errors: 303 to the sign-in page without a session; 403 without the permissions to revoke and to invite; 404 if the
/// person may not see the invitation.
pub(in super::super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(ids): Path<(String, String)>,
) -> Result<Response, Problem> {
    let content = Correction::read(&gateway, &person, &ids).await?;
    if !content.invitation.may_revoke {
        content.tabs.require(Permission::InvitationsRevoke)?;
    }
    content.tabs.require(Permission::InvitationsCreate)?;
    if !matches!(content.invitation.state(), InvitationState::Pending | InvitationState::Expired) {
        let its_page = format!("/organisations/{}/invitations/{}", ids.0, ids.1);
        return Ok(Redirect::to(&its_page).into_response());
    }
    Ok(page(StatusCode::OK, content))
}

/// `POST /organisations/{id}/invitations/{invitation_id}/email`: revokes the invitation, invites the typed address,
/// and leads to the new invitation (303).
///
/// Errors: 422 with the form and the reason, or with a warning about a likely typo.
pub(in super::super) async fn correct(
    State(gateway): State<Gateway>,
    Path(ids): Path<(String, String)>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let content = Correction::read(&gateway, &person, &ids).await?;
    let email = form.text("email").trim().to_owned();
    let mut spelling = Spelling::read(&form);
    let send = async {
        spelling.check(&gateway, &person, &content.tabs, &[&email]).await?;
        let request = CorrectInvitationEmailRequest {
            id: ids.1.clone(),
            email: email.clone(),
            request_id: form.text("request_id").to_owned(),
        };
        let answer = gateway.invitations(person.clone()).correct_invitation_email(request).await?;
        Ok::<_, FormRejection>(answer.into_inner().invitation.unwrap_or_default())
    };
    match form.submit(send).await {
        Ok(new) => {
            let next = format!("/organisations/{}/invitations/{}?done=invite", ids.0, new.id);
            Ok(Redirect::to(&next).into_response())
        }
        Err(rejection) => {
            let rows = [CORRECTED_EMAIL, INVITED_ADDRESS, EXISTING_INVITATION];
            let errors = rejection.explain(&form_messages::beside("email", &rows))?;
            Ok(page(errors.status(), Correction { email, spelling, errors, ..content }))
        }
    }
}

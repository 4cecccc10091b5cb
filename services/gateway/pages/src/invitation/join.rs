use api::organisation::v1::{
    AcceptInvitationRequest, GetAccessRequestRequest, GetMembershipRequest, Invitation, Membership,
};
use askama::Template;
use axum::{
    http::{HeaderValue, StatusCode, header::LOCATION},
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    days,
    http::{clients::Gateway, security_headers::allow_redirects, timestamp::moment},
    just_joined, markup_with,
    offer::{Offer, access, terms},
    page,
    session::{NewSession, Session, end_session, set_user},
    translate_with,
};
use service::Auth;

use super::{
    error::LinkError,
    link::{Link, LinkToken},
};
use crate::{
    own_invitations::{self, related},
    rights::role_list,
    second_factor::step_up,
};

#[derive(Template)]
#[template(path = "invitation/welcome.html")]
struct Welcome {
    organisation: String,
    invitation: Invitation,
    /// The new membership. It can have more roles than the invitation offered.
    membership: Membership,
    /// The sentence about the roles in the application, as markup. It may be empty.
    access: String,
    /// True if the invitation lets the person into an application.
    has_application: bool,
    /// The date on which the membership begins, for people and for machines, if it is in the future.
    begins: Option<(String, String)>,
    /// The other invitations that wait for the person.
    invitations: Vec<Offer>,
}

impl Welcome {
    /// Says from when the person is a member, and with which roles.
    fn membership(&self) -> String {
        let roles = &self.membership.role_display_names;
        let count = roles.len();
        let names = role_list(roles);
        match &self.begins {
            Some((date, stamp)) => {
                let values = [("roles", &*names), ("date", date), ("stamp", stamp)];
                markup_with("welcome-later", count, &values)
            }
            None => markup_with("welcome-now", count, &[("roles", &names)]),
        }
    }

    /// Says when the membership expires. Empty if it never does.
    fn end(&self) -> String {
        let until = self.membership.expires_at;
        let said = until.map(|_| translate_with("term-until", "date", &days::date(&until, "")));
        said.unwrap_or_default()
    }
}

#[derive(Template)]
#[template(path = "invitation/waiting.html")]
struct Waiting {
    organisation: String,
    /// The address to which the decision is emailed.
    email: String,
    /// True if nobody at the organisation can approve yet.
    no_approvers: bool,
    /// The beginning and the end of the membership, each as a sentence.
    dates: Vec<String>,
    /// The other invitations that wait for the person.
    invitations: Vec<Offer>,
}

/// Accepts the invitation for an invitee who has come back from their identity provider.
pub(crate) async fn join_from_directory(
    gateway: &Gateway,
    token: LinkToken,
    session: NewSession,
    earlier: Session,
) -> Result<Response, LinkError> {
    match Link::submitted(gateway, token).await {
        Ok(link) if link.is_signed_in() => {
            join_after_sign_in(gateway, &link, session, earlier).await
        }
        // The invitation has ended, or is on its way to the person's account. The start page shows those that wait.
        _ => Ok(session.keep(gateway, earlier, Redirect::to("/").into_response()).await),
    }
}

/// Accepts the invitation in the name of the invitee, who has just signed in.
///
/// The invitee stays signed in at this browser. If the organisation service refuses, the session ends.
///
/// Errors and responses: see [`join`].
pub(super) async fn join_after_sign_in(
    gateway: &Gateway,
    link: &Link,
    session: NewSession,
    earlier: Session,
) -> Result<Response, LinkError> {
    match join(gateway, link, &session.auth).await {
        Ok(answer) => Ok(session.keep(gateway, earlier, answer).await),
        Err(error) => {
            end_session(gateway, session.auth).await;
            set_user(None);
            Err(error)
        }
    }
}

/// Accepts the invitation in the name of the invitee.
///
/// A new member who was invited for an application is redirected to it (303), unless the membership begins
/// later. The URL comes from the organisation service, never from the request. If they have [`related`] invitations,
/// that page comes first.
///
/// Everybody else sees a page. It shows their roles, the date on which the membership begins, or that
/// somebody must approve the membership first. If the organisation wants a second factor, the page asks for it.
pub(super) async fn join(
    gateway: &Gateway,
    link: &Link,
    invitee: &Auth,
) -> Result<Response, LinkError> {
    let request = AcceptInvitationRequest {
        id: link.invitation.id.clone(),
        link_token: link.token.clone(),
        ..Default::default()
    };
    let answer = match gateway.invitations(invitee.clone()).accept_invitation(request).await {
        Ok(answer) => answer.into_inner(),
        Err(status) => {
            return Ok(step_up(gateway, invitee, status.into(), link.acceptance()).await?);
        }
    };
    // After the invitation was accepted, its link no longer tells the name of the organisation.
    let organisation = match link.organisation.as_str() {
        "" => answer.organisation_display_name,
        name => name.to_owned(),
    };
    let accepted = Invitation {
        role_display_names: link.invitation.role_display_names.clone(),
        ..answer.invitation.unwrap_or_default()
    };
    let Some(membership) = membership(gateway, invitee, &accepted).await else {
        let dates = terms(&accepted, "", gateway.clock.now());
        let no_approvers = no_approvers(gateway, invitee, accepted.access_request_id).await;
        let email = accepted.email;
        let invitations = own_invitations::waiting(gateway, invitee).await.unwrap_or_default();
        let waiting = Waiting { organisation, email, no_approvers, dates, invitations };
        return Ok(allow_redirects(page(StatusCode::OK, waiting)));
    };
    let begins = moment(membership.valid_from).filter(|from| *from > gateway.clock.now());
    let location = link.redirect_url.clone().filter(|url| HeaderValue::from_str(url).is_ok());
    let mut answer = match (location, begins) {
        (Some(url), None) => {
            let location = related::location(gateway, invitee, &accepted.id, "/", url).await;
            (StatusCode::SEE_OTHER, [(LOCATION, location)]).into_response()
        }
        (_, begins) => {
            let begins =
                begins.map(|from| (days::date(&membership.valid_from, ""), api::stamp(&from)));
            let invitation = accepted.clone();
            let access = access(&link.invitation, &link.application);
            let has_application = !link.application.is_empty() && !link.invitation.gives_no_access;
            let invitations = own_invitations::waiting(gateway, invitee).await.unwrap_or_default();
            allow_redirects(page(
                StatusCode::OK,
                Welcome {
                    organisation,
                    invitation,
                    membership,
                    access,
                    has_application,
                    begins,
                    invitations,
                },
            ))
        }
    };
    just_joined::remember(gateway, &mut answer, &[accepted]);
    Ok(answer)
}

/// Reads the new membership; `None` if the person still waits for an approval.
///
/// If it cannot be read, the result has the roles and the time that the invitation offered.
async fn membership(
    gateway: &Gateway,
    invitee: &Auth,
    accepted: &Invitation,
) -> Option<Membership> {
    if !accepted.access_request_id.is_empty() {
        return None;
    }
    let request = GetMembershipRequest {
        organisation_id: accepted.organisation_id.clone(),
        user_id: String::new(),
        show_allowed_changes: false,
    };
    match gateway.memberships(invitee.clone()).get_membership(request).await {
        Ok(answer) => answer.into_inner().membership,
        Err(_) => Some(Membership {
            role_display_names: accepted.role_display_names.clone(),
            valid_from: accepted.membership_valid_from,
            expires_at: accepted.membership_expires_at,
            ..Default::default()
        }),
    }
}

async fn no_approvers(gateway: &Gateway, invitee: &Auth, id: String) -> bool {
    let request = GetAccessRequestRequest { id };
    let answer = gateway.access_requests(invitee.clone()).get_access_request(request).await;
    let asked = answer.ok().and_then(|answer| answer.into_inner().access_request);
    asked.is_some_and(|asked| asked.no_approvers)
}

pub(super) mod correct;
pub(super) mod edit;
mod mails;

use api::{
    notification::v1::AllowMailsRequest,
    organisation::v1::{DiagnosisReason, GetInvitationRequest, Invitation, InvitationState},
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::{StatusCode, header::LOCATION},
    response::{IntoResponse as _, Response},
};
use gateway_web::{
    FormErrors, SignedIn, Submitted, days,
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
    language::find_message,
    page, translate,
};
use kernel::Permission;
use service::Auth;

use self::mails::{Mail, read_mails};
use super::{
    invitations::{
        apply, done_in_words, explain, mail_in_words, state_in_words, valid_until, words::obstacle,
    },
    members::removal::InviteeRemoval,
};
use crate::{
    form_messages,
    rights::role_list,
    tabs::{Tabs, name_or_address},
};

#[derive(Template)]
#[template(path = "organisation/invitation.html")]
struct OneInvitation {
    tabs: Tabs,
    invitation: Invitation,
    /// The newest emails. `None` if the person may not see them, or if they cannot be read at the moment.
    mails: Option<Vec<Mail>>,
    /// What has just been done, as markup.
    notice: String,
    has_mailbox: bool,
    removal: InviteeRemoval,
    /// Sent with the form, so that a second click sends no second email.
    request_id: String,
    errors: FormErrors,
}

impl OneInvitation {
    async fn read(
        gateway: &Gateway,
        person: &Auth,
        (organisation, id): &(String, String),
        errors: FormErrors,
    ) -> Result<Self, Problem> {
        let mut invitations = gateway.invitations(person.clone());
        let (tabs, found) = tokio::try_join!(
            Tabs::read(gateway, person, organisation, "invitations"),
            invitations.get_invitation(GetInvitationRequest { id: id.clone() }),
        )?;
        let invitation = found.into_inner().invitation.ok_or_else(Problem::internal)?;
        let mails = match tabs.may(Permission::DeliveriesRead) {
            true => read_mails(gateway, person, &invitation).await,
            false => None,
        };
        let removal = InviteeRemoval::read(gateway, person, &tabs, &invitation).await?;
        let notice = String::new();
        let has_mailbox = gateway.has_mailbox;
        let request_id = gateway.clock.new_id().to_string();
        Ok(Self { tabs, invitation, mails, notice, has_mailbox, removal, request_id, errors })
    }

    fn is_pending(&self) -> bool {
        self.invitation.state() == InvitationState::Pending
    }

    /// Returns true if the invitation can be resent and revoked.
    fn is_open(&self) -> bool {
        self.is_pending() || self.invitation.state() == InvitationState::Expired
    }

    /// Returns true if the invitation has ended, and the person may invite the same address again.
    fn may_invite_again(&self) -> bool {
        let state = self.invitation.state();
        let has_ended = [InvitationState::Declined, InvitationState::Revoked].contains(&state);
        let is_final = state == InvitationState::Expired && self.is_left_by_join_link();
        (has_ended || is_final) && self.tabs.may(Permission::InvitationsCreate)
    }

    /// Returns true if the invitation is open and from a join link, but cannot be resent.
    fn is_left_by_join_link(&self) -> bool {
        let Invitation { join_link_id, may_reissue, is_reissue_suppressed, .. } = &self.invitation;
        self.is_open() && !join_link_id.is_empty() && !may_reissue && !is_reissue_suppressed
    }

    fn roles(&self) -> String {
        role_list(&self.invitation.role_display_names)
    }

    /// Returns the newest email if the address gets none because of a bounce, and the person may change that.
    fn bounced_mail(&self) -> Option<&str> {
        let has_bounced = super::has_bounced(&self.invitation.delivery_reason);
        let newest = self.mails.as_ref()?.first().filter(|_| has_bounced && self.is_open());
        let may_reissue = self.invitation.may_reissue || self.invitation.is_reissue_suppressed;
        newest.map(Mail::id).filter(|_| self.tabs.may(Permission::DeliveriesResend) && may_reissue)
    }

    /// Returns the first and the last day of the membership, if it has them, each with its label.
    fn dates(&self) -> Vec<(String, String)> {
        let Invitation { membership_valid_from: begin, membership_expires_at: end, .. } =
            &self.invitation;
        let begin = begin.map(|_| (translate("invitation-begins"), days::date(begin, "")));
        let end = end.map(|_| (translate("invitation-ends"), days::date(end, "")));
        begin.into_iter().chain(end).collect()
    }

    /// Says why the link does not work, and what to do. An unknown diagnosis gets a general sentence.
    fn obstacle(&self) -> String {
        let Invitation { inviter_id, invitee_id, .. } = &self.invitation;
        match obstacle(self.invitation.diagnosis()) {
            Some("obstacle-inviter") if self.is_left_by_join_link() => {
                translate("join-link-title.not-resendable")
            }
            Some("obstacle-inviter") if inviter_id == invitee_id => {
                translate("invitation-not-resendable")
            }
            Some(message) => translate(&format!("{message}.next")),
            None => translate("invitation-obstacle"),
        }
    }

    /// Says what to do about an email that did not arrive. Empty if there is nothing to do.
    fn advice(&self) -> String {
        let advice = match self.invitation.diagnosis() {
            _ if obstacle(self.invitation.diagnosis()).is_some() => None,
            DiagnosisReason::EmailDelayed => find_message("diagnosis-email-delayed.about"),
            _ => find_message(&format!("mail-reason-{}.next", self.invitation.delivery_reason)),
        };
        advice.filter(|_| self.is_pending()).unwrap_or_default()
    }
}

/// `GET /organisations/{id}/invitations/{invitation_id}?done=`: shows an invitation, what became of its emails,
/// and what has just been done.
///
/// Errors: 303 to the sign-in page without a session; 404 if the person may not see it.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(ids): Path<(String, String)>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let done = parameters.text("done");
    ensure_valid([parameters.fields])?;
    let content = OneInvitation::read(&gateway, &person, &ids, FormErrors::default()).await?;
    let notice = done_in_words(&done, 1, &content.invitation);
    Ok(page(StatusCode::OK, OneInvitation { notice, ..content }))
}

/// `POST /organisations/{id}/invitations/{invitation_id}`: resends or revokes an invitation, and
/// leads back to its page (303). With `allow`, it first lets emails go to the address again.
///
/// Errors: 422 with the page and the reason.
pub(super) async fn change(
    State(gateway): State<Gateway>,
    Path(ids): Path<(String, String)>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let action = if form.text("action") == "revoke" { "revoke" } else { "reissue" };
    let request_id = form.text("request_id").to_owned();
    let change = async {
        let delivery_id = form.text("allow").to_owned();
        if !delivery_id.is_empty() {
            gateway
                .suppressions(person.clone())
                .allow_mails(AllowMailsRequest { delivery_id })
                .await?;
        }
        apply(&gateway, &person, action, ids.1.clone(), request_id).await
    };
    let Err(rejection) = form.submit(change).await else {
        let next = format!("/organisations/{}/invitations/{}?done={action}", ids.0, ids.1);
        return Ok((StatusCode::SEE_OTHER, [(LOCATION, next)]).into_response());
    };
    let errors = match form.text("action") {
        "remind" => {
            let rows = [
                form_messages::REMINDER,
                form_messages::INVITED_ADDRESS,
                form_messages::EXISTING_INVITATION,
            ];
            rejection.explain(&form_messages::beside("actions", &rows))?
        }
        _ => explain(rejection, "actions")?,
    };
    Ok(page(errors.status(), OneInvitation::read(&gateway, &person, &ids, errors).await?))
}

//! The state of an invitation and of its email, in words.

use api::organisation::v1::{
    DiagnosisReason as Reason, Invitation, InvitationDeliveryState, InvitationState,
};
use gateway_web::{days, language::find_message, markup_with, time, translate};

/// Says in which state an invitation is.
pub(in crate::organisation) fn state_in_words(invitation: &Invitation) -> String {
    translate(match invitation.state() {
        InvitationState::Pending | InvitationState::Unspecified => "invitations-waiting",
        InvitationState::Accepted => "invitations-accepted",
        InvitationState::Declined => "invitations-declined",
        InvitationState::Revoked => "invitations-revoked",
        InvitationState::Expired => "invitations-expired",
    })
}

/// Returns the message for a pending invitation whose link does not work. Its attribute `next` is the advice.
pub(in crate::organisation) fn obstacle(diagnosis: Reason) -> Option<&'static str> {
    match diagnosis {
        Reason::InviterLostRights => Some("obstacle-inviter"),
        Reason::ApplicationUnavailable => Some("obstacle-application"),
        Reason::JoinLinkUnusable => Some("obstacle-join-link"),
        Reason::DomainNotAllowed => Some("obstacle-domain"),
        Reason::MembershipSuspended => Some("obstacle-suspended"),
        Reason::MembershipOutlastsOffer => Some("obstacle-dates"),
        Reason::OrganisationArchived => Some("obstacle-archived"),
        Reason::OrganisationSuspended => Some("obstacle-root-suspended"),
        _ => None,
    }
}

/// Returns the message for an invited person in a list of people, if their link does not work or has not reached them.
pub(in crate::organisation) fn invitee_mark(diagnosis: Reason) -> Option<&'static str> {
    match diagnosis {
        Reason::AddressSuppressed => Some("member-invited.suppressed"),
        Reason::EmailUndelivered => Some("member-invited.undelivered"),
        Reason::EmailDelayed => Some("member-invited.delayed"),
        _ => obstacle(diagnosis),
    }
}

/// Says why the link of an invitation does not work, or else what became of its newest email.
pub(crate) fn mail_in_words(invitation: &Invitation) -> String {
    if let Some(message) = obstacle(invitation.diagnosis()) {
        return translate(message);
    }
    let is_pending = invitation.state() == InvitationState::Pending;
    let state = match invitation.delivery_state() {
        // A later release may give an obstacle with a diagnosis that this one does not know.
        _ if is_pending && !invitation.obstacle.is_empty() => return translate("obstacle-other"),
        _ if invitation.diagnosis() == Reason::EmailDelayed => "mail-delayed",
        InvitationDeliveryState::Unspecified | InvitationDeliveryState::Queued => "mail-queued",
        InvitationDeliveryState::Sent => return translate("mail-sent"),
        InvitationDeliveryState::Failed => "mail-failed",
        InvitationDeliveryState::Bounced => "mail-bounced",
        InvitationDeliveryState::Suppressed => "mail-suppressed",
    };
    with_reason(translate(state), &invitation.delivery_reason)
}

/// Adds the reason to the state of an email, if there are words for it.
pub(crate) fn with_reason(state: String, reason: &str) -> String {
    match find_message(&format!("mail-reason-{reason}")) {
        Some(reason) => format!("{state}: {reason}"),
        None => state,
    }
}

/// Returns the date until which the link of an invitation works.
pub(in crate::organisation) fn valid_until(invitation: &Invitation) -> String {
    days::date(&invitation.expires_at, "")
}

/// Says when the link of an invitation expires, or when a settled invitation was last changed. Returns markup.
pub(crate) fn until_in_words(invitation: &Invitation) -> String {
    match invitation.state() {
        InvitationState::Pending => {
            time::said_in("when-expires", &invitation.expires_at, days::zone(""))
        }
        InvitationState::Expired => time::said("when-expired", &invitation.expires_at),
        _ => time::said("when", &invitation.updated_at),
    }
}

/// Returns the colour of an invitation's mark. Most have none.
pub(in crate::organisation) fn tone(invitation: &Invitation) -> &'static str {
    use InvitationDeliveryState::{Bounced, Failed, Queued, Suppressed};
    match (invitation.state(), invitation.delivery_state()) {
        (InvitationState::Accepted, _) => "done",
        (InvitationState::Pending, _) if !invitation.obstacle.is_empty() => "back",
        (InvitationState::Pending, Failed | Bounced | Suppressed) => "back",
        (InvitationState::Pending, Queued) => "wait",
        _ => "",
    }
}

/// Says what has just been done: `invite`, `reissue` or `revoke`. Returns markup.
///
/// The page knows the action and the number of people from its URL, and everything else from the invitation.
/// An action that does not fit the state of the invitation is not mentioned, because the URL may be forged.
pub(in crate::organisation) fn done_in_words(
    done: &str,
    people: usize,
    invitation: &Invitation,
) -> String {
    let message = match (done, invitation.state()) {
        ("invite", InvitationState::Pending) => "invited-notice",
        ("reissue", InvitationState::Pending) => "invitation-sent-again",
        ("reissue", InvitationState::Accepted) => "invitation-member-reminded",
        ("revoke", InvitationState::Revoked) => "invitation-taken-back",
        _ => return String::new(),
    };
    let date = valid_until(invitation);
    markup_with(message, people, &[("email", &invitation.email), ("date", &date)])
}

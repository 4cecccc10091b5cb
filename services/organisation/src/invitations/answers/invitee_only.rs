//! Only the invitee may accept or decline an invitation, and only as the reader of the invited mailbox.

use kernel::{Sealed, first_id};

use crate::{
    Organisations,
    domain::permission::Permission,
    entity::invitation,
    error::Error,
    foundation::{call::Call, change::Change},
    members::memberships::accounts::Account,
};

/// Refuses everybody but the invitee.
///
/// Callers who may read the invitation get `INVITEE_REQUIRED`. For all others the invitation does not exist.
pub(crate) async fn require_invitee(
    service: &Organisations,
    change: &Change<'_>,
    call: &Call,
    found: &invitation::Model,
) -> Result<(), Error> {
    if found.invitee_id == call.subject {
        return Ok(());
    }
    let rights = service.rights(call, change, found.organisation_id).await?;
    let can_read = rights.allow(Permission::InvitationsRead);
    Err(if can_read { Error::InviteeRequired } else { Error::InvitationNotFound })
}

/// Returns true if a token is that of the invitation's present link.
pub(super) fn is_link(service: &Organisations, link_token: &str, row: &invitation::Model) -> bool {
    service.link_key.open(link_token) == Some(Sealed { id: row.id, generation: row.issue })
}

/// Refuses an answer without the invitation's link, unless the invited mailbox is known to be the account's.
///
/// A mailbox at a work domain can change hands. So an SSO sign-in must have verified it since the invitation was sent.
///
/// `account` is `None` if the invitation had this link, or did not wait for an answer, when the call began.
pub(super) fn require_mailbox(
    service: &Organisations,
    found: &invitation::Model,
    link_token: &str,
    account: Option<&Account>,
) -> Result<(), Error> {
    if is_link(service, link_token, found) {
        return Ok(());
    }
    let account = account.filter(|account| account.email == found.email);
    let account = account.ok_or(Error::LinkRequired)?;
    // The identifier of the event that asked for the present link's email begins with its time.
    let sent = found.mail_event_id.filter(|_| found.mail_event_issue == found.issue);
    let is_verified = sent.zip(account.email_verified_at).is_some_and(|(id, at)| id < first_id(at));
    let is_own = account.is_email_in_doubt == Some(false) || is_verified;
    if is_own { Ok(()) } else { Err(Error::LinkRequired) }
}

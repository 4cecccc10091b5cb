//! Only the invitee may accept or decline an invitation.

use crate::{
    Organisations,
    domain::permission::Permission,
    entity::invitation,
    error::Error,
    foundation::{call::Call, change::Change},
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

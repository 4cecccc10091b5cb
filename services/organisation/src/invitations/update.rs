use api::organisation::v1::{Invitation, UpdateInvitationRequest, UpdateInvitationResponse};
use kernel::{Fields, Malformed, Time, parse_id};

use super::{
    edit::{Edit, apply},
    invitee,
    offer::Offer,
    platform_callback,
};
use crate::{
    Organisations,
    domain::invitation_lifetime::parse_lifetime,
    error::Error,
    foundation::call::Call,
    invitations::{self, answers::acceptance},
    members::memberships::validity_fields::read_moment,
};

/// Changes the fields of a pending invitation that the mask names (AIP-134).
///
/// A non-empty etag must be the current one (AIP-154). The link stays the same, and no email is sent. A
/// corrected name reaches an account that nobody has used ([`invitee::rename_account`]).
///
/// The caller becomes the inviter. Therefore they need `invitations.update` at the organisation, and every
/// permission of the roles offered before and after. Event: `organisation.invitation.updated.v1`.
///
/// An invitation that the inviter has sent to themselves keeps its inviter.
pub(crate) async fn update(
    service: &Organisations,
    call: &Call,
    request: UpdateInvitationRequest,
) -> Result<UpdateInvitationResponse, Error> {
    let UpdateInvitationRequest { invitation, update_mask, request_id: _ } = request;
    let requested = invitation.unwrap_or_default();
    let mask = update_mask.unwrap_or_default().paths;
    let mut fields = Fields::default();
    let id = fields.read("invitation.id", parse_id(&requested.id));
    let now = service.clock.now();
    let read = |fields: &mut Fields, stored: Offer| {
        read_mask(fields, &mask, &requested, stored, now);
        read_expiry(fields, &mask, &requested, now)
    };
    let Some(id) = id else {
        read(&mut fields, Offer::default());
        return Err(Error::Invalid(fields));
    };

    let change = service.begin(call).await?;
    let visible = invitations::lock_visible_to(&change, id, call, change.now).await?;
    let (found, rights) = visible.ok_or(Error::InvitationNotFound)?;
    let expires_at = read(&mut fields, Offer::of(&found));
    let edit = Edit { requested, mask, expires_at, fields };
    let changed = apply(service, &change, call, &rights, &found, edit).await?;
    let changed = platform_callback::for_reader(&change, call, changed, change.now).await?;
    let invitation =
        acceptance::build_proto(service, &change, changed.clone(), None, change.now).await?;
    let answer = change.commit(UpdateInvitationResponse { invitation }).await?;
    if changed.display_name != found.display_name {
        invitee::rename_account(service, &changed).await;
    }
    Ok(answer)
}

/// Checks the fields that the mask names. It tries their values on a copy of the offer.
fn read_mask(
    fields: &mut Fields,
    mask: &[String],
    requested: &Invitation,
    mut checked: Offer,
    now: Time,
) {
    for path in mask {
        if path == "email" {
            let expected = "cannot be changed: revoke the invitation and invite the other address";
            fields.reject("invitation.email", expected);
        } else if path != "expires_at"
            && !checked.read_field(path, requested, now, fields, "invitation.")
        {
            fields.reject("update_mask", Malformed(CHANGEABLE));
        }
    }
    if mask.is_empty() {
        fields.reject("update_mask", Malformed(CHANGEABLE));
    }
}

const CHANGEABLE: &str = "fields that UpdateInvitation can change";

/// Returns the new expiry of the link, or `None` if the mask does not name it.
fn read_expiry(
    fields: &mut Fields,
    mask: &[String],
    requested: &Invitation,
    now: Time,
) -> Option<Time> {
    if !mask.iter().any(|path| path == "expires_at") {
        return None;
    }
    let expected = Malformed("a moment one hour to 90 days ahead");
    let moment = read_moment(fields, "invitation.expires_at", requested.expires_at, now)?;
    let moment = moment.filter(|moment| parse_lifetime(*moment - now).is_ok()).ok_or(expected);
    fields.read("invitation.expires_at", moment)
}

#[cfg(test)]
mod tests;

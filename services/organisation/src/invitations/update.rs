use api::organisation::v1::{
    Invitation, InvitationUpdated, UpdateInvitationRequest, UpdateInvitationResponse,
};
use kernel::{Fields, Malformed, Time, parse_id};
use sea_orm::{IntoActiveModel as _, entity::prelude::*};
use service::Event;

use super::{draft, offer::Offer};
use crate::{
    Organisations,
    applications::Grantor,
    audit::write::Record,
    call::Call,
    change::Change,
    domain::{invitation::parse_life, permission::Permission, rights::Rights},
    entity::{
        application_access,
        invitation::{self, Column, State},
        invitation_word, membership, organisation, person, role,
    },
    error::Error,
    invitations::{self, acceptance},
    memberships::span::read_moment,
};

/// Changes the fields of a pending invitation that the mask names (AIP-134).
///
/// A non-empty etag must be the current one (AIP-154). The link stays the same, and no mail is sent. A
/// corrected name reaches an account that nobody has used ([`draft::rename_account`]).
///
/// The caller becomes the inviter. Therefore they need `invitations.update` at the organisation, and every
/// permission of the roles offered before and after. Event: `organisation.invitation.updated.v1`.
pub(crate) async fn update(
    service: &Organisations,
    call: &Call,
    request: UpdateInvitationRequest,
) -> Result<UpdateInvitationResponse, Error> {
    let UpdateInvitationRequest { invitation, update_mask, request_id: _ } = request;
    let wanted = invitation.unwrap_or_default();
    let mask = update_mask.unwrap_or_default().paths;
    let mut fields = Fields::default();
    let id = fields.read("invitation.id", parse_id(&wanted.id));
    read_mask(&mut fields, &mask, &wanted, service.clock.now());
    let expires_at = read_expiry(&mut fields, &mask, &wanted, service.clock.now());
    let Some(id) = id else { return Err(Error::Invalid(fields)) };

    let change = service.begin(call).await?;
    let visible = invitations::lock_visible_to(&change, id, call, change.now).await?;
    let (found, rights) = visible.ok_or(Error::InvitationNotFound)?;
    let edit = Edit { wanted, mask, expires_at, fields };
    let changed = apply(service, &change, call, &rights, &found, edit).await?;
    let invitation = acceptance::build_proto(&*change, changed.clone(), None, change.now).await?;
    let answer = change.commit(UpdateInvitationResponse { invitation }).await?;
    if changed.display_name != found.display_name {
        draft::rename_account(service, &changed).await;
    }
    Ok(answer)
}

/// A change of an invitation.
#[derive(Default)]
pub(crate) struct Edit {
    pub wanted: Invitation,
    /// The fields of `wanted` that count.
    pub mask: Vec<String>,
    pub expires_at: Option<Time>,
    /// The violations that are known already.
    pub fields: Fields,
}

/// Changes a locked invitation for a caller with these rights at its organisation, by the rules of [`update`].
pub(crate) async fn apply(
    service: &Organisations,
    change: &Change<'_>,
    call: &Call,
    rights: &Rights,
    found: &invitation::Model,
    edit: Edit,
) -> Result<invitation::Model, Error> {
    let Edit { wanted, mask, expires_at, mut fields } = edit;
    let now = change.now;
    let organisation = found.organisation_id;
    rights.require(Permission::InvitationsUpdate)?;
    let offer = read_offer(change, found, &wanted, &mask, &mut fields).await?;
    let resolved = offer.resolve(&**change, organisation, &mut fields, "invitation.").await?;
    if !fields.violations().is_empty() {
        return Err(Error::Invalid(fields));
    }
    let before =
        role::find_stored(&**change, role::assignable_at(organisation), &found.roles).await?;
    let before = before.ok_or(Error::RoleNotFound)?;
    rights.grant(before, call.giver(), found.membership_expires_at)?;
    let grantor = Grantor { kind: call.giver(), rights, to_self: found.invitee_id == call.subject };
    resolved.clone().grant(&grantor, offer.span.expires_at)?;
    offer.require_registered_urls(&resolved)?;
    if found.state_at(now) != State::Pending {
        return Err(Error::NotPending(found.state_at(now)));
    }
    if !db::etag_matches(&wanted.etag, found.version) {
        return Err(Error::EtagMismatch);
    }
    let application_roles = offer.named_access(&resolved);
    let member = (found.invitee_id, organisation);
    let held = membership::roles_not_ended(&**change, &[member], now).await?;
    let place = offer.application.map(|id| (found.invitee_id, organisation, id));
    let access = application_access::held(&**change, place.as_slice()).await?;
    let has_access =
        place.is_none_or(|it| application_access::includes(&access, it, &application_roles));
    if has_access && resolved.roles.are_among(held.get(&member)) {
        return Err(Error::AlreadyMember);
    }

    let changed = invitation::Model {
        roles: resolved.roles.to_string(),
        application_roles: application_roles.to_string(),
        expires_at: expires_at.unwrap_or(found.expires_at),
        remind_at: expires_at.map_or(found.remind_at, |at| service.remind_at(now, at)),
        inviter_id: call.subject,
        inviter_kind: call.giver().into(),
        version: found.version + 1,
        updated_at: now,
        ..offer.apply_to(found.clone())
    };
    save(change, found, &changed).await?;
    person::remember_caller(&**change, call).await?;
    let id = found.id;
    let event = InvitationUpdated {
        invitation_id: id.to_string(),
        organisation_id: organisation.to_string(),
    };
    change.publish([Event::optional("organisation.invitation.updated.v1", id, &event)]).await?;
    let record = Record::of("invitation", id, organisation).invitation(id);
    let record = record.detail(format!("changed={}", mask.join(" ")));
    change.record(invitations::with_offer(record, &changed)).await?;
    Ok(changed)
}

/// Returns the offer of an invitation with the fields that the mask names.
async fn read_offer(
    change: &Change<'_>,
    found: &invitation::Model,
    wanted: &Invitation,
    mask: &[String],
    fields: &mut Fields,
) -> Result<Offer, Error> {
    let names = |field: &str| mask.iter().any(|path| path == field);
    let mut offer = Offer::of(found);
    for path in mask {
        offer.read_field(path, wanted, change.now, &mut Fields::default(), "");
    }
    // The same keys can mean other things in another application.
    if offer.application != found.application_id && !names("application_roles") {
        offer.application_roles.clear();
    }
    offer.check(fields, "invitation.");
    // An invitation from before the rule can still be changed in other ways.
    let policy = organisation::invitation_policy(&**change, found.organisation_id).await?;
    offer.require(policy.required_fields().filter(|field| names(field)), fields, "invitation.");
    Ok(offer)
}

/// Checks the fields that the mask names. Their values are applied after the invitation was loaded.
fn read_mask(fields: &mut Fields, mask: &[String], wanted: &Invitation, now: Time) {
    let mut checked = Offer::default();
    for path in mask {
        if path == "email" {
            let expected = "cannot be changed: revoke the invitation and invite the other address";
            fields.reject("invitation.email", expected);
        } else if path != "expires_at"
            && !checked.read_field(path, wanted, now, fields, "invitation.")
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
    wanted: &Invitation,
    now: Time,
) -> Option<Time> {
    if !mask.iter().any(|path| path == "expires_at") {
        return None;
    }
    let expected = Malformed("a moment one hour to 90 days ahead");
    let moment = read_moment(fields, "invitation.expires_at", wanted.expires_at, now)?;
    let moment = moment.filter(|moment| parse_life(*moment - now).is_ok()).ok_or(expected);
    fields.read("invitation.expires_at", moment)
}

/// Stores the changed invitation, unless another call has changed it since it was read.
async fn save(
    change: &Change<'_>,
    found: &invitation::Model,
    changed: &invitation::Model,
) -> Result<(), Error> {
    let written = invitation::Entity::update_many()
        .set(changed.clone().into_active_model().reset_all())
        .filter(Column::Id.eq(found.id))
        .filter(Column::Version.eq(found.version))
        .filter(Column::State.eq(State::Pending))
        .exec(&**change)
        .await?;
    if written.rows_affected != 1 {
        return Err(Error::EtagMismatch);
    }
    if found.display_name != changed.display_name {
        invitation_word::write(&**change, &[changed]).await?;
    }
    Ok(())
}

#[cfg(test)]
mod tests;

//! The change of a pending invitation. `UpdateInvitation` and `GrantApplicationAccess` make it.

use api::organisation::v1::{Invitation, InvitationUpdated};
use kernel::{AuditDetail, Fields, Mask, Time};
use sea_orm::{IntoActiveModel as _, entity::prelude::*};
use service::Event;

use super::{
    answers::acceptance::inviter_recheck::is_orphan,
    offer::{Offer, privilege},
    platform_callback,
};
use crate::{
    Organisations,
    domain::{permission::Permission, rights::Rights},
    entity::{
        application_access,
        invitation::{self, Column, State},
        invitation_word, membership, organisation, person, role,
    },
    error::Error,
    foundation::{
        audit::write::Record, call::Call, change::Change, grants::Holding, writers::Update,
    },
    invitations,
    outbound::mail_queue,
    shared_rules::{offers::join_links, people},
};

/// A change of an invitation.
#[derive(Default)]
pub(crate) struct Edit {
    pub requested: Invitation,
    /// The fields of `requested` that count.
    pub mask: Vec<String>,
    pub expires_at: Option<Time>,
    /// The violations that are known already.
    pub fields: Fields,
}

/// Changes a locked invitation for a caller with these rights at its organisation, by the rules of `UpdateInvitation`.
pub(crate) async fn apply(
    service: &Organisations,
    change: &Change<'_>,
    call: &Call,
    rights: &Rights,
    found: &invitation::Model,
    edit: Edit,
) -> Result<invitation::Model, Error> {
    let Edit { requested, mask, expires_at, mut fields } = edit;
    let now = change.now;
    let organisation = found.organisation_id;
    rights.require(Permission::InvitationsUpdate)?;
    let mut offer = read_offer(change, found, &requested, &mask, &mut fields).await?;
    call.require_no_other_application(offer.application)?;
    let resolved = offer.resolve(change, organisation, &mut fields, "invitation.").await?;
    if !keeps_callback(change, call, found, &offer, &mask, &mut fields).await? {
        platform_callback::check(&mut offer, &resolved, rights, &mut fields, "invitation.");
    }
    if !fields.violations().is_empty() {
        return Err(Error::Invalid(fields));
    }
    let before = role::find_stored(change, role::assignable_at(organisation), &found.roles).await?;
    let before = before.ok_or(Error::RoleNotFound)?;
    rights.require_to_give(&before, call.grantor_kind(), found.membership_expires_at)?;
    let grantor = join_links::limit_grantor(call.grantor(rights, found.invitee_id), found);
    let offered = resolved.clone().authorise(&grantor, offer.validity.expires_at)?;
    if found.join_link_id.is_some() {
        join_links::require_plain_roles(&offered.roles)?;
    }
    // As with roles, the caller needs the right for the offer before and after.
    grantor.require_to_offer_attributes(&found.attributes())?;
    grantor.require_to_offer_attributes(&offer.attributes)?;
    offer.require_registered_urls(&resolved)?;
    if found.state_at(now) != State::Pending {
        return Err(Error::NotPending(found.state_at(now)));
    }
    if !db::etag_matches(&requested.etag, found.version) {
        return Err(Error::EtagMismatch);
    }
    let application_roles = offer.named_access(&resolved);
    let member = (found.invitee_id, organisation);
    let held = membership::roles_not_ended(change, &[member], now).await?;
    let place = offer.application.map(|id| (found.invitee_id, organisation, id));
    let access = application_access::held(change, place.as_slice()).await?;
    let has_access =
        place.is_none_or(|it| application_access::includes(&access, it, &application_roles));
    if has_access
        && resolved.roles.are_among(held.get(&member))
        && !person::is_unverified(change, found.invitee_id).await?
    {
        let user = rights.allow(Permission::MembersRead).then_some(found.invitee_id);
        return Err(Error::AlreadyMember { user });
    }

    let mut changed = invitation::Model {
        roles: resolved.roles.to_string(),
        application_roles: application_roles.to_string(),
        default_application_role: Some(offer.default_access(&resolved).to_string()),
        expires_at: expires_at.unwrap_or(found.expires_at),
        remind_at: expires_at
            .map_or(found.remind_at, |at| service.remind_at(found.join_link_id, now, at)),
        version: found.version + 1,
        updated_at: now,
        ..offer.apply_to(found.clone())
    };
    let last_day = join_links::admit_until(service, change, &changed, now).await?;
    let end = changed.membership_expires_at;
    let is_too_late = last_day.is_some_and(|last_day| end.is_none_or(|end| end > last_day));
    if is_too_late && end != found.membership_expires_at {
        let why = "an invitation from a join link cannot outlast the person's last day above or below. Invite them personally instead";
        return Err(Fields::rejected("invitation.membership_expires_at", why).into());
    }
    if found.keeps_inviter(call.subject) {
        if is_orphan(change, found, now).await? || is_orphan(change, &changed, now).await? {
            return Err(Error::SelfInvitation);
        }
    } else {
        if found.inviter_id != call.subject {
            let offered = Holding { attributes: changed.attributes(), ..offered };
            privilege::require_named(change, found, offered, &requested, &mask).await?;
        }
        changed.inviter_id = call.subject;
        changed.inviter_kind = call.grantor_kind().into();
    }
    save(change, found, &changed).await?;
    people::remember_caller(change, call).await?;
    let id = found.id;
    let event = InvitationUpdated {
        invitation_id: id.to_string(),
        organisation_id: organisation.to_string(),
    };
    change.publish([Event::optional(api::events::INVITATION_UPDATED, id, &event)]).await?;
    let record = Record::of("invitation", id, organisation).invitation(id);
    let paths = Vec::from_iter(mask.iter().map(String::as_str));
    let record = record.detail(AuditDetail::Changed(Mask::of(&paths)));
    change.record(invitations::with_changes(record, found, &changed)).await?;
    Ok(changed)
}

/// Returns the offer of an invitation with the fields that the mask names.
async fn read_offer(
    change: &Change<'_>,
    found: &invitation::Model,
    requested: &Invitation,
    mask: &[String],
    fields: &mut Fields,
) -> Result<Offer, Error> {
    let names = |field: &str| mask.iter().any(|path| path == field);
    let mut offer = Offer::of(found);
    for path in mask {
        offer.read_field(path, requested, change.now, &mut Fields::default(), "");
    }
    // Roles belong to one application: an offer of its `admin` must not become one of another application's `admin`.
    if offer.application != found.application_id && !names("application_roles") {
        offer.application_roles.clear();
    }
    // Only another choice of the application or its roles gets today's default.
    if offer.application != found.application_id || !found.application_roles.is_empty() {
        offer.default_role = None;
    }
    offer.check(fields, "invitation.");
    // An invitation from before the rule can still be changed in other ways.
    let policy = organisation::invitation_policy(change, found.organisation_id).await?;
    let is_changed = |field: &&str| names(if *field == "role" { "roles" } else { field });
    offer.require(policy.required_fields().filter(is_changed), fields, "invitation.");
    Ok(offer)
}

/// Returns true if the invitation has a hidden callback that stays. Adds violations if a tenant touches it.
async fn keeps_callback(
    change: &Change<'_>,
    call: &Call,
    found: &invitation::Model,
    offer: &Offer,
    mask: &[String],
    fields: &mut Fields,
) -> Result<bool, DbErr> {
    let touched = platform_callback::touched(found, offer, mask);
    if found.platform_callback_hash.is_none() || touched.is_empty() {
        return Ok(found.platform_callback_hash.is_some());
    }
    let at_platform = call.rights(change, organisation::PLATFORM, change.now).await?;
    if at_platform.allow(Permission::InvitationsCreate) {
        return Ok(false);
    }
    for field in touched {
        let why = "cannot be changed: the platform has set the callback of this invitation";
        fields.reject(format!("invitation.{field}"), why);
    }
    Ok(true)
}

/// Stores the changed invitation, unless another call has changed it since it was read.
async fn save(
    change: &Change<'_>,
    found: &invitation::Model,
    changed: &invitation::Model,
) -> Result<(), Error> {
    // The row has its new version already.
    let update = Update::keeping_etag(invitation::Entity, Column::Id.eq(found.id))
        .set_all(changed.clone().into_active_model().reset_all())
        .filter(Column::Version.eq(found.version))
        .filter(Column::State.eq(State::Pending));
    if !update.exec(change).await? {
        return Err(Error::EtagMismatch);
    }
    if found.expires_at != changed.expires_at {
        mail_queue::restart_wait(change, changed).await?;
    }
    if found.display_name != changed.display_name {
        invitation_word::write(change, &[changed]).await?;
    }
    Ok(())
}

//! The people whom a join link does not admit.
//!
//! A link knows its visitor only by an address. So it looks at every account that has had the same mailbox.

use std::collections::BTreeSet;

use kernel::Time;
use sea_orm::{ExprTrait as _, QuerySelect as _, entity::prelude::*};

use super::require_to_offer;
use crate::{
    Organisations,
    domain::{permission::Permission, rights::GrantorKind, role::RoleKey},
    entity::{ancestor, former_mailbox, invitation, membership, organisation::PLATFORM, role},
    error::Error,
    foundation::{
        facts::{self, Departures},
        grants::{Member, MemberKey, ResolvedOffer},
    },
};

/// Returns the last day of a membership that begins by a link: the earliest that the mailbox has above or below.
///
/// It passes an invitation that is not from a link.
///
/// Errors: the invitation would undo a loss, or its invitee can read the link.
pub(crate) async fn admit_until(
    service: &Organisations,
    connection: &db::Connection,
    offer: &invitation::Model,
    now: Time,
) -> Result<Option<Time>, Error> {
    let Some(link) = offer.join_link_id else { return Ok(None) };
    let mut accounts =
        former_mailbox::find_accounts(connection, &service.mailbox_key, &offer.email).await?;
    accounts.insert(offer.invitee_id);
    let accounts = Vec::from_iter(accounts);

    let mut history = facts::find_departures(connection, &accounts).await?;
    let subject = membership::Column::SubjectId;
    let members = db::by_keys::<membership::Entity, _>(connection, &[subject], accounts.clone());
    let members = members.all(connection).await?;
    for member in &members {
        history.entry((member.subject_id, member.organisation_id)).or_default();
    }
    let places = history.keys().map(|(_, place)| *place).collect();
    let related = find_above_or_below(connection, offer.organisation_id, places).await?;
    for (key, departures) in history.into_iter().filter(|(key, _)| related.contains(&key.1)) {
        if departures.was_revoked_since(link)
            || has_lost(connection, offer, key, departures, now).await?
        {
            return Err(Error::InvitationSuperseded);
        }
    }
    if !members.is_empty() && can_read_link(connection, offer, &accounts, now).await? {
        return Err(Error::InvitationSuperseded);
    }
    // A member of the link's own organisation keeps their dates.
    let own = (offer.invitee_id, offer.organisation_id);
    if members.iter().any(|member| (member.subject_id, member.organisation_id) == own) {
        return Ok(None);
    }
    let members = members.iter().filter(|member| related.contains(&member.organisation_id));
    Ok(members.filter_map(|member| member.expires_at).min())
}

/// Returns those of the places that are this organisation, or are above or below it within its root.
async fn find_above_or_below(
    connection: &db::Connection,
    organisation: Uuid,
    places: BTreeSet<Uuid>,
) -> Result<BTreeSet<Uuid>, DbErr> {
    use ancestor::Column::{AncestorId, OrganisationId};
    if places.is_empty() {
        return Ok(places);
    }
    let lower = places.into_iter().chain([organisation]);
    let pairs = db::by_keys::<ancestor::Entity, _>(connection, &[OrganisationId], lower)
        .filter(OrganisationId.eq(organisation).or(AncestorId.eq(organisation)))
        .filter(AncestorId.ne(PLATFORM))
        .select_only()
        .columns([OrganisationId, AncestorId]);
    let pairs: Vec<(Uuid, Uuid)> = pairs.into_tuple().all(connection).await?;
    Ok(pairs.into_iter().flat_map(<[Uuid; 2]>::from).collect())
}

/// Returns true if an account has lost its membership or a part of the offer at one organisation.
///
/// The time of the loss does not matter: a link is not a decision about any one person, so it cannot overrule one.
async fn has_lost(
    connection: &db::Connection,
    offer: &invitation::Model,
    key @ (person, place): MemberKey,
    departures: Departures,
    now: Time,
) -> Result<bool, DbErr> {
    let member = Member::read(connection, person, place).await?;
    let holding = member.as_ref().map(Member::holding);
    let is_out = holding.map_or(departures.has_ended(), |holding| {
        holding.is_suspended || !holding.validity.lasts_beyond(now)
    });
    if is_out || departures.was_excluded() {
        return Ok(true);
    }
    for role in RoleKey::parse_stored(&offer.roles) {
        if !holding.is_some_and(|holding| holding.roles.has_key(&role))
            && facts::has_lost_role(connection, key, role.as_str()).await?
        {
            return Ok(true);
        }
    }
    let Some(application) = offer.application_id else { return Ok(false) };
    let ever = Uuid::nil();
    Ok(facts::has_withdrawn_access(connection, person, place, application, ever).await?
        || facts::has_reduced_access(connection, person, place, application, ever).await?)
}

/// Returns true if one of the accounts gets the link's URL. It could otherwise grant itself more than it may.
async fn can_read_link(
    connection: &db::Connection,
    offer: &invitation::Model,
    accounts: &[Uuid],
    now: Time,
) -> Result<bool, Error> {
    let at = offer.organisation_id;
    let keys = Vec::from_iter(accounts.iter().map(|account| (*account, at)));
    let mut readers = membership::rights_of_all(connection, &keys, now).await?;
    readers.retain(|(account, _), rights| {
        *account == offer.inviter_id || rights.allow(Permission::InvitationsRead)
    });
    if readers.is_empty() {
        return Ok(false);
    }
    let roles = role::find_stored(connection, role::assignable_at(at), &offer.roles).await?;
    let offer = ResolvedOffer::of(connection, offer, roles.ok_or(Error::RoleNotFound)?).await?;
    Ok(readers.values().any(|rights| require_to_offer(&offer, GrantorKind::Person, rights).is_ok()))
}

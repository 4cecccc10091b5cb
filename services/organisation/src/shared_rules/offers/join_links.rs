//! The rules that a join link passes on to its invitations. Nobody has chosen their invitees.

use std::collections::HashSet;

use kernel::{Duration, Time, Uuid};
use sea_orm::{QuerySelect as _, entity::prelude::*, sea_query::LockType};

use crate::{
    domain::role::{Role, RoleKey, Roles},
    entity::{invitation, join_link, organisation},
    error::Error,
    foundation::{change::Change, facts, grants::Member},
};

/// Longest lifetime of an invitation from a join link. Until it is answered or expires, it takes one of the uses.
pub(crate) const JOIN_INVITATION_LIFETIME: Duration = Duration::days(1);

/// Refuses the administrative roles of an organisation.
pub(crate) fn require_plain_roles(roles: &Roles) -> Result<(), Error> {
    if roles.iter().any(Role::is_administrative) {
        Err(Error::JoinLinkRoleAdministrative)
    } else {
        Ok(())
    }
}

/// Locks a link that must be active, before one of its invitations is emailed. `takes_use` is false for a pending one.
pub(crate) async fn lock_active(
    change: &Change<'_>,
    id: Uuid,
    takes_use: bool,
) -> Result<(), Error> {
    if !change.service.allows_join_links {
        return Err(Error::JoinLinksDisabled);
    }
    let link = join_link::Entity::find_by_id(id).lock(LockType::NoKeyUpdate);
    let link = link.one(change.connection()).await?.filter(|link| link.is_active(change.now));
    let link = link.ok_or(Error::JoinLinkEnded)?;
    let uses = join_link::count_uses(change, &[id]).await?.remove(&id);
    if takes_use && link.is_full(uses.unwrap_or_default()) {
        return Err(Error::JoinLinkFull);
    }
    Ok(())
}

/// Returns the links of these invitations that have ended. It makes no query if none is from a link.
pub(crate) async fn find_ended(
    connection: &db::Connection,
    invitations: &[invitation::Model],
    now: Time,
) -> Result<HashSet<Uuid>, DbErr> {
    let mut links = HashSet::from_iter(invitations.iter().filter_map(|offer| offer.join_link_id));
    if !links.is_empty() {
        let active = join_link::active(now).filter(join_link::Column::Id.is_in(links.clone()));
        for link in active.all(connection).await? {
            links.remove(&link.id);
        }
    }
    Ok(links)
}

/// Returns true if the invitee has lost their membership or a part of the offer, at its organisation or above.
///
/// The time of the loss does not matter: a link is not a decision about any one person, so it cannot overrule one.
pub(crate) async fn would_bring_back(
    change: &Change<'_>,
    offer: &invitation::Model,
) -> Result<bool, DbErr> {
    let person = offer.invitee_id;
    let ended = facts::ended_memberships(change, &[person]).await?;
    for place in organisation::chain(change, offer.organisation_id).await? {
        let key = (person, place.id);
        let Some(member) = Member::read(change, person, place.id).await? else {
            if ended.contains(&key) {
                return Ok(true);
            }
            continue;
        };
        let holding = member.holding();
        let has_expired = holding.validity.expires_at.is_some_and(|end| end <= change.now);
        if has_expired || holding.is_suspended || facts::was_excluded(change, key).await? {
            return Ok(true);
        }
        for role in RoleKey::parse_stored(&offer.roles) {
            if !holding.roles.has_key(&role)
                && facts::has_lost_role(change, key, role.as_str()).await?
            {
                return Ok(true);
            }
        }
        let ever = Uuid::nil();
        if let Some(application) = offer.application_id
            && (facts::has_withdrawn_access(change, person, place.id, application, ever).await?
                || facts::has_reduced_access(change, person, place.id, application, ever).await?)
        {
            return Ok(true);
        }
    }
    Ok(false)
}

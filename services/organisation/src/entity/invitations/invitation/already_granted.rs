//! Finds the invitations whose invitees already have all that is offered.

use std::collections::HashMap;

use kernel::Time;
use sea_orm::{QuerySelect as _, entity::prelude::*};

use super::Model;
use crate::entity::{
    application_access::{self, Column as Access},
    membership::{self, Column as Member, State},
    membership_role::{self, Column as HeldRole},
    person, role,
};

/// The way in which a member has all that an invitation offers.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Cover {
    /// The invitation stays pending, but needs no reminder: a group gives some of it and can take that away, or the
    /// membership begins later than offered.
    Provisional,
    ForGood,
}

/// The folded keys of the roles that members have, by subject, organisation and application.
type HeldRoles = HashMap<(Uuid, Uuid, Option<Uuid>), HashMap<String, Cover>>;

/// Returns the covered invitations by identifier, with at most four queries.
///
/// A membership covers nothing if it is suspended, lacks consent or ends before the offer. Nor does that of
/// an unverified address, because the invitation may be meant for another person.
pub(crate) async fn find_covered(
    connection: &db::Connection,
    invitations: &[&Model],
    now: Time,
) -> Result<HashMap<Uuid, Cover>, DbErr> {
    find(connection, invitations, now, |offer, member, now| {
        let useful_until =
            offer.membership_expires_at.unwrap_or(offer.expires_at).min(offer.expires_at);
        let ends_first = member.expires_at.is_some_and(|end| end < useful_until);
        let begins_later = member.valid_from > offer.membership_valid_from.max(Some(now));
        let best = if begins_later { Cover::Provisional } else { Cover::ForGood };
        (!member.lacks_consent && !ends_first).then_some(best)
    })
    .await
}

/// Returns true if the invitee has the offered roles. Unlike [`find_covered`], it compares no dates and needs no consent.
pub(crate) async fn has_offered_roles(
    connection: &db::Connection,
    invitation: &Model,
    now: Time,
) -> Result<bool, DbErr> {
    Ok(!find(connection, &[invitation], now, |_, _, _| Some(Cover::ForGood)).await?.is_empty())
}

async fn find(
    connection: &db::Connection,
    invitations: &[&Model],
    now: Time,
    best_cover: fn(&Model, &membership::Model, Time) -> Option<Cover>,
) -> Result<HashMap<Uuid, Cover>, DbErr> {
    let members = find_members(connection, invitations, now).await?;
    if members.is_empty() {
        return Ok(HashMap::new());
    }
    let held = held_roles(connection, invitations, members.keys().copied().collect()).await?;
    let cover = |it: &Model, application, keys: &str| {
        let roles = held.get(&(it.invitee_id, it.organisation_id, application))?;
        let named = keys.split_whitespace().map(|key| roles.get(&key.to_ascii_lowercase()));
        // If no role is named, any is enough.
        named.min().unwrap_or_else(|| roles.values().max()).copied()
    };
    let covered = invitations.iter().filter_map(|it| {
        let access = match it.application_id {
            Some(id) => cover(it, Some(id), &it.application_roles)?,
            None => Cover::ForGood,
        };
        let cover = cover(it, None, &it.roles)?.min(access);
        let member = members.get(&(it.invitee_id, it.organisation_id))?;
        Some((it.id, best_cover(it, member, now)?.min(cover)))
    });
    Ok(covered.collect())
}

async fn find_members(
    connection: &db::Connection,
    invitations: &[&Model],
    now: Time,
) -> Result<HashMap<(Uuid, Uuid), membership::Model>, DbErr> {
    if invitations.is_empty() {
        return Ok(HashMap::new());
    }
    let invitees = Vec::from_iter(invitations.iter().map(|it| (it.invitee_id, it.organisation_id)));
    let key = [Member::SubjectId, Member::OrganisationId];
    let members = db::by_keys::<membership::Entity, _>(connection, &key, invitees);
    let mut members = members.all(connection).await?;
    members.retain(|it| it.state == State::Active && it.expires_at.is_none_or(|end| end > now));
    if members.is_empty() {
        return Ok(HashMap::new());
    }
    let subjects = Vec::from_iter(members.iter().map(|it| it.subject_id));
    let people = person::of(connection, &subjects).await?;
    members.retain(|it| people.get(&it.subject_id).is_none_or(|it| !it.is_email_unverified));
    Ok(members.into_iter().map(|it| ((it.subject_id, it.organisation_id), it)).collect())
}

async fn held_roles(
    connection: &db::Connection,
    invitations: &[&Model],
    members: Vec<(Uuid, Uuid)>,
) -> Result<HeldRoles, DbErr> {
    let key = [HeldRole::SubjectId, HeldRole::OrganisationId];
    let roles = db::by_keys::<membership_role::Entity, _>(connection, &key, members.clone())
        .inner_join(role::Entity)
        .select_only()
        .columns(key)
        .expr(Expr::value(None::<Uuid>))
        .column(HeldRole::IsFromGroup)
        .column(role::Column::FoldedKey);
    let mut rows: Vec<(Uuid, Uuid, Option<Uuid>, bool, String)> =
        roles.into_tuple().all(connection).await?;
    if invitations.iter().any(|it| it.application_id.is_some()) {
        let key = [Access::SubjectId, Access::OrganisationId];
        let access = db::by_keys::<application_access::Entity, _>(connection, &key, members)
            .inner_join(role::Entity)
            .select_only()
            .columns(key)
            .columns([Access::ApplicationId, Access::IsFromGroup])
            .column(role::Column::FoldedKey);
        rows.append(&mut access.into_tuple().all(connection).await?);
    }
    let mut held = HeldRoles::new();
    for (subject, organisation, application, is_from_group, key) in rows {
        let cover = if is_from_group { Cover::Provisional } else { Cover::ForGood };
        held.entry((subject, organisation, application)).or_default().insert(key, cover);
    }
    Ok(held)
}

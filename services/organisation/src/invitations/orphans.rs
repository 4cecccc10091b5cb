//! Orphans: pending invitations whose inviter has left, or may no longer offer them.

use std::collections::BTreeSet;

use kernel::{Fields, Malformed, Time, Uuid, parse_id};
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*};

use super::answers::acceptance::{self, Acceptance, inviter_recheck::is_orphan};
use crate::{
    Organisations,
    entity::{
        invitation::{BATCH, Column, Entity, Model, State},
        membership,
        organisation::{self, open_subtree},
    },
    error::Error,
    foundation::{call::Call, change::Change, grants::Holding},
    members::roles::default_key,
};

/// Inviters or invitations that one take-over can name, and privileged invitations that are listed for it.
pub(super) const MAX_TAKE_OVER_CHOICES: usize = 100;

/// The orphans among some invitations.
pub(super) struct Orphans {
    pub count: usize,
    /// Those that the caller can take over, and that offer only default roles.
    pub ordinary: Vec<Model>,
    /// Those that the caller can take over, and that offer more.
    pub privileged: Vec<Model>,
}

impl Orphans {
    pub(super) async fn among(
        connection: &db::Connection,
        call: &Call,
        pending: Vec<Model>,
        now: Time,
    ) -> Result<Self, DbErr> {
        let mut found =
            filter(connection, pending, now, |it| matches!(it, Err(Error::InviterLostRight)))
                .await?;
        let mut orphans = Self { count: found.len(), ordinary: Vec::new(), privileged: Vec::new() };
        found.retain(|it| !it.is_to_inviter());
        let inviter_kind = call.grantor_kind().into();
        let by_caller = |it: &Model| Model { inviter_id: call.subject, inviter_kind, ..it.clone() };
        let offers = Vec::from_iter(found.iter().map(by_caller));
        let decisions = evaluate(connection, &offers, now).await?;
        for (orphan, decision) in found.into_iter().zip(decisions) {
            match decision {
                Ok(acceptance) if acceptance.is_privileged => orphans.privileged.push(orphan),
                Ok(_) => orphans.ordinary.push(orphan),
                Err(_) => {}
            }
        }
        Ok(orphans)
    }
}

/// Returns true if an invitation has expired, and would otherwise be a privileged orphan that the caller can take over.
pub(super) async fn is_expired_and_privileged(
    service: &Organisations,
    call: &Call,
    found: &Model,
    now: Time,
) -> Result<bool, DbErr> {
    if found.state_at(now) != State::Expired {
        return Ok(false);
    }
    let renewed =
        Model { state: State::Pending, expires_at: now + service.link_lifetime, ..found.clone() };
    let orphans = Orphans::among(service.database.read(), call, vec![renewed], now).await?;
    Ok(!orphans.privileged.is_empty())
}

pub(super) fn parse_choices(ids: &[String]) -> Result<Vec<Uuid>, Malformed> {
    if ids.len() > MAX_TAKE_OVER_CHOICES {
        return Err(Malformed("at most 100 identifiers"));
    }
    ids.iter().map(|id| parse_id(id)).collect()
}

/// Returns the organisation of a request, and selects the pending invitations that it means.
pub(super) fn select(
    organisation: &str,
    recursive: bool,
    inviters: &[String],
) -> Result<(Uuid, Select<Entity>), Error> {
    let mut fields = Fields::default();
    let organisation = fields.read("organisation_id", parse_id(organisation));
    let inviters = fields.read("inviter_ids", parse_choices(inviters));
    let (organisation, inviters) = organisation.zip(inviters).ok_or(Error::Invalid(fields))?;
    let within = match recursive {
        true => Column::OrganisationId.in_subquery(open_subtree(organisation)),
        false => Column::OrganisationId.eq(organisation),
    };
    let mut pending = Entity::find().filter(within).filter(Column::State.eq(State::Pending));
    if !inviters.is_empty() {
        pending = pending.filter(Column::InviterId.is_in(inviters));
    }
    Ok((organisation, pending))
}

pub(super) fn next_batch(selected: &Select<Entity>, after: Uuid) -> Select<Entity> {
    selected.clone().filter(Column::Id.gt(after)).order_by_asc(Column::Id).limit(BATCH as u64)
}

/// Filters offers by the result that accepting them would have.
pub(super) async fn filter(
    connection: &db::Connection,
    offers: Vec<Model>,
    now: Time,
    keep: fn(&Result<Acceptance, Error>) -> bool,
) -> Result<Vec<Model>, DbErr> {
    let decisions = evaluate(connection, &offers, now).await?;
    Ok(offers.into_iter().zip(decisions).filter(|(_, it)| keep(it)).map(|(it, _)| it).collect())
}

async fn evaluate(
    connection: &db::Connection,
    offers: &[Model],
    now: Time,
) -> Result<Vec<Result<Acceptance, Error>>, DbErr> {
    if offers.is_empty() {
        return Ok(Vec::new());
    }
    let pairs = BTreeSet::from_iter(offers.iter().map(|it| (it.inviter_id, it.organisation_id)));
    let inviters = membership::rights_of_all(connection, &Vec::from_iter(pairs), now).await?;
    acceptance::evaluate(connection, offers, &inviters, now).await
}

/// Refuses to revive more than default roles as a side effect. `offered` is the offer after the edit.
pub(super) async fn refuse_privileged_orphan(
    change: &Change<'_>,
    found: &Model,
    mut offered: Holding,
) -> Result<(), Error> {
    // The roles that the edit adds are the caller's own choice.
    let was_offered = |key: &str| {
        found.application_roles.split_whitespace().any(|it| it.eq_ignore_ascii_case(key))
    };
    for access in offered.access.values_mut() {
        access.roles = access.roles.iter().filter(|it| was_offered(&it.key)).cloned().collect();
    }
    offered.attributes = found.attributes();
    let chain = organisation::chain(change, found.organisation_id).await?;
    if offered.is_privileged(default_key(&chain)) && is_orphan(change, found, change.now).await? {
        return Err(Error::PrivilegedOrphan);
    }
    Ok(())
}

//! Orphans: pending invitations whose inviter has left, or may no longer offer them.

use std::collections::BTreeSet;

use kernel::{Fields, Malformed, Time, Uuid, parse_id};
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*, sea_query::Func};

use super::{
    answers::acceptance::{self, Acceptance},
    offer::privilege,
};
use crate::{
    Organisations,
    entity::{
        invitation::{self, BATCH, Column, Entity, Model, State},
        membership,
        organisation::open_subtree,
    },
    error::Error,
    foundation::call::Call,
};

/// Inviters or invitations that one take-over can name, and privileged invitations that are listed for it.
pub(super) const MAX_TAKE_OVER_CHOICES: usize = 100;

/// Different offers, and then invitations, that a count of invitations to take over checks.
const MAX_CHECKED_OFFERS: usize = 2_000;

/// The orphans among some invitations.
#[derive(Default)]
pub(super) struct Orphans {
    pub count: usize,
    /// Those that the caller can take over, and that are not privileged.
    pub ordinary: Vec<Model>,
    /// Those that the caller can take over, and that are [privileged](privilege).
    pub privileged: Vec<Model>,
}

impl Orphans {
    pub(super) async fn among(
        connection: &db::Connection,
        call: &Call,
        pending: Vec<Model>,
        now: Time,
    ) -> Result<Self, DbErr> {
        let mut found = filter(connection, pending, now, has_lost_inviter).await?;
        let count = found.len();
        if count == 0 {
            return Ok(Self::default());
        }
        found.retain(|it| !it.is_to_inviter());
        let inviter_kind = call.grantor_kind().into();
        let by_caller = |it: &Model| Model { inviter_id: call.subject, inviter_kind, ..it.clone() };
        let offers = Vec::from_iter(found.iter().map(by_caller));
        let decisions = evaluate(connection, &offers, now).await?;
        let takeable = found.into_iter().zip(decisions);
        let takeable = Vec::from_iter(
            takeable.filter_map(|(row, decision)| Some((row, decision.ok()?.offer))),
        );
        let ids = privilege::find_privileged(connection, &takeable).await?;
        let (privileged, ordinary) =
            takeable.into_iter().map(|(row, _)| row).partition(|row| ids.contains(&row.id));
        Ok(Self { count, ordinary, privileged })
    }
}

fn has_lost_inviter(decision: &Result<Acceptance, Error>) -> bool {
    matches!(decision, Err(Error::InviterLostRight))
}

/// Returns the organisation of each orphan among some invitations, and whether there may be more.
pub(crate) async fn locate(
    connection: &db::Connection,
    invitations: Select<Entity>,
    now: Time,
) -> Result<(Vec<Uuid>, bool), DbErr> {
    let pending = invitations.filter(Column::State.eq(State::Pending));
    let (candidates, has_more) = find_candidates(connection, pending, now).await?;
    let mut places = Vec::new();
    for batch in candidates.chunks(BATCH) {
        let found = filter(connection, batch.to_vec(), now, has_lost_inviter).await?;
        places.extend(found.iter().map(|it| it.organisation_id));
    }
    Ok((places, has_more))
}

/// Returns the pending invitations that may be orphans, and whether there may be more.
pub(super) async fn find_candidates(
    connection: &db::Connection,
    pending: Select<Entity>,
    now: Time,
) -> Result<(Vec<Model>, bool), DbErr> {
    let pending = pending.filter(invitation::is_unexpired(now));
    let (inviters, has_more) = find_inviters(connection, pending.clone(), now).await?;
    if inviters.is_empty() {
        return Ok((Vec::new(), has_more));
    }
    let theirs = pending.filter(Column::InviterId.is_in(inviters)).order_by_asc(Column::Id);
    let candidates = theirs.limit(MAX_CHECKED_OFFERS as u64).all(connection).await?;
    let has_more = has_more || candidates.len() == MAX_CHECKED_OFFERS;
    Ok((candidates, has_more))
}

/// Returns the inviters of offers that cannot be accepted, and whether there may be more.
///
/// Every overview asks this, so one invitation stands for all that make the same offer.
async fn find_inviters(
    connection: &db::Connection,
    pending: Select<Entity>,
    now: Time,
) -> Result<(BTreeSet<Uuid>, bool), DbErr> {
    let samples: Vec<(Uuid, String)> = pending
        .select_only()
        .column(Column::OrganisationId)
        .expr(Func::min(Expr::col(Column::Email)))
        .group_by(Column::OrganisationId)
        .group_by(Column::InviterId)
        .group_by(Column::Roles)
        .group_by(Column::ApplicationId)
        .group_by(Column::ApplicationRoles)
        .group_by(Column::MembershipExpiresAt)
        .group_by(Column::Attributes.eq(""))
        .limit(MAX_CHECKED_OFFERS as u64)
        .into_tuple()
        .all(connection)
        .await?;
    let mut inviters = BTreeSet::new();
    for batch in samples.chunks(BATCH) {
        let recipients = Vec::from_iter(batch.iter().map(|(at, email)| (*at, email.as_str())));
        let offers = invitation::of_recipients(connection, &recipients);
        let offers = offers.filter(Column::State.eq(State::Pending)).all(connection).await?;
        let refused = filter(connection, offers, now, Result::is_err).await?;
        inviters.extend(refused.iter().map(|it| it.inviter_id));
    }
    Ok((inviters, samples.len() == MAX_CHECKED_OFFERS))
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

//! Decides who may review a member.

use std::collections::HashMap;

use kernel::{Time, Uuid};
use sea_orm::DbErr;

use super::{current_rights::Held, require_to_manage};
use crate::{
    domain::{
        permission::Permission,
        rights::{Denied, Rights},
    },
    entity::{access_review::Model, access_review_item as item, membership},
    error::Error,
    foundation::{call::Call, change::Change},
    shared_rules::approvals::approver_search::find_holders,
};

/// A person who can review through a role at `place`, with their rights there.
pub(super) struct Reviewer {
    pub id: Uuid,
    pub place: Uuid,
    rights: Rights,
}

/// Returns the reviewers of these organisations, in their order.
pub(super) async fn at(
    change: &Change<'_>,
    review: &Model,
    places: &[Uuid],
) -> Result<Vec<Reviewer>, DbErr> {
    let mut pairs = Vec::new();
    for &place in places {
        let ids = find_holders(change, place, Permission::MembersRemove, &[], change.now).await?;
        pairs.extend(ids.into_iter().map(|id| (id, place)));
    }
    let mut rights = membership::rights_of_all(change, &pairs, change.now).await?;
    let build = |(id, place)| Some(Reviewer { id, place, rights: rights.remove(&(id, place))? });
    let people = pairs.into_iter().filter_map(build);
    Ok(people.filter(|it| require_permissions(review, &it.rights).is_ok()).collect())
}

/// Keeps an item's reviewing organisation if somebody there may decide it. Otherwise, uses the first reviewer who may.
pub(super) fn assign(people: &[Reviewer], review: &Model, member: &Held, row: &mut item::Model) {
    let allowed = people.iter().filter(|it| may_decide(review, it, member));
    let chosen = allowed.min_by_key(|it| Some(it.place) != row.reviewer_organisation_id);
    row.reviewer_organisation_id = chosen.map(|it| it.place);
    row.reviewer_id = chosen.map(|it| it.id);
}

pub(super) fn may_decide(review: &Model, who: &Reviewer, member: &Held) -> bool {
    require(review, who.id, &who.rights, member).is_ok()
}

/// Requires that a subject may decide on a member. Keeping needs the same rights as removing.
pub(super) fn require(
    review: &Model,
    subject: Uuid,
    rights: &Rights,
    member: &Held,
) -> Result<(), Error> {
    require_permissions(review, rights)?;
    if subject == member.subject {
        return Err(Error::SelfReview);
    }
    if review.application_id.is_none() {
        rights.require_to_hold(&member.roles)?;
    }
    Ok(())
}

pub(super) fn require_permissions(review: &Model, rights: &Rights) -> Result<(), Denied> {
    require_to_manage(rights)?;
    review.application_id.map_or(Ok(()), |_| rights.require(Permission::ApplicationsGrant))
}

/// Returns the caller's rights at each of these organisations, with one query.
pub(crate) async fn rights_at_each(
    connection: &db::Connection,
    call: &Call,
    places: &[Uuid],
    now: Time,
) -> Result<HashMap<Uuid, Rights>, DbErr> {
    let pairs = Vec::from_iter(places.iter().map(|place| (call.subject, *place)));
    let rights = membership::rights_of_all(connection, &pairs, now).await?;
    let held = |place: Uuid| rights.get(&(call.subject, place)).cloned().unwrap_or_default();
    let bounds = call.bounds(connection, places).await?;
    Ok(places.iter().map(|&place| (place, bounds.usable(held(place), place))).collect())
}

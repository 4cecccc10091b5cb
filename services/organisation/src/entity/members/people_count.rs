//! The totals of a list that has members and invited people.

use std::collections::HashSet;

use api::organisation::v1::PeopleCount;
use sea_orm::{QuerySelect as _, entity::prelude::*};

use crate::entity::{invitation, membership};

/// The cap of [`db::count`].
const CAP: u16 = 1_000;

/// Returns the number of entries, at most 1000, and below that number their people.
///
/// A person can have several entries only in a list that `spans_organisations`.
pub(crate) async fn of(
    connection: &db::Connection,
    members: Option<Select<membership::Entity>>,
    invited: Option<Select<invitation::Entity>>,
    spans_organisations: bool,
) -> Result<(i32, Option<PeopleCount>), DbErr> {
    let invitations = count(connection, invited.clone()).await?;
    let entries = count(connection, members.clone()).await? + invitations;
    if entries >= i32::from(CAP) {
        return Ok((CAP.into(), None));
    }
    if !spans_organisations {
        return Ok((entries, Some(PeopleCount { total: entries, invited: invitations })));
    }
    let members = people(connection, members, membership::Column::SubjectId).await?;
    let invited = people(connection, invited, invitation::Column::InviteeId).await?;
    let total = i32::try_from(invited.union(&members).count()).unwrap_or_default();
    let invited = i32::try_from(invited.difference(&members).count()).unwrap_or_default();
    Ok((entries, Some(PeopleCount { total, invited })))
}

async fn count<E: EntityTrait>(
    connection: &db::Connection,
    rows: Option<Select<E>>,
) -> Result<i32, DbErr> {
    let Some(rows) = rows else { return Ok(0) };
    db::count(connection, rows).await
}

async fn people<E: EntityTrait>(
    connection: &db::Connection,
    rows: Option<Select<E>>,
    person: E::Column,
) -> Result<HashSet<Uuid>, DbErr> {
    let Some(rows) = rows else { return Ok(HashSet::new()) };
    let ids = rows.select_only().column(person).limit(u64::from(CAP)).into_tuple::<Uuid>();
    Ok(ids.all(connection).await?.into_iter().collect())
}

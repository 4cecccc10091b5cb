//! The platform's staff who manage other people's accounts.

use kernel::Time;
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*};

use super::{Column, Entity, rights_of_all};
use crate::{domain::permission::Permission, entity::organisation::PLATFORM};

/// The most members of the platform that are looked at.
const CANDIDATES: u64 = 500;

/// Returns the people who have `users.manage` at the platform, in the order of joining.
pub(crate) async fn find_managers(
    connection: &db::Connection,
    now: Time,
) -> Result<Vec<Uuid>, DbErr> {
    let staff = Entity::find()
        .filter(Column::OrganisationId.eq(PLATFORM))
        .filter(Column::IsServiceAccount.eq(false))
        .order_by_asc(Column::Id)
        .limit(CANDIDATES)
        .all(connection)
        .await?;
    let mut places: Vec<_> = staff.iter().map(|it| (it.subject_id, PLATFORM)).collect();
    let rights = rights_of_all(connection, &places, now).await?;
    places.retain(|place| rights.get(place).is_some_and(|it| it.allow(Permission::UsersManage)));
    Ok(places.into_iter().map(|(subject, _)| subject).collect())
}

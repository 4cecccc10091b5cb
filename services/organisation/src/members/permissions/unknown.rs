//! A permission that no role of its application has is denied to everybody. The answer says so, to show a typo.

use std::collections::BTreeSet;

use db::DbErr;
use kernel::{Time, Uuid};
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _};

use super::SCOPE;
use crate::{
    entity::role,
    foundation::{application_lookup::find_visible_to, call::Call},
};

/// Returns those of some applications' permissions that no role has, if the caller may see the application.
///
/// With the scope `permissions.check`, the caller also learns this of an application that does not exist.
pub(super) async fn among<'a>(
    connection: &db::Connection,
    call: &Call,
    permissions: impl IntoIterator<Item = (Uuid, &'a str)>,
    now: Time,
) -> Result<BTreeSet<(Uuid, &'a str)>, DbErr> {
    let mut unknown = BTreeSet::from_iter(permissions);
    if unknown.is_empty() {
        return Ok(unknown);
    }
    let roles = role::Entity::find()
        .filter(role::Column::OwnerId.is_in(applications(&unknown)))
        .filter(role::Column::IsApplicationRole.eq(true));
    for role in roles.all(connection).await? {
        let has = |key: &str| role.application_permissions.split_whitespace().any(|own| own == key);
        unknown.retain(|(application, key)| *application != role.owner_id || !has(key));
    }
    for id in applications(&unknown) {
        let may_see = match call.application {
            Some(own) => own == id,
            None => {
                call.has_scope(SCOPE) || find_visible_to(connection, id, call, now).await?.is_some()
            }
        };
        unknown.retain(|(application, _)| *application != id || may_see);
    }
    Ok(unknown)
}

fn applications(permissions: &BTreeSet<(Uuid, &str)>) -> BTreeSet<Uuid> {
    permissions.iter().map(|(application, _)| *application).collect()
}

use api::organisation::v1::Role;
use db::migration::{Feature, is_blocked};
use kernel::{Fields, Malformed, Mask, is_plain_permission};

use crate::{
    domain::{application_permission, permission::Permissions},
    entity::role,
    error::Error,
};

/// Reads what a role allows and who can grant it, for the request that creates it and the one that changes it.
///
/// It sets the fields of `row` that the mask names. The permissions of an application's role are its own words,
/// all others are Usher's. Violations have `prefix` before the name of their field.
pub(crate) fn read(
    fields: &mut Fields,
    prefix: &str,
    mask: &Mask,
    from: &Role,
    row: &mut role::Model,
) {
    if mask.has("permissions") {
        let path = format!("{prefix}permissions");
        if row.is_application_role {
            let keys = application_permission::read_all(fields, &path, &from.permissions);
            row.application_permissions = keys.unwrap_or_default();
        } else {
            let permissions = Permissions::read(fields, &path, &from.permissions);
            row.permissions = permissions.unwrap_or_default().bits();
        }
    }
    if mask.has("invitable") {
        row.invitable = from.invitable;
    }
    if mask.has("given_below") {
        row.given_below = from.given_below;
        if !row.is_application_role {
            fields.reject(format!("{prefix}given_below"), ONLY_OF_APPLICATION);
        }
    }
    if mask.has("applies_below") {
        row.applies_below = from.applies_below;
        if row.applies_below && !row.is_application_role {
            fields.reject(format!("{prefix}applies_below"), ONLY_OF_APPLICATION);
        }
    }
}

/// Refuses a new permission whose spelling a running release does not know. `before` are the stored ones.
pub(crate) async fn require_known_spelling(
    connection: &db::Connection,
    role: &role::Model,
    before: &str,
) -> Result<(), Error> {
    let is_new = |key: &&str| before.split(' ').all(|stored| stored != *key);
    let mut added = role.application_permissions.split_whitespace().filter(is_new);
    if !added.all(is_plain_permission)
        && is_blocked(connection, Feature::PermissionSpellings).await?
    {
        return Err(Error::UpgradeInProgress);
    }
    Ok(())
}

/// The error for `given_below` or `applies_below` of another role.
const ONLY_OF_APPLICATION: Malformed = Malformed("only for a role of an application");

use api::organisation::v1::Role;
use kernel::{Fields, Malformed, Mask};

use crate::{
    domain::{application_permission, permission::Permissions},
    entity::role,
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

/// The error for `given_below` or `applies_below` of another role.
const ONLY_OF_APPLICATION: Malformed = Malformed("only for a role of an application");

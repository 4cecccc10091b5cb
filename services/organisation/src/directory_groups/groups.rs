//! The groups that directories send with SCIM, and the roles that their members get.
//!
//! A change of a group, a mapping or a person only queues the people whom it affects. The reconciler then compares
//! their roles with what they are due, so a group of any size changes within one short request.
//!
//! | File | Content |
//! |---|---|
//! | `members` | adds and removes members, and queues them |
//! | `reconciler`, `mapped_roles` | work through the queue, and change one membership |
//! | `mass_removal_alert`, `ownerless_root_alert`, `metrics` | mass removals and roots without an owner |
//! | `origins` | the groups from which a member's roles come |
//! | `provisioned` | people with the names of their groups |
//! | `cleanup` | follows the end of a directory or an account |

pub(crate) mod cleanup;
pub(crate) mod create;
pub(crate) mod delete;
pub(crate) mod find;
pub(crate) mod list;
pub(crate) mod list_people;
mod mapped_roles;
mod mass_removal_alert;
mod members;
pub(crate) mod metrics;
pub(crate) mod origins;
pub(crate) mod ownerless_root_alert;
pub(crate) mod provisioned;
pub(crate) mod reconciler;
pub(crate) mod remove_member;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod update;

use std::collections::BTreeSet;

use kernel::{Fields, Malformed, Uuid, parse_id};

use crate::{
    Organisations,
    entity::directory,
    error::Error,
    foundation::{call::Call, change::Change},
};

/// The scope that only the identity service has.
const SCOPE: &str = "groups.provision";

/// Members of one SCIM group.
const MAX_GROUP_MEMBERS: i32 = 50_000;

/// Characters in the name or the external identifier of a SCIM group.
const MAX_GROUP_NAME_CHARS: usize = 256;

/// The size of a request that names that many members.
pub(crate) const REQUEST_BYTES: usize = 2 << 20;

/// Begins a change of a directory's groups, with the directory locked and as the actor.
async fn begin<'a>(
    service: &'a Organisations,
    call: &'a Call,
    directory: Uuid,
) -> Result<Change<'a>, Error> {
    if !call.has_scope(SCOPE) && !call.is_usher() {
        return Err(Error::ScopeMissing(SCOPE));
    }
    let mut change = service.begin(call).await?;
    if !directory::lock(&change, directory).await? {
        return Err(Error::DirectoryNotFound);
    }
    change.act_as(directory, call.action);
    Ok(change)
}

/// Reads the name of a group. It stays as it was sent, because a directory compares it with its own.
pub(crate) fn parse_name(text: &str) -> Result<String, Malformed> {
    let name = parse_text(text).ok().filter(|it| !it.trim().is_empty());
    name.ok_or(Malformed("1 to 256 characters, without control characters"))
}

fn parse_text(text: &str) -> Result<String, Malformed> {
    let is_plain = text.chars().count() <= MAX_GROUP_NAME_CHARS && !text.contains(char::is_control);
    let expected = Malformed("at most 256 characters, without control characters");
    is_plain.then(|| text.to_owned()).ok_or(expected)
}

fn read_ids(fields: &mut Fields, field: &str, ids: &[String]) -> Option<BTreeSet<Uuid>> {
    fields.read(field, ids.iter().map(|id| parse_id(id)).collect::<Result<_, _>>())
}

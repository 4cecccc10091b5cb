//! A demotion gives a new role, but no new right. So it works in a suspended root.

use std::collections::BTreeSet;

use kernel::{Time, Uuid};

use super::Holding;
use crate::domain::{
    rights::Rights,
    role::{BuiltIn, Role, Roles},
};

/// Returns true if a change adds only roles that allow no more than the member's direct roles.
///
/// Roles from groups do not count, because the new ones would outlive them.
pub(super) fn adds_only_lesser_roles(
    rights: &Rights,
    before: &Holding,
    after: &Holding,
    now: Time,
) -> bool {
    let direct = |roles: &Roles| -> Roles {
        roles.iter().filter(|it| !before.from_groups.contains(&it.id)).cloned().collect()
    };
    let added = after.without(before);
    let has_lesser_access = added.access.iter().all(|(application, access)| {
        let held = before.access.get(application).map(|it| direct(&it.roles)).unwrap_or_default();
        let is_kept = |id| after.access.get(application).is_some_and(|it| it.roles.contains(id));
        access.roles.iter().all(|new| {
            let is_default = new.id == access.default_role;
            // An application may go by the key of a role without permissions, such as `admin`.
            (is_default || !new.application_permissions.is_empty())
                && held.iter().any(|old| !is_kept(old.id) && is_lesser(new, old, is_default))
        })
    });
    let permissions = rights.given_by_all(&direct(&before.roles));
    has_lesser_access
        && rights.given_by_all(&added.roles).is_subset_of(permissions)
        && !after.renews(before, now)
}

/// Returns true if a change takes a role in an application away, and leaves no greater direct one.
pub(super) fn is_in(application: Uuid, before: &Holding, after: &Holding) -> bool {
    let kept = after.access.get(&application).into_iter().flat_map(|access| access.roles.iter());
    let kept = Vec::from_iter(kept.filter(|role| !after.from_groups.contains(&role.id)));
    before.without(after).access.get(&application).is_some_and(|lost| {
        let is_replaced = |old: &Role| {
            // An application may go by the key of a role without permissions. Only a default `user` is known to be low.
            let is_least = old.id == lost.default_role && old.key == BuiltIn::User.key();
            (is_least || !old.application_permissions.is_empty())
                && kept.iter().any(|new| is_lesser(old, new, is_least))
        };
        !lost.roles.iter().all(is_replaced)
    })
}

/// Returns true if a role of an application allows less than another.
///
/// An application may go by the keys alone. So of two roles that look alike, only the default role is the lesser.
fn is_lesser(role: &Role, other: &Role, is_default: bool) -> bool {
    let wanted: BTreeSet<_> = role.application_permissions.split_whitespace().collect();
    let held: BTreeSet<_> = other.application_permissions.split_whitespace().collect();
    let is_within = wanted.is_subset(&held) && (other.applies_below || !role.applies_below);
    let is_alike = wanted == held && role.applies_below == other.applies_below;
    is_within && (is_default || !is_alike)
}

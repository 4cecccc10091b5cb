//! The roles in the `roles` claim, which names no organisation.

use std::collections::BTreeSet;

use api::organisation::v1::ClientAccess;

use crate::entity::{application, role};

/// Returns the roles of a person with access, for an application that does not look at organisations.
///
/// A school's `admin` must not be an `admin` of the whole application. So only the roles at its own organisation
/// count, and the default role if every organisation could give it.
pub(super) fn flat_roles(
    application: &application::Model,
    access: &[ClientAccess],
    default: Option<&role::Model>,
) -> Vec<String> {
    let own = application.organisation_id.to_string();
    let held = access.iter().filter(|it| it.organisation_id == own).flat_map(|it| &it.roles);
    let default = default.filter(|role| role.given_below != Some(false)).map(|role| &role.key);
    held.chain(default).cloned().collect::<BTreeSet<_>>().into_iter().collect()
}

//! The privileged parts of an orphan's offer. They work again only if the new inviter has chosen them.

use std::collections::{BTreeMap, BTreeSet};

use api::organisation::v1::Invitation;
use kernel::Uuid;
use sea_orm::DbErr;

use crate::{
    domain::role::{BuiltIn, Role, Roles},
    entity::{invitation::Model, organisation},
    error::Error,
    foundation::{change::Change, facts, grants::Holding},
    invitations::answers::acceptance::inviter_recheck::is_orphan,
    members::roles::default_key,
};

/// Returns the invitations whose offer [is privileged](Holding::is_privileged), or has a default role that their own
/// inviter has defined, edited or made the default. It costs one query for each inviter.
pub(crate) async fn find_privileged(
    connection: &db::Connection,
    offers: &[(Model, Holding)],
) -> Result<BTreeSet<Uuid>, DbErr> {
    let places = offers.iter().map(|(row, _)| row.organisation_id);
    let chains = organisation::chains(connection, places).await?;
    let mut privileged = BTreeSet::new();
    let mut defaults = BTreeMap::<Uuid, Vec<(Uuid, Uuid)>>::new();
    for (row, offer) in offers {
        let chain = chains.get(&row.organisation_id).map_or(&[][..], Vec::as_slice);
        if offer.is_privileged(default_key(chain)) {
            privileged.insert(row.id);
            continue;
        }
        // The inviter may have shaped a role itself, or the setting that makes it the default.
        let mut sources = offer.role_ids();
        sources.extend(offer.access.keys());
        if offer.roles.iter().any(|role| role.key != BuiltIn::User.key()) {
            sources.extend(chain.iter().map(|node| node.id));
        }
        let of_inviter = defaults.entry(row.inviter_id).or_default();
        of_inviter.extend(sources.into_iter().map(|source| (source, row.id)));
    }
    for (inviter, uses) in defaults {
        let sources = BTreeSet::from_iter(uses.iter().map(|(source, _)| *source));
        let shaped = facts::shaped_by(connection, inviter, &Vec::from_iter(sources)).await?;
        privileged
            .extend(uses.iter().filter(|(source, _)| shaped.contains(source)).map(|(_, id)| id));
    }
    Ok(privileged)
}

/// Refuses an edit that would revive a privileged part of an orphan without naming it.
///
/// `offer` is the offer after the edit. `requested` and `mask` are those of the edit.
pub(crate) async fn require_named(
    change: &Change<'_>,
    found: &Model,
    mut offer: Holding,
    requested: &Invitation,
    mask: &[String],
) -> Result<(), Error> {
    let is_masked = |field: &str| mask.iter().any(|path| path == field);
    let names = |field: &str, keys: &[String], role: &Role| {
        is_masked(field) && keys.iter().any(|key| key.eq_ignore_ascii_case(&role.key))
    };
    let unnamed = |roles: &Roles, is_named: &dyn Fn(&Role) -> bool| -> Roles {
        roles.iter().filter(|role| !is_named(role)).cloned().collect()
    };
    // A key in `roles` means a role of the application only if the organisation has none with it.
    let is_ambiguous =
        |role: &Role| offer.roles.iter().any(|other| other.key.eq_ignore_ascii_case(&role.key));
    offer.access.retain(|_, access| {
        access.roles = unnamed(&access.roles, &|role| {
            names("application_roles", &requested.application_roles, role)
                || names("roles", &requested.roles, role) && !is_ambiguous(role)
        });
        !access.roles.is_empty()
    });
    offer.roles = unnamed(&offer.roles, &|role| names("roles", &requested.roles, role));
    offer.attributes = (offer.attributes)
        .filter(|key| !(is_masked("attributes") && requested.attributes.contains_key(key)));
    if is_orphan(change, found, change.now).await?
        && !find_privileged(change, &[(found.clone(), offer)]).await?.is_empty()
    {
        return Err(Error::PrivilegedOrphan);
    }
    Ok(())
}

//! Resolves the memberships in a person's line.

use std::collections::HashSet;

use kernel::{Attributes, Time, Uuid};
use transfer::{MAX_MEMBERSHIPS, Membership, Person};

use super::catalogue::Catalogue;
use crate::{
    domain::{
        role::{RoleKey, Roles},
        validity::Validity,
    },
    entity::organisation::PLATFORM,
    foundation::grants::Holding,
    members::roles::default_key,
};

/// The seconds from 1970 to the year 10000, which the API cannot express.
const END_OF_TIME: i64 = 253_402_300_800;

/// What a line grants at one organisation.
pub(super) struct Offer {
    pub organisation: Uuid,
    pub holding: Holding,
    /// The applications for which the line names no role, and `None` if it names none for the organisation.
    pub defaults: Vec<Option<Uuid>>,
    pub lacks_consent: bool,
}

/// Returns the memberships that have not ended, or the reason why the line is wrong.
pub(super) fn resolve(
    catalogue: &Catalogue,
    person: &Person,
    now: Time,
    losses: &mut Vec<String>,
) -> Result<Vec<Offer>, String> {
    if person.memberships.len() > MAX_MEMBERSHIPS {
        return Err(format!("memberships: expected at most {MAX_MEMBERSHIPS} in one line"));
    }
    let mut offers = Vec::new();
    let mut places = HashSet::new();
    for (index, membership) in person.memberships.iter().enumerate() {
        let offer = resolve_one(catalogue, membership, losses);
        let offer = offer.map_err(|reason| format!("memberships[{index}]: {reason}"))?;
        if !places.insert(offer.organisation) {
            return Err(format!("memberships[{index}]: the line names this organisation twice"));
        }
        let has_ended = offer.holding.validity.expires_at.is_some_and(|end| end <= now);
        offers.extend((!has_ended).then_some(offer));
    }
    Ok(offers)
}

fn resolve_one(
    catalogue: &Catalogue,
    membership: &Membership,
    losses: &mut Vec<String>,
) -> Result<Offer, String> {
    let Membership {
        organisation,
        roles,
        applications,
        valid_from,
        expires_at,
        suspended,
        lacks_consent,
        attributes,
    } = membership;
    let chain = catalogue.chain(organisation)?;
    let place = &chain[0];
    let validity = Validity { valid_from: *valid_from, expires_at: *expires_at };
    let is_time = |at: &Time| (0..END_OF_TIME).contains(&at.timestamp());
    if !validity.ends_after_beginning() || !valid_from.iter().chain(expires_at).all(is_time) {
        return Err("expected times from 1970 to 9999, and an end after the beginning".to_owned());
    }
    if roles.is_empty() && place.id == PLATFORM {
        return Err("roles: the platform has no default role".to_owned());
    }
    let mut defaults = Vec::from_iter(roles.is_empty().then_some(None));
    let roles = find_roles(catalogue, place.root_id, roles, default_key(chain), losses);
    let roles = roles.map_err(|why| format!("{organisation}: {why}"))?;
    let mut holding = Holding { is_suspended: *suspended, ..Holding::new(roles, validity) };
    holding.attributes =
        Attributes::parse(attributes).map_err(|why| format!("attributes: {why}"))?;
    for (reference, keys) in applications {
        let usable = catalogue.usable(reference, chain)?;
        let application = &usable.application;
        defaults.extend(keys.is_empty().then_some(Some(application.id)));
        let default = match keys.is_empty() {
            true => catalogue.roles.values().find(|it| it.id == application.default_role_id),
            false => None,
        };
        let default = default.map_or("", |it| &it.key);
        let roles = find_roles(catalogue, application.id, keys, default, losses);
        holding = holding.with_access(&usable, roles.map_err(|why| format!("{reference}: {why}"))?);
    }
    Ok(Offer { organisation: place.id, holding, defaults, lacks_consent: *lacks_consent })
}

/// Returns the roles with these keys, or else the default one. It leaves out those that were deleted in Usher.
fn find_roles(
    catalogue: &Catalogue,
    owner: Uuid,
    keys: &[String],
    default: &str,
    losses: &mut Vec<String>,
) -> Result<Roles, String> {
    // A member can have more roles than one request may name.
    let keys: Result<Vec<_>, _> =
        keys.iter().map(|it| RoleKey::parse(it).map(|it| it.folded())).collect();
    let mut keys = keys.map_err(|malformed| format!("roles: {malformed}"))?;
    keys.extend(keys.is_empty().then(|| default.to_ascii_lowercase()));
    let mut roles = Vec::new();
    for key in keys {
        match catalogue.role(owner, &key)? {
            Some(role) => roles.push(role),
            None => losses.push(format!("the role {key} was deleted in Usher, and is not granted")),
        }
    }
    Ok(roles.into_iter().collect())
}

//! The `source_id` and `callback_url` of an invitation for an application of the platform.
//!
//! Usher signs them with a secret that the application trusts for all tenants. So only callers with rights at the
//! platform set or read them. Otherwise one tenant could have another's reference signed.

use db::DbErr;
use kernel::{Fields, Malformed, Time};

use super::Offer;
use crate::{
    domain::{permission::Permission, rights::Rights},
    entity::{
        invitation::{Model, callback_hash},
        organisation::PLATFORM,
    },
    foundation::{call::Call, grants::ResolvedOffer},
};

/// Hides the callback of an offer for such an application. Adds violations if the caller may not set it.
pub(crate) fn check(
    offer: &mut Offer,
    resolved: &ResolvedOffer,
    rights: &Rights,
    fields: &mut Fields,
    prefix: &str,
) {
    offer.platform_callback_hash = None;
    let found = resolved.application.as_ref().filter(|it| it.application.is_of_platform());
    let Some(found) = found else { return };
    let may_set = rights.allow_from(found.distance, Permission::InvitationsCreate);
    let parts =
        [("source_id", !offer.source_id.is_empty()), ("callback_url", offer.callback.is_some())];
    if parts.iter().any(|(_, is_set)| *is_set) {
        let url = offer.callback.clone().map(String::from).unwrap_or_default();
        offer.platform_callback_hash =
            Some(callback_hash(found.application.id, &url, &offer.source_id));
    }
    for (field, is_set) in parts {
        if is_set && !may_set {
            let expected = Malformed("no value: only the platform sets it for this application");
            fields.reject(format!("{prefix}{field}"), expected);
        }
    }
}

/// Returns the fields of an update that touch a hidden callback.
///
/// Naming a field counts even if its value stays. Otherwise the answer would confirm a guess.
pub(crate) fn touched<'a>(found: &Model, offer: &Offer, mask: &'a [String]) -> Vec<&'a str> {
    let is_diverted = found.application_id.is_some() && offer.application != found.application_id;
    let touches = |path: &&str| match *path {
        "source_id" | "callback_url" => true,
        "application_id" => is_diverted,
        _ => false,
    };
    mask.iter().map(String::as_str).filter(touches).collect()
}

/// Returns true if the caller may read hidden callbacks.
pub(crate) async fn may_read(
    connection: &db::Connection,
    call: &Call,
    now: Time,
) -> Result<bool, DbErr> {
    Ok(call.rights(connection, PLATFORM, now).await?.allow(Permission::InvitationsRead))
}

/// Returns an invitation for an answer to this caller. Only a hidden callback costs a query.
pub(crate) async fn for_reader(
    connection: &db::Connection,
    call: &Call,
    row: Model,
    now: Time,
) -> Result<Model, DbErr> {
    let is_shown = row.platform_callback_hash.is_some() && may_read(connection, call, now).await?;
    Ok(if is_shown { row.showing_callback() } else { row })
}

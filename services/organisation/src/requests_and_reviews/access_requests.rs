//! Access requests: a member asks for a role or an application, and another person approves or rejects it.
//! An administrator can propose a role for a member.

pub(crate) mod approve;
pub(crate) mod count;
pub(crate) mod create;
pub(crate) mod get;
pub(crate) mod get_mail;
pub(crate) mod list;
mod list_filter;
pub(crate) mod list_own;
pub(crate) mod reject;
pub(crate) mod remind_and_expire;
pub(crate) mod reopen;
#[cfg(test)]
mod tests;
mod view;
pub(crate) mod withdraw;

use api::organisation::v1 as proto;
use db::DbErr;
use kernel::{Time, Uuid};
use sea_orm::{EntityTrait as _, QueryFilter as _};

use crate::{
    domain::{
        permission::Permission,
        rights::{GrantorKind, Rights},
    },
    entity::{
        access_request::{Entity, Model, State},
        membership, organisation, person,
    },
    error::Error,
    foundation::{call::Call, change::Change, grants::Holding},
    shared_rules::{approvals::who_may_decide::RequestFacts, offers},
};

/// Checks that the caller may decide on the request: see [`RequestFacts::require`].
///
/// `rights` are the caller's. They must be locked, so that nobody takes them away before the transaction ends.
async fn require_to_decide(
    change: &Change<'_>,
    call: &Call,
    found: &Model,
    rights: &Rights,
    grantor_kind: GrantorKind,
) -> Result<Option<Holding>, Error> {
    let facts = RequestFacts::read(change, std::slice::from_ref(found), change.now).await?;
    facts.require(found, call.subject, rights, grantor_kind)
}

/// Returns the kind of grantor that the caller is for a rejection. It grants nothing, so it needs no confirmation.
fn kind_for_rejection(call: &Call) -> GrantorKind {
    if call.manages { GrantorKind::Person } else { call.grantor_kind() }
}

/// Requires that the organisation allows the email domain of a person who would become a member there.
async fn require_domain(
    change: &Change<'_>,
    requester: Uuid,
    organisation: Uuid,
) -> Result<(), Error> {
    let now = change.now;
    if membership::find_not_ended(change, requester, organisation, now).await?.is_some() {
        return Ok(());
    }
    let policy = organisation::invitation_policy(change, organisation).await?;
    let person = person::Entity::find_by_id(requester).one(change.connection()).await?;
    offers::require_address(change, &policy, &person.ok_or(Error::UserNotFound)?.email).await
}

/// Refuses requests that are settled or expired.
fn require_pending(found: &Model, now: Time) -> Result<(), Error> {
    match found.state_at(now) {
        State::Pending => Ok(()),
        state => Err(Error::AccessRequestSettled { state: state.as_str() }),
    }
}

/// Reads the request again after a change, and returns its API form.
async fn reload(change: &Change<'_>, found: &Model) -> Result<proto::AccessRequest, Error> {
    let again = Entity::find_by_id(found.id).one(change.connection()).await?;
    let again = again.ok_or(Error::AccessRequestNotFound)?;
    Ok(view::build_proto(change, again, change.now).await?)
}

/// Returns the error for a request that another call has settled first.
async fn already_settled(change: &Change<'_>, found: &Model) -> Result<Error, DbErr> {
    let again = Entity::find_by_id(found.id).one(change.connection()).await?;
    let state = again.map_or(found.state, |again| again.state_at(change.now));
    Ok(Error::AccessRequestSettled { state: state.as_str() })
}

/// Finds a request that the caller may see.
///
/// Requesters see their own requests. The person who proposed a request sees it as long as they see the
/// organisation. Everybody else needs `requests.read` there.
pub(crate) async fn find_visible_to(
    connection: &db::Connection,
    id: Uuid,
    call: &Call,
    now: Time,
) -> Result<Option<Model>, DbErr> {
    let Some(found) = Entity::find_by_id(id).filter(call.sees_request()).one(connection).await?
    else {
        return Ok(None);
    };
    call.set_organisation(found.organisation_id);
    if found.requester_id == call.subject {
        return Ok(Some(found));
    }
    let rights = membership::rights(connection, call.subject, found.organisation_id, now).await?;
    let needed = match found.proposed_by == Some(call.subject) {
        true => Permission::OrganisationsRead,
        false => Permission::RequestsRead,
    };
    Ok(rights.for_action(call.action).allow(needed).then_some(found))
}

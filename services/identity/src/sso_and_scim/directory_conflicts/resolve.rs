use api::identity::v1::{
    ConflictDecision, DirectoryConflictKind as Kind, ResolveDirectoryConflictRequest,
    ResolveDirectoryConflictResponse,
};
use db::Connection;
use kernel::{Fields, Malformed, Uuid, parse_id};
use sea_orm::EntityTrait as _;
use service::Caller;

use super::{changes::Change, question::Question};
use crate::{
    Identity,
    entity::{directory_conflict::Entity, directory_domain, user},
    error::Error,
    foundation::{
        directory_managers::{Manager, find_managed},
        standings::Standings,
    },
    sso_and_scim::scim_provisioning::{self, people, waiting_users},
};

/// Decides a conflict, and matches the SCIM users in it again.
///
/// Needs a manager. Events: `identity.user.changed.v1`, `identity.session.logout.v1`.
pub(crate) async fn resolve(
    identity: &Identity,
    caller: &Caller,
    request: ResolveDirectoryConflictRequest,
) -> Result<ResolveDirectoryConflictResponse, Error> {
    let decision = request.decision();
    let ResolveDirectoryConflictRequest { id, decision: _ } = request;
    let id = Fields::only("id", parse_id(&id))?;
    if decision == ConflictDecision::Unspecified {
        let expected = Malformed("same_person or different_person");
        return Err(Fields::rejected("decision", expected).into());
    }
    let is_same = decision == ConflictDecision::SamePerson;
    let manager = require_to_decide(identity, caller, id).await?;
    let asked = read(identity.database.read(), id, is_same).await?;
    let directory = asked.conflict.directory_id;
    let account = asked.conflict.account_id;

    if is_same && asked.conflict.kind() == Kind::LateDelete {
        let deactivated = people::deactivate(identity, directory, account).await;
        deactivated.map_err(|error| Error::Internal(error.detail.to_owned()))?;
        return Ok(ResolveDirectoryConflictResponse {});
    }
    // The groups go first: any failure then leaves the conflict open, and repeating the decision completes it.
    if !is_same && asked.retires() && asked.wanted.record.is_some() {
        scim_provisioning::leave_groups(identity, directory, account).await?;
    }

    let tx = identity.database.begin().await?;
    let change = Change::lock(identity, &tx, (caller, manager), directory, account).await?;
    let mut change = change.ok_or(Error::ConflictNotFound)?;
    let question = read(&tx, id, is_same).await?;
    if question.retires() != asked.retires() {
        return Err(Error::ConflictNotResolved);
    }
    let conflict = &question.conflict;
    Entity::delete_by_id(id).exec(&*tx).await?;
    let mut stand_in = None;
    match (conflict.kind(), is_same) {
        (Kind::Deactivation, false) => change.free().await?,
        (Kind::Deactivation, true) => change.keep_suspended().await?,
        (Kind::LateDelete, _) => {}
        // The provider may never send a leaver again, and a vouch could let their successor in.
        (_, true) if !conflict.is_claimant_active => change.suspend().await?,
        (_, true) if conflict.is_sso => {
            change.vouch_for_subject(conflict.claimant_hash.clone()).await?
        }
        (_, true) => {
            change.vouch_for_user(conflict.claimant_hash.clone(), &conflict.claimant_id).await?
        }
        (_, false) if question.retires() => {
            stand_in = change.retire(&question.wanted, &conflict.claimant_id).await?
        }
        (_, false) if conflict.is_predecessor() => {
            let own = conflict.own_account_id.unwrap_or_default();
            waiting_users::stop_waiting(&tx, directory, own).await?;
        }
        (_, false) => change.give_up_address(question.new_address.as_ref()).await?,
    }
    let ended = change.finish().await?;
    tx.commit().await?;
    identity.mark_ended(&ended).await;

    // The claimant comes first, because the account's earlier holder may wait for the same address.
    for user in conflict.own_account_id.into_iter().chain(stand_in).chain([account]) {
        waiting_users::match_user(identity, directory, user).await?;
    }
    waiting_users::match_address(identity, directory, &conflict.account_email).await?;
    Ok(ResolveDirectoryConflictResponse {})
}

/// Requires a manager of the conflict's directory. A root decides only about accounts that are its alone.
async fn require_to_decide(
    identity: &Identity,
    caller: &Caller,
    id: Uuid,
) -> Result<Manager, Error> {
    let database = identity.database.read();
    let Some(conflict) = Entity::find_by_id(id).one(database).await? else {
        return Manager::of(identity, caller, None).await;
    };
    let (row, manager) = find_managed(identity, caller, conflict.directory_id).await?;
    manager.require_on(&row)?;
    if let Some(limits) =
        Standings::limiting(identity, manager, &row, &[conflict.account_id]).await?
    {
        let account = user::Entity::find_by_id(conflict.account_id).one(database).await?;
        if !account.is_some_and(|account| limits.is_own(row.id, &account)) {
            return Err(Error::ScopeMissing("platform owner"));
        }
    }
    Ok(manager)
}

/// Reads a conflict. Fails if it is not open, or does not allow the decision.
async fn read(connection: &Connection, id: Uuid, is_same: bool) -> Result<Question, Error> {
    let conflict = Entity::find_by_id(id).one(connection).await?.ok_or(Error::ConflictNotFound)?;
    let domains = directory_domain::of(connection, conflict.directory_id).await?;
    let question = Question::read(connection, &domains, conflict).await?;
    let question = question.ok_or(Error::ConflictNotFound)?;
    let is_allowed = if is_same { question.can_be_same() } else { question.can_be_different() };
    if is_allowed { Ok(question) } else { Err(Error::ConflictNotResolved) }
}

use api::identity::v1::{
    ConflictDecision, DirectoryConflictKind as Kind, ResolveDirectoryConflictRequest,
    ResolveDirectoryConflictResponse, UserChange,
};
use db::Connection;
use kernel::{EmailAddress, Fields, Malformed, Uuid, parse_id};
use sea_orm::{
    ActiveModelTrait as _, ColumnTrait as _, EntityTrait as _, IntoActiveModel as _,
    QueryFilter as _, QuerySelect as _, sea_query::LockType,
};
use service::Caller;

use super::{changes::Change, decisions};
use crate::{
    Identity,
    entity::{
        directory,
        directory_conflict::{Column, Entity, Model},
        scim_user, user,
    },
    error::Error,
    foundation::permissions::require_owner,
    sso_and_scim::scim_provisioning,
};

/// Decides a conflict, so that the next attempt of the directory or the person succeeds.
///
/// The refused request is not repeated: the person may have left since, and the directory could not have said so.
///
/// Only the platform owner may do this. Events: `identity.user.changed.v1`, `identity.session.logout.v1`, or
/// `identity.directory.changed.v1`.
pub(crate) async fn resolve(
    identity: &Identity,
    caller: &Caller,
    request: ResolveDirectoryConflictRequest,
) -> Result<ResolveDirectoryConflictResponse, Error> {
    let decision = request.decision();
    let ResolveDirectoryConflictRequest { id, decision: _ } = request;
    let id = Fields::only("id", parse_id(&id))?;
    if decision == ConflictDecision::Unspecified {
        let expected =
            Malformed("same_person, different_person, separate_identifiers or new_identifiers");
        return Err(Fields::rejected("decision", expected).into());
    }
    let is_same = decision == ConflictDecision::SamePerson;
    require_owner(identity, caller).await?;
    let database = identity.database.read();
    let found = Entity::find_by_id(id).one(database).await?.ok_or(Error::ConflictNotFound)?;
    let Model { directory_id, account_id, .. } = found;
    let account = user::Entity::find_by_id(account_id).one(database).await?;
    let account = account.ok_or(Error::ConflictNotFound)?;
    let effect = effect_of(database, &found, &account, decision).await?;

    if effect == Effect::Deactivate {
        let deactivated =
            scim_provisioning::people::deactivate(identity, directory_id, account_id).await;
        deactivated.map_err(|error| Error::Internal(error.detail.to_owned()))?;
    }
    // The groups go first: any failure then leaves the conflict open, and repeating the decision completes it.
    if matches!(effect, Effect::Retire { has_record: true }) {
        scim_provisioning::leave_groups(identity, directory_id, account_id).await?;
    }
    if let Effect::TakeRecord(from) = effect {
        scim_provisioning::copy_groups(identity, directory_id, from, account_id).await?;
    }

    let tx = identity.database.begin().await?;
    // A first sign-in locks its account and then shares the directory's key, so a stronger lock could deadlock.
    let lock =
        if effect == Effect::ChangeDirectory { LockType::NoKeyUpdate } else { LockType::KeyShare };
    let directory = directory::by_id(directory_id).lock(lock).one(&*tx).await?;
    let directory = directory.ok_or(Error::ConflictNotFound)?;
    let account = user::lock(&tx, account_id).await?.ok_or(Error::ConflictNotFound)?;
    let conflict = Entity::find_by_id(id).lock_exclusive().one(&*tx).await?;
    let conflict = conflict.ok_or(Error::ConflictNotFound)?;
    // A deactivation has ended the conflict's cause by now.
    if effect != Effect::Deactivate
        && effect != effect_of(&tx, &conflict, &account, decision).await?
    {
        return Err(Error::ConflictNotResolved);
    }
    let mut change = Change { identity, tx: &tx, caller, is_same, account, ended: Vec::new() };
    match effect {
        Effect::ChangeDirectory => {
            change.change_directory(directory, &conflict, decision).await?;
            tx.commit().await?;
            return Ok(ResolveDirectoryConflictResponse {});
        }
        Effect::HandOver => change.same_person(&directory, &conflict).await?,
        Effect::TakeRecord(from) => {
            change.same_person(&directory, &conflict).await?;
            change.take_record(&directory, from, conflict.is_claimant_active).await?;
        }
        Effect::Move(email) => change.take_address(email).await?,
        Effect::Retire { .. } => change.retire(directory_id).await?,
        Effect::Deactivate | Effect::Keep => {}
    }
    change.save(UserChange::Updated, "directory_conflict").await?;
    let ended = change.ended;
    let decided = Model {
        is_same_person: Some(is_same),
        // Account matching compares the name before it follows *Same person*.
        claimant_name: if is_same { conflict.claimant_name.clone() } else { String::new() },
        claimant_email: String::new(),
        claimant_id: String::new(),
        account_email: String::new(),
        attempted_at: identity.clock.now(),
        ..conflict
    };
    // A conflict has gone with its `own_account`, if that was removed.
    let update = Entity::update_many().set(decided.into_active_model().reset_all());
    update.filter(Column::Id.eq(id)).exec(&*tx).await?;
    tx.commit().await?;
    identity.mark_ended(&ended).await;
    Ok(ResolveDirectoryConflictResponse {})
}

/// The effect of a decision on the account in question.
#[derive(PartialEq, Eq)]
enum Effect {
    HandOver,
    /// It is handed over, and gets the SCIM record of this unused account.
    TakeRecord(Uuid),
    /// The decision is about all accounts of the directory.
    ChangeDirectory,
    Keep,
    Move(EmailAddress),
    Retire {
        has_record: bool,
    },
    Deactivate,
}

/// Returns the effect of a decision. Fails if the conflict is not open, or does not allow the decision.
async fn effect_of(
    connection: &Connection,
    conflict: &Model,
    account: &user::Model,
    decision: ConflictDecision,
) -> Result<Effect, Error> {
    if !conflict.is_open(connection, account).await? {
        return Err(Error::ConflictNotFound);
    }
    if !decisions::offered(connection, conflict, account).await?.contains(&decision) {
        return Err(Error::ConflictNotResolved);
    }
    let is_same = match decision {
        ConflictDecision::SamePerson => true,
        ConflictDecision::DifferentPerson => false,
        _ => return Ok(Effect::ChangeDirectory),
    };
    let new_address = match (conflict.kind(), is_same) {
        (Kind::LateDelete, true) => return Ok(Effect::Deactivate),
        (_, true) => {
            return Ok(conflict.own_account_id.map_or(Effect::HandOver, Effect::TakeRecord));
        }
        (Kind::Alias | Kind::LateDelete, false) => return Ok(Effect::Keep),
        (_, false) if conflict.is_predecessor(account) => return Ok(Effect::Keep),
        // A colleague who was only renamed stays in.
        (Kind::FormerAddress, false) => scim_user::new_address(connection, account).await?,
        (_, false) => None,
    };
    let record = scim_user::Entity::find_by_id((account.id, conflict.directory_id));
    let has_record = record.one(connection).await?.is_some();
    Ok(new_address.map_or(Effect::Retire { has_record }, Effect::Move))
}

//! `/Users`: the records that a directory has sent. [`super::account_updates`] applies them to accounts.
//!
//! A write locks the directory and then the account. So the requests for one user run one after another, and the
//! domains cannot change in between.

use db::Transaction;
use kernel::Uuid;
use scim::{Page, UserChange, UserFilter};
use sea_orm::{
    ColumnTrait as _, Condition, EntityTrait as _, PaginatorTrait as _, QueryFilter as _,
    QueryOrder as _, QuerySelect as _, sea_query::LockType,
};
use serde_json::Value;

use super::{
    Call,
    account_updates::{Applied, Update},
    conflicts::{self, USER_NAME_TAKEN},
    deactivation, groups,
    late_deletes::defer_late_delete,
    lost_addresses,
    outcome::{Refusal, Reply, UNAUTHENTICATED},
    reachable_accounts,
};
use crate::{
    Identity,
    accounts::users::{activation, removal::unused_accounts},
    domain::account_matching::{Identifier, State},
    entity::{
        directory, directory_binding, directory_conflict, directory_domain, domain_claim,
        scim_user::{Column, Entity, Model, caseless_hash},
        user,
    },
    foundation::{candidates::Candidates, email_addresses::placeholder},
};

pub(super) async fn list(
    call: &Call<'_>,
    filter: UserFilter,
    page: Page,
) -> Result<Reply, Refusal> {
    let UserFilter { id, user_name, external_id, email, active, matches_nothing } = filter;
    if matches_nothing {
        return Ok(Reply::ok(page.response(0, Vec::new())));
    }
    let matches = Condition::all()
        .add(Column::DirectoryId.eq(call.directory))
        .add_option(id.map(|it| Column::UserId.eq(it)))
        .add_option(user_name.map(|it| Column::UserNameHash.eq(caseless_hash(&it))))
        .add_option(
            external_id.map(|id| Column::ExternalIdHash.is_in(directory_binding::hashes(&id))),
        )
        .add_option(email.map(|it| Column::EmailHash.eq(caseless_hash(&it))))
        .add_option(active.map(|it| Column::IsActive.eq(it)));
    let database = call.identity.database.read();
    let total = Entity::find().filter(matches.clone()).count(database).await?;
    let rows = Entity::find()
        .filter(matches)
        .order_by_asc(Column::SortKey)
        .offset(u64::from(page.offset))
        .limit(u64::from(page.limit))
        .all(database)
        .await?;
    let resources = rows.iter().map(|row| describe(call, row)).collect::<Result<Vec<_>, _>>()?;
    Ok(Reply::ok(page.response(total, resources)))
}

pub(super) async fn get(call: &Call<'_>, id: Uuid) -> Result<Reply, Refusal> {
    let row = Entity::find_by_id((id, call.directory)).one(call.identity.database.read()).await?;
    Ok(Reply::ok(describe(call, &row.ok_or(scim::Error::not_found())?)?))
}

/// Creates a user. [`crate::domain::account_matching`] decides whether that adopts an account, or brings a leaver back.
pub(super) async fn create(call: &Call<'_>, record: &scim::User) -> Result<Reply, Refusal> {
    let clock = &call.identity.clock;
    let mut unused = None;
    let mut ungrouped = None;
    // Each round but the last learns something that it cannot act on inside its transaction.
    'rounds: for _ in 0..5 {
        let tx = call.identity.database.begin().await?;
        let (directory, domains) = lock_directory(&tx, call.directory).await?;
        let mut candidates = Candidates::of_record(&tx, &directory, &domains, record, true).await?;
        let email = match reachable_accounts::address_of(record, &domains) {
            Ok(email) => email,
            Err(refusal) => return deactivation::refuse(call, tx, &candidates, refusal).await,
        };
        let hash = caseless_hash(&record.user_name);
        for found in &mut candidates.accounts {
            let has_name = found.record.as_ref().is_some_and(|it| it.user_name_hash == hash);
            if has_name && found.is_released(&domains) {
                // Nobody can decide about an account out of reach, so its old record would hold the `userName` for ever.
                directory_binding::delete_records(&tx, call.directory, &[found.user.id]).await?;
                tx.commit().await?;
                groups::leave_groups(call.identity, call.directory, found.user.id).await?;
                continue 'rounds;
            }
            if has_name && found.candidate.state == State::Provisioned {
                return Err(conflicts::of_user_name(clock, &candidates.claimant, found));
            }
            if found.candidate.state == State::Leaver
                && found.user.is_new()
                && unused == Some(Some(found.user.id))
            {
                found.candidate.state = State::UnusedLeaver;
            }
        }
        let may_return = candidates.accounts.iter().find(|it| {
            (it.candidate.identifier, it.candidate.state) == (Identifier::Alike, State::Leaver)
                && it.user.is_new()
        });
        if let (Some(leaver), None) = (may_return, unused) {
            tx.commit().await?;
            let without_rights =
                unused_accounts::find_unused(call.identity, [leaver.user.id]).await?;
            unused = Some(without_rights.into_keys().next());
            continue;
        }
        let account = match candidates.decide(clock) {
            // An invitation may be a successor's, and a deactivation would revoke it.
            Ok(Some(found)) if record.active || found.candidate.state != State::Invited => {
                found.user.clone()
            }
            Ok(_) => {
                let stays_with_successor = !record.active
                    && candidates.accounts.iter().any(|it| it.user.email == email.as_str());
                let email =
                    if stays_with_successor { placeholder(clock.new_id()) } else { email.into() };
                let new = activation::lock_or_create(&tx, &email, clock.now()).await?;
                if new.status != user::Status::Invited {
                    // Another request has created it just now.
                    continue;
                }
                new
            }
            Err(conflict) => {
                return deactivation::refuse(call, tx, &candidates, conflicts::refusal(conflict))
                    .await;
            }
        };
        // A new user is in no group, so the provider would never remove them from a leaver's.
        if account.provisioned_by == Some(call.directory) && ungrouped != Some(account.id) {
            tx.commit().await?;
            groups::leave_groups(call.identity, call.directory, account.id).await?;
            ungrouped = Some(account.id);
            continue;
        }
        if candidates.has_history() {
            directory_conflict::settle(&tx, call.directory, candidates.claimant.hash(), None)
                .await?;
        }
        let known = directory_binding::of_link(&directory, &account);
        let blank = Model::new(clock, call.directory, account.id);
        let mut row = directory_binding::bind_record(&directory, &known, blank, record, true)?;
        let adopted = candidates.accounts.iter().find(|it| it.user.id == account.id);
        if let Some(earlier) = adopted.and_then(|it| it.record.as_ref()) {
            row.replaces_soft_deleted = earlier.parse_record()?.is_soft_deleted();
            directory_binding::delete_records(&tx, call.directory, &[account.id]).await?;
        }
        directory_binding::save_record(&tx, &directory, &account, None, &row).await?;
        return adopt(call, tx, &domains, record, row, account).await;
    }
    Err(scim::Error::new(503, "The account keeps changing. Try again later.").into())
}

/// Applies a new record to its account, and commits.
async fn adopt(
    call: &Call<'_>,
    tx: Transaction,
    domains: &[String],
    record: &scim::User,
    row: Model,
    account: user::Model,
) -> Result<Reply, Refusal> {
    let update =
        Update { call, tx: &tx, domains, before: None, after: record, row: &row, deletes: false };
    let applied = update.apply(account).await?;
    let detail = commit(call, tx, applied).await?;
    Ok(Reply::created(row.user_id, describe(call, &row)?).with_detail(detail))
}

/// Applies a PUT or a PATCH, all or nothing.
pub(super) async fn change(
    call: &Call<'_>,
    id: Uuid,
    change: &UserChange,
) -> Result<Reply, Refusal> {
    let tx = call.identity.database.begin().await?;
    let (row, applied) = match write(call, &tx, id, Some(change), false).await {
        Err(refusal) if refusal.error.status < 500 => {
            drop(tx);
            if refusal.deactivates {
                deactivate(call.identity, call.directory, id).await?;
            }
            lost_addresses::note_refused(call, id, change).await?;
            return Err(refusal);
        }
        written => written?,
    };
    let detail = commit(call, tx, applied).await?;
    Ok(Reply::ok(describe(call, &row)?).with_detail(detail))
}

/// Deactivates a user, removes them from all groups, and deletes their record. The account is not erased.
///
/// The deactivation does not wait for the organisation service. The record goes last, so a failed call can be repeated.
pub(super) async fn delete(call: &Call<'_>, id: Uuid) -> Result<Reply, Refusal> {
    let tx = call.identity.database.begin().await?;
    if defer_late_delete(call, &tx, id).await? {
        tx.commit().await?;
        let detail = "This may mean an earlier user. The account stays active, with a conflict.";
        return Ok(Reply::no_content().with_detail(detail));
    }
    let (_, applied) = write(call, &tx, id, None, true).await?;
    commit(call, tx, applied).await?;

    groups::leave_groups(call.identity, call.directory, id).await?;

    let tx = call.identity.database.begin().await?;
    // Another request may have reactivated the user in between.
    let (_, applied) = write(call, &tx, id, None, true).await?;
    directory_binding::delete_records(&tx, call.directory, &[id]).await?;
    Ok(Reply::no_content().with_detail(commit(call, tx, applied).await?))
}

/// Deactivates a user as a request of their directory would.
pub(crate) async fn deactivate(
    identity: &Identity,
    directory: Uuid,
    id: Uuid,
) -> Result<(), scim::Error> {
    let call = &Call::internal(identity, directory);
    let deactivation = async {
        let tx = identity.database.begin().await?;
        let (_, applied) = write(call, &tx, id, None, false).await?;
        commit(call, tx, applied).await
    };
    deactivation.await.map(drop).map_err(|refusal| refusal.error)
}

/// Changes a record and its account. Without a `change`, it deactivates them, and `deletes` prepares a deletion.
async fn write(
    call: &Call<'_>,
    tx: &Transaction,
    id: Uuid,
    change: Option<&UserChange>,
    deletes: bool,
) -> Result<(Model, Applied), Refusal> {
    let (directory, domains) = lock_directory(tx, call.directory).await?;
    let account = user::lock(tx, id).await?;
    let stored = Entity::find_by_id((id, call.directory)).one(&**tx).await?;
    let (mut account, stored) = account.zip(stored).ok_or(scim::Error::not_found())?;
    let before = stored.parse_record()?;
    let apply = |record: scim::User| match change {
        Some(change) => change.apply(&record),
        None => Ok(scim::User { active: false, ..record }),
    };
    let mut after = apply(before.clone())?;
    if let Some(change) = change {
        lost_addresses::note_accepted(tx, &domains, &mut account, &before, change).await?;
    }
    // A PATCH inherits what it leaves out. This has an `externalId`, or is inactive, only if the request says so.
    let stated = apply(scim::User { external_id: None, active: true, ..before.clone() })?;
    // A conflict may have refused an activation or an address, which the stored record therefore lacks.
    let refused = match stated.active {
        true => Vec::new(),
        false => directory_conflict::of_active_user(tx, call.directory, id).await?,
    };
    let was_active = before.active || !refused.is_empty();

    let holder = conflicts::user_name_holder(tx, &stored, &after).await?;
    if holder.is_some() && !after.active {
        // A refusal would discard the deactivation.
        after.user_name.clone_from(&before.user_name);
    }
    // A provider may rename a leaver to free their addresses. Their twin has the earlier ones.
    let person = if after.active { after.clone() } else { before.clone().with_original_name() };
    let mut candidates = Candidates::of_record(tx, &directory, &domains, &person, false).await?;
    candidates.claimant.is_active = after.active;
    // A person whom the platform owner has confirmed replaces the account's `externalId`, even with a nickname.
    let is_confirmed = after.active && candidates.is_confirmed(id);
    let known =
        directory_binding::identifiers(&directory, &account, (!is_confirmed).then_some(&stored))?;
    let is_successor = after.active
        && !is_confirmed
        && conflicts::is_successor(&candidates.claimant, &account, &known, &before);
    // No decision could free the record of another directory's account. After a 404, the provider creates a new user.
    if is_successor && !domain_claim::may_act(tx, call.directory, &account).await? {
        return Err(scim::Error::not_found().into());
    }
    let deactivates = is_successor && conflicts::was_reactivated(&account, &known);
    let conflict =
        conflicts::of_existing(&call.identity.clock, &mut candidates, &account, is_successor);
    if let Some(holder) = holder.filter(|_| after.active) {
        let refusal = Refusal::because_of(holder, USER_NAME_TAKEN);
        return Err(Refusal { listed: conflict, deactivates, ..refusal });
    }
    if let Some(conflict) = conflict.clone().filter(|_| is_successor) {
        return Err(Refusal { deactivates, ..conflicts::refusal(conflict) });
    }
    let mut row = directory_binding::bind_record(
        &directory,
        &known,
        stored.clone(),
        &after,
        stated.external_id.is_some(),
    )?;
    if !before.active {
        directory_binding::confirm_subject(tx, &directory, &mut account).await?;
    }
    let update = Update {
        call,
        tx,
        domains: &domains,
        before: Some(&before),
        after: &after,
        row: &row,
        deletes,
    };
    let applied = update.apply(account.clone()).await;
    let mut applied = applied.map_err(|refusal| Refusal { listed: conflict.clone(), ..refusal })?;
    if !after.active {
        let mut twins = deactivation::listed_twins(tx, &refused).await?;
        twins.extend(candidates.possible_leavers(&[]));
        // A leaver's earlier addresses may be a successor's by now, so a repeated deactivation reaches only new ones.
        twins.retain(|_| was_active);
        let earlier = person.addresses();
        // The deactivation itself may bring a new address. Under another `externalId`, that is a successor's.
        let last = after.clone().with_original_name();
        if conflicts::has_same_external_id(&last, &person) && last.addresses() != earlier {
            let at_last = Candidates::of_record(tx, &directory, &domains, &last, false).await?;
            twins.extend(at_last.possible_leavers(if was_active { &[] } else { &earlier }));
        }
        twins.retain(|twin| *twin != id);
        let ended = deactivation::suspend_all(call, tx, &twins).await?;
        applied.ended.extend(ended.unwrap_or_default());
    }
    // A twin is still listed after the deactivation that has suspended it, but no leaver lists anything new.
    if was_active || after.active {
        if candidates.has_history() {
            let revealed = candidates.revealed_twin().filter(|_| after.active);
            let open = conflict.as_ref().map(|conflict| conflict.account_id).or(revealed);
            directory_conflict::settle(tx, call.directory, candidates.claimant.hash(), open)
                .await?;
        }
        if (&after.user_name, &after.external_id) != (&before.user_name, &before.external_id) {
            directory_conflict::settle_earlier(tx, id, &candidates.claimant).await?;
        }
        if let Some(conflict) = conflict {
            directory_conflict::store(tx, *conflict).await?;
        }
    }
    if holder.is_some() {
        applied.detail = "The user is inactive, and keeps their userName: the new one is taken.";
    }
    if after != before {
        row.updated_at = call.identity.clock.now();
    }
    directory_binding::save_record(tx, &directory, &account, Some(&stored), &row).await?;
    Ok((row, applied))
}

/// Returns a directory with its domains. Until the end of the transaction, nobody changes these, or deletes it.
pub(super) async fn lock_directory(
    tx: &Transaction,
    id: Uuid,
) -> Result<(directory::Model, Vec<String>), Refusal> {
    let found = directory::by_id(id).lock(LockType::KeyShare).one(&**tx).await?;
    Ok((found.ok_or(UNAUTHENTICATED)?, directory_domain::of(tx, id).await?))
}

/// Commits a write, and returns its detail for the request log.
async fn commit(
    call: &Call<'_>,
    tx: Transaction,
    applied: Applied,
) -> Result<&'static str, Refusal> {
    tx.commit().await?;
    call.identity.mark_ended(&applied.ended).await;
    Ok(applied.detail)
}

fn describe(call: &Call<'_>, row: &Model) -> Result<Value, Refusal> {
    let meta = call.meta(row.user_id, row.created_at, row.updated_at);
    Ok(row.parse_record()?.to_json(&meta, &call.projection))
}

//! A SCIM user without a binding waits. Usher keeps it with its groups, and grants and renames nothing.
//!
//! A new user waits on a *stand-in*: an invited account without an address, which can get no rights. A user that has
//! lost its binding waits on its earlier account, because the provider knows it by that `id`.

use std::time::Duration;

use db::{
    Connection, DbErr, Transaction,
    migration::{Feature, is_blocked},
};
use kernel::{Time, Uuid, random_id};
use sea_orm::{
    ActiveModelTrait as _, ActiveValue::Set, ColumnTrait as _, EntityTrait as _, ExprTrait as _,
    IntoActiveModel as _, QueryFilter as _, QueryOrder as _, QuerySelect as _, QueryTrait as _,
    sea_query::Expr,
};
use service::Timer;

use super::{
    Call,
    outcome::Refusal,
    user_writes::{self, Update, Write, Written},
};
use crate::{
    Identity,
    accounts::users::activation::new_row,
    domain::identifiers::{are_equal, differ, stable},
    entity::{
        directory, directory_binding,
        directory_conflict::{self, Claimant},
        scim_user::{self, Column, STAND_IN_INVITED_AT, caseless_hash},
        user::{self, Status},
    },
    error::Error,
    foundation::{
        bindings::{Candidate, find_identified},
        email_addresses::placeholder,
    },
};

/// The most waiting users that are matched again in one step, or compared for one address.
const BATCH: u64 = 100;

impl Update<'_> {
    /// Stores a user who has no binding to the account that it wants. `own` holds the user so far.
    pub(super) async fn wait(
        &self,
        own: Option<Candidate>,
        wanted: &Candidate,
    ) -> Result<Written, Refusal> {
        let clock = &self.call.identity.clock;
        let directory = self.directory.id;
        let mut own = match own {
            Some(own) => own,
            None => {
                Candidate { account: create_stand_in(self.tx, clock.now()).await?, record: None }
            }
        };
        let id = own.account.id;
        let was_bound = own.account.is_active_at(directory);
        if self.after.active && (was_bound || !own.has_active_user()) {
            self.require_upgrade().await?;
        }
        let mut written = Written {
            row: self.row(own.record.as_ref(), id)?,
            detail: "The user waits until the account's holder signs in, or an administrator decides.",
            ..Written::default()
        };
        let is_in_place = id == wanted.account.id;
        if is_in_place {
            let known = own.stable_id()?;
            // Okta reactivates a leaver's user for a successor, and may send the new `externalId` only afterwards.
            if was_bound && known.as_ref().is_some_and(|known| own.account.has_left_as(known)) {
                written.ended = self.suspend_leaver(&mut own.account, known.as_deref()).await?;
            } else if was_bound && self.directory.root_id.is_some() && !own.account.is_in_use() {
                // A release would count as a use, and a deactivation would then end other tenants' invitations.
                self.give_up_unused(&mut own.account).await?;
                // The user may be a successor now, who must not get the roles that were meant for the first person.
                self.report_root_leaver(&own.account).await?;
            } else if was_bound {
                directory_binding::end_address_subject(&mut own.account, directory);
                directory_binding::release(&mut own.account);
                self.save(&mut own.account, &["provisioned_by_id"]).await?;
            }
            written.row.bound_external_id = known;
        } else {
            written.row.bound_external_id = self.after.external_id.as_deref().and_then(stable);
            written.row.waits_for = Some(wanted.account.email.clone());
        }
        self.store(own.record.as_ref(), &written.row).await?;
        if !self.after.active {
            written.detail = "The user is inactive, and is bound to no account.";
            return Ok(written);
        }
        self.free_held().await?;
        let is_renamed = self.claimant().email != wanted.account.email;
        let mut account = if is_in_place { own.account } else { wanted.account.clone() };
        self.leave_address(&mut account).await?;

        // Most holders just sign in. If the account has another address, or has had another user, somebody should ask the employer.
        let conflict = |claimant: &Claimant, user: Uuid| {
            let stand_in = Some(user).filter(|user| *user != wanted.account.id);
            directory_conflict::Model::new(clock, claimant, &wanted.account, stand_in)
        };
        let mut rivals = active_for(self.tx, directory, &wanted.account.email).await?;
        rivals.retain(|rival| rival.user_id != id);
        if let [first] = &rivals[..] {
            let claimant = Claimant::of_record(directory, self.domains, &first.parse_record()?);
            directory_conflict::store(self.tx, conflict(&claimant, first.user_id)).await?;
        }
        if is_renamed || wanted.record.is_some() || wanted.account.is_leaver() || !rivals.is_empty()
        {
            written.conflict = Some(conflict(&self.claimant(), id));
        }
        Ok(written)
    }

    /// Serves 0.6: it would give a waiting user the account, and drop the groups of a user that moves.
    pub(super) async fn require_upgrade(&self) -> Result<(), Refusal> {
        if is_blocked(self.tx, Feature::WaitingUsers).await? {
            let detail = "This user needs a binding, which waits for the end of Usher's upgrade.";
            return Err(scim::Error::new(503, detail).into());
        }
        Ok(())
    }
}

async fn create_stand_in(tx: &Transaction, now: Time) -> Result<user::Model, DbErr> {
    let mut row = new_row(&placeholder(random_id()), now);
    row.invited_at = Set(STAND_IN_INVITED_AT);
    row.insert(&**tx).await
}

/// Stores a user that has lost its account on a new stand-in, and returns that. The user keeps its `id`.
pub(crate) async fn move_to_stand_in(
    tx: &Transaction,
    record: scim_user::Model,
    now: Time,
) -> Result<Uuid, DbErr> {
    let user_id = create_stand_in(tx, now).await?.id;
    let scim_id = Some(record.id());
    let moved =
        scim_user::Model { user_id, scim_id, bound_external_id: None, waits_for: None, ..record };
    scim_user::Entity::insert(moved.into_active_model()).exec_without_returning(&**tx).await?;
    Ok(user_id)
}

/// Lets a user go by its own address at its next match.
pub(crate) async fn stop_waiting(
    connection: &Connection,
    directory: Uuid,
    id: Uuid,
) -> Result<(), DbErr> {
    let update = scim_user::Entity::update_many()
        .col_expr(Column::WaitsFor, Expr::value(None::<String>))
        .filter(Column::UserId.eq(id).and(Column::DirectoryId.eq(directory)));
    update.exec(connection).await.map(drop)
}

/// Returns the active users of a directory that wait for an address.
async fn active_for(
    connection: &Connection,
    directory: Uuid,
    email: &str,
) -> Result<Vec<scim_user::Model>, DbErr> {
    scim_user::waiting_for(connection, vec![email.to_owned()])
        .filter(Column::DirectoryId.eq(directory))
        .filter(Column::IsActive.eq(true))
        .limit(BATCH)
        .all(connection)
        .await
}

/// Returns true if an active user has this address, but waits for another one. A sign-in must not give that person a
/// second account.
pub(crate) async fn is_renamed_to(
    connection: &Connection,
    directory: Uuid,
    email: &str,
) -> Result<bool, DbErr> {
    let hash = caseless_hash(email);
    let has_name = Column::UserNameHash.eq(hash.clone()).and(Column::EmailHash.is_null());
    for has_address in [Column::EmailHash.eq(hash), has_name] {
        let users = scim_user::of(directory).filter(has_address).filter(Column::IsActive.eq(true));
        if users.filter(Column::WaitsFor.ne(email)).one(connection).await?.is_some() {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Returns the timer that matches waiting users again once their address is free.
pub(crate) fn timer(identity: Identity) -> Timer {
    let timer = Timer::polling("identity.waiting-users", identity, |it| Box::pin(match_freed(it)));
    timer.every(Duration::from_secs(10))
}

pub(super) async fn match_freed(identity: &Identity) -> Result<bool, DbErr> {
    let holders = user::Entity::find()
        .filter(
            Expr::col(user::Column::Email.as_column_ref()).equals(Column::WaitsFor.as_column_ref()),
        )
        // A root's directory also waits for an account that is only invited.
        .filter(
            user::Column::Status
                .ne(Status::Invited)
                .or(Column::DirectoryId.in_subquery(directory::of_roots().into_query())),
        );
    let due = scim_user::Entity::find()
        .filter(Column::WaitsFor.is_not_null())
        .filter(Column::IsActive.eq(true))
        .filter(Expr::exists(holders.select_only().column(user::Column::Id).into_query()).not())
        .order_by_asc(Column::WaitsFor);
    let due = due.limit(BATCH).all(identity.database.read()).await?;
    for row in &due {
        match_user(identity, row.directory_id, row.user_id).await.map_err(Error::into_db_error)?;
    }
    Ok(!due.is_empty())
}

/// Matches the users again that have an address which no account in use has.
pub(crate) async fn match_address(
    identity: &Identity,
    directory: Uuid,
    email: &str,
) -> Result<(), Error> {
    let database = identity.database.read();
    let holder = user::Entity::find().filter(user::Column::Email.eq(email)).one(database).await?;
    if holder.as_ref().is_some_and(|holder| holder.is_in_use() || holder.is_active_at(directory)) {
        return Ok(());
    }
    let mut users = active_for(database, directory, email).await?;
    // Releases up to 0.6.0 have accepted renames without moving the account.
    let renamed = scim_user::of(directory).filter(Column::EmailHash.eq(caseless_hash(email)));
    users.extend(renamed.filter(Column::WaitsFor.is_null()).limit(BATCH).all(database).await?);
    for row in users.iter().filter(|row| row.is_active) {
        match_user(identity, directory, row.user_id).await?;
    }
    Ok(())
}

/// Looks for the account of a user again, if the user still exists.
pub(crate) async fn match_user(
    identity: &Identity,
    directory: Uuid,
    id: Uuid,
) -> Result<(), Error> {
    let Err(refusal) =
        user_writes::run(&Call::internal(identity, directory), Write::Match(id)).await
    else {
        return Ok(());
    };
    if refusal.error.status >= 500 {
        return Err(Error::Internal(refusal.error.detail.to_owned()));
    }
    // The directory has lost the domain. Only its next request can change that, so the timer must not keep trying.
    Ok(stop_waiting(identity.database.write(), directory, id).await?)
}

/// Returns the user that the holder of an account binds by signing in under a subject, with a verified address.
///
/// That is the one active user with this address or identifier that waits for this account, or is on an unused one.
pub(crate) async fn find_for_holder(
    connection: &Connection,
    directory: &directory::Model,
    account: &user::Model,
    subject: &str,
    email: Option<&str>,
) -> Result<Option<Uuid>, DbErr> {
    let id = directory.id;
    let can_sign_in = account.status == Status::Active
        || account.is_deactivated_by(id) && !account.has_cause(user::Cause::Administrator);
    if account.is_active_at(id) || account.is_platform_owner || !can_sign_in {
        return Ok(None);
    }
    let own = Candidate::read(connection, id, account.clone()).await?;
    let mut found = Vec::new();
    if own.has_active_user() {
        found.push(own);
    } else {
        let waiting = active_for(connection, id, &account.email).await?;
        let holders = user::Column::Id.is_in(waiting.iter().map(|row| row.user_id));
        let accounts = user::Entity::find().filter(holders);
        let mut accounts =
            if waiting.is_empty() { Vec::new() } else { accounts.all(connection).await? };
        if let Some(email) = email.filter(|email| *email != account.email) {
            let holder = user::Entity::find().filter(user::Column::Email.eq(email));
            accounts.extend(holder.one(connection).await?);
        }
        for other in accounts {
            found.push(Candidate::read(connection, id, other).await?);
        }
        // A linked person's waiting user has found them by its identifier already.
        if account.subject_at(id) != Some(subject) {
            found.extend(find_identified(connection, id, subject).await?);
        }
        found.retain(|other| !other.account.is_in_use());
    }
    let active = found.into_iter().filter_map(|found| found.record).filter(|row| row.is_active);
    let active = Vec::from_iter(active);
    if active.is_empty() {
        return Ok(None);
    }
    let domains = directory.domains(connection).await?;
    let mut users = Vec::new();
    for row in active {
        let record = row.parse_record()?;
        let sent = record.external_id.as_deref();
        let address = scim_user::address_of(&record, &domains);
        let has_address = address.is_some_and(|address| Some(address.as_str()) == email);
        let is_other = directory.requires_equal_ids() && differ(sent, Some(subject));
        let is_theirs = are_equal(sent, Some(subject)) || has_address && !is_other;
        if is_theirs && !users.contains(&row.user_id) {
            users.push(row.user_id);
        }
    }
    Ok(if let [only] = users[..] { Some(only) } else { None })
}

/// Binds a user from [`find_for_holder`]. If that fails, the user keeps waiting for the next sign-in.
pub(crate) async fn bind_for_holder(
    identity: &Identity,
    directory: Uuid,
    user: Uuid,
    account: Uuid,
) {
    let call = Call::internal(identity, directory);
    if let Err(refusal) = user_writes::run(&call, Write::Bind { user, account }).await {
        tracing::warn!(%directory, reason = refusal.error.detail, "a SCIM user keeps waiting");
    }
}

use api::{
    identity::v1::User,
    organisation::v1::{ErrorReason, ImportInvitationsResponse, ImportOutcome},
};
use kernel::{AuditAction, AuditDetail, Duration};
use sea_orm::{
    IntoActiveModel as _, QueryOrder as _, QuerySelect as _,
    entity::prelude::*,
    sea_query::{Expr, LockType, OnConflict},
};
use service::Timer;
use tonic::Status;

use super::{as_previewed, call_of_inviter};
use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{
        invitation_import::{Column, Entity, Model, State},
        invitation_import_row::{self as import_row, State as RowState},
        organisation,
    },
    error::Error,
    foundation::{audit::write::Record, call::Call, change::Change, facts},
    invitations::{
        draft::Draft,
        rows::{DryRunInvitations, Row, check, create, refuse_superseded},
    },
};

/// The maximum of rows in one transaction. The identity service returns this many accounts in one call.
const BATCH: u64 = 100;
/// The time after which another instance repeats a batch that has not been stored.
const LEASE: Duration = Duration::seconds(60);
/// A failed batch keeps its lease, and other instances may take its next turns.
const PROBATION: std::time::Duration =
    std::time::Duration::from_secs(4 * LEASE.num_seconds().unsigned_abs());

/// Returns the timer that checks and invites the people of all imports, one batch after another.
///
/// A batch has the same effect as the same rows in `ImportInvitations`. Its invitations and the outcomes of
/// its rows are stored in one transaction. So after a crash, or if two instances process it, each row still
/// has its effect once.
///
/// The inviter's rights are read for each batch. Without the right to invite, or after a move of the
/// organisation, the import stops. If a limit on invitations is reached, or the root is suspended, it waits.
/// Event: `organisation.invitation.created.v1` for each invitation.
pub(crate) fn timer(service: Organisations) -> Timer {
    Timer::polling("organisation.invitation-imports-run", service, |it| Box::pin(run(it)))
        .with_probation(PROBATION)
}

/// Processes one batch of the import that has waited longest. Returns true if more may be due.
pub(crate) async fn run(service: &Organisations) -> Result<bool, DbErr> {
    let Some(import) = claim(service).await? else {
        return as_previewed::resolve_earlier(service).await;
    };
    match process(service, &import).await {
        Ok(()) => Ok(true),
        Err(Error::Database(error)) => Err(error),
        Err(error) => {
            let code = Status::from(error).code();
            Err(DbErr::Custom(format!("a batch of an import failed: {code:?}")))
        }
    }
}

/// Claims the import whose next batch is due first. `None` if no batch is due, or another instance was
/// faster.
pub(crate) async fn claim(service: &Organisations) -> Result<Option<Model>, DbErr> {
    let now = service.clock.now();
    let due = Entity::find()
        .filter(Column::NextBatchAt.lte(now))
        .filter(organisation::is_not_suspended(Column::OrganisationId))
        .order_by_asc(Column::NextBatchAt);
    let Some(mut due) = due.one(service.database.read()).await? else { return Ok(None) };
    let tx = service.database.begin().await?;
    let claimed = Entity::update_many()
        .col_expr(Column::Batches, Expr::value(due.batches + 1))
        .col_expr(Column::NextBatchAt, Expr::value(now + LEASE))
        .filter(Column::Id.eq(due.id))
        .filter(Column::Batches.eq(due.batches))
        .filter(Column::NextBatchAt.lte(now))
        .exec(&*tx)
        .await?;
    tx.commit().await?;
    due.batches += 1;
    Ok((claimed.rows_affected == 1).then_some(due))
}

/// Locks a claimed import. `None` if it was stopped or deleted since, or another instance has taken over.
async fn lock_claimed(tx: &db::Transaction, claimed: &Model) -> Result<Option<Model>, DbErr> {
    let found = Entity::find_by_id(claimed.id).lock(LockType::NoKeyUpdate).one(&**tx).await?;
    Ok(found.filter(|it| (it.batches, it.state) == (claimed.batches, claimed.state)))
}

/// Processes the next batch of a claimed import.
async fn process(service: &Organisations, claimed: &Model) -> Result<(), Error> {
    if let Some(call) = call_of_inviter(service, claimed).await? {
        return Batch::prepare(service, claimed, call).await?.store(service, claimed).await;
    }
    let change = service.begin_as_usher(AuditAction::InvitationImportsStop).await?;
    let Some(import) = lock_claimed(&change, claimed).await? else { return Ok(()) };
    stop(change, import, &Error::UserNotFound).await
}

/// Some rows of an import that were checked, and are not stored yet.
pub(crate) struct Batch {
    call: Call,
    /// The state that the rows have so far.
    from: RowState,
    stored: Vec<import_row::Model>,
    rows: Vec<Row>,
    /// The invitations to create, each with the index of its row and the invitee's account.
    wanted: Vec<(usize, Draft)>,
    accounts: Vec<User>,
}

impl Batch {
    /// Reads and checks the next rows. Invitees get their accounts, and nothing else is written.
    pub(crate) async fn prepare(
        service: &Organisations,
        claimed: &Model,
        call: Call,
    ) -> Result<Self, Error> {
        let dry_run = (claimed.state == State::Checking).then(DryRunInvitations::default);
        let from = if dry_run.is_some() { RowState::Unchecked } else { RowState::Invitable };
        let stored = import_row::Entity::find()
            .filter(import_row::Column::ImportId.eq(claimed.id))
            .filter(import_row::Column::State.eq(from))
            .order_by_asc(import_row::Column::Id)
            .limit(BATCH);
        let stored = stored.all(service.database.read()).await?;
        let rows = stored.iter().map(|row| as_previewed::load(&call, row));
        let mut rows = rows.collect::<Result<Vec<_>, DbErr>>()?;
        let wanted = check(service, dry_run.as_ref(), &mut rows).await?;
        let database = service.database.read();
        let mut wanted =
            as_previewed::refuse_outdated(database, claimed.id, &stored, &mut rows, wanted).await?;
        let mut accounts = Vec::new();
        if dry_run.is_some() {
            wanted.clear();
        } else if !wanted.is_empty() {
            let drafts = wanted.iter().map(|(_, draft)| draft);
            accounts = Draft::create_accounts(service, drafts).await?;
        }
        Ok(Self { call, from, stored, rows, wanted, accounts })
    }

    /// Creates the invitations, and stores the outcomes of the rows. Does nothing if the import was stopped
    /// since, or if another instance has taken over.
    ///
    /// If the inviter may no longer invite, the import stops, and all rows stay as they are. So another person
    /// can start it again.
    pub(crate) async fn store(self, service: &Organisations, claimed: &Model) -> Result<(), Error> {
        let Self { call, from, mut stored, mut rows, wanted, accounts } = self;
        let change = service.begin(&call).await?;
        let Some(mut import) = lock_claimed(&change, claimed).await? else { return Ok(()) };
        if !facts::moved_since(&change, [import.organisation_id].into(), import.id)
            .await?
            .is_empty()
        {
            return stop(change, import, &Error::OrganisationMoved).await;
        }
        let rights = service.rights(&call, &change, import.organisation_id).await?;
        if rights.suspended {
            return Ok(());
        }
        if let Err(denied) = rights.require_at_known(Permission::InvitationsCreate) {
            return stop(change, import, &denied.into()).await;
        }
        let (wanted, accounts) =
            refuse_superseded(&change, import.id, wanted, accounts, &mut rows).await?;
        if !wanted.is_empty() {
            create(service, &change, &call, wanted, accounts, &mut rows).await?;
        }
        // Rows above a limit stay as they are until the import goes on.
        let wait = rows.iter().filter_map(Row::must_wait).max();
        let mut done = Vec::new();
        for (stored, mut row) in stored.iter_mut().zip(rows) {
            if row.must_wait().is_none() {
                let result = row.take_result()?;
                apply(stored, &row, &result);
                *import.rows_in(from) -= 1;
                *import.rows_in(stored.state) += 1;
                done.push(row);
            }
        }
        save(&change, stored).await?;
        import.paused_until = wait.and_then(|it| Some(change.now + Duration::from_std(it).ok()?));
        import.next_batch_at = Some(import.paused_until.unwrap_or(change.now));
        if *import.rows_in(from) == 0 {
            let is_ready = from == RowState::Unchecked && import.invitable_rows > 0;
            import.state = if is_ready { State::Ready } else { State::Finished };
            import.next_batch_at = None;
        }
        Entity::update(import.into_active_model().reset_all()).exec(change.connection()).await?;
        change.commit(()).await?;
        if from == RowState::Invitable {
            for row in done {
                row.note_refusal(service).await;
            }
        }
        Ok(())
    }
}

/// Writes the outcome into a row.
fn apply(stored: &mut import_row::Model, row: &Row, result: &ImportInvitationsResponse) {
    stored.state = match result.outcome() {
        ImportOutcome::Created if result.invitation_id.is_empty() => RowState::Invitable,
        ImportOutcome::Created => RowState::Invited,
        ImportOutcome::Exists => RowState::Existing,
        ImportOutcome::Differs => RowState::Differing,
        ImportOutcome::Refused | ImportOutcome::Unspecified => RowState::Refused,
    };
    stored.invitation_id = result.invitation_id.parse().ok();
    stored.roles.clone_from(&row.offer.roles);
    if let Some(defaults) = &row.defaults {
        stored.default_application_id = defaults.application;
        stored.default_application_role = Some(defaults.application_role.clone());
    }
    stored.reason.clone_from(&result.reason);
    stored.wrong_column.clone_from(&row.wrong_field);
    stored.message.clone_from(&result.message);
    let reserved = row.reserved_role.clone().unwrap_or_default();
    stored.reserved_role = reserved.display_name;
    stored.reserved_for = reserved.organisation_display_name;
}

/// Stores the outcomes of rows in one statement.
async fn save(tx: &db::Transaction, rows: Vec<import_row::Model>) -> Result<(), DbErr> {
    use import_row::Column::{
        DefaultApplicationId, DefaultApplicationRole, Id, InvitationId, Message, Reason,
        ReservedFor, ReservedRole, Roles, State, WrongColumn,
    };
    if rows.is_empty() {
        return Ok(());
    }
    let exists = OnConflict::column(Id)
        .update_columns([State, InvitationId, Reason, WrongColumn, Message, Roles])
        .update_columns([ReservedRole, ReservedFor, DefaultApplicationId, DefaultApplicationRole])
        .to_owned();
    let rows = rows.into_iter().map(|row| row.into_active_model());
    let insert = import_row::Entity::insert_many(rows).on_conflict(exists);
    insert.exec_without_returning(&**tx).await.map(|_| ())
}

/// Stops an import that cannot go on.
async fn stop(change: Change<'_>, mut import: Model, why: &Error) -> Result<(), Error> {
    let reason = why.reason().map_or("", ErrorReason::as_str);
    (import.state, import.next_batch_at) = (State::Stopped, None);
    import.stop_reason = reason.to_owned();
    let record = Record::of("invitation_import", import.id, import.organisation_id);
    Entity::update(import.into_active_model().reset_all()).exec(change.connection()).await?;
    let record = record.detail(AuditDetail::StopReason(reason));
    change.record_as_usher(AuditAction::InvitationImportsStop, record).await?;
    change.commit(()).await
}

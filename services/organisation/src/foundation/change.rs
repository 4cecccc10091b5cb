use std::ops::Deref;

use db::Transaction;
use kernel::{AuditAction, Time, Uuid};
use prost::Message;
use sea_orm::DbErr;
use service::Event;

use crate::{
    Organisations,
    error::Error,
    foundation::{
        audit::write::{Record, caller_row, directory_row, insert, usher_row},
        call::Call,
        grants::{Difference, Grant, NewMember},
    },
};

/// A transaction with its events, its records in the audit log, and the answer that a retry gets.
///
/// Dropping it without [`Change::commit`] undoes everything.
pub(crate) struct Change<'a> {
    pub service: &'a Organisations,
    actor: Actor<'a>,
    /// The directory that the audit log names instead of the actor, and its action.
    directory: Option<(Uuid, AuditAction)>,
    tx: Transaction,
    /// The time of the change, the same for all its rows.
    pub now: Time,
}

/// The author of a change.
#[derive(Clone, Copy)]
enum Actor<'a> {
    Caller(&'a Call),
    /// Usher itself, on a timer or after an event.
    Usher(AuditAction),
}

impl Organisations {
    /// Begins the change that a call asks for.
    ///
    /// # Errors
    ///
    /// Returns [`Error::Repeated`] with the first answer if the call was carried out before.
    pub(crate) async fn begin<'a>(&'a self, call: &'a Call) -> Result<Change<'a>, Error> {
        let request_key = call.request_key()?;
        let now = self.clock.now();
        let tx = self.database.begin().await?;
        if let Some(answer) = request_key.claim_encoded(&tx, now).await? {
            return Err(Error::Repeated(answer));
        }
        Ok(Change { service: self, actor: Actor::Caller(call), directory: None, tx, now })
    }

    /// Fails as [`Self::begin`] would if the call was carried out before. It keeps no transaction open.
    pub(crate) async fn replay_if_repeated(&self, call: &Call) -> Result<(), Error> {
        if call.request_key()?.get().is_some() {
            drop(self.begin(call).await?);
        }
        Ok(())
    }

    /// Begins a change that several calls share. Each call must write its own records and its answer.
    pub(crate) async fn begin_shared(
        &self,
        action: AuditAction,
        calls: usize,
    ) -> Result<Change<'_>, DbErr> {
        let now = self.clock.now();
        let tx = self.database.begin_for(calls).await?;
        Ok(Change { service: self, actor: Actor::Usher(action), directory: None, tx, now })
    }

    /// Begins a change that Usher makes by itself.
    pub(crate) async fn begin_as_usher(&self, action: AuditAction) -> Result<Change<'_>, DbErr> {
        self.begin_shared(action, 1).await
    }
}

impl<'a> Change<'a> {
    /// Returns the transaction as sea-orm takes it.
    pub(crate) fn connection(&self) -> &db::Connection {
        &self.tx
    }

    /// Makes the following records name a directory as the actor, with this action. So does the change feed.
    pub(crate) fn act_as(&mut self, directory: Uuid, action: AuditAction) {
        self.directory = Some((directory, action));
    }

    /// Makes the following records, and the commit, those of this call.
    pub(crate) fn act_for(&mut self, call: &'a Call) {
        self.actor = Actor::Caller(call);
    }

    /// Makes the following records name Usher as the actor, with this action.
    pub(crate) fn act_as_usher(&mut self, action: AuditAction) {
        self.directory = None;
        self.actor = Actor::Usher(action);
    }

    /// Returns the directory that makes the change, if one does.
    pub(crate) fn directory(&self) -> Option<Uuid> {
        self.directory.map(|(id, _)| id)
    }

    /// Returns the caller who makes the change. `None` for a directory, a timer or an event.
    pub(crate) fn caller(&self) -> Option<Uuid> {
        match (self.directory, self.actor) {
            (None, Actor::Caller(call)) => Some(call.subject),
            _ => None,
        }
    }

    /// Describes a person who joins now, and has agreed to it.
    pub(crate) fn new_member(&self, subject: Uuid, organisation: Uuid) -> NewMember {
        NewMember {
            subject,
            organisation,
            id: self.service.clock.new_id(),
            is_service_account: false,
            lacks_consent: false,
            joined_at: self.now,
        }
    }

    /// Writes a grant: see [`Grant::write`].
    pub(crate) async fn write(&self, grant: &Grant) -> Result<Difference, Error> {
        grant.write(&self.tx, self.directory(), self.now).await
    }

    /// Publishes events with the change.
    pub(crate) async fn publish(&self, events: impl Into<Vec<Event>>) -> Result<(), DbErr> {
        service::publish(&self.tx, &self.service.clock, events).await
    }

    /// Writes a record of the change into the audit log.
    pub(crate) async fn record(&self, record: Record) -> Result<(), DbErr> {
        self.record_each(vec![record]).await
    }

    /// Writes many records of the change into the audit log.
    pub(crate) async fn record_each(&self, records: Vec<Record>) -> Result<(), DbErr> {
        let row = |record| match (self.directory, self.actor) {
            (Some((id, action)), _) => directory_row(self.service, id, action, record, self.now),
            (None, Actor::Caller(call)) => caller_row(self.service, call, record, self.now),
            (None, Actor::Usher(action)) => usher_row(self.service, action, record, self.now),
        };
        insert(&self.tx, records.into_iter().map(row).collect()).await
    }

    /// Writes a record of something that Usher does by itself during a caller's change.
    ///
    /// An example is an old invitation that expires because a new one replaces it.
    pub(crate) async fn record_as_usher(
        &self,
        action: AuditAction,
        record: Record,
    ) -> Result<(), DbErr> {
        insert(&self.tx, vec![usher_row(self.service, action, record, self.now)]).await
    }

    /// Commits, and returns the answer. A retry of the call gets the same answer.
    pub(crate) async fn commit<R: Message>(self, answer: R) -> Result<R, Error> {
        if let Actor::Caller(call) = self.actor {
            return Ok(call.request_key()?.commit(self.tx, answer).await?);
        }
        self.tx.commit().await?;
        Ok(answer)
    }

    /// Commits a part of a call's work, without an answer. A retry of the call continues with the rest.
    pub(crate) async fn commit_batch(self, call: &Call) -> Result<(), Error> {
        if let Some(key) = call.request_key()?.get() {
            db::idempotency::release(&self.tx, key).await?;
        }
        Ok(self.tx.commit().await?)
    }

    /// Commits, unless the request has `validate_only` (AIP-163). Then it only returns the answer.
    pub(crate) async fn commit_unless<R: Message>(
        self,
        validate_only: bool,
        answer: R,
    ) -> Result<R, Error> {
        if validate_only { Ok(answer) } else { self.commit(answer).await }
    }

    /// Commits a change that Usher made by itself.
    pub(crate) async fn commit_as_usher(self) -> Result<(), DbErr> {
        self.tx.commit().await
    }
}

impl Deref for Change<'_> {
    type Target = Transaction;

    fn deref(&self) -> &Transaction {
        &self.tx
    }
}

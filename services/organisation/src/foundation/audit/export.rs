use api::organisation::v1::{AuditFilter, ExportAuditRecordsRequest, ExportAuditRecordsResponse};
use db::DbErr;
use futures::stream;
use kernel::{Fields, Uuid};
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*};
use tonic::{Status, codegen::BoxStream};

use super::{filter::Filter, names};
use crate::{
    Organisations,
    entity::{
        audit_chain,
        audit_record::{self, Column, Entity, Model},
        membership,
    },
    error::Error,
    foundation::call::Call,
};

/// The largest number of records in a message.
const BATCH: u64 = 500;
/// How many records of the chain one query reads. It keeps the query short if the filter matches few records.
const WINDOW: i64 = 10_000;

/// Exports all matching records that have a place in the chain when the call begins, the oldest first.
///
/// Needs `audit.read` at the organisation of the filter, or at the platform if the filter has none. The
/// stream ends with an error if the caller loses this permission. Each message is read from the database only
/// when the client asks for it, so a long chain needs little memory.
pub(crate) async fn export(
    service: &Organisations,
    call: &Call,
    request: ExportAuditRecordsRequest,
) -> Result<BoxStream<ExportAuditRecordsResponse>, Error> {
    let ExportAuditRecordsRequest { filter } = request;
    let is_whole = filter.as_ref().is_none_or(|it| *it == AuditFilter::default());
    let mut fields = Fields::default();
    let filter = Filter::parse(&mut fields, filter);
    let filter = filter.ok_or(Error::Invalid(fields))?;
    let database = service.database.read();
    filter.require(&service.rights(call, database, filter.place()).await?)?;
    // In this order, the export includes the pruning record that names its beginning.
    let after = audit_record::count_pruned(database).await?;
    let head = audit_chain::Entity::find_by_id(1).one(database).await?;
    let end = head.map_or(0, |head| head.sequence);
    let (service, subject) = (service.clone(), call.subject);
    let export = Export { service, subject, filter, after, end };
    Ok(Box::pin(stream::try_unfold(export, move |mut export| async move {
        let after = export.after;
        let answer = export.next().await?;
        // The gap would look like tampering.
        if is_whole && after < end && export.is_pruned_beyond(after).await? {
            return Err(Status::from(Error::EtagMismatch));
        }
        Ok(answer.map(|answer| (answer, export)))
    })))
}

/// The state of an export.
struct Export {
    service: Organisations,
    subject: Uuid,
    filter: Filter,
    /// The sequence of the last record that was read.
    after: i64,
    /// The sequence of the last record to export.
    end: i64,
}

impl Export {
    async fn next(&mut self) -> Result<Option<ExportAuditRecordsResponse>, Error> {
        while self.after < self.end {
            let (database, now) = (self.service.database.read(), self.service.clock.now());
            let place = self.filter.place();
            let rights = membership::rights(database, self.subject, place, now).await?;
            self.filter.require(&rights)?;
            let rows = self.batch().await?;
            if !rows.is_empty() {
                let reader = names::Reader { subject: self.subject, place, rights: &rights };
                let (names, _) = reader.read(self.service.database.read(), &rows, now).await?;
                let records = rows.into_iter().map(Model::into_proto).collect();
                return Ok(Some(ExportAuditRecordsResponse { records, names }));
            }
        }
        Ok(None)
    }

    async fn is_pruned_beyond(&self, sequence: i64) -> Result<bool, Error> {
        Ok(audit_record::count_pruned(self.service.database.read()).await? > sequence)
    }

    async fn batch(&mut self) -> Result<Vec<Model>, DbErr> {
        let until = self.end.min(self.after + WINDOW);
        let rows = Entity::find()
            .filter(Column::Sequence.gt(self.after))
            .filter(Column::Sequence.lte(until))
            .filter(self.filter.condition(self.service.database.read()))
            .order_by_asc(Column::Sequence)
            .limit(BATCH)
            .all(self.service.database.read())
            .await?;
        let is_full = u64::try_from(rows.len()).is_ok_and(|count| count == BATCH);
        let last = rows.last().and_then(|row| row.sequence).filter(|_| is_full);
        self.after = last.unwrap_or(until);
        Ok(rows)
    }
}

use std::{sync::Arc, time::Duration};

use api::organisation::v1::{ImportInvitationsRequest, ImportInvitationsResponse};
use futures::{Stream, StreamExt as _, stream};
use kernel::{Clock, parse_id};
use service::{Caller, deadline};
use tonic::{Status, Streaming, codegen::BoxStream};
use tracing::Instrument as _;

use super::{
    draft::Draft,
    rows::{DryRunInvitations, Row, check, create},
};
use crate::{Organisations, domain::permission::Permission, error::Error, foundation::call::Call};

/// A row from the caller, or the error that ended the stream.
type ReceivedRow = Result<ImportInvitationsRequest, Status>;

/// Rows of one streamed invitation import.
#[cfg(not(test))]
const MAX_ROWS: usize = 10_000;
#[cfg(test)]
use tests::MAX_ROWS;
/// The maximum of rows in one transaction. It contains only rows that have already arrived.
const ROWS_PER_TRANSACTION: usize = 32;
/// The number of transactions that run at the same time.
const CONCURRENT_TRANSACTIONS: usize = 4;
/// Time between two rows of a streamed invitation import.
const ROW_TIMEOUT: Duration = Duration::from_secs(30);

/// Creates many invitations. Each row has the same effect as `CreateInvitation`.
///
/// Outcomes are sent in the order of the rows, while later rows still arrive. It is safe to send rows again:
/// the outcome is `exists` if the person is already invited with these roles, or already has the offer.
///
/// The call is refused without `invitations.create` at the organisation of the first row. Each further row
/// needs the right at its own organisation; a missing right refuses only that row.
///
/// A dry run checks everything that this service can check. It invites nobody and calls no other service.
/// Where the organisation refuses existing accounts, the results tell who has one. There is a limit for such
/// results ([`Organisations::may_tell_account`]), and a record in the audit log.
///
/// A call has at most 10,000 rows, and ends when the caller's token expires. It also ends at a failure that
/// no row has caused; then send the rows again. Events: as for `CreateInvitation`.
///
/// Rows that arrive together are stored in one transaction. Their outcomes are sent after the commit.
pub(crate) async fn import(
    service: &Organisations,
    call: &Arc<Call>,
    mut rows: Streaming<ImportInvitationsRequest>,
) -> Result<BoxStream<ImportInvitationsResponse>, Error> {
    let first = rows.message().await.map_err(|status| Error::Unaudited(Box::new(status)))?;
    let Some(first) = first else { return Ok(Box::pin(stream::empty())) };
    let dry_run = first.dry_run;
    require_right(service, call, &first).await?;
    let call = call.clone();
    let (service, span) = (service.clone(), tracing::Span::current());
    let dry_run = dry_run.then(DryRunInvitations::default);
    let rows = receive_rows(first, rows, Caller::clone(&call), service.clock.clone());
    let results = rows.ready_chunks(ROWS_PER_TRANSACTION).map(move |received| {
        let (service, call, dry_run) = (service.clone(), call.for_row(), dry_run.clone());
        let work = async move {
            let work = process(&service, &call, dry_run.as_ref(), received);
            let late =
                || vec![Err(Status::deadline_exceeded("the rows took too long; send them again"))];
            deadline::within(service.rpc_timeout, work).await.unwrap_or_else(late)
        };
        // The work runs in its own task, so that a slow reader does not use up its time.
        let task = tokio::spawn(work.instrument(span.clone()));
        async move { task.await.unwrap_or_else(|error| vec![Err(service::internal(error))]) }
    });
    Ok(Box::pin(results.buffered(CONCURRENT_TRANSACTIONS).flat_map(stream::iter)))
}

/// Refuses callers without the right to invite before they send thousands of rows.
async fn require_right(
    service: &Organisations,
    call: &Call,
    first: &ImportInvitationsRequest,
) -> Result<(), Error> {
    let organisation = first.invitation.as_ref().map(|it| parse_id(&it.organisation_id));
    // A malformed id is reported in the result of its row.
    let Some(Ok(organisation)) = organisation else { return Ok(()) };
    let rights = service.rights(call, service.database.read(), organisation).await?;
    Ok(rights.require(Permission::InvitationsCreate)?)
}

/// Returns the stream of rows.
///
/// It ends with the first error: too many rows, no row for [`ROW_TIMEOUT`], or an expired token.
fn receive_rows(
    first: ImportInvitationsRequest,
    rows: Streaming<ImportInvitationsRequest>,
    caller: Caller,
    clock: Clock,
) -> impl Stream<Item = ReceivedRow> {
    let state = (rows, caller, clock, 1);
    let rest = stream::try_unfold(state, |(mut rows, caller, clock, count)| async move {
        let silent =
            |_| Status::deadline_exceeded("no row arrived for 30 s; send the remaining rows again");
        let next = tokio::time::timeout(ROW_TIMEOUT, rows.message()).await.map_err(silent)??;
        let Some(row) = next else { return Ok(None) };
        if count == MAX_ROWS {
            return Err(Status::resource_exhausted(format!(
                "a call can have at most {MAX_ROWS} rows; send the remaining rows in another call"
            )));
        }
        caller.require_token(clock.now())?;
        Ok(Some((row, (rows, caller, clock, count + 1))))
    });
    stream::iter([Ok(first)]).chain(rest)
}

/// Processes rows and returns their results. If the stream ended with an error, that error comes last.
async fn process(
    service: &Organisations,
    call: &Call,
    dry_run: Option<&DryRunInvitations>,
    received: Vec<ReceivedRow>,
) -> Vec<Result<ImportInvitationsResponse, Status>> {
    let (mut rows, mut end) = (Vec::new(), None);
    for row in received {
        match row {
            Ok(row) => rows.push(Row::new(call, row)),
            Err(why) => end = Some(Err(why)),
        }
    }
    if let Err(error) = invite(service, call, dry_run, &mut rows).await {
        return vec![Err(error.into())];
    }
    let mut results = Vec::with_capacity(rows.len() + 1);
    for mut row in rows {
        let result = row.take_result();
        if dry_run.is_none() {
            row.note_refusal(service).await;
        }
        results.push(result.map_err(Status::from));
    }
    results.extend(end);
    results
}

/// Sets the outcome of each row and creates the invitations. A dry run creates nothing.
async fn invite(
    service: &Organisations,
    call: &Call,
    dry_run: Option<&DryRunInvitations>,
    rows: &mut [Row],
) -> Result<(), Error> {
    let wanted = check(service, dry_run, rows).await?;
    if dry_run.is_some() || wanted.is_empty() {
        return Ok(());
    }
    let accounts = Draft::create_accounts(service, wanted.iter().map(|(_, draft)| draft)).await?;
    let change = service.begin(call).await?;
    create(service, &change, call, wanted, accounts, rows).await?;
    change.commit(()).await
}

#[cfg(test)]
mod tests;

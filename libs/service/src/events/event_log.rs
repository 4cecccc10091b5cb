//! The RPC with which Usher's services read each other's event logs.

use api::{
    Reason,
    operations::v1::{
        EventLogCursor, LoggedEvent, ReadEventLogRequest, ReadEventLogResponse,
        event_log_service_server::EventLogService,
    },
};
use db::{
    Database,
    event_log::{self, Cursor},
};
use tonic::{Code, Request, Response, Status};

use super::outboxes::failed;
use crate::{Caller, server::status};

/// Retention of the event log, from which consumers catch up. It is shorter than that of the inbox, so that no event
/// is handled twice.
pub(crate) const EVENT_LOG_RETENTION: kernel::Duration = kernel::Duration::days(6);

/// The event log of a service.
pub(crate) struct EventLog(pub Database);

impl EventLogService for EventLog {
    async fn read_event_log(
        &self,
        request: Request<ReadEventLogRequest>,
    ) -> Result<Response<ReadEventLogResponse>, Status> {
        let caller = Caller::of(&request)?;
        if !caller.is_own_service() {
            let text = "only Usher's own services can read the event log";
            let code = Code::PermissionDenied;
            return Err(status::refusal(
                "operations.usher",
                code,
                Reason::PermissionMissing,
                text,
                &[],
                None,
            ));
        }
        let after = parse_cursor(request.into_inner().after);
        let page = event_log::read(&self.0, after).await.map_err(failed)?;
        let convert = |row: event_log::Model| LoggedEvent {
            id: row.id.to_string(),
            r#type: row.routing_key,
            subject: row.subject.to_string(),
            payload: row.payload,
            traceparent: row.traceparent.unwrap_or_default(),
            created_at: Some(api::timestamp(row.created_at)),
        };
        Ok(Response::new(ReadEventLogResponse {
            events: page.events.into_iter().map(convert).collect(),
            cursor: Some(cursor_message(page.cursor)),
            has_more: page.has_more,
            has_gap: page.has_gap,
        }))
    }
}

pub(super) fn parse_cursor(cursor: Option<EventLogCursor>) -> Cursor {
    let EventLogCursor { number, nonce, epoch } = cursor.unwrap_or_default();
    Cursor { number, nonce, epoch }
}

pub(super) fn cursor_message(Cursor { number, nonce, epoch }: Cursor) -> EventLogCursor {
    EventLogCursor { number, nonce, epoch }
}

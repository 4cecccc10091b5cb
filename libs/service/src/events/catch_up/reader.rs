//! Follows the event log of another service.

use std::{
    sync::atomic::{AtomicBool, Ordering},
    time::Duration,
};

use api::operations::v1::{
    ReadEventLogRequest, ReadEventLogResponse, event_log_service_client::EventLogServiceClient,
};
use bus::Queue;
use db::{Database, DbErr, catch_up, event_log::Cursor};
use kernel::Clock;
use prost::Message as _;
use tonic::Status;

use super::{GRACE, Stopwatch, message};
use crate::{
    Peers, Timer, deadline,
    events::event_log::{cursor_message, parse_cursor},
    server::module::{IsUrgent, OwnAuth},
};

/// The interval between two reads of a log that has nothing more.
const READ_INTERVAL: Duration = Duration::from_secs(2);
/// The time limit for one read. The next one may reach another instance.
const READ_DEADLINE: Duration = Duration::from_secs(5);

/// The reader of one log, for all consumers of a service.
pub(super) struct Reader {
    pub source: &'static str,
    pub subscribers: Vec<(Queue, IsUrgent)>,
    pub database: Database,
    pub clock: Clock,
    pub peers: Peers,
    pub own_auth: Option<OwnAuth>,
    /// The time since the log was read to its end.
    pub since_complete: Stopwatch,
    pub is_failing: AtomicBool,
}

impl Reader {
    pub(super) fn timer(self, service: &str) -> Timer {
        let name = format!("{service}.{}-log", self.source);
        Timer::catch_up(&name, self, |it| Box::pin(it.read())).every(READ_INTERVAL)
    }

    /// Reads one page. Returns true if there may be more.
    pub(super) async fn read(&self) -> Result<bool, DbErr> {
        let from = catch_up::cursor(&self.database, self.source).await?;
        let answer = deadline::within(READ_DEADLINE, self.fetch(from)).await;
        let answer = answer.unwrap_or_else(|| Err(Status::deadline_exceeded("no answer")));
        let has_more = match answer.map_err(|status| status.code()) {
            Ok(page) => {
                self.store(from, &page).await?;
                page.has_more
            }
            // The lag reports this, so the timer need not fail too.
            Err(code) => {
                if !self.is_failing.swap(true, Ordering::Relaxed) {
                    tracing::warn!(source = self.source, ?code, "an event log cannot be read");
                }
                return Ok(false);
            }
        };
        self.is_failing.store(false, Ordering::Relaxed);
        if !has_more {
            self.since_complete.reset();
        }
        Ok(has_more)
    }

    async fn fetch(&self, after: Cursor) -> Result<ReadEventLogResponse, Status> {
        let auth = match &self.own_auth {
            Some(sign) => sign().ok_or_else(|| Status::internal("no token"))?,
            None => self.peers.own().await?,
        };
        let peer = match self.source {
            "identity" => self.peers.identity(auth),
            "organisation" => self.peers.organisation(auth),
            _ => self.peers.notification(auth),
        };
        let request = ReadEventLogRequest { after: Some(cursor_message(after)) };
        Ok(EventLogServiceClient::new(peer).read_event_log(request).await?.into_inner())
    }

    async fn store(&self, from: Cursor, page: &ReadEventLogResponse) -> Result<(), DbErr> {
        let to = parse_cursor(page.cursor);
        if to == from {
            return Ok(());
        }
        let mut has_gap = page.has_gap;
        let mut rows = Vec::new();
        for event in &page.events {
            let Some(message) = message(self.source, event.clone()) else {
                has_gap = true;
                continue;
            };
            let bound =
                self.subscribers.iter().filter(|(it, _)| it.bindings.contains(&&*event.r#type));
            rows.extend(bound.map(|(queue, is_urgent)| catch_up::Model {
                consumer: queue.name.to_owned(),
                event_id: message.id,
                source: self.source.to_owned(),
                event: event.encode_to_vec(),
                created_at: message.time,
                is_urgent: is_urgent(&message),
                // The clock of the source may be ahead.
                available_at: message.time.min(self.clock.now()) + GRACE,
                attempts: 0,
                last_error: String::new(),
            }));
        }
        if has_gap {
            tracing::warn!(source = self.source, "an event log may have lost events");
        }
        catch_up::advance(&self.database, self.source, from, to, has_gap, rows).await
    }
}

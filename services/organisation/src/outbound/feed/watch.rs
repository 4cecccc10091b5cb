use std::{sync::Arc, time::Duration};

use api::organisation::v1::{ListChangesResponse, WatchChangesRequest, WatchChangesResponse};
use cache::RateLimit;
use futures::{StreamExt as _, stream};
use kernel::Fields;
use tokio::{
    sync::watch::Receiver,
    time::{Instant, timeout_at},
};
use tonic::{Status, codegen::BoxStream};

use super::follower::Follower;
use crate::{Organisations, error::Error, foundation::call::Call, rate_limits::STREAMS};

/// The largest number of changes in a message.
const BATCH: u64 = 500;
/// The longest time between two messages of a stream of changes.
const MAX_SILENCE: Duration = Duration::from_secs(30);

/// Streams the changes at an organisation and below it that follow a cursor, until the caller's token expires.
///
/// Each message needs the permissions of the list. It is read only when the client asks for it, so a slow client
/// costs no memory.
pub(crate) async fn watch(
    service: &Organisations,
    call: &Arc<Call>,
    request: WatchChangesRequest,
) -> Result<BoxStream<WatchChangesResponse>, Error> {
    let WatchChangesRequest { organisation_id, after, kinds } = request;
    let mut fields = Fields::default();
    let follower =
        Follower::parse(&mut fields, &service.cursor_key, &organisation_id, &after, &kinds);
    let mut follower = follower.ok_or(Error::Invalid(fields))?;
    let limits = [(STREAMS, call.subject.to_string())];
    if let Some((_, retry_after)) = RateLimit::first_exceeded(&service.cache, limits).await {
        return Err(Error::TooManyStreams { retry_after });
    }
    // Subscribe before the first read, so that no later change goes unnoticed.
    let end = service.feed_end.subscribe();
    let ListChangesResponse { changes, cursor, has_more } =
        follower.next(service, call, BATCH).await?;
    let watch = Watch { service: service.clone(), call: call.clone(), follower, end, has_more };
    let later =
        stream::try_unfold(
            watch,
            |mut watch| async move { Ok(Some((watch.next().await?, watch))) },
        );
    Ok(stream::iter([Ok(WatchChangesResponse { changes, cursor })]).chain(later).boxed())
}

/// The state of a stream.
struct Watch {
    service: Organisations,
    call: Arc<Call>,
    follower: Follower,
    /// The last sequence of the feed, as this process knows it.
    end: Receiver<i64>,
    has_more: bool,
}

impl Watch {
    async fn next(&mut self) -> Result<WatchChangesResponse, Status> {
        let due = Instant::now() + MAX_SILENCE;
        loop {
            if !self.has_more {
                let stopping = &self.service.drain.stopping;
                stopping.run_until_cancelled(timeout_at(due, self.end.changed())).await;
            }
            if self.service.drain.stopping.is_cancelled() {
                return Err(Status::unavailable(
                    "this process stops; call again with the last cursor",
                ));
            }
            let ListChangesResponse { changes, cursor, has_more } =
                self.follower.next(&self.service, &self.call, BATCH).await?;
            self.call.require_token(self.service.clock.now())?;
            self.call.require_session(&self.service.cache).await?;
            self.has_more = has_more;
            if !changes.is_empty() || Instant::now() >= due {
                return Ok(WatchChangesResponse { changes, cursor });
            }
        }
    }
}

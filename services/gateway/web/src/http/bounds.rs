//! Limits for every request: its size, its time, the number in progress, and the handling of panics.

use std::{panic::AssertUnwindSafe, pin::pin, time::Duration};

use axum::{
    extract::{DefaultBodyLimit, Request},
    middleware::Next,
    response::{IntoResponse as _, Response},
};
use futures::FutureExt as _;
use service::{Settings, deadline};
use tokio::sync::Semaphore;

use super::problem::Problem;

/// The limits of all routes.
pub struct Bounds {
    places: Semaphore,
    time: Duration,
    body_bytes: usize,
}

impl Bounds {
    pub fn new(settings: &Settings) -> Self {
        // Each service accepts this many calls at the same time on one connection, and the gateway has one
        // connection to each service. More requests would only wait.
        let places = Semaphore::new(settings.concurrent_streams as usize);
        Self { places, time: settings.rpc_timeout, body_bytes: settings.body_bytes }
    }

    /// Runs a request within the limits. Every call that it makes gets its deadline.
    ///
    /// If too many are in progress, it is refused at once, so that no endless queue can grow.
    pub async fn enforce(&self, mut request: Request, next: Next) -> Response {
        let Ok(_place) = self.places.try_acquire() else {
            return Problem::overloaded().into_response();
        };
        DefaultBodyLimit::max(self.body_bytes).apply(&mut request);
        let running = pin!(next.run(request));
        let answered = deadline::within(self.time, catch_panic(running)).await;
        answered.unwrap_or_else(|| Problem::deadline_exceeded().into_response())
    }
}

/// Answers a panic with 500.
pub(crate) async fn catch_panic(answer: impl Future<Output = Response> + Unpin) -> Response {
    AssertUnwindSafe(answer).catch_unwind().await.unwrap_or_else(|_| {
        // The message is not logged, because it could contain data of the request. The panic hook prints it to
        // the standard error of the process.
        tracing::error!("a handler panicked");
        Problem::internal().into_response()
    })
}

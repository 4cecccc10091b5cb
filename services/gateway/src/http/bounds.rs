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
pub(crate) struct Bounds {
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

#[cfg(test)]
mod tests {
    use std::future;

    use axum::{
        Router,
        body::Body,
        http::{StatusCode, header::ACCEPT},
        routing::get,
    };
    use tower::ServiceExt as _;

    use super::*;
    use crate::{
        tests::{self, Answer},
        web::layout::page,
    };

    #[derive(askama::Template)]
    #[template(source = "{{ self.text() }}", ext = "html")]
    struct Panicking;

    impl Panicking {
        fn text(&self) -> &str {
            panic!("secret")
        }
    }

    fn router() -> Router {
        let settings = tests::settings(&[("concurrent_streams", "1")]);
        let settings = Settings { rpc_timeout: Duration::from_millis(50), ..settings };
        let routes = Router::new()
            .route("/api/panic", get(async || -> &str { panic!("secret") }))
            .route("/page", get(async || page(StatusCode::OK, Panicking)))
            .route("/api/left", get(async || format!("{:?}", deadline::remaining().is_some())))
            .route("/api/stuck", get(future::pending::<()>));
        let infra = service::Infra::open(tests::settings(&[]), kernel::Clock::System, "test");
        let peers = infra.unwrap().peers("gateway").unwrap();
        crate::surround(routes, &settings, kernel::Clock::System, peers)
    }

    async fn get_from(router: Router, path: &str) -> Answer {
        let request = Request::get(path).header(ACCEPT, "text/html").body(Body::empty()).unwrap();
        Answer::of(router.oneshot(request).await.unwrap()).await
    }

    #[tokio::test]
    async fn a_panic_is_answered_without_its_message() {
        for path in ["/api/panic", "/page"] {
            let answer = get_from(router(), path).await;
            answer.is_problem(StatusCode::INTERNAL_SERVER_ERROR, "INTERNAL");
            assert!(!answer.text.contains("secret"));
        }
    }

    #[tokio::test]
    async fn a_request_ends_at_its_deadline_and_its_calls_get_that_deadline() {
        let answer = get_from(router(), "/api/stuck").await;
        answer.is_problem(StatusCode::GATEWAY_TIMEOUT, "DEADLINE_EXCEEDED");
        assert_eq!(get_from(router(), "/api/left").await.text, "true");
    }

    #[tokio::test]
    async fn a_request_above_the_limit_is_refused_at_once() {
        let router = router();
        let (stuck, refused) = tokio::join!(
            get_from(router.clone(), "/api/stuck"),
            get_from(router.clone(), "/api/left"),
        );
        stuck.is_problem(StatusCode::GATEWAY_TIMEOUT, "DEADLINE_EXCEEDED");
        refused.is_problem(StatusCode::SERVICE_UNAVAILABLE, "OVERLOADED");
        assert_eq!(refused.header("retry-after"), "1");
        assert_eq!(
            get_from(router, "/api/left").await.text,
            "true",
            "the next request is accepted again"
        );
    }
}

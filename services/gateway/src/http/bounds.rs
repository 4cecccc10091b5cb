//! Limits for every request: its size, its time, the number in progress, and the handling of panics.

use std::{any::Any, sync::Arc, time::Duration};

use axum::{
    Router,
    extract::{DefaultBodyLimit, Request, State},
    middleware::{Next, from_fn_with_state},
    response::{IntoResponse as _, Response},
};
use service::{Settings, deadline};
use tokio::sync::Semaphore;
use tower_http::catch_panic::CatchPanicLayer;

use super::problem::Problem;

/// Adds the limits to all routes.
pub(crate) fn apply(router: Router, settings: &Settings) -> Router {
    // Each service accepts this many calls at the same time on one connection, and the gateway has one
    // connection to each service. More requests would only wait.
    let places = Arc::new(Semaphore::new(settings.concurrent_streams as usize));
    router
        .layer(DefaultBodyLimit::max(settings.body_bytes))
        .layer(from_fn_with_state(settings.rpc_timeout, with_deadline))
        .layer(from_fn_with_state(places, shed))
        .layer(catch_panics())
}

/// Returns the layer that answers a panic with 500.
pub(crate) fn catch_panics() -> CatchPanicLayer<fn(Box<dyn Any + Send>) -> Response> {
    CatchPanicLayer::custom(panic_response)
}

/// Ends a request when its time is over. Every call that the request makes gets the same deadline.
async fn with_deadline(State(time): State<Duration>, request: Request, next: Next) -> Response {
    let answered = deadline::within(time, next.run(request)).await;
    answered.unwrap_or_else(|| Problem::deadline_exceeded().into_response())
}

/// Refuses a request at once if too many are in progress, so that no endless queue can grow.
async fn shed(State(places): State<Arc<Semaphore>>, request: Request, next: Next) -> Response {
    match places.try_acquire() {
        Ok(_place) => next.run(request).await,
        Err(_) => Problem::overloaded().into_response(),
    }
}

fn panic_response(_: Box<dyn Any + Send>) -> Response {
    // The message is not logged, because it could contain data of the request. The panic hook prints it to
    // the standard error of the process.
    tracing::error!("a handler panicked");
    Problem::internal().into_response()
}

#[cfg(test)]
mod tests {
    use std::future;

    use axum::{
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

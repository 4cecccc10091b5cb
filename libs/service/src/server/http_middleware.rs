//! The middleware of every HTTP request: trace, one measurement and one log line.

use axum::{
    extract::{MatchedPath, Request, State},
    middleware::Next,
    response::Response,
};
use http::Method;
use opentelemetry::{global, metrics::Histogram};
use tokio::time::Instant;
use tracing::Instrument as _;
use tracing_opentelemetry::OpenTelemetrySpanExt as _;

use crate::telemetry::{self, label};

/// The state of the middleware [`HttpMiddleware::observe`]. Clones share it.
#[derive(Clone)]
pub struct HttpMiddleware {
    /// `usher_http_server_duration_seconds{method,route,status}`.
    duration: Histogram<f64>,
}

impl HttpMiddleware {
    /// Registers the metric. Call it after [`crate::Telemetry::start`], as for all metrics.
    #[allow(clippy::new_without_default, reason = "it registers an instrument: no plain value")]
    pub fn new() -> Self {
        let seconds =
            [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0];
        let meter = global::meter("usher");
        let histogram = meter.f64_histogram("usher_http_server_duration");
        let histogram = histogram.with_description("Duration of HTTP requests");
        Self { duration: histogram.with_unit("s").with_boundaries(seconds.to_vec()).build() }
    }

    /// Traces, measures and logs an HTTP request. This axum middleware must be the outermost layer.
    ///
    /// Rule: the request continues the trace in its `traceparent` header (W3C Trace Context), or begins a new
    /// one. Its name is the method and the *template* of the route, never the path. A path can contain the
    /// token of a link, and callers could invent any number of paths.
    pub async fn observe(State(middleware): State<Self>, request: Request, next: Next) -> Response {
        let method = name_of(request.method());
        let matched = request.extensions().get::<MatchedPath>();
        let route = matched.map_or("unmatched", MatchedPath::as_str).to_owned();
        let span = tracing::info_span!(
            "http",
            otel.name = format!("{method} {route}"),
            otel.kind = "server",
            http.request.method = method,
            http.route = route,
            otel.status_code = tracing::field::Empty,
            trace_id = tracing::field::Empty,
        );
        let traceparent = request.headers().get("traceparent");
        telemetry::continue_trace(&span, traceparent.and_then(|value| value.to_str().ok()));
        let begun = Instant::now();

        let response = next.run(request).instrument(span.clone()).await;

        let (status, elapsed) = (response.status().as_u16(), begun.elapsed());
        span.set_attribute("http.response.status_code", i64::from(status));
        if status >= 500 {
            span.record("otel.status_code", "ERROR");
        }
        span.in_scope(|| tracing::info!(status, elapsed_ms = elapsed.as_millis() as u64, "http"));
        let labels =
            [label("method", method), label("route", route), label("status", i64::from(status))];
        middleware.duration.record(elapsed.as_secs_f64(), &labels);
        response
    }
}

/// Returns the name of a method, or `other` if it is unknown. The caller chooses the method, so an unknown
/// one must not name a span or a metric.
fn name_of(method: &Method) -> &'static str {
    match method.as_str() {
        "GET" => "GET",
        "HEAD" => "HEAD",
        "POST" => "POST",
        "PUT" => "PUT",
        "PATCH" => "PATCH",
        "DELETE" => "DELETE",
        "OPTIONS" => "OPTIONS",
        _ => "other",
    }
}

#[cfg(test)]
mod tests {
    use std::{
        io,
        sync::{Arc, Mutex},
    };

    use axum::{Router, body::Body, middleware::from_fn_with_state, routing::get};
    use opentelemetry::trace::TracerProvider as _;
    use opentelemetry_sdk::trace::SdkTracerProvider;
    use tower::ServiceExt as _;
    use tracing_subscriber::layer::SubscriberExt as _;

    use super::*;

    #[derive(Clone, Default)]
    struct Lines(Arc<Mutex<Vec<u8>>>);

    impl io::Write for Lines {
        fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
            self.0.lock().unwrap().write(bytes)
        }

        fn flush(&mut self) -> io::Result<()> {
            Ok(())
        }
    }

    #[tokio::test]
    async fn a_request_is_named_by_its_route_and_continues_its_trace() {
        let lines = Lines::default();
        let writer = lines.clone();
        let tracer = SdkTracerProvider::builder().build().tracer("test");
        let subscriber = tracing_subscriber::registry()
            .with(tracing_opentelemetry::layer().with_tracer(tracer))
            .with(
                tracing_subscriber::fmt::layer()
                    .with_ansi(false)
                    .with_writer(move || writer.clone()),
            );
        let _listening = tracing::subscriber::set_default(subscriber);
        let observe = from_fn_with_state(HttpMiddleware::new(), HttpMiddleware::observe);
        let router = Router::new().route("/links/{token}", get(async || "opened")).layer(observe);
        let trace = "0af7651916cd43dd8448eb211c80319c";
        let request = Request::get("/links/secret?x=secret")
            .header("traceparent", format!("00-{trace}-b7ad6b7169203331-01"));
        router.oneshot(request.body(Body::empty()).unwrap()).await.unwrap();

        let lines = String::from_utf8(lines.0.lock().unwrap().clone()).unwrap();
        for expected in ["GET", "/links/{token}", "status=200", trace] {
            assert!(lines.contains(expected), "{expected:?} is not in {lines}");
        }
        assert!(!lines.contains("secret"), "{lines}");
    }
}

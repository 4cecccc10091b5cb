//! Routes whose handlers are boxed.
//!
//! axum's code for a route is generic over the handler. With these functions in place of axum's, it is compiled once
//! for each list of extractors, and not once for each of hundreds of handlers.

use std::sync::Arc;

use axum::{
    extract::FromRequest,
    response::{IntoResponse, Response},
    routing::{MethodFilter, MethodRouter},
};
use futures::future::BoxFuture;

/// An async function whose parameters are extractors. `T` is their tuple, and axum's marker for the last one.
pub trait Handler<T, S> {
    /// Routes the requests with this method to the handler.
    fn on(self, method: MethodFilter) -> MethodRouter<S>;
}

/// Routes `GET` and `HEAD` requests to a handler.
pub fn get<T, S>(handler: impl Handler<T, S>) -> MethodRouter<S> {
    handler.on(MethodFilter::GET)
}

/// Routes `POST` requests to a handler.
pub fn post<T, S>(handler: impl Handler<T, S>) -> MethodRouter<S> {
    handler.on(MethodFilter::POST)
}

/// Routes the requests for a page to `show`, and those of its form to `submit`.
pub fn get_post<T, U, S: Clone>(
    show: impl Handler<T, S>,
    submit: impl Handler<U, S>,
) -> MethodRouter<S> {
    get(show).merge(post(submit))
}

fn on_boxed<T, M, S>(
    method: MethodFilter,
    handler: Arc<dyn Fn(T) -> BoxFuture<'static, Response> + Send + Sync>,
) -> MethodRouter<S>
where
    T: FromRequest<S, M> + Send + 'static,
    M: 'static,
    S: Clone + Send + Sync + 'static,
{
    axum::routing::on(method, move |extracted: T| handler(extracted))
}

macro_rules! impl_handler {
    ($($value:ident: $type:ident),*) => {
        impl<H, R, M, S, $($type),*> Handler<(($($type,)*), M), S> for H
        where
            H: FnOnce($($type),*) -> R + Clone + Send + Sync + 'static,
            R: Future<Output: IntoResponse> + Send + 'static,
            ($($type,)*): FromRequest<S, M>,
            $($type: Send + 'static,)*
            M: 'static,
            S: Clone + Send + Sync + 'static,
        {
            fn on(self, method: MethodFilter) -> MethodRouter<S> {
                on_boxed(method, Arc::new(move |($($value,)*)| {
                    let handler = self.clone();
                    Box::pin(async move { handler($($value),*).await.into_response() })
                }))
            }
        }
    };
}

impl_handler!();
impl_handler!(a: A);
impl_handler!(a: A, b: B);
impl_handler!(a: A, b: B, c: C);
impl_handler!(a: A, b: B, c: C, d: D);
impl_handler!(a: A, b: B, c: C, d: D, e: E);
impl_handler!(a: A, b: B, c: C, d: D, e: E, f: F);

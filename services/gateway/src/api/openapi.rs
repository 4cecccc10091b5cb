//! The OpenAPI document.
//!
//! Every route for API clients is added together with its description, so neither can exist without the other.
//! Fields and schemas come from the proto, except where an endpoint has a shape of its own.

mod docs;
mod document;
mod example;
mod field;
mod operation;
pub(super) mod schema;

use std::sync::{Arc, LazyLock};

use axum::{
    Extension, Router,
    http::header::CONTENT_TYPE,
    middleware::from_extractor,
    routing::{MethodFilter, MethodRouter},
};
use utoipa::openapi::HttpMethod;

pub(crate) use field::{Field, Kind};
pub(crate) use operation::{JSON, Operation};

use crate::http::{
    input::NoQuery,
    routing::{Handler, get},
};

/// Routes for API clients, with their descriptions for the OpenAPI document.
pub(crate) struct Routes<S = ()> {
    router: Router<S>,
    operations: Vec<Endpoint>,
}

/// One operation with its method.
struct Endpoint {
    method: HttpMethod,
    /// The group of the API to which it belongs.
    tag: &'static str,
    operation: Operation,
}

impl<S: Clone + Send + Sync + 'static> Routes<S> {
    pub fn new() -> Self {
        Self { router: Router::new(), operations: Vec::new() }
    }

    pub fn get<T>(
        self,
        path: &'static str,
        handler: impl Handler<T, S>,
        operation: Operation,
    ) -> Self {
        self.add(path, HttpMethod::Get, handler.on(MethodFilter::GET), operation)
    }

    pub fn post<T>(
        self,
        path: &'static str,
        handler: impl Handler<T, S>,
        operation: Operation,
    ) -> Self {
        self.add(path, HttpMethod::Post, handler.on(MethodFilter::POST), operation)
    }

    pub fn put<T>(
        self,
        path: &'static str,
        handler: impl Handler<T, S>,
        operation: Operation,
    ) -> Self {
        self.add(path, HttpMethod::Put, handler.on(MethodFilter::PUT), operation)
    }

    pub fn patch<T>(
        self,
        path: &'static str,
        handler: impl Handler<T, S>,
        operation: Operation,
    ) -> Self {
        self.add(path, HttpMethod::Patch, handler.on(MethodFilter::PATCH), operation)
    }

    pub fn delete<T>(
        self,
        path: &'static str,
        handler: impl Handler<T, S>,
        operation: Operation,
    ) -> Self {
        self.add(path, HttpMethod::Delete, handler.on(MethodFilter::DELETE), operation)
    }

    fn add(
        mut self,
        path: &'static str,
        method: HttpMethod,
        handler: MethodRouter<S>,
        mut operation: Operation,
    ) -> Self {
        operation.path = path;
        let handler = match operation.query.is_empty() {
            true => handler.layer(from_extractor::<NoQuery>()),
            false => handler,
        };
        self.router =
            self.router.route(path, handler.layer(Extension(Arc::new(operation.clone()))));
        self.operations.push(Endpoint { method, tag: "", operation });
        self
    }

    /// Sets the group of the API to which these routes belong.
    pub fn tagged(mut self, tag: &'static str) -> Self {
        for endpoint in &mut self.operations {
            endpoint.tag = tag;
        }
        self
    }

    pub fn merge(mut self, other: Self) -> Self {
        self.router = self.router.merge(other.router);
        self.operations.extend(other.operations);
        self
    }

    /// Changes the router, for example to add a middleware or the state.
    pub fn map<T>(self, change: impl FnOnce(Router<S>) -> Router<T>) -> Routes<T> {
        Routes { router: change(self.router), operations: self.operations }
    }
}

/// Builds the router, and adds the OpenAPI document of all its routes at `/api/openapi.json`, and as pages
/// at `/api/docs`.
pub(crate) fn serve(routes: Routes) -> Router {
    let Routes { router, mut operations } = routes;
    let mut operation = Operation::new("getOpenApiDocument", "Read this document", 200)
        .for_everybody()
        .answers_object();
    operation.path = "/api/openapi.json";
    operations.push(Endpoint { method: HttpMethod::Get, tag: "about", operation });
    // Most processes are never asked for it.
    let document = Arc::new(LazyLock::new(move || document::to_json(operations)));
    let json = document.clone();
    let pages = docs::routes(move || serde_json::from_slice(&json).unwrap_or_default());
    let answer = async move || ([(CONTENT_TYPE, JSON)], (**document).clone());
    router.route("/api/openapi.json", get(answer).layer(from_extractor::<NoQuery>())).merge(pages)
}

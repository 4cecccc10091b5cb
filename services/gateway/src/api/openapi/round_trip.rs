//! Lets `PATCH` and `PUT` accept what `GET` has returned.
//!
//! Such a body has fields that no change takes, or takes only alone, such as `id` and `status`. So a body that is
//! refused as invalid is compared with the resource, and only its differences are sent again. Without differences,
//! nothing is written. The comparison reads in the name of the caller, and a valid body needs none.

use std::sync::Arc;

use api::{Reason, descriptors};
use axum::{
    Json,
    body::{Body, Bytes, to_bytes},
    extract::{FromRequest as _, Request, State},
    handler::Handler,
    http::{self, StatusCode, header::CONTENT_LENGTH, request::Parts},
    response::{IntoResponse as _, Response},
    routing::MethodRouter,
};
use gateway_web::http::{
    bearer,
    input::{ChangeHeaders, Object},
    problem::Problem,
};
use prost_reflect::DynamicMessage;
use serde_json::{Map, Value, json};

use super::{Endpoint, Field, Kind, Operation, operation::Method};

type Members = Map<String, Value>;

/// Every resource has one of these fields, and no change takes them. They mark a body as a copy of a response.
const COPY_MARKS: [&str; 3] = ["id", "created_at", "origin"];

/// The fields that a caller may expect to change. Where one is read-only, another value in a copy is refused.
///
/// Other read-only fields are ignored (AIP-203), because many change by themselves, such as `last_sign_in_at`.
const NEVER_IGNORED: [&str; 21] = [
    "id",
    "organisation_id",
    "parent_id",
    "application_id",
    "user_id",
    "client_id",
    "key",
    "name",
    "display_name",
    "given_name",
    "family_name",
    "email",
    "status",
    "roles",
    "applications",
    "expires_at",
    "public",
    "recursive",
    "language",
    "workload_issuer",
    "workload_subject",
];

/// Pairs of fields where a change of the first can replace the second, unless the request has both.
const DEPENDENT: [(&str, &str); 5] = [
    ("display_name", "given_name"),
    ("display_name", "family_name"),
    ("application_id", "application_roles"),
    ("role", "application_roles"),
    ("roles", "application_roles"),
];

/// The endpoints that read and change one resource.
struct Resource<S> {
    read: Endpoint<S>,
    change: Endpoint<S>,
}

/// Returns an endpoint with this rule, if it changes what one of `all` reads. Any other is returned as it is.
pub(super) fn accepting_copies<S>(change: Endpoint<S>, all: &[Endpoint<S>]) -> Endpoint<S>
where
    S: Clone + Send + Sync + 'static,
{
    let Operation { method, path, .. } = change.operation;
    let read =
        all.iter().find(|it| it.operation.method == Method::Get && it.operation.path == path);
    let (Some(read), Method::Patch | Method::Put) = (read, method) else { return change };
    let operation = change.operation.clone();
    let resource = Arc::new(Resource { read: read.clone(), change });
    operation.handle(move |State(state): State<S>, request: Request| async move {
        resource.answer(&state, request).await
    })
}

impl<S: Clone + Send + Sync + 'static> Resource<S> {
    async fn answer(&self, state: &S, request: Request) -> Result<Response, Problem> {
        let (mut parts, body) = request.into_parts();
        bearer::read(&parts.headers).ok_or_else(Problem::token_invalid)?;
        let bytes = Bytes::from_request(Request::from_parts(parts.clone(), body), state).await?;
        let first = send(&self.change.handler, state, &parts, bytes.clone().into()).await;
        if first.status() != StatusCode::BAD_REQUEST {
            return Ok(first);
        }
        let Ok(sent) = Object::parse(&bytes).map(Object::into_members) else { return Ok(first) };
        let is_copy = COPY_MARKS.iter().any(|name| sent.contains_key(*name));

        parts.headers.remove(CONTENT_LENGTH);
        let has_views = find(&self.read.operation.query, "view").is_some();
        let current = self.get(state, &parts, has_views.then_some("view=full")).await?;
        if !current.status().is_success() {
            return Ok(if is_copy { current } else { first });
        }
        let current = members(current.into_body()).await?;
        let mut changes = differences(&self.change.operation, &sent, &current, is_copy);
        if changes == sent {
            return Ok(first);
        }
        let has_valid_headers = ChangeHeaders::read(&parts.headers).fields.violations().is_empty();
        if has_valid_headers && changes.keys().all(|name| name == "etag") {
            return self.answer_unchanged(state, &parts).await;
        }
        for field in &self.change.operation.body {
            // `PUT` clears what it does not name.
            let is_needed = self.change.operation.method == Method::Put
                || DEPENDENT
                    .iter()
                    .any(|(first, second)| field.name == *second && changes.contains_key(*first));
            if is_needed && let Some(value) = sent.get(&field.name) {
                changes.insert(field.name.clone(), value.clone());
            }
        }
        let second =
            send(&self.change.handler, state, &parts, json!(changes).to_string().into()).await;
        let is_outdated =
            sent.get("etag").zip(current.get("etag")).is_some_and(|(old, new)| old != new);
        if is_copy && is_outdated && second.status() == StatusCode::BAD_REQUEST {
            // The refused differences may be somebody else's changes.
            let detail = "The resource has changed since it was read. Read it again.";
            return Err(Problem::new(StatusCode::CONFLICT, Reason::EtagMismatch, detail));
        }
        Ok(second)
    }

    /// Reads the resource with this query, or else with that of the request.
    async fn get(
        &self,
        state: &S,
        parts: &Parts,
        query: Option<&str>,
    ) -> Result<Response, Problem> {
        let is_for_change = |pair: &str| {
            let name = pair.split('=').next().unwrap_or_default();
            find(&self.change.operation.query, name).is_some()
                && find(&self.read.operation.query, name).is_none()
        };
        let pairs = query.or(parts.uri.query()).unwrap_or_default().split('&');
        let query = Vec::from_iter(pairs.filter(|pair| !is_for_change(pair))).join("&");
        let mut parts = parts.clone();
        parts.method = http::Method::GET;
        parts.uri =
            format!("{}?{query}", parts.uri.path()).parse().map_err(|_| Problem::internal())?;
        Ok(send(&self.read.handler, state, &parts, Body::empty()).await)
    }

    /// Answers with the resource. Fields that only the response of a change has, such as its effects, are empty.
    async fn answer_unchanged(&self, state: &S, parts: &Parts) -> Result<Response, Problem> {
        let response = self.get(state, parts, None).await?;
        let message = self.change.operation.message().filter(|_| response.status().is_success());
        let Some(message) = message else { return Ok(response) };
        let (mut head, body) = response.into_parts();
        head.headers.remove(CONTENT_LENGTH);
        let mut answer = json!(descriptors::Json::of(&DynamicMessage::new(message.clone())));
        for (name, value) in members(body).await? {
            answer[name] = value;
        }
        Ok((head, Json(answer)).into_response())
    }
}

/// Returns the members of a body that ask for a change, and its `etag`. Unknown ones stay, so they are refused.
fn differences(operation: &Operation, sent: &Members, current: &Members, is_copy: bool) -> Members {
    let mut changes = sent.clone();
    changes.retain(|name, value| {
        let Some(current) = current.get(name).filter(|_| name != "etag") else { return true };
        match (find(&operation.body, name).map(|it| &it.kind), value) {
            (None, _) if is_copy && !NEVER_IGNORED.contains(&name.as_str()) => false,
            (Some(Kind::Object(_)), Value::Object(inner)) if !inner.is_empty() => {
                inner.retain(|name, value| current.get(name) != Some(value));
                !inner.is_empty()
            }
            (_, value) => value != current,
        }
    });
    changes
}

fn find<'a>(fields: &'a [Field], name: &str) -> Option<&'a Field> {
    fields.iter().find(|it| it.name == name)
}

async fn send<S>(handler: &MethodRouter<S>, state: &S, parts: &Parts, body: Body) -> Response
where
    S: Clone + Send + Sync + 'static,
{
    Handler::<(), S>::call(handler.clone(), Request::from_parts(parts.clone(), body), state.clone())
        .await
}

/// Parses a response of our own, which is in memory already.
async fn members(body: Body) -> Result<Members, Problem> {
    let bytes = to_bytes(body, usize::MAX).await.map_err(|_| Problem::internal())?;
    serde_json::from_slice(&bytes).map_err(|_| Problem::internal())
}

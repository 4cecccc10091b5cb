//! The SCIM endpoint forwards requests, and limits what it reads.

use std::io;

use api::identity::v1::AnswerScimRequestRequest;
use futures::{StreamExt as _, stream};
use tonic::Status;

use super::{double::Double, *};

const LARGE: usize = 100_000;

async fn put(router: &Router, body: Body) -> Answer {
    let request = Request::put("/scim/v2/Groups/g1").header("authorization", "Bearer t");
    send(router, request.header("accept", "text/html").body(body).unwrap()).await
}

/// Returns a body of unknown length.
fn chunked(size: usize) -> Body {
    Body::from_stream(stream::iter([1, size - 1]).map(|it| io::Result::Ok(vec![b' '; it])))
}

#[track_caller]
fn is_unavailable(answer: &Answer) {
    assert_eq!(answer.status, StatusCode::SERVICE_UNAVAILABLE);
    assert_eq!(answer.header("content-type"), "application/scim+json");
    assert_eq!(answer.header("retry-after"), "5");
    assert_eq!(answer.json()["status"], "503");
    answer.does_not_say("internal.example");
}

#[tokio::test]
async fn every_scim_request_is_forwarded_as_it_came() {
    let double = Double::start().await;
    for (method, path) in [("GET", ""), ("BREW", "/"), ("PATCH", "//Schemas/a%3Ab")] {
        let answer = call(&double.gateway, method, &format!("/scim/v2{path}?a=%22"), "{").await;
        assert_eq!(answer.status, StatusCode::OK);
        assert_eq!(answer.header("cache-control"), "no-store");
        let expected = AnswerScimRequestRequest {
            token: "t".to_owned(),
            method: method.to_owned(),
            path: path.to_owned(),
            query: "a=%22".to_owned(),
            body: b"{".to_vec(),
            is_body_too_large: false,
        };
        assert_eq!(double.last_request::<AnswerScimRequestRequest>(), expected);
        assert_eq!(double.calls(), ["answer_scim_request"]);
    }
}

#[tokio::test]
async fn a_large_scim_body_is_read_only_with_a_valid_token() {
    let double = Double::start().await;
    for forwarded in [LARGE, 0] {
        for body in [Body::from(vec![b' '; LARGE]), chunked(LARGE)] {
            put(&double.gateway, body).await;
            assert_eq!(double.calls(), ["check_scim_token", "answer_scim_request"]);
            assert_eq!(double.last_request::<AnswerScimRequestRequest>().body.len(), forwarded);
        }
        double.deny_permissions();
    }
}

#[tokio::test]
async fn a_scim_body_above_the_limit_is_left_out() {
    let double = Double::start().await;
    let size = ::scim::MAX_BODY_BYTES + 1;
    for body in [Body::from(vec![b' '; size]), chunked(size)] {
        put(&double.gateway, body).await;
        let request = double.last_request::<AnswerScimRequestRequest>();
        assert!(request.is_body_too_large && request.body.is_empty());
    }
}

#[tokio::test]
async fn an_incomplete_scim_body_is_not_forwarded() {
    let double = Double::start().await;
    let chunks = stream::iter([Ok("{}"), Err(io::Error::other("reset"))]);
    let answer = put(&double.gateway, Body::from_stream(chunks)).await;
    assert_eq!(answer.status, StatusCode::BAD_REQUEST);
    assert!(double.calls().is_empty());
}

#[tokio::test]
async fn an_unknown_rpc_means_try_again() {
    let double = Double::start().await;
    double.refuse("answer_scim_request", Status::unimplemented("internal.example"));
    is_unavailable(&put(&double.gateway, Body::empty()).await);
}

#[tokio::test]
async fn an_overloaded_gateway_answers_with_a_scim_error() {
    let router = gateway(&[("concurrent_streams", "1")]);
    let endless = Body::from_stream(stream::pending::<io::Result<Vec<u8>>>());
    tokio::select! {
        biased;
        _ = put(&router, endless) => panic!("its body never ends"),
        refused = put(&router, Body::empty()) => is_unavailable(&refused),
    }
}

//! The URLs that a SAML provider knows: Usher's metadata, and the reply URL.

use api::{
    MAX_SAML_FORM_BYTES, Reason,
    identity::v1::{ReceiveSamlResponseRequest, begin_directory_sign_in_request::Person},
};
use axum::{
    Form, Router,
    extract::{DefaultBodyLimit, Path, State},
    http::{StatusCode, header::CONTENT_TYPE},
    response::{IntoResponse, Redirect, Response},
};
use gateway_web::{
    http::{
        clients::Gateway,
        problem::Problem,
        routing::{get, post},
        visitor::Visitor,
    },
    notice::notice,
    openid::parameters::with_query,
};
use kernel::{Uuid, parse_id};
use serde::Deserialize;

use super::lead;
use crate::second_factor::ReturnTo;

pub(super) fn routes() -> Router<Gateway> {
    Router::new()
        .route("/directories/{id}/saml", get(metadata))
        .route(
            "/directories/{id}/saml/reply",
            post(reply).layer(DefaultBodyLimit::max(MAX_SAML_FORM_BYTES)),
        )
        .route("/directories/{id}/saml/start", get(start))
}

/// The form of the HTTP-POST binding.
#[derive(Deserialize)]
struct Reply {
    #[serde(rename = "SAMLResponse")]
    response: String,
    #[serde(rename = "RelayState", default)]
    relay_state: String,
}

/// `GET /directories/{id}/saml`: Usher's metadata. It follows from the URL, and does not say if the directory exists.
async fn metadata(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
) -> Result<Response, Problem> {
    let service = saml::Service::of_directory(&gateway.public_url, directory_id(&id)?);
    Ok(([(CONTENT_TYPE, "application/samlmetadata+xml")], service.metadata()).into_response())
}

/// `POST /directories/{id}/saml/reply`: takes a provider's response, and leads to a `GET` route (303).
///
/// Browsers send no cookie with the form of another site, but they do after this redirect.
async fn reply(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    Form(reply): Form<Reply>,
) -> Result<Redirect, Problem> {
    let id = directory_id(&id)?;
    let request = ReceiveSamlResponseRequest {
        directory_id: id.to_string(),
        saml_response: reply.response,
        relay_state: reply.relay_state.clone(),
    };
    let mut directories = gateway.directories(gateway.peers.own().await?);
    let state = match directories.receive_saml_response(request).await.map_err(Problem::from) {
        Ok(received) => received.into_inner().state,
        // That page explains that the sign-in is over, and leads back to where it began.
        Err(problem) if problem.reason() == Reason::ChallengeInvalid => reply.relay_state,
        Err(problem) => return Err(problem),
    };
    Ok(Redirect::to(&match state.as_str() {
        "" => format!("/directories/{id}/saml/start"),
        state => with_query(&format!("/directories/{id}/return"), [("state", state)]),
    }))
}

/// `GET /directories/{id}/saml/start`: begins a sign-in in place of an unsolicited response (303).
///
/// Errors: 409 if the provider has answered several requests in a row with such a response; 404 for a draft.
async fn start(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    visitor: Visitor,
) -> Result<Response, Problem> {
    let person = Person::PortalDirectoryId(directory_id(&id)?.to_string());
    let own = gateway.peers.own().await?;
    match lead(&gateway, own, &visitor, person, &ReturnTo::page("/")).await {
        Err(problem) if problem.reason() == Reason::TooManyAttempts => {
            Ok(notice(StatusCode::CONFLICT, "directory-loop", Some("/sign-in")))
        }
        Err(problem) if problem.reason() == Reason::DirectoryNotFound => {
            Ok(notice(StatusCode::NOT_FOUND, "directory-inactive", Some("/sign-in")))
        }
        led => led,
    }
}

fn directory_id(text: &str) -> Result<Uuid, Problem> {
    parse_id(text).map_err(|_| Problem::path_unknown())
}

//! The example's Team page, which manages people through Usher's REST API with the scope `api.manage`.
//!
//! It has a sign-in of its own, so that only people who open it are asked to consent. A real application would keep
//! the tokens in its session store, and refresh them.

mod rest;

use anyhow::Context as _;
use askama::Template;
use axum::{
    Form, Router,
    extract::{Query, State},
    http::{HeaderMap, StatusCode, header::SET_COOKIE},
    response::{AppendHeaders, IntoResponse as _, Redirect, Response},
    routing::get,
};
use kernel::Uuid;
use serde::Deserialize;

use self::rest::{RestError, Team, TeamChange, TeamClient};
use super::{ClientQuery, Example, Outcome, find_cookie, render};
use crate::demo::text;

const PATH: &str = "/example/team";
const SIGN_IN: &str = "/example/team/sign-in";
const CALLBACK: &str = "/example/team/callback";

/// The cookie with the client ID and the access token.
const SESSION_COOKIE: &str = "team";

pub(super) fn routes() -> Router<Example> {
    Router::new()
        .route(PATH, get(show).post(change))
        .route(SIGN_IN, get(sign_in))
        .route(CALLBACK, get(finish))
}

#[derive(Template)]
#[template(path = "example_team.html")]
struct TeamPage<'a> {
    issuer: &'a str,
    client_id: &'a str,
    /// The application's name.
    name: &'a str,
    team: Team,
    /// The `result` of Usher's confirmation page. May be empty.
    result: &'a str,
    problem: Option<RestError>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct TeamQuery {
    /// `None` means the organisation that the person chooses at the sign-in.
    organisation: Option<Uuid>,
    result: String,
}

/// `GET /example/team/sign-in`: leads to Usher, where the person consents.
async fn sign_in(
    State(example): State<Example>,
    Query(client): Query<ClientQuery>,
    Query(query): Query<TeamQuery>,
) -> Response {
    let client_id = example.client_id(&client);
    let organisation = query.organisation.map(|id| id.to_string()).unwrap_or_default();
    let wanted = [("scope", "openid api.manage"), ("organisation", &organisation)];
    match example.begin(client_id, CALLBACK, &wanted) {
        Ok((url, cookie)) => ([(SET_COOKIE, cookie)], Redirect::to(&url)).into_response(),
        Err(error) => example.page(client_id, Err(error)),
    }
}

/// `GET /example/team/callback`: takes the person back from a sign-in, or from the confirmation of a role.
async fn finish(
    State(example): State<Example>,
    headers: HeaderMap,
    Query(outcome): Query<Outcome>,
    Query(query): Query<TeamQuery>,
) -> Response {
    let Some((attempt, client_id)) = outcome.state.split_once('.') else {
        // The state of a confirmation is its organisation.
        let query = TeamQuery { organisation: outcome.state.parse().ok(), ..query };
        return answer(&example, &headers, query, None).await;
    };
    let name = format!("example-{attempt}");
    let token = async {
        let verifier = find_cookie(&headers, &name).context("The sign-in has expired.")?;
        text(&example.redeem(client_id, CALLBACK, verifier, &outcome).await?, "access_token")
    };
    match token.await {
        Ok(token) => {
            let cookies =
                [format!("{SESSION_COOKIE}={client_id}|{token}"), format!("{name}=; Max-Age=0")];
            let cookies = cookies.map(|cookie| (SET_COOKIE, example.cookie(&cookie)));
            (AppendHeaders(cookies), Redirect::to(PATH)).into_response()
        }
        Err(error) => example.page(client_id, Err(error)),
    }
}

/// `GET /example/team`: shows the people of an organisation.
async fn show(
    State(example): State<Example>,
    headers: HeaderMap,
    Query(query): Query<TeamQuery>,
) -> Response {
    answer(&example, &headers, query, None).await
}

/// `POST /example/team`: makes one change.
async fn change(
    State(example): State<Example>,
    headers: HeaderMap,
    Query(query): Query<TeamQuery>,
    Form(change): Form<TeamChange>,
) -> Response {
    // `SameSite` does not stop the forms of another port on this host.
    if headers.get("sec-fetch-site").is_some_and(|site| site != "same-origin") {
        return StatusCode::FORBIDDEN.into_response();
    }
    answer(&example, &headers, query, Some(change)).await
}

async fn answer(
    example: &Example,
    headers: &HeaderMap,
    query: TeamQuery,
    change: Option<TeamChange>,
) -> Response {
    let session = find_cookie(headers, SESSION_COOKIE).and_then(|it| it.split_once('|'));
    let Some((client_id, token)) = session else { return Redirect::to(SIGN_IN).into_response() };
    // A real application has its UUID in its settings.
    let application = kernel::parse_client_id(client_id).unwrap_or_default();
    let client = TeamClient { example, application, token };
    let mut refusal = None;
    if let Some((change, organisation)) = change.zip(query.organisation) {
        match client.change(organisation, change).await {
            Ok(()) => {
                return Redirect::to(&format!("{PATH}?organisation={organisation}"))
                    .into_response();
            }
            Err(error) => refusal = Some(error),
        }
    }
    let mut team = Team::default();
    let problem = refusal.or(client.read(query.organisation, &mut team).await.err());
    let name = example.clients.name(client_id);
    render(&TeamPage {
        name,
        issuer: &example.issuer,
        client_id,
        team,
        result: &query.result,
        problem,
    })
}

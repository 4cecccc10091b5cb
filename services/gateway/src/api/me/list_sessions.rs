use api::identity::v1::ListSessionsRequest;
use axum::{Json, extract::State};
use serde::Serialize;
use utoipa::ToSchema;

use crate::{
    api::openapi::{Field, Operation},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
        timestamp::{Stamp, stamp_of},
    },
};

/// A page of sessions.
#[derive(Serialize, ToSchema)]
pub(super) struct Sessions {
    sessions: Vec<Session>,
    /// Empty on the last page.
    next_page_token: String,
}

/// A session: a signed-in browser or program.
#[derive(Serialize, ToSchema)]
struct Session {
    id: String,
    /// Such as `Firefox, Windows`; may be empty.
    device_name: String,
    created_at: Option<Stamp>,
    last_used_at: Option<Stamp>,
    /// True for the session of this request.
    is_current: bool,
    /// The time at which the session was ended. It is missing while the session is open.
    ended_at: Option<Stamp>,
    /// The applications that the person has signed in to with this session.
    applications: Vec<SessionApplication>,
}

/// An application that a person has signed in to with a session.
#[derive(Serialize, ToSchema)]
struct SessionApplication {
    application_id: String,
    display_name: String,
    /// The time at which the application confirmed that it has signed the person out, too.
    logout_confirmed_at: Option<Stamp>,
}

impl From<api::identity::v1::SessionApplication> for SessionApplication {
    fn from(application: api::identity::v1::SessionApplication) -> Self {
        Self {
            application_id: application.application_id,
            display_name: application.display_name,
            logout_confirmed_at: stamp_of(application.logout_confirmed_at),
        }
    }
}

/// `GET /api/me/sessions?show_ended=` → 200: lists the own sessions.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    mut query: Query,
) -> Result<Json<Sessions>, Problem> {
    let request = ListSessionsRequest {
        page_size: query.number("page_size"),
        page_token: query.text("page_token"),
        show_ended: query.flag("show_ended"),
    };
    ensure_valid([query.finish()])?;
    let page = gateway.sessions(bearer.into()).list_sessions(request).await?.into_inner();
    let sessions = page.sessions.into_iter().map(|session| Session {
        id: session.id,
        device_name: session.device_name,
        created_at: stamp_of(session.created_at),
        last_used_at: stamp_of(session.last_used_at),
        is_current: session.is_current,
        ended_at: stamp_of(session.ended_at),
        applications: session.applications.into_iter().map(SessionApplication::from).collect(),
    });
    Ok(Json(Sessions { sessions: sessions.collect(), next_page_token: page.next_page_token }))
}

pub(super) fn about() -> Operation {
    Operation::new("List the own sessions", 200)
        .query([Field::flag(
            "show_ended",
            "Also list the sessions that were ended in the last day.",
        )])
        .query(Field::paging())
        .answers::<Sessions>()
}

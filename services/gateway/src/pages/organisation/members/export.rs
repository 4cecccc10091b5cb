use api::organisation::v1::{ListMembershipsRequest, ListRolesRequest, Membership, Role};

use axum::{
    body::Body,
    extract::{Path, State},
    http::header::{CONTENT_DISPOSITION, CONTENT_TYPE},
    response::{IntoResponse as _, Response},
};
use futures::{StreamExt as _, stream};
use kernel::TimeZone;

use super::{ListFilter, state_in_words};
use crate::{
    http::{clients::Gateway, input::Query, problem::Problem, timestamp::moment},
    pages::{
        rights::{list_roles, role_names},
        tabs::Tabs,
    },
    web::{
        SignedIn, csv,
        language::{Reader, translate},
        request_context::time_zone,
    },
};

/// `GET /organisations/{id}/members.csv` with the filter of the list: returns all matching people as a CSV file.
///
/// The file is written while it is sent. If reading fails on the way, the browser reports a broken download.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 if the person may not see the members.
pub(in crate::pages::organisation) async fn export(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
    parameters: Query,
) -> Result<Response, Problem> {
    let request =
        ListMembershipsRequest { page_size: 100, ..ListFilter::read(parameters)?.request(&id) };
    let of_roles = ListRolesRequest { organisation_id: id.clone(), ..Default::default() };
    let mut memberships = gateway.memberships(person.clone());
    let (_, roles, first) = tokio::try_join!(
        Tabs::read(&gateway, &person, &id, "members"),
        list_roles(&gateway, &person, of_roles),
        memberships.list_memberships(request.clone()),
    )?;

    // The handler has returned when the file is written.
    let reader = Reader::current();
    let zone = time_zone();
    let titles = ["import-name", "address", "role", "state", "member-since", "member-until"];
    let beginning = format!("{}{}", csv::BEGINNING, csv::row(titles.map(translate)));
    let pages = stream::try_unfold(Some(first.into_inner()), move |listed| {
        let mut memberships = memberships.clone();
        let mut request = request.clone();
        async move {
            let Some(listed) = listed else { return Ok(None) };
            request.page_token = listed.next_page_token;
            let next = match request.page_token.is_empty() {
                true => None,
                false => Some(memberships.list_memberships(request).await?.into_inner()),
            };
            Ok::<_, tonic::Status>(Some((listed.memberships, next)))
        }
    });
    let write = move |members: Vec<Membership>| {
        reader.scope(|| members.iter().map(|it| row(it, &roles, zone)).collect())
    };
    let body =
        stream::once(async { Ok(beginning) }).chain(pages.map(move |members| members.map(&write)));
    let headers = [
        (CONTENT_TYPE, "text/csv; charset=utf-8"),
        (CONTENT_DISPOSITION, "attachment; filename=\"members.csv\""),
    ];
    Ok((headers, Body::from_stream(body)).into_response())
}

fn row(member: &Membership, roles: &[Role], zone: TimeZone) -> String {
    let day = |at| moment(at).map(|at| zone.day(&at).to_string()).unwrap_or_default();
    let state = Some(state_in_words(member)).filter(|it| !it.is_empty());
    csv::row([
        member.display_name.clone(),
        member.email.clone(),
        role_names(roles, &member.roles),
        state.unwrap_or_else(|| translate("members-active")),
        day(member.valid_from.or(member.created_at)),
        day(member.expires_at),
    ])
}

//! The one search for people and organisations, which the navbar of every page has.

use api::organisation::v1::{
    ListMembershipsRequest, ListOrganisationsRequest, Membership, Organisation,
};
use askama::Template;
use axum::{
    Router,
    extract::State,
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
    routing::get,
};

use super::{rights::role_list, tabs::name_or_address};
use crate::{
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
    web::{SignedIn, page},
};

pub(super) fn routes() -> Router<Gateway> {
    Router::new().route("/search", get(search))
}

/// People, and organisations, that the search page lists.
const MAX_SEARCH_RESULTS: i32 = 20;

#[derive(Default, Template)]
#[template(path = "search.html")]
struct SearchResults {
    query: String,
    people: Vec<Membership>,
    organisations: Vec<Organisation>,
    has_more: bool,
    /// True if the person may also search the accounts that belong to no organisation.
    manages_users: bool,
}

/// `GET /search?query=`: finds members, invited people and organisations wherever the person may see them. A single
/// match leads to its page (303).
///
/// Errors: 303 to the sign-in page without a session.
async fn search(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let query: String = parameters.text("query").trim().chars().take(200).collect();
    ensure_valid([parameters.fields])?;
    if kernel::words(&query).is_empty() {
        return Ok(page(StatusCode::OK, SearchResults { query, ..SearchResults::default() }));
    }
    let of_people = ListMembershipsRequest {
        query: query.clone(),
        order_by: "display_name".to_owned(),
        page_size: MAX_SEARCH_RESULTS,
        ..Default::default()
    };
    let of_organisations = ListOrganisationsRequest {
        query: query.clone(),
        order_by: "display_name".to_owned(),
        page_size: MAX_SEARCH_RESULTS,
        recursive: true,
        show_archived: true,
        ..Default::default()
    };
    let mut memberships = gateway.memberships(person.clone());
    let mut organisations = gateway.organisations(person.clone());
    let (people, places, manages_users) = tokio::try_join!(
        memberships.list_memberships(of_people),
        organisations.list_organisations(of_organisations),
        gateway.allows_at_platform(person, "users.manage"),
    )?;
    let people = people.into_inner();
    let places = places.into_inner();
    Ok(match (&*people.memberships, &*places.organisations) {
        ([only], []) => Redirect::to(&path(only)).into_response(),
        ([], [only]) => Redirect::to(&format!("/organisations/{}", only.id)).into_response(),
        _ => {
            let has_more = !people.next_page_token.is_empty() || !places.next_page_token.is_empty();
            page(
                StatusCode::OK,
                SearchResults {
                    query,
                    people: people.memberships,
                    organisations: places.organisations,
                    has_more,
                    manages_users,
                },
            )
        }
    })
}

/// Returns the path of a member's page, or of the invitation.
fn path(member: &Membership) -> String {
    match &*member.invitation_id {
        "" => format!("/organisations/{}/members/{}", member.organisation_id, member.user_id),
        invitation => format!("/organisations/{}/invitations/{invitation}", member.organisation_id),
    }
}

use api::organisation::v1::{ApplicationAccess, ListApplicationAccessRequest, ListRolesRequest};
use axum::{
    extract::{Path, State},
    response::Response,
};

use super::{Ids, read_list, request, state_in_words};
use crate::{
    http::{clients::Gateway, input::Query, problem::Problem},
    pages::{
        lists::{self, day},
        rights::{list_roles, role_names},
        tabs::Tabs,
    },
    translate,
    web::SignedIn,
};

/// `GET /organisations/{id}/applications/{application_id}/people.csv` with the filter of the list: returns all
/// matching people as a CSV file.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 if the person may not see them.
pub(in super::super) async fn export(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(ids): Path<Ids>,
    parameters: Query,
) -> Result<Response, Problem> {
    let request = request(&ids, &read_list(&ids, parameters)?);
    let of_roles = ListRolesRequest { application_id: ids.1.clone(), ..Default::default() };
    // The days are in the time zone of the organisation.
    let (_, roles) = tokio::try_join!(
        Tabs::read(&gateway, &person, &ids.0, "applications"),
        list_roles(&gateway, &person, of_roles),
    )?;
    let page = move |page_token| {
        let request = ListApplicationAccessRequest { page_token, ..request.clone() };
        let mut service = gateway.applications(person.clone());
        async move {
            let found = service.list_application_access(request).await?.into_inner();
            Ok((found.access, found.next_page_token))
        }
    };
    let titles = ["import-name", "address", "organisation", "role", "state", "column-date"];
    let cells = move |one: ApplicationAccess, zone| {
        let state = Some(state_in_words(&one)).filter(|it| !it.is_empty());
        [
            one.display_name,
            one.email,
            one.organisation_display_name,
            role_names(&roles, &one.roles),
            state.unwrap_or_else(|| translate("member-active")),
            day(one.created_at, zone),
        ]
    };
    lists::export("people", titles, page, cells).await
}

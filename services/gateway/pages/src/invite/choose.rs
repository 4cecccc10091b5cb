use api::organisation::v1::{ListOrganisationsRequest, Organisation};
use askama::Template;
use axum::{
    extract::State,
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    SignedIn,
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
    page,
};
use kernel::Permission;

#[derive(Template)]
#[template(path = "invite/choose.html")]
struct Choose {
    query: String,
    organisations: Vec<Organisation>,
    next_page_token: String,
}

/// `GET /invite?query=&page_token=`: lists the organisations into which the person may invite, by name.
///
/// A person who has none but may create one gets the form for it (303).
///
/// Errors: 303 to the sign-in page without a session.
pub(super) async fn choose(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let query = parameters.text("query");
    let request = ListOrganisationsRequest {
        recursive: true,
        query: query.clone(),
        permission: Permission::InvitationsCreate.as_str().to_owned(),
        order_by: "display_name".to_owned(),
        page_token: parameters.text("page_token"),
        ..Default::default()
    };
    ensure_valid([parameters.fields])?;
    let found = gateway.organisations(person.clone()).list_organisations(request).await?;
    let found = found.into_inner();
    let has_none = found.organisations.is_empty() && query.is_empty();
    if has_none && gateway.allows_at_platform(person, Permission::OrganisationsCreate).await? {
        return Ok(Redirect::to("/organisations/new").into_response());
    }
    let organisations = found.organisations;
    let next_page_token = found.next_page_token;
    Ok(page(StatusCode::OK, Choose { query, organisations, next_page_token }))
}

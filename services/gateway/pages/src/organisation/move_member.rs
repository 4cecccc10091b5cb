//! The form that moves a member to another organisation.

use api::organisation::v1::{
    GetMembershipRequest, GetOrganisationRequest, ListOrganisationsRequest, Membership,
    MoveMembershipRequest, Organisation,
};
use askama::Template;
use axum::{
    extract::{Path, State},
    response::Response,
};
use gateway_web::{
    FormErrors, SignedIn, Submitted,
    form::request_id_for,
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
    page, translate_with,
};
use kernel::Permission;
use service::Auth;

use super::members;
use crate::{
    answers::{Answer, FormResults},
    form_messages,
    rights::highest_with,
    tabs::{Tabs, name_or_address},
};

#[derive(Template)]
#[template(path = "organisation/member/move.html")]
struct MoveForm {
    tabs: Tabs,
    member: Membership,
    query: String,
    organisations: Vec<Organisation>,
    has_more: bool,
    request_id: String,
    errors: FormErrors,
}

/// `GET /organisations/{id}/members/{user_id}/move?query=`: lists the organisations where the reader may add members.
///
/// Errors: 303 to the sign-in page without a session; 403 without the permission `members.remove`; 404 if the person
/// may not see the member.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(ids): Path<(String, String)>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let query = parameters.text("query");
    ensure_valid([parameters.fields])?;
    render(&gateway, &person, ids, query, FormErrors::default()).await
}

/// `POST /organisations/{id}/members/{user_id}/move`: moves the member, and shows the remaining members.
///
/// Errors: 422 with the form and the reason.
pub(super) async fn move_member(
    State(gateway): State<Gateway>,
    Path(ids): Path<(String, String)>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let request = MoveMembershipRequest {
        organisation_id: ids.0.clone(),
        user_id: ids.1.clone(),
        new_organisation_id: form.text("to").to_owned(),
        request_id: request_id_for(form.text("request_id"), form.text("to")),
    };
    let mut memberships = gateway.memberships(person.clone());
    let moved = match form.submit(memberships.move_membership(request)).await {
        Ok(answer) => answer.into_inner().membership.unwrap_or_default(),
        Err(rejection) => {
            let rows =
                form_messages::beside("to", &[form_messages::MEMBER_MOVE, form_messages::MEMBER]);
            let errors = rejection.explain(&rows)?;
            return render(&gateway, &person, ids, form.text("query").to_owned(), errors).await;
        }
    };
    let request = GetOrganisationRequest { id: moved.organisation_id };
    let found = gateway.organisations(person.clone()).get_organisation(request).await?;
    let place = found.into_inner().organisation.unwrap_or_default().display_name;
    let words = translate_with("answer-moved", "organisation", &place);
    let answer =
        Answer::of(&ids.1, name_or_address(&moved.display_name, &moved.email), Ok(words), &[]);
    let done = FormResults { answers: vec![answer], ..Default::default() };
    members::show(&gateway, &person, &ids.0, members::read(&ids.0, Query::default())?, done).await
}

async fn render(
    gateway: &Gateway,
    person: &Auth,
    (id, user_id): (String, String),
    query: String,
    errors: FormErrors,
) -> Result<Response, Problem> {
    let tabs = Tabs::read(gateway, person, &id, "members").await?;
    tabs.require(Permission::MembersRemove)?;
    let request =
        GetMembershipRequest { organisation_id: id.clone(), user_id, show_allowed_changes: false };
    let found = gateway.memberships(person.clone()).get_membership(request).await?;
    let member = found.into_inner().membership.unwrap_or_default();
    let mut request = ListOrganisationsRequest {
        recursive: true,
        query: query.clone(),
        order_by: "display_name".to_owned(),
        permission: Permission::MembersCreate.as_str().to_owned(),
        ..Default::default()
    };
    let mut organisations = Vec::new();
    // A reader with several tenants sees the others only by searching.
    let top = highest_with(gateway, person, Permission::MembersCreate, &tabs.organisation).await?;
    if query.is_empty() && (top.id != id || tabs.organisation.root) {
        request.parent_id.clone_from(&top.id);
        organisations.push(Organisation {
            id: top.id,
            display_name: top.display_name,
            ..Default::default()
        });
    }
    let listed =
        gateway.organisations(person.clone()).list_organisations(request).await?.into_inner();
    organisations.extend(listed.organisations);
    organisations.retain(|it| it.id != id);
    let has_more = !listed.next_page_token.is_empty();
    let request_id = gateway.clock.new_id().to_string();
    let content = MoveForm { tabs, member, query, organisations, has_more, request_id, errors };
    Ok(page(content.errors.status(), content))
}

//! The form that moves a member to another organisation.

use api::{
    Reason,
    organisation::v1::{
        GetMembershipRequest, GetOrganisationRequest, Membership, MoveMembershipRequest,
        Organisation, PreviewMembershipMoveRequest,
    },
};
use askama::Template;
use axum::{
    extract::{Path, State},
    response::Response,
};
use gateway_web::{
    FormErrors, FormRejection, SignedIn, Submitted,
    form::request_id_for,
    form_rejection::{Cause, Row},
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
    page, translate, translate_with,
};
use kernel::Permission;
use service::Auth;
use tonic::Status;

use super::members;
use crate::{
    answers::{Answer, FormResults},
    form_messages,
    rights::list_others_with,
    tabs::{Tabs, name_or_address},
};

/// The organisations that [`link_message`] asks about: all that one preview takes.
const CHECKED_DESTINATIONS: u8 = 100;

/// The organisations that the form lists before a search. Each possible one costs a full check.
const LISTED_DESTINATIONS: u8 = 50;

#[derive(Template)]
#[template(path = "organisation/member/move.html")]
struct MoveForm {
    tabs: Tabs,
    member: Membership,
    query: String,
    organisations: Vec<Organisation>,
    /// The names of the organisations that would refuse the member, each with the reason.
    refusals: Vec<(String, String)>,
    has_more: bool,
    request_id: String,
    errors: FormErrors,
}

/// `GET /organisations/{id}/members/{user_id}/move?query=`: lists the organisations that the member can move to.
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
            let errors = rejection.explain(&rows())?;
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

/// Returns the message of the link to the form, or `None` if the member can move nowhere.
///
/// The link promises a move only if a destination was found. If too many remain to check, it offers a search.
///
/// Ask only about a member whom the reader may remove, because the audit log records a refused call.
pub(super) async fn link_message(
    gateway: &Gateway,
    person: &Auth,
    tabs: &Tabs,
    member: &Membership,
) -> Result<Option<&'static str>, Status> {
    if tabs.is_platform {
        return Ok(None);
    }
    let mut listed = list_others_with(
        gateway,
        person,
        Permission::MembersCreate,
        &tabs.organisation,
        "",
        CHECKED_DESTINATIONS,
    )
    .await?;
    let count = listed.organisations.len();
    if count == 0 {
        return Ok(None);
    }
    listed.organisations.truncate(CHECKED_DESTINATIONS.into());
    let request = PreviewMembershipMoveRequest {
        stop_early: true,
        ..preview_request(member, &listed.organisations)
    };
    // After an error, the move would fail in the same way.
    let Ok(obstacles) = find_obstacles(gateway, person, request).await else { return Ok(None) };
    if obstacles.iter().any(String::is_empty) {
        return Ok(Some("member-move"));
    }
    let has_unchecked = obstacles.len() < count || !listed.next_page_token.is_empty();
    Ok(has_unchecked.then_some("member-move-check"))
}

async fn render(
    gateway: &Gateway,
    person: &Auth,
    (id, user_id): (String, String),
    query: String,
    mut errors: FormErrors,
) -> Result<Response, Problem> {
    let tabs = Tabs::read(gateway, person, &id, "members").await?;
    tabs.require(Permission::MembersRemove)?;
    tabs.require_active()?;
    let request =
        GetMembershipRequest { organisation_id: id, user_id, show_allowed_changes: false };
    let found = gateway.memberships(person.clone()).get_membership(request).await?;
    let member = found.into_inner().membership.unwrap_or_default();
    let listed = list_others_with(
        gateway,
        person,
        Permission::MembersCreate,
        &tabs.organisation,
        &query,
        LISTED_DESTINATIONS,
    )
    .await?;
    let request = preview_request(&member, &listed.organisations);
    let obstacles = match find_obstacles(gateway, person, request).await {
        Ok(obstacles) => obstacles,
        Err(status) => {
            errors = FormRejection::from(status).explain(&rows())?;
            Vec::new()
        }
    };
    let mut organisations = Vec::new();
    let mut refusals = Vec::new();
    for (organisation, obstacle) in listed.organisations.into_iter().zip(obstacles) {
        if obstacle.is_empty() {
            organisations.push(organisation);
        } else {
            refusals.push((organisation.display_name, obstacle_in_words(&obstacle)));
        }
    }
    let has_more = !listed.next_page_token.is_empty();
    let request_id = gateway.clock.new_id().to_string();
    let content =
        MoveForm { tabs, member, query, organisations, refusals, has_more, request_id, errors };
    Ok(page(content.errors.status(), content))
}

fn preview_request(
    member: &Membership,
    organisations: &[Organisation],
) -> PreviewMembershipMoveRequest {
    PreviewMembershipMoveRequest {
        organisation_id: member.organisation_id.clone(),
        user_id: member.user_id.clone(),
        new_organisation_ids: organisations.iter().map(|it| it.id.clone()).collect(),
        stop_early: false,
    }
}

/// Returns for each organisation the reason why the member cannot move there, or an empty text.
async fn find_obstacles(
    gateway: &Gateway,
    person: &Auth,
    request: PreviewMembershipMoveRequest,
) -> Result<Vec<String>, Status> {
    let preview = gateway.memberships(person.clone()).preview_membership_move(request).await?;
    Ok(preview.into_inner().obstacles)
}

fn obstacle_in_words(obstacle: &str) -> String {
    let cause = Cause::Reason(Reason::named(obstacle));
    let row = form_messages::MEMBER_MOVE.iter().find(|(it, ..)| *it == cause);
    translate(row.map_or("move-refused", |(.., message)| *message))
}

fn rows() -> Vec<Row> {
    form_messages::beside("to", &[form_messages::MEMBER_MOVE, form_messages::MEMBER])
}

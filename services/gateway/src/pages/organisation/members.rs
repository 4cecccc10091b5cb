use api::organisation::v1::{
    ListMembershipsRequest, ListRolesRequest, Membership, MembershipState, Role,
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use service::Auth;

use super::own;
use crate::{
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
        timestamp::moment,
    },
    pages::{
        head::{Head, name_or_address},
        rights::{list_roles, role_names},
    },
    say, say_count, say_with,
    web::{language, layout::page, session::SignedIn},
};

/// The choices of the list: the value of `state`, its message, and what is listed.
const STATES: [(&str, &str, MembershipState); 5] = [
    ("", "every-state", MembershipState::Unspecified),
    ("active", "members-active", MembershipState::Active),
    ("invited", "members-invited", MembershipState::Invited),
    ("suspended", "members-suspended", MembershipState::Suspended),
    ("later", "members-later", MembershipState::NotYetValid),
];

#[derive(Template)]
#[template(path = "organisation/members.html")]
struct Members {
    head: Head,
    /// A sentence about what the person has just done.
    notice: Option<String>,
    query: String,
    /// The key of the only role whose members are listed.
    role: String,
    /// The chosen value of [`STATES`].
    state: &'static str,
    roles: Vec<Role>,
    members: Vec<Membership>,
    /// The number of matches on all pages; 1000 means 1000 or more.
    total: usize,
    next_page_token: String,
}

/// The filter of the list, and the wanted page. The default is the first page of all members.
#[derive(Default)]
pub(super) struct Wanted {
    query: String,
    /// The key of a role.
    role: String,
    /// A value of [`STATES`].
    state: String,
    page_token: String,
}

impl Members {
    /// Returns the choices of a state with their words for people.
    fn states(&self) -> [(&'static str, String); 5] {
        STATES.map(|(word, message, _)| (word, say(message)))
    }

    /// Says how many people match.
    fn count(&self) -> String {
        say_count("people", self.total)
    }

    fn is_filtered(&self) -> bool {
        !(self.query.is_empty() && self.role.is_empty() && self.state.is_empty())
    }
}

/// Says in which state a membership is. Empty for an active one.
pub(super) fn state_in_words(member: &Membership) -> String {
    match member.state() {
        MembershipState::Active | MembershipState::Unspecified => String::new(),
        MembershipState::Suspended => say("member-suspended"),
        MembershipState::NotYetValid => say("member-not-yet"),
        MembershipState::Expired => say("member-expired"),
        MembershipState::Invited => say("member-invited"),
    }
}

/// Returns the date on which a membership began, or begins.
pub(super) fn begun_on(member: &Membership) -> String {
    let begun = member.valid_from.or(member.created_at);
    moment(begun).map(|at| language::date(&at)).unwrap_or_default()
}

/// Says since when a person has been a member.
fn since(member: &Membership) -> String {
    say_with("since", "date", &begun_on(member))
}

/// `GET /organisations/{id}?query=&role=&state=&page_token=`: lists the members by name.
///
/// Without the permission `members.read`, the page shows the person's own roles instead.
///
/// Errors: 303 to the sign-in page without a session; 404 for an organisation that the person may not see.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let wanted = Wanted {
        query: parameters.text("query"),
        role: parameters.text("role"),
        state: parameters.text("state"),
        page_token: parameters.text("page_token"),
    };
    ensure_valid([parameters.fields])?;
    show(&gateway, &person, &id, wanted, None).await
}

/// Shows the members, and says what the person has just done.
pub(super) async fn show(
    gateway: &Gateway,
    person: &Auth,
    id: &str,
    Wanted { query, role, state, page_token }: Wanted,
    notice: Option<String>,
) -> Result<Response, Problem> {
    let head = Head::read(gateway, person, id, "members").await?;
    if !head.may("members.read") {
        return own::show(gateway, person, head).await;
    }
    let chosen = STATES.iter().find(|(word, ..)| *word == state);
    let (state, _, listed) = *chosen.unwrap_or(&STATES[0]);
    let request = ListMembershipsRequest {
        organisation_id: id.to_owned(),
        state: listed.into(),
        query: query.clone(),
        role: role.clone(),
        page_token,
        order_by: "display_name".to_owned(),
        show_total: true,
        ..Default::default()
    };
    let of_roles = ListRolesRequest { organisation_id: id.to_owned(), ..Default::default() };
    let mut memberships = gateway.memberships(person.clone());
    let (members, roles) = tokio::try_join!(
        memberships.list_memberships(request),
        list_roles(gateway, person, of_roles),
    )?;
    let members = members.into_inner();
    let content = Members {
        head,
        notice,
        query,
        role,
        state,
        roles,
        members: members.memberships,
        total: usize::try_from(members.total_size).unwrap_or_default(),
        next_page_token: members.next_page_token,
    };
    Ok(page(StatusCode::OK, content))
}

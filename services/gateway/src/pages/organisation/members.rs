pub(super) mod change;
pub(super) mod export;

use api::organisation::v1::{
    ListMembershipsRequest, ListMembershipsResponse, ListRemovedMembershipsRequest,
    ListRolesRequest, Membership, MembershipState, Role,
};
use askama::Template;
use axum::{
    extract::{Path, State},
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
        answers::Answer,
        rights::{list_roles, role_names},
        tabs::{Tabs, name_or_address},
    },
    translate, translate_count,
    web::{FormErrors, SignedIn, language, page, request_context::user, time},
};

/// The choices of the list: the value of `state`, its message, and what is listed.
const STATES: [(&str, &str, MembershipState); 6] = [
    ("", "every-state", MembershipState::Unspecified),
    ("active", "members-active", MembershipState::Active),
    ("invited", "members-invited", MembershipState::Invited),
    ("suspended", "members-suspended", MembershipState::Suspended),
    ("later", "members-later", MembershipState::NotYetValid),
    ("removed", "members-removed", MembershipState::Expired),
];

#[derive(Template)]
#[template(path = "organisation/members.html")]
struct Members {
    tabs: Tabs,
    done: FormResults,
    errors: FormErrors,
    /// Sent with the forms, so that a second click does nothing more.
    request_id: String,
    /// The roles that the list offers to grant. Ownership is granted on the page of a member, after a warning.
    offered: Vec<Role>,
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

/// The results of the form that was just sent.
#[derive(Default)]
pub(super) struct FormResults {
    pub answers: Vec<Answer>,
    /// True if the answers are about removals, which can be undone.
    pub is_removal: bool,
    pub errors: FormErrors,
}

/// The filter of the list, and the wanted page. The default is the first page of all members.
#[derive(Default)]
pub(super) struct ListFilter {
    query: String,
    /// The key of a role.
    role: String,
    /// A value of [`STATES`].
    state: String,
    page_token: String,
}

impl ListFilter {
    fn read(mut parameters: Query) -> Result<Self, Problem> {
        let filter = Self {
            query: parameters.text("query"),
            role: parameters.text("role"),
            state: parameters.text("state"),
            page_token: parameters.text("page_token"),
        };
        ensure_valid([parameters.fields])?;
        Ok(filter)
    }

    fn state(&self) -> &'static (&'static str, &'static str, MembershipState) {
        STATES.iter().find(|(word, ..)| *word == self.state).unwrap_or(&STATES[0])
    }

    fn request(&self, organisation: &str) -> ListMembershipsRequest {
        ListMembershipsRequest {
            organisation_id: organisation.to_owned(),
            state: self.state().2.into(),
            query: self.query.clone(),
            role: self.role.clone(),
            page_token: self.page_token.clone(),
            order_by: "display_name".to_owned(),
            ..Default::default()
        }
    }
}

impl Members {
    /// Returns true if the list has ticks and a bar of buttons.
    fn has_ticks(&self) -> bool {
        match self.state {
            "removed" => self.tabs.may("members.create"),
            _ => !self.offered.is_empty() || self.tabs.may("members.remove"),
        }
    }

    /// Returns true if the row of a member offers one role instead of those that they have.
    fn has_role_choice(&self, member: &Membership) -> bool {
        let is_offered = |key: &String| self.offered.iter().any(|role| role.key == *key);
        self.state != "removed"
            && is_changeable(member)
            && self.offered.len() > 1
            && member.roles.iter().all(is_offered)
    }

    /// Returns the people whose removal was just done.
    fn removed(&self) -> Vec<&Answer> {
        let may_undo = self.done.is_removal && self.tabs.may("members.create");
        self.done.answers.iter().filter(|answer| may_undo && answer.is_done).collect()
    }

    /// Returns the choices of a state with their words for people.
    fn states(&self) -> [(&'static str, String); 6] {
        STATES.map(|(word, message, _)| (word, translate(message)))
    }

    /// Says how many people match.
    fn count(&self) -> String {
        translate_count("people", self.total)
    }

    fn is_filtered(&self) -> bool {
        !(self.query.is_empty() && self.role.is_empty() && self.state.is_empty())
    }
}

/// Says in which state a membership is. Empty for an active one.
pub(super) fn state_in_words(member: &Membership) -> String {
    match member.state() {
        MembershipState::Active | MembershipState::Unspecified => String::new(),
        MembershipState::Suspended => translate("member-suspended"),
        MembershipState::NotYetValid => translate("member-not-yet"),
        MembershipState::Expired => translate("member-expired"),
        MembershipState::Invited => translate("member-invited"),
    }
}

/// Returns the date on which a membership began, or begins.
pub(super) fn begun_on(member: &Membership) -> String {
    let begun = member.valid_from.or(member.created_at);
    moment(begun).map(|at| language::date(&at)).unwrap_or_default()
}

/// Says when a person was invited, has joined or was removed, as markup.
fn since(member: &Membership) -> String {
    match member.state() {
        MembershipState::Invited => time::said("when-invited", &member.created_at),
        MembershipState::NotYetValid => time::said("when-begins", &member.valid_from),
        MembershipState::Expired => time::said("when-removed", &member.expires_at),
        _ => time::said("when-joined", &member.valid_from.or(member.created_at)),
    }
}

/// Returns true if the list can change this row. People change their own membership on its page.
fn is_changeable(member: &Membership) -> bool {
    member.invitation_id.is_empty() && user().is_some_and(|user| user.id != member.user_id)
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
    parameters: Query,
) -> Result<Response, Problem> {
    show(&gateway, &person, &id, ListFilter::read(parameters)?, FormResults::default()).await
}

/// Shows the members, and says what the person has just done.
pub(super) async fn show(
    gateway: &Gateway,
    person: &Auth,
    id: &str,
    filter: ListFilter,
    mut done: FormResults,
) -> Result<Response, Problem> {
    let tabs = Tabs::read(gateway, person, id, "members").await?;
    if !tabs.may("members.read") {
        return own::show(gateway, person, tabs).await;
    }
    let state = filter.state().0;
    let mut memberships = gateway.memberships(person.clone());
    let listed = async {
        if state != "removed" {
            let request = ListMembershipsRequest { show_total: true, ..filter.request(id) };
            return Ok(memberships.list_memberships(request).await?.into_inner());
        }
        let request = ListRemovedMembershipsRequest { organisation_id: id.to_owned() };
        let memberships =
            memberships.list_removed_memberships(request).await?.into_inner().memberships;
        let total_size = i32::try_from(memberships.len()).unwrap_or_default();
        Ok(ListMembershipsResponse { memberships, total_size, ..Default::default() })
    };
    let of_roles = ListRolesRequest { organisation_id: id.to_owned(), ..Default::default() };
    let grantable = ListRolesRequest { grantable: true, ..of_roles.clone() };
    let offered = async {
        if tabs.may("members.update") {
            list_roles(gateway, person, grantable).await
        } else {
            Ok(Vec::new())
        }
    };
    let (listed, roles, mut offered) =
        tokio::try_join!(listed, list_roles(gateway, person, of_roles), offered)?;
    offered.retain(|role| role.key != "owner");
    let content = Members {
        tabs,
        errors: std::mem::take(&mut done.errors),
        done,
        request_id: gateway.clock.new_id().to_string(),
        offered,
        query: filter.query,
        role: filter.role,
        state,
        roles,
        members: listed.memberships,
        total: usize::try_from(listed.total_size).unwrap_or_default(),
        next_page_token: listed.next_page_token,
    };
    Ok(page(content.errors.status(), content))
}

mod bar;
pub(super) mod change;
mod choose_role;
pub(super) mod export;
pub(crate) mod removal;
pub(crate) mod sign_in;
pub(super) mod undo;

use api::{
    Reason,
    organisation::v1::{
        ListMembershipsRequest, ListMembershipsResponse, ListRemovedMembershipsRequest,
        ListRemovedMembershipsResponse, ListRolesRequest, MemberApplication, Membership,
        MembershipState, Role,
    },
};
use askama::Template;
use axum::{
    extract::{Path, State},
    response::Response,
};
use gateway_web::{
    FormErrors, SignedIn, days,
    http::{clients::Gateway, input::Query, problem::Problem},
    page,
    request_context::user,
    time, translate, translate_with,
};
use kernel::Permission;
use service::Auth;

use super::own;
use crate::{
    answers::{Answer, FormResults, MAX_SELECTED_ROWS},
    lists::{self, Choices, List, Orders, SIGN_INS},
    rights::{application_role_list, held_names, list_roles, role_names},
    tabs::{Tabs, name_or_address},
};

/// The choices of the list: the value of `state`, its message, and what is listed.
const STATES: [(&str, &str, MembershipState); 7] = [
    ("", "every-state", MembershipState::Unspecified),
    ("members", "members-joined", MembershipState::Unspecified),
    ("active", "members-active", MembershipState::Active),
    ("invited", "members-invited", MembershipState::Invited),
    ("suspended", "members-suspended", MembershipState::Suspended),
    ("later", "members-later", MembershipState::NotYetValid),
    ("removed", "members-removed", MembershipState::Expired),
];

const ORDERS: Orders = &[
    "display_name",
    "display_name desc",
    "last_name",
    "last_name desc",
    "created_at desc",
    "created_at",
];

#[derive(Template)]
#[template(path = "organisation/members.html")]
struct Members {
    tabs: Tabs,
    done: FormResults,
    leavers: removal::Leavers,
    errors: FormErrors,
    /// Sent with the forms, so that a second click does nothing more.
    request_id: String,
    /// The roles that the list offers to grant. Ownership is granted on the page of a member, after a warning.
    offered: Vec<Role>,
    /// The keys of the roles whose holders a row's menu changes. The page of a member knows what others allow.
    ordinary_roles: Vec<String>,
    /// The keys of the roles that are known to be above the reader's own.
    higher_roles: Vec<String>,
    approval_organisation_ids: Vec<String>,
    undo_obstacles: undo::UndoObstacles,
    list: List,
    roles: Vec<Role>,
    applications: Choices,
    members: Vec<Membership>,
}

/// Reads the filter of the list. With `below`, it has the people of the organisations below, too.
pub(super) fn read(id: &str, parameters: Query) -> Result<List, Problem> {
    let names = ["query", "role", "application", "state", "sign_in", "below"];
    List::read(format!("/organisations/{id}/members"), parameters, &names, ORDERS)
}

fn request(id: &str, list: &List) -> ListMembershipsRequest {
    let (inactive_days, without_mfa) = lists::chosen(&SIGN_INS, list.get("sign_in"));
    ListMembershipsRequest {
        organisation_id: id.to_owned(),
        state: lists::chosen(&STATES, list.get("state")).into(),
        query: list.get("query").to_owned(),
        role: list.get("role").to_owned(),
        application_id: list.get("application").to_owned(),
        recursive: !list.get("below").is_empty(),
        exclude_invited: list.get("state") == "members",
        inactive_days,
        without_mfa,
        show_applications: true,
        page_token: list.page_token.clone(),
        order_by: list.order().to_owned(),
        ..Default::default()
    }
}

impl Members {
    fn shows_removed(&self) -> bool {
        self.list.get("state") == "removed"
    }

    /// Returns the page of a member or of their invitation. A removed person has none.
    fn page_of(&self, member: &Membership) -> String {
        let at = &member.organisation_id;
        match member.invitation_id.as_str() {
            _ if self.shows_removed() => String::new(),
            "" => format!("/organisations/{at}/members/{}", member.user_id),
            id => format!("/organisations/{at}/invitations/{id}"),
        }
    }

    fn mark(&self, member: &Membership) -> String {
        match super::invitations::words::invitee_mark(member.invitation_diagnosis()) {
            Some(message) => translate(message),
            None if self.shows_removed() => {
                self.undo_obstacle(member).map(undo::mark).unwrap_or_default()
            }
            None => state_in_words(member),
        }
    }

    /// Returns the path of the file. Removed people are not exported.
    fn export(&self) -> String {
        if self.shows_removed() { String::new() } else { format!("{}.csv", self.list.path) }
    }

    /// Returns true if the row of a member offers one role instead of those that they have.
    fn has_role_choice(&self, member: &Membership) -> bool {
        self.is_ordinary(member)
            && self.offered.len() > 1
            && !self.approval_organisation_ids.contains(&member.organisation_id)
    }

    fn is_ordinary(&self, member: &Membership) -> bool {
        is_changeable(member) && member.roles.iter().all(|key| self.ordinary_roles.contains(key))
    }

    /// Returns the removals that were just done, if the reader may undo them.
    fn removed(&self) -> Vec<&Answer> {
        let may_undo = self.done.is_removal && self.tabs.may(Permission::MembersCreate);
        let done = self.done.answers.iter().filter(|answer| may_undo && answer.is_done);
        done.filter(|answer| !self.undo_obstacles.contains_key(&answer.key)).collect()
    }

    fn has_tick(&self, member: &Membership) -> bool {
        is_changeable(member) && self.undo_obstacle(member).is_none()
    }

    fn undo_obstacle(&self, member: &Membership) -> Option<Reason> {
        self.undo_obstacles.get(&key_of(member, &self.tabs.organisation.id)).copied()
    }

    /// Returns true if one form cannot undo the whole removal, so that the page leads to the removed members.
    fn links_to_removed(&self) -> bool {
        (self.done.is_continued && self.tabs.may(Permission::MembersCreate))
            || self.removed().len() > MAX_SELECTED_ROWS
    }

    fn count_message(&self) -> &'static str {
        if self.shows_removed() { "members-removed-count" } else { "people" }
    }

    fn states(&self) -> Choices {
        lists::choices(&STATES)
    }

    fn sign_ins(&self) -> Choices {
        lists::choices(&SIGN_INS)
    }

    /// Returns true if the row is that of a person who is a member.
    fn has_sign_in(&self, member: &Membership) -> bool {
        member.invitation_id.is_empty() && !member.is_service_account && !self.shows_removed()
    }

    fn role_choices(&self) -> Choices {
        self.roles.iter().map(|it| (it.key.clone(), it.display_name.clone())).collect()
    }
}

/// Returns the value of a member's tick: the user, and then the organisation if it is below that of the list.
pub(super) fn key_of(member: &Membership, organisation: &str) -> String {
    match member.organisation_id == organisation {
        true => member.user_id.clone(),
        false => format!("{} {}", member.user_id, member.organisation_id),
    }
}

/// Names an application with a member's roles in it: "Gradebook: Teacher".
pub(super) fn access_in_words(application: &MemberApplication) -> String {
    let name = kernel::isolate(&application.display_name);
    let access = format!("{name}: {}", application_role_list(&held_names(application)));
    match application.unavailable {
        true => gateway_web::translate_with("members-access-unavailable", "access", &access),
        false => access,
    }
}

/// Returns the applications of a member, or the one that an invited person is offered.
fn access_of(member: &Membership) -> Vec<&MemberApplication> {
    member.applications.iter().chain(&member.offered_applications).collect()
}

/// Names an application with the roles in it, without saying which of them apply below.
fn access_in_short(application: &MemberApplication) -> String {
    let roles = application_role_list(&application.role_display_names);
    format!("{}: {roles}", kernel::isolate(&application.display_name))
}

/// Returns the icon and the message that say whether a member has an app or a passkey, where that is known.
fn mfa_mark(member: &Membership) -> Option<(&'static str, &'static str)> {
    Some(if member.has_mfa? { ("shield", "members-mfa-on") } else { ("minus", "members-mfa-off") })
}

/// Names the last day of a membership that is going to end.
fn last_day(member: &Membership) -> Option<String> {
    let end = member.expires_at.filter(|_| member.state() != MembershipState::Expired)?;
    Some(translate_with("members-until", "date", &days::date(&Some(end), &member.time_zone)))
}

/// Says in which state a membership is. Empty for an active one.
pub(crate) fn state_in_words(member: &Membership) -> String {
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
    days::date(&begun, &member.time_zone)
}

/// Says when a person was invited, has joined or was removed, as markup.
pub(crate) fn since(member: &Membership) -> String {
    let zone = days::zone(&member.time_zone);
    match member.state() {
        MembershipState::Invited => time::said("when-invited", &member.created_at),
        MembershipState::NotYetValid => time::said_in("when-begins", &member.valid_from, zone),
        MembershipState::Expired => time::said_in("when-removed", &member.expires_at, zone),
        _ if member.valid_from.is_some() => time::said_in("when-joined", &member.valid_from, zone),
        _ => time::said("when-joined", &member.created_at),
    }
}

/// Returns true if the list can change this row. People change their own membership on its page.
pub(super) fn is_changeable(member: &Membership) -> bool {
    member.invitation_id.is_empty() && user().is_some_and(|user| user.id != member.user_id)
}

/// `GET /organisations/{id}/members?query=&role=&application=&state=&sign_in=&below=&order=&page_token=`: lists the
/// members with their roles and applications.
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
    show(&gateway, &person, &id, read(&id, parameters)?, FormResults::default()).await
}

/// Shows the members, and says what the person has just done.
pub(super) async fn show(
    gateway: &Gateway,
    person: &Auth,
    id: &str,
    mut list: List,
    mut done: FormResults,
) -> Result<Response, Problem> {
    let tabs = Tabs::read(gateway, person, id, "members").await?;
    if !tabs.may(Permission::MembersRead) {
        return own::show(gateway, person, tabs, None).await;
    }
    let shows_removed = list.get("state") == "removed";
    if shows_removed {
        list.orders = &[];
        list.filter.retain(|(name, _)| !matches!(*name, "application" | "sign_in"));
    }
    let mut memberships = gateway.memberships(person.clone());
    let mut undo_obstacles = undo::note_obstacles(gateway, person, &tabs, &mut done).await;
    let listed = async {
        if !shows_removed {
            let request = ListMembershipsRequest {
                show_total: true,
                show_diagnoses: true,
                ..request(id, &list)
            };
            return Ok(memberships.list_memberships(request).await?.into_inner());
        }
        let request = ListRemovedMembershipsRequest {
            query: list.get("query").to_owned(),
            role: list.get("role").to_owned(),
            organisation_id: id.to_owned(),
            recursive: !list.get("below").is_empty(),
            page_token: list.page_token.clone(),
            show_obstacles: tabs.may(Permission::MembersCreate),
            ..Default::default()
        };
        let removed = memberships.list_removed_memberships(request).await?.into_inner();
        undo_obstacles = undo::obstacles(&removed, id);
        let ListRemovedMembershipsResponse { memberships, next_page_token, .. } = removed;
        let total_size = i32::try_from(memberships.len()).unwrap_or_default();
        Ok(ListMembershipsResponse {
            memberships,
            next_page_token,
            total_size,
            ..Default::default()
        })
    };
    let of_roles = ListRolesRequest { organisation_id: id.to_owned(), ..Default::default() };
    let grantable = ListRolesRequest { grantable: true, ..of_roles.clone() };
    let offered = async {
        if tabs.may(Permission::MembersUpdate) || tabs.may(Permission::MembersRemove) {
            list_roles(gateway, person, grantable).await
        } else {
            Ok(Vec::new())
        }
    };
    let (listed, roles, mut offered, applications) = tokio::try_join!(
        listed,
        list_roles(gateway, person, of_roles),
        offered,
        lists::applications(gateway, person, &tabs),
    )?;
    // A reserved role, or a reader whose membership ends, prevents a grant but no removal.
    let is_higher = |it: &&Role| !it.is_reserved && !offered.is_empty() && !offered.contains(it);
    let higher_roles = roles.iter().filter(is_higher).map(|role| role.key.clone()).collect();
    offered.retain(|role| role.key != "owner");
    let ordinary_roles = offered.iter().map(|role| role.key.clone()).collect();
    if !tabs.may(Permission::MembersUpdate) {
        offered.clear();
    }
    let content = Members {
        leavers: removal::Leavers::read(gateway, person, &tabs, &done).await?,
        tabs,
        errors: std::mem::take(&mut done.errors),
        done,
        request_id: gateway.clock.new_id().to_string(),
        offered,
        ordinary_roles,
        higher_roles,
        undo_obstacles,
        approval_organisation_ids: listed.approval_organisation_ids,
        list: List {
            people: listed.people,
            ..list.found(listed.total_size, listed.next_page_token)
        },
        roles,
        applications,
        members: listed.memberships,
    };
    Ok(page(content.errors.status(), content))
}

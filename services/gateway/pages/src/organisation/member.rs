//! The page of a person, as the administrators of an organisation see it.

mod actions;
mod change;
mod departure;
mod offer;
mod set_attributes;
mod snapshot;

use std::collections::HashMap;

use api::{
    Reason,
    organisation::v1::{
        AccessRequestState, AllowedMembershipChanges, GetMembershipRequest, GetMembershipResponse,
        ListAccessRequestsRequest, ListRolesRequest, ListSubjectPermissionsRequest, Membership,
        MembershipState, Role,
    },
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use gateway_web::{
    FormErrors, SignedIn, days,
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
    markup, markup_with,
    notice::notice,
    page,
    request_context::user,
    translate,
};
use kernel::Permission;
use service::Auth;
use tonic::Status;

use self::{departure::Departure, offer::Offer, snapshot::MemberSnapshot};
use super::{
    attributes::{AttributesField, attribute_list},
    invite,
    members::{
        begun_on,
        sign_in::{last_sign_in, two_step, without_strong_factor},
        state_in_words,
    },
    move_member,
    orphans::Orphans,
    sources::{Source, sources},
};
use crate::{
    lists::{self, Choices},
    person::{AccountActions, Banner, Profile},
    rights::{list_roles, role_in_words, role_names},
    tabs::Tabs,
};

pub(super) use change::change;
pub(super) use set_attributes::set_attributes;

#[derive(Template)]
#[template(path = "person/member.html")]
struct Member {
    tabs: Tabs,
    /// A sentence about what the person has just done, as markup.
    notice: Option<String>,
    profile: Profile,
    member: Membership,
    is_oneself: bool,
    /// True if the signed-in person may also see the account.
    is_staff: bool,
    /// The roles that can be granted here, each with what the signed-in person may do with it.
    roles: Vec<(Role, Offer)>,
    allowed: AllowedMembershipChanges,
    /// When this organisation asked for the member's MFA reset.
    factor_reset_requested_at: Option<prost_types::Timestamp>,
    /// True if the signed-in person can invite the member into other organisations.
    may_invite_elsewhere: bool,
    /// The message of the link to a move. `None` if the member can move nowhere.
    move_message: Option<&'static str>,
    departure: Departure,
    /// The invitations that the member has sent, and may no longer offer.
    orphans: Orphans,
    sources: Vec<Source>,
    /// The applications that the member lacks here, if the signed-in person may grant access.
    applications: Choices,
    /// The version that the forms of the page change.
    snapshot: MemberSnapshot,
    attributes: AttributesField,
    /// The typed last day and the typed reason.
    until: String,
    reason: String,
    /// Sent with the forms, so that a second click asks only once.
    request_id: String,
    errors: FormErrors,
}

impl Member {
    async fn read(
        gateway: &Gateway,
        person: &Auth,
        (organisation, user_id): &(String, String),
    ) -> Result<Self, Problem> {
        let mut memberships = gateway.memberships(person.clone());
        let mut permissions = gateway.permissions(person.clone());
        let request = GetMembershipRequest {
            organisation_id: organisation.clone(),
            user_id: user_id.clone(),
            show_allowed_changes: true,
        };
        let rights = ListSubjectPermissionsRequest {
            subject_id: user_id.clone(),
            organisation_id: organisation.clone(),
            ..Default::default()
        };
        let all = ListRolesRequest { organisation_id: organisation.clone(), ..Default::default() };
        let (tabs, member, rights, roles) = tokio::try_join!(
            Tabs::read(gateway, person, organisation, "members"),
            memberships.get_membership(request),
            permissions.list_subject_permissions(rights),
            list_roles(gateway, person, all),
        )?;
        let GetMembershipResponse {
            membership, allowed_changes, factor_reset_requested_at, ..
        } = member.into_inner();
        let member = membership.ok_or_else(Problem::internal)?;
        let allowed = allowed_changes.unwrap_or_default();
        let (mut profile, waiting, is_staff) = tokio::try_join!(
            Profile::of_member(gateway, person, &tabs, &member, allowed.may_resume),
            waiting_requests(gateway, person, &tabs, user_id),
            gateway.allows_at_platform(person.clone(), Permission::UsersSupport),
        )?;
        profile.explain(gateway, person, organisation).await;
        let is_oneself = user().is_some_and(|user| user.id == *user_id);
        let (departure, orphans) = tokio::join!(
            Departure::read(gateway, person, &tabs, &profile),
            Orphans::read(gateway, person, &tabs, vec![user_id.clone()]),
        );
        let move_message = match allowed.may_remove && !is_oneself && tabs.is_active() {
            true => move_member::link_message(gateway, person, &tabs, &member).await?,
            false => None,
        };
        let may_invite_elsewhere = !member.is_service_account
            && !is_oneself
            && !invite::places::list_others(gateway, person, &tabs, 2)
                .await?
                .organisations
                .is_empty();
        let may_grant = tabs.may_add(Permission::ApplicationsGrant) && !allowed.needs_approver;
        let mut applications = match may_grant {
            true if is_oneself => lists::applications_for_reader(gateway, person, &tabs).await?,
            true => lists::applications(gateway, person, &tabs).await?,
            false => Vec::new(),
        };
        for here in profile.memberships.iter().filter(|it| it.organisation_id == *organisation) {
            applications.retain(|(id, _)| here.applications.iter().all(|it| it.id != *id));
        }
        let sources = sources(&tabs, user_id, rights.into_inner().permissions, &roles);
        let offered = roles.into_iter().map(|role| {
            let offer = Offer::of(&role.key, &member, &allowed, waiting.get(&role.key));
            (role, offer)
        });
        Ok(Self {
            roles: offered.collect(),
            profile,
            tabs,
            notice: None,
            is_oneself,
            is_staff,
            allowed,
            factor_reset_requested_at,
            may_invite_elsewhere,
            move_message,
            departure: departure?,
            orphans,
            sources,
            applications,
            snapshot: MemberSnapshot::of(&member),
            attributes: AttributesField::of(&member.attributes),
            until: days::field(member.expires_at),
            reason: String::new(),
            request_id: gateway.clock.new_id().to_string(),
            errors: FormErrors::default(),
            member,
        })
    }

    fn status(&self) -> String {
        state_in_words(&self.member)
    }

    fn diagnoses(&self) -> Vec<Banner> {
        self.profile.banners(&self.tabs, AccountActions::default())
    }

    /// Says what has just been changed. The values come from the URL, so they only choose among sentences and
    /// roles.
    fn translate_changed(&self, saved: &str, role: &str) -> Option<String> {
        let name = &*self.profile.name;
        let is_suspended = self.is_suspended();
        let role = self.roles.iter().map(|(it, _)| it).find(|it| it.key == role);
        Some(match (saved, role) {
            ("resumed", _) if self.profile.is_account_suspended => {
                markup("member-account-suspended", "person", name)
            }
            ("", _) => return None,
            ("role", Some(role)) => {
                let is_held = self.member.roles.contains(&role.key);
                let message = if is_held { "member-now" } else { "member-no-longer" };
                markup_with(message, 1, &[("person", name), ("role", &role.display_name)])
            }
            ("mails", _) => translate("allow-done"),
            ("state", _) if is_suspended => markup("member-now-suspended", "person", name),
            ("state" | "resumed", _) => markup("member-now-resumed", "person", name),
            _ => translate("account-saved"),
        })
    }

    /// Returns the names of the roles with these keys, which are separated by spaces.
    fn role_names(&self, keys: &str) -> String {
        let roles: Vec<_> = self.roles.iter().map(|(role, _)| role.clone()).collect();
        role_names(&roles, &keys.split_whitespace().map(str::to_owned).collect::<Vec<_>>())
    }

    fn mfa_in_words(&self) -> String {
        let policy = self.tabs.organisation.effective_sign_in_policy.as_ref();
        match self.member.has_mfa {
            Some(false) => without_strong_factor(policy),
            _ => two_step(&self.member),
        }
    }

    fn is_suspended(&self) -> bool {
        self.member.state() == MembershipState::Suspended
    }

    fn holds_reserved_role(&self) -> bool {
        self.roles.iter().any(|(role, _)| role.is_reserved && self.member.roles.contains(&role.key))
    }

    fn may_change_roles(&self) -> bool {
        self.roles.iter().any(|(_, offer)| matches!(offer, Offer::Give | Offer::Take | Offer::Ask))
    }

    /// Returns true if one of the roles can be asked for.
    fn may_ask(&self) -> bool {
        self.roles.iter().any(|(_, offer)| matches!(offer, Offer::Ask))
    }
}

/// Returns the access requests of a member that wait for a decision: the role of each, and its identifier.
async fn waiting_requests(
    gateway: &Gateway,
    person: &Auth,
    tabs: &Tabs,
    member: &str,
) -> Result<HashMap<String, String>, Status> {
    if !tabs.may(Permission::RequestsRead) {
        return Ok(HashMap::new());
    }
    let request = ListAccessRequestsRequest {
        organisation_id: tabs.organisation.id.clone(),
        requester_id: member.to_owned(),
        state: AccessRequestState::Pending.into(),
        page_size: 100,
        ..Default::default()
    };
    let mut requests = gateway.access_requests(person.clone());
    let listed = requests.list_access_requests(request).await?.into_inner().access_requests;
    let here = listed.into_iter().filter(|request| {
        request.organisation_id == tabs.organisation.id && request.application_id.is_empty()
    });
    Ok(here.flat_map(|it| it.roles.into_iter().map(move |role| (role, it.id.clone()))).collect())
}

/// `GET /organisations/{id}/members/{user_id}?saved=&role=`: shows a member's state, roles and applications.
///
/// Errors: 303 to the sign-in page without a session; 404 if the person may not see the member.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(ids): Path<(String, String)>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let saved = parameters.text("saved");
    let role = parameters.text("role");
    ensure_valid([parameters.fields])?;
    let mut content = match Member::read(&gateway, &person, &ids).await {
        Ok(content) => content,
        Err(problem) => return gone(&ids.0, problem),
    };
    // Only a suspended account keeps a resumed membership suspended.
    content.profile.is_account_suspended |= saved == "resumed" && content.is_suspended();
    content.notice = content.translate_changed(&saved, &role);
    Ok(page(StatusCode::OK, content))
}

/// Says that somebody is no longer a member. The service tells this only to people who may see the members.
fn gone(organisation: &str, problem: Problem) -> Result<Response, Problem> {
    if problem.reason() != Reason::MembershipNotFound {
        return Err(problem);
    }
    let members = format!("/organisations/{organisation}/members");
    Ok(notice(StatusCode::NOT_FOUND, "member-gone", Some(&members)))
}

//! Gives members access to an application. Where that needs an approval, it asks for one instead.

use api::{
    Reason,
    organisation::v1::{
        CreateAccessRequestRequest, GetMembershipRequest, GrantApplicationAccessRequest,
        ListApplicationAccessRequest,
    },
};
use gateway_web::{
    form_rejection::Row,
    http::{clients::Gateway, problem::Problem},
    request_context::user,
    translate,
};
use service::Auth;

use crate::{answers::Answer, form_messages, rights::is_reader, tabs::name_or_address};

pub(crate) enum Outcome {
    Granted,
    /// Contains the path of the access request.
    Proposed(String),
}

impl Outcome {
    pub fn message_or(&self, granted: &'static str) -> &'static str {
        if matches!(self, Self::Granted) { granted } else { "answer-proposed" }
    }

    pub fn path_or(self, granted: String) -> String {
        if let Self::Proposed(path) = self { path } else { granted }
    }
}

/// Replaces the roles `held` with those of the request. An access request can add one role, and do nothing else.
pub(super) async fn save(
    gateway: &Gateway,
    person: &Auth,
    request: GrantApplicationAccessRequest,
    held: &[String],
) -> Result<Outcome, Problem> {
    let mut applications = gateway.applications(person.clone());
    let Err(status) = applications.grant_application_access(request.clone()).await else {
        return Ok(Outcome::Granted);
    };
    let problem = Problem::from(status);
    let (kept, mut added): (Vec<_>, Vec<_>) =
        request.roles.into_iter().partition(|role| held.contains(role));
    if problem.reason() != Reason::ApprovalRequired || added.len() > 1 || kept.len() < held.len() {
        return Err(problem);
    }
    let proposal = CreateAccessRequestRequest {
        organisation_id: request.organisation_id,
        application_id: request.application_id,
        member_id: request.user_id,
        role: added.pop().unwrap_or_default(),
        ..Default::default()
    };
    let created = gateway.access_requests(person.clone()).create_access_request(proposal).await?;
    let id = created.into_inner().access_request.unwrap_or_default().id;
    Ok(Outcome::Proposed(format!("/access-requests/{id}")))
}

/// Adds all roles of the request to those that the member has, with one call. Without roles, only a member without
/// access gets the default role.
pub(super) async fn add_roles(
    gateway: &Gateway,
    person: &Auth,
    mut request: GrantApplicationAccessRequest,
) -> Result<Outcome, Problem> {
    let of_member = ListApplicationAccessRequest {
        application_id: request.application_id.clone(),
        organisation_id: request.organisation_id.clone(),
        user_id: request.user_id.clone(),
        ..Default::default()
    };
    let listed = gateway.applications(person.clone()).list_application_access(of_member).await?;
    let held = listed.into_inner().access.pop().unwrap_or_default();
    request.roles.retain(|role| !held.roles.contains(role));
    if request.roles.is_empty() && !held.roles.is_empty() {
        return Ok(Outcome::Granted);
    }
    let roles = [&held.roles[..], &request.roles].concat();
    let request = GrantApplicationAccessRequest { roles, etag: held.etag, ..request };
    save(gateway, person, request, &held.roles).await
}

/// Returns true if a service account is an API credential to which the reader cannot give roles.
pub(super) async fn needs_approver(
    gateway: &Gateway,
    person: &Auth,
    organisation: &str,
    account: &str,
) -> bool {
    let request = GetMembershipRequest {
        organisation_id: organisation.to_owned(),
        user_id: account.to_owned(),
        show_allowed_changes: true,
    };
    let found = gateway.memberships(person.clone()).get_membership(request).await;
    // A member who has just left must not fail a whole list.
    found.ok().and_then(|it| it.into_inner().allowed_changes).is_some_and(|it| it.needs_approver)
}

/// Grants the signed-in person the default role, unless they have access at this organisation already.
pub(crate) async fn to_self(
    gateway: &Gateway,
    person: &Auth,
    organisation: &str,
    application: &str,
) -> Result<Outcome, Problem> {
    let me = user().ok_or_else(Problem::internal)?.id;
    let grant = RoleGrant { gateway, person, organisation, application, role: "" };
    grant.add(&me, organisation).await
}

/// One role of an application, for the members that a list of `organisation` has chosen.
pub(super) struct RoleGrant<'a> {
    pub gateway: &'a Gateway,
    pub person: &'a Auth,
    pub organisation: &'a str,
    pub application: &'a str,
    /// Empty for the default role, which only members without access get.
    pub role: &'a str,
}

impl RoleGrant<'_> {
    /// Adds the role to those that a member has.
    pub async fn add(&self, user: &str, organisation: &str) -> Result<Outcome, Problem> {
        let request = GrantApplicationAccessRequest {
            application_id: self.application.to_owned(),
            organisation_id: organisation.to_owned(),
            user_id: user.to_owned(),
            roles: Vec::from_iter((!self.role.is_empty()).then(|| self.role.to_owned())),
            ..Default::default()
        };
        add_roles(self.gateway, self.person, request).await
    }

    /// Adds the role for the member of a row, and says what became of it.
    pub async fn answer(&self, key: String) -> Answer {
        let (user, organisation) = key.split_once(' ').unwrap_or((&key, self.organisation));
        let mut name = String::new();
        let outcome = async {
            let request = GetMembershipRequest {
                organisation_id: organisation.to_owned(),
                user_id: user.to_owned(),
                ..Default::default()
            };
            let mut memberships = self.gateway.memberships(self.person.clone());
            let found = memberships.get_membership(request).await?;
            let member = found.into_inner().membership.unwrap_or_default();
            name_or_address(&member.display_name, &member.email).clone_into(&mut name);
            Ok(translate(self.add(user, organisation).await?.message_or("answer-granted")))
        };
        let outcome = outcome.await;
        Answer::of(&key, &name, outcome, &refusals(user))
    }
}

/// Returns the sentences for the reasons why a member's access cannot be changed.
pub(crate) fn refusals(member: &str) -> Vec<Row> {
    let own = if is_reader(member) { form_messages::OWN_APPLICATION_ACCESS } else { &[] };
    [own, form_messages::APPLICATION_ACCESS].concat()
}

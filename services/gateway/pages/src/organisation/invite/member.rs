use std::collections::BTreeSet;

use api::organisation::v1::{
    GetApplicationRequest, GrantApplicationAccessRequest, ListApplicationAccessRequest,
    ListMembershipsRequest, Membership, MembershipState, UpdateMembershipRequest,
};
use gateway_web::http::clients::Gateway;
use kernel::EmailAddress;
use prost_types::FieldMask;
use service::Auth;

use super::{TypedInvitation, results::Outcome};

/// Grants a member the role that the form offers, because a member needs no invitation for that.
///
/// `None` if an invitation must do it: no active member has verified the address, or the service refuses the change.
/// An invitation also offers an application to which the member has no access yet, if that cannot be granted.
pub(super) async fn give_at_once(
    gateway: &Gateway,
    person: &Auth,
    organisation: &str,
    typed: &TypedInvitation,
    email: &str,
    offers_no_access: bool,
) -> Option<Outcome> {
    let email = EmailAddress::parse(email).ok()?;
    let request = ListMembershipsRequest {
        organisation_id: organisation.to_owned(),
        state: MembershipState::Active.into(),
        query: email.to_string(),
        ..Default::default()
    };
    let mut memberships = gateway.memberships(person.clone());
    let found = memberships.list_memberships(request).await.ok()?.into_inner().memberships;
    let mut member =
        found.into_iter().find(|it| it.email == email.as_str() && !it.email_unverified)?;
    if typed.has_days() {
        return Some(Outcome::HasOwnDays);
    }
    // The page of a member warns before it grants ownership. This form has no warning, so it invites owners.
    if typed.role == "owner" {
        return None;
    }
    let mut is_changed = !member.roles.contains(&typed.role);
    if is_changed {
        member.roles.push(typed.role.clone());
        let update_mask = Some(FieldMask { paths: vec!["roles".to_owned()] });
        let request = UpdateMembershipRequest {
            membership: Some(member),
            update_mask,
            request_id: String::new(),
        };
        member = memberships.update_membership(request).await.ok()?.into_inner().membership?;
    } else if offers_no_access {
        // The service would send an invitation that gives nothing.
        return Some(Outcome::Member);
    }
    if !typed.application.is_empty() {
        is_changed |= give_access(gateway, person, &member, typed).await?;
    }
    is_changed.then_some(Outcome::Changed(member))
}

/// Grants the access that an invitation would give: the ticked roles, or else perhaps the default role. Roles that the
/// member has stay. Returns true if the member has gained a role.
async fn give_access(
    gateway: &Gateway,
    person: &Auth,
    member: &Membership,
    typed: &TypedInvitation,
) -> Option<bool> {
    let mut applications = gateway.applications(person.clone());
    let request = GetApplicationRequest { id: typed.application.clone() };
    let application = applications.get_application(request).await.ok()?.into_inner().application?;
    if !application.assign_on_invite && typed.application_roles.is_empty() {
        return Some(false);
    }
    let request = ListApplicationAccessRequest {
        application_id: application.id.clone(),
        organisation_id: member.organisation_id.clone(),
        user_id: member.user_id.clone(),
        ..Default::default()
    };
    let held = applications.list_application_access(request).await.ok()?.into_inner().access.pop();
    let mut roles: BTreeSet<_> = held.into_iter().flat_map(|it| it.roles).collect();
    let gains = roles.is_empty() || typed.application_roles.iter().any(|it| !roles.contains(it));
    if gains {
        roles.extend(typed.application_roles.iter().cloned());
        let request = GrantApplicationAccessRequest {
            application_id: application.id,
            organisation_id: member.organisation_id.clone(),
            user_id: member.user_id.clone(),
            roles: roles.into_iter().collect(),
            ..Default::default()
        };
        applications.grant_application_access(request).await.ok()?;
    }
    Some(gains)
}

//! The form's offer for a person who is a member already, and so needs no invitation.

use api::organisation::v1::{
    GetMembershipRequest, GrantApplicationAccessRequest, ListApplicationAccessRequest,
    ListMembershipsRequest, ListRolesRequest, MemberApplication, Membership, MembershipState,
    UpdateMembershipRequest,
};
use gateway_web::{
    http::clients::Gateway,
    language::{role_name, translate_with_all},
    translate,
};
use kernel::EmailAddress;
use prost_types::FieldMask;
use service::Auth;

use super::{TypedInvitation, offers::ImpliedAccess, places::Place, results::Outcome};
use crate::{
    rights::{grant_warning, list_roles},
    tabs::name_or_address,
};

/// The message for a member if the form has a first or last day. Their new role would not keep to these days.
pub(super) const OWN_DAYS: &str = "invite-days-member";

/// An administrative role for a member, which the person must confirm before the form grants it.
pub(super) struct Promotion {
    /// The value of its box. It names the organisation, the member and the role, so it confirms no other grant.
    pub value: String,
    pub label: String,
    pub warning: String,
}

/// Grants a member all that the form offers, with one call.
///
/// `None` if nothing has changed, and an invitation must do it: no active member has verified the address, or the
/// service refuses a part of the change.
pub(super) async fn give_at_once(
    gateway: &Gateway,
    person: &Auth,
    place: &Place,
    typed: &TypedInvitation,
    email: &str,
    implied: ImpliedAccess,
) -> Option<Outcome> {
    let email = EmailAddress::parse(email).ok()?;
    let request = ListMembershipsRequest {
        organisation_id: place.id.clone(),
        exclude_invited: true,
        query: email.to_string(),
        ..Default::default()
    };
    let mut memberships = gateway.memberships(person.clone());
    let found = memberships.list_memberships(request).await.ok()?.into_inner().memberships;
    let mut member = found.into_iter().find(|member| {
        let is_member =
            !matches!(member.state(), MembershipState::Invited | MembershipState::Expired);
        is_member && member.email == email.as_str() && !member.email_unverified
    })?;
    if typed.has_days() {
        return Some(Outcome::Refused(OWN_DAYS));
    }
    let access = missing_access(gateway, person, &member, typed).await?;
    let has_role = member.roles.contains(&typed.role);
    if member.state() != MembershipState::Active {
        // The service would answer that the member has these roles, although they do not count now.
        let is_suspended = member.state() == MembershipState::Suspended;
        let message = if is_suspended { "invite-suspended" } else { "invite-days.later" };
        return (has_role && access.is_none()).then_some(Outcome::Refused(message));
    }
    // An owner must accept the role. A role that the form has not shown is not granted at once either.
    if typed.role == "owner" || implied == ImpliedAccess::DefaultRole {
        return None;
    }
    if has_role {
        let Some(access) = access else {
            // The service would send an invitation that gives nothing.
            return (implied == ImpliedAccess::Nothing).then_some(Outcome::Member);
        };
        gateway.applications(person.clone()).grant_application_access(access).await.ok()?;
        return Some(Outcome::Changed(member));
    }
    if let Some(promotion) = promotion(gateway, person, place, &member, &typed.role).await?
        && !typed.confirmed.contains(&promotion.value)
    {
        return Some(Outcome::Unconfirmed(promotion));
    }
    member.roles.push(typed.role.clone());
    let mut paths = vec!["roles".to_owned()];
    if access.is_some() {
        paths.push("applications".to_owned());
        member.applications = vec![MemberApplication {
            id: typed.application.clone(),
            roles: typed.application_roles.clone(),
            ..Default::default()
        }];
    }
    let request = UpdateMembershipRequest {
        membership: Some(member),
        update_mask: Some(FieldMask { paths }),
        request_id: String::new(),
    };
    let updated = memberships.update_membership(request).await.ok()?;
    updated.into_inner().membership.map(Outcome::Changed)
}

/// Returns the request that adds the ticked roles in the application, if the member lacks one. The outer `None` is a
/// failure.
async fn missing_access(
    gateway: &Gateway,
    person: &Auth,
    member: &Membership,
    typed: &TypedInvitation,
) -> Option<Option<GrantApplicationAccessRequest>> {
    if typed.application.is_empty() || typed.application_roles.is_empty() {
        return Some(None);
    }
    let request = ListApplicationAccessRequest {
        application_id: typed.application.clone(),
        organisation_id: member.organisation_id.clone(),
        user_id: member.user_id.clone(),
        ..Default::default()
    };
    let listed =
        gateway.applications(person.clone()).list_application_access(request).await.ok()?;
    let held = listed.into_inner().access.pop().unwrap_or_default();
    let mut missing = typed.application_roles.clone();
    missing.retain(|role| !held.roles.contains(role));
    Some((!missing.is_empty()).then(|| GrantApplicationAccessRequest {
        application_id: typed.application.clone(),
        organisation_id: member.organisation_id.clone(),
        user_id: member.user_id.clone(),
        roles: [held.roles, missing].concat(),
        etag: held.etag,
        ..Default::default()
    }))
}

/// Returns the question to ask, if the role is administrative. The outer `None` means that it cannot be granted at once.
async fn promotion(
    gateway: &Gateway,
    person: &Auth,
    place: &Place,
    member: &Membership,
    key: &str,
) -> Option<Option<Promotion>> {
    let request = ListRolesRequest { organisation_id: place.id.clone(), ..Default::default() };
    let roles = list_roles(gateway, person, request).await.ok()?;
    let role = roles.into_iter().find(|role| role.key == key)?;
    if !role.is_administrative() {
        return Some(None);
    }
    let request = GetMembershipRequest {
        organisation_id: place.id.clone(),
        user_id: member.user_id.clone(),
        show_allowed_changes: true,
    };
    let found = gateway.memberships(person.clone()).get_membership(request).await.ok()?;
    let may_give = found.into_inner().allowed_changes?.roles_to_give.contains(&role.key);
    let values = [
        ("person", name_or_address(&member.display_name, &member.email).to_owned()),
        ("role", role_name(&role.display_name)),
        ("organisation", place.name.clone()),
    ];
    let values = values.map(|(name, value)| (name.to_owned(), value));
    may_give.then(|| {
        Some(Promotion {
            value: format!("{} {} {key}", place.id, member.user_id),
            label: translate_with_all("invite-promote.box", &values.into()),
            warning: translate(grant_warning(&role)),
        })
    })
}

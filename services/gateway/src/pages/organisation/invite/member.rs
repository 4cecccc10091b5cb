use api::organisation::v1::{
    GetApplicationRequest, GrantApplicationAccessRequest, ListApplicationAccessRequest,
    ListMembershipsRequest, Membership, MembershipState, UpdateMembershipRequest,
};
use kernel::EmailAddress;
use prost_types::FieldMask;
use service::Auth;

use super::TypedInvitation;
use crate::http::clients::Gateway;

/// Gives a member the role that the form offers, because a member needs no invitation for that. Returns the member.
///
/// `None` if an invitation must do it: the person is no active member, or the service refuses the change. An
/// invitation also offers an application to which the member has no access yet, if that cannot be given.
pub(super) async fn give_at_once(
    gateway: &Gateway,
    person: &Auth,
    organisation: &str,
    typed: &TypedInvitation,
    email: &str,
) -> Option<Membership> {
    // The page of a member warns before it gives ownership. This form has no warning, so it invites owners.
    let email = EmailAddress::parse(email).ok().filter(|_| typed.role != "owner")?;
    let request = ListMembershipsRequest {
        organisation_id: organisation.to_owned(),
        state: MembershipState::Active.into(),
        query: email.to_string(),
        ..Default::default()
    };
    let mut memberships = gateway.memberships(person.clone());
    let found = memberships.list_memberships(request).await.ok()?.into_inner().memberships;
    let mut member = found
        .into_iter()
        .find(|it| it.email == email.as_str() && !it.roles.contains(&typed.role))?;

    member.roles.push(typed.role.clone());
    let update_mask = Some(FieldMask { paths: vec!["roles".to_owned()] });
    let request = UpdateMembershipRequest {
        membership: Some(member),
        update_mask,
        request_id: String::new(),
    };
    let member = memberships.update_membership(request).await.ok()?.into_inner().membership?;
    if !typed.application.is_empty() {
        give_access(gateway, person, &member, &typed.application).await?;
    }
    Some(member)
}

/// Gives access to an application with its default role, if an invitation would. Access that the member has stays
/// as it is.
async fn give_access(
    gateway: &Gateway,
    person: &Auth,
    member: &Membership,
    application: &str,
) -> Option<()> {
    let mut applications = gateway.applications(person.clone());
    let request = GetApplicationRequest { id: application.to_owned() };
    if !applications.get_application(request).await.ok()?.into_inner().application?.assign_on_invite
    {
        return Some(());
    }
    let request = ListApplicationAccessRequest {
        application_id: application.to_owned(),
        organisation_id: member.organisation_id.clone(),
        user_id: member.user_id.clone(),
        ..Default::default()
    };
    if applications
        .list_application_access(request.clone())
        .await
        .ok()?
        .into_inner()
        .access
        .is_empty()
    {
        let ListApplicationAccessRequest { application_id, organisation_id, user_id, .. } = request;
        let request = GrantApplicationAccessRequest {
            application_id,
            organisation_id,
            user_id,
            ..Default::default()
        };
        applications.grant_application_access(request).await.ok()?;
    }
    Some(())
}

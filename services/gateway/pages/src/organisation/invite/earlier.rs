//! Fills in the form for somebody whom the organisation knows.

use api::organisation::v1::{GetInvitationRequest, GetMembershipRequest, Membership};
use gateway_web::{
    days,
    http::{clients::Gateway, problem::Problem, timestamp::moment},
};
use kernel::Permission;
use service::Auth;

use super::{TypedInvitation, name::Name, recipients::Recipient};
use crate::{organisation::attributes::write_lines, tabs::Tabs};

/// Reads an earlier invitation as text for the form, to invite the same person again.
///
/// Errors: 404 for an invitation into another organisation. A link from a stranger must not fill in the form
/// with their text.
pub(super) async fn read_earlier(
    gateway: &Gateway,
    person: &Auth,
    organisation: &str,
    id: String,
) -> Result<TypedInvitation, Problem> {
    let mut invitations = gateway.invitations(person.clone());
    let found = invitations.get_invitation(GetInvitationRequest { id }).await?.into_inner();
    let found = found.invitation.filter(|it| it.organisation_id == organisation);
    let earlier = found.ok_or_else(Problem::path_unknown)?;
    // This sets the time zone in which the days are written.
    let tabs = Tabs::read(gateway, person, organisation, "invitations").await?;
    let begins_later = moment(earlier.membership_valid_from) > Some(gateway.clock.now());
    // A whole name has no field of its own, so it stands before the address.
    let has_parts = !earlier.first_name.is_empty() || !earlier.last_name.is_empty();
    let name = if has_parts { Name::default() } else { Name::read_stored(&earlier.display_name) };
    let mut member_end = None;
    if tabs.may(Permission::MembersRead) && !earlier.invitee_id.is_empty() {
        // Most invitees are not members, so the call often fails.
        let member = find_member(gateway, person, organisation, earlier.invitee_id.clone()).await;
        member_end = member.ok().and_then(|member| member.expires_at);
    }
    let language = earlier.named_locale().to_owned();
    Ok(TypedInvitation {
        email: Recipient { email: earlier.email, name }.to_string(),
        first_name: earlier.first_name,
        last_name: earlier.last_name,
        institution: earlier.institution,
        attributes: write_lines(&earlier.attributes),
        phone: earlier.phone,
        role: earlier.roles.into_iter().next().unwrap_or_default(),
        application: earlier.application_id,
        is_for_application: !earlier.application_roles.is_empty(),
        application_roles: earlier.application_roles,
        language,
        message: earlier.personal_message,
        begins: days::field(earlier.membership_valid_from.filter(|_| begins_later)),
        ends: days::field(earlier.membership_expires_at),
        member_end: member_end.filter(|end| moment(Some(*end)) > Some(gateway.clock.now())),
        ..Default::default()
    })
}

/// Reads a member as text for the form, to invite them into other organisations with the same last day.
pub(super) async fn read_member(
    gateway: &Gateway,
    person: &Auth,
    organisation: &str,
    user_id: String,
) -> Result<TypedInvitation, Problem> {
    let member = find_member(gateway, person, organisation, user_id).await?;
    // This sets the time zone in which the last day is written.
    Tabs::read(gateway, person, organisation, "invitations").await?;
    let has_parts = !member.given_name.is_empty() || !member.family_name.is_empty();
    let name = if has_parts { Name::default() } else { Name::read_stored(&member.display_name) };
    Ok(TypedInvitation {
        email: Recipient { email: member.email, name }.to_string(),
        first_name: member.given_name,
        last_name: member.family_name,
        ends: days::field(member.expires_at),
        is_only_elsewhere: true,
        ..Default::default()
    })
}

async fn find_member(
    gateway: &Gateway,
    person: &Auth,
    organisation: &str,
    user_id: String,
) -> Result<Membership, Problem> {
    let organisation_id = organisation.to_owned();
    let request = GetMembershipRequest { organisation_id, user_id, show_allowed_changes: false };
    let found = gateway.memberships(person.clone()).get_membership(request).await?.into_inner();
    found.membership.ok_or_else(Problem::internal)
}

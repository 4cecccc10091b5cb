//! The access that an invitation gives in its application.

use api::organisation::v1::MemberApplication;

use crate::entity::{application, applies_below, invitation, role};

/// Returns the access as the invitee will hold it. `None` if they get no role, or if one is gone.
///
/// `known` are the roles from [`invitation::find_application_roles`].
pub(crate) fn offered_access(
    invitation: &invitation::Model,
    application: &application::Model,
    known: &role::ByPlace,
) -> Option<MemberApplication> {
    let keys = invitation.offered_application_roles().split_whitespace();
    let roles = known.find(application.id, keys).filter(|roles| !roles.is_empty())?;
    let passed_down = roles.iter().filter(|role| {
        applies_below::is_passed_down(role, application, invitation.organisation_id)
    });
    Some(MemberApplication {
        id: application.id.to_string(),
        display_name: application.display_name.clone(),
        roles: roles.iter().map(|role| role.key.clone()).collect(),
        role_display_names: roles.iter().map(|role| role.display_name.clone()).collect(),
        roles_applying_below: passed_down.map(|role| role.key.clone()).collect(),
        unavailable: false,
    })
}

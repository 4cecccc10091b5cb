//! The access of people who are only invited. It is what their invitation offers.

use api::organisation::v1::{ApplicationAccess, ApplicationAccessState, Invitation};
use kernel::{Time, Uuid};

use crate::{
    entity::invitation::{Model, State},
    invitations::edit::Edit,
};

/// Returns the change that makes an invitation offer this application with these roles.
pub(super) fn offering(application: Uuid, application_roles: Vec<String>) -> Edit {
    let application_id = application.to_string();
    Edit {
        requested: Invitation { application_id, application_roles, ..Default::default() },
        mask: ["application_id", "application_roles"].map(str::to_owned).into(),
        ..Default::default()
    }
}

/// Converts an invitation to the access that it offers.
pub(super) fn to_access(offer: Model, now: Time) -> ApplicationAccess {
    let state = match offer.state_at(now) {
        State::Pending => ApplicationAccessState::Invited,
        _ => ApplicationAccessState::Expired,
    };
    ApplicationAccess {
        application_id: offer.application_id.unwrap_or_default().to_string(),
        organisation_id: offer.organisation_id.to_string(),
        user_id: offer.invitee_id.to_string(),
        roles: offer.offered_application_roles().split_whitespace().map(str::to_owned).collect(),
        email: offer.email,
        display_name: offer.display_name,
        created_at: Some(api::timestamp(offer.created_at)),
        state: state.into(),
        invitation_id: offer.id.to_string(),
        organisation_display_name: String::new(),
        invitation_diagnosis: 0,
        may_reissue: false,
        roles_from_groups: Vec::new(),
        is_inherited: false,
        membership_diagnosis: 0,
        membership_diagnosis_time: None,
        time_zone: String::new(),
        etag: String::new(),
        // Anybody can be invited. A former subject would reveal that a stranger was in the other system.
        subject: String::new(),
        family_name: String::new(),
        given_name: String::new(),
    }
}

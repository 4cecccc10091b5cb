use api::organisation::v1::InvitationDeliveryState;
use serde::Serialize;
use utoipa::{
    ToSchema,
    openapi::{Object, Type},
};

use super::{DELIVERY_STATES, Invitation};
use crate::{
    api::openapi::words,
    http::{
        input::word_of,
        timestamp::{Stamp, stamp_of},
    },
};

/// An invitation with all fields.
#[derive(Serialize, ToSchema)]
pub(super) struct FullInvitation {
    #[serde(flatten)]
    invitation: Invitation,
    /// The keys of the offered roles, sorted.
    roles: Vec<String>,
    /// The names of the roles, in the same order. Most calls that change an invitation do not return them.
    role_display_names: Vec<String>,
    /// The name by which the mail addresses the person.
    display_name: String,
    first_name: String,
    last_name: String,
    /// The person's workplace or school, as the inviter wrote it.
    institution: String,
    /// The application for which the person is invited.
    application_id: Option<String>,
    personal_message: String,
    /// The language of the mail (BCP 47).
    locale: String,
    inviter_id: String,
    /// The name of the inviter. Only the endpoint for one invitation returns it.
    inviter_display_name: Option<String>,
    /// The name of the application. Only the endpoint for one invitation returns it.
    application_display_name: Option<String>,
    invitee_id: String,
    /// When the membership begins, if its time is limited.
    membership_valid_from: Option<Stamp>,
    /// When the membership ends, if its time is limited.
    membership_expires_at: Option<Stamp>,
    /// The time at which the link stops working.
    expires_at: Option<Stamp>,
    /// The identifier that the calling application uses for this invitation.
    source_id: Option<String>,
    /// The URL to which Usher sends the outcome.
    callback_url: Option<String>,
    /// The access request that must be approved before the accepted invitation gives a membership.
    access_request_id: Option<String>,
    /// The number of links issued so far, from 1.
    issue: i32,
    /// The state of the newest mail with the current link; `null` for invitations older than this field.
    #[schema(schema_with = delivery_states)]
    delivery_state: Option<&'static str>,
    /// The reason of the delivery state, as one word.
    delivery_reason: Option<String>,
    /// True if the invitation could be accepted now.
    acceptable: bool,
    /// The reason why a pending invitation cannot be accepted, such as `INVITER_LOST_RIGHT`.
    obstacle: Option<String>,
    /// True if somebody must approve the membership after the invitee has accepted.
    approval_required: bool,
    etag: String,
}

impl From<api::organisation::v1::Invitation> for FullInvitation {
    fn from(invitation: api::organisation::v1::Invitation) -> Self {
        let given = |text: String| Some(text).filter(|text| !text.is_empty());
        let delivery_state = invitation.delivery_state();
        Self {
            invitation: Invitation::from(&invitation),
            roles: invitation.roles,
            role_display_names: invitation.role_display_names,
            display_name: invitation.display_name,
            first_name: invitation.first_name,
            last_name: invitation.last_name,
            institution: invitation.institution,
            application_id: given(invitation.application_id),
            personal_message: invitation.personal_message,
            locale: invitation.locale,
            inviter_id: invitation.inviter_id,
            inviter_display_name: given(invitation.inviter_display_name),
            application_display_name: given(invitation.application_display_name),
            invitee_id: invitation.invitee_id,
            membership_valid_from: stamp_of(invitation.membership_valid_from),
            membership_expires_at: stamp_of(invitation.membership_expires_at),
            expires_at: stamp_of(invitation.expires_at),
            source_id: given(invitation.source_id),
            callback_url: given(invitation.callback_url),
            access_request_id: given(invitation.access_request_id),
            issue: invitation.issue,
            delivery_state: word_of_delivery(delivery_state),
            delivery_reason: given(invitation.delivery_reason),
            acceptable: invitation.acceptable,
            obstacle: given(invitation.obstacle),
            approval_required: invitation.approval_required,
            etag: invitation.etag,
        }
    }
}

fn word_of_delivery(state: InvitationDeliveryState) -> Option<&'static str> {
    let is_known = state != InvitationDeliveryState::Unspecified;
    is_known.then(|| word_of(state, &DELIVERY_STATES))
}

fn delivery_states() -> Object {
    let mut states = words(&DELIVERY_STATES);
    states.schema_type = [Type::String, Type::Null].into_iter().collect();
    states.enum_values.get_or_insert_default().push(serde_json::Value::Null);
    states
}

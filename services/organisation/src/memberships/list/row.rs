use api::organisation::v1::{Membership, MembershipState};
use kernel::Uuid;

use crate::{
    domain::validity::Validity,
    entity::{invitation, membership},
};

/// An entry of the list.
pub(super) enum Row {
    Member(membership::Model),
    Invited(Box<invitation::Model>),
}

impl Row {
    pub fn place(&self) -> (Vec<u8>, Uuid) {
        match self {
            Self::Member(row) => (row.search_name.clone(), row.id),
            Self::Invited(row) => (row.search_name.clone(), row.id),
        }
    }

    pub fn organisation(&self) -> Uuid {
        match self {
            Self::Member(row) => row.organisation_id,
            Self::Invited(row) => row.organisation_id,
        }
    }

    pub fn member(&self) -> Option<&membership::Model> {
        match self {
            Self::Member(row) => Some(row),
            Self::Invited(_) => None,
        }
    }
}

/// Converts an invitation to the membership that it offers.
pub(super) fn as_membership(invitation: invitation::Model) -> Membership {
    let Validity { valid_from, expires_at } = invitation.validity();
    Membership {
        organisation_id: invitation.organisation_id.to_string(),
        user_id: invitation.invitee_id.to_string(),
        email: invitation.email,
        display_name: invitation.display_name,
        roles: invitation.roles.split_whitespace().map(str::to_owned).collect(),
        created_at: Some(api::timestamp(invitation.created_at)),
        state: MembershipState::Invited.into(),
        valid_from: valid_from.map(api::timestamp),
        expires_at: expires_at.map(api::timestamp),
        invitation_id: invitation.id.to_string(),
        ..Default::default()
    }
}

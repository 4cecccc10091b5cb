use api::organisation::v1::{MemberApplication, Membership, MembershipState};
use kernel::{Time, Uuid};

use crate::{
    Organisations,
    domain::{invitation_policy::InvitationPolicy, validity::Validity},
    entity::{application, invitation, membership, organisation},
    invitations::{answers::acceptance, offer::access::offered_access},
};

/// The name of the order by last name.
pub(super) const LAST_NAME: &str = "last_name";

/// An entry of the list.
pub(super) enum Row {
    Member(membership::Model),
    Invited(Box<invitation::Model>),
}

impl Row {
    pub fn place(&self, page: &db::PageRequest) -> (Vec<u8>, Uuid) {
        let key = |name: &[u8], last_name: &[u8]| match page.key() {
            None => Vec::new(),
            Some(LAST_NAME) => last_name.to_vec(),
            Some(_) => name.to_vec(),
        };
        match self {
            Self::Member(row) => (key(&row.search_name, &row.last_name_key), row.id),
            Self::Invited(row) => (key(&row.search_name, &row.last_name_key), row.id),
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

/// Returns the column that sorts memberships in an order.
pub(super) fn member_key(order: &str) -> membership::Column {
    if order == LAST_NAME {
        membership::Column::LastNameKey
    } else {
        membership::Column::SearchName
    }
}

/// Returns the column that sorts invitations in an order.
pub(super) fn invitation_key(order: &str) -> invitation::Column {
    if order == LAST_NAME {
        invitation::Column::LastNameKey
    } else {
        invitation::Column::SearchName
    }
}

/// Converts an invitation to the membership that it offers.
pub(super) fn as_membership(
    invitation: invitation::Model,
    diagnosis: Option<i32>,
    offered: Option<MemberApplication>,
) -> Membership {
    let Validity { valid_from, expires_at } = invitation.validity();
    Membership {
        invitation_diagnosis: diagnosis.unwrap_or_default(),
        offered_applications: Vec::from_iter(offered),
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

/// Returns the diagnoses of the invitations among these rows, in their order.
pub(super) async fn diagnoses(
    service: &Organisations,
    connection: &db::Connection,
    rows: &[Row],
    now: Time,
) -> Result<Vec<i32>, db::DbErr> {
    let evaluated =
        acceptance::build_protos(service, connection, invitations(rows), None, now).await?;
    Ok(evaluated.into_iter().map(|it| it.diagnosis).collect())
}

/// Returns the access that each invitation among these rows offers, in their order.
pub(super) async fn offered_applications(
    connection: &db::Connection,
    rows: &[Row],
) -> Result<Vec<Option<MemberApplication>>, db::DbErr> {
    let invitations = invitations(rows);
    let place = |row: &invitation::Model| Some((row.organisation_id, row.application_id?));
    let places = Vec::from_iter(invitations.iter().filter_map(place));
    let usable = application::find_usable_at_each(connection, &places).await?;
    let roles = invitation::find_application_roles(connection, &invitations).await?;
    let access = |row| offered_access(row, &usable.get(&place(row)?)?.application, &roles);
    Ok(invitations.iter().map(access).collect())
}

fn invitations(rows: &[Row]) -> Vec<invitation::Model> {
    let invitations = rows.iter().filter_map(|row| match row {
        Row::Invited(invitation) => Some((**invitation).clone()),
        Row::Member(_) => None,
    });
    invitations.collect()
}

/// Returns those of the rows' organisations that require approvals.
pub(super) async fn requiring_approval(
    connection: &db::Connection,
    places: &[Uuid],
) -> Result<Vec<String>, db::DbErr> {
    let mut ids = Vec::new();
    for (id, chain) in organisation::chains(connection, places.iter().copied()).await? {
        if InvitationPolicy::of(chain.into_iter().map(Into::into)).approval_required() {
            ids.push(id.to_string());
        }
    }
    ids.sort();
    Ok(ids)
}

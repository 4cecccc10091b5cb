use std::collections::HashMap;

use kernel::{Time, Uuid};
use sea_orm::entity::prelude::*;

use super::{Column, Entity, Model, State, is_in_state};

/// What an address is already invited to at an organisation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct PendingInvitation {
    /// The nil UUID if the invitation is no longer pending, or if a dry run has not created it.
    pub id: Uuid,
    /// The keys of the roles, separated by spaces.
    pub roles: String,
    pub application: Option<Uuid>,
    /// The keys of the roles in the application, separated by spaces.
    pub application_roles: String,
}

impl From<Model> for PendingInvitation {
    fn from(row: Model) -> Self {
        Self {
            id: row.id,
            roles: row.roles,
            application: row.application_id,
            application_roles: row.application_roles,
        }
    }
}

/// Returns an address's pending invitation in an organisation.
pub(crate) async fn find_pending(
    connection: &db::Connection,
    organisation: Uuid,
    email: &str,
) -> Result<PendingInvitation, DbErr> {
    let pending = Entity::find()
        .filter(Column::OrganisationId.eq(organisation))
        .filter(Column::Email.eq(email))
        .filter(Column::State.eq(State::Pending))
        .one(connection)
        .await?;
    Ok(pending.map(Into::into).unwrap_or_default())
}

/// Returns the pending invitations for pairs of organisation and address, except those from join links.
///
/// Makes one query, however many pairs there are.
pub(crate) async fn find_all_pending(
    connection: &db::Connection,
    recipients: &[(Uuid, &str)],
    now: Time,
) -> Result<HashMap<(Uuid, String), PendingInvitation>, DbErr> {
    let pending = of_recipients(connection, recipients)
        .filter(is_in_state(api::organisation::v1::InvitationState::Pending, now))
        .filter(Column::JoinLinkId.is_null())
        .all(connection)
        .await?;
    let entry = |it: Model| ((it.organisation_id, it.email.clone()), it.into());
    Ok(pending.into_iter().map(entry).collect())
}

/// Selects the invitations for pairs of organisation and address, in any state.
pub(crate) fn of_recipients(
    connection: &db::Connection,
    recipients: &[(Uuid, &str)],
) -> Select<Entity> {
    db::by_keys(connection, &[Column::OrganisationId, Column::Email], recipients.iter().copied())
}

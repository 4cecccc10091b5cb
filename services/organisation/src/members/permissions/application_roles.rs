//! The roles of a subject in an application that reach an organisation, even if they give no rights now.

use api::organisation::v1::{Grounds, MembershipState, Missing};
use db::DbErr;
use kernel::{Time, Uuid};
use sea_orm::{FromQueryResult, Iterable as _, QueryOrder as _, QuerySelect as _};

use crate::entity::{
    ancestor,
    application_access::{self, AccessKey},
    applies_below, membership, organisation, role,
};

/// Returns the roles, the nearest first.
pub(super) async fn read(
    connection: &db::Connection,
    (subject, organisation, application): AccessKey,
) -> Result<Vec<ApplicationRole>, DbErr> {
    let whose = application_access::is_of(subject, application);
    applies_below::roles_at(connection, organisation, whose)
        .select_only()
        .columns(membership::Column::iter())
        .column(ancestor::Column::Distance)
        .columns([role::Column::Key, role::Column::ApplicationPermissions])
        .column(organisation::Column::ArchivedBy)
        .column(organisation::Column::IsSuspended)
        .order_by_asc(ancestor::Column::Distance)
        .order_by_asc(role::Column::FoldedKey)
        .into_model()
        .all(connection)
        .await
}

/// A role of an application that reaches the organisation in question.
#[derive(FromQueryResult)]
pub(super) struct ApplicationRole {
    #[sea_orm(nested)]
    holder: membership::Model,
    pub distance: i32,
    key: String,
    pub application_permissions: String,
    archived_by: Option<Uuid>,
    is_suspended: bool,
}

impl ApplicationRole {
    pub(super) fn missing(&self, permission: &str, now: Time) -> Missing {
        if !self.application_permissions.split_whitespace().any(|it| it == permission) {
            return Missing::Permission;
        }
        match self.holder.state_at(now) {
            MembershipState::Active if self.archived_by.is_some() => Missing::Archived,
            MembershipState::Active if self.is_suspended => Missing::OrganisationSuspended,
            MembershipState::Active => Missing::Unspecified,
            MembershipState::NotYetValid => Missing::NotYetValid,
            MembershipState::Expired => Missing::Expired,
            _ => Missing::Suspended,
        }
    }

    pub(super) fn grounds(&self) -> Grounds {
        let organisation_id = self.holder.organisation_id.to_string();
        Grounds { organisation_id, distance: self.distance, role: self.key.clone() }
    }
}

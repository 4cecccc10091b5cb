//! The roles that an invitation gives in its application: those that it names, or else the one that the application
//! assigns.

use std::collections::BTreeSet;

use api::organisation::v1::MemberApplication;
use db::DbErr;

use crate::{
    domain::role::Roles,
    entity::{application, applies_below, invitation, role},
};

/// The application roles of many invitations.
pub(crate) struct OfferedAccess {
    pub named: role::ByPlace,
    assigned: Vec<role::Model>,
}

impl OfferedAccess {
    /// Makes at most two queries.
    pub(crate) async fn read(
        connection: &db::Connection,
        invitations: &[invitation::Model],
        applications: Vec<&application::Model>,
    ) -> Result<Self, DbErr> {
        let named = invitation::find_application_roles(connection, invitations).await?;
        let assigning = applications.into_iter().filter(|application| application.assign_on_invite);
        let ids: BTreeSet<_> = assigning.map(|application| application.default_role_id).collect();
        let mut assigned = Vec::new();
        if !ids.is_empty() {
            let rows = db::by_keys::<role::Entity, _>(connection, &[role::Column::Id], ids);
            assigned = rows.all(connection).await?;
        }
        Ok(Self { named, assigned })
    }

    /// Returns the access as the invitee will hold it. `None` if they get no role, or if a named one is gone.
    pub(crate) fn of(
        &self,
        invitation: &invitation::Model,
        application: &application::Model,
    ) -> Option<MemberApplication> {
        let roles: Roles = match invitation.application_roles.as_str() {
            "" => {
                let default =
                    self.assigned.iter().find(|role| role.id == application.default_role_id)?;
                Roles::from_iter([default.role()])
            }
            keys => self.named.find(application.id, keys.split_whitespace())?,
        };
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
}

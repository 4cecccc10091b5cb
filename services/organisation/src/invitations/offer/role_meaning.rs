//! Decides whether a key in an offer's `roles` means a role of the organisation or of the application.

use kernel::{Fields, Malformed, Uuid};
use sea_orm::DbErr;

use super::Offer;
use crate::{
    domain::role::{MAX_ROLES, RoleKey, Roles},
    entity::role,
    members::roles,
};

impl Offer {
    /// Returns the roles at the organisation: those that `roles` names, or else the default role.
    ///
    /// A key that only the application has joins `application_roles`, so all their checks apply to it. A key that
    /// both have means the organisation's role. `application` must be one that the organisation can use.
    pub(super) async fn split_roles(
        &mut self,
        connection: &db::Connection,
        organisation: Uuid,
        application: Option<Uuid>,
        fields: &mut Fields,
        field: &str,
    ) -> Result<Roles, DbErr> {
        let among = role::assignable_at(organisation);
        let at_organisation = role::find_known(connection, among, &self.roles).await?;
        let mut others = self.roles.clone();
        others.retain(|key| !at_organisation.has_key(key));
        let in_application = match application {
            Some(id) => role::find_known(connection, role::of_application(id), &others).await?,
            None => Roles::default(),
        };
        // The hint depends only on the request, because an inviter may lack the right to list roles.
        let hint = match self.application {
            Some(_) => "expected the key of a role of the organisation or of the application",
            None => {
                "expected a role that can be granted here. For a role of an application, name the application too"
            }
        };
        for (index, key) in self.roles.iter().enumerate() {
            if !at_organisation.has_key(key) && !in_application.has_key(key) {
                fields.reject(format!("{field}[{index}]"), hint);
            }
        }
        if others.iter().any(|key| !in_application.has_key(key)) {
            return Ok(Roles::default());
        }
        if !others.is_empty() {
            fields.read(field, self.add_application_roles(others));
        }
        if !at_organisation.is_empty() {
            return Ok(at_organisation);
        }
        let default = roles::default_role(connection, organisation).await?;
        Ok(fields.read(field, default).unwrap_or_default())
    }

    /// Adds roles to those that the same request names. They replace stored ones.
    fn add_application_roles(&mut self, keys: Vec<RoleKey>) -> Result<(), Malformed> {
        if !self.has_requested_application_roles {
            self.application_roles.clear();
        }
        for key in keys {
            if self.application_roles.iter().all(|it| it.folded() != key.folded()) {
                self.application_roles.push(key);
            }
        }
        if self.application_roles.len() > MAX_ROLES {
            return Err(Malformed("at most 20 roles of the application"));
        }
        Ok(())
    }
}

use db::DbErr;
use kernel::{Fields, Time};

use super::{Grantor, Holding};
use crate::{
    domain::{
        rights::{Denied, GrantorKind},
        role::{BuiltIn, RoleKey, Roles},
        validity::Validity,
    },
    entity::{
        application::{self, UsableApplication},
        invitation, role,
    },
    error::Error,
};

/// The roles and the application of an offer, loaded from the database.
#[derive(Clone, Debug)]
pub(crate) struct ResolvedOffer {
    pub roles: Roles,
    pub application: Option<UsableApplication>,
    /// The roles in the application that the invitee gets on acceptance: those that the offer names, or else the
    /// default role if it is assigned on invitation.
    pub access: Roles,
}

impl ResolvedOffer {
    /// Loads the application of an existing invitation. The caller has already loaded its roles.
    ///
    /// Errors: a role in the application no longer exists.
    pub(crate) async fn of(
        connection: &db::Connection,
        invitation: &invitation::Model,
        roles: Roles,
    ) -> Result<Self, Error> {
        let application = match invitation.application_id {
            Some(id) => {
                application::find_usable(connection, id, invitation.organisation_id).await?
            }
            None => None,
        };
        let keys = RoleKey::parse_stored(&invitation.application_roles);
        let access = find_access(connection, application.as_ref(), "", &keys).await?;
        Ok(Self { roles, application, access: access.map_err(|_| Error::RoleNotFound)? })
    }

    /// Returns true if the offer has an application, and lets its recipient in.
    pub(crate) fn gives_access(&self) -> bool {
        let usable = self.application.as_ref().map(|it| &it.application);
        application::admits_invitee(usable, !self.access.is_empty())
    }

    /// Checks the grant ceiling for the whole offer, and returns all that the invitee would get.
    ///
    /// `until` is the end of the membership. `None` means that it has no end.
    pub(crate) fn authorise(
        self,
        grantor: &Grantor<'_>,
        until: Option<Time>,
    ) -> Result<Holding, Denied> {
        let is_approver = self.roles.iter().any(|role| role.key == BuiltIn::Approver.key());
        if is_approver && grantor.kind == GrantorKind::Provisioning {
            return Err(Denied::Provisioning(
                "the provisioning account cannot invite an approver; a person must do that",
            ));
        }
        let mut offer = Holding::new(self.roles, Validity { valid_from: None, expires_at: until });
        if let Some(found) = &self.application {
            offer = offer.with_access(found, self.access);
        }
        grantor.require(&offer)?;
        Ok(offer)
    }
}

/// Returns the roles that an invitee gets in an application. Each unknown key is a violation of `field`.
pub(crate) async fn find_access(
    connection: &db::Connection,
    found: Option<&UsableApplication>,
    field: &str,
    keys: &[RoleKey],
) -> Result<Result<Roles, Fields>, DbErr> {
    match found.map(|found| &found.application) {
        Some(application) if !keys.is_empty() => {
            role::find(connection, role::of_application(application.id), field, keys).await
        }
        Some(application) if application.assign_on_invite => {
            Ok(Ok(role::by_id(connection, [application.default_role_id]).await?))
        }
        _ => Ok(Ok(Roles::default())),
    }
}

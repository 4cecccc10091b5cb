use kernel::Time;

use super::{Grantor, Holding};
use crate::{
    domain::{
        rights::{Denied, GrantorKind},
        role::{BuiltIn, Roles},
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
    /// The roles in the application that the invitee gets on acceptance: those that the offer names, or else its
    /// default role.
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
        let mut access = Roles::default();
        if let Some(usable) = &application {
            let among = role::of_application(usable.application.id);
            let found =
                role::find_stored(connection, among, invitation.offered_application_roles());
            access = found.await?.ok_or(Error::RoleNotFound)?;
        }
        Ok(Self { roles, application, access })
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

//! The platform's owners manage every directory. A root manages its own with `sso.manage`.
//!
//! Everybody else gets one refusal, whether or not the directory exists.

use api::organisation::v1::{
    GetOrganisationRequest, organisation_service_client::OrganisationServiceClient,
};
use cache::RateLimited;
use kernel::{Permission, Uuid};
use service::Caller;
use tonic::Code;

use super::{permissions::is_owner, rate_limits::SSO_SET_UP_STEPS};
use crate::{Identity, entity::directory, error::Error};

const REFUSAL: Error = Error::ScopeMissing(Permission::SsoManage.as_str());

/// The kind of caller who manages a directory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Manager {
    Staff,
    Customer,
}

impl Manager {
    /// Requires a manager of a root's directories, or without a root, of the platform's.
    pub(crate) async fn of(
        identity: &Identity,
        caller: &Caller,
        root: Option<Uuid>,
    ) -> Result<Self, Error> {
        if is_owner(identity, caller, Permission::SsoManage).await? {
            return Ok(Self::Staff);
        }
        match root {
            Some(root) if may_manage_sso(identity, caller, root).await? => Ok(Self::Customer),
            _ => Err(REFUSAL),
        }
    }

    /// Is [`Self::of`], but also admits the provisioning account.
    pub(crate) async fn or_provisioning(
        identity: &Identity,
        caller: &Caller,
        root: Option<Uuid>,
    ) -> Result<Self, Error> {
        if caller.is_provisioning() {
            Ok(Self::Staff)
        } else {
            Self::of(identity, caller, root).await
        }
    }

    /// Refuses a root's change of a directory that staff have switched off.
    pub(crate) fn require_on(self, row: &directory::Model) -> Result<(), Error> {
        if self == Self::Customer && row.is_off { Err(Error::DirectoryOff) } else { Ok(()) }
    }

    /// Is [`Self::require_on`] for a step that may call another server. A root can take only so many.
    pub(crate) async fn take_step(
        self,
        identity: &Identity,
        row: &directory::Model,
    ) -> Result<(), Error> {
        self.require_on(row)?;
        if let (Self::Customer, Some(root)) = (self, row.root_id)
            && let Err(RateLimited::Exceeded(retry_after)) =
                SSO_SET_UP_STEPS.check(&identity.cache, root).await
        {
            return Err(Error::TooManyAttempts { retry_after });
        }
        Ok(())
    }
}

/// Returns a directory, if the caller manages it.
pub(crate) async fn find_managed(
    identity: &Identity,
    caller: &Caller,
    id: Uuid,
) -> Result<(directory::Model, Manager), Error> {
    let found = directory::by_id(id).one(identity.database.read()).await?;
    let manager = Manager::of(identity, caller, found.as_ref().and_then(|row| row.root_id)).await?;
    Ok((found.ok_or(Error::DirectoryNotFound)?, manager))
}

/// Is [`find_managed`], but also admits the provisioning account.
pub(crate) async fn find_managed_or_provisioned(
    identity: &Identity,
    caller: &Caller,
    id: Uuid,
) -> Result<(directory::Model, Manager), Error> {
    if !caller.is_provisioning() {
        return find_managed(identity, caller, id).await;
    }
    let found = directory::by_id(id).one(identity.database.read()).await?;
    Ok((found.ok_or(Error::DirectoryNotFound)?, Manager::Staff))
}

/// Returns true for a root that may have its own directories, if the caller has `sso.manage` there.
pub(crate) async fn may_manage_sso(
    identity: &Identity,
    caller: &Caller,
    root: Uuid,
) -> Result<bool, Error> {
    if caller.is_provisioning() {
        return Ok(false);
    }
    let mut organisations =
        OrganisationServiceClient::new(identity.peers.organisation(caller.auth()));
    match organisations.get_organisation(GetOrganisationRequest { id: root.to_string() }).await {
        Ok(found) => Ok(found.into_inner().organisation.is_some_and(|root| root.may_manage_sso)),
        Err(status) if status.code() == Code::NotFound => Ok(false),
        Err(status) => Err(Error::Peer(Box::new(status))),
    }
}

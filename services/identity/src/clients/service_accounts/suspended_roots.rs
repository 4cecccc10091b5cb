//! An account that is bound to an organisation gets no tokens while the platform has suspended its root.

use tonic::Code;

use crate::{Identity, accounts::users::organisation_path, entity::service_account, error::Error};

/// Refuses an account of a suspended root. Authenticate it first, so that no stranger learns of the suspension.
///
/// It asks the organisation service, because a copy would lag behind a suspension or a move. The platform's own
/// accounts need no call, so Usher's services can start in any order.
pub(crate) async fn require_active(
    identity: &Identity,
    account: &service_account::Model,
) -> Result<(), Error> {
    let Some(organisation) = account.organisation_id else { return Ok(()) };
    match organisation_path(identity, organisation).await {
        Ok(path) if path.suspended => Err(Error::OrganisationSuspended),
        // After a restore, an account can outlive its organisation.
        Err(Error::Peer(status)) if status.code() == Code::NotFound => Ok(()),
        answer => answer.map(drop),
    }
}

//! Nobody moves their own address out of the reach of a directory that must be able to lock them out.
//!
//! The platform owner's replacement of an address and an undo do not ask here: they are a victim's remedies.

use api::organisation::v1::GetSignInPolicyRequest;
use kernel::{EmailAddress, Uuid};

use crate::{
    Identity,
    authentication::sign_in::Policy,
    entity::{directory, user},
    error::Error,
};

/// The limits on a person's own change of their main address.
pub(super) struct AddressPolicy {
    may_leave_directory: bool,
}

impl AddressPolicy {
    /// Asks the organisation service, so no transaction may be open.
    pub(super) async fn fetch(identity: &Identity, user: Uuid) -> Result<Self, Error> {
        let request = GetSignInPolicyRequest {
            user_id: user.to_string(),
            show_may_leave_directory: true,
            ..Default::default()
        };
        let answer = Policy::fetch_with_origins(identity, request).await?;
        Ok(Self { may_leave_directory: answer.may_leave_directory })
    }

    /// Checks the new address of a locked user.
    ///
    /// Errors: SCIM provisions the account, or an organisation requires SSO and the address would leave its directory.
    pub(super) async fn require(
        self,
        connection: &db::Connection,
        user: &user::Model,
        new_email: &EmailAddress,
    ) -> Result<(), Error> {
        if user.provisioned_by.is_some() {
            return Err(Error::ProvisionedByDirectory);
        }
        // No directory locks the platform owner out, and nobody else can change their address.
        if self.may_leave_directory || user.is_platform_owner {
            return Ok(());
        }
        let present =
            EmailAddress::parse(&user.email).map_err(|error| Error::Internal(error.to_string()))?;
        if let Some(directory) = directory::of_address(connection, &present).await?
            && !user::has_domain(new_email.as_str(), &directory.domains(connection).await?)
        {
            return Err(Error::DirectoryAddressRequired);
        }
        Ok(())
    }
}

//! An organisation that requires SSO takes new people only from the domains of directories.

use kernel::EmailAddress;

use crate::{domain::invitation_policy::InvitationPolicy, entity::directory, error::Error};

/// Refuses an address that would need a password account, if the policy allows none.
pub(super) async fn require_directory(
    connection: &db::Connection,
    policy: &InvitationPolicy,
    email: &EmailAddress,
) -> Result<(), Error> {
    let domain = email.domain().to_owned();
    if policy.refuses_password_accounts()
        && !directory::offers_sso(connection, policy.root(), &domain).await?
    {
        return Err(Error::PasswordAccountsRefused { domain });
    }
    Ok(())
}

//! The email domains from which an organisation takes new people.

use kernel::EmailAddress;

use crate::{domain::invitation_policy::InvitationPolicy, entity::directory, error::Error};

/// Checks that the organisation and all organisations above it allow the address's domain.
pub(crate) fn require_domain(policy: &InvitationPolicy, email: &str) -> Result<(), Error> {
    match policy.refused_domain(&parse(email)?) {
        Some(domain) => Err(Error::DomainNotAllowed { domain: domain.to_owned() }),
        None => Ok(()),
    }
}

/// Checks the address of a new offer or member: its domain, and the policy on password accounts.
///
/// An acceptance needs only [`require_domain`].
pub(crate) async fn require_address(
    connection: &db::Connection,
    policy: &InvitationPolicy,
    email: &str,
) -> Result<(), Error> {
    require_domain(policy, email)?;
    let domain = parse(email)?.domain().to_owned();
    if policy.refuses_password_accounts() && !directory::has_domain(connection, &domain).await? {
        return Err(Error::PasswordAccountsRefused { domain });
    }
    Ok(())
}

fn parse(email: &str) -> Result<EmailAddress, Error> {
    EmailAddress::parse(email).map_err(|error| Error::Internal(error.to_string()))
}

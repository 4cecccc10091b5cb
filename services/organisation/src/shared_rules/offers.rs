//! Offers: the roles and the access that a person gets by an invitation, an access request or a direct addition.
//!
//! This folder has no use cases. It holds the steps that those three ways share.

pub(crate) mod invitation_rate_limits;
pub(crate) mod join_links;
pub(crate) mod recipient;
mod sso_required;
pub(crate) mod target_application;

use kernel::EmailAddress;

use crate::{domain::invitation_policy::InvitationPolicy, error::Error};

/// Checks that the organisation and all organisations above it allow the address's domain.
pub(crate) fn require_domain(policy: &InvitationPolicy, email: &str) -> Result<(), Error> {
    match policy.refused_domain(&parse(email)?) {
        Some(domain) => Err(Error::DomainNotAllowed { domain: domain.to_owned() }),
        None => Ok(()),
    }
}

/// Checks the address of a new offer or member: its domain, and the policy on password accounts.
///
/// An acceptance at the invited address needs only [`require_domain`].
pub(crate) async fn require_address(
    connection: &db::Connection,
    policy: &InvitationPolicy,
    email: &str,
) -> Result<(), Error> {
    require_domain(policy, email)?;
    sso_required::require_directory(connection, policy, &parse(email)?).await
}

fn parse(email: &str) -> Result<EmailAddress, Error> {
    EmailAddress::parse(email).map_err(|error| Error::Internal(error.to_string()))
}

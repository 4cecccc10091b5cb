//! Offers: the roles and the access that a person gets by an invitation, an access request or a direct addition.
//!
//! This folder has no use cases. It holds the steps that those three ways share.

pub(crate) mod limits;
pub(crate) mod recipient;
pub(crate) mod target_application;

use kernel::EmailAddress;

use crate::{domain::invitation_policy::InvitationPolicy, error::Error};

/// Checks that the organisation and all organisations above it allow the address's domain.
///
/// The policy on password accounts applies only to new offers and members, so an acceptance leaves it out.
pub(crate) fn require_domain(policy: &InvitationPolicy, email: &str) -> Result<(), Error> {
    let email = EmailAddress::parse(email).map_err(|error| Error::Internal(error.to_string()))?;
    match policy.refused_domain(&email) {
        Some(domain) => Err(Error::DomainNotAllowed { domain: domain.to_owned() }),
        None if policy.lacks_directory(&email) => {
            Err(Error::PasswordAccountsRefused { domain: email.domain().to_owned() })
        }
        None => Ok(()),
    }
}

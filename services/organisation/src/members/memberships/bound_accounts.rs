//! A service account that is bound to an organisation cannot join another tenant. An API credential is no owner. A person
//! whom a root's own directory has bound gets no role at the platform.

use kernel::{Fields, Malformed, Uuid};

use super::accounts::Account;
use crate::{
    domain::role::{BuiltIn, Roles},
    entity::{directory, organisation},
    error::Error,
};

/// Refuses the role `owner` for an API credential. It cannot call Usher, but would let a root's last owner leave.
pub(super) fn require_credential_roles(field: &str, roles: &Roles) -> Result<(), Error> {
    if roles.contains(BuiltIn::Owner.id()) {
        let expected = Malformed("roles other than owner for an API credential");
        return Err(Fields::rejected(field, expected).into());
    }
    Ok(())
}

/// Refuses a service account that was made for another organisation. It can be a member there and below.
///
/// At the platform, it refuses a person whose account a root manages: that root could sign in as them.
pub(crate) async fn require_bound_above(
    connection: &db::Connection,
    account: &Account,
    organisation: Uuid,
) -> Result<(), Error> {
    for id in account.directories.iter().filter(|_| organisation == organisation::PLATFORM) {
        if directory::root_of(connection, *id).await?.is_some() {
            return Err(Error::AccountManagedByRoot);
        }
    }
    if account.made_for.is_empty() {
        return Ok(());
    }
    let path = organisation::path(connection, organisation).await?;
    if path.contains(&account.made_for) { Ok(()) } else { Err(Error::ServiceAccountBound) }
}

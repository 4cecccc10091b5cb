//! A service account that is bound to an organisation cannot join another tenant.

use kernel::Uuid;

use super::accounts::Account;
use crate::{entity::organisation, error::Error};

/// Refuses a service account that was made for another organisation. It can be a member there and below.
pub(super) async fn require_bound_above(
    connection: &db::Connection,
    account: &Account,
    organisation: Uuid,
) -> Result<(), Error> {
    if account.made_for.is_empty() {
        return Ok(());
    }
    let path = organisation::path(connection, organisation).await?;
    if path.contains(&account.made_for) { Ok(()) } else { Err(Error::ServiceAccountBound) }
}

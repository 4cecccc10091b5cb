//! Nobody sets attributes while an older release runs, which would drop them or leave them out of claims.
//!
//! Removing them works meanwhile. So does an invitation's institution, which those releases already accept.

use db::migration::{Feature, is_blocked};

use crate::error::Error;

/// Refuses a request that sets attributes, or names new keys, until the upgrade has finished.
pub(crate) async fn require_open(connection: &db::Connection) -> Result<(), Error> {
    if is_blocked(connection, Feature::Attributes).await? {
        return Err(Error::UpgradeInProgress);
    }
    Ok(())
}

//! An address at a work domain is the employer's.

use db::{Connection, DbErr};

use crate::{
    entity::{domain_claim::is_work_address, user},
    error::Error,
};

/// Refuses a locked user's own change of their address, which could take them out of their directory's reach.
///
/// The platform owner is exempt, because nobody else can change their address.
pub(super) async fn require_own_address(
    connection: &Connection,
    user: &user::Model,
) -> Result<(), Error> {
    if user.provisioned_by.is_some() {
        return Err(Error::ProvisionedByDirectory);
    }
    if !user.is_platform_owner && is_work_address(connection, &user.email).await? {
        return Err(Error::DirectoryAddressRequired);
    }
    Ok(())
}

/// Returns the changed fields for an event. If the account leaves a work address, they revoke the invitations to it.
pub(super) async fn changed_fields(
    connection: &Connection,
    before: &user::Model,
    after: &user::Model,
) -> Result<Vec<String>, DbErr> {
    let mut fields = user::changed_fields(before, after);
    if before.email != after.email && is_work_address(connection, &before.email).await? {
        fields.push("reassigned_email".to_owned());
    }
    Ok(fields)
}

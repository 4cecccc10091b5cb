//! No mailbox at a work domain opens an account in use, because the employer may have given it to somebody else.
//!
//! The mailbox that a link went to counts, whatever the account's own address is. Each rule applies when the email is
//! written, and again when its link is used.

use db::{Connection, DbErr};

use crate::entity::{directory_conflict, domain_claim::is_work_address, ticket, user};

/// The `state` of a password reset link that the operator has printed. It was not emailed, so it verifies no address.
pub(crate) const PRINTED: &str = "printed";
/// The `state` of a password reset link whose mailbox is known to be the holder's, usually on the word of staff.
pub(crate) const VOUCHED: &str = "vouched";

/// Returns true if the reader of a password reset link may set the account's password.
///
/// The link's challenge always asks for a strong factor that the account has, so such an account is safe.
pub(crate) async fn may_reset(
    connection: &Connection,
    link: &ticket::Model,
    user: &user::Model,
) -> Result<bool, DbErr> {
    Ok(link.state == PRINTED
        || user.has_strong_factor()
        || !is_work_address(connection, &link.address).await?
        || link.state == VOUCHED && !directory_conflict::names(connection, user).await?)
}

/// Returns true if an undo link still works.
///
/// An objection keeps the account as it is, so every mailbox can make one. An undo acts before any factor could be
/// asked for, so no work mailbox can. A link to SSO has removed the recovery address, and so leaves nothing to undo.
pub(crate) async fn may_undo(
    connection: &Connection,
    link: &ticket::Model,
    user: &user::Model,
) -> Result<bool, DbErr> {
    let is_present = link.address == user.email;
    if !link.replacement.is_empty() || is_present && user.is_disputed() {
        return Ok(true);
    }
    Ok(!(is_present && user.needs_directory()
        || is_work_address(connection, &link.address).await?))
}
